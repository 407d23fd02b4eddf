"""What the verdicts on scheduling and on failures count on."""

import pytest

from advisor import api
from advisor.model import paths
from advisor.plan.nodes.device_plugins import DevicePlugin
from advisor.plan.placement.verdict_conditions import MissingNodes, MissingPlugin
from advisor.plan.presence import Presence
from advisor.report.layout.screen import Screen
from advisor.report.wording.scenarios import describe_shared_assumptions
from advisor.report.wording.scheduling import format_verdict, verdict_data
from advisor.scenarios import ScenarioId
from tests.unit.plan.nodes.test_installed_software_cases import (
    AUTOSCALER_IMAGE,
    DAEMONSET,
    KOPS_GPU,
    NVIDIA_RUNTIME,
    SCALER,
    eksctl,
    kops,
)

WORKLOAD = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: %(replicas)d
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: web
          resources: {requests: {cpu: %(cpu)s, memory: 512Mi}, limits: {%(limits)s}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: %(replicas)d
  maxReplicas: %(peak)d
"""
GPU = "nvidia.com/gpu: 1"
PREPARED = eksctl("instanceType: m6i.large, iam: {withAddonPolicies: {autoScaler: true}}")
NO_AUTOSCALER = "these files install no autoscaler"


def describe_pods(replicas, peak=0, cpu="1", limits=""):
    return WORKLOAD % {"replicas": replicas, "peak": peak or replicas, "cpu": cpu, "limits": limits}


def load(folder, cluster, pods):
    (folder / cluster[0]).write_text(cluster[1])
    (folder / "app.yaml").write_text(pods)
    return api.load(str(folder / cluster[0]), manifests=[str(folder / "app.yaml")])


VERDICTS = {
    "existing nodes": (kops(), describe_pods(2), "all pods run.", None),
    "installed": (kops(SCALER), describe_pods(2, 6), "all pods run.", None),
    "launches": (kops(SCALER), describe_pods(6), "run after the autoscaler adds nodes.", None),
    "now": (kops(), describe_pods(3), f": 1 more node is needed, and {NO_AUTOSCALER}.", "NODE-160"),
    "peak": (
        kops(),
        describe_pods(2, 6),
        f"at peak load, 4 more nodes are needed, and {NO_AUTOSCALER}.",
        "NODE-160",
    ),
    "permissions": (PREPARED, describe_pods(6), f"are needed, and {NO_AUTOSCALER}.", "NODE-160"),
    "beyond the maximum": (
        kops(SCALER),
        describe_pods(2, 12),
        "the current replicas run, but 3 pods can stay Pending at peak load.",
        None,
    ),
    "opt-out": (
        kops(SCALER, "machineType: m6i.large, autoscale: false"),
        describe_pods(4),
        'Cluster Autoscaler does not manage node group "work".',
        "NODE-162",
    ),
    "no plugin": (
        kops("", KOPS_GPU),
        describe_pods(1, limits=GPU),
        "the NVIDIA device plugin is needed for shop/web, and these files do not install it.",
        "NODE-161",
    ),
    "plugin": (kops(NVIDIA_RUNTIME, KOPS_GPU), describe_pods(1, limits=GPU), "all pods run.", None),
}


@pytest.mark.parametrize(("cluster", "pods", "text", "rule"), VERDICTS.values(), ids=VERDICTS)
def test_verdict_names_what_it_counts_on(tmp_path, cluster, pods, text, rule):
    loaded = load(tmp_path, cluster, pods)
    assert " ".join(format_verdict(loaded.scheduling, Screen(120))).endswith(text)
    fired = {each.rule for each in loaded.design_evaluation.findings.fired}
    assert {each for each in fired if each.startswith("NODE-16")} == {rule} - {None}
    data = verdict_data(loaded.scheduling)
    assert len(data["assumptions"]) == bool(rule)
    assert data["needs_new_nodes"] is ("adds nodes" in text or rule in ("NODE-160", "NODE-162"))


def read_scenario(folder, cluster, pods, scenario):
    return load(folder, cluster, pods).design_evaluation.scenarios[ScenarioId(scenario)]


def test_assumption_of_many_scenarios_is_said_once(tmp_path):
    node = read_scenario(tmp_path, kops(), describe_pods(2, 6), "node")
    assert describe_shared_assumptions([node] * 3)[0].startswith("Node fails, Node fails")
    (shared,) = describe_shared_assumptions([node] * 4)
    assert shared == f"4 results assume that {node.assumptions[0]}."


@pytest.mark.parametrize(
    ("cluster", "pods", "scenario", "assumptions"),
    [
        (PREPARED, describe_pods(6), "node", ["an autoscaler adds nodes, although"]),
        (PREPARED, describe_pods(2, 6), "node", ["an autoscaler adds nodes, although"]),
        (PREPARED, describe_pods(2, cpu="100m"), "node", []),
        (PREPARED, f"{describe_pods(6)}---{DAEMONSET % AUTOSCALER_IMAGE}", "node", []),
        (kops(), describe_pods(2, 6), "node", ["the node groups stay at their desired size"]),
        (kops(), describe_pods(2, 6), "no-launches", []),
        (kops(), describe_pods(2, cpu="100m"), "node", []),
        (kops("", KOPS_GPU), describe_pods(1, limits=GPU), "no-launches", ["the NVIDIA device"]),
    ],
)
def test_scenario_names_what_it_counts_on(tmp_path, cluster, pods, scenario, assumptions):
    found = read_scenario(tmp_path, cluster, pods, scenario).assumptions
    assert len(found) == len(assumptions)
    assert all(map(str.startswith, found, assumptions))


@pytest.mark.parametrize(
    ("cluster", "replicas", "outcome"),
    [
        (kops(SCALER), 30, "degraded"),
        (kops(SCALER), 10, "degraded"),  # the totals fit, but each node holds one pod
        (kops(SCALER), 9, "unaffected"),
        (kops(), 30, "degraded"),
        (kops(), 6, "unknown"),
        (kops(), 2, "unaffected"),
        (kops("", "machineType: m9z.large"), 30, "unaffected"),  # nothing is known of the nodes
    ],
)
def test_cluster_without_space_for_normal_load_is_not_unaffected(
    tmp_path, cluster, replicas, outcome
):
    result = read_scenario(tmp_path, cluster, describe_pods(replicas), "control-plane-node")
    assert result.workloads.outcome == outcome


@pytest.mark.parametrize(
    "changes",
    [{"autoscaling.engine": "none"}, {"nodes.pools[work].instance_types": ["m9z.large"]}],
    ids=["the user rules out an autoscaler", "the capacity is unknown"],
)
def test_scenario_assumes_nothing_about_an_autoscaler(tmp_path, changes):
    cluster = load(tmp_path, kops(), describe_pods(2, 6))
    design = paths.replace(cluster.design, changes)
    assert not any(result.assumptions for result in cluster.context.evaluate(design).scenarios)


def test_verdict_that_is_not_evaluated_assumes_nothing(tmp_path):
    cluster = kops("", KOPS_GPU)
    unknown = cluster[0], cluster[1].replace("maxSize: 9", "maxSize: ${MAX}")
    verdict = load(tmp_path, unknown, describe_pods(40, limits=GPU)).scheduling
    assert (verdict.fits, verdict.conditions.assumptions) == (None, ())


@pytest.mark.parametrize(
    ("replicas", "added"), [(2, "4 more nodes at peak load"), (3, "1 more node")]
)
def test_assumption_says_how_many_nodes_and_when(tmp_path, replicas, added):
    verdict = load(tmp_path, kops(), describe_pods(replicas, 6)).scheduling
    expected = f"an autoscaler adds {added}, although {NO_AUTOSCALER}"
    assert verdict_data(verdict)["assumptions"] == [expected]


def test_design_without_pod_shapes_assumes_nothing():
    results = api.load("ha-kops").design_evaluation.scenarios
    assert results[ScenarioId.NODE].assumptions == ()


def test_totals_that_exceed_the_largest_cluster_degrade_every_failure():
    cluster = api.load("ha-kops")
    design = paths.replace(cluster.design, {"workload.cpu_requests_vcpus": 5_000})
    impact = cluster.context.evaluate(design).scenarios[ScenarioId.CONTROL_PLANE_NODE].workloads
    assert impact.outcome == "degraded"
    assert impact.cause == "the normal load does not fit even without a failure"


def test_unknown_number_of_missing_nodes_is_left_out():
    assert MissingNodes(None, at_peak=False, obstacle="").amount == "more nodes"


def test_assumption_about_a_plugin_counts_its_other_workloads():
    plugin = MissingPlugin(DevicePlugin.NEURON, Presence.UNKNOWN, ("shop/a", "shop/b", "shop/c"))
    assert plugin.assumption == (
        "the Neuron device plugin runs for shop/a and 2 more, although the input does not show it"
    )
