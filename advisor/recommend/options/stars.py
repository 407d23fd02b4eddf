"""Presents the choice of a stage as the recommended option of its question."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.decisions import Decision
from advisor.decisions.lookup.typed_values import format_answer
from advisor.decisions.registry import are_values_equal
from advisor.model.queries.existing_egress import list_fixed_subnets
from advisor.recommend.answers.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.options.advice import Recommendation
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.preferences import find_reason_to_choose
from advisor.recommend.ranking.price_gap import explain_price_gap, explain_saving
from advisor.recommend.stages import Choice
from advisor.recommend.stages.network import DECIDED_BY_SUBNETS


def recommend_choice(
    decision: Decision, choice: Choice, rows: Sequence[OptionRow]
) -> Recommendation | None:
    """Return the recommendation, with the alternative's own price; None if it is not possible."""
    possible = [row for row in rows if row.evaluation is not None]
    winner = next((r for r in possible if are_values_equal(r.option.value, choice.value)), None)
    if winner is None:
        return None
    others = [row for row in possible if row is not winner and row.can_be_built]
    if decision.path not in CONTROL_PLANE_FIELDS:  # a switch would pass for the option's price
        others = [row for row in others if not row.option.switches_to]
    others.sort(key=lambda row: not are_values_equal(row.option.value, choice.rival))
    rival, alternative = next(iter(others), None), ""
    # The routes of existing subnets are a fact to state, so there is nothing to weigh.
    is_fact = decision.id in DECIDED_BY_SUBNETS and list_fixed_subnets(winner.baseline.design)
    if not is_fact:
        for row in others:
            values = (format_answer(row.option.value), format_answer(choice.value))
            if condition := find_reason_to_choose(decision.id, *values):
                rival, alternative = row, row.describe_as_alternative(winner, condition)
                if decision.path in CONTROL_PLANE_FIELDS and winner.evaluation and row.evaluation:
                    saving = explain_saving(winner.evaluation, row.evaluation)
                    alternative = f"{alternative} {saving}".rstrip()
                break
    gap = _explain_platform_price(decision, choice, winner, others)
    return Recommendation(
        value=winner.option.value,
        label=winner.name,
        reason=choice.reason,
        runner_up=alternative,
        criterion=choice.criterion,
        source=choice.source,
        detail=f"{gap} {choice.detail}".strip(),
        is_current=winner.is_current,
        runner_up_value=rival.option.value if rival else None,
    )


def _explain_platform_price(
    decision: Decision, choice: Choice, winner: OptionRow, others: Sequence[OptionRow]
) -> str:
    """A platform that a goal or the workload requires has no price to justify."""
    is_preferred = decision.id == "autoscaler" and choice.criterion is Criterion.PREFERENCE
    if not is_preferred or winner.evaluation is None:
        return ""
    return explain_price_gap(winner.evaluation, filter(None, (row.evaluation for row in others)))
