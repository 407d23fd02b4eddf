"""Render upgrade plans and support deadlines.

Start with ``overview`` for the first screen, and ``text`` for the whole plan.
"""

from advisor.report.upgrade.data import upgrade_data
from advisor.report.upgrade.deadlines import deadlines_data, deadlines_icalendar, deadlines_text
from advisor.report.upgrade.overview import summarize_upgrade
from advisor.report.upgrade.text import upgrade_markdown, upgrade_text

__all__ = [
    "deadlines_data",
    "deadlines_icalendar",
    "deadlines_text",
    "summarize_upgrade",
    "upgrade_data",
    "upgrade_markdown",
    "upgrade_text",
]
