"""Combine the changes to a design with those that were made to its files in the meantime."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final, NamedTuple

from pydantic import BaseModel, ValidationError

from advisor.formats.editing.user_edits import (
    ABSENT,
    drop_confirmed,
    dump_values,
    list_differences,
    pair_children,
    rebuild_container,
)
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.folder_design import NOT_DEPLOYED
from advisor.model.imported.assumed_fields import remove_answered_fields
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS

_NOT_IN_FILES: Final = frozenset({"schema_version", "origin", *NOT_DEPLOYED})
"""These describe a cluster, and no tool has a setting for them."""


class ChangedValue(NamedTuple):
    """A field that differs between two designs, with plain values."""

    path: str
    old: Any
    new: Any

    @property
    def is_list_item(self) -> bool:
        """Whether a whole item, such as a node group, is added or removed."""
        return self.path.endswith("]")


class MergedDesign(NamedTuple):
    """The design that the files should have."""

    design: Design
    conflicts: tuple[str, ...]
    """The paths that both sides changed differently. ``design`` has the user's values for them."""


def merge_concurrent_edits(base: Design, own: Design, current: Design) -> MergedDesign:
    """Apply the differences between ``base`` and ``own`` to ``current``, the files as they are now.

    Raises:
        NotMergedError: Each side is valid, but not both together.
    """
    conflicts: list[str] = []
    current_values = dump_values(current)
    merged = _merge(dump_values(base), dump_values(own), current_values, "", conflicts.append)
    edited = [path for path, _, _ in list_differences(current_values, merged)]
    assumed = remove_answered_fields(current.origin.assumed, edited, merged)
    if own.origin.assumed:
        outside = {path for path, _, _ in list_differences(dump_values(own), merged)}
        assumed = drop_confirmed(assumed, own.origin.assumed, outside)
    origin = current.origin.model_copy(update={"assumed": assumed})
    try:
        design = Design.model_validate(merged | {"origin": origin})
    except ValidationError as error:
        problem = error.errors()[0]["msg"].removeprefix("Value error, ").rstrip(".")
        raise NotMergedError(
            f"Your changes do not fit the files as they are now: {problem}.",
            hint="Nothing was written. Import the files again, and repeat your changes.",
        ) from None
    return MergedDesign(design, tuple(filter(is_in_files, conflicts)))


def _merge(base: Any, own: Any, current: Any, path: str, report: Callable[[str], None]) -> Any:
    if own in (base, current):
        return current
    if current == base:
        return own
    children = pair_children(path, current, own, base)
    if children is None:
        report(path)
        return own
    merged = {
        key: _merge(base_child, own_child, current_child, child_path, report)
        for child_path, key, (current_child, own_child, base_child) in children
    }
    return rebuild_container(current, merged)


def revert_fields(design: Design, base: Design, fields: Sequence[str]) -> Design:
    """Return ``design`` with the values of ``base`` at these paths.

    Raises:
        NotMergedError: The other changes are not valid without these.
    """

    def revert(own: Any, old: Any, path: str) -> Any:
        if path in fields:
            return old
        children = pair_children(path, own, old) if own != old else None
        if children is None:
            return own
        reverted = {key: revert(new, was, at) for at, key, (new, was) in children}
        return rebuild_container(own, reverted)

    if not fields:
        return design
    try:
        values = revert(dump_values(design), dump_values(base), "")
        return Design.model_validate(values | {"origin": design.origin})
    except ValidationError:
        raise NotMergedError(
            f"Your other changes depend on {', '.join(fields)}, which cannot be written."
        ) from None


def list_changed_values(old: Design, new: Design) -> list[ChangedValue]:
    """Return the settings that differ. A mapping, such as a group's labels, is one value."""
    return [
        ChangedValue(
            path,
            paths.get_plain(old, path) if is_in_old else None,
            paths.get_plain(new, path) if is_in_new else None,
        )
        for path, is_in_old, is_in_new in _iter_changed_paths(old, new, "")
    ]


def differs_outside_files(old: Design, new: Design) -> bool:
    """Return whether goals, waivers or anything else that no tool has a setting for differs."""
    return any(getattr(old, name) != getattr(new, name) for name in _NOT_IN_FILES - {"origin"})


def _iter_changed_paths(old: Any, new: Any, path: str) -> Iterator[tuple[str, bool, bool]]:
    if old == new or not is_in_files(path):
        return
    if isinstance(old, BaseModel) and isinstance(new, BaseModel):
        for name in type(old).model_fields:
            child = f"{path}.{name}" if path else name
            yield from _iter_changed_paths(getattr(old, name), getattr(new, name), child)
    elif path == "nodes.pools":
        before, after = ({pool.name: pool for pool in pools} for pools in (old, new))
        for name in before | after:
            pools = before.get(name), after.get(name)
            yield from _iter_changed_paths(*pools, f"{path}[{name}]")
    else:
        yield path, old is not None, new is not None


def is_in_files(path: str) -> bool:
    """Return whether a tool could have a setting for the field at ``path``."""
    if path in NEW_INGRESS_DEFAULTS:  # only the add-ons of an export have them
        return False
    return path.partition(".")[0].partition("[")[0] not in _NOT_IN_FILES


def find_overwritten_keys(base: str, current: str, edited: str) -> tuple[str, ...]:
    """Return the YAML keys that changed from ``base`` to ``current``, and again in ``edited``.

    This also protects the settings for which a design has no field.
    """
    if current in (base, edited):
        return ()
    old, now, new = map(_index_documents, (base, current, edited))
    theirs = [path for path, _, _ in list_differences(old, now)]
    return tuple(
        path
        for path, value, _ in list_differences(now, new)
        if path in theirs
        or (value is not ABSENT and any(_are_nested(path, other) for other in theirs))
    )


def _index_documents(text: str) -> dict[str, Any]:
    """Key the documents by kind and name, so that an added one does not shift the others."""
    documents: dict[str, Any] = {}
    for document in parse_documents(text, name="the file").documents:
        name = get_nested(document, "metadata", "name")
        key = f"{document.get('kind', 'Template')}{f'[{name}]' if name else ''}"
        documents[key if key not in documents else f"{key}#{len(documents)}"] = document
    return documents


def _are_nested(first: str, second: str) -> bool:
    outer, inner = sorted((first, second), key=len)
    return inner.startswith((f"{outer}.", f"{outer}["))
