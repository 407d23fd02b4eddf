"""The texts in the border of the decision pane."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from textual.content import Content

from advisor.tui.questions.question import AnswerStatus, WizardQuestion
from advisor.tui.rendering.theme import MUTED, ONE_WAY, WARNING
from advisor.tui.rendering.wrapping import fit_whole_phrases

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


def render_lower_border(question: WizardQuestion, keys: Sequence[Content], width: int) -> Content:
    """Render where the answer comes from, and the first of the question's ``keys`` that fit."""
    status = Content()
    if question.status is not None:
        status = Content.styled(question.status.value, _STATUS_STYLES.get(question.status, MUTED))
    fitting = fit_whole_phrases(keys, width - status.cell_length - len(" · "), 1)
    return Content(" · ").join(part for part in (status, *fitting) if part)
