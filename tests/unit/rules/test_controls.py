"""The status of each control, on both sides of what decides it."""

import re
from dataclasses import replace
from datetime import date

import pytest

from advisor import api, presets
from advisor.decisions.needs.regulated_settings import build_regulated_patch
from advisor.formats.coverage import State
from advisor.formats.writing import coverage_of
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.model.gaps import Gap, GapKind
from advisor.recommend import list_requirements
from advisor.rules.control_status import ControlStatus, assess_controls
from advisor.rules.controls import STANDARD_NAMES, load_controls

CONTEXT = api.Context.create()
EKS, KOPS = "eks-standard", "ha-kops"
ALB = {"load_balancing.kind": "alb", "load_balancing.ingress": "alb"}
NLB = {"load_balancing.kind": "nlb", "load_balancing.ingress": "traefik"}
CLB = {**NLB, "load_balancing.kind": "clb"}
NO_LOAD_BALANCER = {"load_balancing.kind": "none", "load_balancing.ingress": "none"}
NO_LOG_GROUP = {
    "control_plane.logs": [],
    "network.flow_logs": False,
    "observability.logging": "none",
}
BLOCK = {"load_balancing.waf": "block"}
TCP = {"workload.protocols": ["http", "tcp"]}
DEVELOPMENT = {"goals.environment": "development"}
KUBEADM = {"provisioner.tool": "kubeadm"}
OWN_BALANCERS = {"load_balancing.controller": "none"}
IN_VPC = {"network.vpc_id": "vpc-0a1b2c3d"}


def build(preset, changes=None):
    design = paths.replace(presets.load(preset), {"goals.compliance": ["pci"], **ALB})
    return paths.replace(paths.replace(design, build_regulated_patch(design)), changes or {})


def assume(design, *fields, **record):
    origin = design.origin.model_copy(update={"assumed": dict.fromkeys(fields), **record})
    return design.model_copy(update={"origin": origin})


def find(design, control, context=CONTEXT):
    return next(r for r in context.evaluate(design).controls if r.control.id == control)


CASES = [
    ("private-api", EKS, {}, "met"),
    ("private-api", EKS, {"control_plane.endpoint.public": True}, "missed"),
    ("api-allowlist", EKS, {}, "met"),
    ("version", EKS, {"kubernetes.version": "1.30"}, "missed"),
    ("version", KOPS, {"kubernetes.version": "1.30"}, "missed"),
    ("secrets-key", EKS, {"security.secrets_encryption": False, **DEVELOPMENT}, "missed"),
    ("secrets-key", KOPS, {"security.secrets_encryption": False}, "missed"),
    ("audit-log", EKS, {}, "met"),
    ("audit-log", EKS, {"control_plane.logs": ["api", "audit", "authenticator"]}, "missed"),
    ("audit-log", KOPS, {}, "manual"),
    ("secrets-key", EKS, {}, "met"),
    ("secrets-key", KOPS, {}, "manual"),
    ("log-retention", EKS, {"observability.logging": "team"}, "manual"),
    ("log-key", EKS, {"observability.logging": "vendor"}, "manual"),
    ("deletion-protection", KOPS, {}, "manual"),
    ("deletion-protection", KOPS, {"control_plane.api_load_balancer": "clb"}, "met"),
    ("audit-log", KOPS, {"security.audit_log": False, **DEVELOPMENT}, "missed"),
    ("log-retention", EKS, {}, "met"),
    ("log-retention", EKS, {"observability.log_retention_days": None}, "met"),
    ("log-retention", EKS, {"observability.log_retention_days": 180}, "missed"),
    ("log-retention", EKS, NO_LOG_GROUP, "out-of-scope"),
    ("log-retention", KOPS, NO_LOG_GROUP, "manual"),
    ("log-key", EKS, {"observability.log_encryption": False}, "missed"),
    ("log-key", KOPS, {}, "met"),
    ("log-key", KOPS, NO_LOG_GROUP, "out-of-scope"),
    ("log-key", KOPS, KUBEADM, "manual"),
    ("log-key", EKS, {"provisioner.tool": "capa"}, "manual"),
    ("flow-logs", EKS, {"network.flow_logs": False, **DEVELOPMENT}, "missed"),
    ("flow-logs", EKS, {"network.flow_logs": False, **IN_VPC}, "manual"),
    ("flow-logs", EKS, IN_VPC, "met"),
    ("imdsv2", EKS, {"nodes.pools[0].imds.tokens": "optional"}, "missed"),
    ("volumes", EKS, {"nodes.pools[0].root.encrypted": False}, "missed"),
    ("volumes", KOPS, {"etcd.volume.encrypted": False}, "missed"),
    ("private-nodes", EKS, {"nodes.pools[0].public_ip": True}, "missed"),
    ("tls", EKS, {}, "met"),
    ("tls", EKS, {"load_balancing.tls": "none", **DEVELOPMENT}, "missed"),
    ("tls", EKS, {"load_balancing.tls": "none", "load_balancing.scheme": "internal"}, "manual"),
    ("tls", EKS, TCP, "manual"),
    ("tls", EKS, NO_LOAD_BALANCER, "out-of-scope"),
    ("private-nodes", EKS, NO_LOAD_BALANCER, "met"),
    ("access-logs", EKS, {"load_balancing.access_logs": False}, "missed"),
    ("access-logs", EKS, NLB, "met"),
    ("access-logs", EKS, {**NLB, "load_balancing.tls": "cert-manager"}, "manual"),
    ("access-logs", EKS, TCP, "manual"),
    ("access-logs", KOPS, KUBEADM, "manual"),
    ("access-logs", EKS, CLB | {"load_balancing.access_logs": False}, "missed"),
    ("deletion-protection", EKS, {}, "met"),
    ("deletion-protection", EKS, {"load_balancing.deletion_protection": False}, "missed"),
    ("deletion-protection", EKS, CLB, "out-of-scope"),
    ("deletion-protection", EKS, NLB | OWN_BALANCERS, "manual"),
    ("waf", EKS, {}, "manual"),
    ("waf", EKS, BLOCK, "met"),
    ("waf", KOPS, BLOCK, "met"),
    ("waf", KOPS, BLOCK | KUBEADM, "manual"),
    ("waf", EKS, BLOCK | TCP, "manual"),
    ("waf", EKS, BLOCK | NLB, "missed"),
    ("waf", EKS, {"load_balancing.waf": "none"}, "missed"),
    ("waf", EKS, NO_LOAD_BALANCER, "out-of-scope"),
    ("network-policies", EKS, {}, "manual"),
    ("network-policies", EKS, {"security.network_policy": False, **DEVELOPMENT}, "missed"),
    ("pod-security", EKS, {"security.pod_security": "none", **DEVELOPMENT}, "missed"),
    ("access-entries", EKS, {}, "met"),
    ("access-entries", EKS, {"identity.eks_auth_mode": "CONFIG_MAP"}, "missed"),
    ("access-entries", KOPS, {}, "out-of-scope"),
    ("image-scanning", EKS, {"security.image_scanning": True}, "manual"),
    ("image-scanning", EKS, {"security.image_scanning": False, **DEVELOPMENT}, "missed"),
    ("external-secrets", EKS, {"security.secrets_delivery": "external-secrets"}, "met"),
    ("external-secrets", EKS, {"security.secrets_delivery": "team"}, "manual"),
    ("external-secrets", EKS, {"security.secrets_delivery": "kubernetes", **DEVELOPMENT}, "missed"),
]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("control", "preset", "changes", "status"), CASES)
def test_the_table_the_findings_and_the_requirement_agree(control, preset, changes, status):
    evaluation = CONTEXT.evaluate(build(preset, changes))
    result = next(r for r in evaluation.controls if r.control.id == control)
    assert result.status == status
    assert bool(result.detail) == (status != "met")
    assert bool(result.rules) == (status == "missed")
    assert set(result.rules) <= {finding.rule for finding in evaluation.findings.fired}
    (requirement,) = (r for r in list_requirements(evaluation) if r.id == "compliance")
    assert requirement.met is all(r.status != "missed" for r in evaluation.controls)


@pytest.mark.parametrize("tool", ["terraform", "eksctl", "capa", "kops", "kubeadm"])
def test_a_protection_is_met_only_if_the_export_sets_it_up(tool):
    # A Classic Load Balancer for the API cannot have deletion protection, so no step remains.
    changes = {"provisioner.tool": tool, "control_plane.api_load_balancer": "clb"}
    design = build(KOPS if tool.startswith("k") else EKS, BLOCK | changes)
    exported = {row.path: row.state for row in coverage_of(tool, design, CONTEXT.catalog)}
    for result in CONTEXT.evaluate(design).controls:
        if result.control.id in ("log-key", "access-logs", "deletion-protection", "waf"):
            is_exported = exported[result.control.fields[-1]] is State.EXPRESSED
            assert result.status == ("met" if is_exported else "manual"), result.control.id


def test_an_import_with_the_setting_needs_no_export():
    design = build(KOPS, KUBEADM)
    assert find(assume(design, "mesh", tool="kubeadm"), "log-key").status == "met"


def test_every_control_has_a_case():
    assert {case[0] for case in CASES} == {control.id for control in load_controls()}


def test_each_control_has_ids_dated_sources_real_fields_and_rules_of_its_platform():
    platforms = {"any": {"any"}, "eks": {"eks"}, "self-managed": {"kops", "capa"}}
    assert len(load_controls()) == 20
    for control in load_controls():
        assert control.ids
        assert control.ids.keys() <= STANDARD_NAMES.keys()
        assert all(date.fromisoformat(source.as_of) for source in control.sources)
        assert control.sources
        for path in control.fields:
            paths.get(presets.load(EKS), path.replace("[]", "[0]"))
        for platform, rules in control.rules.items():
            for rule in rules:
                assert set(CONTEXT.rules.rule(rule).applies_to) == platforms[platform], rule


def test_a_control_shows_the_ids_of_the_chosen_frameworks_and_of_the_benchmarks():
    (secrets,) = (control for control in load_controls() if control.id == "secrets-key")
    assert secrets.select_ids(["hipaa"]) == {
        "hipaa": ("164.312(a)(2)(iv)",),
        "security-hub": ("EKS.3",),
        "cis": ("5.3.1",),
    }


def test_count_mode_says_that_it_blocks_nothing():
    assert find(build(EKS), "waf").detail.startswith("Count mode blocks nothing.")


def test_a_waived_finding_leaves_its_control_missed():
    waiver = {"rule": "SEC-027", "reason": "The CDN has one.", "who": "ops", "until": "2027-01-01"}
    waived = find(build(EKS, NLB | {"waivers": [waiver]}), "waf")
    assert (waived.status, waived.rules) == ("missed", ("SEC-027",))
    assert waived.detail.endswith("The finding is waived.")
    assert "waived" not in find(build(EKS, NLB), "waf").detail


def test_an_excluded_rule_leaves_its_control_and_the_requirement_open():
    evaluation = CONTEXT.evaluate(build(EKS, {"profile": "cost"}))
    result = next(r for r in evaluation.controls if r.control.id == "private-api")
    assert result.status == "not-evaluated"
    assert "exclude SEC-020" in result.detail
    assert [r.met for r in list_requirements(evaluation) if r.id == "compliance"] == [None]


@pytest.mark.parametrize(
    ("control", "changes", "unread"),
    [
        ("private-api", {}, ["control_plane.endpoint"]),
        ("waf", BLOCK, ["load_balancing.waf"]),
        ("waf", NO_LOAD_BALANCER, ["load_balancing.kind"]),
        ("flow-logs", IN_VPC, ["network.flow_logs"]),
        ("log-retention", {}, ["observability.log_retention_days"]),
        ("log-key", NO_LOG_GROUP, ["observability"]),
        ("image-scanning", {}, ["security.image_scanning"]),
    ],
)
def test_what_was_not_read_is_not_evaluated(control, changes, unread):
    assert find(assume(build(EKS, changes), *unread), control).status == "not-evaluated"


@pytest.mark.parametrize(
    ("recorded", "is_encrypted", "status"),
    [
        ("workload.graceful_pods", False, "not-evaluated"),
        ("workload.graceful_pods", True, "met"),
        ("workload", False, "missed"),
    ],
    ids=["earlier import", "earlier import with an answer", "current import"],
)
def test_an_import_from_before_a_field_existed_did_not_read_it(recorded, is_encrypted, status):
    design = build(EKS, {"observability.log_encryption": is_encrypted})
    stored = read_design(write_design(assume(design, recorded, tool="eksctl")), "old.yaml")
    assert find(stored, "log-key").status == status


def test_a_value_of_only_the_first_resource_is_not_enough():
    design = assume(build(EKS), nonuniform=("observability.log_retention_days",))
    assert find(design, "log-retention").status == "not-evaluated"


@pytest.mark.parametrize(
    ("kind", "status"),
    [(GapKind.MODULE, "not-evaluated"), (GapKind.NODES, "not-evaluated"), (GapKind.CHARGE, "met")],
)
def test_unread_nodes_leave_only_the_controls_about_nodes_open(kind, status):
    evaluation = CONTEXT.evaluate(build(EKS))
    bill = evaluation.bill._replace(omitted=(Gap(kind, "part", "it was not read"),))
    statuses = {r.control.id: r.status for r in replace(evaluation, bill=bill).controls}
    assert (statuses["imdsv2"], statuses["private-api"]) == (status, "met")


def test_without_rules_no_control_is_met():
    evaluation = CONTEXT.without_rules().evaluate(build(EKS))
    results = assess_controls(evaluation.design, evaluation.findings)
    assert {result.status for result in results} == {ControlStatus.NOT_EVALUATED}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("before", "after", "is_lost"),
    [
        ({}, {}, False),
        ({}, NLB, True),
        (NLB, NLB, False),
        (NLB, {}, False),
        (NLB, NLB | {"network.flow_logs": False}, True),
        ({}, NLB | {"goals.compliance": []}, False),
    ],
)
def test_a_change_loses_a_control_even_if_another_was_already_missed(before, after, is_lost):
    old, new = (CONTEXT.evaluate(build(EKS, changes)) for changes in (before, after))
    assert new.loses_control(old) is is_lost


def test_a_met_requirement_counts_the_manual_controls():
    evaluation = CONTEXT.evaluate(build(EKS))
    (requirement,) = (r for r in list_requirements(evaluation) if r.id == "compliance")
    assert (requirement.met, requirement.exceptions) == (True, ("4 manual controls",))


def test_the_requirement_names_two_missed_controls_and_counts_the_others():
    def explain(changes):
        evaluation = CONTEXT.evaluate(build(EKS, changes))
        return next(r.detail for r in list_requirements(evaluation) if r.id == "compliance")

    two = NLB | {"network.flow_logs": False}
    named = 'the design misses "VPC Flow Logs" and "Web application firewall"'
    assert explain(two) == named
    assert explain(two | {"security.network_policy": False}) == f"{named} and 1 more"


@pytest.mark.parametrize("unread", [(), ("goals", "load_balancing", "observability")])
@pytest.mark.parametrize("preset", [EKS, KOPS, "dev"])
def test_a_design_without_a_framework_gets_no_control_and_no_new_finding(preset, unread):
    evaluation = CONTEXT.evaluate(assume(presets.load(preset), *unread))
    findings = (*evaluation.findings.fired, *evaluation.findings.not_evaluated)
    assert [f.rule for f in findings if re.fullmatch(r"SEC-02[0-7]", f.rule)] == []
    assert evaluation.controls == ()
    assert "compliance" not in {requirement.id for requirement in list_requirements(evaluation)}
