"""Write an export to a folder, keeping the user's files, edits and state backend."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Final, NamedTuple

from advisor.actions.export.backends import carry_backends_over, list_unset_backends
from advisor.actions.export.design_file import DesignPlace, FolderEditsError, plan_design_file
from advisor.actions.export.file_effects import FileEffects
from advisor.actions.export.folder_files import (
    EXPORT,
    adapt_export,
    list_output_files,
    list_regenerated_files,
    resolve_merge,
)
from advisor.actions.export_history.changes import (
    NEW_CLUSTER_FILE,
    ExportChanges,
    restrict_to_new_cluster,
)
from advisor.actions.export_history.dropped_files import list_obsolete_files
from advisor.actions.export_history.earlier_export import (
    EarlierExport,
    read_earlier_state,
    read_folder_files,
)
from advisor.actions.export_history.kept_ingress import keep_ingress_settings
from advisor.actions.export_history.kept_stand_ins import keep_stand_ins
from advisor.actions.export_history.placeholders import export_earlier_draft, is_first_cluster
from advisor.actions.export_history.record import ExportRecord, serialize_record
from advisor.catalog import Catalog
from advisor.errors import StorageError
from advisor.formats.exporting.folder import (
    GIT_ATTRIBUTES,
    OVERRIDES_FOLDER,
    README,
)
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.recommend.main_answers import AnswerComparison, compare_main_answers
from advisor.rules import Finding
from advisor.store.files import format_path, read_file
from advisor.store.folder_transaction import check_write_is_finished
from advisor.store.output_folder import (
    FolderWrite,
    OutputFile,
    WrittenFolder,
    apply_folder_write,
    is_earlier_output,
    is_kept,
    open_output_folder,
    plan_folder_write,
    read_record,
)

_NOWHERE: Final = DesignPlace()
_READ_WITH_THE_EXPORT: Final = (
    "*.tf",
    "addons/*/*.yaml",
    "aws/*.yaml",
    "policies/*.json",
    f"{REGIONS_FOLDER}*/{README}",
)
"""Files that a tool or a reader would take for a part of the export."""


class FolderUpdate(NamedTuple):
    """The result of an export to a folder."""

    export: Export
    """As it was written."""
    written: WrittenFolder
    changes: ExportChanges | None
    """None if the folder had no record of a design."""
    is_first: bool
    new_cluster_reasons: tuple[str, ...]
    """The changes that need a new cluster, including those of earlier exports."""
    effects: FileEffects
    earlier_design: Design | None
    new_contents: tuple[tuple[str, bytes], ...]
    """The name and content of each file that changes."""
    design_data: bytes | None
    """The content of the design file, if the folder has one."""
    regenerated: tuple[str, ...]
    """The files that the last export generated otherwise, or not at all."""
    kept_fields: tuple[str, ...] = ()
    """The ingress settings that stay as the folder has them, instead of today's defaults."""
    changed_answers: tuple[AnswerComparison, ...] = ()
    """The main answers that differ between ``earlier_design`` and the exported design."""
    was_draft: bool = False
    """Whether this changes an export that had missing values, and so may not have been deployed."""
    is_uncreated: bool = False
    """Whether the user has said that the cluster was not created."""
    unset_backends: tuple[str, ...] = ()
    """The backend file of each Terraform root module whose state would be local."""
    unsafe_defaults: tuple[Finding, ...] = ()
    """Set by ``plan_export``, which has the user's rules and waivers."""

    @property
    def changes_cluster(self) -> bool:
        """Whether a cluster that runs the previous export has anything to apply."""
        if self.changes is None:
            return False
        return bool(self.changes.fields or self.effects.has_effects or self.effects.addon_releases)


class PlannedFolder(NamedTuple):
    """An export to a folder that is not written yet.

    Describe ``update`` first. Otherwise a failure could hide a change that was written, because the
    next export finds the folder up to date.
    """

    path: Path
    update: FolderUpdate
    write: FolderWrite
    place: DesignPlace
    found: Mapping[str, bytes | None]
    """The files that the plan rests on. None stands for one that does not exist."""


def plan_export_directory(
    export: Export,
    path: Path,
    catalog: Catalog,
    *,
    overwrite: bool = False,
    place: DesignPlace = _NOWHERE,
    is_preview: bool = False,
) -> PlannedFolder:
    """Plan to write ``export`` to the folder ``path``, as an edit of any export that is there.

    Args:
        place: Where the design is saved.
        is_preview: Leaves an interrupted write in the folder, instead of undoing it first.

    Raises:
        FolderEditsError: It would undo edits of the folder's design, and ``overwrite`` is not set.
        EditedFilesError: The user wrote or edited one of the files, and ``overwrite`` is not set.
        StorageError: The folder cannot be read or created.
    """
    with nullcontext() if is_preview else open_output_folder(path):
        check_write_is_finished(path)
        record = read_record(path, overwrite=True)
        recorded = record.digests.get(EXPORT.name, {}) if record else {}
        found = _read_files(path, [DESIGN_FILE, *recorded])
        update, write = _plan_update(export, path, catalog, place, overwrite)
        found |= _read_files(path, [f.name for f in write.replacements if f.name not in found])
    return PlannedFolder(path, update, write, place, found)


def write_planned_folder(planned: PlannedFolder) -> None:
    """Write all files or none.

    Raises:
        StorageError: A file has changed since the plan was made, or cannot be written.
    """
    path = planned.path
    with open_output_folder(path):
        for name, data in _read_files(path, list(planned.found)).items():
            if data != planned.found[name]:
                raise StorageError(
                    f"Nothing was written, because {format_path(path / name)} was changed during "
                    "the export.",
                    hint="Export again.",
                )
        apply_folder_write(path, planned.write)
    if planned.update.design_data is not None:
        planned.place.remember(path, planned.update.design_data)


def _read_files(folder: Path, names: Sequence[str]) -> dict[str, bytes | None]:
    contents = read_folder_files(folder, names)
    return {name: contents.get(name) for name in names}


def holds_export(folder: Path) -> bool:
    """Return whether any release has exported a project to ``folder``."""
    record = read_record(folder, overwrite=True)
    return bool(record and EXPORT.name in record.digests) or is_earlier_output(folder, EXPORT)


def _plan_update(
    export: Export,
    path: Path,
    catalog: Catalog,
    place: DesignPlace,
    overwrite: bool,
) -> tuple[FolderUpdate, FolderWrite]:
    earlier = read_earlier_state(path, export.design, catalog, overwrite=overwrite)
    is_first = earlier.record is None and not is_earlier_output(path, EXPORT)
    export = keep_stand_ins(export, earlier)
    kept: tuple[str, ...] = ()
    if not place.is_in(path):  # a change of the folder's own design is always meant
        is_saved = place.file is not None
        export, kept = keep_ingress_settings(export, earlier.record, catalog, is_saved=is_saved)
    earlier_reasons = _read_new_cluster_reasons(path)
    adapted, effects = adapt_export(export, earlier, catalog, earlier_reasons, is_first=is_first)
    has_changes = adapted.changes.fields or adapted.changes.fixed_fields
    draft = export_earlier_draft(earlier, catalog) if has_changes else None
    is_uncreated = place.is_uncreated(path, export.design)
    if is_first_cluster(path, draft, adapted.changes, is_uncreated=is_uncreated):
        is_first = True
        empty = replace(earlier, record=None)
        adapted, effects = adapt_export(export, empty, catalog, earlier_reasons, is_first=True)
    export, record, changes = adapted
    fixed = [change.describe() for change in changes.fixed_fields]
    # A repeated change moves to the end, because apply.sh knows a new cluster by this list.
    reasons = tuple(dict.fromkeys((*(r for r in earlier_reasons if r not in fixed), *fixed)))
    if reasons:
        export = restrict_to_new_cluster(export, reasons)
    files = {file.name: resolve_merge(file, earlier) for file in list_output_files(export, reasons)}
    if record is not None:
        record = _complete_record(record, files, earlier, place, overwrite)
    replaced = [file for file in files.values() if not is_kept(path, file, EXPORT, earlier.files)]
    backends = list(carry_backends_over(path, replaced))
    files |= {file.name: file for file in backends}
    # Without the earlier design, only the earlier files show what has changed.
    is_change_unknown = earlier.record is None and not is_first and record is not None
    write = plan_folder_write(
        path,
        list(files.values()),
        EXPORT,
        earlier.files,
        overwrite=overwrite,
        export=serialize_record(record) if record else None,
        copy_all=bool(fixed) or is_change_unknown,
        obsolete=list_obsolete_files(earlier.digests, files),
    )
    written = _note_other_files(path, write.result, backends)
    if earlier.files is None and not is_first:
        written = replace(written, edited_leftovers=written.leftovers)
    last, design = earlier.record, export.design
    before = last.restore_design(design) if last and design else None
    answers = compare_main_answers((before, design), catalog) if before and design else ()
    update = FolderUpdate(
        export,
        written,
        changes if earlier.record else None,
        is_first,
        reasons,
        effects,
        before,
        tuple((each.name, each.data) for each in write.replacements if each.name in files),
        files[DESIGN_FILE].data if DESIGN_FILE in files else None,
        list_regenerated_files(files.values(), earlier),
        kept,
        tuple(row for row in answers if row.differs),
        was_draft=draft is not None,
        is_uncreated=is_uncreated,
        unset_backends=list_unset_backends(path, list(files.values())),
    )
    return update, write


def _complete_record(
    record: ExportRecord,
    files: dict[str, OutputFile],
    earlier: EarlierExport,
    place: DesignPlace,
    overwrite: bool,
) -> ExportRecord:
    """Replace the design file in ``files`` with an edit of the folder's, and record both."""
    folder, last = earlier.folder, earlier.record
    retired = {name for name in earlier.digests if (folder / name).exists()}
    retired.update(earlier.retired_files)
    record = replace(record, retired_files=tuple(sorted(retired.difference(files))))
    if DESIGN_FILE not in files:
        return record
    planned = plan_design_file(
        files[DESIGN_FILE], record.design, folder, last, place, overwrite=overwrite
    )
    if planned.undone and not overwrite:
        raise FolderEditsError(folder, (last or record).target, planned.undone)
    files[DESIGN_FILE] = planned.file
    return replace(record, edited_fields=planned.edited_fields)


def _read_new_cluster_reasons(folder: Path) -> list[str]:
    path = folder / NEW_CLUSTER_FILE
    lines = read_file(path).decode(errors="replace").splitlines() if path.is_file() else []
    return [printable(line, 400) for line in lines if line.strip()]


def _note_other_files(
    path: Path, written: WrittenFolder, backends: Sequence[OutputFile]
) -> WrittenFolder:
    present = {
        file.relative_to(path).as_posix()
        for pattern in _READ_WITH_THE_EXPORT
        for file in path.glob(pattern)
    }
    unused = present.difference(written.files, written.moved).union(written.leftovers)
    return replace(
        written,
        kept=tuple(name for name in written.kept if not name.endswith(GIT_ATTRIBUTES)),
        leftovers=tuple(sorted(name for name in unused if OVERRIDES_FOLDER not in name)),
        backends=tuple(file.name for file in backends),
    )
