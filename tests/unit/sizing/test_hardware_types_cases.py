"""The order of matching instance types, the nearest type, and the devices of mixed groups."""

import pytest

from advisor.catalog.instance_labels import AUTO_MODE_ATTRIBUTES, describe_instance_type
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.stated_pods import STATED_POD_FIELDS
from advisor.model import paths
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Architecture, InstanceStore
from advisor.plan.capacity.instance_ranges import list_launchable_types
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.nodes.type_labels import follows_from_type
from advisor.sizing.hardware_types import _list_drawbacks, has_hardware
from advisor.sizing.missing_hardware import _measure_label, explain_missing_hardware
from advisor.sizing.pod_groups import NodeNeeds
from tests.support.tables import named_cases
from tests.unit.sizing.test_hardware_cases import (
    AUTO,
    CATALOG,
    GROUP,
    LOCAL,
    NVME,
    K,
    app,
    kind,
    label,
    load,
    size,
)

PLAIN, ARM = NodeNeeds(Architecture.AMD64), NodeNeeds(Architecture.ARM64)
GPU, NEURON = PLAIN._replace(accelerator="gpu"), PLAIN._replace(accelerator="neuron")
RAID0 = PLAIN._replace(instance_store=InstanceStore.RAID0)
VOLUMES = PLAIN._replace(instance_store=InstanceStore.VOLUMES)
ARM_RAID0 = RAID0._replace(architecture=Architecture.ARM64)


@named_cases(
    "name, needs, drawbacks",
    {
        "the smallest usual size": ("m6a.large", PLAIN, ""),
        "the largest usual size": ("m6a.16xlarge", PLAIN, ""),
        "too large": ("m6a.24xlarge", PLAIN, "has_extreme_size"),
        "one vCPU": ("m7a.medium", PLAIN, "has_extreme_size"),
        "old": ("m5.large", PLAIN, "is_old"),
        "Xen": ("m4.large", PLAIN, "is_legacy is_old"),
        "bare metal": ("m6a.metal", PLAIN, "is_legacy has_extreme_size"),
        "flex": ("m7i-flex.large", PLAIN, "shares_cpu"),
        "Graviton": ("m6g.large", PLAIN, "needs_other_images has_other_architecture"),
        "x86 for Graviton": ("m6a.large", ARM, "has_other_architecture"),
        "needless disks": ("i4i.large", PLAIN, "is_specialized is_old"),
        "wanted disks": ("i4i.large", RAID0, ""),
        "wanted im disks": ("im4gn.large", ARM_RAID0, ""),
        "wanted is disks": ("is4gen.large", ARM_RAID0, ""),
        "old disks": ("i3en.large", RAID0, "is_old"),
        "hard disks": ("d3.xlarge", RAID0, "is_specialized is_old"),
        "a needless GPU": ("g6.xlarge", PLAIN, "has_other_accelerator"),
        "an FPGA": ("f2.6xlarge", PLAIN, "has_other_accelerator"),
        "a wanted GPU": ("p4d.24xlarge", GPU, ""),
        "a fraction": ("g6f.xlarge", GPU, "has_other_accelerator"),
        "Inferentia2": ("inf2.xlarge", NEURON, ""),
        "the first Inferentia": ("inf1.xlarge", NEURON, "has_other_accelerator"),
    },
)
def test_what_speaks_against_a_type(name, needs, drawbacks):
    found = _list_drawbacks(kind(name), needs, lacks_zones=False)._asdict()
    assert " ".join(field for field, applies in found.items() if applies) == drawbacks


@named_cases(
    "name, needs, has",
    {
        "scratch disks": ("m6id.large", RAID0, True),
        "no scratch disks": ("m6i.large", RAID0, False),
        "disks for volumes": ("m6id.large", VOLUMES, True),
        "an unknown number of disks": ("g4ad.xlarge", VOLUMES, False),
        "exactly the GPU memory": ("g4dn.xlarge", GPU._replace(gpu_memory_mib=16_384), True),
        "less": ("g4dn.xlarge", GPU._replace(gpu_memory_mib=16_385), False),
    },
)
def test_a_type_has_the_hardware(name, needs, has):
    assert has_hardware(kind(name), needs) is has


@named_cases(
    "requirement, name, distance",
    {
        "met": (NVME, "i4i.2xlarge", 0),
        "no label": (NVME, "m6a.large", 2),
        "a number": (label(K + "cpu", "In", "8", "100"), "m6a.large", 0.875),
        "on the bound": (label(K + "cpu", "Gt", "2"), "m6a.large", 1e-9),
        "a word": (label(K + "family", "In", "M6x"), "m6a.large", 1 / 3),
        "a number for a word": (label(K + "family", "In", "777"), "m6a.large", 1),
        "a word for a number": (label(K + "cpu", "In", "two"), "m6a.large", 1),
        "a label that must be absent": (label(K + "cpu", "DoesNotExist"), "m6a.large", 1),
    },
)
def test_how_far_a_type_is_from_a_requirement(requirement, name, distance):
    assert _measure_label(requirement, kind(name)) == pytest.approx(distance)


def test_the_nearest_type_misses_the_fewest_conditions_and_only_those_are_described():
    pods = app(label(K + "gpu-name", "In", "l4"), gpus=9)
    needs = GPU._replace(instance_requirements=pods.node_selector)
    error = explain_missing_hardware(pods, needs, "us-east-1", CATALOG)
    assert error.message.endswith("the nearest is g6.48xlarge, with 8 x NVIDIA GPU.")
    assert explain_missing_hardware(app(gpus=8), needs, "us-east-1", CATALOG) is None


def test_every_described_label_is_evaluated():
    names = describe_instance_type(kind("g6e.xlarge")).keys()
    assert len(names) == 19
    assert all(follows_from_type(K + name) for name in names)
    assert {name for name in names if follows_from_type(AUTO + name)} == AUTO_MODE_ATTRIBUTES
    assert len(AUTO_MODE_ATTRIBUTES) == 15


def test_a_mixed_node_group_offers_the_least_of_its_devices():
    types = ("g6e.xlarge", "g4dn.xlarge")
    pool = NodePool(name="a", kind=GROUP, instance_types=types, instance_store="volumes")
    template = build_node_template(pool, load("eks-standard", app(**LOCAL)), CATALOG)
    assert (template.gpu_memory_mib, template.local_disk_gib) == (16_384, 115)


@pytest.mark.parametrize("use", ["unused", "raid0"])
def test_the_types_that_a_range_may_launch(use):
    general = {"name": "a", "kind": "karpenter", "instance_types": ["m7a.xlarge"]}
    pools = [
        general | {"instance_categories": ["m"]},
        general | {"name": "b", "instance_store": use},
    ]
    design = paths.replace(load("spot-saver"), {"nodes.pools": pools})
    names = set(list_launchable_types(design.nodes.pools[0], design, CATALOG))
    assert {"m7a.large", "m7i.48xlarge"} <= names
    assert not {"m7a.medium", "m7i-flex.large", "m6a.large", "c7a.large"} & names
    assert ("m8id.large" in names) is (use == "unused")


def test_fallback_types_are_no_smaller_than_the_first():
    pods = app(label(K + "gpu-manufacturer", "In", "nvidia"), gpus=4)
    first, *others = map(kind, size(pods).instance_types)
    assert first not in others
    assert (first.vcpus, first.memory_gib) in {(each.vcpus, each.memory_gib) for each in others}
    for other in others:
        assert other.vcpus >= first.vcpus
        assert other.memory_gib >= first.memory_gib
        assert other.accelerator_count >= first.accelerator_count


def test_plain_gpu_pods_get_the_cheapest_gpu():
    assert size(app(gpus=1)).instance_types[0] == "g4dn.xlarge"


def test_each_need_that_makes_pod_shapes_is_a_stated_pod_field():
    parts = (part for need in NEEDS for part in need.parts if part.settings)
    following = {p.path for p in parts if p.settings.__module__.endswith("stated_pods")}
    assert following == set(STATED_POD_FIELDS)
