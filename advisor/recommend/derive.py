"""Derives a design from its needs and its given answers. Every front end calls ``derive_design``.

The stages choose the architecture, and the sizer adds the nodes. A goal that is still missed tries
the repairs, and a budget selects among the concessions. See docs/methods/recommendations.md.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.recommend.answers import Answer, get_question
from advisor.recommend.budget import Entry, explain_concession, select_for_budget
from advisor.recommend.concessions import Adjustment, Concessions
from advisor.recommend.context import DerivationContext
from advisor.recommend.deriver import Deriver
from advisor.recommend.draft import Draft
from advisor.recommend.given import Given
from advisor.recommend.layouts import get_chosen_spot_share, uses_spot
from advisor.recommend.stages import Choice


@dataclass(frozen=True, slots=True)
class Derivation:
    """A design with the reasons for it."""

    design: Design
    evaluation: Evaluation
    choices: Mapping[str, Choice]
    """By question ID. A given answer has the choice that would be made without it."""
    concessions: tuple[str, ...]
    """What the design does for its budget, as in "uses Spot Instances"."""
    without_budget: Evaluation
    adjustments: Concessions = ()
    """The concessions as they were made."""
    exceeds_budget: bool = False


def derive_design(
    given: Given,
    context: DerivationContext,
    *,
    is_new: bool = True,
    spot_share: float | None = None,
    confirms: bool = True,
) -> Derivation:
    """Return the design that follows from ``given``.

    Args:
        is_new: False to change ``given.design`` in place, and only in its architecture and nodes.
        spot_share: The share of Spot to plan for, in place of the one that would be derived.
        confirms: False for an alternative, whose pods need to pass only a few arrival orders.

    Raises:
        UnschedulableWorkloadError: No possible node platform can run one of the workloads.
    """
    deriver = _start_deriver(given, context, is_new=is_new, spot_share=spot_share)
    ideal = deriver.build_ideal()
    # Earlier rules ignored the budget of a design that misses a goal, and its nodes must stay.
    predates_budget = bool(given.holds_earlier_nodes and ideal.candidate.missed_goals)
    if ideal.design.goals.monthly_budget_usd is None or predates_budget:
        draft = deriver.confirm(ideal) if confirms else ideal
        return _describe(Entry(draft, ()), draft)
    entry = select_for_budget(deriver, ideal)
    derivation = _describe(entry, deriver.confirm(ideal) if entry.concessions else entry.draft)
    if derivation.exceeds_budget and given.holds_earlier_nodes:
        # A budget that was met is still met, even if that takes other nodes than the stored ones.
        free = derive_design(given.release(), context, is_new=is_new)
        return derivation if free.exceeds_budget else free
    return derivation


def derive_with_concessions(
    given: Given, concessions: Concessions, context: DerivationContext
) -> Evaluation | None:
    """Return one design of the budget's list, without deriving the others."""
    deriver = _start_deriver(given, context, is_new=True, spot_share=None)
    ideal = deriver.build_ideal()
    draft = deriver.adjust(ideal, concessions, explain_concession(ideal))
    return draft.evaluation if draft else None


def _start_deriver(
    given: Given, context: DerivationContext, *, is_new: bool, spot_share: float | None
) -> Deriver:
    if spot_share is None and given.holds_spot_share:
        spot_share = get_chosen_spot_share(given.design, context.catalog)
    return Deriver(given.hold_implied_settings(), context, is_new=is_new, spot_share=spot_share)


def _has_effect(concession: Adjustment, draft: Draft, ideal: Draft) -> bool:
    """A given or held answer overrules a concession."""
    if concession.spot_share is not None:
        return uses_spot(draft.design) != uses_spot(ideal.design)
    if concession.takes_cheapest_type:
        return draft.overrides.takes_cheapest_type
    answers = concession.answers.items()
    return all(Answer(get_question(q), value).holds_in(draft.design) for q, value in answers)


def _describe(entry: Entry, ideal: Draft) -> Derivation:
    draft, concessions = entry
    summaries = (each.summary for each in concessions if _has_effect(each, draft, ideal))
    return Derivation(
        design=draft.design,
        evaluation=draft.evaluation,
        choices=draft.choices,
        concessions=tuple(summaries),
        without_budget=ideal.evaluation,
        adjustments=concessions,
        exceeds_budget=draft.candidate.exceeds_budget,
    )
