"""Amounts and differences in dollars."""

from decimal import Decimal

import pytest

from advisor.text import (
    format_dollar_change,
    format_dollars,
    format_signed_usd,
    format_unit_price,
    format_usd,
    format_whole_dollars,
    subtract_rounded,
)


@pytest.mark.parametrize(
    ("amount", "expected"), [(955, "$955"), (1908.6, "$1,909"), (12500.4, "$12,500"), (0.2, "$0")]
)
def test_an_amount_is_shown_in_whole_dollars(amount, expected):
    assert format_whole_dollars(amount) == expected


def test_a_change_has_its_sign():
    assert list(map(format_dollar_change, (1406, -3, 0))) == ["+$1,406", "-$3", "$0"]


@pytest.mark.parametrize(
    ("amount", "expected"),
    [("0", "$0"), ("9.99", "$9.99"), ("10", "$10"), ("-0.4", "-$0.40"), ("-1200.6", "-$1,201")],
)
def test_only_an_amount_below_ten_dollars_keeps_its_cents(amount, expected):
    assert format_dollars(Decimal(amount)) == expected


def test_an_unknown_amount_is_not_zero():
    assert format_usd(None) == "unpriced"
    assert format_usd(Decimal(0)) == "$0.00"


def test_the_sign_precedes_the_dollar_sign():
    assert format_usd(Decimal("-1234.5")) == "-$1,234.50"
    assert format_usd(Decimal("-0.0416"), places=3) == "-$0.042"
    assert [format_signed_usd(Decimal(usd)) for usd in (12, 0)] == ["+$12.00", "$0.00"]


@pytest.mark.parametrize(
    ("price", "expected"),
    [("0.0480", "$0.048"), ("0.1", "$0.10"), ("1E+2", "$100.00"), ("4E-7", "$0.0000004")],
)
def test_a_unit_price_keeps_its_digits(price, expected):
    assert format_unit_price(Decimal(price)) == expected


def test_a_difference_is_that_of_the_rounded_totals():
    assert subtract_rounded(Decimal("102.60"), Decimal("100.40")) == 3
    assert subtract_rounded(Decimal("100.40"), Decimal("99.60")) == 0
