"""The sentences for what one design of a comparison risks and gains, the deciding ones first."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.compare.explanation import Explanation
from advisor.compare.risks import Risks, set_unprotected_aside
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.recommend.ranking.requirements import REGULATED
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH
from advisor.report.wording.scenario_outcomes import (
    explain_change_with_cause,
    explain_changes,
    name_times,
)
from advisor.report.wording.trade_offs import describe_outcome
from advisor.scenarios import Outcome, ScenarioChange, ScenarioResult
from advisor.scenarios.outcomes import choose_leading_impact
from advisor.text import format_count, join_words

_MAX_COMPONENTS: Final = 3


def describe_risks(explanation: Explanation, baseline: str) -> list[str]:
    """Return what the design risks that the baseline does not."""
    risks, before = explanation.risks, explanation.difference.before
    texts = list(_iter_protections(risks, baseline))
    if risks.tolerates_fewer_failures:
        texts.append("Its control plane survives the loss of fewer nodes.")
    if risks.lost_capabilities:
        texts.append(f"Unlike in {baseline}, {join_words(risks.lost_capabilities)}.")
    if risks.own_components:
        texts.append(f"Your team must also manage its {_name_components(risks, 'and')}.")
    if risks.has_more_spot:
        texts.append("Its Spot nodes can be reclaimed at 2 minutes' notice.")
    for worst in risks.worse[:1]:
        # If some workloads fail in both designs, there may be no "other workloads" to speak of.
        is_shared = worst.before.workloads.outcome is worst.after.workloads.outcome
        text = explain_change_with_cause(
            set_unprotected_aside(worst) if is_shared else worst, "Its"
        )
        texts.insert(0 if risks.is_serious else len(texts), text)
    if risks.commitment_years and before.bill.commitments:
        texts.append("It commits more money in advance, which is charged even if it is not used.")
    elif years := risks.commitment_years:
        texts.append(f"Its {years}-year commitment is charged for the whole term, even if unused.")
    if risks.undecided:
        impacts = (impact for each in risks.undecided for impact in (each.workloads, each.api))
        is_own = any(impact.outcome is Outcome.UNKNOWN for impact in impacts)
        cause = f"the outcome {'' if is_own else f'in {baseline} '}is unknown"
        texts.append(f"It may do worse {_name_or_count(risks.undecided)}, because {cause}.")
    return texts


def describe_gains(explanation: Explanation, name: str, baseline: str) -> list[str]:
    """Return what the design avoids of the baseline's risks."""
    gains, after = explanation.gains, explanation.difference.after
    texts = list(_iter_protections(gains, name))
    if gains.tolerates_fewer_failures:
        texts.append("Its control plane survives the loss of more nodes.")
    if gains.lost_capabilities:
        texts.append(
            f"It avoids a risk of {baseline}, where {join_words(gains.lost_capabilities)}."
        )
    if gains.own_components:
        texts.append(f"Your team need not manage {_name_components(gains, 'or')}.")
    if gains.has_more_spot:
        texts.append("It depends less on Spot nodes, which EC2 can reclaim.")
    if gains.commitment_years:
        texts.append("It commits less money in advance.")
    for best in _list_gains(gains)[:1]:
        text = _explain_gain(best, after, baseline if gains.is_serious else "")
        texts.insert(0 if gains.is_serious else len(texts), text)
    return texts


def count_other_failures(explanation: Explanation) -> tuple[str, str]:
    """Count the failures after the first in which it does worse, and better; "" for none."""
    sides = {"worse": explanation.risks.worse, "better": _list_gains(explanation.gains)}
    worse, better = (
        f"It also does {word} {_name_or_count([c.after for c in changes[1:]], 'other ')}."
        if changes[1:]
        else ""
        for word, changes in sides.items()
    )
    return worse, better


def _list_gains(gains: Risks) -> list[ScenarioChange]:
    """A failure that is better for one part and worse for another counts as a risk."""
    changes = (ScenarioChange(each.after, each.before) for each in gains.worse)
    return [change for change in changes if change.better]


def _explain_gain(change: ScenarioChange, design: Evaluation, baseline: str) -> str:
    """With the name of the ``baseline``, also say why that fails."""
    (text,) = explain_changes([change], "Its")
    if change.after.unprotected and not change.is_api_only:
        outcome = describe_outcome(design.scenarios[change.scenario.id], design.scenarios)
        text = f"It loses less {name_times([change.scenario])}, but still has {outcome}."
    if not (baseline and change.differs):
        return text
    before = change.before
    impact = choose_leading_impact(before.protectable, before.api)
    if change.is_api_only or impact.outcome is Outcome.UNAFFECTED:
        impact = before.api if change.is_api_only else before.impact
    return f"{text} In {baseline}, {printable(impact.cause, MAX_VALUE_LENGTH)}."


def _iter_protections(risks: Risks, owner: str) -> Iterator[str]:
    """Yield what only ``owner``, the rival of the design with ``risks``, has."""
    for goal in risks.missed_goals:
        verb = "is known to meet" if goal.id == REGULATED else "meets"
        yield f'Only {owner} {verb} the goal "{goal.title}".'
    if risks.lost_backups:
        copies = ", with copies in another Region" if risks.lacks_backup_copies else ""
        yield f"Only {owner} backs up its {join_words(risks.lost_backups)}{copies}."
    elif risks.lacks_backup_copies:
        yield f"Only {owner} copies its backups to another Region."


def _name_or_count(results: Sequence[ScenarioResult], qualifier: str = "") -> str:
    if results[1:]:
        return f"in {format_count(len(results), f'{qualifier}failure scenario')}"
    return name_times([results[0].scenario])


def _name_components(risks: Risks, conjunction: str) -> str:
    components = list(risks.own_components)
    if components[_MAX_COMPONENTS:]:
        others = components[_MAX_COMPONENTS - 1 :]
        components[-len(others) :] = [format_count(len(others), "other component")]
    return join_words(components, conjunction)
