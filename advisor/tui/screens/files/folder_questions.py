"""The dialogs about an exported folder: whether its cluster exists, and which design to edit."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from advisor.errors import AdvisorError
from advisor.formats.writing import export
from advisor.model.documents.folder_design import list_different_fields
from advisor.recommend.main_answers import compare_main_answers
from advisor.session import Session
from advisor.text import format_count
from advisor.tui.screens.dialogs import Ask, DialogChoice, show_error_dialog
from advisor.tui.screens.files.design_files import confirm_close

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.linked_folder import LinkedFolder
    from advisor.tui.editing.open_design import OpenDesign

_CREATED: Final = DialogChoice("yes", "y", "Yes: the folder's design keeps its name and its nodes")
_NOT_CREATED: Final = DialogChoice("no", "n", "Not yet: its name, nodes and CIDRs can still change")
_REMEMBERED: Final = 'A yes is remembered. To withdraw it, press / and find "Cluster exists".'
_OPEN_FOLDER: Final = DialogChoice("folder", "f", "Open the folder's design")
_OPEN_COPY: Final = DialogChoice("copy", "s", "Stay in the saved copy")


async def ask_whether_created(app: App[Any], work: OpenDesign, folder: LinkedFolder) -> bool:
    """Return whether the cluster of ``folder`` exists. Raises ``AdvisorError`` if cancelled."""
    differences = "" if work.design.origin.exists else describe_differences(work, folder)
    if not differences and work.storage.is_known_as_created(folder):
        return True
    place = "this folder." if folder.file.path.parent == Path() else folder.label
    paragraphs = (f"This design was exported to {place}", differences, _REMEMBERED)
    title = f'Was the cluster "{folder.design.name}" created?'
    text = "\n\n".join(filter(None, paragraphs))
    answer = await app.push_screen_wait(Ask(title, text, (_CREATED, _NOT_CREATED)))
    if answer == _NOT_CREATED.id:
        return False
    is_in_folder = not differences or work.storage.is_exported
    if answer == _CREATED.id and (is_in_folder or await confirm_close(app, work)):
        return True
    raise AdvisorError("The edit was cancelled.")


async def ask_about_draft(work: OpenDesign) -> bool:
    """Return whether the open folder has missing values, which is when its first edit is due.

    The values prove nothing, because a pipeline can fill them into a copy of the files.
    """
    is_draft = await work.compute(partial(_has_missing_values, work.export_target))
    if is_draft:
        with suppress(AdvisorError):  # the first edit asks again
            await work.settle_folder()
    return is_draft


def _has_missing_values(target: str, session: Session) -> bool:
    try:
        return bool(export(target, session.design, session.catalog).missing_values)
    except AdvisorError:  # the Export tab reports it
        return False


async def offer_newer_folder(app: App[Any], work: OpenDesign, folder: LinkedFolder) -> None:
    """Say that the saved design is behind ``folder``, and offer to continue there."""
    title = f'The saved copy "{work.origin}" is behind its folder.'
    text = (
        f"The design in {folder.label} has newer changes.\n\n{describe_differences(work, folder)}"
    )
    if await app.push_screen_wait(Ask(title, text, (_OPEN_FOLDER, _OPEN_COPY))) == _OPEN_FOLDER.id:
        try:
            work.continue_in_folder(folder)
        except AdvisorError as problem:
            await show_error_dialog(app, f"Cannot open {folder.label}", problem)


def describe_differences(work: OpenDesign, folder: LinkedFolder) -> str:
    """List what the design of ``folder`` has instead of the open one; empty if they agree."""
    others = list_different_fields(work.design, folder.design)
    if not others:
        return ""
    lines = []
    for row in compare_main_answers((work.design, folder.design), work.session.catalog):
        if row.differs:
            here, there = (text or "none" for text in row.texts)
            lines.append(f"  {row.title}: {there} (here: {here})")
            others = [path for path in others if not path.startswith(tuple(row.paths))]
    if not lines:
        return f"The folder differs in {format_count(len(others), 'setting')}."
    if others:
        lines.append(f"  and {format_count(len(others), 'other setting')}")
    return "\n".join(("The folder has:", *lines))
