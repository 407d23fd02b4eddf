"""Keep the main part of a record within six printed pages by continuing tables in the appendix."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from math import ceil
from typing import Final

from advisor.report.document import Block, Paragraph, Section, TableBlock
from advisor.text import format_count

_CHARACTERS_PER_LINE: Final = 105
"""A cautious figure for a table on A4 or Letter paper. A page holds about 65 such lines."""
_ROW_PADDING_LINES: Final = 0.5


def split_section(section: Section, max_lines: int) -> tuple[Section, Section]:
    """Split ``section`` into the part whose tables fit ``max_lines`` and its continuation.

    The continuation has no blocks if everything fits.
    """
    kept: list[Block] = []
    moved: list[Block] = []
    left = float(max_lines)
    for block in section.blocks:
        if not isinstance(block, TableBlock):
            kept.append(block)
            continue
        count = 0
        for lines in _estimate_row_lines(block):
            if lines > left:
                break
            left -= lines
            count += 1
        if count:
            kept.append(_slice_table(block, 0, count))
        if rest := len(block.rows) - count:
            moved.append(_slice_table(block, count, len(block.rows)))
            where = f"The table continues in the appendix ({format_count(rest, 'more row')})."
            kept.append(Paragraph(where if count else f"{block.head[0]}: see the appendix."))
    return (
        Section(section.title, tuple(kept)),
        Section(f"{section.title} (continued)", tuple(moved)),
    )


def _estimate_row_lines(table: TableBlock) -> Sequence[float]:
    """Estimate each row's printed height. A column's width depends on its longest cell."""
    longest = [max(map(len, column)) for column in zip(table.head, *table.rows, strict=True)]
    widths = [max(12, _CHARACTERS_PER_LINE * each / sum(longest)) for each in longest]
    return [
        _ROW_PADDING_LINES + max(ceil(len(cell) / w) for cell, w in zip(row, widths, strict=True))
        for row in table.rows
    ]


def _slice_table(table: TableBlock, start: int, stop: int) -> TableBlock:
    sums = tuple(index - start for index in table.sums if start <= index < stop)
    return replace(table, rows=table.rows[start:stop], sums=sums)
