"""A required spread across nodes counts unreachable nodes, so it needs more after an AZ outage."""

from __future__ import annotations

import random

import pytest
import yaml

from advisor import api
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.sections.shapes import PodShape
from advisor.plan.placement.simulation import simulate_design
from advisor.recommend.ranking.requirements import list_requirements
from advisor.report.search.proposal_notes import list_manifest_changes
from advisor.scenarios import ScenarioId, evaluate_scenarios
from advisor.scheduling import PodSet
from advisor.scheduling.bounds import find_limit_per_node
from advisor.sizing.counts import Effort, count_nodes
from tests.support.open_needs import build_deployment
from tests.unit.recommend.sessions import get_context
from tests.unit.scenarios.designs import change, sized

REPO = {"name": "shop/repo", "replicas": 6, "peak_replicas": 6, "node_max_skew": 1}
LOGIN = {"name": "shop/login"}


def build_design(*shapes, nodes=6):
    pods = sum(shape.get("replicas", 1) for shape in shapes)
    workload = {"shapes": list(shapes), "applications": [], "pods": pods}
    workload |= {"cpu_requests_vcpus": 0, "memory_requests_gib": 0}
    changes = {f"workload.{name}": value for name, value in workload.items()}
    return change("eks-standard", changes | sized(nodes))


@pytest.mark.parametrize(
    ("fields", "healthy", "failed"),
    [
        ({}, None, None),
        ({"one_per_node": True}, 1, 1),
        ({"node_max_skew": 2}, None, 2),
        ({"node_max_skew": 2, "spread_honors_taints": True}, None, None),
        ({"node_max_skew": 2, "zone_max_skew": 1}, None, None),
        ({"node_max_skew": 2, "volumes": 1}, None, None),
    ],
)
def test_limit_per_node(fields, healthy, failed):
    pods = PodSet.of(PodShape(name="a", **fields))
    assert find_limit_per_node(pods, nodes_failed=False) == healthy
    assert find_limit_per_node(pods, nodes_failed=True) == failed


@pytest.mark.parametrize("effort", [Effort.BOUNDS, Effort.FIXED_ORDERS])
@pytest.mark.parametrize(
    ("fields", "nodes"),
    [({}, 9), ({"replicas": 12, "node_max_skew": 2}, 9), ({"spread_honors_taints": True}, 3)],
)
def test_the_azs_that_remain_get_a_node_for_each_replica(fields, nodes, effort):
    counted = count_nodes(build_design(REPO | fields, nodes=3), bundled(), effort=effort)
    assert counted.nodes.pools[0].min == nodes


@pytest.mark.parametrize(("nodes", "fits"), [(8, False), (9, True)])
def test_the_sizer_and_the_scenario_agree(nodes, fits):
    design = build_design(REPO, nodes=nodes)
    assert simulate_design(design, bundled(), size="min", lose_zone=True).fits is fits
    assert evaluate_scenarios(design, bundled())[ScenarioId.ZONE].met is fits


@pytest.mark.parametrize(("peak_replicas", "fits"), [(6, True), (7, False)])
def test_they_agree_on_the_peak_of_a_group_at_its_maximum(peak_replicas, fits):
    shape = {"name": "shop/a", "replicas": 6, "peak_replicas": peak_replicas, "one_per_node": True}
    design = paths.replace(build_design(shape, nodes=9), {"nodes.pools[0].max": 9})
    assert simulate_design(design, bundled(), size="max", peak=True, lose_zone=True).fits is fits
    assert evaluate_scenarios(design, bundled())[ScenarioId.ZONE].met is fits


@pytest.mark.parametrize(
    ("others", "nodes", "cause"),
    [
        ([], 8, "1 pod of shop/repo finds no node"),
        ([], 6, "2 pods of shop/repo find no node"),
        ([REPO | {"name": "shop/web"}], 8, "2 pods of shop/repo and others find no node"),
    ],
)
def test_a_missed_goal_names_the_workload_at_fault(others, nodes, cause):
    evaluation = get_context().evaluate(build_design(REPO, LOGIN, *others, nodes=nodes))
    assert "shop/login" in evaluation.scenarios[ScenarioId.ZONE].cause
    (goal,) = (each for each in list_requirements(evaluation) if each.id == ScenarioId.ZONE)
    assert (goal.met, goal.detail) == (False, cause)


def build_spread_deployment(name, replicas, skew):
    constraint = {
        "maxSkew": skew,
        "topologyKey": "kubernetes.io/hostname",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": name}},
    }
    deployment = build_deployment(name, topologySpreadConstraints=[constraint] if skew else [])
    deployment["spec"]["replicas"] = replicas
    return deployment


@pytest.mark.long
@pytest.mark.parametrize("seed", range(3))
def test_every_platform_is_proposed(tmp_path, seed):
    pick = random.Random(seed).choice
    deployments = [
        build_spread_deployment("repo", pick([5, 7]), pick([1, 2])),
        build_spread_deployment("web", pick([1, 4, 20]), None),
    ]
    file = tmp_path / "pods.yaml"
    file.write_text(yaml.safe_dump_all(deployments), encoding="utf-8")
    result = api.propose(get_context(), manifests=[file])
    assert result.proposals.recommended.evaluation.scenarios.missed == ()
    assert result.proposals.notes == ()
    (note,) = list_manifest_changes(result.requirements, result.proposals)
    assert "ml/repo" in note
    assert "nodeTaintsPolicy: Honor" in note


@pytest.mark.long
def test_anti_affinity_in_a_tight_node_pool_skips_no_platform(tmp_path):
    """These pods fit on one node fewer while the sizer holds back its margin."""
    deployments = []
    for number, replicas in enumerate([1, 1, 1, 3, 2, 2, 1, 3]):
        name = f"app-{number}"
        term = {"topologyKey": "kubernetes.io/hostname"}
        term["labelSelector"] = {"matchLabels": {"app": name}}
        apart = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
        pod = {"containers": [{"name": name}], "affinity": apart if replicas > 1 else {}}
        deployments.append(build_deployment(name, **pod))
        deployments[-1]["spec"]["replicas"] = replicas
    file = tmp_path / "pods.yaml"
    file.write_text(yaml.safe_dump_all(deployments), encoding="utf-8")
    assert api.propose(get_context(), manifests=[file]).proposals.notes == ()
