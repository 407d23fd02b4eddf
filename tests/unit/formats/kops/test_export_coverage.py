"""Nothing is dropped in silence: every field of the model has a verdict, and it is true."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from advisor.catalog.snapshot import bundled
from advisor.errors import NotFoundError
from advisor.formats.coverage import Coverage, State, fields, patterns
from advisor.formats.kops import WRITTEN_FOR
from advisor.formats.kops.coverage_table import build_coverage_table
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.writing import coverage_of, export, targets
from advisor.model.design import Design
from advisor.model.paths import replace
from advisor.presets import load, names
from tests.support.exported_folders import read_coverage_report
from tests.support.informing import OTHER_ENGINE, undecided

CATALOG = bundled()

RICH: dict[str, Any] = {
    "network.subnets": [
        {"zone": f"eu-central-1{zone}", "role": role, "cidr": f"10.0.{i * 8 + j}.0/24"}
        for j, role in enumerate(("private", "public"))
        for i, zone in enumerate("abc")
    ],
    "control_plane.dns": "public",
    "control_plane.dns_zone": "example.com",
    "load_balancing.gateways": [{"name": "public"}],
    "addons.installed": [{"name": "velero", "version": "9.0"}],
    "addons.webhooks": [{"name": "policy"}],
    "nodes.pools[0].group_per_zone": False,
    "nodes.pools[0].instance_types": ["m6i.2xlarge", "m5.2xlarge"],
    "nodes.pools[0].spot_percent": 50,
    "nodes.pools[0].on_demand_base": 2,
    "nodes.pools[0].taints": [{"key": "team", "value": "a"}],
    "nodes.pools[0].image_family": "al2023",
    "nodes.pools[0].root.iops": 4000,
    "nodes.pools[0].root.throughput_mibps": 200,
    "etcd.volume.iops": 4000,
    "etcd.volume.throughput_mibps": 200,
    "security.ssh_cidrs": ["203.0.113.0/24"],
    "network.additional_vpc_cidrs": ["10.1.0.0/16"],
}
KARPENTER: dict[str, Any] = {
    "autoscaling.engine": "karpenter",
    "nodes.pools[0].kind": "karpenter",
    "nodes.pools[0].spot_percent": 100,
    "network.ip_family": "ipv6",
    "network.kube_proxy": "iptables",
}
PLAIN: dict[str, Any] = {
    "network.cni": "amazonvpc",
    "network.kube_proxy": "iptables",
    "network.node_subnets": "public",
    "identity.irsa": False,
    "addons.metrics_server": False,
}


@cache
def bases() -> tuple[Design, ...]:
    ha = load("ha-kops")
    return ha, replace(ha, RICH), replace(ha, KARPENTER), replace(ha, PLAIN)


def verdict(design: Design, path: str) -> Coverage:
    return next(each for each in coverage_of("kops", design, CATALOG) if each.path == path)


def test_every_field_of_the_model_has_a_verdict_for_kops() -> None:
    known = build_coverage_table(KopsExportContext(load("ha-kops"), CATALOG, WRITTEN_FOR)).keys()
    informing = (
        *OTHER_ENGINE, "control_plane.managed", "control_plane.endpoint.private",
        "etcd.backup.restore_drill_days", "etcd.expected_db_gib", "etcd.member_rtt_ms",
        "identity.eks_auth_mode", "identity.creator_admin", "placement.zone_ids",
        "nodes.pools[].taints",
        "network.subnets", "network.subnets[].free_ips", "network.subnets[].shared",
        "network.subnets[].prefix_reserved", "observability.log_retention_days",
    )  # fmt: skip
    assert undecided(known, *informing) == set(), "fields without a verdict"
    assert known - set(patterns()) == set(), "verdicts of fields that are gone"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", names())
def test_every_field_of_a_design_is_covered_once(name: str) -> None:
    design = load(name)
    found = [each.path for each in coverage_of("kops", design, CATALOG)]
    assert len(found) == len(set(found))
    assert found == [field.path for field in fields(design)]


NOT_EXPRESSIBLE = [
    ("etcd.topology", {"etcd.topology": "dedicated"}),
    ("etcd.members", {"etcd.topology": "dedicated", "etcd.members": 5}),
    ("etcd.instance_type", {"etcd.topology": "dedicated"}),
    ("etcd.election_timeout_ms", {"etcd.election_timeout_ms": 5000}),
    ("network.nat.mode", {"network.nat.mode": "single"}),
    ("network.nat.mode", {"network.nat.mode": "regional"}),
    ("network.cni", {"network.cni": "weave"}),
    ("network.cni", {"network.cni": "classic"}),
    ("network.endpoints", {"network.endpoints": ["s3", "sts"]}),
    ("network.hubble", {"network.cni": "calico", "network.hubble": True}),
    ("network.encryption", {"network.cni": "flannel", "network.encryption": "wireguard"}),
    ("nodes.pools[workers].purchase", {"nodes.pools[0].purchase": "committed-3y"}),
    ("nodes.pools[workers].os", {"nodes.pools": [
        {"name": "workers", "os": "windows"}, {"name": "linux"}]}),
    ("nodes.pools[jobs].kind", {"nodes.pools": [
        {"name": "workers"}, {"name": "jobs", "kind": "fargate"}]}),
    ("nodes.pools[jobs].kind", {"nodes.pools": [
        {"name": "workers"}, {"name": "jobs", "kind": "auto-mode"}]}),
    ("nodes.pools[workers].runtime", {"nodes.pools[0].runtime": "docker"}),
    ("control_plane.max_surge", {"control_plane.max_surge": 1}),
    ("control_plane.dedicated_apiservers", {"control_plane.dedicated_apiservers": 2}),
    ("control_plane.purchase", {"control_plane.purchase": "committed-1y"}),
    ("control_plane.tier", {"control_plane.tier": "xl"}),
    ("identity.irsa", {"identity.discovery_store": None}),
    ("identity.authentication", {"identity.authentication": "oidc"}),
    ("autoscaling.interruption", {"autoscaling.engine": "karpenter",
                                  "autoscaling.interruption": "karpenter"}),
    ("storage.ebs_csi", {"storage.ebs_csi": False}),
    ("mesh.kind", {"mesh.kind": "istio"}),
]  # fmt: skip


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("path", "changes"), NOT_EXPRESSIBLE)
def test_not_expressible_fields_are_reported(path: str, changes: dict[str, Any]) -> None:
    found = export("kops", replace(load("ha-kops"), changes), CATALOG)
    state = next(each.state for each in found.coverage if each.path == path)
    assert state == State.NOT_EXPRESSIBLE
    assert f"| `{path}` | Not exported |" in read_coverage_report(found)


EXPRESSED = [
    ("network.nat.mode", {"network.nat.mode": "single", "network.nat.gateway_id": "nat-0a1b"}),
    ("network.nat.mode", {"network.nat.mode": "per-zone"}),
    ("network.nat.mode", {"network.nat.mode": "none"}),
    ("control_plane.dedicated_apiservers", {
        "control_plane.dedicated_apiservers": 2, "control_plane.dns": "public",
        "control_plane.dns_zone": "example.com"}),
    ("load_balancing.dns", {
        "load_balancing.dns": "external-dns", "control_plane.dns": "public",
        "control_plane.dns_zone": "example.com"}),
]  # fmt: skip


@pytest.mark.parametrize(("path", "changes"), EXPRESSED)
def test_the_same_field_is_expressed_where_kops_can(path: str, changes: dict[str, Any]) -> None:
    assert verdict(replace(load("ha-kops"), changes), path).state == State.EXPRESSED


def test_targets_are_known_by_name() -> None:
    assert "kops" in targets()
    with pytest.raises(NotFoundError) as caught:
        export("kopps", load("ha-kops"), CATALOG)
    assert "kops" in caught.value.hint
