"""Each additional Region that the estimate includes is exported in a subfolder."""

from __future__ import annotations

from ipaddress import ip_network
from itertools import combinations

import pytest

from advisor.catalog import bundled
from advisor.errors import ExportError
from advisor.formats.bundle.regions import derive_regional_designs
from advisor.formats.exporting.bundle_model.buckets import add_bucket_suffix
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset, list_text

STANDBY = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("preset", "target"),
    [
        ("eks-standard", "terraform"),
        ("eks-standard", "eksctl"),
        ("eks-standard", "cloudformation"),
        ("ha-kops", "kops"),
        ("ha-kops", "capa"),
        ("ha-kops", "kubeadm"),
    ],
)
def test_a_warm_standby_is_exported_with_failover_steps(preset: str, target: str) -> None:
    exported = export(target, answer_preset(preset, STANDBY), bundled())
    files = list_text(exported)
    assert f"CLUSTER={preset}-eu-west-1\nREGION=eu-west-1" in files["regions/eu-west-1/common.sh"]
    assert not any(name.count("regions/") > 1 for name in files)
    assert "eu-central-1a" not in "".join(v for k, v in files.items() if k.startswith("regions/"))
    assert "regions/eu-west-1/README.md" in files
    assert any("To fail over" in line for line in exported.header)


def test_vpcs_overlap_neither_each_other_nor_peered_networks() -> None:
    changes = {
        "regions.mode": "independent",
        "regions.additional": ["eu-west-1", "us-east-1"],
        "network.peer_cidrs": ["10.1.0.0/16", "10.2.128.0/24"],
    }
    design = answer_preset("eks-standard", changes)
    clusters = (design, *derive_regional_designs(design, bundled()))
    cidrs = [*(each.network.vpc_cidr for each in clusters), *design.network.peer_cidrs]
    assert len(clusters) == 3
    assert not any(a.overlaps(b) for a, b in combinations(map(ip_network, cidrs), 2))


def test_the_standby_shares_no_bucket_or_dns_record_with_the_primary() -> None:
    design = answer_preset("ha-kops", STANDBY | {"load_balancing.dns": "external-dns"})
    (standby,) = derive_regional_designs(design, bundled())
    assert standby.provisioner.state_store == "s3://acme-state-eu-west-1"
    assert standby.identity.discovery_store == "s3://acme-oidc-eu-west-1"
    assert standby.load_balancing.dns == "manual"


@pytest.mark.slow
def test_a_lack_of_free_cidrs_is_reported() -> None:
    peers = {"network.peer_cidrs": ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"]}
    with pytest.raises(ExportError, match="No private /16 CIDR is free"):
        export("terraform", answer_preset("eks-standard", STANDBY | peers), bundled())


def test_long_bucket_names_stay_valid_and_distinct() -> None:
    names = {add_bucket_suffix(f"s3://{'a' * 62}{end}/x", "eu-west-1") for end in "bc"}
    assert [len(name.split("/")[2]) for name in names] == [63, 63]
