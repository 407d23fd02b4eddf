"""Describing and editing node groups, and why one instance type loses against another."""

from decimal import Decimal
from types import SimpleNamespace

import pytest

from advisor.errors import DesignError
from advisor.model.derived_fields import HELD_TYPES, list_given_fields
from advisor.recommend import type_comparison
from advisor.recommend.derivation.quick_scenarios import simplify_scenarios
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.group_edits import (
    answer_group_questions,
    can_remove_node_group,
    choose_type_option,
    copy_node_group,
    release_node_counts,
)
from advisor.recommend.layouts import (
    compute_spot_share,
    describe_nodes,
    has_fixed_nodes,
    has_plain_node_groups,
)
from advisor.recommend.recommender import Recommender
from advisor.recommend.stages import Choice
from advisor.recommend.type_comparison import TypeOption, compare_instance_types, find_drawback
from tests.support.tables import A, named_cases, sizes, workers
from tests.unit.recommend.records import (
    AUTO_MODE,
    CATALOG,
    EXISTS,
    IMPORTED,
    KARPENTER,
    NO_ZONE_GOAL,
    SPOT,
    TAINTS,
    eks,
    get_derivation_context,
    group,
    groups,
    kops,
    mark,
    option_row,
    pods,
    requests,
    sketch,
)

TYPES, MAXIMUM = "nodes.pools[workers].instance_types", "nodes.pools[workers].max"
ARM = workers(instance_types=["m7g.large"], architecture="arm64")


@named_cases(
    "changes, is_plain",
    {
        "workers": ({}, True),
        "every planned name": (
            groups(*map(group, ("workers", "system", "spot", "general-purpose"))),
            True,
        ),
        "the system label": (workers(labels={"node-role": "system"}), True),
        "allowed Graviton": (ARM | {"goals.allow_graviton": True}, True),
        "other Graviton": (ARM, False),
        "an import": (IMPORTED, False),
        "a pinned application": (
            {"workload.applications": [{"name": "web", "runs_on": "workers"}]},
            False,
        ),
        "no group": (groups(), False),
        "one other name": (groups(group("workers"), group("web")), False),
        "Fargate": (workers(kind="fargate"), False),
        "Windows": (workers(os="windows"), False),
        "a taint": (workers(taints=TAINTS), False),
        "an AZ": (workers(zones=[A]), False),
        "EFA": (workers(efa=True), False),
        "a custom AMI": (workers(custom_image="ami-1"), False),
        "another label": (workers(labels={"team": "shop"}), False),
        "local disks": (workers(instance_types=["m6id.large"]), False),
    },
)
def test_plain_node_groups(changes, is_plain):
    assert has_plain_node_groups(eks(changes)) is is_plain


@named_cases(
    "changes, expected",
    {"node groups": ({}, True), "Karpenter": (KARPENTER, False), "Auto Mode": (AUTO_MODE, False)},
)
def test_fixed_nodes(changes, expected):
    assert has_fixed_nodes(eks(changes)) is expected


def of_types(*names):
    return groups(*(group(f"group-{n}", f"{name}.large") for n, name in enumerate(names)))


@named_cases(
    "changes, share, text",
    {
        "On-Demand": ({}, 0, "3 x m6i.large"),
        "no nodes": (sizes(0, 0, 6) | SPOT, 0, "no nodes"),
        "Spot counts by vCPUs": (
            groups(group("workers"), group("spot", "m6i.xlarge", desired=6, spot_percent=100)),
            0.8,
            "6 x m6i.xlarge + 3 x m6i.large, 80% Spot",
        ),
        "an unknown type": (workers(instance_types=["z99.large"]) | SPOT, 0, "3 x z99.large"),
        "three types": (
            of_types("m6i", "m6i", "c6i", "r6i"),
            0,
            "6 x m6i.large + 3 x c6i.large + 3 x r6i.large",
        ),
        "four types": (of_types("m6i", "m6a", "c6i", "r6i"), 0, "12 nodes in 4 groups"),
    },
)
def test_description_of_the_nodes(changes, share, text):
    design = eks(changes)
    assert (compute_spot_share(design, CATALOG), describe_nodes(design, CATALOG)) == (share, text)


WEB, NODE_POOL = group("web"), group("pool", kind="karpenter")


@named_cases(
    "design, expected",
    {
        "the only group": (eks(), False),
        "one of two": (eks(groups(group("workers"), WEB)), True),
        "the last workers beside system nodes": (eks(groups(WEB, group("system"))), False),
        "the last workers beside a tainted group": (
            eks(groups(WEB, group("db", taints=TAINTS))),
            False,
        ),
        "system nodes beside workers": (eks(groups(group("system"), WEB)), True),
        "the last nodes for Karpenter": (eks(groups(group("system"), NODE_POOL)), False),
        "Karpenter has other nodes": (eks(groups(group("system"), WEB, NODE_POOL)), True),
        "Karpenter runs on Fargate": (
            eks(groups(group("system"), NODE_POOL), {"autoscaling.karpenter.runs_on": "fargate"}),
            True,
        ),
        "Karpenter runs on the control plane": (kops(groups(group("system"), NODE_POOL)), True),
        "one of two NodePools": (eks(groups(group("web", kind="karpenter"), NODE_POOL)), True),
    },
)
def test_removing_the_first_group(design, expected):
    assert can_remove_node_group(design, design.nodes.pools[0], CATALOG) is expected


@named_cases(
    "name, copy",
    {"a name": ("web", "web-2"), "the longest name": ("w" * 63, "w" * 59)},
)
def test_name_of_a_copy(name, copy):
    design = eks(workers(name=name))
    assert copy_node_group(design.nodes.pools[0], design).name == copy


class RecordingRecommender:
    def __init__(self):
        self.asked = []

    def apply(self, design, decision, value, pool):
        self.asked.append(decision.id)
        return design


def test_counts_and_the_name_are_answered_last():
    order = ["pool-spot", "pool-min", "pool-max", "pool-on-demand-base", "pool-name"]
    advisor = RecordingRecommender()
    answer_group_questions(eks(), "workers", dict.fromkeys(reversed(order)), advisor, CATALOG)
    assert advisor.asked == order


def adapt(changes, *types):
    answers = {"pool-types": list(types)}
    return answer_group_questions(
        eks(changes), "workers", answers, RecordingRecommender(), CATALOG
    ).nodes.pools[0]


@named_cases(
    "changes, name, architecture, max_pods",
    {
        "Graviton": ({}, "m7g.large", "arm64", None),
        "x86": (ARM, "m6i.large", "amd64", None),
        "an unknown type": (ARM, "z99.large", "arm64", None),
        "the user's pod limit": (workers(max_pods=17), "m6i.xlarge", "amd64", 17),
    },
)
def test_a_group_follows_its_new_type(changes, name, architecture, max_pods):
    pool = adapt(changes, name)
    assert (pool.architecture, pool.max_pods) == (architecture, max_pods)


def test_a_planned_pod_limit_is_that_of_the_smallest_type():
    limit = {"network.prefix_delegation": True} | workers(max_pods=110)
    assert adapt(limit, "m6i.16xlarge").max_pods == 250
    assert adapt(limit, "m6i.16xlarge", "m6i.xlarge").max_pods == 110


def test_architectures_cannot_be_mixed():
    with pytest.raises(DesignError, match="cannot mix"):
        adapt({}, "m6i.large", "m7g.large")


@pytest.fixture
def derivations(monkeypatch):
    calls = []

    def derive(given, context):
        calls.append(given)
        return Derivation(given.design, None, {}, (), None)

    monkeypatch.setattr(edit_module, "derive_design", derive)
    return calls


SMALL = eks(requests(10))


@named_cases(
    "design, is_current, is_recommended, is_given, is_derived",
    {
        "another type": (mark(SMALL), False, False, True, False),
        "the recommended type": (mark(SMALL, held=[HELD_TYPES]), False, True, False, True),
        "the given type is the recommended one": (mark(SMALL, TYPES), True, True, False, True),
        "the derived type is": (mark(SMALL), True, True, False, False),
        "the current type is not": (mark(SMALL), True, False, False, False),
        "a preset": (SMALL, False, True, True, False),
    },
)
def test_choosing_a_compared_type(
    derivations, design, is_current, is_recommended, is_given, is_derived
):
    name = "m6i.large" if is_current else "m6i.xlarge"
    pool = design.nodes.pools[0].model_copy(update={"instance_types": (name,)})
    option, advisor = (
        TypeOption(pool, None, is_current, is_recommended),
        Recommender(sketch, CATALOG),
    )
    after = choose_type_option(design, option, advisor, get_derivation_context())
    assert after.nodes.pools[0].instance_types == (name,)
    assert (TYPES in list_given_fields(after), bool(derivations)) == (is_given, is_derived)
    assert after.origin.held == ()


@named_cases(
    "design, fields",
    {
        "a given count": (mark(eks(), MAXIMUM, TYPES), [{TYPES}]),
        "derived counts": (mark(eks(), TYPES), []),
        "a running cluster": (mark(eks(EXISTS), MAXIMUM), []),
    },
)
def test_releasing_the_counts(derivations, design, fields):
    release_node_counts(design, "workers", get_derivation_context())
    assert [given.fields for given in derivations] == fields


@named_cases(
    "changes, planned, options",
    {
        "smallest first": (
            {},
            "m6a.4xlarge",
            ["m6a.large", "m6i.large =", "m6i.xlarge", "m6a.4xlarge *"],
        ),
        "its own type is planned": ({}, "m6i.large", ["m6a.large", "m6i.large =*", "m6i.xlarge"]),
        "the user set it up": ({}, None, ["m6a.large", "m6i.large =", "m6i.xlarge"]),
        "the cluster exists": (EXISTS, "m6a.4xlarge", ["m6a.large", "m6i.large =", "m6i.xlarge"]),
        "an unknown type": (workers(instance_types=["z99.large"]), None, []),
    },
)
def test_compared_types(monkeypatch, changes, planned, options):
    monkeypatch.setattr(
        type_comparison, "choose_instance_types", lambda *_: planned and Choice([planned], "")
    )
    monkeypatch.setattr(
        type_comparison, "list_nearest_types", lambda *_: ["m6i.xlarge", "m6a.large"]
    )
    design = eks(changes)
    found = compare_instance_types(design, design.nodes.pools[0], CATALOG).options
    marked = (f"{o.node.instance.name} {'=' * o.is_current}{'*' * o.is_recommended}" for o in found)
    assert [each.strip() for each in marked] == options


def typed(name, count, usd, *changes, per_pod=None, too_large=()):
    """Return a design with ``count`` nodes for 20 vCPUs and 40 GiB, its node and its total."""
    design = eks(workers(instance_types=[name]), sizes(count, count, count), *changes)
    node = SimpleNamespace(
        instance=CATALOG.instance_type(name), usd_per_pod=per_pod, too_large=too_large
    )
    return design, node, usd


def lose(own, best):
    arguments = []
    for design, node, usd in (own, best):
        row = option_row("pool-types", "", usd and sketch(usd, design))
        arguments += [TypeOption(design.nodes.pools[0], node, False, False), row]
    return find_drawback(*arguments, CATALOG)


BEST = typed("m6i.xlarge", 12, 1000, per_pod=Decimal(7))
CAPPED = workers(max_pods=110)
TINY_VPC = {"network.vpc_cidr": "10.0.0.0/24"}
LITTLE_MEMORY = {"workload.memory_requests_gib": 10}
MANY_SMALL_PODS = {"workload.pods": 2000, "network.prefix_delegation": True} | workers(max_pods=250)


def beside_spot(name, other, usd):
    pools = groups(group("workers", name, min=6, desired=6), group("spot", other, spot_percent=100))
    return eks(pools), typed(name, 6, usd)[1], usd


@named_cases(
    "own, best, summary",
    {
        "a pod does not fit": (typed("m6i.large", 12, 900, too_large=("db",)), BEST, "Too small"),
        "it is rejected": (typed("m6a.xlarge", 12, None), BEST, None),
        "the best is rejected": (BEST, typed("m6a.xlarge", 12, None), None),
        "only it lacks addresses": (typed("m6a.xlarge", 12, 900, TINY_VPC), BEST, "Too few IPs"),
        "both do": (
            typed("m6a.xlarge", 12, 900, TINY_VPC),
            typed("m6i.xlarge", 12, 1000, TINY_VPC),
            "Size-dependent",
        ),
        "crowded nodes": (typed("m6a.4xlarge", 3, 900, MANY_SMALL_PODS), BEST, "Over 110 pods"),
        "no node in one AZ": (typed("m6a.xlarge", 2, 900), BEST, "Too few nodes"),
        "neither has one": (
            typed("m6a.xlarge", 2, 900),
            typed("m6i.xlarge", 2, 1000),
            "Size-dependent",
        ),
        "a third of the capacity on one node": (
            typed("m6a.4xlarge", 3, 900),
            BEST,
            "Too few nodes",
        ),
        "the same price is no excuse": (typed("m6i.4xlarge", 3, 1000), BEST, "Too few nodes"),
        "a quarter of it": (typed("m6a.2xlarge", 4, 900), BEST, "Size-dependent"),
        "a third, on nodes of the same size": (
            typed("m6a.xlarge", 3, 900),
            BEST,
            "Size-dependent",
        ),
        "13 small nodes": (typed("m6a.large", 13, 900), BEST, "Many nodes"),
        "12 small nodes": (typed("m6a.large", 12, 900), BEST, "Size-dependent"),
        "13 larger nodes": (typed("m6a.xlarge", 13, 900), BEST, "Size-dependent"),
        "96 vCPUs": (
            typed("m6a.24xlarge", 4, 900, CAPPED),
            typed("m6i.xlarge", 96, 1000),
            "Very large",
        ),
        "64 vCPUs": (
            typed("m6a.16xlarge", 4, 900, CAPPED),
            typed("m6i.xlarge", 96, 1000),
            "Size-dependent",
        ),
        "96 vCPUs with GPUs": (
            typed("g5.24xlarge", 4, 900, CAPPED),
            typed("g6.xlarge", 96, 1000),
            "Size-dependent",
        ),
        "2 GiB for each vCPU": (typed("c6i.xlarge", 12, 900), BEST, "Little memory"),
        "enough for these pods": (
            typed("c6i.xlarge", 12, 900, LITTLE_MEMORY),
            BEST,
            "Size-dependent",
        ),
        "burstable": (typed("t3.xlarge", 12, 900), BEST, "Burstable"),
        "both are burstable": (
            typed("t3a.xlarge", 12, 900),
            typed("t3.xlarge", 12, 1000),
            "Size-dependent",
        ),
        "an older generation": (typed("m5a.xlarge", 12, 900), BEST, "Older"),
        "older and dearer": (typed("m5.xlarge", 15, 1100), BEST, None),
        "the same total": (typed("m6a.xlarge", 12, 1000), BEST, None),
        "more Spot": (typed("m6a.xlarge", 12, 900, SPOT), BEST, "More Spot"),
        "more Spot at the same total": (typed("m6a.xlarge", 12, 1000, SPOT), BEST, "More Spot"),
        "cheaper only on Spot": (
            typed("m7i.xlarge", 12, 900, SPOT),
            typed("m6i.xlarge", 12, 1000, SPOT),
            "Spot price",
        ),
        "cheaper either way": (
            typed("m6a.xlarge", 12, 900, SPOT),
            typed("m6i.xlarge", 12, 1000, SPOT),
            "Size-dependent",
        ),
        "a dearer type without Spot": (
            typed("m7i.xlarge", 12, 900),
            BEST,
            "Size-dependent",
        ),
        "another type than the Spot group": (
            beside_spot("m6a.xlarge", "m6i.xlarge", 900),
            beside_spot("m6i.xlarge", "m6i.xlarge", 1000),
            "Mixed types",
        ),
        "dearer, with little memory": (typed("c7i.2xlarge", 12, 1100), BEST, "Little memory"),
        "more nodes for the memory margin": (
            typed("c7i.xlarge", 15, 1100),
            BEST,
            "Needs more nodes",
        ),
        "cheaper for each pod": (
            typed("m6i.2xlarge", 9, 1100, per_pod=Decimal(6)),
            BEST,
            "Higher total",
        ),
        "the same for each pod": (typed("m6i.2xlarge", 9, 1100, per_pod=Decimal(7)), BEST, None),
        "the best has no price for a pod": (
            typed("m6i.2xlarge", 9, 1100, per_pod=Decimal(6)),
            typed("m6i.xlarge", 12, 1000),
            None,
        ),
    },
)
def test_drawback(own, best, summary):
    found = lose(own, best)
    assert (found and found.summary) == summary


@named_cases(
    "own, sentence",
    {
        "rounding": (
            typed("m6a.xlarge", 12, 930),
            "It saves $70/month only at this pod count. m6i.xlarge stays",
        ),
        "spare nodes": (
            typed("m6i.2xlarge", 9, 1100, per_pod=Decimal(6)),
            "With AZ outage headroom, it needs 9 whole nodes, and costs $100/month more than m6i",
        ),
        "no spare nodes": (
            typed("m6i.2xlarge", 9, 1100, NO_ZONE_GOAL, per_pod=Decimal(6)),
            "It needs 9 whole",
        ),
    },
)
def test_sentence_of_a_drawback(own, sentence):
    assert lose(own, BEST).sentence.startswith(sentence)


def shape(name, **fields):
    return pods(name=name, **fields)["workload.shapes"][0]


@named_cases(
    "count, second, replicas",
    {
        "500 pods": (500, {}, [3, 3]),
        "501 pods": (501, {}, [6]),
        "two replicas": (501, {"replicas": 2}, [3, 2]),
        "other requests": (501, {"cpu_millicores": 100}, [3, 3]),
    },
)
def test_many_similar_pods_are_merged_for_the_scenarios(count, second, replicas):
    design = eks({"workload.pods": count, "workload.shapes": [shape("a"), shape("b", **second)]})
    merged = simplify_scenarios(sketch(1000, design)).scenarios.cluster.design.workload.shapes
    assert [each.replicas for each in merged] == replicas


@named_cases(
    "fields, names",
    {
        "stateless": ({}, ["a"]),
        "StatefulSets": ({"kind": "StatefulSet"}, ["a", "b"]),
        "one pod on each node": ({"one_per_node": True}, ["a", "b"]),
    },
)
def test_only_unconstrained_workloads_are_merged(fields, names):
    workload = {
        "workload.pods": 501,
        "workload.shapes": [shape("a", **fields), shape("b", **fields)],
        "workload.applications": [{"name": "a"}, {"name": "b"}],
    }
    merged = simplify_scenarios(sketch(1000, eks(workload))).scenarios.cluster.design.workload
    assert (
        [each.name for each in merged.shapes]
        == [each.name for each in merged.applications]
        == names
    )
