"""Renders the key figures of a design: cost, requirements, failure scenarios and findings."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate, chain
from typing import Final

from textual.content import Content

from advisor.evaluate import Evaluation
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_zones import count_node_zones
from advisor.model.text import printable
from advisor.recommend import Requirement, list_requirements
from advisor.recommend.ranking.requirements import REGULATED
from advisor.report.wording.scenarios import name_failure
from advisor.report.wording.totals import format_exclusions, format_without_commitment
from advisor.rules import Severity
from advisor.scenarios import ScenarioId, ScenarioResult
from advisor.text import format_dollars, format_remainder
from advisor.tui.rendering.outcomes import render_outcome
from advisor.tui.rendering.theme import (
    ERROR,
    FAINT,
    FRAME,
    MUTED,
    SEVERITY_SYMBOLS,
    SUCCESS,
    WARNING,
    render_finding_counts,
)

_CAPACITY_RULES: Final = frozenset({"NODE-047", "NODE-048", "NODE-074"})
"""Rules that report insufficient node capacity for the workload."""
_ZONE_CAPACITY_RULE: Final = "AZ-006"
_TOO_FEW_NODES: Final = Content.styled("but too few nodes", WARNING)
_AT_TYPICAL_PRICES: Final = Content.styled(" at typical Spot prices", WARNING)
_VERDICTS: Final = {
    True: ("✓", "met", SUCCESS),
    False: ("✖", "missed", ERROR),
    None: ("?", "unknown", WARNING),
}
_BUDGET: Final = "budget"
_MAX_NAMED: Final = 3
_SECTION_HEAD_LINES: Final = 2
_EXCEPTIONS_WIDTH: Final = len(", except for database and 9 more")
"""The columns that the names of unprotected workloads need to stay readable."""


def render_total(evaluation: Evaluation, unit: str = "/month") -> Content:
    """Render the monthly cost, marked if it is a lower bound."""
    bill = evaluation.bill
    total = f"{'≥' if bill.is_lower_bound else ''}{format_dollars(bill.total)}"
    return Content.assemble((total, "bold"), (unit, MUTED))


def render_price_basis(evaluation: Evaluation) -> Content:
    """Render what the total rests on, or its most important caveat."""
    bill = evaluation.bill
    if bill.unpriced:
        return Content.styled("some prices missing", WARNING)
    if bill.omitted:
        return Content.styled("some costs omitted", WARNING)
    if has_too_few_nodes(evaluation):
        return _TOO_FEW_NODES
    basis = "at estimated rates" if bill.estimated else "at list price"
    return Content.styled(format_without_commitment(bill, format_dollars) or basis, MUTED)


def has_too_few_nodes(evaluation: Evaluation) -> bool:
    """Return whether the total prices fewer nodes than the workload needs."""
    rules = _CAPACITY_RULES
    if count_node_zones(evaluation.design) > 1:  # no number of nodes outlasts their only AZ
        rules |= {_ZONE_CAPACITY_RULE}
    return any(finding.rule in rules for finding in evaluation.findings.fired)


def misses_budget_at_high_spot_prices(evaluation: Evaluation) -> bool:
    """Return whether the design meets its budget only as long as Spot prices do not rise."""
    bill, budget = evaluation.bill, evaluation.design.goals.monthly_budget_usd
    if not budget or bill.spot_range is None:
        return False
    return bool(bill.fits_budget(budget)) and bill.spot_range.high > budget


def render_requirements(evaluation: Evaluation, width: int) -> list[Content]:
    """Render the budget and each required scenario as met or missed, with any exceptions."""
    requirements = list_requirements(evaluation)
    lines = []
    for requirement in requirements:
        lines += _render_requirement(requirement, evaluation, width)
    if all(requirement.id != _BUDGET for requirement in requirements):
        lines.append(Content.styled("· No budget set", FAINT))
    if all(requirement.id == _BUDGET for requirement in requirements):
        is_open = is_assumed(evaluation.design.origin.assumed, "goals.survive_zone_loss")
        text = "AZ failure tolerance not set" if is_open else "No failure must be survived"
        lines.append(Content.styled(f"· {text}", FAINT))
    return lines


def _render_requirement(
    requirement: Requirement, evaluation: Evaluation, width: int
) -> list[Content]:
    symbol, verdict, style = _VERDICTS[requirement.met]
    title = Content.assemble((f"{symbol} ", style), _name_requirement(requirement, evaluation))
    if requirement.id == _BUDGET:
        title += _render_gauge(evaluation, width - title.cell_length - len(" unknown"), style)
    lines = _wrap_row(title, Content.styled(verdict, style), width)
    if requirement.exceptions:
        lines.append(Content("  ") + _render_exceptions(requirement.exceptions, width - 2))
    if requirement.id == _BUDGET and misses_budget_at_high_spot_prices(evaluation):
        lines.append(Content(" ") + _AT_TYPICAL_PRICES)
    return lines


def _render_exceptions(workloads: Sequence[str], width: int) -> Content:
    """Name as many of the unprotected workloads as fit, and count the others."""
    for count in range(min(len(workloads), _MAX_NAMED), 1, -1):
        names, others = _split_exceptions(workloads, count)
        if names.cell_length + len(others) <= width:
            return (names + others).stylize(WARNING)
    names, others = _split_exceptions(workloads, 1)
    return (names.truncate(max(1, width - len(others)), ellipsis=True) + others).stylize(WARNING)


def _split_exceptions(workloads: Sequence[str], count: int) -> tuple[Content, str]:
    names = Content(f"except for {printable(', '.join(workloads[:count]))}")
    return names, format_remainder(len(workloads) - count)


def _append_exceptions(line: Content, workloads: Sequence[str], width: int) -> Content:
    """Continue a line that ends in "met" with the workloads for which that does not hold."""
    if not workloads:
        return line
    return line + ", " + _render_exceptions(workloads, width - line.cell_length - 2)


def _sort_by_urgency(evaluation: Evaluation) -> list[Requirement]:
    """Return the requirements that are not met, then those with exceptions, then the rest."""
    return sorted(
        list_requirements(evaluation),
        key=lambda requirement: (requirement.met is True, not requirement.exceptions),
    )


def _name_requirement(requirement: Requirement, evaluation: Evaluation) -> str:
    if requirement.id == _BUDGET:
        return f"Budget {format_dollars(_get_budget(evaluation))}"
    if requirement.id == REGULATED:
        from advisor.recommend.edits.regulated_baseline import (
            estimate_regulated_cost,  # slow to import
        )

        added = estimate_regulated_cost(evaluation) or Decimal(0)
        return f"{requirement.title} +{format_dollars(added)}" if added > 0 else requirement.title
    if requirement.id == ScenarioId.ZONE:
        return "Survive an AZ outage"
    if requirement.id not in list(ScenarioId):
        return requirement.title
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


def render_summary_line(evaluation: Evaluation, width: int, *, with_total: bool = True) -> Content:
    """Render the cost and the requirements on one line, missed first."""
    requirements = _sort_by_urgency(evaluation)
    parts = [render_total(evaluation) if with_total else Content()]
    room = width - parts[0].cell_length
    for position, requirement in enumerate(requirements):
        symbol, verdict, style = _VERDICTS[requirement.met]
        name = _name_requirement(requirement, evaluation)
        part = Content.assemble((f"{symbol} ", style), f"{name}: ", (verdict, style))
        rest = requirements[position:]
        available = room - 3 - (len("   ✖ 9 more not met") if rest[1:] else 0)
        if part.cell_length + (_EXCEPTIONS_WIDTH if requirement.exceptions else 0) > available:
            parts.append(_count_requirements(rest, room - 3, more=position > 0))
            break
        part = _append_exceptions(part, requirement.exceptions, available)
        is_at_risk = requirement.id == _BUDGET and misses_budget_at_high_spot_prices(evaluation)
        if is_at_risk and part.cell_length + _AT_TYPICAL_PRICES.cell_length <= available:
            part += _AT_TYPICAL_PRICES
        parts.append(part)
        room -= part.cell_length + 3
    room = width - Content("   ").join(parts).cell_length
    for caveat in list_price_caveats(evaluation, "" if with_total else "Prices "):
        if len(caveat) < room:
            parts[0] += caveat.pad_left(1) if with_total else caveat
            break
    return Content("   ").join(filter(None, parts))


def list_price_caveats(evaluation: Evaluation, subject: str = "") -> list[Content]:
    """Return the wordings of what qualifies the total, longest first."""
    if has_too_few_nodes(evaluation):
        return [_TOO_FEW_NODES]
    exclusions = format_exclusions(evaluation.bill)
    texts = (exclusions, "excluding some costs") if exclusions else ()
    return [Content.styled(f"{subject}{text}", MUTED) for text in texts]


def list_goal_forms(evaluation: Evaluation) -> list[Content]:
    """Return the requirements in a few words, missed first, from the longest form on."""
    requirements = _sort_by_urgency(evaluation)
    if not requirements:
        return [Content()]
    brief = [_render_goal(each, evaluation, in_full=False) for each in requirements]
    full = [_render_goal(each, evaluation, in_full=True) for each in requirements]
    forms = [Content("  ").join(full), Content("  ").join(brief)]
    for count in range(len(brief) - 1, 0, -1):
        symbol, style = _rate_goal(requirements[count], evaluation)
        rest = Content.styled(f"{symbol} {len(brief) - count} more", style)
        forms += (Content("  ").join([*named[:count], rest]) for named in (full, brief))
    if requirements[1:] and requirements[1].met:  # the first is the worst, and no other is missed
        forms.append(brief[0])
    return forms


def render_goal_symbol(evaluation: Evaluation) -> Content:
    """Render how the worst requirement stands. It is empty for a design without any."""
    requirements = _sort_by_urgency(evaluation)
    return Content.styled(*_rate_goal(requirements[0], evaluation)) if requirements else Content()


def _rate_goal(requirement: Requirement, evaluation: Evaluation) -> tuple[str, str]:
    """Return the symbol and the style. A goal that is met with a reservation gets a warning."""
    symbol, _, style = _VERDICTS[requirement.met]
    is_at_risk = requirement.id == _BUDGET and misses_budget_at_high_spot_prices(evaluation)
    if is_at_risk or requirement.exceptions:
        return SEVERITY_SYMBOLS[Severity.WARNING]
    return symbol, style


def _render_goal(requirement: Requirement, evaluation: Evaluation, *, in_full: bool) -> Content:
    symbol, style = _rate_goal(requirement, evaluation)
    name = "AZ outage" if requirement.id == ScenarioId.ZONE else requirement.title
    if in_full and requirement.id in (_BUDGET, REGULATED):
        name = _name_requirement(requirement, evaluation)
    goal = Content.assemble((f"{symbol} ", style), (name, "" if requirement.met else style))
    if not in_full:
        return goal
    if requirement.id == _BUDGET and misses_budget_at_high_spot_prices(evaluation):
        return goal + _AT_TYPICAL_PRICES
    return _append_exceptions(goal, requirement.exceptions, len(goal) + _EXCEPTIONS_WIDTH)


def render_summary(
    evaluation: Evaluation,
    width: int,
    height: int,
    *,
    with_findings: bool = True,
    with_exclusions: bool = True,
) -> list[Content]:
    """Render the cost and requirements, then as many scenarios and findings as fit."""
    total, basis = render_total(evaluation), render_price_basis(evaluation)
    fits = total.cell_length + basis.cell_length + 2 <= width
    lines = [align_right(total, basis, width)] if fits else [total, basis]
    requirements = render_requirements(evaluation, width)
    if len(lines) + len(requirements) > height:
        return [lines[0], *_abbreviate_requirements(evaluation, width, height - 1)]
    exclusions = format_exclusions(evaluation.bill)
    if with_exclusions and exclusions and len(lines) + len(requirements) < height:
        lines.insert(1, Content.styled(exclusions, MUTED))
    lines += requirements
    sections = (_render_scenarios, _render_findings) if with_findings else (_render_scenarios,)
    for render_section in sections:
        if (room := height - len(lines) - _SECTION_HEAD_LINES) >= 0:
            lines += [Content(), *render_section(evaluation, width, room)]
    return lines


def _abbreviate_requirements(evaluation: Evaluation, width: int, height: int) -> list[Content]:
    """Fit the requirements into ``height`` lines, missed first, and count the rest."""
    requirements = _sort_by_urgency(evaluation)
    lines: list[Content] = []
    for position, requirement in enumerate(requirements):
        rest = requirements[position:]
        row = _render_requirement(requirement, evaluation, width)
        if len(lines) + len(row) + bool(rest[1:]) > height:
            return [*lines, _count_requirements(rest, width, more=position > 0)]
        lines += row
    return lines


def _count_requirements(requirements: Sequence[Requirement], width: int, *, more: bool) -> Content:
    """Stand in for the requirements that have no room. ``more`` says that others were shown."""
    further = " more" if more else ""
    if missed := sum(each.met is not True for each in requirements):
        return Content.styled(f"✖ {missed}{further} not met", ERROR)
    line = Content.styled(f"✓ {len(requirements)}{further} met", SUCCESS)
    workloads = dict.fromkeys(name for each in requirements for name in each.exceptions)
    return _append_exceptions(line, list(workloads), width)


def _render_scenarios(evaluation: Evaluation, width: int, room: int) -> Iterator[Content]:
    """Render every scenario if they fit, or else the required ones and then the worst."""
    results: list[ScenarioResult] = list(evaluation.scenarios)
    count = len(results)
    if count > room:
        required = evaluation.scenarios.required
        results.sort(key=lambda result: (result not in required, -result.outcome.rank))
        del results[room:]
    outcomes = [render_outcome(result) for result in results]
    widest = max((outcome.cell_length for outcome in outcomes), default=0)
    rows = []
    for result, outcome in zip(results, outcomes, strict=True):
        name = Content.styled(name_failure(result.scenario), MUTED if result.survived else "")
        column = max(outcome.cell_length, min(widest, width - name.cell_length - 1))
        rows.append(_wrap_row(name, outcome.truncate(column, pad=True), width))
    rows = _take_whole_rows(rows, room)
    hidden = Content.styled(f"{count - len(rows)} more" if len(rows) < count else "", FAINT)
    yield align_right(Content.styled("What happens if", "bold"), hidden, width)
    yield from chain.from_iterable(rows)


def _render_findings(evaluation: Evaluation, width: int, room: int) -> Iterator[Content]:
    fired = evaluation.findings.fired
    counts = render_finding_counts(fired) or Content.styled("✓ none", SUCCESS)
    yield align_right(Content.styled("Findings", "bold"), counts, width)
    rows = []
    for finding in fired[:room]:
        symbol, style = SEVERITY_SYMBOLS[finding.severity]
        first, *rest = textwrap.wrap(finding.title, max(1, width - 2)) or [""]
        continued = (Content(f"  {line}") for line in rest)
        rows.append([Content.assemble((f"{symbol} ", style), first), *continued])
    yield from chain.from_iterable(_take_whole_rows(rows, room))


def _take_whole_rows(rows: Sequence[list[Content]], room: int) -> list[list[Content]]:
    return [row for row, end in zip(rows, accumulate(map(len, rows)), strict=True) if end <= room]


def _wrap_row(name: Content, result: Content, width: int) -> list[Content]:
    """Put ``result`` at the right, on a second line with the last words of a long ``name``."""
    room = width - result.cell_length - 1
    if name.cell_length <= room or (space := name.plain.rfind(" ", 0, width)) < 0:
        return [align_right(name, result, width)]
    return [name[:space], align_right(Content(" ") + name[space:], result, width)]


def align_right(left: Content, right: Content, width: int) -> Content:
    """Put ``right`` at the end of a line of ``width`` columns, and shorten ``left`` to fit."""
    room = max(1, width - right.cell_length - 1)
    return left.truncate(room, ellipsis=True, pad=True) + " " + right
