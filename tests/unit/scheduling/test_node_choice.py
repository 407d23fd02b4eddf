"""Which node a pod gets: the limits of each resource, the scores and the spread constraints."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from advisor.model.sections.infrastructure import Taint
from advisor.scheduling import Node, Placement, Resources
from tests.unit.scheduling.clusters import nodes, pending, pods, template

NODE = Resources(cpu=4000, memory=4000, pods=10, ephemeral=4000, gpus=4)


def build_node(group: str, zone: str = "a", **free: int) -> Node:
    return Node(replace(template(group), allocatable=NODE, free=NODE._replace(**free)), zone)


def count_per_node(placement: Placement, workload: int = 0) -> list[int]:
    return [placement.count_running(workload, [node]) for node in range(len(placement.nodes))]


@pytest.mark.parametrize(
    ("requests", "fitting"),
    [
        ({"cpu": 1000}, 4),
        ({"cpu": 1001}, 3),
        ({"memory": 1000}, 4),
        ({"memory": 1001}, 3),
        ({"ephemeral_mib": 1000}, 4),
        ({"ephemeral_mib": 1001}, 3),
        ({"gpus": 2}, 2),
        ({}, 10),
    ],
)
def test_node_is_filled_up_to_each_resource(requests: dict[str, int], fitting: int) -> None:
    placement = Placement([pods("web", 12, **requests)], [build_node("workers")])
    assert pending(placement) == {"web": (12 - fitting, "capacity")}


@pytest.mark.parametrize(
    ("free", "cause"),
    [
        ({"cpu": 200, "memory": 256, "pods": 2}, "node_anti_affinity"),
        ({"cpu": 199}, "capacity"),
        ({"memory": 255}, "capacity"),
        ({"pods": 1}, "capacity"),
    ],
)
def test_anti_affinity_is_the_cause_only_with_space(free: dict[str, int], cause: str) -> None:
    placement = Placement([pods("web", 2, one_per_node=True)], [build_node("workers", **free)])
    assert pending(placement) == {"web": (1, cause)}


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        pytest.param({}, {}, [1, 0], id="a tie goes to the first node"),
        pytest.param({"cpu": 3000}, {}, [0, 1], id="more free CPU"),
        pytest.param({"memory": 3000}, {}, [0, 1], id="more free memory"),
        pytest.param({"cpu": 2000}, {"cpu": 2500, "memory": 2500}, [0, 1], id="better balance"),
    ],
)
def test_best_score_wins(first: dict[str, int], second: dict[str, int], expected: Any) -> None:
    cluster = [build_node("first", **first), build_node("second", **second)]
    assert count_per_node(Placement([pods("web", 1)], cluster)) == expected


def test_tie_between_zones_goes_to_the_first_zone() -> None:
    cluster = [build_node("workers", "b"), build_node("workers", "a")]
    assert count_per_node(Placement([pods("web", 1)], cluster)) == [0, 1]


@pytest.mark.parametrize(
    ("kind", "expected"), [("Deployment", [2, 2]), ("Job", [0, 4]), ("Pod", [0, 4])]
)
def test_default_spread_outweighs_a_fuller_node(kind: str, expected: list[int]) -> None:
    cluster = [build_node("full", "a", cpu=3200), build_node("empty", "b")]
    assert count_per_node(Placement([pods("web", 4, kind=kind)], cluster)) == expected


@pytest.mark.parametrize(
    ("constraint", "expected"),
    [
        ({"zone_max_skew": 2}, [2, 4]),
        ({"node_max_skew": 2}, [2, 4]),
        ({"node_max_skew": 1}, [3, 3]),
        ({"zone_max_skew": 6}, [0, 6]),
        ({"node_max_skew": 6}, [0, 6]),
        ({"zone_max_skew": 2, "zone_min_domains": 2}, [2, 4]),
        ({"zone_max_skew": 2, "zone_min_domains": 3}, [2, 2]),
    ],
)
def test_own_constraint_replaces_the_default(constraint: dict[str, Any], expected: Any) -> None:
    cluster = [build_node("full", "a", cpu=2000), build_node("empty", "b")]
    assert count_per_node(Placement([pods("web", 6, **constraint)], cluster)) == expected


@pytest.mark.parametrize(("tolerations", "expected"), [([], [0, 1]), ([{"key": "spot"}], [1, 0])])
def test_preferred_taint_repels_unless_tolerated(tolerations: Any, expected: list[int]) -> None:
    taint = Taint.model_validate({"key": "spot", "effect": "PreferNoSchedule"})
    cluster = [Node(template("spot", taints=(taint,)), "a"), build_node("full", cpu=200)]
    placement = Placement([pods("web", 1, tolerations=tolerations)], cluster)
    assert count_per_node(placement) == expected


def test_changing_a_copy_leaves_the_original_alone() -> None:
    trainer = pods("trainer", 3, gpus=2)
    original = Placement([trainer], [build_node("gpu")], arrived=0)
    changed = original.copy()
    changed.add_nodes([build_node("gpu")])
    changed.cordon(0)
    changed.delete(1)
    assert (count_per_node(changed), changed.has_usable_node(trainer)) == ([2, 1], False)
    original.schedule()
    assert count_per_node(original) == [2]


@pytest.mark.parametrize(
    ("seed", "expected"),
    [
        (0, [[2, 0, 3, 2, 0, 2, 2], [1, 0, 1, 1, 0, 1, 1], [2, 0, 0, 1, 0, 1, 0]]),
        (1, [[2, 0, 2, 2, 0, 3, 2], [1, 0, 1, 1, 0, 1, 1], [0, 0, 0, 0, 0, 2, 2]]),
    ],
)
def test_seed_gives_the_same_order_in_every_release(seed: int, expected: list[list[int]]) -> None:
    """Saved node counts were confirmed with these orders."""
    workloads = [pods("web", 11), pods("api", 5, cpu=900), pods("cron", 4, kind="Job")]
    placement = Placement(workloads, nodes(7), arrived=0).shuffle(seed).lose_zone("b")
    assert [count_per_node(placement, index) for index in range(3)] == expected
