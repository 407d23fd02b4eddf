"""The simulation of kube-scheduler: Pending pods and their causes, AZ outages and drains."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from advisor.model.sections.infrastructure import Taint
from advisor.scheduling import Placement, count_nodes_at_least, drain_node, roll_nodes
from tests.unit.scheduling.clusters import nodes, pending, pods, template

IN_ZONE_B = [{"key": "topology.kubernetes.io/zone", "values": ["b"]}]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"cpu": 2000}, (1, "capacity")),
        ({"memory": 24_576}, (4, "too_large")),
        ({"gpus": 1}, (4, "too_large")),
        ({"ephemeral_mib": 30_000}, (1, "capacity")),
        ({"node_selector": [{"key": "team", "values": ["ml"]}]}, (4, "no_node_group")),
        ({"one_per_node": True}, (1, "node_anti_affinity")),
        ({"host_ports": ["443/TCP"]}, (1, "node_anti_affinity")),
        ({"one_per_zone": True}, (1, "zone_anti_affinity")),
        ({"zone_max_skew": 1, "zone_min_domains": 4}, (1, "spread_constraint")),
    ],
)
def test_cause_on_a_healthy_cluster(fields: dict[str, Any], expected: tuple[int, str]) -> None:
    assert pending(Placement([pods("a", 4, **fields)], nodes(3))) == {"a": expected}


def test_small_pods_spread_and_leave_no_node_for_a_large_one() -> None:
    small, large = pods("small", 6, cpu=500), pods("large", 1, cpu=3500)
    assert pending(Placement([small, large], nodes(3))) == {"large": (1, "capacity")}
    assert not Placement([large, small], nodes(3)).pending


@pytest.mark.parametrize(
    "fields", [{}, {"kind": "Job"}, {"zone_max_skew": 1}, {"one_per_node": True}, {"cpu": 1500}]
)
def test_equal_workloads_are_placed_as_if_each_scored_all_nodes(fields: dict[str, Any]) -> None:
    pod_sets = [pods(f"app-{n}", count, **fields) for n, count in enumerate((4, 0, 1, 3, 7, 2))]
    at_once, scored = Placement(pod_sets, nodes(5)), Placement(pod_sets, nodes(5), arrived=0)
    scored.schedule()
    assert at_once.pending == scored.pending
    for node in range(5):
        assert at_once.list_workloads_on(node) == scored.list_workloads_on(node)


def test_anti_affinity_to_another_workload_applies_in_both_directions() -> None:
    first, second = pods("first", 3, avoids=["second"]), pods("second", 1)
    assert pending(Placement([first, second], nodes(3))) == {"second": (1, "node_anti_affinity")}


def test_single_replica_is_rescheduled_from_every_zone() -> None:
    placement = Placement([pods(name, 1) for name in "abcdef"], nodes(3))
    assert [placement.lose_zone(zone).pending for zone in "abc"] == [(), (), ()]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"cpu": 3000}, (1, "capacity")),
        ({"volumes": 1}, (1, "zonal_volume")),
        ({"node_selector": IN_ZONE_B}, (3, "zone_selector")),
        ({"one_per_zone": True}, (1, "zone_anti_affinity")),
        ({"zone_max_skew": 1, "zone_min_domains": 3}, (1, "spread_constraint")),
    ],
)
def test_cause_after_a_zone_outage(fields: dict[str, Any], expected: tuple[int, str]) -> None:
    placement = Placement([pods("a", 3, **fields)], nodes(3))
    assert pending(placement.lose_zone("b")) == {"a": expected}
    assert not placement.pending


@pytest.mark.parametrize(
    ("honors", "keep", "count"), [(False, True, 13), (True, True, 0), (False, False, 0)]
)
def test_unreachable_nodes_remain_topology_domains(honors: bool, keep: bool, count: int) -> None:
    web = pods("web", 39, zone_max_skew=1, spread_honors_taints=honors)
    after = Placement([web], nodes(6)).lose_zone("b", keep_nodes=keep)
    assert sum(each.pending for each in after.pending) == count


def test_tainted_nodes_count_for_a_spread_across_nodes() -> None:
    tainted = template("gpu", taints=(Taint(key="gpu"),))
    cluster = [*nodes(3), *nodes(1, tainted)]
    assert pending(Placement([pods("web", 5, node_max_skew=1)], cluster))["web"][0] == 2
    honoring = pods("web", 5, node_max_skew=1, spread_honors_taints=True)
    assert not Placement([honoring], cluster).pending


def test_volume_follows_its_pod_to_a_new_node_in_the_same_zone() -> None:
    after = Placement([pods("db", 3, volumes=1)], nodes(3)).lose_nodes([0])
    assert pending(after) == {"db": (1, "capacity")}
    after.add_nodes(nodes(1))
    assert not after.pending


@pytest.mark.parametrize(
    ("budgets", "cause"),
    [
        ([{"name": "one", "min_available": 3}], "no_disruption_allowed"),
        ([{"name": "one", "min_available": 70, "percent": True}], "no_disruption_allowed"),
        ([{"name": "one", "max_unavailable": 1}, {"name": "two"}], "several_pdbs"),
        ([{"name": "one", "max_unavailable": 1, "percent": True}], None),
    ],
)
def test_drain_names_the_blocking_budget(budgets: list[dict[str, Any]], cause: str | None) -> None:
    blocked = drain_node(Placement([pods("web", 3, budgets=budgets)], nodes(3)), 0)
    expected = [(cause, tuple(each["name"] for each in budgets))] if cause else []
    assert [(each.cause, each.budgets) for each in blocked] == expected


def test_pending_replicas_use_up_the_budget_during_a_rolling_update() -> None:
    vault = pods("vault", 5, one_per_node=True, budgets=[{"name": "v", "max_unavailable": 1}])
    (blocked,) = roll_nodes(Placement([vault], nodes(3)))
    assert blocked.cause == "used_up_by_pending_pods"
    assert not roll_nodes(Placement([vault], nodes(5)))
    assert not roll_nodes(Placement([vault], nodes(5)), surge=False)


@pytest.mark.slow
@settings(max_examples=40, derandomize=True)
@given(
    st.lists(
        st.tuples(st.integers(1, 9), st.integers(50, 3900), st.booleans()), min_size=1, max_size=5
    )
)
def test_pods_never_fit_below_the_bound(rows: list[tuple[int, int, bool]]) -> None:
    pod_sets = [pods(str(i), n, cpu, one_per_node=alone) for i, (n, cpu, alone) in enumerate(rows)]
    bound = count_nodes_at_least(pod_sets, template())
    assert bound is not None
    assert Placement(pod_sets, nodes(bound - 1), [template()]).pending
