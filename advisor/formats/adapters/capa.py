"""The Cluster API format."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from advisor.formats.base import (
    ExportChange,
    ManifestFormat,
    ReadResult,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design

_IAM_TYPES: Final = ("AWS::IAM::", "AWS::EKS::PodIdentityAssociation")


class CapaFormat(ManifestFormat):
    """Manifests for Cluster API and its AWS provider (CAPA)."""

    name = "capa"
    uncertain_fields = (
        ".instance_types",
        "autoscaling.interruption",
        "dns.memory_mib",
        "log_retention_days",
        "secrets_encryption",
    )
    rule_prefix = "CAPA"
    spans_files = True
    api_groups = ("cluster.x-k8s.io",)

    def is_companion(self, document: Tree) -> bool:
        """Accept a CloudFormation template that only creates IAM resources, as exports have."""
        resources = document.get("Resources")
        listed = resources.values() if isinstance(resources, dict) else ()
        types = [str(each.get("Type")) for each in listed if isinstance(each, dict)]
        return bool(types) and all(each.startswith(_IAM_TYPES) for each in types)

    def group_documents(self, documents: Sequence[Tree]) -> Mapping[str, Collection[int]]:
        from advisor.formats.capa.reading.objects import group_documents_by_cluster

        return group_documents_by_cluster(documents)

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.capa.reading import read

        return read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.capa.reading import diagnostics

        return diagnostics(parsed.documents, catalog)

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats import capa

        return capa.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats import capa

        return capa.coverage(design, catalog)

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        from advisor.formats.capa.patch import changes

        return changes(
            list(parsed.documents),
            change.exported_before,
            change.exported_after,
            (change.before, change.after),
            catalog,
        )

    def describe_edit_risks(
        self, before: Sequence[Tree], after: Sequence[Tree], *, overrides_parameters: bool
    ) -> Iterable[str]:
        from advisor.formats.editing.node_group_replacement import describe_node_group_replacements

        return describe_node_group_replacements(self.find_node_group_replacements(before, after))

    def find_node_group_replacements(
        self, before: Sequence[Tree], after: Sequence[Tree]
    ) -> list[NodeGroupReplacement]:
        from advisor.formats.editing.node_group_replacement import find_capa_replacements

        return list(find_capa_replacements(before, after))

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.capa.planner.own_files import plan_rollout

        return plan_rollout(edit)
