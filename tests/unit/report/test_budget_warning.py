"""A fix says when it takes a design over its budget."""

from types import SimpleNamespace

import pytest

from advisor.report.problems import describe_exceeded_budget
from tests.unit.recommend.records import eks, sketch

WARNING = "The fix raises the cost to $201/month, over your budget of $200."


@pytest.mark.parametrize(
    ("budget", "before", "after", "expected"),
    [
        pytest.param(200, 200, 201, WARNING, id="goes over"),
        pytest.param(200, 189, 200, "", id="stays within"),
        pytest.param(200, 201, 230, "", id="was over already"),
        pytest.param(None, 189, 230, "", id="no budget"),
    ],
)
def test_exceeded_budget(budget, before, after, expected):
    design = eks({"goals.monthly_budget_usd": budget})
    effect = SimpleNamespace(evaluations=(sketch(before, design), sketch(after, design)))
    assert describe_exceeded_budget(SimpleNamespace(fix=SimpleNamespace(effect=effect))) == expected
