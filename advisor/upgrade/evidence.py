"""Find evidence in a design or its source file that a breaking change applies.

A term is a path and a test, such as ``design network.cni = weave`` or ``file
Cluster.spec.docker.version ~ ^1\\.1[123]``. A file path starts with the document kind, and ``[]``
matches any list element, ``[NAME]`` the one with that name. ``flag cloud-provider = aws`` tests a
flag of any Kubernetes component, however the file passes it. The operators are ``=`` (equals),
``~`` (regular expression search), ``<`` (older version) and ``absent``. A term without an operator
tests that the path exists. ``&`` joins terms that must all match.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final

from advisor.catalog.removed_options import OptionType
from advisor.catalog.support import UpgradeBreakingChange
from advisor.formats.importing.component_options import list_component_options
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_path_prefix, split_field_path
from advisor.versions import parse_version

Place = tuple[str | int, ...]
Documents = Sequence[Mapping[str, Any]]

_TERM: Final = re.compile(r"(file|design|flag) (\S+)(?: (=|~|<|absent)(?: (.+))?)?")
_ABSENT: Final = object()


@dataclass(frozen=True, slots=True)
class BreakingChangeEvidence:
    """A matched value and its path. ``place`` is set if the match is in the source file."""

    path: str
    value: Any
    place: Place | None = None


BreakWithEvidence = tuple[UpgradeBreakingChange, tuple[BreakingChangeEvidence, ...]]


class EvidenceFinder:
    """Evaluates terms against a design and its source documents."""

    def __init__(self, design: Design, documents: Documents) -> None:
        self._tree = design.model_dump(mode="json")
        self._assumed = [split_field_path(each) for each in design.origin.assumed]
        self._documents = documents

    def find_evidence(self, terms: Sequence[str]) -> tuple[BreakingChangeEvidence, ...]:
        """Return the matches of any of ``terms``, preferring matches in the file."""
        found: dict[tuple[str, Place | None], BreakingChangeEvidence] = {}
        for term in terms:
            parts = [tuple(self._match_term(part)) for part in term.split(" & ")]
            if all(parts):
                found |= {(each.path, each.place): each for each in parts[0]}
        placed = tuple(each for each in found.values() if each.place)
        return placed or tuple(found.values())

    def _match_term(self, term: str) -> Iterator[BreakingChangeEvidence]:
        where, path, operator, wanted = _parse_term(term)
        finders = {
            "design": self._find_in_design,
            "file": self._find_in_file,
            "flag": self._find_flag,
        }
        for sight in finders[where](path):
            if _value_matches_operator(sight.value, operator, wanted):
                value = None if sight.value is _ABSENT else sight.value
                yield BreakingChangeEvidence(sight.path, value, sight.place)

    def _find_in_design(self, path: str) -> Iterator[BreakingChangeEvidence]:
        for place, value in _walk_path(self._tree, split_path(path), ()):
            named = _to_named_field_path(place, self._tree)
            known = split_field_path(named)
            if not any(is_path_prefix(each, known) for each in self._assumed):
                yield BreakingChangeEvidence(named, value)

    def _find_in_file(self, path: str) -> Iterator[BreakingChangeEvidence]:
        for place, value in find_path_in_documents(self._documents, path):
            yield BreakingChangeEvidence(path, value, place)

    def _find_flag(self, name: str) -> Iterator[BreakingChangeEvidence]:
        for option in list_component_options(self._documents):
            if option.type is OptionType.FLAG and option.name == name:
                label = f"{option.component} --{name}"
                yield BreakingChangeEvidence(label, option.value, option.place)


def find_path_in_documents(documents: Documents, path: str) -> Iterator[tuple[Place, Any]]:
    """Yield each location and value of ``path`` in the documents of its kind."""
    kind, *rest = split_path(path)
    for position, document in enumerate(documents):
        if document.get("kind") == kind:
            yield from _walk_path(document, rest, (position,))


def is_present(value: Any) -> bool:
    """Return whether a value yielded for a path exists in the document."""
    return value is not _ABSENT


def split_path(path: str) -> list[str]:
    """Split a path such as ``Cluster.spec.etcdClusters[].version``; ``[]`` is a separate part."""
    return path.replace("[", ".[").split(".")


def _walk_path(value: Any, rest: Sequence[str], place: Place) -> Iterator[tuple[Place, Any]]:
    if not rest:
        yield place, value
    elif rest[0].startswith("["):
        name = rest[0].strip("[]")
        if not isinstance(value, list):
            return
        for position, element in enumerate(value):
            if not name or (isinstance(element, Mapping) and element.get("name") == name):
                yield from _walk_path(element, rest[1:], (*place, position))
    elif isinstance(value, Mapping) and value.get(rest[0]) is not None:
        yield from _walk_path(value[rest[0]], rest[1:], (*place, rest[0]))
    elif not any(part.startswith("[") for part in rest):
        yield (*place, *rest), _ABSENT


def _to_named_field_path(place: Place, tree: Any) -> str:
    """Convert a location in a design tree to a field path that uses element names."""
    path = ""
    for part in place:
        tree = None if tree is None else _child(tree, part)
        if isinstance(part, int):
            name = tree.get("name", part) if isinstance(tree, Mapping) else part
            path += f"[{name}]"
        else:
            path += f".{part}"
    return path.removeprefix(".")


def _child(tree: Any, part: str | int) -> Any:
    return tree.get(part) if isinstance(tree, Mapping) else tree[part]


@lru_cache(maxsize=1000)
def _parse_term(term: str) -> tuple[str, str, str, str]:
    found = _TERM.fullmatch(term)
    if found is None:
        raise ValueError(f"invalid term: {term}")
    where, path, operator, wanted = found.groups(default="")
    return where, path, operator, wanted


def _value_matches_operator(value: Any, operator: str, wanted: str) -> bool:
    if operator == "absent":
        return value is _ABSENT
    if value is _ABSENT or value is None:
        return False
    if not operator:
        return True
    text = str(value).lower() if isinstance(value, bool) else str(value)
    if operator == "=":
        return text == wanted
    if operator == "~":
        return re.search(wanted, text) is not None
    return parse_version(text)[:3] < parse_version(wanted)[:3]
