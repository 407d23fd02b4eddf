"""Carry the edits that are not written yet from one reading of a cluster's files to another."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from pydantic import ValidationError

from advisor.actions.fix.partial_fixes import get_node_group
from advisor.errors import AdvisorError
from advisor.formats.editing.user_edits import (
    dump_values,
    list_differences,
    pair_children,
    rebuild_container,
)
from advisor.model.changes import Changes, apply_changes
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import (
    is_assumed,
    remove_answered_fields,
    split_field_path,
)
from advisor.model.text import printable


def list_edited_paths(base: Design, design: Design) -> list[str]:
    """Return the fields and list items in which ``design`` differs from ``base``."""
    return [path for path, _, _ in list_differences(dump_values(base), dump_values(design))]


def overlaps(path: str, others: Iterable[str]) -> bool:
    """Return whether ``path`` is one of ``others``, lies in one or contains one."""
    pairs = (sorted((path, other), key=len) for other in others)
    return any(f"{inner}.".startswith((f"{outer}.", f"{outer}[")) for outer, inner in pairs)


def is_environment(path: str) -> bool:
    """Return whether ``path`` is the one answer that fits any files, and that needs no saving."""
    return path == "goals.environment"


def carry_edits(
    design: Design, base: Design, onto: Design, keeps: Callable[[str], bool] = lambda _: True
) -> Design:
    """Return ``onto`` with those edits from ``base`` to ``design`` whose path ``keeps`` accepts.

    Raises:
        AdvisorError: The result is not a valid design.
    """
    if design == base:
        return onto
    carried: list[str] = []

    def merge(old: Any, own: Any, new: Any, path: str) -> Any:
        if own in (old, new):
            return new
        if (children := pair_children(path, new, own, old)) is not None:
            merged = {
                key: merge(old_item, own_item, new_item, at)
                for at, key, (new_item, own_item, old_item) in children
            }
            return rebuild_container(new, merged)
        if not keeps(path):
            return new
        carried.append(path)
        return own

    own_values = dump_values(design)
    values = merge(dump_values(base), own_values, dump_values(onto), "")
    answered = [*carried, *filter(keeps, _iter_answered_paths(base, design, own_values))]
    known = {
        "assumed": remove_answered_fields(onto.origin.assumed, answered, values),
        "inferred": {p: why for p, why in onto.origin.inferred.items() if p not in answered},
    }
    try:
        return Design.model_validate(values | {"origin": onto.origin.model_copy(update=known)})
    except ValidationError as error:
        problem = error.errors()[0]["msg"].removeprefix("Value error, ").rstrip(".")
        raise AdvisorError(
            f"Your changes to {printable(', '.join(carried), 400)} do not fit the files as they "
            f"are now: {problem}.",
            hint="Undo that change, or give it another value.",
        ) from None


def reverse_edits(
    earlier: Design, written: Design, onto: Design, keeps: Callable[[str], bool] = lambda _: True
) -> Design:
    """Return ``onto`` with the way back from ``written`` to ``earlier``, a step of its history.

    A field that was not known then keeps its value, because a stand-in must not reach the files.
    """
    assumed = earlier.origin.assumed
    return carry_edits(earlier, written, onto, lambda p: keeps(p) and not is_assumed(assumed, p))


def _iter_answered_paths(base: Design, design: Design, values: Any) -> Iterator[str]:
    """An answer can confirm a stand-in value, which only the origin then shows."""
    assumed = design.origin.assumed
    yield from base.origin.inferred.keys() - design.origin.inferred.keys()
    candidates = list(base.origin.assumed)
    while candidates:
        path, section = candidates.pop(), values
        if path in assumed or is_assumed(assumed, path):
            continue
        if not overlaps(path, assumed):
            yield path
            continue
        for step in split_field_path(path):
            section = section.get(step) if isinstance(section, dict) else None
        if isinstance(section, dict):
            candidates += (f"{path}.{key}" for key in section)


def list_outside_changes(old: Design, new: Design) -> list[str]:
    """Return what differs between two readings, without the stand-ins that follow from it."""
    return [
        path
        for path in list_edited_paths(old, new)
        if not (is_assumed(old.origin.assumed, path) and is_assumed(new.origin.assumed, path))
    ]


def list_new_names(renames: Changes) -> dict[str, str]:
    """Return the new name of each node group that ``renames`` changes."""
    return {get_node_group(path): name for path, name in renames.items()}


def rename_groups(design: Design, names: Mapping[str, str]) -> Design:
    """Return ``design`` with the new name of each of its node groups that is in ``names``."""
    renamed = (pool.name for pool in design.nodes.pools if pool.name in names)
    changes = {f"nodes.pools[{name}].name": names[name] for name in renamed}
    return apply_changes(design, changes) if changes else design


def rename_group_in_path(path: str, names: Mapping[str, str]) -> str:
    """Return ``path`` with the new name of its node group."""
    name, _, field = path.removeprefix("nodes.pools[").partition("]")
    is_renamed = path.startswith("nodes.pools[") and name in names
    return f"nodes.pools[{names[name]}]{field}" if is_renamed else path


def rename_groups_in_changes(changes: Changes, names: Mapping[str, str]) -> Changes:
    """Return ``changes`` for a design whose node groups have the new ``names``."""
    renamed = {rename_group_in_path(path, names): value for path, value in changes.items()}
    if names and (pools := renamed.get("nodes.pools")):
        renamed["nodes.pools"] = [p | {"name": names.get(p["name"], p["name"])} for p in pools]
    return renamed
