"""Word the answers that differ from their recommendation."""

from __future__ import annotations

from decimal import Decimal

from advisor.model.dollars import format_dollar_change
from advisor.recommend import Departure


def title_departure(departure: Departure) -> str:
    """Return the question's title, with its node group if it has one."""
    title = departure.decision.title
    return f"{title} ({departure.pool})" if departure.pool else title


def describe_departure_cost(departure: Departure) -> str:
    """Say what following the recommendation would do to the cost, as in ``+$188/month``."""
    return _describe_change(departure.change_usd)


def describe_extra_cost(departure: Departure) -> str:
    """Say how much more the current answer costs than the recommended one."""
    usd = departure.change_usd
    return _describe_change(None if usd is None else -usd)


def _describe_change(usd: Decimal | None) -> str:
    if usd is None:
        return "cost unknown"
    if not round(usd):
        return "same cost"
    return f"{format_dollar_change(round(usd))}/month"
