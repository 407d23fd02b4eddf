"""Fits a design to its budget, with one cumulative list that does not depend on the amount."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Final

from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE, update_origin
from advisor.model.design import Design
from advisor.recommend.answers.given import AUTOSCALER, BUDGET, MANAGED, Given
from advisor.recommend.concessions import (
    CONCESSIONS,
    NODE_GROUPS_ONLY,
    SMALL_CONTROL_PLANE,
    Concession,
    list_concessions,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.derivation.deriver import is_as_sound, prefers_spot
from advisor.recommend.derivation_result import Derivation
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_NEAR_MISS: Final = Decimal("0.93")
"""A row can spoil a later one by a few percent, so such a miss also tries the reverse order."""
_BY_ID: Final = {concession.id: concession for concession in CONCESSIONS}


def fit_budget(given: Given, context: DerivationContext, *, is_new: bool = True) -> Derivation:
    """Return the first design of the list that fits the budget, or else the cheapest.

    Args:
        is_new: As for ``derive_design``. A design that is changed in place records no concession.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    amount = given.values.get(BUDGET) if is_new else None
    given = given.record(conceded=(), fitted_usd=amount)
    ideal = derive_design(given, context, is_new=is_new)

    def select(concessions: Iterable[Concession]) -> Derivation:
        best = ideal
        cheaper = _iter_cheaper_designs(given, ideal, concessions, context, is_new=is_new)
        while best.exceeds_budget and (following := next(cheaper, None)):
            best = following
        return best

    rows = _order_concessions(ideal.design)
    best = select(rows)
    budget_usd = ideal.design.goals.monthly_budget_usd or 0
    if best.exceeds_budget and best.total * _NEAR_MISS <= budget_usd:
        best = min(best, select(reversed(rows)), key=lambda each: each.total)
    if best.exceeds_budget and given.holds_earlier_nodes:
        free = fit_budget(given.release(), context, is_new=is_new)
        if not free.exceeds_budget:  # only then are the stored nodes worth replacing
            return free
    made = [each for each in list_concessions(best.design) if not each.shows_in(ideal.design)]
    return replace(
        best,
        design=best.design if is_new else update_origin(best.design, conceded=()),
        concessions=tuple(each.summary for each in made),
        without_budget=ideal.evaluation,
    )


def _order_concessions(design: Design) -> list[Concession]:
    """Only a NodePool waits for long jobs, so they keep their platform for as long as they can."""
    if design.workload.longest_run_hours is None:
        return list(CONCESSIONS)
    return sorted(CONCESSIONS, key=lambda each: NODE_GROUPS_ONLY in (each.id, each.companion))


def _iter_cheaper_designs(
    given: Given,
    ideal: Derivation,
    concessions: Iterable[Concession],
    context: DerivationContext,
    *,
    is_new: bool = True,
) -> Iterator[Derivation]:
    """Yield ``ideal`` with one more concession at a time, if that saves and breaks no goal."""

    def derive(conceded: Iterable[str]) -> Derivation | None:
        recorded = given.record(conceded=tuple(dict.fromkeys(conceded)))
        try:
            result = derive_design(recorded, context, is_new=is_new)
        except UnschedulableWorkloadError:
            return None
        return result if is_as_sound(result, ideal) else None

    best = ideal
    for concession in concessions:
        if not _is_open(concession, given, best, ideal):
            continue
        conceded = [*best.design.origin.conceded, concession.id]
        companion = _BY_ID.get(concession.companion)
        if companion and _is_open(companion, given, best, ideal):
            conceded.append(companion.id)
        result = derive(conceded)
        if result is None or result.total >= best.total:
            continue
        # What has no effect now must not take effect with a later answer.
        idle = _list_idle(result, ideal)
        plain = derive(each for each in conceded if each not in idle) if idle else None
        best = plain if plain and plain.total <= result.total else result
        others = [each for each in best.design.origin.conceded if each != NODE_GROUPS_ONLY]
        if others and NODE_GROUPS_ONLY in best.design.origin.conceded and not best.exceeds_budget:
            # The later rows may be enough without another platform.
            yield from filter(None, [derive(others)])
        yield best


def _is_open(concession: Concession, given: Given, best: Derivation, ideal: Derivation) -> bool:
    later = CONCESSIONS[CONCESSIONS.index(concession) :]
    replacing = {each.id for each in later if each.path == concession.path}
    is_replaced = not replacing.isdisjoint(best.design.origin.conceded)
    if is_replaced or not concession.is_allowed(best.design):
        return False
    if concession.path == SPOT_SHARE:
        has_it_anyway = prefers_spot(ideal.design) and concession.shows_in(ideal.design)
        return not (given.holds_groups or given.holds_spot_share or has_it_anyway)
    if concession.path == HELD_TYPES:
        return not (given.holds_groups or given.holds_types)
    if concession.path == MANAGED and given.holds_types and given.design.control_plane.managed:
        return False  # the stored nodes are those of EKS
    is_held = concession.path in given.values and concession.id != SMALL_CONTROL_PLANE
    return not (is_held or concession.shows_in(best.design))


def _list_idle(result: Derivation, ideal: Derivation) -> set[str]:
    """Return the concessions that a later one has undone."""
    idle = set()
    is_same_platform = result.design.autoscaling.engine is ideal.design.autoscaling.engine
    for each in CONCESSIONS:
        if (each.path == AUTOSCALER and is_same_platform) or (
            each.path == SPOT_SHARE and not each.shows_in(result.design)
        ):
            idle.add(each.id)
    return idle.intersection(result.design.origin.conceded)
