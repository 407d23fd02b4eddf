"""The rows of the Export page under "Before you deploy"."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from textual.content import Content
from textual.message import Message

from advisor.decisions.conditions import is_self_managed_stack
from advisor.tui.editing.placeholders import SUBNETS
from advisor.tui.messages import JumpWanted, ViewChosen
from advisor.tui.rendering.theme import ERROR, WARNING
from advisor.tui.screens.export import rows
from advisor.tui.screens.export.review import Review
from advisor.tui.widgets.row_page import PageRow


def iter_checklist_rows(
    review: Review, post: Callable[[Message], object], fill_subnets: Callable[[], object]
) -> Iterator[PageRow]:
    """Yield what stops the export first, then what is left to the user."""
    ready = review.export.ready
    yield from _iter_rejection_rows(review, post)
    for title, notes in review.export.notes.items():
        label = Content.assemble(("▲ ", WARNING), title)
        yield rows.build_text_row(title, label, notes[0], notes)
    if ready and ready.export.design and is_self_managed_stack(ready.export.design):
        yield rows.build_stack_row(ready.export.design)
    for placeholder in review.placeholders:
        row = rows.build_placeholder_row(placeholder)
        if placeholder.path == SUBNETS:
            yield row._replace(action=("fill in", fill_subnets))
        elif not placeholder.fits_a_line:
            yield row
    if problems := rows.build_problems_row(review.comparisons.problems, review.evaluation):
        yield problems._replace(action=("go to Problems", partial(post, ViewChosen("problems"))))
    if ready and not review.export.is_edit:
        yield from rows.iter_note_rows(ready.export)


def _iter_rejection_rows(review: Review, post: Callable[[Message], object]) -> Iterator[PageRow]:
    ready = review.export.ready
    if ready is None:
        return
    for position, error in enumerate(ready.refused):
        jump = (rows.GO_TO_QUESTION, partial(post, JumpWanted(error.path)))
        yield PageRow(
            f"rejected-{position}",
            Content.assemble(("✖ ", ERROR), error.title),
            title=replace(ready, refused=(error,)).refusal,
            about=rows.join_lines(error.message, error.remedy),
            action=jump if error.path else None,
        )
