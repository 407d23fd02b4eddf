"""The dialog that asks for all of an export's placeholders in one form."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Final

from textual import events
from textual.app import App
from textual.content import Content
from textual.widgets import Input

from advisor import decisions
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.report.layout.text import format_count
from advisor.session import apply_changes
from advisor.tui.answers import build_answer_changes, describe_rejection, parse_typed_answer
from advisor.tui.questions import WizardQuestion, build_question
from advisor.tui.screens.dialogs import FormDialog
from advisor.tui.screens.prompts import prompt_for_subnets
from advisor.tui.theme import DONE, ERROR, MUTED, SUCCESS

if TYPE_CHECKING:
    from advisor.tui.open_design import OpenDesign

_SUBNETS: Final = "network.subnets"
"""The one placeholder that does not fit on a line. It has a dedicated form."""


async def fill_placeholders(
    app: App[Any], work: OpenDesign, catalog: Catalog, paths: Sequence[str]
) -> None:
    """Ask for the fields at ``paths`` and apply each value as it is entered."""
    one_line = [path for path in paths if path != _SUBNETS]
    if one_line and not await app.push_screen_wait(PlaceholderForm(work, catalog, one_line)):
        return
    if _SUBNETS in paths:
        await prompt_for_subnets(app, work, catalog)


class PlaceholderForm(FormDialog[bool]):
    """A row per placeholder. Returns whether the user reached the end."""

    REMARK = "An empty row keeps its placeholder."

    def __init__(self, work: OpenDesign, catalog: Catalog, paths: Sequence[str]) -> None:
        self._work, self._catalog, self._paths = work, catalog, tuple(paths)
        questions = map(self._build_question, range(len(paths)))
        super().__init__(
            f"Fill in {format_count(len(paths), 'placeholder')}",
            "",
            {f"  {q.title}": Input(placeholder=q.text, compact=True) for q in questions},
            {"Enter": "next", "Esc": "close"},
        )

    def _build_question(self, row: int) -> WizardQuestion:
        decision = decisions.find_decision_by_path(self._paths[row])
        assert decision is not None, self._paths[row]
        return build_question(decision, self._work.design, self._catalog, None, None)

    def on_descendant_focus(self, event: events.DescendantFocus) -> None:
        """Explain the row that has the focus."""
        self.show_note(self._build_question(self.row).why, MUTED)

    def action_move(self, direction: int) -> None:
        """Apply the current row, and focus the next or previous one."""
        if self._apply(self.row):
            super().action_move(direction)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Go to the next row. After the last one, apply any that a click has skipped, and close."""
        event.stop()
        if self.row < len(self.inputs) - 1:
            self.action_move(1)
        elif all(map(self._apply, range(len(self.inputs)))):
            self.dismiss(True)

    def _apply(self, row: int) -> bool:
        """Apply the text of ``row``, if it has any. Return False if it is invalid."""
        text, question = self.inputs[row].value.strip(), self._build_question(row)
        if not text:
            return True
        design = self._work.design
        try:
            value = parse_typed_answer(question, text, design)
            changes = build_answer_changes(question, value, design)
            self._work.session.evaluate(apply_changes(design, changes))
        except AdvisorError as problem:
            reason = describe_rejection(problem).removeprefix(f"{self._paths[row]}: ")
            self.show_note(f"✖ {question.title}: {reason}", ERROR)
            return False
        self._work.apply(changes, question.title)
        self.labels[row].update(Content.assemble((f"{DONE} ", SUCCESS), question.title))
        return True
