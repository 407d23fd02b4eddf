"""Qualify the findings that hold only if an import inferred the cluster's software correctly."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.rules.executable import ExecutableRule
from advisor.rules.facts import Facts, Plain
from advisor.rules.rule import Finding, Severity

_VALUE_IF_NOT_INSTALLED: Final = {
    "autoscaling.engine": "none",
    "load_balancing.controller": "in-tree",
    "load_balancing.dns": "manual",
}
_SOFTWARE_NAMES: Final = {
    "karpenter": "Karpenter",
    "cluster-autoscaler": "Cluster Autoscaler",
    "aws-lbc": "the AWS Load Balancer Controller",
}


class _Doubt(NamedTuple):
    claim: str
    evidence: str
    variables_if_wrong: dict[str, Plain]


def qualify_inferred_findings(
    findings: Sequence[Finding], rules: Mapping[str, ExecutableRule], facts: Facts
) -> Iterator[Finding]:
    """Yield ``findings``. One that would not fire without an inference names it and is no error."""
    doubts = list(_list_doubts(facts))
    for finding in findings:
        rule = rules.get(finding.rule)
        decisive = (
            doubt
            for doubt in doubts
            if rule and rule.evaluate_condition(doubt.variables_if_wrong) is not True
        )
        doubt = next(decisive, None)
        yield _qualify_finding(finding, doubt) if doubt else finding


def _list_doubts(facts: Facts) -> Iterator[_Doubt]:
    yield from _doubt_default_max_pods(facts)
    yield from _doubt_missing_endpoints(facts)
    for path, inference in facts.design.get("origin", {}).get("inferred", {}).items():
        section, _, field = path.partition(".")
        value = inference["value"]
        if path.startswith("origin.declared.addons["):
            claim = f"the cluster has these Helm values for {value}"
            yield _Doubt(claim, inference["evidence"], _remove_helm_values(facts, value))
            continue
        if path not in _VALUE_IF_NOT_INSTALLED or facts.design[section].get(field) != value:
            continue  # the user has chosen another value in the design file
        if any(pool.get("kind") == value for pool in facts.design["nodes"].get("pools", ())):
            continue  # a NodePool confirms Karpenter
        without = {**facts.design[section], field: _VALUE_IF_NOT_INSTALLED[path]}
        yield _Doubt(
            f"the cluster runs {_SOFTWARE_NAMES.get(value, value)}",
            inference["evidence"],
            facts.variables() | {"design": {**facts.design, section: without}},
        )


def _doubt_default_max_pods(facts: Facts) -> Iterator[_Doubt]:
    """A script or an AMI can lower the maxPods that no file sets."""
    pools = facts.plan.get("pools", ())
    if any(pool.get("kubelet_max_pods", 0) > pool.get("max_pods", 0) for pool in pools):
        lowered = [{**pool, "kubelet_max_pods": pool.get("max_pods", 0)} for pool in pools]
        yield _Doubt(
            "the nodes use the default maxPods",
            "the files set no other",
            facts.variables() | {"plan": {**facts.plan, "pools": lowered}},
        )


def _doubt_missing_endpoints(facts: Facts) -> Iterator[_Doubt]:
    """The owner of a hub VPC can associate its private hosted zones without a trace here."""
    if facts.design.get("origin", {}).get("declared", {}).get("endpoint_sharing"):
        yield _Doubt(
            "the nodes use no endpoints of another VPC",
            "they have a route to another network, but the files share no DNS with it",
            facts.variables() | {"plan": {**facts.plan, "missing_endpoints": []}},
        )


def _remove_helm_values(facts: Facts, chart: str) -> dict[str, Plain]:
    origin = facts.design["origin"]
    addons = [
        {key: value for key, value in addon.items() if key not in ("values", "image_tag")}
        if addon["name"] == chart
        else addon
        for addon in origin["declared"].get("addons", ())
    ]
    declared = {**origin["declared"], "addons": addons}
    return facts.variables() | {
        "design": {**facts.design, "origin": {**origin, "declared": declared}}
    }


def _qualify_finding(finding: Finding, doubt: _Doubt) -> Finding:
    return replace(
        finding,
        severity=Severity.WARNING if finding.severity is Severity.ERROR else finding.severity,
        message=f"{finding.message} That {doubt.claim} is only inferred: {doubt.evidence}.",
        refused_by=(),
        inference=doubt.claim,
    )
