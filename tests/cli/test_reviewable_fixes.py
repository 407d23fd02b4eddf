"""Commands list the clusters that are off, and their fixes need no cleanup."""

from __future__ import annotations

from pathlib import Path

import pytest

from advisor.model.changes import apply_changes
from advisor.store.designs import DesignStore
from tests.support.existing_clusters import KOPS, TERRAFORM

pytestmark = pytest.mark.slow

EKS = """\
provider "aws" { region = "eu-west-1" }
variable "on" { default = false }
module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "21.3.1"
  name               = "shop"
  kubernetes_version = "1.35"
  create             = var.on
}
"""
UNIT = """\
terraform { source = "tfr:///terraform-aws-modules/eks/aws?version=21.3.1" }
inputs = { name = "shop", create = false }
"""


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def read_output(done):
    return " ".join((done.out + done.err).split())


@pytest.mark.parametrize(
    ("files", "target", "expected"),
    [
        ({"a/main.tf": TERRAFORM, "b/main.tf": EKS}, ".", "Not read: b, because var.on turns off"),
        ({"b/main.tf": EKS}, "b", "To check it, set on = true in terraform.tfvars"),
        ({"main.tf": TERRAFORM, "b.tf": EKS.partition("\n")[2]}, ".", "var.on turns off"),
        ({"main.tf": EKS, "dev.tfvars": "on = false", "prod.tfvars": "on = true"}, ".", "dev"),
        ({"a/main.tf": TERRAFORM, "b/terragrunt.hcl": UNIT}, ".", "create = true in the unit's"),
    ],
)
def test_a_cluster_that_is_off_is_listed_once(run, files, target, expected):
    write(files)
    output = read_output(run("check", target))
    assert expected in output
    assert output.count("turns off the cluster") == 1


def test_a_fix_that_adds_a_warning_needs_its_rule(run):
    settings = """enabled_log_types = []
  create_cloudwatch_log_group = false
  eks_managed_node_groups = { web = {
    instance_types = ["m6i.4xlarge"], min_size = 3, max_size = 3, desired_size = 3
  } }"""
    write({"main.tf": EKS.replace("create             = var.on", settings)})
    checked = read_output(run("check", "."))
    assert "OBS-001" in checked
    assert "OBS-001 [*]" not in checked
    output = read_output(run("fix", "."))
    assert "the fix adds the warning OBS-005" in output
    assert "apply it with --rule OBS-001" in output
    assert "+ enabled_log_types" not in output
    assert "+ enabled_log_types" in read_output(run("fix", ".", "--rule", "OBS-001"))


@pytest.mark.long
def test_an_import_is_written_back_after_its_cluster_has_left_gossip(run):
    write({"shop.yaml": KOPS, "other.yaml": KOPS.replace("shop.k8s", "cart.k8s")})
    assert run("import", "shop.yaml").code == 0
    for file in ("shop.yaml", "other.yaml"):
        run("fix", file, "--rule", "CP-007", "--in-place")
    fixed = Path("shop.yaml").read_text()
    assert "type: None" in fixed
    store = DesignStore()
    design = apply_changes(store.load("shop").design, {"nodes.pools[web].max": 9})
    store.save("shop", design, overwrite=True)
    assert run("export", "kops", "shop", "-o", "other.yaml").code == 2
    assert run("export", "kops", "shop", "-o", "shop.yaml").code == 0
    assert Path("shop.yaml").read_text() == fixed.replace("maxSize: 6", "maxSize: 9")
