"""The steps of writing a design's changes to the files of its cluster."""

from __future__ import annotations

from pathlib import Path
from shlex import quote
from typing import TYPE_CHECKING, Any

from advisor.actions.editing.rollout_script import build_rollout_script
from advisor.actions.editing.write_back import ConflictingEditsError, WriteBack
from advisor.actions.opened.cluster import FilesChangedError
from advisor.actions.opened.pending_edits import overlaps
from advisor.decisions.wording.field_titles import name_setting
from advisor.decisions.wording.labels import label_value
from advisor.errors import AdvisorError
from advisor.formats.editing.concurrent_edits import list_changed_values
from advisor.formats.exporting.folder_scripts import CHANGE_SCRIPT
from advisor.formats.steps.summary import needs_script, summarize_steps
from advisor.report.changes.write_back import list_write_warnings
from advisor.tui.rendering.diffs import name_input
from advisor.tui.screens.dialogs import CANCEL, Ask, AskLine, DialogChoice, show_error_dialog
from advisor.tui.screens.export.preview import build_export_preview
from advisor.tui.screens.files.design_files import send_to_browser
from advisor.tui.screens.files.export_writing import (
    DOWNLOADED,
    UNCHANGED,
    WriteOutcome,
    check_output_path,
    send_export,
    write_export,
    write_export_elsewhere,
)
from advisor.tui.screens.files.write_dialog import WriteDialog

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.export.design import ExportResult
    from advisor.tui.editing.open_design import OpenDesign


async def write_to_source(
    app: App[Any], work: OpenDesign, ready: ExportResult | None
) -> WriteOutcome | None:
    """Apply the design's changes to its own files, as they are now. Return None if cancelled.

    ``ready`` is the export that may be written elsewhere instead, if the format merges exports.
    """
    source = work.original.source
    assert source is not None, "the design was imported"
    try:
        if app.is_web:
            return await send_export(app, ready, work) if ready else _send_diff(app, work)
        if not (work.cluster or source.is_located):
            if (path := await _ask_for_source(app, work, may_be_new=ready is not None)) is None:
                return None
            source = source.at(path)
            if ready and not (path.exists() and _defines_cluster(work, source)):
                return await write_export(app, ready, str(path), work, is_deployed=True)
        return await _confirm_and_write(app, work, source, offers_export=bool(ready))
    except AdvisorError as problem:
        await show_error_dialog(app, "Cannot write your changes", problem)
        return None


def _send_diff(app: App[Any], work: OpenDesign) -> WriteOutcome:
    write_back = work.original.preview_write_back(work.design)
    if write_back is None or not write_back.edits:
        return WriteOutcome("There are no changes to write.", headline=UNCHANGED)
    name = f"{work.design.name}.patch"
    send_to_browser(app, name, write_back.diff.encode("utf-8", errors="surrogateescape"))
    rollout = write_back.effects.rollout
    steps = rollout.steps
    if needs_script(rollout.procedure):  # the data folder is on the server
        script = f"{work.design.name}-{CHANGE_SCRIPT}"
        text = build_rollout_script(write_back.effects).render()
        send_to_browser(app, script, text.encode("utf-8", errors="surrogateescape"))
        name, steps = (
            f"{name}, {script}",
            summarize_steps(rollout.procedure, f"bash {quote(script)}"),
        )
    first = ("Apply the patch, and continue in the same folder.", *rollout.notes)
    return WriteOutcome(
        f"Sent to your browser: {name}",
        steps=(*first, *steps) if steps else (),
        headline=DOWNLOADED,
    )


async def _ask_for_source(app: App[Any], work: OpenDesign, *, may_be_new: bool) -> Path | None:
    text = "Enter the file or folder that the design was imported from."
    if may_be_new:
        text += " Any other path gets a full export."
    question = AskLine(f"Where are the files of {work.design.name}?", text, "", check_output_path)
    answer = await app.push_screen_wait(question)
    return None if answer is None else Path(answer).expanduser()


def _defines_cluster(work: OpenDesign, source: DesignSource) -> bool:
    try:
        work.original.read_files(source)
    except AdvisorError:
        return False
    return True


async def _confirm_and_write(
    app: App[Any],
    work: OpenDesign,
    source: DesignSource,
    *,
    offers_export: bool,
) -> WriteOutcome | None:
    """Ask again for as long as the files change while the user reads the question."""
    # Those commands read the files, and the next ones start from their result.
    notice = ""
    if work.original.rollouts:
        notice = "Run the commands of your last write before you write again."
    while write_back := await _plan_write(app, work, source):
        answer = await app.push_screen_wait(
            WriteDialog(write_back, notice, offers_export=offers_export)
            if write_back.edits
            else _explain_no_edits(work, write_back, offers_export=offers_export)
        )
        if answer == "elsewhere" and (
            ready := (await build_export_preview(work, source.format)).ready
        ):
            own = write_back.edit.before.input.path
            return await write_export_elsewhere(app, ready, work, own)
        if answer != "apply":
            break
        notes = tuple(list_write_warnings(write_back))
        try:
            saved = work.original.save_write_back(write_back)
        except FilesChangedError as error:
            notice = f"{error.message} This is the new diff."
        else:
            names = ", ".join(str(file.path.absolute()) for file in saved)
            steps = work.original.rollouts[-1] if write_back.effects.rollout.commands else ()
            return WriteOutcome(f"✓ Written: {names}", notes, steps)
    return None


async def _plan_write(app: App[Any], work: OpenDesign, source: DesignSource) -> WriteBack | None:
    """Return the edits once the user has settled each conflict; None if cancelled."""
    answers = (
        CANCEL,
        DialogChoice("files", "t", "Take the values of the files"),
        DialogChoice("own", "k", "Keep my values"),
    )
    while True:
        try:
            return work.original.plan_write(source)
        except ConflictingEditsError as conflict:
            if (cluster := work.cluster) is None or not (paths := cluster.conflicts):
                raise
            values = "\n".join(
                f"{name_setting(path)}: {label_value(path, old)} in the files, "
                f"{label_value(path, new)} here"
                for path, old, new in list_changed_values(cluster.reading.design, work.design)
                if overlaps(path, paths)
            )
            answer = await app.push_screen_wait(Ask(conflict.message, values, answers))
            if answer not in ("files", "own"):
                return None
            cluster.resolve_conflicts(keep_own=answer == "own")


def _explain_no_edits(work: OpenDesign, write_back: WriteBack, *, offers_export: bool) -> Ask:
    notes = list_write_warnings(write_back)
    if work.cluster and any(f.waiver is None for f in work.evaluation.findings.waived):
        notes.append(
            f"Your waivers are already written. Use them with: {work.cluster.check_command}"
        )
    answers = [DialogChoice("elsewhere", "e", "Export to another path")] if offers_export else []
    title = f"There is nothing to write to {name_input(write_back.edit.before.input.name)}."
    return Ask(title, "\n".join(notes), [*answers, CANCEL])
