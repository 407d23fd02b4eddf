"""Every field has a verdict for the stack of a self-run cluster, and a true one."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest

from advisor.catalog.snapshot import bundled
from advisor.formats.cloudformation.self_managed.coverage import build_coverage_table
from advisor.formats.coverage import fields, patterns
from advisor.formats.kubeadm.draft import KubeadmDraft
from advisor.formats.writing import coverage_of
from advisor.model.design import Design
from advisor.model.paths import replace
from advisor.presets import load, names
from tests.support.informing import FOUND, RUN_BY_THEMSELVES, undecided

CATALOG = bundled()

RICH: dict[str, Any] = {
    "etcd.topology": "dedicated",
    "etcd.members": 3,
    "etcd.volume.iops": 4000,
    "etcd.volume.throughput_mibps": 200,
    "etcd.backup.bucket_versioned": True,
    "network.cni": "calico",
    "network.kube_proxy": "nftables",
    "network.pod_cidr": "10.64.0.0/12",
    "network.additional_vpc_cidrs": ["10.1.0.0/16"],
    "network.peer_cidrs": ["10.9.0.0/16"],
    "network.subnets": [
        {"zone": f"eu-central-1{zone}", "role": role, "cidr": f"10.0.{i * 8 + j}.0/24"}
        for j, role in enumerate(("private", "public"))
        for i, zone in enumerate("abc")
    ],
    "control_plane.dns": "public",
    "control_plane.dns_zone": "example.com",
    "nodes.pools[0].labels": {"team": "a"},
    "nodes.pools[0].taints": [{"key": "team", "value": "a"}],
    "nodes.pools[0].instance_types": ["m6i.large", "m5.large"],
    "nodes.pools[0].spot_percent": 50,
    "nodes.pools[0].on_demand_base": 3,
    "nodes.pools[0].group_per_zone": False,
    "nodes.pools[0].root.iops": 4000,
    "security.ssh_cidrs": ["203.0.113.0/24"],
    "load_balancing.gateways": [{"name": "public"}],
    "addons.webhooks": [{"name": "policy"}],
}
PLAIN: dict[str, Any] = {
    "control_plane.api_load_balancer": "none",
    "network.node_subnets": "public",
    "network.cni": "amazonvpc",
    "etcd.backup.enabled": False,
    "observability.logging": "none",
    "nodes.pools[0].warm_pool": 2,
    "nodes.pools[0].custom_image": "ami-0123456789",
    "storage.ebs_csi": False,
}
INTERNAL: dict[str, Any] = {
    "control_plane.api_scheme": "internal",
    "network.nat.mode": "single",
    "nodes.pools": [
        {"name": "workers", "max_pods": 50},
        {"name": "jobs", "kind": "fargate"},
        {"name": "empty", "max": 0, "min": 0, "desired": 0},
    ],
}


@cache
def bases() -> tuple[Design, ...]:
    ha = load("ha-kops")
    return (
        ha,
        replace(ha, RICH),
        replace(ha, PLAIN),
        replace(ha, INTERNAL),
        load("2016-true-ha"),
        load("2016-single-master"),
    )


def test_every_field_of_the_model_has_a_verdict() -> None:
    known = build_coverage_table(KubeadmDraft(load("ha-kops"), CATALOG)).keys()
    assert undecided(known, *FOUND, *RUN_BY_THEMSELVES, "provisioner.version") == set(), (
        "fields without a verdict"
    )
    assert known - set(patterns()) == set(), "verdicts of fields that are gone"


@pytest.mark.parametrize("name", [name for name in names() if not load(name).control_plane.managed])
def test_every_field_of_a_design_is_covered_once(name: str) -> None:
    design = load(name)
    found = [each.path for each in coverage_of("cloudformation", design, CATALOG)]
    assert found == [field.path for field in fields(design)]
