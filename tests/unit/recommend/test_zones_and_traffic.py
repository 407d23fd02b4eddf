"""One AZ on EKS, a Region with two AZs, a private API, and the offer of topology-aware routing."""

import pytest
import yaml

from advisor import api, presets
from advisor.cli.creating.dialogue import list_applicable_questions
from advisor.decisions import ZONE_COUNT, Step, get_answer
from advisor.decisions.needs.need_tests import INTERNET_EGRESS
from advisor.model import paths
from advisor.plan.layout import subnets
from advisor.plan.needs import list_internet_exposures
from advisor.plan.provisioning import nat_zones
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.recommend.answers.applying import get_question
from advisor.report.wording.routing_offer import describe_routing_offer
from advisor.rules import Severity
from advisor.session import Session
from advisor.tui.questions.step_questions import QuestionFilter, build_step_questions
from tests.unit.recommend.sessions import get_context

pytestmark = pytest.mark.slow

A, B = "eu-central-1a", "eu-central-1b"


def open_design(design):
    context = get_context()
    return Session(
        design, context.evaluate, catalog=context.catalog, rules=context.rules, keeps_answers=True
    )


def recommend(**needs):
    return api.propose(get_context(), **{"region": "eu-central-1", "pods": 30} | needs).recommended


def list_ingress_questions(wizard):
    sight = QuestionFilter()
    return [
        q.key for q in build_step_questions(wizard.design, wizard.catalog, Step.INGRESS, sight, {})
    ]


@pytest.mark.long
@pytest.mark.parametrize("needs", [{"pods": 150}, {"aws_operates_nodes": True}])
def test_one_az_on_eks_has_subnets_in_two_until_it_is_taken_back(needs):
    original = recommend(**needs)
    wizard = open_design(original)
    wizard.answer(ZONE_COUNT, 1)
    wizard.answer(get_question("log-volume"), 7)
    design = wizard.design
    assert worker_zones(design) == nat_zones(design) == (A,)
    assert {subnet.zone for subnet in subnets(design)} == {A, B}
    assert not wizard.evaluation.findings.count(Severity.ERROR)
    for target in ("eksctl", "cloudformation", "terraform"):
        assert api.export(api.load(design, get_context()), target).refused == ()
    wizard = open_design(design)
    wizard.answer(ZONE_COUNT, 2)
    assert worker_zones(wizard.design) == (A, B)
    wizard.answer(ZONE_COUNT, 3)
    assert wizard.design.nodes == original.nodes


def test_one_az_reaches_the_exported_node_groups():
    wizard = open_design(presets.load("eks-standard"))
    wizard.answer(ZONE_COUNT, 1)
    files = api.export(api.load(wizard.design, get_context()), "eksctl").files
    config = yaml.safe_load(files["eks-standard.yaml"])
    assert config["availabilityZones"] == [A, B]
    assert {tuple(group["availabilityZones"]) for group in config["managedNodeGroups"]} == {(A,)}


@pytest.mark.long
def test_one_az_outlasts_another_control_plane_and_region():
    wizard = open_design(recommend(environment="development"))
    wizard.answer(ZONE_COUNT, 1)
    for question, value in (
        ("control-plane", False),
        ("control-plane", True),
        ("region", "us-west-1"),
        ("autoscaler", "karpenter"),
    ):
        wizard.answer(get_question(question), value)
        assert get_answer(ZONE_COUNT, wizard.design) == 1, (question, value)
        assert not wizard.evaluation.findings.count(Severity.ERROR)


@pytest.mark.long
def test_us_west_1_has_two_azs_and_no_etcd_quorum_after_an_outage():
    result = api.propose(get_context(), region="us-west-1", pods=30)
    assert {len(design.placement.zones) for design in result.designs.values()} == {2}
    advice = open_design(result.recommended).advise(ZONE_COUNT)
    assert [row.option.value for row in advice.rows] == [1, 2]
    assert "quorum" in advice.recommendation.reason
    assert recommend(region="us-west-1", tool="kops") is None
    assert recommend(region="us-west-1", tool="kops", survive_zone=False) is not None


def test_an_older_account_keeps_its_third_az_in_us_west_1():
    placement = {"region": "us-west-1", "zones": [f"us-west-1{letter}" for letter in "abc"]}
    design = paths.replace(presets.load("eks-standard"), {"placement": placement})
    assert open_design(design).advise(ZONE_COUNT).recommendation.value == 3


@pytest.mark.long
@pytest.mark.parametrize("tool", ["terraform", "kops"])
def test_a_private_api_has_public_applications(tool):
    design = recommend(network="private-api", tool=tool)
    assert set(list_internet_exposures(design)) == {"load_balancing.scheme", INTERNET_EGRESS}
    assert get_context().evaluate(design).plan.facts["missed_needs"] == []


@pytest.mark.long
def test_routing_lowers_the_total_only_once_accepted():
    wizard = open_design(recommend())
    assert "east-west-traffic" in list_ingress_questions(wizard)
    assert "zone-aware-routing" not in list_ingress_questions(wizard)
    assert not describe_routing_offer(wizard.evaluation)
    piped = list(list_applicable_questions(wizard, every=False))

    wizard.answer(get_question("east-west-traffic"), 100_000)
    assert "east-west-traffic zone-aware-routing" in " ".join(list_ingress_questions(wizard))
    assert list(list_applicable_questions(wizard, every=False)) == piped
    assert not wizard.find_best_design().design.network.zone_aware_routing
    assert wizard.advise(get_question("zone-aware-routing")).recommendation is None
    # 100,000 GB x 2/3 across AZs x $0.02, of which a fifth remains.
    assert "$1,067/month" in describe_routing_offer(wizard.evaluation)

    before = wizard.evaluation.bill.total
    wizard.answer(get_question("zone-aware-routing"), True)
    assert round(before - wizard.evaluation.bill.total) == 1067
    wizard.answer(get_question("zone-aware-routing"), False)
    assert not describe_routing_offer(wizard.evaluation)
