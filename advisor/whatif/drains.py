"""Simulates draining every node in turn, as a node upgrade does."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler, PoolKind
from advisor.plan.placement.autoscaling import settle_cluster
from advisor.plan.placement.simulation import Method
from advisor.scheduling import BlockedEviction, PodSet, roll_nodes
from advisor.scheduling.drain import find_permanent_block

_MAX_DRAINED_NODES: Final = 100
_ALWAYS_SURGING: Final = (PoolKind.MANAGED_NODE_GROUP, PoolKind.KARPENTER, PoolKind.AUTO_MODE)


class DrainSimulation(NamedTuple):
    """The workloads whose PodDisruptionBudgets block a drain."""

    method: Method
    blocked: tuple[BlockedEviction, ...] = ()
    unmodeled: tuple[str, ...] = ()
    """The constraints that were ignored, or why nothing was simulated."""


def simulate_drains(design: Design, catalog: Catalog) -> DrainSimulation:
    """Drain and replace each node of the cluster at its current load."""
    shapes = [each for each in design.workload.shapes if each.kind != "DaemonSet"]
    if not shapes:
        reason = "the design has no pod shapes; add --load with the workload manifests"
        return DrainSimulation(Method.NOT_EVALUATED, unmodeled=(reason,))
    causes = ((pods, find_permanent_block(pods)) for pods in map(PodSet.of, shapes))
    permanent = tuple(BlockedEviction(pods, cause) for pods, cause in causes if cause)
    cluster = settle_cluster(design, catalog, peak=False)
    if isinstance(cluster, str):
        method = Method.BOUND if permanent else Method.NOT_EVALUATED
        return DrainSimulation(method, permanent, (cluster,))
    # Without the permanent blocks, the drains go on and reveal those that depend on placement.
    model = cluster.model
    model = model._replace(workloads=tuple(map(_remove_permanent_block, model.workloads)))
    scales = design.autoscaling.engine != NodeAutoscaler.NONE
    surge = all(
        pool.kind in _ALWAYS_SURGING
        or pool.rollout.max_surge != 0
        or (scales and cluster.sizes[pool.name] < pool.max)
        for pool in design.nodes.pools
    )
    placement = model.place(model.list_nodes(cluster.sizes))
    blocked = roll_nodes(placement, surge=surge, limit=_MAX_DRAINED_NODES)
    unmodeled = model.unmodeled
    if len(placement.nodes) > _MAX_DRAINED_NODES:
        unmodeled = (f"the drains after the first {_MAX_DRAINED_NODES} nodes", *unmodeled)
    return DrainSimulation(Method.SIMULATED, (*permanent, *blocked), unmodeled)


def _remove_permanent_block(pods: PodSet) -> PodSet:
    if find_permanent_block(pods) is None:
        return pods
    return pods._replace(shape=pods.shape.model_copy(update={"budgets": ()}))
