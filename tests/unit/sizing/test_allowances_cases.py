"""The margins for estimated memory and for workloads that are too large to simulate."""

import pytest

from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.sizing.allowances import (
    _sample_pods,
    add_memory_margin,
    add_packing_overhead,
    add_places_of_addons,
    estimate_packing_overhead,
    is_sampled,
    lacks_memory,
    leaves_little_memory,
)
from tests.support.tables import named_cases
from tests.unit.sizing.small_clusters import (
    CATALOG,
    TAINTED,
    cluster,
    get_kind,
    group,
    groups,
    manifests,
    pods,
    shape,
    totals,
    with_karpenter,
)

COMPUTE = group(instance="c6i.xlarge")


@named_cases(
    "changes, expected",
    {
        "2,100 pods": (manifests(shape(2_100)), False),
        "2,101 pods": (manifests(shape(2_101)), True),
        "as many at peak": (manifests(shape(1_051)) | {"workload.peak_factor": 2}, True),
        "totals": (totals(9_000), False),
    },
)
def test_large_workloads_are_sampled(changes, expected):
    assert is_sampled(cluster(changes)) is expected


@named_cases(
    "name, expected",
    {
        "2 GiB for each vCPU": ("c6i.large", True),
        "4 GiB": ("m6i.large", False),
        "burstable": ("t3.medium", False),
        "unknown": ("zz9.large", False),
    },
)
def test_compute_optimized_types(name, expected):
    assert lacks_memory(CATALOG.instance_type(name)) is expected


@named_cases(
    "changes, gib",
    {
        "compute-optimized": (groups(COMPUTE), 4),
        "general-purpose": (groups(group()), 3),
        "beside general-purpose nodes": (groups(COMPUTE, group("b")), 3),
        "beside a group that is not sized": (groups(COMPUTE, group("other")), 4),
        "a NodePool": (with_karpenter(group(instance="c6i.xlarge", kind="karpenter")), 3),
        "manifests": (groups(COMPUTE) | manifests(shape(3)), 3),
    },
)
def test_memory_margin_for_3_gib(changes, gib):
    padded = add_memory_margin(cluster(totals(3) | changes), CATALOG, ["workers", "b"])
    assert padded.workload.memory_requests_gib == gib


@named_cases(
    "changes, name, expected",
    {
        "1.5 GiB for each vCPU leaves the margin": (totals(2, mib=1_536), "c6i.large", False),
        "more does not": (totals(2, mib=1_537), "c6i.large", True),
        "general-purpose": (totals(2, mib=9_000), "m6i.large", False),
        "manifests": (manifests(shape(2, mib=9_000)), "c6i.large", False),
    },
)
def test_types_that_leave_little_memory(changes, name, expected):
    assert leaves_little_memory(get_kind(name), cluster(changes)) is expected


def test_each_addon_pod_with_requests_counts_as_an_average_pod():
    design = cluster(totals(10))
    addons = collect_cluster_pods(design, CATALOG).now[:-1]
    count = 10 + sum(each.replicas for each in addons if any(each.requests[:2]))
    workload = add_places_of_addons(design, CATALOG).workload
    assert count > 10
    found = (workload.pods, workload.cpu_requests_vcpus, workload.memory_requests_gib)
    assert found == pytest.approx((count, count, count))


# A 16xlarge has 59,520 millicores for the sample, which holds 2,100 pods.
EVEN = (pods(4_200, 500, 0),)


@named_cases(
    "pod_sets, zones",
    {
        "one size": (EVEN, ("",)),
        "with spare nodes": (EVEN, ("a", "b", "c")),
        "pods that do not fit are left out": ((*EVEN, pods(9, 99_000)), ("",)),
        "node selectors are ignored": ((pods(4_200, 500, 0, select={"a": "b"}),), ("",)),
    },
)
def test_pods_that_pack_perfectly_get_only_a_margin_of_2_percent(pod_sets, zones):
    assert estimate_packing_overhead(pod_sets, get_kind("m6i.16xlarge"), zones) == 1.02


def test_pods_that_pack_poorly_get_the_nodes_of_their_simulation():
    # By their totals, the large pods need 12 nodes. But no two of them share one.
    pod_sets = (pods(2_080, 0, 1), pods(10, 35_000, 0), pods(10, 36_000, 0))
    factor = estimate_packing_overhead(pod_sets, get_kind("m6i.16xlarge"), ("",))
    assert factor == pytest.approx(20 / 12 * 1.02)


def test_a_sample_keeps_the_shares_of_the_sizes():
    sample = _sample_pods([pods(7_000, 900), pods(14_000, 500), pods(1, 100)])
    assert [(each.requests.cpu, each.replicas) for each in sample] == [(500, 1_400), (900, 700)]


LARGE = manifests(shape(4_200, 500, 0))
HUGE_NODES = group(instance="m6i.16xlarge")


@named_cases(
    "changes, count",
    {
        "2% more": (LARGE | groups(HUGE_NODES), 4_284),
        "on the untainted group": (
            LARGE | groups(group("b", "zz9.large", **TAINTED), HUGE_NODES),
            4_284,
        ),
        "on a group that is sized": (
            LARGE | groups(group("other", "zz9.large"), HUGE_NODES),
            4_284,
        ),
        "an unknown type": (LARGE | groups(group(instance="zz9.large")), 4_200),
        "half of the pods have shapes": (LARGE | groups(HUGE_NODES) | totals(8_400), 8_568),
        "most are of average size": (LARGE | groups(HUGE_NODES) | totals(8_401), 8_401),
        "a small workload": (manifests(shape(100)), 100),
    },
)
def test_pods_with_the_packing_overhead(changes, count):
    assert add_packing_overhead(cluster(changes), CATALOG, ["workers", "b"]).workload.pods == count
