"""Formats US dollars, and rounds differences so that figures subtract as they are shown."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from decimal import Decimal


def format_usd(amount: Decimal | float | None, places: int = 2) -> str:
    """Format an amount as ``$1,234.56``. An unknown amount is ``unpriced``, never zero."""
    if amount is None:
        return "unpriced"
    sign = "-" if amount < 0 else ""
    return f"{sign}${abs(amount):,.{places}f}"


def format_signed_usd(amount: Decimal) -> str:
    """Format a cost difference with its sign, such as ``+$12.00``."""
    return f"+{format_usd(amount)}" if amount > 0 else format_usd(amount)


def format_whole_dollars(amount: Decimal | float) -> str:
    """Format an amount such as ``$2,162``."""
    return f"${amount:,.0f}"


def format_dollars(amount: Decimal) -> str:
    """Format an amount in whole dollars, such as ``$2,110``. Below $10 it keeps its cents."""
    return format_usd(amount, places=2 if 0 < abs(amount) < 10 else 0)


def format_unit_price(usd: Decimal) -> str:
    """Format a unit price with all its digits and at least two decimals: ``$0.048``, ``$0.10``."""
    whole, _, fraction = f"{usd:f}".partition(".")
    return f"${whole}.{fraction.rstrip('0'):0<2}"


def subtract_rounded(after: Decimal, before: Decimal) -> int:
    """Return the difference that a reader gets from two totals in whole dollars."""
    return round(after) - round(before)


def format_dollar_change(dollars: int) -> str:
    """Format a difference such as ``+$406``, ``-$3`` or ``$0``."""
    sign = "+" if dollars > 0 else ""
    return sign + format_usd(dollars, places=0)
