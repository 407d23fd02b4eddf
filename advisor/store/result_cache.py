"""Cache command results so that an unchanged design is not evaluated twice.

The key covers every input: the document, the request, the date, the settings, and the installed
code, rules, data and libraries. A corrupt or unwritable cache is a cache miss, never an error.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from advisor import __version__
from advisor.debug import log_debug
from advisor.resources import find_bundled_directory, read_cached_value, write_cached_value

CachedResult = Mapping[str, str]
"""Rendered outputs by name, such as the same findings as text and as JSON."""

_MAX_ENTRIES: Final = 300
_SUFFIX: Final = ".json"
_LIBRARIES: Final = ("site-packages", "dist-packages")


class ResultCache:
    """A folder of cached results that evicts the oldest entries."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self._program = _fingerprint_installation()

    def key(self, *parts: str | bytes) -> str:
        """Return the cache key for ``parts`` and the installed version of k8s-advisor."""
        digest = hashlib.sha256(self._program)
        for part in parts:
            data = part.encode(errors="surrogateescape") if isinstance(part, str) else part
            digest.update(len(data).to_bytes(8, "big"))
            digest.update(data)
        return digest.hexdigest()

    def get(self, key: str) -> CachedResult | None:
        """Return the cached result, or None."""
        found: CachedResult | None = read_cached_value(self._root / (key + _SUFFIX), key)
        if found is not None:
            log_debug(
                __name__, "Reusing a cached result; add --no-cache to load prices and rules again"
            )
        return found

    def put(self, key: str, answer: CachedResult) -> None:
        """Cache ``answer``, ignoring write errors."""
        with contextlib.suppress(OSError):
            self._root.mkdir(mode=0o700, parents=True, exist_ok=True)
            write_cached_value(self._root / (key + _SUFFIX), key, dict(answer))
            self._evict_oldest()

    def _evict_oldest(self) -> None:
        found = list(self._root.glob(f"*{_SUFFIX}"))
        if len(found) <= _MAX_ENTRIES:
            return
        found.sort(key=lambda path: path.stat().st_mtime_ns)
        for path in found[:-_MAX_ENTRIES]:
            path.unlink(missing_ok=True)


def _fingerprint_installation() -> bytes:
    """Return a hash that changes whenever a code, rule or data file changes.

    For libraries, only the folder's modification time counts; every installation changes it.
    """
    digest = hashlib.sha256(f"{__version__} {sys.version}\n".encode())
    digest.update(_describe_own_files(Path(__file__).resolve().parent.parent))
    for place in sys.path:
        if place.endswith(_LIBRARIES):
            with contextlib.suppress(OSError):
                digest.update(f"{place} {os.stat(place).st_mtime_ns}\n".encode())  # noqa: PTH116
    return digest.digest()


def _describe_own_files(package: Path) -> bytes:
    """Return the installer's hashes of the files of a wheel, or the stamps of a checkout's."""
    with contextlib.suppress(OSError):
        return (package.parent / f"k8s_advisor-{__version__}.dist-info" / "RECORD").read_bytes()
    roots = (package, find_bundled_directory("rules"), find_bundled_directory("data"))
    return "".join(stamp for root in roots for stamp in _stamp_installed_files(str(root))).encode()


def _stamp_installed_files(root: str) -> list[str]:
    """Return the path, size and modification time of each file, sorted by path."""
    stamps, waiting = [], [root]
    while waiting:
        with os.scandir(waiting.pop()) as entries:
            for entry in entries:
                if entry.name[0] == "." or entry.name == "__pycache__":
                    continue  # written by Python and by tools, not part of the program
                if entry.is_dir():
                    waiting.append(entry.path)
                else:
                    status = entry.stat()
                    stamps.append(f"{entry.path} {status.st_size} {status.st_mtime_ns}\n")
    return sorted(stamps)
