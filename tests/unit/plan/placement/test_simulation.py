"""Pod shapes on the node groups of a design: bounds, simulation and growth."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.shapes import PodShape
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.capacity.required_sizes import compute_required_sizes
from advisor.plan.facts import max_pods_of_type
from advisor.plan.placement.simulation import Method, grow_until_scheduled, simulate_design
from advisor.plan.pods.pod_sets import AVERAGE_PODS, collect_cluster_pods, count_peak_replicas

GPU_GROUP = {
    "name": "gpu",
    "kind": "managed-node-group",
    "image_family": "al2023",
    "instance_types": ["g5.xlarge"],
    "min": 0,
    "desired": 0,
    "max": 1,
    "taints": [{"key": "nvidia.com/gpu"}],
}


def build(*shapes: dict[str, Any], preset: str = "eks-standard", **pool: Any) -> Design:
    changes = {
        "workload.shapes": list(shapes),
        "workload.pods": 0,
        "workload.cpu_requests_vcpus": 0,
        "workload.memory_requests_gib": 0,
        "workload.peak_factor": 1,
        "workload.daemonsets": 0,
    }
    changes |= {f"nodes.pools[0].{name}": value for name, value in pool.items()}
    return paths.replace(presets.load(preset), changes)


def shape(
    name: str, replicas: int, cpu: int = 100, memory: int = 128, **more: Any
) -> dict[str, Any]:
    return {"name": name, "replicas": replicas, "cpu_millicores": cpu, "memory_mib": memory, **more}


def test_pod_that_fits_no_node_makes_every_size_insufficient() -> None:
    design = build(shape("reports", 1, 4000, 24_576), instance_types=["m6a.large"])
    sizes = compute_required_sizes(design, bundled())
    assert sizes is not None
    assert not sizes.enough
    assert [each.cause for each in simulate_design(design, bundled()).failures] == ["too_large"]
    assert grow_until_scheduled(design, bundled()) is None


@pytest.mark.parametrize(("millicores", "exact", "chosen"), [(850, 8, 9), (1700, 18, 18)])
def test_chosen_size_leaves_a_margin_unless_a_pod_needs_the_whole_node(millicores, exact, chosen):
    design = build(shape("web", 6, millicores), instance_types=["m6a.large"], min=1, desired=1)
    sizes = [
        grow_until_scheduled(design, bundled(), with_margin=margin).nodes.pools[0].min
        for margin in (False, True)
    ]
    assert sizes == [exact, chosen]


def test_bound_counts_whole_pods_after_a_zone_outage() -> None:
    design = build(shape("jvm", 10, 2000), instance_types=["m6a.xlarge"], min=2, desired=2, max=2)
    sizes = compute_required_sizes(design, bundled())
    assert sizes is not None
    assert sizes.sizes["workers"].minimum == 15


def test_each_group_grows_for_the_pods_that_only_it_can_hold() -> None:
    model = shape("model", 4, gpus=1, tolerations=[{"key": "nvidia.com/gpu"}])
    design = build(shape("web", 6), model)
    workers = design.nodes.pools[0]
    design = paths.replace(design, {"nodes.pools": [workers.model_dump(mode="json"), GPU_GROUP]})
    sizes = compute_required_sizes(design, bundled())
    assert sizes is not None
    assert (sizes.sizes["workers"].minimum, sizes.sizes["gpu"].minimum) == (workers.min, 6)
    grown = grow_until_scheduled(design, bundled())
    assert grown is not None
    assert [pool.min for pool in grown.nodes.pools] == [workers.min, 6]


def test_volume_in_the_lost_zone_is_reported_but_is_no_failure() -> None:
    verdict = simulate_design(build(shape("db", 3, volumes=1)), bundled(), lose_zone=True)
    assert (verdict.method, verdict.fits) == (Method.SIMULATED, True)
    assert [(each.name, each.cause) for each in verdict.pending] == [("db", "zonal_volume")]


def test_unknown_instance_type_is_not_evaluated() -> None:
    verdict = simulate_design(build(shape("web", 1), instance_types=["m99.large"]), bundled())
    assert (verdict.method, verdict.fits) == (Method.NOT_EVALUATED, None)


def test_totals_beyond_the_shapes_run_as_average_pods() -> None:
    totals = {"workload.pods": 11, "workload.cpu_requests_vcpus": 9}
    design = paths.replace(build(shape("large", 1, 4000)), totals)
    average = collect_cluster_pods(design, bundled()).now[-1]
    assert (average.shape.name, average.replicas, average.requests.cpu) == (AVERAGE_PODS, 10, 500)


@pytest.mark.parametrize(
    ("fields", "expected"),
    [({}, 6), ({"peak_replicas": 20}, 20), ({"volumes": 1}, 4), ({"kind": "StatefulSet"}, 4)],
)
def test_peak_is_set_per_workload(fields: dict[str, Any], expected: int) -> None:
    assert count_peak_replicas(PodShape(name="a", replicas=4, **fields), 1.5) == expected


def test_daemonset_counts_only_on_the_nodes_that_it_selects() -> None:
    windows = [{"key": "kubernetes.io/os", "values": ["windows"]}]
    agents = [
        shape("logs", 1, 800, 1536, kind="DaemonSet"),
        shape("windows-logs", 1, 900, kind="DaemonSet", node_selector=windows),
    ]
    with_agents, without = (
        build_node_template(design.nodes.pools[0], design, bundled())
        for design in (build(*agents), build(shape("web", 1)))
    )
    assert with_agents is not None
    assert without is not None
    assert without.free.minus(with_agents.free)[:3] == (800, 1536, 1)


@pytest.mark.parametrize(
    ("kind", "instance_type", "prefixes", "expected"),
    [
        ("managed-node-group", "c6a.4xlarge", False, 110),
        ("managed-node-group", "c6a.8xlarge", False, 234),
        ("managed-node-group", "c6a.large", True, 110),
        ("self-managed", "c6a.4xlarge", False, 234),
        ("self-managed", "c6a.large", True, 29),
        ("karpenter", "c6a.large", True, 29),
        ("auto-mode", "c6a.large", True, 29),
    ],
)
def test_default_max_pods_depends_on_who_configures_the_kubelet(
    kind: str, instance_type: str, prefixes: bool, expected: int
) -> None:
    design = paths.replace(build(kind=kind), {"network.prefix_delegation": prefixes})
    specification = bundled().require_instance_type(instance_type)
    assert max_pods_of_type(design.nodes.pools[0], specification, design) == expected
