"""What CONTRIBUTING.md says of adding things: how many files each takes, tried on a copy."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from advisor.errors import AdvisorError
from advisor.formats.writing import targets, versions
from advisor.model.documents.document import read_design

ROOT = Path(__file__).parents[2]

RULE = """\
id: OBS-900
title: Nobody is called at night
severity: warning
area: obs
applies_to: [any]
since: 0.1.0
when: design.platform.pager == false
message: Nobody is called when {design.name} breaks
why: An alert that wakes nobody is read in the morning.
remedy:
  any: Name somebody who is called.
decision: platform.pager
fix: {platform.pager: true}
sources:
  - {ref: Site reliability engineering book, seen: 2026-12-01}
examples:
  fires:
    - {preset: ha-kops}
  quiet:
    - {preset: ha-kops, set: {platform.pager: true}}
"""

DECISION = """\
DECISIONS: Final = (
    Decision(
        id="pager",
        path="platform.pager",
        step=_STEP,
        title="Is anybody called at night?",
        why="An alert that wakes nobody is read in the morning.",
        input=Input.SWITCH,
        source="2018 talk",
        options=(Option(False, "No"), Option(True, "Yes")),
    ),
"""

EXPORTER = '''\
"""A page for the wall."""

from advisor.formats.coverage import assess, expressed
from advisor.formats.writing import Export


def coverage(design, catalog):
    return assess(design, {"name": expressed("the first line")})


def export(design, catalog):
    text = f"{design.name} in {design.placement.region}\\n"
    return Export("wall", text, coverage(design, catalog))
'''

FRONT_ENDS = """\
import asyncio, json, pathlib
from textual.app import App
from advisor import api
from advisor.mcp.server import create_server
from advisor.mcp.tools import AdvisorTools
from advisor.tui.widgets.requirements_form import RequirementsForm

class Form(App):
    def compose(self):
        yield RequirementsForm()

    async def on_mount(self):
        form = self.query_one(RequirementsForm)
        form.connect({"Ohio": "us-east-2"}, "us-east-2", None)
        await form.toggle_settings()

    def on_requirements_form_changed(self, event):
        self.answers = event.answers

async def main():
    server = create_server(AdvisorTools(pathlib.Path(), api.Context.create()))
    asked = {"pods": 5, "environment": "development", "audited": True, "take": "recommended"}
    proposals = (await server.call_tool("propose", asked)).structured_content["proposals"]
    async with Form().run_test() as pilot:
        await pilot.pause()
        before = pilot.app.answers.needs["audited"]
        pilot.app.query_one("#field-audited").action_choose(1)
        await pilot.pause()
        form = [before, pilot.app.answers.needs["audited"]]
    print(json.dumps({"mcp": next(p["design"] for p in proposals if "design" in p), "form": form}))

asyncio.run(main())
"""


@pytest.fixture
def tree(tmp_path: Path) -> Path:
    """A copy of what the program is made of, with the bytecode, which an edit makes stale."""
    for folder in ("advisor", "data", "rules"):
        shutil.copytree(ROOT / folder, tmp_path / folder)
    return tmp_path


def _run(tree: Path, *arguments: str, answers: str = "", program: str = "advisor") -> str:
    environment = os.environ | {"PYTHONPATH": str(tree), "K8S_ADVISOR_HOME": str(tree / "home")}
    done = subprocess.run(
        [sys.executable, "-m", program, *arguments],
        cwd=tree,
        env=environment,
        input=answers,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode in (0, 1), done.stderr
    return done.stdout


def _insert(file: Path, text: str, instead: str) -> None:
    old = file.read_text(encoding="utf-8")
    assert old.count(instead) == 1
    file.write_text(old.replace(instead, text), encoding="utf-8")


@pytest.mark.long
def test_a_decision_and_its_rule_take_three_files(tree: Path) -> None:
    field = "    backup_tool: bool = False\n"
    _insert(tree / "advisor/model/design.py", f"{field}    pager: bool = False\n", field)
    _insert(tree / "advisor/decisions/questions/platform.py", DECISION, "DECISIONS: Final = (\n")
    (tree / "rules/obs/OBS-900-no-pager.yaml").write_text(RULE, encoding="utf-8")

    assert "Nobody is called when ha-kops breaks" in _run(tree, "check", "-v", "ha-kops")
    piped = _run(tree, "ask", "--all", answers="\n" * 300)
    assert "Is anybody called at night?" not in piped, "it would shift the answers of scripts"
    _run(tree, "ask", "ha-kops", "--answer", "pager=true", "--no-input", "--name", "asked")
    assert "Nobody is called" not in _run(tree, "check", "-v", "asked")
    (tree / "mine.yaml").write_text("name: mine\nplatform: {pager: true}\n", encoding="utf-8")
    assert "Nobody is called" not in _run(tree, "check", "-v", "mine.yaml")
    assert "kind: Cluster" in _run(tree, "export", "kops", "ha-kops")


@pytest.mark.long
def test_the_need_of_the_recipe_takes_two_files_and_reaches_every_front_end(tree: Path) -> None:
    guide = (ROOT / "CONTRIBUTING.md").read_text(encoding="utf-8")
    (recipe,) = re.findall(r"```python\n(Need\(.*?)\n```", guide, re.DOTALL)
    field, needs = "    allow_graviton: bool = False\n", "NEEDS: Final[tuple[Need, ...]] = (\n"
    _insert(tree / "advisor/model/design.py", f"    audited: bool = False\n{field}", field)
    _insert(tree / "advisor/decisions/needs/declarations.py", f"{needs}{recipe},\n", needs)

    small = ("propose", "--pods", "5", "--environment", "development")
    assert "--audited" in _run(tree, "propose", "--help")
    assert "- Required: audit logs" in " ".join(_run(tree, *small, "--audited").split())
    plain = json.loads(_run(tree, *small, "--format", "json", "--name", "plain"))
    audited = json.loads(_run(tree, *small, "--format", "json", "--audited"))
    assert (plain["wishes"]["audited"], audited["wishes"]["audited"]) == (False, True)
    assert not any(_keeps_audit_logs(each["design"]) for each in plain["proposals"])
    assert {_keeps_audit_logs(each["design"]) for each in audited["proposals"]} == {True}

    (tree / "front_ends.py").write_text(FRONT_ENDS, encoding="utf-8")
    found = json.loads(_run(tree, program="front_ends"))
    assert _keeps_audit_logs(found["mcp"])
    assert found["form"] == [False, True]

    answer = ("--answer", "audited=true", "--no-input", "--name", "asked")
    _run(tree, "ask", "plain-recommended", *answer)
    assert _keeps_audit_logs(next(tree.glob("home/**/asked.yaml")).read_text(encoding="utf-8"))
    (tree / "mine.yaml").write_text("name: mine\ngoals: {audited: true}\n", encoding="utf-8")
    assert "GOAL-009" in _run(tree, "check", "mine.yaml")


@pytest.mark.long
def test_no_stage_or_budget_undoes_what_a_need_implies(tree: Path) -> None:
    implied = '{"network.nat.mode": "per-zone", "network.cni": "cilium"}'
    declared = '        path="goals.allow_graviton",\n'
    _insert(
        tree / "advisor/decisions/needs/declarations.py",
        f"{declared}implies={{True: {implied}}},\n",
        declared,
    )
    options = ("--pods", "20", "--environment", "development", "--graviton", "--format", "json")
    (cheapest, *_) = json.loads(_run(tree, "propose", *options))["proposals"]
    budget = str(int(float(cheapest["monthly_usd"])) - 20)
    cut = json.loads(_run(tree, "propose", *options, "--budget", budget))
    for proposal in (cheapest, (cut["proposals"] or cut["compromises"])[0]):
        network = read_design(proposal["design"], "proposal").network
        assert (network.nat.mode, network.cni) == ("per-zone", "cilium")


def _keeps_audit_logs(design: str) -> bool:
    return "flow_logs: true" in design and "log_retention_days: 365" in design


@pytest.mark.long
def test_a_small_exporter_is_one_file_of_a_package(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "wall.py").write_text(EXPORTER, encoding="utf-8")
    site = tmp_path / "wall-1.0.dist-info"
    site.mkdir()
    (site / "METADATA").write_text("Metadata-Version: 2.1\nName: wall\nVersion: 1.0\n")
    (site / "entry_points.txt").write_text(
        "[k8s_advisor.formats]\nwall = wall\nbroken = not_there\nempty = json\n"
    )

    assert _run(tmp_path, "export", "wall", "ha-kops") == "ha-kops in eu-central-1\n"
    _run(tmp_path, "export", "wall", "ha-kops", "-o", "out/")
    assert (tmp_path / "out/wall.txt").read_text() == "ha-kops in eu-central-1\n"
    assert "| `name` | Exported | `the first line` |" in (tmp_path / "out/COVERAGE.md").read_text()
    monkeypatch.syspath_prepend(tmp_path)
    assert targets()[-3:] == ("broken", "empty", "wall")
    with pytest.raises(AdvisorError, match="Cannot load the target 'broken'"):
        versions("broken")
    with pytest.raises(AdvisorError, match="has no attribute 'export'"):
        versions("empty")
