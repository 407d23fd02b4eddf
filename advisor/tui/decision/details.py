"""Renders what the table has no room to say about the highlighted option."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.tui.decision.consequences import list_consequences, list_failure_causes
from advisor.tui.questions import QuestionChoice
from advisor.tui.theme import FRAME, MUTED
from advisor.tui.wrapping import fit_phrases, wrap_text

if TYPE_CHECKING:
    from advisor.recommend import OptionRow

_HEIGHT_WITH_RULE: Final = 3


def render_option_details(
    choice: QuestionChoice, row: OptionRow | None, visible: str, size: tuple[int, int]
) -> list[Content]:
    """Render the trade-off, causes and dependent changes that the ``visible`` text lacks."""
    width, height = size
    phrases = [*list_consequences(row, scenarios=()), *list_failure_causes(row)] if row else []
    phrases = [phrase for phrase in phrases if phrase.plain not in visible]
    tradeoff = Content("" if choice.facts or choice.tradeoff in visible else choice.tradeoff)
    changes = _render_dependent_changes(row, width) if row else []
    if not (phrases or tradeoff or changes):
        return []
    if height < _HEIGHT_WITH_RULE:
        title = Content.styled(f"{choice.short_label}:", "bold")
        first, *others = phrases or [tradeoff] if phrases or tradeoff else changes
        return fit_phrases([title + " " + first, *others], width, height)
    room = height - 1 - len(changes)
    lines = wrap_text(tradeoff, width, room - bool(phrases)) if tradeoff else []
    lines += fit_phrases(phrases, width, room - len(lines))
    return [_render_rule(choice.short_label, width), *lines, *changes]


def render_typed_details(row: OptionRow | None, width: int, height: int) -> list[Content]:
    """Render the cost and the consequences of the value that is being typed."""
    if row is None:
        return []
    change = f" ({row.change_text})" if row.change_text else ""
    cost = "" if row.refused else f" {row.cost_text}/month{change}"
    title = Content.assemble((f"{row.option.label}:", "bold"), cost)
    return fit_phrases([title, *list_consequences(row)], width, height)


def _render_dependent_changes(row: OptionRow, width: int) -> list[Content]:
    changes = [
        Content.assemble((f"{change.title}: ", MUTED), f"{change.before} → {change.after}")
        for change in row.dependent_changes
    ]
    label = Content.styled("Also changes  ", f"bold {MUTED}")
    return [label + line for line in fit_phrases(changes, width - len(label), 1)]


def _render_rule(title: str, width: int) -> Content:
    rule = Content.assemble(("─ ", FRAME), (title, "bold"), (f" {'─' * width}", FRAME))
    return rule.truncate(width)
