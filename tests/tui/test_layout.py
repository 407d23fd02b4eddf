"""What is drawn for a width and a design: pure functions, no app."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st
from rich.cells import cell_len

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.decisions import Step
from advisor.decisions.questions.zone_count import ZONE_COUNT
from advisor.formats import eksctl
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from advisor.tui.decision.layout import DecisionLayout
from advisor.tui.decision.state import DecisionState
from advisor.tui.questions.answers import get_value_after_choice
from advisor.tui.questions.field_lookup import locate_question
from advisor.tui.questions.question import QuestionKind, WizardQuestion, build_question
from advisor.tui.questions.step_questions import QuestionFilter, build_step_questions
from advisor.tui.rendering.summary import render_price_basis, render_summary, render_summary_line
from advisor.tui.start_items import format_relative_time
from advisor.tui.widgets.detail_list import pad_or_truncate
from tests.unit.scenarios.test_results import DATABASE, WEB, with_applications

CATALOG = bundled()
DESIGNS = {name: presets.load(name) for name in presets.names()}


def asked(decision_id: str, preset: str = "ha-kops", pool: str | None = None) -> WizardQuestion:
    decision = decisions.find_decision_by_id(decision_id)
    assert decision is not None
    return build_question(decision, DESIGNS[preset], CATALOG, pool)


def every_question(preset: str) -> list[WizardQuestion]:
    sight = QuestionFilter(everything=True)
    design = DESIGNS[preset]
    return [
        each for step in Step for each in build_step_questions(design, CATALOG, step, sight, {})
    ]


@pytest.mark.slow
@pytest.mark.parametrize("preset", presets.names())
def test_no_line_of_a_question_is_wider_than_its_pane(preset: str) -> None:
    state = DecisionState(problem="too much " * 9)
    for question in every_question(preset):
        for width in (56, 96):
            lines = DecisionLayout(question, state, width, 12).draw(state)
            assert max(line.text.cell_length for line in lines) <= width, question.key


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", presets.names())
def test_every_choice_can_be_reached_with_the_mouse(preset: str) -> None:
    state = DecisionState()
    for question in every_question(preset):
        if question.kind in (QuestionKind.ONE, QuestionKind.MANY):
            options = {line.option for line in DecisionLayout(question, state, 60, 24).draw(state)}
            assert set(range(len(question.choices))) <= options, question.key


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", presets.names())
def test_every_question_that_applies_is_shown_in_its_step(preset: str) -> None:
    design = DESIGNS[preset]
    shown = {each.decision.id for each in every_question(preset) if each.decision}
    first = next(pool.name for pool in design.nodes.pools if pool.name != "system")
    expected = {
        each.id
        for each in decisions.list_wizard_decisions(design)
        if not each.pool or decisions.applies_to(each, design, first)
    }
    assert shown == expected - {"tool", "pool-types"}, "Export and the Nodes screen ask these"


def test_one_of_many_is_switched_and_the_others_stay() -> None:
    zones = asked("zones")
    kept = get_value_after_choice(zones, zones.choices[0])
    assert kept == ["eu-central-1b", "eu-central-1c"]
    added = zones.choices[0]._replace(chosen=False)
    without = replace(zones, choices=(added, *zones.choices[1:]))
    assert get_value_after_choice(without, added) == [
        "eu-central-1a",
        "eu-central-1b",
        "eu-central-1c",
    ]


@given(st.text(max_size=60), st.integers(min_value=0, max_value=40))
def test_a_cell_has_its_width(text: str, width: int) -> None:
    assert cell_len(pad_or_truncate(text, width)) == width


@pytest.mark.parametrize(
    ("path", "found"),
    [
        ("etcd.backup.enabled", "etcd-backup"),
        ("nodes.pools[].min", "pool-min"),
        ("nodes.pools[0].min", "pool-min"),
        ("workload.applications", None),
    ],
)
def test_a_path_leads_to_a_question(path: str, found: str | None) -> None:
    location = locate_question(path, DESIGNS["ha-kops"], None)
    assert (location and location.decision_id) == found
    assert location is None or location.step == decisions.find_step_for_path(path, in_wizard=True)


@pytest.mark.parametrize(
    ("ago", "words"),
    [
        (timedelta(seconds=5), "just now"),
        (timedelta(minutes=1, seconds=3), "1 minute ago"),
        (timedelta(hours=5), "5 hours ago"),
        (timedelta(hours=30), "yesterday"),
        (timedelta(days=9), "on 2026-11-13"),
    ],
)
def test_ages(ago: timedelta, words: str) -> None:
    now = datetime(2026, 11, 22, 12, tzinfo=UTC)
    assert format_relative_time(now - ago, now) == words


@pytest.mark.parametrize("preset", ["ha-kops", "dev"])
def test_a_total_with_a_savings_plan_is_not_called_a_list_price(judge, preset: str) -> None:
    evaluation = judge(DESIGNS[preset])
    basis = render_price_basis(evaluation).plain
    assert ("list price" in basis) == (not evaluation.bill.commitments)


@pytest.mark.parametrize(("assumed", "has_step"), [({}, True), ({"upgrades": ""}, False)])
def test_an_imported_eksctl_file_gets_no_kops_step(assumed, has_step: bool) -> None:
    design = paths.replace(DESIGNS["spot-saver"], {"upgrades.nodes": "rolling-update"})
    design = paths.replace(design, {"origin": {"tool": "eksctl", "assumed": assumed}})
    notes = [field.note for field in eksctl.coverage(design, CATALOG)]
    assert any("kops command" in note for note in notes) == has_step


def test_a_missed_requirement_stays_visible_in_the_smallest_summary(judge) -> None:
    required = ["node", "control-plane-node", "spot", "dns"]
    evaluation = judge(paths.replace(DESIGNS["ha-kops"], {"goals.required_scenarios": required}))
    _, missed, rest = (line.plain for line in render_summary(evaluation, 38, 3))
    assert missed.split() == ["✖", "Survive:", "VPC", "DNS", "outage", "missed"]
    assert rest == "✓ 5 more met"
    assert (
        "✖ Survive: VPC DNS outage: missed   ✓ 5 more met"
        in render_summary_line(evaluation, 78).plain
    )


def require_zone_with_lone_databases(judge, *names: str):
    databases = [DATABASE | {"name": name, "replicas": 1} for name in names]
    changes = with_applications(WEB, *databases) | {"goals.monthly_budget_usd": 9_000}
    return judge(paths.replace(DESIGNS["eks-standard"], changes))


def test_the_summary_names_unprotected_workloads_beside_met(judge) -> None:
    evaluation = require_zone_with_lone_databases(judge, "db")
    lines = [" ".join(line.plain.split()) for line in render_summary(evaluation, 38, 20)]
    assert lines[lines.index("✓ Survive an AZ outage met") + 1] == "except for db"
    line = render_summary_line(evaluation, 118).plain
    assert "✓ Survive an AZ outage: met, except for db" in line


@pytest.mark.parametrize("names", [("db",), ("db", *(f"queue-{n}" for n in range(9)))])
def test_unprotected_workloads_stay_visible_in_small_summaries(judge, names) -> None:
    evaluation = require_zone_with_lone_databases(judge, *names)
    summaries = [(38, render_summary(evaluation, 38, height)) for height in range(2, 7)]
    summaries += [(width, [render_summary_line(evaluation, width)]) for width in (78, 98, 118)]
    for width, lines in summaries:
        (text,) = (line.plain for line in lines if "except for db" in line.plain)
        assert len(text) <= width
        assert bool(re.search(r" and \d more", text)) == (len(names) > 1)


@pytest.mark.parametrize(("rule", "is_named"), [("NODE-047", True), ("NODE-903", False)])
def test_the_summary_line_says_if_the_total_pays_for_too_few_nodes(judge, rule, is_named) -> None:
    evaluation = judge(DESIGNS["ha-kops"])
    fired = (replace(evaluation.findings.fired[0], rule=rule),)
    evaluation = replace(evaluation, findings=replace(evaluation.findings, fired=fired))
    assert ("/month but too few nodes" in render_summary_line(evaluation, 118).plain) == is_named


@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard"])
@pytest.mark.parametrize("zones", [1, 2])
def test_more_nodes_are_no_remedy_for_a_single_az(judge, preset: str, zones: int) -> None:
    session = Session(DESIGNS[preset], judge, catalog=CATALOG)
    session.answer(ZONE_COUNT, zones)
    evaluation = session.evaluation
    fired = (replace(evaluation.findings.fired[0], rule="AZ-006"),)
    evaluation = replace(evaluation, findings=replace(evaluation.findings, fired=fired))
    assert ("too few nodes" in render_price_basis(evaluation).plain) == (zones > 1)


@pytest.mark.parametrize(
    ("tool", "cni", "is_offered"),
    [("kops", "cilium", True), ("kubeadm", "cilium", False), ("kubeadm", "cilium-eni", True)],
)
def test_eni_mode_is_offered_only_with_kops_or_to_a_design_that_has_it(
    catalog, tool, cni, is_offered
):
    design = paths.replace(DESIGNS["ha-kops"], {"provisioner.tool": tool, "network.cni": cni})
    question = build_question(get_question("cni"), design, catalog, None)
    assert ("cilium-eni" in [choice.value for choice in question.choices]) == is_offered
    assert "byo" in [choice.value for choice in question.choices]
