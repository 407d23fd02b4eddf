"""Picks the recommended row of a question, and the rows to explain it against."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from advisor.decisions import Decision
from advisor.decisions.typed_values import format_answer
from advisor.recommend.advice import Recommendation
from advisor.recommend.cost_change import compute_cost_change, is_materially_cheaper
from advisor.recommend.criteria import (
    Candidate,
    Criterion,
    Test,
    choose,
    list_cost_tests,
    list_preference_tests,
    list_requirement_tests,
)
from advisor.recommend.option_rows import OptionRow
from advisor.recommend.preferences import find_reason_to_choose, list_preferences
from advisor.recommend.reasons import explain_choice, lower_first_word


class Selection(NamedTuple):
    """The recommendation for a question, or why there is none."""

    recommendation: Recommendation | None
    note: str


def select_option(
    decision: Decision,
    rows: Mapping[Candidate, OptionRow],
    current: Candidate,
    *,
    always: bool,
) -> Selection:
    """Choose among the possible options of a question.

    Args:
        current: The design as it is, to which no option may add a problem.
        always: Whether to recommend an option even if requirements and preferences leave several.
    """
    tests = [
        *list_requirement_tests(current),
        *list_preference_tests(list_preferences(decision.id), [current]),
    ]
    candidates = list(rows)
    if not always:
        best, failed = choose(candidates, tests)
        is_decided = len(best) == 1 and any(
            t.criterion is not Criterion.KEEP for t in failed.values()
        )
        if not is_decided and any(rows[candidate].is_current for candidate in best):
            return Selection(None, _describe_preference(len(best), len(rows)))
    tests += list_cost_tests()
    best, failed = choose(candidates, tests)
    winner = _break_tie(best, rows)
    runner_up = _find_runner_up(decision, winner, rows, tests)
    rival = _find_rival(winner, runner_up, rows, failed)
    test = _find_deciding_test(winner, rival, failed, tests) if rival else None
    recommendation = Recommendation(
        value=rows[winner].option.value,
        label=winner.name,
        reason=explain_choice(winner, rival, test, "It") if rival else "",
        runner_up=_describe_runner_up(decision, winner, runner_up, rows) if runner_up else "",
        criterion=test.criterion if test else Criterion.EQUIVALENT,
        source=test.preference.source if test and test.preference else "",
        is_current=rows[winner].is_current,
    )
    return Selection(recommendation, _describe_missed_scenario(winner) if always else "")


def _find_deciding_test(
    winner: Candidate, rival: Candidate, failed: Mapping[Candidate, Test], tests: list[Test]
) -> Test | None:
    """Return the test to give as the reason.

    That an option would replace the tool says little if it is also the worse one on its merits.
    """
    test = failed.get(rival)
    if test is None or test.criterion is not Criterion.KEEP:
        return test
    if not is_materially_cheaper(rival.evaluation, winner.evaluation):
        preferences = (test for test in tests if test.preference)
        return choose([winner, rival], preferences).failed.get(rival, test)
    return test


def _break_tie(best: Sequence[Candidate], rows: Mapping[Candidate, OptionRow]) -> Candidate:
    """Prefer the current answer, then one without unpriced charges, then the first listed."""
    return min(best, key=lambda c: (not rows[c].is_current, bool(rows[c].unpriced)))


def _find_runner_up(
    decision: Decision, winner: Candidate, rows: Mapping[Candidate, OptionRow], tests: list[Test]
) -> Candidate | None:
    rejected = {finding.rule for finding in winner.evaluation.findings.refused}

    def has_advantage(candidate: Candidate) -> bool:
        """Whether it is cheaper, a different kind of thing, or at least as sound."""
        is_sound = candidate.problems.keys() <= winner.problems.keys()
        is_cheaper = is_materially_cheaper(candidate.evaluation, winner.evaluation)
        return (
            is_sound or is_cheaper or rows[candidate].switches_tool or bool(rows[candidate].needs)
        )

    others = [
        candidate
        for candidate, row in rows.items()
        if candidate is not winner
        and not row.option.history
        and has_advantage(candidate)
        and all(finding.rule in rejected for finding in candidate.evaluation.findings.refused)
    ]
    if not others:
        return None
    best = choose(others, tests).best
    return min(best, key=lambda c: not _find_condition(decision, winner, c, rows))


def _find_rival(
    winner: Candidate,
    runner_up: Candidate | None,
    rows: Mapping[Candidate, OptionRow],
    failed: Mapping[Candidate, Test],
) -> Candidate | None:
    """Return the option that the user most likely considers: the current or a cheaper one."""
    others = [candidate for candidate in rows if candidate is not winner]
    if current := next((candidate for candidate in others if rows[candidate].is_current), None):
        return current
    cheaper = [
        candidate
        for candidate in failed
        if not candidate.objection
        and is_materially_cheaper(candidate.evaluation, winner.evaluation)
    ]
    if cheaper:
        return min(cheaper, key=lambda candidate: candidate.evaluation.bill.total)
    return runner_up or next(iter(others), None)


def _describe_runner_up(
    decision: Decision, winner: Candidate, other: Candidate, rows: Mapping[Candidate, OptionRow]
) -> str:
    condition = _find_condition(decision, winner, other, rows)
    change = compute_cost_change(winner.evaluation, other.evaluation).describe("/month")
    return (
        f"Choose {other.name}{f' ({change})' if change else ''} if {condition}."
        if condition
        else ""
    )


def _find_condition(
    decision: Decision, winner: Candidate, other: Candidate, rows: Mapping[Candidate, OptionRow]
) -> str:
    row, count = rows[other], rows[winner].node_count
    if decision.id != "pool-types":
        return find_reason_to_choose(
            decision.id, format_answer(row.option.value), format_answer(rows[winner].option.value)
        )
    if row.node_count > count:
        return f"you want {row.node_count} smaller nodes, so that one failure matters less"
    if row.node_count < count:
        return f"you have large pods or per-node fees, which favor {row.node_count} nodes"
    return "your applications need that processor or instance family"


def _describe_preference(suitable: int, total: int) -> str:
    count = f"{suitable} of the {total} options" if suitable < total else "all options"
    if suitable == 1:
        return "A matter of preference: the other options change what you asked for."
    return f"A matter of preference: {count} suit your requirements."


def _describe_missed_scenario(winner: Candidate) -> str:
    missed = next(iter(winner.evaluation.scenarios.missed), None)
    if missed is None:
        return ""
    event = lower_first_word(missed.scenario.title)
    return f"This answer alone does not keep the design working when {event}: {missed.cause}."
