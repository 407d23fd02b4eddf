"""Exports on disk: one file or a folder with its README, for one release of a tool or another."""

from __future__ import annotations

import os
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.cli.creating import open as open_command
from advisor.errors import ExitCode
from advisor.formats import kops
from advisor.formats import writing as exporters
from advisor.formats.coverage import State
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.documents.document import read_design
from advisor.tui import WizardResult
from tests.cli.conftest import Run
from tests.support.design_corpus import EKS
from tests.support.pasting import read_blocks


@pytest.mark.slow
def test_a_folder_gets_every_file_and_the_commands_in_order(run: Run, tmp_path: Path) -> None:
    done = run("export", "eksctl", "spot-saver", "-o", str(tmp_path / "out"))
    assert done.code == ExitCode.OK
    assert done.out == ""
    export = exporters.export("eksctl", presets.load("spot-saver"), bundled())
    files = (*export.files, *export.deployment_files)
    names = {export.file, *(file.name for file in files), "README.md", "COVERAGE.md"}
    names |= {".k8s-advisor-files", "change.sh", "cluster.design.yaml"}
    names |= {".gitattributes", ".gitignore", "apply.sh", "apply/steps.sh", "apply/library.sh"}
    written = [path for path in (tmp_path / "out").rglob("*") if path.is_file()]
    assert {path.relative_to(tmp_path / "out").as_posix() for path in written} == names
    assert os.access(tmp_path / "out" / "addons" / "install.sh", os.X_OK)
    assert (
        (tmp_path / "out" / export.file)
        .read_text()
        .endswith(export.text.removeprefix(export.header_comment))
    )
    readme = (tmp_path / "out" / "README.md").read_text()
    assert read_blocks(readme)[0] == "./apply.sh --create"
    assert done.err.endswith(f"k8s-advisor {tmp_path}/out/\n")
    headings = [line for line in readme.splitlines() if line.startswith("## ")]
    assert (headings[0], headings[-1]) == ("## Fill in before you start", "## Tear down")
    for file in export.files:
        assert file.name in readme


@pytest.mark.slow
@pytest.mark.parametrize("target", exporters.targets())
def test_the_coverage_report_lists_every_field_the_target_says_or_cannot_say(
    run: Run, tmp_path: Path, target: str
) -> None:
    preset = "eks-standard" if target in EKS else "ha-kops"
    done = run("export", target, preset, "-o", f"{tmp_path}/", "--force")
    assert done.code == ExitCode.OK, done.err
    readme = (tmp_path / "COVERAGE.md").read_text()
    design = read_design((tmp_path / DESIGN_FILE).read_bytes(), DESIGN_FILE)
    listed = {line.split("|")[1].strip(" `") for line in readme.splitlines() if line[:3] == "| `"}
    coverage = exporters.coverage_of(target, design, bundled())
    assert listed == {each.path for each in coverage if each.state is not State.INFORMS_ONLY}


@pytest.mark.slow
def test_names_of_a_design_are_no_markup_in_the_readme(run: Run, tmp_path: Path) -> None:
    design = tmp_path / "odd.yaml"
    text = run("designs", "show", "ha-kops").out
    title = "title: '<b>|x|</b> `rm -rf` [a](b)\\n# boo'\n"
    lines = [title if line.startswith("title:") else line for line in text.splitlines(True)]
    design.write_text("".join(lines), encoding="utf-8")
    assert run("export", "kops", str(design), "-o", str(tmp_path / "out")).code == ExitCode.OK
    readme = (tmp_path / "out" / "README.md").read_text()
    assert "<b>" not in readme
    assert r"&lt;b>\|x\|&lt;/b> \`rm -rf\` \[a\](b)" in readme


def test_one_file_says_that_there_are_more(run: Run, tmp_path: Path) -> None:
    done = run("export", "eksctl", "spot-saver", "-o", str(tmp_path / "cluster.yaml"))
    assert done.code == ExitCode.OK
    assert [path.name for path in tmp_path.iterdir()] == ["cluster.yaml"]
    assert "spot-saver-karpenter.yaml" in done.err
    assert "-o DIR" in done.err


def test_kops_on_stdout_is_one_manifest_and_stderr_names_the_rest(run: Run) -> None:
    done = run("--export", "kops", "ha-kops")
    kinds = [each["kind"] for each in yaml.safe_load_all(done.out)]
    assert (kinds[0], set(kinds[1:])) == ("Cluster", {"InstanceGroup"})
    for name in ("addons/install.sh", "prepare.sh", "-o DIR", "State store bucket"):
        assert name in done.err
    assert "Application domain" not in done.err  # only the add-ons use it


@pytest.mark.long
@pytest.mark.parametrize(
    ("preset", "target"),
    [
        ("ha-kops", "kops"),
        ("ha-kops", "kubeadm"),
        ("dev", "cloudformation"),
        ("spot-saver", "capa"),
        ("spot-saver", "eksctl"),
        ("eks-standard", "terraform"),
    ],
)
def test_an_exported_folder_can_be_checked_and_imported(
    run: Run, tmp_path: Path, preset: str, target: str
) -> None:
    folder = str(tmp_path / "out")
    assert run("export", target, preset, "-o", folder, "--force").code == ExitCode.OK
    checked = run("check", folder)
    assert checked.code in (ExitCode.OK, ExitCode.FINDINGS), checked.err
    # The add-on files are read as Kubernetes objects, and none has a finding.
    assert "addons/" not in checked.out + checked.err.partition("Kubernetes objects used")[0]
    imported = run("import", folder, "--name", "mine")
    assert imported.code in (ExitCode.OK, ExitCode.FINDINGS), imported.err


def test_a_folder_that_cannot_be_made_is_said(run: Run, tmp_path: Path) -> None:
    (tmp_path / "file.txt").write_text("here")
    done = run("export", "kops", "ha-kops", "-o", str(tmp_path / "file.txt" / "out"))
    assert done.code == ExitCode.USAGE
    assert "out" in done.err
    assert "not a folder" in done.err


@pytest.mark.slow
def test_another_release_refuses_what_it_dropped(run: Run) -> None:
    tree = yaml.safe_load(run("designs", "show", "ha-kops").out)
    classic = {"api_load_balancer": "clb", "dns": "public", "dns_zone": "example.com"}
    tree["control_plane"] |= classic
    tree["kubernetes"]["version"] = tree["provisioner"]["version"] = "1.36"
    Path("classic.yaml").write_text(yaml.safe_dump(tree), encoding="utf-8")
    assert run("export", "kops", "./classic.yaml").code == ExitCode.OK
    done = run("export", "kops", "./classic.yaml", "--tool-version", "1.37")
    assert done.code == ExitCode.FINDINGS
    assert "CP-007" in done.err
    assert done.out == ""


@pytest.mark.slow
def test_the_release_stands_in_the_export(run: Run) -> None:
    before = run("--export", "kops", "--tool-version", "1.37", "ha-kops")
    after = run("--export", "kops", "ha-kops", "--tool-version", "1.37")
    assert before.code == after.code == ExitCode.OK
    assert before.out == after.out
    assert "for kops 1.37" in before.out.splitlines()[0]
    assert run("export", "kops", "ha-kops", "--tool-version", "1.37.2").out == before.out


def test_a_release_that_nothing_is_written_for(run: Run) -> None:
    done = run("export", "kops", "ha-kops", "--tool-version", "1.20")
    assert done.code == ExitCode.USAGE
    assert "1.20" in done.err
    assert ", ".join(kops.VERSIONS) in done.err


@pytest.mark.slow
def test_a_design_for_a_newer_release_is_not_written_for_an_older_one(run: Run) -> None:
    tree = yaml.safe_load(run("designs", "show", "ha-kops").out)
    tree["provisioner"]["version"] = "1.99"
    Path("new.yaml").write_text(yaml.safe_dump(tree), encoding="utf-8")
    done = run("export", "kops", "./new.yaml")
    assert (done.code, done.out) == (ExitCode.USAGE, "")
    assert "the newest supported version is 1.37" in done.err
    assert run("export", "kops", "./new.yaml", "--tool-version", "1.37").code == ExitCode.OK


def test_a_design_for_another_tool_is_evaluated_as_the_target_would(run: Run) -> None:
    tree = yaml.safe_load(run("designs", "show", "ha-kops").out)
    tree["provisioner"]["tool"] = "capa"
    tree["etcd"] |= {"topology": "dedicated", "members": 5}
    Path("etcd.yaml").write_text(yaml.safe_dump(tree), encoding="utf-8")
    done = run("export", "kops", "./etcd.yaml")
    assert done.code == ExitCode.FINDINGS
    assert "CP-003" in done.err


@pytest.mark.parametrize(
    ("arguments", "option"),
    [
        (["--tool-version", "1.37", "ha-kops"], "--tool-version"),
        (["--tool-version", "1.37", "check", "ha-kops"], "--tool-version"),
        (["open", "ha-kops", "--tool-version", "1.37"], "--tool-version"),
        (["open", "ha-kops", "--force"], "--force"),
        (["-o", "cluster.yaml", "ha-kops"], "--output"),
    ],
)
def test_how_to_export_without_an_export_is_a_mistake(
    run: Run, arguments: list[str], option: str
) -> None:
    done = run(*arguments)
    assert done.code == ExitCode.USAGE
    assert f"{option} requires --export TARGET." in done.err


def test_the_export_is_for_the_tool_that_the_wizard_ended_with(run, monkeypatch):
    result = WizardResult(design=presets.load("eks-standard"), target="cloudformation")
    terminal = SimpleNamespace(isatty=lambda: True)
    monkeypatch.setattr(open_command, "_run_wizard", lambda *_, **__: result)
    monkeypatch.setattr(open_command, "sys", SimpleNamespace(stdin=terminal))
    done = run("--export", "kops", "--tool-version", "1.36")
    assert "AWS::EKS::Cluster" in done.out
    assert "Exporting for cloudformation, which you chose instead of kops." in done.err
