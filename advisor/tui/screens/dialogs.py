"""The modal dialogs: their common frame, and those that confirm, ask for text or show it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from functools import partial
from inspect import isawaitable
from pathlib import Path
from typing import Any, ClassVar, NamedTuple, TypeVar

from textual import events
from textual import work as in_background
from textual.app import App, ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Input, OptionList, Static

from advisor.errors import AdvisorError
from advisor.tui.rendering.theme import ERROR, KEY, MUTED
from advisor.tui.widgets.key_hints import KeyHints

T = TypeVar("T")

CANCEL_BINDING: BindingType = Binding("escape", "dismiss(None)", "Cancel", id="dialog.cancel")


class Dialog(ModalScreen[T | None]):
    """A box with a title, an introduction, a body, a note and key hints. Esc returns None."""

    # Textual would look for a relative path beside each subclass.
    CSS_PATH = Path(__file__).resolve().with_name("dialogs.tcss")
    REMARK: ClassVar[str] = ""
    """A sentence after the key hints."""

    def __init__(self, title: str, text: str = "", keys: Mapping[str, str] | None = None) -> None:
        super().__init__()
        self._title, self._introduction, self._keys = title, text, keys
        self._note = Static(classes="dialog-note")

    def compose(self) -> ComposeResult:
        """Create the frame around ``compose_body``."""
        with Vertical(classes="dialog"):
            if self._title:
                yield Static(Content(self._title), classes="dialog-title")
            if self._introduction:
                yield Static(Content.styled(self._introduction, MUTED), classes="dialog-text")
            yield from self.compose_body()
            yield self._note
            if self._keys:
                yield KeyHints(self._keys, self.REMARK)

    def compose_body(self) -> ComposeResult:
        """Create what the dialog is about."""
        raise NotImplementedError

    def show_note(self, text: str, style: str = "$text-secondary") -> None:
        """Replace the text below the body."""
        self._note.update(Content.styled(text, style))
        self._note.set_class(bool(text), "-shown")

    def show_problem(self, problem: AdvisorError) -> None:
        """Show an error and its hint below the body."""
        self.show_note(f"✖ {problem.message} {problem.hint}".rstrip(), ERROR)

    @in_background()
    async def submit(self, apply: Callable[[], Awaitable[T]]) -> None:
        """Close with the result of ``apply``, or stay and show its ``AdvisorError``."""
        if not self.is_active:  # a second Enter, typed ahead
            return
        try:
            result = await apply()
        except AdvisorError as problem:
            self.show_problem(problem)
        else:
            self.dismiss(result)


class FilterDialog(Dialog[T]):
    """An input that keeps the focus, above a list that the arrow keys move through."""

    AUTO_FOCUS = "Input"
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("down", "walk('cursor_down')", show=False, priority=True),
        Binding("up", "walk('cursor_up')", show=False, priority=True),
        Binding("pagedown", "walk('page_down')", show=False, priority=True),
        Binding("pageup", "walk('page_up')", show=False, priority=True),
    ]

    def __init__(self, title: str, entry: Input, keys: Mapping[str, str]) -> None:
        super().__init__(title, keys={**keys, "Esc": "cancel"})
        self.entry, self.list = entry, OptionList(compact=True)
        self.list.can_focus = False

    def compose_body(self) -> ComposeResult:
        """Create the input and the list."""
        yield from (self.entry, self.list)

    def fill(self, text: str) -> None:
        """List what matches ``text``."""
        raise NotImplementedError

    def on_input_changed(self, event: Input.Changed) -> None:
        """Filter the list."""
        event.stop()
        self.fill(event.value)

    async def action_walk(self, how: str) -> None:
        """Move the list's cursor."""
        await self.list.run_action(how)


class FormDialog(Dialog[T]):
    """A dialog with an input on each row, by its label."""

    AUTO_FOCUS = "Input"
    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("down,tab", "move(1)", show=False, priority=True),
        Binding("up,shift+tab", "move(-1)", show=False, priority=True),
    ]

    def __init__(
        self, title: str, text: str, rows: Mapping[str, Input], keys: Mapping[str, str]
    ) -> None:
        super().__init__(title, text, keys)
        self.labels = [Static(Content(label)) for label in rows]
        self.inputs = list(rows.values())
        for label in self.labels:
            label.styles.width = max(len(name) + 2 if name else 0 for name in rows)

    def compose_body(self) -> ComposeResult:
        """Create the rows."""
        yield VerticalScroll(*map(Horizontal, self.labels, self.inputs), can_focus=False)

    @property
    def row(self) -> int:
        """The position of the input that has the focus."""
        return self.inputs.index(self.focused) if isinstance(self.focused, Input) else 0

    def action_move(self, direction: int) -> None:
        """Focus the next or the previous row."""
        self.set_focus(self.inputs[(self.row + direction) % len(self.inputs)])


class DialogChoice(NamedTuple):
    """One choice in a confirmation dialog, with its shortcut key."""

    id: str
    key: str
    label: str


CANCEL = DialogChoice("cancel", "c", "Cancel")


class Ask(Dialog[str]):
    """A dialog with a few choices. Returns the selected ID, or None if cancelled."""

    BINDINGS: ClassVar[list[BindingType]] = [
        CANCEL_BINDING,
        Binding("pagedown", "read(1)", show=False, priority=True, id="list.on"),
        Binding("pageup", "read(-1)", show=False, priority=True, id="list.back"),
    ]

    def __init__(
        self,
        title: str,
        text: str | Content,
        answers: Sequence[DialogChoice],
        *,
        selected: str | None = None,
    ) -> None:
        """``selected`` is the ID of the choice with the cursor, by default the first."""
        super().__init__(title)
        self._text, self._answers, self._selected = text, tuple(answers), selected

    def compose_body(self) -> ComposeResult:
        """Create the message and the choices."""
        if self._text:
            with VerticalScroll(classes="dialog-text", can_focus=False):
                yield Static(Content("") + self._text)
        labels = (Content.assemble((f" {a.key} ", KEY), f" {a.label}") for a in self._answers)
        choices = OptionList(*labels, compact=True)
        if self._selected is not None:
            choices.highlighted = [answer.id for answer in self._answers].index(self._selected)
        yield choices

    def on_resize(self) -> None:
        """Say so if the message is longer than its place."""
        self.call_after_refresh(self._draw_scroll_hint)

    def _draw_scroll_hint(self) -> None:
        if any(text.max_scroll_y for text in self.query(VerticalScroll)):
            self.query_one(".dialog").border_subtitle = "PgDn more"

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Return the selected choice."""
        self.dismiss(self._answers[event.option_index].id)

    def action_read(self, direction: int) -> None:
        """Scroll a long message by a page."""
        for text in self.query(VerticalScroll):
            text.scroll_relative(y=direction * max(1, text.size.height - 1), animate=False)

    def on_key(self, event: events.Key) -> None:
        """Select a choice by its shortcut key."""
        for answer in self._answers:
            if event.key == answer.key:
                event.stop()
                self.dismiss(answer.id)


class AskLine(FormDialog[str]):
    """Asks for one line. ``check``, which can be async, rejects it with an ``AdvisorError``."""

    def __init__(
        self, title: str, text: str, value: str = "", check: Callable[[str], object] | None = None
    ) -> None:
        rows = {"": Input(value, compact=True)}
        super().__init__(title, text, rows, {"Enter": "confirm", "Esc": "cancel"})
        self._check = check

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Return the text if it is valid, or show the error."""
        event.stop()
        self.submit(partial(self._check_text, event.value.strip()))

    async def _check_text(self, text: str) -> str:
        if not text:
            raise AdvisorError("Enter a value, or press Esc to cancel.")
        if self._check is not None and isawaitable(result := self._check(text)):
            await result
        return text


class Reading(Dialog[None]):
    """A dialog that shows scrollable, read-only text."""

    AUTO_FOCUS = "VerticalScroll"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape,q,enter,question_mark", "dismiss(None)", "Close", id="reading.close"),
    ]

    def __init__(self, title: str, text: Content) -> None:
        super().__init__(title, keys={"Esc": "close", "↑↓": "scroll"})
        self._text = text

    def compose_body(self) -> ComposeResult:
        """Create the text."""
        yield VerticalScroll(Static(self._text))


async def confirm(app: App[Any], title: str, text: str, label: str) -> bool:
    """Ask whether to do what ``label`` says, or to cancel. Its first letter is its key."""
    answers = (DialogChoice("yes", label[0].lower(), label), CANCEL)
    return await app.push_screen_wait(Ask(title, text, answers)) == "yes"


async def show_error_dialog(app: App[Any], title: str, problem: AdvisorError) -> None:
    """Show an error and its hint in a dialog."""
    text = Content.assemble((problem.message, ERROR), "\n\n" if problem.hint else "", problem.hint)
    await app.push_screen_wait(Reading(title, text))
