"""The header and rows of the scenario table: failure scenarios, then the downtime estimate."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from textual.content import Content

from advisor.availability import DowntimeBreakdown, DowntimeTerm, Sla, describe_minutes
from advisor.report.failures.availability import format_frequency_and_duration
from advisor.report.wording.downtime import API_LABEL, DATA_LABEL, WORKLOAD_LABEL
from advisor.report.wording.scenarios import (
    describe_assumptions,
    describe_evidence,
    describe_impact,
    describe_observation,
    describe_unprotected,
    name_failure,
)
from advisor.scenarios import Outcome, ScenarioResult
from advisor.text import capitalize_first
from advisor.tui.rendering.outcomes import OUTCOME_SYMBOLS, render_outcome
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.widgets.detail_list import DetailRow, build_heading_row, pad_or_truncate

if TYPE_CHECKING:
    from advisor.tui.displayed import Evaluation

_DOWNTIME_TITLES: Final = {
    "serving": WORKLOAD_LABEL,
    "api": API_LABEL,
    "state": f"{DATA_LABEL} (per volume)",
}
_WIDTH_WITH_FULL_TITLES: Final = 100
_WIDTH_WITH_FREQUENCY: Final = 150


def render_availability_header(evaluation: Evaluation) -> Content:
    """Render the scenarios that cause an outage, and the workloads that are left exposed."""
    results = list(evaluation.scenarios)
    down = ", ".join(name_failure(r.scenario) for r in results if r.outcome is Outcome.DOWN)
    degraded = sum(result.outcome is Outcome.DEGRADED for result in results)
    return Content.assemble(
        (f"Outage if: {down}." if down else "No scenario stops the whole cluster.", "bold"),
        f" Degraded in {degraded} of {len(results)} scenarios.\n" if degraded else "\n",
        (describe_unprotected(evaluation.scenarios), WARNING),
    )


def build_availability_rows(evaluation: Evaluation) -> list[DetailRow]:
    """Build a row for each scenario, for each cause of estimated downtime, and for each SLA."""
    required = {result.scenario.id for result in evaluation.scenarios.required}
    widest = max(render_outcome(result).cell_length for result in evaluation.scenarios)
    rows = [build_heading_row("scenarios", "What happens if")]
    rows += (
        _build_scenario_row(r, widest, is_required=r.scenario.id in required)
        for r in evaluation.scenarios
    )
    availability = evaluation.availability
    for name, title in _DOWNTIME_TITLES.items():
        rows += _build_downtime_section(name, title, getattr(availability, name))
    rows.append(
        build_heading_row("contracts", "AWS SLAs (refund terms, not used in the estimates)")
    )
    return rows + [_build_sla_row(sla, i) for i, sla in enumerate(availability.slas)]


def _build_scenario_row(
    result: ScenarioResult, outcome_width: int, *, is_required: bool
) -> DetailRow:
    scenario = result.scenario
    suffix = " (required)" if is_required else ""
    title = scenario.title + suffix

    def draw(width: int) -> Content:
        seen = describe_observation(scenario) if width >= _WIDTH_WITH_FREQUENCY else ""
        is_narrow = width < _WIDTH_WITH_FULL_TITLES
        name = name_failure(scenario) + suffix if is_narrow else title
        start = Content(f"  {pad_or_truncate(name, 25 if is_narrow else 45)} ")
        start += render_outcome(result).truncate(outcome_width + 2, pad=True)
        cause = pad_or_truncate(result.cause, width - start.cell_length - len(seen) - 1)
        return start + Content.styled(f"{cause} {seen}", MUTED)

    impacts = (
        Content.assemble(
            (f"{name:<11}", MUTED),
            (f"{symbol} ", style),
            describe_impact(impact),
        )
        for name, impact in (("Workloads", result.workloads), ("API", result.api))
        for symbol, style in [OUTCOME_SYMBOLS[impact.outcome]]
    )
    lines = [Content.styled(title, "bold"), *impacts]
    if result.assumptions:
        lines.append(Content(describe_assumptions(result.assumptions)))
    lines.append(Content.styled(describe_evidence(scenario), MUTED))
    return DetailRow(f"scenario-{scenario.id}", draw, Content("\n").join(lines))


def _build_downtime_section(
    name: str, title: str, answer: DowntimeBreakdown
) -> Sequence[DetailRow]:
    """Build the rows for one kind of downtime. It has no total, which assumptions dominate."""
    if not answer.applies:
        return []
    ordered = sorted(answer.terms, key=lambda term: (term.beyond_layout, -term.minutes.base))
    largest = max(term.minutes.base for term in ordered)
    return [
        build_heading_row(name, title, "per year, from assumed failure rates"),
        *(_build_downtime_cause_row(name, term, largest) for term in ordered),
    ]


def _build_downtime_cause_row(answer: str, term: DowntimeTerm, largest: float) -> DetailRow:
    low = describe_minutes(term.minutes.optimistic)
    high = describe_minutes(term.minutes.pessimistic)
    base = describe_minutes(term.minutes.base)

    def draw(width: int) -> Content:
        bar_width = 12 if width >= 70 else 0
        length = round(term.minutes.base / largest * bar_width) if largest else 0
        span = f"{low} to {high}"
        room = width - 2 - bar_width - 1 - 10 - 24
        return Content.assemble(
            f"  {pad_or_truncate(term.title, room)} ",
            ("█" * length + " " * (bar_width - length), "$primary"),
            (f"{base:>10}", "bold"),
            (f"{span:>24}", MUTED),
        )

    detail = Content.assemble(
        (term.title, "bold"),
        f"   {base}/yr (range: {low} to {high})\n",
        f"{capitalize_first(often)}. " if (often := format_frequency_and_duration(term)) else "",
        f"{term.explanation}\n",
        ("Evidence: ", MUTED),
        f"{term.kind.value}\n",
        ("Parameters: ", MUTED),
        (", ".join(term.parameters), MUTED),
    )
    return DetailRow(f"{answer}-{term.name}", draw, detail)


def _build_sla_row(sla: Sla, position: int) -> DetailRow:
    def draw(width: int) -> Content:
        figure = f"{sla.percent:g}% {sla.period}"
        room = width - 3 - len(figure)
        return Content.assemble(f"  {pad_or_truncate(sla.subject, room)} ", (figure, MUTED))

    detail = Content.assemble(
        (sla.subject, "bold"),
        f"\n{sla.percent:g}% {sla.period}\n",
        "If availability falls below this level, AWS refunds part of the charges.\n",
        (f"{sla.source} ({sla.as_of})", MUTED),
    )
    return DetailRow(f"sla-{position}", draw, detail)
