"""The form of the Export tab. Enter walks from the tool down to the button that writes."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, ClassVar, Final

from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.content import Content
from textual.message import Message
from textual.widget import Widget
from textual.widgets import Button, Checkbox, Input

from advisor.actions.export.form_values import DOMAIN, can_go_without_domain
from advisor.decisions.conditions import goes_without_domain
from advisor.decisions.wording.field_titles import name_field
from advisor.errors import AdvisorError
from advisor.text import capitalize_first
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.rendering.theme import ERROR
from advisor.tui.screens.decide.prompts import prompt_for_subnets
from advisor.tui.screens.export.form_answers import FOLDER, SUBNETS, FormAnswers
from advisor.tui.screens.export.form_rows import ExportRow, FormButton, TextRow
from advisor.tui.screens.export.notes import PLAIN_HTTP
from advisor.tui.widgets.form import CheckField

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign

TOOL: Final = "tool"
WRITE: Final = "write"
_NO_DOMAIN: Final = "no-domain"


class ExportForm(VerticalScroll, can_focus=False, inherit_bindings=False):
    """Each value is applied when its input is left. An empty input keeps the earlier value."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "continue", "Continue", id="form.confirm"),
        Binding("tab,down", "move(1)", "Next field", show=False, id="export.fill"),
        Binding("shift+tab,up", "move(-1)", show=False),
        Binding("escape", "stop_typing", "Stop typing", key_display="Esc", id="export.leave_form"),
    ]

    @dataclass
    class Pressed(Message):
        """The user wants another tool, or to write."""

        key: str

    class Changed(Message):
        """The focus, a value or the error has changed."""

    def __init__(
        self, work: OpenDesign, answers: FormAnswers, wait_for_rows: Callable[[], Awaitable[object]]
    ) -> None:
        super().__init__(classes="pane")
        self._work, self._answers, self._wait_for_rows = work, answers, wait_for_rows
        self.tool, self.button = FormButton(), FormButton()
        self.rows = {
            TOOL: ExportRow(TOOL, "Tool", self.tool),
            WRITE: ExportRow(WRITE, "", self.button),
        }
        self.rows[WRITE].add_class("-main")
        self.error = Content()
        """Why the last value was rejected."""
        self.verb = "Write"
        """What the button does, for the footer."""
        self._applying = asyncio.Lock()
        """A click on the button both leaves an input and submits it."""

    def compose(self) -> ComposeResult:
        """Create the rows that every export has."""
        yield from self.rows.values()

    @property
    def current_row(self) -> ExportRow:
        """The row that has the focus, or else the button's."""
        focused = (row for row in self.rows.values() if row.control is self.screen.focused)
        return next(focused, self.rows[WRITE])

    @property
    def enter_label(self) -> str:
        """What Enter does."""
        return self.verb if self.current_row.key == WRITE else "Continue"

    def count_missing_values(self) -> int:
        """Return how many values a write would lack. It accepts the suggestions."""
        return sum(row.is_missing for row in self.rows.values())

    def focus_row(self, key: str) -> None:
        """Give a row the next key."""
        self.screen.set_focus(self.rows.get(key, self.rows[WRITE]).control)

    def show(self) -> None:
        """Draw a row for each value of ``answers``."""
        keys = [TOOL, *self._answers.list_keys(), WRITE]
        if DOMAIN in keys and can_go_without_domain(self._work.design):
            keys.insert(keys.index(DOMAIN) + 1, _NO_DOMAIN)
        if keys != list(self.rows):
            self._replace_rows(keys)
        for row in self.rows.values():
            self._draw_value(row)
        self._draw_labels()

    def _replace_rows(self, keys: Sequence[str]) -> None:
        earlier, current = self.rows, self.current_row.key
        self.rows = {
            key: earlier.pop(key) if key in earlier else self._add_row(key) for key in keys
        }
        if current not in keys:
            self.focus_row(TOOL)
        self.remove_children(earlier.values())
        order: list[Widget] = [*self.rows.values(), *self.children]  # removing takes a moment
        self.sort_children(key=order.index)

    def _add_row(self, key: str) -> ExportRow:
        if key == _NO_DOMAIN:
            row = ExportRow(key, "", CheckField(key, "No domain yet"))
            row.about = Content(PLAIN_HTTP)
        elif key == SUBNETS:
            row = ExportRow(key, name_field(key), FormButton())
        else:
            row = TextRow(key, "Folder" if key == FOLDER else name_field(key))
        self.mount(row)
        return row

    def _draw_value(self, row: ExportRow) -> None:
        if isinstance(row.control, CheckField):
            with self.prevent(Checkbox.Changed):
                row.control.value = goes_without_domain(self._work.design)
        elif row.key not in (TOOL, WRITE):
            text, row.about = self._answers.describe(row.key)
            if isinstance(row, TextRow):
                row.show(text)
                text = row.text and text  # a suggestion counts until it is deleted
            elif isinstance(row.control, FormButton):
                row.control.label = Content(text or "Choose…")
            row.is_missing = row.key in self._answers.missing and not text

    def _draw_labels(self) -> None:
        width, current = max(len(row.title) for row in self.rows.values()), self.current_row
        for row in self.rows.values():
            row.draw_label(width, is_current=row is current)

    def on_descendant_focus(self) -> None:
        """Move the cursor."""
        self._draw_labels()

    async def submit(self) -> bool:
        """Apply every input. If a value is rejected, go to it and return False."""
        for row in list(self.rows.values()):
            if not await self._apply(row, accepts_suggestion=True):
                self.focus_row(row.key)
                return False
        self._work.is_name_confirmed = True
        return True

    async def _apply(self, row: ExportRow, *, accepts_suggestion: bool = False) -> bool:
        if not isinstance(row, TextRow):
            return True
        async with self._applying:
            is_missing, self.error = row.key in self._answers.missing, Content()
            try:
                if row.text and row.is_edited:
                    await self._answers.set_text(row.key, row.text)
                elif row.text and is_missing and accepts_suggestion:
                    await self._answers.accept_suggestion(row.key)
            except AdvisorError as problem:
                reason = describe_rejection(problem).removeprefix(f"{row.key}: ")
                self.error = Content.styled(f"✖ {capitalize_first(reason)}", ERROR)
            else:
                if row.text or not is_missing:  # a suggestion that was deleted does not return
                    row.reset()
            self.show()
            self.post_message(self.Changed())
            return not self.error

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Outside an input, Escape leaves the tab."""
        return action != "stop_typing" or isinstance(self.current_row, TextRow)

    @in_background()
    async def action_continue(self) -> None:
        """Accept the current row and go to the next one, or press the button."""
        row = self.current_row
        if row.key == WRITE:
            self.post_message(self.Pressed(WRITE))
            return
        if row.key == SUBNETS and row.is_missing:
            await prompt_for_subnets(self.app, self._work)
            await self._wait_for_rows()  # some tools have an export only now
        if await self._apply(row, accepts_suggestion=True):
            if row.key == DOMAIN and self._work.design.load_balancing.domain:
                row = self.rows.get(_NO_DOMAIN, row)  # that question is answered too
            self._focus_beside(row, 1)

    @in_background()
    async def action_move(self, direction: int) -> None:
        """Apply typed text, and go to the next or the previous row."""
        row = self.current_row
        if await self._apply(row):
            self._focus_beside(row, direction)

    def _focus_beside(self, row: ExportRow, direction: int) -> None:
        keys = list(self.rows)
        if row.key in keys:
            self.focus_row(keys[(keys.index(row.key) + direction) % len(keys)])

    @in_background()
    async def action_stop_typing(self) -> None:
        """Keep valid text, and go to the button, where every key is a command again."""
        row = self.current_row
        if not await self._apply(row) and isinstance(row, TextRow):
            row.reset()
            self.error = Content()
            self.show()
        self.focus_row(WRITE)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Treat Enter in an input like Enter anywhere else."""
        event.stop()
        self.action_continue()

    @in_background()
    async def on_input_blurred(self, event: Input.Blurred) -> None:
        """Apply a value that a click leaves. A dialog or another window leaves none."""
        row = event.input.parent
        is_left = self.app.app_focus and self.screen.is_active
        if isinstance(row, TextRow) and row.is_edited and is_left:
            await self._apply(row)

    @in_background()
    async def on_checkbox_changed(self, event: Checkbox.Changed) -> None:
        """Go without a domain, or ask for one again."""
        try:
            await self._answers.set_without_domain(is_wanted=event.value)
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)
        self.show()

    @in_background()
    async def on_button_pressed(self, event: Button.Pressed) -> None:
        """Ask for the subnets, or report the press."""
        key = next(row.key for row in self.rows.values() if row.control is event.button)
        if key == SUBNETS:
            await prompt_for_subnets(self.app, self._work)
        else:
            self.post_message(self.Pressed(key))
