"""Replace a file of the user's without losing its content, and remember what was written to it.

The records are a convenience. Without one, a file is copied before it is replaced.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from itertools import count
from pathlib import Path

from advisor.errors import StorageError
from advisor.store import origins
from advisor.store.designs import DesignStore
from advisor.store.files import (
    compute_digest,
    format_path,
    is_stream,
    read_destination,
    write_file,
)
from advisor.store.output_folder import COPY_SUFFIX
from advisor.store.records import read_record, write_record


def replace_file(path: Path, text: str, store: DesignStore) -> Path | None:
    """Write generated ``text`` to ``path``. Return the copy of its old content, if one was needed.

    No copy is needed of a file that is still as this function wrote it.

    Raises:
        StorageError: The file or its copy cannot be written. The old content is intact.
    """
    data = text.encode("utf-8", errors="surrogateescape")
    old = read_destination(path)
    copy = None if old == data or is_own_output(path, store) else keep_copy(path, store)
    write_file(path, data)
    if not is_stream(path):
        write_record(store, "export", path, {"sha256": compute_digest(data)})
    return copy


def is_own_output(path: Path, store: DesignStore) -> bool:
    """Return whether the file is known to be still as ``replace_file`` wrote it."""
    digest = read_record(store, "export", path).get("sha256")
    return digest is not None and digest == compute_digest(read_destination(path))


def is_edited_output(path: Path, store: DesignStore) -> bool:
    """Return whether the file is known to have changed since ``replace_file`` wrote it."""
    return bool(read_record(store, "export", path)) and not is_own_output(path, store)


def holds_imports(store: DesignStore) -> bool:
    """Return whether the data folder is one that keeps records, and has seen an import."""
    try:
        return store.keeps_history and any((store.folder / origins.FOLDER).iterdir())
    except OSError:
        return False


def keep_copy(path: Path, store: DesignStore) -> Path | None:
    """Copy a file that is about to be replaced, and return the copy; None if it has no content."""
    old = read_destination(path)
    return (store.keep_version(path, old) or _copy_beside(path, old)) if old else None


def describe_copy(copy: Path) -> str:
    """Say where the content of the file that was just replaced is."""
    return f"Its previous content is in {format_path(copy)}"


def reject_input(path: Path, inputs: Iterable[Path | str]) -> None:
    """Raise ``StorageError`` if writing to ``path`` would replace an input, under any name."""
    if is_stream(path):
        return
    for name in inputs:
        with suppress(OSError, ValueError):
            if path.samefile(name):
                raise StorageError(
                    f"Cannot write to {format_path(path)}: it is also an input.",
                    hint="Nothing was written. Choose another file for the output.",
                )


def _copy_beside(path: Path, data: bytes) -> Path:
    names = (f"{path.name}{f'.{number}' if number else ''}{COPY_SUFFIX}" for number in count())
    copy = next(copy for name in names if not (copy := path.with_name(name)).exists())
    write_file(copy, data, copy_of=path)
    return copy
