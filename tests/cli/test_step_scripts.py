"""Each command that writes a change lists its steps, and leaves their guards to a script."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest

from advisor.formats.exporting.script_setup import ENTER_OWN_FOLDER
from advisor.formats.steps.calls import Expansion, call_function, call_program
from advisor.formats.steps.scripts import render_single_script
from advisor.formats.steps.step import Procedure, Step
from advisor.formats.terraform.planner.plans import TERRAFORM
from advisor.model.documents.document import write_design
from advisor.store.files import get_data_folder
from tests.support.existing_clusters import EKSCTL
from tests.support.exported_folders import answer_preset
from tests.support.step_scripts import find_scripts, read_scripts, run_script

pytestmark = pytest.mark.slow

AL2 = EKSCTL.replace("Linux2023", "Linux2").replace("1.34", "1.32")
LIST = (
    "4. Create node group web-al2023\n     eksctl create nodegroup --include web-al2023 ...\n"
    "5. Drain and delete node group web\n     eksctl delete nodegroup --name web ...\n"
)


@pytest.fixture
def failing_tools(tmp_path):
    """The variables with which each tool prints its call and fails."""
    (folder := tmp_path / "tools").mkdir()
    for name in ("aws", "eksctl", "kubectl"):
        (folder / name).write_text(f'#!/bin/sh\necho "called {name} in $PWD"\nexit 1\n')
        (folder / name).chmod(0o700)
    return {"PATH": f"{folder}:/usr/bin:/bin"}


def export_to(run, folder, changes):
    Path("design.yaml").write_text(write_design(answer_preset("eks-standard", changes)))
    done = run("export", "eksctl", "design.yaml", "-o", f"{folder}/")
    assert done.code == 0, done.err
    return done.err


@pytest.mark.long
def test_fix_lists_the_steps_and_saves_their_script(run):
    Path("shop.yaml").write_text(AL2)
    done = run("fix", "shop.yaml", "--format", "json")
    assert LIST in done.err
    assert not re.search(r"\bawk\b", done.err)
    (script,) = find_scripts(done.err)
    assert (script.parent, script.name[:5]) == (get_data_folder() / "scripts", "shop-")
    assert any("awk" in command for command in json.loads(done.out)["commands"])
    assert "\n".join(LIST.splitlines()[::2]) in subprocess.check_output(
        [script, "--list"], text=True
    )
    assert find_scripts(run("fix", "shop.yaml").err) == [script]


@pytest.mark.long
def test_the_script_runs_in_the_folder_of_the_edit_once_that_is_made(
    run, monkeypatch, failing_tools
):
    Path("shop.yaml").write_text(AL2)
    (script,), folder = find_scripts(run("fix", "shop.yaml").err), Path.cwd()
    done = run_script(script, env=failing_tools)
    assert "shop.yaml is not as this change leaves it" in done.stdout
    assert "called" not in done.stdout
    run("fix", "shop.yaml", "--in-place")
    monkeypatch.chdir("/")
    assert f"called eksctl in {folder}\n" in run_script(script, "yes", env=failing_tools).stdout


@pytest.mark.long
def test_a_later_change_keeps_the_earlier_script(run):
    Path("shop.yaml").write_text(AL2)
    first = run("fix", "shop.yaml").err
    text = read_scripts(first)
    Path("shop.yaml").write_text(AL2.replace("name: web", "name: api"))
    assert "api-al2023" in read_scripts(run("fix", "shop.yaml").err)
    assert read_scripts(first) == text


def test_one_plain_command_is_printed(run):
    Path("shop.yaml").write_text(EKSCTL)
    done = run("fix", "shop.yaml", "--rule", "CP-011")
    assert "\n\n  eksctl utils update-cluster-vpc-config --cluster shop" in done.err
    assert not (get_data_folder() / "scripts").exists()


def test_without_a_writable_data_folder_the_commands_are_printed(run, monkeypatch):
    Path("shop.yaml").write_text(AL2)
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(Path("shop.yaml/data").absolute()))
    said = " ".join(run("fix", "shop.yaml").err.split())
    assert "No script was saved, so paste these blocks" in said
    assert "eksctl create nodegroup -f shop.yaml --include web-al2023 &&" in said


@pytest.mark.long
def test_a_second_export_names_the_script_of_its_folder(run):
    assert "apply.sh --create" in export_to(run, "out", {})
    script, changes = Path("out/apply/steps.sh"), {"nodes.pools[workers].root.size_gib": 120}
    said = export_to(run, "out", changes)
    assert "./out/apply.sh" in said
    change_section = Path("out/README.md").read_text().partition("## Change")[2]
    assert not re.search(r"\bawk\b", said + change_section)
    assert all(os.access(f"out/{name}.sh", os.X_OK) for name in ("apply", "change"))
    text = script.read_text()
    assert "eksctl delete nodegroup" in text
    assert str(Path.cwd()) not in text
    export_to(run, "out", changes)
    assert script.read_text() == text


@pytest.mark.long
def test_the_script_of_an_export_that_needs_a_new_cluster_only_fails(run, failing_tools):
    export_to(run, "out", {})
    text, changes = Path("out/change.sh").read_text(), {"network.service_cidr": "172.21.0.0/16"}
    assert not find_scripts(export_to(run, "out", changes))
    done = run_script(Path("out/change.sh"), env=failing_tools)
    assert (done.returncode, done.stdout) == (1, "")
    assert "needs a new cluster" in done.stderr
    Path("out/.k8s-advisor-new-cluster").unlink()
    export_to(run, "out", changes)
    assert Path("out/change.sh").read_text() == text


def test_an_upgrade_step_gets_a_script_that_finds_its_edit(run, failing_tools):
    Path("shop.yaml").write_text(EKSCTL)
    said = run("upgrade", "shop.yaml", "--step", "1", "--in-place").err
    assert "1. Preview the upgrade (asks you)\n" in said
    assert "2. Upgrade the control plane\n     eksctl upgrade cluster --approve" in said
    (script,) = find_scripts(said)
    assert "called eksctl" in run_script(script, env=failing_tools).stdout
    Path("shop.yaml").write_text(EKSCTL)
    assert "called eksctl" not in run_script(script, env=failing_tools).stdout


def test_a_folder_of_upgrade_steps_has_their_scripts(run, failing_tools):
    Path("shop.yaml").write_text(EKSCTL)
    run("upgrade", "shop.yaml", "--to", "1.35", "-o", "steps")
    assert "```sh\n./01-1.35.sh\n```" in Path("steps/README.md").read_text()
    done = run_script(Path("steps/01-1.35.sh"), env=failing_tools)
    assert f"called eksctl in {Path('steps').absolute()}\n" in done.stdout


@pytest.mark.long
def test_the_script_of_a_switch_to_auto_mode_repeats_the_losses_and_checks_first(
    run, failing_tools
):
    Path("shop.yaml").write_text(EKSCTL)
    run("import", "shop.yaml", "--name", "imported")
    run("ask", "imported", "--answer", "autoscaler=auto-mode", "--no-input")
    (script,) = find_scripts(run("export", "eksctl", "imported", "-o", "shop.yaml").err)
    done = run_script(script, env=failing_tools)
    assert "Check that" in " ".join(done.stdout.split())
    assert "Stopped at the start" in done.stderr
    assert "called" not in done.stdout
    before_deletion = done.stdout.partition("Drain and delete node group")[0]
    assert "Check that the volumes are migrated" in before_deletion
    assert "Wait for the NodePools" in before_deletion


@pytest.mark.parametrize(
    ("installed", "lock", "chosen", "used"),
    [
        (["terraform"], "", "", "terraform"),
        (["terraform", "tofu"], "", "", "tofu"),
        (["terraform", "tofu"], "registry.terraform.io", "", "terraform"),
        (["terraform", "tofu"], "registry.terraform.io", "tofu", "tofu"),
        (["terraform"], "registry.opentofu.org", "", None),
    ],
)
def test_a_terraform_folder_uses_the_program_that_manages_its_state(
    tmp_path, installed, lock, chosen, used
):
    for name in (*installed, "k8s-advisor"):
        (tmp_path / name).write_text(f'#!/bin/sh\necho "called {name} with $TF_VAR_a"\n')
        (tmp_path / name).chmod(0o700)
    (tmp_path / ".terraform.lock.hcl").write_text(lock)
    preparation = [ENTER_OWN_FOLDER, call_function(TERRAFORM, "choose_terraform_program")]
    plan = Step("Plan", [call_program(Expansion("TF_VAR_a=1"), "tofu", "plan")])
    script = tmp_path / "change.sh"
    script.write_text(render_single_script(Procedure([plan]), preparation))
    script.chmod(0o700)
    done = run_script(script, env={"PATH": f"{tmp_path}:/usr/bin:/bin", "TF_PROGRAM": chosen})
    assert f"called {used} with 1" in done.stdout if used else "tofu is not" in done.stderr
