"""Marks the text of a picture with what it depicts, so that the mouse can find it."""

from __future__ import annotations

from functools import lru_cache
from typing import Final

from textual.content import Content, Span
from textual.style import Style

TARGET: Final = "target"
"""The entry of a style's metadata that holds the key of a part, or one of the keys below."""
ZONES: Final = "zones"
SOFTWARE_PREFIX: Final = "software:"


@lru_cache(maxsize=128)
def _build_style(key: str) -> Style:
    return Style.from_meta({TARGET: key})


def mark_target(text: Content, key: str) -> Content:
    """Return ``text`` as the depiction of ``key``."""
    return text.stylize_before(_build_style(key))


def highlight_target(line: Content, key: str, style: str) -> Content:
    """Apply ``style`` to the text of ``line`` that depicts ``key``."""
    marked = [span for span in line.spans if span.style == _build_style(key)]
    return line.add_spans([Span(span.start, span.end, style) for span in marked])
