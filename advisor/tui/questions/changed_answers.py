"""Finds the rows of the list of answers that an option or an edit changes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from advisor.recommend.difference import compare_settings
from advisor.text import join_first
from advisor.tui.questions.answer_rows import MORE

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.design import Design

_MAX_TITLES: Final = 2


def list_changed_answers(before: Design, after: Design, catalog: Catalog) -> dict[str, str]:
    """Return the new text of each row that differs, by its title. ``MORE`` has the rest."""
    answers, others = compare_settings(before, after, catalog)
    changed = {answer.title: answer.after for answer in answers}
    if others:
        changed[MORE] = join_first([setting.title for setting in others], _MAX_TITLES)
    return changed
