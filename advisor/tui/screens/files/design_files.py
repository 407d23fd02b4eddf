"""The steps of opening, saving and closing a design."""

from __future__ import annotations

import os
from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import Input, OptionList

from advisor.errors import AdvisorError
from advisor.model.documents.document import write_design
from advisor.model.text import printable
from advisor.store.designs import ConflictError, NameTaken
from advisor.store.files import format_path, is_path, validate_design_name
from advisor.tui.path_completion import (
    PathCompletion,
    complete_common_prefix,
    has_unsupported_extension,
    list_path_completions,
)
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.dialogs import (
    CANCEL,
    Ask,
    AskLine,
    DialogChoice,
    FilterDialog,
    show_error_dialog,
)

if TYPE_CHECKING:
    from textual.app import App

    from advisor.inputs import LoadedDesign
    from advisor.tui.editing.open_design import OpenDesign

SAVE: Final = DialogChoice("save", "s", "Save")
SAVE_COPY: Final = DialogChoice("copy", "a", "Save as a copy")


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
        options = []
        for entry in self._found:
            if entry.folder:
                options.append(Content.styled(f"{entry.name}{os.sep}", "$text-primary"))
            else:
                style = MUTED if has_unsupported_extension(entry.name) else ""
                options.append(Content.styled(entry.name, style))
        self.list.set_options(options)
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


async def ask_for_file(app: App[Any], load: Callable[[str], LoadedDesign]) -> LoadedDesign | None:
    """Prompt for a design and load it. Return None if cancelled."""
    if not app.is_web:
        return await app.push_screen_wait(FilePicker(load))
    # Browser users must not be able to list the server's files.
    title, text = "Open a design", "Enter the name of a saved design or preset."
    name = await app.push_screen_wait(AskLine(title, text, check=load))
    return None if name is None else load(name)


async def save(app: App[Any], work: OpenDesign) -> bool:
    """Save to the design's existing location or under its name, or else prompt for one."""
    if work.storage.has_left_folder_tool:
        return await save_as(app, work, "Save a copy for the other tool")
    if work.origin or work.storage.can_save_under_own_name:
        return await _save_to(app, work, work.storage.suggested_name())
    return await save_as(app, work)


async def ask_before_overwriting(app: App[Any], work: OpenDesign) -> str | None:
    """Return the ID of ``SAVE`` or ``SAVE_COPY``. Only the first change of a file needs consent."""
    if work.is_saved or work.storage.may_overwrite or not _overwrites_file(work):
        return SAVE.id
    question = Ask("Save the changes?", _describe_saving(work), (SAVE, SAVE_COPY, CANCEL))
    return await app.push_screen_wait(question)


def _overwrites_file(work: OpenDesign) -> bool:
    return bool(work.origin) and not work.storage.has_left_folder_tool


def _describe_saving(work: OpenDesign) -> str:
    """Say where Save puts the changes."""
    folder = work.storage.own_folder
    if work.cluster and not work.origin:
        return "Save keeps them in a design. To write them to your files, cancel and press w."
    if folder and work.storage.has_left_folder_tool:
        return f"Save keeps them in a copy, because {folder.label} is for another tool."
    if folder:
        file = format_path(folder.file.path)
        return f"Save overwrites {file}. The files beside it change only with the next export."
    if is_path(work.origin):
        return f"Save overwrites {printable(work.origin)}."
    return f'Save overwrites the saved design "{work.origin}".' if work.origin else ""


async def save_as(
    app: App[Any], work: OpenDesign, title: str = "Save the design", suggestion: str = ""
) -> bool:
    """Ask for a name or a path, and save there."""
    naming = (
        "The cluster is named after the design, so that each design deploys separately."
        if work.storage.is_named_after_file
        else f'The imported cluster keeps its name, "{work.design.name}".'
    )
    reference = await app.push_screen_wait(
        AskLine(
            title,
            f"Enter a name (lowercase letters, digits and hyphens) or a .yaml file path. {naming}",
            suggestion or work.storage.suggested_name(),
            _validate_name_or_path,
        )
    )
    if reference is None:
        return False
    return await _save_to(app, work, reference)


async def ensure_original(app: App[Any], work: OpenDesign) -> bool:
    """Save a design that exists only in the wizard, before it is copied. False if cancelled."""
    has_original = work.origin or work.made_from
    return bool(has_original or await save_as(app, work, "Save the original first"))


async def confirm_close(app: App[Any], work: OpenDesign | None) -> bool:
    """Prompt to save or discard unsaved changes. Return False if the user cancels."""
    if work is None or work.is_saved:
        return True
    copy = (SAVE_COPY,) if _overwrites_file(work) else ()
    answers = (SAVE, *copy, DialogChoice("discard", "d", "Discard changes"), CANCEL)
    question = Ask("This design has unsaved changes.", _describe_saving(work), answers)
    answer = await app.push_screen_wait(question)
    if answer == SAVE.id:
        return await save(app, work)
    if answer == SAVE_COPY.id:
        return await save_as(app, work, SAVE_COPY.label, work.storage.suggest_copy_name())
    if answer == "discard":
        work.storage.discard_changes()
        return True
    return False


def send_to_browser(app: App[Any], name: str, data: bytes) -> None:
    """Send a file to the browser, whose user has no access to the server's disk."""
    app.deliver_binary(BytesIO(data), save_filename=name)
    app.notify(f"Sent to your browser: {name}", timeout=5, markup=False)


async def _save_to(
    app: App[Any], work: OpenDesign, reference: str, *, overwrite: bool = False
) -> bool:
    await work.confirm_nodes()
    if app.is_web and is_path(reference) and reference != work.origin:
        send_to_browser(app, f"{work.design.name}.yaml", write_design(work.design).encode())
        return True
    try:
        saved = work.storage.save(reference, overwrite=overwrite)
    except NameTaken as problem:
        return await _resolve_name_conflict(app, work, reference, problem)
    except ConflictError as conflict:
        await show_error_dialog(app, "The design was changed outside this session", conflict)
        return False
    except AdvisorError as problem:
        await show_error_dialog(app, "Cannot save the design", problem)
        return False
    hint = "To try a variant in a copy, press d."
    if work.storage.has_outdated_files:
        hint = "The files in its folder are now out of date. To export again, press w."
    app.notify(f"Saved: {saved.path}\n{hint}", timeout=6, markup=False)
    if displaced := saved.describe_displaced():
        app.notify(displaced, timeout=10, markup=False)
    return True


async def _resolve_name_conflict(
    app: App[Any], work: OpenDesign, reference: str, problem: AdvisorError
) -> bool:
    answers = (
        DialogChoice("replace", "r", "Replace"),
        DialogChoice("other", "o", "Choose another name"),
        CANCEL,
    )
    kept = "If you replace it, the current version is kept in the design's history."
    answer = await app.push_screen_wait(Ask(problem.message, kept, answers))
    if answer == "replace":
        return await _save_to(app, work, reference, overwrite=True)
    return await save_as(app, work) if answer == "other" else False


def _validate_name_or_path(text: str) -> None:
    """Raise ``AdvisorError`` unless ``text`` is a path or a valid design name."""
    if not is_path(text):
        validate_design_name(text)
