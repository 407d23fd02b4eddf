"""Readers keep what a file states, and assume what depends on the account."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api
from tests.unit.formats.same_cluster.cluster import Addon, Cluster
from tests.unit.formats.same_cluster.yaml_formats import write_capa, write_cloudformation

GRAVITON = Cluster(instance_type="m7g.large")


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


def _load(text: str, directory: Path, context: api.Context) -> api.Cluster:
    path = directory / "cluster.yaml"
    path.write_text(text, encoding="utf-8")
    return api.load(path, context)


def _list_rules(cluster: api.Cluster) -> set[str]:
    return {each.shared_rule for each in api.check(cluster).findings}


def test_unset_ami_type_is_x86(tmp_path: Path, context: api.Context) -> None:
    text = write_cloudformation(GRAVITON).replace(f"      AmiType: {GRAVITON.ami_type}\n", "")
    assert "AmiType" not in text
    assert "NODE-042" in _list_rules(_load(text, tmp_path, context))


def test_matching_ami_type(tmp_path: Path, context: api.Context) -> None:
    text = write_capa(replace(GRAVITON, ami_type="AL2023_ARM_64_STANDARD"))
    assert "NODE-042" not in _list_rules(_load(text, tmp_path, context))


@pytest.mark.long
def test_fix_writes_a_valid_ami_type(tmp_path: Path, context: api.Context) -> None:
    cluster = _load(write_cloudformation(GRAVITON), tmp_path, context)
    assert (
        "+      AmiType: AL2023_ARM_64_STANDARD" in api.advise(cluster, rule_ids=["NODE-042"]).diff
    )


@pytest.mark.parametrize("assigns", [True, False])
def test_nodes_in_public_subnets_need_public_ips(
    assigns: bool, tmp_path: Path, context: api.Context
) -> None:
    before, _, after = write_cloudformation(Cluster()).rpartition("      Subnets:\n")
    text = f"{before}      Subnets:\n{after.replace('Ref: Private', 'Ref: Public')}"
    setting = f"      MapPublicIpOnLaunch: {str(assigns).lower()}\n"
    text = text.replace("      AvailabilityZone:", f"{setting}      AvailabilityZone:")
    assert ("NET-031" in _list_rules(_load(text, tmp_path, context))) is not assigns


def test_unset_volume_encryption_is_a_question(tmp_path: Path, context: api.Context) -> None:
    text = write_cloudformation(Cluster()).replace("            Encrypted: true\n", "")
    result = api.check(_load(text, tmp_path, context))
    assert "STO-009" in {each.rule for each in result.not_evaluated if each.question}
    assert "STO-009" not in {each.rule for each in result.findings}


def test_exceeding_a_default_quota_is_a_question(tmp_path: Path, context: api.Context) -> None:
    text = write_cloudformation(Cluster()) + "".join(
        f"  Block{i}:\n    Type: AWS::EC2::VPCCidrBlock\n"
        f"    Properties: {{VpcId: !Ref Vpc, CidrBlock: 10.{i}.0.0/16}}\n"
        for i in range(20, 25)
    )
    result = api.check(_load(text, tmp_path, context))
    assert "NET-054" in {each.rule for each in result.not_evaluated if each.question}


@pytest.mark.parametrize("has_agent", [True, False])
def test_capa_may_have_pod_identity_associations_elsewhere(
    has_agent: bool, tmp_path: Path, context: api.Context
) -> None:
    names = ["aws-ebs-csi-driver", *(["eks-pod-identity-agent"] if has_agent else [])]
    addons = (*Cluster().addons, *(Addon(name, "v1.3.0-eksbuild.1") for name in names))
    text = write_capa(Cluster(addons=addons)).replace("HopLimit: 2", "HopLimit: 1")
    assert ("IAM-035" in _list_rules(_load(text, tmp_path, context))) is not has_agent
