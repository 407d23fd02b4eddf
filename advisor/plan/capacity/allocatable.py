"""Computes the resources of one node that pods can request.

The kernel sees less memory than the instance type has. The kubelet reserves CPU and memory for
itself and the container runtime, and keeps an eviction threshold free. EKS AMIs derive the
reservations from the core and pod counts (nodeadm, internal/kubelet). kops reserves nothing, so its
system usage is an assumption.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from decimal import Decimal
from functools import lru_cache
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType, max_attachable_ebs_volumes
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.capacity.sizing import ResourceAmounts
from advisor.plan.facts import detect_platform
from advisor.plan.node_facts import count_pods_for_reservation

_MIB: Final = Decimal(1024)
_MILLICORES: Final = Decimal(1000)
_NOTHING: Final = Decimal(0)


@dataclass(frozen=True, slots=True)
class NodeCapacity:
    """The total, reserved and allocatable resources of one node."""

    whole: ResourceAmounts
    vm_overhead_memory_gib: Decimal
    """Memory of the instance type that the kernel does not report."""
    reserved: ResourceAmounts
    """For the kubelet, the container runtime and the system."""
    eviction_memory_gib: Decimal
    """Free memory below which the kubelet evicts pods."""
    daemonsets: ResourceAmounts
    allocatable: ResourceAmounts = field(init=False)
    left: ResourceAmounts = field(init=False)
    """The resources that workload pods can request."""

    def __post_init__(self) -> None:
        memory = self.vm_overhead_memory_gib + self.eviction_memory_gib
        unusable = ResourceAmounts(_NOTHING, memory, _NOTHING)
        object.__setattr__(self, "allocatable", self.whole - self.reserved - unusable)
        object.__setattr__(self, "left", self.allocatable - self.daemonsets)


def compute_node_capacity(
    pool: NodePool, kind: InstanceType, pods: int, design: Design, catalog: Catalog
) -> NodeCapacity:
    """Return the capacity of a node of ``pool``, with assumed requests for each DaemonSet."""
    eks = detect_platform(design) == "eks"
    reserved_for = count_pods_for_reservation(pool, kind, pods) if eks else pods
    daemonsets = design.workload.daemonsets
    return node_capacity(kind, pods, daemonsets, catalog, eks=eks, reserved_for=reserved_for)


@lru_cache(maxsize=1_024)
def node_capacity(
    kind: InstanceType,
    pods: int,
    daemonsets: int,
    catalog: Catalog,
    *,
    eks: bool,
    reserved_for: int | None = None,
) -> NodeCapacity:
    """Return the capacity of one node whose pod limit, including DaemonSet pods, is ``pods``.

    ``reserved_for`` is the pod count that the memory reservation is based on, if it differs.
    """

    def number(key: str) -> Decimal:
        return catalog.limit(key).number

    each = ResourceAmounts(
        number("nodes.daemonset_cpu_millicores") / _MILLICORES,
        number("nodes.daemonset_memory_mib") / _MIB,
        Decimal(1),
    )
    overhead = (
        kind.memory_gib * number("nodes.vm_memory_overhead")
        + number("nodes.vm_memory_overhead_mib") / _MIB
    )
    return NodeCapacity(
        ResourceAmounts(
            Decimal(kind.vcpus),
            kind.memory_gib,
            Decimal(pods),
            Decimal(max_attachable_ebs_volumes(kind)),
        ),
        overhead,
        ResourceAmounts(
            reserved_vcpus(kind.vcpus, catalog, eks=eks),
            reserved_memory_gib(reserved_for or pods, catalog, eks=eks),
            _NOTHING,
        ),
        number("kube_reserved.eviction_memory_mib") / _MIB,
        each.times(daemonsets),
    )


def compute_allocatable_storage_mib(volume_gib: int, catalog: Catalog) -> int:
    """Return the ephemeral storage that pods can request on a volume of the given size."""
    kept_free = catalog.limit("kube_reserved.eviction_storage_percent").integer
    reserved = catalog.limit("kube_reserved.ephemeral_storage_mib").integer
    return max(0, volume_gib * 1024 * (100 - kept_free) // 100 - reserved)


def reserved_vcpus(vcpus: int, catalog: Catalog, *, eks: bool) -> Decimal:
    """Return the vCPUs reserved on a node.

    EKS reserves 6% of the first core, 1% of the second, 0.5% of the next two and 0.25% of the rest.
    Other platforms use the assumed system usage.
    """
    if not eks:
        return catalog.limit("nodes.reserved_cpu_millicores").number / _MILLICORES

    def number(name: str) -> Decimal:
        return catalog.limit(f"kube_reserved.cpu_{name}_millicores").number

    steps = (
        (1, number("first_core")),
        (1, number("second_core")),
        (2, number("third_and_fourth_core")),
    )
    millicores, rest = Decimal(0), vcpus
    for cores, each in steps:
        millicores += min(cores, rest) * each
        rest = max(0, rest - cores)
    return (millicores + rest * number("further_core")) / _MILLICORES


def reserved_memory_gib(pods: int, catalog: Catalog, *, eks: bool) -> Decimal:
    """Return the memory reserved on a node. EKS reserves 255 MiB plus 11 MiB per allowed pod."""
    if not eks:
        return catalog.limit("nodes.system_memory_mib").number / _MIB
    each = catalog.limit("kube_reserved.memory_per_pod_mib").number
    return (catalog.limit("kube_reserved.memory_base_mib").number + each * pods) / _MIB
