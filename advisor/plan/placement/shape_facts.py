"""Computes the rule facts about pod shapes. They are bounds, so they raise no false alarms."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.demands import ShapeBounds
from advisor.plan.capacity.node_templates import fits_larger_instance
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.node_facts import lacks_karpenter_node_pools
from advisor.plan.placement.pending_reasons import explain_unplaceable
from advisor.plan.pods.addon_pods import ADDON_PREFIX
from advisor.plan.pods.pod_sets import count_peak_replicas
from advisor.scheduling import NodeTemplate, PodSet, count_pods_per_node, list_eligible_zones
from advisor.scheduling.bounds import needs_own_node

_MAX_LISTED: Final = 10


def build_placement_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the workloads that cannot run completely. Empty if the nodes are unknown."""
    has_shapes = bool(design.workload.shapes)
    if not has_shapes and is_workload_assumed(design):
        return {"unplaceable_workloads": [], "overconstrained_workloads": []}
    room = compute_cluster_capacity(design, catalog)
    if room is not None and lacks_karpenter_node_pools(design):
        room = None
    if not has_shapes:
        return {"unplaceable_workloads": _list_oversized(room), "overconstrained_workloads": []}
    if room is None or room.bounds is None:
        return {}
    bounds = room.bounds
    unplaceable = [
        _describe(pods, explain_unplaceable(pods, bounds.templates))
        for pods in bounds.unplaceable
        if not pods.shape.name.startswith(ADDON_PREFIX)
        and not fits_larger_instance(pods, bounds.templates, design, catalog)
    ]
    sizes = {pool.name: pool.size_limit for pool in room.pools}
    return {
        "unplaceable_workloads": unplaceable[:_MAX_LISTED],
        "overconstrained_workloads": list(_iter_overconstrained(bounds, sizes))[:_MAX_LISTED],
    }


def build_manifest_facts(design: Design, _: Catalog) -> dict[str, Any]:
    """Return the workloads whose own settings block drains or rescheduling."""
    shapes = design.workload.shapes
    several = [
        f"{each.name} ({', '.join(budget.name for budget in each.budgets)})"
        for each in shapes
        if len(each.budgets) > 1
    ]
    # With one AZ at zero, each of the others may hold up to maxSkew pods.
    spread = [
        each.name
        for each in shapes
        if each.zone_max_skew
        and not (each.spread_honors_taints or each.volumes or each.one_per_zone)
        and count_peak_replicas(each, 1)
        > each.zone_max_skew * (len(design.placement.zones) - 1)
        > 0
    ]
    return {
        "workloads_with_several_pdbs": several[:_MAX_LISTED],
        "workloads_spread_over_failed_nodes": spread[:_MAX_LISTED],
    }


def _list_oversized(capacity: ClusterCapacity | None) -> list[str]:
    """If the average pod fits on no node, neither does the largest one."""
    if capacity is None or (pods := capacity.oversized) is None:
        return []
    return [_describe(pods, explain_unplaceable(pods, capacity.pod_bounds.templates))]


def _iter_overconstrained(bounds: ShapeBounds, sizes: Mapping[str, int]) -> Iterator[str]:
    for pods in bounds.pods.now[bounds.pods.addon_count :]:
        if needs_own_node(pods) or pods.shape.zone_min_domains > 1:
            usable = [each for each in bounds.templates if count_pods_per_node(pods, each)]
            if usable and (reason := _find_topology_limit(pods, usable, sizes)):
                yield _describe(pods, reason)


def _find_topology_limit(
    pods: PodSet, usable: Sequence[NodeTemplate], sizes: Mapping[str, int]
) -> str:
    shape, count = pods.shape, pods.replicas
    zones = len({zone for each in usable for zone in list_eligible_zones(shape, each)})
    nodes = sum(sizes[each.group] for each in usable)
    if shape.one_per_zone and count > zones:
        return f"{count} replicas need one AZ each, but its nodes are in {zones}"
    if shape.zone_min_domains > zones and count > zones * (shape.zone_max_skew or count):
        return f"minDomains is {shape.zone_min_domains}, but its nodes are in fewer AZs"
    if needs_own_node(pods) and count > nodes:
        return f"{count} replicas need one node each, but its node groups scale to at most {nodes}"
    return ""


def _describe(pods: PodSet, reason: str) -> str:
    return f"{pods.shape.name} ({reason})"
