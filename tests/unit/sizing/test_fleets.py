"""Node groups for pod shapes: in proposals, in new designs and in the alternatives of a design."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import api, presets
from advisor.actions.designs import size_for_workload
from advisor.availability.inputs import build_peak_demand
from advisor.catalog import bundled
from advisor.changes.scheduling_check import SchedulingCheck
from advisor.errors import ExitCode
from advisor.explore import find_platform_fronts
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.shapes import PodShape
from advisor.model.values.labels import SYSTEM_LABEL
from advisor.plan.placement.simulation import simulate_design
from advisor.recommend.needs import DesignRequirements
from advisor.sizing.fleets import Fleets, plan_fleets, with_node_groups
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.unit.explore.test_explore import by
from tests.unit.recommend.start_answers import build_start


def shape(name: str, replicas: int, cpu: int, gib: float, **fields: Any) -> PodShape:
    selector = [{"key": k, "values": [v]} for k, v in fields.pop("select", {}).items()]
    return PodShape(
        name=name,
        replicas=replicas,
        cpu_millicores=cpu,
        memory_mib=int(gib * 1024),
        node_selector=selector,
        **fields,
    )


WEB = shape("web", 24, 250, 0.5)


def require(*shapes: PodShape, **more: Any) -> DesignRequirements:
    return DesignRequirements(
        pods=sum(each.replicas for each in shapes),
        vcpus=sum(each.replicas * each.cpu_millicores for each in shapes) / 1000,
        memory_gib=sum(each.replicas * each.memory_mib for each in shapes) / 1024,
        region="eu-central-1",
        shapes=shapes,
        **more,
    )


def plan(*shapes: PodShape, **more: Any) -> Fleets:
    requirements = require(*shapes, **more)
    return plan_fleets(build_start(requirements), bundled())


def load_preset(name: str, *shapes: PodShape) -> Design:
    return paths.replace(presets.load(name), require(*shapes).workload)


@pytest.mark.slow
def test_pods_that_need_other_nodes_get_their_own_groups() -> None:
    design = plan(
        WEB,
        shape("model", 1, 2000, 8, gpus=1, tolerations=[{"key": "nvidia.com/gpu"}]),
        shape("iis", 2, 500, 2, select={"kubernetes.io/os": "windows"}),
        shape("api", 2, 500, 1, select={"kubernetes.io/arch": "arm64"}),
        shape("etl", 2, 500, 1, select={"team": "data"}, tolerations=[{"key": "team"}]),
        shape("feed", 1, 500, 1, select={"topology.kubernetes.io/zone": "eu-central-1b"}),
        shape("linux", 2, 100, 0.1, select={"kubernetes.io/os": "linux"}),
    ).design
    groups = {pool.name: pool for pool in design.nodes.pools}
    assert list(groups) == ["workers", "gpu", "windows", "arm64", "data", "eu-central-1b"]
    assert [taint.key for taint in groups["gpu"].taints] == ["nvidia.com/gpu"]
    assert [(taint.key, taint.value) for taint in groups["data"].taints] == [("team", "data")]
    assert not groups["windows"].taints
    assert not by().evaluate(design).findings.count("error")


@pytest.mark.slow
def test_a_selected_instance_type_is_used() -> None:
    pinned = shape("db", 2, 500, 1, select={"node.kubernetes.io/instance-type": "r5.xlarge"})
    assert plan(WEB, pinned).design.nodes.pools[-1].instance_types == ("r5.xlarge",)


@pytest.mark.slow
def test_with_graviton_only_pods_that_select_amd64_stay_on_it() -> None:
    legacy = shape("legacy", 2, 500, 1, select={"kubernetes.io/arch": "amd64"})
    pools = plan(WEB, legacy, graviton=True).design.nodes.pools
    assert {p.name: p.architecture for p in pools} == {"workers": "arm64", "amd64": "amd64"}


@pytest.mark.long
def test_spot_is_offered_only_if_stateful_pods_cannot_land_on_it() -> None:
    stateful = {"kind": "StatefulSet", "volumes": 1}
    assert plan(WEB, shape("db", 3, 500, 1, **stateful)).with_spot == ()
    on_demand = {"eks.amazonaws.com/capacityType": "ON_DEMAND"}
    pools = plan(WEB, shape("db", 3, 500, 1, select=on_demand, **stateful)).with_spot[0]
    assert [(pool.name, pool.spot_percent) for pool in pools] == [("workers", 0), ("spot", 100)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("pods", "constraint"),
    [
        (shape("x", 1, 900_000, 1), "requests 900 vCPUs, but the largest usable node"),
        (shape("x", 1, 100, 1, gpus=64), "64 GPUs"),
        (shape("x", 5, 100, 1, one_per_zone=True), "only 3 of 5 pods can run, because pod anti"),
        (
            shape("x", 1, 100, 1, select={"topology.kubernetes.io/zone": "us-east-1a"}),
            "topology.kubernetes.io/zone=us-east-1a",
        ),
        (
            shape("x", 1, 100, 1, select={"node-role.kubernetes.io/control-plane": ""}),
            "no node group matches node-role.kubernetes.io/control-plane",
        ),
    ],
)
def test_an_unschedulable_workload_is_named_with_its_constraint(
    pods: PodShape, constraint: str
) -> None:
    with pytest.raises(UnschedulableWorkloadError, match=f'Deployment "x".*{constraint}') as raised:
        plan(WEB, pods)
    assert raised.value.exit_code == ExitCode.FINDINGS


def test_a_new_design_gets_the_node_groups_that_it_lacks() -> None:
    shapes = (WEB, shape("index", 1, 4000, 100), shape("model", 1, 2000, 8, gpus=1))
    design = size_for_workload(load_preset("eks-standard", *shapes), bundled())
    assert [pool.name for pool in design.nodes.pools] == ["workers", "large-pods", "gpu"]
    assert simulate_design(design, bundled(), size="min", lose_zone=True).fits


def test_a_candidate_is_rejected_only_if_it_schedules_worse() -> None:
    design = load_preset("eks-standard", WEB, shape("reports", 1, 4000, 24))
    small = paths.replace(design, {"nodes.pools[0].instance_types": ["c6a.2xlarge"]})
    assert not SchedulingCheck(design, bundled()).accepts(small)
    assert SchedulingCheck(small, bundled()).accepts(design)


@pytest.mark.long
def test_every_alternative_runs_the_pods_that_the_design_runs() -> None:
    shapes = (WEB, shape("orders", 6, 2000, 8), shape("reports", 1, 4000, 24))
    now = by().evaluate(size_for_workload(load_preset("eks-standard", *shapes), bundled()))
    found = [
        p for front in find_platform_fronts(now, by()) for p in (*front.points, *front.savings)
    ]
    assert any("machines" in {turn.knob for turn in each.turned} for each in found)
    for each in found:
        assert simulate_design(each.evaluation.design, bundled(), size="min", lose_zone=True).fits


@pytest.mark.slow
def test_pods_on_tainted_nodes_are_not_demand_on_the_other_nodes() -> None:
    model = shape("model", 2, 3000, 12, gpus=1, tolerations=[{"key": "nvidia.com/gpu"}])
    assert build_peak_demand(plan(WEB, model).design).peak == (36 * 0.25, 36 * 0.5)


@pytest.mark.long
def test_add_ons_prefer_the_on_demand_nodes_of_a_fleet_with_spot() -> None:
    fleets = plan(WEB)
    design = with_node_groups(fleets.design, fleets.with_spot[0])
    assert [pool.labels for pool in design.nodes.pools] == [SYSTEM_LABEL, {}]
    files = api.export(api.load(design), "eksctl").files
    preferring = " ".join(name for name, text in files.items() if "key: node-role" in text)
    assert "cluster-autoscaler" in preferring


@pytest.mark.slow
def test_a_large_stateful_pod_gets_one_node_and_no_spare() -> None:
    stateful = {"kind": "StatefulSet", "volumes": 1, "one_per_node": True, "zone_max_skew": 1}
    fleets = plan(shape("broker", 3, 6000, 58, **stateful), shape("client", 6, 500, 1))
    (pools,) = fleets.on_demand
    assert [(pool.desired, pool.instance_types) for pool in pools] == [
        (3, ("c6a.xlarge",)),
        (3, ("r6a.2xlarge",)),
    ]


def test_a_gpu_group_that_the_totals_do_not_describe_is_kept() -> None:
    design = presets.load("eks-standard")
    gpu = design.nodes.pools[0].model_copy(update={"name": "gpu", "instance_types": ("g5.xlarge",)})
    fleets = plan_fleets(with_node_groups(design, (gpu, *design.nodes.pools)), bundled())
    assert fleets.design.nodes.pools[1:] == (gpu,)


def test_a_small_development_cluster_in_one_zone_gets_two_burstable_nodes() -> None:
    load = {
        "workload.pods": 10,
        "workload.cpu_requests_vcpus": 1,
        "workload.memory_requests_gib": 2,
    }
    design = paths.replace(presets.load("dev"), load | {"workload.hours_per_week": 168})
    (pool,) = plan_fleets(design, bundled()).design.nodes.pools
    assert (pool.desired, pool.instance_types) == (2, ("t3a.medium",))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("pods", [600, 900, 3000])
def test_a_full_worker_runs_at_most_110_pods(pods: int) -> None:
    needs = DesignRequirements(pods=pods, vcpus=pods / 5, memory_gib=pods * 0.4, region="us-east-1")
    workers = plan_fleets(build_start(needs), bundled()).design.nodes.pools[-1]
    assert bundled().require_instance_type(workers.instance_types[0]).vcpus * 5 <= 110
