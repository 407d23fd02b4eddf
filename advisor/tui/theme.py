"""Color themes, and status symbols that are readable without color."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from rich.color import Color as RichColor
from rich.segment import Segment
from rich.style import Style as RichStyle
from textual.color import Color
from textual.content import Content
from textual.filter import LineFilter
from textual.theme import Theme

if TYPE_CHECKING:
    from advisor.rules import Finding, Severity

DARK: Final = Theme(
    name="k8s-advisor",
    dark=True,
    primary="#5b9bf3",
    secondary="#7fd1c0",
    accent="#b69cf0",
    warning="#e6b450",
    error="#ef6a6f",
    success="#7cc27e",
    foreground="#d7dce4",
    background="#11151c",
    surface="#161b24",
    panel="#1d2430",
    variables={
        "foreground-muted": "#98a3b3",
        "foreground-disabled": "#7f8b9c",
        "text-disabled": "auto 65%",
        "pane-border": "#3d4a60",
        "row-cursor": "#1f3049",
        "scrollbar": "#303b4d",
        "scrollbar-hover": "#41506a",
        "scrollbar-active": "#5b9bf3",
        "scrollbar-background": "#161b24",
        "scrollbar-background-hover": "#161b24",
        "scrollbar-background-active": "#161b24",
        "scrollbar-corner-color": "#161b24",
        "footer-key-foreground": "#5b9bf3",
        "block-cursor-background": "#274063",
        "block-cursor-foreground": "#eef3fa",
        "block-cursor-text-style": "bold",
        "block-cursor-blurred-background": "#1d2a3d",
        "input-selection-background": "#5b9bf3 28%",
    },
)

COLOUR_BLIND: Final = replace(
    DARK,
    name="k8s-advisor-colour-blind",
    # The Okabe-Ito palette, which is distinguishable with any color vision. Green is omitted.
    primary="#56b4e9",
    secondary="#9ad0f0",
    accent="#cc79a7",
    warning="#f0e442",
    error="#ff8a3d",
    success="#56b4e9",
    variables=DARK.variables | {"footer-key-foreground": "#56b4e9", "foreground-muted": "#aab4c2"},
)

LIGHT: Final = Theme(
    name="k8s-advisor-light",
    dark=False,
    primary="#1f5fbf",
    secondary="#0b6e63",
    accent="#6b3fc0",
    warning="#8a5200",
    error="#b3202c",
    success="#22692a",
    foreground="#1c2330",
    background="#fbfbfc",
    surface="#f1f3f6",
    panel="#e4e8ee",
    variables={
        "foreground-muted": "#4c5768",
        "foreground-disabled": "#5d6879",
        "text-disabled": "auto 70%",
        "panel-lighten-2": "#d3dae4",
        "pane-border": "#a9b4c4",
        "row-cursor": "#dbe7f9",
        "scrollbar": "#b8c2d0",
        "scrollbar-hover": "#98a5b8",
        "scrollbar-active": "#1f5fbf",
        "scrollbar-background": "#f1f3f6",
        "scrollbar-background-hover": "#f1f3f6",
        "scrollbar-background-active": "#f1f3f6",
        "scrollbar-corner-color": "#f1f3f6",
        "footer-key-foreground": "#123f87",
        "block-cursor-background": "#c9dcf7",
        "block-cursor-foreground": "#10151e",
        "block-cursor-text-style": "bold",
        "block-cursor-blurred-background": "#dfe8f5",
        "input-selection-background": "#1f5fbf 25%",
    },
)

_PLAIN, _QUIET, _GROUND = "ansi_bright_white", "ansi_white", "ansi_black"

ANSI_16_COLOR: Final = Theme(
    name="k8s-advisor-16-colours",
    ansi=True,
    dark=True,
    primary="ansi_bright_cyan",
    secondary="ansi_cyan",
    accent="ansi_bright_magenta",
    warning="ansi_bright_yellow",
    error="ansi_bright_red",
    success="ansi_bright_green",
    foreground=_PLAIN,
    background=_GROUND,
    variables={
        "ansi-background": _GROUND,
        "ansi-foreground": _PLAIN,
        "text": _PLAIN,
        "text-muted": _QUIET,
        "text-disabled": _QUIET,
        "foreground-muted": _QUIET,
        "foreground-disabled": _QUIET,
        "border": "ansi_bright_cyan",
        "border-blurred": _QUIET,
        "pane-border": _QUIET,
        "row-cursor": "ansi_bright_black",
        "block-cursor-foreground": _GROUND,
        "block-cursor-background": _PLAIN,
        "input-cursor-foreground": _GROUND,
        "input-cursor-background": _PLAIN,
        "input-cursor-text-style": "none",
        "input-selection-foreground": _GROUND,
        "input-selection-background": "ansi_bright_cyan",
        "footer-foreground": _PLAIN,
        "footer-background": _GROUND,
        "footer-item-background": _GROUND,
        "footer-description-foreground": _PLAIN,
        "footer-description-background": _GROUND,
        "footer-key-foreground": "ansi_bright_cyan",
    },
)
"""The theme for terminals with only the 16 ANSI colors."""


class ReverseCursorLineFilter(LineFilter):
    """Renders the cursor line in reverse video on terminals with few or no colors.

    Colored text is often unreadable on a highlight background, and Textual (8.x) lists cannot
    reverse a line. The stylesheet gives the line a unique background color that this filter
    detects.
    """

    _MARK: Final = RichColor.parse("bright_black").number
    _REVERSED: Final = RichStyle(color="bright_white", bgcolor="black", reverse=True)

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        """Return ``segments`` with those on the cursor line reversed."""
        return [
            Segment(text, style + self._REVERSED, control)
            if style is not None and style.bgcolor and style.bgcolor.number == self._MARK
            else Segment(text, style, control)
            for text, style, control in segments
        ]


THEMES: Final = (DARK, LIGHT, COLOUR_BLIND, ANSI_16_COLOR)


def derive_theme_variables(theme: Theme) -> dict[str, str]:
    """Return the wizard's own variables, for a theme that does not set them."""
    return {
        "pane-border": "#808080",
        "row-cursor": "#80808040",
        "added-line": _tint(theme.success, 0.12),
        "removed-line": _tint(theme.error, 0.12),
        "focused-field": _tint(theme.primary, 0.35),
        "invalid-field": _tint(theme.error, 0.3),
    }


def _tint(name: str | None, opacity: float) -> str:
    """Return a translucent background. An ANSI color would be opaque, and hide its text."""
    color = Color.parse(name or "transparent")
    return "transparent" if color.ansi is not None or not color.a else color.with_alpha(opacity).hex


MUTED: Final = "$foreground-muted"
FAINT: Final = "$foreground-disabled"
FRAME: Final = "$pane-border"
ERROR: Final = "$text-error"
WARNING: Final = "$text-warning"
SUCCESS: Final = "$text-success"
KEY: Final = "bold $text-primary"
CURSOR_LINE: Final = "on $row-cursor"

CHOSEN: Final = "●"
OPEN: Final = "○"
TICKED: Final = "[x]"
UNTICKED: Final = "[ ]"
CURSOR: Final = "▸"
RECOMMENDED: Final = "★"
DONE: Final = "✓"
ONE_WAY: Final = "⊘"
WAIVED: Final = "~"

SEVERITY_SYMBOLS: Final = {
    "error": ("✖", "$text-error"),
    "warning": ("▲", "$text-warning"),
    "advice": ("◆", "$text-accent"),
}
"""The symbol and style for each ``Severity``, whose module is too slow for the first paint."""


def render_severity_symbol(severity: Severity) -> Content:
    """Render the colored symbol for a severity."""
    glyph, style = SEVERITY_SYMBOLS[severity]
    return Content.styled(glyph, style)


def render_finding_counts(findings: Iterable[Finding]) -> Content:
    """Render a symbol and count for each severity that has findings, highest first."""
    kept = list(findings)
    parts: list[Content] = []
    for severity, (glyph, style) in SEVERITY_SYMBOLS.items():
        number = sum(1 for finding in kept if finding.severity == severity)
        if number:
            parts.append(Content.styled(f"{glyph}{number}", style))
    return Content(" ").join(parts)


def render_key_hints(keys: Iterable[tuple[str, str]]) -> Content:
    """Render keys with what they do, for the border of a pane."""
    return Content(" · ").join(Content.assemble((key, KEY), f" {text}") for key, text in keys)
