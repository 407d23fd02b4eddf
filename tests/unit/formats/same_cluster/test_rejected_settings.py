"""A setting that AWS rejects is reported once, under the same rule in every format."""

from __future__ import annotations

from pathlib import Path

import pytest

from advisor import api
from tests.unit.formats.same_cluster.cluster import ROLE, Cluster
from tests.unit.formats.same_cluster.terraform import write_module, write_resources
from tests.unit.formats.same_cluster.yaml_formats import (
    write_capa,
    write_cloudformation,
    write_eksctl,
)

EKSCTL, TEMPLATE = write_eksctl(Cluster()), write_cloudformation(Cluster())
RESOURCES, MODULE = write_resources(Cluster()), write_module(Cluster())
GP2 = Cluster(volume_type="gp2")
LOG_GROUP = """\
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /aws/eks/orders/cluster, RetentionInDays: 45}
"""
ASSOCIATION = f"""\
iam:
  podIdentityAssociations: [{{namespace: web, serviceAccountName: web, roleARN: "{ROLE}web"}}]
"""
KEY = 'resource "aws_kms_key" "nodes" {}\n'
UNSET = 'variable "unset" {}\n'


def _write_scaling_group(settings: str = "", distribution: str = "") -> str:
    return f"""{RESOURCES}
resource "aws_autoscaling_group" "batch" {{
  min_size            = 1
  max_size            = 3
  vpc_zone_identifier = aws_subnet.private[*].id
  {settings}
  tag {{
    key   = "kubernetes.io/cluster/orders"
    value = "owned"
  }}
  mixed_instances_policy {{
    instances_distribution {{
      {distribution}
    }}
  }}
}}
"""


def _write_spot_pools(strategy: str, pools: int) -> str:
    settings = f'spot_allocation_strategy = "{strategy}"\nspot_instance_pools = {pools}'
    return _write_scaling_group(distribution=settings)


def _add_to_launch_template(text: str) -> str:
    return RESOURCES.replace("  metadata_options {", f"{text}\n  metadata_options {{")


def _add_second_group(name: str) -> str:
    """Return two node groups whose addresses end alike, with ``name`` as their naming argument."""
    text = RESOURCES.replace('node_group_name = "web"', name)
    return text.replace('"aws_eks_node_group" "web" {', '"aws_eks_node_group" "web" {\ncount = 2')


REJECTED = {
    **{
        setting: ("CP-052", _add_to_launch_template(f'{block} {{\n{setting} = "other"\n}}'))
        for block, setting in (
            ("credit_specification", "cpu_credits"),
            ("instance_market_options", "market_type"),
            ("placement", "tenancy"),
            ("private_dns_name_options", "hostname_type"),
            ("capacity_reservation_specification", "capacity_reservation_preference"),
        )
    },
    "AMI name instead of an ID": (
        "CP-052",
        _add_to_launch_template('image_id = "al2023"\nuser_data = "AAAA"').replace("ami_type", "#"),
    ),
    "process name": ("CP-052", _write_scaling_group('suspended_processes = ["AzRebalance"]')),
    "duplicate node group name": ("CP-052", _add_second_group('node_group_name = "web"')),
    "taint effect as AWS spells it, Cluster API": (
        "CAPA-005",
        write_capa(Cluster(taint_effect="NO_SCHEDULE")),
    ),
    "gp2 IOPS, eksctl": ("NODE-071", write_eksctl(GP2) + "  volumeIOPS: 3000\n"),
    "gp2 IOPS, Cluster API": (
        "NODE-071",
        write_capa(GP2).replace("size: 50", "size: 50\n      iops: 3000"),
    ),
    "gp2 throughput, Terraform": (
        "NODE-071",
        write_resources(GP2).replace("volume_size", "throughput = 125\nvolume_size"),
    ),
    "KMS key, eksctl": ("STO-021", EKSCTL.replace("volumeEncrypted: true", "volumeKmsKeyID: k")),
    "KMS key, CloudFormation": ("STO-021", TEMPLATE.replace("Encrypted: true", "KmsKeyId: k")),
    "KMS key, Terraform": (
        "STO-021",
        KEY + RESOURCES.replace("encrypted   = true", "kms_key_id = aws_kms_key.nodes.arn"),
    ),
    "retention, eksctl": (
        "OBS-011",
        EKSCTL.replace("enableTypes", "logRetentionInDays: 45\n    enableTypes"),
    ),
    "retention, CloudFormation": ("CFN-003", TEMPLATE + LOG_GROUP),
    "retention, module": (
        "OBS-011",
        MODULE.replace(
            "create_cloudwatch_log_group = false", "cloudwatch_log_group_retention_in_days = 45"
        ),
    ),
    "CIDR, eksctl": ("CP-052", write_eksctl(Cluster(allowlist="8.8.8.8"))),
    "CIDR, CloudFormation": ("CP-052", write_cloudformation(Cluster(allowlist="8.8.8.8"))),
    "capacity type, CloudFormation": ("CP-052", TEMPLATE.replace("ON_DEMAND", "spot")),
    "AMI type, Terraform": ("CP-052", write_resources(Cluster(ami_type="AL2023_x86_64"))),
    "taint effect, module": (
        "CP-052",
        MODULE.replace(
            "min_size", 'taints = { a = { key = "a", effect = "NoSchedule" } }, min_size'
        ),
    ),
    "Spot pools": ("CP-052", _write_spot_pools("capacity-optimized", 2)),
    "instance lifetime": ("CP-052", _write_scaling_group("max_instance_lifetime = 3600")),
    "patch version": ("CP-051", write_cloudformation(Cluster(version="1.35.1"))),
    "no Pod Identity Agent": ("IAM-032", EKSCTL + ASSOCIATION),
}
ACCEPTED = {
    "same name prefix": _add_second_group('node_group_name_prefix = "web-"'),
    "generated names": _add_second_group(""),
    "dedicated tenancy": _add_to_launch_template('placement {\ntenancy = "dedicated"\n}'),
    "taint effect, Cluster API": write_capa(Cluster(taint_effect="no-schedule")),
    "IOPS with the AMI's volume type": RESOURCES.replace('volume_type = "gp3"', "iops = 3000"),
    "KMS key with encryption": RESOURCES.replace("volume_size", 'kms_key_id = "k"\nvolume_size'),
    "unknown encryption": UNSET
    + RESOURCES.replace("encrypted   = true", 'encrypted = var.unset\nkms_key_id = "k"'),
    "unknown KMS key": UNSET + RESOURCES.replace("encrypted   = true", "kms_key_id = var.unset"),
    "partly unknown CIDR": UNSET + write_resources(Cluster(allowlist="${var.unset}/32")),
    "Spot pools with lowest-price": _write_spot_pools("lowest-price", 2),
    "no Spot pools": _write_spot_pools("capacity-optimized", 0),
    "no instance lifetime": _write_scaling_group("max_instance_lifetime = 0"),
}


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


def _load(text: str, directory: Path, context: api.Context) -> api.Cluster:
    path = directory / ("main.tf" if 'provider "aws"' in text else "cluster.yaml")
    path.write_text(text, encoding="utf-8")
    return api.load(path, context)


def _list_errors(cluster: api.Cluster) -> list[str]:
    # An allowlist that cannot be read counts as open, which CP-009 reports.
    errors = [each.shared_rule for each in api.check(cluster).findings if each.severity == "error"]
    return [each for each in errors if each != "CP-009"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", REJECTED)
def test_rejected_setting(name: str, tmp_path: Path, context: api.Context) -> None:
    rule, text = REJECTED[name]
    assert _list_errors(_load(text, tmp_path, context)) == [rule]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", ACCEPTED)
def test_accepted_or_unknown_setting(name: str, tmp_path: Path, context: api.Context) -> None:
    assert _list_errors(_load(ACCEPTED[name], tmp_path, context)) == []


@pytest.mark.long
def test_enabling_encryption_keeps_the_key(tmp_path: Path, context: api.Context) -> None:
    rule, text = REJECTED["KMS key, CloudFormation"]
    diff = api.advise(_load(text, tmp_path, context), rule_ids=[rule]).diff
    kept = {line[1:].strip() for line in diff.splitlines() if not line.startswith("-")}
    assert {"Encrypted: true", "KmsKeyId: k"} <= kept
