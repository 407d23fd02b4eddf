"""Chooses among whole designs that the user compares."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import permutations
from typing import Final, NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.siblings import are_siblings
from advisor.model.queries.zone_goals import get_zone_loss_capacity, has_zone_outage_goal
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.recommend.ranking.capabilities import describe_known_losses
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.recommend.ranking.ordering import (
    Candidate,
    Criterion,
    Scope,
    Test,
    choose,
    find_best,
    find_runner_up,
)
from advisor.recommend.ranking.reasons import describe_advantage, describe_cost, explain_choice
from advisor.recommend.ranking.requirements import BUDGET, REGULATED
from advisor.recommend.ranking.shared_needs import (
    explain_different_needs,
    has_assumed_load,
    share_goals,
)
from advisor.rules import Severity
from advisor.scenarios import Outcome, ScenarioId
from advisor.text import format_count, format_whole_dollars, join_sentences

_THREE_ZONES: Final = "three-zones-for-an-outage"
_LOWER_LEVELS: Final = {
    ZoneLossCapacity.NORMAL: "the normal load is enough after an AZ outage",
    ZoneLossCapacity.WAIT: "pods may wait for new nodes after an AZ outage",
}


class Verdict(NamedTuple):
    """Which design to choose, and why."""

    winner: int | None
    """The index of the best design. None if the designs are equivalent, unfit or not comparable."""
    reason: str
    criterion: Criterion
    comparable: bool = True
    """False if the designs serve different workloads or requirements."""
    summary: str = ""
    """The reason in a few words, as it reads after the winner's name and a colon."""
    baseline: int = 0
    """The index of the design to measure the others by: one of the best, or else the first."""


def choose_design(evaluations: Sequence[Evaluation], names: Sequence[str] = ()) -> Verdict:
    """Return the verdict on one or more designs. ``names`` default to the designs' own."""
    names = names or [evaluation.design.name for evaluation in evaluations]
    shared = share_goals(evaluations)
    candidates = _build_candidates(shared, names)
    if len(candidates) == 1:
        reason = f"{candidates[0].name} is the only design."
        return Verdict(0, reason, Criterion.EQUIVALENT, summary="the only design.")
    if are_siblings([evaluation.design for evaluation in evaluations]):
        return _decline("The designs are environments of one system, which run side by side.")
    if obstacle := explain_different_needs([each.design for each in shared], names):
        return _decline(f"{obstacle}, so none is the best.")
    if all(map(_is_unfit, candidates)):
        return Verdict(None, "Every design misses a goal and has errors.", Criterion.REQUIREMENTS)
    verdict = _choose_among_comparable(candidates)
    winner = verdict.winner
    if winner is None or shared[winner] is evaluations[winner]:
        return verdict
    doubt = "It sets no goals, so its recovery and availability targets are not checked."
    return verdict._replace(
        reason=f"{verdict.reason} {doubt}", summary=f"{verdict.summary} {doubt}"
    )


def _choose_among_comparable(candidates: Sequence[Candidate]) -> Verdict:
    winner, failed = find_best(candidates), choose(candidates).failed
    for other in candidates:
        removed = describe_known_losses(other.evaluation.design, winner.evaluation.design)
        if removed and (other not in failed or failed[other].criterion != Criterion.REQUIREMENTS):
            return _decline(
                f"{winner.name} and {other.name} meet different requirements. "
                f"In {winner.name}, {' and '.join(removed)}."
            )
    rivals = [candidate for candidate in candidates if candidate is not winner]
    rival, test = find_runner_up(winner, rivals)
    if test is None:
        if compliant := _find_compliant_among_tied(winner, rivals):
            summary = "it meets the regulated baseline, and no other design is better."
            position = candidates.index(compliant)
            reason = f"{compliant.name} meets the regulated baseline, unlike an equivalent design."
            return Verdict(
                position, reason, Criterion.REQUIREMENTS, summary=summary, baseline=position
            )
        reason = _describe_tie(winner, rival)
        if len(candidates) > 2:
            reason += " No other design is better."
        first = min(candidates.index(winner), candidates.index(rival))
        return Verdict(None, reason, Criterion.EQUIVALENT, baseline=first)
    is_close = test.preference.is_minor if test.preference else test.criterion != "requirements"
    if is_close and (partial := _find_partial_total(winner, candidates)):
        reason = f"Part of the cost of {partial.name} has no price, so the totals do not compare."
        return Verdict(None, reason, Criterion.COST)
    if is_close and (assuming := _find_assumed_load(candidates)):
        reason = f"Part of the load of {assuming.name} is assumed, so the totals do not compare."
        return Verdict(None, reason, Criterion.COST)
    conditions = [text for other in rivals if (text := _describe_other_need(winner, other))]
    exception = _describe_exposed_workloads(winner)
    reason = join_sentences(_explain_win(winner, rival, test), exception, *conditions)
    summary = " ".join([f"{_summarize_win(winner, rivals)}.", *conditions])
    position = candidates.index(winner)
    return Verdict(position, reason, test.criterion, summary=summary, baseline=position)


def _is_unfit(candidate: Candidate) -> bool:
    misses_goal = candidate.missed_goals or candidate.exceeds_budget
    return bool(misses_goal and candidate.count_problems(Severity.ERROR))


def _find_compliant_among_tied(best: Candidate, rivals: Sequence[Candidate]) -> Candidate | None:
    """The ordering sees a missed control only through its finding, which can be mere advice."""
    tied = [best, *(each for each in rivals if find_runner_up(best, [each])[1] is None)]
    compliant = [
        each for each in tied if any(g.id == REGULATED and g.met for g in each.requirements)
    ]
    return find_best(compliant) if 0 < len(compliant) < len(tied) else None


def _summarize_win(winner: Candidate, rivals: Sequence[Candidate]) -> str:
    """Say what sets the winner apart from all rivals. Price is a reason only where it is known."""
    fitting = [each for each in rivals if not (each.missed_goals or each.exceeds_budget)]
    if winner.missed_goals or winner.exceeds_budget:
        if fitting:  # their errors count for more than the winner's missed goal
            return describe_advantage(winner, *find_runner_up(winner, fitting))
        return f"no design {_name_all_goals([winner, *rivals])}, and it comes closest"
    if not fitting:
        return f"the only design that {_name_deciding_goal(winner, rivals)}"
    not_costlier = [each for each in fitting if not _is_cheaper(winner, each)]
    if not_costlier:
        rival, test = find_runner_up(winner, not_costlier)
        if test is not None and _wins_by_third_zone(winner, rival, test):
            return "an AZ outage takes a third of its nodes instead of half"
        return describe_advantage(winner, rival, test)
    if cheaper := [each for each in rivals if not _is_cheaper(winner, each)]:
        return f"the cheapest design that {_name_deciding_goal(winner, cheaper)}"
    return "the cheapest design, and no other meets the requirements better"


def _is_cheaper(one: Candidate, other: Candidate) -> bool:
    if not one.evaluation.bill.omits_same_items(other.evaluation.bill):
        return False
    return (compute_cost_change(other.evaluation, one.evaluation).shown_usd or 0) < 0


def _name_deciding_goal(winner: Candidate, losers: Sequence[Candidate]) -> str:
    """Name the one goal that all of ``losers`` miss, and claim only what ``winner`` meets."""
    if all(_loses_zone(each) for each in losers):
        if names := winner.evaluation.scenarios[ScenarioId.ZONE].unprotected:
            return (
                f"would survive an AZ outage once you change {format_count(len(names), 'workload')}"
            )
        return "survives an AZ outage"
    open_goals = [goal for goal in winner.requirements if not goal.met]
    if all(each.exceeds_budget for each in losers):
        is_known = all(goal.id != BUDGET for goal in open_goals)
        return "stays within the budget" if is_known else "is not known to exceed the budget"
    if not open_goals:
        is_exposed = _describe_exposed_workloads(winner)
        return _name_all_goals(losers) + (" that depend on the cluster" if is_exposed else "")
    titles = " and ".join(f"the {goal.title.lower()}" for goal in open_goals)
    return f"{_name_all_goals(losers)} apart from {titles}"


def _describe_exposed_workloads(winner: Candidate) -> str:
    """The ordering sets aside the workloads that no design can protect, but the user cannot."""
    names = {name for result in winner.evaluation.scenarios.required for name in result.unprotected}
    count = format_count(len(names), "workload")
    return f"That leaves out {count} that no choice of nodes protects." if names else ""


def _name_all_goals(losers: Sequence[Candidate]) -> str:
    """A goal whose result is unknown may still be met."""
    if all(any(goal.met is False for goal in each.requirements) for each in losers):
        return "meets all requirements"
    return "is known to meet all requirements"


def _loses_zone(candidate: Candidate) -> bool:
    result = candidate.evaluation.scenarios[ScenarioId.ZONE]
    is_missed = any(goal.id == ScenarioId.ZONE for goal in candidate.missed_goals)
    return is_missed and result.outcome in (Outcome.DOWN, Outcome.DEGRADED)


def _wins_by_third_zone(winner: Candidate, rival: Candidate, test: Test) -> bool:
    """A third AZ is preferred even where two survive an outage, which the table then shows."""
    pair = (winner.evaluation, rival.evaluation)
    return (
        test.preference is not None
        and test.preference.id == _THREE_ZONES
        and [each.plan.facts["zone_count"] for each in pair] == [3, 2]
        and all(each.scenarios[ScenarioId.ZONE].survived for each in pair)
    )


def _explain_win(winner: Candidate, rival: Candidate, test: Test) -> str:
    if _wins_by_third_zone(winner, rival, test):
        return (
            f"{winner.name} and {rival.name} survive an AZ outage, but {winner.name} loses a third "
            f"of its nodes instead of half. Choosing {rival.name} would "
            f"{describe_cost(winner, rival)}."
        )
    return explain_choice(winner, rival, test, winner.name, says_better=True)


def _build_candidates(evaluations: Sequence[Evaluation], names: Sequence[str]) -> list[Candidate]:
    """Measure every design by the highest capacity level among them, with the nodes that it has."""
    levels = [get_zone_loss_capacity(evaluation.design) for evaluation in evaluations]
    highest = min(levels, key=list(ZoneLossCapacity).index)
    candidates = []
    for evaluation, name, level in zip(evaluations, names, levels, strict=True):
        goals = evaluation.design.goals.model_copy(update={"needs_control_plane_access": False})
        if level is not highest:
            evaluation = replace(evaluation, scenarios=evaluation.scenarios.at_level(highest))
        candidates.append(Candidate(name, evaluation, scope=Scope(goals)))
    return candidates


def _describe_other_need(winner: Candidate, other: Candidate) -> str:
    """Name the need that makes ``other`` the right choice instead; empty if there is none."""
    chosen, design = winner.evaluation.design, other.evaluation.design
    if design.goals.needs_control_plane_access and chosen.control_plane.managed:
        return f"Choose {other.name} if you need API server flags or access to etcd."
    level = get_zone_loss_capacity(design)
    is_lower = level is not get_zone_loss_capacity(chosen) and level in _LOWER_LEVELS
    if is_lower and has_zone_outage_goal(design) and other.shortfall > winner.shortfall:
        return f"Choose {other.name} if {_LOWER_LEVELS[level]}."
    if uses_auto_mode(design) and not uses_auto_mode(chosen):
        return f"Choose {other.name} if you want AWS to operate the nodes."
    return ""


def _find_partial_total(winner: Candidate, candidates: Sequence[Candidate]) -> Candidate | None:
    """Return a design whose omissions keep the winner from being known to be the cheapest."""
    bill = winner.evaluation.bill
    for other in candidates:
        if bill.is_lower_bound and not bill.omits_same_items(other.evaluation.bill):
            return winner
        if not bill.omits_same_gaps(other.evaluation.bill):
            return other
    return None


def _find_assumed_load(candidates: Sequence[Candidate]) -> Candidate | None:
    """Return an import that is priced for another load than a design that it is compared with."""
    for one, other in permutations(candidates, 2):
        if has_assumed_load(one.evaluation.design, other.evaluation.design):
            return one
    return None


def _decline(reason: str) -> Verdict:
    return Verdict(None, reason, Criterion.KEEP, comparable=False)


def _describe_tie(cheaper: Candidate, other: Candidate) -> str:
    change = compute_cost_change(other.evaluation, cheaper.evaluation)
    names = f"{cheaper.name} and {other.name}"
    if unknown := change.added if change.omits_same_gaps else (*change.added, *change.removed):
        reason = f"{names} meet the same requirements, but the cost of {unknown[0]} is unknown."
    else:
        dollars = abs(change.whole_dollars)
        amount = format_whole_dollars(dollars)
        cost = f"differ by only {amount}/month" if dollars else "cost the same"
        if change.removed:
            cost += ", before usage charges"
        reason = f"{names} are equivalent for these requirements and {cost}."
    return reason
