"""Summarize a comparison of designs, for a terminal or as Markdown."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.actions.compare.clusters import ComparisonResult
from advisor.compare import Comparison
from advisor.cost.omissions import list_gaps
from advisor.evaluate import Evaluation
from advisor.model.markdown import (
    escape_markdown,
)
from advisor.model.text import printable
from advisor.plan.required_sizes import is_workload_assumed
from advisor.report.cost.outlook import describe_undersizing
from advisor.report.layout.columns import fit_columns
from advisor.report.layout.lists import join_sentences
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.layout.text import format_count
from advisor.report.summary.comparison_costs import build_cost_row
from advisor.report.summary.comparison_explanation import ExplanationText, describe_explanations
from advisor.report.summary.comparison_rows import (
    TableRow,
    build_finding_count_rows,
    build_overhead_rows,
    build_scenario_rows,
    describe_verdict,
)
from advisor.report.summary.comparison_table import ComparisonTable, Section
from advisor.report.summary.markdown import format_markdown_table
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.summary.trade_offs import list_own_problems
from advisor.report.wording.gaps import GapSummary, summarize_gaps
from advisor.report.wording.totals import (
    describe_compared_totals,
)

_MAX_ROWS: Final = 16
"""With the verdict, its explanation and the notes, this many rows fit on a screen of 40 lines."""
_MAX_PROBLEMS: Final = 3
_IRREVERSIBLE_LEGEND: Final = "! = irreversible on a running cluster."


def summarize_comparison(result: ComparisonResult, screen: Screen) -> str:
    """Render the verdict, the answers that differ, what follows from them, and the cost."""
    names = [printable(name) for name in result.names]
    evaluations = result.comparison.evaluations
    table = ComparisonTable(result.comparison)
    sections = table.list_sections(_MAX_ROWS)
    major_gaps, minor_gaps = summarize_compared_gaps(names, evaluations, screen)
    warnings = [
        *major_gaps,
        *describe_incomplete_prices(evaluations, names),
        *_describe_undersizing(result, names),
    ]
    explanations = describe_explanations(evaluations, names, result.verdict)
    similarities = table.list_similarities(explanations)
    notes = (
        Cell(join_sentences(*similarities, *_describe_own_problems(evaluations, names))),
        Cell(join_sentences(*_describe_transition_risks(result, names))),
        join_sentences(*_list_hints(sections, minor_gaps)),
    )
    return join_blocks(
        screen.wrap(describe_verdict(result.verdict, names), Style.BOLD)
        + [line for each in explanations for line in _format_explanation(each, screen)]
        + screen.wrap_each([table.combined_cost, _suggest_workload(result)])
        + screen.wrap_each(warnings, Style.WARNING),
        _format_sections(sections, names, screen),
        screen.format_notes(notes),
    )


def _format_explanation(text: ExplanationText, screen: Screen) -> list[str]:
    lines = screen.wrap(text.lead)
    for cause in text.causes:
        lines += screen.wrap(str(cause), indent="  ", hanging="  ")
    return lines + screen.wrap_each([text.risks])


def _format_sections(
    sections: Sequence[Section], names: Sequence[str], screen: Screen
) -> list[str]:
    """Format the sections as one table, or as lists if the columns cannot fit."""
    header, indent = ("", *names), "  "
    tables = {section.title: list(map(_format_row, section.rows)) for section in sections}
    texts = [[cell.text for cell in row] for rows in tables.values() for row in rows]
    widths = fit_columns([header, *texts], screen.width - len(indent))
    lines = screen.format_table(header, [], (), indent, widths) if widths else []
    for title, rows in tables.items():
        lines += screen.wrap(title, Style.BOLD)
        lines += screen.format_table(() if widths else header, rows, (), indent, widths)
    return lines


def list_shown_decisions(comparison: Comparison) -> set[str]:
    """Return the titles of the decisions that the summary shows."""
    sections = ComparisonTable(comparison).list_sections(_MAX_ROWS)
    return {row.label for section in sections for row in section.rows if row.path}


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


def _list_hints(sections: Sequence[Section], gaps: str) -> Iterator[str]:
    if _has_irreversible_rows(sections):
        yield _IRREVERSIBLE_LEGEND
    yield gaps
    hidden = [row for section in sections for row in section.hidden]
    more = "details"
    if hidden:
        doors = sum(bool(row.irreversible) for row in hidden)
        irreversible = f" ({doors} irreversible)" if doors else ""
        more = f"{format_count(len(hidden), 'more difference')}{irreversible}"
    yield f"Add -v for {more} and the downtime estimate."


def _has_irreversible_rows(sections: Sequence[Section]) -> bool:
    return any(row.irreversible for section in sections for row in section.rows)


def render_comparison_markdown(result: ComparisonResult) -> str:
    """Render the verdict and a table for each section as Markdown."""
    names = [printable(name) for name in result.names]
    table = ComparisonTable(result.comparison)
    sections = table.list_document_sections()
    legend = [_IRREVERSIBLE_LEGEND] if _has_irreversible_rows(sections) else []
    explanations = describe_explanations(result.comparison.evaluations, names, result.verdict)
    notes = (*table.list_similarities(explanations), *legend, *_list_notes(result, names))
    return join_blocks(
        [f"**{escape_markdown(describe_verdict(result.verdict, names))}**"],
        *(block for each in explanations for block in _iter_markdown_blocks(each)),
        [escape_markdown(table.combined_cost)] if table.combined_cost else [],
        *(
            format_markdown_table((section.title, *names), list(map(_format_row, section.rows)))
            for section in sections
        ),
        *([escape_markdown(note)] for note in notes),
    )


def _iter_markdown_blocks(text: ExplanationText) -> Iterator[list[str]]:
    yield [escape_markdown(text.lead)]
    yield [f"- {escape_markdown(str(cause))}" for cause in text.causes]
    if text.risks:
        yield [escape_markdown(text.risks)]


def build_outcome_rows(evaluations: Sequence[Evaluation]) -> list[Row]:
    """Return the cost, and the scenarios, finding counts and operational overhead that differ."""
    rows = (
        build_cost_row(evaluations),
        *build_scenario_rows(evaluations),
        *build_finding_count_rows(evaluations),
        *build_overhead_rows(evaluations),
    )
    return [(row.label, *row.cells) for row in rows]


def _format_row(row: TableRow) -> list[Cell]:
    if row.is_total:
        return [Cell(text, Style.BOLD) for text in (row.label, *(cell.text for cell in row.cells))]
    label = Cell(f"! {row.label}", Style.WARNING) if row.irreversible else Cell(row.label)
    return [label, *row.cells]


def _list_notes(result: ComparisonResult, names: Sequence[str]) -> list[str]:
    evaluations = result.comparison.evaluations
    return [
        *_describe_own_problems(evaluations, names),
        *describe_compared_totals(names, evaluations),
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
