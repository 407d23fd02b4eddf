"""Dialogs that answer one question without leaving the current view."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from textual.app import App

from advisor import decisions
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.tui.questions.answers import describe_rejection, parse_typed_answer
from advisor.tui.questions.question import QuestionKind, WizardQuestion, build_question
from advisor.tui.screens.dialogs import AskLine
from advisor.tui.screens.subnet_form import SubnetForm

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign


async def prompt_for_subnets(app: App[Any], work: OpenDesign, catalog: Catalog) -> None:
    """Prompt for the CIDR of an existing VPC and then for its subnets, until the user cancels."""
    for path in ("network.vpc_cidr", "network.subnets"):
        decision = decisions.find_decision_by_path(path)
        assert decision is not None, path
        question = build_question(decision, work.design, catalog, None, None)
        if not await prompt_for_answer(app, work, question):
            return


async def prompt_for_answer(app: App[Any], work: OpenDesign, question: WizardQuestion) -> bool:
    """Prompt for a typed answer to ``question`` and apply it. Return False if cancelled."""
    decision = question.decision
    assert decision is not None, "only a decision has a typed answer"

    async def apply(text: str) -> str:
        try:
            value = parse_typed_answer(question, text, work.design)
            await work.answer(decision, value, question.pool)
        except AdvisorError as problem:
            raise AdvisorError(describe_rejection(problem)) from None
        return text

    text = await app.push_screen_wait(
        SubnetForm(work.design, apply)
        if question.kind is QuestionKind.SUBNETS
        else AskLine(question.title, question.why, question.text, apply)
    )
    return text is not None
