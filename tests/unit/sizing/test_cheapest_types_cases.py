"""The cheapest types at one size, in Regions with few types at round prices.

A pod of 3 vCPUs takes an xlarge node. A 2xlarge holds two of them, and a 4xlarge five.
"""

from advisor.sizing.cheapest_types import choose_cheapest_types
from tests.support.tables import named_cases
from tests.unit.sizing.small_clusters import (
    AUTO_MODE,
    PART_TIME,
    STAGING,
    XL,
    XL2,
    XL4,
    L,
    lay_out,
    manifests,
    offer,
    shape,
)


def choose(changes, prices, **options):
    options = {"may_add_prefixes": True, "least_vcpus": 0} | options
    return choose_cheapest_types(lay_out(changes, offer(prices)), **options)


def workload(count, cpu=3_000):
    return manifests(shape(count, cpu))


@named_cases(
    "changes, prices, options, name",
    {
        "a node in each AZ": (workload(15) | STAGING, {XL2: 1.8, XL4: 4}, {}, XL4),
        "two nodes miss an AZ": (workload(10) | STAGING, {XL2: 1.8, XL4: 4}, {}, XL2),
        "no type has a node in each": (workload(10) | STAGING, {XL4: 4}, {}, XL4),
        "production avoids three nodes": (workload(15), {XL2: 1.8, XL4: 4}, {}, XL2),
        "so does a NodePool": (workload(15) | STAGING | AUTO_MODE, {XL2: 1.8, XL4: 4}, {}, XL2),
        "not for 25% more": (workload(15), {XL: 1, XL4: 4}, {}, XL4),
        "four nodes are enough": (workload(20), {XL2: 1.8, XL4: 4}, {}, XL4),
        "15 vCPUs may have three nodes": (workload(5), {XL: 1.1, XL2: 1.7}, {}, XL2),
        "16 vCPUs may not": (workload(5, 3_200), {XL: 1.1, XL2: 1.7}, {}, XL),
        "at least 8 vCPUs": (workload(3), {XL: 1, XL2: 2}, {"least_vcpus": 8}, XL2),
        "a smaller type for Spot": (workload(20), {XL2: 2.3, XL4: 4}, {"smaller": True}, XL2),
        "not for 50% more": (workload(20), {XL2: 2.4, XL4: 4}, {"smaller": True}, None),
        "no count runs the pods": (manifests(shape(4, one_per_zone=True)), {XL: 1}, {}, None),
    },
)
def test_cheapest_type(changes, prices, options, name):
    types = choose(changes, prices, **options)
    assert (types and [each for _, each in types.by_group]) == (name and [name])


def test_tainted_nodes_have_no_limit_on_their_size():
    etl = shape(15, 3_000, select={"team": "data"}, tolerations=[{"key": "team"}])
    types = choose(manifests(etl) | PART_TIME, {L: 0.1, XL2: 1.8, XL4: 4})
    assert dict(types.by_group) == {"system": L, "data": XL4}


@named_cases(
    "count, options, expected",
    {
        "58 pods on each of three nodes": (174, {}, False),
        "prefixes save the fourth": (175, {}, True),
        "not allowed": (175, {"may_add_prefixes": False}, False),
    },
)
def test_prefix_delegation_must_save_nodes(count, options, expected):
    assert choose(manifests(shape(count, 10, 10)), {XL: 1}, **options).adds_prefixes is expected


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
    changes = manifests(shape(3, 500), shape(2, 14_000, name="large", kind=kind))
    types = choose(changes, {XL: 1, XL4: usd})
    assert dict(types.by_group) == ({"workers": XL, apart: XL4} if apart else {"workers": XL4})
