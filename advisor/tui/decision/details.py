"""Renders what the table has no room to say about the highlighted option."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.report.wording.setup import explain_setup
from advisor.tui.decision.consequences import (
    list_consequences,
    list_failure_causes,
    render_finding,
)
from advisor.tui.questions.question import QuestionChoice
from advisor.tui.rendering.theme import FRAME, WARNING
from advisor.tui.rendering.wrapping import (
    count_fitting_texts,
    fit_phrases,
    fit_whole_phrases,
    split_sentences,
    wrap_text,
)

if TYPE_CHECKING:
    from advisor.recommend import OptionRow
    from advisor.rules import Finding

_HEIGHT_WITH_RULE: Final = 3
_MAX_DETAIL_WORDS: Final = 24


def render_option_details(
    choice: QuestionChoice,
    row: OptionRow | None,
    visible: str,
    size: tuple[int, int],
    findings: Sequence[Finding] = (),
) -> list[Content]:
    """Render the trade-off and the consequences that the ``visible`` text lacks.

    ``findings`` are those of the current answer, which has no consequences.
    """
    width, height = size
    phrases = [*map(render_finding, findings)]
    phrases += [*list_consequences(row, scenarios=()), *list_failure_causes(row)] if row else []
    phrases = [phrase for phrase in phrases if phrase.plain.removeprefix("▲ ") not in visible]
    if row and row.setup and (step := explain_setup(row)):
        phrases.insert(0 if row.setup.kind.is_left_out else len(phrases), Content(step))
    if choice.written:
        sentences = choice.written.sentences.items()
        unseen = [Content(sentence) for phrase, sentence in sentences if phrase not in visible]
        if findings or (row and row.caused_problems):  # the row only counts them
            return _render_whole_phrases(
                choice.label, [*phrases[: len(findings) or 1], *unseen], size
            )
        if choice.chosen:  # the question opens here, with only what its row has no room for
            without_rule = width, min(height, _HEIGHT_WITH_RULE - 1)
            return _render_whole_phrases(choice.label, unseen, without_rule)
        # The worst consequence for this design comes before what holds for any design.
        ranked = [*filter(None, (*phrases, _shorten_detail(choice.written.detail)))]
        return _render_whole_phrases(choice.label, [*unseen, *ranked[:1]], size)
    tradeoff = Content("" if choice.tradeoff in visible else choice.tradeoff)
    if not (phrases or tradeoff):
        return []
    if height < _HEIGHT_WITH_RULE:
        title = Content.styled(f"{choice.label}:", "bold")
        first, *others = phrases or [tradeoff]
        return fit_phrases([title + " " + first, *others], width, height)
    room = height - 1
    lines = wrap_text(tradeoff, width, room - bool(phrases)) if tradeoff else []
    lines += fit_phrases(phrases, width, room - len(lines))
    return [_render_rule(choice.label, width), *lines]


def render_displaced_answers(row: OptionRow | None, width: int, height: int) -> list[Content]:
    """Render the earlier answers that an option changes, each with its new value."""
    if row is None or row.is_current:
        return []
    from advisor.tui.questions import changed_answers  # not for the first paint

    settings = changed_answers.list_displaced_answers(row)
    # "Cilium" alone would not tell that it replaces "Cilium (ENI mode)".
    texts = [
        each.describe("→") if each.after in each.before else f"{each.title} → {each.after}"
        for each in settings
    ]
    if not texts:
        return []
    texts = [*(f"{text};" for text in texts[:-1]), texts[-1]]
    texts[0] = f"Also changes {texts[0]}"
    return fit_phrases([Content.styled(text, WARNING) for text in texts], width, height)


def _shorten_detail(detail: str) -> Content:
    """Return the leading sentences of an option's text. The help has all of it."""
    sentences = split_sentences(detail)
    return Content(" ".join(sentences[: count_fitting_texts(sentences, _MAX_DETAIL_WORDS)]))


def _render_whole_phrases(
    title: str, phrases: list[Content], size: tuple[int, int]
) -> list[Content]:
    """Give each phrase its own lines, and leave those that do not fit to the help."""
    width, height = size
    if height < _HEIGHT_WITH_RULE:
        named = [Content.styled(title, "bold"), *phrases]
        lines = fit_whole_phrases(named, width, height)
        return lines if lines != named[:1] else fit_whole_phrases(phrases, width, height)
    room = height - 1
    lines = []
    for phrase in phrases:
        lines += fit_whole_phrases([phrase], width, room - len(lines))
    return [_render_rule(title, width), *lines][:height] if lines else []


def render_typed_details(row: OptionRow | None, width: int, height: int) -> list[Content]:
    """Render the cost and the consequences of the value that is being typed."""
    if row is None:
        return []
    change = f" ({row.change_text})" if row.change_text else ""
    cost = "" if row.refused else f" {row.cost_text}/month{change}"
    title = Content.assemble((f"{row.option.label}:", "bold"), cost)
    return fit_phrases([title, *list_consequences(row)], width, height)


def _render_rule(title: str, width: int) -> Content:
    rule = Content.assemble(("─ ", FRAME), (title, "bold"), (f" {'─' * width}", FRAME))
    return rule.truncate(width)
