"""The kubeadm format."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from advisor.formats.base import (
    ExportChange,
    ManifestFormat,
    ReadResult,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic
    from advisor.formats.yaml.documents import ParsedDocuments
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design


class KubeadmFormat(ManifestFormat):
    """kubeadm, kubelet and kube-proxy configuration files."""

    name = "kubeadm"
    rule_prefix = "KUBEADM"
    api_groups = ("kubeadm.k8s.io", "kubelet.config.k8s.io", "kubeproxy.config.k8s.io")
    duplicate_keys = "warning"
    auxiliary = True
    splits_exports = True
    unknown_fields = (
        "kubernetes",
        "control_plane",
        "etcd",
        "network",
        "identity",
        "security",
        "autoscaling",
        "addons",
        "nodes.pools[].instance_types",
        "nodes.pools[].root",
    )

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        from advisor.formats.kubeadm import create_reader

        return create_reader(parsed).read(parsed.documents, catalog)

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        from advisor.formats.kubeadm import create_reader
        from advisor.formats.kubeadm.checks import check_duplicate_kinds

        yield from check_duplicate_kinds(parsed)
        yield from create_reader(parsed).diagnostics(parsed.documents, catalog)

    def write(self, design: Design, catalog: Catalog) -> Export:
        from advisor.formats import kubeadm

        return kubeadm.export(design, catalog)

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        from advisor.formats import kubeadm

        return kubeadm.coverage(design, catalog)

    def versions(self) -> tuple[str, ...]:
        from advisor.formats import kubeadm

        return kubeadm.VERSIONS

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        from advisor.formats.kubeadm.patch import create_patcher

        return create_patcher(parsed).changes(
            list(parsed.documents),
            change.exported_before,
            change.exported_after,
            (change.before, change.after),
            catalog,
        )

    def split_export(self, changed: Export, before: Export) -> Export:
        from advisor.formats.kubeadm.splitting import split_into_files

        return split_into_files(changed, before)

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        from advisor.formats.kubeadm.planner.own_files import plan_rollout

        return plan_rollout(edit)
