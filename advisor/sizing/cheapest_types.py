"""Chooses the instance types that cost the least at exactly this size, for a tight budget."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal
from functools import lru_cache
from itertools import chain
from typing import Final

from advisor.model.vocabulary import NODE_POOL_KINDS
from advisor.sizing.counts import Effort
from advisor.sizing.group_layout import (
    WORTHWHILE,
    GroupLayout,
    Member,
    NodeTypes,
    can_host_addons,
)
from advisor.sizing.pod_groups import PodGroup, drop_addons
from advisor.sizing.type_ranking import (
    SIZABLE_VCPUS,
    RankedType,
    TypeRanking,
    has_small_nodes,
    uses_each_zone,
)
from advisor.sizing.unschedulable import UnschedulableWorkloadError

MOST_FOR_SPOT: Final = Decimal("1.5")
"""Spot cannot make up for smaller nodes that cost more than this much of the others."""
_MOST_FOR_SMALL_NODES: Final = Decimal("1.25")
"""Smaller nodes that cost more than this much of the cheapest ones do not suit the pods."""
_TYPES_FOR_PREFIXES: Final = 3


@lru_cache(maxsize=64)
def choose_cheapest_types(
    layout: GroupLayout, *, may_add_prefixes: bool, least_vcpus: int, smaller: bool = False
) -> NodeTypes | None:
    """Count the nodes of each candidate, and return the cheapest; None if none can be counted.

    Args:
        smaller: Whether to return the next smaller type, with more nodes to leave to Spot.
    """
    others = layout.size_others({})
    ranking = _rank(layout, layout.first, others, least_vcpus)
    adds_prefixes = False
    if may_add_prefixes and layout.is_limited_by_addresses(
        ranking.candidates[:_TYPES_FOR_PREFIXES]
    ):
        prefixed = layout.vary(adds_prefixes=True)
        prefixed_others = prefixed.size_others({})
        prefixed_ranking = _rank(prefixed, prefixed.first, prefixed_others, least_vcpus)
        if _estimate_cost(prefixed_ranking) <= _estimate_cost(ranking) * WORTHWHILE:
            layout, others, ranking = prefixed, prefixed_others, prefixed_ranking
            adds_prefixes = True
    cheapest = chain(ranking.iter_cheapest(accepts=uses_each_zone), ranking.iter_cheapest())
    choice, first = next(cheapest, None), layout.first
    if choice is None:
        return None
    for rest, apart, most_cost in layout.iter_splits():
        with suppress(UnschedulableWorkloadError):
            members = [layout.size_dedicated(apart), *others]
            divided = _rank(layout, rest, members, least_vcpus, apart)
            if cheaper := next(divided.iter_cheapest(below=choice.usd * most_cost), None):
                first, ranking, choice = rest, divided, cheaper
    if _limits_node_size(layout, first) and not has_small_nodes(choice, layout.catalog):
        limit = choice.usd * _MOST_FOR_SMALL_NODES
        choice = ranking.find_smaller_type(choice, below=limit) or choice
    if smaller:
        choice = ranking.find_smaller_type(choice, below=choice.usd * MOST_FOR_SPOT)
    return choice and _describe_types(choice, adds_prefixes=adds_prefixes)


def _rank(
    layout: GroupLayout,
    group: PodGroup,
    others: Sequence[Member],
    least_vcpus: int,
    apart: PodGroup | None = None,
) -> TypeRanking:
    candidates = layout.list_candidates(group, apart, least_vcpus, compact=True)
    design = layout.build_design([Member(group, candidates[0].pool), *others])
    return TypeRanking(design, candidates, layout.catalog, orders=layout.orders)


def _estimate_cost(ranking: TypeRanking) -> Decimal:
    cheapest = next(ranking.iter_cheapest(effort=Effort.BOUNDS), None)
    return cheapest.usd if cheapest else Decimal("Infinity")


def _limits_node_size(layout: GroupLayout, first: PodGroup) -> bool:
    """Pods with dedicated nodes, such as brokers, do not make the first group sizable."""
    # A NodePool removes only whole nodes, so large ones follow the demand poorly.
    is_node_pool = layout.templates.workers.kind in NODE_POOL_KINDS
    if not (layout.needs_resilience or is_node_pool) or not can_host_addons(first):
        return False
    millicores = sum(pods.replicas * pods.requests.cpu for pods in drop_addons(first).peak)
    return millicores >= SIZABLE_VCPUS * 1000


def _describe_types(choice: RankedType, *, adds_prefixes: bool) -> NodeTypes:
    pools = choice.design.nodes.pools
    return NodeTypes(tuple((pool.name, pool.instance_types[0]) for pool in pools), adds_prefixes)
