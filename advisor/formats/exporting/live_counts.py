"""Keep the number of nodes that an autoscaler has given a group."""

from __future__ import annotations

from typing import Final

from advisor.addons.autoscaler import runs_cluster_autoscaler
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.layout import pool_zones

KEEPS_LIVE_COUNTS: Final = (
    "Autoscaled node groups keep their current number of nodes, within their new limits. Only the "
    "export that changes a desired size applies it, unless it also changes the AZs."
)
SCALE_IN_WARNING: Final = (
    "AWS ignores PodDisruptionBudgets when it scales in, so drain any surplus nodes first."
)


def has_live_count(pool: NodePool, design: Design) -> bool:
    """Return whether Cluster Autoscaler decides the size of a node group."""
    return runs_cluster_autoscaler(design) and pool.min < pool.max


def changes_count(before: Design | None, after: Design, pool: NodePool) -> bool:
    """Return whether the user chose another desired size, beyond what the new limits require."""
    if before is None or changes_zones(before, after, pool):
        return False
    return any(
        old.name == pool.name and min(max(old.desired, pool.min), pool.max) != pool.desired
        for old in before.nodes.pools
    )


def changes_zones(before: Design | None, after: Design, pool: NodePool) -> bool:
    """Return whether a node group gets other AZs, among which its size is divided.

    Setting that size would remove nodes from the old AZs before a new one has any.
    """
    return before is not None and any(
        old.name == pool.name and set(pool_zones(old, before)) != set(pool_zones(pool, after))
        for old in before.nodes.pools
    )


def may_scale_in(before: Design | None, after: Design) -> bool:
    """Return whether the design's sizes leave fewer nodes in a group or in one of its AZs."""
    sizes = {pool.name: pool.desired for pool in before.nodes.pools} if before else {}
    return any(
        pool.desired < sizes.get(pool.name, 0) or changes_zones(before, after, pool)
        for pool in after.nodes.pools
    )
