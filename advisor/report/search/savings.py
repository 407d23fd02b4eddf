"""Render the list of savings, and the reasons for a diff that makes some of them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.actions.savings import ClusterSavings, SavingsAdvice, SavingSource
from advisor.changes import Loss, LossKind
from advisor.changes.update_behavior import UpdateBehavior
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Screen, Style
from advisor.report.wording.losses import loss_data
from advisor.report.wording.repairs import describe_rollout
from advisor.savings import Saving, SavingsList
from advisor.savings.saving import Risk
from advisor.text import format_count, format_usd, format_whole_dollars, join_words

_ROLLOUT_RISKS: Final = {
    UpdateBehavior.UNKNOWN: "unknown rollout",
    UpdateBehavior.MANUAL: "manual steps",
    UpdateBehavior.NEW_CLUSTER: "new cluster",
}


def describe_safe_total(
    now: Evaluation, ranked: SavingsList, format_amount: Callable[[Decimal], str] = format_usd
) -> str:
    """Return the headline: what the safe savings add up to."""
    total = ranked.safe_total
    if total is not None:
        share = "" if now.bill.is_lower_bound else f" ({total.monthly_usd / now.bill.total:.0%})"
        subject = format_count(len(ranked.combined_ids), "safe change")
        amount = format_amount(total.monthly_usd)
        return f"Making {subject} saves {amount}/month{share}. No failure scenario gets worse."
    if ranked.rows and (first := ranked.listed[0]).risk is Risk.ROLLOUT:
        return (
            f"Change 1 saves {format_amount(first.monthly_usd)}/month, but "
            f"{describe_rollout(first.assessment.update_behavior)}. No saving is without risk."
        )
    if ranked.rows:
        return "Every saving has a risk, or needs a measurement or a commitment."
    if now.bill.is_lower_bound:
        return "No saving was found in the part of the cluster that is priced."
    return "No single change lowers the cost."


def describe_budget(
    now: Evaluation, ranked: SavingsList, format_amount: Callable[[Decimal], str] = format_usd
) -> str:
    """Say whether the safe savings reach the budget; empty if there is none, or no saving."""
    budget = now.design.goals.monthly_budget_usd
    if budget is None or ranked.safe_total is None or now.bill.fits_budget(budget):
        return ""
    limit = f"the budget of {format_whole_dollars(budget)}/month"
    excess = now.bill.total - ranked.safe_total.monthly_usd - budget
    if excess > 0:
        return f"The safe savings miss {limit} by {format_amount(excess)}."
    if now.bill.is_lower_bound:
        return f"The safe savings may miss {limit}, because the total is incomplete."
    return f"The safe savings reach {limit}."


def summarize_risk(saving: Saving) -> str:
    """Return ``safe``, or the main reason why a saving is not, in a few words."""
    if saving.is_safe:
        return "safe"
    assessment = saving.assessment
    if saving.risk is Risk.ROLLOUT:
        return _ROLLOUT_RISKS.get(assessment.update_behavior, "replaces nodes")
    if scenario := name_leading_scenario(saving):
        return f"worse: {scenario}"
    if saving.losses:
        return _list_leading_losses(saving)[0].label
    if assessment.added_findings:
        return f"adds {assessment.added_findings[0].rule}"
    if assessment.undecided_findings:
        return f"may add {assessment.undecided_findings[0].rule}"
    return "more to operate" if assessment.adds_work else "Pending pods"


def name_leading_scenario(saving: Saving) -> str:
    """Return the failure scenario that gets worse, if that is the main risk of a saving."""
    worse = saving.assessment.worse_scenarios
    if not worse or saving.risk is Risk.ROLLOUT or _list_leading_losses(saving):
        return ""
    return worse[0].scenario.short_title


def _list_leading_losses(saving: Saving) -> list[Loss]:
    """A failure scenario says more than a changed address."""
    is_worse = bool(saving.assessment.worse_scenarios)
    return [loss for loss in saving.losses if loss.kind is not LossKind.ADDRESS or not is_worse]


def summarize_nodes(saving: Saving) -> str:
    """Say in one word what happens to the running nodes."""
    if saving.replaces_nodes:
        return "replaced"
    return "kept" if saving.assessment.update_behavior is UpdateBehavior.IN_PLACE else "unknown"


def describe_saving(saving: Saving, source: SavingSource | None = None) -> list[str]:
    """Return the labeled facts about one saving."""
    candidate = saving.candidate
    worse = [
        f"{change.scenario.short_title} ({change.before.outcome} -> {change.after.outcome})"
        if change.before.outcome is not change.after.outcome
        else change.scenario.short_title
        for change in saving.assessment.worse_scenarios
    ]
    behavior, added = saving.assessment.update_behavior, saving.assessment.added_findings
    is_batch = len(candidate.settings) > 1
    changes = "; ".join(f"{s.title}: {s.after}" for s in candidate.settings)
    facts = [
        ("Check that", " ".join(saving.confirm)),
        ("Caution", "; ".join(saving.cautions)),
        ("Scenarios", f"worse: {', '.join(worse)}" if worse else _describe_no_change(saving)),
        ("Adds", "; ".join(f"{found.rule} {found.title}" for found in added)),
        ("Nodes", "kept" if behavior is UpdateBehavior.IN_PLACE else describe_rollout(behavior)),
        ("Changes", changes if is_batch else ""),
        ("File", format_location(source) if source else ""),
        ("Also read by", ", ".join(source.shared_with) if source else ""),
        ("No diff", source.no_diff_reason if source else ""),
    ]
    if saving.uncounted_usd:
        facts.append(("Not counted", f"{format_usd(saving.uncounted_usd)} of assumed usage"))
    return [printable(f"{label}: {text}", 4_000) for label, text in facts if text]


def _describe_no_change(saving: Saving) -> str:
    if is_workload_assumed(saving.evaluation.design):
        return "none gets worse, but some are unknown without the pods"
    return "none gets worse"


def format_savings_details(savings: ClusterSavings, screen: Screen) -> Iterator[list[str]]:
    """Yield a block for every saving with all its facts."""
    ranked = savings.ranked
    for saving in ranked.listed:
        yield _format_saving(saving, ranked.get_number(saving), savings.sources[saving.id], screen)
    if ranked.safe_total and len(ranked.combined_ids) > 1:
        total = ranked.safe_total
        numbers = [ranked.get_number(r) for r in ranked.rows if r.id in ranked.combined_ids]
        text = (
            f"Save {format_usd(total.monthly_usd)}/month with "
            f"{join_words([str(number) for number in numbers])} together, counting overlaps once"
        )
        yield screen.wrap_after(f"{ranked.get_number(total):>4}  ", text, Style.BOLD)


def _format_saving(saving: Saving, number: int, source: SavingSource, screen: Screen) -> list[str]:
    label = f"{saving.id}, safe" if saving.is_safe else saving.id
    heading = f"Save {format_usd(saving.monthly_usd)}/month ({label})"
    lines = screen.wrap_after(f"{number:>4}  ", heading, Style.BOLD)
    for fact in (printable(saving.candidate.title, 200), *describe_saving(saving, source)):
        lines += screen.wrap(fact, indent=" " * 6, hanging="  ")
    return lines


def format_location(source: SavingSource) -> str:
    """Return ``FILE:LINE``, or as much of it as is known."""
    return printable(f"{source.file}:{source.line}" if source.line else source.file, 300)


def serialize_saving(saving: Saving, source: SavingSource | None = None) -> dict[str, Any]:
    """Return the facts about one saving for JSON."""
    candidate, source = saving.candidate, source or SavingSource()
    return {
        "id": saving.id,
        "kind": candidate.kind.value,
        "title": candidate.title,
        "monthly_saving_usd": str(saving.monthly_usd),
        "uncounted_usage_usd": str(saving.uncounted_usd),
        "safe": saving.is_safe,
        "confirm": list(saving.confirm),
        "cautions": list(saving.cautions),
        "losses": [loss_data(loss) for loss in saving.losses],
        "worse_scenarios": [
            change.scenario.id.value for change in saving.assessment.worse_scenarios
        ],
        "added_findings": [finding.rule for finding in saving.assessment.added_findings],
        "replaces_nodes": saving.replaces_nodes,
        "how": saving.assessment.update_behavior.value,
        "file": source.file or None,
        "line": source.line,
        "shared_with": list(source.shared_with),
        "has_diff": source.has_diff,
        "no_diff_reason": source.no_diff_reason or None,
    }


def savings_advice_data(result: SavingsAdvice) -> dict[str, Any]:
    """Return the savings in and beside a diff for JSON."""
    rows = [serialize_saving(row, SavingSource(has_diff=True)) for row in result.written]
    rows += [serialize_saving(row, SavingSource(no_diff_reason=why)) for row, why in result.manual]
    return {
        "savings": rows,
        "monthly_saving_usd": str(result.monthly_usd),
    }


def format_savings_advice(result: SavingsAdvice, screen: Screen) -> Iterator[list[str]]:
    """Yield the total, then a block for each saving in the diff and each that is not in it."""
    headline, *notes = _describe_total_saving(result)
    yield screen.wrap(headline, Style.BOLD) + screen.wrap_each(notes)
    for saving in result.written:
        # The upgrade plan lists its own risks and manual steps.
        facts = () if result.advice.upgrade else describe_saving(saving)
        yield _format_chosen(saving, facts, screen)
    for saving, reason in result.manual:
        yield _format_chosen(saving, [f"Not in the diff: {printable(reason, 500)}"], screen)


def _describe_total_saving(result: SavingsAdvice) -> Iterator[str]:
    if result.total is None:
        if result.advice.edits:
            yield "The diff is only a first step, and saves nothing yet."
            return
        yield "No changes were made to the files."
        if not result.manual:
            yield "No saving is safe. Run k8s-advisor explore to see the others and their risks."
        return
    worse = [change.scenario.short_title for change in result.total.assessment.worse_scenarios]
    effect = f"Worse: {', '.join(worse)}." if worse else "No failure scenario gets worse."
    amount = f"{format_usd(result.monthly_usd)}/month" if result.monthly_usd else "nothing"
    subject = "The diff alone" if result.total.assessment.transition.unapplied else "The diff"
    yield f"{subject} saves {amount}. {effect}"
    for name, size in result.unscaled_groups.items():
        yield (
            f"Terraform ignores the new desired size of {printable(name)}. Scale the group to "
            f"{format_count(size, 'node')} with the AWS CLI or console, if no autoscaler does."
        )
    if result.unscaled_groups:
        yield f"The saving is then {format_usd(result.total.monthly_usd)}/month."
    elif any(path.endswith(".desired") for path in result.total.candidate.values):
        yield "Check the node count after you apply it, and scale the group if no autoscaler does."


def _format_chosen(saving: Saving, facts: Sequence[str], screen: Screen) -> list[str]:
    title = (
        f"{printable(saving.candidate.title, 200)} (saves {format_usd(saving.monthly_usd)}/month)"
    )
    return format_list(title, facts, screen) or screen.wrap(title, Style.BOLD)
