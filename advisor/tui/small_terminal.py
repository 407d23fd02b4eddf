"""What the wizard shows and allows in a terminal that is too small."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Final

from textual.content import Content
from textual.screen import ModalScreen
from textual.widget import Widget

if TYPE_CHECKING:
    from textual.screen import Screen


MIN_COLUMNS: Final = 60
MIN_ROWS: Final = 16

TOO_NARROW: Final = "-tiny"
TOO_FLAT: Final = "-flat"
"""CSS classes that hide a screen's content when the terminal is too small."""

_QUIT_ACTIONS: Final = frozenset({"leave", "quit", "interrupt"})
_HELP_ACTIONS: Final = frozenset({"keys", "explain"})


def is_terminal_too_small(screen: Screen[Any]) -> bool:
    """Return whether the terminal is too small to show ``screen``."""
    return screen.has_class(TOO_NARROW) or screen.has_class(TOO_FLAT)


def update_focus_after_resize(screen: Screen[Any], focus: Callable[[], object]) -> None:
    """After a resize, clear the focus if the content is hidden, or restore it if visible."""
    if is_terminal_too_small(screen):
        screen.set_focus(None)
    elif screen.focused is None:
        focus()


def is_action_allowed(action: str, screen: Screen[Any]) -> bool:
    """Return whether ``action`` may run. Only quit and help work while content is hidden.

    Dialogs are drawn at any terminal size, so their actions are always allowed.
    """
    if not is_terminal_too_small(screen) or isinstance(screen, ModalScreen):
        return True
    name = action.partition("(")[0].rpartition(".")[2]
    return name in _QUIT_ACTIONS | _HELP_ACTIONS


class TooSmall(Widget):
    """A notice that replaces the screen's content when the terminal is too small."""

    ALLOW_SELECT = False

    def render(self) -> Content:
        """Render the current and required terminal size."""
        width, height = self.app.size
        return Content(
            f"This terminal is {width} x {height}.\n"
            f"k8s-advisor needs at least {MIN_COLUMNS} x {MIN_ROWS}.\n\n"
            "Enlarge it, or press q to quit.\nYour work is kept."
        )
