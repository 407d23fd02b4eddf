"""Clickable key hints for dialogs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from textual import events
from textual.app import ComposeResult
from textual.content import Content
from textual.widgets import Static

from advisor.tui.rendering.theme import MUTED
from advisor.tui.widgets.main_button import MainButton

_GAP: Final = "   "
_ENTER: Final = "Enter"
_KEYS: Final = {"Esc": "escape", "Tab": "tab", "Space": "space"}


class KeyHints(Static):
    """What each key does, as in ``{"Esc": "cancel"}``, and a remark. Enter is a button."""

    def __init__(self, keys: Mapping[str, str], remark: str = "") -> None:
        super().__init__()
        self._button, self._remark = MainButton(), remark
        self.show(keys)

    def compose(self) -> ComposeResult:
        """Create the button."""
        yield self._button

    def show(self, keys: Mapping[str, str]) -> None:
        """Replace the hints."""
        self._hints = {key: f"{key}: {action}" for key, action in keys.items() if key != _ENTER}
        self._button.label = label = Content(f"⏎ {keys.get(_ENTER, '').capitalize()}")
        self._button.styles.width = label.cell_length + 4
        self._button.display = _ENTER in keys
        texts = filter(None, (*self._hints.values(), self._remark))
        self.update(Content.styled(_GAP.join(texts), MUTED))

    def on_button_pressed(self, event: MainButton.Pressed) -> None:
        """Simulate Enter."""
        event.stop()
        self.app.simulate_key("enter")

    def on_click(self, event: events.Click) -> None:
        """Simulate the clicked key."""
        event.stop()
        column = event.x
        for key, hint in self._hints.items():
            if 0 <= column < len(hint) and key in _KEYS:
                self.app.simulate_key(_KEYS[key])
            column -= len(hint) + len(_GAP)
