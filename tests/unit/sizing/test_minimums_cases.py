"""How far the autoscaler may shrink a node group below the stated load."""

from advisor.model.derived_fields import HELD_MINIMUMS
from advisor.sizing.counts import resize_node_groups
from advisor.sizing.minimums import choose_minimum_sizes
from tests.support.tables import named_cases, sizes, workers
from tests.unit.recommend.records import (
    CATALOG,
    DEVELOPMENT,
    KARPENTER,
    SPOT,
    TAINTS,
    TWO_ZONES,
    eks,
    group,
    groups,
    mark,
)

WAIT = {"goals.capacity_after_zone_loss": "wait"}
NINE = {"min": 9, "desired": 9, "max": 18}
WITH_SPOT = groups(group("workers", **NINE), group("spot", spot_percent=100, **NINE))


@named_cases(
    "changes, expected",
    {
        "spare nodes": ({"goals.capacity_after_zone_loss": "normal"}, {}),
        "nodes for a launch outage": (WAIT | {"goals.required_scenarios": ["no-launches"]}, {}),
        "a node in each AZ": (WAIT, {"workers": 3}),
        "three nodes in two AZs": (WAIT | TWO_ZONES, {"workers": 3}),
        "no more than the load needs": (WAIT | TWO_ZONES | sizes(2, 2, 4), {"workers": 2}),
        "development": (DEVELOPMENT, {"workers": 2}),
        "Spot beside the add-ons' nodes": (DEVELOPMENT | WITH_SPOT, {"workers": 2, "spot": 0}),
        "Spot with Cluster API": (
            DEVELOPMENT | WITH_SPOT | {"provisioner.tool": "capa"},
            {"workers": 3, "spot": 3},
        ),
        "Spot that runs the add-ons": (DEVELOPMENT | SPOT, {"workers": 2}),
        "Spot in production": (WAIT | WITH_SPOT, {"workers": 3, "spot": 3}),
        "a fixed size": (DEVELOPMENT | sizes(9, 9, 9), {}),
        "a tainted group": (DEVELOPMENT | workers(taints=TAINTS), {}),
        "part of the week": (DEVELOPMENT | {"workload.hours_per_week": 60}, {}),
        "a NodePool": (DEVELOPMENT | KARPENTER, {}),
        "no autoscaler": (DEVELOPMENT | {"autoscaling.engine": "none"}, {}),
        "an unknown type": (DEVELOPMENT | workers(instance_types=["z9.large"]), {}),
    },
)
def test_minimum_sizes(changes, expected):
    assert choose_minimum_sizes(eks(sizes(9, 9, 18), changes), CATALOG) == expected


def test_the_addons_can_need_more_than_two_nodes():
    design = eks(sizes(40, 40, 80), DEVELOPMENT, workers(max_pods=7))
    assert choose_minimum_sizes(design, CATALOG) == {"workers": 20}, "DaemonSets leave one pod slot"


@named_cases(
    "design, shrinks",
    {
        "a new design": (mark(eks(DEVELOPMENT)), True),
        "a stored one": (mark(eks(DEVELOPMENT), held=[HELD_MINIMUMS]), False),
        "a preset": (eks(DEVELOPMENT), False),
    },
)
def test_only_a_new_design_gets_the_lower_minimum(design, shrinks):
    (pool,) = resize_node_groups(design, CATALOG).nodes.pools
    assert (pool.min < pool.desired) is shrinks
