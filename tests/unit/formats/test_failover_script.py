"""failover.sh asks, restores the volumes, scales up, and only then moves the traffic."""

from __future__ import annotations

import time
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.fake_tools.failover_account import RecoveryPoint, RegionalStack
from tests.support.fake_tools.toolbox import ScriptRun
from tests.support.two_regions import (
    PREFIX,
    PRIMARY,
    STANDBY,
    WITH_VOLUMES,
    TwoRegions,
    build_http_route,
    build_object,
)

pytestmark = pytest.mark.slow

NAME = "eks-standard-eu-west-1\n"
REPLICAS = "k8s-advisor/failover-replicas"
TAGGED = WITH_VOLUMES | {"account.tags": {"Team": "web shop"}}


def minutes_ago(minutes: int) -> str:
    return (datetime.now(UTC) - timedelta(minutes=minutes)).isoformat()


def prepare_standby(root: Path, changes: dict[str, Any] = WITH_VOLUMES) -> TwoRegions:
    regions = TwoRegions(root, changes)
    template = yaml.safe_load((regions.path / "aws/failover-switch.yaml").read_text())
    regions.account.check_stacks[STANDBY, "switch"] = RegionalStack(template, {}, "check-1")
    route = build_http_route()
    route["metadata"]["annotations"][f"{PREFIX}aws-failover"] = "SECONDARY"
    scaler = {"minReplicas": 2, "scaleTargetRef": {"kind": "Deployment", "name": "web"}}
    regions.clusters[STANDBY].objects += [
        route,
        build_object("StatefulSet", "db", {"replicas": 0}, **{REPLICAS: "2"}),
        build_object("Deployment", "web", {"replicas": 2}),
        build_object("Deployment", "large", {"replicas": 9}, **{REPLICAS: "3"}),
        build_object("HorizontalPodAutoscaler", "web", scaler, **{REPLICAS: "8"}),
        *(build_object("PersistentVolumeClaim", f"data-db-{n}", {}) for n in range(2)),
    ]
    regions.account.add_vault("eks-standard-volumes", STANDBY)
    regions.account.recovery_points = [
        RecoveryPoint("snap-old", "shop/data-db-0", minutes_ago(90), "vol-a"),
        RecoveryPoint("snap-0", "shop/data-db-0", minutes_ago(30), "vol-a"),
        RecoveryPoint("snap-partial", "shop/data-db-0", minutes_ago(1), "vol-a", "CREATING"),
        RecoveryPoint("snap-replaced", "shop/data-db-1", minutes_ago(4000)),
        RecoveryPoint("snap-1", "shop/data-db-1", int(time.time()) - 125 * 60 + 0.9),
        RecoveryPoint("snap-metrics", "monitoring/prometheus-0", minutes_ago(30)),
    ]
    return regions


def fail_over(regions: TwoRegions, typed: str = NAME, **variables: str) -> ScriptRun:
    return regions.run(STANDBY, "failover.sh", typed=typed, WAIT_SECONDS="30", **variables)


def list_changes(run: ScriptRun) -> list[int]:
    words = ("create-volume", " apply ", " patch ", "put-metric-data")
    return [number for word in words for number in run.find(word)]


@pytest.mark.long
def test_the_traffic_moves_after_the_data_and_the_pods(tmp_path: Path) -> None:
    regions = prepare_standby(tmp_path, TAGGED)
    run = fail_over(regions)
    assert run.code == 0, run.output
    assert "shop/data-db-0 will get snap-0 (100 GiB), which is 0 h 30 min old" in run.output
    assert "shop/data-db-1 will get snap-1 (100 GiB), which is 2 h 5 min old" in run.output
    volumes = regions.account.volumes
    placed = {volume.snapshot: volume.zone for volume in volumes.values()}
    assert placed == {"snap-0": "eu-west-1a", "snap-1": "eu-west-1b"}
    tags = volumes["vol-0"].tags
    assert (tags["Team"], tags["ebs.csi.aws.com/cluster"]) == ("web shop", "true")
    cluster = regions.clusters[STANDBY]
    first = cluster.find("PersistentVolume", "", "pvc-snap-0")["spec"]
    assert first["claimRef"] == {"namespace": "shop", "name": "data-db-0"}
    assert first["csi"] == {"driver": "ebs.csi.aws.com", "volumeHandle": "vol-0", "fsType": "ext4"}
    # A fraction of a second that was rounded up could make the point a minute younger.
    [created] = [
        each.created for each in regions.account.recovery_points if each.snapshot == "snap-1"
    ]
    labels = cluster.find("PersistentVolume", "", "pvc-snap-1")["metadata"]["labels"]
    assert labels["k8s-advisor/recovery-point-time"] == str(int(created))
    workloads = (*cluster.list_kind("StatefulSet"), *cluster.list_kind("Deployment"))
    replicas = {each["metadata"]["name"]: each["spec"]["replicas"] for each in workloads}
    assert replicas == {"db": 2, "web": 8, "large": 9}
    assert run.find(" apply ")[-1] < run.find(" patch ")[0]
    assert run.find("kubectl")[-1] < run.find("put-metric-data")[0]
    assert regions.account.metrics == {
        (STANDBY, "k8s-advisor/Failover", "eks-standard-failover"): 1
    }
    assert run.find(PRIMARY) + run.find("aws route53") == []


@pytest.mark.long
def test_a_stopped_workload_with_an_autoscaler_is_started(tmp_path: Path) -> None:
    regions = prepare_standby(tmp_path, TAGGED)
    web = regions.clusters[STANDBY].find("Deployment", "shop", "web")
    web["spec"]["replicas"] = 0
    run = fail_over(regions)
    assert run.code == 0, run.output
    assert regions.clusters[STANDBY].find("Deployment", "shop", "web")["spec"]["replicas"] == 8


@pytest.mark.parametrize("typed", ["", "eks-standard\n"])
def test_nothing_changes_without_the_name_of_the_standby(tmp_path: Path, typed: str) -> None:
    run = fail_over(prepare_standby(tmp_path), typed)
    assert (run.code, list_changes(run), "Cancelled" in run.output) == (1, [], True)


def test_the_host_of_the_placeholder_ingress_is_not_expected_to_move(tmp_path: Path) -> None:
    regions = prepare_standby(tmp_path)
    hosts = {"placeholder": "unused.invalid", "blog": "blog.acme.test"}
    regions.clusters[STANDBY].objects += [build_http_route(*each) for each in hosts.items()]
    output = fail_over(regions, typed="").output
    assert [host for host in hosts.values() if f"{host} will not" in output] == ["blog.acme.test"]


FAILURES = [
    ("describe-alarms", "Nothing was changed"),
    ("get httproutes", "Nothing was changed"),
    ("get statefulsets", "Nothing was changed"),
    ("list-recovery-points", "Nothing was changed"),
    ("describe-snapshots", "Nothing was changed"),
    ("get persistentvolumeclaims", "Nothing was changed"),
    ("describe-volumes", "not moved. Some volumes may be restored"),
    ("create-volume --snapshot-id snap-1", "not moved. Some volumes may be restored"),
    ("wait volume-available", "not moved. Some volumes may be restored"),
    (" apply ", "not moved. Some volumes may be restored"),
    (" patch ", "not moved. Any restored volumes stay"),
    ("readyReplicas", "not moved. Any restored volumes stay"),
    ("put-metric-data", "may already be moving"),
]


@pytest.mark.long
@pytest.mark.parametrize(("failing", "state"), FAILURES)
def test_a_failed_step_says_what_remains_and_a_second_run_completes(
    tmp_path: Path, failing: str, state: str
) -> None:
    regions = prepare_standby(tmp_path)
    run = fail_over(regions, FAKE_FAILURE=failing)
    assert (run.code, state in run.output, regions.account.metrics) == (1, True, {}), run.output
    assert fail_over(regions).code == 0
    assert len(regions.account.volumes) == 2


@pytest.mark.long
def test_a_later_run_keeps_the_volumes_that_are_in_use(tmp_path: Path) -> None:
    regions = prepare_standby(tmp_path)
    assert fail_over(regions).code == 0
    newer = RecoveryPoint("snap-new", "shop/data-db-0", minutes_ago(0), "vol-a")
    regions.account.recovery_points.append(newer)
    run = fail_over(regions)
    assert (run.code, list_changes(run)) == (0, run.find("put-metric-data"))
    assert "already goes to eu-west-1" in run.output
    assert run.output.count("has a newer recovery point") == 1


def bind_empty_volume(regions: TwoRegions) -> None:
    claim = regions.clusters[STANDBY].find("PersistentVolumeClaim", "shop", "data-db-0")
    claim["spec"]["volumeName"] = "pvc-empty"


def leave_released_volume(regions: TwoRegions) -> None:
    assert fail_over(regions).code == 0
    cluster = regions.clusters[STANDBY]
    cluster.find("PersistentVolume", "", "pvc-snap-0")["status"] = {"phase": "Released"}
    cluster.objects.remove(cluster.find("PersistentVolumeClaim", "shop", "data-db-0"))


def add_untagged_snapshot(regions: TwoRegions) -> None:
    regions.account.recovery_points.append(RecoveryPoint("snap-x", "", minutes_ago(5)))


def drop_annotations(regions: TwoRegions) -> None:
    regions.clusters[STANDBY].find("HTTPRoute", "shop", "web")["metadata"]["annotations"] = {}


def misspell_replicas(regions: TwoRegions) -> None:
    workload = regions.clusters[STANDBY].find("StatefulSet", "shop", "db")
    workload["metadata"]["annotations"][REPLICAS] = "two"


@pytest.mark.long
@pytest.mark.parametrize(
    ("spoil", "message", "skipped"),
    [
        (bind_empty_volume, "is bound to pvc-empty", "shop/data-db-0"),
        (add_untagged_snapshot, "no tag that names its claim", "snap-x"),
        (leave_released_volume, "left from a deleted claim", ""),
        (drop_annotations, "No host has a record", ""),
        (misspell_replicas, "must be a positive number", ""),
        (lambda regions: regions.account.check_stacks.clear(), "does not exist", ""),
    ],
)
def test_an_unready_standby_is_reported_before_any_change(
    tmp_path: Path, spoil: Any, message: str, skipped: str
) -> None:
    regions = prepare_standby(tmp_path)
    spoil(regions)
    run = fail_over(regions)
    assert (run.code, message in run.output, list_changes(run)) == (1, True, []), run.output
    if skipped:
        assert fail_over(regions, SKIP=skipped).code == 0


@pytest.mark.long
def test_an_unused_restored_volume_keeps_the_traffic_in_the_primary(tmp_path: Path) -> None:
    regions = prepare_standby(tmp_path)
    regions.account.recovery_points.append(RecoveryPoint("snap-2", "shop/uploads", minutes_ago(5)))
    run = fail_over(regions)
    assert "shop/uploads is not bound" in run.output
    assert (run.code, regions.account.metrics) == (1, {})


@pytest.mark.long
@pytest.mark.parametrize(
    ("changes", "missing"),
    [
        ({"regions.backup_regions": []}, "the EBS volumes"),
        ({"storage.efs": True}, "the EBS volumes or the EFS file system"),
        ({}, "the EBS volumes"),
    ],
    ids=["no copy", "EFS and an empty vault", "empty vault"],
)
def test_missing_data_needs_a_second_answer(tmp_path: Path, changes: dict, missing: str) -> None:
    regions = prepare_standby(tmp_path, WITH_VOLUMES | changes)
    regions.account.recovery_points.clear()
    run = fail_over(regions)
    assert (run.code, list_changes(run)) == (1, [])
    assert f"eu-west-1 has no copy of {missing}." in run.output
    assert fail_over(regions, f"{NAME}without data\n").code == 0
