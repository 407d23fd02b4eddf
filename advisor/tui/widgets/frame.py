"""The title bar and the tabs above the views."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Final

from textual import events
from textual.content import Content
from textual.keys import format_key
from textual.screen import Screen
from textual.widget import Widget
from textual.widgets import Input

from advisor.tui.messages import ViewChosen
from advisor.tui.unbound import UNBOUND, has_key

VIEWS: Final = {"decide": "Design", "problems": "Problems", "bill": "Cost", "export": "Export"}
"""Title of each view by ID."""
VIEW_KEYS: Final = {view: str(number) for number, view in enumerate(VIEWS, start=1)}
_DESIGN_ACTIONS: Final = {"duplicate": "Duplicate", "compare": "Compare", "home": "Designs"}
"""The actions on the whole design, beside the tabs. A narrow bar drops the first ones."""


class TitleBar(Widget):
    """Shows the application name, the design name and the save status."""

    def __init__(self) -> None:
        super().__init__(id="title-bar")
        self._left = Content("")
        self._right = Content("")
        self._activity = Content("")

    def on_mount(self) -> None:
        """Say when the keys wait for an edit."""
        self.watch(self.app, "is_busy", self._show_activity, init=False)

    def _show_activity(self, is_busy: bool) -> None:
        self._activity = Content.styled("  working…" if is_busy else "", "$text-secondary")
        self.refresh()

    def show(self, name: str, standing: str, about: str, alert: str) -> None:
        """Update the bar. An ``alert``, as for unsaved changes, replaces ``standing``."""
        state = (
            Content.styled(f"● {alert}", "$text-warning")
            if alert
            else Content.styled(standing, "$foreground-muted")
        )
        self._left = Content.assemble(
            (" k8s-advisor ", "bold $text-primary"),
            ("│ ", "$foreground-disabled"),
            (name, "bold"),
            "  ",
            state,
        )
        self._right = Content.styled(f"{about} ", "$foreground-muted")
        self.refresh()

    def render(self) -> Content:
        """Render the left part, and the right part if it fits."""
        left = self._left + self._activity
        gap = self.size.width - left.cell_length - self._right.cell_length
        return left if gap < 2 else left + Content(" " * gap) + self._right


class ViewBar(Widget):
    """The views of the design as tabs, and the actions on the whole design, each with its key."""

    def __init__(self) -> None:
        super().__init__(id="view-bar")
        self._current = "decide"
        self._notes: Mapping[str, Content] = {}
        self._action_keys: Mapping[str, str] = {}
        self._is_typing = False

    def on_mount(self) -> None:
        """Follow the active bindings, because a question can use the key of an action itself."""
        self.screen.bindings_updated_signal.subscribe(self, self._update_action_keys)

    def _update_action_keys(self, screen: Screen[Any]) -> None:
        if not self.is_attached or not screen.is_active:
            return
        bound = {each.binding.id: each.binding for each in screen.active_bindings.values()}
        keys = {
            action: self.app.get_key_display(binding)
            for action in _DESIGN_ACTIONS
            if (binding := bound.get(f"design.{action}")) and has_key(binding)
        }
        focused = screen.focused
        is_typing = isinstance(focused, Input) and not getattr(focused, "is_offered", False)
        if (keys, is_typing) != (self._action_keys, self._is_typing):
            self._action_keys, self._is_typing = keys, is_typing
            self.refresh()

    def show(self, current: str, notes: Mapping[str, Content]) -> None:
        """Draw the tabs; ``notes`` are short figures beside their titles."""
        self._current, self._notes = current, notes
        self.refresh()

    def render(self) -> Content:
        """Render the tabs, and at the right the actions if they fit."""
        return Content.assemble(*(text for _, text in self._list_parts()))

    def _list_parts(self) -> list[tuple[str, Content]]:
        """Return the texts from left to right, each with the view or action that it stands for."""
        tabs = [(view, self._render_tab(view)) for view in VIEWS]
        actions = [(action, self._render_action(action)) for action in _DESIGN_ACTIONS]
        if self._count_free_columns((*tabs, *actions)) >= len(tabs) + len(actions):
            tabs = [(view, text + " ") for view, text in tabs]
            actions = [(action, Content(" ") + text) for action, text in actions]
        while actions and self._count_free_columns((*tabs, *actions)) < 0:
            del actions[0]
        gap = Content(" " * self._count_free_columns((*tabs, *actions)))
        return [*tabs, ("", gap), *actions]

    def _count_free_columns(self, parts: Iterable[tuple[str, Content]]) -> int:
        return self.size.width - sum(text.cell_length for _, text in parts)

    def _render_action(self, action: str) -> Content:
        key = self._action_keys.get(action, " ")
        space = "" if action == next(iter(_DESIGN_ACTIONS)) else " "  # a tab ends with one
        return Content.assemble(
            (f"{space}{key} ", "bold $text-primary"), (_DESIGN_ACTIONS[action], "$foreground-muted")
        )

    def _render_tab(self, view: str) -> Content:
        title = VIEWS[view]
        style = "$foreground-muted"
        if view == self._current:
            few_colours = self.app.native_ansi_color
            style = "bold reverse" if few_colours else "bold $foreground on $primary-muted"
        own_key = getattr(self.app, "own_keys", {}).get(f"view.{view}", "").partition(",")[0]
        key = "" if own_key.startswith(UNBOUND) else format_key(own_key or VIEW_KEYS[view])
        if self._is_typing and key.isdigit():  # it would be typed, and not switch the tab
            key = " "
        key_style = style if view == self._current else "bold $text-primary"
        label = Content.assemble((f" {key} ", key_style), (f"{title} ", style))
        if note := self._notes.get(view):
            label += (note + " ").stylize_before(style)
        return label

    def on_click(self, event: events.Click) -> None:
        """Switch to the clicked tab, or run the clicked action."""
        offset = event.get_content_offset(self)
        column = offset.x if offset else -1
        for name, text in self._list_parts():
            if 0 <= column < text.cell_length:
                if name in VIEWS:
                    self.post_message(ViewChosen(name))
                elif name:
                    self.call_later(self.run_action, f"app.{name}")
                return
            column -= text.cell_length
