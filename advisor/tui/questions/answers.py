"""Converts what the user selects or types into an answer, and explains rejected answers."""

from __future__ import annotations

import re
from typing import Any, Final

from advisor import decisions
from advisor.decisions import Input
from advisor.decisions.lookup.typed_values import parse_number
from advisor.decisions.notation import (
    STRUCTURED_INPUTS,
    parse_structured_answer,
)
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.documents.validation_errors import InvalidDesign
from advisor.session import Changes
from advisor.tui.questions.question import (
    QuestionChoice,
    QuestionKind,
    WizardQuestion,
)

_THOUSANDS: Final = re.compile(r"\d{1,3}(,\d{3})+(\.\d+)?")


def get_value_after_choice(question: WizardQuestion, choice: QuestionChoice) -> Any:
    """Return the field's value after ``choice`` is selected, or toggled in a multi-select."""
    if question.kind is not QuestionKind.MANY:
        return choice.value
    return [
        each.value
        for each in question.choices
        if (not each.chosen if each is choice else each.chosen)
    ]


def build_answer_changes(question: WizardQuestion, value: Any, design: Design) -> Changes:
    """Return the design changes that set ``value`` as the answer to ``question``."""
    if question.decision is None:
        return {}
    return decisions.build_offered_answer_patch(question.decision, value, design, question.pool)


def parse_typed_answer(question: WizardQuestion, text: str, design: Design) -> Any:
    """Parse ``text`` as an answer to ``question``, raising an error if it is invalid."""
    decision = question.decision
    if decision is None:
        raise AdvisorError("Cannot enter a typed answer for this question.")
    stripped = text.strip()
    if not stripped and decision.optional:
        return None
    if decision.input in STRUCTURED_INPUTS:
        return parse_structured_answer(decision.input, stripped, design)
    if decision.input == Input.NUMBER:
        return parse_number(
            decision, stripped.replace(",", "") if _THOUSANDS.fullmatch(stripped) else stripped
        )
    if decision.input in (Input.RANGES, Input.MANY):
        return [word for word in re.split(r"[,\s]+", stripped) if word]
    return stripped


def describe_rejection(error: AdvisorError) -> str:
    """Return why a change was rejected, in one line and without the design's name."""
    if isinstance(error, InvalidDesign):
        return "; ".join(problem.text() for problem in error.problems[:2])
    return error.message
