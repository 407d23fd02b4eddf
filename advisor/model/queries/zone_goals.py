"""What a design's goals require in an AZ outage, including what its platform only implies."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    NodeAutoscaler,
    PoolKind,
    ScenarioId,
    ZoneLossCapacity,
)

CAPACITY_FIELD: Final = "goals.capacity_after_zone_loss"
ZONE_SCENARIOS: Final = frozenset({ScenarioId.ZONE, ScenarioId.ZONE_DEGRADED})

_NODE_POOL_ENGINES: Final = (NodeAutoscaler.KARPENTER, NodeAutoscaler.AUTO_MODE)


def get_zone_loss_capacity(design: Design) -> ZoneLossCapacity:
    """Return the level that ``design`` sets, or else the one that its platform implies."""
    if design.goals.capacity_after_zone_loss is not None:
        return design.goals.capacity_after_zone_loss
    kinds = {pool.kind for pool in design.nodes.pools if pool.max or pool.kind == PoolKind.FARGATE}
    launches_on_demand = (
        design.autoscaling.engine in _NODE_POOL_ENGINES
        or not kinds.isdisjoint(NODE_POOL_KINDS)
        or kinds == {PoolKind.FARGATE}
    )
    return ZoneLossCapacity.WAIT if launches_on_demand else ZoneLossCapacity.PEAK


def lists_zone_scenario(design: Design) -> bool:
    """Return whether ``goals.required_scenarios`` has a scenario that takes an AZ away."""
    return not ZONE_SCENARIOS.isdisjoint(design.goals.required_scenarios)


def has_zone_outage_goal(design: Design) -> bool:
    """Return whether an AZ outage must be survived. An import's placeholder is no such goal."""
    is_set = not is_assumed(design.origin.assumed, "goals.survive_zone_loss")
    return (design.goals.survive_zone_loss and is_set) or lists_zone_scenario(design)
