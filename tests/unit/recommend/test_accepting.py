"""Accepting every recommendation ends, adds no problem and takes nothing away."""

import pytest

from advisor import presets
from advisor.changes.update_behavior import IRREVERSIBLE_FIELDS
from advisor.model import paths
from advisor.model.vocabulary import LoadBalancerKind, NatMode, NodeAutoscaler, NodeSubnets
from advisor.rules import Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.session import Session
from tests.support import design_corpus
from tests.unit.recommend.sessions import CURRENT_PRESETS, get_context

pytestmark = pytest.mark.slow

BUDGET_RULE = "GOAL-001"
HELD_QUESTIONS = {"control-plane", "tool", "etcd-topology"}
TOOLS = ("kops", "eksctl", "cloudformation", "terraform", "kubeadm")
INCOMPLETE_STANDBY = pytest.mark.xfail(
    reason="A standby that is added to this design lacks snapshots and DNS (AZ-018, AZ-019).",
    raises=AssertionError,
    strict=True,
)


def list_problems(evaluation):
    return {f.rule for f in evaluation.findings.fired if f.severity is not Severity.ADVICE}


def list_capabilities(design):
    network, balancing = design.network, design.load_balancing
    is_private = network.node_subnets == NodeSubnets.PRIVATE
    is_isolated = is_private and network.nat.mode == NatMode.NONE and not network.nat.gateway_id
    capabilities = {
        "load balancer": balancing.kind != LoadBalancerKind.NONE,
        "routing": balancing.kind != LoadBalancerKind.NONE and balancing.ingress != "none",
        # A design that must be isolated is meant to lose its egress.
        "egress": not is_isolated and design.goals.network_access != "isolated",
        "autoscaling": design.autoscaling.engine != NodeAutoscaler.NONE,
        "private nodes": is_private,
        "isolation": is_isolated,
        "internal ingress": balancing.scheme == "internal",
        "private API": not design.control_plane.endpoint.public,
    }
    return {name for name, holds in capabilities.items() if holds}


def accept_and_check(design):
    session = Session(design, get_context().evaluate, rules=get_context().rules)
    before = session.evaluation
    session.accept_recommendations()
    after = session.evaluation

    left = [departure.decision for departure in session.list_departures()]
    if design.origin.exists:  # a running cluster keeps its irreversible answers
        left = [decision for decision in left if decision.path not in IRREVERSIBLE_FIELDS]
    assert {decision.id for decision in left} <= HELD_QUESTIONS
    added = list_problems(after) - list_problems(before)
    if before.scenarios.missed:
        added.discard(BUDGET_RULE)  # the budget never overrides a required scenario
    assert added == set()
    assert list_capabilities(design) <= list_capabilities(session.design)
    return session


@pytest.mark.long
@pytest.mark.parametrize("preset", CURRENT_PRESETS)
def test_a_preset_keeps_its_tool_and_only_placeholder_warnings(preset):
    design = presets.load(preset)
    session = accept_and_check(design)
    assert list_problems(session.evaluation) <= PLACEHOLDER_RULES
    assert session.design.provisioner.tool == design.provisioner.tool
    for advice in session.recommender.iter_advice(session.design):
        is_kops_by_choice = (preset, advice.decision.id) == ("dev", "control-plane")
        assert advice.recommendation.is_current != is_kops_by_choice
        assert advice.recommendation.reason.endswith(".")
        assert len(advice.recommendation.reason) <= 180


@pytest.mark.long
def test_a_budget_out_of_reach_leads_to_the_closest_design():
    def accept(budget):
        design = paths.replace(presets.load("eks-standard"), {"goals.monthly_budget_usd": budget})
        return accept_and_check(design).evaluation

    closest = accept(900)
    assert 900 < closest.bill.total <= accept(1900).bill.total <= 1900
    assert not closest.scenarios.missed


@pytest.mark.parametrize("needs_access", [True, False])
def test_eks_is_recommended_but_not_applied_unless_the_control_plane_is_needed(needs_access):
    changes = {"goals.needs_control_plane_access": needs_access}
    session = accept_and_check(paths.replace(presets.load("ha-kops"), changes))
    assert not session.design.control_plane.managed
    departures = [departure.decision.id for departure in session.list_departures()]
    assert ("control-plane" in departures) != needs_access


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        count = 200 if metafunc.config.getoption("exhaustive") else 6
        metafunc.parametrize("seed", [pytest.param(0, marks=INCOMPLETE_STANDBY), *range(1, count)])


@pytest.mark.long
def test_random_designs(seed):
    (design,) = design_corpus.designs(TOOLS[seed % len(TOOLS)], 1, seed)
    accept_and_check(design)
