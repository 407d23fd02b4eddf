"""Divides the questions of a step into the screens that Enter leads through."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from advisor.decisions.route import is_follow_up
from advisor.model.vocabulary import Tool
from advisor.tui.questions.question import AnswerStatus, WizardQuestion

_TOOLS_FOR_ONE_PLATFORM: Final = (Tool.KOPS, Tool.EKSCTL, Tool.TERRAFORM, Tool.KUBEADM)


def mark_skipped(questions: Sequence[WizardQuestion], tool: Tool | None) -> list[WizardQuestion]:
    """Mark the screens that have nothing to ask. ``tool`` is the one that the user asked for."""
    skipped = {each.screen for each in questions if _skips_screen(each, tool)}
    skipped -= {each.screen for each in questions if each.status is AnswerStatus.MISSING}
    skipped -= {each.screen for each in questions if each.has_new_finding}
    return [replace(each, is_skipped=each.screen in skipped) for each in questions]


def _skips_screen(question: WizardQuestion, tool: Tool | None) -> bool:
    if question.key == "control-plane":
        return tool in _TOOLS_FOR_ONE_PLATFORM
    if question.key == "api-ranges":  # Export asks for it
        return question.status is AnswerStatus.EXAMPLE
    return question.key == "roles" and not question.choices


def list_screens(questions: Sequence[WizardQuestion]) -> list[range]:
    """Return the positions of each screen's questions."""
    screens: list[range] = []
    for position, question in enumerate(questions):
        if position and question.screen and question.screen == questions[position - 1].screen:
            screens[-1] = range(screens[-1].start, position + 1)
        else:
            screens.append(range(position, position + 1))
    return screens


def find_screen(questions: Sequence[WizardQuestion], position: int) -> range:
    """Return the positions of the questions that share a screen with the one at ``position``."""
    alone = range(position, position + 1)
    return next((screen for screen in list_screens(questions) if position in screen), alone)


def find_next_screen(questions: Sequence[WizardQuestion], position: int) -> int | None:
    """Return the position at which the next screen opens, or None at the end of the step.

    A screen opens at an example value, which only the user can replace.
    """
    for screen in list_screens(questions):
        if screen.start > position and not questions[screen.start].is_skipped:
            examples = (at for at in screen if questions[at].status is AnswerStatus.EXAMPLE)
            return next(examples, screen.start)
    return None


def find_follow_up(questions: Sequence[WizardQuestion], position: int) -> int | None:
    """Return the next row of this screen at which Enter stops, on the way to a new finding.

    The follow-up questions before that one are stops too, because they can be its cause.
    """
    later = range(position + 1, find_screen(questions, position).stop)
    marked = next((row for row in later if questions[row].has_new_finding), None)
    if marked is None:
        return None
    return next(row for row in later if row == marked or is_follow_up(questions[row].key))


def find_next_row(questions: Sequence[WizardQuestion], position: int) -> int | None:
    """Return the row to open after an answer: one that needs the user's value, or else the next."""
    screen = find_screen(questions, position)
    for row in screen:
        if row != position and questions[row].status in (
            AnswerStatus.EXAMPLE,
            AnswerStatus.MISSING,
        ):
            return row
    return position + 1 if position + 1 in screen else None
