"""Formats counts and plurals."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from decimal import Decimal


def pluralize(noun: str, count: float | Decimal, plural: str = "") -> str:
    """Return ``noun`` for a count of 1, and otherwise ``plural``, which by default adds an s."""
    if count == 1:
        return noun
    return plural or f"{noun}s"


def format_count(number: int, noun: str, plural: str = "") -> str:
    """Format a count with its noun: ``no errors``, ``1 error`` or ``2 errors``."""
    return f"{number or 'no'} {pluralize(noun, number, plural)}"
