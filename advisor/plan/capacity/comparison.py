"""Compares the allocatable capacity of a design's nodes with its workload.

A workload either lists its pod shapes (the requests and constraints of each Deployment or similar
object), or has only totals, which are divided into pods of average size. ``demands`` turns both
into amounts that the nodes must provide. No pod is scheduled here, so every node count is a lower
bound.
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
from advisor.plan.capacity.node_templates import (
    build_node_templates,
    find_instance_types,
    fits_auto_mode_default,
)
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

_ZERO: Final = Decimal(0)
_NO_RESOURCES: Final = ResourceAmounts(_ZERO, _ZERO, _ZERO)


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
    def size_limit(self) -> int:
        """The largest of the minimum, desired and maximum sizes."""
        return max(self.minimum, self.desired, self.maximum)

    def to_scalable_group(self, size: int, max_size: int | None) -> ScalableGroup:
        """Return the group as a sizing input that can grow from ``size`` to ``max_size``."""
        return ScalableGroup(self.name, size, max_size, self.zones)


class LoadCoverage(NamedTuple):
    """How much of a load the nodes can run."""

    share: float
    """From 0 to 1."""
    limiting_resource: str


class ResourceShare(NamedTuple):
    """A resource, such as CPU, and the fraction of it that the workload requests."""

    name: str
    share: Decimal


class ClusterCapacity(NamedTuple):
    """The capacity of a design's EC2 nodes, and the workload that they must run."""

    pools: tuple[PoolCapacity, ...]
    workload: ResourceAmounts
    """The requests of the pods on EC2 nodes, excluding Fargate pods."""
    peak: ResourceAmounts
    """The same requests at peak. The volume count does not grow."""
    pod_bounds: ShapeBounds
    """What the pods demand of each node group."""
    oversized: PodSet | None = None
    """The pods of average size, if they are too large for every node that can launch."""
    growing: frozenset[str] | None = None
    """The only node groups that may grow. If None, the suitable ones are chosen."""

    @property
    def has_pod_shapes(self) -> bool:
        """Whether the workload lists its pod shapes, and not only totals."""
        return self.pod_bounds.pods.has_shapes

    @property
    def bounds(self) -> ShapeBounds | None:
        """The same as ``pod_bounds`` if the workload lists its pod shapes, or else None."""
        return self.pod_bounds if self.has_pod_shapes else None

    @property
    def nodes(self) -> int:
        """The number of nodes with every node group at its desired size."""
        return sum(pool.desired for pool in self.pools)

    @property
    def nodes_at_most(self) -> int:
        """The number of nodes with every node group at its maximum size."""
        return sum(pool.maximum for pool in self.pools)

    @property
    def available(self) -> ResourceAmounts:
        """The resources available to pods at the desired size."""
        return _sum_amounts(pool.node.available.times(pool.desired) for pool in self.pools)

    @property
    def shares(self) -> dict[str, Decimal]:
        """The fraction of each available resource that the workload requests."""
        return self.workload.compute_shares_of(self.available)

    @property
    def limiting_resource(self) -> ResourceShare:
        """The resource of which the workload requests the largest fraction."""
        shares = self.shares
        resource = max(shares, key=lambda name: shares[name])
        return ResourceShare(resource, shares[resource])

    def count_needed_nodes(self, factor: Decimal | int = 1, *, peak: bool = False) -> int | None:
        """Return the nodes needed for ``factor`` times the workload, or None if no count is enough.

        Node groups fill to their desired sizes, then to their maximums, and only then exceed them.
        """
        demands = self._list_group_demands(peak=peak, factor=factor)
        sizes: Mapping[str, int] = {pool.name: 0 for pool in self.pools}
        desired_sizes = {pool.name: pool.desired for pool in self.pools}
        maximums = {pool.name: pool.size_limit for pool in self.pools}
        for limits in (desired_sizes, maximums, None):
            result = self._grow_groups(demands, sizes, limits)
            if result.enough:
                return result.node_count
            sizes = result.sizes
        return None

    def check_peak_fit(self, sizes: Mapping[str, int]) -> SizingResult:
        """Return whether node groups of these sizes fit peak demand, and what limits them."""
        return self._grow_groups(self._list_group_demands(peak=True), sizes, limits=sizes)

    def grow_to_fit(self, sizes: Mapping[str, int], *, peak: bool) -> SizingResult:
        """Grow node groups from ``sizes`` until they fit the workload."""
        return self._grow_groups(self._list_group_demands(peak=peak), sizes, limits=None)

    def scale_for_normal_load(
        self, sizes: Mapping[str, int], limits: Mapping[str, int]
    ) -> SizingResult:
        """Grow the node groups named in ``limits`` from ``sizes`` until they fit normal load."""
        return self._grow_groups(self._list_group_demands(peak=False), sizes, {**sizes, **limits})

    @property
    def general_pools(self) -> tuple[PoolCapacity, ...]:
        """The node groups without taints, or all of them if every one has taints."""
        return tuple(pool for pool in self.pools if not pool.tainted) or self.pools

    def size_for_zone_outage(
        self, *, peak: bool = True, start: Mapping[str, int] | None = None
    ) -> SizingResult:
        """Return the smallest sizes that fit the peak or the normal load after any one AZ fails.

        Node groups grow from ``start``, or their minimums, and to their maximums first. Single-AZ
        groups do not grow, because their AZ may be the one that fails.
        """
        demands = self._list_group_demands(peak=peak, zone_outage=True)
        minimums = start or {pool.name: pool.minimum for pool in self.pools}
        maximums = {pool.name: pool.size_limit for pool in self.pools}
        result = self._grow_groups(demands, minimums, maximums, zone_outage=True)
        if result.enough:
            return result
        return self._grow_groups(demands, result.sizes, limits=None, zone_outage=True)

    def count_running_nodes(self, *, autoscaled: bool) -> Mapping[str, int]:
        """Return the fewest nodes of each group that run at normal load."""
        if not autoscaled:
            return {pool.name: pool.desired for pool in self.pools}
        minimums = {pool.name: pool.minimum for pool in self.pools}
        limits = {pool.name: pool.size_limit for pool in self.general_pools}
        return self.scale_for_normal_load(minimums, limits).sizes

    def measure_zone_outage(self, sizes: Mapping[str, int], *, peak: bool = True) -> LoadCoverage:
        """Return the share of the load that still runs after the worst AZ outage, at ``sizes``."""
        groups = tuple(
            pool.to_scalable_group(sizes[pool.name], sizes[pool.name]) for pool in self.pools
        )
        demands = self.list_demands(peak=peak, zone_outage=True)
        find_bottleneck = build_bottleneck_finder(demands, groups, zone_outage=True)
        bottleneck = find_bottleneck([group.size for group in groups])
        return LoadCoverage(1 / max(1, bottleneck.utilization), bottleneck.resource)

    def list_demands(self, *, peak: bool, zone_outage: bool) -> list[Demand]:
        """Return all demands on the nodes as one list.

        Pods that are too large for every node add a demand that no number of nodes can meet.
        """
        groups = self._list_group_demands(peak=peak, zone_outage=zone_outage)
        demands: list[Demand] = []
        for group in groups:
            demands += group.demands
        if pods := self.oversized:
            largest_node = max(template.free for template in self.pod_bounds.templates)
            resource = name_scarcest_resource(pods.requests, largest_node)
            demands.append(Demand(resource, pods.replicas, per_node=(0,) * len(self.pools)))
        return demands

    def sum_vcpus_needed_in_outage(self, *, peak: bool = True) -> Decimal:
        """Return the requested vCPUs, without those of pods that cannot leave a failed AZ."""
        return Decimal(self.pod_bounds.sum_millicores_in_outage(peak=peak)) / 1000

    def sum_surviving_vcpus(self) -> Decimal:
        """Return the vCPUs available to pods at minimum size after the largest AZ fails."""
        by_zone: dict[str, Decimal] = {}
        used_names: set[str] = set()
        for group_demands in self._list_group_demands(peak=True):
            used_names.update(group_demands.groups)
        used_pools = [pool for pool in self.pools if pool.name in used_names]
        for pool in used_pools or self.pools:
            for zone, count in count_per_zone(pool.minimum, pool.zones).items():
                by_zone[zone] = by_zone.get(zone, _ZERO) + count * pool.node.available.vcpus
        return sum(by_zone.values(), _ZERO) - max(by_zone.values())

    def _list_group_demands(
        self, *, peak: bool, factor: Decimal | int = 1, zone_outage: bool = False
    ) -> Sequence[GroupDemands]:
        """Return the demands on each set of node groups, for ``factor`` times the workload."""
        demands: Sequence[GroupDemands]
        demands = self.pod_bounds.list_demands(peak=peak, zone_outage=zone_outage)
        if factor != 1:
            demands = [_multiply_demands(group, factor) for group in demands]
        if not self.has_pod_shapes and self.workload.volumes:  # average pods have no volumes
            demands = [self._add_volumes(group) for group in demands]
        return demands

    def _add_volumes(self, group: GroupDemands) -> GroupDemands:
        """Add a demand for attaching the workload's EBS volumes."""
        per_node = (
            int(pool.node.available.volumes) if pool.name in group.groups else 0
            for pool in self.pools
        )
        volumes = Demand("volumes", int(self.workload.volumes), tuple(per_node))
        return group._replace(demands=(*group.demands, volumes))

    def _grow_groups(
        self,
        demands: Sequence[GroupDemands],
        sizes: Mapping[str, int],
        limits: Mapping[str, int] | None,
        *,
        zone_outage: bool = False,
    ) -> SizingResult:
        """Grow each set of node groups for its demands, up to ``limits`` if there are any."""
        result = SizingResult(sizes, enough=True, limit="CPU", zone="")
        for group_demands in demands:
            growing = self._choose_growing_groups(
                group_demands.groups, has_limits=limits is not None, zone_outage=zone_outage
            )
            groups = []
            for pool in self.pools:
                size = result.sizes[pool.name]
                max_size = None if limits is None else limits[pool.name]
                if pool.name not in growing:
                    max_size = size
                groups.append(pool.to_scalable_group(size, max_size))
            grown = size_groups_for_demands(group_demands.demands, tuple(groups), zone_outage)
            # After a demand has failed, the result keeps reporting that first failure.
            result = grown if result.enough else result._replace(sizes=grown.sizes)
        return result

    def _choose_growing_groups(
        self, names: frozenset[str], *, has_limits: bool, zone_outage: bool
    ) -> set[str]:
        """Return which of the named node groups are suitable to grow.

        Groups with accelerators grow only if there are no others.
        """
        if self.growing is not None:
            names &= self.growing
        pools = [pool for pool in self.pools if pool.name in names]
        if zone_outage:
            pools = [pool for pool in pools if len(pool.zones) > 1]
        pools = [pool for pool in pools if not pool.accelerated] or pools
        if not has_limits:
            # Fixed-size and tainted node groups serve a special purpose.
            scalable = [pool for pool in pools if pool.maximum > pool.minimum and not pool.tainted]
            pools = scalable or pools
        return {pool.name for pool in pools}


def _multiply_demands(group: GroupDemands, factor: Decimal | int) -> GroupDemands:
    """Return the demands for ``factor`` times the load, rounded up."""
    demands = (
        demand._replace(amount=math.ceil(demand.amount * factor)) for demand in group.demands
    )
    return group._replace(demands=tuple(demands))


def build_capacity_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the rule facts that compare allocatable capacity with the workload.

    Empty if an instance type or Karpenter's NodePools are unknown. A node count is ``None`` if no
    count is enough.
    """
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None or lacks_karpenter_node_pools(design):
        return {}
    zone_count = max(2, len(worker_zones(design)))
    zone_outage_factor = Decimal(zone_count) / (zone_count - 1)
    is_autoscaled = design.autoscaling.engine != NodeAutoscaler.NONE
    reachable_sizes = {
        pool.name: pool.maximum if is_autoscaled else pool.desired for pool in capacity.pools
    }
    peak_fit = capacity.check_peak_fit(reachable_sizes)
    peak_increases = []
    if not peak_fit.enough:
        grown = capacity.grow_to_fit(reachable_sizes, peak=True)
        peak_increases = _list_required_increases(grown, reachable_sizes)

    peak_outage = _assess_zone_outage(capacity, design, peak=True)
    # The design says which load the surviving nodes must run before new ones launch.
    level = get_level_for_running_nodes(design)
    goal_outage = peak_outage
    if level is ZoneLossCapacity.NORMAL:
        goal_outage = _assess_zone_outage(capacity, design, peak=False)
    elif level is ZoneLossCapacity.WAIT:
        goal_outage = _ZoneOutage(share=1.0, limit=peak_outage.limit, increases=[])
    # A larger minimum adds no node to a NodePool without placeholder pods.
    groups_ignoring_minimum = {
        pool.name for pool in design.nodes.pools if follows_pods(pool, design)
    }
    return {
        "nodes_needed": capacity.count_needed_nodes(),
        "nodes_needed_at_peak": capacity.count_needed_nodes(peak=True),
        "nodes_needed_less_zone": capacity.count_needed_nodes(zone_outage_factor, peak=True),
        "peak_fits": peak_fit.enough,
        "peak_limit": peak_fit.limit,
        "sizes_for_the_peak": peak_increases,
        "peak_vcpus_on_machines": capacity.sum_vcpus_needed_in_outage(),
        "vcpus_min_without_largest_zone": capacity.sum_surviving_vcpus(),
        "peak_share_without_a_zone": peak_outage.share,
        "limit_without_a_zone": peak_outage.limit,
        "sizes_to_lose_a_zone": peak_outage.increases,
        "zone_loss_capacity": level.value,
        "zone_loss_share": goal_outage.share,
        "zone_loss_limit": goal_outage.limit,
        "zone_loss_sizes": [
            increase
            for increase in goal_outage.increases
            if increase["pool"] not in groups_ignoring_minimum
        ],
        "peak_fits_without_a_zone": capacity.measure_zone_outage(reachable_sizes).share >= 1,
    }


class _ZoneOutage(NamedTuple):
    """The effect of the worst AZ outage on the capacity."""

    share: float
    """The share of the load that the surviving nodes can run."""
    limit: str
    """The limiting resource."""
    increases: list[dict[str, Any]]
    """The larger minimum sizes with which they could run all of it."""


def _assess_zone_outage(capacity: ClusterCapacity, design: Design, *, peak: bool) -> _ZoneOutage:
    """Return how much load survives the worst AZ outage, and which minimums should grow."""
    if capacity.has_pod_shapes:
        # Compare only CPU. The rule WL-020 reports pod shapes that do not fit for other reasons.
        needed_vcpus = capacity.sum_vcpus_needed_in_outage(peak=peak)
        share = 1.0
        if needed_vcpus:
            share = min(1.0, float(capacity.sum_surviving_vcpus() / needed_vcpus))
        limit = "CPU"
    else:
        is_autoscaled = design.autoscaling.engine != NodeAutoscaler.NONE
        running_sizes = capacity.count_running_nodes(autoscaled=is_autoscaled)
        share, limit = capacity.measure_zone_outage(running_sizes, peak=peak)
        if share >= 1:
            return _ZoneOutage(share, limit, [])
    minimums = {pool.name: pool.minimum for pool in capacity.pools}
    increases = _list_required_increases(capacity.size_for_zone_outage(peak=peak), minimums)
    return _ZoneOutage(share, limit, increases)


def _list_required_increases(
    result: SizingResult, current_sizes: Mapping[str, int]
) -> list[dict[str, Any]]:
    """Return the node groups that must grow and their new sizes; empty if growth does not help."""
    return [
        {"pool": name, "size": size}
        for name, size in result.sizes.items()
        if result.enough and size > current_sizes[name]
    ]


@cache_per_design
def compute_cluster_capacity(design: Design, catalog: Catalog) -> ClusterCapacity | None:
    """Return the capacity of all EC2 nodes, or None if there are none or a type is unknown."""
    pools = [pool for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE]
    capacities = [_compute_pool_capacity(pool, design, catalog) for pool in pools]
    known_capacities = tuple(pool for pool in capacities if pool is not None)
    if not known_capacities or len(known_capacities) < len(pools):
        return None
    pods = collect_ec2_pods(design, catalog, uses_fargate=runs_workload_on_fargate(design))
    templates = build_node_templates(design, catalog, pods) or ()
    if not pods.has_shapes and all(template.taints for template in templates):
        # Totals say nothing about tolerations, and these pods have nowhere else to run.
        templates = tuple(replace(template, taints=()) for template in templates)
    bounds = compute_shape_bounds(pods, templates)
    volumes = Decimal(design.workload.stateful_volumes)
    return ClusterCapacity(
        pools=tuple(map(_set_daemonset_requests, known_capacities, templates)),
        workload=_sum_requests(pods.now, volumes),
        peak=_sum_requests(pods.peak, volumes),
        pod_bounds=bounds,
        oversized=_find_oversized_pods(bounds, design),
    )


def _find_oversized_pods(bounds: ShapeBounds, design: Design) -> PodSet | None:
    """Return the pods of average size if they fit on no node."""
    for pods in bounds.unplaceable:
        if pods.shape.name == AVERAGE_PODS:
            return None if fits_auto_mode_default(pods, bounds.templates, design) else pods
    return None


def _set_daemonset_requests(pool: PoolCapacity, template: NodeTemplate) -> PoolCapacity:
    """Return ``pool`` with the requests of the DaemonSets that really run on its nodes."""
    used = template.allocatable.minus(template.free)
    daemonsets = _to_amounts(used.cpu, used.memory, used.pods, _ZERO)
    return pool._replace(node=replace(pool.node, daemonsets=daemonsets))


def _sum_requests(pod_sets: Sequence[PodSet], volumes: Decimal) -> ResourceAmounts:
    return _to_amounts(
        sum(pods.replicas * pods.requests.cpu for pods in pod_sets),
        sum(pods.replicas * pods.requests.memory for pods in pod_sets),
        sum(pods.replicas for pods in pod_sets),
        volumes,
    )


def _to_amounts(millicores: int, mib: int, pods: int, volumes: Decimal) -> ResourceAmounts:
    """Convert the scheduler's millicores and MiB to vCPUs and GiB."""
    return ResourceAmounts(Decimal(millicores) / 1000, Decimal(mib) / 1024, Decimal(pods), volumes)


def _compute_pool_capacity(pool: NodePool, design: Design, catalog: Catalog) -> PoolCapacity | None:
    """Return the capacity of a node group, or None if an instance type is unknown."""
    instance_types = find_instance_types(pool, catalog)
    if instance_types is None:
        return None
    pod_limit = max_pods(pool, design, instance_types)
    if pod_limit is None:
        return None
    nodes = [
        compute_node_capacity(pool, instance_type, pod_limit, design, catalog)
        for instance_type in instance_types.values()
    ]
    # Use the smallest type, because EC2 can launch any of them.
    smallest = min(nodes, key=lambda node: (node.available.vcpus, node.available.memory_gib))
    accelerated = any(instance_type.accelerator_kind for instance_type in instance_types.values())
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
    return sum(parts, _NO_RESOURCES)
