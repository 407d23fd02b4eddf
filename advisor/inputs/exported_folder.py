"""Read the record and the design file of an exported folder, without parsing a design."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs.access import DiskAccess
from advisor.model.text import convert_to_utf8
from advisor.store.output_folder import (
    RECORD,
    FolderRecord,
    parse_folder_record,
    parse_merged_records,
)

KIND: Final = "export"
"""Under this name, the record lists the files of an export."""


@dataclass(frozen=True, slots=True)
class ExportedFolder:
    """A folder that ``export`` wrote, as it is now. Its designs are not parsed yet."""

    path: Path
    record: FolderRecord
    """After a merge, that of the first side."""
    is_merged: bool
    """Whether the record has a merge conflict, which the next export resolves."""
    design_data: bytes | None
    """None if the folder has no design file."""
    edited_files: tuple[str, ...]
    """The generated files that were changed since."""
    edited_data: Mapping[str, bytes] = field(default_factory=dict)
    """The content of the ``edited_files``."""

    @property
    def design_file(self) -> Path:
        """Where the design is, or where the next export writes it."""
        return self.path / DESIGN_FILE

    @property
    def digests(self) -> Mapping[str, str]:
        """Of the generated files, by name."""
        return self.record.digests.get(KIND, {})

    @property
    def retired_files(self) -> list[str]:
        """The files of earlier exports that the last one does not have."""
        return _list_retired_files(self.record)

    def cache_key(self) -> tuple[str | bytes, ...]:
        """Return everything about the folder that can affect a result."""
        edits: tuple[str | bytes, ...] = (*self.edited_files, *self.edited_data.values())
        return (repr(self.record), str(self.is_merged), self.design_data or b"", *edits)

    def has_generated(self, file: Path) -> bool:
        """Return whether ``file``, which lies in the folder itself, is part of the last export."""
        is_current = file.name in self.digests and file.name not in self.retired_files
        return file.name == DESIGN_FILE or is_current


def read_exported_folder(path: Path, access: DiskAccess) -> ExportedFolder | None:
    """Return the export in the folder ``path``; None if it has no readable record of one.

    Raises:
        AdvisorError: Its design file cannot be read.
    """
    if (content := _read_if_present(path / RECORD, access)) is None:
        return None
    whole = parse_folder_record(content)
    record = whole or next(iter(parse_merged_records(content)), None)
    if record is None or not record.export:
        return None  # the next export reports a damaged record
    file = path / DESIGN_FILE
    data = access.read_bytes(file) if access.allows(file) and access.is_file(file) else None
    edited = dict(_read_edited_files(path, record, access)) if whole else {}
    return ExportedFolder(path, record, whole is None, data, tuple(edited), edited)


def _read_edited_files(
    folder: Path, record: FolderRecord, access: DiskAccess
) -> Iterator[tuple[str, bytes]]:
    for name in record.digests.get(KIND, {}):
        is_inside = not Path(name).is_absolute() and ".." not in Path(name).parts
        content = _read_if_present(folder / name, access) if is_inside else None
        if content is not None and not record.has_content(KIND, name, convert_to_utf8(content)):
            yield name, content


def _read_if_present(path: Path, access: DiskAccess) -> bytes | None:
    try:
        return access.read_bytes(path) if access.is_file(path) else None
    except (AdvisorError, ValueError):
        return None


def list_dropped_files(path: Path, access: DiskAccess) -> list[Path]:
    """Return the cluster files and manifests that only earlier exports to a folder had."""
    record = parse_folder_record(_read_if_present(path / RECORD, access) or b"")
    match record:
        case FolderRecord(export={"target": target}):
            # Terraform reads every file of its root module, whoever wrote it.
            suffixes = (".yaml",) if target == "terraform" else (".yaml", ".tf")
            names = [name for name in _list_retired_files(record) if name.endswith(suffixes)]
            return [path / name for name in names if not name.startswith("regions/")]
    return []


def _list_retired_files(record: FolderRecord) -> list[str]:
    match record.export:
        case {"retired_files": str(names)}:
            return names.splitlines()
    return []
