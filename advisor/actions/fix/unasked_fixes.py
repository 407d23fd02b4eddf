"""Say which fixes ``fix`` makes when it is given no rule, without editing the files.

The selection is that of ``fix``. A fix that only a trial edit could confirm is left out.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.actions.editing.fact_lookup import open_cluster_facts
from advisor.actions.fix.finding_fix import find_fix
from advisor.actions.fix.fix_selection import AssessedFix, FixSelector, moves_pods
from advisor.actions.fix.partial_fixes import (
    get_node_group,
    resolves_other_groups,
    select_other_groups,
)
from advisor.actions.loading.cluster import Cluster
from advisor.changes import EditFacts, merge_edit_facts
from advisor.changes.edit_facts import InspectEdit
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.rules import Finding, Severity

_MAX_MARKED_FIXES: Final = 5
"""Each fix takes an evaluation, so this bounds the time that the marks add to ``check``."""


def select_unasked_fixes(cluster: Cluster) -> set[str]:
    """Return the rules whose findings are fixed without being named."""
    fixes, inspect = _run_first_pass(cluster), open_cluster_facts(cluster)
    withdrawn = _list_causes_of_warnings(cluster, fixes)
    kept = (fix for fix in fixes if fix.finding.rule not in withdrawn)
    return {fix.finding.rule for fix in kept if _reaches_cluster(cluster, fix, inspect)}


def _run_first_pass(cluster: Cluster) -> list[AssessedFix]:
    """Return the first fixes of the selection. No later fix brings their findings back."""
    context, start = cluster.context, cluster.design_evaluation
    is_file = cluster.imported is not None
    selector = FixSelector(
        cluster.design, start, context.evaluate, context.catalog, context.rules, is_file
    )
    known = {f.rule for f in start.findings.fired if f.severity is not Severity.ADVICE}
    # Simulating the pods of manifests for each fix would take longer than the check itself.
    simulated = {
        rule
        for rule in known
        if start.design.workload.shapes and moves_pods(find_fix(start, context.rules, rule).values)
    }

    def is_wanted(finding: Finding) -> bool:
        is_selected = finding.rule in known if is_file else finding.severity is not Severity.ADVICE
        return (
            is_selected and finding.rule not in simulated and len(selector.made) < _MAX_MARKED_FIXES
        )

    selector.run_pass(is_wanted, named=False, limits_cost=True)
    # The fixes that were not tried may use up the cost limit.
    return [fix for fix in selector.made if not simulated or fix.assessment.added_usd <= 0]


def _list_causes_of_warnings(cluster: Cluster, fixes: Sequence[AssessedFix]) -> set[str]:
    """Return the rules whose fix can add a warning that no later fix resolves."""
    if not fixes:
        return set()
    rules, after = cluster.context.rules, fixes[-1].assessment.after
    known = {finding.rule for finding in cluster.design_evaluation.findings.fired}
    added, undecided = (
        {finding.rule for finding in findings if finding.severity is Severity.WARNING} - known
        for findings in (after.findings.fired, after.findings.not_evaluated)
    )

    def may_decide(fix: AssessedFix, rule: str) -> bool:
        """A setting that the files leave out can be unknown until the edit makes it matter."""
        changed = {f"design.{path}" for path in _select_changed_values(fix)}
        if cluster.imported is None or changed.isdisjoint(rules.reads(rule)):
            return False
        further = find_fix(after, rules, rule, running=True).values
        return bool(further) and further.keys().isdisjoint(
            _select_writable_values(cluster, fix.values | further)
        )

    return {
        fix.finding.rule
        for fix in fixes
        if fix.added_rules & added or any(may_decide(fix, rule) for rule in undecided)
    }


def _select_changed_values(fix: AssessedFix) -> dict[str, Any]:
    before = fix.assessment.before.design
    return {path: new for path, new in fix.values.items() if paths.get_plain(before, path) != new}


def _reaches_cluster(cluster: Cluster, fix: AssessedFix, inspect: InspectEdit) -> bool:
    """Return whether enough of ``fix`` has a place in the files, and is applied by their tool."""
    rule, values = fix.finding.rule, _select_changed_values(fix)
    applied = _select_writable_values(cluster, values)
    if applied and fix.assessment.transition.is_running:
        facts = merge_edit_facts((_read_edit_facts(cluster, applied), inspect(applied)))
        edited = fix._replace(values=applied, assessment=fix.assessment.with_edit(facts))
        if blocked := _find_blocked_groups(edited):
            others = [] if "" in blocked else select_other_groups(applied, blocked)
            applied = {path: applied[path] for path in others}
    if not applied or applied == values:
        return bool(applied)
    # Only an evaluation shows whether a part of the fix is enough.
    before, evaluate = fix.assessment.before.design, cluster.context.evaluate
    try:
        after = apply_changes(before, applied)
    except AdvisorError:  # the values are valid only together
        return False
    skipped = {*fix.skipped_groups, *map(get_node_group, values)}
    skipped -= {"", *map(get_node_group, applied)}
    if skipped and resolves_other_groups(rule, (before, after), skipped, evaluate):
        return True
    part = replace(fix.assessment, after=evaluate(after))
    return not part.added_findings and rule in fix._replace(assessment=part).cleared_rules


def _find_blocked_groups(fix: AssessedFix) -> set[str]:
    """Return the node groups for which the fix is not offered; "" stands for the cluster."""
    losses = (loss for loss in fix.losses if loss.needs_consent)
    groups = {name for loss in losses for name in loss.node_groups or ("",)}
    return groups | {get_node_group(update.path) for update in fix.unapplied}


def _read_edit_facts(cluster: Cluster, values: Mapping[str, Any]) -> EditFacts | None:
    """Parse the files again only for a new AMI family, the one fix that their facts concern."""
    if not any(path.endswith(".image_family") for path in values):
        return None
    from advisor.actions.editing.cluster_files import ClusterFiles  # loads the exporters

    return ClusterFiles.from_cluster(cluster).facts


def _select_writable_values(cluster: Cluster, values: dict[str, Any]) -> dict[str, Any]:
    """Return the values that have a place in the files, without verifying the edits."""
    if cluster.imported is None or not values:
        return values
    from advisor.formats.registry import get_reader

    imported, resolved = cluster.imported, cluster.input
    reader = get_reader(imported.source)

    def can_patch(changes: Mapping[str, Any]) -> bool:
        catalog = cluster.context.catalog
        return reader.can_patch(
            resolved.files, resolved.name, changes, catalog, cluster.address, imported=imported
        )

    if can_patch(values):
        return values
    by_field: dict[str, dict[str, Any]] = {}
    for path, new in values.items():
        by_field.setdefault(path.rpartition("]")[2], {})[path] = new
    writable: dict[str, Any] = {}
    for part in by_field.values():
        if len(by_field) > 1 and can_patch(part):
            writable |= part
        elif len(part) > 1:
            writable |= {path: new for path, new in part.items() if can_patch({path: new})}
    return writable
