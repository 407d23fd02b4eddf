"""Three-way merge of design changes into the file that the design was imported from.

*theirs* is the user's file, *base* is the export of the design as imported, and *ours* is the
export of the current design. Only differences between base and ours become edits, so defaults that
base spells out are not added to the file.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any, Final

from advisor.errors import AdvisorError
from advisor.formats.import_result import Place
from advisor.formats.yaml.documents import parse_documents
from advisor.model.documents.document import emit_yaml

Tree = Mapping[str, Any]


class EditOperation(Enum):
    """The operation that an edit performs."""

    SET = "set"
    """Replace the value, or add the key if it is missing."""
    REMOVE = "remove"
    APPEND = "append"
    """Add an element to the end of the list."""


@dataclass(frozen=True, slots=True)
class DocumentEdit:
    """One change to a file. An empty ``place`` refers to the list of documents."""

    kind: EditOperation
    place: Place
    value: Any = None


_ABSENT: Final = object()
_EMBEDDED_DOCUMENT_KEYS: Final = frozenset({"configurationValues", "ConfigurationValues"})
"""Keys whose string value is a JSON or YAML document: the settings of an EKS add-on."""
_UNORDERED_LISTS: Final = frozenset(
    {"enableTypes", "EnabledTypes", "publicAccessCIDRs", "PublicAccessCidrs", "publicCIDRs",
     "sshAccess", "additionalEndpointServices",
     "attachPolicyARNs", "ManagedPolicyArns", "roleAdditionalPolicies", "Action", "Tags",
     "taints", "Taints", "suspendProcesses", "SecurityGroupIds", "SubnetIds", "RouteTableIds",
     "VPCZoneIdentifier", "DependsOn"}
)  # fmt: skip
"""Keys of lists whose order has no meaning, unlike that of instance types or function arguments.
The API allowlist of kops is missing too, because a leading VPC CIDR marks a private API."""
IdentityFunction = Callable[[Any], str | None]
"""A function that returns a list element's identity, or None if it has none."""


@dataclass(frozen=True, slots=True)
class _MergeOptions:
    """Format-specific merge options."""

    exclusive: frozenset[tuple[str, ...]]
    called: IdentityFunction


def get_element_identity(value: Any) -> str | None:
    """Return a list element's identity: ``kind/name`` for a document, otherwise its name."""
    if not isinstance(value, Mapping):
        return None
    metadata = value.get("metadata")
    if isinstance(value.get("kind"), str) and isinstance(metadata, Mapping):
        return f"{value['kind']}/{metadata.get('name')}"
    name = value.get("name")
    return name if isinstance(name, str) else None


def compute_three_way_edits(
    theirs: Sequence[Tree],
    base: Sequence[Tree],
    ours: Sequence[Tree],
    exclusive: Sequence[tuple[str, ...]] = (),
    called: IdentityFunction = get_element_identity,
) -> tuple[DocumentEdit, ...]:
    """Return the edits that apply the changes from ``base`` to ``ours`` to ``theirs``.

    ``exclusive`` lists mappings that allow only one key, such as the CNI choice. A key that is
    removed from one of these is removed entirely, including the user's additions.
    """
    lists = (theirs, base, ours)
    first, second, third = ((each, _document_names(each, lists)) for each in lists)
    return tuple(
        _merge_named_elements((), first, second, third, _MergeOptions(frozenset(exclusive), called))
    )


def apply_edits(documents: Sequence[Tree], changes: Sequence[DocumentEdit]) -> list[Any]:
    """Return a copy of the documents with the edits applied."""
    result: list[Any] = _deep_copy(list(documents))
    removals: list[Place] = []
    for edit in changes:
        if edit.kind is EditOperation.REMOVE:
            removals.append(edit.place)
        elif edit.kind is EditOperation.APPEND:
            _get_at_path(result, edit.place).append(_deep_copy(edit.value))
        else:
            _get_at_path(result, edit.place[:-1])[edit.place[-1]] = _deep_copy(edit.value)
    # Remove from the end, so that earlier indices stay valid.
    for place in sorted(
        removals, key=lambda each: [_path_part_sort_key(part) for part in each], reverse=True
    ):
        del _get_at_path(result, place[:-1])[place[-1]]
    return result


def _document_names(documents: Sequence[Tree], all_three: Sequence[Sequence[Tree]]) -> list[str]:
    """Identify each document by its kind, adding its name if the kind occurs more than once.

    A renamed cluster is therefore still the same document.
    """
    found = []
    for position, document in enumerate(documents):
        kind = document.get("kind")
        single = all(sum(1 for d in each if d.get("kind") == kind) <= 1 for each in all_three)
        if not isinstance(kind, str):
            found.append(f"document {position}")
        else:
            found.append(
                kind if single else get_element_identity(document) or f"document {position}"
            )
    return found


def _merge_value(
    place: Place, theirs: Any, base: Any, ours: Any, ways: _MergeOptions
) -> Iterator[DocumentEdit]:
    if base == ours or theirs == ours:
        return
    if isinstance(theirs, dict) and isinstance(ours, Mapping):
        yield from _merge_mapping(place, theirs, base if isinstance(base, dict) else {}, ours, ways)
    elif isinstance(theirs, list) and isinstance(ours, list):
        yield from _merge_list(place, theirs, base if isinstance(base, list) else [], ours, ways)
    else:
        merged = _merge_embedded_document(place, theirs, base, ours)
        if merged != theirs or not merged:
            yield DocumentEdit(EditOperation.SET, place, merged or ours)


def _merge_embedded_document(place: Place, theirs: Any, base: Any, ours: Any) -> str:
    """Return the merged text in the user's syntax, or nothing if no such document remains."""
    if not place or place[-1] not in _EMBEDDED_DOCUMENT_KEYS:
        return ""
    texts = (theirs, base or "{}", ours or "{}")
    if not all(isinstance(each, str) for each in texts):
        return ""
    try:
        parsed: list[Sequence[Tree]] = [
            parse_documents(each, name="the add-on settings").documents or [{}] for each in texts
        ]
    except AdvisorError:
        return ""
    stated, before, after = parsed
    merged = apply_edits(stated, compute_three_way_edits(stated, before, after))[0]
    if not merged:
        return ""
    if merged == stated[0]:
        return str(theirs)
    return json.dumps(merged, default=str) if theirs.lstrip().startswith("{") else emit_yaml(merged)


def _merge_mapping(
    place: Place,
    theirs: Tree,
    base: Tree,
    ours: Tree,
    ways: _MergeOptions,
) -> Iterator[DocumentEdit]:
    alone = place[1:] in ways.exclusive
    for key, value in ours.items():
        at = (*place, key)
        if key not in theirs or theirs[key] is None:
            if base.get(key, _ABSENT) != value:
                yield DocumentEdit(
                    EditOperation.SET, at, _extract_changed_part(base.get(key), value, ways.called)
                )
        else:
            yield from _merge_value(at, theirs[key], base.get(key), value, ways)
    for key, value in base.items():
        if key in theirs and key not in ours:
            yield from _build_removal_edits((*place, key), theirs[key], value, whole=alone)


def _extract_changed_part(base: Any, ours: Any, called: IdentityFunction) -> Any:
    """Return only the changed part of a section, so that the rest keeps the tool's defaults."""
    if isinstance(base, list) and isinstance(ours, list):
        return _new_elements(base, ours, called)
    if not isinstance(base, Mapping) or not isinstance(ours, Mapping):
        return ours
    return {
        key: _extract_changed_part(base.get(key), value, called)
        for key, value in ours.items()
        if base.get(key, _ABSENT) != value
    }


def _new_elements(base: list[Any], ours: list[Any], called: IdentityFunction) -> list[Any]:
    """Return the new and changed elements, or all of them if any was removed or has no name."""
    before = {called(each): each for each in base}
    names = {called(each) for each in ours}
    if None in before or None in names or not set(before) <= names:
        return ours
    return [each for each in ours if before.get(called(each)) != each]


def _build_removal_edits(
    place: Place, theirs: Any, base: Any, *, whole: bool
) -> Iterator[DocumentEdit]:
    """Yield removals for what the design dropped, keeping the user's additions where possible."""
    if kept := _merge_embedded_document(place, theirs, base, None):
        yield DocumentEdit(EditOperation.SET, place, kept)
        return
    if whole or not isinstance(theirs, dict) or not isinstance(base, dict):
        yield DocumentEdit(EditOperation.REMOVE, place)
        return
    if set(theirs) <= set(base):
        yield DocumentEdit(EditOperation.REMOVE, place)
        return
    for key, value in base.items():
        if key in theirs:
            yield from _build_removal_edits((*place, key), theirs[key], value, whole=False)


def _merge_list(
    place: Place,
    theirs: list[Any],
    base: list[Any],
    ours: list[Any],
    ways: _MergeOptions,
) -> Iterator[DocumentEdit]:
    if base == ours:
        return
    if all(ways.called(each) is not None for each in (*theirs, *base, *ours)) and (base or theirs):
        first, second, third = (
            (each, [str(ways.called(element)) for element in each]) for each in (theirs, base, ours)
        )
        yield from _merge_named_elements(place, first, second, third, ways)
    elif all(not isinstance(each, dict | list) for each in (*theirs, *base, *ours)):
        yield from _merge_scalar_list(place, theirs, base, ours)
    elif _only_adds_elements(place, theirs, base, ours):
        added = (each for each in ours if each not in base)
        yield from (DocumentEdit(EditOperation.APPEND, place, each) for each in added)
    elif theirs != ours:
        yield DocumentEdit(EditOperation.SET, place, ours)


def _only_adds_elements(place: Place, theirs: list[Any], base: list[Any], ours: list[Any]) -> bool:
    """Return whether appending to ``theirs`` gives a list that means the same as ``ours``."""
    appended = theirs + [each for each in ours if each not in base]
    if not theirs or place[-1] not in _UNORDERED_LISTS:
        return bool(theirs) and appended == ours
    return len(appended) == len(ours) and all(each in appended for each in ours)


_Named = tuple[Sequence[Any], Sequence[str]]
"""List elements and their identities."""


def _merge_named_elements(
    place: Place,
    theirs: _Named,
    base: _Named,
    ours: _Named,
    ways: _MergeOptions,
) -> Iterator[DocumentEdit]:
    where = {name: position for position, name in enumerate(theirs[1])}
    before = dict(zip(base[1], base[0], strict=True))
    after = set(ours[1])
    for name in before:
        if name not in after and name in where:
            yield DocumentEdit(EditOperation.REMOVE, (*place, where[name]))
    for name, value in zip(ours[1], ours[0], strict=True):
        if name in where:
            at = (*place, where[name])
            yield from _merge_value(at, theirs[0][where[name]], before.get(name), value, ways)
        elif before.get(name) != value:
            yield DocumentEdit(EditOperation.APPEND, place, value)


def _merge_scalar_list(
    place: Place, theirs: list[Any], base: list[Any], ours: list[Any]
) -> Iterator[DocumentEdit]:
    if theirs == base:
        kept = [each for each in theirs if each in ours]
        is_reordered = kept + [each for each in ours if each not in theirs] != ours
        if not kept or (is_reordered and place[-1] not in _UNORDERED_LISTS):
            yield DocumentEdit(EditOperation.SET, place, ours)  # all values or their order changed
            return
    for position, each in enumerate(theirs):
        if each in base and each not in ours:
            yield DocumentEdit(EditOperation.REMOVE, (*place, position))
    for each in ours:
        if each not in base and each not in theirs:
            yield DocumentEdit(EditOperation.APPEND, place, each)


def _get_at_path(value: Any, place: Place) -> Any:
    for part in place:
        value = value[part]
    return value


def _path_part_sort_key(part: str | int) -> tuple[int, str]:
    return (part, "") if isinstance(part, int) else (-1, part)


def _deep_copy(value: Any) -> Any:
    """Return a deep copy without shared objects, as if the file had no aliases."""
    if isinstance(value, Mapping):
        return {key: _deep_copy(inner) for key, inner in value.items()}
    if isinstance(value, list | tuple):
        return [_deep_copy(inner) for inner in value]
    return value
