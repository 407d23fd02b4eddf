"""Figures in whole dollars add up and subtract as they are shown."""

from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from advisor.cost.parts import CostPart
from advisor.cost.rounding import (
    format_dollar_change,
    round_parts,
    subtract_parts,
    subtract_rounded,
)
from tests.support.tables import named_cases
from tests.unit.recommend.records import line

AMOUNTS = st.integers(0, 500_000).map(lambda cents: Decimal(cents) / 100)


def parse(amounts):
    return [Decimal(usd) for usd in amounts.split()]


@named_cases(
    "amounts, dollars",
    {
        "nothing": ("", []),
        "they add up": ("10.20 5.70", [10, 6]),
        "the largest remainder goes up": ("100 2.30 3.40", [100, 2, 4]),
        "the smallest remainder goes down": ("100 2.60 3.70", [100, 2, 4]),
        "a major part keeps its own rounding": ("100.45 3.20", [100, 4]),
        "unless the minor ones are whole": ("100.45 50.20 3", [101, 50, 3]),
    },
)
def test_the_part_that_takes_the_remainder(amounts, dollars):
    assert round_parts(parse(amounts)) == dollars


@named_cases(
    "before, after, changes",
    {
        "nothing changes": ("1.40 2.40", "1.40 2.40", [0, 0]),
        "as the rounded parts": ("130.03 0", "88.42 0", [-42, 0]),
        "only the rounding of a part moves": ("100 20 3.40", "150.30 22 3.40", [50, 3, 0]),
    },
)
def test_the_changes_of_parts(before, after, changes):
    assert subtract_parts(parse(after), parse(before)) == changes


@given(st.lists(st.tuples(AMOUNTS, AMOUNTS), min_size=1, max_size=12))
def test_parts_and_changes_add_up_and_stay_within_a_dollar(pairs):
    before, after = zip(*pairs, strict=True)
    difference = subtract_rounded(sum(after), sum(before))
    assert sum(round_parts(after)) - sum(round_parts(before)) == difference
    assert sum(subtract_parts(after, before)) == difference
    assert all(abs(a - b) < 1 for a, b in zip(after, round_parts(after), strict=True))


def test_a_change_has_its_sign():
    assert list(map(format_dollar_change, (1406, -3, 0))) == ["+$1,406", "-$3", "$0"]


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
