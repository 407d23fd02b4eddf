"""Says which controller launches the nodes of a design."""

from __future__ import annotations

from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler, PoolKind


def uses_auto_mode(design: Design) -> bool:
    """Return whether the cluster uses EKS Auto Mode, for any of its nodes."""
    engine = design.autoscaling.engine == NodeAutoscaler.AUTO_MODE
    return engine or any(pool.kind == PoolKind.AUTO_MODE for pool in design.nodes.pools)


def uses_karpenter(design: Design) -> bool:
    """Return whether Karpenter is installed. Auto Mode has it built in."""
    return design.autoscaling.engine == NodeAutoscaler.KARPENTER and not uses_auto_mode(design)
