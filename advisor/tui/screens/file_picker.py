"""The dialog that completes a path and opens it."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, ClassVar

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical
from textual.content import Content
from textual.screen import ModalScreen
from textual.widgets import Input, OptionList, Static
from textual.widgets.option_list import Option

from advisor.errors import AdvisorError
from advisor.tui.path_completion import (
    PathCompletion,
    complete_common_prefix,
    has_unsupported_extension,
    list_path_completions,
)
from advisor.tui.theme import MUTED
from advisor.tui.widgets.key_hints import KeyHints

if TYPE_CHECKING:
    from advisor.inputs import LoadedDesign


class FilePicker(ModalScreen["LoadedDesign | None"]):
    """A file dialog that returns the loaded design and shows load errors inline."""

    CSS_PATH = "dialogs.tcss"
    ALLOW_SELECT = False
    AUTO_FOCUS = "Input"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("escape", "dismiss(None)", "Cancel", id="file.cancel"),
        Binding("down", "walk('cursor_down')", show=False, priority=True, id="file.down"),
        Binding("up", "walk('cursor_up')", show=False, priority=True, id="file.up"),
        Binding("pagedown", "walk('page_down')", show=False, priority=True, id="file.page_down"),
        Binding("pageup", "walk('page_up')", show=False, priority=True, id="file.page_up"),
        Binding("tab", "complete", show=False, priority=True, id="file.complete"),
    ]

    def __init__(self, load: Callable[[str], LoadedDesign]) -> None:
        super().__init__()
        self._load = load
        self._found: list[PathCompletion] = []

    def compose(self) -> ComposeResult:
        """Create the folder label, path input, completion list and error line."""
        with Vertical(classes="dialog picking"):
            yield Static(Content.styled("Open a file", "bold"), classes="dialog-title")
            yield Static(classes="dialog-text")
            yield Input(
                placeholder="Path to a design, Terraform, eksctl or kops file", compact=True
            )
            yield OptionList(compact=True)
            yield Static(classes="dialog-problem")
            yield KeyHints("Tab: complete   Enter: open   ↑↓: select   Esc: cancel")

    def on_mount(self) -> None:
        """List the current working directory."""
        self.query_one(OptionList).can_focus = False
        self._fill("")

    def on_input_changed(self, event: Input.Changed) -> None:
        """List the entries that match the typed prefix."""
        event.stop()
        self._fill(event.value)

    def _fill(self, text: str) -> None:
        self._found = list_path_completions(text)
        folder = Path(os.path.split(text)[0] or ".").expanduser().absolute()
        self.query_one(".dialog-text", Static).update(Content.styled(f"In {folder}", MUTED))
        self._show_error("")
        listed = self.query_one(OptionList)
        listed.set_options(
            [
                Option(Content.styled(f"{each.name}{os.sep}", "$text-primary"))
                if each.folder
                else Option(
                    Content.styled(each.name, MUTED if has_unsupported_extension(each.name) else "")
                )
                for each in self._found
            ]
        )
        listed.highlighted = 0 if self._found else None

    def action_complete(self) -> None:
        """Complete the common prefix like a shell, or else use the highlighted entry."""
        line = self.query_one(Input)
        text = complete_common_prefix(line.value, self._found)
        if text == line.value and (here := self._highlighted_entry) is not None:
            text = f"{here.text}{os.sep}" if here.folder else here.text
        self._set_input_text(text)

    @property
    def _highlighted_entry(self) -> PathCompletion | None:
        position = self.query_one(OptionList).highlighted
        return self._found[position] if position is not None else None

    def _set_input_text(self, text: str) -> None:
        line = self.query_one(Input)
        line.value, line.cursor_position = text, len(text)

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Open the selected file or enter the selected folder."""
        event.stop()
        here, typed = self._highlighted_entry, event.value.strip()
        if here is not None and Path(typed).expanduser().name != here.name:
            self._open_entry(here)
        elif typed:
            self._open(typed)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the clicked file or enter the clicked folder."""
        event.stop()
        if self._highlighted_entry is not None:
            self._open_entry(self._highlighted_entry)

    def _open_entry(self, entry: PathCompletion) -> None:
        if entry.folder:
            self._set_input_text(f"{entry.text}{os.sep}")
        else:
            self._open(entry.text)

    def _open(self, text: str) -> None:
        path = str(Path(text).expanduser()) if text.startswith("~") else text
        # Prefix a bare name with "./", or it would be loaded as a saved design.
        if not os.path.dirname(path):  # noqa: PTH120 - as it was typed
            path = os.path.join(".", path)  # noqa: PTH118
        try:
            self.dismiss(self._load(path))
        except AdvisorError as problem:
            self._show_error(f"✖ {problem.message}\n{problem.hint}".rstrip())

    def _show_error(self, text: str) -> None:
        self.query_one(".dialog-problem", Static).update(Content.styled(text, "$text-error"))

    def action_walk(self, how: str) -> None:
        """Move the list cursor."""
        getattr(self.query_one(OptionList), f"action_{how}")()
