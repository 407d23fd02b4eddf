"""Node counts that pass the fixed arrival orders by luck fail in a random one."""

from __future__ import annotations

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.plan.placement.simulation import (
    CONFIRMING_ORDERS,
    build_scheduling_model,
    grow_until_scheduled,
    simulate_design,
)
from advisor.scheduling import Placement

SHAPES = [
    {"name": "small", "replicas": 9, "cpu_millicores": 700, "memory_mib": 1024},
    {"name": "medium", "replicas": 4, "cpu_millicores": 2500, "memory_mib": 2048},
    {"name": "large", "replicas": 3, "cpu_millicores": 4200, "memory_mib": 4096},
]


def build_design(shapes):
    changes = {
        "workload.shapes": shapes,
        "workload.pods": sum(shape["replicas"] for shape in shapes),
        "workload.cpu_requests_vcpus": 0,
        "workload.memory_requests_gib": 0,
        "workload.peak_factor": 1,
        "nodes.pools[0].min": 3,
        "nodes.pools[0].desired": 3,
    }
    return paths.replace(presets.load("eks-standard"), changes)


def simulate(design):
    return simulate_design(design, bundled(), lose_zone=True, orders=CONFIRMING_ORDERS)


@pytest.mark.long
def test_random_orders_reject_a_size_that_the_fixed_orders_accept():
    lucky = grow_until_scheduled(build_design(SHAPES), bundled())
    assert simulate_design(lucky, bundled(), lose_zone=True).fits
    assert simulate(lucky).fits is False
    confirmed = simulate(grow_until_scheduled(lucky, bundled(), orders=CONFIRMING_ORDERS))
    assert (confirmed.fits, confirmed.random_orders) == (True, CONFIRMING_ORDERS)


@pytest.mark.long
def test_a_large_workload_gets_fewer_orders():
    many = [{"name": "web", "replicas": 2_000, "cpu_millicores": 100, "memory_mib": 128}]
    design = grow_until_scheduled(build_design(many), bundled())
    assert simulate_design(design, bundled(), orders=CONFIRMING_ORDERS).random_orders == 1


def test_a_seed_fixes_the_order_and_every_pod_is_placed_once():
    model = build_scheduling_model(build_design(SHAPES), bundled(), peak=False)
    nodes = model.list_nodes({"workers": 9})
    start = Placement(model.workloads, nodes, arrived=0)

    def place(seed):
        placement = start.shuffle(seed)
        assert [placement.count_running(index) for index in range(3)] == [9, 4, 3]
        return tuple(tuple(placement.list_workloads_on(node)) for node in range(len(nodes)))

    assert place(1) == place(1)
    assert len({place(seed) for seed in range(10)}) == 10
