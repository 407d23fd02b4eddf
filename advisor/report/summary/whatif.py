"""Summarize the failure scenarios of a design, or one simulated failure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from advisor.actions.loading.cluster import Cluster
from advisor.actions.whatif import FailureResult, ScenarioFix
from advisor.changes import summarize_losses
from advisor.durations import format_duration
from advisor.inputs import STDIN
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.plan.nodes.zone_capacity import LEVEL_DESCRIPTIONS, get_zone_loss_capacity
from advisor.report.failures.rescheduling import list_rescheduling_notes, name_workloads
from advisor.report.failures.whatif import (
    OUTCOME_STYLES,
    build_state_row,
    describe_applied_level,
    format_failure_details,
    format_mitigation,
    format_weak_points,
    suggest_missing_input,
)
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.wording.gaps import (
    format_minor_gaps,
    summarize_design_gaps,
)
from advisor.report.wording.scenarios import (
    describe_assumptions,
    describe_evidence,
    describe_exception,
    describe_impact,
    describe_result,
    describe_shared_assumptions,
    describe_unprotected,
    name_failure,
)
from advisor.scenarios import Impact, Outcome, Scenario, ScenarioResult, ScenarioResults
from advisor.scenarios.definitions import get_launch_outage_rate, list_required_scenarios
from advisor.scenarios.failure import REGION_NETWORK
from advisor.scenarios.outcomes import ServiceHealth
from advisor.text import (
    format_count,
    format_dollar_change,
    join_sentences,
    join_words,
    lowercase_first,
)
from advisor.whatif import FailureSimulation, OutageMitigation, describe_region_failover

_MAX_STATES: Final = 10
_MAX_MITIGATIONS: Final = 3


def summarize_failure(result: FailureResult, screen: Screen) -> str:
    """Render the outcome, what would help, and the health of each function."""
    impact, cluster = result.impact, result.cluster
    states = _sort_states(impact)[:_MAX_STATES]
    major_gaps, minor_gaps = summarize_design_gaps(cluster.design)
    verdicts = (("Workloads", impact.workloads), ("API", impact.api))
    facts = [
        f"{subject} {lowercase_first(describe_impact(part))}."
        for subject, part in verdicts
        if part.outcome is not Outcome.UNAFFECTED or part.failover_seconds
    ]
    scenario = impact.scenario
    is_required = scenario and scenario.scenario.id in list_required_scenarios(cluster.design)
    if scenario and is_required and scenario.met is not scenario.survived:
        facts.append(_describe_requirements([scenario]))
    facts += _list_remedies(result)
    hidden = len(impact.states) - len(states)
    more = f"{format_count(hidden, 'more status', 'more statuses')}, " if hidden else ""
    notes = (
        Cell(join_sentences(*impact.advice, describe_assumptions(impact.assessment.assumptions))),
        join_sentences(
            *list_rescheduling_notes(impact.rescheduling),
            describe_applied_level(impact, cluster.design),
            _describe_frequency(impact.scenario.scenario) if impact.scenario else "",
        ),
        join_sentences(
            minor_gaps, f"Add -v for {more}recovery times and single points of failure."
        ),
    )
    return join_blocks(
        screen.wrap(_describe_headline(impact, printable(cluster.name)), Style.BOLD)
        + screen.wrap_each(facts)
        + screen.wrap_each(major_gaps, Style.WARNING),
        screen.format_table((), list(map(build_state_row, states))),
        screen.format_notes(notes),
    )


def iter_failure_details(result: FailureResult, screen: Screen) -> Iterator[list[str]]:
    """Yield what ``-v`` adds to the summary of one failure."""
    states, helps = _sort_states(result.impact), result.find_mitigations()
    yield format_minor_gaps(result.cluster.design, screen)
    yield from format_failure_details(
        result.impact, states[_MAX_STATES:], helps[_MAX_MITIGATIONS:], screen
    )
    yield from format_weak_points(result.impact, screen)


def iter_scenario_details(results: Sequence[FailureResult], screen: Screen) -> Iterator[list[str]]:
    """Yield what ``-v`` adds to the table of scenarios."""
    yield format_minor_gaps(results[0].cluster.design, screen)
    for result in results:
        impact = result.impact
        yield from format_failure_details(impact, impact.states, result.find_mitigations(), screen)
        yield screen.wrap_each(list_rescheduling_notes(impact.rescheduling))
        yield format_list("During the outage", impact.advice, screen)
    yield from format_weak_points(results[0].impact, screen)


def _sort_states(impact: FailureSimulation) -> list[ServiceHealth]:
    return sorted(impact.states, key=lambda state: -state.impact.outcome.rank)


def _list_remedies(result: FailureResult) -> Iterator[str]:
    impact, cluster = result.impact, result.cluster
    for mitigation in result.find_mitigations()[:_MAX_MITIGATIONS]:
        yield f"Would help: {format_mitigation(mitigation)}"
    if any(state.unprotected for state in impact.states):
        yield describe_unprotected(cluster.design_evaluation.scenarios)
    is_failover = REGION_NETWORK in impact.assessment.failure.names
    failover = "" if is_failover else describe_region_failover(cluster.design)
    if failover and not impact.survived:
        yield f"Alternative: {failover}."
    if action := _suggest_input(impact.impact, cluster):
        yield f"To get a result, {action}."


def _describe_frequency(scenario: Scenario) -> str:
    seen = scenario.observation
    if seen is None:
        return describe_evidence(scenario)
    return (
        f"In the AWS status history, this happens every {1 / seen.per_year:.0f} years per "
        f"{seen.unit} and typically lasts {format_duration(seen.median_minutes * 60)}."
    )


def summarize_scenarios(cluster: Cluster, fixes: Sequence[ScenarioFix], screen: Screen) -> str:
    """Render the verdict, and each scenario with a known result, worst first."""
    results, design = cluster.design_evaluation.scenarios, cluster.design
    known = sorted(
        (entry for entry in fixes if entry.fix or entry.result.outcome is not Outcome.UNKNOWN),
        key=lambda entry: -entry.result.outcome.rank,
    )
    unknown = [entry.result for entry in fixes if entry not in known]
    header = ["Scenario", "Once in", "Result", "Cheapest fix (per month)"]
    rows: list[Row] = [
        (
            name_failure(result.scenario),
            _format_interval(result.scenario),
            Cell(_describe_briefly(result), OUTCOME_STYLES[result.outcome]),
            _format_fix(result, fix, results),
        )
        for result, fix in known
    ]
    if all(result.survived and result.met for result, _ in known):
        header, rows = header[:-1], [row[:-1] for row in rows]
    major_gaps, minor_gaps = summarize_design_gaps(design)
    notes: tuple[str | Cell, ...] = (
        Cell(_describe_unknown(unknown, cluster)),
        *describe_shared_assumptions(result for result, _ in known),
        _describe_kept_nodes(known),
        _describe_basis(results, design),
        minor_gaps,
    )
    return join_blocks(
        screen.wrap(_describe_outcomes(printable(cluster.name), results), Style.BOLD)
        + screen.wrap_each(
            [_describe_requirements(results.required), describe_unprotected(results)]
        )
        + screen.wrap_each(major_gaps, Style.WARNING),
        screen.format_table(header, rows, right=(1,)) if rows else [],
        screen.format_notes(notes) + _format_details_command(cluster, known, screen),
    )


def _describe_outcomes(name: str, results: ScenarioResults) -> str:
    """Return ``orders is down in 2 of 12 failure scenarios and degraded in 3.``"""
    counts = Counter(result.outcome for result in results)
    harmful = [outcome for outcome in (Outcome.DOWN, Outcome.DEGRADED) if counts[outcome]]
    first, *others = harmful or [Outcome.UNAFFECTED]
    clauses = [f"{first} in {counts[first]} of {len(results)} failure scenarios"]
    clauses += [f"{outcome} in {counts[outcome]}" for outcome in others]
    if first is Outcome.DEGRADED and not counts[Outcome.UNKNOWN]:
        clauses.append("down in none")
    unknown = format_count(counts[Outcome.UNKNOWN], "result is", "results are")
    sentence = f"{name} is {join_words(clauses)}."
    return f"{sentence} {unknown} unknown." if Outcome.UNKNOWN in counts else sentence


def _suggest_input(impact: Impact, cluster: Cluster) -> str:
    is_design = cluster.imported is None
    return suggest_missing_input(impact.missing_field, cluster.design, has_design_fields=is_design)


def _describe_unknown(results: Sequence[ScenarioResult], cluster: Cluster) -> str:
    """Name the scenarios without a result, grouped by what would give them one."""
    names: dict[str, list[str]] = {}
    for result in results:
        action = _suggest_input(result.impact, cluster)
        names.setdefault(action, []).append(name_failure(result.scenario))
    sentences = [
        f"Unknown until you {action}: {', '.join(names[action])}." for action in names if action
    ]
    if "" in names:
        sentences.append(f"Unknown from this input: {', '.join(names[''])}.")
    return " ".join(sentences)


def _describe_kept_nodes(fixes: Sequence[ScenarioFix]) -> str:
    """A design that is sized again for its AZs has another price, which a comparison shows."""
    if not any(fix and "placement.zones" in fix.changes for _, fix in fixes):
        return ""
    return "The fix with more AZs keeps the current nodes. Sizing them again may cost less."


def _describe_basis(results: ScenarioResults, design: Design) -> str:
    seen = next(result.scenario.observation for result in results if result.scenario.observation)
    level, region = LEVEL_DESCRIPTIONS[get_zone_loss_capacity(design)], design.placement.region
    rate = get_launch_outage_rate(region)
    return join_sentences(
        f"Results are for peak load. After an AZ outage, {level}.",
        f'"Once in" is per AZ or Region, from the AWS status history of {seen.period}.',
        f"It averages all Regions; {region} had {rate:g} launch outages per year." if rate else "",
    )


def _format_details_command(
    cluster: Cluster, known: Sequence[ScenarioFix], screen: Screen
) -> list[str]:
    if cluster.reference == STDIN:
        return []
    results = cluster.design_evaluation.scenarios
    candidates = results.missed or [result for result, fix in known if fix] or results
    example = max(candidates, key=lambda result: result.outcome.rank).scenario.id
    arguments = (*cluster.arguments, *cluster.load_arguments, "--scenario", example)
    return screen.format_command("Details of a scenario", "whatif", *arguments)


def _describe_requirements(required: Sequence[ScenarioResult]) -> str:
    groups = {
        "Required and met": [result for result in required if result.met],
        "Required but not met": [each for each in required if not (each.met or each.is_undecided)],
        "Required but unknown": [result for result in required if result.is_undecided],
    }
    return " ".join(
        f"{label}: {', '.join(map(_name_requirement, group))}."
        for label, group in groups.items()
        if group
    )


def _name_requirement(result: ScenarioResult) -> str:
    exception = describe_exception(result)
    return result.scenario.short_title + (f" ({exception})" if exception else "")


def _describe_headline(impact: FailureSimulation, name: str) -> str:
    outcome = impact.impact.outcome
    if impact.incident:  # few reports describe a design, so a replay shows only what is at risk
        verb = {Outcome.UNAFFECTED: "shows no exposure to", Outcome.UNKNOWN: "may be exposed to"}
        return (
            f"{name} {verb.get(outcome, 'is exposed to')} this incident: {impact.incident.title}."
        )
    lost = printable(", ".join(part.title for part in impact.lost), 300)
    failure = f'"{impact.scenario.scenario.title}"' if impact.scenario else f"the failure of {lost}"
    if outcome is Outcome.UNKNOWN:
        return f"It is unknown whether {name} survives {failure}."
    if impact.impact.waiting:
        return f"{name} needs new nodes to recover from {failure}."
    return f"{name} {'survives' if impact.survived else 'does not survive'} {failure}."


def _describe_briefly(result: ScenarioResult) -> str:
    """Give a cause only where something fails, so that these rows stand out."""
    if result.survived and not result.met:
        return f"Unaffected, but without new nodes {printable(result.avoidable.cause, 200)}"
    if result.survived:
        seconds = result.impact.failover_seconds
        return "Unaffected" + (f" ({format_duration(seconds)} failover)" if seconds else "")
    text = describe_result(result)
    if Outcome.UNAFFECTED.rank < result.protectable.outcome.rank < result.workloads.outcome.rank:
        text += f"; others {lowercase_first(describe_impact(result.protectable))}"
    if result.api.outcome.rank > result.workloads.outcome.rank:
        other, outcome = "workloads", result.workloads.outcome
    else:
        other, outcome = "API", result.api.outcome
    return text if outcome is Outcome.UNAFFECTED else f"{text}; {other} {outcome}"


def _format_interval(scenario: Scenario) -> Cell:
    seen = scenario.observation
    return Cell(f"{1 / seen.per_year:.0f} yr") if seen else Cell("no data", Style.DIM)


def _format_fix(
    result: ScenarioResult, fix: OutageMitigation | None, results: ScenarioResults
) -> Cell:
    if result.survived and result.met:
        return Cell("")
    if fix is None:
        manifest_fixes = (
            each.fix
            for each in results.unprotected
            if result.met and each.name in result.unprotected
        )
        return (
            Cell(manifest_fix)
            if (manifest_fix := next(manifest_fixes, ""))
            else Cell("none", Style.DIM)
        )
    price = format_dollar_change(fix.whole_dollars) if fix.usd else "free"
    text = f"{printable(fix.title, 300)}, {price if fix.usd_known else 'not priced'}"
    if fix.losses:
        text += f", {summarize_losses(fix.losses)}"
    if fix.outcome is Outcome.UNAFFECTED:
        return Cell(text)
    if fix.meets and result.unprotected:
        return Cell(f"{text} (not for {name_workloads(result.unprotected)})")
    if fix.meets:
        return Cell(f"{text} (pods then wait for new nodes)")
    if fix.outcome is Outcome.UNKNOWN:  # the notes say what else the result depends on
        return Cell(f"{text} (removes this cause)")
    return Cell(f"{text} ({'still' if fix.outcome is result.outcome else 'then'} {fix.outcome})")
