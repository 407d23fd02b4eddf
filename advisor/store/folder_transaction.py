"""Replace several files of a folder, all or none.

New files are staged inside the folder, and a journal lists the renames that put them in place.
Removing the journal commits the change. Until then it is undone by renaming the old files back,
which also works on a full disk.
"""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path, PurePosixPath
from types import MappingProxyType
from typing import Final, NamedTuple

from advisor.errors import StorageError
from advisor.store.files import (
    compute_digest,
    copy_owner,
    create_storage_error,
    format_path,
    get_data_folder,
    sync_folder,
    write_file,
)

STAGING_FOLDER: Final = ".k8s-advisor-pending"
_JOURNAL: Final = f"{STAGING_FOLDER}/journal"
_NOTHING: Final = f"{STAGING_FOLDER}/nothing"
_POINTERS: Final = "folders-in-progress"
"""Lists unfinished folders in the data folder, so that any later command can restore them."""


class FolderLockedError(StorageError):
    """Another process is writing the folder."""


class FileReplacement(NamedTuple):
    """A file to write. Names are relative to the folder."""

    name: str
    data: bytes
    permissions: int
    copy_name: str = ""
    """Where to keep the existing file. If empty, it is deleted."""
    exact_permissions: bool = False
    """Whether to ignore the umask, because the permissions are those of the existing file."""


class _Rename(NamedTuple):
    name: str
    staged: str
    old: str
    digest: str


@contextmanager
def lock_output_folder(folder: Path) -> Iterator[None]:
    """Keep other processes from writing ``folder``, without leaving a lock file in it.

    Raises:
        FolderLockedError: Another process is writing the folder.
    """
    if sys.platform == "win32":
        yield
        return
    import fcntl

    handle = os.open(folder, os.O_RDONLY)
    try:
        try:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise FolderLockedError(
                f"Another k8s-advisor process is writing to {format_path(folder)}.",
                hint="Nothing was written. Try again when it has finished.",
            ) from None
        except OSError:
            pass  # NFS cannot lock a folder
        yield
    finally:
        os.close(handle)


def replace_files(
    folder: Path,
    replacements: Sequence[FileReplacement],
    moves: Mapping[str, str] = MappingProxyType({}),
) -> None:
    """Make all ``replacements`` and ``moves``, or none. The caller holds the folder's lock.

    Raises:
        StorageError: A write failed, and the folder has its old content.
    """
    writes = [
        _Rename(
            file.name,
            f"{STAGING_FOLDER}/{number}.new",
            file.copy_name or f"{STAGING_FOLDER}/{number}.old",
            compute_digest(file.data),
        )
        for number, file in enumerate(replacements)
    ]
    # A move is a replacement for which nothing is staged.
    renames = writes + [_Rename(name, _NOTHING, new, digest="") for name, new in moves.items()]
    _require_inside_folder(folder, renames)
    new_folders = _list_missing_folders(folder, renames)
    _leave_pointer(folder)
    current = folder
    try:
        (folder / STAGING_FOLDER).mkdir(mode=0o700)
        for file, rename in zip(replacements, writes, strict=True):
            current = folder / file.name
            _stage_file(folder / rename.staged, file)
            if current.is_file():
                copy_owner(current, folder / rename.staged)
        write_file(folder / _JOURNAL, json.dumps({"folders": new_folders, "files": renames}))
        for name in new_folders:
            current = folder / name
            current.mkdir()
        for rename in renames:
            current = folder / rename.name
            if os.path.lexists(current):
                current.rename(folder / rename.old)
            if rename.staged != _NOTHING:
                (folder / rename.staged).rename(current)
        _sync_parents(folder, renames)
        (folder / _JOURNAL).unlink()
    except BaseException as error:
        with suppress(OSError, StorageError):  # the next command tries again
            roll_back_folder(folder)
        if isinstance(error, OSError | ValueError):
            raise create_storage_error(error, current, "write") from None
        raise
    sync_folder(folder / STAGING_FOLDER)
    _clean_up(folder)


def _require_inside_folder(folder: Path, renames: Sequence[_Rename]) -> None:
    for name in (name for rename in renames for name in (rename.name, rename.old)):
        if not is_inside_folder(folder, name):
            raise StorageError(
                f"Cannot write {format_path(folder / name)}: a symbolic link leads out of "
                f"{format_path(folder)}.",
                hint="Nothing was written. Replace the link with a folder, or choose another one.",
            )


def roll_back_folder(folder: Path) -> bool:
    """Undo an unfinished ``replace_files``, and return whether there was one.

    A new file that has been edited since stays. The caller holds the folder's lock.
    """
    new_folders, renames = _read_journal(folder)
    for rename in reversed(renames):
        target, old = folder / rename.name, folder / rename.old
        if not (folder / rename.staged).exists() and _has_digest(target, rename.digest):
            target.rename(folder / rename.staged)
        if os.path.lexists(old) and not os.path.lexists(target):
            old.rename(target)
    for name in reversed(new_folders):
        with suppress(OSError):  # it does not exist yet, or the user has put a file there
            (folder / name).rmdir()
    if renames:
        _sync_parents(folder, renames)
        (folder / _JOURNAL).unlink()
    _clean_up(folder)
    return bool(renames)


def roll_back_interrupted_folders() -> list[Path]:
    """Restore the folders that a killed process was writing, and return them.

    Raises:
        StorageError: A folder cannot be restored. The next call tries again.
    """
    try:
        pointers = sorted((get_data_folder() / _POINTERS).glob("*.path"))
    except (OSError, RuntimeError):  # no home folder
        return []
    restored = []
    for pointer in pointers:
        folder = pointer
        try:
            folder = Path(os.fsdecode(pointer.read_bytes()))
            with lock_output_folder(folder):
                if roll_back_folder(folder):
                    restored.append(folder)
        except FolderLockedError:
            continue  # its writer is still running
        except FileNotFoundError:  # the folder was deleted, or its writer has just finished
            pointer.unlink(missing_ok=True)
        except OSError as error:
            raise create_storage_error(error, folder, "restore") from None
    return restored


def check_write_is_finished(folder: Path) -> None:
    """Raise ``StorageError`` if ``folder`` has a journal, as when it was moved after a kill."""
    if os.path.lexists(folder / _JOURNAL):
        raise StorageError(
            f"Cannot read {format_path(folder)}: k8s-advisor has not finished writing it, so files "
            "may be missing.",
            hint="Repeat the command that wrote the folder. It first restores the earlier files.",
        )


def is_inside_folder(folder: Path, name: str) -> bool:
    """Return whether the file ``name`` is below ``folder``, also after following linked folders."""
    path = PurePosixPath(name)
    if not path.parts or path.is_absolute() or ".." in path.parts:
        return False
    return (folder / path.parent).resolve().is_relative_to(folder.resolve())


def _read_journal(folder: Path) -> tuple[list[str], list[_Rename]]:
    try:
        journal = json.loads((folder / _JOURNAL).read_bytes())
        new_folders, renames = journal["folders"], [_Rename(*row) for row in journal["files"]]
        names = [*new_folders, *(name for rename in renames for name in rename[:3])]
        # The folder may come from someone else's repository.
        if all(is_inside_folder(folder, name) for name in names):
            return new_folders, renames
    except (FileNotFoundError, NotADirectoryError):
        return [], []
    except (ValueError, TypeError, KeyError):
        pass
    raise StorageError(
        f"Cannot undo an interrupted write: {format_path(folder / _JOURNAL)} is damaged.",
        hint=f"Review the files in {format_path(folder)}, then delete {STAGING_FOLDER}.",
    )


def _stage_file(path: Path, file: FileReplacement) -> None:
    handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, file.permissions)
    with os.fdopen(handle, "wb") as stream:
        stream.write(file.data)
        stream.flush()
        os.fsync(stream.fileno())
    if file.exact_permissions:
        path.chmod(file.permissions)


def _list_missing_folders(folder: Path, renames: Sequence[_Rename]) -> list[str]:
    """Return the folders to create, parents first."""
    names = (name for rename in renames for name in (rename.name, rename.old))
    parents = {str(parent) for name in names for parent in PurePosixPath(name).parents}
    return sorted(name for name in parents - {STAGING_FOLDER} if not (folder / name).is_dir())


def _has_digest(path: Path, digest: str) -> bool:
    return path.is_file() and compute_digest(path.read_bytes()) == digest


def _sync_parents(folder: Path, renames: Sequence[_Rename]) -> None:
    for parent in {(folder / name).parent for rename in renames for name in rename[:3]}:
        sync_folder(parent)


def _get_pointer(folder: Path) -> Path:
    return get_data_folder() / _POINTERS / f"{compute_digest(os.fsencode(folder.resolve()))}.path"


def _leave_pointer(folder: Path) -> None:
    # Without a writable data folder, only the next write to this folder restores it.
    with suppress(OSError, RuntimeError, StorageError):
        pointer = _get_pointer(folder)
        get_data_folder().mkdir(mode=0o700, parents=True, exist_ok=True)
        pointer.parent.mkdir(exist_ok=True)
        write_file(pointer, os.fsencode(folder.resolve()))


def _clean_up(folder: Path) -> None:
    import shutil  # every command imports this module, but few have anything to remove

    shutil.rmtree(folder / STAGING_FOLDER, ignore_errors=True)
    if not os.path.lexists(folder / STAGING_FOLDER):
        with suppress(OSError, RuntimeError):
            _get_pointer(folder).unlink()
