"""The line filter that keeps the wizard readable in 16 colors, and without any."""

from __future__ import annotations

from typing import Final

from rich.segment import Segment
from rich.style import Style
from textual.color import Color
from textual.filter import LineFilter
from textual.theme import Theme

from advisor.tui.rendering.theme import CURSOR_MARK

_MARK: Final = Color.parse(CURSOR_MARK).ansi


class AnsiColorFilter(LineFilter):
    """Gives all text both of an ANSI theme's colors, and reverses the cursor's line.

    Textual (8.x) leaves much text in the terminal's default color, which can be the same as the
    theme's background. Colored text is often unreadable on a highlight, and Textual's lists cannot
    reverse a line.
    """

    def __init__(self, theme: Theme) -> None:
        super().__init__()
        self._ink = Color.parse(theme.foreground or "ansi_default").rich_color
        self._paper = Color.parse(theme.background or "ansi_default").rich_color
        self._reversed = Style(color=self._ink, bgcolor=self._paper, reverse=True, dim=False)

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        """Return ``segments`` in the theme's colors."""
        return [
            Segment(text, self._complete_style(style or Style.null()), control)
            for text, style, control in segments
        ]

    def _complete_style(self, style: Style) -> Style:
        ink, paper = style.color, style.bgcolor
        if paper is not None and paper.number == _MARK:
            return style + self._reversed
        if ink is None or ink.is_default:
            ink = self._ink
        if paper is None or paper.is_default:
            paper = self._paper
        return style + Style.from_color(ink, paper)
