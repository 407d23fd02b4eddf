"""Find what ``check`` would report for a proposed design with its manifests."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.actions.loading.node_pools import add_node_pools
from advisor.evaluate import Evaluation
from advisor.formats.workloads import WorkloadTotals
from advisor.in_cluster.checked_objects import CheckedObjects
from advisor.in_cluster.cluster import JoinedCluster
from advisor.model.needs.open_needs import OpenNeed, OpenNeedKind
from advisor.model.values.position import Position
from advisor.recommend.context import DerivationContext
from advisor.rules import Finding, Severity
from advisor.text import lower_first_word

_POD_SECURITY: Final = "admission by Pod Security"
_NEEDS_BY_RULE: Final = {
    "LB-024": "a controller for each ingress class",
    "WL-007": _POD_SECURITY,
    "K8S-020": "a way from the load balancer to the pods",
    "K8S-031": "a scheme for each load balancer",
    "K8S-036": "a Gateway for each route",
    "K8S-038": "rollouts without failed requests",
    "K8S-086": "the add-on that an object needs",
    "K8S-090": "one installation of each add-on",
    "K8S-091": "a health check path for the ALB",
    "K8S-092": "a price for each load balancer",
}
"""What an object lacks if a check fires. These findings are shown at any severity."""


def iter_manifest_needs(
    evaluation: Evaluation, workload: WorkloadTotals, context: DerivationContext
) -> Iterator[OpenNeed]:
    """Yield one need for each error, each warning about an object, and what an object lacks."""
    cluster = JoinedCluster(evaluation.design, workload.inventory, context.catalog)
    checked = CheckedObjects(cluster, has_workload=bool(workload.workloads))
    positions: dict[str, Position] = {}
    if workload.has_node_pools:
        pools = add_node_pools(cluster)
        evaluation, positions = context.evaluate(pools.design), pools.positions
    if context.rules is not None:
        evaluation = checked.add_findings(evaluation, positions, context.rules)
    by_rule: dict[str, list[Finding]] = {}
    for finding in evaluation.findings.fired:
        is_conflict = finding.about_file and finding.severity is Severity.WARNING
        if finding.severity is Severity.ERROR or is_conflict or finding.rule in _NEEDS_BY_RULE:
            by_rule.setdefault(finding.rule, []).append(finding)
    for rule, findings in by_rule.items():
        names = (each.name for each in checked.problems if each.check == rule and each.name)
        yield _describe_findings(findings, tuple(dict.fromkeys(names)))
    if checked.unchecked_workloads:
        unchecked = tuple(checked.unchecked_workloads)
        cause = "the security settings or the namespace of the pods are unknown"
        remedy = "Load their rendered workloads, or test a pod with kubectl --dry-run=server."
        yield OpenNeed(OpenNeedKind.NOT_MODELED, _POD_SECURITY, unchecked, cause, remedy)


def _describe_findings(findings: Sequence[Finding], names: tuple[str, ...]) -> OpenNeed:
    first, *others = findings
    # The message about an object starts with its kind.
    message = first.message if first.position else lower_first_word(first.message)
    more = " Run check with the same --load options for the other findings." if others else ""
    return OpenNeed(
        OpenNeedKind.UNMET,
        _NEEDS_BY_RULE.get(first.rule, f'the check "{first.title}"'),
        names,
        message.removesuffix("."),
        first.remedy + more,
        first.rule,
    )
