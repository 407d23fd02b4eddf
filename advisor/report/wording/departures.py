"""Word the answers that differ from their recommendation."""

from __future__ import annotations

from advisor.recommend import Departure
from advisor.text import format_dollar_change


def title_departure(departure: Departure) -> str:
    """Return the question's title, with its node group if it has one."""
    title = departure.decision.title
    return f"{title} ({departure.pool})" if departure.pool else title


def describe_departure_cost(departure: Departure) -> str:
    """Say what following the recommendation would do to the cost, as in ``+$188/month``."""
    usd = departure.change_usd
    if usd is None:
        return "cost unknown"
    if not round(usd):
        return "same cost"
    return f"{format_dollar_change(round(usd))}/month"
