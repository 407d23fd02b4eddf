"""Render the edits of another tool's files: their reasons, and the manual work that remains."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import PurePath
from typing import TYPE_CHECKING, Any, Final

from advisor.actions.check.cluster import check
from advisor.actions.editing.edit_effects import EditEffects
from advisor.actions.editing.shared_edits import SharedEdit
from advisor.actions.fix.advice_result import AdviceResult
from advisor.actions.fix.fixable import list_fixable_findings
from advisor.actions.fix.migrate import MigrationResult
from advisor.changes.losses import describe_other_losses
from advisor.decisions.wording.field_titles import generalize_path
from advisor.formats.base import FieldEdit
from advisor.formats.input_files import Role
from advisor.formats.registry import get_reader
from advisor.formats.steps.command_blocks import format_steps
from advisor.model import paths
from advisor.model.text import printable
from advisor.report.changes.edit_effects import describe_edit_effects, list_rollout_steps
from advisor.report.layout.screen import Cell, Screen, Style, join_blocks
from advisor.report.wording.fields import name_setting
from advisor.report.wording.findings import finding_lines, format_position
from advisor.report.wording.losses import loss_data
from advisor.report.wording.repairs import (
    RepairView,
    added_findings_data,
    describe_rollout,
    difference_lines,
    differences_data,
    field_change_data,
    format_added_finding,
    format_repairs,
    migration_data,
    migration_lines,
    repairs_data,
    summarize_fix_counts,
    unapplied_data,
)
from advisor.rules import Severity
from advisor.rules.architecture import ENVIRONMENT_PATH
from advisor.text import capitalize_first, format_count, join_words, pluralize

if TYPE_CHECKING:
    from advisor.actions.fix.repair import RepairOutcome
    from advisor.actions.loading.cluster import Cluster
    from advisor.actions.upgrade.plan import UpgradeResult
    from advisor.store.designs import DesignStore

_NODE_GROUP_PATH: Final = re.compile(r"^nodes\.pools\[[^\]]+\]\.")
_LINE: Final = ", line "
_MAX_SEPARATE_GROUPS: Final = 3


def advice_data(advice: AdviceResult) -> dict[str, Any]:
    """Return the advice as JSON-compatible values."""
    return repairs_data(advice.repairs, advice.cluster.reference) | {
        "diff": advice.format_diff(hide_free_text=True),
        "renamed_keys": [
            {"rule": f.finding.rule, "line": f.mark.line, "old": f.place[-1], "new": f.rename}
            for f in advice.renamed_keys
        ],
        "file_errors": [
            {
                "rule": f.finding.rule,
                "severity": f.finding.severity.value,
                "message": f.finding.message,
                "remedy": f.finding.remedy,
                "line": f.mark.line,
            }
            for f in advice.remaining_file_findings
        ],
        "field_edits": [
            {"path": e.path, "where": e.where, "effect": e.effect, "made": e.made}
            | ({"step": e.step} if e.step else {})
            for e in advice.field_edits
        ],
        "unwritten": advice.edit_error and advice.edit_error.message,
        "risks": list(advice.risks),
        "losses": [loss_data(loss) for loss in advice.losses],
        "upgrade_commands": [c.line for c in advice.upgrade.commands(0)] if advice.upgrade else [],
        "commands": list(advice.rollout.commands),
        "rollout_notes": list(advice.rollout.notes),
        "pauses": [{"after_commands": n, "text": text} for n, text in advice.rollout.pauses],
        "not_applied": unapplied_data(advice.transition.unapplied if advice.transition else ()),
        "added_findings": added_findings_data(advice.added_findings),
        "shared_edits": [_shared_edit_data(shared) for shared in advice.shared_edits],
        "live_cluster": [
            {"rule": f.rule, "severity": f.severity.value, "message": f.message}
            for f in advice.transition_findings
        ],
    }


def _shared_edit_data(shared: SharedEdit) -> dict[str, Any]:
    return {
        "deployment": shared.name,
        "files": list(shared.files),
        "changes": None if shared.changes is None else list(map(field_change_data, shared.changes)),
        "added_findings": added_findings_data(shared.added_findings),
    }


def _format_shared_edit(shared: SharedEdit, screen: Screen) -> Iterator[str]:
    files = ", ".join(printable(name, 300) for name in shared.files)
    title = f"{printable(shared.name, 300)} (reads {files})"
    yield from screen.wrap(title, indent="  ", hanging="    ")
    view = RepairView(screen, has_diff=True)
    lines = [
        f"{view.describe_change(change)} ({describe_rollout(change.how)})"
        for change in shared.changes or ()
    ]
    lines += [f"New finding {format_added_finding(added)}" for added in shared.added_findings]
    if shared.changes is None:
        lines = ["The effect is unknown. Review its plan."]
    for line in lines or ["No setting that k8s-advisor reads changes. Review its plan."]:
        yield from screen.wrap(line, indent=" " * 6, hanging="    ")


def format_edit_reasons(
    advice: AdviceResult, screen: Screen, *, rule_ids: Sequence[str] = ()
) -> Iterator[list[str]]:
    """Yield blocks: the losses, the verdict, each edit, and each finding that remains.

    ``rule_ids`` are the rules that the user asked to fix.
    """
    yield screen.format_notes(
        Cell(text, Style.BAD) for text in describe_other_losses(advice.losses)
    )
    verdict, *details = _describe_result(advice, rule_ids)
    yield screen.wrap(verdict, Style.BOLD) + screen.wrap_each(details)
    yield screen.wrap_each(
        f'{key.finding.rule}: Renamed the key "{printable(str(key.place[-1]))}" on line '
        f'{key.mark.line} to "{key.rename}".'
        for key in advice.renamed_keys
    )
    view = RepairView(screen, has_diff=True, with_losses=bool(advice.upgrade))
    yield from format_repairs(advice.repairs, view)
    lines = []
    for check_result in advice.remaining_file_findings:
        place = f"File: {format_position(check_result.mark)} (after the changes)"
        lines += finding_lines(check_result.finding, place=place, screen=screen)
    yield _add_title("Findings about the file itself", lines, screen)
    yield from format_side_effects(advice, screen)


def _add_title(title: str, lines: list[str], screen: Screen) -> list[str]:
    return screen.wrap(title, Style.BOLD) + lines if lines else []


def format_side_effects(advice: AdviceResult, screen: Screen) -> Iterator[list[str]]:
    """Yield the risks of the edits, and the other deployments that they change."""
    risks = [
        line
        for finding in advice.transition_findings
        for line in finding_lines(replace(finding, path=""), screen=screen)
    ]
    yield _add_title("Risks of applying these changes to a running cluster:", risks, screen)
    shared = [line for edit in advice.shared_edits for line in _format_shared_edit(edit, screen)]
    yield _add_title("Other deployments that use the edited files:", shared, screen)


def _describe_result(advice: AdviceResult, rule_ids: Sequence[str]) -> Iterator[str]:
    keys = (
        f"{format_count(len(advice.renamed_keys), 'key')} renamed; " if advice.renamed_keys else ""
    )
    left = ""
    for severity in (Severity.ERROR, Severity.WARNING):
        number = sum(each.finding.severity is severity for each in advice.remaining_file_findings)
        left += f"; {format_count(number, severity.value)} remaining in the file" if number else ""
    if advice.shared_edits:
        others = format_count(len(advice.shared_edits), "other deployment")
        left += f"; edited files are shared with {others}"
    yield f"{capitalize_first(keys + summarize_fix_counts(advice.repairs))}{left}."
    if hint := suggest_environment(advice.cluster, advice.repairs, rule_ids):
        yield hint
    if advice.edit_error is not None:
        yield f"Cannot apply the changes to the file: {advice.edit_error.message}"
        if advice.edit_error.hint:
            yield f"Hint: {advice.edit_error.hint}"
    elif not (advice.diff or hint):
        yield (
            "The file needs no automatic changes."
            if advice.complete and not advice.repairs.left
            else "No automatic changes were made to the file."
        )


def suggest_environment(cluster: Cluster, repairs: RepairOutcome, rule_ids: Sequence[str]) -> str:
    """Name those of ``rule_ids`` that need ``--environment``; empty if there are none."""
    if not rule_ids:
        return ""
    named = {cluster.context.rules.rule(rule_id).id for rule_id in rule_ids}
    named -= {entry.finding.rule for entry in repairs.applied}
    waiting = {
        finding.rule
        for finding in cluster.design_evaluation.findings.not_evaluated
        if finding.rule in named and ENVIRONMENT_PATH in finding.missing
    }
    if not waiting:
        return ""
    return (
        f"Cannot evaluate {join_words(sorted(waiting))}, because the input does not say whether "
        f"this is production. Add --environment production."
    )


def describe_fixable_warnings(advice: AdviceResult) -> str:
    """Count the warnings that have a fix but were not requested; empty if there are none."""
    fixed = {rule for fix in advice.repairs.made for rule in fix.effect.clears}
    count = sum(
        each.severity is Severity.WARNING and each.rule not in fixed
        for each in list_fixable_findings(check(advice.cluster))
    )
    return (
        f"{format_count(count, 'warning has', 'warnings have')} an automatic fix" if count else ""
    )


def format_manual_steps(
    advice: AdviceResult, screen: Screen, store: DesignStore, *, in_place: bool
) -> Iterator[str]:
    """List what the user must do besides applying the diff, which ``in_place`` does for them.

    Any script for the steps is saved in ``store``.
    """
    if not advice.editable:
        yield from _format_steps_for_generated_input(advice, screen)
    yield from _format_field_edits(
        advice.field_edits, "Changed" if in_place else "Would change", screen
    )
    yield from screen.wrap_each(advice.verified_edit.copies if advice.verified_edit else ())
    for file in advice.extra_files:
        yield (
            f"\nBefore you apply the changes, create this file at the path that the diff refers "
            f"to: {file.about}"
        )
        yield file.text.rstrip()
    if advice.lost_settings:
        yield from screen.wrap(
            f"Manual step: review these settings, which have no containerd equivalent: "
            f"{', '.join(advice.lost_settings)}."
        )
    if not in_place and any(".." in PurePath(name).parts for name in advice.files):
        yield from screen.wrap(
            'patch rejects paths that contain "..". Use --in-place, or run fix in a directory '
            "that contains both the root module and the modules that it calls."
        )
    effects = EditEffects(
        advice.transition,
        advice.replaced_groups,
        advice.risks,
        () if advice.upgrade else advice.added_findings,  # the upgrade step lists them
        advice.rollout,
        advice.losses,
    )
    steps = [*describe_edit_effects(effects), *list_rollout_steps(effects, store)]
    yield from format_steps(steps, screen.wrap)
    if advice.upgrade is not None:
        yield from _format_upgrade_step(advice.upgrade, advice.files, screen, store)
    reader, files = get_reader(advice.imported.source), advice.cluster.input.files
    has_commands = advice.upgrade is not None or bool(advice.rollout.commands)
    if advice.edits and not has_commands and (command := reader.review_command):
        if files[0].role is Role.TERRAGRUNT:
            command = command.replace("terraform ", "terragrunt ")
        yield f"Review the effect before you apply the changes: {command}"


def _format_field_edits(
    edits: Sequence[FieldEdit], automatic_verb: str, screen: Screen
) -> Iterator[str]:
    """Say where each field changes, and say it once for many node groups with the same edit."""
    alike: dict[tuple[str, bool, str, str], list[FieldEdit]] = {}
    for edit in edits:
        field = _NODE_GROUP_PATH.sub("", edit.path)
        file = edit.where.partition(_LINE)[0]
        alike.setdefault((field, edit.made, file, edit.step or edit.effect), []).append(edit)
    for (_, made, file, effect), same in alike.items():
        verb = automatic_verb if made else "Manually change"
        changes = [f"{name_setting(edit.path)} at {printable(edit.where, 300)}" for edit in same]
        lines = list(dict.fromkeys(edit.where.partition(_LINE)[2] for edit in same))
        if len(same) > _MAX_SEPARATE_GROUPS and all(map(str.isdecimal, lines)):
            place = f"{printable(file, 300)}, {pluralize('line', len(lines))} {join_words(lines)}"
            setting = name_setting(generalize_path(same[0].path))
            changes = [f"{setting} of {len(same)} node groups at {place}"]
        for change in changes:
            yield from screen.wrap(f"{verb} {change}: {effect}.")


def _format_upgrade_step(
    result: UpgradeResult, texts: Mapping[str, str], screen: Screen, store: DesignStore
) -> Iterator[str]:
    from advisor.report.upgrade.commands import list_shown_steps  # other advice needs no planner
    from advisor.report.upgrade.steps import describe_step_prerequisites

    yield from screen.wrap_each(describe_step_prerequisites(result.plan, result.files[0]))
    yield f"This is the first step of the upgrade plan. Read it first: {result.upgrade_command()}"
    yield "After the edit, roll out the step:"
    yield from format_steps(list_shown_steps(result, 0, store, texts), screen.wrap)


def _format_steps_for_generated_input(advice: AdviceResult, screen: Screen) -> Iterator[str]:
    """Name the resource address of each change, because the source files are not available."""
    fixes = (unfixed.manual_fix for unfixed in advice.repairs.left if unfixed.manual_fix)
    for change in (change for fix in fixes for change in fix.changes):
        if mark := advice.imported.locate_field(change.path):
            yield from screen.wrap(
                f"Manually change {name_setting(change.path)} at {printable(mark.spot, 300)}."
            )
    yield (
        f"{advice.cluster.input.name} is a generated file. To get a diff, pass the directory that "
        f"contains its source files."
    )


def migration_result_text(result: MigrationResult, screen: Screen) -> str:
    """Render the migration steps and the design changes for each candidate tool."""
    lines = migration_lines(result.migration, screen)
    for tool, design in result.successors.items():
        lines += [
            "",
            *difference_lines(
                tool, paths.list_changed_fields(result.cluster.design, design), screen
            ),
        ]
    return join_blocks(lines)


def migration_result_data(result: MigrationResult) -> dict[str, Any]:
    """Return the migration as JSON-compatible values."""
    return {
        "design": result.cluster.reference,
        "migration": migration_data(result.migration),
        "changes": {
            tool: differences_data(paths.list_changed_fields(result.cluster.design, design))
            for tool, design in result.successors.items()
        },
    }
