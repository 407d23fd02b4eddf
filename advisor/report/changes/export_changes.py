"""Describe how an export changes the one that was in its folder."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import FileEffects
from advisor.actions.export_history.changes import ExportChanges, describe_new_cluster
from advisor.actions.export_history.field_changes import FieldChange, read_difference, widen_change
from advisor.changes.disruptions import describe_disruptions
from advisor.changes.update_behavior import UpdateBehavior
from advisor.formats.exporting.folder import README
from advisor.formats.exporting.folder_scripts import CHANGE_SCRIPT, STEP_SCRIPTS, get_folder_plan
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.input_files import DESIGN_FILE
from advisor.formats.steps.command_blocks import format_steps
from advisor.formats.steps.lines import Command, Detail, Heading
from advisor.formats.steps.scripts import APPLY_SCRIPT
from advisor.formats.steps.summary import list_notice_texts, quote_script_path, summarize_steps
from advisor.model.derived_fields import is_derived
from advisor.model.design import UNREAD_SWITCHES, Application, Design, cluster_exists, is_imported
from advisor.model.documents.folder_design import NOT_DEPLOYED, list_different_fields
from advisor.plan.traffic.replication import list_additional_cluster_regions
from advisor.report.changes.node_pool_counts import name_exported_setting, omit_repeated_minimums
from advisor.report.layout.screen import Screen, Style
from advisor.report.wording.fields import name_setting
from advisor.store.output_folder import COPIES_FOLDER
from advisor.text import format_count, join_first

if TYPE_CHECKING:
    from advisor.actions.export.folder import FolderUpdate

_MAX_FIELDS: Final = 30
_MAX_FILES: Final = 8
_DESCRIPTION: Final = ("title", "story", "sources", "notes")


def describe_changes(update: FolderUpdate, said: Collection[str] = ()) -> Iterator[str]:
    """Yield the warning, the changed answers and their effects, as prose and ``Detail``.

    The effects in ``said`` are left out.
    """
    if update.new_cluster_reasons:
        yield from describe_new_cluster(update.new_cluster_reasons)
    if update.kept_fields:
        kept = join_first(list(map(name_setting, update.kept_fields)), _MAX_FIELDS)
        yield (
            f"The folder keeps its values of {kept}, because today's defaults would interrupt "
            "traffic. Only the folder's design has them, so run k8s-advisor check on the folder "
            "for the risks and their fixes."
        )
    yield from _describe_unsafe_defaults(update)
    changes = update.changes
    if changes is None or update.is_first:
        if not update.is_first:
            yield (
                "The folder had no record of its design, so the changes are unknown. Compare the "
                f'files with version control or {COPIES_FOLDER} before you follow "Change the '
                f'cluster" in {README}. A change may need a new cluster or node group, and what '
                "you removed may have to be deleted manually."
            )
        return
    if lines := _list_changed_settings(update, changes):
        yield "Changed since the last export:"
        yield from map(Detail, lines[:_MAX_FIELDS])
        if len(lines) > _MAX_FIELDS:
            yield Detail(f"and {format_count(len(lines) - _MAX_FIELDS, 'more setting')}")
    effects = [each for each in _describe_effects(changes, update.effects) if each not in said]
    if effects and not changes.fixed_fields:
        yield "On a running cluster:"
        yield from map(Detail, dict.fromkeys(effects))


def _describe_unsafe_defaults(update: FolderUpdate) -> Iterator[str]:
    """Yield the risks that every export repeats, because a team may never run ``check``."""
    if update.unset_backends:
        yield (
            "Without a backend, the Terraform state is a local file, which a pipeline loses. "
            f"Enable one in {join_first(update.unset_backends, _MAX_FILES)}."
        )
    for finding in update.unsafe_defaults:
        yield f"The folder keeps an unsafe default ({finding.rule}). {finding.message}"


def _list_changed_settings(update: FolderUpdate, changes: ExportChanges) -> list[str]:
    """Return the main answers and then the other settings, except those that the warning has."""
    before, after = update.earlier_design, update.export.design
    if before is None or after is None:
        return []
    stated = {change.path for change in changes.fixed_fields if not change.region}
    lines = []
    for row in update.changed_answers:
        if stated.isdisjoint(row.paths):
            old, new = (text or "does not apply" for text in row.texts)
            lines.append(f"{row.title}: {old} -> {new}")
            stated.update(row.paths)
    fields = (*list_changed_needs(update), *omit_repeated_minimums(changes.fields, after))
    others = (widen_change(before, after, each) for each in fields if each.path not in stated)
    lines += (change.describe(partial(name_exported_setting, after)) for change in others)
    return list(dict.fromkeys(lines))


def describe_changed_files(update: FolderUpdate) -> Iterator[str]:
    """Yield a line that names the files which differ from the folder's, if it had an export."""
    names = sorted((name for name, _ in update.new_contents), key=_rank_file)
    if names and not update.is_first:
        yield f"Changed files: {join_first(names, _MAX_FILES)}."


def _rank_file(name: str) -> tuple[bool, str]:
    """The files that are deployed come before those that only describe them."""
    return name.endswith((".md", DESIGN_FILE, *STEP_SCRIPTS)), name


def list_changed_needs(update: FolderUpdate) -> list[FieldChange]:
    """Return the changes that no file deploys, without descriptions and derived estimates."""
    before, after = update.earlier_design, update.export.design
    if before is None or after is None:
        return []
    return [
        change
        for change in iter_undeployed_changes(before, after)
        if not (change.path.startswith(_DESCRIPTION) or is_derived(after, change.path))
    ]


def iter_undeployed_changes(before: Design, after: Design) -> Iterator[FieldChange]:
    """Yield the changes that no file deploys. A default that became unknown was never a value."""
    for path in list_different_fields(before, after):
        if path.startswith(NOT_DEPLOYED):
            change, field = read_difference(before, after, path), path.rpartition("].")[2]
            is_unread = field in UNREAD_SWITCHES and change.new is None
            if not (is_unread and change.old == Application.model_fields[field].default):
                yield change


def _describe_effects(changes: ExportChanges, effects: FileEffects) -> Iterator[str]:
    yield from describe_disruptions(changes.risks, changes.updates, changes.losses)
    yield from describe_file_effects(effects)
    for update in changes.updates:
        if update.behavior is UpdateBehavior.MANUAL:
            yield f"no command applies {name_setting(update.path)}. {update.instruction}"
        elif update.behavior is UpdateBehavior.UNKNOWN:
            yield f"the effect of {name_setting(update.path)} is unknown"
    yield from (loss.message for loss in changes.losses)


def list_apply_steps(update: FolderUpdate, folder: Path = Path()) -> tuple[str, ...]:
    """Return the script that applies the export; nothing if the cluster is unchanged."""
    if not (update.changes_cluster and update.export.change_steps):
        return ()
    return (*_describe_script(update.export, folder), *_iter_region_steps(update, folder))


def format_apply_command(export: Export, folder: Path, option: str) -> Command | None:
    """Return the command that runs the folder's ``apply.sh``, if it has one."""
    if get_folder_plan(export).lifecycle is None:
        return None
    return Command(f"{quote_script_path(folder / APPLY_SCRIPT)} {option}")


def _describe_script(export: Export, folder: Path) -> list[str]:
    """With receipts, only the cluster knows which steps are pending."""
    if command := format_apply_command(export, folder, "--plan"):
        notices = get_folder_plan(export).new_notices
        return [*notices, "List the pending steps. To run them, omit --plan.", command]
    procedure = get_folder_plan(export).procedure
    script = quote_script_path(folder / CHANGE_SCRIPT)
    return [*list_notice_texts(procedure), *summarize_steps(procedure, script)]


def _iter_region_steps(update: FolderUpdate, folder: Path) -> Iterator[str]:
    """Each additional Region has a cluster, which the primary's script does not change."""
    existing = (
        list_additional_cluster_regions(update.earlier_design) if update.earlier_design else ()
    )
    for name, region in update.export.regions.items():
        prefix = f"{REGIONS_FOLDER}{name}/"
        is_changed = any(file.startswith(prefix) for file in update.regenerated)
        readme, has_apply_script = folder / prefix / README, bool(get_folder_plan(region).lifecycle)
        if name not in existing and has_apply_script:
            yield f"One of its steps creates the cluster in {name}. First read {readme}."
        elif name not in existing:
            yield f"To create the cluster in {name}, follow {readme}."
        elif is_changed and region.change_steps:
            yield Heading(f"Apply it in {name} too")
            if not has_apply_script:
                yield "Switch to the kubectl context of that cluster first."
            yield from _describe_script(region, folder / prefix)


def format_changes(
    update: FolderUpdate, screen: Screen, said: Collection[str] = ()
) -> Iterator[str]:
    """Yield ``describe_changes`` for a terminal."""
    for line in describe_changes(update, said):
        indent = "  " if isinstance(line, Detail) else ""
        yield from screen.wrap(line, indent=indent, hanging=indent)


def format_apply_steps(
    update: FolderUpdate, screen: Screen, folder: Path = Path()
) -> Iterator[str]:
    """Yield the command that changes or creates the cluster. Commands are not wrapped."""
    creation = format_apply_command(update.export, folder, "--create")
    if steps := list_apply_steps(update, folder):
        yield from screen.wrap("To apply this to a running cluster:", Style.BOLD)
        yield from format_steps(steps, screen.wrap)
    is_next = update.was_draft or (awaits_creation(update) and not steps)
    if creation and is_next and not (update.export.missing_values or update.new_cluster_reasons):
        if steps:
            yield ""
        yield from (*screen.wrap("To create the cluster:", Style.BOLD), "")
        yield from format_steps((creation,), screen.wrap)


def awaits_creation(update: FolderUpdate) -> bool:
    """Return whether nothing shows that the folder's cluster was created."""
    design = update.export.design
    if design is None or update.new_cluster_reasons:
        return False
    if update.is_first:  # the design in a folder counts as running, even with placeholders
        return not is_imported(design)
    return update.changes is not None and not cluster_exists(design)
