"""Writes an export or a report to disk, or sends it to the browser."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path
from shlex import quote
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.actions.export.design import (
    ExportResult,
    build_zip_archive,
    rename_main_file_in_commands,
)
from advisor.actions.export.design_file import FolderEditsError
from advisor.actions.export.file import (
    OccupiedDestinationError,
    write_export_file,
)
from advisor.actions.export.joined_templates import reject_joined_templates
from advisor.actions.export.plan import (
    ExportPlan,
    FileExport,
    FolderExport,
    Override,
    RejectedExport,
    WriteBackExport,
    plan_export,
)
from advisor.actions.export.tool_choice import describe_target
from advisor.actions.export_history.changes import NEW_CLUSTER_FILE
from advisor.errors import AdvisorError, StorageError
from advisor.formats.exporting.folder import README, find_first_step, list_creation_steps
from advisor.formats.steps.lines import Command
from advisor.inputs.overlap import list_input_files
from advisor.report.changes.export_changes import (
    awaits_creation,
    describe_changed_files,
    describe_changes,
    format_apply_command,
    list_apply_steps,
)
from advisor.report.export import describe_existing_files
from advisor.report.missing_values import list_fill_steps
from advisor.store.files import format_path
from advisor.store.output_folder import EditedFilesError
from advisor.store.user_files import describe_copy, reject_input, replace_file
from advisor.tui.screens.dialogs import (
    CANCEL,
    Ask,
    AskLine,
    DialogChoice,
    confirm,
    show_error_dialog,
)
from advisor.tui.screens.files.design_files import send_to_browser
from advisor.tui.screens.files.folder_writing import accepts_replacing_edits, write_folder
from advisor.tui.threads.background import run_in_thread

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.editing.write_back import WriteBack
    from advisor.actions.export.folder import FolderUpdate
    from advisor.actions.export.request import ExportRequest
    from advisor.formats.writing import Export
    from advisor.report.record.contents import DecisionRecord
    from advisor.store.designs import DesignStore, SavedDesignFile
    from advisor.tui.editing.open_design import OpenDesign

DOWNLOADED: Final = "Files downloaded"
UNCHANGED: Final = "Nothing to write"
_GUARDED: Final = (
    "In case the earlier export was deployed, the folder now only creates a new cluster. If it was "
    f"not, delete {NEW_CLUSTER_FILE} and export again, which restores the steps for changes."
)
_MOST_COMMANDS_IN_TEXT: Final = 2
_LONGEST_RENDER_SECONDS: Final = 120


class WriteOutcome(NamedTuple):
    """What was written, and the commands that deploy it."""

    status: str
    notes: tuple[str, ...] = ()
    steps: tuple[str, ...] = ()
    """Prose and ``Command`` lines."""
    headline: str = "Files written"
    output: str = ""
    """The folder or the file that stood in the form."""

    @property
    def has_several_commands(self) -> bool:
        """Whether the steps need a list, and do not fit beside the form."""
        return sum(isinstance(line, Command) for line in self.steps) > _MOST_COMMANDS_IN_TEXT


def suggest_output(work: OpenDesign, export: Export) -> str:
    """Return the design's folder, or else a new path. The slash tells a folder from a file."""
    if folder := work.storage.export_folder:
        return f"{folder}/"
    linked = work.storage.find_folder()
    if linked is not None and linked.design.provisioner.tool == export.target:
        return f"{linked.file.path.parent}/"
    name = f"{work.design.name}-{export.target}"
    if own := work.storage.own_folder:  # beside the folder of the other tool, never inside it
        name = os.path.normpath(own.file.path.parent / os.pardir / name)
    return name + _get_suffix(export) if export.is_single_file else f"{name}/"


def describe_output(export: Export) -> str:
    """Explain what the path of an export decides."""
    return (
        "Enter a folder to get all files. For only the main file, enter a name like "
        f"cluster{_get_suffix(export)}."
    )


def _get_suffix(export: Export) -> str:
    return Path(export.file).suffix or ".yaml"


async def send_export(app: App[Any], ready: ExportResult, work: OpenDesign) -> WriteOutcome | None:
    """Send the export to the browser. Return None if the user cancels."""
    reject_joined_templates(ready.export.target, ready.text)
    if not await _plan_with_consent(app, work.original.build_export_request(), ready, None):
        return None
    export = ready.export
    stem = f"{work.design.name}-{export.target}"
    name, data = f"{stem}.zip", build_zip_archive(export)
    if export.is_single_file:
        name = stem + _get_suffix(export)
        data = rename_main_file_in_commands(export, name).text.encode()
    send_to_browser(app, name, data)
    return WriteOutcome(f"Sent to your browser: {name}", headline=DOWNLOADED)


async def write_export_elsewhere(
    app: App[Any], ready: ExportResult, work: OpenDesign, source: Path | None
) -> WriteOutcome | None:
    """Prompt for a path, and write the export of an existing cluster, but never over ``source``."""
    export = ready.export
    title = f"Export for {describe_target(export.target).label}"
    check = partial(check_output_path, source=source)
    question = AskLine(title, describe_output(export), suggest_output(work, export), check)
    if (output := await app.push_screen_wait(question)) is None:
        return None
    return await write_export(app, ready, output, work, is_deployed=source is not None)


async def write_export(
    app: App[Any], ready: ExportResult, output: str, work: OpenDesign, *, is_deployed: bool = False
) -> WriteOutcome | None:
    """Write the export to a file or a folder. Return None if nothing was written.

    A cluster that ``is_deployed`` gets no commands that would create it.
    """
    export, request = ready.export, work.original.build_export_request()
    expanded = os.path.expanduser(output)  # noqa: PTH111 - a Path drops the final slash
    path = Path(expanded)
    notes: list[str] = []
    update: FolderUpdate | None = None
    try:
        match await _plan_with_consent(app, request, ready, expanded):
            case WriteBackExport(write_back=write_back):
                return await _edit_same_cluster(app, work, write_back, request.store)
            case FolderExport(folder=planned):
                update, export = planned.update, planned.update.export
                notes += describe_changed_files(update)
                is_guarded = update.is_uncreated and update.new_cluster_reasons
                notes += [_GUARDED] if is_guarded else describe_changes(update)
                notes += describe_existing_files(path, update.written)
                if not await write_folder(app, planned, work):
                    return None
            case FileExport():
                notes += write_export_file(request, export, path)
            case _:
                return None
    except AdvisorError as problem:
        await show_error_dialog(app, "Cannot write the export", problem)
        return None
    commands = () if is_deployed else _list_next_commands(export, path, folder=update is not None)
    if update:
        commands = _list_folder_steps(update, path, commands)
        work.storage.note_next_steps(commands)
    return WriteOutcome(f"✓ Written: {format_path(path)}", tuple(notes), commands)


def _list_folder_steps(
    update: FolderUpdate, path: Path, creation: tuple[str, ...]
) -> tuple[str, ...]:
    """Return what follows a write to a folder. If the cluster may exist, both cases have steps."""
    export = update.export
    change = () if update.is_uncreated else list_apply_steps(update, path)
    if change:
        change = ("For a running cluster:", *change)
    if export.missing_values and export.holds_design:
        return *change, *list_fill_steps(export, path)
    if creation and (awaits_creation(update) or update.new_cluster_reasons):
        return (*change, "For a new cluster:", *creation) if change else creation
    plan = format_apply_command(export, path, "--plan")
    if change or plan is None:
        return change
    return "List any steps that earlier exports have left pending.", plan


async def _edit_same_cluster(
    app: App[Any], work: OpenDesign, write_back: WriteBack, store: DesignStore
) -> WriteOutcome | None:
    from advisor.actions.editing.file_edits import save_file_edits
    from advisor.actions.editing.rollout_script import list_steps_with_notes
    from advisor.actions.editing.saving import SavedWriteBack
    from advisor.report.changes.design_update import describe_design_update, describe_no_edits
    from advisor.report.changes.write_back import list_write_warnings
    from advisor.tui.screens.files.write_dialog import WriteDialog

    notes = list_write_warnings(write_back)
    saved: list[SavedDesignFile] = []
    # An opened cluster stays with the files that were opened.
    updates_design = bool(write_back.edits) and not (work.cluster or write_back.source.is_copy)
    if write_back.edits:
        notice = "These files already define the cluster, so only the changed lines are written."
        if (
            await app.push_screen_wait(WriteDialog(write_back, notice, offers_export=False))
            != "apply"
        ):
            return None
        saved = (
            work.original.save_write_back(write_back)
            if updates_design
            else save_file_edits(write_back.edits, store)
        )
    if not updates_design:
        notes += describe_design_update(write_back, SavedWriteBack(saved))
    names = ", ".join(str(file.path.absolute()) for file in saved)
    steps = list_steps_with_notes(write_back.effects, store)
    if not saved:
        return WriteOutcome(describe_no_edits(write_back), tuple(notes), steps, headline=UNCHANGED)
    return WriteOutcome(f"✓ Written: {names}", tuple(notes), steps)


async def _plan_with_consent(
    app: App[Any], request: ExportRequest, ready: ExportResult, output: str | None
) -> ExportPlan | None:
    """Plan the export, and ask about each obstacle. Return None if the user cancels."""
    overrides, is_accepted = Override.NOTHING, True
    while is_accepted:
        try:
            plan = plan_export(
                request, ready.export.target, output, lambda: ready, overrides=overrides
            )
        except OccupiedDestinationError as conflict:
            is_accepted = await _accepts_other_cluster(app, conflict)
            overrides |= Override.OTHER_CLUSTER
        except (FolderEditsError, EditedFilesError) as conflict:
            assert output is not None, "only a folder has edits"
            is_accepted = await accepts_replacing_edits(app, conflict, Path(output))
            overrides |= Override.FOLDER_EDITS
        else:
            if isinstance(plan, FileExport) and Override.OTHER_CLUSTER not in overrides:
                return plan if await _accepts_existing_file(app, plan.path) else None
            if not isinstance(plan, RejectedExport):
                return plan
            is_accepted = await _accepts_errors(app, plan.result)
            overrides |= Override.ERRORS
    return None


async def _accepts_other_cluster(app: App[Any], conflict: OccupiedDestinationError) -> bool:
    text = f"{conflict.reason}\n\nA copy is kept of each file that is replaced."
    answers = (CANCEL, DialogChoice("replace", "r", "Replace"))
    question = Ask(f"Write a full export to {format_path(conflict.path)}?", text, answers)
    return await app.push_screen_wait(question) == "replace"


async def _accepts_existing_file(app: App[Any], path: Path) -> bool:
    kept = "If you replace the file, k8s-advisor keeps a copy of your version."
    return not path.is_file() or await confirm(app, f"{path} already exists.", kept, "Replace")


async def write_report(
    app: App[Any], record: DecisionRecord, page: str, work: OpenDesign
) -> WriteOutcome | None:
    """Prompt for a path and write the report. Return None if nothing was written."""
    from advisor.report.record import html, markdown

    render = partial(html if page == "html" else markdown, record)
    suggested = f"{work.design.name}.{'html' if page == 'html' else 'md'}"
    store = work.original.build_export_request().store
    return await write_page(app, "report", render, suggested, store, list_design_files(work))


def list_design_files(work: OpenDesign) -> tuple[Path | str, ...]:
    """Return the design's own file and the files that it was read from."""
    inputs = list_input_files(work.original.files.input) if work.original.files else ()
    return tuple(filter(None, (work.original.build_export_request().design_file, *inputs)))


async def write_page(
    app: App[Any],
    noun: str,
    render: Callable[[], str],
    suggested: str,
    store: DesignStore,
    inputs: Iterable[Path | str],
) -> WriteOutcome | None:
    """Prompt for a path and write a page, but never over ``inputs``. Return None if cancelled."""
    if app.is_web:
        send_to_browser(app, suggested, (await _render_page(app, noun, render)).encode())
        return WriteOutcome(f"Sent to your browser: {suggested}")
    question = AskLine(f"Write the {noun}", "Enter a file name.", suggested, check_output_path)
    if (answer := await app.push_screen_wait(question)) is None:
        return None
    path = Path(answer).expanduser()
    try:
        reject_input(path, inputs)
        if not await _accepts_existing_file(app, path):
            return None
        copy = replace_file(path, await _render_page(app, noun, render), store)
    except AdvisorError as problem:
        await show_error_dialog(app, f"Cannot write the {noun}", problem)
        return None
    return WriteOutcome(f"✓ Written: {path.absolute()}", (describe_copy(copy),) if copy else ())


async def _render_page(app: App[Any], noun: str, render: Callable[[], str]) -> str:
    """A page can take seconds, during which the screen must respond."""
    app.notify(f"Writing the {noun}…", timeout=_LONGEST_RENDER_SECONDS)
    try:
        return await run_in_thread(render)
    finally:
        app.clear_notifications()


def _list_next_commands(export: Export, path: Path, *, folder: bool) -> tuple[str, ...]:
    """Return the commands that deploy what was written to ``path``."""
    if folder and (command := format_apply_command(export, path, "--create")):
        return f"Read {README}, and then create the cluster:", command
    if folder:
        steps = list_creation_steps(export)
        return (
            (*find_first_step(export), Command(f"cd {quote(str(path))}"), *steps) if steps else ()
        )
    export = rename_main_file_in_commands(export, path.name)
    if export.file_steps is not None and export.text.startswith(export.header_comment):
        return export.file_steps
    # A single file lists its commands in its header, and comes without the scripts.
    return tuple(
        command
        for command in export.commands
        if command in export.text and not command.startswith("./")
    )


async def _accepts_errors(app: App[Any], ready: ExportResult) -> bool:
    text = "\n".join(error.message for error in ready.refused)
    return await confirm(app, f"{ready.refusal}.", text, "Write anyway")


def check_output_path(text: str, source: Path | None = None) -> None:
    """Raise ``StorageError`` if the parent folder does not exist, or the path is ``source``."""
    try:
        path = Path(text).expanduser()
        is_source = path.exists() and source is not None and path.resolve() == source.resolve()
    except (OSError, RuntimeError) as error:  # such as a name that is too long, or ~nobody-here
        reason = error.strerror if isinstance(error, OSError) else "Unknown home folder"
        raise StorageError(f"Cannot use this path: {reason}.", hint="Choose another.") from None
    if is_source:
        raise StorageError("This is the cluster's own file.", hint="Choose Apply to change it.")
    if not path.parent.is_dir():
        raise StorageError(f"Folder {path.parent} does not exist.", hint="Choose another folder.")
