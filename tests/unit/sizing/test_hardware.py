"""Hardware that pods request is provided, down to the exports, or the workload is rejected."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.formats.workloads.pod_requests import calculate_pod_requests
from advisor.model import paths
from advisor.plan.placement.simulation import simulate_design
from advisor.scenarios import evaluate_scenarios
from advisor.sizing.fleets import plan_fleets
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.unit.explore.test_explore import by
from tests.unit.sizing.test_fleets import WEB, load_preset, shape

GPU_TOLERATION = [{"key": "nvidia.com/gpu"}]
TRAINER = shape(
    "trainer", 2, 90_000, 1000, kind="Job", gpus=8, efa_interfaces=4, tolerations=GPU_TOLERATION
)
INFERENCE = shape("inference", 2, 2000, 8, neuron_cores=2)
IN_VIRGINIA = {
    "placement.region": "us-east-1",
    "placement.zones": ["us-east-1a", "us-east-1b", "us-east-1c"],
}


def plan(preset, *shapes):
    return plan_fleets(paths.replace(load_preset(preset, *shapes), IN_VIRGINIA), bundled()).design


def export(design, target):
    return "\n".join(api.export(api.load(design), target).files.values())


def test_extended_resources_are_read_from_the_limits():
    limits = {
        "vpc.amazonaws.com/efa": 4,
        "vpc.amazonaws.com/pod-eni": 1,
        "aws.amazon.com/neuron": 2,
        "aws.amazon.com/neuroncore": 3,
        "amd.com/gpu": 1,
    }
    requests = calculate_pod_requests({"containers": [{"resources": {"limits": limits}}]})
    assert (requests.efa_interfaces, requests.neuron_devices, requests.neuron_cores) == (4, 2, 3)
    assert requests.others == ("amd.com/gpu",)


@pytest.mark.slow
@pytest.mark.parametrize("preset", ["eks-standard", "spot-saver"])
def test_distributed_training_gets_one_zone_with_efa_and_no_spare_node(preset):
    design = plan(preset, TRAINER)
    gpu = design.nodes.pools[-1]
    assert (gpu.kind, gpu.desired, gpu.instance_types) == (
        "managed-node-group",
        2,
        ("p4d.24xlarge",),
    )
    assert (gpu.efa, gpu.zones) == (True, ("us-east-1a",))
    assert evaluate_scenarios(design, bundled()).missed == ()


@pytest.mark.slow
def test_a_gpu_job_without_efa_gets_no_spare_node_either():
    design = plan("eks-standard", WEB, shape("tune", 2, 2000, 8, kind="Job", gpus=1))
    assert design.nodes.pools[-1].desired == 2
    assert evaluate_scenarios(design, bundled()).missed == ()


@pytest.mark.long
def test_the_exports_attach_every_efa_interface_and_install_the_device_plugin():
    design = plan("eks-standard", TRAINER)
    for target, interface, placement in (
        ("cloudformation", "InterfaceType: efa", "AWS::EC2::PlacementGroup"),
        ("terraform", '= "efa"', "aws_placement_group"),
    ):
        text = export(design, target)
        assert text.count(interface) == 4
        assert placement in text
        assert "daemonset/aws-efa-k8s-device-plugin" in text
        assert "AL2023_x86_64_NVIDIA" in text
    text = export(design, "eksctl")
    assert "efaEnabled: true" in text
    assert "daemonset/aws-efa-k8s-device-plugin" not in text  # eksctl installs its own


@pytest.mark.long
def test_neuron_pods_get_the_instances_the_ami_and_the_device_plugin():
    design = plan("eks-standard", WEB, INFERENCE)
    assert design.nodes.pools[-1].instance_types == ("inf2.xlarge",)
    text = export(design, "terraform")
    assert "AL2023_x86_64_NEURON" in text
    assert "neuron-helm-chart" in text


@pytest.mark.slow(except_first=True)
@pytest.mark.long(except_first=True)
@pytest.mark.parametrize(
    ("preset", "pods", "reason"),
    [
        ("ha-kops", TRAINER, "needs EFA interfaces"),
        ("eks-auto", TRAINER, "needs EFA interfaces"),
        ("ha-kops", INFERENCE, "needs an AMI with the Neuron driver"),
        (
            "eks-standard",
            shape("render", 1, 100, 1, other_resources=["amd.com/gpu"]),
            "requests amd.com/gpu, which no node provides",
        ),
    ],
)
def test_hardware_that_a_platform_lacks_is_named(preset, pods, reason):
    with pytest.raises(UnschedulableWorkloadError, match=reason):
        plan(preset, WEB, pods)


@pytest.mark.parametrize(
    ("request_field", "text"),
    [
        ({"efa_interfaces": 1}, "1 EFA interface"),
        ({"neuron_devices": 2}, "2 Neuron devices"),
        ({"other_resources": ["hugepages-2Mi"]}, "hugepages-2Mi"),
    ],
)
def test_check_and_the_simulation_report_missing_hardware(request_field, text):
    design = load_preset("eks-standard", WEB, shape("special", 1, 100, 1, **request_field))
    assert [pods.name for pods in simulate_design(design, bundled()).pending] == ["special"]
    assert any(text in finding.message for finding in by().evaluate(design).findings.fired)


def test_an_imported_cluster_may_run_device_plugins_that_its_file_does_not_show():
    pods = shape("fuse", 1, 100, 1, other_resources=["smarter-devices/fuse"])
    imported = {"origin.tool": "eksctl", "origin.file": "cluster.yaml"}
    design = paths.replace(load_preset("eks-standard", WEB, pods), imported)
    assert simulate_design(design, bundled(), peak=False).fits
