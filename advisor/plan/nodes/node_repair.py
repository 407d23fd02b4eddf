"""Tells whether something replaces a worker node that is unhealthy but still running."""

from __future__ import annotations

from advisor.addons.capacity import has_karpenter_node_repair
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import OperatingSystem, PoolKind


def repairs_all_nodes(design: Design) -> bool:
    """Return whether every Linux node has node auto repair. No platform repairs Windows nodes."""
    pools = (pool for pool in design.nodes.pools if pool.os == OperatingSystem.LINUX)
    return all(_is_repaired(pool, design) for pool in pools)


def _is_repaired(pool: NodePool, design: Design) -> bool:
    if pool.kind == PoolKind.KARPENTER:
        return has_karpenter_node_repair(design)
    if pool.kind == PoolKind.MANAGED_NODE_GROUP:
        return pool.auto_repair
    return pool.kind in (PoolKind.AUTO_MODE, PoolKind.FARGATE)
