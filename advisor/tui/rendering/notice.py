"""Draw the three lines that come before a write."""

from __future__ import annotations

from textual.content import Content

from advisor.report.changes.notice import Notice
from advisor.tui.rendering.theme import WARNING


def render_notice(notice: Notice) -> Content:
    """Return the lines with their texts aligned."""
    width = max(len(label) for label, _ in notice.lines) + 1
    styles = ("", WARNING if notice.is_disruptive else "", "")
    return Content("\n").join(
        Content.assemble((label.ljust(width), "bold"), (text, style))
        for (label, text), style in zip(notice.lines, styles, strict=True)
    )
