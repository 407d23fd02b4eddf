"""Draws the AZ columns of a picture, one line at a time."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from textual.content import Content

from advisor.report.architecture.model import ASSUMED, Symbol, mark_if_assumed
from advisor.tui.picture.rows import Cell, Change, Column, Row
from advisor.tui.rendering.theme import ERROR, FAINT, FRAME, MUTED
from advisor.tui.rendering.wrapping import NUMBER

NODE: Final = "■"
SPOT_NODE: Final = "▨"
REMOVED_NODE: Final = "□"
LOST_NODE: Final = "✖"
_ANY_NODE: Final = f"[{NODE}{SPOT_NODE}{REMOVED_NODE}{LOST_NODE}]"
COUNT: Final = re.compile(rf"{_ANY_NODE}(?: ?{_ANY_NODE})*(?: ?\d+)?|{NUMBER.pattern}")
"""A number in digits or in symbols. A part of one would read as a smaller number."""
CHANGED: Final = "bold $foreground"
"""The style of a difference. It has no color, because a difference is neither good nor bad."""

_COLORS: Final = {
    Symbol.BALANCER: "$text-secondary",
    Symbol.GATEWAY: "$text-secondary",
    Symbol.CONTROL_PLANE: "$text-accent",
    Symbol.DATABASE: "$text-accent",
    Symbol.INSTANCE: "$text-primary",
}
_PADDED_WIDTH: Final = 9


class ZoneColumns:
    """Boxes of equal width, one for each AZ."""

    def __init__(self, columns: Sequence[Column], width: int) -> None:
        """Fit the boxes into ``width`` columns."""
        self._columns = columns
        count = max(1, len(columns))
        self._gap = 1 if width // count > _PADDED_WIDTH + 3 else 0
        self._box = max(4, (width + self._gap) // count - self._gap)
        self._inner = self._box - 2
        self._indent = 1 if self._box >= _PADDED_WIDTH else 0
        self.width = count * (self._box + self._gap) - self._gap

    def draw_top(self) -> Content:
        """Draw the top borders with the name and state of each AZ."""
        boxes = []
        for column in self._columns:
            title, frame = self._describe_zone(column), _get_frame_style(column)
            style = FAINT if column.change is Change.REMOVED else "bold"
            line = "┄" if column.change is Change.REMOVED else "─"
            left = (self._inner - len(title)) // 2
            boxes.append(
                Content.assemble(
                    (f"╭{line * left}", frame),
                    (title, f"bold {ERROR}" if column.is_down else style),
                    (f"{line * (self._inner - len(title) - left)}╮", frame),
                )
            )
        return self._join(boxes)

    def _describe_zone(self, column: Column) -> str:
        short = column.name.rpartition("-")[2]
        sign = {Change.ADDED: "+ ", Change.REMOVED: "- "}.get(column.change, "")
        if column.is_assumed:
            sign += ASSUMED
        names = [f" {sign}{column.name} ", f" {sign}AZ {short} ", f" {sign}{short} "]
        if column.is_down:
            full, brief = (
                mark_if_assumed(name, column.is_assumed) for name in (column.name, short)
            )
            names = [f" ✖ {full} down ", f" ✖ {brief} down ", f" {brief} down ", f"✖{brief}"]
        return next((name for name in names if len(name) <= self._inner), short[-self._inner :])

    def draw_bottom(self) -> Content:
        """Draw the bottom borders."""
        lines = ("┄" if column.change is Change.REMOVED else "─" for column in self._columns)
        return self._join(
            [
                Content.styled(f"╰{line * self._inner}╯", _get_frame_style(column))
                for line, column in zip(lines, self._columns, strict=True)
            ]
        )

    def draw_texts(self, texts: Mapping[str, str]) -> Content:
        """Draw a faint text in each AZ that has one with room."""
        room = self._inner - self._indent
        fitting = {zone: text for zone, text in texts.items() if len(text) <= room}
        return self._draw_boxes({zone: Content.styled(t, FAINT) for zone, t in fitting.items()})

    def draw_row(self, row: Row) -> Content:
        """Draw the instances of a part, or a bar across the AZs that it spans."""
        if not row.cells:
            return self._draw_bar(row)
        color, room = _COLORS.get(row.part.symbol, MUTED), self._inner - self._indent
        # With gaps in only some AZs, five nodes would look like more than six.
        gap = " " if all(_fits_symbols(cell, " ", room) for cell in row.cells.values()) else ""
        return self._draw_boxes(
            {zone: _draw_cell(cell, color, gap, room) for zone, cell in row.cells.items()}
        )

    def _draw_boxes(self, contents: Mapping[str, Content]) -> Content:
        boxes = []
        for column in self._columns:
            side = ("┆" if column.change is Change.REMOVED else "│", _get_frame_style(column))
            content = contents.get(column.name, Content()).pad_left(self._indent)
            boxes.append(Content.assemble(side, content.truncate(self._inner, pad=True), side))
        return self._join(boxes)

    def _draw_bar(self, row: Row) -> Content:
        part, line = row.part, self._draw_boxes({})
        is_removed = row.change is Change.REMOVED
        present = [
            index
            for index, column in enumerate(self._columns)
            if is_removed or column.change is not Change.REMOVED
        ]
        spanned = [i for i in present if self._columns[i].name in part.zones] or present
        if not spanned:
            return line
        step, margin = self._box + self._gap, 1 + self._indent
        start, end = spanned[0] * step + margin, spanned[-1] * step + self._box - margin
        color = _COLORS.get(part.symbol)
        if is_removed:
            color = FAINT
        elif part.status.lost:
            color = ERROR
        text = _describe_bar(row, end - start - 2)
        stroke, length = "┄" if is_removed else "━", end - start - 2 - len(text)
        node = (REMOVED_NODE if is_removed else NODE, color or MUTED)
        first, last = (
            (LOST_NODE, ERROR) if self._columns[index].is_down and part.zones else node
            for index in (spanned[0], spanned[-1])
        )
        bar = Content.assemble(
            first,
            (stroke * (length // 2), color or FRAME),
            (text, CHANGED if row.change is not Change.NONE else color or MUTED),
            (stroke * (length - length // 2), color or FRAME),
            last,
        )
        return Content.assemble(line[:start], bar, line[end:])

    def _join(self, boxes: Sequence[Content]) -> Content:
        return Content(" " * self._gap).join(boxes)


def _get_frame_style(column: Column) -> str:
    return ERROR if column.is_down else FRAME


def _describe_bar(row: Row, room: int) -> str:
    """Return the longest description of a spanning part that fits ``room`` columns."""
    part = row.part
    text = part.brief or part.detail
    if row.change is Change.REMOVED:
        text = "- removed"
    elif part.status.lost:
        text = "✖ down"
    elif row.change is Change.ADDED:
        text = f"+ {text}"
    facts = text.split(", ")
    while facts and len(", ".join(facts)) + 2 > room:
        facts.pop()
    return f" {', '.join(facts)} " if facts else ""


def _describe_difference(cell: Cell) -> str:
    difference = cell.member.count - cell.before
    return f" {difference:+}" if difference else ""


def _fits_symbols(cell: Cell, gap: str, room: int) -> bool:
    """Return whether there is room for a symbol for each instance, also for removed ones."""
    symbols = gap.join(NODE * max(cell.member.count, cell.before))
    return len(symbols + _describe_difference(cell)) <= room


def _draw_cell(cell: Cell, color: str, gap: str, room: int) -> Content:
    """Draw a symbol for each instance if they fit, or else their number, and then the change."""
    member, difference = cell.member, cell.member.count - cell.before
    if not member.count and room >= len("□ removed") and cell.before == 1:
        return Content.assemble((REMOVED_NODE, FAINT), (" removed", CHANGED))
    running = member.count - member.lost
    spot = min(member.spot, running)
    symbols = [
        *[(NODE, color)] * (running - spot),
        *[(SPOT_NODE, color)] * spot,
        *[(LOST_NODE, ERROR)] * member.lost,
        *[(REMOVED_NODE, FAINT)] * -difference,
    ]
    note = (_describe_difference(cell), CHANGED)
    if _fits_symbols(cell, gap, room):
        drawn = Content(gap).join(Content.styled(*symbol) for symbol in symbols)
        return drawn + Content.styled(*note)
    symbol, style = (LOST_NODE, ERROR) if member.count and not running else (NODE, color)
    count = running or member.count
    if len(f"{symbol} {count}{note[0]}") <= room:
        return Content.assemble((f"{symbol} {count}", style), note)
    for text in (f"{symbol} {count}", f"{symbol}{count}", str(count)):
        if len(text) <= room:
            return Content.styled(text, style)
    return Content.styled("…", style)  # a symbol alone would mean one instance
