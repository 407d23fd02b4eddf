"""Says in one sentence why one candidate is better than another, with the deciding figure."""

from __future__ import annotations

from typing import Final

from advisor.model.assumed_fields import is_assumed
from advisor.recommend.cost_change import compute_cost_change, format_dollars
from advisor.recommend.criteria import BUDGET_TEST, Candidate, Criterion, Test
from advisor.recommend.requirements import list_requirements
from advisor.rules import Severity
from advisor.rules.rule import PLACEHOLDER_RULES
from advisor.scenarios import Outcome, ScenarioResult

_SAME_COST: Final = "cost the same"
_UNKNOWN: Final = "its outcome is unknown"
_API_LOSSES: Final = {
    Outcome.DOWN: "the API goes down",
    Outcome.DEGRADED: "the API degrades",
    Outcome.UNKNOWN: _UNKNOWN,
}
_WORKLOAD_LOSSES: Final = {
    Outcome.DOWN: "workloads go down",
    Outcome.DEGRADED: "workloads degrade",
    Outcome.UNKNOWN: _UNKNOWN,
}


def explain_choice(winner: Candidate, rival: Candidate, test: Test | None, subject: str) -> str:
    """Return why ``winner`` beats ``rival``, which failed ``test``, or ties with it.

    ``subject`` is how the sentence refers to the winner: its name, or "It".
    """
    cost = describe_cost(winner, rival)
    if test is None:
        return f"The best options are equivalent for this design; {rival.name} would {cost}."
    if test.preference is not None:
        reason = test.preference.format_reason(winner.facts)
        lead = _capitalize(reason) if subject == "It" else f"{subject} is better because {reason}"
        has_error = rival.count_problems(Severity.ERROR) > winner.count_problems(Severity.ERROR)
        if has_error and cost == _SAME_COST:  # often because the tool ignores the option
            return f"{lead}; {rival.name} would {describe_problem(winner, rival)}."
        return f"{lead}; {rival.name} would {cost}."
    if test is BUDGET_TEST:
        budget = format_dollars(winner.evaluation.design.goals.monthly_budget_usd or 0)
        return f"{subject} comes closest to the budget of {budget}; {rival.name} would {cost}."
    if test.criterion is Criterion.COST:
        saving = format_dollars(rival.evaluation.bill.total - winner.evaluation.bill.total)
        return f"{subject} {_describe_tie(winner)} and costs {saving}/month less than {rival.name}."
    if test.criterion is Criterion.OPERATIONS:
        own = {component.name for component in winner.evaluation.own_work}
        extra = next(part.label for part in rival.evaluation.own_work if part.name not in own)
        return f"{subject} leaves you no {extra} to operate; {rival.name} would {cost}."
    joint = "but" if cost.startswith("save") else "and"
    if test.criterion is Criterion.KEEP:
        return rival.objection.format(name=rival.name, cost=cost)
    if scenario := _explain_scenario(winner, rival, subject, f"{cost}, {joint}"):
        return scenario
    return f"{rival.name} would {cost} {joint} {describe_problem(winner, rival)}."


def describe_cost(base: Candidate, other: Candidate) -> str:
    """Return what ``other`` would cost against ``base``, as in "save $188/month"."""
    change = compute_cost_change(base.evaluation, other.evaluation)
    if change.usd is None:
        return "add unpriced charges" if change.added else "end unpriced charges"
    dollars = round(change.usd)
    if dollars < 0:
        return f"save {format_dollars(-dollars)}/month"
    return f"cost {format_dollars(dollars)}/month more" if dollars else _SAME_COST


def describe_problem(winner: Candidate, rival: Candidate) -> str:
    """Return the worst problem that only ``rival`` has, as in "have a warning: ..."."""
    own = [finding for rule, finding in rival.problems.items() if rule not in winner.problems]
    worst = min(
        own or rival.problems.values(),
        key=lambda f: (
            f.rule in PLACEHOLDER_RULES,
            f.severity is not Severity.ERROR,
            not rival.is_on_topic(f),
        ),
        default=None,
    )
    if worst is None:
        return "miss a requirement"
    return f"have {'an error' if worst.severity is Severity.ERROR else 'a warning'}: {worst.title}"


def _explain_scenario(winner: Candidate, rival: Candidate, subject: str, cost: str) -> str:
    if winner.shortfall >= rival.shortfall:
        return ""
    also_missed = {result.scenario.id for result in winner.evaluation.scenarios.missed}
    missed = min(rival.evaluation.scenarios.missed, key=lambda r: r.scenario.id in also_missed)
    event = lower_first_word(missed.scenario.title)
    basis = "an assumed requirement" if _has_assumed_goals(winner) else "as you require"
    lead = f"{subject} keeps working when {event}, {basis}"
    if missed.scenario.id in also_missed:
        lead = f"{subject} loses the least when {event}"
    return f"{lead}; {rival.name} would {cost} {_describe_loss(missed)}."


def _describe_loss(result: ScenarioResult) -> str:
    workloads, api = result.protectable.outcome, result.api.outcome
    if api.rank > workloads.rank:
        return _API_LOSSES[api]
    return _WORKLOAD_LOSSES[workloads]


def _has_assumed_goals(candidate: Candidate) -> bool:
    """Return whether an import only assumed which scenarios the design must survive."""
    return is_assumed(candidate.evaluation.design.origin.assumed, "goals.survive_zone_loss")


def _describe_tie(winner: Candidate) -> str:
    if _has_assumed_goals(winner):
        return "is no worse on the assumed requirements"
    is_met = all(requirement.met for requirement in list_requirements(winner.evaluation))
    return "meets your requirements" if is_met else "is no worse on your requirements"


def _capitalize(text: str) -> str:
    return text if text.startswith(("kops", "etcd")) else text[:1].upper() + text[1:]


def lower_first_word(text: str) -> str:
    """Return a title for use inside a sentence. Names such as STS and Spot keep their case."""
    first = text.partition(" ")[0]
    return (
        text if first == "Spot" or first[1:] != first[1:].lower() else text[:1].lower() + text[1:]
    )
