"""Summarize a comparison of designs, for a terminal or as Markdown."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.actions.compare.clusters import ComparisonResult
from advisor.compare import Comparison
from advisor.cost.assumed_usage import sum_assumed_usage
from advisor.cost.omissions import list_gaps
from advisor.evaluate import Evaluation
from advisor.model.markdown import (
    escape_markdown,
)
from advisor.model.text import printable
from advisor.plan.required_sizes import is_workload_assumed
from advisor.report.cost.outlook import describe_undersizing
from advisor.report.layout.amounts import format_dollars
from advisor.report.layout.lists import join_sentences
from advisor.report.layout.screen import Cell, Row, Screen, Style, clip_text, join_blocks
from advisor.report.layout.text import format_count
from advisor.report.summary.comparison_table import (
    TableRow,
    build_cost_row,
    build_decision_rows,
    build_overhead_rows,
    build_scenario_rows,
    describe_steps,
    describe_verdict,
    merge_node_differences,
)
from advisor.report.summary.markdown import format_markdown_table
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.summary.trade_offs import list_own_problems
from advisor.report.wording.gaps import GapSummary, summarize_gaps
from advisor.report.wording.totals import (
    describe_compared_totals,
    describe_compared_usage,
)

_MAX_ROWS: Final = 19
_MIN_DECISIONS: Final = 4
_MAX_DECISIONS: Final = 8
_MAX_PROBLEMS: Final = 3
_MAX_VALUE_WIDTH: Final = 44
_IRREVERSIBLE_LEGEND: Final = "! = irreversible on a running cluster."
_NO_DIFFERENCES: Final = "The design decisions are the same."


def summarize_comparison(result: ComparisonResult, screen: Screen) -> str:
    """Render the verdict, then the decisions, failure scenarios and problems that differ."""
    names = [printable(name) for name in result.names]
    evaluations = result.comparison.evaluations
    shown, hidden, outcomes = _select_rows(result.comparison)
    rows = [_format_row(row, _MAX_VALUE_WIDTH) for row in shown]
    rows += [*([("",) * (len(names) + 1)] if rows else []), *outcomes]
    major_gaps, minor_gaps = summarize_compared_gaps(names, evaluations, screen)
    warnings = [
        *major_gaps,
        *describe_incomplete_prices(evaluations, names),
        *_describe_undersizing(result, names),
    ]
    notes = (
        Cell(join_sentences(*_describe_own_problems(evaluations, names))),
        Cell(join_sentences(*_describe_transition_risks(result, names))),
        join_sentences(*_list_hints(shown, hidden, minor_gaps)),
    )
    # With more designs, the table compares them better than sentences do.
    steps = describe_steps(names, evaluations) if len(names) == 2 else []
    return join_blocks(
        screen.wrap(describe_verdict(result.verdict, names), Style.BOLD)
        + screen.wrap_each([*steps, _suggest_workload(result)])
        + screen.wrap_each(warnings, Style.WARNING),
        screen.format_table(("", *names), rows),
        screen.format_notes(notes),
    )


def list_whole_decisions(comparison: Comparison) -> set[str]:
    """Return the titles of the decisions that the summary shows without clipping a value."""
    shown, _, _ = _select_rows(comparison)
    return {row.label for row in shown if all(len(c.text) <= _MAX_VALUE_WIDTH for c in row.cells)}


def _select_rows(comparison: Comparison) -> tuple[list[TableRow], list[TableRow], list[Row]]:
    """Return the decisions that fit the screen, the other ones, and the outcomes."""
    decisions = build_decision_rows(merge_node_differences(comparison))
    outcomes = build_outcome_rows(comparison.evaluations)
    outcomes[1:1] = _build_cost_caveat_rows(comparison.evaluations)
    limit = max(_MIN_DECISIONS, min(_MAX_DECISIONS, _MAX_ROWS - len(outcomes)))
    return decisions[:limit], decisions[limit:], outcomes


def _suggest_workload(result: ComparisonResult) -> str:
    designs = (evaluation.design for evaluation in result.comparison.evaluations)
    if result.verdict.comparable or not any(map(is_workload_assumed, designs)):
        return ""
    return "To compare them with the same pods, add --load MANIFESTS."


def summarize_compared_gaps(
    names: Sequence[str], evaluations: Sequence[Evaluation], screen: Screen
) -> GapSummary:
    """Return the major gaps, each after the designs that have it, and one line for all others."""
    owners: dict[str, list[str]] = {}
    every_gap = []
    for name, evaluation in zip(names, evaluations, strict=True):
        # Without their locations, the same gap of two versions of a file is listed once.
        gaps = [replace(gap, file="", line=None) for gap in list_gaps(evaluation.design)]
        every_gap += gaps
        for paragraph in summarize_gaps(gaps).major:
            owners.setdefault(paragraph, []).append(name)
    major = [f"{', '.join(named)}: {paragraph}" for paragraph, named in owners.items()]
    return GapSummary(major, summarize_gaps(every_gap, screen.width).minor)


def _build_cost_caveat_rows(evaluations: Sequence[Evaluation]) -> list[Row]:
    """Return the rows that qualify the totals, if they concern any design."""
    bills = [evaluation.bill for evaluation in evaluations]
    cells = {
        "  without Savings Plans or RIs": [
            f"{'at least ' * bill.is_lower_bound}{format_dollars(bill.total_without_commitment)}"
            * bool(bill.commitments)
            for bill in bills
        ],
        "  at low to high Spot prices": [
            " to ".join(map(format_dollars, bill.spot_range))
            if bill.spot_range and not bill.is_lower_bound
            else ""
            for bill in bills
        ],
        "  of which assumed usage": [
            format_dollars(usd) if (usd := sum_assumed_usage(each.bill, each.design)) else ""
            for each in evaluations
        ],
    }
    return [(label, *(text or "-" for text in row)) for label, row in cells.items() if any(row)]


def _list_hints(shown: Sequence[TableRow], hidden: Sequence[TableRow], gaps: str) -> Iterator[str]:
    if not shown:
        yield _NO_DIFFERENCES
    if any(row.irreversible for row in shown):
        yield _IRREVERSIBLE_LEGEND
    yield gaps
    more = ""
    if hidden:
        doors = sum(bool(row.irreversible) for row in hidden)
        irreversible = f" ({doors} irreversible)" if doors else ""
        more = f"{format_count(len(hidden), 'more difference')}{irreversible}, "
    yield f"Add -v for {more}the causes and the cost by category."


def render_comparison_markdown(result: ComparisonResult) -> str:
    """Render the verdict, the outcomes and every differing decision as Markdown."""
    names = [printable(name) for name in result.names]
    evaluations = result.comparison.evaluations
    decisions = [
        _format_row(row) for row in build_decision_rows(merge_node_differences(result.comparison))
    ]
    legend = [_IRREVERSIBLE_LEGEND] if result.comparison.one_way_doors else []
    return join_blocks(
        [f"**{escape_markdown(describe_verdict(result.verdict, names))}**"],
        *([escape_markdown(step)] for step in describe_steps(names, evaluations)),
        format_markdown_table(("", *names), build_outcome_rows(evaluations)),
        format_markdown_table(("Decision", *names), decisions) if decisions else [_NO_DIFFERENCES],
        *([escape_markdown(note)] for note in (*legend, *_list_notes(result, names))),
    )


def build_outcome_rows(evaluations: Sequence[Evaluation]) -> list[Row]:
    """Return the cost, and the scenarios, finding counts and operational overhead that differ."""
    rows = (
        build_cost_row(evaluations),
        *build_scenario_rows(evaluations),
        *build_overhead_rows(evaluations),
    )
    return list(map(_format_row, rows))


def _format_row(row: TableRow, max_width: int = 300) -> Row:
    label = Cell(f"! {row.label}", Style.WARNING) if row.irreversible else row.label
    return (label, *(Cell(clip_text(cell.text, max_width), cell.style) for cell in row.cells))


def _list_notes(result: ComparisonResult, names: Sequence[str]) -> list[str]:
    evaluations = result.comparison.evaluations
    return [
        *_describe_own_problems(evaluations, names),
        *describe_compared_totals(names, evaluations),
        *describe_compared_usage(names, evaluations, format_dollars),
        *_describe_undersizing(result, names),
        *_describe_transition_risks(result, names),
    ]


def _describe_own_problems(evaluations: Sequence[Evaluation], names: Sequence[str]) -> list[str]:
    return [
        f"Problems of {name}: {problems}."
        for name, evaluation in zip(names, evaluations, strict=True)
        if (problems := _name_own_problems(evaluation, evaluations))
    ]


def _describe_undersizing(result: ComparisonResult, names: Sequence[str]) -> list[str]:
    evaluations = result.comparison.evaluations
    return [
        f"{name}: {describe_undersizing(now, resized)}"
        for name, now, resized in zip(names, evaluations, result.resized, strict=True)
        if resized is not None
    ]


def _describe_transition_risks(result: ComparisonResult, names: Sequence[str]) -> list[str]:
    """Name the risks of changing the first design, once for the designs that share them."""
    targets: dict[str, list[str]] = {}
    for transition in result.comparison.transitions:
        risks = (f"{printable(f.title, 200)} ({f.rule})" for f in transition.findings)
        targets.setdefault("; ".join(dict.fromkeys(risks)), []).append(names[transition.to])
    return [
        f"Risks of changing a running cluster from {names[0]} to {' or '.join(same)}: {risks}."
        for risks, same in targets.items()
        if risks
    ]


def _name_own_problems(evaluation: Evaluation, evaluations: Sequence[Evaluation]) -> str:
    problems = list_own_problems(evaluation, evaluations)
    named = [f"{printable(finding.title, 200)} ({finding.rule})" for finding in problems]
    if len(named) > _MAX_PROBLEMS:
        named[_MAX_PROBLEMS:] = [f"and {len(named) - _MAX_PROBLEMS} more"]
    return "; ".join(named)
