"""Counts and plurals."""

from decimal import Decimal

import pytest

from advisor.text import format_count, pluralize


@pytest.mark.parametrize(
    ("count", "expected"), [(0, "vCPUs"), (0.5, "vCPUs"), (Decimal("1.0"), "vCPU"), (2, "vCPUs")]
)
def test_only_one_is_singular(count, expected):
    assert pluralize("vCPU", count) == expected


@pytest.mark.parametrize(("count", "expected"), [(0, "no fixes"), (1, "1 fix"), (2, "2 fixes")])
def test_a_count_has_its_noun(count, expected):
    assert format_count(count, "fix", "fixes") == expected
