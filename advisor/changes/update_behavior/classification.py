"""Find the row of the table that applies to a changed field."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Final

from advisor.changes.update_behavior.conditions import CLUSTER_CONDITIONS, CONDITIONS, ChangedField
from advisor.changes.update_behavior.field_update import (
    FieldUpdate,
    UpdateBehavior,
    choose_most_disruptive,
)
from advisor.changes.update_behavior.table import UpdateRow, list_rows
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import NodePool

_GROUP_PATH: Final = re.compile(r"nodes\.pools(?:\[([^\]]+)\]\.?(.*))?")
_BEHAVIORS: Final = {
    "in place": UpdateBehavior.IN_PLACE,
    "rolls": UpdateBehavior.ROLLS,
    "new group": UpdateBehavior.NEW_GROUP,
    "manual": UpdateBehavior.MANUAL,
    "new cluster": UpdateBehavior.NEW_CLUSTER,
}
FIXED_AT_CREATION: Final = "The setting is fixed when the cluster is created."
"""The instruction of a row that says nothing more."""


def classify_field(before: Design, after: Design, path: str) -> FieldUpdate | None:
    """Return how the tool of ``before`` changes the field at ``path``; None if it needs no step."""
    group = None
    if match := _GROUP_PATH.fullmatch(path):
        group = next((pool for pool in before.nodes.pools if pool.name == match[1]), None)
        if group is None or not match[2]:
            return _classify_whole_groups(before, after, path, match[1])
    change = ChangedField(before, after, path, group)
    row = next((row for row in list_rows(path) if _matches(row, change)), None)
    if row is None:
        return FieldUpdate(path, UpdateBehavior.UNKNOWN)
    if row.how == "nothing":
        return None
    if row.how in ("new workers", "new nodes"):
        behaviors = (classify_node_replacement(before, pool) for pool in before.nodes.pools)
        return FieldUpdate(
            path,
            choose_most_disruptive(UpdateBehavior.ROLLS, *behaviors),
            replaces_workers=True,
            replaces_control_plane=row.how == "new nodes",
        )
    behavior = _BEHAVIORS[row.how]
    if behavior is UpdateBehavior.NEW_CLUSTER:
        if is_assumed(before.origin.assumed, path):  # the cluster may have the new value already
            return FieldUpdate(path, UpdateBehavior.UNKNOWN)
        return FieldUpdate(path, behavior, row.instruction or FIXED_AT_CREATION)
    is_of_control_plane = behavior is UpdateBehavior.ROLLS and group is None
    return FieldUpdate(path, behavior, row.instruction, replaces_control_plane=is_of_control_plane)


def get_update_behavior(before: Design, after: Design, path: str) -> UpdateBehavior:
    """Return the class of ``classify_field``. A field that deploys nothing changes in place."""
    update = classify_field(before, after, path)
    return update.behavior if update else UpdateBehavior.IN_PLACE


def classify_node_replacement(design: Design, group: NodePool) -> UpdateBehavior:
    """Return how ``group`` gets new nodes for a change of the network, such as other subnets."""
    behavior = get_update_behavior(design, design, f"nodes.pools[{group.name}].zones")
    return behavior if behavior.replaces_nodes else UpdateBehavior.ROLLS


def is_irreversible(design: Design, path: str) -> bool:
    """Return whether some change of a field needs a new cluster, once ``design`` is running."""
    unchanged = ChangedField(design, design, path, None)
    for row in list_rows(path):
        decided = [c for c in row.conditions if c.removeprefix("not ") in CLUSTER_CONDITIONS]
        if not _meets_conditions(row, unchanged, decided):
            continue
        if row.how == "new cluster":
            return True
        if len(decided) == len(row.conditions):  # this row takes every change
            return False
    return False


def is_irreversible_change(one: Design, other: Design, path: str) -> bool:
    """Return whether going from one design to the other, or back, can need a new cluster."""
    possible = (UpdateBehavior.NEW_CLUSTER, UpdateBehavior.UNKNOWN)
    return any(
        is_irreversible(before, path) and get_update_behavior(before, after, path) in possible
        for before, after in ((one, other), (other, one))
    )


def _matches(row: UpdateRow, change: ChangedField) -> bool:
    return _meets_conditions(row, change, row.conditions)


def _meets_conditions(row: UpdateRow, change: ChangedField, conditions: Iterable[str]) -> bool:
    if row.tools and change.tool not in row.tools:
        return False
    for condition in conditions:
        is_expected = not condition.startswith("not ")
        if CONDITIONS[condition.removeprefix("not ")](change) != is_expected:
            return False
    return True


def _classify_whole_groups(
    before: Design, after: Design, path: str, name: str | None
) -> FieldUpdate:
    """Classify one node group as a whole, or all of them if there is no ``name``."""
    old, new = (
        {pool.name: pool for pool in design.nodes.pools if name in (None, pool.name)}
        for design in (before, after)
    )
    updates = [FieldUpdate(path, UpdateBehavior.IN_PLACE)]
    if old.keys() - new.keys():
        updates.append(FieldUpdate(path, UpdateBehavior.NEW_GROUP))
    for kept in old.keys() & new.keys():
        for field, value in old[kept]:
            if value != getattr(new[kept], field):
                updates += filter(
                    None, [classify_field(before, after, f"nodes.pools[{kept}].{field}")]
                )
    # The first group of its kind can need more of the cluster, as Karpenter does.
    if new.keys() - old.keys():
        change = ChangedField(before, after, path, None)
        row = next(row for row in list_rows("autoscaling.engine") if _matches(row, change))
        if row.how in _BEHAVIORS:  # new nodes elsewhere are an effect of the engine's own field
            updates.append(FieldUpdate(path, _BEHAVIORS[row.how], row.instruction))
    worst = choose_most_disruptive(*(update.behavior for update in updates))
    return next(update._replace(path=path) for update in updates if update.behavior is worst)
