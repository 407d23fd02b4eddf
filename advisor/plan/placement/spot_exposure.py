"""Finds the Spot node groups that can run databases, or jobs that must finish."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.queries.workload_kinds import is_harmed_by_spot, list_kinds, list_shapes_of_kind
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Environment, EvictionEffect, PoolKind, WorkloadKind
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet, count_pods_per_node
from advisor.scheduling.eligibility import iter_label_requirements


def build_spot_exposure_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the names of those node groups, for each kind of workload."""
    return {
        "spot_groups_with_databases": _list_spot_groups(WorkloadKind.DATABASES, design, catalog),
        "spot_groups_with_jobs": _list_spot_groups(WorkloadKind.JOBS, design, catalog),
    }


def _list_spot_groups(kind: WorkloadKind, design: Design, catalog: Catalog) -> list[str] | None:
    """None if an instance type is unknown."""
    workload = design.workload
    if kind not in list_kinds(workload):
        return []
    pools = [pool for pool in design.nodes.pools if _can_launch_spot(pool)]
    # Outside production, a few failed jobs are the accepted price of Spot.
    matters = design.goals.environment is Environment.PRODUCTION or is_harmed_by_spot(workload)
    if not pools or (kind is WorkloadKind.JOBS and not matters):
        return []
    shapes = list_shapes_of_kind(workload, kind)
    if not shapes:  # only a taint is known to exclude pods without manifests
        return [pool.name for pool in pools if not pool.taints]
    if kind is WorkloadKind.JOBS:
        shapes = [shape for shape in shapes if shape.eviction is EvictionEffect.FAILS]
    names, pods = {shape.name for shape in shapes}, collect_cluster_pods(design, catalog)
    harmed = [each for each in pods.peak if each.shape.name in names]
    templates = [build_node_template(pool, design, catalog, pods) for pool in pools]
    found = [t.group for t in templates if t and any(_can_land_on_spot(p, t) for p in harmed)]
    return found if found or all(templates) else None


def _can_launch_spot(pool: NodePool) -> bool:
    has_share = pool.spot_percent > 0 and pool.max > pool.on_demand_base
    return has_share and pool.kind != PoolKind.FARGATE


def _can_land_on_spot(pods: PodSet, template: NodeTemplate) -> bool:
    """Pods that ask for Spot do not count, and a label of unknown value may keep them off it."""
    for requirement in iter_label_requirements(pods.shape):
        values = {value.lower() for value in requirement.values}
        asks_for_spot = requirement.operator == "In" and values == {"spot"}
        if asks_for_spot or template.labels.get(requirement.key) == ():
            return False
    # A mixed group has both capacity types as the values of one label.
    labels = {
        key: tuple(value for value in known if value.lower() == "spot") or known
        for key, known in template.labels.items()
    }
    return count_pods_per_node(pods, replace(template, labels=labels)) > 0
