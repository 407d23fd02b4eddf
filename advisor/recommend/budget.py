"""Fits a design to its budget, with one cumulative list that does not depend on the amount."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from advisor.model.derived_fields import SPOT_SHARE, update_origin
from advisor.recommend.concessions import (
    CONCESSIONS,
    SMALL_CONTROL_PLANE,
    Concession,
    list_concessions,
    tolerates_spot,
)
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation import Derivation
from advisor.recommend.derive import derive_design
from advisor.recommend.deriver import is_as_sound
from advisor.recommend.given import AUTOSCALER, BUDGET, MANAGED, Given
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_PLATFORMS_WITH_SPOT: Final = ("karpenter", "auto-mode")
"""A NodePool can mix in Spot where node groups have too few nodes for it."""


def fit_budget(given: Given, context: DerivationContext, *, is_new: bool = True) -> Derivation:
    """Return the first design of the list that fits the budget, or else the last and cheapest.

    Args:
        is_new: As for ``derive_design``. A design that is changed in place records no concession.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    amount = given.values.get(BUDGET) if is_new else None
    given = given.record(conceded=(), fitted_usd=amount)
    ideal = best = derive_design(given, context, is_new=is_new)
    cheaper = iter_cheaper_designs(given, ideal, context, is_new=is_new)
    while best.exceeds_budget and (following := next(cheaper, None)):
        best = following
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


def iter_cheaper_designs(
    given: Given, ideal: Derivation, context: DerivationContext, *, is_new: bool = True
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
    for concession in CONCESSIONS:
        if not _is_open(concession, given, best, ideal):
            continue
        conceded = [*best.design.origin.conceded, concession.id]
        if concession.id in _PLATFORMS_WITH_SPOT and tolerates_spot(best.design):
            conceded.append("most-spot")
        result = derive(conceded)
        if result is None or result.total >= best.total:
            continue
        # What has no effect now must not take effect with a later answer.
        idle = _list_idle(result, ideal)
        plain = derive(each for each in conceded if each not in idle) if idle else None
        best = plain if plain and plain.total <= result.total else result
        yield best


def _is_open(concession: Concession, given: Given, best: Derivation, ideal: Derivation) -> bool:
    if not concession.is_allowed(best.design):
        return False
    if concession.path == SPOT_SHARE:
        return not (
            given.holds_groups or given.holds_spot_share or concession.shows_in(ideal.design)
        )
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
