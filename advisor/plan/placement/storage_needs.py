"""Finds the storage that pods need, and that a design is not known to provide."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.model.queries.node_disks import LOCAL_PROVISIONERS, needs_manual_disk_setup
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.values.storage_classes import EFS_PROVISIONER
from advisor.model.vocabulary import InstanceStore, NodeVolume
from advisor.plan.capacity.node_templates import build_node_templates
from advisor.scheduling import NodeTemplate, PodSet, count_pods_per_node

DURABLE_STORAGE: Final = "durable storage"
"""The one need without which the pods still run."""


def list_storage_needs(
    pods: PodSet, templates: Sequence[NodeTemplate], design: Design
) -> list[OpenNeed]:
    """Return the storage without which the pods get a node, but do not work or lose their data."""
    needs = [*_iter_volume_needs(pods.shape, design), *_iter_disk_needs(pods, templates, design)]
    return [replace(need, workloads=(pods.shape.name,)) for need in needs]


def _iter_volume_needs(shape: PodShape, design: Design) -> Iterator[OpenNeed]:
    if shape.data_on_node in (NodeVolume.HOST_PATH, NodeVolume.EMPTY_DIR):
        owner = "node" if shape.data_on_node is NodeVolume.HOST_PATH else "pod or node"
        yield OpenNeed(
            OpenNeedKind.UNMET,
            DURABLE_STORAGE,
            cause=f"the data in {shape.data_on_node} volumes is lost with their {owner}",
            remedy="Use a PersistentVolumeClaim on EBS, unless the data can be rebuilt.",
        )
    for name in list_missing_classes(shape, design):
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            f'the volumes of StorageClass "{name}"',
            cause="neither the manifests nor the design define it",
            remedy="Add it with --load. Until then, volumes that are not shared count as EBS.",
        )
    for name in list_missing_provisioners(shape, design):
        if name in LOCAL_PROVISIONERS:
            yield OpenNeed(
                OpenNeedKind.NOT_MODELED,
                f"the local volumes of {name}",
                cause="their disks are neither sized nor priced",
                remedy=(
                    "Run the pods on an On-Demand node group of a fixed size, give its nodes "
                    f"{LOCAL_PROVISIONERS[name]}, and install the provisioner. Replacing a node "
                    "erases its volumes."
                ),
            )
        else:
            yield OpenNeed(
                OpenNeedKind.NOT_MODELED,
                f"the volumes of {name}",
                cause="the design does not install that provisioner",
                remedy="Install it, and add its cost. Volumes that are not shared count as EBS.",
            )


def list_missing_classes(shape: PodShape, design: Design) -> list[str]:
    """Return the StorageClasses of the pods that neither the manifests nor the design define."""
    names = (n for n in shape.undefined_storage_classes if n != design.storage.default_class)
    return [name for name in names if not ("efs" in name and _may_have_efs(design))]


def list_missing_provisioners(shape: PodShape, design: Design) -> list[str]:
    """Return the provisioners of the pods' volumes that the design does not install."""
    names = shape.other_provisioners
    return [name for name in names if not (name == EFS_PROVISIONER and _may_have_efs(design))]


def _may_have_efs(design: Design) -> bool:
    # The checks of the objects tell whether an imported cluster has the EFS CSI driver.
    return design.storage.efs or is_imported(design)


def _iter_disk_needs(
    pods: PodSet, templates: Sequence[NodeTemplate], design: Design
) -> Iterator[OpenNeed]:
    if gib := pods.shape.unrequested_empty_dir_gib:
        yield OpenNeed(
            OpenNeedKind.NOT_MODELED,
            f"emptyDir volumes of up to {gib:,} GiB",
            cause="a sizeLimit reserves no disk space",
            remedy="Request that much ephemeral-storage, or a full disk gets the pods evicted.",
        )
    if not any(needs_manual_disk_setup(pool, design) for pool in design.nodes.pools):
        return
    hosts = _list_hosts(pods, templates, design)
    if hosts and all(needs_manual_disk_setup(pool, design) for pool in hosts):
        pool = hosts[0]
        is_raid0 = pool.instance_store is InstanceStore.RAID0
        step = "Join them as RAID0 for the kubelet" if is_raid0 else "Format and mount each one"
        yield OpenNeed(
            OpenNeedKind.UNMET,
            f'the instance store of node group "{pool.name}"',
            cause=f"the {design.provisioner.tool.value} export does not set up the NVMe disks",
            remedy=f"{step} at boot, as the export's README says.",
        )


def _list_hosts(pods: PodSet, templates: Sequence[NodeTemplate], design: Design) -> list[NodePool]:
    groups = {each.group for each in templates if count_pods_per_node(pods, each)}
    return [pool for pool in design.nodes.pools if pool.name in groups]


def build_local_volume_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return sets of node groups, in each of which one holds local volumes. Empty if unknown."""
    hosts = [[pool] for pool in design.nodes.pools if pool.instance_store is InstanceStore.VOLUMES]
    shapes = [shape for shape in design.workload.shapes if _has_local_data(shape)]
    # A cluster file need not show the disks, so its pods tell where the volumes can be.
    if shapes and is_imported(design):
        templates = build_node_templates(design, catalog)
        if templates is None and not hosts:
            return {}
        hosts += (_list_hosts(PodSet.of(shape), templates or (), design) for shape in shapes)
    return {"local_volume_hosts": [[pool.name for pool in each] for each in hosts if each]}


def _has_local_data(shape: PodShape) -> bool:
    return bool(shape.local_volumes or LOCAL_PROVISIONERS.keys() & shape.other_provisioners)
