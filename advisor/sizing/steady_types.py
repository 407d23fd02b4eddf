"""Chooses the instance types from the workload alone: the general workers' from the ladder."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.model.vocabulary import NODE_POOL_KINDS
from advisor.sizing.counts import price_node
from advisor.sizing.group_layout import GroupLayout, NodeTypes, Split, has_plain_nodes, list_types
from advisor.sizing.group_sizing import SizedGroup
from advisor.sizing.ladder import (
    Rung,
    build_ladder,
    choose_rung,
    get_rung,
    may_fit_much_better,
    select_exact_fit,
)
from advisor.sizing.rungs import RungBuilder
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_MOST_SIMULATED_RIVALS: Final = 4
_FEW_NODES: Final = 3


class TypeLimits(NamedTuple):
    """What the choice of the general workers' type must respect."""

    may_add_prefixes: bool = True
    for_spot: bool = False
    """Whether the workers run on Spot, apart from the nodes for the add-ons."""
    least_vcpus: int = 0
    below_vcpus: int = 0
    """If set, the type has fewer vCPUs where one with fewer can run the pods."""


class _Trial(NamedTuple):
    """Instance types whose nodes were counted."""

    types: NodeTypes
    nodes: int
    """Those of the general workers."""
    usd: float
    """The hourly price of all nodes."""


@lru_cache(maxsize=64)
def choose_steady_types(layout: GroupLayout, limits: TypeLimits) -> NodeTypes:
    """Return the types of all node groups.

    Raises:
        UnschedulableWorkloadError: No instance type runs one of the workloads.
    """
    if not has_plain_nodes(layout.first):
        members = [layout.size_dedicated(layout.first), *layout.size_others({})]
        return NodeTypes(list_types(members))
    if not layout.design.workload.shapes:
        rungs, pods = _list_rungs(layout, limits, None)
        rung, usual = choose_rung(rungs, pods)
        rung = _find_fit_beside_system_group(layout, limits, rung, usual, pods) or rung
        return _describe_types(layout, rung, usual, None)
    best = _simulate_ladder(layout, limits, None)
    for split in layout.iter_splits():
        with suppress(UnschedulableWorkloadError):
            divided = _simulate_ladder(layout, limits, split)
            if divided.usd < best.usd * float(split.most_cost):
                best = divided
    return best.types


def _find_fit_beside_system_group(
    layout: GroupLayout, limits: TypeLimits, chosen: Rung, usual: Rung, pods: int
) -> Rung | None:
    """Return an exact fit with the add-ons on small nodes, if that costs less than ``chosen``.

    On full workers, the add-ons take a further large node, and its spare for an AZ outage.
    """
    if limits.for_spot or limits.below_vcpus or not _can_add_system_group(layout):
        return None
    usual_fit = usual.fit(pods)
    if not may_fit_much_better(usual.drop_addons().fit(pods), usual_fit):
        return None  # which spares most sizes a second layout
    rungs = _iter_rungs_beside_system_group(layout, limits, None)
    fits = {rung: rung.fit(pods) for rung in rungs}
    exact = select_exact_fit(fits, usual_fit)
    if exact is None or fits[exact].usd >= chosen.fit(pods).usd:
        return None
    # The estimate can be a node too high, and then the workers have room for the add-ons.
    with_system, without = (_count(layout, rung, usual, None, limits) for rung in (exact, chosen))
    return exact if with_system.usd < without.usd else None


def _simulate_ladder(layout: GroupLayout, limits: TypeLimits, split: Split | None) -> _Trial:
    """Count the nodes of the ladder's rung, and of the types that may fit much better.

    No closed form tells how well pods of mixed sizes pack, so it only selects the types to count.
    """
    rungs, pods = _list_rungs(layout, limits, split)
    usual = get_rung(build_ladder(tuple(rungs)), pods)
    first = _count(layout, usual, usual, split, limits)
    others_usd = first.usd - usual.price_nodes(first.nodes)
    usual_fit = usual.fit(pods, first.nodes)._replace(usd=first.usd)
    bounds, hopes = _bound_nodes(layout, limits, split), {}
    for rung in rungs:
        nodes = rung.count_nodes(pods)
        # On a few nodes, large pods can pack far better than the estimate, and are quick to count.
        if bounds.get(rung.name, nodes) <= _FEW_NODES:
            nodes = max(rung.fewest_nodes, min(nodes, bounds.get(rung.name, nodes)))
        hope = rung.fit(pods, nodes).add_cost(others_usd)
        if rung is not usual and may_fit_much_better(hope, usual_fit):
            hopes[rung] = hope
    trials, fits = {}, {}
    for rung in sorted(hopes, key=hopes.__getitem__)[:_MOST_SIMULATED_RIVALS]:
        with suppress(UnschedulableWorkloadError):
            trials[rung] = trial = _count(layout, rung, usual, split, limits)
            fits[rung] = rung.fit(pods, trial.nodes)._replace(usd=trial.usd)
    exact = select_exact_fit(fits, usual_fit)
    return trials[exact] if exact else first


def _bound_nodes(layout: GroupLayout, limits: TypeLimits, split: Split | None) -> dict[str, int]:
    """Return the nodes of each type if the pods packed perfectly."""
    candidates = _list_candidates(layout, limits, split)
    return {candidate.pool.instance_types[0]: candidate.count for candidate in candidates}


@lru_cache(maxsize=4)  # the rungs and their bounds start from the same list
def _list_candidates(
    layout: GroupLayout, limits: TypeLimits, split: Split | None
) -> Sequence[SizedGroup]:
    group, apart = (split.rest, split.apart) if split else (layout.first, None)
    return layout.list_candidates(group, apart, limits.least_vcpus, compact=False)


def _count(
    layout: GroupLayout, rung: Rung, usual: Rung, split: Split | None, limits: TypeLimits
) -> _Trial:
    types = _describe_types(layout, rung, usual, split)
    counted = layout.count_members(types)
    assert counted is not None, "each rung can run the pods"
    nodes, usd = 0, 0.0
    for member in counted.members:
        if member.pool.name == layout.first.name:
            nodes = member.pool.desired
            usd += rung.price_nodes(nodes)
        elif member.group is not counted.layout.system:  # the rung's price includes that one
            name = member.pool.instance_types[0]
            usd += member.pool.desired * price_node(
                name, layout.design, layout.catalog, spot=limits.for_spot
            )
    return _Trial(types, nodes, usd)


def _describe_types(layout: GroupLayout, rung: Rung, usual: Rung, split: Split | None) -> NodeTypes:
    layout = layout.vary(adds_prefixes=rung.uses_prefixes, adds_system_group=rung.adds_system_group)
    members = [layout.size_dedicated(split.apart)] if split else []
    by_group = ((layout.first.name, rung.name), *list_types([*members, *layout.size_others({})]))
    usual_type = "" if usual.name == rung.name else usual.name
    return NodeTypes(by_group, rung.uses_prefixes, rung.adds_system_group, usual_type)


def _list_rungs(
    layout: GroupLayout, limits: TypeLimits, split: Split | None
) -> tuple[list[Rung], int]:
    """Return the rungs, and the number of pods that they must hold."""
    rungs = list(_iter_rungs(layout, limits, split))
    # A few small nodes can run the add-ons for less than large On-Demand workers do.
    if limits.for_spot and _can_add_system_group(layout):
        rungs += _iter_rungs_beside_system_group(layout, limits, split)
    smaller = [rung for rung in rungs if rung.vcpus < limits.below_vcpus]
    group = split.rest if split else layout.first
    return smaller or rungs, RungBuilder(layout, group, for_spot=False).pods


def _can_add_system_group(layout: GroupLayout) -> bool:
    return layout.system is None and layout.templates.workers.kind not in NODE_POOL_KINDS


def _iter_rungs_beside_system_group(
    layout: GroupLayout, limits: TypeLimits, split: Split | None
) -> Iterator[Rung]:
    for rung in _iter_rungs(layout.vary(adds_system_group=True), limits, split):
        yield replace(rung, adds_system_group=True)


def _iter_rungs(layout: GroupLayout, limits: TypeLimits, split: Split | None) -> Iterator[Rung]:
    builder = RungBuilder(layout, split.rest if split else layout.first, for_spot=limits.for_spot)
    candidates = _list_candidates(layout, limits, split)
    yield from builder.build_rungs(candidates)
    if limits.may_add_prefixes and layout.is_limited_by_addresses(candidates):
        candidates = _list_candidates(layout.vary(adds_prefixes=True), limits, split)
        for rung in builder.build_rungs(candidates):
            yield replace(rung, uses_prefixes=True)
