"""Keep small records about files in the data folder. They are a convenience, and may be lost."""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path
from typing import Final, Protocol

from advisor.errors import AdvisorError
from advisor.store.files import compute_digest, make_folder, write_file

POSITION_RECORD: Final = "position"
"""The kind of record that says where the wizard left a design."""
WRITE_BACK_RECORD: Final = "write-back"
"""The kind of record in which earlier releases kept what they wrote to an imported file."""
EXPORT_RECORD: Final = "export"
"""The kind of record that has the design of each folder as a saved design last met it."""
CREATED_RECORD: Final = "created"
"""The kind of record that names the cluster which the user has created from a folder."""
_FOLDER: Final = "written"


class DataFolder(Protocol):
    """What the records need of a ``DesignStore``."""

    root: Path

    @property
    def keeps_history(self) -> bool:
        """Whether the folder is writable."""


def move_design_records(store: DataFolder, path: Path, new_path: Path) -> None:
    """Keep the records of a design file with it when its name changes."""
    for kind in (POSITION_RECORD, WRITE_BACK_RECORD, EXPORT_RECORD):
        write_record(store, kind, new_path, read_record(store, kind, path))
        write_record(store, kind, path, {})


def read_record(store: DataFolder, kind: str, path: Path) -> dict[str, str]:
    """Return the record of this ``kind`` about ``path``; empty if it is missing or damaged."""
    try:
        record = json.loads(_locate_record(store, kind, path).read_bytes())
        return {key: value for key, value in record.items() if isinstance(value, str)}
    except (OSError, ValueError, AttributeError, RuntimeError):
        return {}


def write_record(store: DataFolder, kind: str, path: Path, record: dict[str, str]) -> None:
    """Store a record about ``path`` in the data folder, if possible. An empty one is deleted."""
    with suppress(AdvisorError, OSError, RuntimeError):
        file = _locate_record(store, kind, path)
        if not record:
            file.unlink(missing_ok=True)
        elif store.keeps_history:
            make_folder(file.parent)
            write_file(file, json.dumps(record), durable=False)


def _locate_record(store: DataFolder, kind: str, path: Path) -> Path:
    digest = compute_digest(str(path.resolve()).encode(errors="surrogateescape"))
    return store.root / _FOLDER / f"{kind}-{digest[:24]}.json"
