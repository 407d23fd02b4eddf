"""Makes the fixes of a derived design as answers, so that its node counts stay derived."""

from __future__ import annotations

from dataclasses import replace

from advisor.actions.editing.field_change import FixFieldChange
from advisor.actions.fix.repair import RepairOutcome
from advisor.actions.loading.cluster import Cluster
from advisor.actions.recommend import start_session
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.derived_fields import remove_record
from advisor.model.design import Design
from advisor.recommend.edits.fix_answers import is_count, name_groups
from advisor.session import compute_effect


def give_fixes_as_answers(
    cluster: Cluster, design: Design, repairs: RepairOutcome
) -> tuple[Design, RepairOutcome] | None:
    """Return the design that Problems gives for these fixes, and what each then changes.

    Returns None if no fix resizes a node group, or if the answers would leave a finding.
    """
    if not any(is_count(path) for fix in repairs.applied for path in fix.edits):
        return None
    session, fixes = start_session(cluster, design, keeps_answers=True), []
    for fix in repairs.applied:
        before = session.evaluation
        if all(finding.rule != fix.finding.rule for finding in before.findings.fired):
            continue  # the nodes of an earlier answer have resolved it
        try:
            edit = session.prepare_changes(name_groups(design, fix.edits))
        except AdvisorError:
            return None
        session.commit(edit, fix.finding.rule)
        effect = compute_effect(before, edit.evaluation)
        if fix.finding.rule not in effect.clears or effect.errors > 0:
            return None
        changed = paths.list_changed_fields(remove_record(edit.before), remove_record(edit.design))
        changes = tuple(FixFieldChange(*change) for change in changed)
        fixes.append(replace(fix, changes=changes, effect=effect))
    fired = {finding.rule for finding in session.evaluation.findings.fired}
    left = (each for each in repairs.left if each.finding.rule in fired)
    return session.design, RepairOutcome.from_fixes(fixes, left)
