"""Picks the recommended row of a question, and the rows to explain it against."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from advisor.decisions import Decision
from advisor.decisions.typed_values import format_answer
from advisor.recommend.advice import Recommendation
from advisor.recommend.cost_change import compute_cost_change, is_materially_cheaper
from advisor.recommend.criteria import (
    BUDGET_TEST,
    COST_TEST,
    OPERATIONS_TEST,
    Candidate,
    Criterion,
    Test,
    choose,
    list_preference_tests,
    list_requirement_tests,
)
from advisor.recommend.option_rows import OptionRow
from advisor.recommend.preferences import find_reason_to_choose, list_preferences
from advisor.recommend.reasons import explain_choice, lower_first_word
from advisor.scenarios import Outcome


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
        *([BUDGET_TEST] if always else []),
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
    tests += (COST_TEST, OPERATIONS_TEST)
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
    return Selection(
        recommendation, _describe_remaining_problem(decision, winner) if always else ""
    )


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
        merits = [test for test in tests if test.preference]
        if len({c.evaluation.design.provisioner.tool for c in (winner, rival)}) > 1:
            merits.append(COST_TEST)
        return choose([winner, rival], merits).failed.get(rival, test)
    return test


def _break_tie(best: Sequence[Candidate], rows: Mapping[Candidate, OptionRow]) -> Candidate:
    """Prefer the current answer, then one without unpriced charges, then the first listed."""
    return min(best, key=lambda c: (not rows[c].is_current, bool(rows[c].unpriced)))


def _find_runner_up(
    decision: Decision, winner: Candidate, rows: Mapping[Candidate, OptionRow], tests: list[Test]
) -> Candidate | None:
    """Return the best other option that there is a reason to choose."""
    rejected = {finding.rule for finding in winner.evaluation.findings.refused}

    def is_deployable(candidate: Candidate) -> bool:
        return all(finding.rule in rejected for finding in candidate.evaluation.findings.refused)

    def has_advantage(candidate: Candidate) -> bool:
        """Whether it is as sound, cheaper, or a different kind of thing."""
        row = rows[candidate]
        is_sound = candidate.problems.keys() <= winner.problems.keys()
        return (
            (is_sound and candidate.shortfall <= winner.shortfall)
            or is_materially_cheaper(candidate.evaluation, winner.evaluation)
            or row.switches_tool
            or bool(row.needs)
        )

    others = [c for c in rows if c is not winner and _find_condition(decision, winner, c, rows)]
    for is_suitable in (is_deployable, has_advantage, lambda c: not rows[c].removes):
        others = list(filter(is_suitable, others)) or others
    return choose(others, tests).best[0] if others else None


def _find_rival(
    winner: Candidate,
    runner_up: Candidate | None,
    rows: Mapping[Candidate, OptionRow],
    failed: Mapping[Candidate, Test],
) -> Candidate | None:
    """Return the option that the user most likely considers.

    That is the current one, a cheaper one, a runner-up that is a real alternative, or else the
    first listed.
    """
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
    if runner_up and not (rows[runner_up].removes or rows[runner_up].needs):
        return runner_up
    return next(iter(others), None)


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


def _describe_remaining_problem(decision: Decision, winner: Candidate) -> str:
    missed = next(iter(winner.evaluation.scenarios.missed), None)
    if missed is None or missed.outcome is Outcome.UNKNOWN:
        # The topic of a node group question covers all settings of the groups, such as the AMI.
        field = decision.path.partition("[]")[2]
        fault = next((f for f in winner.faults if winner.is_on_topic(f) and field in f.path), None)
        return f"No option alone resolves this {fault.severity}: {fault.title}." if fault else ""
    event = lower_first_word(missed.scenario.title)
    return f"This answer alone does not keep the design working when {event}: {missed.cause}."
