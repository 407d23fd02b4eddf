"""Write an export to a folder, keeping the user's files, edits and state backend."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path, PurePosixPath
from typing import Final, NamedTuple

from advisor.actions.export.changes import (
    NEW_CLUSTER_FILE,
    ExportChanges,
    plan_export_update,
    restrict_to_new_cluster,
)
from advisor.actions.export.record import ExportRecord, parse_record, serialize_record
from advisor.catalog import Catalog
from advisor.catalog.snapshot import bundled
from advisor.errors import StorageError
from advisor.formats.exporting.folder import (
    OVERRIDES_FOLDER,
    README,
    REGIONS_FOLDER,
    list_files_with_readme,
)
from advisor.formats.exporting.result import Export
from advisor.model.text import printable
from advisor.store.files import format_path, read_destination, read_file
from advisor.store.output_folder import (
    DamagedRecordError,
    FolderRecord,
    OutputFile,
    OutputKind,
    WrittenFolder,
    is_earlier_output,
    is_kept,
    open_output_folder,
    read_record,
    write_output_folder,
)

_EXPORT: Final = OutputKind(
    "export", re.compile(r"# .*, (generated|written) by k8s-advisor \S+"), keeps_edits=True
)
_READ_WITH_THE_EXPORT: Final = (
    "*.tf",
    "addons/*/*.yaml",
    "aws/*.yaml",
    "policies/*.json",
    f"{REGIONS_FOLDER}*/{README}",
)
"""Files that a tool or a reader would take for a part of the export."""


class NewClusterError(StorageError):
    """The export needs a new cluster, and the caller wants to ask before it is written."""

    def __init__(self, folder: Path, reasons: Sequence[str]) -> None:
        super().__init__(f"The export in {format_path(folder)} is for a different cluster.")
        self.reasons = tuple(reasons)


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


def write_export_directory(export: Export, path: Path, *, overwrite: bool = False) -> WrittenFolder:
    """Like ``update_export_directory``, for callers that do not report the changes."""
    return update_export_directory(export, path, bundled(), overwrite=overwrite).written


def update_export_directory(
    export: Export,
    path: Path,
    catalog: Catalog,
    *,
    overwrite: bool = False,
    allow_new_cluster: bool = True,
) -> FolderUpdate:
    """Write all files of ``export`` to the directory ``path``, or none.

    If ``path`` has an export, the new one is an edit of it.

    Raises:
        NewClusterError: The edit needs a new cluster, and ``allow_new_cluster`` is not set.
        EditedFilesError: The user wrote or edited one of the files, and ``overwrite`` is not set.
        StorageError: A file or the directory cannot be written.
    """
    with open_output_folder(path):
        record = read_record(path, overwrite=overwrite)
        earlier = _parse_earlier_export(path, record, overwrite=overwrite)
        is_first = earlier is None and not is_earlier_output(path, _EXPORT)
        export, new_record, changes = plan_export_update(
            export,
            earlier,
            catalog,
            is_first=is_first,
            earlier_files=_list_earlier_files(path, record),
        )
        fixed = [change.describe() for change in changes.fixed_fields]
        if fixed and not allow_new_cluster:
            raise NewClusterError(path, fixed)
        reasons = tuple(dict.fromkeys((*_read_new_cluster_reasons(path), *fixed)))
        if reasons:
            export = restrict_to_new_cluster(export, reasons)
        files = list(_list_output_files(export, reasons))
        replaced = [file for file in files if not is_kept(path, file, _EXPORT, record)]
        backends = list(_carry_backends_over(path, replaced))
        # Without the earlier design, only the earlier files show what has changed.
        is_change_unknown = earlier is None and not is_first and new_record is not None
        written = write_output_folder(
            path,
            list({file.name: file for file in (*files, *backends)}.values()),
            _EXPORT,
            overwrite=overwrite,
            export=serialize_record(new_record) if new_record else None,
            copy_all=bool(fixed) or is_change_unknown,
        )
    written = _note_other_files(path, written, backends)
    if record is None and not is_first:
        written = replace(written, edited_leftovers=written.leftovers)
    return FolderUpdate(export, written, changes if earlier else None, is_first, reasons)


def holds_export(folder: Path) -> bool:
    """Return whether any release has exported a project to ``folder``."""
    record = read_record(folder, overwrite=True)
    return bool(record and _EXPORT.name in record.digests) or is_earlier_output(folder, _EXPORT)


def read_earlier_export(folder: Path) -> ExportRecord | None:
    """Return the record of the export in ``folder``; None if it has no readable one."""
    return _parse_earlier_export(folder, read_record(folder, overwrite=True), overwrite=True)


def _parse_earlier_export(
    folder: Path, record: FolderRecord | None, *, overwrite: bool
) -> ExportRecord | None:
    try:
        return parse_record(record.export, folder) if record and record.export else None
    except DamagedRecordError:
        if overwrite:
            return None
        raise


def _list_earlier_files(folder: Path, record: FolderRecord | None) -> list[str]:
    """Return the recorded files, and the templates that an export without a record left behind."""
    recorded = (name for digests in (record.digests.values() if record else ()) for name in digests)
    templates = (
        file.relative_to(folder).as_posix()
        for cluster in ("", f"{REGIONS_FOLDER}*/")
        for pattern in ("aws/*.yaml", "*-endpoints.yaml")
        for file in folder.glob(cluster + pattern)
    )
    return [*recorded, *templates]


def _read_new_cluster_reasons(folder: Path) -> list[str]:
    path = folder / NEW_CLUSTER_FILE
    lines = read_file(path).decode(errors="replace").splitlines() if path.is_file() else []
    return [printable(line, 400) for line in lines if line.strip()]


def _list_output_files(export: Export, new_cluster_reasons: Sequence[str]) -> Iterator[OutputFile]:
    for file in list_files_with_readme(export):
        yield OutputFile(file.name, file.text.encode(), file.is_executable, file.is_user_owned)
    if new_cluster_reasons:
        text = "".join(f"{reason}\n" for reason in new_cluster_reasons)
        yield OutputFile(NEW_CLUSTER_FILE, text.encode())


def _note_other_files(
    path: Path, written: WrittenFolder, backends: Sequence[OutputFile]
) -> WrittenFolder:
    present = {
        file.relative_to(path).as_posix()
        for pattern in _READ_WITH_THE_EXPORT
        for file in path.glob(pattern)
    }
    unused = present.difference(written.files).union(written.leftovers)
    return replace(
        written,
        leftovers=tuple(sorted(name for name in unused if OVERRIDES_FOLDER not in name)),
        backends=tuple(file.name for file in backends),
    )


def _carry_backends_over(folder: Path, files: Sequence[OutputFile]) -> Iterator[OutputFile]:
    """Yield a backend file for each backend that is enabled in a file about to be replaced.

    Without its backend, Terraform would start from an empty state and create a second cluster.
    """
    replaced = [
        file.name
        for file in files
        if file.name.endswith(".tf") and not file.is_user_owned and (folder / file.name).is_file()
    ]
    for name in replaced:
        from advisor.formats.terraform.writing.backend import BACKEND_FILE, extract_backend

        if (backend := extract_backend(read_destination(folder / name))) is None:
            continue
        backend_file = PurePosixPath(name).with_name(BACKEND_FILE)
        path = folder / backend_file
        existing = read_destination(path)
        if extract_backend(existing) is None:
            data = existing + b"\n" + backend if existing else backend
            yield OutputFile(str(backend_file), data)
