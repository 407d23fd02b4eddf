"""Edits the open design as YAML in the user's editor, for fields that have no question."""

from __future__ import annotations

import os
import shlex
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any, Final

from textual.app import App, SuspendNotSupported

from advisor import decisions
from advisor.errors import AdvisorError
from advisor.model.documents.document import read_design, write_design
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.screens.dialogs import Ask, DialogChoice, confirm, show_error_dialog

if TYPE_CHECKING:
    from advisor.tui.editing.open_design import OpenDesign

_ABOUT_EDITING: Final = "Your changes are applied when you close the editor. Press u to undo them."
_HEADER: Final = (
    "# Save and close this file to return to k8s-advisor. Fields with default values are omitted.\n"
    "# `k8s-advisor schema` lists all fields.\n"
)


async def edit_design_file(app: App[Any], work: OpenDesign, path: str, *, read_only: bool) -> None:
    """Edit the design in ``$VISUAL`` or ``$EDITOR`` as one undoable change.

    If ``path`` is given, first explain that the wizard has no question for that field.
    """
    editor = os.environ.get("VISUAL") or os.environ.get("EDITOR") or ""
    title = _explain_missing_question(path) if path else "Cannot open an editor"
    if app.is_web or read_only:  # a browser user must not start programs on the server
        problem = AdvisorError(
            "This session cannot open an editor.",
            hint="Press / and choose Save as to write a .yaml file, and edit that file.",
        )
        await show_error_dialog(app, title, problem)
    elif not editor.strip():
        problem = AdvisorError(
            "$EDITOR is not set.",
            hint="Press s to save the design and edit its file, or set $EDITOR and restart.",
        )
        await show_error_dialog(app, title, problem)
    elif not path or await confirm(app, title, _ABOUT_EDITING, f"Edit the design in {editor}"):
        try:
            await work.settle_folder()
        except AdvisorError as problem:
            app.notify(problem.message, severity="warning", markup=False)
        else:
            await _edit_until_valid(app, work, editor, path)


def _explain_missing_question(path: str) -> str:
    if decision := decisions.find_decision_by_path(path):
        return f'"{decision.title}" ({path}) does not apply to this design.'
    return f"{path} can only be set in the design file."


async def _edit_until_valid(app: App[Any], work: OpenDesign, editor: str, path: str) -> None:
    answers = (DialogChoice("edit", "e", "Edit again"), DialogChoice("discard", "d", "Discard"))
    wanted = f"# The field to set: {path}\n" if path else ""
    with TemporaryDirectory(prefix="k8s-advisor-") as folder:
        file = Path(folder) / f"{work.design.name}.yaml"
        file.write_text(_HEADER + wanted + write_design(work.design), encoding="utf-8")
        while True:
            try:
                edited = _run_editor(app, editor, file)
            except AdvisorError as problem:
                await show_error_dialog(app, "The design was not changed", problem)
                return
            try:
                work.replace(read_design(edited, file.name), "Edit the design file")
            except AdvisorError as problem:
                question = Ask(
                    "The edited design is invalid.", describe_rejection(problem), answers
                )
                if await app.push_screen_wait(question) == "edit":
                    continue
            return


def _run_editor(app: App[Any], editor: str, file: Path) -> bytes:
    """Hand the terminal to ``editor`` and return the edited file. Raises ``AdvisorError``."""
    edited = b""
    failure: Exception | None = None
    try:
        with app.suspend():
            # Textual does not take the terminal back if an exception leaves this block.
            try:
                # The editor draws on stderr, as the wizard does, because stdout may be a pipe.
                subprocess.run([*shlex.split(editor), str(file)], stdout=2, check=True)
                edited = file.read_bytes()
            except (OSError, ValueError, subprocess.CalledProcessError) as error:
                failure = error
    except SuspendNotSupported as error:
        failure = error
    if failure is not None:
        raise AdvisorError(
            f"Cannot edit the design with {editor}: {failure}", hint="Check $VISUAL and $EDITOR."
        )
    return edited
