"""The rows of the Export page that list the irreversible answers, and lead to their questions."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial

from textual.content import Content

from advisor.changes.update_behavior import is_irreversible
from advisor.compare import format_decision_value
from advisor.decisions import Decision, get_answer, list_applicable_decisions
from advisor.model.design import Design
from advisor.text import format_count
from advisor.tui.rendering.theme import MUTED, ONE_WAY
from advisor.tui.screens.export.rows import build_text_row
from advisor.tui.screens.export.sections import IRREVERSIBLE, Section
from advisor.tui.widgets.row_page import PageRow


def build_irreversible_section(design: Design, ask: Callable[[str], object]) -> Section | None:
    """Build the section, if there is such an answer. ``ask`` opens the question for a field."""
    answers = {
        decision: format_decision_value(decision, design)
        for decision in list_applicable_decisions(design)
        if is_irreversible(design, decision.path) and get_answer(decision, design) is not None
    }
    if not answers:
        return None
    count = format_count(len(answers), "irreversible answer")
    summary = build_text_row(
        IRREVERSIBLE,
        Content(count),
        "Check these answers now, because they are hard or impossible to undo later.",
        [f"{each.title}: {answer}. {each.one_way}" for each, answer in answers.items()],
    )
    summary = summary._replace(title=count, value=Content.styled(ONE_WAY, MUTED))
    return Section(summary, partial(_iter_answer_rows, answers, ask))


def _iter_answer_rows(
    answers: Mapping[Decision, str], ask: Callable[[str], object]
) -> Iterator[PageRow]:
    for decision, answer in answers.items():
        yield PageRow(
            f"{IRREVERSIBLE}-{decision.id}",
            Content(decision.title),
            note=answer,
            title=decision.title,
            about=Content(f"{answer}. {decision.one_way}"),
            action=("edit", partial(ask, decision.path)),
        )
