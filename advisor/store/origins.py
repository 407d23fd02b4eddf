"""Keep copies of imported files, so that an export can edit them in place.

Each copy is named after its source and digest. It is stored next to the design and also in the data
folder, where a design that was saved elsewhere can find it. Copies are never changed or deleted,
because a deleted design can be restored.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.errors import AdvisorError, NotFoundError
from advisor.model.text import MAX_FOREIGN_BYTES
from advisor.store.boundary import read_inside, require_inside
from advisor.store.files import (
    compute_digest,
    create_storage_error,
    format_path,
    is_writable_folder,
    slugify_design_name,
    write_file,
)

if TYPE_CHECKING:
    from advisor.model.design import Design
    from advisor.model.sections.source_location import SourceLocation

FOLDER: Final = "origins"

_DIGITS: Final = 12


class OriginalFileText(NamedTuple):
    """The text that a design was imported from, or None with the reason it is unavailable."""

    text: str | None
    problem: str = ""


def describe_origin(data: bytes, name: str) -> dict[str, str]:
    """Return the ``file`` and ``sha256`` of the ``origin`` for ``data``, read from ``name``."""
    digest = compute_digest(data)
    return {
        "file": f"{FOLDER}/{slugify_design_name(name)}-{digest[:_DIGITS]}.yaml",
        "sha256": digest,
    }


def is_stored_copy(folder: str, name: str) -> bool:
    """Return whether a file has the folder and the name that ``describe_origin`` gives a copy."""
    return folder == FOLDER and bool(re.fullmatch(rf".+-[0-9a-f]{{{_DIGITS}}}\.yaml", name))


def save_original_file(data: bytes, name: str, folder: Path, shared: Path) -> dict[str, str]:
    """Store a copy of ``data`` in the design's ``folder`` and in ``shared``; return its origin.

    ``name`` is the source file. The copies are no more readable than that file.

    Raises:
        StorageError: the write failed.
    """
    origin = describe_origin(data, name)
    # The second copy only helps a design that is moved away from its own.
    has_second_copy = folder != shared and is_writable_folder(shared.parent)
    folders = (folder, shared) if has_second_copy else (folder,)
    for each in folders:
        path = each / origin["file"]
        try:
            path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        except OSError as error:
            raise create_storage_error(error, path.parent, "create") from None
        if not path.exists():
            write_file(path, data, copy_of=Path(name))
    return origin


def load_original_file(
    design: Design, folder: Path | None, shared: Path | None, root: Path | None = None
) -> OriginalFileText:
    """Load the text that ``design``, stored in ``folder``, was imported from.

    Raises:
        AdvisorError: the design points to a file outside ``root``.
    """
    origin = design.origin
    if not origin.file:
        return OriginalFileText(None)
    places = [folder / origin.file] if folder is not None else []
    if shared is not None and root is None:
        places.append(shared / FOLDER / Path(origin.file).name)
    problem = ""
    for path in places:
        require_inside(path, root)
        try:
            data = read_inside(path, root, MAX_FOREIGN_BYTES)
        except NotFoundError:
            problem = problem or f"{format_path(path)} does not exist"
        except AdvisorError as error:
            problem = error.message.rstrip(".")
        else:
            if compute_digest(data) == origin.sha256:
                return OriginalFileText(data.decode("utf-8", errors="surrogateescape"))
            problem = f"{format_path(path)} has changed since the import"
    return OriginalFileText(
        None, f"Cannot load the file that this design was imported from: {problem}."
    )


def read_original_files(folder: Path) -> Iterator[str]:
    """Yield the text of each readable copy that is kept for the designs in ``folder``."""
    for path in sorted((folder / FOLDER).glob("*.yaml")):
        with suppress(AdvisorError):
            if is_stored_copy(FOLDER, path.name):
                yield read_inside(path, None, MAX_FOREIGN_BYTES).decode(errors="surrogateescape")


def find_design_folder(design: Design, design_file: Path) -> Path:
    """Return the folder at which the relative paths in the ``origin`` of ``design`` start.

    For a symlink, that is the folder of its target, unless the import went through the link.
    """
    origin = design.origin
    name = origin.file or (origin.location.path if origin.location else "")
    if name and not Path(name).is_absolute() and design_file.is_symlink():
        target = design_file.resolve()
        if target.is_file() and os.path.lexists(target.parent / name):
            return target.parent
    return design_file.parent


def make_absolute(location: SourceLocation, folder: Path) -> SourceLocation:
    """Return ``location`` with absolute paths. Relative ones start at ``folder``."""
    return _map_paths(location, lambda path: os.path.abspath(folder / path))  # noqa: PTH100


def make_relative(location: SourceLocation, folder: Path) -> SourceLocation:
    """Return ``location`` as seen from ``folder``, so that both can move together."""
    try:
        return _map_paths(location, lambda path: Path(os.path.relpath(path, folder)).as_posix())
    except ValueError:  # on another Windows drive
        return location


def _map_paths(location: SourceLocation, convert: Callable[[str], str]) -> SourceLocation:
    paths = {"path": convert(location.path), "var_files": tuple(map(convert, location.var_files))}
    return location.model_copy(update=paths)
