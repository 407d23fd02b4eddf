# ruff: noqa: E501
"""Each guard finds its loss, and stays quiet where nothing is lost."""

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.changes import EditFacts, LossKind, Timeout, list_losses, merge_edit_facts
from advisor.model.changes import apply_changes
from tests.support.versions import KUBERNETES

GROUP = "nodes.pools[0]"
DISKS = {f"{GROUP}.instance_types": ["i4i.2xlarge"]}
SINGLE = {"control_plane.count": 1, "etcd.members": 1}
GP2 = {f"{GROUP}.root.type": "gp2", f"{GROUP}.root.size_gib": 500}
GP3 = {f"{GROUP}.root.type": "gp3"}
PLAN = {f"{GROUP}.purchase": "savings-plan-1y"}
FLEXIBLE_PLAN = {f"{GROUP}.purchase": "compute-savings-plan-1y"}
SAME_SIZE = {f"{GROUP}.instance_types": ["m6a.2xlarge"]}
PINNED = {f"{GROUP}.kubernetes_version": "1.34"}
EKS_CASES = {
    "same size": ({}, SAME_SIZE, ""),
    "larger limit with local disks": (DISKS, {f"{GROUP}.max": 40}, ""),
    "more nodes with local disks": (DISKS, {f"{GROUP}.desired": 7}, ""),
    "fewer nodes with local disks": (DISKS | {f"{GROUP}.min": 1}, {f"{GROUP}.desired": 5}, "data capacity"),
    "replaced local disks": (DISKS, {f"{GROUP}.imds.hops": 3}, "data"),
    "renamed local disks": (DISKS, {f"{GROUP}.name": "next"}, "data"),
    "upgraded local disks": (DISKS | {"kubernetes.version": "1.35"}, {"kubernetes.version": "1.36"}, "data version"),
    "disks of a fallback type": ({f"{GROUP}.instance_types": ["m5d.large", "m5.large"]}, {f"{GROUP}.imds.hops": 3}, ""),
    "removed version pin": (PINNED, {f"{GROUP}.kubernetes_version": None}, "version"),
    "removed pin at the cluster's version": ({f"{GROUP}.kubernetes_version": KUBERNETES}, {f"{GROUP}.kubernetes_version": None}, ""),
    "replaced at a pinned version": (PINNED, SAME_SIZE, "version"),
    "larger limit at a pinned version": (PINNED, {f"{GROUP}.max": 40}, ""),
    "shorter retention": ({}, {"observability.log_retention_days": 7}, "data"),
    "longer retention": ({}, {"observability.log_retention_days": 3000}, ""),
    "other family under a plan": (PLAN, SAME_SIZE, "reservation"),
    "other family under a Compute plan": (FLEXIBLE_PLAN, SAME_SIZE, ""),
    "new plan": ({}, PLAN, "commitment"),
    "other CIDR": ({}, {"network.vpc_cidr": "10.77.0.0/16"}, "new-cluster"),
    "fewer NAT gateways": ({}, {"network.nat.mode": "single"}, "address"),
    "more NAT gateways": ({"network.nat.mode": "single"}, {"network.nat.mode": "per-zone"}, ""),
    "removed endpoint": ({"network.endpoints": ["s3", "sts"]}, {"network.endpoints": ["s3"]}, "traffic"),
    "Spot": ({}, {f"{GROUP}.spot_percent": 100}, "interruption"),
    "Graviton": ({}, {f"{GROUP}.instance_types": ["m7g.2xlarge"], f"{GROUP}.architecture": "arm64"}, "architecture"),
    "less bandwidth": ({f"{GROUP}.instance_types": ["m5n.2xlarge"]}, SAME_SIZE, "performance"),
    "less memory": ({}, {f"{GROUP}.instance_types": ["c6a.2xlarge"]}, "capacity"),
    "half the throughput": (GP2, GP3, "performance"),
    "same throughput": (GP2, GP3 | {f"{GROUP}.root.throughput_mibps": 250}, ""),
    "fewer logs": ({"control_plane.logs": ["api", "audit"]}, {"control_plane.logs": ["api"]}, "visibility"),
}  # fmt: skip
KOPS_CASES = {
    "one control plane node": (SINGLE, {"control_plane.root.size_gib": 200}, "api-downtime"),
    "three control plane nodes": ({}, {"control_plane.root.size_gib": 200}, ""),
    "only workers": (SINGLE, {f"{GROUP}.imds.hops": 3}, ""),
    "smaller control plane": (
        {"control_plane.instance_type": "m6a.4xlarge"},
        {"control_plane.instance_type": "m6a.large"},
        "capacity",
    ),
    "type that kops 1.18 lacks": ({"kubernetes.version": "1.18"}, SAME_SIZE, "version"),
    "type that kops 1.19 looks up": ({"kubernetes.version": "1.19"}, SAME_SIZE, ""),
    "shorter backups": ({}, {"etcd.backup.retention_days": 1}, "data"),
}


def build_design(preset, values):
    return apply_changes(presets.load(preset), {f"{GROUP}.purchase": "on-demand"} | values)


def list_kinds(before, values, edit=None, *, running=True):
    losses = list_losses(before, apply_changes(before, values), bundled(), edit, running=running)
    return " ".join(dict.fromkeys(loss.kind for loss in losses))


@pytest.mark.parametrize(("start", "values", "kinds"), EKS_CASES.values(), ids=EKS_CASES)
def test_a_change_to_an_eks_cluster(start, values, kinds):
    assert list_kinds(build_design("eks-standard", start), values) == kinds


@pytest.mark.parametrize(("start", "values", "kinds"), KOPS_CASES.values(), ids=KOPS_CASES)
def test_a_change_to_a_kops_cluster(start, values, kinds):
    assert list_kinds(build_design("ha-kops", start), values) == kinds


def test_a_design_that_is_not_deployed_loses_no_data():
    before = build_design("eks-standard", DISKS)
    assert list_kinds(before, {f"{GROUP}.imds.hops": 3}, running=False) == ""


def test_a_placeholder_instance_type_has_no_disks_to_lose():
    assumed = {"origin.assumed": {"nodes.pools[workers].instance_types": None}}
    before = apply_changes(build_design("eks-standard", DISKS), assumed)
    assert list_kinds(before, {f"{GROUP}.imds.hops": 3}) == ""


def test_the_facts_of_an_edit_become_losses():
    parts = [
        EditFacts(ignored_fields=("nodes.pools[workers].desired",), deleted_first=("workers",)),
        None,
        EditFacts(other_readers=("aws_x.y",), other_clusters=("prod",)),
        EditFacts(timeouts=(Timeout("workers", 487, 60),)),
    ]
    kinds = list_kinds(build_design("eks-standard", DISKS), {}, merge_edit_facts(parts))
    assert kinds == "data deleted-first other-cluster no-effect timeout shared-value"


def test_the_manual_lists_every_kind(request):
    page = (request.config.rootpath / "docs/methods/changes.md").read_text("utf-8")
    assert [kind for kind in LossKind if f"| `{kind}` |" not in page] == []
