"""Root modules of Terraform on the command line: their values, advice and upgrades in place."""

from __future__ import annotations

from pathlib import Path

import pytest

from advisor.errors import ExitCode
from tests.cli.conftest import Run
from tests.support import terraform_plans as plans

pytestmark = pytest.mark.slow

MAIN = """\
provider "aws" { region = "eu-central-1" }

module "eks" {
  source  = "terraform-aws-modules/eks/aws"
  version = "~> 20.8"

  cluster_name              = "shop"
  cluster_version           = var.release
  subnet_ids                = ["subnet-0a", "subnet-0b", "subnet-0c"]
  cluster_enabled_log_types = [] # none yet

  eks_managed_node_groups = {
    web = { instance_types = ["m4.large"], ami_type = "AL2_x86_64", min_size = 3, max_size = 6 }
  }
}

variable "release" {}
"""


@pytest.fixture
def infra(tmp_path: Path) -> Path:
    folder = tmp_path / "infra"
    folder.mkdir()
    (folder / "main.tf").write_text(MAIN, "utf-8")
    (folder / "dev.tfvars").write_text('release = "1.35"\n', "utf-8")
    (folder / "prod.tfvars").write_text('release = "1.33"\n', "utf-8")
    return folder


@pytest.mark.long
def test_values_are_chosen(run: Run, infra: Path) -> None:
    del infra
    for name, version in (("dev", "1.35"), ("prod", "1.33")):
        done = run("check", "infra", "--var-file", f"{name}.tfvars", "--fail-on", "never")
        assert f"Kubernetes {version} with terraform" in done.out
    done = run("check", "infra", "--var-file", "test.tfvars")
    assert done.code == ExitCode.USAGE
    assert "dev.tfvars, prod.tfvars" in done.err


def test_advice_is_written_in_place_and_can_be_restored(run: Run, infra: Path) -> None:
    done = run("advise", "infra", "--var-file", "dev.tfvars", "--warnings", "--in-place")
    logs = '["api", "audit", "authenticator"] # none yet'
    edited = MAIN.replace("[] # none yet", logs).replace("AL2_x86_64", "AL2023_x86_64_STANDARD")
    edited = edited.replace("max_size = 6", "max_size = 6, desired_size = 3")  # the default is 1
    assert (infra / "main.tf").read_text("utf-8") == edited
    told = " ".join(done.err.split())
    assert "Changed AMI family (web) at infra/main.tf, line 13" in told
    assert "replaces the node group" in told
    run("designs", "restore", "infra/main.tf")
    assert (infra / "main.tf").read_text("utf-8") == MAIN


@pytest.mark.long
def test_an_upgrade_changes_the_file_with_the_version(run: Run, infra: Path) -> None:
    values = ("infra", "--var-file", "prod.tfvars", "--to", "1.35")
    run("upgrade", *values, "-o", "steps")
    steps = infra.parent / "steps"
    assert (steps / "02-1.35.tfvars").read_text("utf-8") == 'release = "1.35"\n'
    assert "cp steps/02-1.35.tfvars infra/prod.tfvars" in (steps / "README.md").read_text("utf-8")
    run("upgrade", *values, "--step", "1", "--in-place")
    assert (infra / "prod.tfvars").read_text("utf-8") == 'release = "1.34"\n'


def test_a_comment_tells_first_what_the_apply_does(run: Run, tmp_path: Path) -> None:
    group = 'module.shop.aws_eks_node_group.this["web"]'
    tree = plans.changed(plans.plan(), group, "create", "delete")
    (tmp_path / "plan.json").write_bytes(plans.text(tree))
    told = run("check", "plan.json", "--format", "markdown").out
    first, _, rest = told.partition("**Impact of applying this plan**")
    assert "| " not in first
    assert "- **Warning: Plan replaces a node group.**" in rest
    assert "line 1" not in told


def test_a_module_that_is_called_for_each_makes_several_clusters(run: Run, tmp_path: Path) -> None:
    each = 'module "eks" {\n  for_each = { blue = "1.34", green = "1.35" }'
    text = MAIN.replace('module "eks" {', each).replace("var.release", "each.value")
    (tmp_path / "main.tf").write_text(text, "utf-8")
    told = run("check", "main.tf", "--fail-on", "never").out
    rows = [line.split() for line in told.splitlines() if line.startswith("module.eks[")]
    assert [row[1] for row in rows] == ["1.34", "1.35"]


@pytest.mark.long
def test_the_authentication_mode_advances_one_step_per_run(run: Run, infra: Path) -> None:
    file = infra / "main.tf"
    file.write_text(MAIN.replace("# none yet", '\n  authentication_mode = "CONFIG_MAP"'), "utf-8")
    command = ("advise", "infra", "--var-file", "dev.tfvars", "--rule", "IAM-003", "--in-place")
    first = " ".join(run(*command).err.split())
    assert 'authentication_mode = "API_AND_CONFIG_MAP"' in file.read_text("utf-8")
    assert "create an access entry for each entry of the aws-auth ConfigMap" in first
    assert "new cluster" not in first
    assert "lose their access" in " ".join(run(*command).err.split())
    assert 'authentication_mode = "API"' in file.read_text("utf-8")


def test_a_fix_is_written_whole_or_not_counted(run: Run, infra: Path) -> None:
    sizes = "min_size = 3, desired_size = 1, max_size = 1 + 1"
    (infra / "main.tf").write_text(MAIN.replace("min_size = 3, max_size = 6", sizes), "utf-8")
    done = run("advise", "infra", "--var-file", "dev.tfvars", "--rule", "NODE-023")
    assert (done.out, done.code) == ("", ExitCode.FINDINGS)
    assert "No fixes; 1 finding not fixed" in done.err


@pytest.mark.long
def test_an_old_version_does_not_defer_other_fixes(run: Run, infra: Path) -> None:
    (infra / "old.tfvars").write_text('release = "1.28"\n', "utf-8")
    done = run("advise", "infra", "--var-file", "old.tfvars", "--warnings")
    assert '+  cluster_enabled_log_types = ["api", "audit", "authenticator"]' in done.out


@pytest.mark.long
def test_a_module_outside_the_working_directory_is_named(
    run: Run, infra: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    root = infra.parent / "prod"
    root.mkdir()
    (root / "main.tf").write_text('module "a" {\n  source  = "../infra"\n  release = "1.35"\n}\n')
    assert "+++ b/infra/main.tf" in run("advise", "prod", "--rule", "OBS-001").out
    monkeypatch.chdir(root)
    assert "Use --in-place" in run("advise", ".", "--rule", "OBS-001").err
