"""The order of a cluster's outages and findings in ``check``, the report and the wizard.

Every ``check`` runs this, so it neither looks for fixes nor simulates single pods.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import IntEnum
from typing import Final, NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import Environment
from advisor.plan import has_known_instances
from advisor.plan.pods.applications import CLUSTER_DNS
from advisor.rules import Finding, Findings, Severity
from advisor.scenarios import (
    Outcome,
    ScenarioId,
    ScenarioResult,
    ScenarioResults,
    list_required_scenarios,
)
from advisor.scenarios.outcomes import API, CAPACITY, EGRESS


class ProblemKind(IntEnum):
    """What a problem does to the cluster, worst first."""

    BLOCKER = 0
    """The cluster cannot be created or started, or a tool rejects it."""
    OUTAGE = 1
    """One failure stops the cluster or misses a requirement. Its findings keep their severity."""
    ERROR = 2
    WARNING = 3
    ADVICE = 4
    ACCEPTED_OUTAGE = 5
    SAVING = 6
    WAIVED = 7


_KINDS: Final = {
    Severity.ERROR: ProblemKind.ERROR,
    Severity.WARNING: ProblemKind.WARNING,
    Severity.ADVICE: ProblemKind.ADVICE,
}

GENERAL_ADVICE: Final = {
    "CP-009": "restrict API access",
    "OBS-001": "enable audit logs",
    "STO-020": "add the EBS CSI driver",
    "IAM-003": "replace aws-auth",
    "UPG-015": "avoid extended support",
    "NET-023": "add an S3 endpoint",
    "TF-008": "check a Terraform plan",
}
"""What to do about the rules that most files break because they keep their tool's defaults."""

_EXPLAINING_RULES: Final = {
    (ScenarioId.ZONE, EGRESS): ("NET-021", "NET-063", "NET-119"),
    (ScenarioId.NAT_GATEWAY, EGRESS): ("NET-021", "NET-063"),
    (ScenarioId.ZONE, API): ("CP-001", "AZ-005", "AZ-017"),
    (ScenarioId.CONTROL_PLANE_NODE, API): ("CP-001", "AZ-017"),
    (ScenarioId.LOAD_BALANCER_NODE, API): ("CP-001",),
    (ScenarioId.ZONE, CAPACITY): ("AZ-004", "AZ-006", "WL-020"),
    (ScenarioId.NODE, CAPACITY): ("NODE-011",),
    (ScenarioId.SPOT, CAPACITY): ("NODE-028",),
    (ScenarioId.ZONE, CLUSTER_DNS): ("NET-027",),
    (ScenarioId.NODE, CLUSTER_DNS): ("NET-027",),
}
"""The rules that report why a function of the cluster fails in a scenario."""


class RankedProblem(NamedTuple):
    """One finding, or the failures that have one cause with the findings that report it."""

    kind: ProblemKind
    findings: tuple[Finding, ...]
    failures: tuple[ScenarioResult, ...] = ()
    is_general: bool = False
    """Whether it would be reported for most clusters of this tool."""

    @property
    def is_open(self) -> bool:
        """Whether the user has neither accepted nor waived it."""
        return self.kind <= ProblemKind.ADVICE

    @property
    def rank(self) -> tuple[ProblemKind, int]:
        """The sort key, which also compares the problems of different clusters."""
        if self.is_general:
            return self.kind, list(GENERAL_ADVICE).index(self.findings[0].shared_rule)
        return self.kind, -1


def rank_problems(evaluation: Evaluation, findings: Findings) -> list[RankedProblem]:
    """Return the problems, worst first. ``findings`` may include those about files and objects."""
    problems = [
        _apply_waivers(evaluation, outage, findings)
        for outage in _group_failures(evaluation, findings)
    ]
    explaining = [finding for problem in problems for finding in problem.findings]
    for finding in findings.fired:
        if finding not in explaining:
            is_general = _is_general(finding, evaluation.design)
            problems.append(
                RankedProblem(_classify_finding(finding), (finding,), is_general=is_general)
            )
    waived = [finding for finding in findings.waived if finding not in explaining]
    problems += (RankedProblem(ProblemKind.WAIVED, (finding,)) for finding in waived)
    return sorted(problems, key=lambda problem: problem.rank)


def list_failed_scenarios(scenarios: ScenarioResults) -> list[ScenarioResult]:
    """Return the missed requirements and the outages, those that stop the workloads first."""
    missed = [result for result in scenarios.required if not (result.met or result.is_undecided)]
    down = [
        result
        for result in scenarios
        if result.outcome is Outcome.DOWN
        and result not in missed
        and result.scenario.id is not ScenarioId.REGION
    ]
    return sorted(
        (*missed, *down),
        key=lambda result: (
            -result.for_goal.workloads.outcome.rank,
            -result.api.outcome.rank,
            result.scenario.id is not ScenarioId.ZONE,  # its fix includes most of the others
        ),
    )


def accepts_outage(scenarios: ScenarioResults, scenario: ScenarioId | None) -> bool:
    """Return whether the user has said that this failure may stop the cluster."""
    design = scenarios.cluster.design  # which has the environment of this run
    if scenario in list_required_scenarios(design):
        return False
    goals, assumed = design.goals, design.origin.assumed
    if goals.environment != Environment.PRODUCTION and not is_assumed(assumed, "goals.environment"):
        return True
    is_answered = not is_assumed(assumed, "goals.survive_zone_loss")
    return scenario is ScenarioId.ZONE and is_answered and not goals.survive_zone_loss


def _classify_finding(finding: Finding) -> ProblemKind:
    stops_cluster = finding.blocks_startup or bool(finding.refused_by)
    if stops_cluster and finding.severity is Severity.ERROR:
        return ProblemKind.BLOCKER
    return _KINDS[finding.severity]


def _is_general(finding: Finding, design: Design) -> bool:
    """In a design that is not imported, even a default is a choice."""
    if finding.severity is Severity.ERROR or finding.waiver is not None:
        return False
    has_volumes = design.workload.stateful_volumes and not is_assumed(
        design.origin.assumed, "workload.stateful_volumes"
    )
    if finding.shared_rule == "STO-020" and has_volumes:
        return False
    return is_imported(design) and finding.shared_rule in GENERAL_ADVICE


def _group_failures(evaluation: Evaluation, findings: Findings) -> list[RankedProblem]:
    """Return one problem for the failures that have the same cause or the same finding."""
    if not has_known_instances(evaluation.design):
        return []
    scenarios = evaluation.scenarios
    if evaluation.design.workload.shapes:
        scenarios = ScenarioResults(
            scenarios.cluster.design, scenarios.catalog, scenarios.parameters, simulate_pods=False
        )
    groups: list[RankedProblem] = []
    for outage in sorted(_iter_outages(scenarios, findings), key=lambda problem: problem.kind):
        known = [finding for group in groups for finding in group.findings]
        new = tuple(finding for finding in outage.findings if finding not in known)
        for position, group in enumerate(groups):
            shares_finding = any(finding in group.findings for finding in outage.findings)
            if (
                shares_finding
                or group.failures[0].for_goal.cause == outage.failures[0].for_goal.cause
            ):
                groups[position] = RankedProblem(
                    group.kind, group.findings + new, group.failures + outage.failures
                )
                break
        else:
            groups.append(outage)
    return groups


def _iter_outages(scenarios: ScenarioResults, findings: Findings) -> Iterator[RankedProblem]:
    candidates = [f for f in findings.fired if _classify_finding(f) is not ProblemKind.BLOCKER]
    candidates += findings.waived
    for result in list_failed_scenarios(scenarios):
        scenario = result.scenario.id
        rules: set[str] = set()
        for state in scenarios.assess([result.for_goal.component]).for_goal.states:
            if state.impact.cause == result.for_goal.cause:
                rules.update(_EXPLAINING_RULES.get((scenario, state.name), ()))
        explaining = tuple(finding for finding in candidates if finding.shared_rule in rules)
        is_excluded = not explaining and not rules.isdisjoint(findings.left_out)
        if accepts_outage(scenarios, scenario) or (
            is_excluded and result not in scenarios.required
        ):
            yield RankedProblem(ProblemKind.ACCEPTED_OUTAGE, (), (result,))
        else:
            yield RankedProblem(ProblemKind.OUTAGE, explaining, (result,))


def _apply_waivers(
    evaluation: Evaluation, outage: RankedProblem, findings: Findings
) -> RankedProblem:
    """A waiver of every finding about a cause accepts its outage, unless it misses a goal."""
    active = tuple(finding for finding in outage.findings if finding not in findings.waived)
    required = list_required_scenarios(evaluation.design)
    is_required = any(result.scenario.id in required for result in outage.failures)
    if outage.findings and not (active or is_required):
        return outage._replace(kind=ProblemKind.WAIVED)
    return outage._replace(findings=active)
