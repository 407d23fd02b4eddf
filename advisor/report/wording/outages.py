"""Say what a failure stops, in the same words wherever problems are listed."""

from __future__ import annotations

from typing import Final

from advisor.model.text import printable
from advisor.scenarios import Impact, Outcome, ScenarioId, ScenarioResult
from advisor.scenarios.outcomes import choose_leading_impact
from advisor.text import lowercase_first

OUTAGE_RISK: Final = "outage risk"

_FAILURES: Final = {
    ScenarioId.NODE: "Losing one node",
    ScenarioId.CONTROL_PLANE_NODE: "Losing one control plane node",
    ScenarioId.ZONE: "An AZ outage",
    ScenarioId.ZONE_DEGRADED: "A degraded AZ",
    ScenarioId.NAT_GATEWAY: "Losing one NAT gateway",
    ScenarioId.LOAD_BALANCER_NODE: "Losing one load balancer node",
    ScenarioId.NO_LAUNCHES: "An EC2 launch outage",
    ScenarioId.STS: "An outage of AWS credentials (STS)",
    ScenarioId.IMAGE_PULLS: "An image pull outage",
    ScenarioId.SPOT: "A Spot interruption",
    ScenarioId.DNS: "A VPC DNS outage",
    ScenarioId.REGION: "An impaired Region",
}


def name_outage(result: ScenarioResult) -> str:
    """Return ``An AZ outage stops workloads``."""
    if _misses_only_goal(result):
        return f"{_FAILURES[result.scenario.id]} leaves less capacity than required"
    return f"{_FAILURES[result.scenario.id]} {name_damage(result.workloads, result.api)}"


def describe_outage(result: ScenarioResult) -> str:
    """Return a sentence with the failure, what it stops and why."""
    if _misses_only_goal(result):
        return f"{name_outage(result)}, because {printable(result.avoidable.cause, 500)}."
    worst = [
        impact for impact in (result.workloads, result.api) if impact.outcome is result.outcome
    ]
    causes = " and ".join(dict.fromkeys(impact.cause for impact in worst))
    return f"{name_outage(result)}, because {printable(causes, 500)}."


def _misses_only_goal(result: ScenarioResult) -> bool:
    return result.outcome.rank < Outcome.DEGRADED.rank <= result.avoidable.outcome.rank


def name_damage(workloads: Impact, api: Impact) -> str:
    """Return ``stops workloads and the API``."""
    worst = choose_leading_impact(workloads, api).outcome
    impacts = (("workloads", workloads), ("the API", api))
    affected = " and ".join(name for name, impact in impacts if impact.outcome is worst)
    return f"{'stops' if worst is Outcome.DOWN else 'degrades'} {affected}"


def name_event(scenario: ScenarioId) -> str:
    """Return a failure for use inside a sentence, such as ``a degraded AZ``."""
    return lowercase_first(_FAILURES[scenario])


def describe_unconfirmed_fix(result: ScenarioResult) -> str:
    """Say why a fix may not be enough, if its scenario now has an unknown outcome."""
    event = name_event(result.scenario.id)
    return f"The fixed cluster may not survive {event}: {printable(result.cause)}."


def suggest_scenario(scenario: str) -> str:
    """Return the next step for an outage that no rule reports."""
    return f"Run `whatif --scenario {scenario}` on this cluster to see what would help."
