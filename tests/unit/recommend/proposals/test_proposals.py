"""Designs for a load: they carry it, and no small change makes them cheaper."""

from __future__ import annotations

from typing import Any

import pytest

from advisor.explore import compute_objectives
from advisor.model.vocabulary import Tool
from advisor.plan.capacity.required_sizes import compute_required_sizes
from advisor.plan.pods.workloads import get_default_pod_requests
from advisor.recommend.proposals.proposing import DesignRequirements, propose
from advisor.rules import Severity
from tests.unit.explore.test_explore import by

pytestmark = pytest.mark.long

LOADS = (60, 5, 20, 130, 400, 1_000, 2_800, 5_000)


def wishes(pods: int, **more: Any) -> DesignRequirements:
    vcpus, memory = get_default_pod_requests(by().catalog)
    return DesignRequirements(pods, pods * vcpus, pods * memory, "eu-central-1", **more)


@pytest.mark.parametrize("pods", LOADS)
def test_every_proposal_carries_its_load_and_cannot_be_made_cheaper(pods: int) -> None:
    whole = propose(wishes(pods), by())
    assert not whole.exact
    cheapest, *_, dearest = sorted(compute_objectives(each.evaluation)[0] for each in whole.fitting)
    between = (cheapest + dearest) // 200
    for budget in (None, between, cheapest // 100 - 1):
        found = whole if budget is None else propose(wishes(pods, budget_usd=budget), by())
        # Below the cheapest proposal, only a further concession can fit the budget.
        is_affordable = budget is None or budget * 100 >= cheapest
        assert found.fitting if is_affordable else found.trade_off or not found.fitting
        for each in found.fitting:
            evaluation = each.evaluation
            fit = compute_required_sizes(evaluation.design, by().catalog)
            assert fit is not None
            assert (fit.enough, fit.list_increases(evaluation.design)) == (True, {})
            assert not evaluation.findings.count(Severity.ERROR)
            assert budget is None or evaluation.bill.total <= budget
            # `explore` may offer nodes that `propose` avoids, such as those with less memory.
            assert by().search(evaluation, hold=["machines", "pool-spot"]).savings() == ()


def test_where_nothing_fits_each_wish_has_its_price() -> None:
    found = propose(
        wishes(20, budget_usd=10, tool=Tool.KOPS, survive_zone=False, availability_percent=90), by()
    )
    assert found.fitting == ()
    assert found.compromises[0].wish == "the budget"
    assert found.compromises[0].proposal.evaluation.bill.total > 10


@pytest.mark.parametrize(
    ("budget", "percent", "contradiction", "given_up"),
    [
        (1_900, 99.9, (), 1),  # less spare capacity meets both
        (2_250, 99.99, ("the budget", "the availability"), 1),
        (500, 99.999, (), 2),
    ],
)
def test_wishes_that_contradict_each_other_are_named(
    budget: int, percent: float, contradiction: tuple[str, ...], given_up: int
) -> None:
    asked = wishes(200, budget_usd=budget, availability_percent=percent, tool=Tool.CAPA)
    found = propose(asked, by())
    assert found.contradiction == contradiction
    for each in found.compromises:
        assert len(each.wishes) == given_up
        left = each.proposal.evaluation
        assert ("the budget" in each.wishes) == (left.bill.total > budget)
