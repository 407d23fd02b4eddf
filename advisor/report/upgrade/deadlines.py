"""Render support deadlines as text, Markdown, JSON and iCalendar."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, Final

from advisor.model.markdown import (
    escape_markdown,
    format_markdown_rows,
)
from advisor.model.text import printable
from advisor.report.layout.screen import Screen, join_blocks
from advisor.text import format_count, format_whole_dollars
from advisor.upgrade import Deadline

_MAX_LINE_OCTETS: Final = 75


def deadlines_text(
    found: Sequence[Deadline],
    today: date,
    notes: Sequence[str],
    screen: Screen,
    *,
    markdown: bool = False,
) -> str:
    """Render deadlines as a table, with the days remaining for each."""
    footer = [[escape_markdown(note)] if markdown else screen.wrap(note) for note in notes]
    if not found:
        return join_blocks(["No known deadlines."], *footer)
    rows = [
        (
            each.day.isoformat(),
            "passed" if each.day <= today else f"in {format_count((each.day - today).days, 'day')}",
            printable(each.cluster, 200),
            each.what + _format_monthly_cost_suffix(each.usd_per_month),
        )
        for each in found
    ]
    header = ("Date", "Due", "Cluster", "Event")
    if markdown:
        cells = ([escape_markdown(text) for text in row] for row in rows)
        return join_blocks(format_markdown_rows(header, cells), *footer)
    return join_blocks(screen.format_table(header, rows), *footer)


def _format_monthly_cost_suffix(usd: Decimal) -> str:
    return f": {format_whole_dollars(usd)}/month" if usd else ""


def deadlines_data(found: Sequence[Deadline], today: date) -> dict[str, Any]:
    """Return deadlines as JSON-serializable data."""
    return {
        "today": today.isoformat(),
        "deadlines": [
            {
                "day": each.day.isoformat(),
                "cluster": each.cluster,
                "what": each.what,
                "usd_per_month": float(each.usd_per_month),
            }
            for each in found
        ],
    }


def deadlines_icalendar(found: Sequence[Deadline], today: date, notes: Sequence[str] = ()) -> str:
    """Render deadlines as all-day iCalendar events (RFC 5545) with stable UIDs.

    ``notes`` become the description of the calendar (RFC 7986).
    """
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//k8s-advisor//deadlines//EN"]
    if notes:
        lines.append("DESCRIPTION:" + "\\n".join(map(_escape_icalendar_text, notes)))
    for each in found:
        said = f"{each.cluster}: {each.what}{_format_monthly_cost_suffix(each.usd_per_month)}"
        name = hashlib.sha256(f"{each.cluster}\n{each.what}".encode()).hexdigest()[:32]
        lines += [
            "BEGIN:VEVENT",
            f"UID:{name}@k8s-advisor",
            f"DTSTAMP:{today:%Y%m%d}T000000Z",
            f"DTSTART;VALUE=DATE:{each.day:%Y%m%d}",
            f"DTEND;VALUE=DATE:{each.day + timedelta(days=1):%Y%m%d}",
            f"SUMMARY:{_escape_icalendar_text(said)}",
            "TRANSP:TRANSPARENT",
            "END:VEVENT",
        ]
    return "".join(f"{_fold_icalendar_line(line)}\r\n" for line in [*lines, "END:VCALENDAR"])


def _escape_icalendar_text(value: str) -> str:
    value = printable(value, 1000).replace("\\", "\\\\")
    return value.replace(";", "\\;").replace(",", "\\,")


def _fold_icalendar_line(line: str) -> str:
    """Fold an iCalendar line at 75 octets without splitting a character."""
    parts, part = [], ""
    for char in line:
        if len((part + char).encode()) > _MAX_LINE_OCTETS:
            parts.append(part)
            part = " "
        part += char
    return "\r\n".join([*parts, part])
