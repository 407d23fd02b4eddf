"""Crash recovery for unsaved work, and its read-only variant."""

from __future__ import annotations

import contextlib
import json
import os
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from advisor.errors import StorageError
from advisor.store.files import create_storage_error, make_folder, write_file

if TYPE_CHECKING:
    from filelock import BaseFileLock

    from advisor.model.design import Design


def _now() -> datetime:
    return datetime.now(UTC)


class RecoveredDesign(NamedTuple):
    """Unsaved work left by a process that has exited."""

    id: str
    origin: str
    """The reference it was opened from; empty for a design that was never saved."""
    digest: str
    """Digest of the file it was opened from, as ``Store.save`` expects it; may be empty."""
    saved_at: datetime
    text: str

    def design(self) -> Design:
        """Parse the recovered text as a design."""
        from advisor.model.documents.document import (
            read_design,  # the wizard lists the work before that
        )

        return read_design(self.text, f"recovered {self.origin or 'design'}")


class Autosave:
    """This process's unsaved work. Call ``write`` on every change and ``discard`` when done.

    It holds a lock that the OS releases on exit, so that other processes can tell active work from
    abandoned work. ``close`` without ``discard`` keeps the work for recovery.
    """

    def __init__(self, folder: Path, clock: Callable[[], datetime]) -> None:
        self._folder = folder
        self._clock = clock
        self._id = f"{clock():%Y%m%dT%H%M%S}-{os.getpid()}-{os.urandom(3).hex()}"
        self._lock: BaseFileLock | None = None

    def write(self, work: Design, *, origin: str = "", digest: str = "") -> None:
        """Replace the autosaved design with ``work``.

        The write survives a crash but not a power failure, because syncing to disk on every
        keystroke would be too slow.

        Raises:
            StorageError: the write failed. The previous autosave is intact.
        """
        from advisor.model.documents.document import write_design

        self._acquire_lock()
        recovery = RecoveredDesign(self._id, origin, digest, self._clock(), write_design(work))
        write_file(self._path, _format_recovery_file(recovery), durable=False)

    def discard(self) -> None:
        """Delete the autosave because the work was saved or abandoned."""
        _remove_quietly(self._path)
        self.close()

    def close(self) -> None:
        """Release the lock and keep the autosave for the next start."""
        if self._lock is not None:
            self._lock.release()
            self._lock = None
            if not self._path.exists():
                _remove_quietly(_lock_path(self._path))

    @property
    def _path(self) -> Path:
        return self._folder / f"{self._id}.json"

    def _acquire_lock(self) -> None:
        if self._lock is None:
            make_folder(self._folder)
            lock = _create_lock(self._path)
            try:
                lock.acquire()
            except OSError as error:
                raise create_storage_error(error, self._folder, "write") from None
            self._lock = lock


class RecoveryStore:
    """All unsaved work under the data folder ``root``."""

    def __init__(self, root: Path, *, clock: Callable[[], datetime] = _now) -> None:
        self._folder = root / "recovery"
        self._clock = clock

    def begin(self) -> Autosave:
        """Create this process's autosave. Nothing is written until its first ``write``."""
        return Autosave(self._folder, self._clock)

    def pending(self) -> list[RecoveredDesign]:
        """Return the work left by exited processes, newest first.

        Work of running processes and unreadable records are skipped.

        Raises:
            StorageError: the folder cannot be read.
        """
        try:
            paths = [path for path in self._folder.iterdir() if path.suffix == ".json"]
        except FileNotFoundError:
            return []
        except OSError as error:
            raise create_storage_error(error, self._folder, "read") from None
        found = [
            recovery
            for path in paths
            if _is_abandoned(path) and (recovery := _read_recovery_file(path))
        ]
        return sorted(found, key=lambda recovery: recovery.saved_at, reverse=True)

    def follow_rename(self, name: str, new_name: str) -> None:
        """Attach the unsaved work on a design to its new name. Raises ``StorageError``."""
        for recovery in self.pending():
            if recovery.origin == name:
                text = _format_recovery_file(recovery._replace(origin=new_name))
                write_file(self._folder / f"{recovery.id}.json", text)

    def discard(self, recovery: RecoveredDesign) -> None:
        """Delete ``recovery`` because it was saved or abandoned.

        Raises:
            StorageError: the file cannot be removed.
        """
        path = self._folder / f"{recovery.id}.json"
        try:
            path.unlink(missing_ok=True)
            _lock_path(path).unlink(missing_ok=True)
        except OSError as error:
            raise create_storage_error(error, path, "remove") from None


def _lock_path(path: Path) -> Path:
    return path.with_suffix(".lock")


def _create_lock(path: Path) -> BaseFileLock:
    from filelock import FileLock  # imported lazily: takes 50 ms

    # The event loop and its worker threads share one autosave.
    return FileLock(_lock_path(path), timeout=0, thread_local=False)


def _is_abandoned(path: Path) -> bool:
    lock = _create_lock(path)
    try:
        lock.acquire()
    except OSError:  # includes Timeout, which means that the owner is running
        return False
    lock.release()
    return True


def _format_recovery_file(recovery: RecoveredDesign) -> str:
    record = {
        "origin": recovery.origin,
        "digest": recovery.digest,
        "saved_at": recovery.saved_at.isoformat(),
        "design": recovery.text,
    }
    return json.dumps(record, indent=1)


def _read_recovery_file(path: Path) -> RecoveredDesign | None:
    try:
        record = json.loads(path.read_bytes())
        return RecoveredDesign(
            id=path.stem,
            origin=str(record["origin"]),
            digest=str(record["digest"]),
            saved_at=datetime.fromisoformat(record["saved_at"]),
            text=str(record["design"]),
        )
    except (OSError, ValueError, KeyError, TypeError):
        return None


def _remove_quietly(path: Path) -> None:
    # A leftover is offered again at the next start, which loses nothing.
    with contextlib.suppress(OSError, StorageError):
        path.unlink(missing_ok=True)


class NullRecoveryStore(RecoveryStore):
    """Recovery for read-only mode, which neither offers nor stores unsaved work."""

    def begin(self) -> Autosave:
        """Return an autosave that stores nothing."""
        return _NullAutosave(self._folder, self._clock)

    def pending(self) -> list[RecoveredDesign]:
        """Return no recoveries."""
        return []


class _NullAutosave(Autosave):
    def write(self, work: Design, *, origin: str = "", digest: str = "") -> None:
        """Do nothing."""
