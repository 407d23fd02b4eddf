"""The texts in the border of the decision pane."""

from __future__ import annotations

from typing import Final

from textual.content import Content

from advisor.tui.questions.question import AnswerStatus, WizardQuestion
from advisor.tui.rendering.theme import MUTED, ONE_WAY, WARNING

_STATUS_STYLES: Final = {
    AnswerStatus.GIVEN: "$foreground",
    AnswerStatus.EXAMPLE: WARNING,
    AnswerStatus.MISSING: WARNING,
    AnswerStatus.ASSUMED: WARNING,
}


def render_question_title(question: WizardQuestion, place: str, width: int) -> Content:
    """Render the question. ``place`` is its position in a list of answers that is folded away."""
    title = Content(question.prompt)
    if question.one_way:
        mark = f" · {ONE_WAY} irreversible"
        fits = title.cell_length + len(mark) <= width
        title += Content.styled(mark if fits else f" {ONE_WAY}", f"not bold {WARNING}")
    if place and title.cell_length + len(place) + len(" · ") <= width:
        return Content.styled(f"{place} · ", f"not bold {MUTED}") + title
    return title


def render_answer_status(question: WizardQuestion, width: int) -> Content:
    """Render the name that the answer has in reports, and where it comes from."""
    if question.status is None:
        return Content(question.title)
    status = Content.styled(question.status.value, _STATUS_STYLES.get(question.status, MUTED))
    named = Content(f"{question.title} · ") + status
    return named if named.cell_length <= width else status
