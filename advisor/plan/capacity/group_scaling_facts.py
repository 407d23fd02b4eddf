"""The rule facts about node groups that no autoscaler grows."""

from __future__ import annotations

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
    """Return the facts of NODE-160 and NODE-162. NODE-046 covers a design without an autoscaler."""
    unscaled = {} if has_fixed_sizes(design) else list_unscaled_groups(design)
    undiscovered = {n: s for n, s in unscaled.items() if s.obstacle is Obstacle.NOT_DISCOVERED}
    lacking = {n: s for n, s in unscaled.items() if n not in undiscovered and is_imported(design)}
    return {
        "groups_without_autoscaler": list(lacking),
        "groups_that_must_grow": _list_groups_that_must_grow(design, catalog, list(lacking)),
        "shows_autoscalers": _confirm_none_unknown({s.presence for s in lacking.values()}),
        "undiscovered_groups": list(undiscovered),
        "shows_group_discovery": _confirm_none_unknown({s.presence for s in undiscovered.values()}),
    }


def _confirm_none_unknown(answers: set[Presence]) -> bool | None:
    return None if Presence.UNKNOWN in answers else True


def _list_groups_that_must_grow(
    design: Design, catalog: Catalog, groups: list[str]
) -> list[str] | None:
    if not groups:
        return []
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return None
    limits = count_reachable_nodes(design)
    reachable = {pool.name: limits[pool.name] for pool in capacity.pools}
    needed = capacity._replace(growing=frozenset(groups)).grow_to_fit(reachable, peak=True)
    return [name for name in groups if needed.enough and needed.sizes[name] > reachable[name]]
