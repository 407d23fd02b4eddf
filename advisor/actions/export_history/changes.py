"""Treat an export as an edit of the one in its folder: what changes, and how to apply that."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import starmap
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.actions.export_history.added_zones import keep_cluster_subnets
from advisor.actions.export_history.record import ExportRecord
from advisor.actions.export_history.target_design import convert_to_target
from advisor.actions.export_history.unwritten_fields import find_unwritten_fields
from advisor.catalog import Catalog
from advisor.changes import EditFacts, Loss, LossKind
from advisor.changes.disruptions import find_risks
from advisor.changes.guards import build_transition, run_guards
from advisor.changes.guards.access import require_remaining_admin
from advisor.changes.transition import Transition
from advisor.changes.update_behavior import FIXED_AT_CREATION, FieldUpdate
from advisor.decisions.questions.company import describe_changed_entries
from advisor.decisions.wording.field_titles import name_field, name_setting
from advisor.errors import NotFoundError
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.change_steps import (
    add_first_steps,
    add_retirement,
    add_steps,
    get_own_files,
)
from advisor.formats.exporting.erased_volumes import track_local_volumes
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.history import History
from advisor.formats.exporting.local_volumes import list_groups_with_volumes
from advisor.formats.exporting.readme_sections import NEW_CLUSTER_HEADING
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.steps.lines import Command, Detail
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.folder_design import NOT_DEPLOYED
from advisor.model.text import printable
from advisor.rules import Finding
from advisor.store.output_folder import COPIES_FOLDER

NEW_CLUSTER_FILE: Final = ".k8s-advisor-new-cluster"
"""Lists the changes that need a new cluster. Only the user knows when the old one is gone."""

_MAX_VALUE_LENGTH: Final = 80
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
        if entries := describe_changed_entries(self.path, self.old, self.new):
            return entries
        if _PRESENT in (self.old, self.new) and self.path.endswith("]"):
            return "removed" if self.old == _PRESENT else "added"
        old, new = label_value(self.path, self.old), label_value(self.path, self.new)
        return "changed" if old == new else f"{old} -> {new}"


@dataclass(frozen=True, slots=True)
class ExportChanges:
    """How an export differs from the previous one in its folder."""

    fields: tuple[FieldChange, ...] = ()
    fixed_fields: tuple[FieldChange, ...] = ()
    """The changes that need a new cluster."""
    replaced_groups: tuple[str, ...] = ()
    """The node groups whose nodes are replaced or removed."""
    losses: tuple[Loss, ...] = ()
    updates: tuple[FieldUpdate, ...] = ()
    """How each of the ``fields`` that needs a step is applied."""
    risks: tuple[Finding, ...] = ()


class ExportUpdate(NamedTuple):
    """An export that is adapted to its folder."""

    export: Export
    record: ExportRecord | None
    changes: ExportChanges


def plan_export_update(
    export: Export,
    earlier: ExportRecord | None,
    catalog: Catalog,
    *,
    is_first: bool,
    earlier_files: Sequence[str] = (),
) -> ExportUpdate:
    """Return ``export`` with the steps that apply it after any earlier export to its folder.

    If there is no ``earlier`` record although it is not the first, every setting may have changed.
    """
    if export.design is None:
        return ExportUpdate(export, None, ExportChanges())
    if earlier and not _compare_identity(earlier, export, export.design):
        require_remaining_admin(earlier.design, export.design)
        export = keep_cluster_subnets(export, earlier, catalog)
        history = History(earlier.history, earlier.design, earlier_files)
    else:
        history = History(None if is_first or earlier else (), earlier_files=earlier_files)
    assert export.design is not None, "keeping the subnets keeps the design"
    transition = None
    if earlier and history.previous and list_groups_with_volumes(history.previous):
        transition = _build_transition(earlier, export, export.design, catalog)
    track_local_volumes(transition, history)
    plan = export.plan_change(get_own_files(export), history) if export.plan_change else None
    changes = (
        _compare(earlier, export, export.design, plan, catalog) if earlier else ExportChanges()
    )
    regions = {
        name: plan_export_update(
            region,
            earlier.regions.get(name) if earlier else None,
            catalog,
            is_first=is_first or earlier is not None,
            earlier_files=_list_files_in(f"{REGIONS_FOLDER}{name}/", earlier_files),
        )
        for name, region in export.regions.items()
    }
    updated = _replace_regions(export, {name: region.export for name, region in regions.items()})
    if plan is not None:
        updated = add_retirement(add_steps(updated, plan, history), plan.retirement)
        updated = _replace_texts(updated, plan.files)
    records = {name: region.record for name, region in regions.items() if region.record}
    fixed = [
        change._replace(region=name)
        for name, region in regions.items()
        for change in region.changes.fixed_fields
    ]
    return ExportUpdate(
        updated,
        ExportRecord(
            export.target,
            export.design,
            history.entries,
            records,
            export.holds_design,
            version_warning=export.version_warning,
            estimate=export.estimate,
        ),
        replace(changes, fixed_fields=changes.fixed_fields or tuple(fixed)),
    )


def _list_files_in(folder: str, names: Sequence[str]) -> list[str]:
    return [name.removeprefix(folder) for name in names if name.startswith(folder)]


def describe_new_cluster(reasons: Sequence[str]) -> list[str]:
    """Return the warning for ``reasons``, the described changes that need a new cluster."""
    warning = (
        "Warning: this export needs a new cluster. A cluster that was created from an earlier "
        "export to this folder cannot take these changes:"
    )
    if_deployed = (
        "If that cluster exists, do not run these commands or scripts against it. Export the new "
        "cluster to another folder under another name, and move the workloads. The earlier files "
        f"are in {COPIES_FOLDER}."
    )
    otherwise = (
        "If it was never created, is deleted, or already has the new values, delete "
        f"{NEW_CLUSTER_FILE} and export again. That restores the commands that change a cluster."
    )
    return [warning, *map(Detail, reasons), if_deployed, otherwise]


def restrict_to_new_cluster(export: Export, reasons: Sequence[str]) -> Export:
    """Return ``export`` with the warning first, and no command that updates an earlier cluster."""
    plan = export.plan_change(get_own_files(export), History()) if export.plan_change else None
    checks = plan.creation_checks if plan else {}
    title, *lines = export.header or (f"Export for {export.target}",)
    lines = [Command(f"{checks[line]} && {line}") if line in checks else line for line in lines]
    if folder_plan := add_first_steps(export).folder_plan:
        # Only apply.sh can tell the new cluster from the earlier one.
        folder_plan = folder_plan._replace(new_cluster="\n".join(reasons))
        export = replace(export, folder_plan=folder_plan, render_creation=None)
    stop = "Creating the cluster fails while the earlier one exists. If a command fails, stop."
    header = (title, NEW_CLUSTER_HEADING, *describe_new_cluster(reasons), stop, *lines)
    regions = {
        name: restrict_to_new_cluster(each, reasons) for name, each in export.regions.items()
    }
    return replace(_replace_regions(export, regions), header=header, change_steps=())


def _compare_identity(earlier: ExportRecord, export: Export, design: Design) -> list[FieldChange]:
    changes = (
        FieldChange("provisioner.tool", earlier.target, export.target),
        FieldChange("name", earlier.design.name, design.name),
        FieldChange("placement.region", earlier.design.placement.region, design.placement.region),
    )
    return [change for change in changes if change.old != change.new]


def _build_transition(
    earlier: ExportRecord, export: Export, design: Design, catalog: Catalog
) -> Transition:
    """How a change is applied depends on the target, whichever tool the designs name."""
    before = convert_to_target(earlier.restore_design(design), export.target)
    after = convert_to_target(design, export.target)
    transition = build_transition(before, after, catalog, None, running=True)
    if unwritten := find_unwritten_fields(transition, export):
        return replace(transition, edit=EditFacts(unwritten_fields=unwritten))
    return transition


def _compare(
    earlier: ExportRecord, export: Export, design: Design, plan: ChangePlan | None, catalog: Catalog
) -> ExportChanges:
    if identity := _compare_identity(earlier, export, design):
        return ExportChanges(fixed_fields=tuple(identity))
    transition = _build_transition(earlier, export, design, catalog)
    before, after = transition.before, transition.after
    fields = tuple(_list_field_changes(before, after))
    if fixed := transition.irreversible_fields or (plan.fixed_fields if plan else ()):
        listed = {change.path: change for change in fields}
        changes = (listed.get(path) or _compare_field(before, after, path) for path in fixed)
        takes = {
            u.path: u.instruction for u in transition.updates if u.instruction != FIXED_AT_CREATION
        }
        explained = (each._replace(instruction=takes.get(each.path, "")) for each in changes)
        return ExportChanges(fields, tuple(explained), updates=transition.updates)
    return ExportChanges(
        fields,
        replaced_groups=tuple(group.name for group in transition.groups if group.replaces_nodes),
        losses=tuple(loss for loss in run_guards(transition) if loss.kind is not LossKind.VERSION),
        updates=transition.updates,
        risks=find_risks(transition) if fields else (),
    )


def _compare_field(before: Design, after: Design, path: str) -> FieldChange:
    try:
        return FieldChange(path, paths.get_plain(before, path), paths.get_plain(after, path))
    except NotFoundError:  # its node group was also renamed
        return FieldChange(path, paths.get_plain(before, path), "changed")


def describe_difference(before: Design, after: Design, path: str) -> str:
    """Return one line for a result of ``list_different_fields``."""
    return widen_change(before, after, read_difference(before, after, path)).describe()


def widen_change(before: Design, after: Design, change: FieldChange) -> FieldChange:
    """Return the change of the whole answer or list item, if ``change`` is only a part of it."""
    if "]." in change.path:
        item = change.path[: change.path.rindex("].") + 1]
        if None in (paths.find_plain(before, item), paths.find_plain(after, item)):
            return read_difference(before, after, item)
    if name_field(change.path) != change.path:
        return change
    parent = change.path
    while parent := parent.rpartition(".")[0]:
        if decisions.find_decision_by_path(parent):
            return read_difference(before, after, parent)
    return change


def read_difference(before: Design, after: Design, path: str) -> FieldChange:
    """Return both values of a result of ``list_different_fields``."""
    values = []
    for design in (before, after):
        value = paths.find_plain(design, path)
        is_list_item = isinstance(value, dict) and path.endswith("]")
        values.append(_PRESENT if is_list_item else value)
    return FieldChange(path, *values)


def _list_field_changes(before: Design, after: Design) -> Iterator[FieldChange]:
    old, new = ({pool.name for pool in design.nodes.pools} for design in (before, after))
    groups = {name: f"nodes.pools[{name}]" for name in sorted(old ^ new)}
    for name, path in groups.items():
        presence = (_PRESENT, None) if name in old else (None, _PRESENT)
        yield FieldChange(path, *presence)
    skipped = ("origin", *NOT_DEPLOYED)
    deployed = before.model_copy(update={name: getattr(after, name) for name in skipped})
    for change in starmap(FieldChange, paths.list_changed_fields(deployed, after)):
        is_empty_map = (change.old, change.new) in (({}, None), (None, {}))  # its keys are listed
        if not is_empty_map and not change.path.startswith(tuple(groups.values())):
            yield change


def label_value(path: str, value: Any) -> str:
    """Return a plain value of the field at ``path`` in the words of its question."""
    decision = decisions.find_decision_by_path(path)
    if value is None:
        options = decision.options if decision else ()
        return next((option.label for option in options if option.value is None), "not set")
    text = decisions.label(path, value) if decision else _spell_value(path, value)
    return printable(text, _MAX_VALUE_LENGTH)


def _spell_value(path: str, value: Any) -> str:
    """Word a field that no question asks for, which can hold any lists and mappings."""
    if isinstance(value, list):
        return ", ".join(_spell_value(path, each) for each in value) or "none"
    if isinstance(value, dict) and "name" not in value:
        entries = (f"{key}={_spell_value(path, each)}" for key, each in value.items())
        return " ".join(entries) or "none"
    return decisions.label(path, value)


def _replace_texts(export: Export, texts: Mapping[str, str]) -> Export:
    def update(files: Sequence[ExportFile]) -> tuple[ExportFile, ...]:
        return tuple(replace(file, text=texts.get(file.name, file.text)) for file in files)

    updated = replace(export, text=texts.get(export.file, export.text), files=update(export.files))
    if export.render_deployment is None:
        return updated
    deployment_files = update(export.deployment_files)
    return replace(updated, render_deployment=lambda: deployment_files)


def _replace_regions(export: Export, regions: Mapping[str, Export]) -> Export:
    if not regions:
        return export
    files: list[ExportFile] = [
        file for file in export.deployment_files if not file.name.startswith(REGIONS_FOLDER)
    ]
    files += (
        replace(file, name=f"{REGIONS_FOLDER}{name}/{file.name}")
        for name, region in regions.items()
        for file in list_files_with_readme(region)
    )
    return replace(export, regions=regions, render_deployment=lambda: tuple(files))
