"""The header above the views."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from textual import events
from textual.content import Content
from textual.widget import Widget

from advisor.tui.messages import ViewChosen
from advisor.tui.rendering.header_line import (
    DesignStatus,
    HeaderFigures,
    render_figures,
    render_status,
)
from advisor.tui.rendering.theme import MUTED

VIEWS: Final = {"decide": "Design", "problems": "Problems", "bill": "Cost", "export": "Export"}
"""Title of each view by ID."""
VIEW_KEYS: Final = {view: str(number) for number, view in enumerate(VIEWS, start=1)}
_USUAL_TABS_WIDTH: Final = sum(len(f" {title} ") for title in VIEWS.values()) + len("▲9 ◆9 ")


class DesignHeader(Widget):
    """One row with the design's name, the tabs, the total and the goals."""

    def __init__(self, figures: HeaderFigures) -> None:
        super().__init__(id="header")
        self._status, self._figures = DesignStatus(), figures
        self._current = "decide"
        self._notes: Mapping[str, Content] = {}
        self._is_busy = False

    def on_mount(self) -> None:
        """Say when the keys wait for an edit."""
        self.watch(self.app, "is_busy", self._show_activity, init=False)

    def _show_activity(self, is_busy: bool) -> None:
        self._is_busy = is_busy
        self.refresh()

    def show(self, status: DesignStatus, current: str, notes: Mapping[str, Content]) -> None:
        """Draw the name and the tabs; ``notes`` are short figures beside their titles."""
        self._status, self._current, self._notes = status, current, notes
        self.refresh()

    def show_figures(self, figures: HeaderFigures) -> None:
        """Draw the total and the goals."""
        self._figures = figures
        self.refresh()

    def render(self) -> Content:
        """Render the row."""
        return Content.assemble(*(text for _, text in self._list_parts()))

    def _list_parts(self) -> list[tuple[str, Content]]:
        """Return the texts from left to right, each with the view that a click on it opens."""
        width = self.size.width
        tabs = [(view, self._render_tab(view)) for view in VIEWS]
        tabs_width = max(_USUAL_TABS_WIDTH, sum(text.cell_length for _, text in tabs))
        parts = [("", render_status(self._status, width, tabs_width)), *tabs]
        room = width - sum(text.cell_length for _, text in parts)
        if self._is_busy:
            return [*parts, ("", Content.styled("working… ".rjust(room), "$text-secondary"))]
        return [*parts, ("problems", render_figures(self._figures, self._status.platform, room))]

    def _render_tab(self, view: str) -> Content:
        style = MUTED
        if view == self._current:
            few_colours = self.app.native_ansi_color
            style = "bold reverse" if few_colours else "bold $foreground on $primary-muted"
        label = Content.styled(f" {VIEWS[view]} ", style)
        if note := self._notes.get(view):
            label += (note + " ").stylize_before(style)
        return label

    def on_click(self, event: events.Click) -> None:
        """Switch to the clicked tab. The goals lead to Problems."""
        column = event.x
        for view, text in self._list_parts():
            if 0 <= column < text.cell_length and view:
                self.post_message(ViewChosen(view))
            column -= text.cell_length
