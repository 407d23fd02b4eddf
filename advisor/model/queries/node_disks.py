"""Facts about the disks of nodes: the provisioners that use them, and who prepares them."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    ImageFamily,
    InstanceStore,
    OperatingSystem,
    Tool,
)

LOCAL_PROVISIONERS: Final = {
    "rancher.io/local-path": "space in /opt/local-path-provisioner, by default on the root volume",
    "openebs.io/local": "space in /var/openebs/local, by default on the root volume",
    "topolvm.io": "an LVM volume group",
    "local.csi.openebs.io": "an LVM volume group",
    "zfs.csi.openebs.io": "a ZFS pool",
    "local.csi.scylladb.com": "an XFS file system with quotas",
    "directpv-min-io": "disks that DirectPV can format",
}
"""The provisioners that divide a node's disks among claims, and what each needs on the node.

Source: the StorageClass examples and the requirements of each project, 2026-12.
"""
_TOOLS_THAT_PREPARE_DISKS: Final = (Tool.EKSCTL, Tool.CLOUDFORMATION, Tool.TERRAFORM)
_OTHER_EKSCTL_FAMILIES: Final = (ImageFamily.AL2, ImageFamily.BOTTLEROCKET, ImageFamily.UBUNTU)
"""eksctl takes a NodeConfig only for Amazon Linux 2023."""


def needs_manual_disk_setup(pool: NodePool, design: Design) -> bool:
    """Return whether the export for the design's tool leaves the instance store unformatted."""
    # An import sets the field only for a setup that it found.
    if pool.instance_store is InstanceStore.UNUSED or is_imported(design):
        return False
    tool = design.provisioner.tool
    if not design.control_plane.managed or tool not in _TOOLS_THAT_PREPARE_DISKS:
        return True
    has_volumes = pool.instance_store is InstanceStore.VOLUMES
    if pool.kind in NODE_POOL_KINDS:
        return has_volumes
    if pool.os is OperatingSystem.WINDOWS or pool.image_family is ImageFamily.WINDOWS:
        return True
    if tool is Tool.EKSCTL:
        return pool.image_family in _OTHER_EKSCTL_FAMILIES
    return has_volumes and pool.image_family is ImageFamily.BOTTLEROCKET
