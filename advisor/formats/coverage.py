"""Report how an export handles each design field, so that no field is dropped silently.

Each target has a table that maps field patterns (``nodes.pools[].min``) to a verdict or to a
function that returns one. A test fails for any model field that a table omits.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from types import UnionType
from typing import Any, Final, Union, get_args, get_origin

from pydantic import BaseModel

from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.setup import Setup


class State(StrEnum):
    """How an export handles one design field."""

    EXPRESSED = "expressed"
    """The export contains the value."""
    APPROXIMATED = "approximated"
    """The export contains a similar value; the note explains the difference."""
    NOT_EXPRESSIBLE = "not expressible"
    """The target has no such setting; the note explains what to do instead."""
    INFORMS_ONLY = "informs only"
    """The field does not affect what the target creates, or matches the target's default."""


@dataclass(frozen=True, slots=True)
class SharedStep:
    """A manual step that several fields of one section share, and the setting that one adds."""

    section: str
    task: str
    setting: str


@dataclass(frozen=True, slots=True)
class Coverage:
    """The export status of one design field. ``target_path`` is its location in the export."""

    path: str
    state: State
    target_path: str = ""
    note: str = ""
    step: SharedStep | None = None
    setup: Setup | None = None
    """Set where the state does not show a manual step, or that the value has no effect."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """An export status that is not yet tied to a field path."""

    state: State
    target: str = ""
    note: str = ""
    setup: Setup | None = None

    def cover(self, path: str) -> Coverage:
        """Return the verdict as the coverage of the field at ``path``."""
        return Coverage(path, self.state, self.target, self.note, setup=self.setup)


@dataclass(frozen=True, slots=True)
class Field:
    """A design field and its value. ``owners`` lists the enclosing sections, outermost first."""

    pattern: str
    path: str
    value: Any
    owners: tuple[BaseModel, ...]


VerdictFunction = Callable[[Field], Verdict]
CoverageTable = Mapping[str, Verdict | VerdictFunction]
PoolVerdictFunction = Callable[[NodePool, str], Verdict]
"""A function that returns the verdict for a node group, given its location in the export."""


INFORMS: Final = Verdict(State.INFORMS_ONLY)
"""The verdict for a field that does not affect the export. Fields without a table row get this."""


def expressed(target: str, note: str = "") -> Verdict:
    """Build the verdict for a field that is exported at ``target``."""
    return Verdict(State.EXPRESSED, target, note)


def approximated(target: str, note: str) -> Verdict:
    """Build the verdict for a field that is exported at ``target`` with a different value."""
    return Verdict(State.APPROXIMATED, target, note)


def partly_manual(target: str, step: str) -> Verdict:
    """Build the verdict for a field that is exported at ``target``, and needs a manual step too."""
    return Verdict(State.APPROXIMATED, target, step, Setup.PARTLY_MANUAL)


def without_effect(target: str, note: str) -> Verdict:
    """Build the verdict for a value that the tool cannot honor, so that ``target`` ignores it."""
    return Verdict(State.APPROXIMATED, target, note, Setup.NO_EFFECT)


def part_of_manual_step(note: str) -> Verdict:
    """Build the verdict for a detail of a manual step that another field reports."""
    return Verdict(State.INFORMS_ONLY, note=note, setup=Setup.MANUAL)


def not_expressible(note: str) -> Verdict:
    """Build the verdict for a field that the target cannot represent."""
    return Verdict(State.NOT_EXPRESSIBLE, note=note)


def only_when(
    test: Callable[[Any], object], then: Verdict, otherwise: Verdict = INFORMS
) -> VerdictFunction:
    """Build a table entry that gives ``then`` if the value passes ``test``, else ``otherwise``."""
    return lambda field: then if test(field.value) else otherwise


def pool_of(field: Field) -> NodePool:
    """Return the node group that a field belongs to."""
    return next(owner for owner in field.owners if isinstance(owner, NodePool))


def for_pool(judge: Callable[[NodePool], Verdict]) -> VerdictFunction:  # stable value
    """Build a table entry whose verdict depends on the field's whole node group."""
    return lambda field: judge(pool_of(field))  # stable value


def assess(design: Design, table: CoverageTable) -> tuple[Coverage, ...]:
    """Return the coverage of every field of ``design``, in model order."""
    found = []
    for field in fields(design):
        entry = table.get(field.pattern, INFORMS)
        verdict = entry if isinstance(entry, Verdict) else entry(field)
        found.append(verdict.cover(field.path))
    return tuple(found)


def fields(design: Design) -> Iterator[Field]:
    """Yield every leaf field of a design, descending into sections and lists."""
    yield from _walk_section_fields(design, "", "", ())


def _walk_section_fields(
    section: BaseModel, pattern: str, path: str, owners: tuple[BaseModel, ...]
) -> Iterator[Field]:
    inside = (*owners, section)
    for name in type(section).model_fields:
        value = getattr(section, name)
        where, place = f"{pattern}{name}", f"{path}{name}"
        if isinstance(value, BaseModel):
            yield from _walk_section_fields(value, f"{where}.", f"{place}.", inside)
        elif isinstance(value, tuple) and any(isinstance(item, BaseModel) for item in value):
            for i, item in enumerate(value):
                element = f"{place}[{getattr(item, 'name', i)}]."
                yield from _walk_section_fields(item, f"{where}[].", element, inside)
        else:
            yield Field(where, place, value, inside)


def patterns(model: type[BaseModel] = Design, prefix: str = "") -> Iterator[str]:
    """Yield the pattern of every possible design field, based on the model's types."""
    for name, field in model.model_fields.items():
        section, listed = _find_section_type(field.annotation)
        if section is None or listed:
            yield f"{prefix}{name}"  # an empty list is a leaf field
        if section is not None:
            yield from patterns(section, f"{prefix}{name}{'[]' if listed else ''}.")


def _find_section_type(annotation: Any) -> tuple[type[BaseModel] | None, bool]:
    """Return the model class in a type annotation, and whether the field is a list of them."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        return annotation, False
    origin = get_origin(annotation)
    if origin in (tuple, Union, UnionType):
        for part in get_args(annotation):
            section, listed = _find_section_type(part)
            if section is not None:
                return section, listed or origin is tuple
    return None, False


def merge_shared_steps(coverage: Iterable[Coverage]) -> list[Coverage]:
    """Return ``coverage`` with one entry in place of all the fields that share a manual step."""
    merged: dict[tuple[str, str], Coverage] = {}
    settings: dict[tuple[str, str], list[str]] = {}
    for each in coverage:
        if each.step is None:
            merged[each.path, each.note] = each
            continue
        key = each.step.section, each.step.task
        settings.setdefault(key, []).append(each.step.setting)
        note = f"{each.step.task} ({'; '.join(settings[key])})"
        merged[key] = Coverage(each.step.section, each.state, note=note)
    return list(merged.values())
