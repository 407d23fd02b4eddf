"""The effect that ``advise`` states for a Terraform edit is the one that the provider plans.

One root module holds a copy of a resource for each argument, so one apply and one plan suffice.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Final

import pytest

from advisor.catalog import bundled
from advisor.formats.input_files import InputFile
from advisor.formats.terraform.editing.arguments import CLUSTER, CREATOR_ADMIN, Setting
from advisor.formats.terraform.editing.effects import Effect, load_argument_facts
from advisor.formats.terraform.editing.patch import patch_files
from advisor.formats.terraform.editing.placement import list_text_edits, place_setting
from advisor.formats.terraform.editing.version_pins import Configuration
from tests.support.opentofu import run_opentofu

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu")]

AUTH_MODE: Final = "access_config.authentication_mode"
SHARED: Final = """\
provider "aws" {
  region = "eu-central-1"
}
resource "aws_vpc" "shared" {
  cidr_block = "10.0.0.0/16"
}
resource "aws_subnet" "shared" {
  count             = 2
  vpc_id            = aws_vpc.shared.id
  cidr_block        = cidrsubnet("10.0.0.0/16", 4, count.index + 8)
  availability_zone = ["eu-central-1a", "eu-central-1b"][count.index]
}
data "aws_ami" "any" {
  most_recent = true
  owners      = ["amazon"]
}
resource "aws_launch_template" "shared" {
  image_id      = data.aws_ami.any.id
  instance_type = "m5.large"
}
"""
BODIES: Final = {
    "aws_eks_cluster": """
  name     = "NAME"
  version  = "1.34"
  role_arn = "arn:aws:iam::123456789012:role/cluster"

  vpc_config {
    subnet_ids = aws_subnet.shared[*].id
  }
""",
    "aws_eks_node_group": """
  cluster_name    = aws_eks_cluster.aws_eks_cluster_unchanged.name
  node_group_name = "NAME"
  node_role_arn   = "arn:aws:iam::123456789012:role/node"
  subnet_ids      = ["SUBNET"]
  instance_types  = ["m6i.large"]
  version         = "1.33"

  scaling_config {
    min_size     = 1
    desired_size = 2
    max_size     = 4
  }

  remote_access {
    ec2_ssh_key = "ops"
  }

  taint {
    key    = "team"
    effect = "NO_SCHEDULE"
  }
""",
    "aws_launch_template": """
  key_name = "ops"

  block_device_mappings {
    device_name = "/dev/xvda"
  }
""",
    "aws_autoscaling_group": """
  min_size                  = 0
  desired_capacity          = 0
  max_size                  = 2
  vpc_zone_identifier       = aws_subnet.shared[*].id
  wait_for_capacity_timeout = "0"

  launch_template {
    id = aws_launch_template.shared.id
  }
""",
    "aws_cloudwatch_log_group": '\n  name = "NAME"\n',
    "aws_vpc": '\n  cidr_block = "10.1.0.0/16"\n',
    "aws_subnet": """
  vpc_id            = aws_vpc.shared.id
  cidr_block        = "10.0.NUMBER.0/24"
  availability_zone = "eu-central-1a"
""",
}
NEW_VALUES: Final[dict[str, Any]] = {
    "aws_eks_cluster.version": "1.35", "aws_eks_node_group.version": "1.34", "name": "renamed",
    "enabled_cluster_log_types": ["api"], "endpoint_private_access": True,
    "endpoint_public_access": False, "public_access_cidrs": ["203.0.113.0/24"],
    "authentication_mode": "API_AND_CONFIG_MAP", "support_type": "STANDARD", "enabled": True,
    "deletion_protection": True, "tier": "tier-xl", "ip_family": "ipv6",
    "bootstrap_cluster_creator_admin_permissions": False, "service_ipv4_cidr": "172.21.0.0/16",
    "min_size": 2, "desired_size": 3, "desired_capacity": 1, "max_size": 5, "taint": None,
    "instance_types": ["m7i.large"], "ami_type": "BOTTLEROCKET_x86_64", "capacity_type": "SPOT",
    "disk_size": 50, "subnet_ids": ["subnet-0b"], "remote_access": None, "key_name": None,
    "instance_type": "m7i.large", "http_tokens": "required", "http_put_response_hop_limit": 2,
    "volume_size": 50, "volume_type": "gp3", "encrypted": True, "iops": 4000, "throughput": 250,
    "suspended_processes": ["AZRebalance"], "retention_in_days": 30, "enable_dns_hostnames": True,
    "enable_dns_support": False, "cidr_block": "10.0.127.0/24",
    "availability_zone": "eu-central-1b",
}  # fmt: skip
"""By the last part of an argument's path, or by resource type and path."""
REPLACING: Final = (Effect.REPLACES_CLUSTER, Effect.REPLACES_NODE_GROUP, Effect.REPLACES_NETWORK)


def render_resource(kind: str, name: str, number: int) -> str:
    body = BODIES[kind].replace("NAME", f"case-{number}").replace("NUMBER", str(number))
    return f'resource "{kind}" "{name}" {{{body.replace("SUBNET", "subnet-0a")}}}\n'


def edit_resource(text: str, kind: str, name: str, argument: str) -> str:
    files = [InputFile("main.tf", text.encode())]
    if argument == AUTH_MODE:  # the new block needs more than this argument
        changes = {"identity.eks_auth_mode": "API_AND_CONFIG_MAP"}
        return patch_files(files, "main.tf", changes, bundled())[0]["main.tf"]
    keys = tuple(argument.split("."))
    value = NEW_VALUES.get(f"{kind}.{argument}") or NEW_VALUES[keys[-1]]
    configuration = Configuration(files)
    placement = place_setting(configuration, Setting(f"{kind}.{name}", keys, value))
    return configuration.apply(list_text_edits([placement])).files["main.tf"].text


def record_access_config(file: Path) -> None:
    """Add the block that the mock omits. Old provider releases stored false, and new ones true."""
    state = json.loads(file.read_text("utf-8"))
    for each in state["resources"]:
        if each["type"] == CLUSTER:
            is_admin = each["name"] != "from_old_provider"
            config = {"authentication_mode": "CONFIG_MAP", CREATOR_ADMIN: is_admin}
            each["instances"][0]["attributes"]["access_config"] = [config]
    file.write_text(json.dumps(state), "utf-8")


def test_the_provider_plans_the_stated_effect_of_each_argument(tmp_path: Path) -> None:
    unchanged = (render_resource(kind, f"{kind}_unchanged", i) for i, kind in enumerate(BODIES))
    (tmp_path / "shared.tf").write_text(SHARED + "".join(unchanged), "utf-8")
    before, after, expected = [], [], {}
    for number, ((kind, argument), facts) in enumerate(load_argument_facts().items(), len(BODIES)):
        name = argument.replace(".", "_")
        before.append(render_resource(kind, name, number))
        after.append(edit_resource(before[-1], kind, name, argument))
        expected[f"{kind}.{name}"] = "replace" if facts.effect in REPLACING else "update"
    before.append(render_resource(CLUSTER, "from_old_provider", 99))
    after.append(edit_resource(before[-1], CLUSTER, "from_old_provider", AUTH_MODE))
    expected[f"{CLUSTER}.from_old_provider"] = "update"
    cases = tmp_path / "cases.tf"
    with run_opentofu() as tofu:
        cases.write_text("\n".join(before), "utf-8")
        tofu.run(tmp_path, "init")
        tofu.run(tmp_path, "apply", "-auto-approve", "-parallelism=60")
        record_access_config(tmp_path / "terraform.tfstate")
        cases.write_text("\n".join(after), "utf-8")
        tofu.run(tmp_path, "fmt", "-check", "-diff", cases.name)
        log = tofu.run(tmp_path, "plan", "-refresh=false", "-json").stdout
    messages = (
        each for each in map(json.loads, log.splitlines()) if each["type"] == "planned_change"
    )
    planned = {each["change"]["resource"]["addr"]: each["change"]["action"] for each in messages}
    assert planned == expected
