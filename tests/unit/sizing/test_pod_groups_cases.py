"""The kind of node that pods need, and the name and taints of its node group."""

from dataclasses import replace

from advisor.model.queries.workload_kinds import selects_spot_nodes
from advisor.model.sections.infrastructure import Taint
from advisor.model.sections.shapes import LabelRequirement
from advisor.model.vocabulary import Architecture
from advisor.sizing.pod_groups import (
    NodeNeeds,
    drop_addons,
    find_unused_name,
    group_pods,
    split_off_large_pods,
    split_off_stateful_pods,
)
from tests.support.tables import A, B, C, named_cases
from tests.unit.sizing.small_clusters import pod_group, pods, shape

AMD64, ARM64 = Architecture.AMD64, Architecture.ARM64
ARCH, OS, ZONE = "kubernetes.io/arch", "kubernetes.io/os", "topology.kubernetes.io/zone"
CAPACITY_TYPE, NODE_GROUP = "karpenter.sh/capacity-type", "eks.amazonaws.com/nodegroup"
DATA = {"team": "data"}


def need(key, *values, operator="In"):
    return LabelRequirement(key=key, operator=operator, values=values)


def where(*arguments, **options):
    return {"node_selector": [need(*arguments, **options)]}


def either(*terms):
    return {"node_affinity": [{"requirements": term} for term in terms]}


def divide(*pod_sets, architecture=AMD64, taken=()):
    return group_pods([(each, each) for each in pod_sets], (A, B, C), architecture, taken)


def label(key, value):
    return {"labels": ((key, value),)}


TRAINING = {"kind": "Job", "gpus": 1}
GPU = {"accelerator": "gpu"}
FAMILY = need("karpenter.k8s.aws/instance-family", "m6i")
TYPE = need("node.kubernetes.io/instance-type", "m6i.large")
GPU_NAME = need("karpenter.k8s.aws/instance-gpu-name", "t4")
PROVIDER_LABELS = (
    "eks.amazonaws.com/x",
    "alpha.eksctl.io/x",
    "karpenter.k8s.aws/x",
    "kops.k8s.io/x",
    "karpenter.sh/x",
    "kubernetes.io/x",
    "gpu.nvidia.com/x",
    "node.kubernetes.io/windows-build",
    "not a key",
)


@named_cases(
    "fields, needs, name",
    {
        "nothing": ({}, {}, "workers"),
        "Linux": (where(OS, "linux"), {}, "workers"),
        "Windows": (where(OS, "windows"), {"os": "windows"}, "windows"),
        "Windows by the beta label": (where(f"beta.{OS}", "windows"), {"os": "windows"}, "windows"),
        "Graviton": (where(ARCH, "arm64"), {"architecture": ARM64}, "arm64"),
        "Graviton by the beta label": (
            where(f"beta.{ARCH}", "arm64"),
            {"architecture": ARM64},
            "arm64",
        ),
        "a GPU request": ({"gpus": 1}, GPU, "gpu"),
        "a GPU label": (
            where("nvidia.com/gpu.present", "true"),
            GPU
            | {
                "instance_requirements": (
                    LabelRequirement(key="nvidia.com/gpu.present", values=("true",)),
                )
            },
            "gpu",
        ),
        "no GPU label": (where("nvidia.com/gpu.present", operator="DoesNotExist"), {}, "workers"),
        "a GPU on Graviton": (
            {"gpus": 1} | where(ARCH, "arm64"),
            GPU | {"architecture": ARM64},
            "gpu",
        ),
        "Neuron": ({"neuron_cores": 1}, {"accelerator": "neuron"}, "neuron"),
        "EFA stays in one AZ": ({"efa_interfaces": 1}, {"efa": True, "zones": (A,)}, "efa"),
        "so does training": (TRAINING, GPU | {"zones": (A,)}, "gpu"),
        "unless each pod needs an AZ": (TRAINING | {"one_per_zone": True}, GPU, "gpu"),
        "or they need two": (TRAINING | {"zone_min_domains": 2}, GPU, "gpu"),
        "one AZ": (where(ZONE, B), {"zones": (B,)}, B),
        "two AZs": (where(ZONE, A, operator="NotIn"), {"zones": (B, C)}, "workers-2"),
        "every AZ": (where(ZONE, A, B, C), {}, "workers"),
        "Spot": (where(CAPACITY_TYPE, "spot"), {"spot": True}, "spot"),
        "a label": (where("team", "data", "web"), label("team", "data"), "data"),
        "a value that is valid": (where("team", "a b", "web"), label("team", "web"), "web"),
        "any value": (where("a.io/ssd", operator="Exists"), label("a.io/ssd", "true"), "ssd"),
        "an empty value": (where("ssd", ""), label("ssd", ""), "ssd"),
        "not a value": (where("team", "data", operator="NotIn"), {}, "workers"),
        "not a number": (where("tier", "3", operator="NotIn"), {}, "workers"),
        "greater": (where("tier", "3", operator="Gt"), label("tier", "4"), "workers-4"),
        "less": (where("tier", "3", operator="Lt"), label("tier", "2"), "workers-2"),
        "greater than a word": (where("tier", "x", operator="Gt"), {}, "workers"),
        "a label that the kubelet may set": (
            where("node.kubernetes.io/pool", "Big_Data"),
            label("node.kubernetes.io/pool", "Big_Data"),
            "big-data",
        ),
        "labels of providers": ({"select": dict.fromkeys(PROVIDER_LABELS, "x")}, {}, "workers"),
        "a managed node group": (where(NODE_GROUP, "etl"), {"group_name": "etl"}, "etl"),
        "a NodePool": (where("karpenter.sh/nodepool", "etl"), {"group_name": "etl"}, "etl"),
        "an instance group": (
            where("kops.k8s.io/instancegroup", "Bad_Name", "etl"),
            {"group_name": "etl"},
            "etl",
        ),
        "an instance family": (
            {"node_selector": [FAMILY]},
            {"instance_requirements": (FAMILY,)},
            "workers-2",
        ),
        "an instance type": (
            {"node_selector": [TYPE]},
            {"instance_requirements": (TYPE,)},
            "workers-2",
        ),
        "a GPU model": (
            {"node_selector": [GPU_NAME]},
            GPU | {"instance_requirements": (GPU_NAME,)},
            "gpu",
        ),
        "a custom label about instances": (
            where("a.io/instance-role", "db"),
            label("a.io/instance-role", "db"),
            "db",
        ),
        "the alternative that asks least": (
            either([need("team", "data")], [need(OS, "linux")]),
            {},
            "workers",
        ),
        "the selector applies to each alternative": (
            either([need(ZONE, B)]) | where("team", "data"),
            label("team", "data") | {"zones": (B,)},
            f"data-{B}",
        ),
        "a label that can be set": (
            either([need("kubernetes.io/hostname", "a")], [need("team", "data")]),
            label("team", "data"),
            "data",
        ),
        "an AZ can be set": (
            either([need("kubernetes.io/hostname", "a")], [need(ZONE, B)]),
            {"zones": (B,)},
            B,
        ),
        "so can the architecture": (
            either([need("kubernetes.io/hostname", "a")], [need(ARCH, "arm64")]),
            {"architecture": ARM64},
            "arm64",
        ),
        "a missing label needs no setting": (
            either([need("team", "data")], [need("kubernetes.io/hostname", "a", operator="NotIn")]),
            {},
            "workers",
        ),
    },
)
def test_needs_and_name_of_a_group(fields, needs, name):
    found = divide(pods(**fields))[-1]
    assert (found.needs, found.name) == (NodeNeeds(AMD64)._replace(**needs), name)


@named_cases(
    "fields, architecture",
    {
        "any": ({}, ARM64),
        "either": (where(ARCH, "amd64", "arm64"), ARM64),
        "x86": (where(ARCH, "amd64"), AMD64),
        "a GPU": ({"gpus": 1}, AMD64),
        "Windows": (where(OS, "windows"), AMD64),
    },
)
def test_architecture_where_graviton_is_preferred(fields, architecture):
    assert divide(pods(**fields), architecture=ARM64)[-1].needs.architecture is architecture


@named_cases(
    "fields, expected",
    {
        "Karpenter": (where(CAPACITY_TYPE, "spot"), True),
        "a managed node group": (where("eks.amazonaws.com/capacityType", "SPOT"), True),
        "either": (where(CAPACITY_TYPE, "spot", "on-demand"), False),
        "not Spot": (where(CAPACITY_TYPE, "spot", operator="NotIn"), False),
        "another label": (where("lifecycle", "spot"), False),
    },
)
def test_selectors_for_spot(fields, expected):
    assert selects_spot_nodes(shape(**fields)) is expected


@named_cases(
    "pod_sets, taken, expected",
    {
        "no pods": ([], (), {"workers": 0}),
        "equal needs share a group": ([pods(select=DATA)] * 2, (), {"workers": 0, "data": 2}),
        "no replicas at peak": ([pods(0, select=DATA)], (), {"workers": 0}),
        "a taken name": ([pods()], ["workers"], {"workers-2": 1}),
        "pods select the usual name": (
            [pods(select={NODE_GROUP: "workers"})],
            (),
            {"workers-2": 0, "workers": 1},
        ),
        "two kinds of node with one name": (
            [pods(select={NODE_GROUP: "etl"}), pods(select={NODE_GROUP: "etl"} | DATA)],
            (),
            {"workers": 0, "etl": 1, "etl-2": 1},
        ),
    },
)
def test_pod_sets_of_each_group(pod_sets, taken, expected):
    assert {each.name: len(each.peak) for each in divide(*pod_sets, taken=taken)} == expected


def test_a_group_has_the_current_and_the_peak_pods():
    (found,) = group_pods([(pods(0), pods(3))], (A,), AMD64)
    assert (found.now, found.peak) == ((pods(0),), (pods(3),))


def tolerate(key="team", select=DATA, **fields):
    return pods(select=select, tolerations=[{"key": key, **fields}])


def soft(name):
    return Taint(key="dedicated", value=name, effect="PreferNoSchedule")


@named_cases(
    "pod_sets, taints",
    {
        "general workers": ([tolerate(select={})], []),
        "no toleration": ([pods(select=DATA)], []),
        "the value of the label": ([tolerate()], [Taint(key="team", value="data")]),
        "the tolerated value": ([tolerate(value="x")], [Taint(key="team", value="x")]),
        "no such label": ([tolerate("etl", effect="NoSchedule")], [Taint(key="etl", value="true")]),
        "one workload lacks the toleration": ([tolerate(), pods(select=DATA)], []),
        "every taint": ([tolerate(None)], []),
        "only evictions": ([tolerate(effect="NoExecute")], []),
        "an invalid key": ([tolerate("a b")], []),
        "an invalid value": ([tolerate(value="a b")], []),
        "unhealthy nodes": ([tolerate("node.kubernetes.io/not-ready")], []),
        "control plane nodes": ([tolerate("node-role.kubernetes.io/control-plane")], []),
        "a GPU without a toleration": ([pods(gpus=1)], [soft("gpu")]),
        "EFA without a toleration": ([pods(efa_interfaces=1)], [soft("efa")]),
        "a GPU with one": (
            [pods(gpus=1, tolerations=[{"key": "nvidia.com/gpu"}])],
            [Taint(key="nvidia.com/gpu", value="true")],
        ),
    },
)
def test_taints_of_a_group(pod_sets, taints):
    assert list(divide(*pod_sets)[-1].taints) == taints


def list_moved(parts):
    return parts and [each.shape.name for each in parts[1].peak]


def big(cpu=0, mib=0, replicas=1, name="big", **fields):
    return pods(replicas, cpu, mib, name, **fields)


SMALL = pods(9, 100, 100)


@named_cases(
    "pod_sets, moved",
    {
        "fits on a large instance": ([SMALL, big(1_900, 6_144)], None),
        "too much CPU for one": ([SMALL, big(1_901)], ["big"]),
        "too much memory for one": ([big(mib=6_145), SMALL], ["big"]),
        "four times the typical pod": ([pods(9, 500), big(2_000)], ["big"]),
        "just under that": ([pods(9, 500), big(1_999)], None),
        "a vCPU counts as 4,000 MiB": ([pods(9, 500), big(mib=8_000)], ["big"]),
        "half of the pods are large": ([SMALL, big(2_000, replicas=9)], ["big"]),
        "most pods are large": ([SMALL, big(2_000, replicas=10)], None),
    },
)
def test_large_pods_are_split_off(pod_sets, moved):
    assert list_moved(split_off_large_pods(pod_group(*pod_sets), "apart")) == moved


def store(cpu, name="big"):
    return big(cpu, name=name, kind="StatefulSet")


@named_cases(
    "pod_sets, moved",
    {
        "large and stateful": ([SMALL, store(2_000)], ["big"]),
        "stateless": ([SMALL, big(2_000)], None),
        "small": ([SMALL, store(1_900)], None),
        "no other pods": ([store(2_000)], None),
        "over half of the largest": ([SMALL, store(6_000), store(3_001, "b")], ["big", "b"]),
        "half of it": ([SMALL, store(6_000), store(3_000, "b")], ["big"]),
    },
)
def test_stateful_pods_are_split_off(pod_sets, moved):
    assert list_moved(split_off_stateful_pods(pod_group(*pod_sets), "apart")) == moved


def test_a_split_keeps_the_taints_and_adds_a_soft_one():
    taint = Taint(key="team")
    whole = replace(pod_group(SMALL, store(2_000)), taints=(taint,))
    rest, apart = split_off_stateful_pods(whole, "apart")
    assert rest == replace(whole, now=(SMALL,), peak=(SMALL,))
    assert (apart.name, apart.one_pod_per_node) == ("apart", True)
    assert apart.taints == (taint, soft("apart"))


@named_cases(
    "fields, replicas",
    {
        "equal requests": ({}, [5]),
        "other requests": ({"cpu": 500}, [2, 3]),
        "a node selector": ({"select": DATA}, [2, 3]),
        "node affinity": (either([need("team", "data")]), [2, 3]),
        "a toleration": ({"tolerations": [{}]}, [2, 3]),
        "anti-affinity": ({"one_per_node": True}, [2, 3]),
        "a spread constraint": ({"zone_max_skew": 1}, [2, 3]),
    },
)
def test_plain_pods_are_merged(fields, replicas):
    merged = pod_group(pods(2), pods(3, **fields)).merged
    assert [each.replicas for each in merged.now] == replicas


def test_pods_with_volumes_are_not_merged():
    assert len(pod_group(pods(2, volumes=1), pods(3, volumes=1)).merged.peak) == 2


def test_addons_are_dropped():
    assert drop_addons(pod_group(pods(name="add-on coredns"), SMALL)) == pod_group(SMALL)


@named_cases(
    "taken, name", {"free": ([], "a"), "taken": (["a"], "a-2"), "both": (["a", "a-2"], "a-3")}
)
def test_unused_name(taken, name):
    assert find_unused_name("a", taken) == name
