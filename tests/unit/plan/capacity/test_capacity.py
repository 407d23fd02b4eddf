"""What is left of a node, and how many nodes a workload needs."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.capacity.allocatable import compute_instance_capacity
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.sizing import ResourceAmounts
from tests.unit.random_designs import designs


def node(name: str, pods: int, daemonsets: int = 0, *, eks: bool = True) -> Any:
    kind = bundled().require_instance_type(name)
    return compute_instance_capacity(kind, pods, daemonsets, bundled(), eks=eks)


def capacity_of(preset: str, **changes: object) -> ClusterCapacity:
    design = paths.replace(
        presets.load(preset), {k.replace("__", "."): v for k, v in changes.items()}
    )
    found = compute_cluster_capacity(design, bundled())
    assert found is not None
    return found


@pytest.mark.parametrize(
    ("name", "pods", "millicores", "mib"),
    [
        ("m6i.large", 29, "70", 574),  # 60 + 10; 255 + 11 x 29
        ("m6i.xlarge", 58, "80", 893),  # 60 + 10 + 2 x 5
        ("m6i.2xlarge", 58, "90", 893),  # + 4 x 2.5
        ("m6i.16xlarge", 250, "230", 3005),  # + 60 x 2.5
    ],
)
def test_eks_reserves_by_cores_and_by_pods(name: str, pods: int, millicores: str, mib: int) -> None:
    found = node(name, pods)
    assert found.reserved.vcpus == Decimal(millicores) / 1000
    assert found.reserved.memory_gib == Decimal(mib) / 1024
    assert found.eviction_memory_gib == Decimal(100) / 1024


def test_allocatable_capacity_of_an_eks_node_matches_a_manual_calculation() -> None:
    # 8 GiB are 8192 MiB; less 255 + 11 x 29 = 574, 100 for eviction, 6 DaemonSets of 64 each.
    left = node("m6i.large", 29, daemonsets=6).available
    assert left.memory_gib * 1024 == 8192 - (Decimal("286.72") + 128) - 574 - 100 - 6 * 64
    assert left.vcpus * 1000 == 2000 - 70 - 6 * 50
    assert left.pods == 29 - 6


def test_kops_reserves_nothing_so_what_the_system_uses_is_assumed() -> None:
    found = node("m6i.large", 110, eks=False)
    assert found.reserved == ResourceAmounts(Decimal("0.1"), Decimal(300) / 1024, Decimal(0))


def test_a_node_smaller_than_what_it_must_run_has_nothing_left() -> None:
    left = node("t3.nano", 4, daemonsets=40).available
    assert (left.memory_gib, left.pods) == (0, 0)


def test_nodes_a_workload_needs() -> None:
    found = capacity_of("ha-kops")  # 20 vCPUs and the add-ons, over nodes that leave 7.6 each
    assert found.count_needed_nodes() == 3
    assert found.count_needed_nodes(Decimal("1.5")) == 5
    assert found.limiting_resource[0] == "CPU"


def test_memory_or_pods_may_decide_instead() -> None:
    assert (
        capacity_of("ha-kops", workload__memory_requests_gib=180).limiting_resource[0] == "memory"
    )
    found = capacity_of("eks-standard", workload__pods=300)
    assert found.limiting_resource[0] == "pods"
    assert found.count_needed_nodes() == 7  # 52 pods a node, and the add-ons need more than 12


def test_what_no_node_can_hold_has_no_number() -> None:
    found = capacity_of("ha-kops", workload__daemonsets=200)
    assert found.count_needed_nodes() is None
    assert found.shares["pods"] == Decimal("Infinity")


def test_an_unknown_type_has_no_capacity() -> None:
    pools = [{"name": "workers", "instance_types": ["q9.large"]}]
    design = Design.model_validate({"name": "new", "nodes": {"pools": pools}})
    assert compute_cluster_capacity(design, bundled()) is None


def test_pods_on_fargate_ask_no_node_for_anything() -> None:
    pools = [
        {"name": "workers", "kind": "managed-node-group", "min": 1, "desired": 3},
        {"name": "fargate", "kind": "fargate", "min": 0, "desired": 60, "max": 60},
    ]
    document = {"name": "mixed", "control_plane": {"managed": True}, "nodes": {"pools": pools}}
    found = compute_cluster_capacity(Design.model_validate(document), bundled())
    assert found is not None
    assert found.workload.pods == 40
    assert found.workload.vcpus == Decimal(8)  # 20 x 40/100
    assert found.nodes == 3


@pytest.mark.slow
@given(designs(), st.integers(1, 5))
def test_nodes_needed_hold_the_workload_and_more_work_never_needs_fewer(
    design: Design, factor: int
) -> None:
    found = compute_cluster_capacity(design, bundled())
    if found is None:
        return
    once, more = found.count_needed_nodes(), found.count_needed_nodes(factor)
    if once is not None and more is not None:
        assert once <= more
    if found.limiting_resource[1] <= 1:
        assert once is not None
        assert once <= found.nodes
    for pool in found.pools:
        left = pool.node.available
        for (_, part), (_, whole) in zip(
            left.list_amounts(), pool.node.total.list_amounts(), strict=True
        ):
            assert 0 <= part <= whole
