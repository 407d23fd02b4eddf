"""Which instance types a fleet takes, and which of its nodes are Spot."""

import pytest

from advisor.sizing.fleets import TypeRule, plan_fleets
from advisor.sizing.group_layout import NodeTypes
from tests.support.tables import A, named_cases, workers
from tests.unit.sizing.small_clusters import (
    AUTO_MODE,
    CATALOG,
    DEVELOPMENT,
    KARPENTER,
    PART_TIME,
    STAGING,
    SYSTEM,
    XL,
    XL2,
    XL4,
    az_goal,
    cluster,
    get_kind,
    manifests,
    offer,
    shape,
    totals,
)

NO_SPOT = {"goals.allow_spot": False}
DATA = {"team": "data"}
ON_DEMAND_ONLY = {"eks.amazonaws.com/capacityType": "ON_DEMAND"}


def hold(name="m6i.xlarge", **fields):
    names = ("workers", "general-purpose", "data")
    return NodeTypes(tuple((each, name) for each in names), **fields)


def plan(changes, keep=(), catalog=CATALOG, **rule):
    return plan_fleets(cluster(changes), catalog, keep=keep, orders=0, rule=TypeRule(**rule))


def nodes(count, **fields):
    """Return pods that take an m6i.xlarge each."""
    return shape(count, 3_000, **fields)


def list_spot_sizes(fleets):
    return [{pool.name: pool.desired for pool in pools} for pools in fleets.with_spot]


def get_type(fleets):
    return fleets.design.nodes.pools[-1].instance_types[0]


def split(on_demand, spot):
    return {"workers": on_demand, "spot": spot}


@named_cases(
    "changes, expected",
    {
        "50% and 70% in production": (manifests(nodes(10)), [split(5, 5), split(3, 7)]),
        "rounded towards On-Demand": (manifests(nodes(7)), [split(4, 3), split(3, 4)]),
        "equal variants once": (manifests(nodes(4)), [split(2, 2)]),
        "Spot is not allowed": (manifests(nodes(10)) | NO_SPOT, []),
        "one node for the add-ons elsewhere": (manifests(nodes(10)) | STAGING, [split(1, 9)]),
        "two with an AZ goal": (manifests(nodes(10)) | STAGING | az_goal("wait"), [split(2, 8)]),
        "one in each AZ with spare nodes": (
            manifests(nodes(6)) | STAGING | az_goal("normal"),
            [split(3, 6)],
        ),
        "whole rounds of AZs": (manifests(nodes(6)) | az_goal("peak"), [split(6, 3), split(3, 6)]),
        "the system group has the add-ons": (
            manifests(nodes(10)) | PART_TIME | az_goal("wait"),
            [{"system": 3} | each for each in (split(5, 5), split(3, 7), {"workers": 10})],
        ),
        "stateful pods could land on Spot": (
            manifests(nodes(9), nodes(1, name="db", kind="StatefulSet")) | STAGING,
            [],
        ),
        "a second group needs no node for the add-ons": (
            manifests(nodes(4), nodes(2, name="etl", select=DATA)) | STAGING,
            [split(1, 3) | {"data": 2}],
        ),
        "a second group has its own Spot group": (
            manifests(nodes(4), nodes(4, name="etl", select=DATA)),
            [split(2, 2) | {"data": 2, "data-spot": 2}],
        ),
    },
)
def test_nodes_of_the_spot_variants(changes, expected):
    assert list_spot_sizes(plan(changes, held=hold())) == expected


def test_stateful_pods_that_select_on_demand_leave_the_other_nodes_to_spot():
    stateful = nodes(4, name="db", kind="StatefulSet", select=ON_DEMAND_ONLY)
    (sizes,) = list_spot_sizes(plan(manifests(nodes(6), stateful) | STAGING, held=hold()))
    assert sizes["spot"] == 6


def test_only_the_spot_groups_have_substitutes_and_lose_the_commitment():
    changes = manifests(nodes(4), nodes(4, name="etl", select=DATA))
    (pools,) = plan(changes | workers(purchase="savings-plan-1y"), held=hold()).with_spot
    found = [(p.spot_percent, len(p.instance_types), p.purchase, p.labels) for p in pools]
    assert found == [
        (0, 1, "savings-plan-1y", SYSTEM["labels"]),
        (100, 4, "on-demand", {}),
        (0, 1, "savings-plan-1y", DATA),
        (100, 4, "on-demand", DATA),
    ]


def test_pods_that_need_one_az_stay_on_demand():
    zonal = nodes(2, name="zonal", select={"topology.kubernetes.io/zone": A})
    (pools,) = plan(manifests(nodes(4), zonal) | STAGING, held=hold()).with_spot
    assert {p.name: p.spot_percent for p in pools} == {"workers": 0, "spot": 100, A: 0}


@named_cases(
    "changes, bases",
    {
        "production": (totals(10, 3_000) | AUTO_MODE, [5, 3]),
        "no whole rounds of AZs": (totals(6, 3_000) | AUTO_MODE | az_goal("peak"), [5, 3]),
        "one for the add-ons": (totals(10, 3_000) | AUTO_MODE | STAGING | az_goal("wait"), [1]),
        "pods that select On-Demand": (
            manifests(
                nodes(6), nodes(4, name="db", select={"karpenter.sh/capacity-type": "on-demand"})
            )
            | AUTO_MODE
            | STAGING,
            [4],
        ),
        "none beside a system group": (totals(10, 3_000) | KARPENTER | STAGING, [0]),
    },
)
def test_a_node_pool_keeps_an_on_demand_base(changes, bases):
    found = plan(changes, held=hold()).with_spot
    assert [(p[-1].spot_percent, p[-1].on_demand_base) for p in found] == [(100, n) for n in bases]
    assert not any(pool.spot_percent for pools in found for pool in pools[:-1])


@named_cases(
    "changes, has_fallbacks",
    {
        "49 nodes": (totals(49), False),
        "50 nodes": (totals(50), True),
        "an EC2 Instance Savings Plan": (totals(50) | workers(purchase="savings-plan-1y"), False),
        "Reserved Instances": (totals(50) | workers(purchase="committed-3y"), False),
        "a small NodePool": (totals(4) | AUTO_MODE, True),
    },
)
def test_fallback_types_with_one_pod_on_a_node(changes, has_fallbacks):
    (pool,) = plan(changes, held=hold("m6i.large")).design.nodes.pools
    assert pool.desired == changes["workload.pods"]
    assert (len(pool.instance_types) > 1) is has_fallbacks


@named_cases(
    "pod, types",
    {
        "pods that select Spot": (nodes(2, select={"eks.amazonaws.com/capacityType": "SPOT"}), 4),
        "50 nodes in one AZ": (nodes(50, select={"topology.kubernetes.io/zone": A}), 1),
    },
)
def test_instance_types_of_a_dedicated_group(pod, types):
    held = NodeTypes((("workers", "m6i.large"), ("spot", "m6i.xlarge"), (A, "m6i.xlarge")))
    pool = plan(manifests(pod), held=held).design.nodes.pools[-1]
    assert (pool.desired, len(pool.instance_types)) == (pod.replicas, types)


@named_cases(
    "changes, rule, is_held",
    {
        "a type that runs the pods": (totals(6), {}, True),
        "also for a budget": (totals(6), {"cheapest": True}, True),
        "a pod does not fit": (totals(6, 5_000), {}, False),
        "larger nodes are needed": (totals(6), {"least_vcpus": 8}, False),
    },
)
def test_a_held_type_stays(changes, rule, is_held):
    name = get_type(plan(changes, held=hold(), **rule))
    assert name == "m6i.xlarge" if is_held else get_kind(name).vcpus >= 8


@named_cases(
    "changes, held, keep, expected",
    {
        "held with prefixes": ({}, True, (), True),
        "held without": ({}, False, (), False),
        "the user turned them off": ({}, True, ["network.prefix_delegation"], False),
        "Auto Mode has no such setting": (AUTO_MODE, True, (), False),
    },
)
def test_prefix_delegation_of_held_types(changes, held, keep, expected):
    fleets = plan(totals(6) | changes, keep, held=hold(adds_prefixes=held))
    assert fleets.design.network.prefix_delegation is expected


@named_cases(
    "rule, name",
    {
        "the ladder": ({}, XL2),
        "a budget": ({"cheapest": True}, XL),
        "a budget with larger nodes": ({"cheapest": True, "least_vcpus": 8}, XL2),
    },
)
def test_a_budget_takes_a_saving_that_the_ladder_ignores(rule, name):
    # 13 pods cost $13 on the smaller type, and $13.16 on the larger, which is cheaper when full.
    fleets = plan(totals(13, 3_000), catalog=offer({XL: 1, XL2: 1.88}), **rule)
    assert get_type(fleets) == name


@named_cases(
    "changes, name",
    {"production keeps On-Demand prices": ({}, XL4), "few large Spot nodes": (STAGING, XL)},
)
def test_spot_prices_decide_only_where_most_nodes_are_spot(changes, name):
    fleets = plan(totals(10, 3_000) | changes, catalog=offer({XL: 1, XL4: 2}), for_spot=True)
    assert get_type(fleets) == name


@named_cases("cpu, name", {"the pod fits beside it": (3_690, XL), "it does not": (3_700, XL2)})
def test_a_log_agent_changes_the_type_only_for_a_pod_that_no_longer_fits(cpu, name):
    # The standard DaemonSets leave 3,740 millicores, and Fluent Bit takes 50 of them.
    changes = totals(3, cpu) | {"workload.daemonsets": 0}
    assert get_type(plan(changes, catalog=offer({XL: 1, XL2: 3}))) == name


@named_cases(
    "changes, usd, rule, expected",
    {
        "six smaller nodes cost 49% more": (az_goal("peak"), 1.49, {}, [split(3, 3)]),
        "they cost 50% more": (az_goal("peak"), 1.5, {}, []),
        "for a budget": (az_goal("peak"), 1.49, {"cheapest": True}, [split(3, 3)]),
        "the ladder has weighed Spot": (az_goal("peak") | STAGING, 1, {"for_spot": True}, []),
        "staging at On-Demand prices": (az_goal("peak") | STAGING, 1, {}, [split(3, 3)]),
    },
)
def test_three_nodes_for_6_dollars_leave_none_to_spot(changes, usd, rule, expected):
    catalog = offer({XL: usd, XL2: 2})
    fleets = plan(manifests(nodes(4)) | changes, catalog=catalog, held=hold(XL2), **rule)
    assert fleets.design.nodes.pools[0].desired == 3
    assert list_spot_sizes(fleets) == expected


@named_cases(
    "changes, expected",
    {
        "half of the nodes": (totals(12, 3_000), True),
        "Spot is not allowed": (totals(12, 3_000) | NO_SPOT, False),
        "development": (totals(20, 3_000) | DEVELOPMENT, True),
        "ten small nodes on Spot cost more than two large ones": (
            totals(10, 3_000) | STAGING,
            False,
        ),
    },
)
def test_whether_spot_saves(changes, expected):
    assert (
        plan(changes, catalog=offer({XL: 1, XL4: 2.5}), for_spot=True).saves_with_spot is expected
    )


@pytest.mark.parametrize(
    "addon",
    [{"load_balancing.ingress": "istio"}, {"workload.protocols": ["grpc"]}],
    ids=["ingress", "protocols"],
)
def test_an_addon_changes_no_type(addon):
    assert get_type(plan(totals(6, 200, 400) | addon)) == get_type(plan(totals(6, 200, 400)))


def test_a_cluster_without_resilience_gets_no_smaller_nodes_for_spot():
    changes = manifests(nodes(2)) | AUTO_MODE | DEVELOPMENT
    fleets = plan(changes, catalog=offer({XL: 1, XL2: 2}), held=hold(XL2))
    assert (fleets.design.nodes.pools[0].desired, fleets.with_spot) == (1, ())
