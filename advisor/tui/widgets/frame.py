"""The title bar and the tabs above the views."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from textual import events
from textual.content import Content
from textual.keys import format_key
from textual.widget import Widget

from advisor.tui.messages import ViewChosen
from advisor.tui.unbound import UNBOUND

VIEWS: Final = {"decide": "Design", "problems": "Problems", "bill": "Cost", "export": "Export"}
"""Title of each view by ID."""
VIEW_KEYS: Final = {view: str(number) for number, view in enumerate(VIEWS, start=1)}


class TitleBar(Widget):
    """Shows the application name, the design name and the save status."""

    def __init__(self) -> None:
        super().__init__(id="title-bar")
        self._left = Content("")
        self._right = Content("")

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
        gap = self.size.width - self._left.cell_length - self._right.cell_length
        if gap < 2:
            return self._left
        return self._left + Content(" " * gap) + self._right


class ViewBar(Widget):
    """The views of the design as tabs, each with its key."""

    def __init__(self) -> None:
        super().__init__(id="view-bar")
        self._current = "decide"
        self._notes: Mapping[str, Content] = {}

    def show(self, current: str, notes: Mapping[str, Content]) -> None:
        """Draw the tabs; ``notes`` are short figures beside their titles."""
        self._current, self._notes = current, notes
        self.refresh()

    def render(self) -> Content:
        """Render the tabs on one line."""
        return Content.assemble(*(part for view in VIEWS for part in self._tab(view)))

    def _tab(self, view: str) -> list[Content]:
        title = VIEWS[view]
        style = "$foreground-muted"
        if view == self._current:
            few_colours = self.app.native_ansi_color
            style = "bold reverse" if few_colours else "bold $foreground on $primary-muted"
        own_key = getattr(self.app, "own_keys", {}).get(f"view.{view}", "").partition(",")[0]
        key = "" if own_key.startswith(UNBOUND) else format_key(own_key or VIEW_KEYS[view])
        key_style = style if view == self._current else "bold $text-primary"
        label = Content.assemble((f" {key} ", key_style), (f"{title} ", style))
        if note := self._notes.get(view):
            label += (note + " ").stylize_before(style)
        return [label, Content(" ")]

    def on_click(self, event: events.Click) -> None:
        """Switch to the clicked tab."""
        offset = event.get_content_offset(self)
        column = offset.x if offset else -1
        for view in VIEWS:
            width = sum(part.cell_length for part in self._tab(view))
            if 0 <= column < width:
                self.post_message(ViewChosen(view))
                return
            column -= width
