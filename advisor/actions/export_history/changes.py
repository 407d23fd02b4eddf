"""Treat an export as an edit of the one in its folder: what changes, and how to apply that."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from advisor.actions.export_history.added_zones import keep_cluster_subnets
from advisor.actions.export_history.field_changes import (
    FieldChange,
    compare_field,
    list_field_changes,
)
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
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.change_steps import (
    add_first_steps,
    add_retirement,
    add_steps,
    get_own_files,
    replace_texts,
)
from advisor.formats.exporting.erased_volumes import track_local_volumes
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.history import History
from advisor.formats.exporting.local_volumes import list_groups_with_volumes
from advisor.formats.exporting.readme_sections import NEW_CLUSTER_HEADING
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.steps.lines import Command, Detail
from advisor.model.design import Design
from advisor.rules import Finding
from advisor.store.output_folder import COPIES_FOLDER

NEW_CLUSTER_FILE: Final = ".k8s-advisor-new-cluster"
"""Lists the changes that need a new cluster. Only the user knows when the old one is gone."""


@dataclass(frozen=True, slots=True)
class ExportChanges:
    """How an export differs from the previous one in its folder."""

    fields: tuple[FieldChange, ...] = ()
    fixed_fields: tuple[FieldChange, ...] = ()
    """The changes of fields that are fixed at creation, and so need a new cluster."""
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
    is_other_cluster = earlier and _list_identity_changes(earlier, export, export.design)
    if earlier and not is_other_cluster:
        require_remaining_admin(earlier.design, export.design)
        export = keep_cluster_subnets(export, earlier, catalog)
        history = History(earlier.history, earlier.design, earlier_files)
    elif is_first or is_other_cluster:  # without earlier entries, nothing counts as changed
        history = History(earlier_files=earlier_files)
    else:  # no record: against an empty list of entries, everything counts as changed
        history = History(earlier=(), earlier_files=earlier_files)
    assert export.design is not None, "keeping the subnets keeps the design"

    # The next calls, and add_steps below, record this export's resources and settings in history.
    transition = None
    if earlier and history.previous and list_groups_with_volumes(history.previous):
        transition = _build_transition(earlier, export, export.design, catalog)
    track_local_volumes(transition, history)
    plan = export.plan_change(get_own_files(export), history) if export.plan_change else None
    changes = ExportChanges()
    if earlier:
        changes = _compare_exports(earlier, export, export.design, plan, catalog)

    regions = _plan_region_updates(export, earlier, catalog, earlier_files, is_first=is_first)
    if not changes.fixed_fields:
        changes = replace(changes, fixed_fields=tuple(_list_fixed_region_fields(regions)))
    updated = _replace_regions(export, {name: region.export for name, region in regions.items()})
    if plan is not None:
        updated = add_steps(updated, plan, history)
        # The scripts also remove the add-ons and stacks that only earlier exports had.
        updated = add_retirement(updated, plan.retirement)
        updated = replace_texts(updated, plan.files)
    record = ExportRecord(
        export.target,
        export.design,
        history.entries,
        regions={name: region.record for name, region in regions.items() if region.record},
        holds_design=export.holds_design,
        version_warning=export.version_warning,
        estimate=export.estimate,
    )
    return ExportUpdate(updated, record, changes)


def _plan_region_updates(
    export: Export,
    earlier: ExportRecord | None,
    catalog: Catalog,
    earlier_files: Sequence[str],
    *,
    is_first: bool,
) -> dict[str, ExportUpdate]:
    """Plan the update of each additional Region's cluster, which has a separate history."""
    return {
        name: plan_export_update(
            region,
            earlier.regions.get(name) if earlier else None,
            catalog,
            is_first=is_first or earlier is not None,  # a Region that the record lacks is new
            earlier_files=_list_files_in(f"{REGIONS_FOLDER}{name}/", earlier_files),
        )
        for name, region in export.regions.items()
    }


def _list_fixed_region_fields(regions: Mapping[str, ExportUpdate]) -> Iterator[FieldChange]:
    """Yield the changes that need a new cluster in an additional Region."""
    for name, region in regions.items():
        for change in region.changes.fixed_fields:
            yield change._replace(region=name)


def _list_files_in(folder: str, names: Sequence[str]) -> list[str]:
    """Return the ``names`` that lie in ``folder``, relative to it."""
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
    # A creation command that could update the earlier cluster gets a check in front of it.
    checks = plan.creation_checks if plan else {}
    title, *lines = export.header or (f"Export for {export.target}",)
    lines = [Command(f"{checks[line]} && {line}") if line in checks else line for line in lines]
    if folder_plan := add_first_steps(export).folder_plan:
        # Only apply.sh can tell the two clusters apart, so there are no commands to paste.
        folder_plan = folder_plan._replace(new_cluster="\n".join(reasons))
        export = replace(export, folder_plan=folder_plan, render_creation=None)
    stop = "Creating the cluster fails while the earlier one exists. If a command fails, stop."
    header = (title, NEW_CLUSTER_HEADING, *describe_new_cluster(reasons), stop, *lines)
    regions = {
        name: restrict_to_new_cluster(each, reasons) for name, each in export.regions.items()
    }
    return replace(_replace_regions(export, regions), header=header, change_steps=())


def _list_identity_changes(
    earlier: ExportRecord, export: Export, design: Design
) -> list[FieldChange]:
    """Return the changes of the tool, name and Region, each of which means another cluster."""
    changes = (
        FieldChange("provisioner.tool", earlier.target, export.target),
        FieldChange("name", earlier.design.name, design.name),
        FieldChange("placement.region", earlier.design.placement.region, design.placement.region),
    )
    return [change for change in changes if change.old != change.new]


def _build_transition(
    earlier: ExportRecord, export: Export, design: Design, catalog: Catalog
) -> Transition:
    """Return the change from the earlier design to ``design``, as the target applies it."""
    before = convert_to_target(earlier.restore_design(design), export.target)
    after = convert_to_target(design, export.target)
    transition = build_transition(before, after, catalog, None, running=True)
    if unwritten := find_unwritten_fields(transition, export):
        return replace(transition, edit=EditFacts(unwritten_fields=unwritten))
    return transition


def _compare_exports(
    earlier: ExportRecord, export: Export, design: Design, plan: ChangePlan | None, catalog: Catalog
) -> ExportChanges:
    """Return the changed fields, and what applying them does to a running cluster."""
    if identity := _list_identity_changes(earlier, export, design):
        return ExportChanges(fixed_fields=tuple(identity))
    transition = _build_transition(earlier, export, design, catalog)
    fields = tuple(list_field_changes(transition.before, transition.after))
    fixed_paths: Sequence[str] = transition.irreversible_fields
    if plan and not fixed_paths:
        fixed_paths = plan.fixed_fields
    if fixed_paths:
        fixed_fields = tuple(_explain_fixed_fields(fixed_paths, fields, transition))
        return ExportChanges(fields, fixed_fields, updates=transition.updates)
    return ExportChanges(
        fields,
        replaced_groups=tuple(group.name for group in transition.groups if group.replaces_nodes),
        # A new version has a separate notice in the steps.
        losses=tuple(loss for loss in run_guards(transition) if loss.kind is not LossKind.VERSION),
        updates=transition.updates,
        risks=find_risks(transition) if fields else (),
    )


def _explain_fixed_fields(
    fixed_paths: Sequence[str], changes: Sequence[FieldChange], transition: Transition
) -> Iterator[FieldChange]:
    """Yield the change of each field that needs a new cluster, with any advice about it."""
    changes_by_path = {change.path: change for change in changes}
    instructions = {
        update.path: update.instruction
        for update in transition.updates
        if update.instruction != FIXED_AT_CREATION
    }
    for path in fixed_paths:
        change = changes_by_path.get(path) or compare_field(
            transition.before, transition.after, path
        )
        yield change._replace(instruction=instructions.get(path, ""))


def _replace_regions(export: Export, regions: Mapping[str, Export]) -> Export:
    """Return ``export`` with other exports, and their files, for the additional Regions."""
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
