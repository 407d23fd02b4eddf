"""Form controls that hold one typed value each, and the rows that label them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, ClassVar

from textual import events
from textual.binding import Binding, BindingType
from textual.containers import Horizontal
from textual.content import Content
from textual.validation import ValidationResult, Validator
from textual.widget import Widget
from textual.widgets import Checkbox, Input, RadioButton, RadioSet, Select, Static

from advisor.errors import AdvisorError
from advisor.model.amounts import NOT_SET_WORDS, parse_amount
from advisor.model.needs.need_form import Number
from advisor.tui.rendering.theme import CHOSEN, OPEN, TICKED, UNTICKED


class _ChoiceButton(RadioButton):
    """A radio button whose state shows without color."""

    BUTTON_LEFT = BUTTON_RIGHT = ""
    BUTTON_INNER = OPEN

    def watch_value(self) -> None:
        self.BUTTON_INNER = CHOSEN if self.value else OPEN
        super().watch_value()


class ChoiceField(RadioSet, inherit_bindings=False):
    """One of a few values, in a line. Left and Right choose; Up and Down belong to the form."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("right,space", "choose(1)", "Choose", key_display="←→", id="form.choose_next"),
        Binding("left", "choose(-1)", "Previous choice", show=False, id="form.choose_previous"),
    ]

    def __init__(self, name: str, choices: Mapping[str, Any], value: Any = None) -> None:
        """``choices`` maps labels to values. Without ``value``, the first one is chosen."""
        chosen = 0 if value is None else list(choices.values()).index(value)
        buttons = [_ChoiceButton(label, index == chosen) for index, label in enumerate(choices)]
        buttons[chosen].BUTTON_INNER = CHOSEN
        super().__init__(*buttons, name=name, id=f"field-{name}", compact=True)
        self._buttons, self._values = buttons, tuple(choices.values())
        self._shows_stand_in = False

    def read(self) -> Any:
        """Return the value that the user chose."""
        return self._values[0 if self._shows_stand_in else max(0, self.pressed_index)]

    def overrule_first(self, *, is_overruled: bool) -> None:
        """Disable the first choice, and show the second in its place, or undo that."""
        first, second, *_ = self._buttons
        first.disabled = is_overruled
        if is_overruled and first.value:
            self._shows_stand_in = second.value = True
        elif not is_overruled and self._shows_stand_in:
            first.value = True

    def on_radio_set_changed(self, event: RadioSet.Changed) -> None:
        """Note that the stand-in of an overruled choice is gone."""
        if event.pressed is not self._buttons[1]:
            self._shows_stand_in = False

    def action_choose(self, direction: int) -> None:
        """Choose the next or the previous value."""
        position = (self.pressed_index + direction) % len(self._buttons)
        if self._buttons[position].disabled:
            position = (position + direction) % len(self._buttons)
        self._buttons[position].value = True


class CheckField(Checkbox, inherit_bindings=False):
    """Yes or no, shown without color too. Space toggles it; Enter belongs to the form."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("space", "toggle_button", "Tick", key_display="Space", id="form.tick"),
        Binding("right", "other_box(1)", "Other box", key_display="←→", id="form.other_box"),
        Binding("left", "other_box(-1)", "Previous box", show=False, id="form.previous_box"),
    ]
    BUTTON_LEFT = BUTTON_RIGHT = ""
    BUTTON_INNER = UNTICKED

    def __init__(self, name: str, label: str) -> None:
        super().__init__(label, name=name, id=f"field-{name}", compact=True)

    def watch_value(self) -> None:
        """Draw the tick."""
        self.BUTTON_INNER = TICKED if self.value else UNTICKED
        super().watch_value()

    def read(self) -> bool:
        """Return whether the box is ticked."""
        return self.value

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """A box that stands alone has no other to go to."""
        return action != "other_box" or isinstance(self.parent, FormRow)

    def action_other_box(self, direction: int) -> None:
        """Focus the next or the previous box of the row."""
        boxes = list(self.query_ancestor(FormRow).query(CheckField))
        boxes[(boxes.index(self) + direction) % len(boxes)].focus()


class ListField(Select[Any], inherit_bindings=False):
    """One of many values. Space opens the list, and typing searches it."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("space,right", "show_overlay", "List", id="form.list"),
    ]

    def __init__(self, name: str, choices: Mapping[str, Any], value: Any) -> None:
        super().__init__(
            choices.items(),
            allow_blank=False,
            value=value,
            name=name,
            id=f"field-{name}",
            compact=True,
        )
        self._first_value = value

    def read(self) -> Any:
        """Return the chosen value, which Textual sets only when it mounts the list."""
        return self._first_value if self.is_blank() else self.value

    def check_consume_key(self, key: str, character: str | None) -> bool:
        """Keep letters and digits from running commands, because they start a search."""
        return character is not None and character.isalnum()

    def on_key(self, event: events.Key) -> None:
        """Open the list and search for the typed character."""
        if not self.expanded and self.check_consume_key(event.key, event.character):
            event.stop()
            self.action_show_overlay()
            search = events.Key(event.key, event.character)
            self.app.call_later(self.query_one("SelectOverlay").post_message, search)


class _ParseValidator(Validator):
    """Accepts the text that ``parse`` accepts."""

    def __init__(self, parse: Callable[[str], object]) -> None:
        super().__init__()
        self._parse = parse

    def validate(self, value: str) -> ValidationResult:
        try:
            self._parse(value.strip())
        except AdvisorError as problem:
            return self.failure(problem.message)
        return self.success()


class TextField(Input):
    """Text that ``parse`` converts to a value, or rejects with an ``AdvisorError``."""

    def __init__(
        self, name: str, parse: Callable[[str], Any], value: str = "", placeholder: str = ""
    ) -> None:
        super().__init__(
            value,
            placeholder,
            validators=_ParseValidator(parse),
            name=name,
            id=f"field-{name}",
            compact=True,
        )
        self._parse = parse

    def read(self) -> Any:
        """Return the parsed value. Raises ``AdvisorError``."""
        return self._parse(self.value.strip())

    def is_command(self, character: str | None) -> bool:
        """Return whether a character runs its command, because no value contains it."""
        return False

    def check_consume_key(self, key: str, character: str | None) -> bool:
        """Return whether the key is text rather than a command."""
        return not self.is_command(character) and super().check_consume_key(key, character)

    def on_key(self, event: events.Key) -> None:
        """Let a command's key pass through to its binding."""
        if self.is_command(event.character):
            event.prevent_default()


class NumberField(TextField):
    """An amount. With a ``placeholder`` it is optional, and None if empty."""

    def __init__(self, name: str, kind: Number, value: str = "", placeholder: str = "") -> None:
        self._kind = kind
        super().__init__(name, self._read_amount, value, placeholder)

    def is_command(self, character: str | None) -> bool:
        """Leave a letter to its command if it would be the first character of the amount."""
        return character == "?" or (min(self.selection) == 0 and is_command_letter(character))

    def on_input_changed(self) -> None:
        """Keep the footer to the keys that are still commands."""
        self.refresh_bindings()

    def _read_amount(self, text: str) -> float | None:
        if self.placeholder and text.lower() in (*NOT_SET_WORDS, "none"):
            return None
        return parse_amount(text, self._kind, is_interactive=True)


def is_command_letter(character: str | None) -> bool:
    """Return whether ``character`` is a letter that starts neither an amount nor "none"."""
    return character is not None and character.isalpha() and character.lower() != "n"


Field = CheckField | ChoiceField | ListField | TextField


class FormRow(Horizontal):
    """A label, followed by fields and the words between them."""

    def __init__(self, label: str, explanation: str, *parts: Field | str) -> None:
        children: list[Widget] = [
            Static(Content(part), classes="form-unit") if isinstance(part, str) else part
            for part in parts
        ]
        super().__init__(Static(Content(label), classes="form-label"), *children)
        self.label, self.explanation = label, explanation
        self.fields: Sequence[Field] = [part for part in parts if not isinstance(part, str)]
