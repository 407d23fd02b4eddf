"""`export -o DIR` and `upgrade -o DIR` keep what the user wrote or edited."""

from pathlib import Path

import pytest

from advisor.formats.terraform.backend import extract_backend
from advisor.store.output_folder import COPIES_FOLDER, RECORD
from tests.support.interruptions import run_killed

BACKEND = 'terraform {\n  backend "s3" {\n    bucket = "shop-state"\n  }\n}\n'
CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: orders, region: eu-west-1, version: "1.34"}
managedNodeGroups: [{name: general, instanceType: m7i.xlarge, desiredCapacity: 3}]
"""


@pytest.fixture
def infra(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("infra").mkdir()
    return Path("infra")


def read_files(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def append(path, text):
    path.write_text(path.read_text() + text)


@pytest.mark.parametrize("command", [("export", "terraform"), ("--export", "terraform")])
def test_files_of_the_user_are_replaced_only_on_request(run, infra, command):
    for name in ("README.md", "outputs.tf", "main.tf"):
        (infra / name).write_text("# Our notes on k8s-advisor\n")
    before = read_files(infra)
    refused = run(*command, "eks-standard", "-o", "infra")
    assert refused.code == 2
    assert all(word in refused.err for word in ("README.md", "outputs.tf", "--overwrite"))
    assert read_files(infra) == before

    done = run(*command, "eks-standard", "-o", "infra", "--overwrite")
    assert done.code == 0
    assert f"infra/{COPIES_FOLDER}/1" in done.err
    assert "main.tf" in done.err, "Terraform reads it together with the export"
    assert (infra / COPIES_FOLDER / "1/outputs.tf.bak").read_bytes() == before[infra / "main.tf"]


def test_edit_stops_the_export_of_a_changed_design(run, infra):
    run("export", "terraform", "eks-standard", "-o", "infra")
    assert run("export", "terraform", "spot-saver", "-o", "infra").code == 0
    append(infra / "addons/install.sh", "# mine\n")
    before = read_files(infra)
    refused = run("export", "terraform", "eks-standard", "-o", "infra")
    assert (refused.code, read_files(infra)) == (2, before)
    assert "addons/install.sh" in refused.err


@pytest.mark.parametrize("verb", ["generated", "written"])
def test_export_of_an_earlier_release_keeps_its_backend_and_copies(run, infra, verb):
    title = f"# Cluster shop for Terraform and OpenTofu, {verb} by k8s-advisor 0.1.0.\n"
    (infra / "README.md").write_text(title)
    (infra / "terraform.tf").write_text(f'terraform {{\n  required_version = "1"\n}}\n{BACKEND}')
    done = run("export", "terraform", "eks-standard", "-o", "infra")
    assert done.code == 0
    assert "Moved your Terraform backend to backend.tf" in done.err
    assert (infra / "backend.tf").read_text() == BACKEND
    assert BACKEND in (infra / COPIES_FOLDER / "1/terraform.tf.bak").read_text()

    again = run("export", "terraform", "eks-standard", "-o", "infra")
    assert (again.code, COPIES_FOLDER in again.err) == (0, False)
    assert (infra / "backend.tf").read_text() == BACKEND


def test_overwrite_moves_a_backend_out_of_a_generated_file(run, infra):
    run("export", "terraform", "eks-standard", "-o", "infra")
    append(infra / "terraform.tf", BACKEND)
    assert run("export", "terraform", "eks-standard", "-o", "infra", "--overwrite").code == 0
    enabled = [path.name for path in infra.glob("*.tf") if extract_backend(path.read_bytes())]
    assert enabled == ["backend.tf"]


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        (BACKEND, BACKEND),
        ("\ufeff" + BACKEND.replace("\n", "\r\n"), BACKEND),
        ("".join(f"# {line}\n" for line in BACKEND.splitlines()), None),
        ('terraform {\n  required_version = "1"\n  cloud {}\n}', "terraform {\n  cloud {}\n}\n"),
        ('resource "a" "b" {\n  backend {}\n}\n', None),
        ("", None),
    ],
)
def test_extract_backend(source, expected):
    assert extract_backend(source.encode()) == (expected and expected.encode())


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_any_later_command_restores_a_killed_export(run, infra):
    run("export", "eksctl", "eks-standard", "-o", "infra")
    before = read_files(infra)
    assert run_killed(
        lambda: run("export", "terraform", "spot-saver", "-o", "infra"),
        (infra / "cluster.tf").exists,
    )
    assert "Restored" in run("cost", "dev").err
    assert read_files(infra) == before


def test_upgrade_keeps_the_readme_of_a_repository(run, infra):
    Path("cluster.yaml").write_text(CLUSTER)
    Path("README.md").write_text("# Orders\n")
    refused = run("upgrade", "cluster.yaml", "--to", "1.35", "-o", ".")
    assert (refused.code, Path("README.md").read_text()) == (2, "# Orders\n")
    assert not Path("01-1.35.yaml").exists()
    assert run("upgrade", "cluster.yaml", "--to", "1.35", "-o", ".", "--overwrite").code == 0
    assert Path(COPIES_FOLDER, "1/README.md.bak").read_text() == "# Orders\n"


def test_upgrade_folder_of_an_earlier_release_can_be_written_again(run, infra):
    Path("cluster.yaml").write_text(CLUSTER)
    run("upgrade", "cluster.yaml", "--to", "1.35", "-o", "infra")
    (infra / RECORD).unlink()
    done = run("upgrade", "cluster.yaml", "--to", "1.36", "-o", "infra")
    assert done.code == 0
    assert (infra / COPIES_FOLDER / "1/README.md.bak").is_file()
