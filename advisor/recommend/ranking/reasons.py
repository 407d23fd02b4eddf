"""Says why one candidate is better than another, with one point in each sentence."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from advisor.model.imported.assumed_fields import is_assumed
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.recommend.ranking.ordering import (
    BUDGET_TEST,
    CLOSEST_TO_BUDGET_TEST,
    DEVELOPMENT_BUDGET_TEST,
    Candidate,
    Criterion,
    Test,
    find_deciding_preference,
)
from advisor.recommend.ranking.requirements import Requirement
from advisor.rules import Severity
from advisor.scenarios import Outcome, ScenarioResult
from advisor.text import capitalize_first, format_whole_dollars, join_words, lower_first_word

_SAME_COST: Final = "cost the same"
_LOSSES: Final = {
    Outcome.DOWN: "would leave {} down in that failure",
    Outcome.DEGRADED: "would leave {} degraded in that failure",
    Outcome.UNKNOWN: "may not survive that failure",
}


def explain_choice(
    winner: Candidate,
    rival: Candidate,
    test: Test | None,
    subject: str,
    failed: Mapping[Candidate, Test] | None = None,
    *,
    says_better: bool = False,
) -> str:
    """Return why ``winner`` beats ``rival``, which failed ``test``, or ties with it.

    Args:
        subject: How the sentence refers to the winner: its name, or "It".
        failed: All eliminated candidates, so that the goal that ruled out cheaper ones is named.
        says_better: Whether a preference follows "is better because" instead of standing alone.
    """
    cost = describe_cost(winner, rival)
    price = f"{_open_sentence(rival)} would {cost}."
    if test is None or test.criterion is Criterion.COST:
        merit = f"{subject} {_describe_merit(winner, failed or {})}"
        if test is None:
            return f"{merit}. So does {rival.name}, which would {cost}."
        change = compute_cost_change(winner.evaluation, rival.evaluation)
        saving = format_whole_dollars(change.whole_dollars)
        return f"{merit}. It costs {saving}/month less than {rival.name}."
    if test.preference is not None:
        reason = test.preference.format_reason(winner.facts)
        lead = f"{subject} is better because {reason}" if says_better else _capitalize(reason)
        return f"{lead}. {price}"
    if test.criterion is Criterion.OPERATIONS:
        return f"{subject} {_describe_less_work(winner, rival)}. {price}"
    if test.criterion is Criterion.KEEP:
        assert rival.objection is not None
        sentence = rival.objection.sentence.replace("{cost}", cost).replace("{name}", rival.name)
        if rival.objection.states_merit:
            return sentence
        return _lead_with_preference(winner, failed, sentence)
    if test in (BUDGET_TEST, CLOSEST_TO_BUDGET_TEST, DEVELOPMENT_BUDGET_TEST):
        budget = format_whole_dollars(winner.evaluation.design.goals.monthly_budget_usd or 0)
        verb = "stays within" if test is BUDGET_TEST else "comes closest to"
        return f"{subject} {verb} your budget of {budget}. {price}"
    # A loss is the consequence of a saving, but not of any other change in cost.
    opening = (
        f"{_open_sentence(rival)} would {cost}{'. That' if _saves(rival, winner) else ', and'}"
    )
    if rival.shortfall > winner.shortfall:  # an error that goes with it says less
        return _explain_goal(winner, rival, subject, opening)
    sentence = f"{opening} would raise {_name_problem(winner, rival)}."
    return _lead_with_preference(winner, failed, sentence)


def describe_advantage(winner: Candidate, rival: Candidate, test: Test | None) -> str:
    """Return a clause that says why ``winner`` beats a ``rival`` that meets the same goals."""
    if test is not None and test.preference is not None:
        return test.preference.format_reason(winner.facts)
    if test is not None and test.criterion is Criterion.OPERATIONS:
        return f"it {_describe_less_work(winner, rival)}"
    if rival.problems.keys() - winner.problems.keys():
        return f"it avoids {_name_problem(winner, rival)}"
    return f"it {_describe_merit(winner, {})}"


def _saves(one: Candidate, other: Candidate) -> bool:
    return (compute_cost_change(other.evaluation, one.evaluation).shown_usd or 0) < 0


def _lead_with_preference(
    winner: Candidate, failed: Mapping[Candidate, Test] | None, sentence: str
) -> str:
    """What rules out the runner-up does not say what the winner is good for."""
    preference = find_deciding_preference(winner, [*(failed or ())])
    if preference is None:
        return sentence
    return f"{_capitalize(preference.format_reason(winner.facts))}. {sentence}"


def describe_cost(base: Candidate, other: Candidate) -> str:
    """Return what ``other`` would cost against ``base``, as in "save $188/month"."""
    change = compute_cost_change(base.evaluation, other.evaluation)
    if change.usd is None:
        return "add unpriced charges" if change.added else "end unpriced charges"
    dollars = change.whole_dollars
    if dollars < 0:
        return f"save {format_whole_dollars(-dollars)}/month"
    return f"cost {format_whole_dollars(dollars)}/month more" if dollars else _SAME_COST


def _describe_merit(winner: Candidate, failed: Mapping[Candidate, Test]) -> str:
    """Name the required scenario that ruled out a cheaper candidate, or else the goals at large."""
    if _has_assumed_goals(winner):
        return "meets the assumed requirements as well as any option"
    if winner.missed_goals or winner.exceeds_budget:
        return "comes closest to your requirements"
    for other, test in failed.items():
        if test.criterion is Criterion.REQUIREMENTS and other.total < winner.total:
            for missed in other.evaluation.scenarios.missed:
                event = lower_first_word(missed.scenario.title)
                return f"keeps working when {event}, as you require"
    return "meets your requirements"


def _describe_less_work(winner: Candidate, rival: Candidate) -> str:
    own = {component.name for component in winner.evaluation.own_work}
    labels = [part.label for part in rival.evaluation.own_work if part.name not in own][:3]
    return f"leaves you no {join_words(labels, 'or')} to manage"


def _name_problem(winner: Candidate, rival: Candidate) -> str:
    """Return the worst problem that only ``rival`` has, as in "the warning ..."."""
    own = [finding for rule, finding in rival.problems.items() if rule not in winner.problems]
    worst = (own or [*rival.problems.values()])[0]
    kind = "error" if worst.severity is Severity.ERROR else "warning"
    return f'the {kind} "{worst.title}"'


def _explain_goal(winner: Candidate, rival: Candidate, subject: str, opening: str) -> str:
    also_missed = {goal.id for goal in winner.missed_goals}
    goal = min(rival.missed_goals, key=lambda missed: missed.id in also_missed)
    result = next((r for r in rival.evaluation.scenarios.missed if r.scenario.id == goal.id), None)
    if result is None:
        return _explain_need(goal, subject, opening)
    event = lower_first_word(result.scenario.title)
    basis = "an assumed requirement" if _has_assumed_goals(winner) else "as you require"
    lead = f"{subject} keeps working when {event}, {basis}"
    if goal.id in also_missed:
        lead = f"{subject} loses the least when {event}"
    shown = rival.evaluation.scenarios[result.scenario.id]
    if shown.impact.outcome is Outcome.UNAFFECTED:  # it misses only the goal's capacity level
        return f"{lead}. {opening} would keep less spare capacity than that goal asks for."
    return f"{lead}. {opening} {_describe_loss(result)}."


def _explain_need(goal: Requirement, subject: str, opening: str) -> str:
    if goal.id == "control-plane-access":
        lead = f"{subject} gives you the API server flags and access to etcd that you need"
        return f"{lead}. {opening} would give you neither."
    detail = f": {lower_first_word(goal.detail)}" if goal.detail else ""
    verb = "would miss that goal" if goal.met is False else "may miss that goal"
    return f'{subject} meets your goal "{goal.title}". {opening} {verb}{detail}.'


def _describe_loss(result: ScenarioResult) -> str:
    workloads, api = result.protectable.outcome, result.api.outcome
    if api.rank > workloads.rank:
        return _LOSSES[api].format("the API")
    return _LOSSES[workloads].format("workloads")


def _has_assumed_goals(candidate: Candidate) -> bool:
    """Return whether an import only assumed which scenarios the design must survive."""
    return is_assumed(candidate.evaluation.design.origin.assumed, "goals.survive_zone_loss")


def _open_sentence(candidate: Candidate) -> str:
    """Start a sentence with a capital, without changing the case of a name."""
    name = candidate.name
    if candidate.is_unnamed:
        return _capitalize(name)
    return f"Choosing {name}" if name[:1].islower() else name


def _capitalize(text: str) -> str:
    return text if text.startswith(("kops", "etcd")) else capitalize_first(text)
