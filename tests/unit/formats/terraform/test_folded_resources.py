"""Policies and dependencies that Terraform declares separately reach the shared rules."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api
from tests.unit.formats.same_cluster.cluster import ROLE, Cluster
from tests.unit.formats.same_cluster.terraform import write_resources

NODE_ROLE = """
variable "unset" {}
resource "aws_iam_role" "node" {
  name_prefix = "node"
  assume_role_policy = jsonencode({
    Statement = [{
      Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" }
    }]
  })
}
resource "aws_iam_role_policy_attachment" "node" {
  for_each   = toset(["AmazonEKS_CNI_Policy", "AmazonEKSWorkerNodePolicy"])
  role       = aws_iam_role.node.name
  policy_arn = "arn:aws:iam::aws:policy/${each.key}"
}
"""
REGISTRY = '"arn:aws:iam::aws:policy/AmazonEC2ContainerRegistryReadOnly"'


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


def _list_rules(text: str, directory: Path, context: api.Context) -> set[str]:
    (directory / "main.tf").write_text(text, encoding="utf-8")
    return {each.rule for each in api.check(api.load(directory, context)).findings}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("role", "policy", "fires"),
    [
        ("aws_iam_role.node.name", REGISTRY, False),
        ('"another-role"', REGISTRY, True),
        ("var.unset", REGISTRY, False),
        ("aws_iam_role.node.name", "var.unset", False),
    ],
)
def test_node_role_policies(
    role: str, policy: str, fires: bool, tmp_path: Path, context: api.Context
) -> None:
    text = write_resources(Cluster()).replace(f'"{ROLE}node"', "aws_iam_role.node.arn")
    text += f"""{NODE_ROLE}
resource "aws_iam_role_policy_attachment" "registry" {{
  role       = {role}
  policy_arn = {policy}
}}
"""
    assert ("IAM-028" in _list_rules(text, tmp_path, context)) is fires


@pytest.mark.parametrize(
    ("principal", "scope", "expected"),
    [
        (f'"{ROLE}operator"', "cluster", set()),
        ("aws_eks_access_entry.operator.principal_arn", "namespace", {"IAM-026"}),
        ("var.unset", "namespace", set()),
    ],
)
def test_access_policies(
    principal: str, scope: str, expected: set[str], tmp_path: Path, context: api.Context
) -> None:
    text = f"""{write_resources(replace(Cluster(), operator_groups=()))}
variable "unset" {{}}
resource "aws_eks_access_policy_association" "operator" {{
  cluster_name  = aws_eks_cluster.main.name
  principal_arn = {principal}
  policy_arn    = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSViewPolicy"
  access_scope {{
    type = "{scope}"
  }}
}}
"""
    assert _list_rules(text, tmp_path, context) & {"IAM-025", "IAM-026"} == expected


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("after", "dependency", "expected"),
    [
        ('"aws_eks_addon" "vpc-cni" {', "aws_eks_node_group.web", {"NET-080"}),
        ('"aws_eks_addon" "vpc-cni" {', "\n# aws_eks_node_group.web\n", set()),
        ('"aws_eks_addon" "coredns" {', "aws_eks_node_group.web", set()),
        ('"aws_eks_node_group" "web" {', "aws_eks_addon.vpc-cni", set()),
        ('"aws_eks_node_group" "web" {', "aws_eks_addon.coredns", {"NET-083"}),
    ],
)
def test_creation_order(
    after: str, dependency: str, expected: set[str], tmp_path: Path, context: api.Context
) -> None:
    text = write_resources(Cluster()).replace(after, f"{after}\n  depends_on = [{dependency}]")
    assert _list_rules(text, tmp_path, context) & {"NET-080", "NET-083"} == expected
