"""Runs the checks of Kubernetes objects, and merges their findings with those of the rules."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, Final

from advisor.evaluate import Evaluation
from advisor.in_cluster.checks.admission import check_admission
from advisor.in_cluster.checks.aws_auth import check_aws_auth
from advisor.in_cluster.checks.backends import check_backends
from advisor.in_cluster.checks.clashes import check_clashes
from advisor.in_cluster.checks.controllers import check_controllers
from advisor.in_cluster.checks.facts import load_check_data
from advisor.in_cluster.checks.gateways import check_gateways
from advisor.in_cluster.checks.health_checks import check_health_checks
from advisor.in_cluster.checks.helm_values import check_helm_values
from advisor.in_cluster.checks.load_balancing import check_load_balancing
from advisor.in_cluster.checks.node_pools import check_node_pools
from advisor.in_cluster.checks.pod_admission import check_pod_security
from advisor.in_cluster.checks.ports import check_api_server_ports
from advisor.in_cluster.checks.required_addons import check_required_addons
from advisor.in_cluster.checks.service_accounts import check_service_accounts
from advisor.in_cluster.checks.storage import check_storage
from advisor.in_cluster.checks.storage_parameters import check_storage_parameters
from advisor.in_cluster.checks.unpriced_load_balancers import check_unpriced_load_balancers
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem
from advisor.model.text import printable
from advisor.model.values.position import Position
from advisor.rules import FILE, Finding, RuleBook, Severity, State
from advisor.rules.executable import UNREAD_VALUES
from advisor.rules.order import sort_findings
from advisor.rules.profiles import OFF
from advisor.rules.rule import Source, apply_waivers

_ADDONS: Final = "origin.declared.addons"
_MAX_PER_CHECK: Final = 20
_CHECKS: Final = (
    check_node_pools,
    check_controllers,
    check_aws_auth,
    check_storage,
    check_storage_parameters,
    check_load_balancing,
    check_backends,
    check_gateways,
    check_helm_values,
    check_required_addons,
    check_service_accounts,
    check_admission,
    check_api_server_ports,
    check_pod_security,
    check_clashes,
    check_health_checks,
    check_unpriced_load_balancers,
)


@cache
def load_check_definitions() -> Mapping[str, Any]:
    """Return the title, severity, reason and sources of each check, by ID."""
    data = load_check_data("objects.yaml")
    sources = {name: Source(**source) for name, source in data["sources"].items()}
    return {
        check: fields | {"sources": tuple(sources[name] for name in fields["sources"])}
        for check, fields in data["checks"].items()
    }


def find_problems(cluster: JoinedCluster) -> list[Problem]:
    """Return the problems of a cluster's objects, each once."""
    return list(dict.fromkeys(problem for check in _CHECKS for problem in check(cluster)))


def add_object_findings(
    evaluation: Evaluation,
    problems: Sequence[Problem],
    field_positions: Mapping[str, Position],
    rules: RuleBook,
    decided: Collection[str] = (),
) -> Evaluation:
    """Return ``evaluation`` with ``problems``, and with its findings located at their objects.

    A problem with the ID of a rule replaces that rule's result, because it names the object.
    Without one, the rules in ``decided`` pass even if the design alone leaves them open.
    """
    findings, design = evaluation.findings, evaluation.design
    reported = {
        finding.rule
        for finding in (*findings.fired, *findings.waived)
        if _locate(finding, field_positions, rules).position
    }
    wanted = [
        problem
        for problem in problems
        if findings.overrides.get(problem.check) != OFF
        and problem.check not in findings.left_out
        and problem.covered_by not in reported
    ]
    faults = [problem for problem in wanted if problem.is_evaluated]
    own = [_build_finding(each, rules, findings.overrides) for each in _limit_repeats(faults)]
    waivers = [waiver.model_dump() for waiver in design.waivers]
    fired, waived = [], []
    for finding in own:  # one waiver covers every object
        active, accepted, _ = apply_waivers([finding], waivers, evaluation.today.isoformat())
        fired += active
        waived += accepted
    replaced = {finding.rule for finding in own}
    unread = {problem.check: problem for problem in reversed(wanted) if not problem.is_evaluated}
    left_open = [*findings.not_evaluated, *(_leave_open(each, rules) for each in unread.values())]

    settled = [each.rule for each in left_open if each.rule in decided]
    left_open = [each for each in left_open if each.rule not in decided]

    def keep(listed: Iterable[Finding]) -> list[Finding]:
        return [
            _locate(each, field_positions, rules) for each in listed if each.rule not in replaced
        ]

    merged = replace(
        findings,
        fired=sort_findings((*keep(findings.fired), *fired)),
        waived=(*keep(findings.waived), *waived),
        not_evaluated=tuple(each for each in left_open if each.rule not in replaced),
        passed=tuple(rule for rule in (*findings.passed, *settled) if rule not in replaced),
        idle_waivers=tuple(rule for rule in findings.idle_waivers if rule not in replaced),
    )
    return replace(evaluation, findings=merged)


def _limit_repeats(problems: Sequence[Problem]) -> Iterable[Problem]:
    """Yield the first problems of each check, proven ones first. The last counts the others."""
    totals, seen = Counter(each.check for each in problems), Counter[str]()
    for problem in sorted(problems, key=lambda each: not each.is_proven):
        seen[problem.check] += 1
        hidden = totals[problem.check] - _MAX_PER_CHECK
        if seen[problem.check] == _MAX_PER_CHECK and hidden > 0:
            yield problem._replace(
                message=f"{problem.message} This check has {hidden:,} more findings."
            )
        elif seen[problem.check] <= _MAX_PER_CHECK:
            yield problem


def _build_finding(problem: Problem, rules: RuleBook, overrides: Mapping[str, str]) -> Finding:
    definition = load_check_definitions().get(problem.check)
    if definition is None:
        rule = rules.rule(problem.check)
        definition = {
            "title": rule.title,
            "severity": rule.severity,
            "why": rule.why,
            "sources": rule.sources,
            "aliases": rule.aliases,
        }
    severity = Severity(definition["severity"])
    if severity is Severity.ERROR and not problem.is_proven:
        severity = Severity.WARNING
    return Finding(
        rule=problem.check,
        severity=Severity(overrides.get(problem.check, severity)),
        area=FILE,
        title=definition["title"],
        message=printable(problem.message, 1_000),
        why=definition["why"],
        remedy=printable(problem.remedy, 1_000),
        path=printable(problem.subject, 300),
        refused_by=(),
        sources=definition["sources"],
        state=State.FIRES,
        blocks_startup=definition.get("blocks_startup", False),
        position=problem.position,
        aliases=definition.get("aliases", ()),
    )


def _leave_open(problem: Problem, rules: RuleBook) -> Finding:
    finding = _build_finding(problem, rules, {})
    message = f"Not evaluated: {finding.message}"
    return replace(finding, message=message, state=State.NOT_EVALUATED, missing=UNREAD_VALUES)


def _locate(finding: Finding, field_positions: Mapping[str, Position], rules: RuleBook) -> Finding:
    """Return a rule's finding at the object that states its field, if one does.

    The cluster's tool does not define that object, so Karpenter's remediation takes precedence.
    """
    place = _name_addon(finding, field_positions) or finding.place
    paths = [path for path in field_positions if place == path or place.startswith(f"{path}.")]
    if not paths or finding.about_file:
        return finding
    remedy = rules.rule(finding.rule).remedy.get("karpenter", finding.remedy)
    return replace(finding, remedy=remedy, position=field_positions[max(paths, key=len)])


def _name_addon(finding: Finding, field_positions: Mapping[str, Position]) -> str:
    """Return the path of the release that a rule about add-ons reports, if a manifest has it."""
    if not finding.place.startswith(f"{_ADDONS}[]"):
        return ""
    text = f"{finding.title} {finding.message}".lower().replace(" ", "-")
    releases = (path for path in field_positions if path.startswith(f"{_ADDONS}["))
    return next((path for path in releases if path[len(_ADDONS) + 1 : -1] in text), "")
