"""``ask``, the wizard and Compare name or count everything that an answer changes."""

import os
import random
import re
import subprocess
import sys
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import pytest

from advisor import api, decisions, presets
from advisor.decisions import Input
from advisor.decisions.lookup.question_names import find_question
from advisor.decisions.lookup.typed_values import format_answer
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.route import get_screen_title
from advisor.decisions.wording.field_titles import generalize_path, name_field
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.derived_fields import DESCRIPTIVE_FIELDS
from advisor.recommend import Difference
from advisor.rules import Severity
from advisor.store.designs import DesignStore
from advisor.tui.decision.consequences import list_consequences, list_other_changes
from advisor.tui.questions.answer_rows import MORE
from advisor.tui.questions.changed_answers import describe_side_effects, list_changed_answers
from tests.cli.conftest import home, run
from tests.unit.recommend.sessions import get_context, open_proposal, reopen

__all__ = ["home", "run"]

pytestmark = pytest.mark.slow

KINDS = ("eks", "kops", "preset", "import")
MAX_OPTIONS = 12
"""Of a longer list, such as the Regions, two options are drawn."""
SLICES = 6
# Spelled out here, so that the product's own list cannot lose one unnoticed.
SAFEGUARDS = (
    "control_plane.deletion_protection",
    "control_plane.endpoint.public",
    "etcd.backup.enabled",
    "load_balancing.scheme",
    "load_balancing.waf",
    "network.node_subnets",
    "platform.backup_tool",
    "regions.backup_regions",
    "storage.snapshots",
)
RAW_PATH = re.compile(r"\b[a-z_]+\.[a-z]+_[a-z_]+|[a-z_]+\[[\w/-]*\]|\b[a-z]+_[a-z]+\b")


class Edit(NamedTuple):
    question: decisions.Decision
    value: object
    group: str | None = None

    def __str__(self):
        key = f"{self.question.id}:{self.group}" if self.group else self.question.id
        return f"{key}={format_answer(self.value)}"


@cache
def build_design(kind):
    if kind == "preset":
        return presets.load("eks-standard")
    tool = "kops" if kind == "kops" else "eksctl"
    design = open_proposal(pods=70, tool=tool).design
    if kind == "import":
        with TemporaryDirectory() as folder:
            file = Path(folder, "cluster.yaml")
            file.write_text(export(tool, design, get_context().catalog).text)
            return api.load(str(file), get_context()).design
    return design


def list_edits(design):
    """Return each other option of the main questions and of the needs."""
    needs = {need.path for need in NEEDS}
    edits = []
    for question in decisions.list_offered_decisions(design):
        is_main = decisions.is_main_question(question, design) or get_screen_title(question.id)
        if not (is_main or question.path in needs):
            continue
        group = design.nodes.pools[-1].name if question.pool else None
        options = decisions.list_offered_options(question, design, get_context().catalog, group)
        if len(options) > MAX_OPTIONS:
            options = random.Random(question.id).sample(options, 2)
        is_list = question.input is Input.MANY
        edits += [Edit(question, [o.value] if is_list else o.value, group) for o in options]
    return edits


def compare_designs(before, after):
    return Difference(get_context().evaluate(before), get_context().evaluate(after))


def list_changed_fields(difference):
    changes = paths.list_changed_fields(difference.before.design, difference.after.design)
    fields = {generalize_path(path) for path, _, _ in changes}
    return {f for f in fields if not f.startswith("origin.") and f not in DESCRIPTIVE_FIELDS}


def check_entries(difference):
    """Each changed field has an entry, and each entry is readable."""
    entries = [*difference.settings.answers, *difference.settings.others]
    covered = {field for entry in entries for field in entry.fields}
    inside = tuple(field + step for field in covered for step in ".[")
    fields = list_changed_fields(difference)
    assert not [field for field in fields - covered if not field.startswith(inside)]
    for entry in entries:
        assert entry.before != entry.after
        assert not RAW_PATH.search(entry.title), entry
    assert len({entry.title for entry in entries}) == len(entries)


def list_safeguards(difference):
    """Return the entries that say which of ``SAFEGUARDS`` have changed."""
    entries = [*difference.settings.others, *difference.settings.answers]
    fields = list_changed_fields(difference).intersection(SAFEGUARDS)
    return [next(entry for entry in entries if field in entry.fields) for field in fields]


def list_new_problems(difference):
    old, new = difference.before.findings.fired, difference.after.findings.fired
    known = {finding.rule for finding in old}
    return {f.rule: f for f in new if f.rule not in known and f.severity is not Severity.ADVICE}


def count_rest(text, noun):
    return sum(map(int, re.findall(rf"(\d+) more {noun}", text)))


def check_ask(text, difference):
    answers, others = difference.settings
    starts = [line.strip() for line in text.splitlines()]

    def is_named(entry):
        return any(re.match(rf"{re.escape(entry.title)}(: |  )", line) for line in starts)

    named = {field for entry in others if is_named(entry) for field in entry.fields}
    unnamed = [e for e in (*answers, *others) if not (is_named(e) or e.fields <= named)]
    assert len(unnamed) == count_rest(text, "setting")
    assert not [e for e in unnamed if e in answers or e in list_safeguards(difference)]
    assert not [entry for entry in unnamed if entry.path.startswith("nodes.")]
    unlisted = [f for rule, f in list_new_problems(difference).items() if rule not in text]
    assert len(unlisted) == count_rest(text, "warning")
    assert not [finding for finding in unlisted if finding.severity is Severity.ERROR]
    if any(answer.title == "Nodes" for answer in answers) and "Cost: $" in text:
        old, new = (e.bill.by_category() for e in (difference.before, difference.after))
        is_priced = round(old.get("Worker nodes", 0)) != round(new.get("Worker nodes", 0))
        assert not is_priced or re.search(r"(Worker|System) nodes +[+-]\$", text)


def check_wizard(design, edit):
    row = reopen(design).preview(edit.question, edit.value, edit.group)
    if row.edit is None:
        return
    difference = row.difference
    check_entries(difference)
    answers, others = difference.settings
    rows = list_changed_answers(design, row.design, get_context().catalog)
    assert {answer.title for answer in answers} <= rows.keys()
    assert not others or MORE in rows
    note = describe_side_effects(row.edit)
    for entry in list_safeguards(difference):
        assert edit.question.path in entry.fields or f"{entry.title} → {entry.after}" in note
    lines = [*list_consequences(row), *list_other_changes(row)]
    help_text = "\n".join(line.plain for line in lines)
    assert not [f for f in list_new_problems(difference).values() if f.title not in help_text]
    assert not [e for e in others if e.path != row.path and e.title not in help_text]


def check_compare(text, difference):
    answers, others = difference.settings
    entries, text = (*answers, *others), " ".join(text.split())
    safeguards = list_safeguards(difference)
    # The end of a long title can wrap to below its row.
    assert not [e for e in safeguards if " ".join(e.title.split()[:3]) not in text]
    assert not any(e.title == "Nodes" for e in answers) or " Nodes " in text
    if any(e.title not in text and name_field(e.path) not in text for e in entries):
        assert count_rest(text, "difference")
    unlisted = [f for rule, f in list_new_problems(difference).items() if rule not in text]
    assert len(unlisted) <= count_rest(text, "warning")
    assert not [finding for finding in unlisted if finding.severity is Severity.ERROR]
    assert not RAW_PATH.search(text)


def check_edit(run, home, kind, edit, mode):
    before, store = build_design(kind), DesignStore(home)
    for name in ("before", "after"):
        (store.folder / f"{name}.yaml").unlink(missing_ok=True)
    store.save("before", before)
    start = "eks-standard" if kind == "preset" else "before"
    done = run("ask", start, "--name", "after", "--answer", str(edit), *mode.split())
    if done.code == 0:  # otherwise, the design cannot take that answer
        difference = compare_designs(before, store.load("after").design)
        check_entries(difference)
        check_ask(done.out, difference)
        check_compare(run("compare", "before", "after").out, difference)
    check_wizard(before, edit)
    return done


@pytest.fixture(autouse=True)
def wide_screen(monkeypatch):
    """Keep each entry on one line, where a test can find it."""
    monkeypatch.setenv("COLUMNS", "160")


@pytest.mark.long
@pytest.mark.parametrize("part", range(SLICES))
@pytest.mark.parametrize("kind", KINDS)
def test_every_option_is_accounted_for(run, home, kind, part):
    draw = random.Random(f"{kind} {part}")
    codes = []
    for edit in list_edits(build_design(kind))[part::SLICES]:
        mode = draw.choice(["--no-input", "--recommended --keep-answers"])
        try:
            codes.append(check_edit(run, home, kind, edit, mode).code)
        except AssertionError as error:
            error.add_note(f"ask --answer {edit} {mode}")
            raise
    assert codes.count(0) > len(codes) / 2


@pytest.mark.parametrize(
    ("kind", "question", "value", "expected"),
    [
        ("import", "compliance", ["pci"], r"API access +Public.* -> Private"),
        ("eks", "environment", "development", r"EBS volume snapshots +Enabled -> Disabled"),
        ("eks", "nat", "none", r"scheme +Internet-facing -> Internal[\s\S]*--rule LB-023"),
        ("preset", "survive-zone-loss", False, r"Nodes +6 x \S+ -> 3 x[\s\S]*Worker nodes +-\$"),
        (
            "kops",
            "zone-count",
            2,
            r"error +AZ-005 +etcd loses quorum[\s\S]*fix after --rule AZ-005",
        ),
    ],
)
def test_an_answer_says_what_follows_from_it(run, home, kind, question, value, expected):
    mode = "--recommended --keep-answers" if question == "environment" else "--no-input"
    done = check_edit(run, home, kind, Edit(find_question(question), value), mode)
    assert re.search(expected, done.out)


def ask(run, kind, *options):
    DesignStore().save("before", build_design(kind))
    return " ".join(run("ask", "before", "--name", "after", "--no-input", *options).out.split())


def test_a_long_allowlist_is_shown_whole_and_once(run):
    cidrs = [*(f"8.8.{number}.0/24" for number in range(12)), "0.0.0.0/0"]
    text = ask(run, "eks", "--answer", f"api-ranges={','.join(cidrs)}")
    assert f"-> {', '.join(cidrs)} Cost: " in text


def test_confirming_an_assumption_names_the_problem_that_it_reveals(run, tmp_path):
    (file := tmp_path / "cluster.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        "metadata: {name: shop, region: eu-west-1}\n"
        "managedNodeGroups: [{name: web, privateNetworking: true}]\n"
    )
    options = ("--name", "after", "--answer", "environment=production", "--no-input")
    text = run("ask", str(file), *options).out
    assert re.search(r"replace an assumption[\s\S]*warning +NET-021", text)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("dev --region us-east-1", "Region  eu-central-1 -> us-east-1"),
        ("eks-standard --sibling staging --answer cni=calico", "CNI: Amazon VPC CNI -> Calico"),
    ],
)
def test_other_ways_to_edit_are_accounted_for_too(run, options, expected):
    text = run("ask", *options.split(), "--name", "after", "--no-input").out
    assert " ".join(expected.split()) in " ".join(text.split())
    assert "\nCost: $" in text


def test_an_edit_is_saved_even_if_its_output_is_not_read(home):
    reader, writer = os.pipe()
    os.close(reader)
    command = "-m advisor ask dev --name after --answer nat=none --no-input"
    subprocess.run([sys.executable, *command.split()], stdout=writer, check=False)
    os.close(writer)
    assert DesignStore(home).load("after").design.network.nat.mode == "none"
