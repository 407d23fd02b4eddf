"""A refusal names a type that can replace the missing one, and a label tells the truth."""

import pytest

from advisor.model.vocabulary import Architecture
from advisor.plan.nodes.gpu_labels import is_true_of
from advisor.sizing.missing_hardware import explain_missing_hardware
from advisor.sizing.pod_groups import NodeNeeds, _is_provider_label
from tests.support.tables import named_cases
from tests.unit.sizing.test_hardware_cases import CATALOG, PRODUCT, K, app, kind, label, size

MEMORY = "nvidia.com/gpu.memory"


@pytest.mark.parametrize(
    ("value", "is_true"), [("22888", True), ("23028", True), ("23034", False), ("24000", False)]
)
def test_gpu_memory_is_what_ec2_or_the_driver_reports(value, is_true):
    assert is_true_of(MEMORY, value, kind("g5.xlarge")) is is_true


@named_cases(
    "requirement, nearest, suggests_gt",
    {
        "a product": (label(PRODUCT, "In", "NVIDIA-H100-80GB-HBM3"), "p4de.24xlarge", False),
        "a GPU name": (label(K + "gpu-name", "In", "h100"), "p4de.24xlarge", False),
        "a size that no GPU has": (label(MEMORY, "In", "24576"), "p4d.24xlarge", True),
        "an upper bound": (label(MEMORY, "Lt", "9"), "g5g.xlarge", False),
    },
)
def test_the_nearest_gpu_has_enough_memory(requirement, nearest, suggests_gt):
    needs = NodeNeeds(Architecture.AMD64, instance_requirements=(requirement,))
    error = explain_missing_hardware(app(gpus=1), needs, "eu-central-1", CATALOG)
    assert f"the nearest is {nearest}," in error.message
    assert ("operator Gt and a value in MiB" in error.hint) is suggests_gt


@pytest.mark.parametrize("devices", [0, 1])
def test_a_node_group_with_neuron_devices_declares_their_label(devices):
    key = "neuron.amazonaws.com/neuron-device"
    pool = size(app(label(key, "In", "true"), neuron_devices=devices))
    assert pool.labels == {key: "true"}
    assert kind(pool.instance_types[0]).accelerator_kind == "neuron"


@pytest.mark.parametrize(
    "domain", ["eks.amazonaws.com", "k8s.amazonaws.com", "vpc.amazonaws.com", "alpha.eksctl.io"]
)
def test_a_node_group_leaves_the_labels_of_aws_and_eksctl_to_them(domain):
    assert _is_provider_label(f"{domain}/a")
