"""Resizing node groups, up or down, after the workload, the AZs or the instance type change."""

from __future__ import annotations

import pytest
from hypothesis import assume, given

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.capacity.required_sizes import compute_size_increases
from advisor.sizing.counts import compute_resize_changes, resize_node_groups
from tests.unit.random_designs import designs

TWO_ZONES = {"placement.zones": ["eu-central-1a", "eu-central-1b"]}
ONE_ZONE = {"placement.zones": ["eu-central-1a"], "goals.survive_zone_loss": False}


def resize(changes, preset="eks-standard", **options):
    design = resize_node_groups(paths.replace(presets.load(preset), changes), bundled(), **options)
    return [(pool.min, pool.desired, pool.max) for pool in design.nodes.pools]


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, (6, 6, 12)),
        (TWO_ZONES, (8, 8, 16)),
        (ONE_ZONE, (3, 3, 6)),
        ({"workload.cpu_requests_vcpus": 4}, (6, 6, 12)),  # 177 pods with the add-ons, 52 a node
        ({"workload.cpu_requests_vcpus": 40}, (12, 12, 24)),
        ({"nodes.pools[0].instance_types": ["m6i.4xlarge"]}, (3, 3, 6)),
        (
            {"nodes.pools[0].min": 30, "nodes.pools[0].desired": 30, "nodes.pools[0].max": 90},
            (6, 6, 12),
        ),
    ],
)
def test_counts_follow_the_workload_the_zones_and_the_instance_type(changes, expected):
    assert resize(changes) == [expected]


def test_a_system_node_group_keeps_its_size():
    system, workers = resize({"workload.cpu_requests_vcpus": 80}, "spot-saver")
    assert system == (3, 3, 3)
    assert workers[1] > 6


def test_counts_that_the_user_set_stay():
    assert resize({"workload.cpu_requests_vcpus": 40}, keep={"workers"}) == [(6, 6, 12)]


def test_nothing_changes_if_no_number_of_nodes_fits():
    assert resize({"workload.pods": 1}) == [(6, 6, 12)]


@pytest.mark.slow
@given(designs())
def test_a_resized_design_fits_its_workload(design):
    kinds = {pool.kind for pool in design.nodes.pools}
    has_empty_auto_pool = any(p.kind == "auto-mode" and not p.max for p in design.nodes.pools)
    assume(not (has_empty_auto_pool and "karpenter" in kinds))  # the next test has this case
    if compute_resize_changes(design, bundled()):
        assert not compute_size_increases(resize_node_groups(design, bundled()), bundled())


@pytest.mark.xfail(
    reason="Resizing leaves the empty Auto Mode NodePool alone, but the required sizes grow it.",
    raises=AssertionError,
    strict=True,
)
def test_an_empty_node_pool_of_auto_mode_beside_karpenter_needs_no_nodes():
    empty = {"instance_types": ["m5.large"], "group_per_zone": False, "min": 0, "desired": 0}
    pools = [
        empty | {"name": "auto", "kind": "auto-mode", "max": 0},
        empty | {"name": "workers", "kind": "karpenter", "max": 1},
    ]
    design = paths.replace(Design(name="shop"), {"nodes.pools": pools})
    assert not compute_size_increases(resize_node_groups(design, bundled()), bundled())


@pytest.mark.parametrize("vcpus", [5, 14, 80])
def test_the_node_pool_takes_the_workload_even_if_the_system_group_can_scale(vcpus):
    changes = {"workload.cpu_requests_vcpus": vcpus}
    _, beside_fixed_group = resize(changes, "spot-saver")
    system, workers = resize(changes | {"nodes.pools[0].max": 6}, "spot-saver")
    assert system == (3, 3, 6)
    assert workers[:2] == beside_fixed_group[:2]
