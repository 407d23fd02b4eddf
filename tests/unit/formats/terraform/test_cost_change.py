"""The difference in TF-009 is the one that a reader gets from its two totals."""

from decimal import Decimal
from types import SimpleNamespace

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.terraform.reading import cost_change


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ("100.40", "102.60", "increases the cost by about $3/month, from $100 to $103 at"),
        ("1102.40", "99.60", "reduces the cost by about $1,002/month, from $1,102 to $100 at"),
        ("100.40", "100.60", None),
        ("101.50", "102.50", None),  # both round to $102
    ],
)
def test_the_difference_matches_the_totals(monkeypatch, before, after, expected):
    bills = (
        SimpleNamespace(total=Decimal(usd), is_lower_bound=False, omits_same_gaps=lambda _: True)
        for usd in (before, after)
    )
    monkeypatch.setattr(cost_change, "_import_design", lambda *_: presets.load("dev"))
    monkeypatch.setattr(cost_change, "_estimate_monthly_cost", lambda *_: next(bills))
    found = cost_change.report_cost_change({}, {}, bundled())
    if expected is None:
        assert found is None
    else:
        assert expected in found.message
