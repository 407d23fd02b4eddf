"""Aligns styled cells in columns that fit a width."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from itertools import zip_longest
from typing import Final

from rich.cells import cell_len
from textual.content import Content

from advisor.tui.rendering.wrapping import wrap_text

Cells = Sequence[Content | str]

_GAP: Final = 2
_MIN_WIDTH: Final = 8
_LABEL_ADVANTAGE: Final = 6
"""The first column wraps only if it is this much wider than the others, because it is scanned."""


def align_columns(rows: Sequence[Cells], width: int, right: Collection[int] = ()) -> list[Content]:
    """Return a line per row. The widest columns are shortened until the lines fit ``width``.

    ``right`` holds the indexes of right-aligned columns, which keep their width.
    """
    table = _convert_cells(rows)
    widths = _fit_widths(table, width, right)
    return [
        Content(" " * _GAP)
        .join(_fit_cell(cell, widths[index], index in right) for index, cell in enumerate(row))
        .truncate(width, ellipsis=True)
        for row in table
    ]


def wrap_columns(rows: Sequence[Cells], width: int, right: Collection[int] = ()) -> list[Content]:
    """Return the lines of each row. The widest columns wrap until the rows fit ``width``."""
    table = _convert_cells(rows)
    widths = _fit_widths(table, width, right, _LABEL_ADVANTAGE)
    return [_wrap_row(row, widths, right) for row in table]


def wrap_lines(text: Content, width: int) -> list[Content]:
    """Wrap every line of ``text`` in full. After a symbol, the next lines are indented."""
    lines = []
    for line in text.split("\n", allow_blank=True):
        indent = 2 if line.plain[1:2] == " " and not line.plain[0].isalnum() else 0
        lines += wrap_text(line, width, len(line) + 1, indent=indent)
    return lines


def _wrap_row(row: Sequence[Content], widths: Sequence[int], right: Collection[int]) -> Content:
    columns = [wrap_lines(cell, width) for cell, width in zip(row, widths, strict=True)]
    return Content("\n").join(
        Content(" " * _GAP).join(
            _fit_cell(piece, widths[index], index in right) for index, piece in enumerate(line)
        )
        for line in zip_longest(*columns, fillvalue=Content())
    )


def _convert_cells(rows: Sequence[Cells]) -> list[list[Content]]:
    return [[Content(cell) if isinstance(cell, str) else cell for cell in row] for row in rows]


def _fit_widths(
    table: Sequence[Sequence[Content]], width: int, right: Collection[int], advantage: int = 0
) -> list[int]:
    widths = [
        max(cell_len(line) for cell in column for line in cell.plain.split("\n"))
        for column in zip(*table, strict=True)
    ]
    flexible = [index for index in range(len(widths)) if index not in right]
    for _ in range(sum(widths) + _GAP * (len(widths) - 1) - width):
        widest = max(
            flexible, key=lambda index: widths[0] - advantage if index == 0 else widths[index]
        )
        if widths[widest] <= _MIN_WIDTH:
            break
        widths[widest] -= 1
    return widths


def _fit_cell(cell: Content, width: int, right: bool) -> Content:
    if right:
        return cell.pad_left(width - cell.cell_length)
    return cell.truncate(width, ellipsis=True, pad=True)
