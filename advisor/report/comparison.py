"""Render a comparison of designs as text and JSON."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, Final

from advisor.availability import DowntimeRange
from advisor.changes.update_behavior import UpdateBehavior
from advisor.compare import (
    CombinedCost,
    Comparison,
    ComparisonRow,
    DecisionDifferenceRow,
    compute_known_differences,
    find_scenario_differences,
    list_answering_designs,
    sum_environments,
)
from advisor.cost.assumed_usage import sum_assumed_usage
from advisor.cost.parts import split_costs
from advisor.evaluate import Evaluation
from advisor.plan.traffic.replication import list_additional_cluster_regions
from advisor.recommend import choose_design
from advisor.report.layout.columns import GAP
from advisor.report.layout.details import omit_repeats
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison import format_section
from advisor.report.summary.comparison_explanation import serialize_explanations
from advisor.report.summary.comparison_rows import build_scenario_rows
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.report.wording import downtime
from advisor.report.wording.findings import SEVERITY_HEADINGS
from advisor.report.wording.repairs import describe_rollout
from advisor.report.wording.scenarios import scenario_data
from advisor.report.wording.totals import (
    format_total,
    total_data,
)
from advisor.scenarios import ScenarioChange
from advisor.text import format_count, format_usd, label_with_colon

_NOT_APPLICABLE: Final = "-"
_MARGIN: Final = "  "
_CASES: Final = ("optimistic", "base", "pessimistic")
_DOWNTIME_LABELS: Final = {
    "Pods not serving": downtime.WORKLOAD_LABEL,
    "API unavailable": downtime.API_LABEL,
    "A volume out of reach": downtime.DATA_LABEL,
}
"""Display labels, in display order, for row labels that are also JSON keys."""


def format_comparison_details(
    table: ComparisonTable, summary: str, screen: Screen
) -> Iterator[list[str]]:
    """Yield the rows, causes and figures that ``summary`` leaves out."""
    comparison, labels = table.comparison, table.names
    evaluations = comparison.evaluations
    notes = [*table.gaps, *table.caveats]
    notes += (
        f"{name}: {failover}"
        for name, evaluation in zip(labels, evaluations, strict=True)
        if (failover := downtime.describe_failover(evaluation))
    )
    yield from (format_section(section, labels, screen) for section in table.sections)
    yield from map(screen.wrap, table.reasons)
    yield _format_scenario_differences(comparison, labels, screen)
    yield from map(screen.wrap, omit_repeats(notes, summary))
    for title, rows in _list_numeric_tables(comparison).items():
        yield _format_numeric_table(title, labels, rows, screen)
    yield _format_irreversible_decisions(comparison, screen)
    yield _format_rollout_impact(comparison, screen)
    yield from _format_transition_risks(comparison, labels, screen)


def _list_numeric_tables(comparison: Comparison) -> dict[str, Sequence[ComparisonRow]]:
    """Return the rows of each table of figures, by its title."""
    totals = map(_expand_estimate_cases, _label_downtime_rows(comparison.minutes))
    shares = map(_expand_estimate_cases, _label_downtime_rows(comparison.own_minutes))
    is_replicated = any(list_additional_cluster_regions(e.design) for e in comparison.evaluations)
    instances_title = "Instances in the primary cluster" if is_replicated else "Instances"
    return {
        "Monthly cost (USD)": _format_costs(comparison),
        "Estimated downtime (from assumed failure rates)": [row for rows in totals for row in rows],
        f"{downtime.DESIGN_SHARE_LABEL} (excludes Region outages and common causes)": [
            rows[0] for rows in shares
        ],
        instances_title: comparison.machines,
        "Findings": [
            ComparisonRow(SEVERITY_HEADINGS[row.label], row.values) for row in comparison.findings
        ],
    }


def _format_costs(comparison: Comparison) -> list[ComparisonRow]:
    """Format the cost rows, marking every sum that omits an unpriced line."""
    bills = [each.bill for each in comparison.evaluations]
    rows = []
    for row in comparison.costs[:-1]:
        partial = (bill.is_category_partial(row.label) for bill in bills)
        cells = zip(partial, map(format_usd, row.values), strict=True)
        rows.append(
            ComparisonRow(row.label, tuple(f"at least {usd}" if gap else usd for gap, usd in cells))
        )
    rows.append(ComparisonRow("Total", tuple(map(format_total, bills))))
    return rows


def _serialize_combined_cost(cost: CombinedCost | None) -> dict[str, Any] | None:
    if cost is None:
        return None
    return {
        "monthly_usd": str(cost.usd),
        "without_commitments_usd": str(cost.without_commitments),
        "is_lower_bound": cost.is_lower_bound,
    }


def _serialize_total(evaluation: Evaluation) -> dict[str, Any]:
    assumed = sum_assumed_usage(evaluation.bill, evaluation.design)
    return total_data(evaluation.bill) | {
        "monthly_usd_stated": str(evaluation.bill.total - assumed),
        "monthly_usd_assumed": str(assumed),
    }


def _label_downtime_rows(rows: Sequence[ComparisonRow]) -> list[ComparisonRow]:
    """Return the downtime rows with display labels, workload downtime first."""
    values = {row.label: row.values for row in rows}
    return [ComparisonRow(label, values[key]) for key, label in _DOWNTIME_LABELS.items()]


def _format_scenario_differences(
    comparison: Comparison, names: Sequence[str], screen: Screen
) -> list[str]:
    """List each scenario whose outcome differs, with the causes in every design."""
    lines = []
    for row in build_scenario_rows(comparison.evaluations):
        lines += screen.wrap(row.label, indent=_MARGIN)
        for name, causes in zip(names, row.details, strict=True):
            lines += screen.wrap(f"{name}: {causes}", indent=_MARGIN * 2, hanging="  ")
    if not lines and _has_other_served_shares(comparison):
        lines = screen.wrap("only in the share of the load that is served", indent=_MARGIN)
    return screen.format_heading("Failure scenarios that differ") + (lines or [f"{_MARGIN}none"])


def _has_other_served_shares(comparison: Comparison) -> bool:
    """With the same outcomes, a design does better or worse only by what it serves."""
    first, *others = (evaluation.scenarios for evaluation in comparison.evaluations)
    changes = (change for other in others for change in map(ScenarioChange, first, other))
    return any(change.worse or change.better for change in changes)


def _list_design_names(comparison: Comparison) -> list[str]:
    return [evaluation.design.name for evaluation in comparison.evaluations]


def _expand_estimate_cases(answer: ComparisonRow) -> list[ComparisonRow]:
    """Return the base-case row, followed by the optimistic and pessimistic rows."""
    rows = [
        ComparisonRow(
            answer.label, tuple(_format_downtime_cell(value, "base") for value in answer.values)
        )
    ]
    rows += [
        ComparisonRow(
            f"  {case}", tuple(_format_downtime_cell(value, case) for value in answer.values)
        )
        for case in _CASES
        if case != "base"
    ]
    return rows


def _format_downtime_cell(estimate: DowntimeRange | None, case: str) -> str:
    return (
        _NOT_APPLICABLE if estimate is None else downtime.format_downtime(getattr(estimate, case))
    )


def _format_numeric_table(
    title: str, names: Sequence[str], rows: Sequence[ComparisonRow], screen: Screen
) -> list[str]:
    """Format a table with one column per design, split into several tables if too wide."""
    labels = ["", *(row.label for row in rows)]
    columns = [
        [name, *(str(row.values[position]) for row in rows)] for position, name in enumerate(names)
    ]
    space = screen.width - len(_MARGIN) - max(map(len, labels))
    wide = [max(map(len, column)) for column in columns]
    narrow = [_compute_min_column_width(column) for column in columns]
    widths = wide if _compute_total_width(wide) <= space else narrow
    lines = screen.format_heading(title)
    while columns:
        fit = max(
            1, sum(_compute_total_width(widths[: n + 1]) <= space for n in range(len(widths)))
        )
        header, *body = zip(labels, *columns[:fit], strict=True)
        shape = [max(map(len, labels)), *widths[:fit]]
        lines += [*screen.format_table(header, body, range(1, fit + 1), _MARGIN, shape), ""]
        columns, widths = columns[fit:], widths[fit:]
    return lines[:-1]


def _compute_min_column_width(column: Sequence[str]) -> int:
    """Return the minimum width of a column whose heading can wrap at hyphens."""
    name, *values = column
    return max(*(len(word) + 1 for word in name.split("-")), *map(len, values))


def _compute_total_width(widths: Sequence[int]) -> int:
    return sum(widths) + len(GAP) * len(widths)


def _format_list(title: str, items: Iterable[str], screen: Screen) -> list[str]:
    lines = [line for item in items for line in screen.wrap(item, indent=_MARGIN, hanging="  ")]
    return screen.format_heading(title) + lines if lines else []


def _format_irreversible_decisions(comparison: Comparison, screen: Screen) -> list[str]:
    doors = comparison.one_way_doors
    if not doors:
        return screen.wrap("These designs do not differ in any irreversible decision.")
    items = (f"! {label_with_colon(door.title)} {door.one_way}" for door in doors)
    return _format_list(format_count(len(doors), "irreversible decision"), items, screen)


def _format_rollout_impact(comparison: Comparison, screen: Screen) -> list[str]:
    """Describe how each difference would roll out to the first design's running cluster."""
    titles: dict[str, list[str]] = {}
    for row in comparison.differences:
        if row.how not in (None, UpdateBehavior.IN_PLACE):
            titles.setdefault(describe_rollout(row.how), []).append(row.title.rstrip("?"))
    items = (f"{rollout}: {'; '.join(same)}" for rollout, same in titles.items())
    return _format_list("Impact on the running cluster", items, screen)


def _format_transition_risks(
    comparison: Comparison, names: Sequence[str], screen: Screen
) -> Iterator[list[str]]:
    """Yield the risks of changing the first design into each other one."""
    for transition in comparison.transitions:
        lines = []
        for finding in transition.findings:
            lines += screen.wrap(f"{finding.rule}  {finding.title}", indent=_MARGIN, hanging="  ")
            details = f"{finding.message.rstrip('.')}. Remediation: {finding.remedy}"
            lines += screen.wrap(details, indent=_MARGIN * 3)
        title = f"Risks of changing a running cluster from {names[0]} to {names[transition.to]}"
        yield screen.format_heading(title) + lines if lines else []


def comparison_data(
    comparison: Comparison,
    names: Sequence[str] = (),
    larger: Sequence[Evaluation | None] = (),
) -> dict[str, Any]:
    """Return the comparison for JSON. Amounts are strings to keep them exact.

    ``names`` and ``larger`` have the same meaning as in the text form.
    """
    verdict = choose_design(comparison.evaluations, names)
    answering = list_answering_designs(comparison)
    names = list(names or _list_design_names(comparison))
    return {
        "designs": names,
        "verdict": {
            "winner": verdict.winner,
            "reason": verdict.reason,
            "comparable": verdict.comparable,
        },
        "explanations": serialize_explanations(comparison.evaluations, names),
        "scenarios": [list(map(scenario_data, each.scenarios)) for each in comparison.evaluations],
        "differing_scenarios": [
            results[0].scenario.id.value
            for results in find_scenario_differences(comparison.evaluations)
        ],
        "as_of": comparison.evaluations[0].today.isoformat(),
        "monthly_usd": _serialize_rows(comparison.costs, str),
        "cost_differences": _serialize_cost_differences(comparison.evaluations),
        "totals": list(map(_serialize_total, comparison.evaluations)),
        "environments_total": _serialize_combined_cost(sum_environments(comparison.evaluations)),
        "fitting_monthly_usd": [each and str(each.bill.total) for each in larger],
        "workload_downtime": [
            downtime.headline_data(each.availability) for each in comparison.evaluations
        ],
        "outage_minutes_per_year": _serialize_rows(comparison.minutes, _serialize_estimate_range),
        "own_minutes_per_year": _serialize_rows(comparison.own_minutes, _serialize_estimate_range),
        "own_work": list(comparison.own_work.values),
        "steps": [
            {
                "from": step.to - 1,
                "to": step.to,
                "api_minutes": round(step.api_minutes, 6),
                "serving_minutes": None
                if step.serving_minutes is None
                else round(step.serving_minutes, 6),
                "monthly_usd": str(step.usd),
                "monthly_usd_known": step.usd_known,
                "own_work": step.own_work,
            }
            for step in comparison.steps
        ],
        "machines": _serialize_rows(comparison.machines, int),
        "findings": _serialize_rows(comparison.findings, int),
        "differences": [
            _serialize_difference(each, answering[each.path]) for each in comparison.differences
        ],
        "transitions": [
            {
                "from": 0,
                "to": each.to,
                "findings": [
                    {
                        "rule": finding.rule,
                        "severity": finding.severity.value,
                        "title": finding.title,
                        "message": finding.message,
                        "remedy": finding.remedy,
                        "path": finding.path,
                    }
                    for finding in each.findings
                ],
            }
            for each in comparison.transitions
        ],
    }


def _serialize_difference(
    difference: DecisionDifferenceRow, given_in: Iterable[int]
) -> dict[str, Any]:
    data: dict[str, Any] = {
        "step": difference.step.value,
        "path": difference.path,
        "title": difference.title,
        "answers": list(difference.answers),
        "one_way": difference.one_way,
        "given_in": list(given_in),
    }
    if difference.how:
        data["how"] = difference.how.value
    return data


def _serialize_cost_differences(evaluations: Sequence[Evaluation]) -> list[dict[str, Any] | None]:
    """Return each design's difference from the first, with the parts that add up to it."""
    designs, bills = [e.design for e in evaluations], [e.bill for e in evaluations]
    parts = [(part.label, part.amounts) for part in split_costs(designs, bills)]
    differences: list[dict[str, Any] | None] = []
    for position, total in enumerate(compute_known_differences(evaluations)):
        changes = {label: amounts[position] - amounts[0] for label, amounts in parts}
        named = {label: str(usd) for label, usd in changes.items() if usd}
        differences.append(None if total is None else {"monthly_usd": str(total), "parts": named})
    return differences


def _serialize_rows(
    rows: Sequence[ComparisonRow], plain: Callable[[Any], Any]
) -> dict[str, list[Any]]:
    return {row.label: [plain(value) for value in row.values] for row in rows}


def _serialize_estimate_range(estimate: DowntimeRange | None) -> dict[str, float] | None:
    if estimate is None:
        return None
    return {case: round(getattr(estimate, case), 6) for case in _CASES}
