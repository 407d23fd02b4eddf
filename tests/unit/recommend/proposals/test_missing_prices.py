"""A total that omits a price never wins a comparison and never fits a budget."""

import pytest

from advisor import presets
from advisor.catalog import RegionPriceBook
from advisor.compare import pick_best_design
from advisor.cost.rates import get_region_rates
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.recommend.proposals.proposing import DesignRequirements, propose
from advisor.report.wording.effects import describe_effect
from advisor.session import compute_effect
from tests.unit.evaluations import judged
from tests.unit.explore.test_explore import by

UNKNOWN_TYPE = {"nodes.pools[0].instance_types": ["m99z.large"]}


def evaluate(changes):
    return by().evaluate(paths.replace(presets.load("eks-standard"), changes))


def test_the_budget_rule_fires_when_the_priced_part_exceeds_the_budget():
    findings = evaluate(UNKNOWN_TYPE | {"goals.monthly_budget_usd": 100}).findings
    (message,) = (each.message for each in findings.fired if each.rule == "GOAL-001")
    assert message.startswith("The estimated cost is at least $")


def test_the_budget_rule_cannot_pass_with_an_unpriced_line():
    evaluation = evaluate(UNKNOWN_TYPE | {"goals.monthly_budget_usd": 100_000})
    assert "GOAL-001" in {each.rule for each in evaluation.findings.not_evaluated}
    assert not evaluation.bill.fits_budget(100_000)


def test_a_lower_bound_is_neither_cheaper_nor_a_saving():
    partial, complete = judged("eks-standard", UNKNOWN_TYPE), judged("eks-standard")
    assert partial.bill.total < complete.bill.total
    assert pick_best_design([partial, complete]) == 1
    assert "-$" not in describe_effect(compute_effect(complete, partial))


def test_more_unpriced_nodes_are_not_shown_as_nearly_free():
    more = judged("eks-standard", UNKNOWN_TYPE | {"nodes.pools[0].desired": 9})
    change = compute_effect(judged("eks-standard", UNKNOWN_TYPE), more)
    assert describe_effect(change).startswith("cost change unknown")


def test_unknown_nodes_leave_no_ranking_but_exact_savings():
    now = evaluate(UNKNOWN_TYPE | {"storage.volume_type": "gp2"})
    search = by().search(now)
    assert search.front() == ()
    assert {each.evaluation.bill.unpriced for each in search.savings()} == {now.bill.unpriced}


@pytest.mark.long
def test_unpriced_nodes_lose_to_priced_ones():
    zones = [f"eu-south-2{letter}" for letter in "abc"]
    now = evaluate({"placement.region": "eu-south-2", "placement.zones": zones})
    assert now.bill.is_lower_bound
    assert {each.evaluation.bill.is_lower_bound for each in by().search(now).front()} == {False}


def test_propose_names_the_missing_price_instead_of_ranking(monkeypatch, request):
    service = RegionPriceBook.service
    monkeypatch.setattr(
        RegionPriceBook,
        "service",
        lambda book, name, item: None if name == "EBS" else service(book, name, item),
    )
    get_region_rates.cache_clear()
    request.addfinalizer(get_region_rates.cache_clear)
    with pytest.raises(AdvisorError, match="does not include EBS/") as raised:
        propose(DesignRequirements(20, 4, 8, "eu-west-3", budget_usd=100_000), by())
    assert raised.value.hint.endswith("k8s-advisor prices refresh --region eu-west-3")
