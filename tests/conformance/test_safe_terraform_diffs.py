"""Applying a saving without a trade-off never leaves a node group without nodes.

OpenTofu applies each root module to the mock, and then plans the diff of ``fix --saving``
against that state.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from advisor import presets
from advisor.actions.context import Context
from advisor.actions.fix.advise import advise
from advisor.actions.loading.load import load
from advisor.actions.savings import advise_savings
from advisor.formats.writing import export
from advisor.model.changes import apply_changes
from advisor.model.design import Design
from advisor.rules import Severity
from tests.corpus import cases
from tests.support.opentofu import run_opentofu
from tests.unit.savings.clusters import select_rows_without_trade_off

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu")]

CLUSTER = """\
provider "aws" {
  region = "eu-central-1"
}

resource "aws_vpc" "this" {
  cidr_block           = "10.0.0.0/16"
  enable_dns_hostnames = true
}

resource "aws_subnet" "this" {
  count             = 2
  vpc_id            = aws_vpc.this.id
  cidr_block        = cidrsubnet("10.0.0.0/16", 2, count.index)
  availability_zone = ["eu-central-1a", "eu-central-1b"][count.index]
}

resource "aws_eks_cluster" "this" {
  name     = "shop"
  role_arn = "arn:aws:iam::123456789012:role/cluster"
  version  = "1.36"

  vpc_config {
    subnet_ids = aws_subnet.this[*].id
  }
}

locals {
  team = "jobs"
}
"""
GROUP = """
resource "aws_eks_node_group" "{label}" {{
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = {name}
  node_role_arn   = "arn:aws:iam::123456789012:role/node"
  subnet_ids      = aws_subnet.this[*].id
  instance_types  = ["m5.xlarge"]

  scaling_config {{
    min_size     = 2
    desired_size = 4
    max_size     = 6
  }}
{more}}}
"""
LIFECYCLE = "\n  lifecycle {\n    ignore_changes = [scaling_config[0].desired_size]\n  }\n"
GP2_TEMPLATE = """
resource "aws_launch_template" "web" {
  block_device_mappings {
    device_name = "/dev/xvda"

    ebs {
      volume_size = 100
      volume_type = "gp2"
    }
  }
}
"""
USES_TEMPLATE = """
  launch_template {
    id      = aws_launch_template.web.id
    version = aws_launch_template.web.latest_version
  }
"""
REGISTRY_SOURCE = """\
  source  = "terraform-aws-modules/eks/aws"
  version = "~> 21.0"
"""
MODULE_CALL = f"""
module "eks" {{
{REGISTRY_SOURCE}
  name               = "shop"
  kubernetes_version = "1.36"
  subnet_ids         = aws_subnet.this[*].id

  eks_managed_node_groups = {{
    web = {{
      use_name_prefix = false
      instance_types  = ["m5.xlarge"]
      min_size        = 2
      desired_size    = 4
      max_size        = 6
    }}
    large = {{
      instance_types = ["m6a.xlarge"]
      min_size       = 2
      desired_size   = 80
      max_size       = 90
      update_config  = {{ max_unavailable = 1 }}
      block_device_mappings = {{
        root = {{
          device_name = "/dev/xvda"
          ebs         = {{ volume_size = 100, volume_type = "gp2" }}
        }}
      }}
    }}
  }}
}}
"""
LOCAL_MODULE = """\
variable "name" {}
variable "kubernetes_version" {}
variable "subnet_ids" {}
variable "eks_managed_node_groups" {}

resource "aws_eks_cluster" "this" {
  name     = var.name
  role_arn = "arn:aws:iam::123456789012:role/cluster"
  version  = var.kubernetes_version
  vpc_config { subnet_ids = var.subnet_ids }
}

resource "aws_launch_template" "this" {
  for_each = var.eks_managed_node_groups
  dynamic "block_device_mappings" {
    for_each = try(each.value.block_device_mappings, {})
    iterator = disk
    content {
      device_name = disk.value.device_name
      ebs {
        volume_size = disk.value.ebs.volume_size
        volume_type = disk.value.ebs.volume_type
      }
    }
  }
}

resource "aws_eks_node_group" "this" {
  for_each               = var.eks_managed_node_groups
  cluster_name           = aws_eks_cluster.this.name
  node_group_name        = try(each.value.use_name_prefix, true) ? null : each.key
  node_group_name_prefix = try(each.value.use_name_prefix, true) ? "${each.key}-" : null
  node_role_arn          = "arn:aws:iam::123456789012:role/node"
  subnet_ids             = var.subnet_ids
  instance_types         = each.value.instance_types
  launch_template {
    id      = aws_launch_template.this[each.key].id
    version = aws_launch_template.this[each.key].latest_version
  }
  scaling_config {
    min_size     = each.value.min_size
    desired_size = each.value.desired_size
    max_size     = each.value.max_size
  }
  timeouts { update = try(each.value.timeouts.update, null) }
  lifecycle { create_before_destroy = true }
}
"""
"""Names, replaces and waits for node groups as the eks module 21.19 does.

The module itself needs four providers that the mirror does not have.
"""
CORPUS_SAMPLE = (1, 7)
"""The first designs of the corpus with a new VPC and, on an older instance type, such a saving."""
NAMED_GROUPS = {
    "web": ('"web"', ""),
    "computed": ("local.team", LIFECYCLE),
    "longest": (f'"{"n" * 36}"', ""),
    "too_long": (f'"{"m" * 37}"', ""),
}


@pytest.fixture(scope="module")
def context():
    return Context.create()


def list_errors(path, context):
    fired = load(path, context).evaluation.findings.fired
    return {finding.rule for finding in fired if finding.severity is Severity.ERROR}


def plan_edits(root: Path, advice, context) -> dict[str, dict]:
    """Apply the root module, then return the planned change of each resource after the edits."""
    errors = list_errors(root, context)
    assert advice.edits

    def write(name, text):
        Path(name).write_text(text.replace(REGISTRY_SOURCE, '  source = "../eks"\n'), "utf-8")

    with run_opentofu() as tofu:
        write(root / "main.tf", (root / "main.tf").read_text("utf-8"))
        tofu.apply(root)
        for edit in advice.edits:
            write(edit.file.name, edit.text)
        tofu.run(root, "fmt", "-check", "-diff")
        plan = tofu.plan(root, "-refresh=false")
    file = root.parent / "plan.json"
    file.write_text(json.dumps(plan), "utf-8")
    assert list_errors(file, context) <= errors
    changes = {resource["address"]: resource["change"] for resource in plan["resource_changes"]}
    return {
        address: change for address, change in changes.items() if change["actions"] != ["no-op"]
    }


def plan_savings(root: Path, context) -> dict[str, dict]:
    """Return the planned change of each node group that those savings change, by its label."""
    cluster = load(root, context)
    advice = advise_savings(cluster, [select_rows_without_trade_off(cluster)]).advice
    groups = {}
    for address, change in plan_edits(root, advice, context).items():
        if label := address.partition("aws_eks_node_group.")[2]:
            groups[label] = change
            # EKS rejects a second node group with the name of the first.
            is_replaced = "delete" in change["actions"]
            assert not is_replaced or change["after_unknown"].get("node_group_name")
    return groups


def list_actions(changes):
    return {name: change["actions"] for name, change in changes.items()}


def write_root(folder: Path, text: str) -> Path:
    (folder / "root").mkdir()
    (folder / "root" / "main.tf").write_text(text, "utf-8")
    return folder / "root"


def test_a_named_node_group_is_replaced_only_after_its_successor_exists(tmp_path, context):
    groups = (
        GROUP.format(label=label, name=name, more=more)
        for label, (name, more) in NAMED_GROUPS.items()
    )
    root = write_root(tmp_path, CLUSTER + "".join(groups))
    expected = {label: ["create", "delete"] for label in ("web", "computed", "longest")}
    assert list_actions(plan_savings(root, context)) == expected


def test_a_long_rolling_update_gets_a_longer_timeout(tmp_path, context):
    group = GROUP.format(label="web", name='"web"', more=USES_TEMPLATE)
    large = group.replace("desired_size = 4", "desired_size = 80").replace("= 6", "= 90")
    large = large.replace("m5.", "m6a.")  # a cheaper type would replace the group
    root = write_root(tmp_path, CLUSTER + GP2_TEMPLATE + large)
    assert list_actions(plan_savings(root, context)) == {"web": ["update"]}
    assert re.search(r'timeouts {\s+update = "\d+h"', (root / "main.tf").read_text("utf-8"))


def test_the_inputs_of_the_eks_module(tmp_path, context):
    (tmp_path / "eks").mkdir()
    (tmp_path / "eks" / "main.tf").write_text(LOCAL_MODULE, "utf-8")
    network = CLUSTER[: CLUSTER.index('\nresource "aws_eks_cluster"')]
    changes = plan_savings(write_root(tmp_path, network + MODULE_CALL), context)
    assert list_actions(changes) == {
        'this["web"]': ["create", "delete"],
        'this["large"]': ["update"],
    }
    assert re.fullmatch(r"\d+h", changes['this["large"]']["after"]["timeouts"]["update"])


def test_logging_starts_with_a_log_group(tmp_path, context):
    root = write_root(tmp_path, CLUSTER)
    changes = plan_edits(root, advise(load(root, context), rule_ids=["OBS-001"]), context)
    expected = {"aws_cloudwatch_log_group.this": ["create"], "aws_eks_cluster.this": ["update"]}
    assert list_actions(changes) == expected
    assert changes["aws_cloudwatch_log_group.this"]["after"]["name"] == "/aws/eks/shop/cluster"


@pytest.mark.parametrize("source", ["eks-standard", "eks-private", *CORPUS_SAMPLE])
def test_the_node_groups_of_an_exported_design(source, tmp_path, context):
    if source in CORPUS_SAMPLE:
        design = Design.model_validate(cases.design(source))
    else:
        design = presets.load(source)
    older = {
        f"nodes.pools[{pool.name}].instance_types": ["m5.2xlarge"] for pool in design.nodes.pools
    }
    text = export("terraform", apply_changes(design, older), context.catalog).text
    planned = list_actions(plan_savings(write_root(tmp_path, text), context))
    assert planned
    assert all(actions in (["create", "delete"], ["update"]) for actions in planned.values())
