"""Converts what the user selects into an answer, and explains rejected answers."""

from __future__ import annotations

from typing import Any

from advisor.errors import AdvisorError
from advisor.model.documents.validation_errors import InvalidDesign
from advisor.tui.questions.question import (
    QuestionChoice,
    QuestionKind,
    WizardQuestion,
)


def get_value_after_choice(question: WizardQuestion, choice: QuestionChoice) -> Any:
    """Return the field's value after ``choice`` is selected, or toggled in a multi-select."""
    if question.kind is not QuestionKind.MANY:
        return choice.value
    return [
        each.value
        for each in question.choices
        if (not each.chosen if each is choice else each.chosen)
    ]


def describe_rejection(error: AdvisorError) -> str:
    """Return why a change was rejected, in one line and without the design's name."""
    if isinstance(error, InvalidDesign):
        return "; ".join(problem.text() for problem in error.problems[:2])
    return error.message
