"""Accepting every recommendation ends, adds no problem and takes nothing away."""

import pytest

from advisor import presets
from advisor.changes.update_behavior import FOUNDATION_FIELDS
from advisor.model import paths
from advisor.model.queries.ingress_traffic import has_only_layer_4_traffic
from advisor.model.queries.node_zones import count_zones
from advisor.model.queries.protections import wants_waf
from advisor.model.vocabulary import LoadBalancerKind, NatMode, NodeAutoscaler, NodeSubnets
from advisor.report.wording.recommendations import describe_departure
from advisor.rules import Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.session import Session
from tests.support import design_corpus
from tests.unit.recommend.sessions import CURRENT_PRESETS, get_context

pytestmark = pytest.mark.slow

BUDGET_RULE = "GOAL-001"
HELD_QUESTIONS = {"control-plane", "tool", "etcd-topology"}
TOOLS = ("kops", "eksctl", "cloudformation", "terraform", "kubeadm")
SEEDS_BY_KNOWN_FAULT = {
    "A later answer makes a better earlier one possible, which takes a second run.": (
        0, 12, 22, 25, 40, 65, 92, 110, 151, 152,
    ),
    "The user's own node groups do not suit more AZs or the new autoscaler (NODE-001).": (
        26, 164, 167,
    ),
    "The new node counts leave too little spare capacity (NODE-011, AZ-006, WL-020).": (
        62, 82, 119,
    ),
    "A standby without internet egress gets no automatic failover (AZ-019).": (158, 196),
}  # fmt: skip
"""A new design field changes the random designs. ``--exhaustive`` then shows the new seeds."""


def list_problems(evaluation):
    return {f.rule for f in evaluation.findings.fired if f.severity is not Severity.ADVICE}


def list_unavoidable_problems(before, after):
    """Return the rules that a recommendation may newly cause, because a need leaves no choice."""
    rules = set()
    if before.scenarios.missed:
        rules.add(BUDGET_RULE)  # the budget never overrides a required scenario
    if count_zones(before.design) == 1:
        rules.add("WL-001")  # only the team can spread its applications over the new AZs
    if wants_waf(after.design):
        rules.add("LB-027")  # WAF needs an ALB, also on an overlay network
    return rules


def list_capabilities(design):
    network, balancing = design.network, design.load_balancing
    is_private = network.node_subnets == NodeSubnets.PRIVATE
    is_isolated = is_private and network.nat.mode == NatMode.NONE and not network.nat.gateway_id
    has_controller = balancing.kind != LoadBalancerKind.NONE and balancing.ingress != "none"
    capabilities = {
        "load balancer": balancing.kind != LoadBalancerKind.NONE,
        "HTTP routing": has_controller and not has_only_layer_4_traffic(design),
        # A design that must be isolated is meant to lose its egress.
        "egress": not is_isolated and design.goals.network_access != "isolated",
        "autoscaling": design.autoscaling.engine != NodeAutoscaler.NONE,
        "private nodes": is_private,
        "isolation": is_isolated,
        "internal ingress": balancing.scheme == "internal",
        "private API": not design.control_plane.endpoint.public,
    }
    return {name for name, holds in capabilities.items() if holds}


def open_session(design):
    return Session(design, get_context().evaluate, rules=get_context().rules)


def accept(design):
    session = open_session(design)
    session.accept_recommendations()
    return session


def accept_and_check(design):
    session = accept(design)
    before, after = session.evaluate(design), session.evaluation

    left = [departure.decision for departure in session.list_departures()]
    if design.origin.exists:  # a running cluster keeps its irreversible answers
        left = [decision for decision in left if decision.path not in FOUNDATION_FIELDS]
    assert {decision.id for decision in left} <= HELD_QUESTIONS
    added = list_problems(after) - list_problems(before)
    assert added - list_unavoidable_problems(before, after) == set()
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
    def accept_within(budget):
        design = paths.replace(presets.load("eks-standard"), {"goals.monthly_budget_usd": budget})
        return accept_and_check(design).evaluation

    closest = accept_within(900)
    assert 900 < closest.bill.total <= accept_within(1900).bill.total <= 1900
    assert not closest.scenarios.missed


@pytest.mark.parametrize("needs_access", [True, False])
def test_eks_is_recommended_but_not_applied_unless_the_control_plane_is_needed(needs_access):
    changes = {"goals.needs_control_plane_access": needs_access}
    session = accept_and_check(paths.replace(presets.load("ha-kops"), changes))
    assert not session.design.control_plane.managed
    departures = [departure.decision.id for departure in session.list_departures()]
    assert ("control-plane" in departures) != needs_access


def add_own_group(preset, changes):
    design = presets.load(preset)
    pools = [pool.model_dump(mode="json") for pool in design.nodes.pools]
    return paths.replace(design, {"nodes.pools": [*pools, pools[-1] | {"name": "own"}], **changes})


def test_three_control_plane_nodes_get_a_load_balancer_beside_own_node_groups():
    changes = {"goals.environment": "production", "goals.survive_zone_loss": True}
    design = add_own_group("2016-single-master", changes)
    accepted = open_session(design).find_best_design()
    control_plane = accepted.design.control_plane
    assert (control_plane.count, control_plane.api_load_balancer) == (3, "nlb")
    (listed,) = (each for each in accepted.applied if each.decision.title == "API load balancer")
    assert "This avoids CP-022: Multi-node control plane has no" in describe_departure(listed)
    assert listed.change_usd > 0


def test_own_node_pools_stay_if_node_groups_would_have_more_warnings():
    design = add_own_group("spot-saver", {})
    assert accept(design).design.autoscaling.engine is NodeAutoscaler.KARPENTER


def mark_known_fault(seed):
    for reason, seeds in SEEDS_BY_KNOWN_FAULT.items():
        if seed in seeds:
            mark = pytest.mark.xfail(reason=reason, raises=AssertionError, strict=True)
            return pytest.param(seed, marks=mark)
    return seed


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        count = 200 if metafunc.config.getoption("exhaustive") else 7
        metafunc.parametrize("seed", [mark_known_fault(seed) for seed in range(count)])


@pytest.mark.long
def test_random_designs(seed):
    (design,) = design_corpus.designs(TOOLS[seed % len(TOOLS)], 1, seed)
    accept_and_check(design)
