"""Rounds to whole dollars, so that figures add up and subtract as they are shown."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

_MAJOR_SHARE: Final = Decimal("0.1")


def subtract_rounded(after: Decimal, before: Decimal) -> int:
    """Return the difference that a reader gets from two totals in whole dollars."""
    return round(after) - round(before)


def round_parts(amounts: Sequence[Decimal], total: int | None = None) -> list[int]:
    """Round ``amounts`` so that they add up to ``total``, by default their rounded sum.

    Minor parts are rounded the other way first, because other views show the major ones alone.
    """
    dollars = [round(usd) for usd in amounts]
    missing = (round(sum(amounts)) if total is None else total) - sum(dollars)
    step, major = 1 if missing > 0 else -1, _MAJOR_SHARE * sum(map(abs, amounts))

    def rank(position: int) -> tuple[bool, bool, bool, Decimal]:
        usd = amounts[position]
        remainder = (usd - dollars[position]) * step
        return not usd, remainder <= 0, abs(usd) > major, -remainder

    for position in sorted(range(len(amounts)), key=rank)[: abs(missing)]:
        dollars[position] += step
    return dollars


def format_dollar_change(dollars: int) -> str:
    """Format a difference such as ``+$406``, ``-$3`` or ``$0``."""
    return f"{'+' if dollars > 0 else '-'}${abs(dollars):,}" if dollars else "$0"
