"""Computes the node group sizes that a workload requires, and the limiting resource."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.zone_goals import has_zone_outage_goal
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

    least: int
    desired: int
    most: int


class RequiredSizes(NamedTuple):
    """The required size of each node group, never smaller than in the design."""

    sizes: Mapping[str, PoolSize]
    enough: bool
    """False if no number of these instances fits the workload."""
    limit: str
    """The limiting resource: CPU, memory, pods or volumes."""
    zone: str
    """The AZ whose outage determines the sizes; empty if no AZ outage must be tolerated."""

    def changes(self, design: Design) -> dict[str, Any]:
        """Return the size fields that must increase in ``design``; empty if it is large enough."""
        found: dict[str, Any] = {}
        for position, pool in enumerate(design.nodes.pools):
            size = self.sizes.get(pool.name)
            if size is not None and self.enough:
                wanted = {"min": size.least, "desired": size.desired, "max": size.most}
                if follows_pods(pool, design):
                    if needs_spare_nodes(pool, design):
                        wanted["placeholder_pods"] = True
                    else:
                        wanted = {"max": size.most}
                found |= {
                    f"nodes.pools[{position}].{name}": value
                    for name, value in wanted.items()
                    if value > getattr(pool, name)
                }
        return found


def compute_required_sizes(
    design: Design, catalog: Catalog, *, growing: frozenset[str] | None = None
) -> RequiredSizes | None:
    """Return the smallest sizes that fit the workload, or None if an instance type is unknown.

    The desired size must fit the requests, and the maximum must fit the peak. To survive an AZ
    outage, the maximum must fit the peak without any one AZ, and the minimum the load that the
    capacity level names. To survive without new nodes, the minimum must fit the peak. Without an
    autoscaler, the desired size must fit the peak. If ``growing`` names node groups, all others
    keep their sizes.
    """
    room = compute_cluster_capacity(design, catalog)
    if room is None:
        return None
    room = room._replace(growing=growing)
    alone = design.autoscaling.engine == NodeAutoscaler.NONE
    if growing is None and room.bounds is None:
        # A NodePool launches the missing nodes before a node group beside it would have to grow.
        elastic = frozenset(p.name for p in design.nodes.pools if launches_for_pods(p, design))
        room = room._replace(growing=elastic or None)
    least = {pool.name: pool.minimum for pool in room.pools}
    fleets = []
    reachable: Mapping[str, int] = least
    if must_survive_zone_outage(design):
        fleets.append(room.size_for_zone_outage())
        reachable = fleets[-1].sizes
        least = _size_running_nodes(room, reachable, design)
    if must_survive_without_launches(design):
        fleets.append(_size_for_launch_outage(room, least, design))
        least = dict(fleets[-1].sizes)
    usual = {pool.name: max(pool.desired, least[pool.name]) for pool in room.pools}
    fleets.append(room.grow_to_fit(usual, peak=alone))
    usual = dict(fleets[-1].sizes)
    largest = {p.name: max(p.maximum, usual[p.name], reachable[p.name]) for p in room.pools}
    fleets.append(room.grow_to_fit(largest, peak=True))
    decides = next((fleet for fleet in fleets if not fleet.enough), fleets[0])
    return RequiredSizes(
        {name: PoolSize(least[name], usual[name], most) for name, most in fleets[-1].sizes.items()},
        all(fleet.enough for fleet in fleets) and _holds_every_pod(room),
        decides.limit,
        decides.zone,
    )


def _size_running_nodes(
    capacity: ClusterCapacity, at_peak: Mapping[str, int], design: Design
) -> dict[str, int]:
    """Return the minimum sizes for the capacity level, given the sizes that it needs at peak."""
    level = get_level_for_running_nodes(design)
    if level is ZoneLossCapacity.PEAK:
        return dict(at_peak)
    scaled = {pool.name for pool in design.nodes.pools if is_autoscaled(pool, design)}
    sizes = {p.name: p.minimum if p.name in scaled else at_peak[p.name] for p in capacity.pools}
    if level is ZoneLossCapacity.WAIT:
        return sizes
    return dict(capacity.size_for_zone_outage(peak=False, start=sizes).sizes)


def _size_for_launch_outage(
    capacity: ClusterCapacity, sizes: Mapping[str, int], design: Design
) -> SizingResult:
    """Grow ``sizes`` until they fit the peak after one Spot type is reclaimed and not replaced."""
    pools = {pool.name: pool for pool in design.nodes.pools}
    fitted = capacity.grow_to_fit(sizes, peak=True)
    grown = fitted.sizes
    for _ in range(_MAX_SPOT_ROUNDS):
        left = {
            name: n - count_reclaimed_nodes(pools[name], n, design) for name, n in grown.items()
        }
        needed = capacity.grow_to_fit(left, peak=True).sizes
        if needed == left:
            return fitted._replace(sizes=grown)
        grown = {name: size + needed[name] - left[name] for name, size in grown.items()}
    return fitted  # more nodes do not help if all of them can be reclaimed at once


def compute_size_increases(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the size increases that the workload needs; empty if it or the nodes are unknown."""
    unknown = is_workload_assumed(design) or lacks_karpenter_node_pools(design)
    found = None if unknown else compute_required_sizes(design, catalog)
    return found.changes(design) if found else {}


def must_survive_zone_outage(design: Design) -> bool:
    """Return whether sizes must allow for an AZ outage, if only the maximum sizes."""
    return has_zone_outage_goal(design) and len(worker_zones(design)) > 1


def must_keep_spare_nodes(design: Design) -> bool:
    """Return whether the nodes that always run must include spare ones for an AZ outage."""
    waits = get_level_for_running_nodes(design) is ZoneLossCapacity.WAIT
    return not waits and must_survive_zone_outage(design)


def must_survive_without_launches(design: Design) -> bool:
    """Return whether a required scenario keeps new nodes from launching or from starting pods."""
    return not _NO_GROWTH_SCENARIOS.isdisjoint(design.goals.required_scenarios)


def must_hold_peak(design: Design) -> bool:
    """Return whether the nodes that always run must hold the peak."""
    at_peak = get_level_for_running_nodes(design) is ZoneLossCapacity.PEAK
    return (at_peak and must_survive_zone_outage(design)) or must_survive_without_launches(design)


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
    """Return whether the workload size is an import placeholder.

    If so, the cluster cannot be called undersized, and only instances at least as large as the
    current ones are safe replacements.
    """
    asked = ("pods", "cpu_requests_vcpus", "memory_requests_gib")
    return any(is_assumed(design.origin.assumed, f"workload.{each}") for each in asked)


def _holds_every_pod(room: ClusterCapacity) -> bool:
    """Return whether each pod shape or, without shapes, an average pod fits on some node."""
    if room.bounds:
        return not room.bounds.unplaceable
    return room.oversized is None


def resize_pool(
    design: Design, pool: str, types: tuple[str, ...], least: int, desired: int, most: int
) -> Design:
    """Return ``design`` with new instance types and sizes for one node group."""
    sizes = {"instance_types": types, "min": least, "desired": desired, "max": most}
    pools = tuple(
        each.model_copy(update=sizes) if each.name == pool else each for each in design.nodes.pools
    )
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})
