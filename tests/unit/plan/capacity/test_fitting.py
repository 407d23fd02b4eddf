"""The sizes with which a design carries its load."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given

from advisor import presets
from advisor.catalog import bundled
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.capacity.required_sizes import RequiredSizes, compute_required_sizes
from tests.unit.random_designs import designs


def fits(preset: str, **load: Any) -> RequiredSizes:
    changes = {f"workload.{name}": value for name, value in load.items()}
    found = compute_required_sizes(paths.replace(presets.load(preset), changes), bundled())
    assert found is not None
    return found


@pytest.mark.parametrize("preset", ["eks-standard", "eks-auto", "ha-kops", "dev", "spot-saver"])
def test_presets_of_today_carry_their_load(preset: str) -> None:
    design = presets.load(preset)
    found = compute_required_sizes(design, bundled())
    assert found is not None
    assert found.enough
    assert found.list_increases(design) == {}


def test_twice_the_load_takes_twice_the_machines_and_says_why() -> None:
    design = paths.replace(presets.load("eks-standard"), {"workload.cpu_requests_vcpus": 40})
    found = fits("eks-standard", cpu_requests_vcpus=40)
    assert found.list_increases(design) == {"nodes.pools[0].min": 12, "nodes.pools[0].desired": 12}
    assert (found.limit, bool(found.zone)) == ("CPU", True)
    assert fits("eks-standard", memory_requests_gib=400).limit == "memory"
    assert fits("eks-standard", pods=2_000).limit == "pods"


def test_a_pod_larger_than_a_machine_is_carried_by_no_number_of_them() -> None:
    assert not fits("eks-standard", pods=1, cpu_requests_vcpus=20).enough


@pytest.mark.slow
@given(designs())
def test_a_design_of_these_sizes_carries_the_peak(design: Design) -> None:
    found = compute_required_sizes(design, bundled())
    if found is None or not found.enough:
        return
    changed = paths.replace(design, found.list_increases(design))
    again, room = (
        compute_required_sizes(changed, bundled()),
        compute_cluster_capacity(changed, bundled()),
    )
    assert again is not None
    assert room is not None
    assert again.list_increases(changed) == {}
    assert room.check_peak_fit({pool.name: pool.size_limit for pool in room.pools}).enough
