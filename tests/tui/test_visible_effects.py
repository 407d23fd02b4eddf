"""What an option changes is named before the choice, and its findings stay after it."""

from dataclasses import replace

import pytest

from advisor.catalog import bundled
from advisor.recommend.answers.applying import get_question
from advisor.rules import Severity
from advisor.session import Session
from advisor.tui.questions.answer_rows import AnswerMark, mark_problems
from advisor.tui.questions.changed_answers import list_displaced_answers
from advisor.tui.questions.question import build_question
from advisor.tui.questions.route_screens import find_follow_up, mark_skipped
from advisor.tui.questions.step_questions import (
    QuestionFilter,
    add_findings,
    build_step_questions,
    group_findings_by_decision,
    list_route_steps,
)
from advisor.tui.rendering.problem_marks import list_problem_marks
from advisor.tui.threads.previews import iter_previews
from tests.tui.conftest import finding
from tests.tui.test_decision_layout import SMALL, USUAL, lay_out
from tests.unit.recommend.sessions import answer, get_context, open_proposal, open_session, preview


def start_wizard(tool="kops", **needs):
    context, design = get_context(), open_proposal(tool=tool, **{"pods": 60} | needs).design
    options = {"chooses_tool_last": True, "keeps_answers": True}
    return Session(design, context.evaluate, rules=context.rules, **options)


def show(session, decision):
    question = build_question(decision, session.design, session.catalog, None)
    question = add_findings(question, group_findings_by_decision(session.evaluation), ())
    return question, list(iter_previews(session, question, 0))[-1]


def read_pane(shown, size, cursor):
    return " ".join(" ".join(line.text.plain for line in lay_out(shown, size, cursor)).split())


@pytest.mark.slow
@pytest.mark.parametrize("size", [SMALL, USUAL], ids=["80x24", "120x40"])
def test_an_ingress_names_the_cni_that_it_brings(size):
    session = start_wizard()
    shown = question, previews = show(session, get_question("ingress"))
    changed = [at for at, row in previews.rows.items() if row.design.network.cni == "cilium"]
    assert len(changed) > 4
    for position in range(len(question.choices)):
        is_named = "CNI: Cilium (ENI mode) → Cilium" in read_pane(shown, size, position)
        assert is_named == (position in changed), question.choices[position].label


@pytest.mark.long
@pytest.mark.parametrize("tool", ["kops", "eksctl", "cloudformation"])
def test_every_option_of_the_route_names_the_earlier_answers_that_it_changes(tool):
    session, count, sight = start_wizard(tool), 0, QuestionFilter()
    for step in list_route_steps(session.design, sight):
        for asked in build_step_questions(session.design, session.catalog, step, sight, {}):
            if asked.decision is None or not asked.choices or asked.key == "region":
                continue
            shown = _, previews = show(session, asked.decision)
            for position, row in previews.rows.items() if not asked.number else ():
                pane = read_pane(shown, SMALL, position)
                for setting in list_displaced_answers(row):
                    count += 1
                    assert setting.title in pane, pane
                    assert f"→ {setting.after}" in pane, pane
    assert count > 3


def test_only_passed_and_given_answers_are_named():
    session = open_session("ha-kops")
    titles = [each.title for each in list_displaced_answers(preview(session, "zone-count", 2))]
    assert titles == []
    row = preview(session, "etcd-topology", "managed")
    assert [(each.title, each.after) for each in list_displaced_answers(row)][:1] == [
        ("Platform", "Amazon EKS")
    ]
    assert list_displaced_answers(preview(session, "etcd-topology", "stacked")) == []


@pytest.mark.parametrize(
    ("question", "value", "title", "row"),
    [
        ("zone-count", 2, "✖ etcd loses quorum if one Availability Zone fails", "AZs"),
        ("zone-count", 1, "✖ ", "AZs"),
        ("control-plane-count", 1, "✖ ", "Control plane"),
    ],
)
def test_a_finding_stays_with_the_chosen_option_and_marks_its_answer(question, value, title, row):
    session = open_session("ha-kops")
    highlighted = {finding.title for finding in preview(session, question, value).caused_problems}
    answer(session, question, value)
    shown = asked, _ = show(session, get_question(question))
    cursor = next(at for at, choice in enumerate(asked.choices) if choice.chosen)
    pane = read_pane(shown, SMALL, cursor)
    assert any(f"✖ {each}" in pane for each in highlighted), pane
    assert title in pane
    marks = mark_problems(list_problem_marks(session.evaluation))
    marked = {each.section.screen for each in marks if each.mark <= AnswerMark.OUTAGE}
    assert marked - {"Nodes"} == {row}, "the preset's nodes are also too few for two AZs"


@pytest.mark.slow
def test_a_symbol_stands_only_before_its_own_text():
    session = start_wizard(pods=40)
    answer(session, "zone-count", 1)
    session.apply({"goals.monthly_budget_usd": 900})
    pane = read_pane(show(session, get_question("zone-count")), SMALL, 2)
    assert "The most cross-AZ traffic ▲1" in pane
    assert "▲ The most" not in pane


def test_enter_stops_at_the_follow_up_questions_of_a_new_finding():
    session = open_session("ha-kops")
    answer(session, "api-scheme", "internal")
    findings = group_findings_by_decision(session.evaluation)
    step = get_question("api-scheme").wizard_step
    asked = build_step_questions(session.design, session.catalog, step, QuestionFilter(), {})

    def list_stops(known):
        questions = mark_skipped([add_findings(each, findings, known) for each in asked], None)
        position, stops = [each.key for each in questions].index("api-scheme"), []
        while (position := find_follow_up(questions, position)) is not None:
            stops.append(questions[position].key)
        return stops

    assert list_stops(()) == ["private-path", "api-clients"]
    assert list_stops({"CP-035"}) == []


def test_a_finding_belongs_to_the_question_that_resolves_it():
    session = open_session("ha-kops", {"network.nat.mode": "single"})
    answer(session, "zone-count", 2)
    groups = group_findings_by_decision(session.evaluation)
    rules = {question: {finding.rule for finding in found} for question, found in groups.items()}
    assert "AZ-005" in rules["zones"]
    assert "NET-033" in rules["nat"]
    assert "control-plane-zones" not in rules


def test_a_node_group_shows_only_its_own_findings():
    design, decision = open_session("eks-standard").design, get_question("pool-min")
    own = replace(
        finding("NODE-901", Severity.WARNING, "Too few", decision.path), elements=("web",)
    )
    question = build_question(decision, design, bundled(), design.nodes.pools[0].name)
    for pool, expected in (("web", (own,)), ("batch", ())):
        shown = add_findings(replace(question, pool=pool), {decision.id: [own]}, ())
        assert (shown.findings, shown.has_new_finding) == (expected, bool(expected))
