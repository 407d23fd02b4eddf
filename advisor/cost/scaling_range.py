"""Estimates the monthly cost with the node groups at their minimum, at peak and at maximum size."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from math import ceil
from typing import NamedTuple

from advisor import plan as planning
from advisor.catalog import Catalog, RegionPriceBook
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.cost.estimate import Bill, bill
from advisor.cost.unknown_costs import qualify_costs
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.components.operations import CONTROL_PLANE_LOGS
from advisor.plan.karpenter.node_pool_limits import (
    FALLBACK_TYPE,
    count_fallback_vcpus,
    list_node_pool_limits,
)
from advisor.plan.karpenter.peak_load import scale_to_peak
from advisor.plan.karpenter.spare_capacity import plan_spare_capacity
from advisor.plan.node_facts import lacks_karpenter_node_pools
from advisor.plan.nodes.group_scaling import describe_obstacle, list_unscaled_groups
from advisor.plan.nodes.node_groups import follows_pods, uses_node_pools
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.resources import Resource, Resources

_NODE_POOL_KINDS = (PoolKind.KARPENTER, PoolKind.AUTO_MODE)


class ScalingCostRange(NamedTuple):
    """Monthly totals in US dollars with all node groups at minimum and at maximum size."""

    at_minimum: Decimal
    at_maximum: Decimal
    has_maximum: bool = True
    """False if the input gives a node group no limit. ``at_maximum`` then has its current size."""
    has_node_pools: bool = False
    """Whether ``at_maximum`` includes the nodes of NodePools."""
    obstacle: str = ""
    """Why a node group of an import may never reach its maximum, as a clause."""


def estimate_scaling_cost_range(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> ScalingCostRange:
    """Return the cost range that autoscaling can produce. Workload usage is held constant."""

    def total(resized: Design) -> Decimal:
        return bill(planning.build(resized, catalog).resources, prices, catalog, today).total

    spares = plan_spare_capacity(design, catalog)

    def count_idle_nodes(pool: NodePool) -> int:
        if pool.name in spares:
            return spares[pool.name].idle_nodes
        return 0 if follows_pods(pool, design) else pool.min

    return ScalingCostRange(
        total(_with_desired_sizes(design, count_idle_nodes)),
        total(scale_to_maximum(design, catalog)),
        all(_has_limit(pool, design) for pool in design.nodes.pools),
        any(pool.kind in _NODE_POOL_KINDS for pool in design.nodes.pools),
        _describe_first_obstacle(design),
    )


def _describe_first_obstacle(design: Design) -> str:
    unscaled = list_unscaled_groups(design) if is_imported(design) else {}
    return next((describe_obstacle(name, scaling) for name, scaling in unscaled.items()), "")


def estimate_cost_at_peak(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Decimal | None:
    """Return the total if the peak lasted all month, or None if the workload is not known."""
    if is_workload_assumed(design) or lacks_karpenter_node_pools(design):
        return None
    resized = scale_to_peak(design, catalog)
    if resized is None:
        return None
    resources = planning.build(resized, catalog).resources
    normal = planning.build(design, catalog).resources
    resources = Resources(
        _keep_log_volume(resources.items, normal.items),
        _keep_log_volume(resources.elsewhere, normal.elsewhere),
    )
    return bill(resources, prices, catalog, today).total


def _keep_log_volume(peak: Sequence[Resource], normal: Sequence[Resource]) -> tuple[Resource, ...]:
    """Monthly usage includes the peaks, but control plane logs are estimated from the pod count."""
    logs = {(each.region, each.name): each for each in normal if CONTROL_PLANE_LOGS in each.name}
    return tuple(logs.get((each.region, each.name), each) for each in peak)


def estimate_bill_at_maximum(design: Design, catalog: Catalog, today: date) -> Bill:
    """Return the estimate with every node group and NodePool at its limit."""
    from advisor.cost.omissions import list_omitted_costs  # it loads the YAML parser

    catalog = apply_cost_assumptions(catalog, design.assumptions.cost)
    resized = scale_to_maximum(design, catalog)
    resources = planning.build(resized, catalog).resources
    prices = catalog.book(design.placement.region)
    costs = bill(resources, prices, catalog, today, design.kubernetes.version)
    return qualify_costs(costs, resized)._replace(omitted=list_omitted_costs(design))


def scale_to_maximum(design: Design, catalog: Catalog) -> Design:
    """Return ``design`` with each node group's desired size set to its maximum, if it has one.

    An import has a node group for each NodePool. Other designs get those that an export adds.
    """
    pools = []
    for pool in design.nodes.pools:
        if not _has_limit(pool, design):
            pools.append(pool)
        elif uses_node_pools(pool, design) and not is_imported(design):
            pools.append(_fill_node_pools(pool, design, catalog))
        else:
            pools.append(pool.model_copy(update={"desired": pool.max}))
    if not is_imported(design):
        pools += _list_fallback_groups(design, catalog)
    sections: dict[str, object] = {"nodes": design.nodes.model_copy(update={"pools": (*pools,)})}
    if is_standby_smaller(design):  # it has the same limits
        sections["regions"] = design.regions.model_copy(update={"standby_percent": 100})
    return design.model_copy(update=sections)


def _fill_node_pools(pool: NodePool, design: Design, catalog: Catalog) -> NodePool:
    """The On-Demand share of a mixed node group has a fixed limit, so the growth is all Spot."""
    limits = list_node_pool_limits(pool, design, catalog)
    nodes = sum(limit.nodes for limit in limits)
    sizes = {"desired": nodes, "max": nodes}
    if pool.spot_percent:
        on_demand = sum(limit.nodes for limit in limits if not limit.prefers_spot)
        sizes |= {"on_demand_base": on_demand, "spot_percent": 100}
    return pool.model_copy(update=sizes)


def _list_fallback_groups(design: Design, catalog: Catalog) -> list[NodePool]:
    vcpus = count_fallback_vcpus(design)
    if not vcpus:
        return []
    nodes = ceil(vcpus / catalog.require_instance_type(FALLBACK_TYPE).vcpus)
    name = "fallback"
    while any(pool.name == name for pool in design.nodes.pools):
        name += "-2"
    kind, types = PoolKind.AUTO_MODE, (FALLBACK_TYPE,)
    return [NodePool(name=name, kind=kind, instance_types=types, min=0, desired=nodes, max=nodes)]


def _has_limit(pool: NodePool, design: Design) -> bool:
    """Whether ``pool.max`` is a real limit, and not the placeholder of an import."""
    assumed, path = design.origin.assumed, f"nodes.pools[{pool.name}]"
    if pool.kind == PoolKind.FARGATE:
        return not assumed
    if f"{path}.max" not in assumed:
        return True
    # A NodePool limits vCPUs and memory. The count is assumed, but the cost at the limit is not.
    is_node_pool = pool.kind in _NODE_POOL_KINDS
    has_placeholder = assumed[f"{path}.max"] is not None
    return is_node_pool and has_placeholder and f"{path}.instance_types" not in assumed


def _with_desired_sizes(design: Design, size: Callable[[NodePool], int]) -> Design:
    pools = tuple(p.model_copy(update={"desired": size(p)}) for p in design.nodes.pools)
    nodes = design.nodes.model_copy(update={"pools": pools})
    return design.model_copy(update={"nodes": nodes})
