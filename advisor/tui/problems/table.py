"""Fits the rows of the Problems list into a pane. A long text wraps within its column."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest
from typing import Final

from textual.content import Content

from advisor.tui.decision.table import TableLine
from advisor.tui.problems.rows import ProblemRow, RowAction
from advisor.tui.rendering.theme import CURSOR, CURSOR_LINE, FAINT, MUTED, SUCCESS
from advisor.tui.rendering.wrapping import wrap_text

_MARGIN: Final = 4
"""The cursor and the symbol, each with a space."""
_GAP: Final = 2
_PRICE_HEADING: Final = "Monthly"
_WIDTH_WITH_FIXES: Final = 94
"""In a narrower pane, only the details name the fix."""
_MAX_WIDTH: Final = 150
"""In a wider table, the price is too far from its row."""
_MIN_FIX_WIDTH: Final = 30
_MAX_ROW_HEIGHT: Final = 4


class ProblemTable:
    """The rows at one width."""

    def __init__(self, rows: Sequence[ProblemRow], width: int) -> None:
        self._rows, width = rows, min(width, _MAX_WIDTH)
        self._price_width = max([len(_PRICE_HEADING), *(len(row.price) for row in rows)])
        room = width - _MARGIN - _GAP - self._price_width
        self.has_fixes = width >= _WIDTH_WITH_FIXES
        self._title_width = _choose_title_width(rows, room - _GAP) if self.has_fixes else room
        self._fix_width = room - self._title_width - _GAP
        self._lines = [self._lay_out_row(row) for row in rows]

    def count_lines(self) -> int:
        """Return the height of the whole table, with its heading."""
        return 1 + sum(map(len, self._lines))

    def _lay_out_row(self, row: ProblemRow) -> list[Content]:
        is_quiet = row.symbol[1] in (MUTED, "")
        title = Content.styled(row.title, MUTED if is_quiet else "")
        fix = Content.styled(row.fix, "$text-secondary" if row.action is RowAction.FIX else MUTED)
        price = Content.styled(row.price, SUCCESS if row.price.startswith("-") else "")
        columns = zip_longest(
            [Content.styled(*row.symbol)],
            wrap_text(title, self._title_width, _MAX_ROW_HEIGHT),
            wrap_text(fix, self._fix_width, _MAX_ROW_HEIGHT) if self.has_fixes else (),
            [price],
            fillvalue=Content(),
        )
        return [self._join(*cells) for cells in columns]

    def _join(self, symbol: Content, title: Content, fix: Content, price: Content) -> Content:
        return Content.assemble(
            symbol.truncate(2, pad=True),
            title.truncate(self._title_width + _GAP, pad=True),
            fix.truncate(self._fix_width + _GAP, pad=True) if self.has_fixes else "",
            price.right(self._price_width),
        )

    def find_first_row(self, first: int, cursor: int, height: int) -> int:
        """Return the row nearest to ``first`` from which the cursor is in sight."""

        def fits(start: int, end: int) -> bool:
            return sum(map(len, self._lines[start:end])) < height

        first = min(first, cursor)
        while first < cursor and not fits(first, cursor + 1):
            first += 1
        while first and fits(first - 1, len(self._lines)):
            first -= 1
        return first

    def draw(self, first: int, cursor: int, height: int) -> list[TableLine]:
        """Draw the heading, and the whole rows from ``first`` that fit into ``height`` lines."""
        above = f"↑ {first} more" if first else ""
        heading = self._join(
            Content(),
            Content.styled(above, f"not bold {FAINT}"),
            *map(Content, ("Fix", _PRICE_HEADING)),
        )
        lines = [TableLine(heading.pad_left(2).stylize_before(f"bold {MUTED}"))]
        for position in range(first, len(self._rows)):
            if len(lines) + len(self._lines[position]) > height and position != first:
                break
            for number, line in enumerate(self._lines[position]):
                if position == cursor:
                    marker = (" " if number else CURSOR, "bold $text-primary")
                    text = Content.assemble(marker, " ", line).stylize(CURSOR_LINE)
                else:
                    text = line.pad_left(2)
                lines.append(TableLine(text, position))
        return lines[:height]


def _choose_title_width(rows: Sequence[ProblemRow], room: int) -> int:
    """Share ``room`` between titles and fixes so that the fewest of them wrap."""

    def count_wrapped(width: int) -> int:
        return sum(len(row.title) > width or len(row.fix) > room - width for row in rows)

    longest = max((len(row.title) for row in rows), default=0)
    widest = min(room - _MIN_FIX_WIDTH, max(longest + _GAP, room // 2))
    return min(range(widest, room // 2 - 1, -1), key=count_wrapped)
