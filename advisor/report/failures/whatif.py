"""Render one simulated failure in full, as text and as JSON."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.availability import describe_minutes
from advisor.changes import describe_losses
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.design_gaps import list_input_gaps
from advisor.model.gaps import GapKind
from advisor.model.queries.zone_goals import get_zone_loss_capacity
from advisor.model.text import printable
from advisor.report.failures.rescheduling import (
    name_workloads,
    rescheduling_data,
)
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Cell, Row, Screen, Style
from advisor.report.wording import downtime
from advisor.report.wording.losses import loss_data
from advisor.report.wording.scenarios import (
    OUTCOME_LABELS,
    describe_capacity_level,
    describe_evidence,
    impact_data,
    scenario_data,
)
from advisor.scenarios import Outcome
from advisor.scenarios.outcomes import ServiceHealth
from advisor.text import format_dollar_change
from advisor.topology import WeakPoint
from advisor.whatif import FailureSimulation, OutageMitigation

OUTCOME_STYLES: Final = {
    Outcome.UNAFFECTED: Style.GOOD,
    Outcome.UNKNOWN: Style.INFO,
    Outcome.DEGRADED: Style.WARNING,
    Outcome.DOWN: Style.BAD,
}
_IMPACT_LABELS: Final = {"api": "API", "serving": "workload", "data": "data"}
_PAIRS_SHOWN: Final = 6


def format_failure_details(
    found: FailureSimulation,
    states: Sequence[ServiceHealth],
    helps: Sequence[OutageMitigation],
    screen: Screen,
) -> Iterator[list[str]]:
    """Yield the evidence for a failure and the recovery from it.

    ``states`` and ``helps`` are those that the summary above does not show.
    """
    recovery = [
        f"{healer.title}: "
        + (
            f"requires {healer.missing}"
            if healer.missing
            else f"takes {describe_minutes(healer.minutes)}"
        )
        for healer in found.healers
    ]
    yield _format_failed_components(found, screen)
    if states:
        yield screen.format_table((), list(map(build_state_row, states)), indent="  ")
    yield format_list("Automatic recovery", recovery, screen)
    yield format_list("Design changes that would help", map(format_mitigation, helps), screen)
    yield screen.wrap(_describe_next_failure_risks(found), hanging="  ")


def describe_applied_level(found: FailureSimulation, design: Design) -> str:
    """Name the capacity level if the failure involves an AZ, or return ""."""
    involves_zone = any(part.kind in ("zone", "degraded") for part in found.lost)
    return describe_capacity_level(design) if involves_zone else ""


def build_state_row(state: ServiceHealth) -> Row:
    """Return a cluster function or an application, its outcome and the cause."""
    outcome = state.impact.outcome
    return (
        printable(state.label),
        Cell(OUTCOME_LABELS[outcome], OUTCOME_STYLES[outcome]),
        printable(state.said, 1_000),
    )


def suggest_missing_input(field: str, design: Design, *, has_design_fields: bool) -> str:
    """Say how to supply a field that a result depends on; empty if the user's files cannot."""
    for gap in list_input_gaps(design):
        if gap.kind is GapKind.VARIABLE and field in gap.fields:
            return f"set {printable(gap.subject)}"
    if field.startswith("workload.") and "[]" not in field:
        return "add --load MANIFESTS"
    return f"set {printable(field)}" if field and has_design_fields else ""


def _format_failed_components(found: FailureSimulation, screen: Screen) -> list[str]:
    what = ", ".join(part.title for part in found.lost)
    lasting = f", lasting {describe_minutes(found.hours * 60)}" if found.hours else ""
    facts = []
    if found.scenario:
        scenario = found.scenario.scenario
        facts.append(f"{scenario.title}. {describe_evidence(scenario)}")
    if found.incident:
        facts.append(f"Source: {found.incident.source}.")
    if all(state.impact.outcome is Outcome.DOWN for state in found.states):
        facts.append("The whole cluster is down. Recovery depends on resources outside it.")
    title = f"Simulated failure at peak load{lasting}: {what or 'none applies'}"
    return format_list(title, facts, screen) or screen.wrap(title, Style.BOLD)


def format_mitigation(help_: OutageMitigation) -> str:
    """Describe a mitigation and its cost: ``...: keeps the API available, +$66/month``."""
    keeps = " and ".join(_IMPACT_LABELS[answer] for answer in help_.keeps)
    benefit = f"keeps the {keeps} available"
    if help_.outcome is Outcome.UNKNOWN:
        benefit = "removes this cause, but other results are unknown"
    elif help_.outcome not in (None, Outcome.UNAFFECTED):
        benefit = f"helps the {keeps}, but the result is still {help_.outcome}"
    if help_.workloads:
        benefit = f"runs the Pending pods of {name_workloads(help_.workloads)}"
    cost = (
        f"{format_dollar_change(help_.whole_dollars)}/month" if help_.usd_known else "cost unknown"
    )
    caution = f". Caution: {describe_losses(help_.losses)}" if help_.losses else ""
    return f"{help_.title}: {benefit}, {cost}{caution}"


def _describe_next_failure_risks(found: FailureSimulation) -> str:
    """List the additional failures that would cause a further outage."""
    if not found.next_losses:
        return "No single additional failure would cause a further outage."
    kinds = Counter(part.name.partition(":")[0] for part in found.next_losses)
    names = []
    for kind, number in kinds.items():
        first = next(p for p in found.next_losses if p.name.partition(":")[0] == kind)
        names.append(first.name if number == 1 else f"{first.name} (or {number - 1} similar)")
    return f"One more failure would cause a further outage: {', '.join(names)}."


def format_weak_points(found: FailureSimulation, screen: Screen) -> Iterator[list[str]]:
    """List the healthy cluster's single points of failure, then its worst double failures."""
    alone = [_format_weak_point_row(p) for p in found.weak_points if len(p.parts) == 1]
    yield screen.wrap("Single points of failure in the healthy cluster", Style.BOLD) + (
        screen.format_table((), alone, indent="  ") if alone else ["  none"]
    )
    groups: dict[tuple[object, ...], list[WeakPoint]] = {}
    for point in (point for point in found.weak_points if len(point.parts) == 2):
        kinds = sorted(name.partition(":")[0] for name in point.parts)
        groups.setdefault((*kinds, point.takes), []).append(point)
    if rows := [_format_weak_point_row(like[0], len(like) - 1) for like in groups.values()]:
        title = screen.wrap("Double failures that cause an outage (worst first)", Style.BOLD)
        yield title + screen.format_table((), rows[:_PAIRS_SHOWN], indent="  ")


def _format_weak_point_row(point: WeakPoint, more: int = 0) -> tuple[str, str, str]:
    takes = ", ".join(_IMPACT_LABELS[answer] for answer in point.takes)
    minutes = "failure rate unknown"
    if point.minutes is not None:
        minutes = downtime.format_downtime(point.minutes)
    like = f" (and {more} similar)" if more else ""
    return " + ".join(point.parts) + like, f"{takes} down", minutes


def whatif_data(
    found: FailureSimulation,
    helps: Sequence[OutageMitigation],
    evaluation: Evaluation,
    reference: str = "",
) -> dict[str, Any]:
    """Return a simulated failure for JSON. Weak points are in minutes per year."""
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "lost": [{"part": part.name, "title": part.title} for part in found.lost],
        "incident": found.incident.name if found.incident else None,
        "hours": found.hours,
        "capacity_after_zone_loss": get_zone_loss_capacity(evaluation.design).value,
        "scenario": scenario_data(found.scenario) if found.scenario else None,
        "outcome": found.impact.outcome.value,
        "survived": found.survived,
        "workloads": impact_data(found.workloads),
        "api": impact_data(found.api),
        "states": [
            {
                "name": state.name,
                "works": state.works,
                "why": state.said,
                "outcome": state.impact.outcome.value,
                "unprotected": state.unprotected,
            }
            for state in found.states
        ],
        "scheduling": rescheduling_data(found.rescheduling),
        "advice": list(found.advice),
        "assumptions": list(found.assessment.assumptions),
        "heals": [
            {"what": each.title, "minutes": round(each.minutes, 3), "lacks": each.missing}
            for each in found.healers
        ],
        "would_have_helped": [
            {
                "what": each.title,
                "changes": dict(each.changes),
                "keeps": list(each.keeps),
                "monthly_usd": str(each.usd),
                "monthly_usd_known": each.usd_known,
                "workloads": list(each.workloads),
                "losses": [loss_data(loss) for loss in each.losses],
                "outcome": each.outcome and each.outcome.value,
            }
            for each in helps
        ],
        "next_losses": [part.name for part in found.next_losses],
        "weak_points": [
            {"parts": list(p.parts), "takes": list(p.takes), "minutes_per_year": p.minutes}
            for p in found.weak_points
        ],
    }
