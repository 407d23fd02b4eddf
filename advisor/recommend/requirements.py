"""Checks a design against its budget and its required scenarios."""

from __future__ import annotations

from typing import NamedTuple

from advisor.evaluate import Evaluation
from advisor.recommend.cost_change import format_dollars


class Requirement(NamedTuple):
    """One requirement, and whether the design meets it."""

    id: str
    """``budget``, or the ID of a scenario."""
    title: str
    met: bool | None
    """None if a missing price or value leaves it open."""
    detail: str
    exceptions: tuple[str, ...] = ()
    """If met: the workloads that fail anyway, because no choice of nodes can protect them."""


def list_requirements(evaluation: Evaluation) -> tuple[Requirement, ...]:
    """Return the budget, if there is one, and then each required scenario."""
    scenarios = (
        Requirement(
            result.scenario.id,
            result.scenario.short_title,
            None if result.is_undecided else result.met,
            result.cause,
            result.unprotected if result.met else (),
        )
        for result in evaluation.scenarios.required
    )
    budget, bill = evaluation.design.goals.monthly_budget_usd, evaluation.bill
    if budget is None:
        return tuple(scenarios)
    met = None if bill.is_lower_bound and bill.total <= budget else bill.fits_budget(budget)
    total = f"{'at least ' if bill.is_lower_bound else ''}{format_dollars(bill.total)}"
    return (
        Requirement("budget", "Budget", met, f"{total} of {format_dollars(budget)}"),
        *scenarios,
    )
