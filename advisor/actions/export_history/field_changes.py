"""List and describe the fields that differ between two versions of a design."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import starmap
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.decisions.questions.company import describe_changed_entries
from advisor.decisions.wording.field_titles import name_field, name_setting
from advisor.decisions.wording.labels import label_value
from advisor.errors import NotFoundError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.folder_design import NOT_DEPLOYED
from advisor.model.text import printable

_PRESENT: Final = "present"
"""Stands for all fields of a node group or another list item."""


class FieldChange(NamedTuple):
    """A field that differs between two exports."""

    path: str
    old: Any
    new: Any
    instruction: str = ""
    """Why the change needs a new cluster, and how to do without one."""
    region: str = ""
    """Set if the field is that of an additional Region's cluster."""

    def describe(self, get_title: Callable[[str], str] = name_setting) -> str:
        """Return one line with the field's title, both answers and any instruction."""
        name = printable(get_title(self.path), 200)
        if self.region:
            name += f" in {self.region}"
        return ". ".join(filter(None, (f"{name}: {self._describe_values()}", self.instruction)))

    def _describe_values(self) -> str:
        """Return "old -> new", or a summary where the values are lists or have the same label."""
        if entries := describe_changed_entries(self.path, self.old, self.new):
            return entries
        if _PRESENT in (self.old, self.new) and self.path.endswith("]"):
            return "removed" if self.old == _PRESENT else "added"
        old, new = label_value(self.path, self.old), label_value(self.path, self.new)
        return "changed" if old == new else f"{old} -> {new}"


def compare_field(before: Design, after: Design, path: str) -> FieldChange:
    """Return the values of one field in both designs."""
    try:
        return FieldChange(path, paths.get_plain(before, path), paths.get_plain(after, path))
    except NotFoundError:  # its node group was also renamed
        return FieldChange(path, paths.get_plain(before, path), "changed")


def describe_difference(before: Design, after: Design, path: str) -> str:
    """Return one line that says how the field or list item at ``path`` has changed."""
    return widen_change(before, after, read_difference(before, after, path)).describe()


def widen_change(before: Design, after: Design, change: FieldChange) -> FieldChange:
    """Return the change of the whole answer or list item, if ``change`` is only a part of it."""
    if "]." in change.path:
        item = change.path[: change.path.rindex("].") + 1]
        if None in (paths.find_plain(before, item), paths.find_plain(after, item)):
            return read_difference(before, after, item)
    if name_field(change.path) != change.path:  # the field has a title
        return change
    parent = change.path
    while parent := parent.rpartition(".")[0]:
        if decisions.find_decision_by_path(parent):
            return read_difference(before, after, parent)
    return change


def read_difference(before: Design, after: Design, path: str) -> FieldChange:
    """Return both values at ``path``, which may be a list item that only one design has."""
    values = []
    for design in (before, after):
        value = paths.find_plain(design, path)
        is_list_item = isinstance(value, dict) and path.endswith("]")
        values.append(_PRESENT if is_list_item else value)
    return FieldChange(path, *values)


def list_field_changes(before: Design, after: Design) -> Iterator[FieldChange]:
    """Yield the changed fields that are deployed. An added or removed node group is one change."""
    old_names = {pool.name for pool in before.nodes.pools}
    new_names = {pool.name for pool in after.nodes.pools}
    group_paths = []
    for name in sorted(old_names ^ new_names):
        path = f"nodes.pools[{name}]"
        group_paths.append(path)
        if name in old_names:
            yield FieldChange(path, old=_PRESENT, new=None)
        else:
            yield FieldChange(path, old=None, new=_PRESENT)
    # Copying the sections that no file deploys hides their differences.
    ignored_sections = {name: getattr(after, name) for name in ("origin", *NOT_DEPLOYED)}
    comparable = before.model_copy(update=ignored_sections)
    for change in starmap(FieldChange, paths.list_changed_fields(comparable, after)):
        is_empty_map = (change.old, change.new) in (({}, None), (None, {}))  # its keys are listed
        if not is_empty_map and not change.path.startswith(tuple(group_paths)):
            yield change
