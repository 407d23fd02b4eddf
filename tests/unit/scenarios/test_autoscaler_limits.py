"""An AZ outage is judged with the settings of Cluster Autoscaler that the cluster has."""

import pytest

from advisor.availability.parameters import Parameters
from advisor.catalog import bundled
from advisor.model import paths
from advisor.scenarios import Outcome
from advisor.scenarios.assessment import assess_failure
from advisor.scenarios.autoscaler_limits import measure_new_node_seconds
from advisor.scenarios.cluster import RunningCluster
from tests.unit.scenarios.designs import A, B, change, sized

SETTINGS = "autoscaling.cluster_autoscaler"
NEEDS_GROWTH = {
    "workload.cpu_requests_vcpus": 4,
    "workload.memory_requests_gib": 8,
    "workload.peak_factor": 8,
    "workload.applications": [],
    "workload.stateful_gib": 0,
    "goals.capacity_after_zone_loss": "normal",
    "nodes.pools[0].instance_types": ["m6i.xlarge"],
    "nodes.pools[0].architecture": "amd64",
}
IMPORTED = {"origin.tool": "eksctl"}


def start(preset, changes=(), nodes=10):
    two_zones = NEEDS_GROWTH | sized(nodes, 60) | {"nodes.pools[0].zones": [A, B]}
    design = paths.replace(change(preset, two_zones), dict(changes))
    return RunningCluster(design, bundled(), Parameters.bundled().base)


def lose_zone(preset, changes=(), nodes=10):
    return assess_failure(start(preset, changes, nodes), [f"zone:{A}"])


@pytest.mark.parametrize(
    ("preset", "changes", "minutes"),
    [
        ("eks-standard", {}, 10),
        ("ha-kops", {}, 10),
        ("eks-standard", IMPORTED, 15),
        ("eks-standard", IMPORTED | {f"{SETTINGS}.provision_minutes": 4}, 4),
    ],
)
def test_new_nodes_wait_for_a_launch_into_the_failed_az(preset, changes, minutes):
    cluster = start(preset, changes)
    usual = measure_new_node_seconds(cluster, ())
    assert usual == 590
    assert measure_new_node_seconds(cluster, [A]) == usual + minutes * 60
    assert measure_new_node_seconds(cluster, ["eu-central-1c"]) == usual


def test_karpenter_has_no_such_wait():
    cluster = start("eks-standard", {"autoscaling.engine": "karpenter"})
    assert measure_new_node_seconds(cluster, [A]) == measure_new_node_seconds(cluster, ())


def test_our_chart_keeps_working_with_one_of_two_azs():
    assessment = lose_zone("eks-standard")
    assert (assessment.capacity.outcome, assessment.assumptions) == (Outcome.UNAFFECTED, ())


@pytest.mark.parametrize(
    ("preset", "changes", "cause"),
    [
        ("ha-kops", {}, "6 of 13 nodes are unready and its limit is 45%"),
        ("ha-kops", {"origin.tool": "kops"}, "its limit is 45%"),
        ("eks-standard", {f"{SETTINGS}.max_unready_percent": 49}, "5 of 10 nodes"),
        ("eks-standard", IMPORTED | {f"{SETTINGS}.max_unready_percent": 45}, "5 of 10 nodes"),
    ],
)
def test_above_its_limit_the_autoscaler_stops_but_the_goal_needs_no_more_nodes(
    preset, changes, cause
):
    assessment = lose_zone(preset, changes)
    assert assessment.capacity.outcome is Outcome.DEGRADED
    assert cause in assessment.capacity.cause
    assert assessment.for_goal.capacity.outcome is Outcome.UNAFFECTED


@pytest.mark.parametrize(("percent", "nodes"), [(50, 10), (45, 6)])
def test_it_works_at_the_limit_and_with_three_unready_nodes(percent, nodes):
    assessment = lose_zone("eks-standard", {f"{SETTINGS}.max_unready_percent": percent}, nodes)
    assert assessment.capacity.outcome is Outcome.UNAFFECTED


def test_an_unknown_limit_is_named_and_decides_nothing():
    assessment = lose_zone("eks-standard", IMPORTED)
    assert assessment.capacity.outcome is Outcome.UNAFFECTED
    assert [each for each in assessment.assumptions if "45%" in each and "does not show" in each]


def test_kops_names_its_limit_and_the_spot_groups_that_it_cannot_balance():
    mixed = {
        "nodes.pools[0].instance_types": ["m6i.xlarge", "m6a.xlarge"],
        "nodes.pools[0].spot_percent": 100,
    }
    (limit,) = lose_zone("ha-kops", nodes=4).assumptions
    assert "45% unready nodes on kops" in limit
    assert 'mixed instance types of "workers"' in lose_zone("ha-kops", mixed, 4).assumptions[-1]
    labeled = mixed | {f"{SETTINGS}.groups_without_labels": []}
    assert lose_zone("eks-standard", labeled, 4).assumptions == ()
    assert "mixed" in lose_zone("eks-standard", mixed, 4).assumptions[-1]
    assert "mixed" in lose_zone("ha-kops", labeled, 4).assumptions[-1]
    on_demand = mixed | {"nodes.pools[0].spot_percent": 0}
    assert lose_zone("ha-kops", on_demand, 4).assumptions == (limit,)
    assert "mixed" not in str(lose_zone("eks-standard", mixed | IMPORTED, 4).assumptions)


def test_groups_that_are_not_balanced_are_named():
    (assumption,) = lose_zone("eks-standard", {f"{SETTINGS}.balance_similar": False}).assumptions
    assert "set not to balance" in assumption
