"""The placeholder pods of a planned NodePool request its spare capacity."""

from __future__ import annotations

from functools import cache

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.cost.scaling_range import estimate_cost_at_peak, estimate_scaling_cost_range
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.model import paths
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.karpenter.spare_capacity import plan_spare_capacity
from advisor.plan.placement.simulation import build_scheduling_model
from tests.support.node_pools import (
    build_deployment,
    list_exported_objects,
    list_placeholder_deployments,
    load_with_objects,
    plan_node_pools,
)

WORKERS = "nodes.pools[workers]"
WEB = {"name": "shop/web", "replicas": 90, "cpu_millicores": 200, "memory_mib": 400}


@cache
def plan_design(level="normal"):
    return plan_node_pools(100, 20, 40, {"goals.capacity_after_zone_loss": level})


def plan_spare(design):
    return plan_spare_capacity(design, bundled())["workers"]


def get_requests(deployment):
    return deployment["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]


@pytest.mark.parametrize(("level", "displaced"), [("normal", 34), ("peak", 34 + 50)])
def test_any_two_azs_reserve_the_pods_of_the_third(level, displaced):
    spare = plan_spare(plan_design(level))
    surviving = sum(sorted(spare.replicas.values())[:2])
    assert surviving * (spare.requests.cpu // 200) >= displaced
    assert surviving * (spare.requests.memory // 410) >= displaced


def test_each_az_has_headroom_for_the_odd_pod_of_a_spread():
    # With 18 in the last AZ, Karpenter launches a ninth node when that AZ gets the 66th pod.
    assert list(plan_spare(plan_node_pools(196, 39.2, 78.4)).replicas.values()) == [50, 50, 17]


def test_headroom_for_the_odd_pod_is_not_taken_from_the_capacity_for_an_outage():
    assert list(plan_spare(plan_node_pools(124, 24.8, 49.6)).replicas.values()) == [7, 8, 5]


def test_the_planned_nodes_have_a_pod_slot_for_each_placeholder_pod():
    design = apply_launched_counts(plan_design(), bundled())
    model = build_scheduling_model(design, bundled(), peak=False)
    nodes = model.list_nodes({pool.name: pool.desired for pool in design.nodes.pools})
    others = sum(pods.replicas for pods in (*model.workloads, *model.addons))
    placeholders = sum(plan_spare(design).replicas.values())
    assert others + placeholders <= sum(node.template.free.pods for node in nodes)


@pytest.mark.slow
def test_a_placeholder_pod_is_as_large_as_the_largest_pod():
    search = {"name": "shop/search", "replicas": 3, "cpu_millicores": 1_100, "memory_mib": 3_000}
    shapes = [shape | {"zone_max_skew": 1} for shape in (WEB, search)]
    spare = plan_spare(plan_node_pools(93, 21.3, 44, {"workload.shapes": shapes}))
    assert spare.requests.cpu >= 1_100
    assert spare.requests.memory >= 3_000


@pytest.mark.slow
def test_export_has_the_planned_pods_in_each_az():
    spare = plan_spare(plan_design())
    replicas = {}
    for deployment in list_placeholder_deployments(list_exported_objects(plan_design())):
        affinity = deployment["spec"]["template"]["spec"]["affinity"]
        assert list(affinity) == ["nodeAffinity"]
        required = affinity["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
        (zone,) = required["nodeSelectorTerms"][0]["matchExpressions"][-1]["values"]
        replicas[zone] = deployment["spec"]["replicas"]
        assert get_requests(deployment) == {"cpu": "800m", "memory": "1640Mi"}
    assert replicas == spare.replicas


def test_export_asks_for_the_spread_that_it_assumes():
    files = list_files_with_readme(writing.export("eksctl", plan_design(), bundled()))
    readme = next(file.text for file in files if file.name == "README.md")
    assert "DoNotSchedule" in readme


KEEPS_EACH_NODE = {
    "listed instance types": {f"{WORKERS}.instance_categories": []},
    "an On-Demand share": {f"{WORKERS}.spot_percent": 100, f"{WORKERS}.on_demand_base": 3},
    "loaded pods without a spread": {"workload.shapes": [WEB]},
    "an application without a spread": {"workload.applications": [{"name": "a", "replicas": 3}]},
}


@pytest.mark.slow
@pytest.mark.parametrize("case", KEEPS_EACH_NODE)
def test_other_node_pools_keep_each_node_with_a_small_pod(case):
    design = paths.replace(plan_design(), KEEPS_EACH_NODE[case])
    (deployment,) = list_placeholder_deployments(list_exported_objects(design))
    assert deployment["spec"]["replicas"] == paths.get(design, WORKERS).desired
    assert get_requests(deployment) == {"cpu": "1m", "memory": "16Mi"}
    assert "podAntiAffinity" in deployment["spec"]["template"]["spec"]["affinity"]


def test_small_node_pool_beside_large_addons_requests_no_spare():
    assert plan_spare_capacity(plan_node_pools(30, 6, 12), bundled()) == {}


def test_cost_follows_the_load_in_both_directions():
    evaluation = api.load(plan_design()).evaluation
    prices = bundled().book(evaluation.design.placement.region)
    arguments = (evaluation.design, prices, bundled(), evaluation.today)
    assert estimate_scaling_cost_range(*arguments).at_minimum < evaluation.bill.total
    assert estimate_cost_at_peak(*arguments) > evaluation.bill.total


@pytest.mark.slow
def test_loaded_placeholder_pods_are_not_part_of_the_workload(tmp_path):
    objects = list_placeholder_deployments(list_exported_objects(plan_design()))
    pod = {"apiVersion": "v1", "kind": "Pod", **objects[0]["spec"]["template"]}
    pod["metadata"] = pod["metadata"] | {"name": "running", "namespace": "spare-capacity"}
    objects += [pod, build_deployment("web", 100, "200m", "410Mi")]
    cluster = load_with_objects(plan_design(), objects, tmp_path, api.Context.create())
    assert (cluster.design.workload.pods, cluster.design.workload.cpu_requests_vcpus) == (100, 20)


def test_designs_with_the_same_pods_and_nodes_share_one_plan():
    renamed = paths.replace(plan_design(), {"name": "other"})
    assert plan_spare(renamed) is plan_spare(plan_design())
    assert plan_spare(plan_design("peak")) != plan_spare(plan_design())
