"""The wording of a problem: its title, its fix, its price and what lies behind it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, Final

from advisor import decisions
from advisor.actions.problems import Problem, ProblemFix
from advisor.changes.update_behavior import UpdateBehavior
from advisor.decisions.wording.field_titles import generalize_path, name_field
from advisor.model.text import printable
from advisor.plan.nodes.node_groups import place_desired_nodes
from advisor.report.search.savings import name_leading_scenario, summarize_risk
from advisor.report.wording.outages import name_damage, name_event, name_outage
from advisor.report.wording.scenarios import name_failure
from advisor.savings import SavingKind
from advisor.scenarios import Outcome
from advisor.text import (
    capitalize_first,
    format_dollar_change,
    format_dollars,
    format_whole_dollars,
    join_words,
    lowercase_first,
)

if TYPE_CHECKING:
    from advisor.actions.outages import Outage
    from advisor.rules import Finding

_MAX_TEXT_LENGTH: Final = 1_000
_UNCLIPPED_TITLE_LENGTH: Final = 160
"""A row shows a message of this length whole, so the text below it gives the reason instead."""
_FIX_NAMES: Final = {
    ("security.ssh_cidrs", "none"): "Close the SSH port",
    ("etcd.clusters", "main, events"): "Add an etcd cluster for events",
    ("identity.authorization", "rbac"): "Turn on RBAC",
    ("nodes.pools[].imds.tokens", "required"): "Require IMDSv2",
    ("workload.applications[].pdb_max_unavailable", "1"): "Let a PDB allow one pod to be down",
    ("workload.applications[].zone_spread", "yes"): "Spread the replicas across AZs",
}
"""By field and displayed value, the fixes that these two would not explain."""


def name_problem(problem: Problem) -> str:
    """Return the title of a problem, which says what goes wrong or what can be saved."""
    if problem.fix and problem.fix.title:
        return f"To meet the budget: {_continue_sentence(problem.fix.title)}"
    if problem.failure:
        return name_outage(problem.failure)
    if problem.findings and _is_commitment(problem):
        return problem.findings[0].title  # the message has the amount of a larger commitment
    if problem.findings:
        return printable(problem.findings[0].message, _MAX_TEXT_LENGTH)
    if problem.outages:
        return _name_outage(problem.outages[0])
    assert problem.saving is not None, "every problem has a source"
    title = _name_partial_spot(problem) or problem.saving.candidate.title
    return _format_arrows(printable(title, _MAX_TEXT_LENGTH))


def _name_partial_spot(problem: Problem) -> str:
    """Count the Spot nodes of a saving, because a setting of 70% can run 67% of the nodes."""
    if not (problem.saving and problem.fix and problem.fix.effect.evaluations):
        return ""
    candidate, design = problem.saving.candidate, problem.fix.effect.evaluations[1].design
    pool = next((pool for pool in design.nodes.pools if pool.name == candidate.subject), None)
    if candidate.kind is not SavingKind.SPOT or pool is None:
        return ""
    placed = place_desired_nodes(pool, design)
    spot, on_demand = sum(each.spot for each in placed), sum(each.on_demand for each in placed)
    if not spot or not on_demand:
        return ""
    return f"{pool.name}: {spot:,} of {spot + on_demand:,} nodes on Spot"


def _is_commitment(problem: Problem) -> bool:
    return problem.saving is not None and problem.saving.candidate.kind is SavingKind.COMMITMENT


def _name_outage(outage: Outage) -> str:
    failure = outage.failure
    if failure.scenario:
        return name_outage(failure.scenario)
    component = printable(_continue_sentence(failure.lost[0].title))
    return f"Losing the {component} {name_damage(failure.workloads, failure.api)}"


def name_fix(problem: Problem) -> str:
    """Return the fix in a few words, or "" if there is none. For a saving, return its risk."""
    if problem.needs_upgrade:
        return "Plan the upgrade"
    if problem.manual_fix:
        behaviors = {update.behavior for update in problem.manual_fix.unapplied}
        is_fixed = UpdateBehavior.NEW_CLUSTER in behaviors
        return "Needs a new cluster" if is_fixed else "Needs manual steps"
    if problem.fix and problem.fix.title:
        return problem.fix.title
    if problem.outages and (mitigation := problem.outages[0].mitigation):
        return capitalize_first(printable(mitigation.title, _MAX_TEXT_LENGTH))
    if problem.findings and problem.saving and _is_commitment(problem):
        return problem.saving.candidate.title
    if problem.findings:
        return _name_main_change(problem.fix, problem.findings[0]) if problem.fix else ""
    if problem.saving is None:
        return ""
    if problem.saving.is_safe:
        return "Safe to apply"
    if scenario := name_leading_scenario(problem.saving):
        return f"Worse if: {scenario}"
    return f"Trade-off: {summarize_risk(problem.saving)}"


def name_field_change(path: str, value: Any) -> str:
    """Return what setting a field does, in a few words."""
    title, label = printable(name_field(path)), format_field_value(path, value)
    if name := _FIX_NAMES.get((generalize_path(path), label)):
        return name
    if isinstance(value, bool) and label.lower().startswith(("yes", "no", "enabled", "disabled")):
        return f"Turn {'on' if value else 'off'} {_continue_sentence(title)}"
    if label in ("not set", "none"):
        return f"Remove the {_continue_sentence(title)}"
    return f"{title}: {label}"


def _name_main_change(fix: ProblemFix, finding: Finding) -> str:
    """Name the change to the finding's own field, or else the first. The preview shows all."""
    own = (path for path in fix.values if generalize_path(path) == generalize_path(finding.path))
    path = next(own, next(iter(fix.values)))
    return name_field_change(path, fix.values[path])


def format_field_value(path: str, value: Any) -> str:
    """Return a value as its question shows it."""
    return printable(decisions.label(generalize_path(path), value), _MAX_TEXT_LENGTH)


def format_price(problem: Problem) -> str:
    """Return what the fix adds to the monthly cost, such as ``+$82``; "" if there is no fix."""
    if problem.saving is not None and not (problem.fix and problem.fix.result):
        return format_dollar_change(-problem.saving.whole_dollars)
    if (fix := problem.fix or problem.manual_fix) is None:
        return ""
    effect = fix.effect
    if not effect.usd_known or effect.unpriced > 0:
        return "unknown"
    change = effect.cost_change
    if change.usd is None:
        return "by usage" if change.omits_same_gaps else "unknown"
    amount = format_dollar_change(change.whole_dollars)
    return f"≥ {amount}" if change.added else amount


def describe_causes(problem: Problem) -> Iterator[str]:
    """Yield a sentence for each finding of a problem, and one for each of its failures."""
    if not _is_commitment(problem):
        for finding in problem.findings:
            is_in_row = finding.message == name_problem(problem)[:_UNCLIPPED_TITLE_LENGTH]
            yield printable(finding.why if is_in_row else finding.message, _MAX_TEXT_LENGTH)
    repeats = [each for each in problem.outages[1:] if _repeats(each, problem.outages[0])]
    for position, outage in enumerate(problem.outages):
        if outage in repeats:
            continue
        if problem.failure and problem.findings and not position and not outage.is_required:
            continue  # the title and the finding have said it
        cause = printable(outage.failure.impact.cause, _MAX_TEXT_LENGTH)
        note = " This misses a requirement." if outage.is_required else ""
        yield f"{_name_outage(outage)}, because {cause}.{note}"
    if repeats:
        yield f"The same follows from {join_words([_name_event(each) for each in repeats])}."
    if problem.outages and not problem.findings and problem.outages[0].is_accepted:
        yield "Your requirements accept this."
    if problem.saving is not None:
        yield f"The change saves {format_whole_dollars(problem.saving.whole_dollars)}/month."


def _repeats(outage: Outage, first: Outage) -> bool:
    """Return whether ``outage`` does the damage of the first one, and misses no requirement."""
    own, known = (name_damage(each.failure.workloads, each.failure.api) for each in (outage, first))
    return own == known and not outage.is_required


def _name_event(outage: Outage) -> str:
    failure = outage.failure
    if failure.scenario:
        return name_event(failure.scenario.scenario.id)
    return f"losing the {printable(_continue_sentence(failure.lost[0].title))}"


def describe_exceeded_budget(problem: Problem) -> str:
    """Say that the fix takes the design over a budget that it meets now; "" if it does not."""
    if problem.fix is None or problem.fix.effect.evaluations is None:
        return ""
    before, after = problem.fix.effect.evaluations
    budget = after.design.goals.monthly_budget_usd
    if budget is None or not before.bill.total <= budget < after.bill.total:
        return ""
    total = format_dollars(after.bill.total)
    limit = format_whole_dollars(budget)
    return f"The fix raises the cost to {total}/month, over your budget of {limit}."


def describe_remaining_outage(problem: Problem) -> str:
    """Say what the first failure of a problem still does after its fix; "" if it is survived."""
    result = problem.outages[0].failure.scenario if problem.outages else None
    if result is None or problem.fix is None or problem.fix.effect.evaluations is None:
        return ""
    after = problem.fix.effect.evaluations[1].scenarios[result.scenario.id]
    name = name_failure(result.scenario)
    if after.outcome is Outcome.UNKNOWN and after.impact.missing_field:
        missing = printable(name_field(after.impact.missing_field))
        return f'Set "{missing}" to see whether the fixed cluster survives "{name}".'
    if after.survived:
        return ""
    return f'After the fix, "{name}" is {after.outcome}: {printable(after.cause)}.'


def _continue_sentence(title: str) -> str:
    """Lowercase a title, unless it starts with an acronym or a name."""
    is_name = title.startswith(("Karpenter", "Kubernetes", "Metrics Server", "Spot"))
    return title if is_name or not title.partition(" ")[0][1:].islower() else lowercase_first(title)


def _format_arrows(text: str) -> str:
    return text.replace(" -> ", " → ")
