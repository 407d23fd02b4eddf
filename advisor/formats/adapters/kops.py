"""The kops format."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING

from advisor.formats.base import (
    ExportChange,
    FileLinks,
    ManifestFormat,
    ReadResult,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design


class KopsFormat(ManifestFormat):
    """Cluster and InstanceGroup manifests."""

    name = "kops"
    rule_prefix = "KOPS"
    spans_files = True
    edits_folders = True
    api_groups = ("kops.k8s.io", "kops")

    def group_documents(self, documents: Sequence[Tree]) -> Mapping[str, Collection[int]]:
        from advisor.formats.kops.documents import group_documents_by_cluster

        return group_documents_by_cluster(documents)

    def detect_release(self, parsed: ParsedDocuments, catalog: Catalog) -> str:
        from advisor.formats.kops.releases import detect_release as release_of

        return release_of(parsed, catalog)

    def assumes_release(self, parsed: ParsedDocuments) -> bool:
        from advisor.formats.kops.releases import list_named_releases

        return not list_named_releases(parsed)

    def list_links(self, documents: Sequence[Tree]) -> FileLinks:
        from advisor.formats.kops.documents import list_cluster_links

        return list_cluster_links(documents)

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.kops import get_reader_for_release

        return get_reader_for_release(release).read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.kops import get_reader_for_release
        from advisor.formats.kops.documents import check_document_splitting

        yield from check_document_splitting(parsed)
        yield from get_reader_for_release(release).diagnostics(parsed.documents, catalog)

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats import kops

        return kops.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats import kops

        return kops.coverage(design, catalog)

    def versions(self) -> tuple[str, ...]:
        from advisor.formats import kops

        return kops.VERSIONS

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        from advisor.formats.kops.patch import compute_edits

        return compute_edits(
            list(parsed.documents),
            change.exported_before,
            change.exported_after,
            (change.before, change.after),
            catalog,
        )

    def describe_edit_risks(
        self, before: Sequence[Tree], after: Sequence[Tree], *, overrides_parameters: bool
    ) -> Iterable[str]:
        from advisor.formats.kops.edit_risks import describe_manifest_risks

        return describe_manifest_risks(before, after)

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.kops.planner.own_files import plan_rollout

        return plan_rollout(edit)
