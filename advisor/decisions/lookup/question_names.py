"""Finds the question that an ID, a field path, a title or a synonym names."""

from __future__ import annotations

from functools import cache

from advisor.decisions.decision import Decision
from advisor.decisions.lookup.synonyms import QUESTION_SYNONYMS, normalize_word
from advisor.decisions.questions.zone_count import ZONE_COUNT
from advisor.decisions.registry import find_decision_by_id, find_decision_by_path, registry
from advisor.model.design import Design


def list_questions() -> tuple[Decision, ...]:
    """Return every question: the registry's, and the number of AZs before the list of AZs."""
    questions = registry()
    position = [question.id for question in questions].index("zones")
    return (*questions[:position], ZONE_COUNT, *questions[position:])


def get_question(question_id: str) -> Decision:
    """Return the question with an ID that the code names. Raises ``KeyError`` for any other."""
    return _index_questions_by_id()[question_id]


@cache
def _index_questions_by_id() -> dict[str, Decision]:
    return {question.id: question for question in list_questions()}


def find_question(name: str, design: Design | None = None) -> Decision | None:
    """Return the question with this name. An ID or a field path wins over any other name.

    Of the questions that share a synonym, this returns the one that applies to ``design``.
    """
    name = name.strip()
    if name == ZONE_COUNT.id:
        return ZONE_COUNT
    if exact := find_decision_by_id(name) or find_decision_by_path(name):
        return exact
    named = index_questions_by_name().get(normalize_word(name), [])
    applicable = [each for each in named if design is not None and each.applies(design)]
    return next(iter(applicable or named), None)


def list_question_names(decision: Decision) -> tuple[str, ...]:
    """Return the ID, the title with and without its remark in parentheses, and the synonyms."""
    short_title = decision.title.partition(" (")[0]
    return decision.id, decision.title, short_title, *QUESTION_SYNONYMS.get(decision.id, ())


@cache
def index_questions_by_name() -> dict[str, list[Decision]]:
    """Return the questions by each of their normalized names."""
    index: dict[str, list[Decision]] = {}
    for decision in list_questions():
        for name in dict.fromkeys(map(normalize_word, list_question_names(decision))):
            index.setdefault(name, []).append(decision)
    return index
