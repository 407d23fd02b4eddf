"""Save a write-back: the edited files and the design that records them, all or none."""

from __future__ import annotations

import os
import stat
from pathlib import Path
from typing import NamedTuple

from advisor.actions.editing.cluster_files import encode_text
from advisor.actions.editing.earlier_records import delete_earlier_record
from advisor.actions.editing.file_edits import FileEdit, save_file_edits
from advisor.actions.editing.updated_design import UpdatedDesign, update_design
from advisor.actions.editing.write_back import WriteBack
from advisor.actions.loading.cluster import Cluster
from advisor.errors import AdvisorError
from advisor.formats.editing.design_text import edit_design_text
from advisor.formats.input_files import InputFile, Role
from advisor.model.design import Design
from advisor.model.documents.document import write_design
from advisor.model.text import convert_to_utf8
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import compute_digest, format_path, is_stream, read_file
from advisor.store.origins import FOLDER, find_design_folder, make_relative, save_original_file


class SavedWriteBack(NamedTuple):
    """The files that a write-back has changed."""

    files: list[SavedDesignFile]
    design_file: SavedDesignFile | None = None
    """None if the design needed no update, or could not be updated."""
    obstacle: str = ""
    """Why the design could not be updated, as a clause."""
    is_reformatted: bool = False
    """Whether the design's layout allowed no edit, so that only its history has its comments."""


def save_export_write_back(
    cluster: Cluster, write_back: WriteBack, store: DesignStore
) -> SavedWriteBack:
    """Save the edits, and update the design of ``cluster`` unless they only go to a copy."""
    if cluster.imported is not None or write_back.source.is_copy:
        return SavedWriteBack(save_file_edits(write_back.edits, store))
    return save_write_back(write_back, update_design(write_back), cluster.input.saved, store)


def save_write_back(
    write_back: WriteBack,
    updated: UpdatedDesign,
    design_file: SavedDesignFile | None,
    store: DesignStore,
) -> SavedWriteBack:
    """Save the edits, and ``updated`` to ``design_file`` if that can be written.

    Raises:
        AdvisorError: A file has changed since it was read, or cannot be written. None has changed.
    """
    if design_file is None or is_stream(design_file.path):
        return SavedWriteBack(save_file_edits(write_back.edits, store), obstacle="it has no file")
    path = design_file.path.absolute()
    folder = find_design_folder(write_back.design, path)
    if not _is_writable(path, folder):
        return SavedWriteBack(save_file_edits(write_back.edits, store), obstacle="it is read-only")
    data = _read_unchanged(design_file)
    design = _record_location(updated, folder, store)
    old_text = convert_to_utf8(data).decode()
    text = edit_design_text(old_text, design)
    if (copy := updated.source.text) is not None and copy != write_back.source.text:
        name = write_back.edit.after.input.name
        save_original_file(encode_text(copy), name, folder, store.folder)
    if text == old_text:
        saved = SavedWriteBack(save_file_edits(write_back.edits, store))
    else:
        # The design goes last. Without a journal, the next run then finds its changes in the files.
        own = FileEdit(InputFile(str(path), data, Role.DESIGN), text or write_design(design))
        *files, new = save_file_edits((*write_back.edits, own), store)
        saved = SavedWriteBack(files, design_file._replace(digest=new.digest), "", text is None)
    delete_earlier_record(path, store)
    return saved


def _is_writable(design_file: Path, folder: Path) -> bool:
    # The permission bits count for root too, because they say what the user wants.
    return design_file.exists() and all(
        os.access(path, os.W_OK) and path.stat().st_mode & stat.S_IWUSR
        for path in (design_file, design_file.resolve().parent, folder, folder / FOLDER)
        if path.exists()
    )


def _read_unchanged(design_file: SavedDesignFile) -> bytes:
    data = read_file(design_file.path)
    if compute_digest(data) != design_file.digest:
        raise AdvisorError(
            f"Cannot update {format_path(design_file.path)}: it changed after it was read.",
            hint="Nothing was written. Open or export the design again.",
        )
    return data


def _record_location(updated: UpdatedDesign, folder: Path, store: DesignStore) -> Design:
    design, location = updated.design, updated.source.location
    if location is None:
        return design
    if folder.resolve() != store.folder.resolve():
        location = make_relative(location, folder)
    origin = design.origin.model_copy(update={"location": location})
    return design.model_copy(update={"origin": origin})
