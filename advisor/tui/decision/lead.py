"""Renders what a question leads with: its recommendation, or else an explanation."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from textual.content import Content

from advisor.tui.decision.state import Previews
from advisor.tui.questions import QuestionKind, WizardQuestion
from advisor.tui.theme import MUTED, ONE_WAY, RECOMMENDED, SUCCESS, WARNING
from advisor.tui.wrapping import fit_phrases, wrap_text

if TYPE_CHECKING:
    from advisor.recommend import Recommendation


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
        apart = [headline.truncate(width, ellipsis=True), *wrap_text(reason, width, height - 1)]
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
    # The first sentence says what is asked. Only a text needs the rest, which gives its format.
    summary = (
        re.split(r"(?<=[.?]) (?=[A-Z])", question.why)[0] if question.choices else question.why
    )
    why = Content.styled(summary, MUTED)
    room = height if question.kind is QuestionKind.MORE else min(4, height)  # it lists questions
    lines = [*note, *wrap_text(why, width, room - len(note))]
    if question.can_read_vpc:
        offer = " to browse the VPCs in AWS CLI output or in your account."
        key = ("b", "bold $text-primary")
        lines += wrap_text(Content.assemble("Press ", key, offer), width, height - len(lines))
    if question.kind is QuestionKind.SUBNETS:
        subnets = [Content(subnet) for subnet in question.text.split(", ") if subnet]
        lines += fit_phrases(subnets, width, height - len(lines))
    return lines


def _render_headline(recommendation: Recommendation) -> Content:
    parts = [
        (f" {RECOMMENDED} Recommended ", f"bold reverse {SUCCESS}"),
        (f" {recommendation.label}", f"bold {SUCCESS}"),
    ]
    if not recommendation.is_current:
        parts += [(" (press ", MUTED), ("y", "bold $text-primary"), (")", MUTED)]
    if recommendation.needs_new_cluster:
        parts.append((f" {ONE_WAY} needs a new cluster", WARNING))
    return Content.assemble(*parts)


def render_runner_up(previews: Previews, width: int) -> list[Content]:
    """Render why to leave the current answer, or else when to choose another option."""
    advice = previews.advice
    if advice is None or (recommendation := advice.recommendation) is None:
        return []
    current = advice.current_row
    is_compared = current is None or current.option.value == recommendation.runner_up_value
    if recommendation.reason_to_change and not is_compared:
        text = Content.assemble(("Why change: ", MUTED), recommendation.reason_to_change)
    else:
        text = Content.styled(recommendation.runner_up, MUTED)
    return wrap_text(text, width, 3) if text else []
