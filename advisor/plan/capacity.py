"""What is left of nodes for pods, and how many nodes the workload needs.

A node keeps memory and CPU for the kubelet and the runtime, stops taking pods before its memory
is used up, and runs the DaemonSets. EKS images compute the reservations from cores and pods
(nodeadm, internal/kubelet); kops reserves nothing, so what the system uses there is assumed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import lru_cache
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType, attach_limit
from advisor.model.design import Design, Workload
from advisor.model.infrastructure import NodePool
from advisor.model.vocabulary import NodeAutoscaler, PoolKind
from advisor.plan.facts import max_pods, platform
from advisor.plan.layout import pool_zones, spread
from advisor.plan.sizing import Amounts, Fleet, Group, fleet_for
from advisor.plan.traffic import worker_zones

_MIB: Final = Decimal(1024)
_MILLICORES: Final = Decimal(1000)
_NOTHING: Final = Decimal(0)


@dataclass(frozen=True, slots=True)
class NodeCapacity:
    """One node, and what it keeps for itself."""

    whole: Amounts
    reserved: Amounts
    """For the kubelet, the container runtime and the system."""
    eviction_memory_gib: Decimal
    """Free memory below which the kubelet evicts pods."""
    daemonsets: Amounts
    left: Amounts = field(init=False)
    """What pods of the workload can ask for."""

    def __post_init__(self) -> None:
        eviction = Amounts(_NOTHING, self.eviction_memory_gib, _NOTHING)
        left = self.whole - self.reserved - eviction - self.daemonsets
        object.__setattr__(self, "left", left)


class PoolCapacity(NamedTuple):
    """A pool's nodes; of several instance types the least of each counts."""

    name: str
    node: NodeCapacity
    minimum: int
    desired: int
    maximum: int
    zones: tuple[str, ...]
    accelerated: bool = False
    """Whether it is bought for its GPUs or the like, which no request here stands for."""
    tainted: bool = False

    @property
    def most(self) -> int:
        """The largest size: the maximum, or what is desired where that is more."""
        return max(self.minimum, self.desired, self.maximum)

    def group(self, size: int, most: int | None) -> Group:
        """The pool as a sizing sees it, from ``size`` up to ``most`` machines."""
        return Group(self.name, self.node.left, size, most, self.zones)


class Capacity(NamedTuple):
    """The machines of a design against its workload."""

    pools: tuple[PoolCapacity, ...]
    workload: Amounts
    """What runs on machines; pods on Fargate are not in it."""
    peak_factor: Decimal

    @property
    def nodes(self) -> int:
        """Nodes at the desired size of all pools."""
        return sum(pool.desired for pool in self.pools)

    @property
    def nodes_at_most(self) -> int:
        """Nodes with every pool at its maximum."""
        return sum(pool.maximum for pool in self.pools)

    @property
    def left(self) -> Amounts:
        """What all nodes at their desired number leave for pods."""
        return _total(pool.node.left.times(pool.desired) for pool in self.pools)

    @property
    def shares(self) -> dict[str, Decimal]:
        """Which share of what is left the workload asks for, by CPU, memory and pods."""
        return self.workload.shares_of(self.left)

    @property
    def scarcest(self) -> tuple[str, Decimal]:
        """What runs out first, and the share of it that is asked for."""
        return max(self.shares.items(), key=lambda each: each[1])

    def load(self, factor: Decimal | int = 1) -> Amounts:
        """``factor`` times the workload; its volumes are there whatever the hour."""
        return replace(self.workload.times(factor), volumes=self.workload.volumes)

    def nodes_needed(self, factor: Decimal | int = 1) -> int | None:
        """Nodes that hold ``factor`` times the workload; ``None`` when nothing can hold it.

        Pools fill up to their desired sizes, then to their maxima; only what is left asks for more.
        """
        for groups in (
            [pool.group(0, pool.desired) for pool in self.pools],
            [pool.group(pool.desired, pool.most) for pool in self.pools],
            self._enlarged({pool.name: pool.most for pool in self.pools}),
        ):
            fleet = fleet_for(self.load(factor), groups)
            if fleet.enough:
                return fleet.machines
        return None

    def at_peak(self, sizes: Mapping[str, int]) -> Fleet:
        """How pools of these sizes stand to the peak."""
        fixed = [pool.group(sizes[pool.name], sizes[pool.name]) for pool in self.pools]
        return fleet_for(self.load(self.peak_factor), fixed)

    def grown(self, sizes: Mapping[str, int], factor: Decimal | int) -> Fleet:
        """Pools of these sizes, grown until they carry ``factor`` times the workload."""
        return fleet_for(self.load(factor), self._enlarged(sizes))

    def without_a_zone(self) -> Fleet:
        """The smallest sizes with which the peak fits into the zones that any lost one leaves.

        Pools grow to their maxima first. One in a single zone is no help on the day it is gone.
        """
        load = self.load(self.peak_factor)
        helpful = {p.name for p in self.pools if len(p.zones) > 1 and not p.accelerated}
        up_to_the_maximum = [
            pool.group(pool.minimum, pool.most if pool.name in helpful else pool.minimum)
            for pool in self.pools
        ]
        fleet = fleet_for(load, up_to_the_maximum, lose_a_zone=True)
        if fleet.enough:
            return fleet
        return fleet_for(load, self._enlarged(fleet.sizes, helpful), lose_a_zone=True)

    def vcpus_without_largest_zone(self) -> Decimal:
        """vCPUs left to pods with every pool at its minimum and the fullest zone gone."""
        by_zone: dict[str, Decimal] = {}
        for pool in self.pools:
            for zone, count in spread(pool.minimum, pool.zones).items():
                by_zone[zone] = by_zone.get(zone, _NOTHING) + count * pool.node.left.vcpus
        return sum(by_zone.values(), _NOTHING) - max(by_zone.values())

    def _enlarged(
        self, sizes: Mapping[str, int], among: Collection[str] | None = None
    ) -> list[Group]:
        """The pools at ``sizes``; those that an expert would enlarge have no limit."""
        ordinary = [
            pool
            for pool in self.pools
            if not pool.accelerated and (among is None or pool.name in among)
        ]
        # A pool of fixed size, or one that keeps others out, has a purpose of its own.
        elastic = [pool for pool in ordinary if pool.maximum > pool.minimum and not pool.tainted]
        growing = {pool.name for pool in elastic or ordinary}
        return [
            pool.group(sizes[pool.name], None if pool.name in growing else sizes[pool.name])
            for pool in self.pools
        ]


def capacity_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """What the rules read: how the fleet stands to the workload once its nodes keep their part.

    Nothing where a machine type is not known; ``None`` where no number of nodes is enough.
    """
    room = capacity(design, catalog)
    if room is None:
        return {}
    zones = max(2, len(worker_zones(design)))
    scaled = design.autoscaling.engine != NodeAutoscaler.NONE
    largest = {pool.name: pool.maximum if scaled else pool.desired for pool in room.pools}
    smallest = {pool.name: pool.minimum for pool in room.pools}
    peak = room.at_peak(largest)
    left, needed = room.vcpus_without_largest_zone(), room.load(room.peak_factor).vcpus
    return {
        "nodes_needed": room.nodes_needed(),
        "nodes_needed_at_peak": room.nodes_needed(room.peak_factor),
        "nodes_needed_less_zone": room.nodes_needed(room.peak_factor * zones / (zones - 1)),
        "peak_fits": peak.enough,
        "peak_limit": peak.limit,
        "sizes_for_the_peak": []
        if peak.enough
        else _growth(room.grown(largest, room.peak_factor), largest),
        "peak_vcpus_on_machines": needed,
        "vcpus_min_without_largest_zone": left,
        "sizes_to_lose_a_zone": _growth(room.without_a_zone(), smallest) if left < needed else [],
    }


def _growth(fleet: Fleet, now: Mapping[str, int]) -> list[dict[str, Any]]:
    """The pools that have to grow, each with its size; none where growing does not help."""
    return [
        {"pool": name, "size": size}
        for name, size in fleet.sizes.items()
        if fleet.enough and size > now[name]
    ]


def capacity(design: Design, catalog: Catalog) -> Capacity | None:
    """The capacity of all machines; ``None`` without machines or with an unknown type."""
    pools = [pool for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE]
    found = [_pool(pool, design, catalog) for pool in pools]
    known = tuple(pool for pool in found if pool is not None)
    if not known or len(known) < len(pools):
        return None
    workload = _on_machines(design)
    return Capacity(known, workload, Decimal(str(design.workload.peak_factor)))


@lru_cache(maxsize=256)
def node_capacity(
    kind: InstanceType, pods: int, daemonsets: int, catalog: Catalog, *, eks: bool
) -> NodeCapacity:
    """One node of a type that takes ``pods`` pods, its DaemonSets included."""

    def number(key: str) -> Decimal:
        return catalog.limit(key).number

    each = Amounts(
        number("nodes.daemonset_cpu_millicores") / _MILLICORES,
        number("nodes.daemonset_memory_mib") / _MIB,
        Decimal(1),
    )
    return NodeCapacity(
        Amounts(Decimal(kind.vcpus), kind.memory_gib, Decimal(pods), Decimal(attach_limit(kind))),
        Amounts(
            reserved_vcpus(kind.vcpus, catalog, eks=eks),
            reserved_memory_gib(pods, catalog, eks=eks),
            _NOTHING,
        ),
        number("kube_reserved.eviction_memory_mib") / _MIB,
        each.times(daemonsets),
    )


def _pool(pool: NodePool, design: Design, catalog: Catalog) -> PoolCapacity | None:
    kinds = {
        name: kind
        for name in pool.instance_types
        if (kind := catalog.instance_type(name)) is not None
    }
    pods = max_pods(pool, design, kinds)
    if pods is None or len(kinds) < len(set(pool.instance_types)):
        return None
    eks, daemonsets = platform(design) == "eks", design.workload.daemonsets
    nodes = [node_capacity(kind, pods, daemonsets, catalog, eks=eks) for kind in kinds.values()]
    # The smallest node counts: the promise must hold whatever EC2 hands out.
    smallest = min(nodes, key=lambda node: (node.left.vcpus, node.left.memory_gib))
    accelerated = any(kind.accelerator_kind for kind in kinds.values())
    return PoolCapacity(
        pool.name,
        smallest,
        pool.min,
        pool.desired,
        pool.max,
        pool_zones(pool, design),
        accelerated,
        bool(pool.taints),
    )


def _on_machines(design: Design) -> Amounts:
    """The workload without the pods that Fargate runs, each of which is an average one."""
    workload = design.workload
    fargate = sum(p.desired for p in design.nodes.pools if p.kind == PoolKind.FARGATE)
    whole = _asked_for(workload)
    if not workload.pods or not fargate:
        return whole
    return whole.times(Decimal(max(0, workload.pods - fargate)) / workload.pods)


def _asked_for(workload: Workload) -> Amounts:
    return Amounts(
        Decimal(str(workload.cpu_requests_vcpus)),
        Decimal(str(workload.memory_requests_gib)),
        Decimal(workload.pods),
        Decimal(workload.stateful_volumes),
    )


def _total(parts: Iterable[Amounts]) -> Amounts:
    return sum(parts, Amounts(_NOTHING, _NOTHING, _NOTHING))


# What a node keeps of its CPU and memory for the kubelet, the container runtime and the system.
#
# EKS images compute it from cores and pods (nodeadm, internal/kubelet); kops reserves nothing, so
# what the system uses there is assumed.


def reserved_vcpus(vcpus: int, catalog: Catalog, *, eks: bool) -> Decimal:
    """EKS: 6 % of the first core, 1 % of the second, 0.5 % of the next two, 0.25 % of each
    further one. Elsewhere what the system is assumed to use.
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
    """EKS: 255 MiB and 11 MiB for each pod the node may run, whether it runs or not."""
    if not eks:
        return catalog.limit("nodes.system_memory_mib").number / _MIB
    each = catalog.limit("kube_reserved.memory_per_pod_mib").number
    return (catalog.limit("kube_reserved.memory_base_mib").number + each * pods) / _MIB
