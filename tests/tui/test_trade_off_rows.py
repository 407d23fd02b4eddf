"""Every written trade-off of the EKS, kops and external etcd routes, as the pane draws it."""

import pytest

from advisor import decisions
from advisor.actions.new_design import suggest_designs
from advisor.model.vocabulary import Environment, NetworkAccess
from advisor.session import Session
from advisor.tui.questions.question import build_question
from advisor.tui.threads.previews import iter_previews
from tests.support.new_design import build_answers
from tests.tui.test_decision_layout import SMALL, USUAL, lay_out
from tests.unit.recommend.sessions import answer, get_context

pytestmark = pytest.mark.slow

WIDE = (116, 18)
"""A pane with space for both columns. At 120x40, the list of answers leaves it 75 columns."""
ANSWERS = {
    "eks": {},
    "kops": {"control-plane": False},
    "external-etcd": {"etcd-topology": "dedicated"},
}


@pytest.fixture(scope="module", params=ANSWERS)
def route(request, catalog):
    """The questions with written trade-offs, each with its evaluated options."""
    context = get_context()
    first = build_answers(Environment.PRODUCTION, 100, None, "eu-central-1", NetworkAccess.PUBLIC)
    design = suggest_designs(first, context.judgement).designs[0].evaluation.design
    session = Session(
        design, context.evaluate, rules=context.rules, chooses_tool_last=True, keeps_answers=True
    )
    for question, value in ANSWERS[request.param].items():
        answer(session, question, value)
    offered = [each for each in decisions.list_wizard_decisions(session.design) if not each.pool]
    questions = [build_question(each, session.design, catalog, None) for each in offered]
    written = [each for each in questions if any(choice.written for choice in each.choices)]
    assert len(written) > 12
    return [(each, list(iter_previews(session, each, 0))[-1]) for each in written]


@pytest.mark.long(except_first=True)
@pytest.mark.parametrize("size", [SMALL, USUAL, WIDE], ids=["80x24", "120x40", "wide"])
def test_each_option_shows_both_sides_uncut(route, size):
    for question, previews in route:
        for cursor, choice in enumerate(question.choices):
            lines = lay_out((question, previews), size, cursor)
            (row,) = (line.text.plain for line in lines if line.option == cursor)
            pane = "\n".join(line.text.plain for line in lines)
            assert "…" not in pane
            assert choice.written.good_for in (row if size == WIDE else pane), pane
            assert (choice.needs or choice.written.drawback) in pane, pane


def test_options_that_cannot_be_built_come_last_with_what_they_need(route):
    for question, previews in route:
        is_blocked = [not row.can_be_built for _, row in sorted(previews.rows.items())]
        assert is_blocked == sorted(is_blocked), question.key
        assert is_blocked == [bool(choice.needs) for choice in question.choices], question.key


def test_a_reason_joins_no_two_points_and_its_runner_up_can_be_built(route):
    for question, previews in route:
        if recommendation := previews.advice.recommendation:
            assert not any(joint in recommendation.reason for joint in ("; ", ": ", ", and "))
            blocked = [choice.value for choice in question.choices if choice.needs]
            assert recommendation.runner_up_value not in blocked
