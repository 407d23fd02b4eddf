"""Render downtime estimates as text and JSON."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.availability import (
    DowntimeBreakdown,
    DowntimeRange,
    DowntimeTerm,
    TargetOutcome,
    budget_minutes,
    describe_interval,
    describe_minutes,
)
from advisor.evaluate import Evaluation
from advisor.model.imported.assumed_fields import knowledge, mark_assumed
from advisor.model.text import printable
from advisor.report.import_report import format_assumed_values, get_assumed_values
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Row, Screen, Style, join_blocks
from advisor.report.wording import downtime
from advisor.report.wording.gaps import (
    format_minor_gaps,
    summarize_design_gaps,
)
from advisor.report.wording.scenarios import describe_result, name_failure, scenario_data
from advisor.scenarios import ScenarioResults
from advisor.text import join_sentences

_TARGET_OUTCOME_LABELS: Final = {
    TargetOutcome.MET: "The estimate does not rule it out, and cannot confirm it",
    TargetOutcome.EXPECTED: "It is out of reach in the pessimistic case",
    TargetOutcome.UNLIKELY: "It is out of reach except in the optimistic case",
    TargetOutcome.MISSED: "It is out of reach, even in the optimistic case",
}
_USE_SCENARIOS: Final = "To choose between designs, use the scenarios of `k8s-advisor whatif`."
_MAX_SUMMARY_CAUSES: Final = 10
_SHOWN_FROM_MINUTES: Final = 0.001
DOWNTIME_LABELS: Final = {
    "serving": downtime.WORKLOAD_LABEL,
    "api": downtime.API_LABEL,
    "state": downtime.DATA_LABEL,
}
"""Display label for each kind of downtime, in display order."""
REGION_WIDE_LABEL: Final = "Region-wide share (not reduced by more AZs or nodes)"
_FULL_OUTAGE_SHARE: Final = 0.995
"""Share of traffic from which an outage is shown as total."""


def get_downtime_estimates(evaluation: Evaluation) -> dict[str, DowntimeBreakdown]:
    """Return the API, workload and data downtime estimates by their JSON keys."""
    found = evaluation.availability
    return {"api": found.api, "serving": found.serving, "state": found.state}


def summarize_availability(evaluation: Evaluation, screen: Screen, environment: str = "") -> str:
    """Render the workload downtime with its largest causes.

    The environments of a root module can share a cluster name, so the heading has both.
    """
    design, serving = evaluation.design, evaluation.availability.serving
    name = f"{design.name} ({environment})" if environment else design.name
    major_gaps, minor_gaps = summarize_design_gaps(design)
    headline = downtime.format_headline(evaluation.availability)
    terms = _list_causes(serving) if serving.applies else []
    rows = [
        (*_build_cause_row(term)[:3], "no" if term.beyond_layout else "yes")
        for term in terms[:_MAX_SUMMARY_CAUSES]
    ]
    header = ("Cause", "Downtime", "How often and how long", "Depends on the design")
    assumed = " and on values that the input does not state" if design.origin.assumed else ""
    notes = (
        join_sentences(
            f"{downtime.format_api_downtime(evaluation.availability)}.",
            downtime.describe_failover(evaluation),
        ),
        f"The estimate rests on assumed failure rates{assumed}. {_USE_SCENARIOS}",
        join_sentences(minor_gaps, "Add -v for ranges, all causes and the AWS SLAs."),
    )
    return join_blocks(
        screen.wrap(f"Estimated workload downtime of {printable(name)}: {headline}.", Style.BOLD)
        + screen.wrap(describe_target_status(evaluation))
        + screen.wrap_each(major_gaps, Style.WARNING),
        screen.format_table(header, rows, right=(1,)) if rows else [],
        screen.format_notes(notes),
    )


def format_downtime_details(evaluation: Evaluation, screen: Screen) -> Iterator[list[str]]:
    """Yield the ranges, the causes that the summary omits, operational overhead and the SLAs."""
    yield format_minor_gaps(evaluation.design, screen)
    yield format_assumed_values(evaluation.design, screen=screen)[1:]
    yield screen.wrap(
        "All figures are estimates for the base case; ranges run from the optimistic to the "
        "pessimistic case. Each cause ends with the basis of its estimate.",
        Style.DIM,
    )
    estimates = get_downtime_estimates(evaluation)
    for name, label in DOWNTIME_LABELS.items():
        shown = _list_causes(estimates[name])[:_MAX_SUMMARY_CAUSES] if name == "serving" else []
        yield _format_downtime_breakdown(label, estimates[name], shown, screen)
    yield _format_scenarios(evaluation.scenarios, screen)
    yield _format_self_managed_components(evaluation, screen)
    yield _format_slas(evaluation, screen)


def _format_scenarios(results: ScenarioResults, screen: Screen) -> list[str]:
    """List the scenarios that are not survived. The estimate leaves several of them out."""
    failing = [result for result in results if not result.survived]
    rows = [(name_failure(result.scenario), describe_result(result)) for result in failing]
    title = "Failure scenarios that are not survived, or unknown" + ("" if failing else ": none")
    return screen.wrap(title, Style.BOLD) + _format_rows(rows, screen, "  ")


def _format_downtime_breakdown(
    label: str, answer: DowntimeBreakdown, shown: Sequence[DowntimeTerm], screen: Screen
) -> list[str]:
    """Render one total, split into its design-dependent and Region-wide causes."""
    if not answer.applies:
        return screen.wrap(f"{label}: not applicable to this design", Style.BOLD)
    lines = screen.wrap(f"{label}: {format_estimate(answer.estimate)}", Style.BOLD)
    shares = {
        False: f"{downtime.DESIGN_SHARE_LABEL}: {format_estimate(answer.own)}",
        True: f"{REGION_WIDE_LABEL}: {downtime.format_downtime(answer.beyond_layout.base)}",
    }
    for is_region_wide, title in shares.items():
        terms = (term for term in _list_causes(answer) if term.beyond_layout is is_region_wide)
        lines += screen.wrap(title, indent="  ")
        rows = [_build_range_row(t) if t in shown else _build_cause_row(t) for t in terms]
        lines += _format_rows(rows, screen, "    ", right=(1,))
    return lines


def _format_rows(
    rows: Sequence[Row], screen: Screen, indent: str, right: Sequence[int] = ()
) -> list[str]:
    return screen.format_table((), rows, right, indent) if rows else []


def format_estimate(estimate: DowntimeRange) -> str:
    """Return the base case with its range: `39 min/yr (range 9.6 to 194)`."""
    low, high = map(downtime.format_minutes, (estimate.optimistic, estimate.pessimistic))
    return f"{downtime.format_downtime(estimate.base)} (range {low} to {high})"


def _list_causes(answer: DowntimeBreakdown) -> list[DowntimeTerm]:
    shown = (term for term in answer.terms if term.minutes.pessimistic >= _SHOWN_FROM_MINUTES)
    return sorted(shown, key=lambda term: -term.minutes.base)


def _build_cause_row(term: DowntimeTerm) -> tuple[str, str, str, str]:
    minutes = _format_cause_minutes(term.minutes.base)
    return term.title, minutes, format_frequency_and_duration(term), term.kind.value


def _build_range_row(term: DowntimeTerm) -> tuple[str, str, str, str]:
    low, high = map(downtime.format_minutes, (term.minutes.optimistic, term.minutes.pessimistic))
    return term.title, f"{low} to {high} min/yr", "", term.kind.value


def _format_cause_minutes(minutes: float) -> str:
    """Keep one decimal, so that the causes visibly add up to their total."""
    if minutes < downtime.SMALLEST_SHOWN:
        return downtime.format_downtime(minutes)
    return f"{minutes:,.1f} min/yr"


def format_frequency_and_duration(term: DowntimeTerm) -> str:
    """Format a cause's frequency and duration: ``every 20 years, 3 h``; empty if unknown."""
    each = term.minutes_each
    if term.events_per_year is None or each is None:
        return ""
    length = f"{each * 60:.0f} s" if each < 1 else describe_minutes(each).replace(".0 ", " ")
    hit = "" if term.share >= _FULL_OUTAGE_SHARE else f" ({term.share:.0%} of traffic)"
    return f"{describe_interval(term.events_per_year)}, {length}{hit}"


def _format_self_managed_components(evaluation: Evaluation, screen: Screen) -> list[str]:
    """List the components that the user's team operates."""
    parts = evaluation.own_work
    if not parts:
        return screen.wrap("Self-managed components: none. AWS operates every component.")
    title = f"Self-managed components (operated by your team): {len(parts)}"
    return format_list(title, (f"{part.label}: {part.sentence}" for part in parts), screen)


def describe_target_status(evaluation: Evaluation) -> str:
    """State the design's availability target and whether the estimate rules it out."""
    target = evaluation.design.goals.availability_percent
    allowed = downtime.format_downtime(budget_minutes(target / 100))
    known = knowledge(evaluation.design, "goals.availability_percent")
    name = f"{target:g}% availability target"
    allowance = f"The {mark_assumed(name) if known.is_stand_in else name} allows {allowed}"
    serving = evaluation.availability.serving
    if not serving.applies:
        return f"{allowance}. It does not apply, because the design has no worker nodes."
    verdict = serving.estimate.within(target / 100)
    return f"{allowance}. {_TARGET_OUTCOME_LABELS[verdict.outcome]}."


def _format_slas(evaluation: Evaluation, screen: Screen) -> list[str]:
    rows = [
        (sla.subject, f"{sla.percent:g}% per {sla.period}", f"{sla.source}, {sla.as_of}")
        for sla in evaluation.availability.slas
    ]
    if not rows:
        return screen.wrap("AWS SLAs: none apply to this design.")
    title = (
        "AWS SLAs: AWS grants service credits below these thresholds. SLAs are not "
        "predictions and are not used in the estimates above."
    )
    return screen.wrap(title) + _format_rows(rows, screen, "  ")


def availability_data(evaluation: Evaluation, reference: str = "") -> dict[str, Any]:
    """Return the downtime estimates and causes for JSON, in minutes per year."""
    target = evaluation.design.goals.availability_percent
    serving = evaluation.availability.serving
    met = serving.estimate.within(target / 100).outcome.value if serving.applies else None
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "unit": "minutes per year",
        "basis": "assumed failure rates",
        "scenarios": [scenario_data(result) for result in evaluation.scenarios],
        "workload_downtime": downtime.headline_data(evaluation.availability),
        "assumed": get_assumed_values(evaluation.design),
        "target_percent": target,
        "target_minutes": round(budget_minutes(target / 100), 4),
        "target_outcome": met,
        "answers": {
            name: _serialize_downtime(answer)
            for name, answer in get_downtime_estimates(evaluation).items()
        },
        "own_work": [{"part": part.name, "why": part.sentence} for part in evaluation.own_work],
        "contracts": [
            {"subject": sla.subject, "percent": sla.percent, "source": sla.source}
            for sla in evaluation.availability.slas
        ],
    }


def _serialize_downtime(answer: DowntimeBreakdown) -> dict[str, Any] | None:
    if not answer.applies:
        return None
    return _serialize_estimate_range(answer.estimate) | {
        "own": _serialize_estimate_range(answer.own),
        "beyond_layout": _serialize_estimate_range(answer.beyond_layout),
        "terms": [
            {"name": term.name, "title": term.title, "kind": term.kind.value}
            | _serialize_estimate_range(term.minutes)
            | {"explanation": term.explanation, "parameters": list(term.parameters)}
            | {"beyond_layout": term.beyond_layout, "events_per_year": term.events_per_year}
            | {"minutes_each": term.minutes_each, "share": round(term.share, 6)}
            for term in answer.terms
        ],
    }


def _serialize_estimate_range(estimate: DowntimeRange) -> dict[str, Any]:
    return {
        "optimistic": round(estimate.optimistic, 6),
        "base": round(estimate.base, 6),
        "pessimistic": round(estimate.pessimistic, 6),
    }
