"""Presents the choice of a stage as the recommended option of its question."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.decisions import Decision
from advisor.decisions.registry import are_values_equal
from advisor.decisions.typed_values import format_answer
from advisor.model.vocabulary import NodeAutoscaler
from advisor.recommend.advice import Recommendation
from advisor.recommend.cost_change import compute_node_cost_change
from advisor.recommend.option_rows import OptionRow
from advisor.recommend.preferences import find_reason_to_choose
from advisor.recommend.provisioners import CONTROL_PLANE_FIELDS
from advisor.recommend.stages import Choice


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
    for row in others:
        values = (format_answer(row.option.value), format_answer(choice.value))
        if condition := find_reason_to_choose(decision.id, *values):
            price = row.compare_cost_with(winner).describe("/month")
            rival = row
            alternative = f"Choose {row.name}{f' ({price})' if price else ''} if {condition}."
            if decision.path in CONTROL_PLANE_FIELDS and _saves_only_on_nodes(row, winner):
                alternative += " It costs less only because it drops Karpenter's system nodes."
            break
    return Recommendation(
        value=winner.option.value,
        label=winner.name,
        reason=choice.reason,
        runner_up=alternative,
        criterion=choice.criterion,
        source=choice.source,
        is_current=winner.is_current,
        runner_up_value=rival.option.value if rival else None,
    )


def _saves_only_on_nodes(row: OptionRow, winner: OptionRow) -> bool:
    """A control plane that costs more can look cheaper when Karpenter's system nodes go."""
    before, after = winner.evaluation, row.evaluation
    if before is None or after is None:
        return False
    old, new = before.design.autoscaling.engine, after.design.autoscaling.engine
    if old is not NodeAutoscaler.KARPENTER or new is old:
        return False
    return compute_node_cost_change(before, after) < after.bill.total - before.bill.total < 0
