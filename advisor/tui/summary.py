"""Renders the key figures of a design: cost, requirements, failure scenarios and findings."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Final

from textual.content import Content

from advisor.evaluate import Evaluation
from advisor.recommend import Requirement, list_requirements
from advisor.report.scenarios import name_failure
from advisor.report.totals import format_without_commitment
from advisor.scenarios import Outcome, ScenarioId, ScenarioResult
from advisor.tui.outcomes import render_outcome
from advisor.tui.theme import (
    ERROR,
    FAINT,
    FRAME,
    MUTED,
    SEVERITY_SYMBOLS,
    SUCCESS,
    WARNING,
    render_finding_counts,
)

_CAPACITY_RULES: Final = frozenset({"AZ-006", "NODE-047", "NODE-048", "NODE-074"})
"""Rules that report insufficient node capacity for the workload."""
_VERDICTS: Final = {
    True: ("✓", "met", SUCCESS),
    False: ("✖", "missed", ERROR),
    None: ("?", "unknown", WARNING),
}
_BUDGET: Final = "budget"


def format_whole_dollars(usd: Decimal) -> str:
    """Format an amount rounded to whole dollars: ``$2,642``."""
    return f"${usd.quantize(Decimal(1)):,}"


def render_total(evaluation: Evaluation) -> Content:
    """Render the monthly cost, marked if it is a lower bound."""
    bill = evaluation.bill
    total = f"{'≥' if bill.unpriced else ''}{format_whole_dollars(bill.total)}"
    return Content.assemble((total, "bold"), ("/month", MUTED))


def render_price_basis(evaluation: Evaluation) -> Content:
    """Render what the total rests on, or its most important caveat."""
    bill = evaluation.bill
    if bill.unpriced:
        return Content.styled("some prices missing", WARNING)
    if any(finding.rule in _CAPACITY_RULES for finding in evaluation.findings.fired):
        return Content.styled("but too few nodes", WARNING)
    basis = "at estimated rates" if bill.estimated else "at list price"
    return Content.styled(format_without_commitment(bill, format_whole_dollars) or basis, MUTED)


def render_requirements(evaluation: Evaluation, width: int) -> list[Content]:
    """Render a line for the budget and for each required scenario, as met or missed."""
    requirements = list_requirements(evaluation)
    lines = []
    for requirement in requirements:
        symbol, verdict, style = _VERDICTS[requirement.met]
        title = Content.assemble((f"{symbol} ", style), _name_requirement(requirement, evaluation))
        if requirement.id == _BUDGET:
            title += _render_gauge(evaluation, width - title.cell_length - len(" unknown"), style)
        lines.append(align_right(title, Content.styled(verdict, style), width))
    if all(requirement.id != _BUDGET for requirement in requirements):
        lines.append(Content.styled("· No budget set", FAINT))
    if all(requirement.id == _BUDGET for requirement in requirements):
        lines.append(Content.styled("· No failure must be survived", FAINT))
    return lines


def _name_requirement(requirement: Requirement, evaluation: Evaluation) -> str:
    if requirement.id == _BUDGET:
        return f"Budget {format_whole_dollars(_get_budget(evaluation))}"
    if requirement.id == ScenarioId.ZONE:
        return "Survive an AZ outage"
    scenario = evaluation.scenarios[ScenarioId(requirement.id)].scenario
    return f"Survive: {name_failure(scenario)}"


def _get_budget(evaluation: Evaluation) -> Decimal:
    return Decimal(evaluation.design.goals.monthly_budget_usd or 0)


def _render_gauge(evaluation: Evaluation, room: int, style: str) -> Content:
    """Render the share of the budget that the design uses."""
    budget, length = _get_budget(evaluation), room - 1
    if not budget or length < 4:
        return Content()
    used = round(length * min(evaluation.bill.total / budget, Decimal(1)))
    return Content.assemble(" ", ("━" * used, style), ("─" * (length - used), FRAME))


def render_summary_line(evaluation: Evaluation, width: int) -> Content:
    """Render the cost, the requirements and the number of findings on one line, missed first."""
    requirements = sorted(list_requirements(evaluation), key=lambda each: each.met is True)
    counts = render_finding_counts(evaluation.findings.fired)
    parts = [render_total(evaluation)]
    room = width - parts[0].cell_length - counts.cell_length - 3
    for position, requirement in enumerate(requirements):
        symbol, verdict, style = _VERDICTS[requirement.met]
        name = _name_requirement(requirement, evaluation)
        part = Content.assemble((f"{symbol} ", style), f"{name}: ", (verdict, style))
        rest = requirements[position:]
        if part.cell_length + 3 + (len("   ✖ 9 more not met") if rest[1:] else 0) > room:
            parts.append(_count_requirements(rest))
            break
        parts.append(part)
        room -= part.cell_length + 3
    return Content("   ").join(part for part in (*parts, counts) if part)


def render_summary(evaluation: Evaluation, width: int, height: int) -> list[Content]:
    """Render the cost and requirements, then as many scenarios and findings as fit."""
    total, basis = render_total(evaluation), render_price_basis(evaluation)
    fits = total.cell_length + basis.cell_length + 2 <= width
    lines = [align_right(total, basis, width)] if fits else [total, basis]
    requirements = render_requirements(evaluation, width)
    if len(lines) + len(requirements) > height:
        return [lines[0], *_abbreviate_requirements(evaluation, requirements, height - 1)]
    lines += requirements
    room = height - len(lines)
    fired = evaluation.findings.fired
    findings = list(_render_findings(evaluation, width))
    scenario_room = room - 2 - (2 + min(len(fired), 4) if room > 16 else 0)
    if scenario_room > 0:
        lines += [Content(), *_render_scenarios(evaluation, width, scenario_room)]
    if height - len(lines) > 1:
        lines += [Content(), *findings]
    return lines[:height]


def _abbreviate_requirements(
    evaluation: Evaluation, lines: list[Content], height: int
) -> list[Content]:
    """Fit the ``lines`` of the requirements into ``height``, missed first, and count the rest."""
    pairs = sorted(
        zip(list_requirements(evaluation), lines, strict=False),
        key=lambda pair: pair[0].met is True,
    )
    if len(pairs) <= height:
        return [line for _, line in pairs]
    shown = max(0, height - 1)
    rest = [requirement for requirement, _ in pairs[shown:]]
    return [*(line for _, line in pairs[:shown]), _count_requirements(rest)]


def _count_requirements(requirements: Sequence[Requirement]) -> Content:
    """Stand in for the requirements that have no room."""
    if missed := sum(each.met is not True for each in requirements):
        return Content.styled(f"✖ {missed} more not met", ERROR)
    return Content.styled(f"✓ {len(requirements)} more met", SUCCESS)


def _render_scenarios(evaluation: Evaluation, width: int, room: int) -> Iterator[Content]:
    """Render every scenario if they fit, or else the required ones and the outages first."""
    results: list[ScenarioResult] = list(evaluation.scenarios)
    hidden = Content.styled(f"{len(results) - room} more (a)" if results[room:] else "", FAINT)
    yield align_right(Content.styled("What happens if", "bold"), hidden, width)
    if len(results) > room:
        required = evaluation.scenarios.required
        results.sort(
            key=lambda result: (result not in required, result.outcome is not Outcome.DOWN)
        )
        del results[room:]
    outcomes = [render_outcome(result) for result in results]
    widest = max(outcome.cell_length for outcome in outcomes)
    for result, outcome in zip(results, outcomes, strict=True):
        name = Content.styled(name_failure(result.scenario), MUTED if result.survived else "")
        yield align_right(name, outcome.truncate(widest, pad=True), width)


def _render_findings(evaluation: Evaluation, width: int) -> Iterator[Content]:
    fired = evaluation.findings.fired
    counts = render_finding_counts(fired) or Content.styled("✓ none", SUCCESS)
    yield align_right(Content.styled("Findings", "bold"), counts, width)
    for finding in fired:
        symbol, style = SEVERITY_SYMBOLS[finding.severity]
        yield Content.assemble((f"{symbol} ", style), finding.title).truncate(width, ellipsis=True)


def align_right(left: Content, right: Content, width: int) -> Content:
    """Put ``right`` at the end of a line of ``width`` columns, and shorten ``left`` to fit."""
    room = max(1, width - right.cell_length - 1)
    return left.truncate(room, ellipsis=True, pad=True) + " " + right
