"""The rows of the Export form. Each has a title, one control and an explanation."""

from __future__ import annotations

from typing import ClassVar

from textual.binding import Binding, BindingType
from textual.containers import Horizontal
from textual.content import Content
from textual.widget import Widget
from textual.widgets import Button, Input, Static

from advisor.tui.rendering.theme import CURSOR, KEY, WARNING


class ExportRow(Horizontal):
    """A title and its control. ``key`` is the path of a design field, or the name of the row."""

    def __init__(self, key: str, title: str, control: Widget) -> None:
        self.key, self.title, self.control = key, title, control
        self.about = Content()
        self.is_missing = False
        self._label = Static()
        super().__init__(self._label, control)

    def draw_label(self, width: int, *, is_current: bool) -> None:
        """Draw the cursor, the title in ``width`` columns, and the mark of a missing value."""
        cursor = Content.styled(f"{CURSOR} " if is_current else "  ", KEY)
        mark = Content.styled(" ✎ " if self.is_missing else "   ", WARNING)
        self._label.update(cursor + self.title.ljust(width) + mark)

    def on_click(self) -> None:
        """Let a click on the title go to the control."""
        self.control.focus()


class _ValueInput(Input):
    _is_entered = False
    """Whether nothing was clicked or typed since the input got the focus."""

    def on_focus(self) -> None:
        self._is_entered = True

    def on_key(self) -> None:
        self._is_entered = False

    def on_click(self) -> None:
        """Select the value at the first click, so that typing replaces it as after Enter."""
        if self._is_entered and self.selection.is_empty:
            self.select_all()
        self._is_entered = False

    def check_consume_key(self, key: str, character: str | None) -> bool:
        """Keep Find out of the footer, because Textual 8 passes no character for the slash."""
        return key == "slash" or super().check_consume_key(key, character)


class TextRow(ExportRow):
    """A row with an input."""

    def __init__(self, key: str, title: str) -> None:
        self.input = _ValueInput(compact=True)
        self._shown = ""
        super().__init__(key, title, self.input)

    @property
    def text(self) -> str:
        """What stands in the input."""
        return self.input.value.strip()

    @property
    def is_edited(self) -> bool:
        """Whether the user has changed the value that was shown."""
        return self.text != self._shown

    def show(self, text: str) -> None:
        """Show a value. Typed text stays unless that value has changed."""
        if text != self._shown:
            self._shown = text
            self.reset()

    def reset(self) -> None:
        """Drop the typed text, and select the value so that typing replaces it."""
        self.input.value = self._shown
        self.input.select_all()


class FormButton(Button, inherit_bindings=False):
    """A button that leaves Enter to the form."""

    BINDINGS: ClassVar[list[BindingType]] = [Binding("space,right", "press", show=False)]

    def __init__(self) -> None:
        super().__init__("", compact=True)
        self.active_effect_duration = 0  # the button would ignore a press during the effect

    def watch_label(self) -> None:
        """Fit the width to a new label, which Textual only repaints."""
        self.refresh(layout=True)
