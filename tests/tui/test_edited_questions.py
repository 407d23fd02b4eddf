"""Undo and redo know the question that they change, and where the wizard asks it."""

import pytest

from advisor import presets
from advisor.decisions import find_decision_by_id
from advisor.session import EditedQuestion, Session
from advisor.tui.questions.field_lookup import locate_edited_question


def test_the_history_keeps_the_question_of_an_answer(judge):
    session = Session(presets.load("ha-kops"), judge)
    session.answer(find_decision_by_id("pool-max"), 30, "workers")
    answered = EditedQuestion("pool-max", "workers")
    assert (session.undo_question, session.redo_question) == (answered, None)
    session.undo()
    assert (session.undo_question, session.redo_question) == (None, answered)
    session.redo()
    assert session.undo_question == answered
    session.replace(presets.load("dev"), "No answer")
    assert session.undo_question is None


@pytest.mark.parametrize(
    ("question", "pool", "key"),
    [
        pytest.param("etcd-topology", None, "etcd-topology", id="a question"),
        pytest.param("pool-max", "workers", "pool-max@workers", id="a node group's question"),
        pytest.param("pool-types", "workers", "pools", id="the Nodes screen has the types"),
        pytest.param("pools", None, "pools", id="an edit of the node groups"),
        pytest.param("tool", None, None, id="Export asks for the tool"),
        pytest.param("etcd-members", None, None, id="no longer offered"),
    ],
)
def test_where_an_edited_question_is_asked(question, pool, key):
    found = locate_edited_question(EditedQuestion(question, pool), presets.load("ha-kops"), None)
    assert (found and found.key) == key
