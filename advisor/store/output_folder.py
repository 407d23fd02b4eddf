"""Write generated files to a folder without losing anything that the user wrote or edited.

A record in the folder has the digest of each generated file. Only a file that still matches it is
replaced without asking. A second digest recognizes a file that was only reformatted.
"""

from __future__ import annotations

import errno
import json
import os
import re
import stat
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from enum import Enum, auto
from itertools import count
from pathlib import Path
from types import MappingProxyType
from typing import Any, Final, NamedTuple

from advisor.errors import StorageError
from advisor.model.git_ignore import GIT_IGNORE, add_missing_lines
from advisor.model.text import printable
from advisor.store.content_digests import MARKDOWN, compute_content_digest, has_same_content
from advisor.store.files import (
    compute_digest,
    create_storage_error,
    format_path,
    get_allowed_permissions,
    read_destination,
)
from advisor.store.folder_transaction import (
    FileReplacement,
    is_inside_folder,
    lock_output_folder,
    replace_files,
    roll_back_folder,
)
from advisor.store.merge_conflicts import split_conflict_sides

RECORD: Final = ".k8s-advisor-files"
COPIES_FOLDER: Final = ".k8s-advisor-copies"
# Terraform, Argo CD and Flux select files by their suffix, the last two also in hidden folders.
COPY_SUFFIX: Final = ".bak"

MAX_RECORD_BYTES: Final = 8 * 1024 * 1024

_Digests = dict[str, str]


class Replace(Enum):
    """When a file that exists is replaced. All but the first need the caller to have read it."""

    IF_UNEDITED = auto()
    ALWAYS = auto()
    WITH_COPY = auto()
    NEVER = auto()


class OutputFile(NamedTuple):
    """A generated file. Its name is relative to the folder."""

    name: str
    data: bytes
    is_executable: bool = False
    is_user_owned: bool = False
    """Whether an existing file of this name is kept as it is."""
    copy_of: Path | None = None
    """A source that may hold secrets. Group and others get no permission that they lack on it."""
    replace: Replace = Replace.IF_UNEDITED


class OutputKind(NamedTuple):
    """The command that writes a folder. One command never replaces another's files silently."""

    name: str
    readme_title: re.Pattern[str]
    """Matches the first line of the README in a folder from a release that kept no record."""
    keeps_edits: bool = False
    """Whether an edited file stays if the command would generate it as it did before."""


class FolderRecord(NamedTuple):
    """The content of ``RECORD``."""

    digests: dict[str, _Digests]
    """By kind and file name."""
    export: Any = None
    """JSON data about the exported cluster. Earlier releases wrote none."""
    contents: Mapping[str, _Digests] = MappingProxyType({})
    """Like ``digests``, from ``compute_content_digest``. Earlier releases wrote none."""

    def get_content_digest(self, kind: str, name: str) -> str | None:
        """Return the entry of ``contents``, if there is one."""
        return self.contents.get(kind, {}).get(name)

    def has_bytes(self, kind: str, name: str, data: bytes) -> bool:
        """Return whether ``data`` is the file exactly as it was generated."""
        return self.digests.get(kind, {}).get(name) == hash_content(data)

    def has_content(self, kind: str, name: str, data: bytes) -> bool:
        """Like ``has_bytes``, but ``data`` may be reformatted."""
        if self.has_bytes(kind, name, data):
            return True
        digest = self.get_content_digest(kind, name)
        return digest is not None and digest == compute_content_digest(name, data)


@dataclass(frozen=True, slots=True)
class WrittenFolder:
    """What writing a folder did. All names are relative to it."""

    files: tuple[str, ...]
    """All files of the output, including the ``kept`` ones."""
    kept: tuple[str, ...] = ()
    """The user's files that already existed and were left as they are."""
    copied: tuple[str, ...] = ()
    """Replaced files that may have had edits. Each has a copy in ``copies_folder``."""
    copies_folder: str = ""
    leftovers: tuple[str, ...] = ()
    """Files that an earlier output had and this one does not, and that stay in place."""
    backends: tuple[str, ...] = ()
    """Files that received the Terraform backend of a replaced file."""
    edited_leftovers: tuple[str, ...] = ()
    """The ``leftovers`` that have or may have edits, which the new files lack."""
    moved: tuple[str, ...] = ()
    """Unedited files of an earlier output that are now in ``copies_folder``."""


class FolderWrite(NamedTuple):
    """A write that was planned."""

    result: WrittenFolder
    replacements: tuple[FileReplacement, ...]
    moves: Mapping[str, str]
    """The new name of each file that is only moved."""


class EditedFilesError(StorageError):
    """Writing a folder would replace, or stop using, files that the user wrote or edited."""

    def __init__(self, folder: Path, names: Sequence[str], dropped: Sequence[str] = ()) -> None:
        listing = "".join(f"\n  {printable(name, 200)}" for name in names)
        listing += "".join(f"\n  {printable(name, 200)} (no longer generated)" for name in dropped)
        kept = f"a copy of each file in {COPIES_FOLDER}" if names else "these files"
        hint = f"Choose another folder, or use --overwrite, which keeps {kept}."
        if dropped:
            hint += " Then repeat your edits in the new files."
        super().__init__(
            f"Nothing was written to {format_path(folder)}, because it would "
            f"{'replace' if names else 'leave out'} what you wrote or edited in:{listing}",
            hint=hint,
        )
        self.names = (*names, *dropped)


class DamagedRecordError(EditedFilesError):
    """The record cannot be read, so nothing shows which files were edited or what they deploy."""

    def __init__(self, folder: Path, problem: str) -> None:
        StorageError.__init__(
            self,
            f"Nothing was written, because {format_path(folder / RECORD)} cannot be read: "
            f"{problem}.",
            hint="Restore it from version control. Or use --overwrite, which starts a new record "
            f"and keeps a copy of each replaced file in {COPIES_FOLDER}.",
        )
        self.names = (RECORD,)


@contextmanager
def open_output_folder(folder: Path) -> Iterator[None]:
    """Create and lock ``folder``, and undo an interrupted write, so that it can be read.

    Raises:
        StorageError: The folder cannot be created, read or locked.
    """
    created: list[Path] = []
    doing = "create"
    try:
        created = [path for path in (folder, *folder.parents) if not path.exists()]
        folder.mkdir(parents=True, exist_ok=True)
        doing = "write"
        with lock_output_folder(folder):
            roll_back_folder(folder)
            yield
    except (OSError, ValueError) as error:
        raise create_storage_error(error, folder, doing) from None
    finally:
        for path in created:
            with suppress(OSError):
                path.rmdir()  # succeeds only if nothing was written


def write_output_folder(
    folder: Path, files: Sequence[OutputFile], kind: OutputKind, *, overwrite: bool = False
) -> WrittenFolder:
    """Write all ``files`` or none to a ``folder`` that ``open_output_folder`` has opened.

    Raises:
        EditedFilesError: The user wrote or edited one of the files, and ``overwrite`` is not set.
        StorageError: A write failed, and the folder has its old content.
    """
    record = read_record(folder, overwrite=overwrite)
    planned = plan_folder_write(folder, files, kind, record, overwrite=overwrite)
    apply_folder_write(folder, planned)
    return planned.result


def apply_folder_write(folder: Path, planned: FolderWrite) -> None:
    """Carry out a write that was planned since ``open_output_folder``, in whole or not at all."""
    if planned.replacements:
        replace_files(folder, planned.replacements, planned.moves)


def plan_folder_write(
    folder: Path,
    files: Sequence[OutputFile],
    kind: OutputKind,
    record: FolderRecord | None,
    *,
    overwrite: bool = False,
    export: Any = None,
    copy_all: bool = False,
    obsolete: Collection[str] = (),
) -> FolderWrite:
    """Return what writing ``files`` would do to a ``folder`` with ``record``.

    ``export`` replaces that part of the record. ``copy_all`` also copies the unedited files.
    The ``obsolete`` files of an earlier output move to the copies, unless they were edited.

    Raises:
        EditedFilesError: The user wrote or edited one of the files, and ``overwrite`` is not set.
    """
    earlier = record or FolderRecord({})
    recorded = earlier.digests.get(kind.name, {})
    files = [_merge_ignore_file(folder, file) for file in files]
    kept = [file.name for file in files if is_kept(folder, file, kind, record)]
    generated = [file for file in files if file.name not in kept]
    changed = [file for file in generated if _needs_writing(folder, file, kind, earlier)]
    unread = (file for file in changed if file.replace is Replace.IF_UNEDITED)
    edited = [file.name for file in unread if _is_edited(folder, file, kind, earlier)]
    leftovers = _find_leftovers(folder, recorded, files)
    dropped = _list_edited_leftovers(folder, leftovers, kind, earlier) if kind.keeps_edits else ()
    conflicts = [
        [name for name in names if not _may_be_reformatted_markdown(name, kind, earlier)]
        for names in (edited, dropped)
    ]
    if any(conflicts) and not (overwrite or (record is None and is_earlier_output(folder, kind))):
        raise EditedFilesError(folder, *conflicts)

    edited += (file.name for file in changed if file.replace is Replace.WITH_COPY)
    copied = edited
    if copy_all:
        changed = generated
        copied = [file.name for file in generated if os.path.lexists(folder / file.name)]
    moved = [name for name in sorted(leftovers) if name in obsolete and name not in dropped]
    moved = [name for name in moved if is_inside_folder(folder, name)]
    leftovers = {name: digest for name, digest in leftovers.items() if name not in moved}
    copied = [*copied, *moved]
    copies_folder = _choose_copies_folder(folder) if copied else ""
    copy_names = {name: f"{copies_folder}/{name}{COPY_SUFFIX}" for name in copied}
    # An edited leftover is the user's file from now on, and does not stop the next write.
    unedited = {name: digest for name, digest in leftovers.items() if name not in dropped}
    new_record = _record_files(earlier, kind, files, unedited)
    new_record = new_record._replace(export=export or earlier.export)
    bookkeeping = _list_bookkeeping_files(folder, new_record, copied)
    replacements = [
        _plan_replacement(folder, file, copy_names.get(file.name, ""))
        for file in (*changed, *bookkeeping)
    ]
    names = tuple(file.name for file in files)
    result = WrittenFolder(
        names,
        tuple(kept),
        tuple(edited),
        copies_folder,
        tuple(sorted(leftovers)),
        edited_leftovers=dropped,
        moved=tuple(moved),
    )
    return FolderWrite(result, tuple(replacements), {name: copy_names[name] for name in moved})


def _merge_ignore_file(folder: Path, file: OutputFile) -> OutputFile:
    """Add the team's lines to a ``.gitignore``. A linked or write-protected one stays as it is."""
    path = folder / file.name
    if path.name != GIT_IGNORE or path.is_symlink() or not os.access(path, os.W_OK):
        return file
    if (existing := read_content(path)) is None:
        return file
    return file._replace(data=add_missing_lines(existing, file.data), replace=Replace.ALWAYS)


def _record_files(
    earlier: FolderRecord, kind: OutputKind, files: Sequence[OutputFile], leftovers: _Digests
) -> FolderRecord:
    digests = dict(leftovers)
    contents = {name: earlier.get_content_digest(kind.name, name) for name in leftovers}
    for name, data in ((file.name, file.data) for file in files if not file.is_user_owned):
        digests[name] = hash_content(data)
        contents[name] = earlier.get_content_digest(kind.name, name)
        if not (contents[name] and earlier.has_bytes(kind.name, name, data)):
            contents[name] = compute_content_digest(name, data)
    known = {name: digest for name, digest in contents.items() if digest}
    return earlier._replace(
        digests=earlier.digests | {kind.name: digests},
        contents={**earlier.contents, kind.name: known},
    )


def _may_be_reformatted_markdown(name: str, kind: OutputKind, record: FolderRecord) -> bool:
    """The record of an earlier release cannot tell. Markdown deploys nothing, so a copy will do."""
    is_generated = name.endswith(MARKDOWN) and name in record.digests.get(kind.name, {})
    return is_generated and record.get_content_digest(kind.name, name) is None


def read_record(folder: Path, *, overwrite: bool = False) -> FolderRecord | None:
    """Return the folder's record, or None if it has none.

    Raises:
        DamagedRecordError: It cannot be read. With ``overwrite``, it counts as empty instead.
    """
    path = folder / RECORD
    if not os.path.lexists(path):
        return None
    if path.is_file() and path.stat().st_size > MAX_RECORD_BYTES:
        problem = f"it is larger than {MAX_RECORD_BYTES // 2**20} MiB"
    elif (record := parse_folder_record(read_content(path) or b"")) is not None:
        return record
    else:
        problem = "it is damaged, for example by a merge conflict"
    if overwrite:
        return FolderRecord({})
    raise DamagedRecordError(folder, problem)


def parse_folder_record(content: bytes | str) -> FolderRecord | None:
    """Return the record with this content; None if it is damaged."""
    try:
        data = json.loads(content)
        digests = {kind: dict(files.items()) for kind, files in data["sha256"].items()}
        contents = {kind: dict(files.items()) for kind, files in data.get("contents", {}).items()}
        return FolderRecord(digests, data.get("export"), contents)
    except (ValueError, TypeError, KeyError, AttributeError, RecursionError):
        return None


def parse_merged_records(content: bytes) -> list[FolderRecord]:
    """Return the records of both sides of a merge conflict; none if it has no such conflict."""
    sides = split_conflict_sides(content.decode("utf-8-sig", errors="replace"))
    records = [record for record in map(parse_folder_record, sides) if record and record.export]
    return records if len(records) == len(sides) else []


def is_kept(folder: Path, file: OutputFile, kind: OutputKind, record: FolderRecord | None) -> bool:
    """Return whether the user's version of ``file`` stays in the folder."""
    path = folder / file.name
    if file.replace is not Replace.IF_UNEDITED:
        return file.replace is Replace.NEVER
    if file.is_user_owned:
        return path.exists()
    if not (kind.keeps_edits and record and path.is_file()):
        return False
    is_edited = _is_edited(folder, file, kind, record)
    return is_edited and record.has_content(kind.name, file.name, file.data)


def _list_bookkeeping_files(
    folder: Path, record: FolderRecord, copied: Sequence[str]
) -> Iterator[OutputFile]:
    about = (
        "The files that k8s-advisor generated. Commit this file with them. Leave a merge conflict "
        "in it to the next export."
    )
    export = {"export": record.export} if record.export else {}
    data = {"about": about, "sha256": record.digests, "contents": record.contents, **export}
    text = json.dumps(data, indent=1, sort_keys=True) + "\n"
    if not _is_up_to_date(folder / RECORD, file := OutputFile(RECORD, text.encode())):
        yield file
    gitignore = f"{COPIES_FOLDER}/{GIT_IGNORE}"
    if copied and not os.path.lexists(folder / gitignore):
        yield OutputFile(gitignore, b"*\n")


def is_earlier_output(folder: Path, kind: OutputKind) -> bool:
    """Return whether the README in ``folder`` was generated by that command."""
    readme = (read_content(folder / "README.md") or b"").decode("utf-8-sig", errors="replace")
    return kind.readme_title.fullmatch(readme.partition("\n")[0].strip()) is not None


def _is_up_to_date(path: Path, file: OutputFile) -> bool:
    content = read_content(path)
    return content == file.data and (not file.is_executable or os.access(path, os.X_OK))


def _needs_writing(folder: Path, file: OutputFile, kind: OutputKind, record: FolderRecord) -> bool:
    """A file keeps the team's formatting for as long as it says what the new one does."""
    path = folder / file.name
    if _is_up_to_date(path, file):
        return False
    content = read_content(path)
    if content is None or file.is_executable or file.is_user_owned:
        return True
    is_untouched = record.digests.get(kind.name, {}).get(file.name) == compute_digest(content)
    return is_untouched or not has_same_content(file.name, content, file.data)


def _is_edited(folder: Path, file: OutputFile, kind: OutputKind, record: FolderRecord) -> bool:
    path = folder / file.name
    if not os.path.lexists(path):
        return False
    content = read_content(path)
    if content is None or path.is_symlink():
        return True
    return not (
        hash_content(content) == hash_content(file.data)
        or record.has_content(kind.name, file.name, content)
        or has_same_content(file.name, content, file.data)
    )


def hash_content(data: bytes) -> str:
    """Return the digest to record. Git may convert line endings, which is not an edit."""
    return compute_digest(data.replace(b"\r\n", b"\n"))


def read_content(path: Path) -> bytes | None:
    """Return the content of a regular file, or None for anything else."""
    try:
        return read_destination(path) if path.is_file() else None
    except OSError as error:
        raise create_storage_error(error, path, "read") from None


def _find_leftovers(folder: Path, recorded: _Digests, files: Sequence[OutputFile]) -> _Digests:
    names = {file.name for file in files}
    return {
        name: digest
        for name, digest in recorded.items()
        if name not in names and os.path.lexists(folder / name)
    }


def _list_edited_leftovers(
    folder: Path, leftovers: _Digests, kind: OutputKind, record: FolderRecord
) -> tuple[str, ...]:
    """What such a file configured may have moved to another one, which would undo the edit."""
    return tuple(
        name
        for name in sorted(leftovers)
        if is_inside_folder(folder, name)
        and not record.has_content(kind.name, name, read_content(folder / name) or b"")
    )


def _choose_copies_folder(folder: Path) -> str:
    names = (f"{COPIES_FOLDER}/{number}" for number in count(1))
    return next(name for name in names if not os.path.lexists(folder / name))


def _plan_replacement(folder: Path, file: OutputFile, copy_name: str) -> FileReplacement:
    path = folder / file.name
    exists = path.is_file()
    if exists and not os.access(path, os.W_OK):
        # A rename would get around the write protection.
        raise create_storage_error(PermissionError(errno.EACCES, ""), path, "write")
    permissions = stat.S_IMODE(path.stat().st_mode) if exists else 0o666
    if file.is_executable:
        permissions |= (permissions & 0o444) >> 2  # for everyone who can read it
    permissions &= get_allowed_permissions(file.copy_of)
    return FileReplacement(file.name, file.data, permissions, copy_name, exact_permissions=exists)
