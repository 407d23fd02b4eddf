"""Shows how the designs that a search found differ in the failure scenarios."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from advisor.evaluate import Evaluation
from advisor.recommend.ranking.objectives import compute_objectives
from advisor.report.wording.scenarios import describe_unprotected, name_failure, qualify_change
from advisor.scenarios import (
    Outcome,
    ScenarioChange,
    ScenarioResult,
    list_differences,
    list_required_scenarios,
)
from advisor.text import format_whole_dollars, pluralize


class MatrixRow(NamedTuple):
    """One scenario's result in each design."""

    title: str
    results: tuple[ScenarioResult, ...]


class ScenarioMatrix(NamedTuple):
    """The scenarios that are required or that tell the designs apart, and notes on the others."""

    rows: tuple[MatrixRow, ...]
    notes: tuple[str, ...]


def build_scenario_matrix(evaluations: Sequence[Evaluation]) -> ScenarioMatrix:
    """Compare the scenarios of one or more designs for the same workload."""
    required = {each for e in evaluations for each in list_required_scenarios(e.design)}
    rows, shared = [], []
    for results in zip(*(evaluation.scenarios for evaluation in evaluations), strict=True):
        scenario = results[0].scenario
        if scenario.id in required:
            rows.append(MatrixRow(f"{scenario.short_title} (required)", results))
        elif len(set(map(format_outcome, results))) > 1:
            rows.append(MatrixRow(scenario.short_title, results))
        elif not (results[0].survived or results[0].has_exceptions):
            shared.append(name_failure(scenario))
    notes = []
    if unprotected := describe_unprotected(evaluations[0].scenarios):
        marked = any(result.has_exceptions for row in rows for result in row.results)
        notes.append(f"* {unprotected}" if marked else unprotected)
    if shared:
        subject = "It is" if len(evaluations) == 1 else "Every design is"
        notes.append(f"{subject} degraded or down in these scenarios: {', '.join(shared)}.")
    return ScenarioMatrix(tuple(rows), tuple(notes))


def format_outcome(result: ScenarioResult) -> str:
    """Return the outcome, with an asterisk if only workloads that nodes cannot protect suffer."""
    if result.has_exceptions:
        return f"{result.outcome}*"
    api_only = result.workloads.outcome is Outcome.UNAFFECTED and not result.survived
    return f"API {result.outcome}" if api_only else result.outcome.value


def describe_scenario_changes(before: Evaluation, after: Evaluation) -> str:
    """Return ``worse: EC2 launch outage; better: AZ impaired``, or ``same``."""
    required = list_required_scenarios(before.design)
    worse = [c for c in map(ScenarioChange, before.scenarios, after.scenarios) if c.worse]
    better = [c for c in list_differences(before.scenarios, after.scenarios) if c.better]
    parts = [
        f"{label}: "
        + ", ".join(
            change.scenario.short_title
            + qualify_change(change)
            + (" (required)" if change.scenario.id in required else "")
            for change in changes
        )
        for label, changes in (("worse", worse), ("better", better))
        if changes
    ]
    if parts:
        return "; ".join(parts)
    # Such as more Spot interruptions, each of which is survived.
    more_downtime = compute_objectives(after)[1] > compute_objectives(before)[1]
    return "same, but more failovers" if more_downtime else "same"


def describe_budget_fit(now: Evaluation, variants: Sequence[Evaluation]) -> str:
    """Say how many of ``variants`` fit the budget of ``now``; empty if it has no budget."""
    budget = now.design.goals.monthly_budget_usd
    if budget is None or not variants:
        return ""
    limit = f"the budget of {format_whole_dollars(budget)}/month"
    fitting = sum(variant.bill.fits_budget(budget) for variant in variants)
    if fitting == len(variants):
        return f"Every variant fits {limit}."
    if fitting:
        return f"{fitting} of {len(variants)} variants {pluralize('fits', fitting, 'fit')} {limit}."
    excess = min(variant.bill.total for variant in variants) - budget
    if excess <= 0:
        return f"No variant is known to fit {limit}, because prices are missing."
    over = format_whole_dollars(max(Decimal(1), excess))
    return f"No variant fits {limit}. The closest is {over} over."
