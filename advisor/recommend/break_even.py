"""Says how much Karpenter must save to pay for its system nodes."""

from __future__ import annotations

import math
from decimal import Decimal
from typing import NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.node_platforms import uses_karpenter
from advisor.plan.node_groups import is_reserved_for_addons
from advisor.plan.resources import ResourceRole
from advisor.recommend.cost_change import compute_cost_change
from advisor.recommend.demand import Demand, classify_demand
from advisor.recommend.ordering import Criterion
from advisor.recommend.preferences import get_threshold
from advisor.recommend.stages import Choice
from advisor.sizing.group_roles import SYSTEM_GROUP_FROM_VCPUS


def add_break_even(choice: Choice, evaluation: Evaluation) -> Choice:
    """Add to the choice of Karpenter the figure that only the sized nodes can give."""
    design = evaluation.design
    if not uses_karpenter(design) or choice.criterion is not Criterion.PREFERENCE:
        return choice
    demand = classify_demand(design, get_threshold("karpenter_from_vcpus"))
    percent = compute_system_node_percent(evaluation)
    if demand is not Demand.VARYING or percent is None:
        return choice
    sentence = f"Those nodes add {percent}% to the cost of the workers."
    if design.workload.cpu_requests_vcpus >= SYSTEM_GROUP_FROM_VCPUS:
        sentence = f"{sentence} Node groups of this size need system nodes too."
    return choice._replace(detail=sentence)


def compute_system_node_percent(evaluation: Evaluation) -> int | None:
    """Return the system nodes' cost in percent of the workers'; None if either has no cost."""
    costs = _split_node_cost(evaluation)
    if costs is None or not (costs.system_usd and costs.workers_usd):
        return None
    return math.ceil(100 * costs.system_usd / costs.workers_usd)


def compute_needed_saving_percent(karpenter: Evaluation, node_groups: Evaluation) -> int | None:
    """Return the share of its workers' cost that Karpenter must save to cost no more in total.

    None if it costs no more already, or if that is unknown.
    """
    costs = _split_node_cost(karpenter)
    gap_usd = compute_cost_change(node_groups, karpenter).usd
    if costs is None or not costs.workers_usd or gap_usd is None or gap_usd <= 0:
        return None
    return math.ceil(100 * gap_usd / costs.workers_usd)


class _NodeCosts(NamedTuple):
    system_usd: Decimal
    workers_usd: Decimal


def _split_node_cost(evaluation: Evaluation) -> _NodeCosts | None:
    """Return the cost of the system nodes and of the workers; None if a price is missing."""
    design = evaluation.design
    system = {pool.name for pool in design.nodes.pools if is_reserved_for_addons(pool, design)}
    system_usd = workers_usd = Decimal(0)
    for line in evaluation.bill.lines:
        if line.role is not ResourceRole.WORKERS:
            continue
        if line.amount is None:
            return None
        if line.group in system:
            system_usd += line.amount
        else:
            workers_usd += line.amount
    return _NodeCosts(system_usd, workers_usd)
