"""Say in a few words what one design gains and loses against another."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from advisor.durations import format_duration
from advisor.evaluate import Evaluation
from advisor.plan.pods.applications import CLUSTER_DNS
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.report.wording.scenario_outcomes import explain_changes
from advisor.report.wording.scenarios import name_failure, qualify_change
from advisor.report.wording.totals import explain_unknown_difference
from advisor.scenarios import (
    Outcome,
    ScenarioChange,
    ScenarioResult,
    ScenarioResults,
    list_differences,
)
from advisor.text import format_count, format_whole_dollars, join_words

_MAX_NAMED: Final = 3


def describe_outcome(result: ScenarioResult, results: ScenarioResults) -> str:
    """Return ``unaffected``, ``workloads degraded, API down`` or ``2 of 5 workloads down``."""
    workloads, api = result.workloads.outcome, result.api.outcome
    if result.survived:
        return Outcome.UNAFFECTED.value
    parts = [("workloads", workloads), ("API", api)]
    if result.protectable.outcome.rank < workloads.rank and (own := _count_failed(result, results)):
        return ", ".join(
            [own, *_name_affected([("cluster", result.protectable.outcome), parts[1]])]
        )
    return f"workloads and API {api}" if workloads is api else ", ".join(_name_affected(parts))


def _name_affected(parts: Sequence[tuple[str, Outcome]]) -> list[str]:
    return [f"{name} {outcome}" for name, outcome in parts if outcome is not Outcome.UNAFFECTED]


def _count_failed(result: ScenarioResult, results: ScenarioResults) -> str:
    """Count the workloads that fail worst whatever the nodes are; empty if there are none."""
    names = {each.name for each in results.cluster.applications} - {CLUSTER_DNS}
    states = results.assess([result.component]).states if result.unprotected else ()
    impacts = [state.impact for state in states if state.unprotected and state.name in names]
    if not impacts:
        return ""
    worst = max(impacts, key=lambda impact: impact.severity)
    count = sum(impact.outcome is worst.outcome for impact in impacts)
    span = f" for {format_duration(worst.failover_seconds)}" if worst.failover_seconds else ""
    return f"{count} of {format_count(len(names), 'workload')} {worst.outcome}{span}"


def describe_scenario_differences(before: Evaluation, after: Evaluation) -> list[str]:
    """Return for a table cell the failures in which ``after`` does worse, and then its gains."""
    phrases = []
    for comparison, changes in _group_differences(before, after).items():
        names = (name_failure(each.scenario) + qualify_change(each) for each in changes)
        phrases.append(f"{comparison.capitalize()} if: {', '.join(names)}.")
    return phrases


def explain_scenario_differences(before: Evaluation, after: Evaluation) -> list[str]:
    """Return the same as ``describe_scenario_differences``, in whole sentences."""
    groups = _group_differences(before, after).values()
    return [text for changes in groups for text in explain_changes(changes, "This design's")]


def _group_differences(before: Evaluation, after: Evaluation) -> dict[str, list[ScenarioChange]]:
    changes = list(filter(_is_known, list_differences(before.scenarios, after.scenarios)))
    groups = {
        "worse": [change for change in changes if change.worse],
        "better": [change for change in changes if not change.worse],
    }
    return {comparison: group for comparison, group in groups.items() if group}


def describe_cost_change(before: Evaluation, after: Evaluation, than: str = "") -> str:
    """Return a phrase such as ``costs $240/month less (-10%)``.

    With ``than``, the name of ``before``, the caller must name the charges without a price.
    """
    if reason := explain_unknown_difference(before.bill, after.bill):
        return f"has an unknown cost difference{than and f' from {than}'} ({reason})"
    change = compute_cost_change(before, after)
    usd = change.whole_dollars
    has_share = before.bill.total and not before.bill.is_lower_bound
    share = usd / before.bill.total if has_share else Decimal(0)
    percent = f" ({share:+.0%})" if abs(share) * 100 >= 1 else ""
    amount = f"{format_whole_dollars(abs(usd))}/month {'more' if usd > 0 else 'less'}"
    text = f"costs {amount}{than and f' than {than}'}{percent}"
    if not usd:
        text = f"costs the same{than and f' as {than}'}"
    if change.usd is None:  # charges without a price could reverse the sign
        charges = join_words((*change.added, *change.removed))
        text += " before usage charges" if than else f" before usage charges for {charges}"
    elif after.bill.is_lower_bound:
        text += " for what is priced"
    return text


def describe_cost_and_scenario_change(before: Evaluation, after: Evaluation) -> str:
    """Return ``costs $188/month more (+9%). It does better in 1 failure scenario (AZ down)``."""
    changes = list_differences(before.scenarios, after.scenarios)
    known = [change for change in changes if _is_known(change)]
    groups = {
        "does worse": [change for change in known if change.worse],
        "does better": [change for change in known if change.better],
        "may differ": [change for change in changes if not _is_known(change)],
    }
    clauses = [f"{verb} in {_name_scenarios(group)}" for verb, group in groups.items() if group]
    cost = describe_cost_change(before, after)
    if not clauses:
        return f"{cost} and has the same outcome in every failure scenario"
    return f"{cost}. It {join_words(clauses)}"


def _is_known(change: ScenarioChange) -> bool:
    """Return False if a missing value leaves it open which design does better."""
    before, after = change.deciding
    parts = (
        {before.workloads.outcome, after.workloads.outcome},
        {before.protectable.outcome, after.protectable.outcome},
        {before.api.outcome, after.api.outcome},
    )
    return Outcome.UNKNOWN not in (before.outcome, after.outcome) and any(
        len(outcomes) > 1 and Outcome.UNKNOWN not in outcomes for outcomes in parts
    )


def _name_scenarios(changes: Sequence[ScenarioChange]) -> str:
    titles = [name_failure(change.scenario) for change in changes]
    named = f" ({', '.join(titles)})" if len(titles) <= _MAX_NAMED else ""
    return f"{format_count(len(titles), 'failure scenario')}{named}"
