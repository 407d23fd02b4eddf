"""Computes what the instance store of a node offers to pods."""

from __future__ import annotations

from typing import Final

from advisor.catalog import Catalog, InstanceType
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, InstanceStore, PoolKind

_USABLE_GIB_PER_GB: Final = 0.99 * 10**9 / 2**30
"""EC2 states disks in decimal GB, and a file system is assumed to take 1%."""


def measure_nvme_gib(kind: InstanceType) -> int:
    """Return the size of a file system across all NVMe disks."""
    return int(kind.nvme_gb * _USABLE_GIB_PER_GB)


def measure_ephemeral_volume_gib(pool: NodePool, kind: InstanceType, catalog: Catalog) -> int:
    """Return the size of the file system that holds container images and ephemeral storage."""
    nvme_gib = measure_nvme_gib(kind)
    if pool.kind == PoolKind.AUTO_MODE:  # it uses NVMe disks that exceed its volume by itself
        return max(nvme_gib, catalog.limit("eks.auto_mode_volume_gib").integer)
    return (
        nvme_gib if nvme_gib and pool.instance_store is InstanceStore.RAID0 else pool.root.size_gib
    )


def count_local_disks(pool: NodePool, kind: InstanceType) -> int:
    """Return the local PersistentVolumes of a node. A NodePool launches no node for one."""
    has_volumes = pool.instance_store is InstanceStore.VOLUMES and pool.kind not in NODE_POOL_KINDS
    return kind.nvme_disks if has_volumes else 0


def measure_local_disk_gib(kind: InstanceType) -> int:
    """Return the capacity of a local PersistentVolume, which is one whole disk."""
    return measure_nvme_gib(kind) // kind.nvme_disks if kind.nvme_disks else 0
