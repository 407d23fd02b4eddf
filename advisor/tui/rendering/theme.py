"""Color themes, and status symbols that are readable without color."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from textual.color import Color
from textual.content import Content
from textual.theme import Theme

if TYPE_CHECKING:
    from advisor.rules import Finding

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

CURSOR_MARK: Final = "ansi_bright_black"
"""With few colors, this background marks the cursor's line, which a filter then reverses."""


def _build_ansi_variables(*, ink: str, quiet: str, paper: str, primary: str) -> dict[str, str]:
    """Replace Textual's defaults, which are tints or assume the terminal's own background."""
    names_by_color = (
        (ink, ("ansi-foreground", "text", "footer-foreground", "block-cursor-foreground")),
        (ink, ("block-cursor-blurred-foreground", "input-cursor-background")),
        (quiet, ("text-muted", "text-disabled", "foreground-muted", "foreground-disabled")),
        (quiet, ("border-blurred", "pane-border", "scrollbar")),
        (paper, ("ansi-background", "input-cursor-foreground", "input-selection-foreground")),
        (paper, ("scrollbar-background", "scrollbar-background-hover")),
        (paper, ("scrollbar-background-active", "primary-muted", "secondary-muted")),
        (primary, ("border", "footer-key-foreground", "input-selection-background")),
        (primary, ("scrollbar-hover", "scrollbar-active")),
        (CURSOR_MARK, ("row-cursor", "block-cursor-background")),
    )
    variables = {name: color for color, names in names_by_color for name in names}
    variables["input-cursor-text-style"] = "none"
    variables["block-cursor-blurred-text-style"] = "bold underline"
    return variables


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
    foreground="ansi_bright_white",
    background="ansi_black",
    variables=_build_ansi_variables(
        ink="ansi_bright_white", quiet="ansi_white", paper="ansi_black", primary="ansi_bright_cyan"
    ),
)
"""The theme for terminals with only the 16 ANSI colors."""

# Yellow, green and cyan are too pale for a white background in common palettes.
_ANSI_LIGHT: Final = Theme(
    name=LIGHT.name,
    ansi=True,
    dark=False,
    primary="ansi_blue",
    secondary="ansi_blue",
    accent="ansi_blue",
    warning="ansi_magenta",
    error="ansi_red",
    success="ansi_blue",
    foreground="ansi_black",
    background="ansi_bright_white",
    variables=_build_ansi_variables(
        ink="ansi_black", quiet="ansi_black", paper="ansi_bright_white", primary="ansi_blue"
    ),
)

_DARK_GRAYS: Final = ("#121212", "#1c1c1c", "#262626", "#3a3a3a", "#bcbcbc")
_LIGHT_GRAYS: Final = ("#ffffff", "#eeeeee", "#e4e4e4", "#dadada", "#444444")


def _use_pure_grays(theme: Theme) -> Theme:
    """Adapt a theme to 256 colors, in which a bluish gray would be rounded to navy or teal."""
    background, surface, panel, cursor, muted = _DARK_GRAYS if theme.dark else _LIGHT_GRAYS
    grays = {
        "cursor-tint": muted,
        "foreground-muted": muted,
        "row-cursor": cursor,
        "block-cursor-background": cursor,
        "block-cursor-blurred-background": panel,
        "primary-muted": cursor,
        "secondary-muted": panel,
        "focused-field": "#80808060",
        "input-selection-background": muted,
        "input-selection-foreground": background,
        "added-line": "transparent",
        "removed-line": "transparent",
    }
    variables = theme.variables | grays
    return replace(theme, background=background, surface=surface, panel=panel, variables=variables)


THEMES: Final = (DARK, LIGHT, COLOUR_BLIND, ANSI_16_COLOR)
THEME_LABELS: Final = {
    DARK.name: "Dark",
    LIGHT.name: "Light",
    COLOUR_BLIND.name: "Dark, for color blindness",
    ANSI_16_COLOR.name: "Dark, in the terminal's 16 colors",
}
"""The themes that the wizard offers. Textual's own can only be named in the settings."""


def list_themes(color_system: str | None) -> tuple[Theme, ...]:
    """Return ``THEMES``, under the same names, in the colors of one of Rich's color systems."""
    if color_system == "truecolor":
        return THEMES
    if color_system == "256":
        return (*map(_use_pure_grays, (DARK, LIGHT, COLOUR_BLIND)), ANSI_16_COLOR)
    dark = replace(ANSI_16_COLOR, name=DARK.name)
    color_blind = replace(ANSI_16_COLOR, name=COLOUR_BLIND.name, success="ansi_bright_cyan")
    return dark, _ANSI_LIGHT, color_blind, ANSI_16_COLOR


def derive_theme_variables(theme: Theme) -> dict[str, str]:
    """Return the wizard's own variables, for a theme that does not set them."""
    return {
        "pane-border": "#808080",
        "cursor-tint": theme.primary,
        "row-cursor": CURSOR_MARK if theme.ansi else "#80808040",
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


def render_finding_counts(findings: Iterable[Finding]) -> Content:
    """Render a symbol and count for each severity that has findings, highest first."""
    kept = list(findings)
    parts: list[Content] = []
    for severity, (glyph, style) in SEVERITY_SYMBOLS.items():
        number = sum(1 for finding in kept if finding.severity == severity)
        if number:
            parts.append(Content.styled(f"{glyph}{number}", style))
    return Content(" ").join(parts)
