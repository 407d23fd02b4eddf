"""Karpenter's own scheduler launches the nodes that the estimate prices and the export promises."""

from __future__ import annotations

from collections import Counter

import pytest
import yaml

from advisor import api, presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.karpenter.spare_capacity import plan_spare_capacity
from advisor.plan.placement.simulation import build_scheduling_model
from advisor.plan.pods.addon_pods import is_karpenter_controller
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.recommend.answers.applying import get_question
from advisor.scheduling import Node
from advisor.session import Session
from tests.support.karpenter import run_karpenter
from tests.support.node_pools import (
    CLUSTER,
    WORKLOADS,
    ZONES,
    build_deployment,
    build_node_pool,
    list_exported_objects,
    list_placeholder_deployments,
    list_priced_nodes,
    load_with_objects,
    plan_node_pools,
    require,
)
from tests.support.scheduler.nodes import ZONE_LABEL, build_nodes, count_eni_limited_pods
from tests.support.scheduler.system_pods import add_system_pods
from tests.support.scheduler.workloads import expand_manifests

pytestmark = [
    pytest.mark.conformance,
    pytest.mark.long,
    pytest.mark.needs("go"),
]

TOLERANCE = 0.10
AUTO_MODE_MAX_PODS = 110
NODE_POOLS = {
    "any size": build_node_pool(),
    "up to 32 vCPUs": build_node_pool(require("karpenter.k8s.aws/instance-cpu", "Lt", "33")),
}
SYSTEM_DAEMONSETS = [each for each in add_system_pods([]) if each.replicas is None]


@pytest.fixture(scope="module")
def context():
    return api.Context.create()


def price(instance_types, region):
    book = bundled().book(region)
    return sum(float(book.on_demand(name).usd) for name in instance_types)


def assert_same_cost(evaluation, launch):
    region = evaluation.design.placement.region
    ours = Counter(node.size.instance_type for node in list_priced_nodes(evaluation))
    theirs = Counter(node["instanceType"] for node in launch.nodes)
    assert launch.pending == {}
    ratio = price(ours.elements(), region) / price(theirs.elements(), region)
    assert ratio == pytest.approx(1, abs=TOLERANCE), (ours, theirs)


@pytest.mark.parametrize("node_pool", NODE_POOLS)
@pytest.mark.parametrize("name", WORKLOADS)
def test_loaded_node_pool_costs_what_karpenter_launches(context, tmp_path, name, node_pool):
    pool, manifests = NODE_POOLS[node_pool], WORKLOADS[name]
    cluster = load_with_objects(CLUSTER, [pool, *manifests], tmp_path, context)
    launch = run_karpenter([pool], [SYSTEM_DAEMONSETS + expand_manifests(manifests)], ZONES)
    assert_same_cost(cluster.evaluation, launch)


def launch_export(design, manifests):
    """Apply the exported NodePools, then the placeholder pods, and then the workloads."""
    objects = list_exported_objects(design)
    pools = [each for each in objects if each.get("kind") == "NodePool"]
    spare = list_placeholder_deployments(objects)
    waves = [SYSTEM_DAEMONSETS + expand_manifests(spare), expand_manifests(manifests)]
    return run_karpenter(pools, waves, design.placement.zones)


def load_design(context, tmp_path, manifests, changes):
    system_taint = {"key": "CriticalAddonsOnly", "effect": "NoSchedule"}
    fields = {"nodes.pools[system].taints": [system_taint], "nodes.pools[workers].max": 40}
    design = paths.replace(presets.load("spot-saver"), fields | changes)
    return load_with_objects(design, manifests, tmp_path, context)


ON_DEMAND = {"nodes.pools[workers].spot_percent": 0, "nodes.pools[workers].on_demand_base": 0}


@pytest.mark.parametrize("name", WORKLOADS)
def test_exported_node_pool_costs_what_karpenter_launches(context, tmp_path, name):
    types = ["c6a.large", "c6a.2xlarge", "m6a.xlarge", "r6a.2xlarge", "c6a.8xlarge"]
    changes = ON_DEMAND | {"nodes.pools[workers].instance_types": types}
    cluster = load_design(context, tmp_path, WORKLOADS[name], changes)
    assert_same_cost(cluster.evaluation, launch_export(cluster.design, WORKLOADS[name]))


@pytest.mark.parametrize("level", ["normal", "peak"])
def test_placeholder_pods_keep_the_priced_spare_nodes_in_every_az(context, tmp_path, level):
    manifests = [build_deployment("web", 60, "500m", "1Gi")]
    changes = ON_DEMAND | {"goals.capacity_after_zone_loss": level}
    cluster = load_design(context, tmp_path, manifests, changes)
    launch = launch_export(cluster.design, manifests)
    priced = list_priced_nodes(cluster.evaluation)
    assert_same_cost(cluster.evaluation, launch)
    per_zone = Counter(node["zone"] for node in launch.nodes)
    assert sorted(per_zone.values()) == sorted(Counter(node.zone for node in priced).values())
    assert len(per_zone) == 3


def test_on_demand_share_holds_when_all_pods_arrive_at_once(context, tmp_path):
    manifests = [build_deployment("web", 100, "500m", "1Gi")]
    cluster = load_design(context, tmp_path, manifests, {})
    launch = launch_export(cluster.design, manifests)
    capacity_types = Counter(node["capacityType"] for node in launch.nodes)
    assert capacity_types["on-demand"] == 2
    assert capacity_types["spot"] == len(list_priced_nodes(cluster.evaluation)) - 2


def build_addon_workloads(design):
    """Return the design's DaemonSets and other add-on pods, with their requests."""
    pods = collect_cluster_pods(design, bundled())
    template = build_node_template(design.nodes.pools[-1], design, bundled())
    used = template.allocatable.minus(template.free)
    requests = (f"{used.cpu // max(1, used.pods)}m", f"{used.memory // max(1, used.pods)}Mi")
    manifests = [
        build_deployment(f"agent-{number}", 1, *requests) | {"kind": "DaemonSet"}
        for number in range(used.pods)
    ]
    for number, each in enumerate(pods.now[: pods.addon_count]):
        requests = (f"{each.requests.cpu}m", f"{each.requests.memory}Mi")
        apart = "kubernetes.io/hostname" if each.shape.one_per_node else None
        manifests.append(build_deployment(f"addon-{number}", each.replicas, *requests, apart=apart))
    return expand_manifests(manifests)


def launch_cluster(design, manifests, *, at_once=False):
    """Like ``launch_export``, with the system nodes and add-ons that the spare is sized beside."""
    objects = list_exported_objects(design)
    pools = [each for each in objects if each.get("kind") == "NodePool"]
    first = build_addon_workloads(design) + expand_manifests(list_placeholder_deployments(objects))
    second = expand_manifests(manifests)
    fields = design.model_dump(mode="json")
    workers = fields["nodes"]["pools"].pop()

    def count_pods(instance_type):
        by_address = count_eni_limited_pods(instance_type)
        if workers["kind"] == "auto-mode":
            return min(by_address, AUTO_MODE_MAX_PODS)
        limit = workers["max_pods"] or by_address
        return limit if design.network.prefix_delegation else min(limit, by_address)

    return run_karpenter(
        pools,
        [first + second] if at_once else [first, second],
        design.placement.zones,
        nodes=build_nodes(fields),
        count_pods=count_pods,
    )


def compare_cost(design, nodes, launch):
    """Return the price of that many worker nodes as a share of what Karpenter launched."""
    region = design.placement.region
    estimate = price(design.nodes.pools[-1].instance_types[:1] * nodes, region)
    return estimate / price([node["instanceType"] for node in launch.nodes], region)


def list_pending_after_az_outage(design, launch):
    """Add the launched nodes to the system nodes, and let each AZ fail in turn."""
    workers = design.nodes.pools[-1]
    peak = design.goals.capacity_after_zone_loss == "peak"
    model = build_scheduling_model(design, bundled(), peak=peak)
    nodes = model.list_nodes(
        {pool.name: pool.desired for pool in design.nodes.pools} | {workers.name: 0}
    )
    for node in launch.nodes:
        typed = workers.model_copy(update={"instance_types": (node["instanceType"],)})
        nodes.append(Node(build_node_template(typed, design, bundled()), node["zone"]))
    return [
        (zone, each.name, each.pending)
        for zone in design.placement.zones
        for each in model.place(nodes).lose_zone(zone).pending
        if not is_karpenter_controller(each.name)
    ]


def propose_node_pool(**needs):
    """Below 40 vCPUs, Karpenter is not the recommendation, but a user can still choose it."""
    design = api.propose(**needs).recommended
    if design.autoscaling.engine in ("karpenter", "auto-mode"):
        return design
    session = Session(design, api.Context.create().evaluate, keeps_answers=True)
    session.answer(get_question("autoscaler"), "karpenter")
    return session.design


def assert_cost_and_goal(design, launch):
    assert launch.pending == {}
    ratio = compare_cost(design, design.nodes.pools[-1].desired, launch)
    assert ratio == pytest.approx(1, abs=TOLERANCE)
    assert list_pending_after_az_outage(design, launch) == []


@pytest.mark.parametrize("pods", [100, 250, 500])
@pytest.mark.parametrize("level", ["normal", "peak"])
@pytest.mark.parametrize("auto_mode", [False, True])
def test_planned_node_pool_costs_the_estimate_and_survives_an_az_outage(pods, level, auto_mode):
    design = propose_node_pool(pods=pods, zone_capacity=level, aws_operates_nodes=auto_mode)
    assert plan_spare_capacity(design, bundled())
    manifests = [build_deployment("web", pods, "200m", "410Mi", spread=ZONE_LABEL)]
    assert_cost_and_goal(design, launch_cluster(design, manifests))
    assert_cost_and_goal(design, launch_cluster(design, manifests, at_once=True))


_HAS_NO_MARGIN = pytest.mark.xfail(
    raises=AssertionError,
    strict=True,
    reason="The planned nodes have no margin. Karpenter adds a small node to the first AZ, and two "
    "pods then need a new node when that AZ fails.",
)


@pytest.mark.parametrize("at_once", [True, pytest.param(False, marks=_HAS_NO_MARGIN)])
def test_a_node_pool_whose_nodes_are_full_costs_the_estimate_and_survives(at_once):
    design = plan_node_pools(196, 39.2, 78.4)
    manifests = [build_deployment("web", 196, "200m", "410Mi", spread=ZONE_LABEL)]
    assert_cost_and_goal(design, launch_cluster(design, manifests, at_once=at_once))


_RELIES_ON_SYSTEM_NODES = pytest.mark.xfail(
    raises=AssertionError,
    strict=True,
    reason="The count relies on free space of the system nodes, which the add-ons use unevenly.",
)


def swap_smallest_zone(launch, zone):
    """Return the launch in which ``zone`` has the fewest nodes. Karpenter picks it at random."""
    counts = Counter(node["zone"] for node in launch.nodes)
    smallest = min(counts, key=counts.get)
    names = {smallest: zone, zone: smallest}
    nodes = [node | {"zone": names.get(node["zone"], node["zone"])} for node in launch.nodes]
    return launch._replace(nodes=nodes)


@pytest.mark.parametrize(
    ("pods", "smallest_zone"),
    [
        (100, 0),
        *((250, index) for index in range(3)),
        *(pytest.param(500, index, marks=_RELIES_ON_SYSTEM_NODES) for index in range(2)),
        (500, 2),
    ],
)
def test_planned_node_pool_also_protects_an_application_without_a_spread(pods, smallest_zone):
    changes = {"workload.applications": [{"name": "web", "replicas": pods}]}
    design = plan_node_pools(pods, pods / 5, pods * 0.4, changes)
    launch = launch_export(design, [build_deployment("web", pods, "200m", "410Mi")])
    assert_cost_and_goal(design, swap_smallest_zone(launch, design.placement.zones[smallest_zone]))


@pytest.mark.parametrize("name", ["spread across AZs", "one service", "many services"])
def test_node_pool_for_manifests_costs_the_estimate_and_survives_an_az_outage(tmp_path, name):
    (tmp_path / "pods.yaml").write_text(yaml.safe_dump_all(WORKLOADS[name]))
    design = propose_node_pool(manifests=[tmp_path / "pods.yaml"])
    assert_cost_and_goal(design, launch_cluster(design, WORKLOADS[name]))


@pytest.mark.parametrize("pods", [100, 250, 500])
def test_idle_and_peak_nodes_cost_what_karpenter_launches(pods):
    design = propose_node_pool(pods=pods)
    spare = plan_spare_capacity(design, bundled())["workers"]
    at_peak = [build_deployment("web", pods * 3 // 2, "200m", "410Mi", spread=ZONE_LABEL)]
    for nodes, manifests in ((spare.idle_nodes, []), (spare.peak_nodes, at_peak)):
        ratio = compare_cost(design, nodes, launch_cluster(design, manifests))
        assert ratio == pytest.approx(1, abs=TOLERANCE)


def test_one_job_launches_a_small_node_in_a_large_node_pool():
    design = api.propose(
        pods=40, vcpus=80, memory_gib=160, hours_per_week=30, environment="development"
    ).recommended
    (node,) = launch_cluster(design, [build_deployment("job", 1, "2", "4Gi")]).nodes
    assert node["instanceType"].endswith(".xlarge")


def test_planned_node_pool_launches_a_larger_node_for_a_larger_pod():
    launch = launch_export(plan_node_pools(100, 20, 40), [build_deployment("job", 2, "4", "8Gi")])
    assert launch.pending == {}
    assert {node["nodePool"] for node in launch.nodes} == {"workers", "workers-large"}
