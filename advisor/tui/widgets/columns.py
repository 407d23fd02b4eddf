"""Aligns styled cells in columns that fit a width."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from textual.content import Content

Cells = Sequence[Content | str]

_GAP: Final = 2
_MIN_WIDTH: Final = 8


def align_columns(rows: Sequence[Cells], width: int, right: Collection[int] = ()) -> list[Content]:
    """Return a line per row. The widest columns are shortened until the lines fit ``width``.

    ``right`` holds the indexes of right-aligned columns, which keep their width.
    """
    table = [[Content(cell) if isinstance(cell, str) else cell for cell in row] for row in rows]
    widths = [max(cell.cell_length for cell in column) for column in zip(*table, strict=True)]
    flexible = [index for index in range(len(widths)) if index not in right]
    for _ in range(sum(widths) + _GAP * (len(widths) - 1) - width):
        widest = max(flexible, key=widths.__getitem__)
        if widths[widest] <= _MIN_WIDTH:
            break
        widths[widest] -= 1
    return [
        Content(" " * _GAP)
        .join(_fit_cell(cell, widths[index], index in right) for index, cell in enumerate(row))
        .truncate(width, ellipsis=True)
        for row in table
    ]


def _fit_cell(cell: Content, width: int, right: bool) -> Content:
    if right:
        return cell.pad_left(width - cell.cell_length)
    return cell.truncate(width, ellipsis=True, pad=True)
