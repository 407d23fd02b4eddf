"""The first screen of an upgrade plan: the verdict, what needs attention, and the steps."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import PurePath
from typing import Final

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.model.gaps import GapKind
from advisor.model.text import printable
from advisor.report.check.ci_results import strip_control_characters
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.upgrade.migration import list_in_place_risks, list_migration_phases
from advisor.report.upgrade.preparation import (
    describe_blocking_budgets,
    describe_breaking_change,
    describe_components,
    describe_failing_insights,
    describe_removed_apis,
    describe_unusable_files,
    is_fixed_by_step,
)
from advisor.report.upgrade.steps import name_step
from advisor.report.upgrade.summary import format_plan_title, summarize_plan
from advisor.report.wording.gaps import describe_gaps, summarize_gaps
from advisor.report.wording.repairs import format_added_finding
from advisor.rules import Severity
from advisor.text import capitalize_first, format_count, join_sentences
from advisor.upgrade.planning import group_required_changes

_MAX_STEPS: Final = 9
_MAX_OBJECTS: Final = 3
_MAX_REVIEW_ITEMS: Final = 3
_ENDANGERS_DATA: Final = re.compile("data loss|quorum")
"""Matches the breaking changes that are shown even if the files cannot confirm them."""


def summarize_upgrade(result: UpgradeResult, screen: Screen) -> str:
    """Render the plan without its commands. Blockers and risks are never left out."""
    blocking = [gap for gap in result.gaps if gap.kind is GapKind.AWS]  # they block the plan
    others = [gap for gap in result.gaps if gap not in blocking]
    major_gaps, minor_gaps = summarize_gaps(others, screen.width)
    header = [
        *screen.wrap(strip_control_characters(format_plan_title(result.plan)), Style.BOLD),
        *screen.wrap_each(summarize_plan(result, is_brief=True)),
        *screen.wrap_each([*describe_gaps(blocking), *major_gaps], Style.WARNING),
    ]
    if not result.plan.steps:
        return join_blocks(header, screen.format_notes([minor_gaps]))
    format_body = _format_migration if result.new_cluster else _format_in_place_upgrade
    return join_blocks(header, *format_body(result, minor_gaps, screen))


def _format_migration(result: UpgradeResult, gaps: str, screen: Screen) -> Iterator[list[str]]:
    phases = [phase for phase in list_migration_phases(result) if phase[0][0].isdigit()]
    yield _format_items("Risks of an in-place upgrade", list_in_place_risks(result.plan), screen)
    yield [line for title, _, _ in phases for line in screen.wrap_after(title[:3], title[3:])]
    hint = _refer_to_details("the commands of every phase", screen)
    notes = (Cell(f"Take a full backup first. {hint}"), gaps)
    save = replace(result, target=result.plan.end).upgrade_arguments(
        "--new-cluster", "--name", "next"
    )
    yield screen.format_notes(notes) + screen.format_command("Design the new cluster", *save)


def _format_in_place_upgrade(
    result: UpgradeResult, gaps: str, screen: Screen
) -> Iterator[list[str]]:
    required, to_review = _list_manual_changes(result, screen)
    serious = [text for text in to_review if _ENDANGERS_DATA.search(text)]
    others = [text for text in to_review if text not in serious]
    warnings = [
        *_list_risks(result),
        *serious,
        *_abbreviate(others, _MAX_REVIEW_ITEMS, "item", screen),
    ]
    first = [each.how for each in result.plan.manual_steps if each.comes_first]
    yield _format_items("Required changes", [*first, *required], screen)
    yield _format_items("Review before you upgrade", warnings, screen)
    yield _format_steps(result, screen)
    unseen = sum(len(step.unseen) for step in result.plan.steps)
    undetected = f"{format_count(unseen, 'breaking change')} can be checked only in the cluster."
    insights_note = strip_control_characters(result.insights.note) if result.insights else ""
    hint = _refer_to_details(
        "the checks to run first, the commands of each step and how to roll back", screen
    )
    notes = (
        Cell(_describe_manual_components(result, screen)),
        join_sentences(undetected if unseen else "", hint),
        join_sentences(insights_note, _describe_manifest_search(result), gaps),
    )
    yield screen.format_notes(notes) + _format_next_command(result, screen)


def _format_items(title: str, items: Sequence[str], screen: Screen) -> list[str]:
    return format_list(title, map(strip_control_characters, items), screen)


def _abbreviate(items: Sequence[str], limit: int, noun: str, screen: Screen) -> list[str]:
    """Keep the first items, and count the others."""
    if len(items) <= limit + 1:
        return list(items)
    return [
        *items[:limit],
        _refer_to_details(format_count(len(items) - limit, f"more {noun}"), screen),
    ]


def _refer_to_details(subject: str, screen: Screen) -> str:
    return f"See Details for {subject}." if screen.has_details else f"Add -v for {subject}."


def _list_manual_changes(result: UpgradeResult, screen: Screen) -> tuple[list[str], list[str]]:
    """Return the changes that the user must make, and the detected ones that need a review."""
    plan = result.plan
    groups = group_required_changes(plan.met)
    grouped = {change for group in groups for change in group}
    others = [change for change in plan.met if change not in grouped]
    groups += tuple((change,) for change in others if change.blocks)
    required = [
        *describe_unusable_files(result),
        *(
            describe_breaking_change(group, result)
            for group in groups
            if not is_fixed_by_step(group[0], result)
        ),
        *describe_failing_insights(result),
        *_abbreviate(describe_removed_apis(result), _MAX_OBJECTS, "object", screen),
        *_abbreviate(
            [f"A PDB blocks node drains: {line}" for line in describe_blocking_budgets(result)],
            _MAX_OBJECTS,
            "PDB",
            screen,
        ),
    ]
    pending = sorted((c for c in others if not c.blocks), key=lambda c: c.what.order != "before")
    to_review = [describe_breaking_change((change,), result) for change in pending]
    to_review += (
        f"Before {name_step(step)}: {change.what}. {change.do}."
        for step in plan.steps
        for change in step.unseen
        if _ENDANGERS_DATA.search(change.what)
    )
    return required, to_review


def _list_risks(result: UpgradeResult) -> list[str]:
    """Return each risk of the steps once, starting with the loss of data."""
    risks = [component.how for component in result.plan.inventory if component.erases_data]
    for step, file in zip(result.plan.steps, result.files, strict=False):
        risks += file.risks
        risks += (
            f"The file for {name_step(step)} adds {format_added_finding(finding)}"
            for finding in file.added_findings
            if finding.severity is Severity.ERROR and not file.needs_manual_change
        )
        if file.lost:
            risks.append(f"containerd has no equivalent for {', '.join(file.lost)}.")
    return list(dict.fromkeys(risks))


def _format_steps(result: UpgradeResult, screen: Screen) -> list[str]:
    plan = result.plan
    support = "Standard support ends" if plan.design.control_plane.managed else "Support ends"
    header = ("Step", "Kubernetes", "kops", "Duration", "API downtime", support, "Edits")
    rows = [_build_step_row(result, position) for position in range(len(plan.steps))]
    if len(rows) > _MAX_STEPS:
        hidden = len(rows) - _MAX_STEPS + 1
        rows[_MAX_STEPS - 2 : -1] = [("...", f"{hidden} more", *[""] * (len(header) - 2))]
    used = [column for column in range(len(header)) if any(row[column] for row in rows)]
    return screen.format_table(
        [header[column] for column in used], [[row[column] for column in used] for row in rows]
    )


def _build_step_row(result: UpgradeResult, position: int) -> Row:
    step = result.plan.steps[position]
    rung = step.rung
    changed = result.files[position].changed if result.files and result.source.source else []
    edits = ", ".join(printable(PurePath(name).name, 200) for name in changed)
    return (
        str(step.number or "stop"),
        f"stays on {rung.end}" if rung.stop else f"{rung.start} -> {step.version}",
        rung.release.patch if rung.release else "",
        f"{step.minutes:.0f} min",
        f"{step.api_minutes:.0f} min" if step.api_minutes else "",
        str(step.fixes_until) if step.fixes_until and not rung.stop else "",
        format_count(len(changed), "file") if len(changed) > 2 else edits,
    )


def _describe_manual_components(result: UpgradeResult, screen: Screen) -> str:
    """Name what the commands of the plan leave at its old version."""
    if not (manual := [each for each in result.plan.manual_steps if not each.comes_first]):
        return ""
    if len(lines := describe_components(manual)) == 1:
        return strip_control_characters(f"Upgrade this manually. {lines[0]}")
    names = [f"{component.kind} {printable(component.name, 200)}" for component in manual]
    details = "Details" if screen.has_details else "-v"
    return f"Upgrade these manually, as {details} describes: {printable(', '.join(names), 600)}."


def _describe_manifest_search(result: UpgradeResult) -> str:
    search = result.manifests
    if not (search.searched or search.unreadable):
        return "Add --load MANIFESTS to find removed APIs and blocking PDBs."
    objects = format_count(len(search.old_apis), "object")
    skipped = f"; {len(search.unreadable)} could not be read" if search.unreadable else ""
    files = format_count(search.searched, "file")
    return f"Manifests: {objects} with removed API versions in {files}{skipped}."


def _format_next_command(result: UpgradeResult, screen: Screen) -> list[str]:
    if not (result.files and result.arguments):
        return []
    after = "After the required changes, " if result.blocked else ""
    if result.editable:
        label = f"{after}edit the files for {name_step(result.plan.steps[0])} and get its commands"
        arguments = result.upgrade_arguments("--step", "1", "--in-place")
    else:
        label = f"{after}write the files and commands of every step"
        arguments = result.upgrade_arguments("-o", "upgrade-steps")
    return screen.format_command(capitalize_first(label), *arguments)
