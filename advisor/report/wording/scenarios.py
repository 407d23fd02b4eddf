"""The wording of failure scenarios, shared by every report and the wizard."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final

from advisor.durations import format_duration
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.model.vocabulary import ScenarioId, ZoneLossCapacity
from advisor.plan.capacity.required_sizes import must_survive_zone_outage
from advisor.plan.nodes.zone_capacity import LEVEL_DESCRIPTIONS, get_zone_loss_capacity
from advisor.scenarios import (
    Impact,
    Outcome,
    Scenario,
    ScenarioChange,
    ScenarioResult,
    ScenarioResults,
)
from advisor.text import capitalize_first, join_first, join_words, lowercase_first

OUTCOME_LABELS: Final = {outcome: outcome.value.capitalize() for outcome in Outcome}
OUTCOME_SYMBOLS: Final = {
    Outcome.UNAFFECTED: "✓",
    Outcome.DEGRADED: "!",
    Outcome.DOWN: "✗",
    Outcome.UNKNOWN: "?",
}
_MAX_NAMED: Final = 3
_MAX_NAMED_SCENARIOS: Final = 3
_MAX_CAUSE_LENGTH: Final = 200


def name_failure(scenario: Scenario) -> str:
    """Return the short title as an event. That of a failing component is only its name."""
    title = scenario.short_title
    return f"{title} fails" if scenario.title.endswith("fails") and "fails" not in title else title


def qualify_change(change: ScenarioChange) -> str:
    """Return `` (API)`` if only the API tells apart two results with the same overall outcome."""
    return " (API)" if change.is_api_only and change.before.outcome is change.after.outcome else ""


def describe_impact(impact: Impact) -> str:
    """Return ``Down: etcd loses quorum`` or ``Unaffected: others take over (30 s failover)``."""
    text = f"{OUTCOME_LABELS[impact.outcome]}: {printable(impact.cause, _MAX_CAUSE_LENGTH)}"
    if impact.failover_seconds and not impact.waiting:
        text += f" ({format_duration(impact.failover_seconds)} failover)"
    return text


def describe_result(result: ScenarioResult) -> str:
    """Describe the worse impact, and say so if it concerns only the API."""
    text = describe_impact(result.impact)
    api_only = result.api.outcome.rank > result.workloads.outcome.rank
    return f"API {lowercase_first(text)}" if api_only else text


def describe_open_result(impact: Impact) -> str:
    """Say that only the size of the workload keeps a result unknown; "" for any other result."""
    is_about_load = impact.missing_field.startswith("workload.")
    return "depends on spare capacity" if is_about_load else ""


def describe_change(change: ScenarioChange) -> str:
    """Return ``AZ down: unaffected -> down``, for the part that changes."""
    before, after = change.before, change.after
    parts = (
        ("", before.workloads, after.workloads),
        ("API ", before.api, after.api),
        ("other workloads ", before.protectable, after.protectable),
    )
    title = change.scenario.short_title
    for label, old, new in parts:
        if old.outcome is not new.outcome:
            result = describe_open_result(new) if old.outcome is Outcome.DOWN else ""
            return f"{title}: {label}{old.outcome} -> {result or new.outcome}"
    old, new = before.protectable, after.protectable
    if old.served is not None and new.served is not None:
        return f"{title}: {old.served:.0%} -> {new.served:.0%} served"
    if bool(old.waiting) != bool(new.waiting):
        return f"{title}: degraded {_describe_span(old)} -> {_describe_span(new)}"
    if change.worse or change.better:
        return f"{title}: {'less' if change.worse else 'more'} spare capacity"
    return f"{title}: {after.outcome}"


def _describe_span(impact: Impact) -> str:
    seconds = impact.failover_seconds
    return f"for {format_duration(seconds)}" if seconds else "throughout"


def describe_observation(scenario: Scenario) -> str:
    """Return ``every 15 years per AZ, 2.3 h``, with the median duration, or ``no data``."""
    seen = scenario.observation
    if seen is None:
        return "no data"
    duration = format_duration(seen.median_minutes * 60)
    return f"every {1 / seen.per_year:.0f} years per {seen.unit}, {duration}"


def describe_evidence(scenario: Scenario) -> str:
    """Return a sentence with the count, duration, period and source of an observation."""
    seen = scenario.observation
    if seen is None:
        return "There is no public data on how often this happens."
    events = "once" if seen.events == 1 else f"{seen.events} times"
    return (
        f"Seen {events} from {seen.period}, or every {1 / seen.per_year:.0f} years per "
        f"{seen.unit}, with a median duration of {format_duration(seen.median_minutes * 60)}. "
        f"Source: {seen.source}."
    )


def describe_requirement(result: ScenarioResult) -> str:
    """Return ``AZ down: met``, ``... missed`` or ``... unknown``, with unprotected workloads."""
    title = result.scenario.short_title
    if result.met:
        exception = describe_exception(result)
        return f"{title}: met" + (f", {exception}" if exception else "")
    return f"{title}: {'unknown' if result.is_undecided else 'missed'}"


def describe_capacity_level(design: Design) -> str:
    """Say what the remaining nodes must hold in an AZ outage, and whether the design sets that."""
    level = get_zone_loss_capacity(design)
    origin = "" if design.goals.capacity_after_zone_loss else ", implied by the platform"
    return f"Capacity after an AZ outage: {level}{origin} ({LEVEL_DESCRIPTIONS[level]})."


def describe_required_capacity(results: ScenarioResults) -> str:
    """Name the capacity level if it determines the number of nodes, and the wait that it allows."""
    cluster = results.cluster
    if not must_survive_zone_outage(cluster.design):
        return ""
    level = describe_capacity_level(cluster.design)
    # With pod shapes, the share takes a simulation of every AZ, which is too slow for `check`.
    if cluster.zone_loss_capacity is not ZoneLossCapacity.WAIT or cluster.design.workload.shapes:
        return level
    if (impact := results[ScenarioId.ZONE].protectable).waiting:
        return f"{level} The workloads are then {lowercase_first(describe_impact(impact))}."
    return level


def describe_exception(result: ScenarioResult) -> str:
    """Return ``except for db`` if a requirement is met although the scenario is not survived."""
    if not result.has_exceptions:
        return ""
    names = [printable(name) for name in result.unprotected]
    return f"except for {_abbreviate(names) or 'the data on EBS volumes'}"


def describe_unprotected(results: ScenarioResults) -> str:
    """Name the workloads that no choice of nodes can protect, or return ""."""
    workloads = results.unprotected
    if not workloads:
        return ""
    clauses = [f"{printable(each.name)} {each.reason}" for each in workloads[:_MAX_NAMED]]
    if len(workloads) > _MAX_NAMED:
        clauses.append(f"{len(workloads) - _MAX_NAMED} more are exposed too")
    subject = "this workload" if len(workloads) == 1 else "these workloads"
    return (
        f"No choice of nodes protects {subject} from an AZ outage: {join_words(clauses)}. "
        f"{capitalize_first(workloads[0].fix)}."
    )


def describe_assumptions(assumptions: Sequence[str]) -> str:
    """Say what a result counts on; empty if it needs nothing."""
    return f"The result assumes that {'; '.join(assumptions)}." if assumptions else ""


def describe_shared_assumptions(results: Iterable[ScenarioResult]) -> list[str]:
    """Say once what several results count on, and name their scenarios."""
    scenarios: dict[str, list[str]] = {}
    for result in results:
        for assumption in result.assumptions:
            scenarios.setdefault(assumption, []).append(name_failure(result.scenario))
    clauses: dict[tuple[str, ...], list[str]] = {}
    for assumption, names in scenarios.items():
        clauses.setdefault(tuple(names), []).append(assumption)
    return [
        f"{', '.join(names)}: {lowercase_first(describe_assumptions(assumed))}"
        if len(names) <= _MAX_NAMED_SCENARIOS
        else f"{len(names)} results assume that {'; '.join(assumed)}."
        for names, assumed in clauses.items()
    ]


def scenario_data(result: ScenarioResult) -> dict[str, Any]:
    """Return a scenario's result for JSON."""
    scenario, seen = result.scenario, result.scenario.observation
    return {
        "id": scenario.id.value,
        "title": scenario.title,
        "outcome": result.outcome.value,
        "survived": result.survived,
        "met": result.met,
        "workloads": impact_data(result.workloads),
        "api": impact_data(result.api),
        "unprotected": list(result.unprotected),
        "assumptions": list(result.assumptions),
        "capacity_after_zone_loss": result.capacity_level and result.capacity_level.value,
        "observed": seen and {**seen._asdict(), "per_year": round(seen.per_year, 3)},
    }


def impact_data(impact: Impact) -> dict[str, Any]:
    """Return an impact for JSON."""
    return {
        "outcome": impact.outcome.value,
        "cause": impact.cause,
        "failover_seconds": impact.failover_seconds,
        "served": None if impact.served is None else round(impact.served, 3),
        "missing_field": impact.missing_field or None,
    }


def _abbreviate(names: list[str]) -> str:
    return ", ".join(names) if len(names) <= _MAX_NAMED + 1 else join_first(names, _MAX_NAMED)
