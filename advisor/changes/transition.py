"""The way from one design to another: what differs, and which nodes that replaces."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

from pydantic import BaseModel

from advisor.catalog import Catalog, InstanceType
from advisor.changes.edit_facts import EditFacts
from advisor.changes.update_behavior import (
    FieldUpdate,
    UpdateBehavior,
    choose_most_disruptive,
    classify_field,
    classify_node_replacement,
    is_moved_by_zones,
)
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind

_NOT_COMPARED: Final = frozenset({"origin", "workload", "goals", "assumptions", "nodes.pools"})
"""These are large and configure nothing. Node groups are compared separately."""
_IGNORED_EDIT: Final = "The tool does not apply this edit. Also make it on the running cluster."


@dataclass(frozen=True, slots=True)
class GroupChange:
    """A node group before and after a change."""

    old: NodePool
    new: NodePool | None
    """None if the group is removed."""
    fields: frozenset[str]
    """The fields that differ, such as ``root.type``."""
    old_type: InstanceType | None
    """The first instance type; None if it is unknown, or an import's placeholder."""
    new_type: InstanceType | None
    behavior: UpdateBehavior
    """What happens to its nodes. Changes that the tool never applies do not count."""

    @property
    def name(self) -> str:
        """The name before the change."""
        return self.old.name

    @property
    def replaces_nodes(self) -> bool:
        """Whether all its running nodes are terminated."""
        return self.behavior.replaces_nodes


@dataclass(frozen=True)
class Transition:
    """What the guards examine. It needs no evaluation, so it is cheap enough for every option."""

    before: Design
    after: Design
    catalog: Catalog
    is_running: bool
    """Whether ``before`` is deployed. Otherwise no data, address or uptime can be lost."""
    edit: EditFacts = field(default_factory=EditFacts)

    @cached_property
    def fields(self) -> frozenset[str]:
        """The paths that differ, apart from those of node groups."""
        return frozenset(_iter_changed_fields(self.before, self.after))

    @cached_property
    def groups(self) -> tuple[GroupChange, ...]:
        """The node groups of ``before`` that change or whose nodes are replaced."""
        changes = (self._compare_groups(old, new) for old, new in self._pair_groups())
        return tuple(group for group in changes if group.fields or group.replaces_nodes)

    @cached_property
    def updates(self) -> tuple[FieldUpdate, ...]:
        """How each changed field is applied, without the fields that deploy nothing."""
        # A design's name is a label. Only an export or a file says that the cluster is renamed.
        paths = sorted(self.fields - {"name"})
        kept = set()
        for old, new in self._pair_groups():
            group = f"nodes.pools[{old.name}]"
            if new is None:
                paths.append(group)
            else:
                kept.add(new.name)
                paths += (f"{group}.{name}" for name in _iter_changed_fields(old, new))
        added = (pool.name for pool in self.after.nodes.pools if pool.name not in kept)
        paths += (f"nodes.pools[{name}]" for name in added)
        return tuple(filter(None, map(self.classify, paths)))

    def classify(self, path: str) -> FieldUpdate | None:
        """Return how one changed field is applied; None if it needs no step."""
        if path in self.edit.unwritten_fields:
            return None
        if path in self.edit.ignored_fields:
            instruction = dict(self.edit.instructions).get(path, _IGNORED_EDIT)
            return FieldUpdate(path, UpdateBehavior.MANUAL, instruction)
        return classify_field(self.before, self.after, path)

    @property
    def unapplied(self) -> tuple[FieldUpdate, ...]:
        """The ``updates`` that the tool never makes to a running cluster."""
        return tuple(update for update in self.updates if update.behavior.is_never_applied)

    @property
    def replaces_nodes(self) -> bool:
        """Whether any worker, control plane or etcd instance is replaced."""
        return any(group.replaces_nodes for group in self.groups) or any(
            update.behavior.replaces_nodes for update in self.updates
        )

    @cached_property
    def behavior(self) -> UpdateBehavior:
        """The most disruptive way in which a part of the change is applied."""
        return choose_most_disruptive(
            *(update.behavior for update in self.updates),
            *(group.behavior for group in self.groups),
        )

    @cached_property
    def irreversible_fields(self) -> tuple[str, ...]:
        """The changed fields that only a new cluster can have."""
        return tuple(
            update.path for update in self.updates if update.behavior is UpdateBehavior.NEW_CLUSTER
        )

    @property
    def replaces_control_plane(self) -> bool:
        """Whether control plane or etcd instances are replaced."""
        return any(update.replaces_control_plane for update in self.updates)

    def is_known(self, path: str) -> bool:
        """Return whether the old value of a field is real, and not an import's placeholder."""
        return not is_assumed(self.before.origin.assumed, path)

    def _pair_groups(self) -> Iterator[tuple[NodePool, NodePool | None]]:
        old = {pool.name: pool for pool in self.before.nodes.pools}
        new = {pool.name: pool for pool in self.after.nodes.pools}
        gone = [name for name in old if name not in new]
        added = [pool for name, pool in new.items() if name not in old]
        # An edit renames a group that its tool cannot update, and leaves it in its place.
        renamed = dict(zip(gone, added, strict=True)) if len(gone) == len(added) else {}
        for name, pool in old.items():
            yield pool, new.get(name) or renamed.get(name)

    def _compare_groups(self, old: NodePool, new: NodePool | None) -> GroupChange:
        fields = frozenset(_iter_changed_fields(old, new) if new else ())
        behavior = choose_most_disruptive(*self._list_replacements(old, new))
        old_type = new_type = None
        is_affected = bool(fields) or behavior is not UpdateBehavior.IN_PLACE
        if is_affected and self.is_known(f"nodes.pools[{old.name}].instance_types"):
            old_type, new_type = self._find_instance_type(old), self._find_instance_type(new)
        return GroupChange(old, new, fields, old_type, new_type, behavior)

    def _list_replacements(self, old: NodePool, new: NodePool | None) -> Iterator[UpdateBehavior]:
        """Yield how each part of the change replaces the nodes of a group."""
        for update in self.updates:
            if update.path.startswith(f"nodes.pools[{old.name}]"):
                if update.behavior.replaces_nodes:
                    yield update.behavior
            elif update.path == "kubernetes.version":
                if new is not None and new.kubernetes_version is None:
                    yield UpdateBehavior.ROLLS
            elif update.path == "autoscaling.engine" and self._switches_karpenter_for(old):
                yield UpdateBehavior.NEW_GROUP
            elif self._replaces_group(update, old):
                yield classify_node_replacement(self.before, old)
        is_replaced_by_edit = old.name in (*self.edit.replaced_groups, *self.edit.deleted_first)
        if is_replaced_by_edit or self.irreversible_fields:
            yield UpdateBehavior.ROLLS

    def _switches_karpenter_for(self, pool: NodePool) -> bool:
        is_switched = uses_karpenter(self.before) != uses_karpenter(self.after)
        return is_switched and pool.kind == PoolKind.KARPENTER

    def _replaces_group(self, update: FieldUpdate, pool: NodePool) -> bool:
        """Return whether a field outside a node group replaces its nodes."""
        if update.path == "placement.zones" and not update.replaces_control_plane:
            return update.replaces_workers and is_moved_by_zones(self.before, self.after, pool)
        return update.replaces_workers

    def _find_instance_type(self, pool: NodePool | None) -> InstanceType | None:
        if pool is None or pool.kind == PoolKind.FARGATE:
            return None
        return self.catalog.instance_type(pool.instance_types[0])


def list_irreversible_changes(
    running: Design | None, before: Design, after: Design, catalog: Catalog
) -> tuple[str, ...]:
    """Return the fields that an edit sets to values which the ``running`` cluster cannot get.

    ``before`` can have earlier edits. Taking one of those back needs no new cluster.
    """
    if running is None:
        return ()
    fields = Transition(running, after, catalog, is_running=True).irreversible_fields
    if not fields:
        return ()
    edited = Transition(before, after, catalog, is_running=True)
    paths = edited.fields.union(update.path for update in edited.updates)
    return tuple(path for path in fields if path in paths)


def _iter_changed_fields(old: BaseModel, new: BaseModel, prefix: str = "") -> Iterator[str]:
    """Yield the paths that differ. Unlike a comparison of dumps, it skips the large pod shapes."""
    new_values = new.__dict__
    for name, old_value in old.__dict__.items():
        path, new_value = prefix + name, new_values[name]
        if path in _NOT_COMPARED or old_value is new_value:
            continue
        if isinstance(old_value, BaseModel) and isinstance(new_value, BaseModel):
            yield from _iter_changed_fields(old_value, new_value, f"{path}.")
        elif old_value != new_value:
            yield path
