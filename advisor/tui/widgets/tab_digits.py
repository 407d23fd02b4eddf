"""Tells the key of a tab from the first digit of an answer.

Enter can lead to a text question that the user has not chosen to answer. There, 4 opens Export. If
0 follows at once, the user was typing 40, and the wizard returns to the question with both digits.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.tui.questions.navigation import DECIDE
from advisor.tui.widgets.frame import VIEW_KEYS

MAX_PAUSE_SECONDS: Final = 1.5
"""After a longer pause, the user has looked at the tab."""
_NUMBER_CHARACTERS: Final = frozenset("0123456789.")


def list_leaving_digits(own_keys: Mapping[str, str]) -> list[str]:
    """Return the digits that open a tab other than Design, given the custom keys by binding ID."""
    digits = []
    for view, default in VIEW_KEYS.items():
        keys = own_keys.get(f"view.{view}", default).split(",")
        if view != DECIDE:
            digits += [key for key in keys if key.isdigit()]
    return digits


class TabDigits:
    """The digits that have switched tabs since one of them left a text question."""

    def __init__(self) -> None:
        self._digits = ""
        self._pressed_at = 0.0
        self._has_left_input = False

    def add_key(self, character: str | None, pressed_at: float) -> str:
        """Record a key. Return the text so far if the key shows that an answer is being typed."""
        pause, self._pressed_at = pressed_at - self._pressed_at, pressed_at
        digit = character if character and character in _NUMBER_CHARACTERS else ""
        if not (self._has_left_input and digit and pause <= MAX_PAUSE_SECONDS):
            self._digits, self._has_left_input = digit, False
            return ""
        self._digits += digit
        if digit in VIEW_KEYS.values():
            return ""
        self._has_left_input = False
        return self._digits

    def record_leaving_input(self) -> None:
        """Record that a tab has replaced a text question, which the last key may have caused."""
        self._has_left_input = bool(self._digits)
