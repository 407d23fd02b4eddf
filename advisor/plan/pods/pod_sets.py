"""Lists the pods that a design must run, now and at peak.

The pods are those of ``workload.shapes`` and of the design's add-ons. Whatever the workload totals
have beyond the shapes runs as whole pods of average size. This is the only place that turns totals
into pods, so sizing, the rules and the failure scenarios count the same ones.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design, Workload, is_imported
from advisor.model.sections.shapes import (
    HARDWARE_PODS,
    MAX_REQUEST,
    PodShape,
    Toleration,
    find_disk_of_all_pods,
)
from advisor.model.vocabulary import PoolKind
from advisor.plan.layout import cache_per_design
from advisor.plan.nodes.type_labels import follows_from_type
from advisor.plan.pods.addon_pods import ADDON_PREFIX, list_addon_shapes
from advisor.scheduling import PodSet
from advisor.scheduling.bounds import needs_own_node
from advisor.scheduling.eligibility import iter_label_requirements

AVERAGE_PODS: Final = "pods of average size"
"""The name of the shape that stands for the pods known only from the workload totals."""

_CLUSTER_DNS: Final = "kube-system/coredns"
"""A workload that includes this is a whole cluster, with all of its add-ons."""
_CONTROL_PLANE_LABELS: Final = (
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
)
_SCALABLE_KINDS: Final = frozenset({"Deployment", "Rollout", "ReplicaSet", "ReplicationController"})
_ROUNDING_TOLERANCE: Final = 0.01
"""Totals may exceed the shapes by this fraction without adding pods, because both are rounded."""
_DEFAULT_WORKLOAD: Final = Workload.model_construct()
_MAX_PODS: Final = 1_000_000
"""The most that a design may state."""


@dataclass(frozen=True, slots=True, eq=False)
class ClusterPods:
    """The pods of a cluster. Equal workloads share one instance, so it is a cheap cache key."""

    now: tuple[PodSet, ...]
    peak: tuple[PodSet, ...]
    daemonsets: tuple[PodSet, ...]
    label_keys: frozenset[str]
    """The node labels that any pod selects by."""
    addon_count: int = 0
    """How many of the leading pod sets are add-ons."""
    has_shapes: bool = True
    """False if the workload is known only from its totals."""
    selects_hardware: bool = False
    """Whether any pod of the workload tells instance types apart by more than their resources."""


def collect_cluster_pods(design: Design, catalog: Catalog) -> ClusterPods:
    """Return all pods of ``design``."""
    return _complete_pods(
        _collect_workload_pods(design), list_addon_shapes(design), design, catalog
    )


def collect_ec2_pods(design: Design, catalog: Catalog, *, uses_fargate: bool) -> ClusterPods:
    """Return the pods that the EC2 nodes must hold.

    A design does not say which pods run on Fargate, so the others are all of average size. The
    totals of an existing cluster already include its add-ons.
    """
    workload = design.workload
    if uses_fargate:
        on_fargate = sum(p.desired for p in design.nodes.pools if p.kind == PoolKind.FARGATE)
        count = max(0, workload.pods - on_fargate)
        share = count / workload.pods if workload.pods else 1
        vcpus, gib = workload.cpu_requests_vcpus * share, workload.memory_requests_gib * share
        others = _expand_shapes((), count, vcpus, gib, workload.peak_factor)
        return _complete_pods(others, (), design, catalog)
    if not workload.shapes and is_imported(design):
        return _complete_pods(_collect_workload_pods(design), (), design, catalog)
    return collect_cluster_pods(design, catalog)


def _complete_pods(
    workload: ClusterPods, addons: tuple[PodShape, ...], design: Design, catalog: Catalog
) -> ClusterPods:
    assumed = (
        catalog.limit("nodes.daemonset_cpu_millicores").integer,
        catalog.limit("nodes.daemonset_memory_mib").integer,
    )
    daemonsets = design.workload.daemonsets
    return _add_system_pods(workload, addons, daemonsets, assumed, design.control_plane.managed)


def compute_peak_requests(design: Design) -> tuple[float, float]:
    """Return the vCPUs and GiB of memory that the workload requests at peak."""
    workload = design.workload
    if not workload.shapes:
        factor = workload.peak_factor
        return workload.cpu_requests_vcpus * factor, workload.memory_requests_gib * factor
    peak = _collect_workload_pods(design).peak
    return (
        sum(pods.replicas * pods.requests.cpu for pods in peak) / 1000,
        sum(pods.replicas * pods.requests.memory for pods in peak) / 1024,
    )


def count_peak_pods(design: Design) -> int:
    """Return the pods of the workload at peak, without DaemonSets."""
    workload = design.workload
    if not workload.shapes:
        return int(workload.pods * workload.peak_factor)
    return sum(pods.replicas for pods in _collect_workload_pods(design).peak)


def count_peak_replicas(shape: PodShape, peak_factor: float) -> int:
    """Return the pods at peak: as set, or more by ``peak_factor`` for a stateless workload."""
    if shape.peak_replicas is not None:
        return max(shape.replicas, shape.peak_replicas)
    if shape.kind not in _SCALABLE_KINDS or shape.volumes or needs_own_node(PodSet.of(shape)):
        return shape.replicas
    if shape.accelerated or shape.efa_interfaces:  # too expensive to add without an autoscaler
        return shape.replicas
    return int(round(shape.replicas * peak_factor, 6))


@cache_per_design
def _collect_workload_pods(design: Design) -> ClusterPods:
    workload = design.workload
    return _expand_shapes(
        workload.shapes,
        workload.pods,
        workload.cpu_requests_vcpus,
        workload.memory_requests_gib,
        workload.peak_factor,
    )


@lru_cache(maxsize=32)
def _expand_shapes(
    shapes: tuple[PodShape, ...], pods: int, vcpus: float, memory_gib: float, peak_factor: float
) -> ClusterPods:
    listed = [shape for shape in shapes if shape.kind != "DaemonSet"]
    disk = find_disk_of_all_pods(listed, pods)
    listed += _iter_average_pods(listed, pods, vcpus * 1000, memory_gib * 1024)
    if disk:
        listed = [_add_local_disk(shape, disk) for shape in listed if shape is not disk]
    return ClusterPods(
        now=tuple(map(PodSet.of, listed)),
        peak=tuple(PodSet.of(shape, count_peak_replicas(shape, peak_factor)) for shape in listed),
        daemonsets=tuple(PodSet.of(shape) for shape in shapes if shape.kind == "DaemonSet"),
        label_keys=_list_label_keys(shapes),
        has_shapes=bool(shapes),
        selects_hardware=any(shape.gpu_memory_mib for shape in listed)
        or any(map(follows_from_type, _list_label_keys(listed))),
    )


def _add_local_disk(shape: PodShape, disk: PodShape) -> PodShape:
    if shape.gpus:  # GPU pods are never part of the totals
        return shape
    fields = ("ephemeral_mib", "scratch_disk", "node_selector")
    return shape.model_copy(update={name: getattr(disk, name) for name in fields})


def _iter_average_pods(
    shapes: list[PodShape], pods: int, millicores: float, mib: float
) -> Iterator[PodShape]:
    count = pods - sum(shape.replicas for shape in shapes if shape.name not in HARDWARE_PODS)
    cpu = max(0, millicores - sum(shape.replicas * shape.cpu_millicores for shape in shapes))
    memory = max(0, mib - sum(shape.replicas * shape.memory_mib for shape in shapes))
    if not pods and not shapes:
        count = _count_pods_of_default_size(cpu, memory)
    elif count <= 0:
        share = max(cpu / (millicores or 1), memory / (mib or 1))
        count = math.ceil(pods * share) if share > _ROUNDING_TOLERANCE else 0
    if count:
        yield PodShape(
            name=AVERAGE_PODS,
            replicas=count,
            cpu_millicores=min(MAX_REQUEST, round(cpu / count)),
            memory_mib=min(MAX_REQUEST, round(memory / count)),
        )


def _count_pods_of_default_size(millicores: float, mib: float) -> int:
    """Return a pod count for requests that come without one."""
    by_cpu = millicores / 1000 / _DEFAULT_WORKLOAD.cpu_requests_vcpus
    by_memory = mib / 1024 / _DEFAULT_WORKLOAD.memory_requests_gib
    return min(_MAX_PODS, math.ceil(max(by_cpu, by_memory) * _DEFAULT_WORKLOAD.pods))


@lru_cache(maxsize=64)
def _add_system_pods(
    workload: ClusterPods,
    addons: tuple[PodShape, ...],
    daemonset_count: int,
    assumed_requests: tuple[int, int],
    managed_control_plane: bool,
) -> ClusterPods:
    """Add the add-ons that the workload does not list, and DaemonSets that are only counted."""
    listed = {pods.shape.name for pods in (*workload.now, *workload.daemonsets)}
    own_names = {name.rpartition("/")[2] for name in listed}
    missing_addons = []
    if _CLUSTER_DNS not in listed:
        missing_addons = [
            PodSet.of(shape)
            for shape in addons
            if shape.name.removeprefix(ADDON_PREFIX) not in own_names
        ]
    daemonsets = (*workload.daemonsets, *(p for p in missing_addons if p.shape.kind == "DaemonSet"))
    system = tuple(pods for pods in missing_addons if pods.shape.kind != "DaemonSet")
    cpu, memory = assumed_requests
    unknown = PodShape(
        name="other DaemonSets",
        kind="DaemonSet",
        cpu_millicores=cpu,
        memory_mib=memory,
        tolerations=(Toleration(),),
    )

    def on_workers(pod_sets: tuple[PodSet, ...]) -> Iterator[PodSet]:
        return (p for p in pod_sets if managed_control_plane or not _selects_control_plane(p.shape))

    return ClusterPods(
        now=(*system, *on_workers(workload.now)),
        peak=(*system, *on_workers(workload.peak)),
        daemonsets=(*daemonsets, PodSet.of(unknown, max(0, daemonset_count - len(daemonsets)))),
        label_keys=workload.label_keys | _list_label_keys(addons),
        addon_count=len(system),
        has_shapes=workload.has_shapes,
        selects_hardware=workload.selects_hardware,
    )


def _selects_control_plane(shape: PodShape) -> bool:
    return any(
        each.key in _CONTROL_PLANE_LABELS and each.operator in ("In", "Exists")
        for each in iter_label_requirements(shape)
    )


def _list_label_keys(shapes: Iterable[PodShape]) -> frozenset[str]:
    return frozenset(each.key for shape in shapes for each in iter_label_requirements(shape))
