"""The rows of the route stay true for a large private cluster and for a small one in one AZ."""

import re
from functools import cache

import pytest

from advisor.actions.new_design import suggest_designs
from advisor.decisions.route import is_on_route
from advisor.model.vocabulary import Environment, NetworkAccess, Tool
from advisor.recommend.answers.applying import get_question
from advisor.recommend.ranking.preferences import build_preference_facts, get_preference
from advisor.tui.questions.question import build_question
from advisor.tui.threads.previews import iter_previews
from advisor.tui.widgets.cost_rows import iter_cost_rows
from tests.support.new_design import build_answers
from tests.tui.test_decision_layout import USUAL, lay_out
from tests.tui.test_shortlist import open_suggestion
from tests.unit.recommend.sessions import answer, get_context, preview

pytestmark = pytest.mark.slow

REGION = "eu-central-1"
PRIVATE = build_answers(Environment.PRODUCTION, 600, None, REGION, NetworkAccess.PRIVATE)
SMALL = build_answers(
    Environment.DEVELOPMENT, 15, None, REGION, NetworkAccess.PUBLIC, tool=Tool.KOPS
)


@cache
def recommend(answers):
    return suggest_designs(answers, get_context().judgement).designs[0]


@pytest.fixture
def private():
    return open_suggestion(recommend(PRIVATE))


@pytest.fixture
def small():
    return open_suggestion(recommend(SMALL))


@pytest.mark.long
def test_a_lower_total_names_only_the_parts_that_cost_less(private):
    answer(private, "runtime-monitoring", True)
    alternative = private.advise(get_question("control-plane"), None).recommendation.runner_up
    assert " on GuardDuty. Only EKS with Karpenter pays for GuardDuty" in alternative


def test_removing_an_internal_load_balancer_adds_no_internet_traffic(private):
    assert preview(private, "load-balancer", "none").change_usd < 0


def test_the_route_asks_who_may_reach_a_private_api(private):
    assert is_on_route(get_question("api-clients"), private.design)
    assert "CP-035" in [finding.rule for finding in private.evaluation.findings.fired]
    answer(private, "api-clients", ["192.168.8.0/24"])
    assert "CP-035" not in [finding.rule for finding in private.evaluation.findings.fired]


@pytest.mark.long
def test_nat_advice_for_one_az_promises_nothing_about_an_az_outage(private, small):
    answer(private, "zone-count", 1)
    for session in (private, small):
        assert "AZ" not in session.advise(get_question("nat"), None).recommendation.runner_up
        facts = build_preference_facts(session.evaluation)
        assert not get_preference("nat-in-each-zone").applies_to(facts)


@pytest.mark.long
def test_an_option_that_adds_a_node_shows_the_whole_change(small, catalog):
    answer(small, "cpu-requests", 3)
    question = build_question(get_question("ingress"), small.design, catalog, None)
    *_, previews = iter_previews(small, question, 0)
    pane = "\n".join(line.text.plain for line in lay_out((question, previews), USUAL, 0))
    (row,) = (row for row in previews.rows.values() if row.option.label == "Istio gateway")
    assert row.node_count > small.evaluation.plan.facts["nodes_desired"]
    amounts = re.findall(r"\+\$(\d+)", re.search("○ Istio gateway .*", pane)[0])
    assert sum(map(int, amounts)) == round(row.monthly_usd) - round(small.evaluation.bill.total)


def test_a_cost_row_names_the_spot_price_once(small):
    rows = [f"{row.label.plain} {row.note}".lower() for row in iter_cost_rows(small.evaluation)]
    assert max(row.count("spot average") for row in rows) == 1
