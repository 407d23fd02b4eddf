"""Computes the resources of one node that pods can request.

The kernel sees less memory than the instance type has. The kubelet reserves CPU and memory for
itself and the container runtime, and keeps an eviction threshold free. EKS AMIs compute the
reservations from the core and pod counts (nodeadm, internal/kubelet). kops reserves nothing, so its
system usage is an estimate.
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

_MIB_PER_GIB: Final = Decimal(1024)
_MILLICORES_PER_VCPU: Final = Decimal(1000)
_ZERO: Final = Decimal(0)


@dataclass(frozen=True, slots=True)
class NodeCapacity:
    """The total, reserved and allocatable resources of one node."""

    total: ResourceAmounts
    vm_overhead_memory_gib: Decimal
    """Memory of the instance type that the kernel does not report."""
    reserved: ResourceAmounts
    """For the kubelet, the container runtime and the system."""
    eviction_memory_gib: Decimal
    """Free memory below which the kubelet evicts pods."""
    daemonsets: ResourceAmounts
    """The requests of the node's DaemonSet pods."""
    allocatable: ResourceAmounts = field(init=False)
    available: ResourceAmounts = field(init=False)
    """What workload pods can request: the allocatable resources minus the DaemonSets."""

    def __post_init__(self) -> None:
        memory = self.vm_overhead_memory_gib + self.eviction_memory_gib
        unusable = ResourceAmounts(_ZERO, memory, _ZERO)
        object.__setattr__(self, "allocatable", self.total - self.reserved - unusable)
        object.__setattr__(self, "available", self.allocatable - self.daemonsets)


def compute_node_capacity(
    pool: NodePool, instance_type: InstanceType, max_pods: int, design: Design, catalog: Catalog
) -> NodeCapacity:
    """Return the capacity of a node of ``pool``, with typical requests for each DaemonSet."""
    eks = detect_platform(design) == "eks"
    pods_for_reservation = (
        count_pods_for_reservation(pool, instance_type, max_pods) if eks else max_pods
    )
    daemonset_count = design.workload.daemonsets
    return compute_instance_capacity(
        instance_type,
        max_pods,
        daemonset_count,
        catalog,
        eks=eks,
        pods_for_reservation=pods_for_reservation,
    )


@lru_cache(maxsize=1_024)
def compute_instance_capacity(
    instance_type: InstanceType,
    max_pods: int,
    daemonset_count: int,
    catalog: Catalog,
    *,
    eks: bool,
    pods_for_reservation: int | None = None,
) -> NodeCapacity:
    """Return the capacity of one node of ``instance_type``.

    Args:
        max_pods: The node's pod limit, which includes DaemonSet pods.
        pods_for_reservation: The pod count that sets the memory reservation, if not ``max_pods``.
    """

    def get_limit(key: str) -> Decimal:
        return catalog.limit(key).number

    daemonset_requests = ResourceAmounts(
        vcpus=get_limit("nodes.daemonset_cpu_millicores") / _MILLICORES_PER_VCPU,
        memory_gib=get_limit("nodes.daemonset_memory_mib") / _MIB_PER_GIB,
        pods=Decimal(1),
    )
    overhead_gib = (
        instance_type.memory_gib * get_limit("nodes.vm_memory_overhead")
        + get_limit("nodes.vm_memory_overhead_mib") / _MIB_PER_GIB
    )
    return NodeCapacity(
        total=ResourceAmounts(
            vcpus=Decimal(instance_type.vcpus),
            memory_gib=instance_type.memory_gib,
            pods=Decimal(max_pods),
            volumes=Decimal(max_attachable_ebs_volumes(instance_type)),
        ),
        vm_overhead_memory_gib=overhead_gib,
        reserved=ResourceAmounts(
            vcpus=_compute_reserved_vcpus(instance_type.vcpus, catalog, eks=eks),
            memory_gib=_compute_reserved_memory_gib(
                pods_for_reservation or max_pods, catalog, eks=eks
            ),
            pods=_ZERO,
        ),
        eviction_memory_gib=get_limit("kube_reserved.eviction_memory_mib") / _MIB_PER_GIB,
        daemonsets=daemonset_requests.times(daemonset_count),
    )


def compute_allocatable_storage_mib(volume_gib: int, catalog: Catalog) -> int:
    """Return the ephemeral storage that pods can request on a volume of ``volume_gib``."""
    eviction_percent = catalog.limit("kube_reserved.eviction_storage_percent").integer
    reserved_mib = catalog.limit("kube_reserved.ephemeral_storage_mib").integer
    return max(0, volume_gib * 1024 * (100 - eviction_percent) // 100 - reserved_mib)


def _compute_reserved_vcpus(vcpus: int, catalog: Catalog, *, eks: bool) -> Decimal:
    """Return the vCPUs reserved on a node.

    EKS reserves 6% of the first core, 1% of the second, 0.5% of the next two and 0.25% of the rest.
    Other platforms use the catalog's estimate of the system's usage.
    """
    if not eks:
        return catalog.limit("nodes.reserved_cpu_millicores").number / _MILLICORES_PER_VCPU

    def get_millicores(name: str) -> Decimal:
        return catalog.limit(f"kube_reserved.cpu_{name}_millicores").number

    tiers = (
        (1, get_millicores("first_core")),
        (1, get_millicores("second_core")),
        (2, get_millicores("third_and_fourth_core")),
    )
    millicores, remaining_cores = Decimal(0), vcpus
    for cores, millicores_per_core in tiers:
        millicores += min(cores, remaining_cores) * millicores_per_core
        remaining_cores = max(0, remaining_cores - cores)
    return (millicores + remaining_cores * get_millicores("further_core")) / _MILLICORES_PER_VCPU


def _compute_reserved_memory_gib(max_pods: int, catalog: Catalog, *, eks: bool) -> Decimal:
    """Return the memory reserved on a node. EKS reserves 255 MiB plus 11 MiB per allowed pod."""
    if not eks:
        return catalog.limit("nodes.system_memory_mib").number / _MIB_PER_GIB
    mib_per_pod = catalog.limit("kube_reserved.memory_per_pod_mib").number
    base_mib = catalog.limit("kube_reserved.memory_base_mib").number
    return (base_mib + mib_per_pod * max_pods) / _MIB_PER_GIB
