"""How the nodes of a Cluster API export get a newer AMI."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.bundle.ami_updates import (
    AmiUpdate,
    choose_karpenter_update,
    list_custom_updates,
)
from advisor.formats.capa.draft import (
    NodeGroupExportKind,
    get_custom_ami_id,
    get_export_kind,
    is_eks,
    uses_launch_template,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool


def list_ami_updates(design: Design) -> Iterator[AmiUpdate]:
    """Yield the updates of the control plane nodes and of each node group."""
    if not is_eks(design):
        yield from (AmiUpdate.CAPA_PUBLIC_AMI, *list_custom_updates(design))
        return
    yield from (_choose_eks_update(pool, design) for pool in design.nodes.pools)


def _choose_eks_update(pool: NodePool, design: Design) -> AmiUpdate:
    kind = get_export_kind(pool, design)
    if kind is NodeGroupExportKind.FARGATE:
        return AmiUpdate.FARGATE
    if kind is NodeGroupExportKind.KARPENTER:
        return choose_karpenter_update(pool)
    if kind is NodeGroupExportKind.MANAGED and not uses_launch_template(pool):
        return AmiUpdate.MANAGED_GROUP
    if get_custom_ami_id(pool):
        return AmiUpdate.CUSTOM
    if kind is NodeGroupExportKind.DEPLOYMENT:
        return AmiUpdate.CAPA_EKS_DEPLOYMENT
    return AmiUpdate.CAPA_LAUNCH_TEMPLATE
