"""Following a Terraform upgrade plan with the real AWS provider upgrades the whole cluster."""

from __future__ import annotations

import shlex
from pathlib import Path

import boto3
import jmespath
import pytest

from advisor import api
from advisor.actions.upgrade.steps import apply_step
from advisor.store.designs import DesignStore
from tests.support.opentofu import run_opentofu
from tests.support.tool_models.bash import run_in_shell
from tests.support.tool_models.shell import parse_flags, parse_minor

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu")]

FILES = {
    "variables.tf": 'variable "release" {\n  default = "1.29"\n}\n',
    "prod.tfvars": 'release = "1.32"\n',
    "cluster.tf": """\
provider "aws" {
  region = "eu-central-1"
}
resource "aws_vpc" "this" {
  cidr_block = "10.0.0.0/16"
}
resource "aws_subnet" "this" {
  count             = 2
  vpc_id            = aws_vpc.this.id
  cidr_block        = cidrsubnet("10.0.0.0/16", 4, count.index)
  availability_zone = ["eu-central-1a", "eu-central-1b"][count.index]
}
resource "aws_eks_cluster" "this" {
  name     = "shop"
  version  = var.release
  role_arn = "arn:aws:iam::123456789012:role/cluster"
  vpc_config {
    subnet_ids = aws_subnet.this[*].id
  }
}
""",
    "nodes.tf": "".join(
        f"""\
resource "aws_eks_node_group" "{name}" {{
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "{name}"
  node_role_arn   = "arn:aws:iam::123456789012:role/node"
  subnet_ids      = aws_subnet.this[*].id
  ami_type        = "AL2023_x86_64_STANDARD"
  {arguments}
  scaling_config {{
    min_size     = 1
    desired_size = 1
    max_size     = 2
  }}
}}
"""
        for name, arguments in {
            "unpinned": "",
            "follows": "version = var.release",
            "pinned": 'version = "1.32"\n  release_version = "1.32.0-20250101"',
        }.items()
    ),
    "addons.tf": """\
data "aws_eks_addon_version" "dns" {
  addon_name         = "coredns"
  kubernetes_version = "1.32"
}
resource "aws_eks_addon" "this" {
  for_each = {
    kube-proxy = "v1.32.0-eksbuild.2"
    coredns    = data.aws_eks_addon_version.dns.version
    vpc-cni    = null
  }
  cluster_name  = aws_eks_cluster.this.name
  addon_name    = each.key
  addon_version = each.value
}
""",
}


def test_three_steps_upgrade_the_cluster_its_node_groups_and_its_addons(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    root = Path("infra")
    root.mkdir()
    for name, text in FILES.items():
        (root / name).write_text(text, "utf-8")
    with run_opentofu() as tofu:
        credentials = {"aws_access_key_id": "testing", "aws_secret_access_key": "testing"}
        eks = boto3.client("eks", "eu-central-1", endpoint_url=tofu.aws_url, **credentials)

        def execute(words: list[str]) -> str | None:
            match words:
                case ["terraform", "-chdir=infra", command, *arguments]:
                    return tofu.run(root, command, *arguments).stdout
                case ["aws", "eks", operation, *arguments]:
                    return call_eks(eks, operation, arguments)
            assert words == ["kubectl", "get", "nodes"], shlex.join(words)
            return None

        tofu.apply(root, "-var-file=prod.tfvars")
        for minor in (33, 34, 35):
            cluster = api.load(root, var_files=[root / "prod.tfvars"])
            result = api.plan_upgrade(cluster, to="1.35")
            assert not result.plan.manual_steps
            apply_step(cluster, result, 1, DesignStore())
            done = run_in_shell(execute, [command.line for command in result.commands(0)])
            assert done.code == 0, done.output
            versions = read_versions(eks)
            assert versions == dict.fromkeys(versions, minor)
        assert len(versions) == 10
        tofu.run(root, "plan", "-var-file=prod.tfvars", "-detailed-exitcode")


def call_eks(eks, operation: str, arguments: list[str]) -> str | None:
    """Make the API call of an AWS CLI command."""
    flags = parse_flags(
        arguments,
        "--cluster-name --addon-name --addon-version --kubernetes-version --resolve-conflicts "
        "--region --query --output --name --update-id",
    )
    assert flags["--region"] == eks.meta.region_name
    addon = {"addonName": flags["--addon-name"]}
    if operation == "describe-addon-versions":
        found = eks.describe_addon_versions(
            **addon, kubernetesVersion=flags["--kubernetes-version"]
        )
        return jmespath.search(flags["--query"], found)
    if operation == "update-addon":
        found = eks.update_addon(
            **addon,
            clusterName=flags["--cluster-name"],
            addonVersion=flags["--addon-version"],
            resolveConflicts=flags["--resolve-conflicts"],
        )
    else:
        assert operation == "describe-update"
        found = eks.describe_update(**addon, name=flags["--name"], updateId=flags["--update-id"])
    return jmespath.search(flags["--query"], found)


def read_versions(eks) -> dict[str, int]:
    """Return the minor version of everything. The mock names its builds after that version."""
    versions = {"cluster": eks.describe_cluster(name="shop")["cluster"]["version"]}
    for name in eks.list_nodegroups(clusterName="shop")["nodegroups"]:
        group = eks.describe_nodegroup(clusterName="shop", nodegroupName=name)["nodegroup"]
        versions |= {name: group["version"], f"{name} AMI": group["releaseVersion"]}
    for name in eks.list_addons(clusterName="shop")["addons"]:
        addon = eks.describe_addon(clusterName="shop", addonName=name)["addon"]
        versions[name] = addon["addonVersion"]
    return {name: parse_minor(version) for name, version in versions.items()}
