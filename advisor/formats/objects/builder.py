"""Builds an inventory from parsed objects, whatever their source."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any, Final

from advisor.formats.objects.documents import ParsedObject
from advisor.formats.objects.fields import UNKNOWN, Object, as_mapping, as_text, is_unknown
from advisor.formats.objects.gitops import RELEASE_KINDS, iter_declared_releases
from advisor.formats.objects.inventory import (
    ChartRelease,
    FieldPath,
    IamRole,
    Inventory,
    KubernetesObject,
    Unread,
)
from advisor.formats.objects.kept_fields import is_kept, is_kept_in_other_group, keep_checked_fields
from advisor.model.text import printable
from advisor.model.values.position import Position

UNKNOWN_REASON: Final = "the objects depend on unknown values"
MAX_KEPT_OBJECTS: Final = 20_000
_MAX_UNCHECKED_KINDS: Final = 200
_SCHEDULING_KINDS: Final = frozenset(
    {"LimitRange", "ReplicaSet", "ReplicationController", "RuntimeClass"}
)
"""The kinds that are checked only as a part of the workload of ``--load``."""
_SECTIONS: Final = frozenset(
    {"annotations", "backend", "clientConfig", "disruption", "http", "jobTemplate", "metadata",
     "nodeClassRef", "parameters", "spec", "template"}
)  # fmt: skip
_LISTS: Final = frozenset({"containers", "paths", "requirements", "rules", "webhooks"})

Locator = Callable[[FieldPath], Position | None]


class InventoryBuilder:
    """Collects objects one at a time. ``has_workload`` is whether their pods are simulated too."""

    def __init__(self, *, has_workload: bool = False) -> None:
        self.objects: list[KubernetesObject] = []
        self.releases: list[ChartRelease] = []
        self.roles: list[IamRole] = []
        self.is_partial = False
        self._unread: list[Unread] = []
        self._unchecked_kinds: set[str] = set()
        self._has_workload = has_workload
        self._dropped = 0

    def build(self) -> Inventory:
        """Return what has been added."""
        unread = list(self._unread)
        if self._dropped:
            unread.append(
                Unread(f"{self._dropped:,} objects", f"only {MAX_KEPT_OBJECTS:,} are checked")
            )
        return Inventory(
            tuple(self.objects),
            tuple(self.releases),
            tuple(self.roles),
            frozenset(self._unchecked_kinds),
            tuple(unread),
            self.is_partial,
        )

    def add_inventory(self, other: Inventory) -> None:
        """Add what another builder has collected from a file."""
        kept = other.objects[: MAX_KEPT_OBJECTS - len(self.objects)]
        self.objects += kept
        self._dropped += len(other.objects) - len(kept)
        self.releases += other.releases
        self._unread += other.unread
        self._unchecked_kinds |= other.unchecked_kinds
        self.is_partial |= other.is_partial

    def add_unread(self, name: str, reason: str) -> None:
        """Record a file or resource whose objects cannot be read."""
        self._unread.append(Unread(printable(name, 300), reason))

    def add_unchecked_kind(self, kind: str, group: str = "") -> None:
        """Record that the input has an object of a kind that no check reads."""
        is_simulated = self._has_workload and kind in _SCHEDULING_KINDS
        is_named = kind and not kind.endswith("List") and not is_unknown(kind)
        if is_named and not is_simulated and len(self._unchecked_kinds) < _MAX_UNCHECKED_KINDS:
            is_namesake = group and is_kept_in_other_group(group, kind)
            self._unchecked_kinds.add(printable(f"{kind}.{group}" if is_namesake else kind, 60))

    def add_parsed(self, parsed: ParsedObject, file: str, *, is_exact: bool = True) -> None:
        """Add an object of a YAML or JSON file."""
        whole, key_lines = parsed
        if _is_owned_pod(whole):
            return
        lines = {(id(mapping), key): line for mapping, key, line in key_lines}

        def locate(path: FieldPath) -> Position | None:
            parent = _get_nested(whole, path[:-1])
            line = lines.get((id(parent), str(path[-1])))
            if isinstance(path[-1], int) and (item := as_mapping(_get_nested(whole, path))):
                line = lines.get((id(item), next(iter(item))))
            return Position(file, line) if line else None

        name = as_text(as_mapping(whole.get("metadata")).get("name"))
        label = printable(f"{as_text(whole.get('kind'))}/{name}", 120)
        start = Position(file, key_lines[0][2]) if key_lines else Position(file, 1, label)
        self.add(whole, start, locate, is_exact=is_exact)

    def add(self, whole: Object, start: Position, locate: Locator, *, is_exact: bool) -> None:
        """Add an object. ``locate`` gives the position of a field, if it is known."""
        api_version, kind = as_text(whole.get("apiVersion")), as_text(whole.get("kind"))
        metadata = as_mapping(whole.get("metadata"))
        group, name = api_version.rpartition("/")[0], as_text(metadata.get("name"))
        if (group, kind) in RELEASE_KINDS:
            releases = list(iter_declared_releases(whole, start))
            self.releases += (each if is_exact else forget_values(each) for each in releases)
            # A GitOps controller can apply anything from other repositories.
            self.is_partial |= kind in ("Application", "ApplicationSet", "HelmRelease")
        elif not api_version or not is_kept(group, kind, name):
            self.add_unchecked_kind(kind if api_version else "", group)
        elif len(self.objects) >= MAX_KEPT_OBJECTS:
            self._dropped += 1
        else:
            body = keep_checked_fields(group, kind, whole)
            located = ((path, locate(path)) for path in _iter_paths(body, ()))
            positions = {path: position for path, position in located if position}
            namespace = as_text(metadata.get("namespace"))
            name = UNKNOWN if is_unknown(whole.get("metadata")) else name
            is_exact = is_exact and not _has_unknown_section(whole)
            self.objects.append(
                KubernetesObject(
                    api_version, kind, namespace, name, body, start, positions, is_exact
                )
            )


def forget_values(release: ChartRelease) -> ChartRelease:
    """Return a release whose version and values a patch may change."""
    return replace(release, version="", values={}, has_all_values=False)


def _is_owned_pod(whole: Object) -> bool:
    """A listing can have a million pods, which only repeat the templates of their controllers."""
    metadata = as_mapping(whole.get("metadata"))
    return whole.get("kind") == "Pod" and ("ownerReferences" in metadata or "status" in whole)


def _has_unknown_section(value: Any) -> bool:
    """Return whether a whole section is unknown, so that any field could be set in it."""
    if isinstance(value, list):
        return any(map(_has_unknown_section, value))
    return any(
        (key in _SECTIONS and is_unknown(each))
        or (
            key in _LISTS
            and (is_unknown(each) or (isinstance(each, list) and any(map(is_unknown, each))))
        )
        or _has_unknown_section(each)
        for key, each in as_mapping(value).items()
    )


def _iter_paths(value: Any, above: FieldPath) -> Iterator[FieldPath]:
    if isinstance(value, dict | list):
        entries = value.items() if isinstance(value, dict) else enumerate(value)
        for key, each in entries:
            yield (*above, key)
            yield from _iter_paths(each, (*above, key))


def _get_nested(value: Any, path: FieldPath) -> Any:
    for step in path:
        if isinstance(value, list) and isinstance(step, int) and step < len(value):
            value = value[step]
        else:
            value = as_mapping(value).get(str(step))
    return value
