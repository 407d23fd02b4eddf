"""Format amounts of money."""

from __future__ import annotations

from decimal import Decimal

from advisor.model.dollars import format_whole_dollars


def format_usd(amount: Decimal | None) -> str:
    """Format an amount as ``$1,234.56``. An unknown amount is ``unpriced``, never zero."""
    if amount is None:
        return "unpriced"
    sign = "-" if amount < 0 else ""
    return f"{sign}${abs(amount):,.2f}"


def format_signed_usd(amount: Decimal) -> str:
    """Format a cost difference with its sign, such as ``+$12.00``."""
    return f"+{format_usd(amount)}" if amount > 0 else format_usd(amount)


def format_dollars(amount: Decimal) -> str:
    """Format an amount in whole dollars, such as ``$2,110``. Below $10 it keeps its cents."""
    sign, size = "-" if amount < 0 else "", abs(amount)
    if 0 < size < 10:
        return f"{sign}${size:.2f}"
    return sign + format_whole_dollars(size)
