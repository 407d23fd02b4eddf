"""Load and save designs, by name or by path, with version history.

A *reference* is the name of a saved design or a file path. Either way, writes are atomic and
locked, recent versions are kept, and concurrent changes are never overwritten.

The model is imported only when a file is parsed, so that finding and reading files stays fast.
"""

from __future__ import annotations

import hashlib
import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, nullcontext, suppress
from datetime import UTC, datetime
from functools import cached_property
from itertools import chain, count
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, NoReturn

from advisor.errors import AdvisorError, NotFoundError, StorageError, did_you_mean
from advisor.model.text import MAX_BYTES, MAX_FOREIGN_BYTES
from advisor.store.edit_journal import EditJournal, InterruptedEdit, JournalEntry
from advisor.store.files import (
    append_name_suffix,
    compute_digest,
    create_storage_error,
    create_temporary_name,
    format_path,
    get_data_folder,
    is_path,
    is_stream,
    is_valid_design_name,
    is_writable_folder,
    lock_folder,
    read_destination,
    read_file,
    slugify_design_name,
    sync_folder,
    validate_design_name,
    write_file,
)
from advisor.store.history import DesignHistory, DesignVersion
from advisor.store.records import move_design_records

if TYPE_CHECKING:
    from advisor.model.design import Design


class SavedDesignFile(NamedTuple):
    """A design file on disk. ``digest`` identifies its content."""

    name: str
    """Name of a saved design, or the path as it was given."""
    path: Path
    digest: str
    displaced: str = ""
    """The new name of the deleted design that had this name until this save, if there was one."""

    def describe_displaced(self) -> str:
        """Say how to restore that deleted design; empty if there was none."""
        if not self.displaced:
            return ""
        return (
            f"The deleted design {self.name} is now named {self.displaced}. To restore it, run: "
            f"k8s-advisor designs restore {self.displaced}"
        )


class OpenedDesign(NamedTuple):
    """A loaded design and the file that it came from."""

    saved: SavedDesignFile
    design: Design


class DesignListEntry(NamedTuple):
    """A row in the list of saved designs, with either the design or its load error."""

    name: str
    path: Path
    modified: datetime
    design: Design | None
    problem: AdvisorError | None


class NameTaken(StorageError):
    """A design with this name exists, and overwriting was not requested."""


class ConflictError(StorageError):
    """The design changed after it was opened. ``copy`` is where this version was saved."""

    def __init__(
        self, name: str, copy: SavedDesignFile, change: str = "changed", other: str | None = None
    ) -> None:
        """``other`` is the design's present name, if not ``name``; empty if it has none."""
        other = name if other is None else other
        comparison = f" Compare the two: k8s-advisor compare {other} {copy.name}" if other else ""
        super().__init__(
            f"{name} was {change} by another user or process after you opened it.",
            hint=f"Your version is saved as {copy.name}.{comparison}",
        )
        self.copy = copy


class _ResolvedReference(NamedTuple):
    """A resolved reference: its display name, file and history key."""

    name: str
    path: Path
    key: str


def _now() -> datetime:
    return datetime.now(UTC)


class DesignStore:
    """The saved designs under ``root``, by default the user's data folder."""

    def __init__(self, root: Path | None = None, *, clock: Callable[[], datetime] = _now) -> None:
        self.root = get_data_folder() if root is None else root
        self._designs = self.root / "designs"
        self._history = DesignHistory(self.root / "history")
        self._journal = EditJournal(self.root)
        self._clock = clock

    @property
    def folder(self) -> Path:
        """The folder of the saved designs."""
        return self._designs

    @cached_property
    def keeps_history(self) -> bool:
        """Whether the data folder is writable. If not, files elsewhere are saved without it."""
        return is_writable_folder(self.root)

    def names(self) -> list[str]:
        """Return the sorted names of all saved designs, including invalid ones."""
        try:
            found = [path.stem for path in self._designs.iterdir() if path.suffix == ".yaml"]
        except (FileNotFoundError, NotADirectoryError):  # the home path may be a file
            return []
        except OSError as error:
            raise create_storage_error(error, self._designs, "read") from None
        return sorted(name for name in found if is_valid_design_name(name))

    def find_recommended_proposal(self, name: str) -> str | None:
        """Return the name of the design that ``propose --name NAME`` recommended, if it exists."""
        proposal = f"{name}-recommended"
        return proposal if proposal in self.names() else None

    def entries(self, *, reads: bool = True) -> list[DesignListEntry]:
        """Return all saved designs by name. An unreadable file is listed with its error.

        Without ``reads``, the entries have only names and dates.
        """
        return [
            self._load_list_entry(self._designs / f"{name}.yaml", reads=reads)
            for name in self.names()
        ]

    def load(self, reference: str) -> OpenedDesign:
        """Load the design that ``reference`` names.

        Raises:
            NotFoundError: it does not exist. The hint suggests similar names.
            DesignError, DocumentError: the file is not a valid design. It is left unchanged.
            StorageError: the read failed.
        """
        saved, data = self.read(reference)
        return OpenedDesign(saved, parse_saved_design(saved, data))

    def read(self, reference: str, max_bytes: int = MAX_BYTES) -> tuple[SavedDesignFile, bytes]:
        """Return the file and its raw bytes without validating them. Raises like ``load``."""
        target = self._resolve_reference(reference)
        data = self._read(target, max_bytes)
        return _describe_saved_file(target, data), data

    def verify_unchanged_text(self, reference: str, text: str) -> str:
        """Return the digest of another tool's file after verifying that it still contains ``text``.

        Raises:
            AdvisorError: the file has changed or is not UTF-8.
        """
        found, data = self.read(reference, MAX_FOREIGN_BYTES)
        if data.decode("utf-8", errors="surrogateescape") != text:
            raise AdvisorError(
                f"Cannot update {format_path(found.path)}: the file changed after it was read, or "
                f"is "
                f"not UTF-8.",
                hint=(
                    "Nothing was saved. Make sure that the file is UTF-8, then run the command "
                    "again."
                ),
            )
        return found.digest

    def text(self, reference: str) -> str:
        """Return the file's text without validating it."""
        return self._read(self._resolve_reference(reference)).decode(errors="replace")

    def save(
        self,
        reference: str,
        content: Design | str,
        *,
        expected: str | None = None,
        overwrite: bool = False,
        copy_of: Path | None = None,
    ) -> SavedDesignFile:
        """Save ``content`` under ``reference`` and move the previous content to the history.

        ``expected`` is the digest from when the design was opened or last saved. Without it, the
        reference must not exist unless ``overwrite`` is set. The saved file is no more readable
        than the file ``copy_of``. A deleted design of the same name moves to ``NAME-deleted``.

        Raises:
            NameTaken: the reference already exists.
            ConflictError: the file no longer matches ``expected``; ``content`` was saved as a copy.
            StorageError: the write failed. The old content is intact.
        """
        target = self._resolve_reference(reference)
        text = content if isinstance(content, str) else _serialize_design(content)
        is_elsewhere = target.path.parent != self._designs
        with nullcontext() if is_elsewhere and not self.keeps_history else self._locked():
            data, displaced = text.encode(), ""
            if not os.path.lexists(target.path):
                if expected is None or overwrite:
                    displaced = self._displace_deleted(target)
                elif not self._is_deleted_version(target, expected):
                    raise self._create_vanished_error(target, data, expected)
            return self._save(target, data, expected, overwrite, copy_of)._replace(
                displaced=displaced
            )

    def _displace_deleted(self, target: _ResolvedReference) -> str:
        """Free the name of a deleted design, whose versions the new one's would push out."""
        if target.key != target.name or not self._history.versions(target.key):
            return ""
        taken = {*self.names(), *self._history.list_keys()}
        suffixes = chain(["deleted"], (f"deleted-{number}" for number in count(2)))
        names = (append_name_suffix(target.name, suffix) for suffix in suffixes)
        new_name = next(name for name in names if name not in taken)
        self._history.move(target.key, new_name)
        self._move_records(target.name, new_name)
        return new_name

    def _move_records(self, name: str, new_name: str) -> None:
        from advisor.store.recovery import RecoveryStore  # imports the model

        RecoveryStore(self.root).follow_rename(name, new_name)
        move_design_records(self, self._resolve_name(name).path, self._resolve_name(new_name).path)

    def _is_deleted_version(self, target: _ResolvedReference, digest: str) -> bool:
        """Unsaved work outlives the deletion of its design, and saving it brings that back."""
        versions = self._history.versions(target.key) if target.key == target.name else []
        return bool(versions) and compute_digest(versions[0].path.read_bytes()) == digest

    def _create_vanished_error(
        self, target: _ResolvedReference, data: bytes, expected: str
    ) -> ConflictError:
        new_name = self._find_name_by_digest(expected) if target.key == target.name else ""
        change = f"renamed to {new_name}" if new_name else "moved or deleted"
        return ConflictError(target.name, self._save_conflict_copy(target, data), change, new_name)

    def _find_name_by_digest(self, digest: str) -> str:
        for name in self.names():
            with suppress(AdvisorError):
                if self.read(name)[0].digest == digest:
                    return name
        return ""

    def save_together(self, edits: Mapping[str, tuple[str, str]]) -> list[SavedDesignFile]:
        """Change all files or none. ``edits`` maps each reference to its old and its new text.

        If the process is killed between two files, ``undo_interrupted_edit`` restores them.

        Raises:
            AdvisorError: a file no longer contains its old text. Nothing was changed.
            StorageError: a write failed. All files have their old content.
        """
        if not self.keeps_history:
            return self._save_together_without_journal(edits)
        with self._locked():
            self._roll_back_edit()
            pending = []
            for reference, (old, new) in edits.items():
                before = self.verify_unchanged_text(reference, old)
                target, data = self._resolve_reference(reference), _encode_text(new)
                path = str(target.path.resolve())
                entry = JournalEntry(path, before, compute_digest(data), create_temporary_name())
                pending.append((target, data, entry))
            if not pending:
                return []
            for target, _, _ in pending:
                self._add_to_history(target, target.path.read_bytes())
            self._journal.begin([entry for _, _, entry in pending])
            try:
                for target, data, entry in pending:
                    write_file(target.path, data, temporary_name=entry.temporary_name)
            except BaseException:
                with suppress(AdvisorError, OSError):  # the next command tries again
                    self._roll_back_edit()
                raise
            self._journal.end()
            return [_describe_saved_file(target, data) for target, data, _ in pending]

    def keep_version(self, path: Path, data: bytes) -> Path | None:
        """Add ``data`` to the history of the file ``path``. Return the copy, if one can be kept."""
        if not self.keeps_history:
            return None
        target = self._resolve_reference(str(path.absolute()))
        with self._locked():
            self._add_to_history(target, data)
            return self._history.version(target.key).path

    def _save_together_without_journal(
        self, edits: Mapping[str, tuple[str, str]]
    ) -> list[SavedDesignFile]:
        """A failed write is undone from memory, but nothing recovers from a killed process."""
        for reference, (old, _) in edits.items():
            self.verify_unchanged_text(reference, old)
        saved = []
        with ExitStack() as undo:
            for reference, (old, new) in edits.items():
                target, data = self._resolve_reference(reference), _encode_text(new)
                write_file(target.path, data)
                undo.callback(write_file, target.path, _encode_text(old))
                saved.append(_describe_saved_file(target, data))
            undo.pop_all()
        return saved

    def undo_interrupted_edit(self) -> InterruptedEdit:
        """Restore the files of a ``save_together`` that was killed after it changed only some.

        The edit is undone, not completed, so that repeating the command has the intended effect.

        Raises:
            StorageError: a file cannot be restored. The next call tries again.
        """
        if not self._journal.is_open:
            return InterruptedEdit((), ())
        with self._locked():
            return self._roll_back_edit()

    def _roll_back_edit(self) -> InterruptedEdit:
        entries = self._journal.read_entries()
        edited, unedited = [], []
        for entry in entries:
            target = self._resolve_reference(entry.path)
            target.path.with_name(entry.temporary_name).unlink(missing_ok=True)
            data = self._read_if_exists(target)
            digest = None if data is None else compute_digest(data)
            if digest == entry.before != entry.after:
                unedited.append(entry)
            elif digest == entry.after:
                edited.append(entry)
        originals = {entry: self._find_original(entry) for entry in edited}
        paths = tuple(Path(entry.path) for entry in edited)
        if len(edited) == len(entries):
            outcome = InterruptedEdit((), ())
        elif len(edited) + len(unedited) < len(entries) or None in originals.values():
            outcome = InterruptedEdit((), paths)
        else:
            for entry, data in originals.items():
                write_file(Path(entry.path), data or b"", temporary_name=entry.temporary_name)
            outcome = InterruptedEdit(paths, ())
        if entries:
            self._journal.end()
        return outcome

    def _find_original(self, entry: JournalEntry) -> bytes | None:
        """Return a file's content before the edit, if its history still has it."""
        versions = self._history.versions(self._resolve_reference(entry.path).key)
        contents = (version.path.read_bytes() for version in versions)
        return next((data for data in contents if compute_digest(data) == entry.before), None)

    def versions(self, reference: str) -> list[DesignVersion]:
        """Return the earlier versions of ``reference``, newest first."""
        return self._get_consistent_history().versions(self._resolve_reference(reference).key)

    def restore(self, reference: str, number: int | None = None) -> SavedDesignFile:
        """Restore an earlier version, by default the newest, and keep the current one in history.

        This also restores a deleted design.
        """
        target = self._resolve_reference(reference)
        with self._locked():
            path = self._history.version(target.key, number).path
            return self._save(target, read_file(path), None, overwrite=True, copy_of=path)

    def list_deleted_names(self) -> list[str]:
        """Return the names of deleted designs that can be restored."""
        present = set(self.names())
        return [
            key
            for key in self._get_consistent_history().list_keys()
            if is_valid_design_name(key) and key not in present
        ]

    def delete(self, name: str) -> None:
        """Delete the saved design ``name``. ``restore`` undoes this."""
        target = self._resolve_name(name)
        with self._locked(), _convert_os_errors(target.path, "delete"):
            self._add_to_history(target, self._read(target))
            target.path.unlink()
            sync_folder(self._designs)

    def undelete(self, name: str) -> SavedDesignFile:
        """Restore a deleted design. Raises ``NameTaken`` if another one has its name by now."""
        target = self._resolve_name(name)
        with self._locked():
            if target.path.exists():
                raise _create_name_taken_error(target)
            path = self._history.version(target.key).path
            return self._save(target, path.read_bytes(), None, overwrite=False, copy_of=path)

    def rename(self, name: str, new_name: str) -> SavedDesignFile:
        """Rename a saved design with its history, its unsaved work and its records.

        The cluster name inside the design does not change, because renaming a running cluster
        replaces it.
        """
        target, new = self._resolve_name(name), self._resolve_name(new_name)
        with self._locked(), _convert_os_errors(target.path, "rename"):
            data = self._read(target)
            if new.path.exists():
                raise _create_name_taken_error(new)
            displaced = self._displace_deleted(new)
            self._history.begin_move(target.key, new.key)
            target.path.rename(new.path)
            sync_folder(self._designs)
            self._finish_rename()
            self._move_records(name, new_name)
            return _describe_saved_file(new, data)._replace(displaced=displaced)

    def _finish_rename(self) -> None:
        """Move the history of a renamed design, even if the renaming process was interrupted."""
        moving = self._history.get_pending_move()
        if moving is None:
            return
        old, new = (self._designs / f"{key}.yaml" for key in moving)
        if new.exists() and not old.exists():
            self._history.move(*moving)
        self._history.end_move()

    def _get_consistent_history(self) -> DesignHistory:
        """Return the history after completing any interrupted rename."""
        if self._history.get_pending_move() is not None:
            with suppress(StorageError), self._locked():
                pass  # taking the lock completes the rename
        return self._history

    def _save(
        self,
        target: _ResolvedReference,
        data: bytes,
        expected: str | None,
        overwrite: bool,
        copy_of: Path | None = None,
    ) -> SavedDesignFile:
        present = None if is_stream(target.path) else self._read_if_exists(target)
        if present == b"" and expected is None and target.path.parent != self._designs:
            present = None  # such as a file from mktemp
        if present is not None and expected is None and not overwrite:
            raise _create_name_taken_error(target)
        if present == data:
            return _describe_saved_file(target, data)
        if present is not None:
            if not overwrite and compute_digest(present) != expected:
                raise ConflictError(target.name, self._save_conflict_copy(target, data))
            self._add_to_history(target, present)
        self._write(target, data, copy_of)
        return _describe_saved_file(target, data)

    def _save_conflict_copy(self, target: _ResolvedReference, data: bytes) -> SavedDesignFile:
        suffix = f"conflict-{self._clock():%Y%m%d-%H%M%S}"
        for attempt in range(1, 100):
            stem = append_name_suffix(
                target.path.stem, suffix + (f"-{attempt}" if attempt > 1 else "")
            )
            path = target.path.with_name(f"{stem}{target.path.suffix}")
            beside = self._resolve_reference(
                stem if is_valid_design_name(target.name) else str(path)
            )
            if not path.exists():
                self._write(beside, data, target.path)
                return _describe_saved_file(beside, data)
        raise _create_name_taken_error(target)

    def _write(self, target: _ResolvedReference, data: bytes, copy_of: Path | None) -> None:
        if target.path.parent == self._designs:
            with _convert_os_errors(self._designs, "create"):
                self._designs.mkdir(mode=0o700, exist_ok=True)
        write_file(target.path, data, copy_of=copy_of)

    def _add_to_history(self, target: _ResolvedReference, data: bytes) -> None:
        if not self.keeps_history:
            return
        modified = datetime.fromtimestamp(target.path.stat().st_mtime, UTC)
        self._history.add_version(target.key, data, modified, target.path)

    def _read_if_exists(self, target: _ResolvedReference) -> bytes | None:
        # Not read_file: even a file too large to be a design must not be lost.
        try:
            return read_destination(target.path) or target.path.read_bytes()
        except FileNotFoundError:
            return None
        except OSError as error:
            raise create_storage_error(error, target.path, "read") from None

    def _read(self, target: _ResolvedReference, max_bytes: int = MAX_BYTES) -> bytes:
        try:
            return read_file(target.path, max_bytes)
        except NotFoundError:
            if target.key != target.name:
                raise
        raise self.create_not_found_error(target.name)

    def create_not_found_error(self, name: str) -> NotFoundError:
        """Return the error for a name that no saved design has, with the likely remedy."""
        if name in self.list_deleted_names():
            hint = f"The design was deleted. To restore it, run: k8s-advisor designs restore {name}"
        elif proposal := self.find_recommended_proposal(name):
            hint = f"Use the full name of the proposal, such as {proposal}."
        else:
            listing = "To list saved designs, run: k8s-advisor designs list"
            hint = did_you_mean(name, self.names(), otherwise=listing)
        return NotFoundError(f"There is no saved design named {name}.", hint=hint)

    def _load_list_entry(self, path: Path, *, reads: bool) -> DesignListEntry:
        modified = datetime.fromtimestamp(0, UTC)
        try:
            modified = datetime.fromtimestamp(path.stat().st_mtime, UTC)
            design = _parse_design(read_file(path), path.name) if reads else None
        except AdvisorError as problem:
            return DesignListEntry(path.stem, path, modified, None, problem)
        except OSError as error:
            return DesignListEntry(
                path.stem, path, modified, None, create_storage_error(error, path, "read")
            )
        return DesignListEntry(path.stem, path, modified, design, None)

    def _resolve_reference(self, reference: str) -> _ResolvedReference:
        if not is_path(reference):
            return self._resolve_name(reference)
        try:
            path = Path(reference).expanduser()
            # Use the resolved path only for the key: /dev/stdin resolves to an unopenable path.
            real = path.resolve()
        except (OSError, ValueError, RuntimeError) as error:  # a NUL byte or a symlink loop
            raise create_storage_error(error, Path(reference), "use") from None
        if (
            real.parent == self._designs.resolve()
            and real.suffix == ".yaml"
            and is_valid_design_name(real.stem)
        ):
            return self._resolve_name(real.stem)
        # Files elsewhere keep a history, too; "@" keeps their keys apart from names.
        mark = hashlib.sha256(str(real).encode(errors="surrogateescape")).hexdigest()[:12]
        return _ResolvedReference(reference, path, f"@{slugify_design_name(real.stem)[:40]}-{mark}")

    def _resolve_name(self, name: str) -> _ResolvedReference:
        validate_design_name(name)
        return _ResolvedReference(name, self._designs / f"{name}.yaml", name)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        with lock_folder(self.root), _convert_os_errors(self.root, "change"):
            self._finish_rename()
            yield


class ReadOnlyStore(DesignStore):
    """A store that rejects all changes."""

    def _locked(self) -> NoReturn:
        """Raise instead of locking, since every change takes the lock first."""
        raise StorageError(
            "Cannot save: the wizard is in read-only mode.",
            hint="Restart the wizard without --read-only to save changes.",
        )


def parse_saved_design(saved: SavedDesignFile, data: bytes) -> Design:
    """Parse ``data``, the content of ``saved``, as a design.

    Raises:
        DesignError, DocumentError: the content is not a valid design.
    """
    return _parse_design(data, str(saved.path))


def _parse_design(data: bytes, name: str) -> Design:
    from advisor.model.documents.document import read_design

    return read_design(data, name)


def _serialize_design(design: Design) -> str:
    from advisor.model.documents.document import write_design

    return write_design(design)


def _encode_text(text: str) -> bytes:
    return text.encode("utf-8", errors="surrogateescape")


def _describe_saved_file(target: _ResolvedReference, data: bytes) -> SavedDesignFile:
    return SavedDesignFile(target.name, target.path, compute_digest(data))


def _create_name_taken_error(target: _ResolvedReference) -> NameTaken:
    named = target.key == target.name
    what = f"A design named {target.name}" if named else format_path(target.path)
    remedy = (
        f"delete the existing design: k8s-advisor designs delete {target.name}"
        if named
        else "delete the file first."
    )
    return NameTaken(f"{what} already exists.", hint=f"Choose another name, or {remedy}")


@contextmanager
def _convert_os_errors(path: Path, doing: str) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise create_storage_error(error, path, doing) from None
