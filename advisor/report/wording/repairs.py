"""Render applied fixes and migration plans as text and JSON."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.actions.editing.field_change import FixFieldChange
from advisor.actions.fix.finding_fix import NEEDS_MANUAL_DECISION
from advisor.actions.fix.repair import Repair, RepairOutcome, UnfixedFinding
from advisor.changes.losses import describe_loss, describe_other_losses
from advisor.changes.update_behavior import FieldUpdate, UpdateBehavior
from advisor.model.text import format_yaml_scalar, printable
from advisor.report.layout.screen import DEFAULT_SCREEN, Cell, Screen, Style
from advisor.report.wording.effects import describe_effect
from advisor.report.wording.fields import name_setting
from advisor.report.wording.losses import loss_data
from advisor.text import format_count, join_sentences, join_words

if TYPE_CHECKING:
    from advisor.formats.kube_aws.migration import MigrationPlan
    from advisor.rules import Finding

_ROLLOUT_LABELS: Final = {
    UpdateBehavior.IN_PLACE: "updates in place",
    UpdateBehavior.ROLLS: "replaces instances in a rolling update",
    UpdateBehavior.NEW_GROUP: "requires a replacement node group",
    UpdateBehavior.UNKNOWN: "has an unknown effect",
    UpdateBehavior.MANUAL: "requires manual steps",
    UpdateBehavior.NEW_CLUSTER: "requires a new cluster",
}
_MARGIN: Final = "  "
_INDENT: Final = " " * 6


def describe_rollout(how: UpdateBehavior | None) -> str:
    """Return the display text for how a change reaches a running cluster; empty if unknown."""
    return "" if how is None else _ROLLOUT_LABELS[how]


def describe_unapplied(updates: Iterable[FieldUpdate]) -> Iterator[str]:
    """Name the changes that the tool never makes to a running cluster, and what they take."""
    settings: dict[tuple[UpdateBehavior, str], dict[str, None]] = {}
    for update in updates:
        alike = settings.setdefault((update.behavior, update.instruction), {})
        alike[f'"{name_setting(update.path)}"'] = None
    for (behavior, instruction), names in settings.items():
        yield join_sentences(
            f"Not applied to a running cluster: a change of {join_words(list(names))} "
            f"{describe_rollout(behavior)}.",
            printable(instruction, 1_000),
        )


class RepairView(NamedTuple):
    """How to describe fixes."""

    screen: Screen
    has_diff: bool = False
    """True for another tool's files, whose reader has a diff and does not know design fields."""
    with_losses: bool = True

    def describe_change(self, change: FixFieldChange) -> str:
        """Return the field or its title, with the old and the new value."""
        if not self.has_diff:
            return format_field_change(change)
        return f"{name_setting(change.path)}: {value_text(change.old)} -> {value_text(change.new)}"


def format_repairs(repairs: RepairOutcome, view: RepairView) -> Iterator[list[str]]:
    """Yield a block of the fixes with their effects, and one of the unfixed findings."""
    screen, fixed = view.screen, []
    made, first_steps, unapplied = _separate_unapplied(repairs)
    for fix in made:
        fixed += _format_entry(fix.finding, fix.finding.title, _describe_repair(fix, view), screen)
    for step in first_steps:
        title = (
            f"{'Partly fixed' if step.skipped_groups else 'First step for'}: {step.finding.title}"
        )
        fixed += _format_entry(step.finding, title, _describe_repair(step, view), screen)
    if fixed:
        yield screen.wrap("Fixes", Style.BOLD) + fixed
    if unapplied:
        lines = screen.wrap("Edited, but not fixed on a running cluster", Style.BOLD)
        for fix in unapplied:
            facts = _describe_unapplied_fix(fix, view)
            lines += _format_entry(fix.finding, fix.finding.title, facts, screen)
        yield lines
    if repairs.left:
        lines = screen.wrap("Findings to fix manually", Style.BOLD)
        for left in repairs.left:
            facts = _describe_unfixed(left, view)
            lines += _format_entry(left.finding, left.finding.title, facts, screen)
        yield lines


def format_changed_settings(repairs: RepairOutcome, screen: Screen) -> list[str]:
    """Format the settings that each fix in a diff changes."""
    view, lines = RepairView(screen, has_diff=True), []
    for fix in (*repairs.made, *repairs.first_steps):
        changes = "; ".join(map(view.describe_change, fix.changes))
        lines += screen.wrap_after(Cell(f"{fix.finding.rule}  ", Style.INFO), changes)
    return lines


def _separate_unapplied(repairs: RepairOutcome) -> tuple[list[Repair], list[Repair], list[Repair]]:
    """Return the fixes and the first steps that reach the cluster, and the edits that do not."""
    return (
        [fix for fix in repairs.made if not fix.unapplied],
        [step for step in repairs.first_steps if not step.unapplied],
        [fix for fix in repairs.applied if fix.unapplied],
    )


def _describe_unapplied_fix(fix: Repair, view: RepairView) -> Iterator[str]:
    if not view.has_diff:  # a diff is followed by the effects of the whole edit
        yield from map(view.describe_change, fix.changes)
        yield from describe_unapplied(fix.unapplied)
    yield from describe_other_losses(fix.losses if view.with_losses else ())


def _describe_unfixed(left: UnfixedFinding, view: RepairView) -> Iterator[str]:
    if left.finding.about_file:  # its title does not name the setting
        yield left.finding.message
    if left.reason != NEEDS_MANUAL_DECISION:  # which the heading says for all
        yield f"Not fixed: {left.reason.rstrip('.')}."
    if left.manual_fix:
        for change in left.manual_fix.changes:
            yield f"Needs {view.describe_change(change)}"
    yield f"Remediation: {left.finding.remedy}"


def summarize_fix_counts(repairs: RepairOutcome) -> str:
    """Count the results: ``3 fixes`` or ``1 fix; 2 findings not fixed``."""
    left = f"; {format_count(len(repairs.left), 'finding')} not fixed" if repairs.left else ""
    made, first_steps, unapplied = _separate_unapplied(repairs)
    partial = sum(bool(step.skipped_groups) for step in first_steps)
    steps = f"; {format_count(partial, 'partial fix', 'partial fixes')}" if partial else ""
    if migrations := len(first_steps) - partial:
        steps += f"; {format_count(migrations, 'first step')}"
    if unapplied:
        steps += f"; {format_count(len(unapplied), 'edit')} that a running cluster does not get"
    return f"{format_count(len(made), 'fix', 'fixes')}{steps}{left}"


def repairs_data(repairs: RepairOutcome, reference: str) -> dict[str, Any]:
    """Return the fixes and unfixed findings for JSON."""
    return {
        "design": reference,
        "fixed": [_repair_data(each) for each in repairs.made],
        "first_steps": [_repair_data(step) for step in repairs.first_steps],
        "left": [_serialize_unfixed_finding(each) for each in repairs.left],
    }


def format_added_finding(finding: Finding) -> str:
    """Format a finding that an edit adds, such as ``NET-005 (warning): ...``."""
    return f"{finding.rule} ({finding.severity.value}): {finding.message}"


def added_findings_data(findings: Sequence[Finding]) -> list[dict[str, str]]:
    """Return the findings that an edit adds, for JSON."""
    return [
        {"rule": finding.rule, "severity": finding.severity.value, "message": finding.message}
        for finding in findings
    ]


def unapplied_data(updates: Iterable[FieldUpdate]) -> list[dict[str, str]]:
    """Return the changes that never reach a running cluster, for JSON."""
    return [
        {"path": update.path, "how": update.behavior.value, "instruction": update.instruction}
        for update in updates
    ]


def field_change_data(change: FixFieldChange) -> dict[str, Any]:
    """Return a field change for JSON."""
    how = {"how": change.how.value} if change.how else {}
    return {"path": change.path, "old": change.old, "new": change.new} | how


def format_field_change(change: FixFieldChange) -> str:
    """Format a field change, such as ``etcd.members: 2 -> 3``."""
    return f"{change.path}: {value_text(change.old)} -> {value_text(change.new)}"


def value_text(value: Any) -> str:
    """Format a value on one line in design file syntax."""
    if value is None:
        return "(not set)"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str):
        return printable(format_yaml_scalar(value), 200)
    if isinstance(value, Mapping):
        return f"{{{', '.join(f'{key}: {value_text(each)}' for key, each in value.items())}}}"
    if isinstance(value, Sequence):
        return f"[{', '.join(value_text(each) for each in value)}]"
    return str(value)


def _format_entry(finding: Finding, title: str, facts: Iterable[str], screen: Screen) -> list[str]:
    label = Cell(f"{finding.rule}  ", Style.INFO)
    lines = screen.wrap_after(label, printable(title, 200), indent=_MARGIN)
    return lines + [line for fact in facts for line in screen.wrap(fact, indent=_INDENT)]


def _describe_repair(fix: Repair, view: RepairView) -> Iterator[str]:
    if not view.has_diff:
        yield from map(view.describe_change, fix.changes)
    behaviors = dict.fromkeys(change.how for change in fix.changes)
    disruptive = (how for how in behaviors if how not in (None, UpdateBehavior.IN_PLACE))
    if impact := "; ".join(map(describe_rollout, disruptive)):
        yield f"On a running cluster, this change {impact}."
    yield from map(describe_loss, fix.losses if view.with_losses else ())
    # That its own finding goes away is no news.
    effect = describe_effect(replace(fix.effect, clears=(), errors=0))
    others = ", ".join(rule for rule in fix.effect.clears if rule != fix.finding.rule)
    yield join_sentences(
        f"Effect: {effect}." if effect != "no change" else "",
        f"Also resolves {others}." if others else "",
        f"New findings: {', '.join(fix.effect.appears)}." if fix.effect.appears else "",
    )


def _repair_data(made: Repair) -> dict[str, Any]:
    effect = made.effect
    return {
        "rule": made.finding.rule,
        "title": made.finding.title,
        "changes": [field_change_data(change) for change in made.changes],
        "usd_per_month": str(effect.usd),
        "usd_per_month_at_maximum": str(effect.usd_at_maximum),
        "serving_minutes_per_year": round(effect.serving_minutes, 3),
        "api_minutes_per_year": round(effect.api_minutes, 3),
        "clears": list(effect.clears),
        "appears": list(effect.appears),
        "losses": [loss_data(loss) for loss in made.losses],
        "skipped_node_groups": sorted(made.skipped_groups),
        "not_applied": unapplied_data(made.unapplied),
    }


def _serialize_unfixed_finding(left: UnfixedFinding) -> dict[str, Any]:
    finding = left.finding
    return {
        "rule": finding.rule,
        "title": finding.title,
        "severity": finding.severity.value,
        "reason": left.reason,
        "remedy": finding.remedy,
        "manual_fix": left.manual_fix and _repair_data(left.manual_fix),
    }


_LONGEST: Final = 120
_MIGRATION_PART_LABELS: Final = {"machine images": "AMIs", "node pools": "node groups"}

FieldDifference = tuple[str, Any, Any]
"""A field path with its old and new value."""


def migration_lines(proposal: MigrationPlan, screen: Screen = DEFAULT_SCREEN) -> list[str]:
    """Render a migration plan: replacements, steps and what cannot be migrated."""
    lines = [*screen.wrap("Migration proposal", Style.BOLD), ""]
    lines += screen.wrap(
        "kube-aws is retired, and no other tool can adopt its clusters. Build a new cluster "
        "alongside the existing one.",
        indent=_MARGIN,
    )
    for part in proposal.replacements:
        place = f" (line {part.mark.line})" if part.mark else ""
        title = _MIGRATION_PART_LABELS.get(part.part, part.part) + place
        lines += ["", *screen.wrap(title, indent=_MARGIN)]
        for label, text in (("current", part.today), ("kops", part.kops), ("EKS", part.eks)):
            lines += screen.wrap(
                f"{label}: {printable(text, 400)}", indent=_INDENT, hanging=_MARGIN
            )
    lines += ["", *screen.wrap("Migration steps", Style.BOLD, _MARGIN), ""]
    for number, step in enumerate(proposal.steps, 1):
        lines += screen.wrap_after(f"{number}. ", step, indent=_MARGIN)
    lines += ["", *screen.wrap("What cannot be migrated", Style.BOLD, _MARGIN), ""]
    for lost in proposal.lost:
        lines += screen.wrap_after("- ", lost, indent=_MARGIN)
    return lines


def difference_lines(
    tool: str, differences: Sequence[FieldDifference], screen: Screen
) -> list[str]:
    """List the fields that change in a migration to ``tool``, with old and new values."""
    lines = [*screen.wrap(f"Design changes for {tool}", Style.BOLD, _MARGIN), ""]
    for path, old, new in differences:
        text = f"{path}: {_abbreviate_value(old)} -> {_abbreviate_value(new)}"
        lines += screen.wrap(text, indent=_MARGIN, hanging="    ")
    return lines


def _abbreviate_value(value: Any) -> str:
    """Abbreviate a value. A list of sections is shown as its length."""
    if isinstance(value, list) and value and isinstance(value[0], dict):
        return format_count(len(value), "entry", "entries")
    return "none" if value == [] else printable(value_text(value), _LONGEST)


def migration_data(proposal: MigrationPlan) -> dict[str, Any]:
    """Return a migration plan for JSON."""
    return {
        "replacements": [
            {
                "part": each.part,
                "today": each.today,
                "kops": each.kops,
                "eks": each.eks,
                "line": each.mark.line if each.mark else None,
            }
            for each in proposal.replacements
        ],
        "steps": list(proposal.steps),
        "lost": list(proposal.lost),
    }


def differences_data(differences: Sequence[FieldDifference]) -> list[dict[str, Any]]:
    """Return the changed fields for JSON."""
    return [{"path": path, "old": old, "new": new} for path, old, new in differences]
