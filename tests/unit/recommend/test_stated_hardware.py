"""GPUs and local disk that are stated without manifests."""

import pytest

from advisor import api, presets
from advisor.actions.requirements import convert_needs, load_workload
from advisor.catalog import bundled
from advisor.decisions.needs import stated_pods
from advisor.decisions.needs.declarations import NEEDS
from advisor.errors import AdvisorError, ExitCode
from advisor.model import paths
from advisor.model.sections.shapes import (
    DISK_PODS,
    GPU_PODS,
    LARGEST_POD,
    PodShape,
    has_only_totals,
)
from advisor.plan.needs import list_needs
from advisor.plan.pods.pod_sets import collect_cluster_pods
from tests.support.tables import named_cases


def answer(design, **goals):
    for goal, value in goals.items():
        patch = stated_pods.follow(goal)(design, value, None)
        design = paths.replace(design, {f"goals.{goal}": value, **patch})
    return design


@named_cases(
    "goals, shapes",
    {
        "GPUs": ({"gpus": 3}, [(GPU_PODS, 3, 0, 0)]),
        "only their memory": ({"gpu_memory_gib": 24e9 / 2**30}, [(GPU_PODS, 1, 22_888, 0)]),
        "a disk": ({"local_disk_gib": 2}, [(DISK_PODS, 1, 0, 2048)]),
        "several": ({"local_disk_pods": 4, "local_disk_gib": 2}, [(DISK_PODS, 4, 0, 2048)]),
        "pods without a size": ({"local_disk_pods": 4}, []),
        "with a large pod": (
            {"gpus": 2, "largest_pod_gib": 9},
            [(LARGEST_POD, 1, 0, 0), (GPU_PODS, 2, 0, 0)],
        ),
    },
)
def test_the_shapes_follow_the_goals(goals, shapes):
    found = answer(presets.load("eks-standard"), **goals).workload.shapes
    assert [(s.name, s.replicas, s.gpu_memory_mib, s.ephemeral_mib) for s in found] == shapes


def test_a_withdrawn_answer_removes_only_its_own_pods():
    design = paths.replace(presets.load("eks-standard"), {"workload.shapes": [PodShape(name="a")]})
    assert [s.name for s in answer(answer(design, gpus=2), gpus=None).workload.shapes] == ["a"]


def test_the_pods_come_on_top_of_the_totals():
    design = presets.load("eks-standard")
    before, after = (collect_cluster_pods(d, bundled()) for d in (design, answer(design, gpus=5)))
    assert after.now[-1] == before.now[-1]


@named_cases(
    "goals, pool, met",
    {
        "a GPU": ({"gpus": 1}, {"instance_types": ["g4dn.xlarge"]}, True),
        "no GPU": ({"gpus": 1}, {}, False),
        "an unknown type": ({"gpus": 1}, {"instance_types": ["z9z.large"]}, None),
        "no nodes": (
            {"gpus": 1},
            {"instance_types": ["g4dn.xlarge"], "min": 0, "desired": 0, "max": 0},
            False,
        ),
        "enough memory": ({"gpu_memory_gib": 16}, {"instance_types": ["g4dn.xlarge"]}, True),
        "too little": ({"gpu_memory_gib": 17}, {"instance_types": ["g4dn.12xlarge"]}, False),
        "RAID0": (
            {"local_disk_gib": 9},
            {"instance_types": ["i4i.large"], "instance_store": "raid0"},
            True,
        ),
        "unused disks": ({"local_disk_gib": 9}, {"instance_types": ["i4i.large"]}, False),
        "no disks": ({"local_disk_gib": 9}, {"instance_store": "raid0"}, False),
        "Auto Mode": (
            {"local_disk_gib": 9},
            {"instance_types": ["i4i.large"], "kind": "auto-mode"},
            True,
        ),
    },
)
def test_whether_a_design_meets_the_need(goals, pool, met):
    pools = [{"name": "a", "kind": "managed-node-group"} | pool]
    design = answer(paths.replace(presets.load("eks-standard"), {"nodes.pools": pools}), **goals)
    assert [need.met for need in list_needs(design, bundled())] == [met]


@pytest.mark.long
def test_every_proposal_has_the_stated_hardware():
    needs = {"gpus": 2, "gpu_memory_gib": 40, "local_disk_gib": 20, "local_disk_pods": 3}
    result = api.propose(pods=30, region="us-west-2", **needs)
    assert [GPU_PODS in need.need for need in result.open_needs] == [True, False]
    for design in result.designs.values():
        pools = {pool.name: pool for pool in design.nodes.pools}
        assert pools["gpu"].instance_types[0] == "g6e.xlarge"
        assert pools["gpu"].desired >= 2
        assert (pools["nvme"].instance_store, pools["nvme"].desired > 0) == ("raid0", True)
        assert all(need.met for need in list_needs(design, bundled()))


@pytest.mark.long
@named_cases(
    "needs, text",
    {
        "GPU memory": ({"gpu_memory_gib": 900}, "the GPU pods: no instance type in sa-east-1 has"),
        "a disk": ({"local_disk_gib": 100_000}, "the largest usable node .i7ie"),
    },
)
def test_hardware_that_the_region_lacks_is_refused(needs, text):
    with pytest.raises(AdvisorError, match=text) as caught:
        api.propose(region="sa-east-1", **needs)
    assert caught.value.exit_code == ExitCode.FINDINGS


def test_pods_with_local_disk_need_its_size():
    with pytest.raises(AdvisorError, match="without its size"):
        api.propose(local_disk_pods=2)


def test_pods_with_local_disk_and_its_size_are_accepted():
    needs = {need.name: need.default for need in NEEDS}
    needs |= {"region": "eu-central-1", "local_disk_pods": 2, "local_disk_gib": 100}
    assert convert_needs(needs, load_workload(needs, ()), bundled()).region == "eu-central-1"


@pytest.mark.parametrize("name", [LARGEST_POD, GPU_PODS, DISK_PODS, "web"])
def test_stated_pods_are_no_manifests(name):
    assert has_only_totals([PodShape(name=name, replicas=1)]) == (name != "web")


@named_cases(
    "goals, pods, gpus",
    {
        "one each": ({"gpus": 3}, 3, 1),
        "a large model": ({"gpus": 8, "gpus_per_pod": 4}, 2, 4),
        "a remainder": ({"gpus": 5, "gpus_per_pod": 4}, 2, 4),
        "only those of a pod": ({"gpus_per_pod": 4}, 1, 4),
    },
)
def test_the_gpus_are_divided_among_their_pods(goals, pods, gpus):
    (shape,) = answer(presets.load("eks-standard"), **goals).workload.shapes
    assert (shape.replicas, shape.gpus) == (pods, gpus)


@pytest.mark.parametrize(("kind", "met"), [("g5.xlarge", False), ("g5.12xlarge", True)])
def test_one_node_must_have_all_gpus_of_a_pod(kind, met):
    design = paths.replace(presets.load("eks-standard"), {"nodes.pools[0].instance_types": [kind]})
    assert [need.met for need in list_needs(answer(design, gpus_per_pod=4), bundled())] == [met]


@pytest.mark.parametrize(("disk_pods", "on_disk"), [(99, 99), (100, 100), (101, 101)])
def test_as_many_pods_with_local_disk_as_pods_are_those_pods(disk_pods, on_disk):
    goals = {"local_disk_gib": 50, "local_disk_pods": disk_pods, "largest_pod_vcpus": 2, "gpus": 1}
    pods = collect_cluster_pods(answer(presets.load("eks-standard"), **goals), bundled())
    with_disk = [each for each in pods.now if each.shape.scratch_disk]
    assert sum(each.replicas for each in with_disk) == on_disk
    millicores = sum(each.replicas * each.shape.cpu_millicores for each in with_disk)
    assert millicores == pytest.approx(20_000 if disk_pods == 100 else 0, rel=0.01)
