"""The CloudFormation format."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from advisor.formats.base import (
    ExportChange,
    FileLinks,
    ManifestFormat,
    ReadResult,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.changes import EditFacts
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic, ImportResult
    from advisor.formats.input_files import InputFile
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design


class CloudFormationFormat(ManifestFormat):
    """Templates for EKS and for self-managed clusters."""

    name = "cloudformation"
    uncertain_fields = (
        ".az_rebalance",
        ".taints",
        "dns.memory_mib",
        "etcd.backup.enabled",
        "load_balancing.dns",
    )
    rule_prefix = "CFN"
    keywords = ("AWSTemplateFormatVersion", "Resources")
    cluster_pattern = rb"AWS::EKS::Cluster\b|kubeadm init|k8s-advisor/member"
    marker_pattern = rb"""\bType["']?\s*:\s*["']?AWS::"""
    part_pattern = (
        rb"AWS::(?:EKS|AutoScaling|EC2(?!::Instance\b))::|eks\.amazonaws\.com|AmazonEKS|oidc\.eks"
        rb"|/aws/eks/|kubernetes\.io|[Kk]arpenter|k8s-advisor"
    )
    duplicate_keys = "error"
    allows_intrinsic_functions = True

    def owns(self, document: Tree) -> bool:
        if isinstance(document.get("apiVersion"), str):
            return False
        resources = document.get("Resources")
        listed = resources.values() if isinstance(resources, dict) else ()
        return "AWSTemplateFormatVersion" in document or any(
            isinstance(each, dict) and "::" in str(each.get("Type")) for each in listed
        )

    def list_links(self, documents: Sequence[Tree]) -> FileLinks:
        from advisor.formats.cloudformation.reading.stack_links import list_stack_links

        return list_stack_links(documents)

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.cloudformation.reading import read

        return read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.cloudformation.reading import diagnostics

        return diagnostics(parsed.documents)

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats import cloudformation

        return cloudformation.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats import cloudformation

        return cloudformation.coverage(design, catalog)

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        from advisor.formats.adapters.account_merge import merge_account_first
        from advisor.formats.cloudformation.account_edits import edit_account
        from advisor.formats.cloudformation.patch import compute_template_edits

        def merge_rest(documents: list[Tree], rest: ExportChange) -> Sequence[DocumentEdit]:
            exports = rest.exported_before, rest.exported_after
            return compute_template_edits(documents, *exports, (rest.before, rest.after), catalog)

        if len(parsed.documents) > 1 or not change.after.control_plane.managed:
            return merge_rest(list(parsed.documents), change)
        return merge_account_first(
            self, parsed.documents, change, catalog, edit=edit_account, merge=merge_rest
        )

    def inspect_patches(
        self, files: Sequence[InputFile], imported: ImportResult, catalog: Catalog
    ) -> Callable[[Mapping[str, Any]], EditFacts] | None:
        from advisor.formats.cloudformation.node_group_updates import inspect_node_group_updates

        templates = self.parse(files, files[0].name, "").documents
        return partial(inspect_node_group_updates, templates, imported)

    def describe_edit_risks(
        self, before: Sequence[Tree], after: Sequence[Tree], *, overrides_parameters: bool
    ) -> Iterable[str]:
        from advisor.formats.cloudformation.stack_update import list_stack_updates

        for update in list_stack_updates(before, after):
            yield from update.describe_risks()
            if not overrides_parameters:
                yield from update.describe_changed_defaults()

    def find_node_group_replacements(
        self, before: Sequence[Tree], after: Sequence[Tree]
    ) -> list[NodeGroupReplacement]:
        from advisor.formats.cloudformation.stack_update import StackUpdate
        from advisor.formats.editing.node_group_replacement import find_cloudformation_replacements

        def list_replaced(old: Tree, new: Tree) -> list[str]:
            return StackUpdate(old, new).list_replaced_resources() if old != new else []

        return list(find_cloudformation_replacements(before, after, list_replaced))

    def list_cluster_replacement_causes(self, before: str, after: str) -> list[str]:
        from advisor.formats.cloudformation.stack_update import list_stack_updates
        from advisor.formats.yaml.documents import parse_documents

        old, new = (parse_documents(each, name="the file").documents for each in (before, after))
        updates = list_stack_updates(old, new)
        return [cause for each in updates for cause in each.list_cluster_replacement_causes()]

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.cloudformation.planner.own_files import plan_rollout

        return plan_rollout(edit)
