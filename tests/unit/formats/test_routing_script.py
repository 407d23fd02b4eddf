"""route-host.sh gives a host its health check and annotations, and the teardown removes them."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.two_regions import (
    ACTIVE_ACTIVE,
    HOST,
    PREFIX,
    PRIMARY,
    STANDBY,
    WITH_VOLUMES,
    WITHOUT_VOLUMES,
    TwoRegions,
    build_http_route,
    build_object,
)

pytestmark = pytest.mark.slow

SCRIPT = "route-host.sh"
CHECKED = (HOST, "shop/web:8080", "/healthz")
REGIONAL_NAME = "shop-eu-central-1.apps.acme.test"
ALB = "alb.ingress.kubernetes.io"
WITH_INGRESSES = WITHOUT_VOLUMES | {"load_balancing.ingress": "alb", "load_balancing.gateways": []}


def deploy(root: Path, changes: dict[str, Any]) -> TwoRegions:
    regions = TwoRegions(root, changes)
    for cluster in regions.clusters.values():
        cluster.objects += [build_http_route(), build_http_route("blog", "blog.apps.acme.test")]
    return regions


def read_annotations(regions: TwoRegions, region: str, name: str = "web") -> dict[str, str]:
    route = next(o for o in regions.clusters[region].objects if o["metadata"]["name"] == name)
    annotations = route["metadata"]["annotations"].items()
    return {key.removeprefix(PREFIX): value for key, value in annotations if key.startswith(PREFIX)}


@pytest.mark.long
def test_only_the_primary_record_has_a_health_check(tmp_path: Path) -> None:
    regions = deploy(tmp_path, WITHOUT_VOLUMES)
    regions.clusters[PRIMARY].objects.append(build_http_route("api"))
    run = regions.run(PRIMARY, SCRIPT, *CHECKED)
    assert (run.code, regions.run(STANDBY, SCRIPT, HOST).code) == (0, 0), run.output
    primary = {
        "set-identifier": "eks-standard",
        "aws-failover": "PRIMARY",
        "aws-evaluate-target-health": "false",
        "aws-health-check-id": "check-1",
    }
    assert (
        read_annotations(regions, PRIMARY) == read_annotations(regions, PRIMARY, "api") == primary
    )
    assert read_annotations(regions, STANDBY) == {
        "set-identifier": "eks-standard-eu-west-1",
        "aws-failover": "SECONDARY",
        "aws-evaluate-target-health": "false",
    }
    assert read_annotations(regions, PRIMARY, "blog") == {}
    (stack,) = regions.account.check_stacks.values()
    assert stack.parameters == {
        "Host": HOST,
        "CheckedName": REGIONAL_NAME,
        "Protocol": "HTTPS",
        "Port": "443",
        "Path": "/healthz",
    }
    printed = run.output[run.output.index("# Commit these") :].partition("\n\n")[0]
    annotations, route = yaml.safe_load_all(printed)
    assert annotations["metadata"]["annotations"] == {PREFIX + k: v for k, v in primary.items()}
    assert route == regions.clusters[PRIMARY].find("HTTPRoute", "shop", REGIONAL_NAME)
    assert route["spec"]["parentRefs"] == build_http_route()["spec"]["parentRefs"]
    assert "annotations" not in route["metadata"]


@pytest.mark.long
def test_each_active_region_checks_its_own_endpoint(tmp_path: Path) -> None:
    regions = deploy(tmp_path, ACTIVE_ACTIVE)
    for number, region in enumerate((PRIMARY, STANDBY), 1):
        assert regions.run(region, SCRIPT, *CHECKED).code == 0
        found = read_annotations(regions, region)
        assert (found["aws-region"], found["aws-health-check-id"]) == (region, f"check-{number}")
        assert "aws-failover" not in found
    checked = {r: s.parameters["CheckedName"] for (r, _), s in regions.account.check_stacks.items()}
    assert checked == {region: f"shop-{region}.apps.acme.test" for region in (PRIMARY, STANDBY)}


def test_all_hosts_share_the_switch_in_the_standby_region(tmp_path: Path) -> None:
    regions = deploy(tmp_path, WITH_VOLUMES)
    for host, name in ((HOST, "web"), ("blog.apps.acme.test", "blog")):
        assert regions.run(PRIMARY, SCRIPT, host).code == 0
        assert read_annotations(regions, PRIMARY, name)["aws-health-check-id"] == "check-1"
    assert list(regions.account.check_stacks) == [(STANDBY, "eks-standard-failover")]
    assert regions.account.metrics == {}


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((HOST,), "Usage: ./route-host.sh HOST NAMESPACE/SERVICE:PORT PATH"),
        (("*.apps.acme.test", *CHECKED[1:]), "is not a host name"),
        (("shop.myapps.acme.test", *CHECKED[1:]), "is not in apps.acme.test"),
        (("new.apps.acme.test", *CHECKED[1:]), "Deploy the application first"),
        ((HOST, "web:80", "/"), "is not NAMESPACE/SERVICE:PORT"),
        ((HOST, "other/web:80", "/"), "is in the namespace other"),
        ((HOST, "shop/web:80", "healthz"), "is not a path"),
        (("a.apps.acme.test", *CHECKED[1:]), "also serves b.apps.acme.test"),
        ((f"{'x' * 60}.apps.acme.test", *CHECKED[1:]), "more than 63 characters"),
    ],
)
def test_bad_input_changes_nothing(tmp_path: Path, arguments: tuple, message: str) -> None:
    regions = deploy(tmp_path, WITHOUT_VOLUMES)
    regions.clusters[PRIMARY].objects += [
        build_http_route("two", "a.apps.acme.test", "b.apps.acme.test"),
        build_http_route("long", f"{'x' * 60}.apps.acme.test"),
    ]
    run = regions.run(PRIMARY, SCRIPT, *arguments)
    assert (run.code, message in run.output) == (1, True), run.output
    assert run.find(" apply ") + run.find(" annotate ") + run.find(" deploy ") == []


def test_the_standby_waits_for_the_record_of_the_primary(tmp_path: Path) -> None:
    regions = deploy(tmp_path, WITHOUT_VOLUMES)
    regions.account.records = [{"Name": f"{HOST}.", "Type": "A"}]
    assert "in the primary's folder first" in regions.run(STANDBY, SCRIPT, HOST).output
    assert read_annotations(regions, STANDBY) == {}


@pytest.mark.long
@pytest.mark.parametrize(
    ("reports", "code", "message"),
    [
        (["Success: HTTP Status Code 200", "Failure: HTTP Status Code 403"], 1, "Code 403"),
        ([], 1, "were not changed"),
        (["Success: HTTP Status Code 302"], 0, "redirects"),
    ],
    ids=["blocked", "no reports", "redirect"],
)
def test_routes_get_only_a_passing_check(
    tmp_path: Path, reports: list[str], code: int, message: str
) -> None:
    regions = deploy(tmp_path, WITHOUT_VOLUMES)
    regions.account.reports = reports
    run = regions.run(PRIMARY, SCRIPT, *CHECKED)
    assert (run.code, message in run.output) == (code, True), run.output
    assert bool(read_annotations(regions, PRIMARY)) == (code == 0)


FAILURES = [" apply ", "list-resource-record", " deploy ", "describe-stacks", " annotate "]


@pytest.mark.slow
@pytest.mark.long(except_for={"failing": FAILURES[2::2]})
@pytest.mark.parametrize("failing", FAILURES)
def test_a_second_run_completes_a_failed_one(tmp_path: Path, failing: str) -> None:
    regions = deploy(tmp_path, WITHOUT_VOLUMES)
    run = regions.run(PRIMARY, SCRIPT, *CHECKED, FAKE_FAILURE=failing)
    assert (run.code, "Stopped at" in run.output) == (1, True)
    assert read_annotations(regions, PRIMARY) == {}
    assert regions.run(PRIMARY, SCRIPT, *CHECKED).code == 0
    assert len(regions.account.check_stacks) == 1


@pytest.mark.long
def test_a_record_that_does_not_change_is_reported(tmp_path: Path) -> None:
    regions = deploy(tmp_path, WITH_VOLUMES)
    regions.writes_records = False
    run = regions.run(PRIMARY, SCRIPT, HOST)
    assert (run.code, "that this cluster does not own" in run.output) == (1, True)


@pytest.mark.parametrize(("name", "code"), [("shared-alb", 0), ("alb", 1)])
def test_an_ingress_is_checked_through_the_same_alb(tmp_path: Path, name: str, code: int) -> None:
    regions = TwoRegions(tmp_path, WITH_INGRESSES)
    ports = {f"{ALB}/listen-ports": '[{"HTTPS": 443}]'}
    spec = {"ingressClassName": name, "rules": [{"host": HOST}]}
    regions.clusters[PRIMARY].objects.append(build_object("Ingress", "web", spec, **ports))
    run = regions.run(PRIMARY, SCRIPT, *CHECKED)
    assert run.code == code, run.output
    check = regions.clusters[PRIMARY].find("Ingress", "shop", REGIONAL_NAME)
    if code:
        assert (check, "dedicated ALB" in run.output) == (None, True)
        return
    assert check["spec"]["ingressClassName"] == name
    annotations = {key: value.strip() for key, value in check["metadata"]["annotations"].items()}
    assert annotations == {f"{ALB}/healthcheck-path": "/healthz", **ports}


def test_a_service_is_checked_at_its_load_balancer(tmp_path: Path) -> None:
    changes = {"load_balancing.ingress": "none", "load_balancing.kind": "nlb"}
    regions = TwoRegions(tmp_path, WITH_INGRESSES | changes)
    service = build_object("Service", "web", {}, **{f"{PREFIX}hostname": HOST})
    service["status"] = {"loadBalancer": {"ingress": [{"hostname": "nlb.test"}]}}
    regions.clusters[PRIMARY].objects.append(service)
    run = regions.run(PRIMARY, SCRIPT, HOST, "shop/web:443", "/")
    (stack,) = regions.account.check_stacks.values()
    assert (stack.parameters["CheckedName"], stack.parameters["Protocol"]) == ("nlb.test", "HTTPS")
    assert (run.code, run.find(" apply ")) == (0, [])


@pytest.mark.parametrize(
    ("changes", "region", "keeps_routes", "remaining"),
    [
        (WITHOUT_VOLUMES, PRIMARY, False, 0),
        (WITHOUT_VOLUMES, PRIMARY, True, 1),
        (WITH_VOLUMES, PRIMARY, False, 1),
        (WITH_VOLUMES, STANDBY, False, 0),
    ],
    ids=["unused check", "used check", "the switch outlasts the primary", "unused switch"],
)
def test_the_teardown_deletes_the_checks_that_no_record_uses(
    tmp_path: Path, changes: dict, region: str, keeps_routes: bool, remaining: int
) -> None:
    regions = deploy(tmp_path, changes)
    assert regions.run(PRIMARY, SCRIPT, *CHECKED[: 1 if changes is WITH_VOLUMES else 3]).code == 0
    if not keeps_routes:
        regions.clusters[PRIMARY].objects.clear()
    run = regions.run(region, "teardown.sh", "--yes")
    assert (run.code, len(regions.account.check_stacks)) == (0, remaining), run.output
    assert ("still uses the health check" in run.output) == keeps_routes
