"""Commands analyze what was named, say what they ignored, and stay within their boundary."""

from __future__ import annotations

import json
import shlex
from pathlib import Path

import pytest

from advisor.api import Context
from advisor.errors import AdvisorError
from advisor.inputs import InputOptions
from advisor.mcp.tools import AdvisorTools
from advisor.model.documents.document import read_design
from advisor.tui.application.startup import prepare_wizard
from tests.support.root_module import MAIN, NODE_GROUP, plan_json, write_module

INFRA = Path("infra")


def version_and_nodes(run, *arguments):
    done = run("import", *arguments, "-o", "-")
    assert done.code == 0, done.err
    design = read_design(done.out.encode(), "output")
    return design.kubernetes.version, sum(pool.desired for pool in design.nodes.pools)


def as_json(run, *arguments):
    return json.loads(run(*arguments, "--format", "json").out)


def unwrapped(text):
    return " ".join(text.split())


@pytest.mark.slow
def test_a_folder_wins_over_a_preset(run):
    write_module(Path("dev"))
    done = run("check", "-v", "dev")
    assert "billing" in done.out
    assert 'Using ./dev, not the preset "dev"' in done.err


@pytest.mark.slow
def test_reading_a_name_shared_with_a_saved_design_says_which_is_used(run):
    write_module(INFRA)
    run("import", "infra", "--name", "infra")
    write_module(INFRA, {"terraform.tfvars": 'release = "1.35"\n'})
    done = run("cost", "infra")
    assert "Kubernetes 1.33" in done.out
    assert "using the saved design" in unwrapped(done.err)
    assert version_and_nodes(run, "infra") == ("1.35", 3)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "command", ["upgrade --step 1 --in-place", "advise --in-place", "fix", "ask"]
)
def test_writing_to_a_name_shared_with_a_saved_design_is_rejected(run, home, command):
    write_module(INFRA)
    run("import", "infra", "--name", "infra")
    saved = home / "designs" / "infra.yaml"
    before = saved.read_text()
    name, *options = command.split()
    done = run(name, "infra", *options)
    assert done.code == 2
    assert {"./infra", str(saved)} <= set(shlex.split(done.err))
    assert (saved.read_text(), (INFRA / "main.tf").read_text()) == (before, MAIN)


@pytest.mark.long
def test_both_spellings_change_only_their_own_input(run, home):
    write_module(INFRA)
    run("import", "infra", "--name", "infra")
    saved = home / "designs" / "infra.yaml"
    before = saved.read_text()
    run("upgrade", "./infra", "--step", "1", "--in-place")
    assert saved.read_text() == before
    upgraded = (INFRA / "main.tf").read_text()
    assert '"1.34"' in upgraded
    run("upgrade", str(saved), "--step", "1", "--in-place")
    assert saved.read_text() != before
    assert (INFRA / "main.tf").read_text() == upgraded


@pytest.mark.slow
def test_a_stale_plan_does_not_override_the_configuration(run):
    values = 'release = "1.36"\nsize = 40\n'
    write_module(INFRA, {"terraform.tfvars": values, "plan.json": plan_json("1.35", 12)})
    assert version_and_nodes(run, "infra/") == ("1.36", 40)
    for _ in ("computed", "cached"):
        done = run("cost", "infra/")
        assert "Kubernetes 1.36" in done.out
        assert "Ignoring infra/plan.json" in done.err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text"),
    [("prod.json", '{"size": 12}'), ("prod.hcl", "size = 12\n"), ("prod", "size = 12\n")],
)
def test_a_var_file_can_have_any_name(run, name, text):
    write_module(INFRA, {name: text})
    arguments = ("infra/", "--var-file", f"infra/{name}")
    assert version_and_nodes(run, "infra/") == ("1.33", 3)
    assert version_and_nodes(run, *arguments) == ("1.33", 12)
    for command in ("check", "cost"):
        assert as_json(run, command, *arguments)["files"] == [
            {"path": "infra/main.tf", "role": "configuration"},
            {"path": f"infra/{name}", "role": "variables"},
        ]
    done = run("cost", *arguments)
    assert f"infra/{name} (variables)" in unwrapped(done.out + done.err)


def test_invalid_json_variables_are_an_error_with_the_line(run):
    write_module(INFRA, {"terraform.tfvars.json": '{\n  "size": twelve\n}'})
    done = run("check", "infra/")
    assert done.code == 2
    assert "infra/terraform.tfvars.json, line 2" in done.err


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "cost infra/",
        "check infra/",
        "check infra/ --format sarif",
        "availability infra/",
        "compare infra/ dev",
        "whatif infra/ --fail zone:a",
        "report infra/",
        "explain NODE-013 infra/",
        "export eksctl infra/",
        "import infra/",
        "advise infra/",
        "upgrade infra/",
        "upgrade --calendar infra/",
    ],
)
def test_a_syntax_error_in_variables_is_a_warning_in_every_command(run, command):
    write_module(INFRA, {"terraform.tfvars": 'release = "1.35"\nsize = = 12\n'})
    assert run(*command.split()).err.count("infra/terraform.tfvars, line 2: invalid HCL") == 1


def test_the_calendar_reads_a_root_module_as_a_whole(run):
    write_module(INFRA, {"terraform.tfvars": 'release = "1.35"\n'})
    done = run("upgrade", "--calendar", "infra/")
    assert done.code == 0
    assert "Error" not in done.err
    assert "1.35" in done.out
    assert "1.33" not in done.out


@pytest.mark.slow
def test_saved_json_output_is_not_taken_for_a_state(run):
    write_module(INFRA)
    before = run("check", "infra/", "--format", "json")
    (INFRA / "findings.json").write_text(before.out)
    assert before.code != 2
    assert run("check", "infra/", "--format", "json") == before


def test_a_plan_with_sorted_keys_is_recognized(run):
    Path("sorted.json").write_text(plan_json("1.35", checks=[{"status": "pass"}] * 1000))
    assert "Kubernetes 1.35" in run("cost", "sorted.json").out


def test_hidden_files_are_skipped(run):
    write_module(INFRA, {".old.tf": NODE_GROUP.replace('"api"', '"old"')})
    (INFRA / ".#main.tf").symlink_to("user@host.1234")
    assert version_and_nodes(run, "infra/") == ("1.33", 3)


@pytest.mark.slow
def test_environment_variables_are_used_and_invalidate_the_cache(run, monkeypatch):
    write_module(INFRA)
    monkeypatch.setenv("TF_VAR_size", "12")
    assert version_and_nodes(run, "infra/") == ("1.33", 12)
    for release in ("1.34", "1.35"):
        monkeypatch.setenv("TF_VAR_release", release)
        assert f"Kubernetes {release}" in run("cost", "infra/").out


def test_environment_variables_have_their_declared_type(run, monkeypatch):
    main = MAIN.replace("= var.size", "= !var.small ? var.size * 2 : 2")
    write_module(INFRA, {"main.tf": main + 'variable "small" { type = bool }\n'})
    monkeypatch.setenv("TF_VAR_size", "4")
    monkeypatch.setenv("TF_VAR_small", "false")
    assert version_and_nodes(run, "infra/") == ("1.33", 8)


@pytest.mark.slow
def test_a_root_module_can_be_exported_as_terraform(run):
    write_module(INFRA)
    done = run("export", "terraform", "infra/")
    assert 'resource "aws_eks_cluster"' in done.out, done.err


@pytest.mark.parametrize("tool", ["check", "cost", "upgrade"])
def test_mcp_rejects_a_module_outside_its_root(home, tmp_path, tool):
    write_module(tmp_path / "private")
    write_module(tmp_path / "root/app", {"main.tf": 'module "m" { source = "../../private" }\n'})
    tools = AdvisorTools(tmp_path / "root", Context.create(home=home))
    with pytest.raises(AdvisorError, match="outside the folder set with --root"):
        getattr(tools, tool)("app")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("target", "readable"), [("name.txt", True), ("../../name.txt", False)])
def test_mcp_includes_text_only_from_inside_its_root(home, tmp_path, target, readable):
    main = MAIN.replace('"billing"', f'file("${{path.module}}/{target}")')
    write_module(tmp_path / "root/app", {"main.tf": main, target: "file-content"})
    answer = AdvisorTools(tmp_path / "root", Context.create(home=home)).check("app")
    assert ("file-content" in answer.model_dump_json()) == readable
    assert ("outside the project" in answer.model_dump_json()) != readable


@pytest.mark.slow
def test_mcp_prefers_a_folder_to_a_preset_and_ignores_the_environment(home, tmp_path, monkeypatch):
    write_module(tmp_path / "dev")
    monkeypatch.setenv("TF_VAR_size", "12")
    answer = AdvisorTools(tmp_path, Context.create(home=home)).check("dev")
    assert answer.design == "billing"
    assert "TF_VAR_size" not in answer.model_dump_json()


def test_the_browser_opens_no_folder_of_the_server(home, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("TEXTUAL_DRIVER", "textual.drivers.web_driver:WebDriver")
    for folder in (".", "infra", "dev"):
        write_module(Path(folder))
    load = prepare_wizard(Context.create(home=home), None, InputOptions()).load
    assert load("dev").design.name == "dev"
    for reference in ("infra", "infra/", ".", "main.tf", "-"):
        with pytest.raises(
            AdvisorError, match=r"from a browser|Cannot find a saved design or preset"
        ):
            load(reference)
