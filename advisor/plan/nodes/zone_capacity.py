"""Decides what the nodes that remain after an AZ outage must hold, on any platform.

Sizing, the failure scenarios, the rules and the exports all take the level from here.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from advisor.addons.capacity import list_static_pools
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.queries.zone_goals import get_zone_loss_capacity, has_zone_outage_goal
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    KarpenterHost,
    NodeAutoscaler,
    PoolKind,
    Tool,
    ZoneLossCapacity,
)
from advisor.plan.layout import count_per_zone, pool_zones

__all__ = [
    "LEVEL_DESCRIPTIONS",
    "get_level_for_running_nodes",
    "get_zone_loss_capacity",
    "hold_zone_loss_capacity",
    "is_autoscaled",
    "loses_autoscaler",
    "needs_spare_nodes",
]

LEVEL_DESCRIPTIONS: Final = {
    ZoneLossCapacity.PEAK: "the remaining nodes must hold the peak",
    ZoneLossCapacity.NORMAL: "the remaining nodes must hold the normal load",
    ZoneLossCapacity.WAIT: "pods may wait for new nodes",
}
"""What each level means after an AZ outage, as a clause."""


def hold_zone_loss_capacity(design: Design) -> Design:
    """Return ``design`` with its implied level stored, so that a platform change keeps it."""
    if design.goals.capacity_after_zone_loss is not None:
        return design
    level = get_zone_loss_capacity(design)
    goals = design.goals.model_copy(update={"capacity_after_zone_loss": level})
    return design.model_copy(update={"goals": goals})


def get_level_for_running_nodes(design: Design) -> ZoneLossCapacity:
    """Return the level to size the running nodes for. If nothing adds nodes, that is the peak."""
    if any(is_autoscaled(pool, design) for pool in design.nodes.pools):
        return get_zone_loss_capacity(design)
    return ZoneLossCapacity.PEAK


def needs_spare_nodes(pool: NodePool, design: Design) -> bool:
    """Return whether ``pool`` must run nodes in each of its AZs before one of them fails."""
    return (
        get_zone_loss_capacity(design) is not ZoneLossCapacity.WAIT
        and has_zone_outage_goal(design)
        and len(pool_zones(pool, design)) > 1
    )


def is_autoscaled(pool: NodePool, design: Design) -> bool:
    """Return whether Pending pods make ``pool`` grow. Karpenter does not scale node groups."""
    return (
        pool.kind in NODE_POOL_KINDS
        or pool.kind == PoolKind.FARGATE
        or design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    )


def loses_autoscaler(design: Design, lost_zones: Collection[str]) -> bool:
    """Return whether every node that can run the autoscaler's controller is in ``lost_zones``.

    AWS runs the controllers of Auto Mode, and kops puts them on the control plane nodes.
    """
    if uses_karpenter(design):
        on_workers = design.autoscaling.karpenter.runs_on == KarpenterHost.NODE_GROUP
    else:
        on_workers = design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    if not on_workers or design.provisioner.tool == Tool.KOPS:
        return False
    hosts = list_static_pools(design)
    return bool(hosts) and not any(_keeps_a_node(pool, design, lost_zones) for pool in hosts)


def _keeps_a_node(pool: NodePool, design: Design, lost_zones: Collection[str]) -> bool:
    """An Auto Scaling group in several AZs replaces its nodes without an autoscaler."""
    nodes = count_per_zone(max(pool.min, pool.desired), pool_zones(pool, design))
    healthy = [count for zone, count in nodes.items() if zone not in lost_zones]
    return any(healthy) if pool.group_per_zone else bool(healthy)
