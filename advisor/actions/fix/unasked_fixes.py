"""Predict which fixes a command makes when it is given no rule, without editing the files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from advisor.actions.editing.fact_lookup import open_cluster_facts
from advisor.actions.finding_fix import find_fix, select_rollout_losses
from advisor.actions.loading.cluster import Cluster
from advisor.actions.partial_fixes import (
    get_node_group,
    resolves_other_groups,
    select_other_groups,
)
from advisor.changes import EditFacts, merge_edit_facts
from advisor.changes.edit_facts import InspectEdit
from advisor.changes.guards import build_transition, run_guards
from advisor.changes.transition import Transition
from advisor.errors import AdvisorError
from advisor.evaluate import evaluate_scenarios
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.design import Design, is_imported
from advisor.rules import Severity
from advisor.scenarios import list_regressions


def select_unasked_fixes(cluster: Cluster, severities: Mapping[str, Severity]) -> set[str]:
    """Return the rules among ``severities`` whose fix is made without being named."""
    inspect = open_cluster_facts(cluster)
    fixes = {
        rule: values
        for rule, severity in severities.items()
        if (values := _find_unasked_fix(cluster, rule, severity, inspect))
    }
    return fixes.keys() - _list_fixes_that_add_warnings(cluster, fixes)


def _find_unasked_fix(
    cluster: Cluster, rule_id: str, severity: Severity, inspect: InspectEdit
) -> dict[str, Any]:
    """Return the values that a command writes without being given the rule; empty if none."""
    context, design = cluster.context, cluster.design
    running = cluster.imported is not None or is_imported(design)
    fix = find_fix(cluster.design_evaluation, context.rules, rule_id, running=running)
    if not (fix.values and running):
        return fix.values
    try:
        values = {p: new for p, new in fix.values.items() if paths.get_plain(design, p) != new}
        writable = _select_writable_values(cluster, values)
        if not writable:
            return {}
        after = apply_changes(design, writable)
    except AdvisorError:  # a custom rule's fix can be invalid
        return {}
    facts = merge_edit_facts((_read_edit_facts(cluster, writable), inspect(writable)))
    blocked = _find_blocked_groups(
        build_transition(design, after, context.catalog, facts, running=True)
    )
    skipped = fix.skipped_groups | blocked
    applied = writable
    if blocked:
        others = [] if "" in blocked else select_other_groups(writable, blocked)
        if not others:
            return {}
        applied = {path: writable[path] for path in others}
        after = apply_changes(design, applied)
    if severity is Severity.WARNING and _worsens_scenario(cluster, after):
        return {}
    if not blocked and writable == values and (fix.is_first_step or not fix.reason):
        return applied
    # Only an evaluation shows whether a part of the fix is enough.
    skipped |= set(map(get_node_group, values)) - set(map(get_node_group, writable)) - {""}
    if skipped and resolves_other_groups(rule_id, (design, after), skipped, context.evaluate):
        return applied
    remaining = {finding.rule for finding in context.evaluate(after).findings.fired}
    return {} if rule_id in remaining else applied


def _list_fixes_that_add_warnings(
    cluster: Cluster, fixes: Mapping[str, Mapping[str, Any]]
) -> set[str]:
    """Edit the files only if the design suggests a warning, because reading them again is slow."""
    if cluster.imported is None or not fixes:
        return set()
    together = {path: new for values in fixes.values() for path, new in values.items()}
    if not _may_add_warning(cluster, together):
        return set()
    from advisor.actions.editing.cluster_files import ClusterFiles  # loads the exporters
    from advisor.actions.fix.verified_fixes import write_minimal_fixes

    files = ClusterFiles.from_cluster(cluster)
    written = write_minimal_fixes(files, cluster.context.rules, fixes.keys(), named=False)
    return {each.fix.finding.rule for each in written.withdrawn}


def _may_add_warning(cluster: Cluster, values: Mapping[str, Any]) -> bool:
    """Return whether ``values`` can cause a warning that no further fix resolves."""
    rules = cluster.context.rules
    try:
        after = cluster.context.evaluate(apply_changes(cluster.design, values))
    except AdvisorError:  # the fixes of two rules can exclude each other
        return False
    changed = {f"design.{path}" for path in values}
    # A setting that the files leave out can be unknown until the edit makes it matter.
    undecided = (f for f in after.findings.not_evaluated if changed & set(rules.reads(f.rule)))
    known = {finding.rule for finding in cluster.design_evaluation.findings.fired}
    for finding in (*after.findings.fired, *undecided):
        if finding.severity is Severity.WARNING and finding.rule not in known:
            further = find_fix(after, rules, finding.rule, running=True).values
            if further.keys().isdisjoint(_select_writable_values(cluster, {**values, **further})):
                return True
    return False


def _find_blocked_groups(transition: Transition) -> set[str]:
    """Return the node groups for which the fix is not offered; "" stands for the cluster."""
    losses = select_rollout_losses(run_guards(transition), transition.before, transition.after)
    groups = {name for loss in losses if loss.needs_consent for name in loss.node_groups or ("",)}
    return groups | {get_node_group(update.path) for update in transition.unapplied}


def _worsens_scenario(cluster: Cluster, after: Design) -> bool:
    context = cluster.context
    scenarios = evaluate_scenarios(
        context.apply_environment(after), context.catalog, context.parameters
    )
    return bool(list_regressions(cluster.design_evaluation.scenarios, scenarios))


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

    if reader.merges_exports or can_patch(values):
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
