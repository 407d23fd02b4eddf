"""Coverage of a node group's instance store, with the manual steps that a target leaves."""

from __future__ import annotations

from typing import Final

from advisor.formats.coverage import INFORMS, Verdict, expressed, not_expressible
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import InstanceStore

_MOUNT_PATH: Final = "/mnt/k8s-disks"
"""Where nodeadm mounts each disk (awslabs/amazon-eks-ami, setup-local-disks)."""
_PROVISIONER_STEP: Final = (
    "install the provisioner of your local StorageClass, such as "
    f"kubernetes-sigs/sig-storage-local-static-provisioner with hostDir {_MOUNT_PATH}. Give the "
    "pods a PriorityClass that preempts others, because they can use no other node. Replacing "
    "a node erases its volumes, so let the pods copy their data before you replace the next one"
)


def assess_instance_store(pool: NodePool, target: str | None = None) -> Verdict:
    """Return the verdict. ``target`` is where the export prepares the disks, if it does."""
    if pool.instance_store is InstanceStore.UNUSED:
        return INFORMS
    if pool.instance_store is InstanceStore.VOLUMES:
        mount = f"format each NVMe instance store disk at boot and mount it below {_MOUNT_PATH}"
        return not_expressible(_PROVISIONER_STEP if target else f"{mount}; {_PROVISIONER_STEP}")
    if target:
        return expressed(target)
    return not_expressible(
        "before the kubelet starts, join the NVMe instance store disks as RAID0 and move "
        "/var/lib/kubelet and /var/lib/containerd there; until then, pods that request more "
        "ephemeral storage than the root volume has stay Pending"
    )


def assess_node_pool_store(pool: NodePool, raid0: Verdict) -> Verdict:
    """Return the verdict for a NodePool, which offers instance store only as RAID0."""
    if pool.instance_store is InstanceStore.VOLUMES:
        return not_expressible(
            "a NodePool launches no node for a local volume, and erases it with each node that it "
            "replaces; use a managed node group"
        )
    return raid0 if pool.instance_store is InstanceStore.RAID0 else INFORMS
