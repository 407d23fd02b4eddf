"""The types that the ladder gives a layout, in Regions with few types at round prices.

A pod of 3 vCPUs takes an xlarge node. A 2xlarge holds two of them, and a 4xlarge five.
"""

import pytest

from advisor.sizing import steady_types
from advisor.sizing.ladder import Demand, Rung
from advisor.sizing.steady_types import TypeLimits, choose_steady_types
from tests.support.tables import A, named_cases
from tests.unit.sizing.small_clusters import (
    AUTO_MODE,
    PART_TIME,
    STAGING,
    XL,
    XL2,
    XL4,
    L,
    az_goal,
    lay_out,
    manifests,
    offer,
    shape,
    totals,
)

either_workload = pytest.mark.parametrize(
    "describe",
    [totals, lambda count, cpu, mib=1_024: manifests(shape(count, cpu, mib))],
    ids=["totals", "pod shapes"],
)


def choose(changes, prices, **limits):
    return choose_steady_types(lay_out(changes, offer(prices)), TypeLimits(**limits))


@either_workload
@named_cases(
    "count, limits, name, usual",
    {
        "few pods": (3, {}, XL, ""),
        "four large nodes": (16, {}, XL4, ""),
        "three large nodes fit much better": (15, {}, XL4, XL),
        "at least 8 vCPUs": (3, {"least_vcpus": 8}, XL4, ""),
        "below 16 vCPUs": (16, {"below_vcpus": 16}, XL, ""),
        "no type is below 4 vCPUs": (16, {"below_vcpus": 4}, XL4, ""),
        "never three large nodes on Spot": (10, {"for_spot": True}, XL, ""),
    },
)
def test_type_of_the_general_workers(describe, count, limits, name, usual):
    types = choose(describe(count, 3_000), {XL: 1, XL4: 2}, **limits)
    assert (types.by_group, types.usual_type) == ((("workers", name),), usual)


@either_workload
@named_cases(
    "cpu, limits, expected",
    {
        "addresses run out first": (10, {}, True),
        "not allowed": (10, {"may_add_prefixes": False}, False),
        "CPU runs out first": (100, {}, False),
    },
)
def test_prefix_delegation_for_400_pods(describe, cpu, limits, expected):
    assert choose(describe(400, cpu, 10), {XL: 1}, **limits).adds_prefixes is expected


@named_cases(
    "changes, for_spot, small_usd, expected",
    {
        "three small nodes cost less than three large ones add": ({}, True, 0.1, True),
        "they cost more": ({}, True, 3, False),
        "no Spot": ({}, False, 0.1, False),
        "a NodePool": (AUTO_MODE, True, 0.01, False),
        "it has a system group already": (PART_TIME, True, 0.1, False),
    },
)
def test_a_system_group_beside_spot_workers(changes, for_spot, small_usd, expected):
    changes = totals(6, 14_000) | STAGING | az_goal("normal") | changes
    types = choose(changes, {L: small_usd, XL4: 4}, for_spot=for_spot)
    assert types.adds_system_group is expected
    assert ("system" in dict(types.by_group)) is (expected or "workload.hours_per_week" in changes)


def test_a_first_group_with_special_nodes_gets_its_cheapest_type():
    zonal = shape(2, 3_000, select={"topology.kubernetes.io/zone": A})
    types = choose(manifests(zonal) | PART_TIME, {L: 0.5, XL: 1, XL2: 1.9})
    assert types.by_group == ((A, XL2), ("system", L))


@named_cases(
    "second, name, usual",
    {"two sizes fill a node": (800, XL, XL2), "they do not fit together": (900, XL2, "")},
)
def test_a_simulation_finds_that_few_nodes_fit_better_than_estimated(second, name, usual):
    # An xlarge has 3,820 millicores after the margin.
    workload = manifests(shape(3, 3_000), shape(3, second, name="b"))
    workload |= {"autoscaling.engine": "none"}
    types = choose(workload, {XL: 1, XL2: 1.25})
    assert (types.by_group, types.usual_type) == ((("workers", name),), usual)


@named_cases(
    "dedicated, name",
    {"$2.50 of $11": (1, XL4), "$2.50 of $26": (16, XL)},
)
def test_an_exact_fit_must_save_a_tenth_of_all_groups(dedicated, name):
    # Ten pods take ten nodes for $10, or three for $7.50.
    needs = {"select": {"team": "data"}, "tolerations": [{"key": "team"}], "one_per_node": True}
    etl = shape(dedicated, 3_000, name="etl", **needs)
    types = choose(manifests(shape(10, 3_000), etl), {XL: 1, XL4: 2.5})
    assert types.by_group == (("workers", name), ("data", XL))


@named_cases(
    "kind, usd, apart",
    {
        "large pods apart save 2%": ("Deployment", 3.2, None),
        "they save 4%": ("Deployment", 3.4, "large-pods"),
        "stateful pods apart cost 7% more": ("StatefulSet", 2.5, None),
        "they cost 2% more": ("StatefulSet", 2.8, "stateful"),
    },
)
def test_two_large_nodes_and_three_small_ones_replace_three_large_ones(kind, usd, apart):
    workload = manifests(shape(3, 500), shape(2, 14_000, name="large", kind=kind))
    types = choose(workload, {XL: 1, XL4: usd})
    assert dict(types.by_group) == ({"workers": XL, apart: XL4} if apart else {"workers": XL4})


def price_rung(node_usd, addons=0):
    """Return a rung on which 30 pods fill three nodes, and any add-ons take another."""
    return Rung("type", 4, node_usd, (Demand(1, addons, 10),))


@named_cases(
    "changes, limits, addons, beside_usd, chosen_usd, is_taken",
    {
        "the add-ons take a node": ({}, {}, 1, 105, 120, True),
        "they take none": ({}, {}, 0, 50, 120, False),
        "it saves under 10%": ({}, {}, 1, 125, 130, False),
        "another exact fit costs less": ({}, {}, 1, 105, 100, False),
        "the ladder for Spot has it already": ({}, {"for_spot": True}, 1, 105, 120, False),
        "smaller nodes are wanted": ({}, {"below_vcpus": 4}, 1, 105, 120, False),
        "a NodePool": (AUTO_MODE, {}, 1, 105, 120, False),
        "it has a system group already": (PART_TIME, {}, 1, 105, 120, False),
    },
)
def test_a_system_group_as_an_exact_fit(
    monkeypatch, changes, limits, addons, beside_usd, chosen_usd, is_taken
):
    beside, chosen, usual = price_rung(beside_usd), price_rung(chosen_usd), price_rung(100, addons)
    monkeypatch.setattr(steady_types, "_iter_rungs_beside_system_group", lambda *_: [beside])
    monkeypatch.setattr(steady_types, "_count", lambda _, rung, *__: rung.fit(30))
    layout = lay_out(totals(30, 100) | changes, offer({XL: 1}))
    find = steady_types._find_fit_beside_system_group
    assert find(layout, TypeLimits(**limits), chosen, usual, 30) is (beside if is_taken else None)
