"""Compares the allocatable capacity of a design's nodes with its workload.

All results are lower bounds on the nodes needed, from ``advisor.plan.capacity.demands``. They count
whole pods, whether the design lists them or states only their totals.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NodeAutoscaler, PoolKind, ZoneLossCapacity
from advisor.plan.capacity.allocatable import NodeCapacity, compute_node_capacity
from advisor.plan.capacity.demands import (
    GroupDemands,
    ShapeBounds,
    compute_shape_bounds,
    name_scarcest_resource,
)
from advisor.plan.capacity.node_templates import build_node_templates, fits_auto_mode_default
from advisor.plan.capacity.sizing import (
    Demand,
    ResourceAmounts,
    ScalableGroup,
    SizingResult,
    build_bottleneck_finder,
    size_groups_for_demands,
)
from advisor.plan.facts import max_pods
from advisor.plan.layout import cache_per_design, count_per_zone, pool_zones
from advisor.plan.node_facts import lacks_karpenter_node_pools, runs_workload_on_fargate
from advisor.plan.nodes.node_groups import follows_pods
from advisor.plan.nodes.zone_capacity import get_level_for_running_nodes
from advisor.plan.pods.pod_sets import AVERAGE_PODS, collect_ec2_pods
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.scheduling import NodeTemplate, PodSet

_NOTHING: Final = Decimal(0)
_ZERO: Final = ResourceAmounts(_NOTHING, _NOTHING, _NOTHING)


class PoolCapacity(NamedTuple):
    """The capacity of a node group, based on its smallest instance type."""

    name: str
    node: NodeCapacity
    minimum: int
    desired: int
    maximum: int
    zones: tuple[str, ...]
    accelerated: bool = False
    """Whether the nodes have GPUs or other accelerators."""
    tainted: bool = False

    @property
    def most(self) -> int:
        """The largest of the minimum, desired and maximum sizes."""
        return max(self.minimum, self.desired, self.maximum)

    def group(self, size: int, most: int | None) -> ScalableGroup:
        """Return the node group as a sizing input that can grow from ``size`` to ``most`` nodes."""
        return ScalableGroup(self.name, size, most, self.zones)


class ClusterCapacity(NamedTuple):
    """The capacity of a design's EC2 nodes, and the workload that they must run."""

    pools: tuple[PoolCapacity, ...]
    workload: ResourceAmounts
    """The requests of the pods on EC2 nodes, excluding Fargate pods."""
    peak: ResourceAmounts
    """The same requests at peak. The volume count does not grow."""
    pod_bounds: ShapeBounds
    oversized: PodSet | None = None
    """The pods of average size, if no node that the cluster can launch holds one."""
    growing: frozenset[str] | None = None
    """The only node groups that may grow. If None, the suitable ones are chosen."""

    @property
    def bounds(self) -> ShapeBounds | None:
        """The bounds of the pods, or None if they say nothing about what each workload needs."""
        return self.pod_bounds if self.pod_bounds.pods.has_shapes else None

    @property
    def nodes(self) -> int:
        """The number of nodes with every node group at its desired size."""
        return sum(pool.desired for pool in self.pools)

    @property
    def nodes_at_most(self) -> int:
        """The number of nodes with every node group at its maximum size."""
        return sum(pool.maximum for pool in self.pools)

    @property
    def left(self) -> ResourceAmounts:
        """The resources available to pods at the desired size."""
        return _sum_amounts(pool.node.left.times(pool.desired) for pool in self.pools)

    @property
    def shares(self) -> dict[str, Decimal]:
        """The fraction of each available resource that the workload requests."""
        return self.workload.shares_of(self.left)

    @property
    def limiting_resource(self) -> tuple[str, Decimal]:
        """The most constrained resource and the fraction of it that is requested."""
        return max(self.shares.items(), key=lambda each: each[1])

    def nodes_needed(self, factor: Decimal | int = 1, *, peak: bool = False) -> int | None:
        """Return the nodes needed for ``factor`` times the workload, or None if no count is enough.

        Node groups fill to their desired sizes, then to their maximums, and only then exceed them.
        """
        demands = self._list_demands(peak=peak, factor=factor)
        sizes: Mapping[str, int] = {pool.name: 0 for pool in self.pools}
        for limits in (
            {pool.name: pool.desired for pool in self.pools},
            {pool.name: pool.most for pool in self.pools},
            None,
        ):
            fleet = self._grow(demands, sizes, limits)
            if fleet.enough:
                return fleet.machines
            sizes = fleet.sizes
        return None

    def check_peak_fit(self, sizes: Mapping[str, int]) -> SizingResult:
        """Return whether node groups with the given sizes fit peak demand, and what limits them."""
        return self._grow(self._list_demands(peak=True), sizes, sizes)

    def grow_to_fit(self, sizes: Mapping[str, int], *, peak: bool) -> SizingResult:
        """Grow node groups from ``sizes`` until they fit the workload."""
        return self._grow(self._list_demands(peak=peak), sizes, None)

    def scale_for_normal_load(
        self, sizes: Mapping[str, int], limits: Mapping[str, int]
    ) -> SizingResult:
        """Grow the node groups named in ``limits`` from ``sizes`` until they fit normal load."""
        return self._grow(self._list_demands(peak=False), sizes, {**sizes, **limits})

    @property
    def open_pools(self) -> tuple[PoolCapacity, ...]:
        """The node groups without taints, or all of them if every one has taints."""
        return tuple(pool for pool in self.pools if not pool.tainted) or self.pools

    def size_for_zone_outage(
        self, *, peak: bool = True, start: Mapping[str, int] | None = None
    ) -> SizingResult:
        """Return the smallest sizes that fit the peak or the normal load after any one AZ fails.

        Node groups grow from ``start``, or their minimums, and to their maximums first. Single-AZ
        groups do not grow, because their AZ may be the one that fails.
        """
        demands = self._list_demands(peak=peak, lose_a_zone=True)
        minimums = start or {pool.name: pool.minimum for pool in self.pools}
        maximums = {pool.name: pool.most for pool in self.pools}
        fleet = self._grow(demands, minimums, maximums, lose_a_zone=True)
        return fleet if fleet.enough else self._grow(demands, fleet.sizes, None, lose_a_zone=True)

    def count_running_nodes(self, *, autoscaled: bool) -> Mapping[str, int]:
        """Return the fewest nodes of each group that run at normal load."""
        if not autoscaled:
            return {pool.name: pool.desired for pool in self.pools}
        minimums = {pool.name: pool.minimum for pool in self.pools}
        limits = {pool.name: pool.most for pool in self.open_pools}
        return self.scale_for_normal_load(minimums, limits).sizes

    def measure_zone_outage(
        self, sizes: Mapping[str, int], *, peak: bool = True
    ) -> tuple[float, str]:
        """Return the share of the load that the worst AZ outage leaves, and what limits it."""
        groups = tuple(pool.group(sizes[pool.name], sizes[pool.name]) for pool in self.pools)
        demands = self.list_demands(peak=peak, lose_a_zone=True)
        find_bottleneck = build_bottleneck_finder(demands, groups, lose_a_zone=True)
        utilization, resource, _ = find_bottleneck([group.size for group in groups])
        return 1 / max(1, utilization), resource

    def list_demands(self, *, peak: bool, lose_a_zone: bool) -> list[Demand]:
        """Return what the nodes must hold. No number of them meets that of oversized pods."""
        groups = self._list_demands(peak=peak, lose_a_zone=lose_a_zone)
        demands = [demand for group in groups for demand in group.demands]
        if pods := self.oversized:
            roomiest = max(template.free for template in self.pod_bounds.templates)
            resource = name_scarcest_resource(pods.requests, roomiest)
            demands.append(Demand(resource, pods.replicas, (0,) * len(self.pools)))
        return demands

    def vcpus_needed_without_a_zone(self, *, peak: bool = True) -> Decimal:
        """Return the requested vCPUs, without those of pods that cannot leave a failed AZ."""
        return Decimal(self.pod_bounds.count_millicores_without_a_zone(peak=peak)) / 1000

    def vcpus_without_largest_zone(self) -> Decimal:
        """Return the vCPUs available to pods at minimum size after the largest AZ fails."""
        by_zone: dict[str, Decimal] = {}
        used = {name for names, _ in self._list_demands(peak=True) for name in names}
        for pool in [pool for pool in self.pools if pool.name in used] or self.pools:
            for zone, count in count_per_zone(pool.minimum, pool.zones).items():
                by_zone[zone] = by_zone.get(zone, _NOTHING) + count * pool.node.left.vcpus
        return sum(by_zone.values(), _NOTHING) - max(by_zone.values())

    def _list_demands(
        self, *, peak: bool, factor: Decimal | int = 1, lose_a_zone: bool = False
    ) -> Sequence[GroupDemands]:
        found: Sequence[GroupDemands]
        found = self.pod_bounds.list_demands(peak=peak, lose_a_zone=lose_a_zone)
        if factor != 1:
            found = [_multiply_demands(each, factor) for each in found]
        if self.bounds is None and self.workload.volumes:  # average pods have no volumes
            found = [self._add_volumes(each) for each in found]
        return found

    def _add_volumes(self, group: GroupDemands) -> GroupDemands:
        per_node = (int(p.node.left.volumes) if p.name in group.groups else 0 for p in self.pools)
        volumes = Demand("volumes", int(self.workload.volumes), tuple(per_node))
        return group._replace(demands=(*group.demands, volumes))

    def _grow(
        self,
        demands: Sequence[GroupDemands],
        sizes: Mapping[str, int],
        limits: Mapping[str, int] | None,
        *,
        lose_a_zone: bool = False,
    ) -> SizingResult:
        """Grow each set of node groups for its demands, up to ``limits`` if there are any."""
        result = SizingResult(sizes, enough=True, limit="CPU", zone="")
        for names, each in demands:
            growing = self._choose_growing(names, limited=limits is not None, spread=lose_a_zone)
            groups = []
            for pool in self.pools:
                size = result.sizes[pool.name]
                most = None if limits is None else limits[pool.name]
                groups.append(pool.group(size, most if pool.name in growing else size))
            grown = size_groups_for_demands(each, tuple(groups), lose_a_zone)
            result = grown if result.enough else result._replace(sizes=grown.sizes)
        return result

    def _choose_growing(self, names: frozenset[str], *, limited: bool, spread: bool) -> set[str]:
        """Return which of the named node groups are suitable to grow."""
        if self.growing is not None:
            names &= self.growing
        pools = [p for p in self.pools if p.name in names and not (spread and len(p.zones) < 2)]
        pools = [pool for pool in pools if not pool.accelerated] or pools
        if not limited:
            # Fixed-size and tainted node groups serve a special purpose.
            pools = [p for p in pools if p.maximum > p.minimum and not p.tainted] or pools
        return {pool.name for pool in pools}


def _multiply_demands(group: GroupDemands, factor: Decimal | int) -> GroupDemands:
    demands = (each._replace(amount=math.ceil(each.amount * factor)) for each in group.demands)
    return group._replace(demands=tuple(demands))


def capacity_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the rule facts that compare allocatable capacity with the workload.

    Empty if an instance type or Karpenter's NodePools are unknown. A node count is ``None`` if no
    count is enough.
    """
    room = compute_cluster_capacity(design, catalog)
    if room is None or lacks_karpenter_node_pools(design):
        return {}
    zones = max(2, len(worker_zones(design)))
    scaled = design.autoscaling.engine != NodeAutoscaler.NONE
    largest = {pool.name: pool.maximum if scaled else pool.desired for pool in room.pools}
    peak = room.check_peak_fit(largest)
    at_peak = required = _measure_zone_outage(room, design, peak=True)
    level = get_level_for_running_nodes(design)
    if level is ZoneLossCapacity.NORMAL:
        required = _measure_zone_outage(room, design, peak=False)
    elif level is ZoneLossCapacity.WAIT:
        required = _ZoneOutage(1.0, at_peak.limit, [])
    # A larger minimum adds no node to a NodePool without placeholder pods.
    unused_minimums = {pool.name for pool in design.nodes.pools if follows_pods(pool, design)}
    return {
        "nodes_needed": room.nodes_needed(),
        "nodes_needed_at_peak": room.nodes_needed(peak=True),
        "nodes_needed_less_zone": room.nodes_needed(Decimal(zones) / (zones - 1), peak=True),
        "peak_fits": peak.enough,
        "peak_limit": peak.limit,
        "sizes_for_the_peak": []
        if peak.enough
        else _list_required_increases(room.grow_to_fit(largest, peak=True), largest),
        "peak_vcpus_on_machines": room.vcpus_needed_without_a_zone(),
        "vcpus_min_without_largest_zone": room.vcpus_without_largest_zone(),
        "peak_share_without_a_zone": at_peak.share,
        "limit_without_a_zone": at_peak.limit,
        "sizes_to_lose_a_zone": at_peak.increases,
        "zone_loss_capacity": level.value,
        "zone_loss_share": required.share,
        "zone_loss_limit": required.limit,
        "zone_loss_sizes": [
            increase for increase in required.increases if increase["pool"] not in unused_minimums
        ],
        "peak_fits_without_a_zone": room.measure_zone_outage(largest)[0] >= 1,
    }


class _ZoneOutage(NamedTuple):
    """The share of a load that the worst AZ outage leaves, and the minimums that hold all of it."""

    share: float
    limit: str
    increases: list[dict[str, Any]]


def _measure_zone_outage(room: ClusterCapacity, design: Design, *, peak: bool) -> _ZoneOutage:
    if room.bounds:  # WL-020 reports the pods that do not fit for other reasons
        needed = room.vcpus_needed_without_a_zone(peak=peak)
        share = min(1.0, float(room.vcpus_without_largest_zone() / needed)) if needed else 1.0
        limit = "CPU"
    else:
        scaled = design.autoscaling.engine != NodeAutoscaler.NONE
        running = room.count_running_nodes(autoscaled=scaled)
        share, limit = room.measure_zone_outage(running, peak=peak)
        if share >= 1:
            return _ZoneOutage(share, limit, [])
    smallest = {pool.name: pool.minimum for pool in room.pools}
    increases = _list_required_increases(room.size_for_zone_outage(peak=peak), smallest)
    return _ZoneOutage(share, limit, increases)


def _list_required_increases(fleet: SizingResult, now: Mapping[str, int]) -> list[dict[str, Any]]:
    """Return the node groups that must grow and their new sizes; empty if growth does not help."""
    return [
        {"pool": name, "size": size}
        for name, size in fleet.sizes.items()
        if fleet.enough and size > now[name]
    ]


@cache_per_design
def compute_cluster_capacity(design: Design, catalog: Catalog) -> ClusterCapacity | None:
    """Return the capacity of all EC2 nodes, or None if there are none or a type is unknown."""
    pools = [pool for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE]
    found = [_compute_pool_capacity(pool, design, catalog) for pool in pools]
    known = tuple(pool for pool in found if pool is not None)
    if not known or len(known) < len(pools):
        return None
    pods = collect_ec2_pods(design, catalog, uses_fargate=runs_workload_on_fargate(design))
    templates = build_node_templates(design, catalog, pods) or ()
    if not pods.has_shapes and all(template.taints for template in templates):
        # Totals say nothing about tolerations, and these pods have nowhere else to run.
        templates = tuple(replace(template, taints=()) for template in templates)
    bounds = compute_shape_bounds(pods, templates)
    volumes = Decimal(design.workload.stateful_volumes)
    return ClusterCapacity(
        tuple(map(_apply_template, known, templates)),
        _sum_requests(pods.now, volumes),
        _sum_requests(pods.peak, volumes),
        bounds,
        _find_oversized_pods(bounds, design),
    )


def _find_oversized_pods(bounds: ShapeBounds, design: Design) -> PodSet | None:
    """Return the pods of average size if they fit on no node."""
    for pods in bounds.unplaceable:
        if pods.shape.name == AVERAGE_PODS:
            return None if fits_auto_mode_default(pods, bounds.templates, design) else pods
    return None


def _apply_template(pool: PoolCapacity, template: NodeTemplate) -> PoolCapacity:
    """Return ``pool`` with the requests of the DaemonSets that really run on its nodes."""
    used = template.allocatable.minus(template.free)
    daemonsets = _to_amounts(used.cpu, used.memory, used.pods, _NOTHING)
    return pool._replace(node=replace(pool.node, daemonsets=daemonsets))


def _sum_requests(pod_sets: Sequence[PodSet], volumes: Decimal) -> ResourceAmounts:
    return _to_amounts(
        sum(pods.replicas * pods.requests.cpu for pods in pod_sets),
        sum(pods.replicas * pods.requests.memory for pods in pod_sets),
        sum(pods.replicas for pods in pod_sets),
        volumes,
    )


def _to_amounts(millicores: int, mib: int, pods: int, volumes: Decimal) -> ResourceAmounts:
    return ResourceAmounts(Decimal(millicores) / 1000, Decimal(mib) / 1024, Decimal(pods), volumes)


def _compute_pool_capacity(pool: NodePool, design: Design, catalog: Catalog) -> PoolCapacity | None:
    kinds = {
        name: kind
        for name in pool.instance_types
        if (kind := catalog.instance_type(name)) is not None
    }
    pods = max_pods(pool, design, kinds)
    if pods is None or len(kinds) < len(set(pool.instance_types)):
        return None
    nodes = [compute_node_capacity(pool, kind, pods, design, catalog) for kind in kinds.values()]
    # Use the smallest type, because EC2 can launch any of them.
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


def _sum_amounts(parts: Iterable[ResourceAmounts]) -> ResourceAmounts:
    return sum(parts, _ZERO)
