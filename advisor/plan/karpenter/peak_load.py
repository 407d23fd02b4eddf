"""Turns a design into the cluster that its autoscaler runs at peak load."""

from __future__ import annotations

from collections.abc import Mapping
from math import ceil

from advisor.catalog import Catalog
from advisor.model.design import Design, Workload, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.comparison import compute_cluster_capacity
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.karpenter.spare_capacity import plan_spare_capacity
from advisor.plan.nodes.node_groups import launches_for_pods
from advisor.plan.nodes.zone_capacity import is_autoscaled
from advisor.plan.pods.pod_sets import compute_peak_requests, count_peak_replicas


def scale_to_peak(design: Design, catalog: Catalog) -> Design | None:
    """Return ``design`` with the peak as its load, and the desired sizes that hold it.

    No node group shrinks or exceeds its maximum. None if an instance type is unknown.
    """
    factor = design.workload.peak_factor
    fargate = {p.name: ceil(p.desired * factor) for p in design.nodes.pools if _is_fargate(p)}
    # The spare capacity is sized once, and does not grow with the load.
    goals = design.goals.model_copy(update={"survive_zone_loss": False, "required_scenarios": ()})
    peak = design.model_copy(update={"workload": _build_peak_workload(design), "goals": goals})
    peak = _raise_desired_sizes(peak, fargate)
    if len(fargate) == len(design.nodes.pools):
        return peak
    launched = apply_launched_counts(peak, catalog)
    capacity = compute_cluster_capacity(peak, catalog)
    if capacity is None:
        return None
    peak = _raise_desired_sizes(launched, {pool.name: pool.desired for pool in peak.nodes.pools})
    spares = plan_spare_capacity(design, catalog)
    peak = _raise_desired_sizes(peak, {name: spare.peak_nodes for name, spare in spares.items()})
    limits = {
        pool.name: max(pool.max, pool.desired)
        for pool in design.nodes.pools
        if is_autoscaled(pool, design)
        and (is_imported(design) or not launches_for_pods(pool, design))
    }
    sizes = {pool.name: pool.desired for pool in peak.nodes.pools}
    return _raise_desired_sizes(peak, capacity.scale_for_normal_load(sizes, limits).sizes)


def _is_fargate(pool: NodePool) -> bool:
    return pool.kind == PoolKind.FARGATE


def _build_peak_workload(design: Design) -> Workload:
    workload = design.workload
    factor = workload.peak_factor
    shapes = tuple(
        shape.model_copy(update={"replicas": count_peak_replicas(shape, factor)})
        for shape in workload.shapes
    )
    unlisted = workload.pods - sum(s.replicas for s in workload.shapes if s.kind != "DaemonSet")
    pods = sum(s.replicas for s in shapes if s.kind != "DaemonSet") + int(max(0, unlisted) * factor)
    vcpus, memory_gib = compute_peak_requests(design)
    totals = {"pods": pods, "cpu_requests_vcpus": vcpus, "memory_requests_gib": memory_gib}
    return workload.model_copy(update={**totals, "shapes": shapes, "peak_factor": 1.0})


def _raise_desired_sizes(design: Design, sizes: Mapping[str, int]) -> Design:
    pools = tuple(
        pool.model_copy(update={"desired": max(pool.desired, sizes.get(pool.name, 0))})
        for pool in design.nodes.pools
    )
    return design.model_copy(update={"nodes": design.nodes.model_copy(update={"pools": pools})})
