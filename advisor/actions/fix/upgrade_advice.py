"""Make the upgrade planner's first step, for a finding or saving that was selected by name."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from advisor.actions.editing.rollout_risks import NEEDS_UPGRADE_PLAN
from advisor.actions.fix.advice_result import AdviceResult
from advisor.actions.fix.repair import RepairOutcome, UnfixedFinding, assess_changes, build_repair
from advisor.actions.loading.cluster import Cluster
from advisor.actions.upgrade.plan import UpgradeResult, plan_upgrade
from advisor.actions.upgrade.steps import reject_breaking_step, select_step
from advisor.changes import LossKind
from advisor.errors import AdvisorError
from advisor.formats.import_result import ImportResult
from advisor.rules import Finding
from advisor.session import Session
from advisor.upgrade import Step
from advisor.versions import parse_version


def advise_first_upgrade_step(cluster: Cluster) -> AdviceResult:
    """Return the edits of ``upgrade --step 1``.

    Raises:
        AdvisorError: There is no such step, or a manual change must come first.
    """
    result = plan_upgrade(cluster, new_cluster=False)
    step = select_step(result, 1)
    reject_breaking_step(result, 1)
    if result.source.imported is None:
        raise AdvisorError(f"Cannot write a diff for {cluster.input.name}: it has no source file.")
    return AdviceResult(
        cluster,
        result.source.imported,
        RepairOutcome((), ()),
        complete=not (result.plan.blocked or step.needs_manual_change),
        edits=result.list_edits(0),
        lost_settings=step.lost,
        risks=step.risks,
        added_findings=step.added_findings,
        upgrade=result,
        remaining=cluster.evaluation.findings.fired,
    )


def advise_upgrade_findings(
    cluster: Cluster, imported: ImportResult, findings: Sequence[Finding]
) -> AdviceResult:
    """Return the first step as the fix of ``findings``, or list them with what prevents it."""
    fired = cluster.evaluation.findings.fired
    try:
        advice = advise_first_upgrade_step(cluster)
    except AdvisorError as error:
        repairs = _leave_unfixed(findings, error)
        editable = any(file.editable for file in cluster.input.files) or cluster.imported is None
        return AdviceResult(cluster, imported, repairs, False, editable=editable, remaining=fired)
    assert advice.upgrade is not None, "the advice is a step of this plan"
    repairs = _describe_first_step(cluster, advice.upgrade, findings)
    cleared = {rule for repair in repairs.applied for rule in repair.effect.clears}
    return replace(
        advice,
        repairs=repairs,
        complete=advice.complete and not repairs.left,
        remaining=tuple(finding for finding in fired if finding.rule not in cleared),
    )


def upgrade_imported_design(cluster: Cluster, findings: Sequence[Finding]) -> RepairOutcome:
    """Return the values that the first step gives to a saved import, as the fix of ``findings``."""
    try:
        result = plan_upgrade(cluster, new_cluster=False)
        if result.plan.steps:
            reject_breaking_step(result, 1)
    except AdvisorError as error:
        return _leave_unfixed(findings, error)
    return _describe_first_step(cluster, result, findings)


def _leave_unfixed(findings: Sequence[Finding], error: AdvisorError) -> RepairOutcome:
    reason = f"{error.message} {error.hint}".strip()
    return RepairOutcome((), tuple(UnfixedFinding(finding, reason) for finding in findings))


def _describe_first_step(
    cluster: Cluster, result: UpgradeResult, findings: Sequence[Finding]
) -> RepairOutcome:
    steps, own = result.plan.steps, cluster.without_manifests
    if not steps or steps[0].rung.stop:
        reason = f"{steps[0].rung.why} Plan it with k8s-advisor upgrade" if steps else ""
        left = (UnfixedFinding(finding, reason or NEEDS_UPGRADE_PLAN) for finding in findings)
        return RepairOutcome((), tuple(left))
    session = Session(own.design, own.context.evaluate, catalog=own.context.catalog)
    values = _list_step_values(own, steps[0], with_charts=own.imported is None)
    repair = build_repair(
        session, findings[0], values, assess_changes(session, values, running=True)
    )
    # The plan has made the loss of local disks a manual step, and names its other risks.
    losses = (loss for loss in repair.losses if loss.kind is LossKind.API_DOWNTIME)
    repair = replace(repair, losses=tuple(losses))
    reason = "more upgrade steps are needed; plan them with k8s-advisor upgrade"
    unfixed = tuple(
        UnfixedFinding(finding, reason)
        for finding in findings
        if finding.rule not in repair.effect.clears
    )
    if findings[0].rule in repair.effect.clears:
        return RepairOutcome((repair,), unfixed)
    return RepairOutcome((), unfixed, (repair,))


def _list_step_values(cluster: Cluster, step: Step, *, with_charts: bool) -> dict[str, Any]:
    """Return the design values of a step. In cluster files, the step's own edits set the charts."""
    values: dict[str, Any] = {"kubernetes.version": step.version}
    autoscaling = cluster.design.autoscaling
    if with_charts and autoscaling.cluster_autoscaler.version:
        values["autoscaling.cluster_autoscaler.version"] = step.rung.end
    karpenter = cluster.context.catalog.upgrades.addon("karpenter", step.rung.end)
    installed = autoscaling.karpenter.version
    if with_charts and installed and karpenter and karpenter.recommended:
        newest = max(installed, karpenter.recommended, key=parse_version)
        values |= {"autoscaling.karpenter.version": newest} if newest != installed else {}
    return values
