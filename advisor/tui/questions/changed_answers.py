"""Finds the rows of the list of answers that an option or an edit changes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final

from advisor import decisions
from advisor.decisions.route import get_screen_title
from advisor.model.derived_fields import (
    DESCRIPTIVE_FIELDS,
    has_derived_architecture,
    list_given_fields,
)
from advisor.recommend.main_answers import compare_main_answers
from advisor.recommend.options.option_rows import iter_field_changes
from advisor.text import join_first
from advisor.tui.questions.answer_rows import MORE

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.design import Design

_MAX_TITLES: Final = 2


def list_changed_answers(before: Design, after: Design, catalog: Catalog) -> dict[str, str]:
    """Return the new text of each row that differs, by its title."""
    rows = [row for row in compare_main_answers((before, after), catalog) if row.differs]
    changed = {row.title: row.texts[1] or "does not apply" for row in rows}
    if titles := _list_advanced_changes(before, after):
        changed[MORE] = join_first(titles, _MAX_TITLES)
    return changed


def _list_advanced_changes(before: Design, after: Design) -> list[str]:
    """Return the titles of the changed questions that have no row.

    A new design derives dozens of settings that the user never saw, so only the user's answers
    count there. In a preset or a running cluster, any setting does.
    """
    is_planned = has_derived_architecture(before) and not before.origin.exists
    given, titles = list_given_fields(before), []
    for change in iter_field_changes(before, after):
        question = decisions.find_decision_by_path(change.path)
        if question is None or question.pool or get_screen_title(question.id):
            continue
        if change.path not in DESCRIPTIVE_FIELDS and (change.path in given or not is_planned):
            titles.append(question.title)
    return titles
