"""The rows and marks of the list of answers, without an app."""

import pytest
from textual.content import Content

from advisor import decisions, presets
from advisor.actions.problem_order import ProblemKind
from advisor.catalog import bundled
from advisor.decisions import Step
from advisor.decisions.wording.prompts import get_prompt
from advisor.model import paths
from advisor.recommend.main_answers import list_main_answers
from advisor.session import Session
from advisor.tui.decision.frame import render_lower_border, render_question_title
from advisor.tui.questions.answer_rows import (
    AnswerMark,
    AnswerRow,
    OpenStep,
    Section,
    list_answer_rows,
    mark_problems,
    mark_question,
)
from advisor.tui.questions.answer_status import add_answer_status, list_open_questions
from advisor.tui.questions.question import build_question
from advisor.tui.questions.step_questions import (
    QuestionFilter,
    build_step_questions,
    list_route_steps,
)
from advisor.tui.rendering.problem_marks import ProblemMark
from advisor.tui.threads.departures import list_checked_questions
from advisor.tui.widgets.answer_list import render_answer_row

KOPS = presets.load("ha-kops")
VPC = Section(Step.NETWORK, "VPC")


def list_rows(step, key, *, design=KOPS, marks=(), advanced=(), session=None):
    sight = QuestionFilter(everything=bool(advanced), pinned=key)
    questions = build_step_questions(design, bundled(), step, sight, {})
    if session:
        questions = [add_answer_status(each, session) for each in questions]
    current = next(each for each in questions if each.key == key)
    answers = list_main_answers(design, bundled())
    return list_answer_rows(answers, list(marks), OpenStep(step, questions, current), advanced)


def read_marks(rows):
    return {row.title: row.mark for row in rows if row.mark is not None}


@pytest.mark.parametrize("preset", ["ha-kops", "eks-auto", "2016-true-ha"])
def test_the_route_walks_down_the_list_and_the_main_answers_keep_their_order(preset):
    design, places = presets.load(preset), []
    titles = [answer.title for answer in list_main_answers(design, bundled())]
    for step in list_route_steps(design, QuestionFilter())[:-1]:
        questions = build_step_questions(design, bundled(), step, QuestionFilter(), {})
        for question in questions:
            opened = OpenStep(step, questions, question)
            rows = list_answer_rows(list_main_answers(design, bundled()), [], opened, ())
            assert [row.title for row in rows if not row.is_nested] == [*titles, "More"]
            ((place, current),) = ((at, row) for at, row in enumerate(rows) if row.is_current)
            assert current.key == question.key
            places.append((titles.index(question.screen), place))
    assert places == sorted(set(places))
    assert {screen for screen, _ in places} == set(range(len(titles)))


def test_only_the_open_answer_shows_its_other_questions():
    nested = [row for row in list_rows(Step.NETWORK, "ip-family") if row.is_nested]
    assert {row.section for row in nested} == {VPC}
    assert [(row.title, row.answer) for row in nested if row.is_current] == [("IP family", "IPv4")]
    assert "VPC CIDR" not in [row.title for row in nested]


@pytest.mark.parametrize(
    ("step", "key", "heading"),
    [
        (Step.NETWORK, "flow-logs", "Network: more"),
        (Step.OBSERVABILITY, "metrics", "Observability"),
        (Step.REVIEW, "title", "Title and rationale"),
    ],
)
def test_a_question_off_the_route_appears_below_its_step(step, key, heading):
    rows = list_rows(step, key)
    place = [row.title for row in rows].index(heading)
    assert (rows[place].key, rows[place + 1].is_nested) == ("", True)
    assert [row.key for row in rows[place:] if row.is_current] == [key]


def test_a_question_without_a_main_answer_appears_below_its_screen():
    eks = presets.load("eks-standard")
    rows = list_rows(Step.ETCD, "etcd-topology", design=eks, advanced={Step.ETCD})
    place = [row.title for row in rows].index("etcd")
    assert (rows[place].answer, rows[place + 1].answer) == ("", "Managed by AWS")


@pytest.mark.parametrize(
    ("kind", "path", "expected"),
    [
        (ProblemKind.OUTAGE, "network.nat.mode", {"Egress": AnswerMark.OUTAGE}),
        (ProblemKind.BLOCKER, "placement.zones", {"AZs": AnswerMark.ERROR}),
        (ProblemKind.ADVICE, "nodes.pools[workers].min", {"Nodes": AnswerMark.ADVICE}),
        (ProblemKind.ERROR, "nodes.pools", {"Nodes": AnswerMark.ERROR}),
        (ProblemKind.WARNING, "etcd.backup.enabled", {"More": AnswerMark.WARNING}),
        (ProblemKind.WARNING, "observability", {"More": AnswerMark.WARNING}),
        (ProblemKind.WARNING, "", {}),
        (ProblemKind.SAVING, "network.nat.mode", {}),
    ],
)
def test_a_problem_marks_the_answer_that_decides_it(kind, path, expected):
    marks = mark_problems([ProblemMark(kind, path)])
    assert read_marks(list_rows(Step.WHERE, "zone-count", marks=marks)) == expected


def test_an_advanced_question_takes_its_mark_along():
    marks = [mark_question(AnswerMark.WARNING, "flow-logs")]
    opened = list_rows(Step.NETWORK, "flow-logs", marks=marks)
    assert read_marks(opened) == {"VPC Flow Logs": AnswerMark.WARNING}
    folded = list_rows(Step.WHERE, "zone-count", marks=marks, advanced={Step.NETWORK})
    assert read_marks(folded) == {"Network: more": AnswerMark.WARNING}
    assert folded[-1].title == "Fewer"


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (AnswerMark.MISSING, AnswerMark.MISSING),
        (AnswerMark.WARNING, AnswerMark.WARNING),
        (AnswerMark.ADVICE, AnswerMark.DEPARTURE),
    ],
)
def test_a_row_shows_its_most_urgent_mark(other, expected):
    marks = [mark_question(mark, "pool-min") for mark in (AnswerMark.DEPARTURE, other)]
    assert read_marks(list_rows(Step.WHERE, "region", marks=marks)) == {"Nodes": expected}


def test_an_existing_vpc_lacks_its_cidr_and_subnets(judge):
    design = paths.replace(KOPS, {"network.vpc_id": "vpc-0123456789abcdef0"})
    session = Session(design, judge)
    assert list_open_questions(session) == ["api-ranges", "vpc-range", "subnets"]
    assert list_open_questions(Session(KOPS, judge)) == ["api-ranges"]
    rows = list_rows(Step.NETWORK, "vpc", design=design, session=session)
    assert read_marks(rows) == {"Subnets": AnswerMark.MISSING}


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        (AnswerRow(VPC, "CNI", "Cilium", is_current=True), ["▸ CNI             Cilium"]),
        (AnswerRow(VPC, "CNI", "Calico", AnswerMark.DEPARTURE), ["  CNI           ≠ Calico"]),
        (AnswerRow(VPC, "VPC", "10.0.0.0/16", AnswerMark.MISSING), ["  VPC           ✎ fill in"]),
        (
            AnswerRow(VPC, "Egress", "Single NAT gateway"),
            ["  Egress          Single NAT", "                  gateway"],
        ),
        (AnswerRow(VPC, "Network: more"), ["  Network: more   "]),
        (AnswerRow(VPC, "Tags", "[b]=1", is_nested=True), ["    Tags                 [b]=1"]),
        (
            AnswerRow(VPC, "Node group type", "Managed", AnswerMark.WARNING, is_nested=True),
            ["    Node group type  ▲ Managed"],
        ),
        (
            AnswerRow(VPC, "Node group type", "Karpenter NodePool", is_nested=True),
            ["    Node group type", "            Karpenter NodePool"],
        ),
    ],
)
def test_a_row_is_whole_in_a_narrow_list(row, expected):
    assert render_answer_row(row, 30).plain.split("\n") == expected


def test_every_question_is_asked_as_a_question_that_fits_the_pane():
    for decision in (*decisions.registry(), decisions.ZONE_COUNT):
        prompt = get_prompt(decision, "workers" if decision.pool else None)
        assert prompt.endswith("?")
        assert len(prompt) <= 54, "a terminal of 60 columns"
        assert ('"workers"' in prompt) == decision.pool


@pytest.mark.parametrize(
    ("width", "expected"),
    [
        (42, "4/17 · Which CNI plugin? · ⊘ irreversible"),
        (41, "4/17 · Which CNI plugin? · ⊘ irreversible"),
        (40, "Which CNI plugin? · ⊘ irreversible"),
        (34, "Which CNI plugin? · ⊘ irreversible"),
        (33, "4/17 · Which CNI plugin? ⊘"),
    ],
)
def test_the_title_of_an_irreversible_question(width, expected):
    question = build_question(decisions.find_decision_by_id("cni"), KOPS, bundled(), None)
    assert render_question_title(question, "4/17", width).plain == expected


def test_the_border_says_where_an_answer_comes_from(judge):
    session, nat = Session(KOPS, judge), decisions.find_decision_by_id("nat")
    question = build_question(nat, KOPS, bundled(), None)
    assert render_question_title(question, "", 70).plain == question.prompt
    keys = [Content("y Take"), Content("z Fail")]
    assert render_lower_border(question, keys, 70).plain == "y Take  z Fail"
    session.answer(nat, "single")
    answered = add_answer_status(question, session)
    assert render_lower_border(answered, keys, 20).plain == "your answer · y Take"
    assert render_lower_border(answered, keys, 19).plain == "your answer"


def test_the_border_says_that_a_typed_answer_is_only_assumed(judge):
    design = paths.replace(KOPS, {"origin": {"tool": "kops", "assumed": {"workload.pods": 100}}})
    question = build_question(decisions.find_decision_by_id("pods"), design, bundled(), None)
    status = render_lower_border(add_answer_status(question, Session(design, judge)), [], 70)
    assert status.plain == "assumed until you answer"


def test_node_groups_are_checked_for_a_departure_once_they_are_changed(judge):
    session = Session(KOPS, judge)

    def list_checked():
        return {decision.id for decision, _ in list_checked_questions(session)}

    before = list_checked()
    assert {"zone-count", "nat", "autoscaler"} <= before
    assert "tool" not in before
    session.answer(decisions.find_decision_by_id("pool-min"), 9, "workers")
    assert list_checked() - before == {"pool-min"}
