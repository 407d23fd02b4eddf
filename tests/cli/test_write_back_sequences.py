"""Two people share a design and its files through two clones, with two data folders.

The oracle is a three-way merge of plain numbers. It reads the files with patterns and the design
with a YAML parser, and predicts the files byte for byte.
"""

from __future__ import annotations

import json
import random
import re
import shutil
from copy import deepcopy
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from ruamel.yaml import YAML

from tests.contract.test_write_back import DAY, open_in_wizard
from tests.support.shared_cluster import SYNTAXES

pytestmark = pytest.mark.long

VALUES = {"max": (6, 9, 12, 15), "root.size_gib": (50, 60, 70)}
DEFAULT_MAX = 6
"""A design file omits it."""
KEYS = [("web", "max"), ("batch", "max"), ("web", "root.size_gib")]
WITHOUT_PLACE = "etcd.backup.restore_drill_days"


def spell(key):
    return "nodes.pools[{}].{}".format(*key)


@dataclass
class Clone:
    """What the oracle knows of one clone."""

    top: Path
    folder: str = "infra"
    base: dict = field(default_factory=dict)
    wanted: dict = field(default_factory=dict)
    written: set = field(default_factory=set)
    comments: list = field(default_factory=list)
    has_answers: bool = False
    earlier_text: str = ""


class Team:
    def __init__(self, tool, seed, run, monkeypatch):
        self.tool, self.syntax, self.random = tool, SYNTAXES[tool], random.Random(f"{tool} {seed}")
        self.run, self.monkeypatch = run, monkeypatch
        self.root, self.steps = Path(f"seed-{seed}").absolute(), 0
        self.clone, self.other = Clone(self.root / "a"), Clone(self.root / "b")
        self.file.parent.mkdir(parents=True)
        (self.clone.top / ".git").mkdir()
        self.file.write_text(self.syntax.render("web", "batch"))
        self.take(Team.import_files)
        self.take(Team.hand_over)

    def take(self, step):
        self.steps += 1
        home = self.root / self.random.choice(("home-a", "home-b"))
        self.monkeypatch.setenv("K8S_ADVISOR_HOME", str(home))
        with (self.root / "steps.log").open("a") as log:
            print(step.__name__, self.clone.top.name, home.name, file=log)
        step(self)

    @property
    def file(self):
        return self.clone.top / self.clone.folder / self.syntax.file

    @property
    def source(self):
        return str(self.file.parent if self.tool == "terraform" else self.file)

    @property
    def design(self):
        return self.clone.top / "shop.design.yaml"

    def read_files(self):
        return {key: self.syntax.get(self.file.read_text(), *key) for key in KEYS}

    def choose_change(self):
        key = self.random.choice(KEYS)
        return key, self.random.choice(VALUES[key[1]])

    def export(self, path, *options):
        arguments = self.tool, str(self.design), "-o", str(path), "--at", DAY, "--force"
        return self.run("export", *arguments, *options)

    def import_files(self):
        assert self.run("import", self.source, "-o", str(self.design), "--overwrite").code == 0
        self.clone = Clone(self.clone.top, self.clone.folder, self.read_files(), self.read_files())

    def switch_clone(self):
        self.clone, self.other = self.other, self.clone

    def hand_over(self):
        top = self.other.top
        shutil.rmtree(top, ignore_errors=True)
        shutil.copytree(self.clone.top, top)
        self.other = deepcopy(self.clone)
        self.other.top = top
        self.switch_clone()

    def move_clone(self):
        self.clone.top = self.clone.top.rename(self.root / f"clone-{self.steps}")

    def move_files(self):
        self.clone.folder = self.file.parent.rename(self.clone.top / f"infra-{self.steps}").name

    def edit_design(self):
        (key, value), yaml = self.choose_change(), YAML()
        yaml.preserve_quotes = True
        tree = yaml.load(self.design)
        section, name = locate_in_design(tree, key)
        section[name] = self.clone.wanted[key] = value
        if self.random.random() < 0.3:
            tree["goals"], self.clone.has_answers = {"environment": "staging"}, True
            tree.setdefault("etcd", {}).setdefault("backup", {})["restore_drill_days"] = 45
        yaml.dump(tree, self.design)
        self.clone.comments.append(comment := f"# Decision {self.steps}.")
        self.design.write_text(self.design.read_text().replace("\nnodes:", f"\n{comment}\nnodes:"))

    def edit_files(self):
        key, value = self.choose_change()
        self.file.write_text(self.syntax.set(self.file.read_text(), *key, value))

    def extend_files(self):
        additions = f"# Note {self.steps}.\n", self.syntax.render_group(f"extra{self.steps}")
        self.file.write_text(self.file.read_text() + self.random.choice(additions))

    def revert_files(self):
        self.file.write_text(self.clone.earlier_text or self.file.read_text())

    def preview(self):
        before = self.design.read_text(), self.file.read_text()
        path = self.root / "previews" / f"preview{self.file.suffix}"
        path.parent.mkdir(exist_ok=True)
        done = self.export(path)
        assert (self.design.read_text(), self.file.read_text()) == before
        lost = re.findall(r"aws_eks_node_group\.(extra\d+)", done.err)
        if done.code != 0 and lost:
            # The other person previewed node groups that this design lacks.
            assert all(name in path.read_text() and name not in before[0] for name in lost)
        elif done.code != 0:
            assert any(spell(key) in done.err for key in KEYS), done.err
        elif self.tool != "terraform":  # whose preview is a generated project
            for key, value in self.clone.wanted.items():
                assert self.syntax.get(path.read_text(), *key) == value or spell(key) in done.err

    def write_in_wizard(self):
        """For the design, the wizard on the files makes outside edits."""
        work, size = open_in_wizard(self.source), self.random.choice(VALUES["max"])
        work.apply({"nodes.pools[web].max": size}, "Change")
        self.extend_files()
        expected = self.syntax.set(self.file.read_text(), "web", "max", size)
        work.original.save_write_back(work.original.plan_write())
        assert self.file.read_text() == expected
        self.check_wizard(work)

    def check_wizard(self, work):
        cost, check = (
            json.loads(self.run(command, self.source, "--format", "json", "--at", DAY).out)
            for command in ("cost", "check")
        )
        shown = work.evaluation
        assert f"{shown.bill.total:.2f}" == cost["total"]
        assert [(each.rule, each.message) for each in shown.findings.fired] == [
            (each["rule"], each["message"])
            for each in check["findings"]
            if each["state"] == "fires"
        ]

    def overwrite(self):
        self.write("--overwrite")

    def write(self, *overwrite):
        clone, theirs = self.clone, self.read_files()
        text, design_text = self.file.read_text(), self.design.read_text()
        ours = {key for key in KEYS if clone.wanted[key] != clone.base[key]}
        conflicts = [key for key in ours if theirs[key] not in (clone.base[key], clone.wanted[key])]
        wizard = open_in_wizard(self.source)
        done = self.export(self.file, *overwrite)
        if conflicts and not overwrite:
            assert done.code == 2
            assert all(spell(key) in done.err for key in conflicts), done.err
            assert (self.file.read_text(), self.design.read_text()) == (text, design_text)
            return
        assert done.code == 0, done.err
        ours |= clone.written if overwrite else set()
        merged = theirs | {key: clone.wanted[key] for key in ours}
        expected = text
        for key, value in merged.items():
            expected = self.syntax.set(expected, *key, value)
        assert self.file.read_text() == expected, done.err
        adopted = {key for key in KEYS if merged[key] != clone.wanted[key]}
        assert all(spell(key) in done.err for key in adopted), done.err
        assert (WITHOUT_PLACE in done.err) == clone.has_answers, done.err
        assert done.err.count("Not written") == clone.has_answers, done.err
        assert not ((adopted or clone.has_answers) and "No changes" in done.err)
        clone.written = (clone.written | {k for k in KEYS if merged[k] != theirs[k]}) - adopted
        clone.base, clone.wanted, clone.earlier_text = merged, dict(merged), text
        self.check_design()
        wizard.refresh_files()
        self.check_wizard(wizard)

    def check_design(self):
        text = self.design.read_text()
        tree = YAML(typ="safe").load(text)
        for key, value in self.clone.wanted.items():
            section, name = locate_in_design(tree, key)
            assert section.get(name, DEFAULT_MAX) == value, key
        groups = {"web", "batch", *re.findall(r"extra\d+", self.file.read_text())}
        assert {pool["name"] for pool in tree["nodes"]["pools"]} == groups
        assert all(comment in text for comment in self.clone.comments)
        assert ("goals" in tree) == self.clone.has_answers
        assert "workload.pods" in tree["origin"]["assumed"]


def locate_in_design(tree, key):
    section = next(pool for pool in tree["nodes"]["pools"] if pool["name"] == key[0])
    parent, _, name = key[1].rpartition(".")
    return section.setdefault(parent, {}) if parent else section, name


WEIGHTS = {
    Team.edit_design: 6,
    Team.edit_files: 4,
    Team.extend_files: 2,
    Team.revert_files: 2,
    Team.hand_over: 2,
    Team.switch_clone: 1,
    Team.move_clone: 1,
    Team.move_files: 1,
    Team.preview: 2,
    Team.write_in_wizard: 1,
    Team.import_files: 0.5,
}


@pytest.mark.parametrize("tool", SYNTAXES)
def test_no_sequence_of_edits_loses_a_change(tool, run, monkeypatch, request):
    """The steps of a failed seed are in its steps.log."""
    seeds, writes = (20, 6) if request.config.getoption("exhaustive") else (1, 3)
    for seed in range(seeds):
        team = Team(tool, seed, run, monkeypatch)
        for _ in range(writes):
            for step in team.random.choices(list(WEIGHTS), list(WEIGHTS.values()), k=4):
                team.take(step)
            team.take(team.random.choice((Team.write, Team.write, Team.overwrite)))
        team.take(Team.write_in_wizard)
