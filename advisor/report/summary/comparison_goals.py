"""The goal rows of a comparison: an AZ outage, the budget and the other requirements."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.evaluate import Evaluation
from advisor.recommend.ranking.requirements import BUDGET, Requirement, list_requirements
from advisor.report.layout.screen import Cell, Style
from advisor.report.summary.comparison_rows import NOT_APPLICABLE, TableRow, build_scenario_row
from advisor.scenarios import ScenarioId, ScenarioResult
from advisor.text import format_whole_dollars

_VERDICTS: Final = {
    True: Cell("met", Style.GOOD),
    False: Cell("missed", Style.BAD),
    None: Cell("unknown"),
}


def list_goal_scenarios(evaluations: Sequence[Evaluation]) -> list[ScenarioId]:
    """Return the AZ outage, and then the other scenarios that any design must survive."""
    required = [result.scenario.id for each in evaluations for result in each.scenarios.required]
    return list(dict.fromkeys([ScenarioId.ZONE, *required]))


def build_goal_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return the rows for failures, the budget, and other goals that not all designs meet."""
    scenarios = list_goal_scenarios(evaluations)
    rows = [_build_failure_row(evaluations, scenario) for scenario in scenarios]
    goals = [{goal.id: goal for goal in list_requirements(each)} for each in evaluations]
    titles = {goal.id: goal.title for own in goals for goal in own.values()}
    for goal_id, title in titles.items():
        if goal_id in scenarios:
            continue
        found = [own.get(goal_id) for own in goals]
        cells = tuple(map(_describe_goal, found, evaluations))
        if set(cells) == {_VERDICTS[True]}:
            continue
        rows.append(TableRow(title, cells, tuple(goal.detail if goal else "" for goal in found)))
    return rows


def merge_goal_row(goal: TableRow, answer: TableRow) -> TableRow:
    """Return one row for the answer that sets a goal, and for whether the goal is met."""
    cells = (
        value
        if result.text == NOT_APPLICABLE
        else Cell(f"{value.text}: {result.text}", result.style)
        for value, result in zip(answer.cells, goal.cells, strict=True)
    )
    return answer._replace(cells=tuple(cells), details=goal.details)


def _build_failure_row(evaluations: Sequence[Evaluation], scenario: ScenarioId) -> TableRow:
    results = [each.scenarios[scenario] for each in evaluations]
    row = build_scenario_row(evaluations, scenario, is_required=False)
    cells = tuple(
        _describe_failure(result, outcome, is_required=result in each.scenarios.required)
        for result, outcome, each in zip(results, row.cells, evaluations, strict=True)
    )
    label = "AZ outage" if scenario is ScenarioId.ZONE else row.label
    return row._replace(label=label, cells=cells)


def _describe_failure(result: ScenarioResult, outcome: Cell, *, is_required: bool) -> Cell:
    """A goal has its own capacity level, so it can be met or missed whatever the outcome is."""
    if not is_required or result.met == result.survived:
        return Cell("survives", Style.GOOD) if result.survived else outcome
    if result.met:
        verdict = "not met" if result.unprotected else "met"  # as `propose` says
        return outcome._replace(text=f"{outcome.text} (goal {verdict})")
    if result.is_undecided:
        return _VERDICTS[None]
    return Cell("too few spare nodes", Style.WARNING)


def _describe_goal(goal: Requirement | None, evaluation: Evaluation) -> Cell:
    if goal is None:
        return Cell(NOT_APPLICABLE)
    verdict, budget = _VERDICTS[goal.met], evaluation.design.goals.monthly_budget_usd
    if goal.id == BUDGET and goal.met is not None and budget is not None:
        relation = "within" if goal.met else "over"
        return verdict._replace(text=f"{relation} {format_whole_dollars(budget)}")
    if goal.exceptions:
        return verdict._replace(text=f"met, except for {', '.join(goal.exceptions)}")
    return verdict
