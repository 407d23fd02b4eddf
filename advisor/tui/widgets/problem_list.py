"""The pane with the Problems list and a summary of the highlighted row."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, Final

from textual import events
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.geometry import Size
from textual.message import Message

from advisor.actions.problem_order import ProblemKind
from advisor.text import format_count
from advisor.tui.decision.table import TableLine
from advisor.tui.problems.details import render_summary
from advisor.tui.problems.rows import ProblemRow
from advisor.tui.problems.table import ProblemTable
from advisor.tui.rendering.theme import FAINT, FRAME, MUTED
from advisor.tui.rendering.wrapping import fit_whole_sentences, wrap_text
from advisor.tui.widgets.lines import LinesWidget

_HEIGHT_WITH_LONG_SUMMARY: Final = 13
_MAX_SUMMARY_HEIGHT: Final = 5


class ProblemList(LinesWidget, can_focus=True):
    """Rows with a cursor. A click highlights a row, and a second click selects it."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("down,j", "move(1)", "Next row", show=False, id="list.down"),
        Binding("up,k", "move(-1)", "Previous row", show=False, id="list.up"),
        Binding("home", f"move({-sys.maxsize})", show=False),
        Binding("end", f"move({sys.maxsize})", show=False),
    ]

    @dataclass
    class Highlighted(Message):
        """The cursor is on another row."""

    @dataclass
    class Selected(Message):
        """The highlighted row was clicked."""

    def __init__(self) -> None:
        super().__init__(id="problem-list", classes="pane")
        self.rows: Sequence[ProblemRow] = ()
        self._cursor = self._first = 0
        self._table: tuple[int, ProblemTable] | None = None
        self._lines: list[TableLine] = []

    @property
    def current(self) -> ProblemRow | None:
        """The highlighted row."""
        return self.rows[self._cursor] if self.rows else None

    def show(self, rows: Sequence[ProblemRow], wanted: str = "") -> None:
        """Show ``rows``. The cursor goes to ``wanted``, or stays on its row or at its position."""
        ids = [row.id for row in rows]
        wanted = wanted or (self.current.id if self.current else "")
        self.rows, self._table = rows, None
        self._cursor = (
            ids.index(wanted) if wanted in ids else min(self._cursor, max(0, len(ids) - 1))
        )
        self.redraw()

    def action_move(self, distance: int) -> None:
        """Move the cursor, but not past either end."""
        position = max(0, min(len(self.rows) - 1, self._cursor + distance))
        if position != self._cursor:
            self._cursor = position
            self.redraw()
            self.post_message(self.Highlighted())

    def lay_out(self, size: Size) -> list[Content]:
        """Return the visible rows, a rule, and the summary. A long summary displaces rows."""
        width, height = size
        if (row := self.current) is None:
            return [Content.styled("Checking the cluster…", MUTED)]
        if self._table is None or self._table[0] != width:
            self._table = width, ProblemTable(self.rows, width)
        table = self._table[1]
        summary = _render_summary(row, width, max(2, min(_MAX_SUMMARY_HEIGHT, height // 2 - 1)))
        summary_height = max(len(summary), 3 if height >= _HEIGHT_WITH_LONG_SUMMARY else 2)
        room = max(2, height - summary_height - 1)
        self._first = table.find_first_row(self._first, self._cursor, room)
        self._lines = table.draw(self._first, self._cursor, room)
        below = self.rows[(self._lines[-1].option or 0) + 1 :]
        return [
            *(line.text for line in self._lines),
            *[Content()] * (room - len(self._lines)),
            _render_rule(row, below, width, names_fix=not table.has_fixes),
            *summary,
        ]

    def on_click(self, event: events.Click) -> None:
        """Highlight the clicked row, or select it if it is already highlighted."""
        offset = event.get_content_offset(self)
        if offset is None or offset.y >= len(self._lines):
            return
        if (position := self._lines[offset.y].option) == self._cursor:
            self.post_message(self.Selected())
        elif position is not None:
            self.action_move(position - self._cursor)

    def on_mouse_scroll_down(self) -> None:
        """Move the cursor with the mouse wheel."""
        self.action_move(1)

    def on_mouse_scroll_up(self) -> None:
        """Move the cursor with the mouse wheel."""
        self.action_move(-1)


def _render_rule(
    row: ProblemRow, below: Sequence[ProblemRow], width: int, *, names_fix: bool
) -> Content:
    """Render the line above the summary, which also counts the rows that are out of sight."""
    rules = dict.fromkeys(finding.rule for finding in row.problem.findings) if row.problem else ()
    title = row.fix if names_fix else ", ".join(rules)
    counts = _count_rows(below)
    shown = counts[:1] if names_fix else counts
    more = f" ↓ {', '.join(shown)} " if below else ""
    left = Content.assemble(("─ ", FRAME), (title, "bold"), " ") if title else Content()
    left = left.truncate(width - len(more) - 1, ellipsis=True)
    fill = "─" * (width - left.cell_length - len(more) - 1)
    return Content.assemble(left, (fill, FRAME), (more, FAINT), ("─", FRAME))


def _count_rows(rows: Sequence[ProblemRow]) -> list[str]:
    """Count problems as the tab does, and then savings. Other rows count only if they are alone."""
    kinds = [row.problem.kind for row in rows if row.problem]
    counts = {
        "problem": sum(kind <= ProblemKind.ADVICE for kind in kinds),
        "accepted risk": kinds.count(ProblemKind.ACCEPTED_OUTAGE),
        "saving": kinds.count(ProblemKind.SAVING),
    }
    named = [format_count(count, noun) for noun, count in counts.items() if count]
    return named or [f"{len(rows)} more"]


def _render_summary(row: ProblemRow, width: int, height: int) -> list[Content]:
    """Render the leading sentences of the cause. The help has all of it."""
    summary = render_summary(row)
    return wrap_text(
        summary[: len(fit_whole_sentences(summary.plain, width, height))], width, height
    )
