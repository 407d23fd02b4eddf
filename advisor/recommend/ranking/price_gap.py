"""Says why a recommended node platform costs more than another that meets the same needs."""

from __future__ import annotations

from collections.abc import Iterable

from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import NodeAutoscaler
from advisor.recommend.layouts import uses_spot
from advisor.recommend.ranking.cost_change import (
    compute_cost_change,
    is_materially_cheaper,
)
from advisor.recommend.ranking.platform_names import label_platform
from advisor.text import format_whole_dollars, lower_first_word


def find_counterpart(
    design: Design, others: Iterable[Evaluation], engine: NodeAutoscaler, *, is_eks: bool
) -> Evaluation | None:
    """Return the one of ``others`` on this platform that uses Spot if ``design`` does."""
    for other in others:
        own = other.design
        is_platform = own.autoscaling.engine is engine and own.control_plane.managed == is_eks
        if is_platform and uses_spot(own) == uses_spot(design):
            return other
    return None


def explain_price_gap(chosen: Evaluation, others: Iterable[Evaluation]) -> str:
    """Say why a node platform among ``others`` costs less than ``chosen``; empty if none does."""
    design, others = chosen.design, list(others)

    def find(engine: NodeAutoscaler) -> Evaluation | None:
        return find_counterpart(design, others, engine, is_eks=design.control_plane.managed)

    if uses_karpenter(design):
        rival = find(NodeAutoscaler.CLUSTER_AUTOSCALER)
    elif design.goals.monthly_budget_usd is None:
        rivals = filter(None, map(find, (NodeAutoscaler.KARPENTER, NodeAutoscaler.AUTO_MODE)))
        cheaper = (each for each in rivals if is_materially_cheaper(each, chosen))
        rival = min(cheaper, key=lambda each: each.bill.total, default=None)
    else:  # each platform takes another share of conceded Spot, which then causes the gap
        return ""
    if rival is None or not (cause := explain_saving(chosen, rival)):
        return ""
    gap = format_whole_dollars(compute_cost_change(rival, chosen).whole_dollars)
    return f"{label_platform(rival.design)} costs {gap}/month less. {cause}"


def explain_saving(chosen: Evaluation, rival: Evaluation) -> str:
    """Give the first reason of ``compare``; empty unless ``rival`` is known to cost less."""
    change = compute_cost_change(chosen, rival)
    if change.usd is None or change.whole_dollars >= 0:
        return ""
    # Imported lazily: most recommendations have no cheaper rival.
    from advisor.cost_causes.part_causes import explain_parts
    from advisor.cost_causes.wording import describe_causes

    names = label_platform(rival.design), label_platform(chosen.design)
    if names[0] == names[1]:  # two tools for one platform
        names = "That design", "the recommended design"
    return " ".join(
        f"The largest saving is {format_whole_dollars(-part.dollars)} on "
        f"{lower_first_word(part.label)}. {describe_causes(part.causes, *names)}"
        for part in explain_parts(chosen, rival, limit=1)
        if part.dollars < 0
    )
