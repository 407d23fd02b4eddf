"""Completes typed paths like a shell."""

from __future__ import annotations

import os
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import Final, NamedTuple

_READABLE: Final = (".yaml", ".yml", ".json", ".tf", ".template", ".conf", ".txt")
"""Extensions of files that may define a cluster. These files are listed first."""

_ALL: Final = "Open all files here as one cluster"

_MAX_ENTRIES: Final = 2_000
"""The maximum number of directory entries to read."""


class PathCompletion(NamedTuple):
    """A directory entry and the path text that selects it."""

    name: str
    text: str
    folder: bool = False


def list_path_completions(text: str) -> list[PathCompletion]:
    """List the completions for ``text``: folders, then likely cluster files, then the rest."""
    folder, begun = os.path.split(text)
    found = [
        PathCompletion(name, os.path.join(folder, name), is_folder)  # noqa: PTH118 - as it was typed
        for name, is_folder in islice(_scan_directory(folder), _MAX_ENTRIES)
        if name.lower().startswith(begun.lower()) and (begun or not name.startswith("."))
    ]
    found.sort(
        key=lambda each: (not each.folder, has_unsupported_extension(each.name), each.name.lower())
    )
    if (
        folder
        and not begun
        and any(not (each.folder or has_unsupported_extension(each.name)) for each in found)
    ):
        found.append(PathCompletion(_ALL, folder))
    return found


def _scan_directory(folder: str) -> Iterator[tuple[str, bool]]:
    try:
        with os.scandir(Path(folder or ".").expanduser()) as listed:
            for each in listed:
                yield each.name, each.is_dir()
    except (OSError, ValueError):
        return


def has_unsupported_extension(name: str) -> bool:
    """Return whether a file of this name is unlikely to define a cluster."""
    return not name.lower().endswith(_READABLE)


def complete_common_prefix(text: str, found: list[PathCompletion]) -> str:
    """Extend ``text`` to the longest common prefix of the entries in ``found``."""
    names = [each.text for each in found if each.name != _ALL]
    begun = os.path.commonprefix(names)  # noqa: RUF071 - letter by letter, as a shell does
    if len(found) == 1 and found[0].folder:
        return f"{begun}{os.sep}"
    return begun if len(begun) > len(text) else text
