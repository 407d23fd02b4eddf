"""The minimum, desired and maximum size of node groups whose instance types are given."""

from decimal import Decimal

import pytest

from advisor.plan.capacity.required_sizes import PoolSize, compute_size_increases
from advisor.sizing.counts import (
    Effort,
    _keeps_spare_for_totals,
    _set_limits,
    _settle_counts,
    _spread_lone_nodes,
    add_missing_nodes,
    compute_resize_changes,
    count_nodes,
    grow_from_sizes,
    grow_node_groups,
    price_node,
    price_node_groups,
    price_purchased_nodes,
    raise_to_simulated_sizes,
    resize_node_groups,
)
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.support.tables import A, named_cases, workers
from tests.unit.sizing.small_clusters import (
    CATALOG,
    DEVELOPMENT,
    IMPORTED,
    NO_LAUNCHES,
    ROOT_VOLUME_USD,
    SYSTEM,
    TAINTED,
    UNKNOWN_WORKLOAD,
    az_goal,
    cluster,
    get_counts,
    get_price,
    group,
    groups,
    manifests,
    shape,
    totals,
    with_karpenter,
)

XLARGE = groups(group())
EIGHT = totals(8, 3_000)
"""Each of these pods takes an xlarge node."""
UNPACKABLE = manifests(shape(4, 2_500), shape(4, 2_600, name="b"))
"""By their totals, these pods fit on six xlarge nodes. But no two of them share one."""
ETL = shape(4, 3_000, name="etl", select={"team": "data"})
DATA = {"labels": {"team": "data"}}


def auto_mode(counts=(1, 1, 3), **fields):
    pool = group(counts=counts, kind="auto-mode", **fields)
    return {"autoscaling.engine": "auto-mode"} | groups(pool)


def count(changes, **options):
    counted = count_nodes(cluster(changes), CATALOG, **{"orders": 0} | options)
    return counted and get_counts(counted)


@named_cases(
    "changes, counts",
    {
        "twice the desired size at most": (XLARGE | EIGHT, (8, 8, 16)),
        "a peak above that": (XLARGE | EIGHT | {"workload.peak_factor": 3}, (8, 8, 24)),
        "spare nodes": (XLARGE | EIGHT | az_goal("normal"), (12, 12, 24)),
        "one in each AZ in production": (XLARGE | totals(1), (3, 3, 6)),
        "two elsewhere": (XLARGE | totals(1) | DEVELOPMENT, (2, 2, 4)),
        "too many nodes now": (groups(group(counts=(20, 20, 90))) | EIGHT, (8, 8, 16)),
        "a group that scales to zero": (groups(group(counts=(0, 3, 6))) | EIGHT, (0, 8, 16)),
        "not if launches may fail": (
            groups(group(counts=(0, 3, 6))) | EIGHT | NO_LAUNCHES,
            (8, 8, 16),
        ),
        "six pods of 1 GiB on a c6i.xlarge": (
            groups(group(instance="c6i.xlarge")) | manifests(shape(24, 100)),
            (4, 4, 8),
        ),
        "a pod does not fit": (XLARGE | totals(2, 5_000), None),
        "a pod shape does not fit": (XLARGE | manifests(shape(2, 5_000)), None),
        "an unknown workload": (XLARGE | EIGHT | UNKNOWN_WORKLOAD, None),
        "an unknown type": (groups(group(instance="zz9.large")) | EIGHT, None),
        "Karpenter without a NodePool": (
            with_karpenter(group()) | EIGHT | {"origin.assumed": {"network.flow_logs": None}},
            None,
        ),
    },
)
def test_counts_of_one_group(changes, counts):
    assert count(changes) == (counts and {"workers": counts})


@named_cases(
    "effort, nodes",
    {
        "bounds": (Effort.BOUNDS, 6),
        "fixed orders": (Effort.FIXED_ORDERS, 8),
        "random orders": (Effort.RANDOM_ORDERS, 8),
    },
)
def test_only_a_simulation_sees_how_pods_pack(effort, nodes):
    assert count(XLARGE | UNPACKABLE, effort=effort) == {"workers": (nodes, nodes, 2 * nodes)}


def test_the_memory_margin_never_leaves_fewer_nodes_than_the_requests_need():
    changes = groups(group(instance="c6a.large")) | az_goal("normal")
    changes |= {"workload.pods": 6, "workload.cpu_requests_vcpus": 1.2}
    changes |= {"workload.memory_requests_gib": 2.4, "workload.peak_factor": 1.5}
    design = cluster(changes | {"load_balancing.ingress": "istio"})
    grown = grow_from_sizes(design, CATALOG, {"workers": PoolSize(3, 3, 3)})
    assert grown.nodes.pools[0].desired == 6
    assert compute_size_increases(grown, CATALOG) == {}


def two(first, second, **fields):
    return groups(
        group("a", counts=(first, first, 2 * first)),
        group("b", counts=(second, second, 2 * second), **fields),
    )


@named_cases(
    "changes, options, expected",
    {
        "a split that fits stays": (two(5, 3) | EIGHT, {}, (5, 3)),
        "an even one costs less": (two(9, 3) | EIGHT, {}, (4, 4)),
        "each in every AZ in production": (two(7, 1) | EIGHT, {}, (4, 4)),
        "On-Demand and Spot cover the AZs together": (
            two(7, 1, spot_percent=100) | EIGHT,
            {},
            (7, 1),
        ),
        "one On-Demand node": (two(1, 7, spot_percent=100) | EIGHT, {}, (1, 7)),
        "two with an AZ goal": (two(2, 6, spot_percent=100) | EIGHT | az_goal("wait"), {}, (2, 6)),
        "not one": (two(1, 7, spot_percent=100) | EIGHT | az_goal("wait"), {}, (4, 4)),
        "a count that the user set": (two(2, 3) | EIGHT, {"keep": ["a"]}, (2, 6)),
        "a tainted group is not for the totals": (two(3, 2, **TAINTED) | EIGHT, {}, (8, 2)),
        "a dedicated group only for its pods": (
            two(3, 1, **DATA) | manifests(shape(8, 3_000), ETL),
            {},
            (8, 4),
        ),
        "and the general group not for those": (
            two(3, 1, **DATA) | manifests(shape(1), ETL),
            {},
            (3, 4),
        ),
        "a dedicated group that the user set": (
            two(3, 1, **DATA) | manifests(shape(1), ETL),
            {"keep": ["b"]},
            None,
        ),
    },
)
def test_desired_sizes_of_two_groups(changes, options, expected):
    found = count(changes, **options)
    assert (found and (found["a"][1], found["b"][1])) == expected


def test_a_split_that_grows_gets_limits_for_its_final_counts():
    found = count(two(3, 1, spot_percent=100) | EIGHT)
    assert sum(desired for _, desired, _ in found.values()) == 8
    assert found["a"][1] > found["b"][1]
    assert all(counts == (counts[1], counts[1], max(3, 2 * counts[1])) for counts in found.values())


@named_cases(
    "changes, keep, expected",
    {
        "right already": (groups(group(counts=(8, 8, 16))), (), {}),
        "only the maximum": (groups(group(counts=(8, 8, 9))), (), {"max": 16}),
        "all counts": (XLARGE, (), {"min": 8, "desired": 8, "max": 16}),
        "set by the user": (XLARGE, ["workers"], {}),
        "a NodePool must keep its nodes": (
            auto_mode((8, 8, 16)) | NO_LAUNCHES,
            (),
            {"placeholder_pods": True},
        ),
    },
)
def test_resize_changes(changes, keep, expected):
    design = cluster(changes | EIGHT)
    assert compute_resize_changes(design, CATALOG, keep=keep) == workers(**expected)
    assert (resize_node_groups(design, CATALOG, keep=keep) is design) == (not expected)


def test_a_node_pool_that_the_user_sized_gets_no_placeholder_pods():
    changes = with_karpenter(group("a", kind="karpenter"), group("b", kind="karpenter"))
    found = compute_resize_changes(cluster(changes | EIGHT | NO_LAUNCHES), CATALOG, keep=["a"])
    assert {path.partition(".")[2][:8] for path in found} == {"pools[1]"}


@named_cases(
    "changes, simulate, desired",
    {
        "too few": (XLARGE | EIGHT, True, 8),
        "too many stay": (groups(group(counts=(9, 9, 9))) | EIGHT, True, 9),
        "pod shapes": (XLARGE | UNPACKABLE, True, 8),
        "only their bounds": (XLARGE | UNPACKABLE, False, 6),
        "pods that no count runs": (XLARGE | manifests(shape(4, one_per_zone=True)), True, 4),
    },
)
def test_missing_nodes_are_added(changes, simulate, desired):
    design = cluster(changes)
    grown = add_missing_nodes(design, CATALOG, simulate=simulate)
    assert grown.nodes.pools[0].desired == desired
    assert (grown is design) == (desired == design.nodes.pools[0].desired)


@named_cases(
    "workload, counts, raised",
    {
        "totals": (EIGHT, {"min": 6, "desired": 6}, {}),
        "no minimum to raise": (UNPACKABLE, {"desired": 6}, {}),
        "all three": (UNPACKABLE, {"min": 6, "desired": 6}, {"min": 12, "desired": 12, "max": 12}),
        "a maximum that is enough": (
            UNPACKABLE,
            {"min": 6, "desired": 12, "max": 20},
            {"min": 12},
        ),
        "pods that no count runs": (manifests(shape(4, one_per_zone=True)), {"min": 3}, {}),
    },
)
def test_counts_of_a_rule_are_raised_to_the_simulated_ones(workload, counts, raised):
    design = cluster(XLARGE | workload | az_goal("peak"))
    found = raise_to_simulated_sizes(design, workers(**counts), CATALOG)
    assert found == workers(**counts | raised)


@pytest.mark.parametrize("workload", [EIGHT, UNPACKABLE], ids=["totals", "pod shapes"])
def test_grown_groups_run_every_pod(workload):
    assert grow_node_groups(cluster(XLARGE | workload), CATALOG).nodes.pools[0].desired == 8


def test_growing_names_the_pods_that_no_count_runs():
    design = cluster(XLARGE | manifests(shape(4, one_per_zone=True)))
    with pytest.raises(UnschedulableWorkloadError, match="only 3 of 4 pods can run"):
        grow_node_groups(design, CATALOG)


LONE = az_goal("wait") | totals(1)
BESIDE_SYSTEM = with_karpenter(
    group("system", **SYSTEM), group(counts=(1, 1, 3), kind="karpenter")
) | az_goal("wait")


@named_cases(
    "changes, keep, expected",
    {
        "the only node": (auto_mode() | LONE, (), [True]),
        "two nodes": (auto_mode((2, 2, 4)) | manifests(shape()) | az_goal("wait"), (), None),
        "set by the user": (auto_mode() | LONE, ["workers"], None),
        "a node group": (groups(group(counts=(1, 1, 3))) | LONE, (), None),
        "no AZ goal": (auto_mode() | totals(1), (), None),
        "an existing cluster": (auto_mode() | LONE | IMPORTED, (), None),
        "average pods also run on system nodes": (BESIDE_SYSTEM | totals(1), (), None),
        "pod shapes may not": (BESIDE_SYSTEM | manifests(shape()), (), [False, True]),
        "a NodePool in one AZ": (
            BESIDE_SYSTEM | manifests(shape()) | {"nodes.pools[1].zones": [A]},
            (),
            None,
        ),
    },
)
def test_a_lone_node_gets_placeholder_pods(changes, keep, expected):
    spread = _spread_lone_nodes(cluster(changes), keep)
    assert (spread and [pool.placeholder_pods for pool in spread.nodes.pools]) == expected


@named_cases("changes, nodes", {"no AZ goal": ({}, 1), "an AZ goal": (az_goal("wait"), 2)})
def test_a_node_pool_for_one_pod(changes, nodes):
    assert count(auto_mode() | manifests(shape()) | DEVELOPMENT | changes)["workers"][1] == nodes


CATEGORIES = auto_mode(instance_categories=("c", "m", "r"))


@named_cases(
    "changes, expected",
    {
        "2,100 average pods": (CATEGORIES | az_goal("normal") | totals(2_100), True),
        "one more": (CATEGORIES | az_goal("normal") | totals(2_101), False),
        "pod shapes": (CATEGORIES | az_goal("normal") | manifests(shape()), False),
        "no spare nodes": (CATEGORIES | az_goal("wait"), False),
        "listed types": (auto_mode() | az_goal("normal"), False),
    },
)
def test_totals_that_are_simulated_for_their_addons(changes, expected):
    assert _keeps_spare_for_totals(cluster(changes)) is expected


@named_cases(
    "counts, fields, expected",
    {
        "twice the desired size": ((1, 4, 4), {}, (4, 4, 8)),
        "a higher maximum stays": ((1, 4, 9), {}, (4, 4, 9)),
        "one in each AZ": ((1, 1, 1), {}, (1, 1, 3)),
        "at most 5,000": ((1, 3_000, 3_000), {}, (3_000, 3_000, 5_000)),
        "the On-Demand base": ((1, 2, 2), {"on_demand_base": 7, "spot_percent": 50}, (2, 2, 7)),
        "a base without Spot": ((1, 2, 2), {"on_demand_base": 7}, (2, 2, 4)),
    },
)
def test_limits_follow_the_desired_size(counts, fields, expected):
    pools = (group(counts=counts).model_copy(update=fields), group("other", counts=(1, 2, 2)))
    design = cluster()
    design = design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})
    assert get_counts(_set_limits(design, ["workers"])) == {"workers": expected, "other": (1, 2, 2)}


FROM_ZERO = group(counts=(0, 3, 6))


@named_cases(
    "old, changes, is_resized, expected",
    {
        "a minimum follows": (group(), {}, True, (4, 5, 8)),
        "zero stays": (FROM_ZERO, {}, True, (0, 5, 8)),
        "spare nodes keep running": (FROM_ZERO, az_goal("normal"), True, (4, 5, 8)),
        "one AZ has no spare nodes": (
            group(counts=(0, 3, 6), zones=[A]),
            az_goal("normal"),
            True,
            (0, 5, 8),
        ),
        "placeholder pods keep nodes": (
            group(counts=(0, 3, 6), kind="karpenter", placeholder_pods=True),
            {},
            True,
            (4, 5, 8),
        ),
        "another group that scales": (FROM_ZERO, {}, False, (4, 5, 8)),
        "another group stays fixed": (group(counts=(3, 3, 3)), {}, False, (8, 8, 8)),
    },
)
def test_settled_counts(old, changes, is_resized, expected):
    new = group(counts=(4, 5, 8))
    pool = _settle_counts(old, new, cluster(changes), ["workers"] * is_resized)
    assert (pool.min, pool.desired, pool.max) == expected


@named_cases("fee, hourly", {"no agent fee": (None, 0), "$73 a month": (73, Decimal("0.1"))})
def test_a_node_costs_its_instance_its_root_volume_and_its_fees(fee, hourly):
    design = cluster(groups(group(), group("b", "zz9.large")) | {"workload.node_fee_usd": fee})
    usd = get_price("m6i.xlarge") + ROOT_VOLUME_USD + hourly
    assert price_node_groups(design, CATALOG) == 3 * usd
    assert price_node("m6i.xlarge", design, CATALOG, spot=False) == float(usd)
    assert price_node("zz9.large", design, CATALOG, spot=False) == 0


def test_each_purchased_node_has_its_own_price():
    design = cluster(two(2, 3, spot_percent=100))
    on_demand, spot = (price_node("m6i.xlarge", design, CATALOG, spot=s) for s in (False, True))
    assert 0 < spot < on_demand
    assert price_purchased_nodes(design, CATALOG) == pytest.approx(2 * on_demand + 3 * spot)
