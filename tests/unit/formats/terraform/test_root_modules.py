"""Root modules that were never planned: their values, their modules, and what they work out."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.formats.import_result import ImportResult
from advisor.inputs import InputOptions, resolve

CATALOG = bundled()
ROOT = """
provider "aws" { region = "eu-west-1" }
variable "name" {}
variable "release" { default = "1.30" }
module "platform" {
  source = "git::https://git.example.com/platform.git"
  names  = { cluster = var.name }
  release = var.release
  workers = {
    web   = { type = "m6i.large" }
    batch = { type = "c6i.large", most = 9, spot = true }
  }
}
"""
PLATFORM = """
variable "names" {}
variable "release" {}
variable "workers" {
  type = map(object({ type = string, most = optional(number, 4), spot = optional(bool) }))
}
module "cluster" {
  source  = "../cluster"
  name    = var.names.cluster
  release = var.release
}
resource "aws_eks_node_group" "this" {
  for_each       = var.workers
  cluster_name   = module.cluster.name
  instance_types = [each.value.type]
  capacity_type  = each.value.spot == true ? "SPOT" : "ON_DEMAND"
  subnet_ids     = ["subnet-0a", "subnet-0b"]
  scaling_config {
    min_size = 2
    max_size = each.value.most
  }
  dynamic "taint" {
    for_each = each.value.spot == true ? ["spot"] : []
    content {
      key    = taint.value
      effect = "NO_SCHEDULE"
    }
  }
}
"""
CLUSTER = """
variable "name" {}
variable "release" {}
resource "aws_eks_cluster" "this" {
  name    = var.name
  version = var.release
  enabled_cluster_log_types = jsondecode(file("${path.module}/logs.json"))
}
output "name" { value = aws_eks_cluster.this.name }
"""
VALUES = {
    "terraform.tfvars": 'name = "first"\nrelease = "1.31"',
    "b.auto.tfvars": 'name = "second"',
    "c.auto.tfvars.json": '{"name": "third"}',
    "dev.tfvars": 'name = "dev"',
    "prod.tfvars": 'name = "prod"\nrelease = "1.33"',
}


@pytest.fixture
def infra(tmp_path: Path) -> Path:
    """A root module whose modules `terraform init` has fetched."""
    fetched = [
        {"Key": "", "Source": "", "Dir": "."},
        {"Key": "platform", "Source": "git::x", "Dir": ".terraform/modules/platform"},
        {"Key": "platform.cluster", "Source": "../cluster", "Dir": ".terraform/modules/cluster"},
    ]
    files = VALUES | {
        "main.tf": ROOT,
        ".terraform/modules/modules.json": json.dumps({"Modules": fetched}),
        ".terraform/modules/platform/main.tf": PLATFORM,
        ".terraform/modules/cluster/main.tf": CLUSTER,
        ".terraform/modules/cluster/logs.json": '["audit"]',
        "envs/other/main.tf": 'resource "aws_eks_cluster" "other" { name = "other" }',
    }
    for name, text in files.items():
        path = tmp_path / "infra" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, "utf-8")
    return tmp_path / "infra"


def imported(folder: Path, *values: str) -> ImportResult:
    return resolve(str(folder), InputOptions(var_files=values), one_cluster=True).read(CATALOG)


def test_modules_are_read_as_they_are_called(infra: Path) -> None:
    found = imported(infra)
    design = found.design
    assert [str(each) for each in design.control_plane.logs] == ["audit"]
    pools = {pool.name: pool for pool in design.nodes.pools}
    assert {name: (pool.max, pool.spot_percent) for name, pool in pools.items()} == {
        "web": (4, 0),
        "batch": (9, 100),
    }
    assert [len(pools[name].taints) for name in ("web", "batch")] == [0, 1]


def test_a_finding_stands_where_people_wrote_it(infra: Path) -> None:
    found = imported(infra)
    lines = {
        "nodes.pools[batch].max": 11,
        "nodes.pools[web].instance_types": 10,
        "nodes.pools[web].min": 5,
    }
    for path, line in lines.items():  # the last is a literal of the module, which is called there
        mark = found.locate_field(path)
        assert mark is not None
        assert (Path(mark.file).name, mark.line) == ("main.tf", line)


@pytest.mark.slow
def test_values_count_in_the_order_of_terraform(infra: Path) -> None:
    for chosen, name, release in (
        ((), "third", "1.31"),
        (("dev.tfvars",), "dev", "1.31"),
        (("prod.tfvars", "dev.tfvars"), "dev", "1.33"),
    ):
        design = imported(infra, *chosen).design
        assert (design.name, design.kubernetes.version) == (name, release)
    with pytest.raises(DocumentError, match=r"variables file nope\.tfvars") as problem:
        imported(infra, "nope.tfvars")
    assert "prod.tfvars" in str(problem.value.hint)
