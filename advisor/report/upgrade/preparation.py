"""The sections to read before the first step: manual steps, inventory and required changes."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.actions.upgrade.verification import prevents_startup
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.report.document import Section
from advisor.report.upgrade.section import build_section
from advisor.report.upgrade.steps import describe_other_clusters, name_step
from advisor.report.wording.fields import name_setting
from advisor.report.wording.repairs import format_added_finding
from advisor.text import capitalize_first, format_count, pluralize
from advisor.upgrade import DetectedBreakingChange
from advisor.upgrade.inventory import Component
from advisor.upgrade.planning import group_required_changes
from advisor.versions import minor_version

_KIND: Final = re.compile(r"^[A-Z]\w+\.(spec\.)?")
"""The document kind prefix of a file path, which is omitted in reports."""
_LONGEST_VALUE: Final = 60


def build_preparation_sections(result: UpgradeResult) -> Iterator[Section]:
    """Yield the sections between the summary and the first step."""
    if manual := result.plan.manual_steps:
        title = "Manual steps: the commands of this plan do not upgrade these"
        yield build_section(title, describe_components(manual))
    automatic = [each for each in result.plan.inventory if not each.manual]
    yield build_section("What the steps upgrade", describe_components(automatic))
    yield from _build_insights_section(result)
    yield from _build_breaking_change_sections(result)
    yield from _build_removed_api_section(result)
    if budgets := describe_blocking_budgets(result):
        yield build_section(
            "PodDisruptionBudgets that would block a node roll",
            budgets,
        )
    edit = "Make a step's file changes before you run its commands. " if result.files else ""
    yield build_section(
        "How to follow the steps",
        [
            (
                f"{edit}Paste one block at a time into Bash or Zsh. A block stops at its first "
                "failure. Continue with the next block or step only if it succeeded."
            )
        ],
    )


def describe_blocking_budgets(result: UpgradeResult) -> list[str]:
    """Return a line for each PDB in the manifests that would block a drain."""
    budgets = result.manifests.blocking_budgets
    return [f'{pdb.file}, line {pdb.line}: "{pdb.name}". {pdb.reason}' for pdb in budgets]


def describe_components(components: Sequence[Component]) -> list[str]:
    """Return one line for each kind of component and way of upgrading it."""
    names: dict[tuple[str, str], list[str]] = {}
    for each in components:
        version = f" ({printable(each.version, 80)})" if each.version else ""
        names.setdefault((each.kind, each.how), []).append(printable(each.name, 200) + version)
    return [
        f"{capitalize_first(kind)} {', '.join(listed)}: {how}"
        for (kind, how), listed in names.items()
    ]


def describe_failing_insights(result: UpgradeResult) -> list[str]:
    """Return a line for each EKS upgrade insight that does not pass."""
    if not result.insights:
        return []
    return [
        f"{insight.status}: {insight.name}. {insight.reason} {insight.recommendation}"
        + (f" Affects: {', '.join(insight.resources)}." if insight.resources else "")
        for insight in result.insights.insights
        if insight.status != "PASSING"
    ]


def _build_insights_section(result: UpgradeResult) -> Iterator[Section]:
    if result.insights is None:
        return
    insights = result.insights.insights
    lines = describe_failing_insights(result)
    if insights:
        lines.append(f"{len(insights) - len(lines)} of {len(insights)} checks pass.")
    elif not result.insights.note:
        lines.append("EKS has no upgrade insights for this cluster yet.")
    yield build_section("EKS upgrade insights", [*lines, *filter(None, [result.insights.note])])


def _build_breaking_change_sections(result: UpgradeResult) -> Iterator[Section]:
    plan = result.plan
    here = group_required_changes(plan.met)
    required = [describe_breaking_change(each, result) for each in here]
    if lines := [*required, *describe_unusable_files(result)]:
        yield build_section("Required changes", lines)
    told_of = {each for group in here for each in group}
    mind = [each for each in plan.met if each not in told_of and each.what.order == "before"]
    if mind:
        yield build_section(
            "Review before you upgrade",
            [describe_breaking_change((each,), result) for each in mind],
        )
    # An interactive zsh would pass a comment to its command.
    checks = [each.partition("   # ") for each in result.inspection_commands]
    notes = [f"`{command}`: {note}." for command, _, note in checks if note]
    expected = (
        f"All nodes must run {minor_version(plan.start)} before step 1. Charts that this plan does "
        f"not name must support {plan.end} too. These commands are independent, and change nothing."
    )
    yield build_section(
        "Check the running cluster for issues that the file cannot show",
        [expected, *notes],
        code=["kubectl get nodes", "helm list -A", *(check[0] for check in checks)],
    )


def describe_unusable_files(result: UpgradeResult) -> Iterator[str]:
    """Yield why the files of a step cannot be applied as they are."""
    yield from [line for file in result.files for line in describe_other_clusters(file)][:1]
    for step, file in zip(result.plan.steps, result.files, strict=False):
        for each in file.refused:
            yield f"{file.evaluated} rejects the file for {name_step(step)}: {each}"
        for finding in file.added_findings:
            if file.needs_manual_change and prevents_startup(finding):
                yield (
                    f"The file for {name_step(step)} adds {format_added_finding(finding)} "
                    f"{finding.remedy}"
                )
        if file.refused:
            return


def describe_breaking_change(group: Sequence[DetectedBreakingChange], result: UpgradeResult) -> str:
    """Describe a breaking change: its location, its effect and how it is fixed."""
    first = group[0]
    marks = [mark for each in first.sights if (mark := result.source.locate_evidence(each))]
    lines = sorted({mark.line for mark in marks})
    place = f"{pluralize('line', len(lines))} {', '.join(map(str, lines))}" if lines else ""
    sight = first.sights[0]
    path = _KIND.sub("", sight.path)
    is_implied = sight.value is None or path.endswith(f".{sight.value}")
    value = "" if is_implied else f" = {_truncate_value(sight.value)}"
    if (
        result.source.imported
        and sight.place is None
        and path.partition(".")[0] in Design.model_fields
    ):
        path = name_setting(path)  # the user's files do not have this field
    where = f"{place}: {path}{value}" if place else f"{path}{value}"
    what = ". ".join(dict.fromkeys(each.what.what for each in group))
    if first.rung is None or not is_fixed_by_step(first, result):
        return f"{where}. {what}. {first.what.do}."
    fix = first.what.fix
    done = "removes" if fix and fix.remove and not fix.set else "changes"
    step = name_step(result.plan.steps[first.rung])
    subject = f"The file for {step}" if result.files else capitalize_first(step)
    return f"{where}. {what}. {subject} {done} this setting."


def is_fixed_by_step(change: DetectedBreakingChange, result: UpgradeResult) -> bool:
    """Return whether a step of the plan makes the change, so that the user need not."""
    if change.rung is None:
        return False
    return not (result.files and change in result.files[change.rung].unfixed)


def _truncate_value(value: Any) -> str:
    text = printable(str(value), 200)
    return text if len(text) <= _LONGEST_VALUE else f"...{text[-_LONGEST_VALUE:]}"


def describe_removed_apis(result: UpgradeResult) -> list[str]:
    """Return a line for each object in the manifests whose API version the upgrade removes."""
    lines = []
    for each in result.manifests.old_apis:
        since = f" (available since {each.api.use_since})" if each.api.use_since else ""
        use = f"Replacement: {each.api.use}{since}." if each.api.use else "There is no replacement."
        notes = f" Note: {each.api.mind}." if each.api.mind else ""
        removed = f"Kubernetes {each.api.removed}"
        if each.api.removed_by:
            removed = f"{each.api.removed_by}, which {removed} requires"
        lines.append(
            f"{printable(each.file, 200)}, line {each.line}: {each.api.kind} "
            f'"{printable(each.name, 80)}" uses {each.api.version}, which is removed in '
            f"{removed}. {use}{notes}"
        )
    return lines


def _build_removed_api_section(result: UpgradeResult) -> Iterator[Section]:
    if not result.manifests.searched and not result.manifests.unreadable:
        return
    lines = describe_removed_apis(result)
    lines += [f"Skipped: {each}." for each in result.manifests.unreadable]
    found = format_count(len(result.manifests.old_apis), "object")
    files = format_count(result.manifests.searched, "file")
    yield build_section(f"Manifests: {found} with removed API versions in {files}", lines)
