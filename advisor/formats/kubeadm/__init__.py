"""Export and import kubeadm v1beta4 configuration, with one file per node role.

The main file is for the first control plane node. Companion files cover additional control plane
nodes, each node group, each dedicated etcd member and the API server's inputs.

Start with ``export`` or ``KubeadmReader``. ``patch`` edits a user's files.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from advisor.catalog import Catalog, bundled
from advisor.errors import UnsupportedControlPlaneError
from advisor.formats.coverage import Coverage, assess
from advisor.formats.exporting.comments import Documents
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.formats.exporting.versions import list_tool_releases
from advisor.formats.exporting.yaml_documents import CompanionFile, build_yaml_export
from advisor.formats.import_result import Diagnostic, ImportedField
from advisor.formats.kubeadm import cluster as etcd
from advisor.formats.kubeadm import cluster as security
from advisor.formats.kubeadm import nodes
from advisor.formats.kubeadm.cluster import (
    build_cluster_configuration,
    build_kube_proxy_configuration,
)
from advisor.formats.kubeadm.coverage import build_coverage_table
from advisor.formats.kubeadm.deployment import (
    resolve_kubeadm_installation,
)
from advisor.formats.kubeadm.draft import KubeadmDraft, has_dedicated_etcd, list_etcd_nodes
from advisor.formats.kubeadm.infrastructure import report_required_infrastructure
from advisor.formats.yaml.documents import ParsedDocuments, Tree
from advisor.model.design import Design
from advisor.model.vocabulary import Tool

if TYPE_CHECKING:
    from advisor.formats.exporting.bundle_model.routing import Routing
    from advisor.formats.kubeadm.configurations import Titles

WRITTEN_FOR: Final = bundled().limit("kubernetes.recommended").text
"""The kubeadm release that the files target."""

VERSIONS: Final = list_tool_releases(Tool.KUBEADM, WRITTEN_FOR, bundled())


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export the design as kubeadm files, with per-node instructions in the header.

    Raises:
        ExportError: the design uses EKS, or it needs an API DNS name but has no hosted zone.
    """
    # Imported here, because reading a file does not need them.
    from advisor.formats.bundle.files import complete_export
    from advisor.formats.kubeadm.instructions import (
        DELETE_STEPS,
        build_header,
        build_title,
        describe_deployment,
    )
    from advisor.formats.kubeadm.planner.folder import plan_change

    main, further = build_documents(design, catalog)
    draft = KubeadmDraft(design, catalog)
    beside = [
        CompanionFile(part, about, build_title(draft, about), found)
        for part, about, found in further
    ]
    deployment = describe_deployment(draft)
    made = build_yaml_export(
        "kubeadm",
        draft,
        main,
        header=build_header(draft, deployment),
        coverage=coverage(design, catalog),
        companions=beside,
    )
    own = replace(made, files=(*made.files, *_build_etcd_systemd_unit(draft)))
    return complete_export(
        own,
        deployment,
        delete=DELETE_STEPS,
        change=partial(plan_change, draft),
        exporter=export,
        routing=routing,
    )


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how each design field is exported, even for a design that ``export`` rejects."""
    from advisor.formats.bundle.coverage import add_deployment_coverage

    draft = KubeadmDraft(design, catalog)
    own = report_required_infrastructure(design, assess(design, build_coverage_table(draft)))
    installation = resolve_kubeadm_installation(draft)
    return add_deployment_coverage(own, design, installation, replicates_etcd_backups=False)


def build_documents(
    design: Design, catalog: Catalog
) -> tuple[list[dict[str, Any]], list[tuple[str, str, Documents]]]:
    """Return the main documents, and each companion file's suffix, title and documents.

    The titles are markers that the reader matches when it imports an export.

    Raises:
        ExportError: see ``export``.
    """
    if design.control_plane.managed:
        raise UnsupportedControlPlaneError(
            f"Cannot export design {design.name!r} to kubeadm: the design uses EKS "
            f"(control_plane.managed), but kubeadm installs only self-managed control planes.",
            hint="Export it to eksctl, cloudformation or terraform.",
        )
    draft = KubeadmDraft(design, catalog)
    main = [
        build_cluster_configuration(draft),
        nodes.build_init_configuration(),
        nodes.build_kubelet_configuration(draft),
        build_kube_proxy_configuration(draft),
    ]
    return [each for each in main if each is not None], list(_build_companion_documents(draft))


def _build_companion_documents(draft: KubeadmDraft) -> Iterator[tuple[str, str, Documents]]:
    if draft.design.control_plane.count > 1:
        found = nodes.build_control_plane_join_configuration(draft)
        yield "control-plane", "Further control-plane machines", [found]
    for pool in nodes.list_joining_node_groups(draft):
        about = f"Machines of the pool {pool.name}"
        yield f"join-{pool.name}", about, [nodes.build_worker_join_configuration(draft, pool)]
        patch = nodes.build_node_group_kubelet_patch(draft, pool)
        if patch:
            yield f"kubelet-{pool.name}", f"Patch for the kubelets of the pool {pool.name}", [patch]
    yield from _build_etcd_member_documents(draft)
    if draft.design.security.audit_log:
        yield "audit-policy", "What the API server logs", [security.build_audit_policy()]
    if draft.design.security.secrets_encryption:
        configuration = security.build_encryption_configuration()
        yield "encryption", "How Secrets are encrypted in etcd", [configuration]
    volumes = build_storage_class(draft, built_in=False)
    if volumes:
        yield "storage", "The default class of volumes", [*volumes]


def _build_etcd_member_documents(draft: KubeadmDraft) -> Iterator[tuple[str, str, Documents]]:
    if not has_dedicated_etcd(draft.design):
        return
    for each in list_etcd_nodes(draft.design):
        address = each.address or "${ADDRESS}"
        found = etcd.build_etcd_member_documents(draft, each.name, each.host, address)
        yield each.name, f"The etcd member {each.name}", found
    yield "etcd-kubelet", "The kubelet that runs an etcd member", [etcd.build_etcd_kubelet_config()]


def _build_etcd_systemd_unit(draft: KubeadmDraft) -> Iterator[ExportFile]:
    if has_dedicated_etcd(draft.design):
        name = f"{draft.design.name}-20-etcd.conf"
        yield ExportFile(name, etcd.KUBELET_UNIT, "systemd drop-in for the kubelet on etcd nodes")


@dataclass(frozen=True, slots=True)
class KubeadmReader:
    """Reads kubeadm configuration, using the document titles of an earlier export."""

    titles: Titles

    def read(
        self, documents: Sequence[Tree], catalog: Catalog
    ) -> tuple[dict[str, Any], Sequence[ImportedField]]:
        """Read the configuration into a design tree; see ``Format``."""
        from advisor.formats.kubeadm.reader import read_configurations

        record, _ = read_configurations(documents, catalog, self.titles)
        return record.tree, record.readings

    def diagnostics(self, documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
        """Return the settings that kubeadm rejects or ignores; see ``Format``."""
        from advisor.formats.kubeadm import checks
        from advisor.formats.kubeadm.configurations import classify_documents

        found = classify_documents(documents, self.titles)
        return checks.diagnostics(documents, found, catalog)


def create_reader(foreign: ParsedDocuments) -> KubeadmReader:
    """Create a reader that uses the title comments in ``foreign`` to identify documents."""
    from advisor.formats.kubeadm.configurations import parse_export_titles

    return KubeadmReader(parse_export_titles(foreign))
