"""Renders what a question leads with: its recommendation, or else an explanation."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.tui.decision.state import Previews
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.rendering.theme import MUTED, ONE_WAY, RECOMMENDED, SUCCESS, WARNING
from advisor.tui.rendering.wrapping import (
    cut_text,
    fit_phrases,
    fit_whole_phrases,
    fit_whole_sentences,
    split_sentences,
    wrap_text,
)

if TYPE_CHECKING:
    from advisor.recommend import Recommendation

_MAX_EXPLANATION_LINES: Final = 5


def render_lead(
    question: WizardQuestion, previews: Previews, width: int, height: int, *, compact: bool
) -> list[Content]:
    """Render at most ``height`` lines. With ``compact``, the reason follows on the first line."""
    advice = previews.advice
    if advice is not None and advice.recommendation is not None:
        headline = _render_headline(advice.recommendation)
        reason = Content(advice.recommendation.reason)
        for warning in filter(None, (advice.recommendation.caution, advice.note)):
            reason += Content.styled(f" ▲ {warning}", WARNING)
        apart = [cut_text(headline, width), *wrap_text(reason, width, height - 1)]
        together = wrap_text(headline + "  " + reason, width, height)
        return together if compact and (len(together) < len(apart) or not apart[1:]) else apart
    if question.kind is QuestionKind.ONE and not previews.is_complete:
        return [Content.styled("Comparing the options…", MUTED), Content()][:height]
    is_typed = question.kind is QuestionKind.ENTRY
    note = (
        wrap_text(Content(advice.note), width, min(2, height))
        if advice and advice.note and not is_typed
        else []
    )
    if question.choices:
        height = min(height, 2 if compact else 3)
    room = min(_MAX_EXPLANATION_LINES, height)
    why = Content.styled(_shorten_explanation(question, width, room), MUTED)
    if note:  # it says more than half a sentence would
        lines = [*note, *fit_whole_phrases([why], width, room - len(note))]
    else:
        lines = wrap_text(why, width, room)
    if question.kind is QuestionKind.SUBNETS:
        subnets = [Content(subnet) for subnet in question.text.split(", ") if subnet]
        lines += fit_phrases(subnets, width, height - len(lines))
    return lines


def _shorten_explanation(question: WizardQuestion, width: int, height: int) -> str:
    """Return the leading sentences of the explanation. The help has all of it."""
    if question.choices:  # the first sentence says what is asked, and the options say the rest
        return split_sentences(question.why)[0]
    return fit_whole_sentences(question.why, width, height)


def _render_headline(recommendation: Recommendation) -> Content:
    """Render the name of the recommended option, without its reason."""
    parts = [
        (f" {RECOMMENDED} Recommended ", f"bold reverse {SUCCESS}"),
        (f" {recommendation.label}", f"bold {SUCCESS}"),
    ]
    if recommendation.needs_new_cluster:
        parts.append((f" {ONE_WAY} needs a new cluster", WARNING))
    return Content.assemble(*parts)
