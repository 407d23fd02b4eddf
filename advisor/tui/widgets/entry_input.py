"""The input for a typed answer."""

from __future__ import annotations

from typing import ClassVar, Final

from textual import events
from textual.binding import Binding, BindingType
from textual.widgets import Input

from advisor.tui.messages import TextEntered, Typing
from advisor.tui.questions.question import WizardQuestion
from advisor.tui.widgets.form import is_command_letter

_NAVIGATION_KEYS: Final = frozenset("[]?/")
"""No answer starts with one of these, so they keep their commands until the user types."""
_ROUTE_KEYS: Final = frozenset("cdmoqrsuwyz")
"""No CIDR or ID starts with one of these."""


class EntryInput(Input):
    """The input of the active question. Up, Down and Tab move to the adjacent questions."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "submit", "Continue", id="entry.take"),
    ]

    def __init__(self, question: WizardQuestion) -> None:
        super().__init__(compact=True, select_on_focus=False)
        self.question = question
        self._submitted = question.text
        self._was_untouched = True

    def show(self, question: WizardQuestion) -> None:
        """Show the answer to ``question``, but keep what the user has typed for it."""
        is_same = (question.key, question.text) == (self.question.key, self.question.text)
        self.question = question
        self.placeholder = question.range or ("not set" if question.text else question.answer)
        self.set_class(question.number, "-number")
        self.set_class(question.is_on_company_screen, "-long")
        if not is_same or self.screen.focused is not self:  # has_focus lags behind a key
            self.reset()

    def reset(self) -> None:
        """Show the design's value, selected so that typing replaces it."""
        with self.prevent(Input.Changed):
            self.value = self._submitted = self.question.text
        self.select_all()

    def start_typing(self, text: str) -> None:
        """Take the focus and replace the value with ``text``."""
        self.screen.set_focus(self)
        self.value = text
        self.cursor_position = len(text)

    def submit_if_changed(self) -> None:
        """Submit a typed value that the user is leaving without pressing Enter."""
        if self.value != self._submitted:
            self._submitted = self.value
            self.post_message(TextEntered(self.question, self.value))

    def check_consume_key(self, key: str, character: str | None) -> bool:
        """Return whether the key is text rather than a command."""
        character = "/" if key == "slash" else character  # Textual 8 passes None for this key
        return not self._is_command(character) and super().check_consume_key(key, character)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Left leads to the list of answers, until the user starts to answer."""
        return not (action == "cursor_left" and self._is_untouched)

    def on_mount(self) -> None:
        """Keep the footer to the keys that are still commands."""
        self.watch(self, "selection", self._update_footer, init=False)

    def _update_footer(self) -> None:
        if self._was_untouched != self._is_untouched:
            self._was_untouched = self._is_untouched
            self.refresh_bindings()

    @property
    def _is_untouched(self) -> bool:
        return self.value == self.question.text and self.selected_text == self.value

    def _is_command(self, character: str | None) -> bool:
        is_letter = self.question.number and is_command_letter(character)
        opens_vpc = self.question.can_read_vpc and character == "b"
        is_route_key = self.question.is_address and character in _ROUTE_KEYS
        is_key = is_letter or opens_vpc or is_route_key or character in _NAVIGATION_KEYS
        return self._is_untouched and is_key

    def on_key(self, event: events.Key) -> None:
        """Let a navigation key pass through to its binding."""
        if self._is_command(event.character):
            event.prevent_default()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Submit the typed answer on Enter."""
        event.stop()
        self._submitted = event.value
        self.post_message(TextEntered(self.question, event.value, finished=True))

    def on_input_blurred(self, event: Input.Blurred) -> None:
        """Submit a changed answer when the input loses the focus."""
        event.stop()
        self.submit_if_changed()

    def on_input_changed(self, event: Input.Changed) -> None:
        """Report what is being typed."""
        event.stop()
        if self.has_focus:
            self.post_message(Typing(self.question, event.value))
