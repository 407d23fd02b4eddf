"""What the needs decide, on both sides of each limit."""

import pytest

from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import Environment, NetworkAccess, ScenarioId, Tool
from advisor.plan.placement.simulation import simulate_design
from advisor.recommend import choose_design
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.budget import fit_budget
from advisor.recommend.needs import DesignRequirements, convert_to_given
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose

DEVELOPMENT = {
    "environment": Environment.DEVELOPMENT,
    "survive_zone": False,
    "availability_percent": 99,
}
ENGINE = "autoscaling.engine"


def derive(**needs):
    context = get_context()
    totals = {"pods": 100, "vcpus": 20, "memory_gib": 40, "region": "us-east-1"}
    given = convert_to_given(DesignRequirements(**totals | needs), context.catalog)
    return fit_budget(given, DerivationContext(context.evaluate, context.catalog, context.rules))


def list_needs_of(vcpus=7, **fields):
    shape = PodShape(name="app", replicas=3, cpu_millicores=vcpus * 1000, memory_mib=8192, **fields)
    return {"pods": 3, "vcpus": 3 * vcpus, "memory_gib": 24, "shapes": (shape,)}


CASES = {
    "below 40 vCPUs": ({"vcpus": 39.9}, {ENGINE: "cluster-autoscaler"}),
    "from 40 vCPUs": ({"vcpus": 40}, {ENGINE: "karpenter", "network.nat.mode": "per-zone"}),
    "steady demand": ({"vcpus": 40, "peak_factor": 1}, {ENGINE: "cluster-autoscaler"}),
    "part-time demand": (
        DEVELOPMENT | {"peak_factor": 1, "hours_per_week": 40},
        {ENGINE: "karpenter"},
    ),
    "small part-time demand": (
        DEVELOPMENT | {"vcpus": 12, "hours_per_week": 55},
        {ENGINE: "karpenter"},
    ),
    "the peak adds 39 vCPUs": ({"vcpus": 10, "peak_factor": 4.9}, {ENGINE: "cluster-autoscaler"}),
    "the peak adds 40 vCPUs": ({"vcpus": 10, "peak_factor": 5}, {ENGINE: "karpenter"}),
    "brokers of a fixed size": (
        list_needs_of(14, kind="StatefulSet"), {ENGINE: "cluster-autoscaler"},
    ),
    "brokers with an HPA": (
        list_needs_of(14, kind="StatefulSet", peak_replicas=4), {ENGINE: "karpenter"},
    ),
    "fixed GPU pods": (list_needs_of(vcpus=2, gpus=1), {ENGINE: "cluster-autoscaler"}),
    "scaled GPU pods": (list_needs_of(vcpus=2, gpus=1, peak_replicas=4), {ENGINE: "karpenter"}),
    "traffic all week": (DEVELOPMENT, {"workload.egress_gb_month": 300}),
    "traffic in half of the week": (
        DEVELOPMENT | {"hours_per_week": 84}, {"workload.egress_gb_month": 150},
    ),
    "AWS operates the nodes": (
        {"aws_operates_nodes": True},
        {ENGINE: "auto-mode", "load_balancing.ingress": "alb"},
    ),
    "kops": (
        {"tool": Tool.KOPS},
        {ENGINE: "cluster-autoscaler", "control_plane.count": 3, "network.cni": "cilium-eni",
         "network.endpoints": ["s3"], "control_plane.instance_type": "m6a.large"},
    ),
    "development on EKS": (
        DEVELOPMENT,
        {"placement.zones": ["us-east-1a", "us-east-1b"], "network.nat.mode": "single"},
    ),
    "development on kops": (
        DEVELOPMENT | {"tool": Tool.KOPS},
        {"placement.zones": ["us-east-1a"], "control_plane.count": 1, "load_balancing.kind": "nlb"},
    ),
    "access to etcd": ({"control_plane_access": True}, {"provisioner.tool": "kops"}),
    "isolated": ({"network": NetworkAccess.ISOLATED}, {"network.nat.mode": "none"}),
    "99.95%": ({"availability_percent": 99.95}, {"regions.mode": "backup-copy"}),
    "99.99%": ({"availability_percent": 99.99}, {"regions.mode": "warm-standby"}),
    "Region outage": (
        {"required_scenarios": (ScenarioId.REGION,)},
        {"regions.mode": "warm-standby"},
    ),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_the_needs_decide(case):
    needs, expected = CASES[case]
    design = derive(**needs).design
    assert {path: paths.get_plain(design, path) for path in expected} == expected


@pytest.mark.parametrize(("vcpus", "has_fallback"), [(20, False), (3_000, True)])
def test_only_a_large_on_demand_node_group_has_fallback_types(vcpus, has_fallback):
    design = derive(pods=vcpus * 2, vcpus=vcpus, memory_gib=vcpus * 2, peak_factor=1).design
    assert (len(design.nodes.pools[-1].instance_types) > 1) == has_fallback


@pytest.mark.parametrize(("pods", "vcpus", "memory_gib"), [(400, 80, 160), (80, 40, 320)])
def test_add_ons_leave_every_pod_a_place_after_an_az_outage(pods, vcpus, memory_gib):
    design = derive(pods=pods, vcpus=vcpus, memory_gib=memory_gib).design
    assert simulate_design(design, get_context().catalog, peak=False, lose_zone=True).fits


@pytest.mark.long
def test_a_budget_takes_only_the_concessions_that_it_needs_in_order():
    needs = {"pods": 400, "vcpus": 80, "memory_gib": 160}
    ideal = derive(**needs).evaluation.bill.total
    assert derive(**needs, budget_usd=int(ideal) + 1).concessions == ()
    node_groups = derive(**needs, budget_usd=int(ideal) - 1)
    assert node_groups.concessions == ("replaces Karpenter with node groups",)
    waiting = derive(**needs, budget_usd=int(node_groups.total) - 1)
    assert waiting.design.origin.conceded == ("no-spare-nodes",), "that is enough for Karpenter"
    with_spot = derive(**needs, budget_usd=int(waiting.total) * 9 // 10)
    assert with_spot.concessions[-2:] == (waiting.concessions[-1], "uses Spot Instances")
    closest = derive(**needs, budget_usd=1)
    assert closest.exceeds_budget
    assert not closest.evaluation.scenarios.missed


@pytest.mark.slow
@pytest.mark.parametrize("pods", [15, 60, 100, 600])
def test_compare_agrees_with_the_recommendation(pods):
    proposals = propose({"pods": pods, "spot": False}).proposals
    verdict = choose_design([proposal.evaluation for proposal in proposals.fitting])
    assert proposals.fitting[verdict.winner] is proposals.recommended


@pytest.mark.long
@pytest.mark.parametrize("tool", [None, "kops"])
def test_no_listed_saving_is_safe_or_breaks_a_goal(tool):
    result = propose({"pods": 60, "spot": False, "tool": tool})
    now = result.proposals.recommended.evaluation
    rows = get_context().judgement.search_savings(now).find().rows
    assert rows
    for row in rows:
        assert not row.is_safe
        assert not row.evaluation.scenarios.missed
        assert not any(pool.spot_percent for pool in row.evaluation.design.nodes.pools)


@pytest.mark.parametrize(
    ("needs", "names"),
    [
        ({"aws_operates_nodes": True, "tool": "kops"}, "--aws-operates-nodes.*--tool kops"),
        ({"steady_demand": True, "peak_factor": 2}, "--steady-demand.*--peak-factor 2"),
        ({"steady_demand": True, "hours_per_week": 40}, "--steady-demand.*--hours-per-week 40"),
    ],
)
def test_needs_that_exclude_each_other_are_both_named(needs, names):
    with pytest.raises(AdvisorError, match=names):
        propose(needs)
