"""Write the design file of an exported folder, without undoing what others changed in it."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Final, NamedTuple

from advisor.actions.export_history.field_changes import describe_difference
from advisor.actions.export_history.record import ExportRecord
from advisor.actions.loading.folder_design import format_export_command
from advisor.errors import AdvisorError, StorageError
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.design import Design, cluster_exists
from advisor.model.documents.comments import write_keeping_comments
from advisor.model.documents.document import read_design
from advisor.model.documents.folder_design import (
    convert_to_folder_design,
    list_different_fields,
)
from advisor.model.text import convert_to_utf8
from advisor.store.designs import DesignStore
from advisor.store.files import compute_digest, format_path
from advisor.store.output_folder import COPIES_FOLDER, OutputFile, Replace, read_content
from advisor.store.records import EXPORT_RECORD, read_record, write_record
from advisor.text import shorten_list

_MAX_LISTED_FIELDS: Final = 15
_COPIED_FROM: Final = "copied from"
"""The one key of an export record that is not the path of a folder."""


class FolderEditsError(StorageError):
    """A design from elsewhere would replace edits of the folder's design."""

    def __init__(self, folder: Path, target: str, changes: Sequence[str]) -> None:
        shown = shorten_list(changes, _MAX_LISTED_FIELDS)
        file = format_path(folder / DESIGN_FILE)
        super().__init__(
            f"Nothing was written to {format_path(folder)}, because your design would undo edits "
            f"of {file}:" + "".join(f"\n  {line}" for line in shown),
            hint=f"To keep them, make your change in that file, and run: "
            f"{format_export_command(target, folder)}\n"
            f"To replace them, add --overwrite, which keeps a copy in {COPIES_FOLDER}.",
        )
        self.changes = tuple(shown)


@dataclass(frozen=True, slots=True)
class DesignPlace:
    """Where the exported design is saved, and what is remembered of its earlier exports."""

    file: Path | None = None
    """None for a preset, an import or a design that was never saved."""
    store: DesignStore | None = None
    known: Design | None = None
    """The design as it was read from ``file``."""
    digest: str | None = None
    """The digest of ``file`` at that time, if that is known."""
    uncreated_folder: Path | None = None
    """The folder whose cluster was not created, as the user has just said."""

    def is_uncreated(self, folder: Path, design: Design | None) -> bool:
        """Return whether the user has said that the cluster of ``folder`` was not created."""
        if self.is_in(folder):  # every export marks the folder's own design as created
            return design is not None and not cluster_exists(design)
        uncreated = self.uncreated_folder
        return uncreated is not None and uncreated.resolve() == folder.resolve()

    def is_in(self, folder: Path) -> bool:
        """Return whether the exported design is the design file of ``folder``."""
        return self.file is not None and self.file.resolve() == (folder / DESIGN_FILE).resolve()

    def read_last_export(self, folder: Path) -> str | None:
        """Return the text that ``remember`` last stored for ``folder``, if any."""
        return self._read_record().get(str(folder.resolve()))

    def is_copy_from(self, folder: Path) -> bool:
        """Return whether the design started as a copy of the design file of ``folder``."""
        return self._read_record().get(_COPIED_FROM) == str(folder.resolve())

    def remember(self, folder: Path, data: bytes, *, is_copy: bool = False) -> None:
        """Store ``data``, the design file of ``folder`` after an export to it or a copy from it.

        The next export compares the folder with this text to find the edits of colleagues.
        """
        if not (self.file and self.store):
            return
        # A design file elsewhere can be shared, and so be newer than this user's last export.
        if self.file.parent.resolve() != self.store.folder.resolve():
            return
        record, name = self._read_record(), str(folder.resolve())
        record[name] = convert_to_utf8(data).decode(errors="replace")
        if is_copy:
            record[_COPIED_FROM] = name
        write_record(self.store, EXPORT_RECORD, self.file, record)

    def _read_record(self) -> dict[str, str]:
        """Return the stored design texts by folder path."""
        if not (self.file and self.store):
            return {}
        return read_record(self.store, EXPORT_RECORD, self.file)


class DesignFileUpdate(NamedTuple):
    """The design file to write."""

    file: OutputFile
    edited_fields: tuple[str, ...]
    """The fields that were edited in the folder's own design, which the export's record stores."""
    undone: tuple[str, ...] = ()
    """A line for each colleague's edit that the new file would undo."""


def plan_design_file(
    generated: OutputFile,
    design: Design,
    folder: Path,
    earlier: ExportRecord | None,
    place: DesignPlace,
    *,
    overwrite: bool,
) -> DesignFileUpdate:
    """Return ``generated``, the file of ``design``, as an edit of the one in ``folder``.

    Raises:
        AdvisorError: That file is invalid, and ``overwrite`` is not set.
    """
    new_design = convert_to_folder_design(design)
    existing_data = read_content(folder / DESIGN_FILE)
    generated = generated._replace(is_user_owned=True)  # users are meant to edit this file
    if existing_data is None:
        if earlier and place.is_in(folder):
            return DesignFileUpdate(generated, _collect_edited_fields(earlier, new_design))
        return DesignFileUpdate(generated, edited_fields=())

    full_replacement = DesignFileUpdate(generated._replace(replace=Replace.WITH_COPY), ())
    if earlier is None or not earlier.holds_design:
        return full_replacement  # nothing shows whose file it is, or what it was edited from
    try:
        folder_design = read_design(existing_data, format_path(folder / DESIGN_FILE))
    except AdvisorError:
        if not overwrite:
            raise
        return full_replacement

    file = generated._replace(data=existing_data, replace=Replace.ALWAYS)
    if folder_design != new_design:
        existing_text = convert_to_utf8(existing_data).decode(errors="replace")
        file = file._replace(data=write_keeping_comments(new_design, existing_text).encode())
    stems_from_folder = place.is_in(folder) or place.is_copy_from(folder)
    edited_fields = _collect_edited_fields(earlier, new_design) if stems_from_folder else ()
    is_unchanged_since_read = place.digest in (None, compute_digest(existing_data))
    if place.is_in(folder) and is_unchanged_since_read:
        return DesignFileUpdate(file, edited_fields)

    edits_by_others = _list_edits_by_others(folder_design, earlier, folder, place)
    undone_edits = _describe_undone_edits(folder_design, new_design, edits_by_others)
    if undone_edits:
        file = file._replace(replace=Replace.WITH_COPY)
    return DesignFileUpdate(file, edited_fields, undone_edits)


def _describe_undone_edits(
    folder_design: Design, new_design: Design, edited_paths: Sequence[str]
) -> tuple[str, ...]:
    """Return a line for each edited field to which ``new_design`` gives another value."""
    lines = [
        describe_difference(folder_design, new_design, path)
        for path in list_different_fields(folder_design, new_design)
        if _overlaps_any_path(path, edited_paths)
    ]
    return tuple(dict.fromkeys(lines))


def _collect_edited_fields(earlier: ExportRecord, design: Design) -> tuple[str, ...]:
    """Return the fields already recorded as edited, plus those that ``design`` changes now."""
    changed = list_different_fields(earlier.restore_design(design), design)
    return tuple(sorted({*earlier.edited_fields, *changed}))


def _list_edits_by_others(
    current: Design, earlier: ExportRecord, folder: Path, place: DesignPlace
) -> Sequence[str]:
    """Return the fields that changed in the folder since this user last read or wrote it."""
    if place.known is not None and place.is_in(folder):
        return list_different_fields(place.known, current)
    if text := place.read_last_export(folder):
        with suppress(AdvisorError):
            return list_different_fields(read_design(text, DESIGN_FILE), current)
    return _collect_edited_fields(earlier, current)


def _overlaps_any_path(path: str, edits: Sequence[str]) -> bool:
    """Return whether ``path`` is one of ``edits``, or lies above or below one.

    A node group that was added or removed is one path, which covers those of its fields.
    """
    return any(
        path == edit or path.startswith(f"{edit}.") or edit.startswith(f"{path}.") for edit in edits
    )
