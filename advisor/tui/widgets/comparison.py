"""The table of a comparison, with a column for each design."""

from __future__ import annotations

from typing import ClassVar, Final

from rich.cells import cell_len
from rich.text import Text
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import DataTable

from advisor.report.layout.screen import Style
from advisor.report.summary.comparison_rows import TableRow, draw_bars, mark_outcome
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.tui.rendering.theme import ERROR, ONE_WAY, SUCCESS, WARNING
from advisor.tui.widgets.columns import wrap_lines

COLORS: Final = {Style.GOOD: SUCCESS, Style.WARNING: WARNING, Style.BAD: ERROR}
_PADDING: Final = 2
_SCROLLBAR_WIDTH: Final = 1
_MIN_COLUMN_WIDTH: Final = 13
"""Designs that do not fit at this width are reached by scrolling."""
_MAX_COLUMN_WIDTH: Final = 44


class ComparisonGrid(DataTable[Text]):
    """The main rows or all rows. The labels, names and totals stay in place while it scrolls."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("j", "cursor_down", "Next row", show=False, id="list.down"),
        Binding("k", "cursor_up", "Previous row", show=False, id="list.up"),
    ]

    def __init__(self, table: ComparisonTable) -> None:
        super().__init__(
            id="differences", fixed_rows=1, fixed_columns=1, cursor_foreground_priority="renderable"
        )
        self._table = table
        self.shows_all = False
        self._shown: list[TableRow] = []
        self._filled_width = 0

    @property
    def design(self) -> int:
        """The position of the design under the cursor."""
        return max(0, self.cursor_column - 1)

    @property
    def current_row(self) -> TableRow | None:
        """The row under the cursor; None until the table has a size."""
        return self._shown[self.cursor_row] if self._shown else None

    def on_mount(self) -> None:
        """Follow the theme, because the cells hold resolved colors."""
        self.app.theme_changed_signal.subscribe(self, lambda _: self._fill())

    def on_resize(self) -> None:
        """Wrap the cells for the new width."""
        if self.size.width != self._filled_width:
            self._fill()

    def on_data_table_cell_highlighted(self, event: DataTable.CellHighlighted) -> None:
        """Keep the cursor on a design."""
        if self.cursor_column == 0:
            self.move_cursor(column=1)

    def toggle_all_rows(self) -> None:
        """Show or hide the rows after the main ones."""
        self.shows_all = not self.shows_all
        self._fill()

    def _fill(self) -> None:
        if not self.size.width:
            return
        self._filled_width = self.size.width
        row, design = self.cursor_row, self.design if self._shown else self._table.baseline
        self._shown = list(self._table.main_rows)
        if self.shows_all:
            for section in self._table.sections:
                self._shown += [TableRow(section.title, ()), *section.rows]
        label_width, width = self._measure_columns()
        titles = [self._wrap(Content(title), width) for title in self._table.titles]
        self.clear(columns=True)
        self.header_height = max(map(_count_lines, titles))
        self.add_column("", width=label_width)
        for title in titles:
            self.add_column(title, width=width)
        for each in self._shown:
            cells = [self._wrap(_render_label(each), label_width)]
            cells += [self._wrap(cell, width) for cell in _render_cells(each, width)]
            cells += [Text()] * (len(titles) + 1 - len(cells))
            self.add_row(*cells, height=max(map(_count_lines, cells)))
        self.move_cursor(row=row, column=design + 1)

    def _measure_columns(self) -> tuple[int, int]:
        """Return the width of the labels, and that of each design, so that no column is cut."""
        total = self.size.width - _SCROLLBAR_WIDTH
        longest = max(cell_len(_render_label(row).plain) for row in self._shown)
        label_width = min(longest, total // 4, _MAX_COLUMN_WIDTH)
        available = total - label_width - _PADDING
        count = min(len(self._table.names), available // (_MIN_COLUMN_WIDTH + _PADDING))
        return label_width, min(available // max(1, count) - _PADDING, _MAX_COLUMN_WIDTH)

    def _wrap(self, content: Content, width: int) -> Text:
        """DataTable takes Rich text, which does not know the variables of a theme."""
        wrapped = Content("\n").join(wrap_lines(content, width))
        segments = wrapped.render(end="", parse_style=self.app.stylesheet.parse_style)
        return Text.assemble(*((text, style.rich_style) for text, style in segments), no_wrap=True)


def _count_lines(text: Text) -> int:
    return text.plain.count("\n") + 1


def _render_label(row: TableRow) -> Content:
    if not row.cells:
        return Content.styled(row.label, "bold $text-primary")
    label = Content.styled(row.label, "bold" if row.is_total else "")
    return Content.assemble(label, (f" {ONE_WAY}", WARNING)) if row.irreversible else label


def _render_cells(row: TableRow, width: int) -> list[Content]:
    if row.is_total:
        bars = draw_bars(row, width, "━")
        return [Content.assemble((text, "bold"), (bar, "$primary")) for text, bar in bars]
    return [Content.styled(mark_outcome(cell), COLORS.get(cell.style, "")) for cell in row.cells]
