"""What a verdict on a failure takes from the healthy cluster, one condition at a time."""

from types import SimpleNamespace

import pytest

from advisor.model import paths
from advisor.scenarios.baseline import limit_to_healthy_capacity, list_assumptions
from advisor.scenarios.failure import GroupLoss
from advisor.scenarios.outcomes import CAPACITY, Impact, Outcome, ServiceHealth
from tests.support.tables import named_cases
from tests.unit.plan.nodes.test_installed_software_cases import SCALER, kops
from tests.unit.plan.placement.test_prerequisite_cases import PREPARED, describe_pods, load

HEALTHY = ServiceHealth(CAPACITY, Impact(Outcome.UNAFFECTED, "enough nodes"))
SHORT = ServiceHealth(CAPACITY, Impact(Outcome.DEGRADED, "too few nodes"))
DOWN = ServiceHealth(CAPACITY, Impact(Outcome.DOWN, "no nodes"))
NO_AUTOSCALER = {"autoscaling.engine": "none"}


def open_maximum(file):
    return file[0], file[1].replace("maxSize: 9", "maxSize: ${MAX}")


@pytest.fixture
def build_cluster(tmp_path):
    def build(file, pods, changes=None):
        loaded = load(tmp_path, file, pods)
        design = paths.replace(loaded.design, changes or {})
        return loaded.context.evaluate(design).scenarios.cluster

    return build


@pytest.mark.slow(except_first=True)
@named_cases(
    "file, replicas, changes, outcome, cause",
    {
        "fits": (kops(), 2, {}, "unaffected", "enough nodes"),
        "fits after growing": (kops(SCALER), 9, {}, "unaffected", "enough nodes"),
        "an autoscaler may add nodes": (kops(), 6, {}, "unknown", "node autoscaler"),
        "no autoscaler would help": (kops(), 30, {}, "degraded", "does not fit"),
        "no autoscaler is wanted": (kops(), 6, NO_AUTOSCALER, "degraded", "does not fit"),
        "the maximum is too small": (kops(SCALER), 30, {}, "degraded", "does not fit"),
        "the group cannot grow": (kops(), 3, {"nodes.pools[work].max": 2}, "degraded", "not fit"),
        "the maximum is unknown": (open_maximum(kops(SCALER)), 300, {}, "unknown", "the size of"),
        "the maximum does not matter": (
            open_maximum(kops()),
            300,
            NO_AUTOSCALER,
            "degraded",
            "does not fit",
        ),
    },
)
def test_capacity_of_the_healthy_cluster(build_cluster, file, replicas, changes, outcome, cause):
    cluster = build_cluster(file, describe_pods(replicas), changes)
    impact = limit_to_healthy_capacity(cluster, HEALTHY).impact
    assert impact.outcome == outcome
    assert cause in impact.cause


def test_worse_outcome_of_the_failure_stays(build_cluster):
    assert limit_to_healthy_capacity(build_cluster(kops(), describe_pods(30)), DOWN) is DOWN


def test_share_is_given_only_if_the_requests_do_not_fit(build_cluster):
    cluster = build_cluster(kops(SCALER), describe_pods(10))
    assert limit_to_healthy_capacity(cluster, HEALTHY).impact.served == 0.9
    cluster = build_cluster(kops(SCALER), describe_pods(9))
    cluster.workers.lacks_nodes_at_normal_load = True
    impact = limit_to_healthy_capacity(cluster, HEALTHY).impact
    assert (impact.outcome, impact.served) == ("degraded", None)


GROWS, STAYS = "an autoscaler adds nodes", "the node groups stay at their desired size"
SMALL, PEAK, LARGE = describe_pods(2, cpu="100m"), describe_pods(2, 6), describe_pods(6)


@pytest.mark.slow(except_first=True)
@named_cases(
    "file, pods, situation, expected",
    {
        "enough capacity": (kops(), PEAK, {}, None),
        "too little capacity": (kops(), PEAK, {"capacity": SHORT}, STAYS),
        "pods wait": (kops(), PEAK, {"waiting": 1}, STAYS),
        "no pod waits": (kops(), PEAK, {"waiting": 0}, None),
        "no launches": (kops(), PEAK, {"capacity": SHORT, "can_launch": False}, None),
        "an installed autoscaler": (kops(SCALER), PEAK, {"capacity": SHORT}, None),
        "the Region fails": (kops(), PEAK, {"capacity": SHORT, "names": {"region"}}, None),
        "growth for the peak": (PREPARED, PEAK, {}, GROWS),
        "no growth is needed": (PREPARED, SMALL, {"capacity": SHORT}, None),
        "no growth is possible": (PREPARED, PEAK, {"can_launch": False}, None),
        "the group has grown before": (PREPARED, LARGE, {"can_launch": False}, GROWS),
    },
)
def test_assumption_about_the_autoscaler(build_cluster, file, pods, situation, expected):
    cluster = build_cluster(file, pods)
    failure = SimpleNamespace(names=situation.get("names", ()), zones=())
    losses = [
        GroupLoss(group, group.nodes, 0, False, situation.get("can_launch", True))
        for group in cluster.workers.groups
    ]
    rescheduling = None
    if "waiting" in situation:
        rescheduling = SimpleNamespace(list_left_waiting=lambda: situation["waiting"])
    capacity = situation.get("capacity", HEALTHY)
    found = list_assumptions(cluster, failure, losses, capacity, rescheduling)
    assert [each.partition(",")[0] for each in found] == ([expected] if expected else [])
