"""Export to Cluster API Provider AWS (CAPA), with a kubeadm or an EKS control plane.

The manifests target CAPA 2.13, which is built on Cluster API 1.13. The pitfalls they avoid come
from the webhook and controller sources of CAPA 2.11.1 and Cluster API 1.11.1. They are validated
against the webhooks of CAPA 2.13.0 and Cluster API 1.13.6.

Start with ``export``. ``reading`` imports manifests, and ``patch`` edits them.
"""

from __future__ import annotations

from functools import partial
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.capa import network
from advisor.formats.capa.companion_files import build_companion_documents
from advisor.formats.capa.coverage import build_coverage_table, downgrade_unavailable_addons
from advisor.formats.capa.deployment import describe_deployment, resolve_capa_installation
from advisor.formats.capa.draft import CapaDraft, is_eks
from advisor.formats.capa.eks_control_plane import build_eks_cluster_objects
from advisor.formats.capa.self_managed import build_self_managed_cluster_objects
from advisor.formats.capa.workers import build_worker_objects
from advisor.formats.coverage import Coverage, assess
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.yaml_documents import CompanionFile, build_yaml_export
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode

WRITTEN_FOR: Final = "2.13"
"""The CAPA release that the manifests target."""


_COMPANION_DESCRIPTIONS: Final = {
    "iam": "IAM roles of the controllers and nodes",
    "karpenter": "Karpenter NodePools and EC2NodeClasses",
    "storage": "Default StorageClass",
    "etcd-backup": "CronJob that backs up etcd",
}
"""The description of each companion file, by file name suffix."""


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export the design as manifests and companion files, with instructions in the header.

    Raises:
        ExportError: the design uses Auto Mode, CAPA can neither create nor reuse its VPC, the
        control plane would run in a single AZ, or a node group has no suitable AMI.
    """
    # Imported here, because reading a file does not need them.
    from advisor.formats.bundle.files import complete_export
    from advisor.formats.capa.instructions import build_header, build_title, list_delete_steps
    from advisor.formats.capa.planner.folder import plan_change

    manifests = build_manifests(design, catalog)
    draft = CapaDraft(design, catalog, WRITTEN_FOR)
    beside = [
        CompanionFile(
            part,
            _COMPANION_DESCRIPTIONS[part],
            build_title(draft, _COMPANION_DESCRIPTIONS[part]),
            found,
        )
        for part, found in build_companion_documents(draft).items()
    ]
    deployment = describe_deployment(draft)
    own = build_yaml_export(
        "capa",
        draft,
        manifests,
        header=build_header(draft, deployment),
        coverage=coverage(design, catalog),
        companions=beside,
    )
    delete = list(list_delete_steps(draft, deployment))
    return complete_export(
        own,
        deployment,
        delete=delete,
        change=partial(plan_change, draft, deployment),
        exporter=export,
        routing=routing,
    )


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how each design field is exported, even for a design that ``export`` rejects."""
    from advisor.formats.bundle.coverage import add_deployment_coverage

    draft = CapaDraft(design, catalog, WRITTEN_FOR)
    own = downgrade_unavailable_addons(assess(design, build_coverage_table(draft)), draft)
    return add_deployment_coverage(own, design, resolve_capa_installation(draft))


def build_manifests(design: Design, catalog: Catalog) -> list[dict[str, Any]]:
    """Build the annotated manifests for the management cluster, in apply order.

    Raises:
        ExportError: see ``export``.
    """
    draft = CapaDraft(design, catalog, WRITTEN_FOR)
    _reject_unsupported_design(design)
    plane = (
        build_eks_cluster_objects(draft)
        if is_eks(design)
        else build_self_managed_cluster_objects(draft)
    )
    return [*plane, *build_worker_objects(draft)]


def _reject_unsupported_design(design: Design) -> None:
    if is_eks(design) and uses_auto_mode(design):
        raise ExportError(
            f"Cannot export design {design.name!r}: CAPA {WRITTEN_FOR} does not support EKS Auto "
            f"Mode.",
            hint=(
                "Export to eksctl or CloudFormation. Alternatively, use node groups of kind "
                "managed-node-group and set autoscaling.engine to another autoscaler."
            ),
        )
    network.reject_unsupported_network(design)
