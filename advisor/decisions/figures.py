"""Fills the prices in explanations from the catalog, for the design's Region.

An explanation names a price as ``{nat_month}``. A fixed figure would be wrong in most Regions and
after every price change.
"""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design

_PLACEHOLDER: Final = re.compile(r"\{([a-z0-9_]+)\}")
_HOURS_PER_MONTH: Final = 730
_CENTS_BELOW_USD: Final = 10

_PRICES: Final[dict[str, tuple[str, str, int]]] = {
    "nat_month": ("NAT", "gateway_hour", _HOURS_PER_MONTH),
}
"""The service, price and quantity of each placeholder."""


def explain(text: str, design: Design, catalog: Catalog) -> str:
    """Return ``text`` with the prices of the design's Region in place of its placeholders."""
    return fill_prices(text, design.placement.region, catalog)


def fill_prices(text: str, region: str, catalog: Catalog) -> str:
    """Return ``text`` with the prices of ``region`` in place of its placeholders."""

    def format_price(match: re.Match[str]) -> str:
        if match[1] not in _PRICES:
            return match[0]
        service, name, quantity = _PRICES[match[1]]
        price = catalog.book(region).service(service, name)
        return "an unknown amount" if price is None else _format_usd(price.usd * quantity)

    return _PLACEHOLDER.sub(format_price, text)


def _format_usd(amount: Decimal) -> str:
    if amount >= _CENTS_BELOW_USD:
        return f"${amount:,.0f}"
    return f"${amount:.2f}" if amount >= 1 or amount == round(amount, 2) else f"${amount:.3f}"
