"""Resolves the effective size, IOPS and throughput of EBS volumes."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.sections.infrastructure import NodePool, Volume
from advisor.model.vocabulary import PoolKind, Tool, VolumeType
from advisor.plan.nodes.node_groups import uses_node_pools
from advisor.plan.resources import DiskSize

CAPA_MIN_VOLUME_GIB: Final = 8
"""The smallest volume that the schema of Cluster API Provider AWS accepts."""
UBUNTU_MIN_ROOT_GIB: Final = 8
"""The smallest root volume for the Ubuntu AMI of the self-managed CloudFormation stack."""
UNLISTED_VOLUME_TYPES: Final = {VolumeType.GP3A: VolumeType.GP3, VolumeType.IO2A: VolumeType.IO2}
"""The types that cfn-lint rejects, and what the self-managed stack uses instead."""
_MIN_VOLUME_GIB: Final = {
    VolumeType.ST1: 125,
    VolumeType.SC1: 125,
    VolumeType.IO1: 4,
    VolumeType.IO2: 4,
}
"""Minimum size in GiB of the volume types that need more than 1 GiB (EBS volume types)."""


def resolve_volume(volume: Volume, catalog: Catalog) -> DiskSize:
    """Return ``volume`` with its effective IOPS and throughput."""
    return build_disk_size(
        volume.type,
        volume.size_gib,
        catalog,
        iops=volume.iops,
        throughput_mibps=volume.throughput_mibps,
        encrypted=volume.encrypted,
        unknown_type=volume.unknown_type,
    )


def resolve_instance_volume(volume: Volume, design: Design, catalog: Catalog) -> DiskSize:
    """A volume that is launched with an instance, at the size that the design's tool creates."""
    size = resolve_volume(volume, catalog)
    minimum = _get_smallest_instance_volume_gib(design)
    return size._replace(size_gib=Decimal(minimum)) if volume.size_gib < minimum else size


def _get_smallest_instance_volume_gib(design: Design) -> int:
    tool = design.provisioner.tool
    if tool == Tool.CAPA:
        return CAPA_MIN_VOLUME_GIB
    if is_self_managed_stack(design):
        return UBUNTU_MIN_ROOT_GIB
    return 0


def clamp_volume_gib(kind: VolumeType, size_gib: int) -> int:
    """Return ``size_gib``, raised to the smallest size that EBS allows for the volume type."""
    return max(size_gib, _MIN_VOLUME_GIB.get(kind, 1))


def resolve_etcd_volume(design: Design, catalog: Catalog) -> DiskSize:
    """Return each etcd volume. The CloudFormation export raises it to the minimum of its type."""
    volume = design.etcd.volume
    is_exported_stack = design.provisioner.tool == Tool.CLOUDFORMATION and not is_imported(design)
    if is_exported_stack and volume.type in UNLISTED_VOLUME_TYPES:
        volume = volume.model_copy(update={"type": UNLISTED_VOLUME_TYPES[volume.type]})
    size = resolve_instance_volume(volume, design, catalog)
    if design.provisioner.tool != Tool.CLOUDFORMATION:
        return size
    return size._replace(size_gib=Decimal(clamp_volume_gib(volume.type, volume.size_gib)))


def resolve_node_volume(pool: NodePool, design: Design, catalog: Catalog) -> DiskSize:
    """The EBS volume of each node of ``pool``; Auto Mode takes it from the default NodeClass."""
    if pool.kind == PoolKind.AUTO_MODE:
        return build_disk_size(
            VolumeType.GP3, catalog.limit("eks.auto_mode_volume_gib").integer, catalog
        )
    root = pool.root
    if (
        root.type == VolumeType.STANDARD
        and design.origin.tool is None
        and (design.provisioner.tool == Tool.EKSCTL or uses_node_pools(pool, design))
    ):
        # The eksctl and Karpenter exports replace magnetic volumes with gp3.
        return build_disk_size(VolumeType.GP3, root.size_gib, catalog, encrypted=root.encrypted)
    if uses_node_pools(pool, design):
        return resolve_volume(root, catalog)
    return resolve_instance_volume(root, design, catalog)


def build_disk_size(
    kind: VolumeType,
    size_gib: int,
    catalog: Catalog,
    *,
    iops: int | None = None,
    throughput_mibps: int | None = None,
    encrypted: bool = True,
    unknown_type: str | None = None,
) -> DiskSize:
    """Return the effective performance of a volume that is described by individual values."""
    return DiskSize(
        kind,
        Decimal(size_gib),
        effective_iops(kind, size_gib, iops, catalog),
        _effective_throughput(kind, throughput_mibps, catalog),
        encrypted,
        unknown_type,
    )


def effective_iops(
    kind: VolumeType, size_gib: int, asked: int | None, catalog: Catalog
) -> int | None:
    """Return the provisioned, gp3 baseline or size-based gp2 IOPS; None for HDD types."""
    match kind:
        case VolumeType.GP3:
            return asked or catalog.limit("gp3.base_iops").integer
        case VolumeType.GP2:
            by_size = size_gib * catalog.limit("gp2.iops_per_gib").integer
            floor = catalog.limit("gp2.min_iops").integer
            return min(max(by_size, floor), catalog.limit("gp2.max_iops").integer)
        case VolumeType.IO1 | VolumeType.IO2 | VolumeType.IO2A | VolumeType.GP3A:
            return asked
        case _:
            return None


def _effective_throughput(kind: VolumeType, asked: int | None, catalog: Catalog) -> int | None:
    if kind == VolumeType.GP3A:
        return asked
    if kind != VolumeType.GP3:
        return None
    return asked or catalog.limit("gp3.base_throughput_mibps").integer
