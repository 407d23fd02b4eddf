"""The cost estimate prices the instances, volumes and NAT gateways that the export creates."""

import random
from collections import Counter
from functools import cache
from pathlib import Path

import pytest

from advisor import api, presets
from advisor.availability import Parameters
from advisor.catalog import bundled
from advisor.errors import ExportError
from advisor.evaluate import evaluate
from advisor.explore import SearchContext
from advisor.formats.writing import export
from advisor.model.paths import replace
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.pods.workloads import get_default_pod_requests
from advisor.recommend.proposals.proposing import DesignRequirements, propose
from advisor.rules import RuleBook
from tests.contract.inventory import NAT_GATEWAY, Demand, count_resources, describe_volume
from tests.support.dates import TODAY
from tests.support.design_corpus import EKS, OWN, Advice, designs

TARGETS = sorted({*EKS, *OWN})
# The export command rejects these presets: no NAT gateway, public nodes, external etcd.
REJECTED = {("eks-private", "capa"), ("2016-true-ha", "capa"), ("2016-true-ha", "kops")}
WORKLOAD_PODS = (60, 5, 20, 100, 200, 300, 500, 1_000, 2_000, 5_000)


@cache
def load_rules():
    return RuleBook.bundled(bundled())


def evaluate_design(design):
    return evaluate(design, bundled(), load_rules(), TODAY)


def count_priced_resources(design):
    """The cluster's infrastructure in the estimate, without the workload's persistent volumes."""
    counts = Counter()
    for resource in evaluate_design(design).plan.resources:
        size = resource.size
        is_worker = (resource.kind, resource.role) == ("instance", "workers")
        if design.provisioner.tool == "kubeadm" and not is_worker:
            continue
        if resource.kind == "instance":
            key = "instance", size.instance_type, "spot" if size.spot else "on-demand"
        elif resource.kind == "EBS volume" and resource.role not in ("storage", "observability"):
            key = describe_volume(str(size.type), size.size_gib, size.iops, size.throughput_mibps)
        elif resource.kind == "NAT gateway":
            key = NAT_GATEWAY
        else:
            continue
        counts[key] += resource.quantity
    return counts


def build_demand(pool):
    kind = bundled().require_instance_type(pool.instance_types[0])
    memory_mib = int(kind.memory_gib * 1024)
    return Demand(pool.name, pool.desired, kind.name, pool.architecture, kind.vcpus, memory_mib)


def count_exported_resources(design):
    target = str(design.provisioner.tool)
    exported = export(target, design, bundled())
    demands = [
        build_demand(pool)
        for pool in apply_launched_counts(design, bundled()).nodes.pools
        if target == "kops" or pool.kind in ("karpenter", "auto-mode")
    ]
    files = [file.text for file in exported.files if file.name.endswith(".yaml")]
    if target == "eksctl" and "${VpcId}" in exported.text:
        files += [f.text for f in exported.deployment_files if f.name == "aws/network.yaml"]
    text = "\n".join(exported.header) if target == "kubeadm" else exported.text
    return count_resources(target, text, files, demands)


def find_differences(design):
    priced, exported = count_priced_resources(design), count_exported_resources(design)
    return [
        f"{design.name}, {design.provisioner.tool}: {key} priced {priced[key]}, "
        f"exported {exported[key]}"
        for key in priced | exported
        if priced[key] != exported[key]
    ]


def find_differences_on_all_targets(design):
    targets = EKS if design.control_plane.managed else OWN
    targets = [target for target in targets if (design.name, target) not in REJECTED]
    if design.autoscaling.engine == "auto-mode":  # not supported by Cluster API
        targets = [target for target in targets if target != "capa"]
    changes = ({"provisioner.tool": target, "provisioner.version": None} for target in targets)
    return [line for change in changes for line in find_differences(replace(design, change))]


def narrow_node_pools(design):
    """The inventory launches one type. Karpenter itself checks the choice among several."""
    first_types = {
        f"nodes.pools[{index}].instance_types": pool.instance_types[:1]
        for index, pool in enumerate(design.nodes.pools)
        if pool.kind in ("karpenter", "auto-mode")
    }
    return replace(design, first_types)


def vary_capacity(design, rng):
    """Give every pool uneven sizes and a Spot share, which random edits alone rarely do."""
    changes = {}
    for index, pool in enumerate(design.nodes.pools):
        if pool.kind != "fargate":
            desired = pool.desired + rng.randint(0, 7)
            fields = {
                "desired": desired,
                "max": max(pool.max, desired + rng.randint(0, 5)),
                "spot_percent": rng.choice((10, 30, 50, 70, 99, 100)),
                "on_demand_base": rng.choice((0, 0, 1, 2, 4)),
                "group_per_zone": rng.random() < 0.6,
            }
            changes |= {f"nodes.pools[{index}].{name}": value for name, value in fields.items()}
    return replace(design, changes)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", presets.names())
def test_presets(name):
    assert find_differences_on_all_targets(presets.load(name)) == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "tool", "changes"),
    [
        ("ha-kops", "capa", {"etcd.topology": "dedicated", "control_plane.count": 4}),
        ("ha-kops", "capa", {"etcd.volume.size_gib": 4}),
        ("ha-kops", "capa", {"security.bastion": True}),
        ("ha-kops", "cloudformation", {"nodes.pools[0].root.size_gib": 1}),
        ("ha-kops", "cloudformation", {"control_plane.root.size_gib": 4}),
        ("ha-kops", "kops", {"autoscaling.engine": "none", "nodes.pools[0].desired": 10}),
        ("eks-auto", "terraform", {"nodes.pools[0].root.size_gib": 40}),
        ("eks-standard", "eksctl", {"nodes.pools[0].root.type": "standard"}),
        ("eks-standard", "eksctl", {"network.node_subnets": "public"}),
        ("eks-standard", "terraform", {"security.bastion": True}),
        ("spot-saver", "capa", {"nodes.pools[1].root.size_gib": 5}),
        ("spot-saver", "terraform", {"nodes.pools[1].spot_percent": 30}),
    ],
)
def test_settings_that_a_tool_does_not_apply_literally(preset, tool, changes):
    provisioner = {"provisioner.tool": tool, "provisioner.version": None}
    assert find_differences(replace(presets.load(preset), provisioner | changes)) == []


@pytest.mark.long
@pytest.mark.parametrize("pods", WORKLOAD_PODS)
def test_proposals(pods):
    vcpus, memory = get_default_pod_requests(bundled())
    judgement = SearchContext(bundled(), load_rules(), Parameters.bundled(), evaluate_design)
    proposals = propose(
        DesignRequirements(pods, pods * vcpus, pods * memory, "eu-central-1"), judgement
    )
    assert proposals.fitting
    for proposal in proposals.fitting:
        design = proposal.evaluation.design
        assert find_differences_on_all_targets(design) == []
        runs_spot = any("spot" in key for key in count_exported_resources(design))
        assert runs_spot == any(pool.spot_percent for pool in design.nodes.pools)


@pytest.mark.long
@pytest.mark.parametrize("hours", [168, 40])
def test_proposals_with_several_node_groups(hours):
    folder = Path(__file__).parents[1] / "conformance" / "workloads"
    files = [folder / f"{name}.yaml" for name in ("gpus", "windows", "dedicated-nodes")]
    for proposal in api.propose(manifests=files, hours_per_week=hours).proposals.by_platform:
        design = proposal.design
        assert find_differences(narrow_node_pools(design)) == []
        assert not api.export(api.load(design), design.provisioner.tool).refused


@pytest.mark.long
@pytest.mark.parametrize("target", TARGETS)
def test_random_designs(target, request):
    wanted = 200 if request.config.getoption("exhaustive") else 4
    rng, compared, differences = random.Random(target), 0, []
    for design in designs(target, 2 * wanted, 1, Advice(evaluate_design, load_rules())):
        volumes = [design.control_plane.root, *(pool.root for pool in design.nodes.pools)]
        volumes += [design.etcd.volume] if target == "cloudformation" else []
        if any(volume.type in ("gp3a", "io2a") for volume in volumes):
            continue  # reported as unpriced in the estimate and as replaced in the export
        varied = vary_capacity(design, rng) if compared % 2 else design
        try:
            differences += find_differences(narrow_node_pools(varied))
        except ExportError:
            continue  # the target rejects the design, so nothing is created
        compared += 1
        if compared == wanted:
            break
    assert compared == wanted
    assert not differences, "\n".join(differences)
