"""A decision that changes the cost or the availability is exported or listed as a manual step."""

from __future__ import annotations

import random
from collections.abc import Iterator
from typing import Any

import pytest
from pydantic import ValidationError

from advisor import plan, presets
from advisor.availability import inputs
from advisor.catalog import bundled
from advisor.cost.estimate import bill
from advisor.errors import AdvisorError
from advisor.formats.coverage import State, fields
from advisor.formats.writing import coverage_of, targets
from advisor.model.design import Design
from advisor.model.paths import replace
from tests.support.dates import TODAY
from tests.support.design_corpus import designs
from tests.unit.formats.test_export_coverage_matches_files import others

CATALOG = bundled()

INPUTS = (
    "workload.", "goals.", "quotas.", "assumptions.", "profile", "origin.", "provisioner.tool",
    "control_plane.managed", "etcd.expected_db_gib", "etcd.member_rtt_ms", "storage.efs_gib",
    "storage.snapshot_change_percent", "upgrades.minors_per_year", "upgrades.rolls_per_year",
)  # fmt: skip
"""Facts about the user's situation, and the fields that select the export target."""


def estimate(design: Design) -> tuple[Any, ...]:
    """Return the monthly cost and everything that the availability model reads."""
    resources = plan.build(design, CATALOG).resources
    prices = CATALOG.book(design.placement.region)
    return (
        bill(resources, prices, CATALOG, TODAY, design.kubernetes.version).total,
        inputs.build_control_plane_model(design),
        inputs.build_data_plane_model(design, CATALOG),
        inputs.build_storage_model(design),
    )


def find_dropped_fields(target: str, design: Design, count: int | None) -> Iterator[str]:
    """Change ``count`` random fields one at a time, and yield those that only move estimates."""
    before = estimate(design)
    silent = {
        each.path
        for each in coverage_of(target, design, CATALOG)
        if each.state is State.INFORMS_ONLY
    }
    changes = [
        (field.path, value)
        for field in fields(design)
        if field.path in silent and not field.path.startswith(INPUTS)
        # Without Spot Instances, the On-Demand base changes a model input but not its result.
        if field.pattern != "nodes.pools[].on_demand_base" or field.owners[-1].spot_percent
        for value in others(field)
    ]
    random.Random(design.name).shuffle(changes)
    for path, value in changes[:count]:
        try:
            changed = replace(design, {path: value})
            if estimate(changed) == before:
                continue
        except (ValidationError, AdvisorError):
            continue
        after = next(each for each in coverage_of(target, changed, CATALOG) if each.path == path)
        if after.state is State.INFORMS_ONLY:
            yield f"{path}={value}"


@pytest.mark.long
@pytest.mark.parametrize("target", targets())
def test_priced_fields_are_exported_or_manual(target: str, request: pytest.FixtureRequest) -> None:
    exhaustive = request.config.getoption("exhaustive")
    for design in designs(target, 10 if exhaustive else 2, seed=1):
        design = replace(design, {"provisioner.tool": target, "provisioner.version": None})
        assert list(find_dropped_fields(target, design, None if exhaustive else 60)) == []


@pytest.mark.parametrize("stateful_gib", [0, 100])
def test_a_volume_type_without_a_driver_is_manual_if_there_are_volumes(stateful_gib: int) -> None:
    changes = {"storage.ebs_csi": False, "workload.stateful_gib": stateful_gib}
    design = replace(presets.load("dev"), changes | {"storage.default_class": None})
    changed = replace(design, {"storage.volume_type": "io2"})
    states = {each.path: each.state for each in coverage_of("kubeadm", changed, CATALOG)}
    is_manual = states["storage.volume_type"] is State.NOT_EXPRESSIBLE
    assert is_manual == (estimate(changed) != estimate(design)) == bool(stateful_gib)


@pytest.mark.parametrize(
    ("limit", "state"), [(47, State.NOT_EXPRESSIBLE), (None, State.INFORMS_ONLY)]
)
def test_a_pod_limit_for_auto_mode_is_named_as_not_exported(limit, state):
    design = presets.load("eks-auto")
    path = f"nodes.pools[{design.nodes.pools[0].name}].max_pods"
    coverage = coverage_of("eksctl", replace(design, {path: limit}), CATALOG)
    assert next(each.state for each in coverage if each.path == path) is state


AUTO_POOL = "nodes.pools[general-purpose]"
NO_NAT = {"network.nat.mode": "none"}
NO_BALANCER = {"load_balancing.count": 0, "load_balancing.ingress": "none"}


@pytest.mark.parametrize(
    ("target", "preset", "base", "path", "value", "note"),
    [
        ("terraform", "eks-auto", {}, f"{AUTO_POOL}.os", "windows", "only Linux"),
        ("eksctl", "eks-auto", {}, f"{AUTO_POOL}.public_ip", True, "the subnet decides"),
        ("eksctl", "eks-auto", {}, f"{AUTO_POOL}.min", 2, "no minimum"),
        ("eksctl", "eks-auto", {}, f"{AUTO_POOL}.rollout.max_unavailable", 2, "own disruption"),
        ("kubeadm", "ha-kops", {}, "nodes.pools[workers].image_family", "windows", "no Windows"),
        ("kops", "2018-kops", {}, "load_balancing.controller", "none", "cloud controller manager"),
        ("kops", "dev", NO_NAT, "network.nat.gateway_id", "nat-07", "no route"),
        ("kops", "ha-kops", NO_BALANCER, "load_balancing.kind", "nlb", "no load balancer"),
        ("kops", "ha-kops", NO_BALANCER, "load_balancing.count", 0, "no load balancer"),
        ("kops", "ha-kops", NO_BALANCER, "load_balancing.scheme", "public", "no load balancer"),
    ],
)
def test_a_priced_value_that_the_export_ignores_is_named(target, preset, base, path, value, note):
    design = replace(presets.load(preset), base | {path: value})
    coverage = next(each for each in coverage_of(target, design, CATALOG) if each.path == path)
    assert coverage.state is not State.INFORMS_ONLY
    assert note in coverage.note


@pytest.mark.parametrize(
    ("field", "value"), [("min", 0), ("public_ip", False), ("rollout.max_unavailable", None)]
)
def test_a_value_that_a_built_in_node_pool_meets_needs_no_note(field, value):
    path = f"{AUTO_POOL}.{field}"
    coverage = coverage_of("eksctl", replace(presets.load("eks-auto"), {path: value}), CATALOG)
    assert next(each.state for each in coverage if each.path == path) is State.INFORMS_ONLY


@pytest.mark.parametrize("changes", [NO_NAT, {"network.nat.gateway_id": "nat-07"}])
def test_a_nat_gateway_is_called_unused_only_if_the_nat_mode_needs_none(changes):
    coverage = coverage_of("kubeadm", replace(presets.load("ha-kops"), changes), CATALOG)
    assert not [each.path for each in coverage if "no route leads" in each.note]


@pytest.mark.parametrize("changes", [{}, {"os": "windows", "image_family": "windows"}])
def test_an_image_of_the_operating_system_needs_no_note(changes):
    design = presets.load("ha-kops")
    pool = "nodes.pools[workers]"
    design = replace(design, {f"{pool}.{field}": value for field, value in changes.items()})
    coverage = coverage_of("kubeadm", design, CATALOG)
    assert not [each.path for each in coverage if "no Windows AMI" in each.note]
