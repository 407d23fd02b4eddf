"""Suggest corrections for unknown keys, based on a tool's schema."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

from advisor.model.text import printable
from advisor.text import capitalize_first

Fields = Mapping[str, str]
"""A type's fields and their types: ``string``, ``[]Subnet``, ``map[string]string``."""

_LIST: Final = "[]"
_SCALARS: Final = frozenset({"string", "bool", "int", "float", "duration", "quantity"})
_SIMILARITY_CUTOFF: Final = 0.8
_MOST_PLACES: Final = 2

_SYNONYMS: Final = (
    {"instanceType", "machineType"},
    {"availabilityZone", "zone", "az"},
    {"volumeSize", "rootVolumeSize", "diskSize"},
    {"volumeIOPS", "rootVolumeIops"},
    {"volumeEncrypted", "rootVolumeEncryption"},
    {"labels", "nodeLabels"},
    {"tags", "cloudLabels"},
    {"minSize", "minCount"},
    {"maxSize", "maxCount"},
    {"kubernetesVersion", "version"},
    {"networkCIDR", "vpcCIDR", "cidr"},
)
"""Names that kops, eksctl, AWS and Terraform use for the same setting."""


@dataclass(frozen=True, slots=True)
class KeySuggestion:
    """A suggested fix for an unknown key. ``remedy`` is empty if there is no suggestion.

    ``rename`` is the correct key, if renaming fixes the problem.
    """

    remedy: str = ""
    rename: str = ""


class ToolSchema:
    """The types and fields of a tool's configuration files."""

    def __init__(self, tool: str, types: Mapping[str, Fields], roots: Mapping[str, str]) -> None:
        """``roots`` maps each document kind's path prefix to its type."""
        self._tool = tool
        self._types = types
        self._roots = roots

    def suggest_key_fix(
        self, key: str, value: Any, kind: str, there: Collection[str], root: str = ""
    ) -> KeySuggestion:
        """Suggest a fix for the unknown ``key`` in a section of the type ``kind``.

        ``there`` holds the section's keys, and ``root`` is the document's path prefix.
        """
        known = self._types.get(kind, {})
        fitting = {
            name: field for name, field in known.items() if self._value_matches_type(value, field)
        }
        if rename := find_spelling_correction(key, value, known, there):
            case = " Field names are case-sensitive." if rename.lower() == key.lower() else ""
            return KeySuggestion(f"Did you mean {rename}?{case}", rename)
        others = [*(name for name in fitting if name.lower() == key.lower()), *_find_synonyms(key)]
        same = next((name for name in others if name in fitting), "") or _find_field_by_suffix(
            key, fitting
        )
        if same and same in there:
            return KeySuggestion(f"Remove this key; {same} already sets the same option.")
        if same:
            return KeySuggestion(
                f"Use {same}, which is the {self._tool} name for this setting.",
                same if same in others else "",
            )
        if isinstance(value, dict) and value and all(name in known for name in value):
            inner = " and ".join(printable(name) for name in value)
            return KeySuggestion(f"Move {inner} one level up, out of {printable(key)}.")
        if near := _find_similar_keys(key, [name for name in fitting if name not in there]):
            return KeySuggestion(f"Did you mean {' or '.join(near)}?")
        places = self._find_field_paths((key,), value, root) or self._find_field_paths(
            others, value, root
        )
        if 0 < len(places) <= _MOST_PLACES:
            return KeySuggestion(f"Move this setting to {' or '.join(places)}.")
        return KeySuggestion()

    def _value_matches_type(self, value: Any, field: str) -> bool:
        """Return whether ``value`` has the shape and keys of the type ``field``."""
        known = self._types.get(field)
        if isinstance(value, dict) and value and known is not None:
            return not known.keys().isdisjoint(value)
        return matches_type_shape(value, field)

    def _find_field_paths(self, names: Collection[str], value: Any, root: str) -> list[str]:
        """Return the best paths for fields with these names: the shallowest, preferably not in
        lists.
        """
        found = sorted(
            (path.count("."), path.count(_LIST), start != root, path)
            for start in self._roots
            for path, name, field in self._walk(start)
            if name in names and self._value_matches_type(value, field)
        )
        return [each[3] for each in found if each[:3] == found[0][:3]]

    def _walk(self, root: str) -> Iterator[tuple[str, str, str]]:
        """Yield the path, name and type of each field below ``root``, visiting each type once."""
        waiting = deque([(root, self._roots[root])])
        seen = {self._roots[root]}
        while waiting:
            path, kind = waiting.popleft()
            for name, field in self._types.get(kind, {}).items():
                here = f"{path}.{name}" if path else name
                yield here, name, field
                inner = field.rpartition("]")[2]
                if inner in self._types and inner not in seen:
                    seen.add(inner)
                    waiting.append((here + _LIST * field.startswith(_LIST), inner))


def matches_type_shape(value: Any, field: str) -> bool:
    """Return whether ``value`` has the shape of the type ``field``: scalar, list or mapping."""
    if value is None:
        return True
    if isinstance(value, list):
        return field.startswith(_LIST)
    if isinstance(value, dict):
        return not field.startswith(_LIST) and field.partition("|")[0] not in _SCALARS
    return field.partition("|")[0] in _SCALARS


def find_spelling_correction(key: str, value: Any, known: Fields, there: Collection[str]) -> str:
    """Return the only field in ``known`` that ``key`` could be a misspelling of, or "".

    Fields that are already set are excluded, and a list value matches only list fields.
    """
    from difflib import get_close_matches  # needed only for errors

    by_lower = {
        name.lower(): name
        for name, kind in known.items()
        if name not in there and kind.startswith(_LIST) == isinstance(value, list)
    }
    if key.lower() in by_lower:
        return by_lower[key.lower()]
    turned = [name for name in by_lower if sorted(name) == sorted(key.lower())]
    if len(turned) == 1:
        return by_lower[turned[0]]
    close = get_close_matches(key.lower(), by_lower, n=2, cutoff=_SIMILARITY_CUTOFF)
    return by_lower[close[0]] if len(close) == 1 else ""


def _find_field_by_suffix(key: str, known: Collection[str]) -> str:
    """Return the only field that ends in the word ``key``: ``provider`` gives ``cloudProvider``."""
    word = capitalize_first(key)
    found = [name for name in known if name.endswith(word) and name != word]
    return found[0] if len(found) == 1 else ""


def _find_similar_keys(key: str, known: Collection[str]) -> list[str]:
    from difflib import get_close_matches  # needed only for errors

    by_lower = {name.lower(): name for name in known}
    close = get_close_matches(key.lower(), by_lower, n=_MOST_PLACES, cutoff=_SIMILARITY_CUTOFF)
    return [by_lower[name] for name in close]


def _find_synonyms(key: str) -> list[str]:
    return [name for names in _SYNONYMS if key in names for name in sorted(names - {key})]
