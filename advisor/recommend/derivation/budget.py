"""Lowers the cost of a design until it fits its monthly budget.

A concession is a cheaper option, such as Spot Instances or fewer AZs. They are added one by one in
the order of ``CONCESSIONS``, and the amount of the budget only decides where to stop. A design
lists the IDs of its concessions in ``origin.conceded``. The ideal design is the one without any.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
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
from advisor.recommend.derivation.draft_search import is_as_sound, prefers_spot
from advisor.recommend.derivation_result import Derivation
from advisor.sizing.unschedulable import UnschedulableWorkloadError

_NEAR_MISS_SHARE: Final = Decimal("0.93")
"""If the budget covers this share of the lowest cost found, the reverse order is tried too.

An early concession can reduce the saving of a later one by a few percent."""
_CONCESSIONS_BY_ID: Final = {concession.id: concession for concession in CONCESSIONS}


def fit_budget(
    given: Given, context: DerivationContext, *, from_scratch: bool = True
) -> Derivation:
    """Add concessions until the design fits its budget. If none fits, return the cheapest.

    Args:
        from_scratch: False to change ``given.design`` in place. It then records no concessions.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    budget_usd = given.values.get(BUDGET) if from_scratch else None
    given = given.record(conceded=(), fitted_usd=budget_usd)
    ideal = derive_design(given, context, from_scratch=from_scratch)
    best = _ConcessionSearch(given, ideal, context, from_scratch).find_best_design()
    if best.exceeds_budget and given.holds_earlier_nodes:
        # Replace the nodes that an earlier k8s-advisor chose only if that meets the budget.
        with_new_nodes = fit_budget(given.release(), context, from_scratch=from_scratch)
        if not with_new_nodes.exceeds_budget:
            return with_new_nodes
    concessions = [
        concession
        for concession in list_concessions(best.design)
        if not concession.shows_in(ideal.design)
    ]
    return replace(
        best,
        design=best.design if from_scratch else update_origin(best.design, conceded=()),
        concessions=tuple(concession.summary for concession in concessions),
        without_budget=ideal.evaluation,
    )


def _order_concessions(design: Design) -> list[Concession]:
    """Return the concessions in the order in which to try them.

    With long-running jobs, the switch to node groups comes last, because only a NodePool waits for
    such a job before it removes the node.
    """
    if design.workload.longest_run_hours is None:
        return list(CONCESSIONS)
    return sorted(
        CONCESSIONS,
        key=lambda concession: NODE_GROUPS_ONLY in (concession.id, concession.companion),
    )


@dataclass(frozen=True)
class _ConcessionSearch:
    """Tries concessions on the ideal design for one set of answers."""

    given: Given
    ideal: Derivation
    context: DerivationContext
    from_scratch: bool

    def find_best_design(self) -> Derivation:
        """Return a design within the budget, or else the cheapest one that was found."""
        concessions = _order_concessions(self.ideal.design)
        best = self._concede_until_affordable(concessions)
        budget_usd = self.ideal.design.goals.monthly_budget_usd or 0
        if best.exceeds_budget and best.total * _NEAR_MISS_SHARE <= budget_usd:
            in_reverse_order = self._concede_until_affordable(reversed(concessions))
            if in_reverse_order.total < best.total:
                return in_reverse_order
        return best

    def _concede_until_affordable(self, concessions: Iterable[Concession]) -> Derivation:
        """Add each concession that saves money, and stop once the design fits the budget."""
        best = self.ideal
        if not best.exceeds_budget:
            return best
        for concession in concessions:
            best = self._try_concession(concession, best)
            if not best.exceeds_budget:
                return self._restore_node_platform(best)
        return best

    def _try_concession(self, concession: Concession, current: Derivation) -> Derivation:
        """Return the design with one more concession, or ``current`` if that does not help."""
        if not self._can_concede(concession, current.design):
            return current
        conceded_ids = [*current.design.origin.conceded, concession.id]
        # A companion is a concession that may save money only together with this one.
        companion = _CONCESSIONS_BY_ID.get(concession.companion)
        if companion and self._can_concede(companion, current.design):
            conceded_ids.append(companion.id)
        result = self._derive_with(conceded_ids)
        if result is None or result.total >= current.total:
            return current
        # Drop the concessions without effect, so that a later answer cannot activate them.
        if unused_ids := self._list_unused_concessions(result.design):
            pruned = self._derive_with(each for each in conceded_ids if each not in unused_ids)
            if pruned and pruned.total <= result.total:
                return pruned
        return result

    def _restore_node_platform(self, affordable: Derivation) -> Derivation:
        """Take back the switch to node groups if the other concessions meet the budget alone."""
        conceded_ids = affordable.design.origin.conceded
        other_ids = [each for each in conceded_ids if each != NODE_GROUPS_ONLY]
        if other_ids and NODE_GROUPS_ONLY in conceded_ids:
            restored = self._derive_with(other_ids)
            if restored and not restored.exceeds_budget:
                return restored
        return affordable

    def _derive_with(self, conceded_ids: Iterable[str]) -> Derivation | None:
        """Return the design with these concessions; None if they add errors or miss goals."""
        given = self.given.record(conceded=tuple(dict.fromkeys(conceded_ids)))
        try:
            result = derive_design(given, self.context, from_scratch=self.from_scratch)
        except UnschedulableWorkloadError:
            return None
        return result if is_as_sound(result, self.ideal) else None

    def _can_concede(self, concession: Concession, design: Design) -> bool:
        """Return whether a concession is allowed, new to ``design``, and changes no held value."""
        given, ideal = self.given, self.ideal.design
        if _is_made_or_superseded(concession, design) or not concession.is_allowed(design):
            return False
        if concession.path == SPOT_SHARE:
            uses_spot_anyway = prefers_spot(ideal) and concession.shows_in(ideal)
            return not (given.holds_groups or given.holds_spot_share or uses_spot_anyway)
        if concession.path == HELD_TYPES:
            return not (given.holds_groups or given.holds_types)
        if concession.path == MANAGED and given.holds_types and given.design.control_plane.managed:
            return False  # the held instance types were chosen for EKS
        is_held = concession.path in given.values and concession.id != SMALL_CONTROL_PLANE
        return not (is_held or concession.shows_in(design))

    def _list_unused_concessions(self, design: Design) -> set[str]:
        """Return the IDs of the design's concessions that a later one has undone."""
        unused_ids = set()
        is_same_platform = design.autoscaling.engine is self.ideal.design.autoscaling.engine
        for concession in CONCESSIONS:
            if concession.path == AUTOSCALER and is_same_platform:
                unused_ids.add(concession.id)
            if concession.path == SPOT_SHARE and not concession.shows_in(design):
                unused_ids.add(concession.id)
        return unused_ids.intersection(design.origin.conceded)


def _is_made_or_superseded(concession: Concession, design: Design) -> bool:
    """Return whether the design has this concession, or a later one for the same field."""
    this_and_later = CONCESSIONS[CONCESSIONS.index(concession) :]
    return any(
        other.id in design.origin.conceded and other.path == concession.path
        for other in this_and_later
    )
