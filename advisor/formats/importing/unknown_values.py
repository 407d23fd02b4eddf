"""Find what depends on a placeholder, by reading the file with several values in its place.

A field or a file finding is a fact only if every reading agrees on it. No reader has to know about
placeholders, and a field that a reader derives from one is found without a table.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any, Final

from pydantic import BaseModel

from advisor.errors import AdvisorError
from advisor.formats.import_result import DECLARED, Diagnostic, ImportedField, Place, ValueOrigin
from advisor.formats.importing.stand_ins import Kind, Placeholder, Template
from advisor.formats.importing.user_access import ROLES
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import find_covering_path
from advisor.model.text import printable
from advisor.model.values.tags import MOST_OMITTED_TAGS

_REASON: Final = "the file has a placeholder instead of the value"
_REMEDY: Final = "Fill in the placeholders, for example with envsubst, and check the result."
_MAX_SEPARATE_TRIALS: Final = 40
"""Any further placeholders are varied together, so they are all named as the cause of a field."""
_NOT_FIELDS: Final = (
    "origin.gaps",
    "origin.nonuniform",
    "origin.assumed_zones",
    "origin.omitted_tags",
    "origin.other_access",
)


def find_dependent_fields(
    template: Template,
    design: Design,
    readings: Sequence[ImportedField],
    read_tree: Callable[[Sequence[Tree]], Tree],
) -> dict[str, list[str]]:
    """Return the fields of ``design`` that each placeholder decides."""
    placeholders = list(template.placeholders.values())
    groups = [[placeholder] for placeholder in placeholders[:_MAX_SEPARATE_TRIALS]]
    groups += filter(None, [placeholders[_MAX_SEPARATE_TRIALS:]])
    first = read_tree(template.render())
    fields: dict[str, list[str]] = {}
    for group in groups:
        paths = dict.fromkeys(_iter_fields_set_by(group, readings))
        for values in _iter_trials(group):
            with suppress(AdvisorError):  # with this value, the documents describe no cluster
                other = read_tree(template.render(values))
                paths |= dict.fromkeys(_iter_differences(design, first, other, ""))
        fields |= {placeholder.text: list(paths) for placeholder in group}
    return fields


def _iter_trials(placeholders: Sequence[Placeholder]) -> Iterator[dict[str, Any]]:
    for index in range(1, max((len(known.values) for known in placeholders), default=0)):
        yield {known.text: known.values[index % len(known.values)] for known in placeholders}


def _iter_fields_set_by(
    placeholders: Iterable[Placeholder], readings: Iterable[ImportedField]
) -> Iterator[str]:
    """Yield the fields that are read at a setting, whose valid choices no trial may have hit."""
    places = {
        use.place for known in placeholders if known.kind is Kind.SETTING for use in known.uses
    }
    for reading in readings:
        place = reading.place or ()
        is_element_of = reading.how is ValueOrigin.READ and isinstance(reading.value, list | dict)
        if reading.path and (
            place in places or (is_element_of and any(use[:-1] == place for use in places))
        ):
            yield reading.path


def _iter_differences(field: Any, first: Any, other: Any, path: str) -> Iterator[str]:
    """Yield the paths in which two design trees differ. ``field`` is the value in the design."""
    if first == other or path in _NOT_FIELDS:
        return
    if isinstance(field, BaseModel) and all(isinstance(e, dict | None) for e in (first, other)):
        first, other = first or {}, other or {}
        for key in type(field).model_fields:
            if key != "name" or not path.endswith("]"):  # the name only identifies an element
                inner = f"{path}.{key}".lstrip(".")
                yield from _iter_differences(
                    getattr(field, key), first.get(key), other.get(key), inner
                )
    elif isinstance(field, tuple) and field and isinstance(field[0], BaseModel) and path != ROLES:
        yield from _iter_element_differences(field, first or [], other or [], path)
    else:
        yield path


def _iter_element_differences(
    elements: Sequence[BaseModel], first: list[Tree], other: list[Tree], path: str
) -> Iterator[str]:
    has_names = "name" in type(elements[0]).model_fields
    if len(first) != len(other) or len(first) != len(elements):
        yield path
        if not has_names:
            return
        by_name = ({tree.get("name"): tree for tree in trees} for trees in (first, other))
        first, other = ([trees.get(dict(e)["name"], {}) for e in elements] for trees in by_name)
    for element, first_tree, other_tree in zip(elements, first, other, strict=True):
        name = dict(element)["name"] if has_names else ""
        step = name if name.replace("-", "").isalnum() and not name.isdecimal() else ""
        yield from _iter_differences(element, first_tree, other_tree, f"{path}[{step}]")


def drop_account_stand_ins(
    design: Design,
    template: Template,
    fields: Mapping[str, Sequence[str]],
    read_tree: Callable[[Sequence[Tree]], Tree],
) -> Design:
    """Return ``design`` without the stand-ins that an export would put on every resource."""
    unknown = {path for paths in fields.values() for path in paths}
    names = (name for name in ("id", "permissions_boundary") if f"account.{name}" in unknown)
    changes: dict[str, Any] = dict.fromkeys(names)
    tags, omitted = design.account.tags, design.origin.omitted_tags
    if causes := [
        template.placeholders[t] for t, paths in fields.items() if "account.tags" in paths
    ]:
        other = None
        with suppress(AdvisorError):  # with these values, the documents describe no cluster
            other = read_tree(template.render({each.text: each.values[-1] for each in causes}))
        changes["tags"] = {
            k: v for k, v in tags.items() if get_nested(other, "account", "tags", k) == v
        }
        omitted = (*(key for key in tags if key not in changes["tags"]), *omitted)
    origin = design.origin.model_copy(update={"omitted_tags": omitted[:MOST_OMITTED_TAGS]})
    account = design.account.model_copy(update=changes)
    return design.model_copy(update={"account": account, "origin": origin})


def mark_readings(
    readings: Iterable[ImportedField], fields: Mapping[str, Sequence[str]]
) -> list[ImportedField]:
    """Return the readings, with those that depend on a placeholder as assumptions."""
    causes = {path: text for text, paths in reversed(list(fields.items())) for path in paths}
    causes.pop("nodes.pools", None)  # the node groups that are known stay so

    def mark(reading: ImportedField) -> ImportedField:
        if not reading.path or (path := find_covering_path(causes, reading.path)) is None:
            return reading
        reason = f"depends on the placeholder {printable(causes[path])}"
        return replace(reading, how=ValueOrigin.ASSUMED, reason=reason, is_indirect=False)

    marked = list(map(mark, readings))
    # A setting that was read as not set may have left no reading.
    listed = {reading.path for reading in marked}
    unread = (path for path in causes if path not in listed and not path.startswith(DECLARED))
    return [
        *marked,
        *(mark(ImportedField(path, ValueOrigin.ASSUMED, None, None)) for path in unread),
    ]


def describe_placeholder(placeholder: Placeholder, fields: Sequence[str]) -> Gap:
    """Return the gap for a placeholder that decides ``fields``."""
    subject = printable(placeholder.text)
    return Gap(GapKind.VARIABLE, subject, _REASON, _REMEDY, fields=tuple(fields))


def keep_certain_diagnostics(
    template: Template,
    diagnostics: Sequence[Diagnostic],
    validate: Callable[[Sequence[Tree]], Iterable[Diagnostic]],
) -> list[Diagnostic]:
    """Return the diagnostics that hold whatever the placeholders stand for."""
    placeholders = list(template.placeholders.values())
    places = {use.place for known in placeholders for use in known.uses if not use.is_key}

    def is_about_placeholder(diagnostic: Diagnostic) -> bool:
        place = template.restore_place(diagnostic.place)
        return not diagnostic.rename and (
            _is_within(place, places)
            or any(_is_quoted(known, place, diagnostic.message) for known in placeholders)
        )

    certain = [diagnostic for diagnostic in diagnostics if not is_about_placeholder(diagnostic)]
    if not certain:
        return []
    # Names stay the same, because messages about other faults quote them.
    varied = [known for known in placeholders if known.kind is not Kind.TEXT]
    for values in _iter_trials(varied):
        with suppress(AdvisorError):
            again = {(other.check, other.message) for other in validate(template.render(values))}
            certain = [known for known in certain if (known.check, known.message) in again]
        if not certain:
            break
    return certain


def _is_quoted(placeholder: Placeholder, section: Place, message: str) -> bool:
    """Whether a message about the section around a placeholder names its key or its stand-in."""
    stand_in = placeholder.values[0]
    return any(
        re.search(
            rf"\b{re.escape(str(use.place[-1] if stand_in is None else stand_in))}\b", message
        )
        for use in placeholder.uses
        # Messages about any fault of an element quote its name.
        if section in (use.place[:-1], use.place[:-2])
        and use.place[-1] != "name"
        and not use.is_key
    )


def _is_within(place: Place, places: set[Place]) -> bool:
    return any(place[:end] in places for end in range(1, len(place) + 1))
