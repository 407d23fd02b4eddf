"""The part of the app that selects and applies the color theme."""

from __future__ import annotations

import os
from collections.abc import Sequence

from textual.filter import LineFilter

from advisor.tui import WizardContext, WizardResult
from advisor.tui.base_app import BaseApp
from advisor.tui.early_start import EarlyStart
from advisor.tui.theme import (
    ANSI_16_COLOR,
    DARK,
    THEMES,
    ReverseCursorLineFilter,
    derive_theme_variables,
)


class ThemedApp(BaseApp[WizardResult]):
    """An app with the wizard's themes."""

    # Theme cursor colors assume plain text. Rows with muted text need a subtler highlight.
    CSS = """
    OptionList > .option-list--option-highlighted {
        background: $primary 15%; color: $foreground; text-style: bold;
    }
    OptionList:focus > .option-list--option-highlighted { background: $primary 23%; }
    OptionList:ansi > .option-list--option-highlighted {
        background: $background; text-style: bold underline;
    }
    OptionList:ansi:focus > .option-list--option-highlighted {
        background: ansi_bright_black; text-style: bold;
    }
    Input:ansi > .input--cursor {
        background: $background; color: $foreground; text-style: reverse;
    }
    """

    def __init__(self, opening: WizardContext | EarlyStart) -> None:
        # With NO_COLOR, highlight the cursor line in reverse video, as in 16-color mode.
        super().__init__(ansi_color=True if "NO_COLOR" in os.environ else None)
        for theme in THEMES:
            self.register_theme(theme)
        chosen = opening.theme or os.environ.get("TEXTUAL_THEME", "")
        if self.no_color:
            self.theme = ANSI_16_COLOR.name
        elif chosen in self.available_themes:
            self.theme = chosen
        else:
            few_colours = self.console.color_system in (None, "standard")
            self.theme = (ANSI_16_COLOR if few_colours else DARK).name

    def get_theme_variable_defaults(self) -> dict[str, str]:
        """Return the variables that Textual's built-in themes lack."""
        return derive_theme_variables(self.current_theme)

    def refresh_css(self, animate: bool = True) -> None:
        """Apply the theme. Before the first screen exists, Textual would parse all CSS twice."""
        if self.screen_stack:
            super().refresh_css(animate)
        else:
            self.stylesheet.set_variables(self.get_css_variables())

    def get_line_filters(self) -> Sequence[LineFilter]:
        """Add the reverse-video cursor filter on terminals with few colors."""
        few = [ReverseCursorLineFilter()] if self.native_ansi_color else []
        return [*few, *super().get_line_filters()]
