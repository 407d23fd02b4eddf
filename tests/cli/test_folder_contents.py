"""What an output folder keeps out of Git, and what becomes of the files that an export drops."""

import subprocess
from pathlib import Path

import pytest

from advisor.store.output_folder import COPIES_FOLDER
from tests.support.applied_folders import TARGETS, AppliedFolder, list_writes
from tests.support.field_edits import build_cluster

pytestmark = pytest.mark.slow

LOCAL_STATE = "the Terraform state is local"
BACKEND = 'terraform {\n  backend "local" {}\n}\n'
MODULE = """\
variable "cluster_version" {}
resource "aws_eks_cluster" "this" {
  name    = "shop"
  version = var.cluster_version
}
"""


def stage_all(folder):
    """Return the files that ``git add -A`` takes."""
    for words in ("init", "add -A", "ls-files"):
        output = subprocess.check_output(["git", *words.split()], cwd=folder, text=True)
    return set(output.splitlines())


def export(run, target, design, *options):
    done = run("export", target, design, "-o", "infra/", *options)
    assert done.code == 0, done.err
    return " ".join(done.err.split())


def rename(run):
    assert run("ask", "infra", "--in-place", "--no-input", "--answer", "name=shop").code == 0


def open_folder(root, target):
    preset = "ha-kops" if target == "kops" else "eks-standard"
    return AppliedFolder(root, target, build_cluster(preset, target, {}))


@pytest.mark.parametrize("target", TARGETS)
def test_a_deployment_adds_only_its_state_to_git(tmp_path, target):
    folder = open_folder(tmp_path, target)
    exported = stage_all(folder.path)
    folder.apply("--create")
    state = {"terraform.tfstate"} if target == "terraform" else set()
    assert stage_all(folder.path) - exported == state


@pytest.mark.parametrize("target", ["capa", "kubeadm", "cloudformation"])
def test_credentials_are_ignored_and_the_teams_lines_stay(run, target):
    folder = Path("infra")
    folder.mkdir()
    (folder / ".gitignore").write_bytes(b"# caf\xe9\r\n!ca.pem\r\nnotes")
    export(run, target, "ha-kops", "--force", "--dry-run")
    export(run, target, "ha-kops", "--force")
    assert "is up to date" in export(run, target, "infra", "--force")
    exported = stage_all(folder)
    for name in ("admin.conf", "admin.conf.old", "a.kubeconfig", "a.pem", "ca.pem", "notes"):
        (folder / name).touch()
    assert stage_all(folder) - exported == {"ca.pem"}


@pytest.mark.parametrize(
    ("ignored", "is_repository", "is_staged"),
    [("*.tfvars", True, False), ("*.tfvars", False, False), ("", True, True)],
)
def test_an_upgrade_exposes_no_ignored_variables(run, ignored, is_repository, is_staged):
    Path("tf").mkdir()
    Path("tf/main.tf").write_text(MODULE)
    Path("tf/terraform.tfvars").write_text('cluster_version = "1.34"\npassword = "hunter2"\n')
    Path("tf/.gitignore").write_text(ignored)
    if is_repository:
        stage_all(".")
    run("upgrade", "tf", "--to", "1.36", "-o", "steps/")
    Path("steps/.gitignore").unlink()  # as an earlier release left it
    run("upgrade", "tf", "--to", "1.35", "-o", "steps/")
    assert "hunter2" in Path("steps/02-1.36.tfvars").read_text()
    staged = [Path(name).read_text() for name in stage_all(".") if name.startswith("steps/")]
    assert any("hunter2" in text for text in staged) is is_staged


def test_a_creation_without_a_backend_asks_and_warns_twice(tmp_path):
    folder = open_folder(tmp_path, "terraform")
    declined = folder.run("./apply.sh --create", "no")
    assert (declined.code, list_writes(declined)) == (1, [])
    assert "Start despite the warning?" in declined.output.partition(LOCAL_STATE)[2]
    failed = folder.run("./apply.sh --create --yes", FAKE_FAILURE="install.sh")
    assert (failed.code, failed.output.count(LOCAL_STATE)) == (1, 2)
    start, steps, _ = folder.apply("2>&1").output.split(LOCAL_STATE)
    assert "==>" not in start
    assert "All steps are done" in steps
    assert LOCAL_STATE not in folder.apply().output


def test_a_declared_backend_needs_no_warning(tmp_path):
    folder = open_folder(tmp_path, "terraform")
    (folder.path / "backend.tf").write_text(BACKEND)
    assert LOCAL_STATE not in folder.apply("--create").output


def test_an_export_names_a_missing_backend(run):
    assert "Enable one in backend.tf" in export(run, "terraform", "eks-standard")
    Path("infra/ours.tf").write_text(BACKEND)
    assert "Enable one" not in export(run, "terraform", "infra")


def test_a_renamed_cluster_is_priced_once(run):
    export(run, "eksctl", "eks-standard")
    before = Path("infra/eks-standard.yaml").read_text()
    rename(run)
    preview = run("export", "eksctl", "infra", "-o", "infra/", "--dry-run")
    assert "infra/eks-standard.yaml" in preview.out
    assert "Moved eks-standard" in export(run, "eksctl", "infra")
    assert Path("infra", COPIES_FOLDER, "1/eks-standard.yaml.bak").read_text() == before
    assert "eks-standard" not in run("cost", "infra").out
    files = {path: path.read_bytes() for path in Path("infra").rglob("*") if path.is_file()}
    assert "is up to date" in export(run, "eksctl", "infra")
    assert {path: path.read_bytes() for path in files} == files


def test_a_dropped_file_with_edits_stays(run):
    export(run, "eksctl", "eks-standard")
    edited = Path("infra/eks-standard.yaml")
    edited.write_text(edited.read_text() + "ours: true\n")
    rename(run)
    assert run("export", "eksctl", "infra", "-o", "infra/").code == 2
    assert "The new files lack any edits" in export(run, "eksctl", "infra", "--overwrite")
    export(run, "eksctl", "infra")
    assert edited.read_text().endswith("ours: true\n")
    cost = run("cost", "infra")
    assert "2 clusters" not in cost.out
    assert "Not read" in cost.err
    assert "eks-standard" in run("cost", "infra", "--cluster", "eks-standard").out


def test_the_root_module_of_an_earlier_target_stays_unread(run):
    export(run, "terraform", "eks-standard")
    assert "Moved" not in export(run, "eksctl", "infra")
    assert "2 clusters" not in run("cost", "infra").out
    assert "the last export replaced it" in run("check", "infra").err
