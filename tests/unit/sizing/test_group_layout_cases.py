"""Which node groups a design gets, and the sizes of those that are not general workers."""

from dataclasses import replace
from decimal import Decimal

import pytest

from advisor.errors import AdvisorError
from advisor.model.sections.infrastructure import Taint
from advisor.sizing.group_layout import GroupLayout, NodeTypes, can_host_addons, has_plain_nodes
from advisor.sizing.group_sizing import SizedGroup
from tests.support.tables import A, named_cases, workers
from tests.unit.sizing.small_clusters import (
    AUTO_MODE,
    CATALOG,
    DEVELOPMENT,
    KARPENTER,
    KARPENTER_ON_FARGATE,
    KOPS,
    PART_TIME,
    PREFIXES,
    STAGING,
    SYSTEM,
    az_goal,
    cluster,
    get_kind,
    group,
    groups,
    lay_out,
    manifests,
    pod_group,
    pods,
    shape,
    template,
    totals,
)

APP = shape(4)
DATA = shape(2, name="etl", select={"team": "data"})
GPU = shape(name="model", gpus=1)
IIS = shape(name="iis", select={"kubernetes.io/os": "windows"})
LARGE = shape(2, 6_000, name="large")
STORE = shape(2, 2_000, name="store", kind="StatefulSet")
WITH_GPU_GROUP = groups(group(), group("gpu", "g4dn.xlarge"))


def list_names(layout):
    return [each.name for each in (layout.system, layout.first, *layout.dedicated) if each]


@named_cases(
    "changes, names",
    {
        "99 vCPUs": (totals(99), ["workers"]),
        "100 vCPUs": (totals(100), ["system", "workers"]),
        "100 vCPUs with Auto Mode": (totals(100) | AUTO_MODE, ["general-purpose"]),
        "part-time": (PART_TIME, ["system", "workers"]),
        "part-time with Auto Mode": (PART_TIME | AUTO_MODE, ["system", "general-purpose"]),
        "Karpenter": (KARPENTER, ["system", "workers"]),
        "Karpenter on Fargate": (totals(100) | KARPENTER_ON_FARGATE, ["workers"]),
        "general and labelled pods": (manifests(DATA, APP), ["workers", "data"]),
        "labelled nodes can host the add-ons": (manifests(DATA), ["data"]),
        "GPU nodes cannot": (manifests(GPU), ["workers", "gpu"]),
        "the first group that can": (manifests(GPU, DATA), ["data", "gpu"]),
        "both beside a system group": (
            manifests(DATA, APP) | PART_TIME,
            ["system", "workers", "data"],
        ),
        "no empty general group": (manifests(GPU) | PART_TIME, ["system", "gpu"]),
        "unless it is the only one": (manifests() | PART_TIME, ["system", "workers"]),
        "a kept group has the name": (
            groups(group("main"), group("system", "g4dn.xlarge")) | PART_TIME,
            ["system-2", "workers"],
        ),
        "pods select the name": (
            manifests(APP, shape(name="b", select={"pool": "system"})) | PART_TIME,
            ["system-2", "workers", "system"],
        ),
    },
)
def test_node_groups(changes, names):
    assert list_names(lay_out(changes)) == names


@named_cases("adds, in_first", {"shared": (False, True), "a system group": (True, False)})
def test_addons_are_in_one_group(adds, in_first):
    layout = lay_out(totals(4), adds_system_group=adds)
    addons, own = layout.pods.now[:-1], layout.pods.now[-1:]
    assert layout.first.now == layout.first.peak == (addons + own if in_first else own)
    assert layout.system is None if in_first else layout.system.peak == addons


@named_cases("allowed, expected", {"x86": (False, "amd64"), "Graviton": (True, "arm64")})
def test_architecture_of_the_general_workers(allowed, expected):
    assert lay_out({"goals.allow_graviton": allowed}).first.needs.architecture == expected


def test_node_selectors_may_need_30_groups():
    shapes = [shape(name=f"app-{n}", select={"team": f"team-{n}"}) for n in range(31)]
    assert len(list_names(lay_out(manifests(*shapes[:30])))) == 30
    with pytest.raises(AdvisorError, match="need 31 different node groups"):
        lay_out(manifests(*shapes))


@named_cases(
    "changes, needs_resilience, runs_mostly_on_spot",
    {
        "production": ({}, True, False),
        "part-time production": ({"workload.hours_per_week": 167}, True, True),
        "staging": (STAGING, False, True),
        "staging with an AZ goal": (STAGING | az_goal("wait"), True, True),
    },
)
def test_what_the_goals_ask_of_a_layout(changes, needs_resilience, runs_mostly_on_spot):
    layout = lay_out(changes)
    assert layout.needs_resilience is needs_resilience
    assert layout.runs_mostly_on_spot is runs_mostly_on_spot


@named_cases(
    "changes, expected",
    {
        "Amazon VPC CNI": ({}, True),
        "already enabled": (PREFIXES, False),
        "another CNI": (KOPS | {"network.cni": "cilium"}, False),
        "Auto Mode": (AUTO_MODE, False),
        "Windows pods": (manifests(APP, IIS), False),
    },
)
def test_whether_prefixes_can_be_added(changes, expected):
    assert lay_out(changes).can_add_prefixes is expected


@named_cases(
    "node, expected",
    {
        "CPU and memory for more pods": ({}, True),
        "CPU runs out with the addresses": ({"cpu": 1_000}, False),
        "memory runs out with them": ({"memory": 2_000}, False),
    },
)
def test_whether_ten_addresses_limit_a_node(node, expected):
    layout = lay_out(manifests(shape(4, 100, 200)))
    candidate = SizedGroup(Decimal(1), 1, group(), template(pods=10, **node))
    assert layout.is_limited_by_addresses([candidate]) is expected


@named_cases(
    "changes, expected",
    {
        "the same design": ({}, True),
        "other counts and types": (workers(desired=5, instance_types=["c6i.large"]), True),
        "a budget": ({"goals.monthly_budget_usd": 500}, True),
        "more pods": ({"workload.pods": 101}, False),
        "a commitment": (workers(purchase="committed-1y"), False),
        "a kept group": (WITH_GPU_GROUP, False),
    },
)
def test_layouts_with_the_same_inputs_are_equal(changes, expected):
    assert (lay_out(changes) == lay_out()) is expected


def test_a_layout_equals_nothing_else():
    assert lay_out() != GroupLayout(cluster(), CATALOG, orders=1)
    assert lay_out() != cluster()


@named_cases(
    "has_system, change, expected",
    {
        "nothing": (False, {}, (False, False)),
        "prefixes": (False, {"adds_prefixes": True}, (True, False)),
        "a system group": (False, {"adds_system_group": True}, (False, True)),
        "prefixes keep an added system group": (True, {"adds_prefixes": True}, (True, True)),
    },
)
def test_varied_layout(has_system, change, expected):
    layout = lay_out(adds_system_group=has_system)
    varied = layout.vary(**change)
    assert (varied.design.network.prefix_delegation, varied.system is not None) == expected
    assert (varied is layout) == (not change)


@named_cases(
    "shapes, splits",
    {
        "similar pods": ([APP], {}),
        "large pods must save 3%": ([APP, LARGE], {"large-pods": "0.97"}),
        "stateful pods may cost 4% more": ([APP, STORE], {"stateful": "1.04"}),
        "the name is taken": (
            [APP, STORE, shape(name="b", select={"pool": "stateful"})],
            {"stateful-2": "1.04"},
        ),
        "too many pods to simulate": ([shape(2_100, 10), LARGE], {}),
    },
)
def test_ways_to_split_the_first_group(shapes, splits):
    found = lay_out(manifests(*shapes)).iter_splits()
    assert {split.apart.name: str(split.most_cost) for split in found} == splits


@named_cases(
    "changes, count, labels, always_on",
    {
        "production": (KARPENTER, 3, SYSTEM["labels"], False),
        "development": (KARPENTER | DEVELOPMENT, 2, SYSTEM["labels"], False),
        "no spare node": (KARPENTER | DEVELOPMENT | az_goal("peak"), 3, SYSTEM["labels"], False),
        "part-time": (PART_TIME, 3, SYSTEM["labels"], True),
        "a NodePool": (PART_TIME | AUTO_MODE, 3, {}, True),
    },
)
def test_system_group_has_a_fixed_size(changes, count, labels, always_on):
    ((_, pool),) = lay_out(changes).size_others({"system": "m6i.xlarge"})
    assert (pool.instance_types, pool.labels, pool.always_on) == (
        ("m6i.xlarge",),
        labels,
        always_on,
    )
    assert (pool.min, pool.desired, pool.max) == (count, count, count)


def test_other_groups_are_sized_for_each_choice_of_types():
    layout = lay_out(manifests(APP, DATA) | PART_TIME)
    for types in (
        {"system": "m6i.large", "data": "m6i.large"},
        {"system": "m6i.large", "data": "m6i.xlarge"},
        {"system": "m6i.xlarge", "data": "m6i.xlarge"},
    ):
        found = [(m.pool.name, m.pool.instance_types[0]) for m in layout.size_others(types)]
        assert found == list(types.items())


@named_cases(
    "changes, own, counts",
    {
        "15 vCPUs share a node": ({}, pod_group(pods(15)), (1, 1, 2)),
        "16 vCPUs use each AZ": ({}, pod_group(pods(16)), (3, 3, 6)),
        "two pods use two AZs": ({}, pod_group(pods(2, 8_000)), (2, 2, 4)),
        "pods for one AZ": ({}, pod_group(pods(16), zones=(A,)), (1, 1, 2)),
        "part-time nodes scale to zero": (PART_TIME, pod_group(pods(15)), (0, 1, 2)),
    },
)
def test_dedicated_group_on_32_vcpus(changes, own, counts):
    pool = lay_out(changes).size_dedicated(own, "m6i.8xlarge").pool
    assert (pool.min, pool.desired, pool.max) == counts


EFA = pod_group(pods(2, efa_interfaces=1), efa=True, zones=(A,))


@named_cases(
    "changes, own, kind",
    {
        "ordinary pods": (KARPENTER, pod_group(pods(2)), "karpenter"),
        "EFA needs a placement group": (KARPENTER, EFA, "managed-node-group"),
        "EFA pods that scale": (KARPENTER, replace(EFA, now=(pods(1),)), "karpenter"),
    },
)
def test_kind_of_a_dedicated_group(changes, own, kind):
    pool = lay_out(changes).size_dedicated(own).pool
    is_node_group = kind != "karpenter"
    assert (pool.kind, pool.group_per_zone) == (kind, is_node_group)
    assert (pool.az_rebalance, pool.auto_repair) == (is_node_group, is_node_group)


@named_cases(
    "least, apart, expected",
    {
        "all sizes": (0, None, (2, 64)),
        "at least 8 vCPUs": (8, None, (8, 64)),
        "no type is that large": (1_000, None, (2, 64)),
        "too small for the pods apart": (0, pod_group(pods(1, 6_000)), (2, 4)),
        "every type holds them": (0, pod_group(pods(1, 100)), (2, 64)),
    },
)
def test_sizes_of_the_candidates(least, apart, expected):
    layout = lay_out(totals(4))
    found = layout.list_candidates(layout.first, apart, least, compact=False)
    vcpus = [get_kind(each.pool.instance_types[0]).vcpus for each in found]
    assert (min(vcpus), max(vcpus)) == expected


@named_cases(
    "changes, types, expected",
    {
        "totals": (totals(4, 3_000), {"workers": "m6i.xlarge"}, {"workers": 4}),
        "no type for the first group": (totals(4), {"other": "m6i.xlarge"}, None),
        "a pod does not fit": (totals(4, 3_000), {"workers": "m6i.large"}, None),
        "kept groups are no members": (
            totals(4, 3_000) | WITH_GPU_GROUP,
            {"workers": "m6i.xlarge"},
            {"workers": 4},
        ),
        "the system group comes first": (
            totals(4, 3_000) | PART_TIME,
            {"workers": "m6i.xlarge", "system": "m6i.large"},
            {"system": 3, "workers": 4},
        ),
        "large pods apart": (
            manifests(APP, LARGE),
            {"workers": "m6i.xlarge", "large-pods": "m6i.2xlarge"},
            {"workers": 3, "large-pods": 2},
        ),
        "large pods among the others": (
            manifests(APP, LARGE),
            {"workers": "m6i.4xlarge"},
            {"workers": 3},
        ),
        # By their totals, they would fit on six nodes.
        "no two of these pods share a node": (
            manifests(shape(4, 2_500), shape(4, 2_600, name="b")),
            {"workers": "m6i.xlarge"},
            {"workers": 8},
        ),
    },
)
def test_counted_members(changes, types, expected):
    counted = lay_out(changes).count_members(NodeTypes(tuple(types.items())))
    found = counted and [(member.pool.name, member.pool.desired) for member in counted.members]
    assert found == (expected and list(expected.items()))


def test_the_design_of_a_layout_has_the_kept_groups_last():
    layout = lay_out(WITH_GPU_GROUP)
    design = layout.build_design([layout.size_dedicated(layout.first, "m6i.xlarge")])
    assert [pool.name for pool in design.nodes.pools] == ["workers", "gpu"]


@named_cases(
    "own, is_plain, hosts_addons",
    {
        "general": (pod_group(), True, True),
        "labelled": (pod_group(labels=(("team", "data"),)), True, True),
        "tainted": (replace(pod_group(), taints=(Taint(key="team"),)), True, False),
        "Spot": (pod_group(spot=True), False, False),
        "one AZ": (pod_group(zones=(A,)), False, False),
    },
)
def test_plain_groups(own, is_plain, hosts_addons):
    assert (has_plain_nodes(own), can_host_addons(own)) == (is_plain, hosts_addons)
