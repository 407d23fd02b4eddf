"""Figures in whole dollars subtract as they are shown."""

from decimal import Decimal

from advisor.cost.parts import CostPart
from tests.support.tables import named_cases
from tests.unit.recommend.records import line


def parse(amounts):
    return [Decimal(usd) for usd in amounts.split()]


@named_cases(
    "amounts, dollars, is_partial, differs",
    {
        "by dollars": ("10 12", (10, 12), (False, False), True),
        "by cents": ("10.10 10.20", (10, 10), (False, False), False),
        "only by rounding": ("10.40 10.40", (10, 11), (False, False), False),
        "one lacks a price": ("10 10", (10, 10), (False, True), True),
    },
)
def test_a_part_differs_only_if_a_reader_can_see_it(amounts, dollars, is_partial, differs):
    lines = tuple((line(usd),) for usd in parse(amounts))
    assert CostPart("Traffic", lines, is_partial, dollars).differs is differs
