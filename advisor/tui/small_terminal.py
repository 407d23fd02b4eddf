"""What the wizard shows and allows in a terminal that is too small."""

from __future__ import annotations

from typing import Any, Final, TypeVar

from textual import events, on
from textual.app import ComposeResult
from textual.content import Content
from textual.screen import ModalScreen, Screen
from textual.widget import Widget

from advisor.tui.widgets.footer import Footer

T = TypeVar("T")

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


class WizardScreen(Screen[T]):
    """A full screen with a footer. A notice replaces it while the terminal is too small."""

    _was_resumed = False

    def compose(self) -> ComposeResult:
        """Create the content, the footer and the notice."""
        yield from self.compose_body()
        yield from (Footer(self.list_minor_keys), TooSmall())

    def list_minor_keys(self) -> tuple[str, ...]:
        """Return the IDs of the bindings that a full footer leaves out, least useful first."""
        return ()

    def compose_body(self) -> ComposeResult:
        """Create the content."""
        raise NotImplementedError

    def take_focus(self) -> None:
        """Focus the main widget."""
        raise NotImplementedError

    def can_handle_early(self, key: events.Key) -> bool:
        """Return whether ``key`` needs no prices, rules or designs. Other keys wait for them."""
        return False

    def must_hold_key(self, key: events.Key) -> bool:
        """Return whether ``key`` waits until this screen calls the app's ``release_keys``."""
        return False

    @on(events.ScreenResume)
    def _skip_first_restyling(self, event: events.ScreenResume) -> None:
        """Textual would style every widget again, just after it has styled and mounted them."""
        if not self._was_resumed:
            self._was_resumed, event.refresh_styles = True, False

    def on_resize(self) -> None:
        """Clear the focus if the content is hidden, and restore it once it is visible."""
        self.call_after_refresh(self._update_focus_after_resize)

    def _update_focus_after_resize(self) -> None:
        if is_terminal_too_small(self):
            self.set_focus(None)
        elif self.focused is None:
            self.take_focus()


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

    def render(self) -> Content:
        """Render the current and required terminal size."""
        width, height = self.app.size
        return Content(
            f"This terminal is {width} x {height}.\n"
            f"k8s-advisor needs at least {MIN_COLUMNS} x {MIN_ROWS}.\n\n"
            "Enlarge it, or press q to quit.\nYour work is kept."
        )
