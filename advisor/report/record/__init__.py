"""Build a design's decision record: decisions, rationale, cost and remaining work.

``contents`` builds a ``document`` of plain text. ``html`` and ``markdown`` add the markup and
escape all text, so a design cannot inject markup.
"""

from __future__ import annotations

from advisor.report.record.contents import (
    RecordContext,
    build_decision_record,
)
from advisor.report.record.html import html
from advisor.report.record.markdown import markdown

__all__ = [
    "Bench",
    "RecordContext",
    "build_decision_record",
    "decision_record",
    "html",
    "markdown",
]


# Former names, kept for compatibility.
Bench = RecordContext
decision_record = build_decision_record
