"""Rounds to whole dollars, so that figures subtract as they are shown."""

from __future__ import annotations

from decimal import Decimal


def subtract_rounded(after: Decimal, before: Decimal) -> int:
    """Return the difference that a reader gets from two totals in whole dollars."""
    return round(after) - round(before)


def format_whole_dollars(amount: Decimal | float) -> str:
    """Format an amount such as ``$2,162``."""
    return f"${amount:,.0f}"


def format_dollar_change(dollars: int) -> str:
    """Format a difference such as ``+$406``, ``-$3`` or ``$0``."""
    sign = "+" if dollars > 0 else "-" if dollars else ""
    return sign + format_whole_dollars(abs(dollars))
