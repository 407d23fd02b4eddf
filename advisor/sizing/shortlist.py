"""Shortlists the instance types that are worth comparing for a node group."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from itertools import islice
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.instance_types import (
    TYPES_FOR_SPOT,
    add_spot_substitutes,
    list_replacements,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.layout import pool_zones
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import count_pods_per_node
from advisor.sizing.allowances import leaves_little_memory
from advisor.sizing.counts import Effort, count_nodes
from advisor.sizing.group_roles import choose_smallest_sizes
from advisor.sizing.group_sizing import GroupSizer
from advisor.sizing.pod_groups import NodeNeeds, PodGroup, drop_addons
from advisor.sizing.type_ranking import TypeRanking, has_small_nodes, uses_each_zone
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_CHEAPEST_LISTED: Final = 3
_MOST_LISTED: Final = 5
_SELF_SELECTING: Final = {PoolKind.KARPENTER: "Karpenter", PoolKind.AUTO_MODE: "EKS Auto Mode"}


def list_instance_type_candidates(
    design: Design, group: NodePool, catalog: Catalog, *, keep: Collection[str] = ()
) -> tuple[tuple[str, ...], ...]:
    """Return the group's instance types, and then the cheapest that the planner could choose.

    A group that the workload does not size, or that is in ``keep``, gets types of the same size.
    """
    if explain_fixed_instance_types(group, catalog):
        return (group.instance_types,)
    if is_sized_by_workload(design, group, catalog, keep):
        names = _list_cheapest_sizes(design, group, catalog, keep)
    else:
        names = _list_same_size(design, group, catalog)
    length = max(len(group.instance_types), TYPES_FOR_SPOT if group.spot_percent else 1)
    others = [name for name in names if name != group.instance_types[0]][:_MOST_LISTED]
    region = design.placement.region
    lists = (tuple(add_spot_substitutes([name], region, catalog)[:length]) for name in others)
    return group.instance_types, *lists


def is_sized_by_workload(
    design: Design, group: NodePool, catalog: Catalog, keep: Collection[str] = ()
) -> bool:
    """Return whether the workload determines the group's node count."""
    return group.name in choose_smallest_sizes(design, catalog, keep) and bool(
        count_nodes(design, catalog, keep=keep, effort=Effort.BOUNDS)
    )


def explain_fixed_instance_types(group: NodePool, catalog: Catalog) -> str:
    """Return why no other instance types are compared for the group; empty if they are."""
    if engine := _SELF_SELECTING.get(group.kind):
        count = len(group.instance_types)
        listed = f"these {count} instance types" if count > 1 else "the instance types listed"
        return f"{engine} picks the cheapest of {listed} that fits the pending pods."
    kind = catalog.instance_type(group.instance_types[0])
    if kind is None:
        return f"The size of {group.instance_types[0]} is unknown, so nothing can replace it."
    if kind.accelerator_count or kind.instance_store_gb or group.efa:
        return f"Pods may depend on the accelerators, local disks or network of {kind.name}."
    return ""


def _list_cheapest_sizes(
    design: Design, group: NodePool, catalog: Catalog, keep: Collection[str]
) -> list[str]:
    sizer = GroupSizer(design, catalog)
    try:
        candidates = sizer.list_candidates(_list_own_pods(design, group, catalog), group, 1)
    except UnschedulableWorkloadError:
        return []
    # An answer changes only the instance types, so the group keeps its pod limit.
    candidates = [
        replace(each, pool=group.model_copy(update={"instance_types": each.pool.instance_types}))
        for each in candidates
        if sizer.has_addresses(group, each.pool.instance_types[0])
    ]
    if len(choose_smallest_sizes(design, catalog, keep)) > 1:
        # A pod cannot use the spare memory of another group, so each keeps the margin itself.
        candidates = [
            candidate
            for candidate in candidates
            if not leaves_little_memory(
                catalog.require_instance_type(candidate.pool.instance_types[0]), design
            )
        ]
    if not candidates:
        return []
    ranking = TypeRanking(design, candidates, catalog, keep=keep)
    in_each_zone = ranking.iter_cheapest(accepts=uses_each_zone, effort=Effort.FIXED_ORDERS)
    cheapest = list(islice(in_each_zone, _MOST_LISTED + 1))
    # The cheapest sizes tend to be a few large nodes, which production should avoid.
    spread = ranking.iter_cheapest(
        accepts=lambda ranked: has_small_nodes(ranked, catalog), effort=Effort.FIXED_ORDERS
    )
    ranked = [*cheapest[:_CHEAPEST_LISTED], *islice(spread, 2), *cheapest]
    prices = {each.pool.instance_types[0]: each.usd for each in ranked}
    prices.pop(group.instance_types[0], None)
    return sorted(islice(prices, _MOST_LISTED), key=prices.__getitem__)


def _list_own_pods(design: Design, group: NodePool, catalog: Catalog) -> PodGroup:
    """Return the pods that the group can run now, without those that a tainted group is for."""
    pods, sizer = collect_cluster_pods(design, catalog), GroupSizer(design, catalog)
    own = sizer.build_template(group)
    others = [
        sizer.build_template(pool)
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE and group.taints and not pool.taints
    ]
    pairs = [
        (now, peak)
        for now, peak in zip(pods.now, pods.peak, strict=True)
        if count_pods_per_node(peak, own) and not any(count_pods_per_node(peak, t) for t in others)
    ]
    needs = NodeNeeds(group.architecture, group.os, zones=group.zones)
    now, peak = (tuple(pair[index] for pair in pairs) for index in (0, 1))
    held = PodGroup(group.name, needs, now, peak)
    return held if design.workload.shapes else drop_addons(held)


def _list_same_size(design: Design, group: NodePool, catalog: Catalog) -> list[str]:
    current = catalog.require_instance_type(group.instance_types[0])
    zones, region = len(pool_zones(group, design)), design.placement.region
    names = list_replacements(current, current.arch, region, zones, catalog)
    return [n for n in names if catalog.require_instance_type(n).memory_gib == current.memory_gib][
        :1
    ]
