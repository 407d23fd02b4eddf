"""Mark a diagram with an AZ outage, using only the result of the failure scenario.

``failures`` handles any component, but needs the dependency graph, which is slow to import.
"""

from __future__ import annotations

from dataclasses import replace

from advisor.report.architecture import model
from advisor.report.architecture.model import Architecture, Outcome, Part, Status
from advisor.report.wording.scenarios import describe_impact
from advisor.scenarios import Outcome as ScenarioOutcome
from advisor.scenarios import ScenarioResult

_LOST = Status(lost=True, note="Lost")


def mark_zone_failure(
    architecture: Architecture, zone: str, result: ScenarioResult
) -> Architecture:
    """Mark ``zone`` and everything in it as lost, and list the outcomes in ``result``."""
    outcomes = tuple(
        Outcome(
            title,
            describe_impact(impact),
            works=impact.outcome is ScenarioOutcome.UNAFFECTED,
            result=impact.outcome,
        )
        for title, impact in (("Workloads", result.workloads), ("API", result.api))
    )
    is_assumed = any(each.is_assumed for each in architecture.zones if each.name == zone)
    return architecture._replace(
        zones=tuple(z._replace(status=_LOST) if z.name == zone else z for z in architecture.zones),
        parts=tuple(_mark_part(part, zone) for part in architecture.parts),
        failure=model.mark_if_assumed(f"{zone} is down", is_assumed),
        outcomes=outcomes,
    )


def _mark_part(part: Part, zone: str) -> Part:
    if part.region or part.key == model.EKS:
        return part
    members = tuple(
        replace(member, status=_LOST, lost=member.count) if member.zone == zone else member
        for member in part.members
    )
    zones = {member.zone for member in members} or set(part.zones)
    return replace(part, members=members, status=_LOST if zones == {zone} else part.status)
