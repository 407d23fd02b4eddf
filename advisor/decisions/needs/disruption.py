"""Chooses a NodePool's disruption settings from what runs on it.

In Karpenter's source (kubernetes-sigs/karpenter, pkg/apis/v1/nodepool.go and pkg/controllers,
2026-08-20), do-not-disrupt blocks consolidation and drift, and stalls the drain of an expired
node. With a terminationGracePeriod, drifted nodes drain too, and its end deletes every pod.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from advisor.catalog import Catalog, bundled
from advisor.decisions.decision import Value
from advisor.decisions.needs.need import Outcome, PlanFacts
from advisor.decisions.patches.dependent_changes import Patch, patch_all_node_groups
from advisor.durations import parse_duration_seconds
from advisor.model.design import Design, Workload
from advisor.model.queries.workload_kinds import (
    classify_shape,
    consists_mainly_of,
    list_kinds,
    list_shapes_of_kind,
)
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape, has_only_totals
from advisor.model.vocabulary import NODE_POOL_KINDS, ConsolidationPolicy, PoolKind, WorkloadKind
from advisor.scheduling.eligibility import tolerates, value_meets

_MARGIN_HOURS: Final = 1
"""Karpenter deletes a pod early by its own terminationGracePeriodSeconds."""


def choose_disruption(
    pool: NodePool, shapes: Sequence[PodShape], workload: Workload, catalog: Catalog
) -> dict[str, Any]:
    """Return the fields of a node group that runs ``shapes``; none if nothing decides them."""
    if pool.kind not in NODE_POOL_KINDS or not list_kinds(workload):
        return {}
    policy = ConsolidationPolicy.WHEN_EMPTY_OR_UNDERUTILIZED
    if _mainly_must_not_be_evicted(shapes, workload):
        policy = ConsolidationPolicy.WHEN_EMPTY
    fields: dict[str, Any] = {"consolidation_policy": policy}
    if workload.longest_run_hours is not None:
        hours = workload.longest_run_hours + _MARGIN_HOURS
        if pool.kind == PoolKind.AUTO_MODE:
            hours = min(hours, _get_longest_auto_mode_grace_hours(catalog))
        period = f"{hours}h" if _may_run_jobs(pool, workload, catalog) else None
        fields["termination_grace_period"] = period
    return fields


def _get_longest_auto_mode_grace_hours(catalog: Catalog) -> int:
    """Return what the maximum lifetime of a node leaves after its default expiry."""
    lifetime = catalog.limit("eks.auto_mode_max_lifetime_hours").integer
    return lifetime - catalog.limit("eks.auto_mode_expiry_hours").integer


def _mainly_must_not_be_evicted(shapes: Sequence[PodShape], workload: Workload) -> bool:
    kinds = list_kinds(workload)
    protected = kinds - {WorkloadKind.SERVICES}
    if not has_only_totals(workload.shapes):
        return consists_mainly_of(shapes, lambda shape: classify_shape(shape) in protected)
    if any(shape.accelerated for shape in shapes):
        return not protected.isdisjoint((WorkloadKind.GPU_INFERENCE, WorkloadKind.JOBS))
    # Totals do not say how much of each kind runs, so services keep their policy.
    return WorkloadKind.SERVICES not in kinds and kinds != {WorkloadKind.GPU_INFERENCE}


def _may_run_jobs(pool: NodePool, workload: Workload, catalog: Catalog) -> bool:
    """Jobs that no manifest has, such as those of a CI controller, can run on any node."""
    jobs = list_shapes_of_kind(workload, WorkloadKind.JOBS)
    return not jobs or any(_may_run_on(job, pool, catalog) for job in jobs)


def _may_run_on(shape: PodShape, pool: NodePool, catalog: Catalog) -> bool:
    """Without a simulation, only accelerators, taints and the group's own labels tell."""
    kind = catalog.instance_type(pool.instance_types[0])
    if kind and shape.accelerated != bool(kind.accelerator_kind):
        return False
    for each in shape.node_selector:
        if each.key in pool.labels:
            if not value_meets(each, pool.labels[each.key]):
                return False
        elif "/" not in each.key and each.operator not in ("NotIn", "DoesNotExist"):
            return False  # the labels that Kubernetes and AWS set have a prefix
    return tolerates(shape, pool.taints)


def set_what_runs(design: Design, kinds: Value, _: NodePool | None) -> Patch:
    """Give the NodePools their policy, in a design whose node groups are not planned again."""
    return _build_patch(design, {"workload.runs": kinds})


def set_longest_run(design: Design, hours: Value, _: NodePool | None) -> Patch:
    """Give the NodePools their grace period, or remove the one that an earlier answer set."""
    if hours is None and design.workload.longest_run_hours is not None:
        return patch_all_node_groups(design, lambda _: {"termination_grace_period": None})
    patch = _build_patch(design, {"workload.longest_run_hours": hours})
    return {path: value for path, value in patch.items() if path.endswith("_period")}


def _build_patch(before: Design, answer: Patch) -> Patch:
    from advisor.model.changes import apply_changes  # it loads the YAML parser

    design = apply_changes(before, answer)
    workload, catalog = design.workload, bundled()
    shapes = [shape for shape in workload.shapes if shape.kind != "DaemonSet"]

    def choose(pool: NodePool) -> Patch:
        own = [shape for shape in shapes if _may_run_on(shape, pool, catalog)]
        fields = choose_disruption(pool, own, workload, catalog)
        return {name: value and str(value) for name, value in fields.items()}

    return patch_all_node_groups(design, choose)


def list_changed_node_pools(before: Design, after: Design) -> list[str]:
    """Return the NodePools of both designs whose disruption settings differ."""
    old, new = (
        {p.name: (p.consolidation_policy, p.termination_grace_period) for p in each.nodes.pools}
        for each in (before, after)
    )
    return [name for name in old if name in new and new[name] != old[name]]


def check_longest_run(hours: int, design: Design, facts: PlanFacts) -> Outcome:
    """Check that each NodePool that may run a job waits for it."""
    title = f"Time for a {hours} h job"
    for pool in design.nodes.pools:
        wait = _get_grace_hours(pool, facts.catalog)
        if wait is None or wait >= hours:
            continue
        if _may_run_jobs(pool, design.workload, facts.catalog):
            cause = f'NodePool "{pool.name}" deletes the pods of a draining node after {wait:g} h'
            return Outcome(title, False, cause)
    return Outcome(title, True)


def _get_grace_hours(pool: NodePool, catalog: Catalog) -> float | None:
    """Return how long a node drains at most; None if Karpenter waits indefinitely."""
    if pool.termination_grace_period is not None:
        return float(parse_duration_seconds(pool.termination_grace_period) or 0) / 3600
    if pool.kind == PoolKind.AUTO_MODE:
        return catalog.limit("eks.auto_mode_grace_period_hours").integer
    return None
