"""Counts the nodes that Karpenter and EKS Auto Mode launch for a design's workload.

A NodePool has neither a minimum nor a desired size. It launches nodes for Pending pods and removes
those that consolidation can empty, so the counts that a design states for it are not deployed. Only
placeholder pods make it keep a minimum, such as the spare nodes for an AZ outage.
"""

from __future__ import annotations

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.demands import ShapeBounds
from advisor.plan.karpenter.node_claims import list_launched_types
from advisor.plan.layout import pool_zones
from advisor.plan.nodes.node_groups import (
    expand_pool,
    follows_pods,
    launches_for_pods,
    uses_node_pools,
)
from advisor.plan.nodes.zone_capacity import get_zone_loss_capacity, needs_spare_nodes
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.scheduling import NodeTemplate, count_pods_per_node


def apply_launched_counts(design: Design, catalog: Catalog) -> Design:
    """Return ``design`` with each NodePool at the size that normal load and the spare nodes need.

    An imported cluster keeps the counts that were read, and so does a design with an unknown
    instance type. If no count changes, ``design`` itself is returned.
    """
    if not list_node_pools(design) or is_imported(design):
        return design
    counts = _add_spare_nodes(count_launched_nodes(design, catalog), design, catalog)
    pools = tuple(
        _resize_node_pool(pool, counts[pool.name], design) if pool.name in counts else pool
        for pool in design.nodes.pools
    )
    if pools == design.nodes.pools:
        return design
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})


def list_node_pools(design: Design) -> list[NodePool]:
    """Return the node groups that are deployed as NodePools."""
    return [pool for pool in design.nodes.pools if launches_for_pods(pool, design)]


def count_launched_nodes(design: Design, catalog: Catalog) -> dict[str, int]:
    """Return the nodes of each NodePool at normal load; empty if an instance type is unknown.

    Workload totals do not say which pods need tainted or accelerated nodes. Without pod shapes,
    such NodePools are therefore left out.
    """
    if (types := list_launched_types(design, catalog)) is not None:
        return {name: len(nodes) for name, nodes in types.items()}
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return {}
    node_pools = list_node_pools(design)
    if capacity.bounds is None:
        general = {pool.name for pool in capacity.general_pools if not pool.accelerated}
        node_pools = [pool for pool in node_pools if pool.name in general]
    sizes = {pool.name: pool.desired for pool in design.nodes.pools}
    sizes |= {pool.name: 0 if follows_pods(pool, design) else pool.min for pool in node_pools}
    limits = {pool.name: pool.max for pool in node_pools}
    if capacity.bounds is None and node_pools:
        first = node_pools[0]
        spread = min(first.max, _count_nodes_for_zone_spread(first, design, capacity))
        sizes[first.name] = max(sizes[first.name], spread)
    launched = capacity.scale_for_normal_load(sizes, limits).sizes
    return {name: launched[name] for name in limits}


def _add_spare_nodes(counts: dict[str, int], design: Design, catalog: Catalog) -> dict[str, int]:
    """Raise ``counts`` to what the capacity level needs, as far as the NodePools' limits allow."""
    pools = design.nodes.pools
    limits = {p.name: p.max for p in pools if p.name in counts and needs_spare_nodes(p, design)}
    capacity = compute_cluster_capacity(design, catalog) if limits else None
    if capacity is None:
        return counts
    start = {pool.name: pool.minimum for pool in capacity.pools} | counts
    if bounds := capacity.bounds:
        for template in bounds.templates:
            name = template.group
            if name in limits and start[name] and _hosts_spread_pods(template, bounds):
                start[name] = max(start[name], len(template.zones))
    sizes = capacity._replace(growing=frozenset(limits)).size_for_zone_outage(
        peak=get_zone_loss_capacity(design) is ZoneLossCapacity.PEAK,
        start=start,
    )
    spare = {name: max(counts[name], min(most, sizes.sizes[name])) for name, most in limits.items()}
    return counts | spare


def _hosts_spread_pods(template: NodeTemplate, bounds: ShapeBounds) -> bool:
    """Pods with a spread constraint would wait for a node in an AZ that has none."""
    spread = (pods for pods in bounds.pods.now if pods.shape.zone_max_skew and pods.replicas > 1)
    return any(count_pods_per_node(pods, template) for pods in spread)


def _count_nodes_for_zone_spread(pool: NodePool, design: Design, capacity: ClusterCapacity) -> int:
    """Return the nodes that topology spread needs in the AZs that no other node group covers."""
    spread = [each.replicas for each in design.workload.applications if each.zone_spread]
    node_pools = {each.name for each in list_node_pools(design)}
    covered = {
        zone
        for other in capacity.general_pools
        if other.name not in node_pools
        for zone in other.zones[: other.desired]
    }
    zones = pool_zones(pool, design)[: max(spread, default=0)]
    return sum(zone not in covered for zone in zones)


def _resize_node_pool(pool: NodePool, count: int, design: Design) -> NodePool:
    fields = {"desired": count}
    if needs_spare_nodes(pool, design):
        fields["min"] = count
    elif not pool.placeholder_pods:
        always_on = pool.always_on or design.workload.hours_per_week == HOURS_PER_WEEK
        fields["min"] = count if always_on else 0
    if count != pool.desired and 0 < pool.spot_percent < 100 and uses_node_pools(pool, design):
        # The export derives its On-Demand limit from the stated desired size.
        (group,) = expand_pool(pool, design)
        fields |= {"on_demand_base": group.on_demand_base, "spot_percent": group.spot_percent}
    return pool.model_copy(update=fields)
