"""Each way to fail over exports its own files, and says what stays manual."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor import api
from advisor.catalog import bundled
from advisor.formats.bundle import health_checks
from advisor.formats.bundle.failover_notes import (
    add_routing_change,
    assess_additional_regions,
    describe_additional_regions,
    describe_routed_region,
)
from advisor.formats.bundle.failover_script import list_volume_options, render_failover_script
from advisor.formats.bundle.regions import derive_regional_designs
from advisor.formats.bundle.routing_script import (
    CONFIRMED_CHART,
    list_route_kinds,
    render_routing_script,
)
from advisor.formats.coverage import State
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.routing import plan_routing
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.folder import list_manual_steps
from advisor.formats.exporting.history import History
from advisor.formats.kops.capabilities import uses_external_dns
from advisor.formats.terraform.writing.instructions import describe_deployment
from advisor.plan.regions.failover import TrafficSwitch, plan_failover
from advisor.resources import find_bundled_directory
from tests.support.exported_folders import list_text, read_values, write_export_directory
from tests.support.two_regions import (
    ACTIVE_ACTIVE,
    PRIMARY,
    STANDBY,
    WITH_VOLUMES,
    WITHOUT_VOLUMES,
    build_design,
    export_regions,
)

Changes = dict[str, Any]

STORED = WITH_VOLUMES | {"regions.dns_routing": False, "regions.standby_percent": None}
THREE_REGIONS = {"regions.additional": [STANDBY, "us-east-2"]}
ALB = {"load_balancing.ingress": "alb", "load_balancing.gateways": []}
INTERNAL = {"load_balancing.scheme": "internal"}
CHECK, SWITCH = "aws/health-check.yaml", "aws/failover-switch.yaml"
SCRIPT, FAILOVER = "route-host.sh", "failover.sh"


def test_the_annotations_were_confirmed_for_the_pinned_release() -> None:
    """Later releases read another prefix. Read source/annotations before you move the pin."""
    addon = yaml.safe_load(
        (find_bundled_directory("data") / "addons/external-dns.yaml").read_text()
    )
    assert {release["version"] for release in addon["releases"]} == {CONFIRMED_CHART}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "primary", "standby"),
    [
        (WITHOUT_VOLUMES, {SCRIPT, CHECK}, {SCRIPT}),
        (ACTIVE_ACTIVE, {SCRIPT, CHECK}, {SCRIPT, CHECK}),
        (WITH_VOLUMES, {SCRIPT, SWITCH}, {SCRIPT, FAILOVER}),
        (STORED, set(), set()),
    ],
    ids=["health checks", "latency records", "script", "manual"],
)
def test_each_region_gets_its_files(changes: Changes, primary: set, standby: set) -> None:
    exported = export_regions(changes)
    for each, expected in ((exported, primary), (exported.regions[STANDBY], standby)):
        files = list_text(each)
        assert files.keys() & {SCRIPT, CHECK, SWITCH, FAILOVER} == expected
        deletes = bool(expected & {CHECK, FAILOVER})
        assert ("delete_health_checks" in files["teardown.sh"]) == deletes
        assert ("regions.dns_routing" in files["preflight.sh"]) == (CHECK in expected)
        if expected:
            assert read_values(each, "external-dns")["txtOwnerId"] == each.design.name
    steps = [step.path for step in list_manual_steps(exported)]
    assert ("regions.dns_routing" in steps) == bool(primary)
    assert ("Routing between Regions" in exported.regions[STANDBY].header) == bool(standby)


@pytest.mark.parametrize(
    ("changes", "writers"),
    [
        (WITHOUT_VOLUMES, ["external-dns", "manual"]),
        (ACTIVE_ACTIVE, ["external-dns", "external-dns"]),
        (STORED, ["manual", "manual"]),
    ],
    ids=["one secondary", "latency records", "manual"],
)
def test_only_routed_regions_write_records(changes: Changes, writers: list[str]) -> None:
    designs = list(derive_regional_designs(build_design(changes | THREE_REGIONS), bundled()))
    assert [each.load_balancing.dns for each in designs] == writers
    assert [each.regions.dns_routing for each in designs] == [w != "manual" for w in writers]


def describe(changes: Changes, preset: str = "eks-standard") -> Deployment:
    return describe_deployment(ExportDraft(build_design(changes, preset), bundled()))


SERVICES = ALB | {"load_balancing.ingress": "none", "load_balancing.kind": "nlb"}
ROUTE_STEPS = "read_check_arguments require_one_host check_through_route create_health_check"
OPTIONAL_STEPS = {
    *ROUTE_STEPS.split(),
    "read_host",
    "require_primary_record",
    "create_switch",
    "check_through_service",
}


@pytest.mark.parametrize(
    ("changes", "region", "policy", "steps"),
    [
        (WITHOUT_VOLUMES, PRIMARY, "failover=PRIMARY", ROUTE_STEPS),
        (WITHOUT_VOLUMES, STANDBY, "failover=SECONDARY", "read_host require_primary_record"),
        (WITH_VOLUMES, PRIMARY, "failover=PRIMARY", "read_host create_switch"),
        (WITH_VOLUMES, STANDBY, "failover=SECONDARY", "read_host require_primary_record"),
        (ACTIVE_ACTIVE, STANDBY, f"region={STANDBY}", f"{ROUTE_STEPS} require_primary_record"),
        (
            WITHOUT_VOLUMES | SERVICES,
            PRIMARY,
            "failover=PRIMARY",
            ROUTE_STEPS.replace("route", "service"),
        ),
    ],
)
def test_each_cluster_has_its_routing_policy(
    changes: Changes, region: str, policy: str, steps: str
) -> None:
    deployment = describe(changes)
    routing = plan_routing(deployment.design, region)
    text = render_routing_script(deployment, routing).text
    assert f"\nPOLICY=aws-{policy}\n" in text
    assert {line.partition(" ")[0] for line in text.splitlines()} & OPTIONAL_STEPS == {
        *steps.split()
    }
    assert bool(health_checks.build_host_check_stack(routing)) == ("create_health_check" in steps)
    assert bool(health_checks.build_switch_stack(routing)) == ("create_switch" in steps)


@pytest.mark.parametrize(
    ("changes", "line"),
    [
        ({}, "check_through_route HTTPS 443"),
        ({"load_balancing.tls": "none"}, "check_through_route HTTP 80"),
        ({}, "PREFIXES=external-dns.alpha.kubernetes.io/"),
        (ALB, "PREFIXES='external-dns.alpha.kubernetes.io/ external-dns.kubernetes.io/'"),
    ],
    ids=["TLS", "no TLS", "pinned chart", "EKS add-on of any release"],
)
def test_the_routing_script_follows_the_design(changes: Changes, line: str) -> None:
    deployment = describe(WITHOUT_VOLUMES | changes)
    assert line in render_routing_script(deployment, plan_routing(deployment.design)).text.split(
        "\n"
    )


@pytest.mark.parametrize(
    ("preset", "changes", "present", "absent"),
    [
        (
            "eks-standard",
            {},
            [
                "DRIVER=ebs.csi.aws.com",
                "'k8s-advisor-smoke monitoring'",
                "STORAGE_CLASS=gp3",
                "[SKIP=",
                "\nrestore_volumes\n",
                "\nwait_for_claims\n",
            ],
            ["eks:eks-cluster-name"],
        ),
        (
            "eks-auto",
            {"observability.metrics": "none"},
            ["DRIVER=ebs.csi.eks.amazonaws.com", "eks:eks-cluster-name"],
            ["monitoring"],
        ),
        (
            "eks-standard",
            {"regions.backup_regions": []},
            ["UNCOPIED='the EBS volumes'"],
            ["SKIP", "DRIVER", "restore_volumes", "wait_for_claims"],
        ),
    ],
    ids=["EBS CSI driver", "Auto Mode", "no copy"],
)
def test_the_failover_script_restores_what_was_copied(
    preset: str, changes: Changes, present: list[str], absent: list[str]
) -> None:
    deployment = describe(WITH_VOLUMES | changes, preset)
    text = render_failover_script(deployment, plan_routing(deployment.design, STANDBY)).text
    assert [phrase for phrase in (*present, *absent) if phrase in text] == present


@pytest.mark.parametrize(
    ("changes", "regions"),
    [
        (WITHOUT_VOLUMES, [PRIMARY]),
        (ACTIVE_ACTIVE, [PRIMARY, STANDBY]),
        (WITH_VOLUMES, [STANDBY]),
        (STORED, []),
    ],
)
def test_each_teardown_deletes_the_checks_of_its_region(changes: Changes, regions: list) -> None:
    design = build_design(changes)
    routings = {region: plan_routing(design, region) for region in (PRIMARY, STANDBY)}
    assert [
        r for r, each in routings.items() if any(health_checks.list_health_check_deletion(each))
    ] == regions


def test_a_cluster_without_routing_has_no_health_checks() -> None:
    assert health_checks.build_switch_stack(None) is None
    assert health_checks.build_host_check_stack(None) is None


@pytest.mark.parametrize(
    ("before", "after", "action"),
    [
        (WITHOUT_VOLUMES, WITH_VOLUMES, "Run route-host.sh"),
        (STORED, WITH_VOLUMES, "Run route-host.sh"),
        (WITH_VOLUMES, STORED, "Remove the annotations"),
        (WITH_VOLUMES, WITH_VOLUMES, ""),
        (STORED, STORED, ""),
    ],
    ids=["gains volumes", "turned on", "turned off", "same", "never routed"],
)
def test_a_change_of_the_routing_names_its_step(
    before: Changes, after: Changes, action: str
) -> None:
    first = History()
    assert not add_routing_change(ChangePlan(()), plan_routing(build_design(before)), first).notes
    history = History(first.entries)
    notes = add_routing_change(ChangePlan(()), plan_routing(build_design(after)), history).notes
    assert [action in note.prose.text for note in notes] == [True] * bool(action)


def test_only_an_https_check_sends_the_server_name() -> None:
    stack = health_checks.build_host_check_stack(plan_routing(build_design(WITHOUT_VOLUMES)))
    config = stack.resources["HealthCheck"]["Properties"]["HealthCheckConfig"]
    assert config["EnableSNI"] == {"Fn::If": ["UsesTls", True, {"Ref": "AWS::NoValue"}]}
    assert stack.conditions == {"UsesTls": {"Fn::Equals": [{"Ref": "Protocol"}, "HTTPS"]}}


def test_the_switch_stays_on_without_further_data() -> None:
    design = build_design(WITH_VOLUMES | {"account.tags": {"Team": "web"}})
    resources = health_checks.build_switch_stack(plan_routing(design)).resources
    check, alarm = (resources[name]["Properties"] for name in ("HealthCheck", "Alarm"))
    assert check["HealthCheckConfig"]["InsufficientDataHealthStatus"] == "LastKnownStatus"
    assert {"Key": "Team", "Value": "web"} in check["HealthCheckTags"]
    assert (alarm["TreatMissingData"], alarm["Threshold"], alarm["Period"]) == ("ignore", 1, 60)


@pytest.mark.parametrize(("changes", "zones"), [({}, "!(Config.PrivateZone)"), (INTERNAL, "")])
def test_internal_hosts_may_be_in_a_private_zone(changes: Changes, zones: str) -> None:
    assert health_checks.get_zone_filter(build_design(changes)) == zones


@pytest.mark.parametrize(
    ("changes", "kinds"),
    [
        (WITHOUT_VOLUMES, "httproutes"),
        (WITHOUT_VOLUMES | {"workload.protocols": ["grpc"]}, "httproutes grpcroutes"),
        (WITHOUT_VOLUMES | ALB, "ingresses"),
        (WITH_VOLUMES | ALB, "ingresses services"),
        (WITH_VOLUMES | ALB | {"load_balancing.ingress": "none"}, "services"),
    ],
)
def test_the_script_looks_at_the_routes_of_the_design(changes: Changes, kinds: str) -> None:
    design = build_design(changes)
    found = list_route_kinds(design, plan_routing(design))
    assert [kind.partition(".")[0] for kind in found] == kinds.split()


@pytest.mark.parametrize(
    ("kind", "rates", "encrypted", "options"),
    [
        ("gp3", (None, None), False, ""),
        ("gp3", (4000, 250), True, "--iops 4000 --throughput 250 --encrypted"),
        ("io2", (4000, 250), False, "--iops 4000"),
        ("st1", (4000, 250), False, ""),
    ],
)
def test_restored_volumes_follow_the_storage_class(
    kind: str, rates: tuple, encrypted: bool, options: str
) -> None:
    fields = ("volume_type", "iops_per_volume", "throughput_mibps_per_volume", "encrypted")
    values = zip(fields, (kind, *rates, encrypted), strict=True)
    design = build_design({f"storage.{field}": value for field, value in values})
    assert list_volume_options(design) == ["--volume-type", kind, *options.split()]


@pytest.mark.parametrize(
    ("changes", "is_native"),
    [(STORED, True), (WITH_VOLUMES, False), (WITH_VOLUMES | ALB, True)],
    ids=["stored", "routed Gateway", "routed Ingress"],
)
def test_kops_leaves_routed_gateways_to_the_chart(changes: Changes, is_native: bool) -> None:
    zone = {"control_plane.dns": "public", "control_plane.dns_zone": "acme.test"}
    assert uses_external_dns(build_design(changes | zone, "ha-kops")) == is_native


@pytest.mark.parametrize(
    ("changes", "is_manual"),
    [
        ({"origin.running": {"cluster": "shop"}}, True),
        ({"origin.running": {"cluster": "shop"}, **ALB}, False),
        ({"origin.running": {"cluster": "shop"}, "identity.pod_identity": False}, False),
        ({"placement.region": "us-gov-west-1"}, True),
        ({"placement.region": "us-gov-west-1", **INTERNAL}, False),
    ],
)
def test_failover_is_manual_where_no_record_can_be_written(
    changes: Changes, is_manual: bool
) -> None:
    design = build_design(WITHOUT_VOLUMES)
    for path, value in changes.items():
        section, field = path.split(".")
        changed = getattr(design, section).model_copy(update={field: value})
        design = design.model_copy(update={section: changed})
    assert (plan_failover(design).switch is TrafficSwitch.MANUAL) == is_manual


@pytest.mark.parametrize(
    ("changes", "routing", "has_size"),
    [
        (WITHOUT_VOLUMES, State.APPROXIMATED, True),
        (ACTIVE_ACTIVE | {"regions.standby_percent": 25}, State.APPROXIMATED, False),
        (ACTIVE_ACTIVE | INTERNAL, State.NOT_EXPRESSIBLE, False),
        (STORED, None, False),
    ],
)
def test_coverage_follows_the_switch(changes: Changes, routing: State, has_size: bool) -> None:
    states = {p: v.state for p, v in assess_additional_regions(build_design(changes)).items()}
    assert states.get("regions.dns_routing") == routing
    assert ("regions.standby_percent" in states) == has_size


NO_COPY = {"regions.backup_regions": []}
BOTH = {"workload.clients": "both", "workload.protocols": ["http", "tcp"]}


@pytest.mark.parametrize(
    ("changes", "present", "absent"),
    [
        (
            WITHOUT_VOLUMES,
            ["25% of the pods", "while its health check fails", "regional name", "HOST in regions"],
            ["failover.sh", "CloudWatch", "TCP and UDP", "internal load", "secondary", "no copy"],
        ),
        (WITHOUT_VOLUMES | BOTH, ["TCP and UDP", "internal load balancer"], ["on volumes"]),
        (WITHOUT_VOLUMES | THREE_REGIONS, ["Failing over to us-east-2."], ["it in us-east-2"]),
        (ACTIVE_ACTIVE | THREE_REGIONS, ["Latency", "same size", "it in us-east-2"], ["secondary"]),
        (ACTIVE_ACTIVE | {"workload.stateful_gib": 5}, ["writes to its own"], ["no copy"]),
        (
            WITH_VOLUMES | BOTH,
            ["regions/eu-west-1/failover.sh", "zero replicas", "ec2:CreateVolume", "Failing back"],
            ["regional name", "no copy", "TCP and UDP"],
        ),
        (WITH_VOLUMES | NO_COPY, ["has no copy", "It asks, scales"], ["ec2:", "Velero", "zero"]),
        (
            STORED,
            ["Failover is manual", "dns_routing to true.", "Stop ExternalDNS", "Backup vault"],
            ["route-host.sh", "No backups"],
        ),
        (
            STORED | {"storage.snapshots": False},
            ["Failover is manual"],
            ["Restore the EBS", "No backups"],
        ),
        (STORED | NO_COPY, ["No backups are copied"], ["Backup vault", "Velero"]),
        (
            WITH_VOLUMES | {"load_balancing.dns": "manual"},
            ["set load_balancing.dns to external-dns."],
            ["Stop ExternalDNS"],
        ),
        (STORED | {"regions.mode": "kubefed"}, ["warm-standby or independent"], ["to true"]),
        (ACTIVE_ACTIVE | INTERNAL, ["cannot reach an internal", "Create Route 53"], ["to true"]),
    ],
)
def test_the_readme_says_what_happens_and_what_stays_manual(
    changes: Changes, present: list[str], absent: list[str]
) -> None:
    text = " ".join(describe_additional_regions(build_design(changes)))
    assert [phrase for phrase in (*present, *absent) if phrase in text] == present


@pytest.mark.parametrize(("changes", "has_script"), [(WITH_VOLUMES, True), (ACTIVE_ACTIVE, False)])
def test_the_readme_of_the_other_region_has_its_steps(changes: Changes, has_script: bool) -> None:
    text = " ".join(describe_routed_region(plan_routing(build_design(changes), STANDBY)))
    assert (PRIMARY in text, "./failover.sh" in text) == (True, has_script)


@pytest.mark.long
def test_the_chart_of_a_kops_standby_needs_no_hosted_zone(tmp_path: Path) -> None:
    write_export_directory(export_regions(WITHOUT_VOLUMES, "ha-kops", "kops"), tmp_path / "out")
    standby = api.load(tmp_path / "out" / "regions" / STANDBY)
    assert "LB-017" not in {finding.rule for finding in api.check(standby).findings}
