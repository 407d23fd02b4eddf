"""The instance types, settings and size of one node group on its own."""

from dataclasses import replace
from decimal import Decimal

import pytest

from advisor.model.sections.shapes import LabelRequirement
from advisor.model.vocabulary import Architecture, OperatingSystem
from advisor.sizing.group_sizing import GroupSizer, SizedGroup, _is_compact, enlarge_root
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.support.tables import A, B, named_cases
from tests.unit.sizing.small_clusters import (
    AUTO_MODE,
    CATALOG,
    DEVELOPMENT,
    KARPENTER,
    KOPS,
    PREFIXES,
    ROOT_VOLUME_USD,
    WINDOWS,
    az_goal,
    cluster,
    get_kind,
    get_price,
    group,
    manifests,
    pod_group,
    pods,
    shape,
    template,
    totals,
)

SHAPES = manifests(shape())
SPARE = az_goal("normal")
APP = pod_group(pods(4))
GPU = pod_group(pods(gpus=1), accelerator="gpu")
NEURON = pod_group(pods(neuron_devices=1), accelerator="neuron")
EFA = pod_group(pods(efa_interfaces=1), efa=True)
IIS = pod_group(pods(), os=OperatingSystem.WINDOWS)
NODE_POOL = group(kind="karpenter")
INSTANCE_TYPE = "node.kubernetes.io/instance-type"


def sizer(changes=None):
    return GroupSizer(cluster(SHAPES | (changes or {})), CATALOG, orders=0)


def list_kinds(own, changes=None, base=None, **options):
    found = sizer(changes)
    candidates = found.list_candidates(own, found.adapt_pool(base or group(), own), 1, **options)
    return [get_kind(each.pool.instance_types[0]) for each in candidates]


def select_types(*names):
    """Return pods that name their instance types, and the workload that has them."""
    requirements = (LabelRequirement(key=INSTANCE_TYPE, values=names),)
    own = pods(node_selector=requirements)
    return pod_group(own, instance_requirements=requirements), manifests(own.shape)


GROWING = replace(pod_group(pods(16)), now=(pods(8),))


@named_cases(
    "own, changes, zones, nodes",
    {
        "the normal load": (GROWING, {}, 3, 2),
        "and a spare node": (GROWING, SPARE, 3, 3),
        "the peak and spare nodes": (GROWING, az_goal("peak"), 3, 6),
        "one of two AZs fails": (pod_group(pods(8), zones=(A, B)), SPARE, 2, 4),
        "a group in one AZ": (pod_group(pods(8), zones=(A,)), SPARE, 1, 2),
        "pods with volumes cannot move": (pod_group(pods(16, volumes=1)), SPARE, 3, 4),
        "a quorum uses each AZ": (pod_group(pods(3, volumes=1)), SPARE, 3, 3),
        "a pod does not fit": (pod_group(pods(1, 5_000)), SPARE, 3, None),
    },
)
def test_lower_bound_with_four_pods_on_a_node(own, changes, zones, nodes):
    assert sizer(changes).count_nodes(own, template(zones=("a", "b", "c")[:zones])) == nodes


UNPACKABLE = pod_group(pods(4, 2_500), pods(4, 2_600, name="b"))


@named_cases(
    "own, changes, least, nodes",
    {
        "three pods on a node": (APP, {}, 1, 2),
        "at least three nodes": (APP, {}, 3, 3),
        "no two pods share a node": (UNPACKABLE, {}, 1, 8),
        "with spare nodes": (UNPACKABLE, SPARE, 1, 12),
        "totals are not simulated": (UNPACKABLE, {"workload.shapes": []}, 1, 6),
        "nor are 2,101 pods": (pod_group(pods(1_051, 2_500), pods(1_050, 2_600)), {}, 1, 1_367),
    },
)
def test_size_on_xlarge_nodes(own, changes, least, nodes):
    sized = sizer(changes).size_group(own, group(), least=least, prefer="m6i.xlarge")
    assert (sized.pool.instance_types, sized.count) == (("m6i.xlarge",), nodes)
    assert sized.usd == nodes * (get_price("m6i.xlarge") + ROOT_VOLUME_USD)


@pytest.mark.parametrize("prefer", [None, "m6i.large"], ids=["no preference", "too small"])
def test_the_cheapest_type_is_taken_without_a_usable_preference(prefer):
    sized = sizer().size_group(pod_group(pods(1, 3_000)), group(), prefer=prefer)
    kind = get_kind(sized.pool.instance_types[0])
    assert (kind.vcpus, kind.memory_gib, sized.count) == (4, 8, 1)


LARGEST = pods(5_001, 1, one_per_node=True)


@named_cases(
    "own, message",
    {
        "more pods than AZs": (pod_group(pods(4, one_per_zone=True)), "only 3 of 4 pods can run"),
        "too many nodes": (pod_group(pods(name="b"), LARGEST), '"app": it needs more than the 5,0'),
        "no type is large enough": (pod_group(pods(), pods(1, 9_000_000, name="huge")), '"huge"'),
    },
)
def test_pods_that_no_group_runs(own, message):
    with pytest.raises(UnschedulableWorkloadError, match=message):
        sizer().size_group(own, group())


@named_cases(
    "own, name, nodes",
    {
        "fits": (APP, "m6i.large", 4),
        "another architecture": (APP, "m6g.large", None),
        "a pod does not fit": (pod_group(pods(1, 3_000)), "m6i.large", None),
        "a pod of the peak does not fit": (
            replace(pod_group(pods(), pods(1, 3_000)), now=(pods(), pods(0, 3_000))),
            "m6i.large",
            None,
        ),
        "a pod of the peak fits": (
            replace(pod_group(pods(), pods(1, 500)), now=(pods(), pods(0, 500))),
            "m6i.large",
            1,
        ),
        "5,000 nodes": (pod_group(pods(5_000)), "m6i.large", 5_000),
        "5,001 nodes": (pod_group(pods(5_001)), "m6i.large", None),
    },
)
def test_size_on_one_type(own, name, nodes):
    sized = sizer().size_on_type(own, group(), name)
    assert (sized and sized.count) == nodes


@named_cases(
    "own, base, fields",
    {
        "general": (APP, {}, {"custom_image": "ami-1", "spot_percent": 0, "os": "linux"}),
        "Spot": (pod_group(pods(), spot=True), {}, {"spot_percent": 100}),
        "no volumes": (APP, {"hosts_zonal_volumes": True}, {"hosts_zonal_volumes": False}),
        "volumes": (pod_group(pods(volumes=1)), {}, {"hosts_zonal_volumes": True}),
        "a GPU needs another AMI": (GPU, {}, {"custom_image": None}),
        "so does Graviton": (
            pod_group(pods(), architecture=Architecture.ARM64),
            {},
            {"custom_image": None, "architecture": "arm64"},
        ),
        "Windows": (IIS, {"auto_repair": True}, WINDOWS | {"auto_repair": False}),
    },
)
def test_settings_follow_the_pods(own, base, fields):
    pool = sizer().adapt_pool(group(custom_image="ami-1", **base), own)
    assert {name: getattr(pool, name) for name in fields} == fields
    assert pool.root.size_gib == (128 if own is GPU else 64)


@named_cases(
    "own, changes, base, reason",
    {
        "Windows on EKS": (IIS, {}, {}, None),
        "Windows on kops": (IIS, KOPS, {}, "Windows nodes"),
        "Windows with Auto Mode": (IIS, AUTO_MODE, {"kind": "auto-mode"}, "Windows nodes"),
        "EFA with CloudFormation": (EFA, {}, {}, None),
        "EFA with Terraform": (EFA, {"provisioner.tool": "terraform"}, {}, None),
        "EFA with eksctl": (EFA, {"provisioner.tool": "eksctl"}, {}, None),
        "EFA with Cluster API": (EFA, {"provisioner.tool": "capa"}, {}, "placement group"),
        "EFA with Auto Mode": (EFA, AUTO_MODE, {"kind": "auto-mode"}, "placement group"),
        "EFA with a public IP": (EFA, {}, {"public_ip": True}, "no public IP"),
        "a public IP alone": (APP, {}, {"public_ip": True}, None),
        "Neuron on EKS": (NEURON, {}, {}, None),
        "Neuron on kops": (NEURON, KOPS, {}, "Neuron driver"),
        "a GPU on kops": (GPU, KOPS, {}, None),
    },
)
def test_platforms_that_lack_the_nodes(own, changes, base, reason):
    if reason is None:
        assert sizer(changes).adapt_pool(group("base", **base), own).name == own.name
        return
    with pytest.raises(UnschedulableWorkloadError, match=reason):
        sizer(changes).adapt_pool(group(**base), own)


@named_cases(
    "changes, base, name, max_pods",
    {
        "58 addresses": ({}, {}, "m6i.xlarge", None),
        "with prefixes": (PREFIXES, {}, "m6i.xlarge", 110),
        "with prefixes on 32 vCPUs": (PREFIXES, {}, "m6i.8xlarge", 250),
        "Karpenter would use 234 addresses": (KARPENTER, {"kind": "karpenter"}, "m6i.4xlarge", 110),
        "a managed node group has the cap": ({}, {}, "m6i.4xlarge", None),
        "Auto Mode": (PREFIXES | AUTO_MODE, {"kind": "auto-mode"}, "m6i.xlarge", None),
        "Windows": (PREFIXES, WINDOWS, "m6i.xlarge", None),
    },
)
def test_pod_limit_of_a_type(changes, base, name, max_pods):
    pool = sizer(changes).choose_type(group(**base), name)
    assert (pool.instance_types, pool.max_pods) == ((name,), max_pods)


@named_cases(
    "changes, max_pods, needed, expected",
    {
        "29 pods": ({}, None, 29, True),
        "30 pods": ({}, None, 30, False),
        "a limit of 29": ({}, 29, 30, True),
        "a limit of 30": ({}, 30, 0, False),
        "prefixes": (PREFIXES, 250, 0, True),
    },
)
def test_an_m6i_large_has_addresses_for_29_pods(changes, max_pods, needed, expected):
    assert sizer(changes).has_addresses(group(max_pods=max_pods), "m6i.large", needed) is expected


HUNGRY = totals(10, 1_000, 2_048) | {"workload.shapes": []}


@named_cases(
    "changes, base, name, expected",
    {
        "4 GiB": ({}, {}, "c6i.large", True),
        "2 GiB": ({}, {}, "t3.small", False),
        "4 GiB with prefixes": (PREFIXES, {}, "c6i.large", False),
        "8 GiB with prefixes": (PREFIXES, {}, "m6i.large", True),
        "4 GiB with Windows": ({}, WINDOWS, "c6i.large", False),
        "a node group counts the margin": (HUNGRY, {}, "c6i.large", True),
        "a NodePool cannot": (HUNGRY | AUTO_MODE, {"kind": "auto-mode"}, "c6i.large", False),
        "nor needs it for shapes": (AUTO_MODE, {"kind": "auto-mode"}, "c6i.large", True),
    },
)
def test_enough_memory(changes, base, name, expected):
    assert sizer(changes).has_enough_memory(name, group(**base)) is expected


@named_cases(
    "changes, kind, expected",
    {
        "development with 4 vCPUs": (DEVELOPMENT | totals(4), "managed-node-group", True),
        "with 5 vCPUs": (DEVELOPMENT | totals(5), "managed-node-group", False),
        "production": (totals(4), "managed-node-group", False),
        "Auto Mode": (DEVELOPMENT | totals(4) | AUTO_MODE, "auto-mode", False),
    },
)
def test_burstable_candidates(changes, kind, expected):
    assert any(each.burstable for each in list_kinds(APP, changes, group(kind=kind))) is expected


def test_usual_candidates_are_recent_and_have_one_type_of_each_size():
    kinds = list_kinds(APP)
    assert min(kind.generation for kind in kinds) == 6
    assert len({(kind.vcpus, kind.memory_gib) for kind in kinds}) == len(kinds)


@named_cases(
    "count, compact, smallest",
    {"twelve nodes": (12, True, 2), "thirteen": (13, True, 4), "not compact": (13, False, 2)},
)
def test_candidates_of_two_vcpus(count, compact, smallest):
    kinds = list_kinds(pod_group(pods(count)), compact=compact)
    assert min(kind.vcpus for kind in kinds) == smallest


@named_cases("cpu, expected", {"2 vCPUs": (2_000, False), "more": (2_001, True)})
def test_many_nodes_are_compact_above_two_vcpus(cpu, expected):
    assert _is_compact(SizedGroup(Decimal(1), 13, group(), template(cpu=cpu))) is expected


@named_cases(
    "cpu, prefers, largest",
    {
        "shared": (3_000, False, 64),
        "one pod": (3_000, True, 4),
        "every type holds two": (9, True, 64),
    },
)
def test_candidates_for_one_pod_on_a_node(cpu, prefers, largest):
    own = replace(pod_group(pods(2, cpu)), one_pod_per_node=prefers)
    assert max(kind.vcpus for kind in list_kinds(own)) == largest


def test_larger_types_are_only_for_pods_that_fit_on_no_other():
    assert min(kind.vcpus for kind in list_kinds(pod_group(pods(1, 70_000)))) > 64


def test_gpu_candidates_include_older_generations():
    kinds = list_kinds(GPU)
    assert {kind.accelerator_kind for kind in kinds} == {"gpu"}
    assert kinds[0].name == "g4dn.xlarge"


@named_cases(
    "names,",
    {
        "two of one size": (("m6a.xlarge", "m6i.xlarge"),),
        "older": (("m5.xlarge",),),
        "with a GPU": (("g4dn.xlarge",),),
        "bare metal": (("m5.metal",),),
        "bare metal with GPUs": (("g4dn.metal",),),
    },
)
def test_pods_get_the_types_that_they_name(names):
    assert {kind.name for kind in list_kinds(*select_types(*names))} == set(names)


def test_a_node_group_gets_three_substitutes_of_its_size():
    first, *others = sizer().diversify(group(), APP)
    assert first == "m6i.xlarge"
    assert [(get_kind(n).vcpus, get_kind(n).memory_gib) for n in others] == [(4, 16)] * 3


@named_cases(
    "own, name, oldest",
    {
        "categories start at the first type": (APP, "m7i.xlarge", 7),
        "listed types reach back to the fifth generation": (IIS, "m7i.xlarge", 5),
    },
)
def test_a_node_pool_gets_16_types(own, name, oldest):
    names = sizer(KARPENTER).diversify(group(instance=name, kind="karpenter"), own)
    assert (names[0], len(names)) == (name, 16)
    assert min(get_kind(each).generation for each in names) == oldest


def test_a_gpu_node_pool_keeps_older_substitutes():
    pool = group(instance="g4dn.xlarge", kind="karpenter")
    assert "g4dn.2xlarge" in sizer(KARPENTER).diversify(pool, GPU)


def test_substitutes_are_among_the_types_that_pods_name():
    own, workload = select_types("m6i.xlarge", "m5.xlarge")
    assert sizer(workload).diversify(group(), own) == ("m6i.xlarge", "m5.xlarge")


def test_substitutes_have_the_efa_interfaces_of_the_pods():
    names = sizer().diversify(group(instance="m6i.32xlarge", efa=True), EFA)
    assert len(names) > 1
    assert all(get_kind(name).efa_interfaces for name in names)


def test_substitutes_have_addresses_for_the_pod_limit():
    assert sizer().diversify(group(max_pods=200), APP) == ("m6i.xlarge",)


@named_cases(
    "own, pool, expected",
    {
        "a NodePool": (APP, NODE_POOL, ("c", "m", "r")),
        "a node group": (APP, group(), ()),
        "a GPU type": (GPU, group(instance="g4dn.xlarge", kind="karpenter"), ()),
        "EFA": (EFA, NODE_POOL, ()),
        "Windows": (IIS, NODE_POOL, ()),
        "named types": (select_types("m6i.xlarge")[0], NODE_POOL, ()),
    },
)
def test_instance_categories(own, pool, expected):
    assert sizer(KARPENTER).choose_categories(pool, own) == expected


def scratch(count, gib):
    return pods(count, 100, ephemeral_mib=gib * 1024)


@named_cases(
    "own, changes, nodes, gib",
    {
        # Each adds 20 GiB for images, divides by 0.9, and rounds up to tens.
        "all 60 GiB on one node": (pod_group(scratch(6, 10)), {}, 1, 90),
        "a third and one pod more": (pod_group(scratch(6, 10)), {}, 3, 60),
        "the largest pod more": (pod_group(scratch(1, 50), scratch(40, 1)), {}, 3, 120),
        "half after an AZ outage": (pod_group(scratch(6, 10)), SPARE, 3, 70),
        "three nodes remain in one of two AZs": (
            pod_group(scratch(12, 10), zones=(A, B)),
            SPARE,
            6,
            80,
        ),
        "the largest volume": (pod_group(scratch(1, 20_000)), {}, 1, 16_000),
    },
)
def test_root_volume_for_ephemeral_storage(own, changes, nodes, gib):
    assert sizer(changes).size_root(own, nodes) == gib


def test_ephemeral_storage_enlarges_the_root_volume_and_adds_no_node():
    sized = sizer().size_on_type(pod_group(scratch(2, 80)), group(), "m6i.xlarge")
    assert (sized.count, sized.pool.root.size_gib) == (1, 200)
    assert 160 * 1024 < sized.template.free.ephemeral < 200 * 1024


@named_cases(
    "kind, gib, expected",
    {
        "larger": ("managed-node-group", 65, (65, None)),
        "as large": ("managed-node-group", 64, (64, 30)),
        "Auto Mode": ("auto-mode", 65, (64, 30)),
    },
)
def test_enlarged_root_volume(kind, gib, expected):
    pool = enlarge_root(group(kind=kind, expected_root_gib=30), gib)
    assert (pool.root.size_gib, pool.expected_root_gib) == expected


def test_a_candidate_may_have_5000_nodes():
    own = pod_group(pods(5_000, one_per_node=True))
    assert {each.count for each in sizer().list_candidates(own, group(), 1)} == {5_000}
