"""Writing design changes to the Terraform files that the design was imported from."""

from __future__ import annotations

import difflib
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.changes.update_behavior import UpdateBehavior
from advisor.formats.base import FieldEdit
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.editing import patch
from advisor.formats.terraform.editing.module_inputs import allows_version
from advisor.formats.terraform.editing.patch import patch_files

CATALOG = bundled()
WEB = "nodes.pools[web]"
MODULE = """\
provider "aws" { region = "eu-west-1" }

module "eks" {
  source  = "terraform-aws-modules/eks/aws"
  version = "~> VERSION"

  NAMEname = "shop"
  KUBERNETES = var.release # keep
  eks_managed_node_groups = {
    web = { instance_types = ["m6i.large"], min_size = 2, max_size = 4 }
  }
}

variable "release" { default = "1.35" }
"""
CLUSTER = """\
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = "1.35"
}
"""
GROUP = """\
resource "aws_eks_node_group" "web" {
  cluster_name   = aws_eks_cluster.this.name
  instance_types = ["m6i.large"]
  scaling_config {
    min_size     = 1
    desired_size = 2
    max_size     = 4
  }
  # more
}
"""
CREATED_FIRST = GROUP.replace("# more", "# more\n  lifecycle { create_before_destroy = true }")


def call(major: int) -> str:
    prefix = "" if major >= 21 else "cluster_"
    version = "kubernetes_version" if major >= 21 else "cluster_version"
    text = MODULE.replace("VERSION", f"{major}.0").replace("KUBERNETES", version)
    return text.replace("NAME", prefix)


def after(text: str, changes: dict[str, Any]) -> tuple[str, list[FieldEdit]]:
    files = [InputFile("main.tf", text.encode())]
    texts, edits = patch_files(files, "main.tf", changes, CATALOG)
    return texts["main.tf"], edits


def list_new_lines(text: str, changes: dict[str, Any]) -> list[str]:
    edited, edits = after(text, changes)
    assert [each.obstacle for each in edits if not each.made] == []
    lines = difflib.ndiff(text.splitlines(), edited.splitlines())
    return [" ".join(each[2:].split()) for each in lines if each[0] == "+" and each[2:].strip()]


def find_obstacle(text: str, changes: dict[str, Any]) -> str:
    edited, edits = after(text, changes)
    assert edited == text
    assert not edits[0].made
    return edits[0].obstacle


def test_a_literal_changes_where_it_is_defined() -> None:
    text, edits = after(call(21), {"kubernetes.version": "1.36", f"{WEB}.max": 6})
    assert text == call(21).replace('"1.35"', '"1.36"').replace("max_size = 4", "max_size = 6")
    assert [each.where for each in edits] == ["main.tf, line 14", "main.tf, line 10"]
    assert "rolling update" in edits[0].effect
    assert edits[1].effect == "the change is applied in place"


def test_a_list_element_changes_in_the_variables_file() -> None:
    text = CLUSTER + CREATED_FIRST.replace('"m6i.large"', "local.type")
    text += 'variable "type" {}\nlocals { type = var.type }\n'
    values = InputFile("terraform.tfvars", b'type = "m4.large"\n', Role.VARIABLES)
    changes = {f"{WEB}.instance_types": ["m7i.large"]}
    texts, (edit,) = patch_files(
        [InputFile("main.tf", text.encode()), values], ".", changes, CATALOG
    )
    assert texts == {"main.tf": text, "terraform.tfvars": 'type = "m7i.large"\n'}
    assert edit.behavior is UpdateBehavior.NEW_GROUP


@pytest.mark.parametrize("expression", ["null", "var.logs"])
def test_a_null_is_replaced(expression: str) -> None:
    text = CLUSTER.replace("}", f"  enabled_cluster_log_types = {expression}\n}}")
    text += 'variable "logs" { default = null }\n'
    text += 'resource "aws_cloudwatch_log_group" "this" { name = "/aws/eks/shop/cluster" }\n'
    assert after(text, {"control_plane.logs": ["api"]})[0] == text.replace("null", '["api"]', 1)


@pytest.mark.parametrize(("major", "prefix"), [(20, "cluster_"), (21, "")])
def test_a_missing_input_has_the_name_of_that_version(major: int, prefix: str) -> None:
    changes = {"control_plane.support_type": "standard", "addons.metrics_server": True}
    assert list_new_lines(call(major), changes) == [
        *(f"{prefix}upgrade_policy = {{", 'support_type = "STANDARD"', "}"),
        *(f"{prefix}addons = {{", "metrics-server = {}", "}"),
    ]


@pytest.mark.parametrize("text", [call(19), call(20).replace("~> 20.0", "20.8.5")])
def test_an_input_of_a_later_release_is_not_added(text: str) -> None:
    assert "version 20.21" in find_obstacle(text, {"control_plane.support_type": "standard"})


def test_an_argument_of_a_later_provider_is_not_added() -> None:
    providers = 'terraform {\n required_providers {\n  aws = { version = "~> 5.0" }\n }\n}\n'
    assert "6.9" in find_obstacle(providers + CLUSTER, {"control_plane.deletion_protection": True})


@pytest.mark.parametrize(
    ("constraint", "expected"),
    [("", True), ("~> 20.0", True), ("~> 20.8.0", False), ("~> 20.21.0", True), ("20.21.0", True),
     ("~> 19.21", False), (">= 20.0, < 20.21", False), ("<= 21", True), ("v20.8.5", False)],
)  # fmt: skip
def test_version_constraints(constraint: str, expected: bool) -> None:
    assert allows_version(constraint, "20.21") is expected


def test_new_metadata_options_keep_the_other_defaults_of_the_module() -> None:
    (line,) = list_new_lines(call(20), {f"{WEB}.imds.hops": 1})
    options = 'http_endpoint = "enabled", http_tokens = "required", http_put_response_hop_limit = 1'
    assert line.endswith(f"max_size = 4, metadata_options = {{ {options} }} }}")


def test_the_volume_of_a_module_group_is_mapped_because_disk_size_is_ignored() -> None:
    (line,) = list_new_lines(call(21), {f"{WEB}.root.size_gib": 50, f"{WEB}.root.encrypted": True})
    ebs = 'volume_size = 50, volume_type = "gp3", encrypted = true'
    assert f'{{ xvda = {{ device_name = "/dev/xvda", ebs = {{ {ebs} }} }} }}' in line


def test_shared_defaults_change_only_if_every_group_changes() -> None:
    text = call(20).replace('instance_types = ["m6i.large"], ', "")
    text = text.replace("    web =", "    jobs = {}\n    web =")
    defaults = 'eks_managed_node_group_defaults = { instance_types = ["TYPE"] }'
    text = text.replace("# keep", f"\n  {defaults.replace('TYPE', 'm4.large')}")
    one = {f"{WEB}.instance_types": ["m7i.large"]}
    assert list_new_lines(text, one) == [
        'web = { min_size = 2, max_size = 4, instance_types = ["m7i.large"] }'
    ]
    both = one | {"nodes.pools[jobs].instance_types": ["m7i.large"]}
    assert list_new_lines(text, both) == [defaults.replace("TYPE", "m7i.large")]


def test_an_ignored_desired_size_is_not_called_in_place() -> None:
    text = call(21).replace("max_size", "desired_size = 2, max_size")
    _, (low, desired) = after(text, {f"{WEB}.min": 3, f"{WEB}.desired": 3})
    assert "Scale the group to 3 nodes first" in low.effect
    assert "ignores the change" in desired.effect
    assert desired.behavior is UpdateBehavior.MANUAL


@pytest.mark.slow
def test_nat_gateways_change_through_the_vpc_module() -> None:
    vpc = """\
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  cidr               = "10.0.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.0.0.0/20", "10.0.16.0/20"]
  public_subnets     = ["10.0.32.0/24", "10.0.33.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
"""
    text = vpc + call(21).replace("# keep", "\n  subnet_ids = module.vpc.private_subnets")
    changes = {"network.nat.mode": "per-zone"}
    lines = list_new_lines(text, changes)
    assert lines == ["single_nat_gateway = false", "one_nat_gateway_per_az = true"]
    assert "in place" not in after(text, changes)[1][0].effect


def test_a_one_line_resource_gets_its_block() -> None:
    text = 'resource "aws_eks_cluster" "a" { name = "shop" }\n'
    assert after(text, {"control_plane.support_type": "standard"})[0] == (
        'resource "aws_eks_cluster" "a" {\n  name = "shop"\n\n'
        '  upgrade_policy {\n    support_type = "STANDARD"\n  }\n}\n'
    )


def test_an_add_on_becomes_a_resource() -> None:
    assert list_new_lines(CLUSTER + GROUP, {"addons.metrics_server": True})[-3:] == [
        'resource "aws_eks_addon" "metrics_server" {',
        "cluster_name = aws_eks_cluster.this.name",
        'addon_name = "metrics-server"',
    ]


@pytest.mark.parametrize(
    "lifecycle",
    ["", "lifecycle { prevent_destroy = true }", "lifecycle {\n ignore_changes = [tags]\n }"],
)
def test_a_new_access_config_cannot_replace_the_cluster(lifecycle: str) -> None:
    text = CLUSTER.replace("}", f"  {lifecycle}\n}}")
    edited, _ = after(text, {"identity.eks_auth_mode": "API_AND_CONFIG_MAP"})
    assert (
        "ignore_changes = [access_config[0].bootstrap_cluster_creator_admin_permissions" in edited
    )
    assert edited.count("lifecycle") == 1


def test_ssh_access_is_removed() -> None:
    text = CLUSTER + CREATED_FIRST.replace(
        "# more", 'remote_access {\n    ec2_ssh_key = "ops"\n  }'
    )
    edited, (edit,) = after(text, {f"{WEB}.ssh": False})
    assert edited == CLUSTER + CREATED_FIRST.replace("  # more\n", "")
    assert edit.behavior is UpdateBehavior.NEW_GROUP


@pytest.mark.parametrize(
    ("text", "changes", "obstacle"),
    [
        (call(21), {"name": "office"}, "destroy the cluster"),
        (CLUSTER + GROUP.replace("= 4", "= 2 * 2"), {f"{WEB}.max": 6}, "not a literal"),
        (
            CLUSTER.replace('"1.35"', 'format("1.%d", 35)'),
            {"kubernetes.version": "1.36"},
            "literal",
        ),
        (CLUSTER + GROUP, {f"{WEB}.imds.hops": 2}, "needs a launch template"),
        (
            CLUSTER
            + GROUP.replace("= 4", "= local.n").replace("= 2", "= local.n")
            + "locals { n = 2 }\n",
            {f"{WEB}.max": 6},
            f"also sets {WEB}.desired",
        ),
        (
            CLUSTER + GROUP.replace("# more", 'for_each = toset(["a", "b"])'),
            {"nodes.pools[web-a].auto_repair": True},
            "also change nodes.pools[web-b].auto_repair",
        ),
        (
            call(20).replace(
                "min_size", 'ami_type = "AL2_x86_64", bootstrap_extra_args = "-x", min_size'
            ),
            {f"{WEB}.image_family": "al2023"},
            "user data",
        ),
    ],
    ids=[
        "name",
        "computed",
        "function",
        "no template",
        "shared literal",
        "shared block",
        "user data",
    ],
)
def test_unsafe_changes_are_manual(text: str, changes: dict[str, Any], obstacle: str) -> None:
    assert obstacle in find_obstacle(text, changes)


def test_a_change_without_an_argument_has_the_class_of_its_field() -> None:
    _, (edit,) = after(CLUSTER + GROUP, {"network.prefix_delegation": True})
    assert (edit.behavior, edit.made) == (UpdateBehavior.NEW_GROUP, False)
    assert "in place" not in edit.effect


@pytest.mark.slow
def test_the_number_of_imports_does_not_grow(monkeypatch: pytest.MonkeyPatch) -> None:
    imports, original = [], patch.import_files
    monkeypatch.setattr(
        patch, "import_files", lambda *args, **kw: imports.append(args) or original(*args, **kw)
    )
    text = CLUSTER + "".join(GROUP.replace("web", f"g{n}") for n in range(12))
    edited, _ = after(text, {f"nodes.pools[g{n}].max": 6 for n in range(12)})
    assert edited == text.replace("= 4", "= 6")
    assert len(imports) == 2


def test_az_rebalancing_of_a_self_managed_group_is_suspended() -> None:
    text = (
        call(21)
        .replace("eks_managed", "self_managed")
        .replace('instance_types = ["m6i.large"], ', "")
    )
    (line,) = list_new_lines(text, {f"{WEB}.az_rebalance": False})
    assert line.endswith('suspended_processes = ["AZRebalance"] }')
