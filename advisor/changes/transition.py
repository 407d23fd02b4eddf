"""The way from one design to another: what differs, and which nodes that replaces."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

from pydantic import BaseModel

from advisor.catalog import Catalog, InstanceType
from advisor.changes.edit_facts import EditFacts
from advisor.model.assumed_fields import is_assumed
from advisor.model.design import Design
from advisor.model.infrastructure import NodePool
from advisor.model.vocabulary import Cni, PoolKind
from advisor.update_behavior import FieldUpdate, UpdateBehavior, get_update_behavior

_NOT_DEPLOYED: Final = frozenset({"origin", "workload", "goals", "assumptions", "nodes.pools"})
"""These describe a cluster and configure nothing. Node groups are compared separately."""
_FIELDS_OF_ALL_NODES: Final = frozenset(
    {"network.cni", "network.node_subnets", "network.prefix_delegation",
     "network.custom_networking"}
)  # fmt: skip
"""Nodes take these on only when they are launched."""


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

    @property
    def name(self) -> str:
        """The name before the change."""
        return self.old.name

    @property
    def replaces_nodes(self) -> bool:
        """Whether all its running nodes are terminated."""
        return self.behavior is not UpdateBehavior.IN_PLACE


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
        paths = set(self.fields)
        for group in self.groups:
            paths.update(f"nodes.pools[{group.name}].{name}" for name in group.fields)
        before, after = self.before, self.after
        return tuple(
            FieldUpdate(path, get_update_behavior(before, after, path)) for path in sorted(paths)
        )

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
        if self._needs_new_cluster:
            return UpdateBehavior.NEW_CLUSTER
        behaviors = [get_update_behavior(self.before, self.after, path) for path in self.fields]
        return _choose_most_disruptive(*behaviors, *(group.behavior for group in self.groups))

    @cached_property
    def irreversible_fields(self) -> tuple[str, ...]:
        """The changed fields that only a new cluster can have."""
        before, after = self.before, self.after
        fields = {
            path
            for path in self.fields
            if get_update_behavior(before, after, path) is UpdateBehavior.NEW_CLUSTER
        }
        # Switching the CNI interrupts pod traffic, so the advice is a new cluster (ONE-004).
        if before.network.cni not in (after.network.cni, Cni.KUBENET):
            fields.add("network.cni")
        fields |= self.fields & {"provisioner.tool"}
        return tuple(sorted(filter(self.is_known, fields)))

    def is_known(self, path: str) -> bool:
        """Return whether the old value of a field is real, and not an import's placeholder."""
        return not is_assumed(self.before.origin.assumed, path)

    @property
    def _needs_new_cluster(self) -> bool:
        return bool(self.irreversible_fields)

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
        if new is None or "name" in fields:
            behavior = UpdateBehavior.NEW_GROUP
        else:
            paths = (f"nodes.pools[{old.name}].{name}" for name in fields)
            behaviors = [get_update_behavior(self.before, self.after, path) for path in paths]
            if self._replaces_unchanged_nodes(old, new):
                behaviors.append(UpdateBehavior.ROLLS)
            behavior = _choose_most_disruptive(*behaviors)
        old_type = new_type = None
        is_affected = bool(fields) or behavior is not UpdateBehavior.IN_PLACE
        if is_affected and self.is_known(f"nodes.pools[{old.name}].instance_types"):
            old_type, new_type = self._find_instance_type(old), self._find_instance_type(new)
        return GroupChange(old, new, fields, old_type, new_type, behavior)

    def _replaces_unchanged_nodes(self, old: NodePool, new: NodePool) -> bool:
        """Whether a setting outside the node group replaces its nodes."""
        removed_zones = set(self.before.placement.zones) - set(self.after.placement.zones)
        return (
            old.name in self.edit.replaced_groups
            or old.name in self.edit.deleted_first
            or self._needs_new_cluster
            or not self.fields.isdisjoint(_FIELDS_OF_ALL_NODES)
            or ("kubernetes.version" in self.fields and new.kubernetes_version is None)
            or (bool(removed_zones) and not old.zones)
        )

    def _find_instance_type(self, pool: NodePool | None) -> InstanceType | None:
        if pool is None or pool.kind == PoolKind.FARGATE:
            return None
        return self.catalog.instance_type(pool.instance_types[0])


def _choose_most_disruptive(*behaviors: UpdateBehavior) -> UpdateBehavior:
    return max(behaviors, key=list(UpdateBehavior).index, default=UpdateBehavior.IN_PLACE)


def _iter_changed_fields(old: BaseModel, new: BaseModel, prefix: str = "") -> Iterator[str]:
    """Yield the paths that differ. Unlike a comparison of dumps, it skips the large pod shapes."""
    new_values = new.__dict__
    for name, old_value in old.__dict__.items():
        path, new_value = prefix + name, new_values[name]
        if path in _NOT_DEPLOYED or old_value is new_value:
            continue
        if isinstance(old_value, BaseModel) and isinstance(new_value, BaseModel):
            yield from _iter_changed_fields(old_value, new_value, f"{path}.")
        elif old_value != new_value:
            yield path
