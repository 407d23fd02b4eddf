"""Lets the autoscaler shrink node groups below the stated load, which is often a guess."""

from __future__ import annotations

import math
from collections.abc import Collection
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import NODE_POOL_KINDS, Environment, NodeAutoscaler, PoolKind, Tool
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.required_sizes import (
    must_keep_spare_nodes,
    must_survive_without_launches,
)
from advisor.plan.layout import pool_zones
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.sizing.group_roles import FEWEST_NODES, choose_smallest_sizes, rank_group_role

_FEWEST_IN_PRODUCTION: Final = 3
"""With fewer, one node is over a third of the capacity (NODE-011)."""
_FEWEST_VCPUS: Final = 2 * _FEWEST_IN_PRODUCTION
"""What a production cluster has even without a workload."""


def choose_minimum_sizes(
    design: Design, catalog: Catalog, keep: Collection[str] = ()
) -> dict[str, int]:
    """Return the minimum size of each group of general workers; none if they hold spare capacity.

    A NodePool has no minimum, and the groups of a part-time cluster scale to zero anyway.
    """
    if design.autoscaling.engine is not NodeAutoscaler.CLUSTER_AUTOSCALER:
        return {}
    has_spare = must_keep_spare_nodes(design) or must_survive_without_launches(design)
    if has_spare or design.workload.hours_per_week < HOURS_PER_WEEK:
        return {}
    capacity = compute_cluster_capacity(design, catalog)
    if capacity is None:
        return {}
    floors, sizes = choose_smallest_sizes(design, catalog, keep), {}
    host = min(design.nodes.pools, key=lambda pool: bool(pool.spot_percent), default=None)
    for pool in design.nodes.pools:
        is_general = rank_group_role(pool, design, catalog) == 0
        if pool.name not in floors or pool.max == pool.desired or not is_general:
            continue
        least = floors[pool.name]
        if pool is host:
            least = max(least, FEWEST_NODES, _count_nodes_for_addons(pool, capacity))
        if design.goals.environment is Environment.PRODUCTION:
            least = max(least, len(pool_zones(pool, design)), _FEWEST_IN_PRODUCTION)
        elif pool.kind != PoolKind.MANAGED_NODE_GROUP or design.provisioner.tool is Tool.CAPA:
            # kops starts a group at its minimum, and a MachinePool may not grow from zero.
            least = max(least, len(pool_zones(pool, design)))
        elif pool.spot_percent and pool is not host:
            least = 0
        sizes[pool.name] = min(least, pool.desired)
    return sizes


def list_groups_sized_for_load(design: Design, catalog: Catalog) -> list[NodePool]:
    """Return the groups of general workers whose minimum size would fall with the requests."""
    lowest, held = choose_minimum_sizes(design, catalog), []
    for pool in design.nodes.pools:
        if pool.kind in NODE_POOL_KINDS or rank_group_role(pool, design, catalog) != 0:
            continue
        kind = catalog.instance_type(pool.instance_types[0])
        if kind and pool.min > lowest.get(pool.name, 0) and pool.min * kind.vcpus > _FEWEST_VCPUS:
            held.append(pool)
    return held


def _count_nodes_for_addons(pool: NodePool, capacity: ClusterCapacity) -> int:
    bounds = capacity.pod_bounds
    addons = bounds.pods.now[: bounds.pods.addon_count]
    free = next(each.free for each in bounds.templates if each.group == pool.name)
    needs = (
        (sum(each.replicas for each in addons), free.pods),
        (sum(each.replicas * each.requests.cpu for each in addons), free.cpu),
        (sum(each.replicas * each.requests.memory for each in addons), free.memory),
    )
    return max(math.ceil(needed / max(1, per_node)) for needed, per_node in needs)
