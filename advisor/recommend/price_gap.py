"""Says why a recommended node platform costs more than another that meets the same needs."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal

from advisor.cost.parts import sum_lines
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.dollars import format_whole_dollars
from advisor.model.node_platforms import NODE_PLATFORM_NAMES, uses_karpenter
from advisor.model.shapes import has_only_totals
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.node_groups import is_reserved_for_addons
from advisor.recommend.cost_change import (
    compute_cost_change,
    is_materially_cheaper,
    list_node_lines,
)
from advisor.recommend.layouts import uses_spot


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
    """Say what a cheaper node platform among ``others`` means for ``chosen``; empty if none is."""
    design, others = chosen.design, list(others)

    def find(engine: NodeAutoscaler) -> Evaluation | None:
        return find_counterpart(design, others, engine, is_eks=design.control_plane.managed)

    if uses_karpenter(design):
        node_groups = find(NodeAutoscaler.CLUSTER_AUTOSCALER)
        return _describe_break_even(chosen, node_groups) if node_groups else ""
    rivals = filter(None, map(find, (NodeAutoscaler.KARPENTER, NodeAutoscaler.AUTO_MODE)))
    cheaper = [rival for rival in rivals if is_materially_cheaper(rival, chosen)]
    # A budget gives each platform its own share of Spot, which then causes the gap.
    if not cheaper or design.goals.monthly_budget_usd is not None:
        return ""
    cheapest = min(cheaper, key=lambda rival: rival.bill.total)
    name = NODE_PLATFORM_NAMES[cheapest.design.autoscaling.engine]
    saving = f"{name} costs {_format_gap(chosen, cheapest)} less"
    if has_only_totals(design.workload.shapes):
        return f"{saving} at this pod count, because of rounding to whole nodes."
    return f"{saving}, because these pods happen to pack better on its nodes."


def _describe_break_even(karpenter: Evaluation, node_groups: Evaluation) -> str:
    change = compute_cost_change(node_groups, karpenter)
    workers_usd = _sum_worker_cost(karpenter)
    if not workers_usd or change.usd is None or change.whole_dollars <= 0:
        return ""
    percent = max(1, round(100 * change.usd / workers_usd))
    return (
        f"To break even with node groups, Karpenter must save "
        f"{_format_gap(karpenter, node_groups)}, or about {percent}% of its worker cost."
    )


def _format_gap(chosen: Evaluation, cheaper: Evaluation) -> str:
    return f"{format_whole_dollars(compute_cost_change(cheaper, chosen).whole_dollars)}/month"


def _sum_worker_cost(evaluation: Evaluation) -> Decimal | None:
    """Return the cost of the nodes apart from the system nodes; None if a price is missing."""
    design = evaluation.design
    system = {pool.name for pool in design.nodes.pools if is_reserved_for_addons(pool, design)}
    lines = list_node_lines(evaluation, with_services=False)
    workers = [line for line in lines if line.group not in system]
    return None if any(line.amount is None for line in workers) else sum_lines(workers)
