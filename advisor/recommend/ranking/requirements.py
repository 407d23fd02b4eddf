"""Tests a design against its goals. Every search, recommendation and summary asks this module."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.design import Goals
from advisor.plan.needs import list_needs
from advisor.rules import Severity
from advisor.text import format_remainder, format_whole_dollars

BUDGET: Final = "budget"
REGULATED: Final = "compliance"
_MOST_NAMED: Final = 2

_TARGETS: Final = {
    "goals.availability_percent": ("availability-target", "Availability target"),
    "goals.rto_minutes": ("rto", "Recovery time objective"),
}
"""The goals that rules test, by field. A model can rule them out, but never show them met."""


class Requirement(NamedTuple):
    """One requirement, and whether the design meets it."""

    id: str
    """The ID of a scenario, or else of the question that sets the goal, such as ``budget``."""
    title: str
    met: bool | None
    """None if a missing price or value leaves it open."""
    detail: str
    exceptions: tuple[str, ...] = ()
    """If met: the workloads that fail anyway, because no choice of nodes can protect them, or the
    controls that are left to the user."""


def list_requirements(
    evaluation: Evaluation, goals: Goals | None = None
) -> tuple[Requirement, ...]:
    """Return the budget, the required scenarios, the needs, and the targets that are out of reach.

    Args:
        goals: The needs to test in place of the design's own, which an option may have cleared.
    """
    needs = list_needs(evaluation.design, evaluation.scenarios.cluster.catalog, goals)
    return (
        *_iter_budget(evaluation),
        *_iter_scenarios(evaluation),
        *(Requirement(*need) for need in needs),
        *_iter_regulated_baseline(evaluation),
        *_iter_missed_targets(evaluation),
    )


def _iter_budget(evaluation: Evaluation) -> Iterator[Requirement]:
    budget, bill = evaluation.design.goals.monthly_budget_usd, evaluation.bill
    if budget is not None:
        met = None if bill.is_lower_bound and bill.total <= budget else bill.fits_budget(budget)
        total = f"{'at least ' if bill.is_lower_bound else ''}{format_whole_dollars(bill.total)}"
        yield Requirement(BUDGET, "Budget", met, f"{total} of {format_whole_dollars(budget)}")


def _iter_scenarios(evaluation: Evaluation) -> Iterator[Requirement]:
    for result in evaluation.scenarios.required:
        yield Requirement(
            result.scenario.id,
            result.scenario.short_title,
            None if result.is_undecided else result.met,
            result.cause if result.met else result.avoidable.cause,
            result.unprotected if result.met else (),
        )


def _iter_regulated_baseline(evaluation: Evaluation) -> Iterator[Requirement]:
    if not evaluation.frameworks:
        return
    from advisor.rules.control_status import ControlStatus, list_missed_controls  # rarely needed

    results, title = evaluation.controls, "Regulated baseline"
    if missed := list_missed_controls(results):
        names = " and ".join(f'"{result.control.title}"' for result in missed[:_MOST_NAMED])
        more = format_remainder(len(missed) - _MOST_NAMED)
        yield Requirement(REGULATED, title, False, f"the design misses {names}{more}")
    elif any(result.status is ControlStatus.NOT_EVALUATED for result in results):
        yield Requirement(REGULATED, title, None, "some controls are not evaluated")
    else:
        manual = sum(result.status is ControlStatus.MANUAL for result in results)
        yield Requirement(REGULATED, title, True, "", (f"{manual} manual controls",))


def _iter_missed_targets(evaluation: Evaluation) -> Iterator[Requirement]:
    problems = [f for f in evaluation.findings.fired if f.severity is not Severity.ADVICE]
    for path, (question, title) in _TARGETS.items():
        if finding := next((f for f in problems if f.path == path), None):
            yield Requirement(question, title, False, finding.title)
