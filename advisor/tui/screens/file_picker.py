"""The dialog that completes a path and opens it."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, ClassVar

from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import Input, OptionList

from advisor.errors import AdvisorError
from advisor.tui.path_completion import (
    PathCompletion,
    complete_common_prefix,
    has_unsupported_extension,
    list_path_completions,
)
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.dialogs import FilterDialog

if TYPE_CHECKING:
    from advisor.inputs import LoadedDesign


class FilePicker(FilterDialog["LoadedDesign"]):
    """A file dialog that returns the loaded design and shows load errors inline."""

    BINDINGS: ClassVar[list[BindingType]] = [Binding("tab", "complete", show=False, priority=True)]

    def __init__(self, load: Callable[[str], LoadedDesign]) -> None:
        entry = Input(placeholder="Path to a design, Terraform, eksctl or kops file", compact=True)
        super().__init__("Open a file", entry, {"Tab": "complete", "Enter": "open", "↑↓": "select"})
        self._load = load
        self._found: list[PathCompletion] = []

    def on_mount(self) -> None:
        """List the current working directory."""
        self.fill("")

    def fill(self, text: str) -> None:
        """List the entries that start with the typed name."""
        self._found = list_path_completions(text)
        self.show_note(f"In {Path(os.path.split(text)[0] or '.').expanduser().absolute()}", MUTED)
        self.list.set_options(
            Content.styled(f"{entry.name}{os.sep}", "$text-primary")
            if entry.folder
            else Content.styled(entry.name, MUTED if has_unsupported_extension(entry.name) else "")
            for entry in self._found
        )
        self.list.highlighted = 0 if self._found else None

    def action_complete(self) -> None:
        """Complete the common prefix like a shell, or else use the highlighted entry."""
        text = complete_common_prefix(self.entry.value, self._found)
        if text == self.entry.value and (here := self._highlighted_entry) is not None:
            text = f"{here.text}{os.sep}" if here.folder else here.text
        self._set_input_text(text)

    @property
    def _highlighted_entry(self) -> PathCompletion | None:
        position = self.list.highlighted
        return self._found[position] if position is not None else None

    def _set_input_text(self, text: str) -> None:
        self.entry.value, self.entry.cursor_position = text, len(text)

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
            self.show_problem(problem)
