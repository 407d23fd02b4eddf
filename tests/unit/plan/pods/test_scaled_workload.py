"""A scaled workload keeps its pods' requests, every workload, its quorums and its drains."""

from __future__ import annotations

import pytest

from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.pods.scaled_workload import scale_count, scale_workload

WEB = {"name": "shop/web", "replicas": 10, "cpu_millicores": 500, "memory_mib": 1024}
DATABASE = {"name": "shop/db", "kind": "StatefulSet", "volumes": 1}


def scale(factor, **fields):
    changes = {path.replace("__", "."): value for path, value in fields.items()}
    design = paths.replace(Design(name="shop"), changes)
    return paths.replace(design, scale_workload(design, factor))


@pytest.mark.parametrize(
    ("count", "factor", "expected"), [(100, 0.07, 7), (3, 0.5, 2), (1, 0.01, 1), (0, 0.5, 0)]
)
def test_a_count_is_rounded_up(count, factor, expected):
    assert scale_count(count, factor) == expected


def test_totals_traffic_and_hardware_follow_the_factor():
    design = scale(0.25, workload__stateful_gib=90, workload__stateful_volumes=2, goals__gpus=8)
    workload = design.workload
    assert (workload.pods, workload.cpu_requests_vcpus, workload.memory_requests_gib) == (25, 5, 10)
    assert (workload.stateful_gib, workload.stateful_volumes, design.goals.gpus) == (23, 1, 2)
    assert (workload.egress_gb_month, workload.million_requests_month) == (75, None)


def test_requests_are_not_rounded_to_whole_vcpus():
    assert scale(0.01).workload.cpu_requests_vcpus == 0.2


def test_the_totals_still_hold_the_largest_pod():
    workload = scale(0.1, goals__largest_pod_vcpus=8, goals__largest_pod_gib=3).workload
    assert (workload.cpu_requests_vcpus, workload.memory_requests_gib) == (8, 4)


def test_the_totals_are_those_of_the_scaled_manifests_and_of_the_remaining_pods():
    agent = {"name": "agent", "kind": "DaemonSet", "replicas": 9, "cpu_millicores": 100}
    workload = scale(0.25, workload__shapes=[WEB, agent]).workload
    assert [shape.replicas for shape in workload.shapes] == [3, 9]
    assert workload.shapes[0].cpu_millicores == 500
    assert workload.pods == 3 + 23
    assert (workload.cpu_requests_vcpus, workload.memory_requests_gib) == (1.5 + 3.75, 3 + 7.5)


def test_stated_pods_are_scaled_but_stay_outside_the_totals():
    gpus = {"name": "GPU pods", "replicas": 4, "gpus": 1, "cpu_millicores": 4000}
    workload = scale(0.5, workload__shapes=[gpus]).workload
    assert (workload.shapes[0].replicas, workload.pods, workload.cpu_requests_vcpus) == (2, 50, 10)


@pytest.mark.parametrize(("replicas", "expected"), [(1, 1), (3, 3), (5, 3), (20, 5)])
def test_a_database_keeps_its_quorum_and_the_size_of_each_volume(replicas, expected):
    shape = DATABASE | {"replicas": replicas, "volumes_gib": replicas * 10}
    totals = {"workload__stateful_gib": replicas * 10, "workload__stateful_volumes": replicas}
    workload = scale(0.25, workload__shapes=[shape], **totals).workload
    assert (workload.shapes[0].replicas, workload.stateful_volumes) == (expected, expected)
    assert workload.shapes[0].volumes_gib == workload.stateful_gib == expected * 10


def test_a_workload_without_pods_stays_empty():
    shape = DATABASE | {
        "replicas": 0,
        "volumes_gib": 10,
        "budgets": [{"name": "a", "min_available": 1}],
    }
    (scaled,) = scale(0.5, workload__shapes=[shape]).workload.shapes
    assert (scaled.replicas, scaled.volumes_gib, scaled.budgets[0].min_available) == (0, 10, 1)


@pytest.mark.parametrize(("peak", "expected"), [(None, None), (40, 10), (4, 3)])
def test_the_peak_is_scaled_too(peak, expected):
    (shape,) = scale(0.25, workload__shapes=[WEB | {"peak_replicas": peak}]).workload.shapes
    assert shape.peak_replicas == expected


@pytest.mark.parametrize(
    ("budget", "expected"),
    [
        ({"min_available": 9}, 2),
        ({"min_available": 10}, 3),
        ({"min_available": 50, "percent": True}, 50),
        ({"max_unavailable": 1}, None),
    ],
)
def test_a_budget_allows_a_drain_if_it_did_before(budget, expected):
    shapes = [WEB | {"budgets": [{"name": "web", **budget}]}]
    assert (
        scale(0.25, workload__shapes=shapes).workload.shapes[0].budgets[0].min_available == expected
    )


@pytest.mark.parametrize(("replicated", "expected"), [(False, (2, 1)), (True, (3, 2))])
def test_applications_are_scaled_like_their_pods(replicated, expected):
    listed = {"name": "db", "replicas": 6, "pdb_min_available": 5, "replicated": replicated}
    (application,) = scale(0.25, workload__applications=[listed]).workload.applications
    assert (application.replicas, application.pdb_min_available) == expected


@pytest.mark.parametrize(
    ("volume", "volumes", "expected"), [("ebs", 3, 3), ("ebs", 2, 2), ("efs", 3, 1)]
)
def test_each_replica_of_an_application_keeps_its_volume(volume, volumes, expected):
    listed = {"name": "db", "replicas": 3, "replicated": True, "volume": volume}
    design = scale(0.25, workload__applications=[listed], workload__stateful_volumes=volumes)
    assert design.workload.stateful_volumes == expected


@pytest.mark.parametrize(
    "field", ["storage__efs_gib", "goals__local_disk_pods", "workload__million_requests_month"]
)
def test_other_amounts_follow_the_factor(field):
    assert paths.get(scale(0.25, **{field: 40}), field.replace("__", ".")) == 10
