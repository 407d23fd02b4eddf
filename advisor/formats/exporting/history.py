"""What the earlier exports to a folder had, so that a change applies after any one of them.

k8s-advisor cannot know which export was deployed. A setting therefore counts as changed once any
two exports differ in it, and a resource as retired once any export had it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import Any, Final, NamedTuple

from advisor.formats.steps.step import compute_digest
from advisor.model import paths
from advisor.model.design import Design

NODE_GROUP: Final = "node group"
_SUFFIX_LENGTH: Final = 5
_MAX_NAME_LENGTH: Final = 63


class HistoryEntry(NamedTuple):
    """A resource or setting of one or more exports."""

    kind: str
    name: str
    digest: str
    """Of its settings, in the latest export that had it."""
    has_changed: bool
    is_current: bool
    """Whether the latest export has it."""


class History:
    """Compares the resources of one export with those of the earlier ones, and collects them."""

    def __init__(
        self,
        earlier: Iterable[HistoryEntry] | None = None,
        previous: Design | None = None,
        earlier_files: Iterable[str] = (),
    ) -> None:
        """``earlier`` is None for the first export. ``previous`` is the latest one's design."""
        self.previous = previous
        self.earlier_files = frozenset(earlier_files)
        """The files that the folder has or had, for what earlier releases did not record."""
        self._is_first = earlier is None
        self._earlier = {(entry.kind, entry.name): entry for entry in earlier or ()}
        self._current: dict[tuple[str, str], HistoryEntry] = {}

    @property
    def entries(self) -> tuple[HistoryEntry, ...]:
        """The history for the next export."""
        retired = (
            entry._replace(has_changed=True, is_current=False)
            for key, entry in self._earlier.items()
            if key not in self._current
        )
        return tuple(sorted((*self._current.values(), *retired)))

    def track(
        self, kind: str, name: str, settings: Any = None, *, is_initial: bool = False
    ) -> bool:
        """Record a resource, and return whether an earlier export lacked it or set it otherwise.

        ``is_initial`` marks a setting of a resource that no earlier export had.
        """
        digest, earlier = compute_digest(settings), self._earlier.get((kind, name))
        is_unchanged = earlier is not None and not earlier.has_changed and earlier.digest == digest
        has_changed = not (self._is_first or is_initial or is_unchanged)
        self._current[kind, name] = HistoryEntry(kind, name, digest, has_changed, True)
        return has_changed

    def track_once_set(self, name: str, value: Any) -> bool:
        """Like ``track``, for a setting that has no entry until an export sets it."""
        is_recorded = bool(value) or self.was_exported("setting", name)
        return is_recorded and self.track("setting", name, value)

    def track_field(self, design: Design, path: str) -> bool:
        """Like ``track``, for a field that the records of earlier releases have no entry for."""
        return self.track_derived(design, path, lambda each: paths.get_plain(each, path))

    def track_derived(self, design: Design, name: str, derive: Callable[[Design], Any]) -> bool:
        """Like ``track_field``, for a value that follows from a design's fields."""
        if self.previous is not None:
            digest = compute_digest(derive(self.previous))
            entry = HistoryEntry("field", name, digest, has_changed=False, is_current=True)
            self._earlier.setdefault(("field", name), entry)
        return self.track("field", name, derive(design))

    def track_successors(self, *kinds: str) -> list[str]:
        """Return the resources that came with an export that retired others. Record them first."""
        latest = {key for key, each in self._earlier.items() if key[0] in kinds and each.is_current}
        current = [key for key in self._current if key[0] in kinds]
        retires = not latest.issubset(current)
        successors = [
            name
            for kind, name in current
            if (retires and (kind, name) not in latest) or self.was_exported("successor", name)
        ]
        for name in successors:
            self.track("successor", name)
        return successors

    def choose_name(self, kind: str, name: str, settings: Any, *, is_numbered: bool = False) -> str:
        """Record a resource whose ``settings`` cannot be updated, and return its name.

        It keeps the name that it had with these settings. Otherwise it gets one that no export has
        used. ``is_numbered`` means that ``name`` gives only its position in a list.
        """
        digest = compute_digest(settings)
        stem = name if is_numbered else _get_stem(name)
        earlier_names = (
            entry.name
            for key, entry in self._earlier.items()
            if (entry.kind, entry.digest) == (kind, digest)
            and key not in self._current
            and (is_numbered or re.fullmatch(build_name_pattern(name), entry.name))
        )
        is_used = (kind, name) in self._earlier or (kind, name) in self._current
        unused_name = stem + compute_digest([name, digest])[:_SUFFIX_LENGTH] if is_used else name
        chosen = next(earlier_names, unused_name)
        self.track(kind, chosen, settings)
        return chosen

    @property
    def is_known(self) -> bool:
        """False if the earlier exports left no record, so that they may have had any resource."""
        return self._is_first or bool(self._earlier)

    def list_latest(self, kind: str) -> list[HistoryEntry]:
        """Return the resources of the latest earlier export."""
        return [each for each in self._earlier.values() if each.kind == kind and each.is_current]

    def is_as_latest(self, kind: str, name: str, settings: Any) -> bool:
        """Return whether the latest earlier export had a resource with these settings."""
        entry = self._earlier.get((kind, name))
        return entry is not None and entry.is_current and entry.digest == compute_digest(settings)

    def replace_earlier(self, entries: Iterable[HistoryEntry]) -> None:
        """Set what the earlier exports had, where their release recorded it differently."""
        self._earlier |= {(entry.kind, entry.name): entry for entry in entries}

    def add_latest(self, kind: str, names: Iterable[str]) -> None:
        """Record resources that the latest earlier export had, if its release did not."""
        for name in names:
            entry = HistoryEntry(
                kind, name, compute_digest(None), has_changed=False, is_current=True
            )
            self._earlier.setdefault((kind, name), entry)

    def add_retired(self, kind: str, name: str) -> None:
        """Record a resource that an earlier export had without recording it."""
        entry = HistoryEntry(kind, name, compute_digest(None), has_changed=True, is_current=False)
        self._earlier.setdefault((kind, name), entry)

    def was_exported(self, kind: str, name: str) -> bool:
        """Return whether any earlier export had a resource."""
        return (kind, name) in self._earlier

    def list_current(self, kind: str) -> list[str]:
        """Return the resources that this export has recorded so far."""
        return [key[1] for key in self._current if key[0] == kind]

    def list_retired(self, kind: str) -> list[str]:
        """Return the resources that any earlier export had. Record the current ones first."""
        return [key[1] for key in self._earlier if key[0] == kind and key not in self._current]


def build_name_pattern(name: str) -> str:
    """Return a regular expression, also for grep -E, for the names from ``choose_name``."""
    own, stem = (re.escape(text).replace("\\-", "-") for text in (name, _get_stem(name)))
    return f"{own}|{stem}[0-9a-f]{{{_SUFFIX_LENGTH}}}"


def _get_stem(name: str) -> str:
    return f"{name[: _MAX_NAME_LENGTH - _SUFFIX_LENGTH - 1]}-"
