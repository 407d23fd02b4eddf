"""Picks the recommended option of a question, and explains it against the runner-up."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from advisor.decisions import Decision
from advisor.decisions.lookup.typed_values import format_answer
from advisor.recommend.options.advice import Recommendation
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import (
    Candidate,
    Criterion,
    choose,
    find_best,
    find_runner_up,
)
from advisor.recommend.ranking.preferences import find_reason_to_choose
from advisor.recommend.ranking.reasons import explain_choice
from advisor.scenarios import ScenarioResult
from advisor.text import lower_first_word

Rows = Mapping[Candidate, OptionRow]


class Selection(NamedTuple):
    """The recommendation for a question, or why there is none."""

    recommendation: Recommendation | None
    note: str


def select_option(decision: Decision, rows: Rows, *, always: bool) -> Selection:
    """Choose among the possible options of a question.

    Args:
        always: Whether to recommend an option even if goals and preferences leave several.
    """
    best, failed = choose([*rows], by_cost=always)
    if not always:
        is_decided = len(best) == 1 and any(
            test.criterion is not Criterion.KEEP or rows[candidate].has_no_effect
            for candidate, test in failed.items()
        )
        if not is_decided and any(rows[candidate].is_current for candidate in best):
            return Selection(None, _describe_preference(len(best), len(rows)))
        best = choose(best).best
    winner = _break_tie(best, rows)
    note = describe_remaining_problem(decision, winner, rows.values()) if always else ""
    row, rivals = rows[winner], _list_rivals(winner, rows)
    if not rivals:
        only = Recommendation(
            row.option.value, winner.name, "", "", Criterion.EQUIVALENT, is_current=row.is_current
        )
        return Selection(only, note)
    runner_up, test = find_runner_up(winner, rivals)
    current = next((c for c in rows if rows[c].is_current and c is not winner), None)
    recommendation = Recommendation(
        value=row.option.value,
        label=winner.name,
        reason=explain_choice(winner, runner_up, test, "It", failed),
        runner_up=_describe_alternative(decision, winner, [runner_up, *rivals], rows),
        criterion=test.criterion if test else Criterion.EQUIVALENT,
        source=test.preference.source if test and test.preference else "",
        is_current=row.is_current,
        runner_up_value=rows[runner_up].option.value,
        reason_to_change=explain_choice(winner, current, failed.get(current), "It")
        if current
        else "",
    )
    return Selection(recommendation, note)


def _break_tie(best: Sequence[Candidate], rows: Rows) -> Candidate:
    """Prefer the current answer, then one without unpriced charges, then the first listed."""
    return min(best, key=lambda c: (not rows[c].is_current, bool(rows[c].unpriced)))


def _list_rivals(winner: Candidate, rows: Rows) -> list[Candidate]:
    """Return the other options that can be built, or else the current answer to leave."""
    rejected = {finding.rule for finding in winner.evaluation.findings.refused}
    others = [candidate for candidate in rows if candidate is not winner]
    buildable = [
        other
        for other in others
        if rows[other].can_be_built
        and all(f.rule in rejected for f in other.evaluation.findings.refused)
    ]
    return buildable or [other for other in others if rows[other].is_current]


def _describe_alternative(
    decision: Decision, winner: Candidate, rivals: Sequence[Candidate], rows: Rows
) -> str:
    """Say when to choose the runner-up, or else the best option that there is a reason for."""
    conditions = {rival: _find_condition(decision, rows[winner], rows[rival]) for rival in rivals}
    known = [rival for rival, condition in conditions.items() if condition]
    if not known:
        return ""
    other = rivals[0] if conditions[rivals[0]] else find_best(known)
    return rows[other].describe_as_alternative(rows[winner], conditions[other])


def _find_condition(decision: Decision, winner: OptionRow, other: OptionRow) -> str:
    if decision.id != "pool-types":
        return find_reason_to_choose(
            decision.id, format_answer(other.option.value), format_answer(winner.option.value)
        )
    if other.node_count > winner.node_count:
        return f"you want {other.node_count} smaller nodes, so that one failure matters less"
    if other.node_count < winner.node_count:
        return f"you have large pods or per-node fees, which favor {other.node_count} nodes"
    return "your applications need that processor or instance family"


def _describe_preference(suitable: int, total: int) -> str:
    count = f"{suitable} of the {total} options" if suitable < total else "all options"
    if suitable == 1:
        return "This is your choice: the other options change what you asked for."
    return f"This is your choice: {count} meet your requirements."


def _is_affected(missed: ScenarioResult, rows: Iterable[OptionRow]) -> bool:
    """Return whether any option changes the outcome of a scenario, or its cause."""
    results = (row.evaluation.scenarios[missed.scenario.id] for row in rows if row.evaluation)
    own = missed.avoidable.outcome, missed.avoidable.cause
    return any((each.avoidable.outcome, each.avoidable.cause) != own for each in results)


def describe_remaining_problem(
    decision: Decision, winner: Candidate, rows: Iterable[OptionRow]
) -> str:
    """Name a missed scenario or a problem that the recommended option leaves; empty if none."""
    missed = next(iter(winner.evaluation.scenarios.missed), None)
    if missed is not None and not missed.is_undecided and _is_affected(missed, rows):
        event = lower_first_word(missed.scenario.title)
        cause = missed.avoidable.cause
        return f"This answer alone does not keep the design working when {event}: {cause}."
    section, _, field = decision.path.partition("[]")
    for finding in winner.problems.values():
        if finding.path.startswith(section) and field in finding.path:
            return f"No option alone resolves this {finding.severity}: {finding.title}."
    return ""
