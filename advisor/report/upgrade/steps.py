"""The sections for the steps of an upgrade plan, and the schedule that follows them."""

from __future__ import annotations

import difflib
import math
from collections.abc import Iterable, Iterator
from datetime import timedelta
from typing import Final

from advisor.actions.upgrade.files import SEPARATE_SHARED_VALUES, StepFiles
from advisor.actions.upgrade.plan import UpgradeResult
from advisor.model.text import printable
from advisor.report.check.ci_results import strip_control_characters
from advisor.report.document import Section
from advisor.report.upgrade.section import build_section
from advisor.report.wording.repairs import format_added_finding
from advisor.text import capitalize_first, pluralize
from advisor.upgrade import Step, UpgradePlan

_SURGE: Final = 4
"""The number of nodes per surge node at a ``maxSurge`` of 25%."""
_WEEK: Final = timedelta(days=7)


def _step_title(step: Step) -> str:
    return f"Step {step.number}" if step.number else f"Intermediate stop on {step.rung.end}"


def name_step(step: Step) -> str:
    """Return the step's name for use inside a sentence."""
    return f"step {step.number}" if step.number else f"the intermediate stop on {step.rung.end}"


def build_step_section(result: UpgradeResult, position: int, commands: Iterable[str]) -> Section:
    """Return the file changes, ``commands`` and notes of one step."""
    plan = result.plan
    step = plan.steps[position]
    rung = step.rung
    climb = "" if rung.stop else f"   {rung.start} -> {step.version}"
    tool = f"   kops {rung.release.patch}" if rung.release else ""
    title = (
        f"{_step_title(step)}{climb}{tool}   {step.minutes:.0f} min   API downtime "
        f"{step.api_minutes:.0f} min"
    )
    lines = [f"Why: {rung.why}"] if rung.why else []
    code: list[str] = []
    file = result.files[position] if result.files else None
    if file is not None:
        lines += _describe_file_problems(file)
        lines += file.risks
        code += ["File changes:", *(f"  {line}" for line in _describe_file_changes(file))]
    after = [
        *commands,
        *_describe_step_breaking_changes(plan, step),
        *_describe_component_versions(plan, step),
    ]
    if file is not None and file.lost:
        after.append(f"Review manually: containerd has no equivalent for {', '.join(file.lost)}.")
    return build_section(title, lines, code, after)


def describe_other_clusters(file: StepFiles) -> list[str]:
    """Return the required change for a step that would move other clusters too, if it does."""
    if file.other_clusters is None:
        return []
    return [f"{capitalize_first(file.other_clusters.message)}. {SEPARATE_SHARED_VALUES}"]


def _describe_file_problems(file: StepFiles) -> list[str]:
    return [
        *(f"Do not apply this step yet. {line}" for line in describe_other_clusters(file)),
        *(f"{file.evaluated} rejects this file: {reason}" for reason in file.refused),
        *(f"Not fixed: {change.what.what}. {change.what.do}." for change in file.unfixed),
        *(f"New finding {format_added_finding(finding)}" for finding in file.added_findings),
    ]


def describe_step_prerequisites(plan: UpgradePlan, file: StepFiles) -> Iterator[str]:
    """Yield what the user must still do, for a step that is shown without the rest of the plan."""
    yield from map(strip_control_characters, _describe_file_problems(file))
    for each in plan.met:
        if each.blocks:
            yield f"Required change: {each.what.what}. {each.what.do}."
    yield from (each.how for each in plan.manual_steps if each.comes_first)
    later = (each for each in plan.manual_steps if not each.comes_first)
    if manual := ", ".join(printable(each.name, 200) for each in later):
        yield f"The full plan (-v) has manual steps for: {manual}."


def _describe_file_changes(files: StepFiles) -> list[str]:
    lines = []
    for name in files.changed:
        prefix = f"{printable(name, 200)}, " if len(files.after) > 1 else ""
        lines += _list_changed_lines(prefix, files.before[name], files.after[name])
    return lines or ["none"]


def _list_changed_lines(prefix: str, before: str, after: str) -> list[str]:
    """Return the changed lines with their line numbers, grouping identical changes."""
    old, new = before.splitlines(), after.splitlines()
    alike: dict[tuple[str, ...], list[str]] = {}
    matcher = difflib.SequenceMatcher(None, old, new, autojunk=False)
    for tag, start, end, first, last in matcher.get_opcodes():
        if tag != "equal":
            gone = (f"- {printable(line, 200)}" for line in old[start:end])
            come = (f"+ {printable(line, 200)}" for line in new[first:last])
            alike.setdefault((*gone, *come), []).append(str(start + 1))
    found = []
    for lines, where in alike.items():
        found += [f"{prefix}{pluralize('line', len(where))} {', '.join(where)}", *lines]
    return found


def _describe_step_breaking_changes(plan: UpgradePlan, step: Step) -> Iterator[str]:
    changed = {s.path for each in plan.met if each.rung is not None for s in each.sights}
    for each in step.met:
        if (
            each.what.fix is None
            and each.what.order != "before"
            and changed.isdisjoint(s.path for s in each.sights)
        ):
            yield f"Note: {each.what.what}. {each.what.do}."
    if step.unseen:
        yield (
            f"Breaking changes that may affect your cluster: "
            f"{'. '.join(e.what for e in step.unseen)}."
        )


def _describe_component_versions(plan: UpgradePlan, step: Step) -> Iterator[str]:
    release = step.rung.release
    brought = []
    if release is not None:
        if etcd := release.etcd_for(step.rung.end):
            brought.append(f"etcd {etcd}")
        if release.cilium and plan.design.network.cni.startswith("cilium"):
            brought.append(f"Cilium {release.cilium}")
    if brought:
        yield f"This step installs {' and '.join(brought)}."
    named = [each for each in step.addons if not (release and each.addon == "cilium")]
    versions = [f"{each.addon} {each.recommended}" for each in named if each.recommended]
    if versions:
        yield f"Recommended add-on versions: {', '.join(versions)}."
    for each in step.addons:
        if not each.recommended or (not each.minimum and each.addon == "cilium"):
            yield f"{each.addon}: {each.note}."
    if step.fixes_until and not step.rung.stop:
        support = "Standard support" if plan.design.control_plane.managed else "Upstream support"
        past = step.fixes_until < plan.today
        yield f"{support} for {step.rung.end} {'ended' if past else 'ends'} on {step.fixes_until}."


def describe_rollback_and_schedule(plan: UpgradePlan) -> list[str]:
    """Return how to undo a step, how to speed it up, and the date of the last one."""
    lines = []
    if plan.design.control_plane.managed:
        lines.append(
            "Rollback: within 7 days of a step, you can go back by one minor version. Roll back "
            "the nodes first, then run aws eks update-cluster-version with the previous version. "
            "After the next step, the previous step can no longer be rolled back."
        )
    elif plan.kops:
        lines.append(
            "Rollback: not possible after etcd is upgraded. Restore an etcd backup instead."
        )
        if saved := _suggest_max_surge(plan):
            lines.append(saved)
    weeks = len(plan.steps) - 1
    if weeks:
        lines.append(f"At one step per week, the upgrade finishes on {plan.today + weeks * _WEEK}.")
    return lines


def _suggest_max_surge(plan: UpgradePlan) -> str:
    pools = [p for p in plan.design.nodes.pools if p.desired >= _SURGE and not p.rollout.max_surge]
    if not pools or any(pool.rollout.max_unavailable for pool in pools):
        return ""
    longest = max(pools, key=lambda pool: pool.desired)
    step = plan.steps[-1]
    per_node = (step.minutes - step.plane_minutes) / sum(p.desired for p in plan.design.nodes.pools)
    surge = math.ceil(longest.desired / _SURGE)  # kops rounds a percentage up
    less = per_node * (longest.desired - math.ceil(longest.desired / surge))
    if less < 1:
        return ""
    return (
        f'To save time, set rollingUpdate.maxSurge: 25% on instance group "{longest.name}". A '
        f"step then takes {step.minutes - less:.0f} minutes instead of {step.minutes:.0f}."
    )
