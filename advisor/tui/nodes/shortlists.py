"""Replaces the hundreds of instance types with the few that suit a design."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from advisor.tui.questions.question import QuestionKind, WizardQuestion

if TYPE_CHECKING:
    from advisor.session import Session


def shorten_option_list(question: WizardQuestion, session: Session) -> WizardQuestion:
    """Return ``question`` with the instance types that its screen compares."""
    if question.kind is QuestionKind.POOLS:
        from advisor.tui.nodes.question import build_nodes_question  # not for the first paint

        return build_nodes_question(question, session)
    decision = question.decision
    if decision is None or decision.options_from != "instance-types":
        return question
    if question.kind is not QuestionKind.LIST:
        return question
    return replace(question, choices=())  # too many to evaluate, so a dialog searches them
