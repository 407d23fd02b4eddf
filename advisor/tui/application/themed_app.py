"""The part of the app that selects and applies the color theme."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import Final

from textual.filter import LineFilter

from advisor.errors import StorageError
from advisor.store.chosen_theme import load_chosen_theme, save_chosen_theme
from advisor.store.designs import ReadOnlyStore
from advisor.store.files import SETTINGS_FILE
from advisor.tui import WizardContext, WizardResult
from advisor.tui.application.ansi_filter import AnsiColorFilter
from advisor.tui.base_app import BaseApp
from advisor.tui.early_start import EarlyStart
from advisor.tui.rendering.theme import (
    ANSI_16_COLOR,
    DARK,
    THEME_LABELS,
    derive_theme_variables,
    list_themes,
)

_THEME_VARIABLE: Final = "TEXTUAL_THEME"


class ThemedApp(BaseApp[WizardResult]):
    """An app with the wizard's themes."""

    # Theme cursor colors assume plain text. Rows with muted text need a subtler highlight.
    CSS = """
    OptionList > .option-list--option-highlighted {
        background: $cursor-tint 15%; color: $foreground; text-style: bold;
    }
    OptionList:focus > .option-list--option-highlighted { background: $cursor-tint 23%; }
    OptionList:ansi > .option-list--option-highlighted {
        background: $background; text-style: bold underline;
    }
    OptionList:ansi:focus > .option-list--option-highlighted,
    FilterDialog OptionList:ansi > .option-list--option-highlighted {
        background: $row-cursor; text-style: bold;
    }
    DataTable:ansi > .datatable--header { background: $background; color: $text-primary; }
    Input:ansi > .input--cursor {
        background: $background; color: $foreground; text-style: reverse;
    }
    """

    def __init__(self, opening: WizardContext | EarlyStart) -> None:
        # With NO_COLOR, highlight the cursor line in reverse video, as in 16-color mode.
        super().__init__(ansi_color=True if "NO_COLOR" in os.environ else None)
        self._store = opening.store
        color_system = None if self.no_color else self.console.color_system
        for theme in list_themes(color_system):
            self.register_theme(theme)
        sources = {SETTINGS_FILE: opening.theme, _THEME_VARIABLE: os.environ.get(_THEME_VARIABLE)}
        self._configured = {
            source: name for source, name in sources.items() if name in self.available_themes
        }
        """The themes that overrule a remembered one, by where they are set."""
        self._ansi_filters: dict[str, AnsiColorFilter] = {}
        self.theme = self._select_first_theme()

    def _select_first_theme(self) -> str:
        if self.no_color:
            return ANSI_16_COLOR.name
        if configured := next(iter(self._configured.values()), None):
            return configured
        remembered = load_chosen_theme(self._store.root)
        return remembered if remembered in THEME_LABELS else DARK.name

    def action_change_theme(self) -> None:
        """Offer the wizard's own themes, in place of Textual's list."""
        from advisor.tui.screens.picker import Picker, PickerItem

        items = [
            PickerItem(name, label, chosen=name == self.theme)
            for name, label in THEME_LABELS.items()
        ]
        self.push_screen(Picker("Theme", items), self._choose_theme)

    def _choose_theme(self, picked: list[str] | None) -> None:
        if not picked:
            return
        self.theme = picked[0]
        if obstacle := self._remember_theme():
            text = f"The theme applies only until you quit. {obstacle}"
            self.notify(text, severity="warning", markup=False)

    def _remember_theme(self) -> str:
        """Keep the current theme for the next start, or return why that is not possible."""
        if source := next(iter(self._configured), None):
            is_same = self._configured[source] == self.theme
            return "" if is_same else f'To keep it, set the theme in {source} to "{self.theme}".'
        if isinstance(self._store, ReadOnlyStore):
            return "The wizard is in read-only mode."
        try:
            save_chosen_theme(self._store.root, self.theme)
        except StorageError as problem:
            return problem.message
        return ""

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
        """Add the filter of an ANSI theme, before NO_COLOR removes the cursor's mark."""
        filters = super().get_line_filters()
        if not self.native_ansi_color:
            return filters
        if self.theme not in self._ansi_filters:  # Textual caches lines for each filter object
            self._ansi_filters[self.theme] = AnsiColorFilter(self.current_theme)
        return [self._ansi_filters[self.theme], *filters]
