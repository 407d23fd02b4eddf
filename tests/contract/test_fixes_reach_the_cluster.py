"""Every front end gives a fix the same class, and what it prints agrees with that class.

The inputs are the example of each rule with a fix, exported for each tool. A sample runs by
default, and all of them with ``--exhaustive``.
"""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from functools import cache

import pytest

from advisor import api
from advisor.actions.compare.revision_diff import ClusterChange
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import DesignSource
from advisor.actions.editing.write_back import plan_write_back
from advisor.actions.fix.advise import save_in_place
from advisor.actions.fix.design import fix_files
from advisor.actions.fix.fixable import list_fixable_findings
from advisor.actions.fix.repair import propose_fix
from advisor.actions.problems import iter_problem_lists
from advisor.changes.update_behavior import UpdateBehavior, choose_most_disruptive
from advisor.formats.registry import get_reader
from advisor.model.changes import apply_changes
from advisor.report.changes.advice import advice_data, format_manual_steps
from advisor.report.changes.write_back import describe_write_back
from advisor.report.layout.screen import DEFAULT_SCREEN
from advisor.savings import SavingsList
from advisor.session import Session
from advisor.store.designs import DesignStore
from tests.corpus.cases import TARGETS
from tests.corpus.program import DAY
from tests.support.fixable_inputs import list_exported_examples
from tests.support.step_scripts import find_misnamed_steps

SAMPLE = ("NET-021", "NET-072", "NODE-007", "NODE-013", "SEC-006")
REPLACEMENT = re.compile(r"Applying the edit (replaces|removes)|is replaced by")


@cache
def create_context(day):
    return api.Context.create(at=day, environment="production")


def plan_same_write_back(cluster, values):
    files = ClusterFiles.from_cluster(cluster)
    text = files.text if get_reader(cluster.imported.source).merges_exports else None
    source = DesignSource(cluster.imported.source, text)
    return plan_write_back(apply_changes(cluster.design, values), source, files, overwrite=True)


def find_problem(cluster, finding):
    def propose(session, finding):
        return propose_fix(session, cluster.context.rules, finding)

    session = Session(cluster.design, cluster.context.evaluate)
    findings = replace(cluster.evaluation.findings, fired=(finding,))
    inspect = ClusterFiles.from_cluster(cluster).inspect_edit
    *_, problems = iter_problem_lists(session, findings, propose, SavingsList, inspect)
    return next(problem for problem in problems if finding in problem.findings)


def classify_as_revision(checked, advice, store):
    cluster = checked.cluster
    list(save_in_place(advice, store))
    after = api.check(api.load(cluster.reference, cluster.context))
    change = ClusterChange("cluster", "cluster", "main", "0" * 40, checked, after)
    return choose_most_disruptive(*(field.behavior for field in change.fields))


def list_text_faults(text, behavior):
    text = " ".join(" ".join(text).split())
    if ("Not applied to a running cluster" in text) != behavior.is_never_applied:
        yield "whether it is applied is misstated"
    if behavior.is_never_applied:
        return
    if (
        behavior is not UpdateBehavior.UNKNOWN
        and bool(REPLACEMENT.search(text)) != behavior.replaces_nodes
    ):
        yield "whether nodes are replaced is misstated"
    if "The update fails unless" in text or "EKS cannot add" in text:
        yield "the update fails"


def list_faults(checked, advice, behavior, store):
    cluster, (fix,) = checked.cluster, advice.repairs.applied
    write_back = plan_same_write_back(cluster, fix.edits)
    yield from list_text_faults(
        format_manual_steps(advice, DEFAULT_SCREEN, store, in_place=False), behavior
    )
    yield from list_text_faults(describe_write_back(write_back), behavior)
    yield from find_misnamed_steps(advice.rollout.procedure)
    if write_back.effects.rollout != advice.rollout:
        yield "the write-back has other commands"
    if not (behavior.is_never_applied or advice.rollout.commands or advice.rollout.obstacle):
        yield "no command applies it"
    if (find_problem(cluster, fix.finding).fix is None) != behavior.is_never_applied:
        yield "the wizard disagrees"
    if behavior.is_never_applied and fix.finding.rule in {
        f.rule for f in list_fixable_findings(checked)
    }:
        yield "check offers it"
    others = {
        "write-back": write_back.edit.transition.behavior,
        "compare --base": classify_as_revision(checked, advice, store),
    }
    yield from (f'{name} says "{other}"' for name, other in others.items() if other is not behavior)


@pytest.mark.long
@pytest.mark.parametrize("tool", TARGETS)
def test_all_front_ends_agree_on_how_a_fix_is_applied(
    tool, tmp_path, pytestconfig, monkeypatch, record_property
):
    # The row of an outage can have a larger change than that of the rule.
    monkeypatch.setattr("advisor.actions.outages.find_outages", lambda _: ())
    book, store = create_context(DAY).rules, DesignStore(tmp_path / "home")
    rules = book.rules if pytestconfig.getoption("exhaustive") else map(book.rule, SAMPLE)
    faults, classes = [], Counter()
    for source in list_exported_examples(book, rules):
        if not (source.name.endswith(tool) and (path := source.write(tmp_path / source.name))):
            continue
        checked = api.check(api.load(path, create_context(source.day)))
        if not any(source.rule in finding.ids for finding in checked.findings):
            continue
        advice = fix_files(checked.cluster, [source.rule])
        if advice.upgrade or not advice.edits:
            continue
        data = advice_data(advice)
        changes = (c for fix in (*data["fixed"], *data["first_steps"]) for c in fix["changes"])
        behavior = choose_most_disruptive(*(UpdateBehavior(change["how"]) for change in changes))
        classes[behavior.name] += 1
        found = dict.fromkeys(list_faults(checked, advice, behavior, store))
        faults += (f"{source.name} ({behavior.name}): {fault}" for fault in found)
    record_property("coverage", dict(classes))
    assert classes
    assert not faults, "\n".join(faults)
