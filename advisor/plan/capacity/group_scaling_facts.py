"""Builds the facts that rules read about node groups that no autoscaler grows."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.nodes.group_scaling import (
    Obstacle,
    count_reachable_nodes,
    has_fixed_sizes,
    list_unscaled_groups,
)
from advisor.plan.presence import Presence


def build_group_scaling_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return which node groups have no autoscaler, and which ones it does not discover.

    The rules NODE-160 and NODE-162 read these facts. A design that has fixed sizes throughout lists
    no groups here, because NODE-046 reports it.
    """
    unscaled = {} if has_fixed_sizes(design) else list_unscaled_groups(design)
    # Both map a group's name to what the files show of its autoscaling.
    undiscovered: dict[str, Presence] = {}
    without_autoscaler: dict[str, Presence] = {}
    for name, scaling in unscaled.items():
        if scaling.obstacle is Obstacle.NOT_DISCOVERED:
            undiscovered[name] = scaling.presence
        elif is_imported(design):
            without_autoscaler[name] = scaling.presence
    return {
        "groups_without_autoscaler": list(without_autoscaler),
        "groups_that_must_grow": _list_groups_that_must_grow(
            design, catalog, list(without_autoscaler)
        ),
        "shows_autoscalers": _confirm_all_known(without_autoscaler.values()),
        "undiscovered_groups": list(undiscovered),
        "shows_group_discovery": _confirm_all_known(undiscovered.values()),
    }


def _confirm_all_known(presences: Collection[Presence]) -> bool | None:
    """Return True if all ``presences`` are known, or else None, which rules read as unknown."""
    return None if Presence.UNKNOWN in presences else True


def _list_groups_that_must_grow(
    design: Design, catalog: Catalog, groups: list[str]
) -> list[str] | None:
    """Return those of ``groups`` that need more nodes at peak load than they can reach.

    The list is empty if more nodes would not help. None means that the capacity is unknown.
    """
    if not groups:
        return []
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return None
    limits = count_reachable_nodes(design)
    reachable_sizes = {pool.name: limits[pool.name] for pool in capacity.pools}
    capacity = capacity._replace(growing=frozenset(groups))
    peak_sizing = capacity.grow_to_fit(reachable_sizes, peak=True)
    if not peak_sizing.enough:
        return []
    return [name for name in groups if peak_sizing.sizes[name] > reachable_sizes[name]]
