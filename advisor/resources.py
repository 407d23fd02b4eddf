"""Locate the bundled data and rules, and cache values that are slow to compute from them."""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import stat
import sys
import zlib
from collections.abc import Callable, Iterable, Sequence
from functools import cache, lru_cache, partial
from pathlib import Path
from typing import Any

from advisor.debug import log_debug
from advisor.errors import REINSTALL_HINT, NotFoundError

_PACKAGE = Path(__file__).resolve().parent

PRECOMPILED = _PACKAGE / "bundled" / "precompiled"
"""Rules and file checks compiled when the wheel was built. A checkout has none."""

kept_in: Path | None = None
"""The cache directory, set at startup. ``None`` disables caching.

Its files belong to the user and can be deleted at any time.
"""


@cache
def find_bundled_directory(name: str) -> Path:
    """Return the bundled directory ``name`` (``data`` or ``rules``).

    It is inside the package in a wheel, and next to the package in a checkout.
    """
    for candidate in (_PACKAGE / "bundled" / name, _PACKAGE.parent / name):
        if candidate.is_dir():
            return candidate
    raise NotFoundError(
        f"The bundled folder {name!r} is missing from this installation.",
        hint=REINSTALL_HINT,
    )


RULES_ENTRY_POINT = "k8s_advisor.rules"


def has_entry_points(group: str) -> bool:
    """Return False if no installed package uses the entry point group.

    Most installations have no plug-ins, and importing ``importlib.metadata`` takes about 20 ms.
    """
    return any(group.encode() in each for each in _read_entry_point_files(tuple(sys.path)))


@lru_cache(maxsize=4)
def _read_entry_point_files(places: tuple[str, ...]) -> tuple[bytes, ...]:
    found = []
    for place in places:
        with contextlib.suppress(OSError), os.scandir(place or os.curdir) as entries:
            for entry in entries:
                if entry.name.endswith((".dist-info", ".egg-info")):
                    # Most packages have none, and this test is cheaper than pathlib's error.
                    name = f"{entry.path}/entry_points.txt"
                    if os.access(name, os.R_OK):
                        with contextlib.suppress(OSError):
                            found.append(Path(name).read_bytes())
    return tuple(found)


def compute_with_disk_cache(name: str, sources: Sequence[Path], make: Callable[[], Any]) -> Any:
    """Return the JSON-compatible result of ``make``, cached until one of ``sources`` changes."""
    if (precompiled := read_precompiled(name, sources)) is not None:
        return precompiled
    if kept_in is None:
        return make()
    file, key = kept_in / name, fingerprint_files(sources)
    found = read_cached_value(file, key)
    if found is None:
        found = make()
        write_cached_value(file, key, found)
    return found


def read_precompiled(name: str, sources: Iterable[Path | str]) -> Any:
    """Return a value shipped in the wheel, or None unless it was built from exactly ``sources``.

    The file is part of the installed package, so it is trusted as the package's code is.
    """
    file = PRECOMPILED / name
    try:
        digest, _, payload = file.read_bytes().partition(b"\n")
        is_current = digest == _content_digest(payload, sources)
    except OSError:
        return None
    log_debug(__name__, "Precompiled file %s: %s", "used" if is_current else "out of date", file)
    return json.loads(payload) if is_current else None


def write_precompiled(file: Path, sources: Iterable[Path | str], value: Any) -> None:
    """Write a JSON-compatible value, computed from ``sources``, for ``read_precompiled``."""
    payload = json.dumps(value, separators=(",", ":")).encode()
    file.write_bytes(_content_digest(payload, sources) + b"\n" + payload)


def _content_digest(payload: bytes, sources: Iterable[Path | str]) -> bytes:
    """Hash names and contents only: installing a wheel changes locations and timestamps."""
    digest = hashlib.sha256(payload)
    for path in map(str, sources):
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - a Path is slower than the read
            content = file.read()
        folder_and_name = path.split(os.sep)[-2:]  # noqa: PTH206
        digest.update(f"{folder_and_name} {len(content)}\n".encode() + content)
    return digest.hexdigest().encode()


def fingerprint_files(paths: Iterable[Path | str]) -> str:
    """Return a cache key that changes when any of the files or the Python version changes."""
    found = [sys.version]
    for path in paths:
        try:
            status = os.stat(path)  # noqa: PTH116 - creating a Path is slower than the stat call
        except OSError:
            found.append(f"{path} unreadable")
        else:
            # cp -p and archives restore the modification time, but not the change time.
            found.append(f"{path} {status.st_mtime_ns} {status.st_ctime_ns} {status.st_size}")
    return "\n".join(found)


def read_cached_value(file: Path, key: str) -> Any:
    """Return the value cached under ``key``, or ``None`` if it is missing, stale or corrupt.

    The cache holds compiled conditions that are executed. A file is therefore trusted only if the
    current user wrote it at this location and other users cannot modify it. A copy, such as one
    from a Git checkout, is ignored.
    """
    payload = read_cached_bytes(file, key)
    try:
        return None if payload is None else json.loads(payload)
    except ValueError:
        return None


def read_cached_bytes(file: Path, key: str) -> bytes | None:
    """Return the bytes cached under ``key``, with the precautions of ``read_cached_value``."""
    payload = _read_cache_file(file, key)
    log_debug(__name__, "Cache %s: %s", "miss" if payload is None else "hit", file)
    return payload


def _read_cache_file(file: Path, key: str) -> bytes | None:
    try:
        with file.open("rb") as opened:
            status = os.fstat(opened.fileno())
            if not _is_writable_only_by_current_user(status):
                return None
            seal, payload = opened.readline(), opened.read()
    except OSError:
        return None
    return payload if seal == _compute_integrity_stamp(key, payload, status) else None


def write_cached_value(file: Path, key: str, value: Any) -> None:
    """Cache ``value`` under ``key``. Write errors are ignored, since they only cost time."""
    write_cached_bytes(file, key, json.dumps(value).encode())


def write_cached_bytes(file: Path, key: str, payload: bytes) -> None:
    """Cache ``payload`` under ``key`` for ``read_cached_bytes``. Write errors are ignored."""
    # The process ID keeps concurrent writers from using the same temporary file.
    temporary = file.with_name(f"{file.name}.{os.getpid()}")
    try:
        file.parent.mkdir(parents=True, exist_ok=True)
        with open(temporary, "xb", opener=partial(os.open, mode=0o600)) as opened:
            opened.write(_compute_integrity_stamp(key, payload, os.fstat(opened.fileno())))
            opened.write(payload)
        temporary.replace(file)
    except OSError as error:
        log_debug(__name__, "Cannot write cache file %s: %s", file, error.strerror)
        with contextlib.suppress(OSError):
            temporary.unlink(missing_ok=True)


def _is_writable_only_by_current_user(status: os.stat_result) -> bool:
    if not hasattr(os, "geteuid"):  # on Windows, profile directories are private
        return True
    return status.st_uid == os.geteuid() and not status.st_mode & (stat.S_IWGRP | stat.S_IWOTH)


def _compute_integrity_stamp(key: str, payload: bytes, status: os.stat_result) -> bytes:
    """Return the file's first line, which reveals a corrupt, copied or stale file."""
    digest = hashlib.sha256(key.encode(errors="surrogatepass")).hexdigest()
    return f"{zlib.crc32(payload):08x} {status.st_ino} {digest}\n".encode()
