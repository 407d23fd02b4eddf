"""Separate the user's edits of an imported design from changes in how its file is read.

An export edits the original file by what differs between two designs. Readers improve, so the
stored design is not compared with today's reading. Instead, the user's differences from the values
as imported are applied to today's reading, like a rebase in Git.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from advisor.addons.stand_ins import (
    SELECTING_FIELDS,
    is_guess,
)
from advisor.formats.editing.changed_readings import CHANGED_READINGS, Difference, detect_release
from advisor.formats.import_result import ImportResult
from advisor.formats.yaml.splice import NotMergedError
from advisor.model.design import Design
from advisor.model.documents.baseline import read_baseline, record_baseline
from advisor.model.gaps import GapKind
from advisor.model.imported.assumed_fields import is_assumed, remove_answered_fields
from advisor.model.imported.assumed_zones import copy_assumed_zones
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from advisor.model.text import printable

ABSENT: Final = object()
_LONGEST_VALUE: Final = 60
_ROLES: Final = "identity.roles"
"""A merge by position would give one role the permissions of another."""
_TAGS: Final = "account.tags"
"""One field, because a tag key is not a valid step of a path."""


class OutdatedValue(NamedTuple):
    """A value that the user did not change, and that k8s-advisor now reads differently."""

    path: str
    stored: Any
    current: Any

    def describe(self) -> str:
        """Return text such as ``nodes.pools[web].imds.hops (2 in the design, now read as 1)``."""
        stored, current = (
            printable(json.dumps(value), _LONGEST_VALUE) for value in (self.stored, self.current)
        )
        return f"{printable(self.path)} ({stored} in the design, now read as {current})"


class RebasedDesign(NamedTuple):
    """Today's reading of a file with the user's edits, and the stored values that it replaces."""

    design: Design
    outdated: tuple[OutdatedValue, ...] = ()


def record_imported_values(design: Design, of_file: Design) -> Design:
    """Return ``design`` with the record that ``rebase_edits`` needs.

    ``of_file`` is the design of the imported file alone, without the objects beside it.
    """
    differences = list_differences(dump_values(of_file), dump_values(design))
    fields = [path for path, _, _ in differences]
    for path in SELECTING_FIELDS:  # an object can also confirm a guess
        if is_guess(of_file, path) and not is_guess(design, path) and path not in fields:
            fields.append(path)
    origin = design.origin.model_copy(update={"from_objects": tuple(fields)})
    return record_baseline(design.model_copy(update={"origin": origin}))


def rebase_edits(stored: Design, current: ImportResult, text: str) -> RebasedDesign:
    """Apply the user's edits in ``stored`` to ``current``, today's import of its file ``text``.

    Raises:
        NotMergedError: An edit does not fit today's reading.
    """
    current = replace(current, design=copy_assumed_zones(stored, current.design))
    stored_values = dump_values(stored)
    current_values = dump_values(copy_ingress_defaults(stored, current.design))
    if (baseline := read_baseline(stored)) is not None:
        merged = _merge_values(dump_values(baseline), stored_values, current_values, "")
    else:
        is_old_reading = _make_old_reading_test(stored, current, text)
        merged = _replace_old_readings(stored_values, current_values, "", is_old_reading)
    replaced = list(list_differences(stored_values, merged))
    origin = current.design.origin
    edited = [path for path, _, _ in list_differences(current_values, merged)]
    assumed = remove_answered_fields(origin.assumed, edited, merged)
    if stored.origin.assumed:
        assumed = drop_confirmed(assumed, stored.origin.assumed, {path for path, _, _ in replaced})
    inferred = stored.origin.inferred if baseline else origin.inferred
    # Software that the objects beside the file install is no answer of the user.
    for path in SELECTING_FIELDS:
        if path not in stored.origin.from_objects or path in edited:
            continue
        if path in origin.inferred:
            inferred = inferred | {path: origin.inferred[path]}
        elif is_assumed(origin.assumed, path):
            assumed.setdefault(path, origin.assumed.get(path))
    origin = origin.model_copy(update={"assumed": assumed, "inferred": inferred})
    try:
        design = Design.model_validate(merged | {"origin": origin})
    except ValidationError:
        raise NotMergedError(
            "Your changes conflict with how k8s-advisor now reads the imported file. To edit the "
            "file, import it again and repeat your changes."
        ) from None
    outdated = (
        OutdatedValue(path, *(None if value is ABSENT else value for value in values))
        for path, *values in replaced
        if path not in stored.origin.from_objects and not is_assumed(stored.origin.assumed, path)
    )
    return RebasedDesign(design, tuple(outdated))


def list_differences(old: Any, new: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yield the path and both values of each field or list element in which two trees differ."""
    if old == new:
        return
    children = pair_children(path, old, new)
    if children is None:
        yield path, old, new
    for child_path, _, (old_child, new_child) in children or ():
        yield from list_differences(old_child, new_child, child_path)


def drop_confirmed(
    current: Mapping[str, Any], stored: Mapping[str, Any], replaced: Container[str]
) -> dict[str, Any]:
    """Return the fields that both designs assume. The user can confirm a value without an edit."""

    def covers(assumed: Mapping[str, Any], path: str) -> bool:
        return path in assumed or is_assumed(assumed, path)

    return {path: value for path, value in stored.items() if covers(current, path)} | {
        path: value for path, value in current.items() if path in replaced or covers(stored, path)
    }


def dump_values(design: Design) -> dict[str, Any]:
    """Return a design as a plain tree, without its origin."""
    return design.model_dump(mode="json", exclude={"origin"})


def _make_old_reading_test(
    stored: Design, current: ImportResult, text: str
) -> Callable[[str, Any, Any], bool]:
    release = detect_release(stored)
    origins = {reading.path: reading.how for reading in current.readings}
    # Earlier releases read a placeholder as text, or as the default of its field.
    stored_gaps = {gap.subject for gap in stored.origin.gaps}
    placeholders = (gap for gap in current.design.origin.gaps if gap.kind is GapKind.VARIABLE)
    newly_unknown = [
        path for gap in placeholders if gap.subject not in stored_gaps for path in gap.fields
    ]

    def is_old_reading(path: str, stored_value: Any, current_value: Any) -> bool:
        is_element = ABSENT in (stored_value, current_value)
        if not is_element and is_assumed(stored.origin.assumed, path):
            return True  # setting a field removes it from the assumed ones
        if is_assumed(newly_unknown, path):
            return True
        difference = Difference(
            path, stored_value, current_value, origins.get(path), stored, current.design, text
        )
        return any(row.matches(difference, current.source, release) for row in CHANGED_READINGS)

    return is_old_reading


def _replace_old_readings(
    stored: Any, current: Any, path: str, is_old_reading: Callable[[str, Any, Any], bool]
) -> Any:
    if stored == current:
        return stored
    if path == _ROLES:  # no release without a baseline read any
        return _merge_roles([], stored, current)
    if path == _TAGS:
        return _merge_tags({}, stored, current)
    children = pair_children(path, stored, current)
    if children is None:
        return current if is_old_reading(path, stored, current) else stored
    replaced = {
        key: _replace_old_readings(stored_child, current_child, child_path, is_old_reading)
        for child_path, key, (stored_child, current_child) in children
    }
    return rebuild_container(stored, replaced)


def _merge_values(imported: Any, stored: Any, current: Any, path: str) -> Any:
    """Merge three ways. If both the user and the reader changed a value, the user's wins."""
    if stored == imported:
        return current
    if current == imported:
        return stored
    if path == _ROLES:
        return _merge_roles(imported, stored, current)
    if path == _TAGS:
        return _merge_tags(imported, stored, current)
    if current is ABSENT and imported is not ABSENT and path.endswith("]"):
        raise NotMergedError(
            f"You changed {printable(path)}, which k8s-advisor does not find in the imported file."
        )
    children = pair_children(path, stored, imported, current)
    if children is None:
        return stored
    merged = {
        key: _merge_values(imported_child, stored_child, current_child, child_path)
        for child_path, key, (stored_child, imported_child, current_child) in children
    }
    return rebuild_container(stored, merged)


def _merge_roles(imported: list[Any], stored: list[Any], current: list[Any]) -> list[Any]:
    """Keep the roles that an earlier release did not read, beside those that the user added."""
    known = {(role["arn"], role["permissions"]) for role in (*imported, *stored)}
    unread = (role for role in current if (role["arn"], role["permissions"]) not in known)
    return [*stored, *unread]


def _merge_tags(
    imported: dict[str, str], stored: dict[str, str], current: dict[str, str]
) -> dict[str, str]:
    """Keep the tags that an earlier release did not read, beside those that the user added."""
    known = {key.lower() for key in (*imported, *stored)}
    return {key: value for key, value in current.items() if key.lower() not in known} | stored


def pair_children(path: str, *values: Any) -> list[tuple[str, Any, tuple[Any, ...]]] | None:
    """Return each child's path, key and versions; None if ``values`` are compared as a whole.

    List elements correspond by name, or else by position in lists of the same length.
    """
    if path == _TAGS:
        return None
    if all(isinstance(value, dict) for value in values):
        keyed, prefix, suffix = values, f"{path}." if path else "", ""
    elif path != _ROLES and all(map(_is_list_of_sections, values)):
        prefix, suffix = f"{path}[", "]"
        if all(map(_has_unique_names, values)):
            keyed = tuple({element["name"]: element for element in value} for value in values)
        elif len(set(map(len, values))) == 1:
            keyed = tuple(dict(enumerate(value)) for value in values)
        else:
            return None
    else:
        return None
    return [
        (f"{prefix}{key}{suffix}", key, tuple(value.get(key, ABSENT) for value in keyed))
        for key in dict.fromkeys(key for value in keyed for key in value)
    ]


def _is_list_of_sections(value: Any) -> bool:
    return isinstance(value, list) and all(isinstance(element, dict) for element in value)


def _has_unique_names(elements: list[dict[str, Any]]) -> bool:
    return len({element.get("name") for element in elements} - {None}) == len(elements)


def rebuild_container(model: Any, children: dict[Any, Any]) -> Any:
    """Return the children that are present as a mapping or a list, whichever ``model`` is."""
    present = {key: child for key, child in children.items() if child is not ABSENT}
    return present if isinstance(model, dict) else list(present.values())
