"""Estimates the monthly cost with every node group at its minimum and at its maximum size."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from advisor import plan as planning
from advisor.catalog import Catalog, RegionPriceBook
from advisor.cost.bill import bill
from advisor.model.design import Design
from advisor.model.infrastructure import NodePool
from advisor.plan.node_groups import follows_pods


class ScalingCostRange(NamedTuple):
    """Monthly totals in US dollars with all node groups at minimum and at maximum size."""

    at_minimum: Decimal
    at_maximum: Decimal


def estimate_scaling_cost_range(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> ScalingCostRange:
    """Return the cost range that autoscaling can produce. Workload usage is held constant."""

    def total(resized: Design) -> Decimal:
        return bill(planning.build(resized, catalog).resources, prices, catalog, today).total

    def count_idle_nodes(pool: NodePool) -> int:
        return 0 if follows_pods(pool, design) else pool.min

    return ScalingCostRange(
        total(_with_desired_sizes(design, count_idle_nodes)), total(scale_to_maximum(design))
    )


def scale_to_maximum(design: Design) -> Design:
    """Return ``design`` with each node group's desired size set to its maximum."""
    return _with_desired_sizes(design, lambda pool: pool.max)


def _with_desired_sizes(design: Design, size: Callable[[NodePool], int]) -> Design:
    pools = tuple(p.model_copy(update={"desired": size(p)}) for p in design.nodes.pools)
    nodes = design.nodes.model_copy(update={"pools": pools})
    return design.model_copy(update={"nodes": nodes})
