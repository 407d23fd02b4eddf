"""Find the folder that a design was exported to, and tell whether the design is behind it."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.model.design import Design
from advisor.model.documents.document import read_design
from advisor.model.documents.folder_design import is_same_cluster, list_different_fields
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import format_path
from advisor.store.records import CREATED_RECORD, EXPORT_RECORD, read_record, write_record

_OUTDATED: Final = "outdated version"
"""In an export record, the digest of a saved file that lacks changes which were exported."""


class LinkedFolder(NamedTuple):
    """An exported folder with a design of the same cluster."""

    file: SavedDesignFile
    design: Design
    is_newer: bool = False
    """Whether it has changes that the saved design lacks."""

    @property
    def label(self) -> str:
        """The folder's path, safe to print and never taken for the name of a design."""
        return f"{format_path(self.file.path.parent)}/"


def read_linked_folder(folder: Path, design: Design, store: DesignStore) -> LinkedFolder | None:
    """Return ``folder``, unless its design is gone, invalid or that of another cluster."""
    try:
        file = folder.resolve() / DESIGN_FILE
        if file.is_relative_to(Path.cwd()):
            file = file.relative_to(Path.cwd())
        opened = store.load(str(file))
    except (AdvisorError, OSError, ValueError):
        return None  # the next export to that folder reports it
    if not is_same_cluster(design, opened.design):
        return None
    return LinkedFolder(opened.saved, opened.design)


def find_linked_folder(
    saved: SavedDesignFile, design: Design, store: DesignStore
) -> LinkedFolder | None:
    """Return the folder that the saved ``design`` was exported to. Of several, prefer a newer."""
    record = read_record(store, EXPORT_RECORD, saved.path)
    is_outdated = record.get(_OUTDATED) == saved.digest
    found = []
    for key, last_export in record.items():
        if Path(key).is_absolute() and (folder := read_linked_folder(Path(key), design, store)):
            has_moved = is_outdated or _has_changed_since(last_export, folder.design)
            is_newer = has_moved and bool(list_different_fields(design, folder.design))
            found.append(folder._replace(is_newer=is_newer))
    return max(reversed(found), key=lambda folder: folder.is_newer, default=None)


def _has_changed_since(last_export: str, current: Design) -> bool:
    with suppress(AdvisorError):
        return bool(list_different_fields(read_design(last_export, DESIGN_FILE), current))
    return True


def is_known_as_created(folder: LinkedFolder, store: DesignStore) -> bool:
    """Return whether the user has said that the cluster of ``folder`` exists."""
    return read_record(store, CREATED_RECORD, folder.file.path) == _identify_cluster(folder.design)


def remember_creation(folder: LinkedFolder, store: DesignStore, *, is_created: bool) -> None:
    """Store a yes. A no only withdraws that, because the cluster can be created at any time."""
    record = _identify_cluster(folder.design) if is_created else {}
    write_record(store, CREATED_RECORD, folder.file.path, record)


def _identify_cluster(design: Design) -> dict[str, str]:
    """The answer does not hold for another cluster that is later exported to the same folder."""
    tool = design.provisioner.tool.value
    return {"name": design.name, "region": design.placement.region, "tool": tool}


def mark_outdated(saved: SavedDesignFile, store: DesignStore) -> None:
    """Record that an export has changes which this version of the saved design lacks."""
    if record := read_record(store, EXPORT_RECORD, saved.path):
        write_record(store, EXPORT_RECORD, saved.path, {**record, _OUTDATED: saved.digest})
