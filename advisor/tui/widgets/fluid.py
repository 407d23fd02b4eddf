"""A widget whose text depends on its width."""

from __future__ import annotations

from collections.abc import Callable

from textual.content import Content
from textual.geometry import Size
from textual.widget import Widget

WidthRenderer = Callable[[int], Content]
"""A function that renders content for a given width."""


class Fluid(Widget):
    """A widget that renders text for its current width and adjusts its height to match.

    A ``Static`` that is updated from a resize handler can keep the height of its old text.
    """

    ALLOW_SELECT = False
    DEFAULT_CSS = "Fluid { height: auto; width: 100%; }"

    def __init__(self, *, id: str | None = None) -> None:  # noqa: A002 - textual's name for it
        super().__init__(id=id)
        self._drawing: WidthRenderer = lambda _: Content("")
        self._known: tuple[int, Content] | None = None

    def show(self, drawing: WidthRenderer) -> None:
        """Replace the rendering function and refresh the widget."""
        width = self.size.width
        before = self._content(width) if width else None
        self._drawing = drawing
        self._known = None
        if before is None:
            self.refresh(layout=True)
        elif before != (after := self._content(width)):
            # Only a height change needs a new layout. Otherwise, a repaint is enough.
            self.refresh(layout=_count_lines(before) != _count_lines(after))

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        """Return the number of rendered lines."""
        return _count_lines(self._content(width))

    def render(self) -> Content:
        """Render the text for the current width."""
        return self._content(self.size.width)

    def _content(self, width: int) -> Content:
        if self._known is None or self._known[0] != width:
            self._known = (width, self._drawing(width))
        return self._known[1]


def _count_lines(text: Content) -> int:
    return text.plain.count("\n") + 1
