"""Render the table of a comparison for a terminal, or as Markdown."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import ceil
from typing import Final

from advisor.actions.compare.clusters import ComparisonResult
from advisor.cost.omissions import list_gaps
from advisor.evaluate import Evaluation
from advisor.inputs import STDIN, InputKind
from advisor.model.markdown import escape_literal, escape_markdown, format_markdown_rows
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.report.cost.outlook import describe_undersizing
from advisor.report.layout.columns import GAP
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.summary.comparison_costs import build_cost_row
from advisor.report.summary.comparison_explanation import FIX, DesignSummary
from advisor.report.summary.comparison_problems import list_real_transitions, name_rule
from advisor.report.summary.comparison_rows import (
    TableRow,
    build_finding_count_rows,
    build_overhead_rows,
    build_scenario_rows,
    draw_bars,
    mark_outcome,
)
from advisor.report.summary.comparison_table import ComparisonTable, Section
from advisor.report.summary.total_caveats import describe_incomplete_prices
from advisor.report.wording.gaps import GapSummary, summarize_gaps
from advisor.text import format_count, join_sentences, join_words

_IRREVERSIBLE_LEGEND: Final = "! = irreversible on a running cluster."
_MIN_COLUMN_WIDTH: Final = 16
"""Designs that do not fit at this width continue in a table below."""
_MARKDOWN_BAR_WIDTH: Final = 18


def build_comparison_table(result: ComparisonResult) -> ComparisonTable:
    """Return the table, with ``fix`` commands for the inputs that can be changed."""
    arguments = [
        ()
        if each.input.kind is InputKind.PRESET or each.reference == STDIN
        else (*each.arguments, *each.load_arguments)
        for each in result.clusters
    ]
    rules = result.clusters[0].context.rules
    return ComparisonTable(result.comparison, result.names, arguments, rules)


def summarize_comparison(result: ComparisonResult, table: ComparisonTable, screen: Screen) -> str:
    """Render the verdict, the main rows and a summary of each design."""
    names, evaluations = table.names, result.comparison.evaluations
    major_gaps, minor_gaps = summarize_compared_gaps(names, evaluations, screen)
    warnings = [
        *table.unprotected_workloads,
        *major_gaps,
        *describe_incomplete_prices(evaluations, names),
        *_describe_undersizing(result, names),
    ]
    notes: tuple[str | Cell, ...] = (
        Cell(join_sentences(*table.shared_notes, _suggest_workload(result))),
        *map(Cell, _describe_transition_risks(table)),
        join_sentences(*_list_hints(table, minor_gaps)),
    )
    return join_blocks(
        screen.wrap(table.headline, Style.BOLD),
        format_section(Section("", table.main_rows), names, screen)
        + screen.format_notes(table.unlisted_settings),
        *(_format_summary(summary, screen) for summary in table.summaries.values()),
        screen.wrap_each(warnings, Style.WARNING),
        screen.format_notes(notes),
    )


def _format_summary(summary: DesignSummary, screen: Screen) -> list[str]:
    lines = screen.wrap(summary.lead)
    for label, text, _ in summary.remarks:
        padded = Cell(f"{label.text.rjust(summary.label_width)} ", label.style)
        if label == FIX:  # a wrapped command could not be copied
            lines.append(f"{GAP}{padded.text}{text}")
        else:
            lines += screen.wrap_after(padded, text, indent=GAP)
    return lines


def format_section(section: Section, names: Sequence[str], screen: Screen) -> list[str]:
    """Format a section in equal columns, as several tables if the designs do not fit in one."""
    labels = [section.title, *(_format_label(row).text for row in section.rows)]
    longest = max(len(cell.text) for row in section.rows for cell in row.cells)
    wanted = max(longest, *map(len, names), _MIN_COLUMN_WIDTH)
    unused = screen.width - len(names) * (wanted + len(GAP))
    label_width = min(max(map(len, labels)), max(screen.width // 4, unused))
    available = screen.width - label_width
    tables = ceil(len(names) / max(1, available // (_MIN_COLUMN_WIDTH + len(GAP))))
    per_table = ceil(len(names) / tables)
    width = max(1, min(wanted, available // per_table - len(GAP)))
    rows = [(_format_label(row), _format_cells(row, width)) for row in section.rows]
    lines = []
    for start in range(0, len(names), per_table):
        shown = slice(start, start + per_table)
        header = (section.title, *names[shown])
        body = [(label, *cells[shown]) for label, cells in rows]
        widths = [label_width] + [width] * len(names[shown])
        lines += [*screen.format_table(header, body, widths=widths), ""]
    return lines[:-1]


def _format_label(row: TableRow) -> Cell:
    if row.irreversible:
        return Cell(f"! {row.label}", Style.WARNING)
    return Cell(row.label, Style.BOLD if row.is_total else Style.PLAIN)


def _format_cells(row: TableRow, width: int) -> list[Cell]:
    if not row.is_total:
        return list(row.cells)
    return [Cell(text + bar, Style.BOLD) for text, bar in draw_bars(row, width, "#")]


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


def _list_hints(table: ComparisonTable, gaps: str) -> Iterator[str]:
    if any(row.irreversible for row in table.main_rows):
        yield _IRREVERSIBLE_LEGEND
    yield gaps
    more = ["other failures", "problems", "the parts of the cost"]
    if hidden := table.minor_decisions:
        count = format_count(len(hidden), "more difference")
        irreversible = sum(bool(row.irreversible) for row in hidden)
        more.insert(0, f"{count} ({irreversible} irreversible)" if irreversible else count)
    yield f"Add -v for {join_words(more)}."


def render_comparison_markdown(result: ComparisonResult) -> str:
    """Render the verdict, the main rows and the summaries as Markdown, and then all other rows."""
    table = build_comparison_table(result)
    notes = [
        *table.notes,
        *table.gaps,
        *table.caveats,
        *_describe_undersizing(result, table.names),
    ]
    if any(row.irreversible for row in (*table.main_rows, *table.minor_decisions)):
        notes.append(_IRREVERSIBLE_LEGEND)
    return join_blocks(
        [f"**{escape_literal(table.headline)}**"],
        _format_markdown_section(Section("", table.main_rows), table.titles),
        *map(_format_markdown_summary, table.summaries.values()),
        *([escape_markdown(note)] for note in notes),
        *(_format_markdown_section(section, table.titles) for section in table.sections),
        *([escape_literal(text)] for text in table.reasons),
    )


def _format_markdown_summary(summary: DesignSummary) -> list[str]:
    lead, *remarks = map(escape_literal, summary.list_paragraphs())
    return [f"- {lead}", *(f"  - {text}" for text in remarks)]


def _format_markdown_section(section: Section, titles: Sequence[str]) -> list[str]:
    rows = []
    for row in section.rows:
        texts = list(map(mark_outcome, row.cells))
        if row.is_total:
            texts = [text + bar for text, bar in draw_bars(row, _MARKDOWN_BAR_WIDTH, "█")]
        rows.append([escape_literal(text) for text in (_format_label(row).text, *texts)])
    return format_markdown_rows([escape_literal(text) for text in (section.title, *titles)], rows)


def build_outcome_rows(evaluations: Sequence[Evaluation]) -> list[Row]:
    """Return the cost, and the scenarios, finding counts and operational overhead that differ."""
    rows = (
        build_cost_row(evaluations),
        *build_scenario_rows(evaluations),
        *build_finding_count_rows(evaluations),
        *build_overhead_rows(evaluations),
    )
    return [(row.label, *row.cells) for row in rows]


def _describe_undersizing(result: ComparisonResult, names: Sequence[str]) -> list[str]:
    evaluations = result.comparison.evaluations
    return [
        f"{name}: {describe_undersizing(now, resized)}"
        for name, now, resized in zip(names, evaluations, result.resized, strict=True)
        if resized is not None
    ]


def _describe_transition_risks(table: ComparisonTable) -> list[str]:
    """Name each risk of changing the first design once, with the designs that it applies to."""
    targets: dict[str, list[str]] = {}
    for transition in list_real_transitions(table.comparison):
        for risk in dict.fromkeys(map(name_rule, transition.findings)):
            targets.setdefault(risk, []).append(table.names[transition.to])
    risks: dict[str, list[str]] = {}
    for risk, (*others, last) in targets.items():
        risks.setdefault(f"{', '.join(others)} or {last}" if others else last, []).append(risk)
    return [
        f"Risks of changing a running cluster from {table.names[0]} to {names}: {'; '.join(same)}."
        for names, same in risks.items()
    ]
