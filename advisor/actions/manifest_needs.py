"""Find what ``check`` would report for a proposed design with its manifests."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.actions.loading.node_pools import add_node_pools
from advisor.evaluate import Evaluation
from advisor.formats.workloads import WorkloadTotals
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.findings import add_object_findings, find_problems
from advisor.model.open_needs import OpenNeed, OpenNeedKind
from advisor.model.sentences import lower_first_word
from advisor.recommend.context import DerivationContext
from advisor.rules import Finding, Severity

_NEEDS_BY_RULE: Final = {
    "LB-024": "a controller for each ingress class",
    "K8S-086": "the add-on that an object needs",
    "K8S-038": "rollouts without failed requests",
}
"""The findings below an error that leave an object without what it needs."""


def iter_manifest_needs(
    evaluation: Evaluation, workload: WorkloadTotals, context: DerivationContext
) -> Iterator[OpenNeed]:
    """Yield one need for each check that reports an error, or something that an object lacks."""
    by_rule: dict[str, list[Finding]] = {}
    for finding in _check_manifests(evaluation, workload, context).findings.fired:
        if finding.severity is Severity.ERROR or finding.rule in _NEEDS_BY_RULE:
            by_rule.setdefault(finding.rule, []).append(finding)
    for rule, (first, *others) in by_rule.items():
        # The message about an object starts with its kind.
        message = first.message if first.position else lower_first_word(first.message)
        more = " Run check with the same --load options for the other findings." if others else ""
        yield OpenNeed(
            OpenNeedKind.UNMET,
            _NEEDS_BY_RULE.get(rule, "a check without errors"),
            cause=message.removesuffix("."),
            remedy=first.remedy + more,
            rule=rule,
        )


def _check_manifests(
    evaluation: Evaluation, workload: WorkloadTotals, context: DerivationContext
) -> Evaluation:
    if context.rules is None:
        return evaluation
    cluster = JoinedCluster(evaluation.design, workload.inventory, context.catalog)
    if not workload.has_node_pools:
        return add_object_findings(evaluation, find_problems(cluster), {}, context.rules)
    pools = add_node_pools(cluster)
    evaluation = context.evaluate(pools.design)
    return add_object_findings(evaluation, find_problems(cluster), pools.positions, context.rules)
