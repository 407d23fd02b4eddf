"""Computes the node group sizes that a workload requires, and the limiting resource."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.zone_goals import has_zone_outage_goal
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NodeAutoscaler, ScenarioId, ZoneLossCapacity
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.sizing import SizingResult
from advisor.plan.node_facts import lacks_karpenter_node_pools
from advisor.plan.nodes.node_groups import count_reclaimed_nodes, follows_pods, launches_for_pods
from advisor.plan.nodes.zone_capacity import (
    get_level_for_running_nodes,
    is_autoscaled,
    needs_spare_nodes,
)
from advisor.plan.traffic.data_transfer import worker_zones

_MAX_SPOT_ROUNDS: Final = 20
_NO_GROWTH_SCENARIOS: Final = frozenset({ScenarioId.NO_LAUNCHES, ScenarioId.IMAGE_PULLS})


class PoolSize(NamedTuple):
    """The minimum, desired and maximum size of one node group."""

    minimum: int
    desired: int
    maximum: int


class RequiredSizes(NamedTuple):
    """The required size of each node group, never smaller than in the design."""

    sizes: Mapping[str, PoolSize]
    enough: bool
    """False if no number of these instances fits the workload."""
    limit: str
    """The limiting resource: CPU, memory, pods or volumes."""
    zone: str
    """The AZ whose outage determines the sizes; empty if no AZ outage must be tolerated."""

    def list_increases(self, design: Design) -> dict[str, Any]:
        """Return the size fields that must increase in ``design``; empty if it is large enough."""
        if not self.enough:
            return {}
        increases = {}
        for index, pool in enumerate(design.nodes.pools):
            if pool.name not in self.sizes:
                continue
            for field, value in _convert_to_fields(self.sizes[pool.name], pool, design).items():
                if value > getattr(pool, field):
                    increases[f"nodes.pools[{index}].{field}"] = value
        return increases


def _convert_to_fields(size: PoolSize, pool: NodePool, design: Design) -> dict[str, int]:
    """Return the field values that give a node group this size.

    A NodePool launches nodes only for pods, so its minimum has no effect without placeholder pods.
    """
    fields = {"min": size.minimum, "desired": size.desired, "max": size.maximum}
    if not follows_pods(pool, design):
        return fields
    if needs_spare_nodes(pool, design):
        return fields | {"placeholder_pods": True}
    return {"max": size.maximum}


def compute_required_sizes(
    design: Design, catalog: Catalog, *, growing: frozenset[str] | None = None
) -> RequiredSizes | None:
    """Return the smallest sizes that fit the workload, or None if an instance type is unknown.

    The desired size must fit the normal load or, without an autoscaler, the peak. The maximum must
    fit the peak. The goals of the design can ask for more:

    - To survive an AZ outage, the maximum must fit the peak without any one AZ. The minimum may
      need spare nodes too.
    - To survive while no node can launch, the minimum must fit the peak.

    Args:
        growing: The only node groups that may grow. By default, suitable ones are chosen.
    """
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return None
    if growing is None and not capacity.has_pod_shapes:
        # The workload has only totals, so any group can run it. NodePools launch nodes first.
        node_pools = [pool.name for pool in design.nodes.pools if launches_for_pods(pool, design)]
        growing = frozenset(node_pools) or None
    capacity = capacity._replace(growing=growing)

    results = []
    minimums: Mapping[str, int] = {pool.name: pool.minimum for pool in capacity.pools}
    zone_outage_sizes = minimums
    if must_survive_zone_outage(design):
        zone_outage = capacity.size_for_zone_outage()
        results.append(zone_outage)
        zone_outage_sizes = zone_outage.sizes
        minimums = _compute_minimums_for_zone_outage(capacity, zone_outage_sizes, design)
    if must_survive_without_launches(design):
        launch_outage = _size_for_launch_outage(capacity, minimums, design)
        results.append(launch_outage)
        minimums = launch_outage.sizes
    desired = _compute_desired_sizes(capacity, minimums, design)
    maximum = _compute_maximum_sizes(capacity, desired.sizes, zone_outage_sizes)
    results += [desired, maximum]

    sizes = {
        name: PoolSize(minimums[name], desired.sizes[name], maximum.sizes[name])
        for name in maximum.sizes
    }
    failures = [result for result in results if not result.enough]
    limiting_result = failures[0] if failures else results[0]
    enough = not failures and _has_node_for_every_pod(capacity)
    return RequiredSizes(sizes, enough, limiting_result.limit, limiting_result.zone)


def _compute_desired_sizes(
    capacity: ClusterCapacity, minimums: Mapping[str, int], design: Design
) -> SizingResult:
    """Grow the desired sizes to fit the normal load or, without an autoscaler, the peak."""
    start_sizes = {pool.name: max(pool.desired, minimums[pool.name]) for pool in capacity.pools}
    lacks_autoscaler = design.autoscaling.engine == NodeAutoscaler.NONE
    return capacity.grow_to_fit(start_sizes, peak=lacks_autoscaler)


def _compute_maximum_sizes(
    capacity: ClusterCapacity,
    desired_sizes: Mapping[str, int],
    zone_outage_sizes: Mapping[str, int],
) -> SizingResult:
    """Grow the maximum sizes to cover the desired sizes, an AZ outage and the peak."""
    start_sizes = {
        pool.name: max(pool.maximum, desired_sizes[pool.name], zone_outage_sizes[pool.name])
        for pool in capacity.pools
    }
    return capacity.grow_to_fit(start_sizes, peak=True)


def _compute_minimums_for_zone_outage(
    capacity: ClusterCapacity, peak_sizes: Mapping[str, int], design: Design
) -> dict[str, int]:
    """Return the minimum sizes, which include the spare nodes for an AZ outage.

    The design says what the surviving nodes must run at once: the peak load (PEAK), the normal load
    (NORMAL), or only what fits until new nodes launch (WAIT). ``peak_sizes`` fit the peak without
    one AZ. A group without an autoscaler always needs that size.
    """
    level = get_level_for_running_nodes(design)
    if level is ZoneLossCapacity.PEAK:
        return dict(peak_sizes)
    autoscaled_groups = {pool.name for pool in design.nodes.pools if is_autoscaled(pool, design)}
    sizes = {
        pool.name: pool.minimum if pool.name in autoscaled_groups else peak_sizes[pool.name]
        for pool in capacity.pools
    }
    if level is ZoneLossCapacity.WAIT:
        return sizes
    return dict(capacity.size_for_zone_outage(peak=False, start=sizes).sizes)


def _size_for_launch_outage(
    capacity: ClusterCapacity, sizes: Mapping[str, int], design: Design
) -> SizingResult:
    """Grow ``sizes`` until they fit the peak after one Spot type is reclaimed and not replaced."""
    pools = {pool.name: pool for pool in design.nodes.pools}
    peak_result = capacity.grow_to_fit(sizes, peak=True)
    grown_sizes = peak_result.sizes
    for _ in range(_MAX_SPOT_ROUNDS):
        surviving = {
            name: size - count_reclaimed_nodes(pools[name], size, design)
            for name, size in grown_sizes.items()
        }
        needed = capacity.grow_to_fit(surviving, peak=True).sizes
        if needed == surviving:
            return peak_result._replace(sizes=grown_sizes)
        grown_sizes = {
            name: size + needed[name] - surviving[name] for name, size in grown_sizes.items()
        }
    return peak_result  # more nodes do not help if all of them can be reclaimed at once


def compute_size_increases(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the size increases that the workload needs; empty if it or the nodes are unknown."""
    if is_workload_assumed(design) or lacks_karpenter_node_pools(design):
        return {}
    required = compute_required_sizes(design, catalog)
    return required.list_increases(design) if required else {}


def must_survive_zone_outage(design: Design) -> bool:
    """Return whether surviving an AZ outage is a goal, and the nodes span several AZs."""
    return has_zone_outage_goal(design) and len(worker_zones(design)) > 1


def must_keep_spare_nodes(design: Design) -> bool:
    """Return whether the nodes that always run must include spare ones for an AZ outage."""
    waits_for_new_nodes = get_level_for_running_nodes(design) is ZoneLossCapacity.WAIT
    return not waits_for_new_nodes and must_survive_zone_outage(design)


def must_survive_without_launches(design: Design) -> bool:
    """Return whether a required scenario keeps new nodes from launching or from starting pods."""
    return not _NO_GROWTH_SCENARIOS.isdisjoint(design.goals.required_scenarios)


def must_run_peak_capacity(design: Design) -> bool:
    """Return whether the nodes that always run must be enough for the peak load."""
    needs_peak_capacity = get_level_for_running_nodes(design) is ZoneLossCapacity.PEAK
    return (
        needs_peak_capacity and must_survive_zone_outage(design)
    ) or must_survive_without_launches(design)


def add_placeholder_pods(design: Design) -> Design:
    """Return ``design`` with placeholder pods in its NodePools, if a scenario needs spare nodes."""
    without_launches = must_survive_without_launches(design)
    changes = {
        f"nodes.pools[{index}].placeholder_pods": True
        for index, pool in enumerate(design.nodes.pools)
        if follows_pods(pool, design) and (without_launches or needs_spare_nodes(pool, design))
    }
    return paths.replace(design, changes) if changes else design


def is_workload_assumed(design: Design) -> bool:
    """Return whether the workload size is assumed, because the imported files omit it.

    If so, the cluster cannot be called undersized, and only instances at least as large as the
    current ones are safe replacements.
    """
    size_fields = ("pods", "cpu_requests_vcpus", "memory_requests_gib")
    return any(is_assumed(design.origin.assumed, f"workload.{field}") for field in size_fields)


def _has_node_for_every_pod(capacity: ClusterCapacity) -> bool:
    """Return whether every pod is small enough for some node that it may run on."""
    if capacity.has_pod_shapes:
        return not capacity.pod_bounds.unplaceable
    return capacity.oversized is None


def resize_pool(
    design: Design, name: str, types: tuple[str, ...], minimum: int, desired: int, maximum: int
) -> Design:
    """Return ``design`` with new instance types and sizes for one node group."""
    fields = {"instance_types": types, "min": minimum, "desired": desired, "max": maximum}
    pools = tuple(
        pool.model_copy(update=fields) if pool.name == name else pool for pool in design.nodes.pools
    )
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})
