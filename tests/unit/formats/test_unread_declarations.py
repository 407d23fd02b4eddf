"""A value that the files leave out has its default. One that was not read lets no rule pass."""

from __future__ import annotations

import json
from typing import Any

import pytest

from advisor.formats import importer
from advisor.model.documents.document import read_design, write_design
from advisor.rules.executable import UNREAD_VALUES
from tests.rules.rule_file import catalog, findings, single_rule_book, whole_book

UNKNOWN = {"Fn::ImportValue": "elsewhere"}
_MEMBER = {"ClusterName": {"Ref": "Cluster"}}
_RESOURCES: dict[str, tuple[str, dict[str, Any]]] = {
    "Cluster": ("EKS::Cluster", {"Version": "1.35", "RoleArn": "arn:aws:iam::111122223333:role/a"}),
    "Web": (
        "EKS::Nodegroup",
        {**_MEMBER, "InstanceTypes": ["g5.xlarge"], "LaunchTemplate": {"Id": {"Ref": "Template"}}},
    ),
    "Template": ("EC2::LaunchTemplate", {"EbsOptimized": True}),
    "Addon": ("EKS::Addon", {**_MEMBER, "AddonName": "vpc-cni"}),
    "Entry": ("EKS::AccessEntry", {**_MEMBER, "PrincipalArn": "arn:aws:iam::111122223333:role/b"}),
    "Profile": ("EKS::FargateProfile", {**_MEMBER, "Selectors": [{"Namespace": "jobs"}]}),
}


def _import(resource: str = "", properties: dict[str, Any] | None = None) -> Any:
    resources = {}
    for name, (kind, usual) in _RESOURCES.items():
        stated = usual | (properties or {} if name == resource else {})
        resources[name] = {
            "Type": f"AWS::{kind}",
            "Properties": {"LaunchTemplateData": stated} if name == "Template" else stated,
        }
    text = json.dumps({"Resources": resources})
    return importer.import_file(text.encode(), "stack.json", catalog=catalog()).design


_CASES = [
    ("CP-042", "Cluster", {"Name": UNKNOWN}),
    ("CP-043", "Cluster", {"Tags": UNKNOWN}),
    ("CP-044", "Cluster", {"ComputeConfig": {"Enabled": UNKNOWN}}),
    ("CP-045", "Cluster", {"ComputeConfig": {"Enabled": True, "NodeRoleArn": UNKNOWN}}),
    ("CP-046", "Cluster", {"ComputeConfig": {"Enabled": True, "NodePools": UNKNOWN}}),
    ("AZ-025", "Cluster", {"ResourcesVpcConfig": {"SubnetIds": UNKNOWN}}),
    ("NODE-091", "Web", {"AmiType": UNKNOWN}),
    ("NODE-098", "Web", {"ScalingConfig": {"MaxSize": UNKNOWN}}),
    ("NODE-122", "Web", {"ReleaseVersion": UNKNOWN}),
    ("NODE-092", "Web", {"LaunchTemplate": {"Id": "lt-0123456789abcdef0"}}),
    *(
        (rule, "Web", {"LaunchTemplate": {"Id": "lt-0123456789abcdef0"}})
        for rule in ("LB-032", "NODE-097", "NODE-120", "STO-021")
    ),
    ("NODE-095", "Template", {"UserData": UNKNOWN}),
    ("NODE-097", "Template", {"ImageId": UNKNOWN}),
    ("CP-050", "Addon", {"AddonVersion": UNKNOWN}),
    ("CP-049", "Addon", {"ConfigurationValues": UNKNOWN}),
    ("NET-082", "Addon", {"ConfigurationValues": UNKNOWN}),
    ("IAM-024", "Entry", {"KubernetesGroups": UNKNOWN}),
    ("IAM-026", "Entry", {"AccessPolicies": UNKNOWN}),
    ("NODE-099", "Profile", {"Selectors": UNKNOWN}),
]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("rule", "resource", "properties"), _CASES, ids=[c[0] for c in _CASES])
def test_a_rule_passes_without_the_value_but_not_if_it_is_unknown(
    rule: str, resource: str, properties: dict[str, Any]
) -> None:
    book = single_rule_book(whole_book().rule(rule))
    assert findings(book, _import()).passed == (rule,)
    assert [f.rule for f in findings(book, _import(resource, properties)).not_evaluated] == [rule]


def test_a_saved_import_names_the_value_that_was_not_read() -> None:
    saved = read_design(write_design(_import("Template", {"UserData": UNKNOWN})), "shop.yaml")
    (finding,) = findings(single_rule_book(whole_book().rule("NODE-095")), saved).not_evaluated
    assert finding.message.startswith("Not evaluated: node_groups[web].user_data could not be read")
    assert finding.missing == UNREAD_VALUES


_TERRAFORM = """
variable "unset" {}
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = "1.35"
}
data "aws_eks_addon_version" "cni" {
  addon_name         = "vpc-cni"
  kubernetes_version = "1.35"
}
resource "aws_eks_addon" "cni" {
  cluster_name  = aws_eks_cluster.this.name
  addon_name    = "vpc-cni"
  addon_version = data.aws_eks_addon_version.cni.version
}
resource "helm_release" "karpenter" {
  name  = "karpenter"
  chart = "karpenter"
  ARGUMENT
}
"""


def _import_release(argument: str) -> Any:
    text = _TERRAFORM.replace("ARGUMENT", argument)
    return importer.import_file(text.encode(), "main.tf", catalog=catalog()).design


@pytest.mark.parametrize(
    ("argument", "fields"),
    [
        ('version = "1.13.0"', []),
        ("version = var.unset", ["version"]),
        ("namespace = var.unset", ["namespace"]),
        ("values = var.unset", ["values", "image_tag", "credentials"]),
    ],
)
def test_unread_arguments_of_a_helm_release(argument: str, fields: list[str]) -> None:
    assumed = _import_release(argument).origin.assumed
    unread = {path for path in assumed if path.startswith("origin.declared.addons")}
    assert unread == {f"origin.declared.addons[karpenter].{field}" for field in fields}
    assert "origin.declared.subnet_tags" in assumed


@pytest.mark.parametrize(
    ("argument", "count"),
    [
        ('values = [yamlencode({ settings = { reservedENIs = "1" } })]', 1),
        ('set = [{ name = "settings.reservedENIs", value = "2" }]', 2),
        ('set = [{ name = "settings.reservedENIs", value = var.unset }]', None),
    ],
)
def test_reserved_enis_are_read_from_the_helm_values(argument: str, count: int | None) -> None:
    assert _import_release(argument).origin.declared.addons[-1].reserved_enis == count
