"""Rounds to whole dollars, so that figures add up and subtract as they are shown."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

_MAJOR_SHARE: Final = Decimal("0.1")


def subtract_rounded(after: Decimal, before: Decimal) -> int:
    """Return the difference that a reader gets from two totals in whole dollars."""
    return round(after) - round(before)


def round_parts(amounts: Sequence[Decimal]) -> list[int]:
    """Round ``amounts`` so that they add up to their rounded sum.

    Minor parts are rounded the other way first, because other views show the major ones alone.
    """
    dollars = [round(usd) for usd in amounts]
    missing = round(sum(amounts)) - sum(dollars)
    step, major = 1 if missing > 0 else -1, _MAJOR_SHARE * sum(amounts)

    def rank(position: int) -> tuple[bool, bool, Decimal]:
        usd = amounts[position]
        remainder = (usd - dollars[position]) * step
        return remainder <= 0, usd > major, -remainder

    for position in sorted(range(len(amounts)), key=rank)[: abs(missing)]:
        dollars[position] += step
    return dollars


def subtract_parts(after: Sequence[Decimal], before: Sequence[Decimal]) -> list[int]:
    """Return the differences of the rounded parts, which add up to that of the totals.

    A part that stays the same shows no change. If only its rounding moves, the part that changes
    least takes that dollar.
    """
    changes = [new - old for new, old in zip(round_parts(after), round_parts(before), strict=True)]
    moved = [position for position, usd in enumerate(after) if usd != before[position]]
    dollars = [change if position in moved else 0 for position, change in enumerate(changes)]
    if moved:
        least = min(moved, key=lambda position: abs(after[position] - before[position]))
        dollars[least] += sum(changes) - sum(dollars)
    return dollars


def format_dollar_change(dollars: int) -> str:
    """Format a difference such as ``+$406``, ``-$3`` or ``$0``."""
    return f"{'+' if dollars > 0 else '-'}${abs(dollars):,}" if dollars else "$0"
