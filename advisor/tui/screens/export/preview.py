"""Works out what writing the open design for one target would produce."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from advisor.actions.export.design import (
    ExportResult,
    convert_imported_design,
    export_and_check_design,
    export_imported_design,
)
from advisor.actions.export.tool_choice import describe_target
from advisor.errors import AdvisorError
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.report.export import describe_outdated_values
from advisor.text import format_count
from advisor.tui.rendering.diffs import name_changed_files, name_input
from advisor.tui.screens.export.rows import preview_file
from advisor.tui.threads.background import run_in_thread
from advisor.tui.widgets.row_page import Source

if TYPE_CHECKING:
    from advisor.formats.writing import ExportFile
    from advisor.tui.editing.open_design import OpenDesign


class ExportPreview(NamedTuple):
    """The files of an export, or the edits of the cluster's own files."""

    title: str
    about: str
    ready: ExportResult | None = None
    main: Source | None = None
    """The main file, or the diff."""
    notes: Sequence[str] = ()
    """What to know before writing."""
    is_edit: bool = False
    files: Sequence[ExportFile] = ()
    """All files of a new export. The README, which is last, is slow to render."""

    @property
    def can_write(self) -> bool:
        """Whether the target can express the design, or takes it as an edit."""
        return self.is_edit or self.ready is not None


async def build_export_preview(work: OpenDesign, target: str) -> ExportPreview:
    """Export the design for ``target``, as an edit if it was imported from that format."""
    design, session, source = work.design, work.session.copy(), work.original.source
    is_edit = source is not None and source.format == target
    if source is not None and is_edit and source.text is None:  # no export is merged into it
        return _preview_edits(work, None)
    label, catalog = describe_target(target).label, session.catalog
    generate = partial(export_and_check_design, target, catalog=catalog, evaluator=session.evaluate)
    export = partial(generate, design)
    if design.origin.tool == target:
        text = work.original.imported_text()
        export = partial(export_imported_design, target, design, text, catalog, generate)
    elif design.origin.tool is not None:
        text = work.original.imported_text()
        export = partial(convert_imported_design, design, text, catalog, generate)
    try:
        ready = await run_in_thread(export)
    except AdvisorError as problem:
        if is_edit:
            return _preview_edits(work, None)
        return ExportPreview(f"Cannot export for {label}", f"{problem.message} {problem.hint}")
    if is_edit:
        return _preview_edits(work, ready)
    files = await run_in_thread(partial(list_files_with_readme, ready.export))
    return ExportPreview(
        f"Write {format_count(len(files), 'file')} for {label}",
        "Writing deploys nothing. The README has the commands to run.",
        ready,
        preview_file(files[0]),
        _collect_notes(ready, (*ready.risks, *ready.export.selection_notes)),
        files=files,
    )


def _preview_edits(work: OpenDesign, ready: ExportResult | None) -> ExportPreview:
    from advisor.report.changes.write_back import (
        describe_rollout_effects,
        describe_unwritten_changes,
    )

    name = name_input(work.original.files.input.name) if work.original.files else "your files"
    about, diff = "Only the changed lines are written. You confirm them first.", ""
    effects: Sequence[str] = ready.risks if ready else ()
    unwritten = []
    try:
        if (planned := work.original.preview_write_back(work.design)) is None:
            about = "The next dialog asks where the cluster's files are."
        else:
            effects = list(describe_rollout_effects(planned))
            diff, unwritten = planned.diff, describe_unwritten_changes(planned.unwritten)
            about = about if diff else "There are no changes to write. Problems lists the fixes."
    except AdvisorError as error:
        about = error.message
    main = Source(f"Changes to {name_changed_files(diff)}", diff, "diff") if diff else None
    notes = _collect_notes(ready, effects, unwritten)
    return ExportPreview(f"Write the changes to {name}", about, ready, main, notes, is_edit=True)


def _collect_notes(
    ready: ExportResult | None, effects: Sequence[str], unwritten: Sequence[str] = ()
) -> list[str]:
    notes = [*effects, *unwritten]
    if ready is not None:
        notes += (*ready.version_warnings, ready.guessed_capacity, ready.warning)
        notes.append(describe_outdated_values(ready.outdated))
    return [note for note in notes if note]
