"""Write an export to a folder, after asking about everything that it replaces."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from textual.content import Content

from advisor.actions.export.design_file import FolderEditsError
from advisor.actions.export.folder import (
    FolderUpdate,
    PlannedFolder,
    write_planned_folder,
)
from advisor.actions.export.node_offers import KeptNodesOffer, offer_keeping_nodes
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.lines import Detail
from advisor.model.text import printable
from advisor.report.changes.export_changes import describe_changed_files, describe_changes
from advisor.report.changes.node_offers import describe_kept_nodes
from advisor.report.changes.notice import build_folder_notice
from advisor.store.output_folder import COPIES_FOLDER, EditedFilesError
from advisor.text import format_count
from advisor.tui.rendering.notice import render_notice
from advisor.tui.screens.dialogs import CANCEL, Ask, DialogChoice

if TYPE_CHECKING:
    from textual.app import App

    from advisor.tui.editing.open_design import OpenDesign

_WRITE: Final = DialogChoice("write", "w", "Write")
_REPLACE: Final = DialogChoice("write", "r", "Replace")
_KEEP: Final = DialogChoice("keep", "k", "Keep the nodes")
_NOT_CREATED: Final = (
    "none, because the cluster was not created; if it was, the scripts stop instead of changing it"
)
_COPIES: Final = f"Replacing keeps a copy of each file in {COPIES_FOLDER}."


async def write_folder(app: App[Any], planned: PlannedFolder, work: OpenDesign) -> bool:
    """Show the notice, and return whether the folder was written. Raises ``AdvisorError``."""
    if not await _accepts_changes(app, planned.update, planned.path, work):
        return False
    write_planned_folder(planned)
    work.storage.note_folder_export(planned.path, planned.update.design_data)
    return True


async def accepts_replacing_edits(
    app: App[Any], conflict: FolderEditsError | EditedFilesError, path: Path
) -> bool:
    """Ask whether the export may replace what someone edited in the folder ``path``."""
    if isinstance(conflict, FolderEditsError):
        title = f"Your design would undo edits of {path / DESIGN_FILE}."
        keep = "To keep the edits, cancel, open that file, and make your change there."
        text = "\n".join((*conflict.changes, "", f"{keep} {_COPIES}"))
    else:
        title = f"You wrote or edited {format_count(len(conflict.names), 'file')} in {path}."
        text = f"{', '.join(conflict.names)}\n\n{_COPIES}"
    return await app.push_screen_wait(Ask(title, text, (CANCEL, _REPLACE))) == _REPLACE.id


async def _accepts_changes(
    app: App[Any], preview: FolderUpdate, path: Path, work: OpenDesign
) -> bool:
    notice = build_folder_notice(preview, work.session.evaluate)
    if notice is None:
        return True
    name = "the current folder" if path == Path() else path
    title = f"Write this change to {name}?"
    is_new_cluster = bool(preview.changes and preview.changes.fixed_fields)
    if is_new_cluster and preview.is_uncreated:
        text = render_notice(notice._replace(disruption=_NOT_CREATED, is_disruptive=False))
        return await app.push_screen_wait(Ask(title, text, (_WRITE, CANCEL))) == _WRITE.id
    kept = await work.compute(lambda session: offer_keeping_nodes(preview, session.start_variant))
    changes = describe_changes(preview, notice.named_effects)
    details = [f"  {line}" if isinstance(line, Detail) else line for line in changes]
    details += describe_changed_files(preview)
    if preview.written.copied:
        details.append(
            f"{COPIES_FOLDER} keeps a copy of: {printable(', '.join(preview.written.copied), 400)}"
        )
    offer = [describe_kept_nodes(kept), ""] if kept else []
    text = Content("\n").join((render_notice(notice), *map(Content, ("", *offer, *details))))
    if is_new_cluster:
        title = f"The export in {name} would need a new cluster."
    choices = (CANCEL, _REPLACE) if is_new_cluster else (_WRITE, CANCEL)
    answer = await app.push_screen_wait(Ask(title, text, (_KEEP, *choices) if kept else choices))
    if kept and answer == _KEEP.id:
        _keep_nodes(app, work, kept)
    return answer == _WRITE.id


def _keep_nodes(app: App[Any], work: OpenDesign, kept: KeptNodesOffer) -> None:
    work.replace(kept.evaluation.design, _KEEP.label)
    app.notify("The design now keeps the nodes. Nothing was written yet.")
