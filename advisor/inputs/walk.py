"""List the files below a folder. Every search of a repository starts from this walk."""

from __future__ import annotations

import os
from collections import deque
from collections.abc import Callable
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats.deployments import FolderTree, describe_unreadable
from advisor.inputs.access import DiskAccess
from advisor.model.gaps import Gap, GapKind
from advisor.store.files import get_data_folder
from advisor.store.origins import is_stored_copy

MAX_ENTRIES: Final = 200_000
"""How many files and folders a walk lists."""

_FOLDERS_PER_REPORT: Final = 200
_INSTALLED_FOLDERS: Final = frozenset(
    {"node_modules", "__pycache__", "site-packages", ".git", ".terraform", ".terragrunt-cache"}
)


def walk_folder(
    folder: Path,
    access: DiskAccess,
    *,
    without: Path | None = None,
    progress: Callable[[str], None] | None = None,
    is_exhaustive: bool = False,
) -> FolderTree:
    """List the files in and below ``folder``, except those below ``without``.

    Hidden folders, installed packages and links to folders are skipped, as are links to files
    outside the repository and k8s-advisor's copies of cluster files. Folders that are unreadable
    or past the limit are named in ``gaps``.
    An exhaustive walk also lists hidden folders, and links to any file that ``access`` allows.
    """
    folder = Path(os.path.normpath(folder))
    boundary = None if is_exhaustive else access.find_repository_top(folder) or folder
    skipped = os.path.abspath(without) if without else None  # noqa: PTH100 - keeps links
    data_folder = None if is_exhaustive else get_data_folder()
    folders: dict[Path, tuple[str, ...]] = {}
    gaps: list[Gap] = []
    # Breadth first, so that one huge folder does not hide the projects beside it.
    waiting, entry_count = deque([folder]), 0
    while waiting and entry_count < MAX_ENTRIES:
        current = waiting.popleft()
        if skipped and os.path.abspath(current) == skipped:  # noqa: PTH100
            continue
        try:
            subfolders, names = access.list_entries(current, boundary)
        except AdvisorError as error:
            gaps.append(describe_unreadable(current, error))
            continue
        if progress and len(folders) % _FOLDERS_PER_REPORT == 0:
            progress(f"Searching {current}")
        entry_count += len(subfolders) + len(names)
        if not is_exhaustive:
            names = [name for name in names if not is_stored_copy(current.name, name)]
            if data_folder and data_folder.name in subfolders:
                subfolders = [n for n in subfolders if not _is_same(current / n, data_folder)]
        folders[current] = tuple(names)
        waiting += (
            current / name
            for name in subfolders
            if (is_exhaustive or not name.startswith(".")) and name not in _INSTALLED_FOLDERS
        )
    if waiting:
        more = f" and {len(waiting) - 1:,} more folders" if len(waiting) > 1 else ""
        reason = f"the search stops after {MAX_ENTRIES:,} files and folders"
        gaps.append(Gap(GapKind.FILE, f"{waiting[0]}{more}", reason, "Specify a subfolder."))
    ordered = {path: folders[path] for path in sorted(folders, key=lambda path: path.parts)}
    return FolderTree(folder, ordered, tuple(gaps))


def _is_same(folder: Path, other: Path) -> bool:
    return os.path.realpath(folder) == os.path.realpath(other)
