"""The steps of opening, saving and closing a design."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from typing import TYPE_CHECKING, Any

from advisor.errors import AdvisorError
from advisor.model.documents.document import write_design
from advisor.store.designs import ConflictError, NameTaken
from advisor.store.files import is_path, validate_design_name
from advisor.tui.screens.dialogs import CANCEL, Ask, AskLine, DialogChoice, show_error_dialog
from advisor.tui.screens.file_picker import FilePicker

if TYPE_CHECKING:
    from textual.app import App

    from advisor.inputs import LoadedDesign
    from advisor.tui.editing.open_design import OpenDesign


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
    if work.origin or work.storage.can_save_under_own_name:
        return await _save_to(app, work, work.storage.suggested_name())
    return await save_as(app, work)


async def save_as(app: App[Any], work: OpenDesign, title: str = "Save the design") -> bool:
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
            work.storage.suggested_name(),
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
    answers = (
        DialogChoice("save", "s", "Save"),
        DialogChoice("discard", "d", "Discard changes"),
        CANCEL,
    )
    text = "Save keeps them in a design. To write them to your files, cancel and press w."
    question = Ask("This design has unsaved changes.", text if work.cluster else "", answers)
    answer = await app.push_screen_wait(question)
    if answer == "save":
        return await save(app, work)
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
    app.notify(f"Saved: {saved.path}", timeout=4, markup=False)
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
