"""The view model of the screen for the roles, the tags and the account."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from advisor import decisions
from advisor.decisions.questions.company import list_missing_oidc_questions
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.store.defaults import TEAM_FILE
from advisor.tui.questions.question import AnswerStatus, WizardQuestion

if TYPE_CHECKING:
    from advisor.actions.company_defaults import CompanyDefaults
    from advisor.model.design import Design


def add_company_status(
    question: WizardQuestion, design: Design, defaults: CompanyDefaults | None
) -> WizardQuestion:
    """Return ``question`` with where its answer comes from, if it is one of the company's."""
    decision = question.decision
    if decision is None or question.assumed:
        return question
    if defaults and decision.path in defaults.list_used_fields(design):
        is_shared = any(file.name == TEAM_FILE for file in defaults.files[decision.path])
        status = AnswerStatus.TEAM_DEFAULT if is_shared else AnswerStatus.USER_DEFAULT
        return replace(question, status=status)
    if decision.path not in COMPANY_FIELDS:
        return question
    if decision in list_missing_oidc_questions(design):
        return replace(question, status=AnswerStatus.MISSING)
    is_given = bool(decisions.get_answer(decision, design))
    return replace(question, status=AnswerStatus.GIVEN if is_given else None)
