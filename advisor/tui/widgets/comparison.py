"""The table of the answers in which designs differ, what follows from them, and their cost."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from textual import events
from textual.content import Content

from advisor.compare import Comparison
from advisor.model.derived_fields import NODE_GROUPS
from advisor.report.layout.screen import Cell, Style
from advisor.report.summary.comparison_rows import TableRow
from advisor.report.summary.comparison_table import COST, RISKS, ComparisonTable, Section
from advisor.report.summary.trade_offs import list_own_problems
from advisor.rules import Finding
from advisor.tui.theme import ERROR, MUTED, ONE_WAY, SUCCESS, WARNING, render_severity_symbol
from advisor.tui.widgets.columns import Cells, wrap_columns, wrap_lines
from advisor.tui.widgets.detail_list import Detailed, DetailRow, build_heading_row

_MARKS: Final = {
    Style.GOOD: ("✓ ", SUCCESS),
    Style.WARNING: ("▲ ", WARNING),
    Style.BAD: ("✖ ", ERROR),
}
_FRAME_WIDTH: Final = 5
"""The border, the padding and the scrollbar."""


class _Layout(NamedTuple):
    head: Content
    rows: list[DetailRow]
    height: int
    """The lines of the head and the rows."""


class DifferenceTable(Detailed):
    """As many differences as fit, or all of them, with the details of the highlighted row below."""

    def __init__(
        self,
        comparison: Comparison,
        table: ComparisonTable,
        names: Sequence[str],
        titles: Sequence[str],
    ) -> None:
        """``titles`` are the ``names`` as column headings."""
        super().__init__(id="differences")
        self.add_class("pane")
        self.border_title = "What differs"
        self._comparison, self._table, self._names, self._titles = comparison, table, names, titles
        self._shows_all = False
        self.has_minor_rows = False
        """Whether ``toggle_all_rows`` has any effect at this size."""

    def on_mount(self) -> None:
        """Take the focus. The rows follow as soon as the size is known."""
        self.take_focus()

    def on_resize(self, event: events.Resize) -> None:
        """Show the rows that fit."""
        self._fill()

    def toggle_all_rows(self) -> None:
        """Show or hide the rows that do not fit."""
        self._shows_all = not self._shows_all
        self._fill()

    def measure_min_height(self, width: int) -> int:
        """Return the height at which a pane of this width shows the main rows of each section."""
        return self._lay_out(width - _FRAME_WIDTH, max_rows=1).height + self._frame_height

    @property
    def _frame_height(self) -> int:
        """Long details make the list scroll, but do not change which rows it has."""
        details = self.query_one(".view-detail").styles.min_height
        return self.gutter.height + int(details.value if details else 0)

    def _fill(self) -> None:
        width = self.outer_size.width - _FRAME_WIDTH
        height = self.outer_size.height - self._frame_height
        if width <= 0:
            return
        layout = self._lay_out(width, with_details=True)
        if layout.height > height:
            layout = self._lay_out(width)
        short = layout
        for max_rows in range(max(1, height), 0, -1):
            if short.height <= height:
                break
            short = self._lay_out(width, max_rows)
        self.has_minor_rows = len(short.rows) < len(layout.rows)
        shown = layout if self._shows_all else short
        self.show(shown.head, shown.rows)
        self.refresh_bindings()

    def _lay_out(
        self, width: int, max_rows: int = sys.maxsize, *, with_details: bool = False
    ) -> _Layout:
        sections = self._table.list_sections(max_rows)
        header: Cells = ("", *(Content.styled(title, "bold") for title in self._titles))
        cells = [_build_cells(row, with_details) for section in sections for row in section.rows]
        head, *lines = wrap_columns([header, *cells], width)
        rows = list(self._iter_rows(sections, iter(lines)))
        texts = (head, *(row.draw(width) for row in rows))
        return _Layout(head, rows, sum(text.plain.count("\n") + 1 for text in texts))

    def _iter_rows(
        self, sections: Sequence[Section], lines: Iterator[Content]
    ) -> Iterator[DetailRow]:
        for section in sections:
            if section.title == COST:  # the problems end the section before it
                problems = list(self._iter_problem_rows())
                if problems and all(other.title != RISKS for other in sections):
                    yield build_heading_row(RISKS, RISKS)
                yield from problems
            title = section.title
            if section.hidden:
                title += f" (m shows {len(section.hidden)} more)"
            is_marked = any(row.irreversible for row in section.rows)
            yield build_heading_row(section.title, title, f"{ONE_WAY} irreversible" * is_marked)
            for row in section.rows:
                row_id = f"{section.title}: {row.path} {row.label}"
                draw = partial(_keep_lines, next(lines))
                yield DetailRow(row_id, draw, _render_detail(row, self._names), row.path)
        for change in self._comparison.transitions:
            title = f"Changing a running cluster from {self._names[0]} to {self._names[change.to]}"
            if change.findings:
                yield build_heading_row(f"transition-{change.to}", title)
            for index, finding in enumerate(change.findings):
                yield _build_finding_row(f"transition-{change.to}-{index}", finding)

    def _iter_problem_rows(self) -> Iterator[DetailRow]:
        """Yield each problem that only some designs have, after their names."""
        evaluations = self._comparison.evaluations
        owners: dict[str, tuple[Finding, list[str]]] = {}
        for name, evaluation in zip(self._names, evaluations, strict=True):
            for finding in list_own_problems(evaluation, evaluations):
                owners.setdefault(finding.rule, (finding, []))[1].append(name)
        for rule, (finding, names) in owners.items():
            yield _build_finding_row(f"problem-{rule}", finding, f"{', '.join(names)}: ")


def _keep_lines(lines: Content, _width: int) -> Content:
    return lines


def _build_cells(row: TableRow, with_details: bool) -> Cells:
    mark = (f"{ONE_WAY} ", WARNING) if row.irreversible else "  "
    cells = [Content.assemble(mark, row.label), *map(_render_cell, row.cells)]
    if row.is_total:
        return [cell.stylize("bold") for cell in cells]
    # The details of any other decision repeat its value.
    if with_details and row.path in ("", NODE_GROUPS):
        for position, detail in enumerate(row.details, start=1):
            cells[position] += Content.styled(f"\n{detail}", MUTED)
    return cells


def _render_cell(cell: Cell) -> Content:
    symbol, style = _MARKS.get(cell.style, ("", ""))
    return Content.styled(f"{symbol}{cell.text}", style)


def _render_detail(row: TableRow, names: Sequence[str]) -> Content:
    width = max(map(len, names)) + 2
    texts = row.details or [cell.text for cell in row.cells]
    lines = [
        Content.assemble((name.ljust(width), MUTED), text)
        for name, text in zip(names, texts, strict=True)
    ]
    if row.irreversible:
        lines.append(Content.assemble((f"{ONE_WAY} Irreversible: ", WARNING), row.irreversible))
    return Content("\n").join(lines)


def _build_finding_row(row_id: str, finding: Finding, owners: str = "") -> DetailRow:
    """Build a row with a finding's title, and its message and remediation as details."""
    symbol = render_severity_symbol(finding.severity)
    line = Content.assemble(symbol, f" {owners}{finding.title} ", (finding.rule, MUTED))
    detail = Content.assemble(f"{finding.message}\n", ("Fix: ", SUCCESS), finding.remedy)
    return DetailRow(
        row_id, lambda width: Content("\n").join(wrap_lines(line, width)), detail, finding.path
    )
