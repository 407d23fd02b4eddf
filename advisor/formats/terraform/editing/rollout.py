"""Complete planned edits of node groups, so that applying them does no avoidable harm."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Final

from advisor.catalog import Catalog
from advisor.changes import EditFacts, Timeout
from advisor.changes.edit_facts import record_ignored_field
from advisor.changes.rollout_time import estimate_rollout_minutes
from advisor.formats.aws.default_ami import describe_os_change, is_default_ami_unknown
from advisor.formats.terraform.editing import node_group_updates as updates
from advisor.formats.terraform.editing.arguments import NODE_GROUP, NODE_GROUP_FIELD, ArgumentFinder
from advisor.formats.terraform.editing.effects import Effect
from advisor.formats.terraform.editing.hcl_edits import NotEditableError
from advisor.formats.terraform.editing.planner import PlannedChange
from advisor.formats.terraform.editing.version_pins import Configuration
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool

_ROLLING_EFFECTS: Final = (Effect.LAUNCH_TEMPLATE, Effect.ROLLING_UPDATE)
_CREATED_FIRST: Final = "The new group is created first"
_RENAMED: Final = f"{_CREATED_FIRST}, under a generated name that no pod may depend on"
_DELETED_FIRST: Final = (
    "Terraform deletes the old group first, unless you set create_before_destroy"
)
_NAME_TAKEN: Final = "Also change node_group_name, because both groups exist at the same time"
_PINNED_TEMPLATE: Final = "The node group pins the template's version, so raise that afterwards"


class RolloutPlanner:
    """Adds the edits that avoid harm, and records the harm that remains as facts."""

    def __init__(
        self, configuration: Configuration, finder: ArgumentFinder, design: Design, catalog: Catalog
    ) -> None:
        self._configuration, self._finder = configuration, finder
        self._design, self._catalog = design, catalog

    def complete(self, planned: Mapping[str, PlannedChange]) -> None:
        """Update the plans for the fields of managed node groups."""
        by_field: dict[str, list[tuple[str, str, NodePool]]] = {}
        for path in planned:
            match = NODE_GROUP_FIELD.fullmatch(path)
            group = match and self._finder.find_resource(f"{match[1]}.kind")
            if match and group and group.kind == NODE_GROUP:
                pool = paths.get(self._design, match[1])
                by_field.setdefault(match[2], []).append((path, group.address, pool))
        # The edits of one field are kept or dropped together, so only they can rely on each other.
        for same in by_field.values():
            replaced = self._list_replaced((planned[path], address) for path, address, _ in same)
            for path, address, pool in same:
                if planned[path].effect is Effect.REPLACES_NODE_GROUP:
                    self._create_first(path, planned[path], address, pool, replaced)
                    self._note_os_change(path, planned[path], address, pool)
                elif planned[path].effect in _ROLLING_EFFECTS:
                    self._wait_for_update(path, planned[path], address, pool)

    def _list_replaced(self, changes: Iterable[tuple[PlannedChange, str]]) -> set[str]:
        """Return the node groups that the edits replace, including other instances of a block."""
        configuration, replaced = self._configuration, set[str]()
        for change, address in changes:
            if not (change.placement and change.setting):
                continue
            replaced.add(address)
            name, block = change.setting.keys[0], configuration.locate(address)
            is_added = any(each.container.spot == block for each in change.placement.additions)
            spots = {edit.spot for edit in change.placement.edits}
            for other in updates.list_groups_of_block(configuration, address):
                sources = {configuration.locate(other, name), configuration.locate(other, name, 0)}
                if is_added or not spots.isdisjoint(sources):
                    replaced.add(other)
        return replaced

    def _create_first(
        self, path: str, change: PlannedChange, address: str, pool: NodePool, replaced: set[str]
    ) -> None:
        configuration = self._configuration
        is_first = updates.creates_first(configuration, address)
        is_named = updates.has_fixed_name(configuration, address)
        if is_first and not is_named:
            return
        if is_first:  # EKS rejects the second group of that name, and the old one stays
            change.note, change.facts = _NAME_TAKEN, record_ignored_field(path, f"{_NAME_TAKEN}.")
        else:
            change.note = f"{_DELETED_FIRST} and a new name" if is_named else _DELETED_FIRST
            change.facts = EditFacts(deleted_first=(pool.name,))
        if change.placement is None:
            return
        try:
            file = change.placement.spot.file
            more = updates.place_creation_first(configuration, address, replaced, file)
        except NotEditableError as error:
            change.note += f". The edit does not, because {error}"
            return
        change.placement.extend(more)
        change.unaided = change.note, change.facts
        change.note = _RENAMED if is_named else _CREATED_FIRST
        change.facts = EditFacts(renamed_groups=(pool.name,) if is_named else ())

    def _note_os_change(
        self, path: str, change: PlannedChange, address: str, pool: NodePool
    ) -> None:
        has_ami = pool.custom_image or self._configuration.get_value(address, "ami_type")
        is_unknown = is_default_ami_unknown(self._design.kubernetes.version)
        if is_unknown and not has_ami and not path.endswith(".image_family"):
            change.note = ". ".join(filter(None, (change.note, describe_os_change("ami_type"))))

    def _wait_for_update(
        self, path: str, change: PlannedChange, address: str, pool: NodePool
    ) -> None:
        configuration = self._configuration
        template = change.setting if change.effect is Effect.LAUNCH_TEMPLATE else None
        if template and not updates.follows_template(configuration, address, template.address):
            change.note, change.facts = (
                _PINNED_TEMPLATE,
                record_ignored_field(path, f"{_PINNED_TEMPLATE}."),
            )
            return
        minutes = estimate_rollout_minutes(pool, self._catalog)
        limit = updates.read_update_timeout(configuration, address)
        if limit is None or minutes <= limit:
            return
        change.facts = EditFacts(timeouts=(Timeout(pool.name, round(minutes), limit),))
        # The groups of one block share its timeout, so one edit must serve them all.
        if change.placement and len(updates.list_groups_of_block(configuration, address)) == 1:
            try:
                change.placement.extend(
                    updates.place_update_timeout(configuration, address, minutes)
                )
            except NotEditableError:
                return
            change.unaided = change.note, change.facts
            change.note = f"That takes about {minutes:.0f} minutes, so the edit raises the timeout"
            change.facts = EditFacts()
