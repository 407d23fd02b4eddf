"""Which capacity can run add-on pods before the node autoscaler is installed."""

from __future__ import annotations

from typing import Final

from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.infrastructure import NodePool, Taint
from advisor.model.values.labels import SYSTEM_TAINT, is_valid_label_key, is_valid_label_value
from advisor.model.vocabulary import (
    ImageFamily,
    KarpenterHost,
    OperatingSystem,
    PoolKind,
    TaintEffect,
)
from advisor.versions import parse_major_minor

TOLERATED_BY_KARPENTER: Final = SYSTEM_TAINT
"""The only taint key that the Karpenter chart tolerates by default."""

_NODE_REPAIR_SINCE: Final = (1, 1)
"""The Karpenter release that added the feature gate NodeRepair. It is still alpha in 1.14."""
_WITHOUT_INSTANCES: Final = (PoolKind.FARGATE, PoolKind.AUTO_MODE)


def runs_karpenter_on_fargate(design: Design) -> bool:
    """Return whether the Karpenter controller runs on Fargate."""
    return uses_karpenter(design) and design.autoscaling.karpenter.runs_on == KarpenterHost.FARGATE


def has_karpenter_node_repair(design: Design) -> bool:
    """Return whether Karpenter's node repair is enabled, in a release that has it."""
    karpenter = design.autoscaling.karpenter
    is_too_old = karpenter.version and parse_major_minor(karpenter.version) < _NODE_REPAIR_SINCE
    return uses_karpenter(design) and karpenter.node_repair and not is_too_old


def list_instance_pools(design: Design) -> list[NodePool]:
    """Return the node groups whose nodes run DaemonSets such as the CNI."""
    return [pool for pool in design.nodes.pools if pool.kind not in _WITHOUT_INSTANCES]


def list_static_pools(design: Design) -> list[NodePool]:
    """Return the Linux node groups that have nodes as soon as the cluster is created."""
    karpenter = uses_karpenter(design)
    return [
        pool
        for pool in list_instance_pools(design)
        if is_linux_pool(pool)
        and not (karpenter and pool.kind == PoolKind.KARPENTER)
        and (pool.min or pool.desired)
    ]


def is_fargate_only(design: Design) -> bool:
    """Return whether Fargate is the only capacity."""
    pools = design.nodes.pools
    return any(pool.kind == PoolKind.FARGATE for pool in pools) and all(
        pool.kind == PoolKind.FARGATE or not pool.max for pool in pools
    )


def is_linux_pool(pool: NodePool) -> bool:
    """Return whether the node group runs Linux."""
    return pool.os == OperatingSystem.LINUX and pool.image_family != ImageFamily.WINDOWS


def list_blocking_taints(pool: NodePool) -> list[Taint]:
    """Return the valid taints that keep pods without a toleration off the node group."""
    return [
        taint
        for taint in pool.taints
        if taint.effect != TaintEffect.PREFER_NO_SCHEDULE
        and is_valid_label_key(taint.key)
        and is_valid_label_value(taint.value)
    ]


def list_system_taints(design: Design) -> list[Taint]:
    """Return the taints that add-ons must tolerate: none if any static node group is untainted."""
    if uses_auto_mode(design):
        return []
    return min(map(list_blocking_taints, list_static_pools(design)), key=len, default=[])


def list_pools_blocking_karpenter(design: Design) -> list[NodePool]:
    """Return the static node groups if the taints of each keep Karpenter's default pods off it."""
    if not uses_karpenter(design) or runs_karpenter_on_fargate(design):
        return []
    pools = list_static_pools(design)
    keys = ({taint.key for taint in list_blocking_taints(pool)} for pool in pools)
    return pools if all(each - {TOLERATED_BY_KARPENTER} for each in keys) else []
