"""How long it takes to replace the nodes of a group in a rolling update."""

from __future__ import annotations

from advisor.catalog import Catalog
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind


def count_rolling_update_batches(pool: NodePool) -> float:
    """Return the number of sequential batches in a rolling update of the node group."""
    if pool.kind in (PoolKind.FARGATE, PoolKind.KARPENTER, PoolKind.AUTO_MODE):
        return 0
    rollout = pool.rollout
    share = (rollout.max_unavailable_percent or 0) * pool.desired / 100
    return pool.desired / max(1, rollout.max_surge or 0, rollout.max_unavailable or 0, int(share))


def estimate_rollout_minutes(pool: NodePool, catalog: Catalog) -> float:
    """Return the duration of a rolling update of an EKS node group."""
    each = float(catalog.limit("upgrade.eks_node_minutes").number)
    return each * count_rolling_update_batches(pool)
