"""A scrollable, syntax-highlighted text view that renders only the visible lines."""

from __future__ import annotations

import textwrap
from typing import Final

from rich.cells import cell_len
from textual.content import Content
from textual.geometry import Size
from textual.highlight import highlight
from textual.scroll_view import ScrollView
from textual.strip import Strip
from textual.visual import Visual

from advisor.tui.widgets.borders import set_border_subtitle

_WRAPPED: Final = ("markdown", "text", "shell")
"""Languages that wrap long lines, as commands do. Others scroll horizontally."""


class SourceView(ScrollView, can_focus=True):
    """Highlights lazily during scrolling, because a whole template would take about a second."""

    DEFAULT_CSS = "SourceView { overflow: auto auto; scrollbar-gutter: stable; text-wrap: nowrap; }"

    def __init__(self, *, classes: str) -> None:
        super().__init__(classes=classes)
        self._text = self._language = ""
        self._lines: list[str] = []
        self._first_line: int | None = None
        self._highlighted: list[Content] = []

    def show(self, text: str, language: str) -> None:
        """Show ``text`` from its first line of code, below any header comments."""
        self._text, self._language = text, language
        self._break_lines()
        code = (at for at, line in enumerate(self._lines) if line and not line.startswith("#"))
        self._first_line = 0 if language in _WRAPPED else next(code, 0)
        self._scroll_to_first_line()

    def _scroll_to_first_line(self) -> None:
        """Scroll once for a new text. A view that has no size yet does so when it gets one."""
        if self._first_line is not None and self.size.height:
            self.scroll_to(0, self._first_line, animate=False, force=True)
            self._first_line = None

    def on_resize(self) -> None:
        """Rewrap prose for the new width, and finish a pending scroll."""
        if self._language in _WRAPPED:
            self._break_lines()
        self._scroll_to_first_line()

    def _break_lines(self) -> None:
        lines, width = self._text.expandtabs().splitlines(), self.scrollable_content_region.width
        if self._language in _WRAPPED and width > 0:
            lines = [
                part
                for line in lines
                for part in textwrap.wrap(line, width, break_on_hyphens=self._language != "shell")
                or [""]
            ]
        self._lines, self._highlighted = lines, []
        self.virtual_size = Size(max(map(cell_len, lines), default=0), len(lines))
        self.refresh()
        self.call_after_refresh(self._draw_hint)

    def watch_scroll_y(self, old_value: float, new_value: float) -> None:
        """Keep the hint up to date with the scroll position."""
        super().watch_scroll_y(old_value, new_value)
        self._draw_hint()

    def _draw_hint(self) -> None:
        """Prose can end at a paragraph, and then looks complete."""
        has_more = self._language == "text" and self.scroll_y < self.max_scroll_y
        set_border_subtitle(self, Content("↓ more" if has_more else ""))

    def render_line(self, y: int) -> Strip:
        """Render one visible line."""
        left, top = self.scroll_offset
        width, height = self.size
        if top + y >= len(self._lines) or not self._lines[top + y]:
            return Strip.blank(width, self.rich_style)
        if top + y >= len(self._highlighted):
            # Start from the first line, because highlighting depends on the preceding lines.
            part = "\n".join(self._lines[: 2 * top + height])
            self._highlighted = highlight(part, language=self._language).split(allow_blank=True)
        line = self._highlighted[top + y]
        (strip,) = Visual.to_strips(self, line, left + width, 1, self.visual_style)
        return strip.crop_extend(left, left + width, self.rich_style)
