"""Draws an address plan: the subnets of each AZ as bars, and what runs out first."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from typing import Final

from textual.content import Content

from advisor.model.vocabulary import SubnetRole
from advisor.plan.addresses.address_plan import SubnetUse
from advisor.plan.addresses.table import AddressTable
from advisor.tui.rendering.theme import ERROR, FAINT, MUTED, SUCCESS
from advisor.tui.rendering.wrapping import cut_text, fit_phrases, wrap_text

LEGEND: Final = "█ used · ▒ at maximum size · ░ free"
_WARM_ADDRESSES: Final = "The counts include the spare addresses that nodes keep for new pods."
_LABEL_WIDTH: Final = 8
_COLUMN_WIDTHS: Final = (20, 40)
_HEIGHT_FOR_BOTH_SENTENCES: Final = 9
_GAP: Final = 2
_MOST_SENTENCE_LINES: Final = 3


def render_address_plan(table: AddressTable, width: int, height: int) -> list[Content]:
    """Render the plan. A low pane loses the notes first, and then the details of each subnet."""
    shortage = Content(table.shortage)
    if shortage and not table.fits:  # only then does Problems list it too
        shortage = Content.styled(f"✖ {table.shortage}", ERROR)
    sentences = [text for text in (shortage, Content(table.capacity)) if text]
    lead: list[Content] = []
    shown_sentences = sentences if height >= _HEIGHT_FOR_BOTH_SENTENCES else sentences[:1]
    for text in shown_sentences:
        lead += wrap_text(text, width, _MOST_SENTENCE_LINES)
    ranges = [Content.assemble((f"{row.purpose} ", MUTED), row.cidr) for row in table.ranges]
    head = fit_phrases(ranges, width, 2)
    grid: list[Content] = []
    for cell_height in (3, 2, 1):
        grid = _render_grid(table.subnets, width, cell_height)
        if len(head) + len(grid) + len(lead) <= height:
            break
    room = max(0, height - len(lead))
    lines = [*head, *grid] if len(head) + len(grid) <= room else grid[:room]
    lines += lead
    notes = (*table.notes, _WARM_ADDRESSES) if table.has_warm_addresses else table.notes
    for note in notes:
        wrapped = wrap_text(Content.styled(note, MUTED), width, _MOST_SENTENCE_LINES)
        if len(lines) + len(wrapped) <= height:
            lines += wrapped
    return [cut_text(line, width) for line in lines]


def _render_grid(subnets: Sequence[SubnetUse], width: int, cell_height: int) -> list[Content]:
    """AZs are columns. Those that do not fit the width continue below."""
    zones = list(dict.fromkeys(subnet.zone for subnet in subnets))
    narrowest, widest = _COLUMN_WIDTHS
    columns = max(1, min(len(zones), (width - _LABEL_WIDTH) // narrowest))
    column_width = max(narrowest, min(widest, (width - _LABEL_WIDTH) // columns))
    roles = list(dict.fromkeys(subnet.role for subnet in subnets))
    roles.sort(key=lambda role: role == SubnetRole.PUBLIC)  # a low pane cuts the last row
    lines = []
    for start in range(0, len(zones), columns):
        shown = zones[start : start + columns]
        lines.append(
            _join_cells("", [Content.styled(zone, "bold") for zone in shown], column_width)
        )
        for role in roles:
            cells = []
            for zone in shown:
                there = [subnet for subnet in subnets if (subnet.zone, subnet.role) == (zone, role)]
                cells.append(_render_cell(there, column_width - _GAP, cell_height))
            for index, row in enumerate(zip(*cells, strict=True)):
                lines.append(_join_cells("" if index else role.capitalize(), row, column_width))
    return lines


def _join_cells(label: str, cells: Sequence[Content], width: int) -> Content:
    padded = (cut_text(cell, width, pad=True) for cell in cells)
    return Content.assemble((label.ljust(_LABEL_WIDTH), MUTED), *padded)


def _render_cell(subnets: Sequence[SubnetUse], width: int, height: int) -> list[Content]:
    if not subnets:
        return [Content.styled("none", FAINT), *[Content()] * (height - 1)]
    available = sum(subnet.available for subnet in subnets)
    used = sum(subnet.used for subnet in subnets)
    most = sum(subnet.used_at_max for subnet in subnets)
    name = Content(subnets[0].cidr + (f" +{len(subnets) - 1}" if subnets[1:] else ""))
    left = f"{available - most:,} free" if most <= available else f"{most - available:,} short"
    style = MUTED if most <= available else ERROR
    if height == 3:
        counts = f"{used:,}-{most:,} used, {left}" if most > used else f"{most:,} used, {left}"
        counts = counts if len(counts) <= width else left
        return [name, _render_bar(used, most, available, width), Content.styled(counts, style)]
    bar = _render_bar(used, most, available, width - len("16,379 short"))
    return [name, Content.assemble(bar, (f" {left}", style))][-height:]


def _render_bar(used: int, most: int, available: int, width: int) -> Content:
    full, shaded = (
        min(width, ceil(n * width / max(1, available))) for n in (used, max(used, most))
    )
    style = SUCCESS if most <= available else ERROR
    return Content.assemble(
        ("█" * full + "▒" * (shaded - full), style), ("░" * (width - shaded), FAINT)
    )
