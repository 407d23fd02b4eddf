"""Finds the changes that let Pending workloads run during a failure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.allocatable import compute_allocatable_storage_mib
from advisor.plan.placement.simulation import SchedulingModel, grow_for_pending_pods
from advisor.scenarios.rescheduling import NodeLoss, Rescheduling, find_worst_outcome
from advisor.scheduling import (
    NodeTemplate,
    PendingCause,
    PendingPods,
    PodSet,
    count_pods_per_node,
)
from advisor.whatif.remedies import build_minimum_size_remedy

ADD_NODE_GROUP: Final = "add a node group that matches the pods, or change their constraints"
"""The title of the fix for pods that fit on no existing node."""

_ROOT_VOLUME_FACTORS: Final = (2, 4)
_MAX_ROOT_GIB: Final = 2_048
_MAX_GROUPS_TRIED: Final = 4
_MAX_PODS_FOR_ALTERNATIVES: Final = 2_000


class PendingFix(NamedTuple):
    """A change to the design or to the manifests, and the workloads that it helps."""

    title: str
    workloads: tuple[str, ...]
    changes: Mapping[str, Any]
    free: bool = False
    """Whether a change without ``changes`` to the design costs nothing."""


def iter_node_fixes(found: Rescheduling, design: Design, catalog: Catalog) -> Iterator[PendingFix]:
    """Yield alternative node group and root volume sizes with which no pod waits for a node.

    They also have space for the pods that a corrected spread constraint releases.
    """
    if found.cluster is None or found.loss is None or not found.at_peak:
        return
    causes = (PendingCause.CAPACITY, PendingCause.NODE_ANTI_AFFINITY, PendingCause.SPREAD)
    stranded = [
        each.pods
        for each in found.stranded
        if each.pods.cause in causes and not each.until_new_nodes
    ]
    if not stranded:
        return
    model, sizes = found.cluster.model, found.cluster.sizes
    model = model._replace(workloads=tuple(map(_relax_spread, model.workloads)))
    groups = [t.group for t in model.templates if count_pods_per_node(stranded[0].pods, t)]
    tried = _MAX_GROUPS_TRIED if model.count_pods() <= _MAX_PODS_FOR_ALTERNATIVES else 0
    names = tuple(dict.fromkeys(each.name for each in stranded))
    preferences = groups if len(groups) <= tried else [""]
    for preferred in preferences:
        find_pending = partial(_list_waiting_pods, model, found.loss)
        grown = grow_for_pending_pods(model, sizes, design, find_pending, preferred=preferred)
        if grown and grown != sizes:
            yield _describe_growth(design, sizes, grown, names, {})
    if not any(each.pods.requests.ephemeral for each in stranded):
        return
    for factor in _ROOT_VOLUME_FACTORS:
        roots = {
            pool.name: pool.root.size_gib * factor
            for pool in design.nodes.pools
            if pool.name in groups
            and pool.kind != PoolKind.AUTO_MODE
            and pool.root.size_gib * factor <= _MAX_ROOT_GIB
        }
        larger = tuple(_resize_root(each, roots, catalog) for each in model.templates)
        roomy = model._replace(templates=larger)
        find_pending = partial(_list_waiting_pods, roomy, found.loss)
        grown = grow_for_pending_pods(roomy, sizes, design, find_pending)
        if roots and grown:
            yield _describe_growth(design, sizes, grown, names, roots)


def _resize_root(
    template: NodeTemplate, roots: Mapping[str, int], catalog: Catalog
) -> NodeTemplate:
    if template.group not in roots:
        return template
    allocatable = compute_allocatable_storage_mib(roots[template.group], catalog)
    free = template.free.ephemeral + allocatable - template.allocatable.ephemeral
    return replace(
        template,
        allocatable=template.allocatable._replace(ephemeral=allocatable),
        free=template.free._replace(ephemeral=free),
    )


def iter_manifest_fixes(found: Rescheduling) -> Iterator[PendingFix]:
    """Yield the fixes for the pods that more nodes of the same kind do not help."""
    by_fix: dict[tuple[str, bool], list[str]] = {}
    for each in found.stranded:
        shape, cause = each.pods.pods.shape, each.pods.cause
        if cause.needs_nodes or each.by_design:
            continue
        if cause == PendingCause.SPREAD:
            steps = [] if shape.spread_honors_taints else ["set nodeTaintsPolicy: Honor"]
            steps += ["remove minDomains"] if shape.zone_min_domains > 1 else []
            title = f"{' and '.join(steps or ['raise maxSkew'])} in the spread constraint"
        elif cause == PendingCause.VOLUME:
            title = "replicate the data across three AZs"
            title += "" if shape.volumes_gib else ", or move it to EFS"  # priced separately
        elif cause in (PendingCause.ZONE_SELECTOR, PendingCause.ZONE_ANTI_AFFINITY):
            title = "let the pods use nodes in more AZs"
        else:
            title = ADD_NODE_GROUP
        by_fix.setdefault((title, cause == PendingCause.SPREAD), []).append(shape.name)
    for (title, free), names in by_fix.items():
        yield PendingFix(title, tuple(names), {}, free)


def find_efs_fix(found: Rescheduling, design: Design) -> PendingFix | None:
    """Return the move to EFS of the volumes of known size that keep a workload down."""
    shapes = [
        each.pods.pods.shape
        for each in found.stranded
        if each.pods.cause == PendingCause.VOLUME and not each.by_design
    ]
    sizes = {shape.name: shape.volumes_gib for shape in shapes if shape.volumes_gib}
    if not sizes:
        return None
    gib, workload, storage = sum(sizes.values()), design.workload, design.storage
    volumes = sum(shape.ebs_volumes * shape.replicas for shape in shapes if shape.volumes_gib)
    changes = {
        "storage.efs": True,
        "storage.efs_gib": gib + (storage.efs_gib if storage.efs else 0),
        "workload.stateful_gib": max(0, workload.stateful_gib - gib),
        "workload.stateful_volumes": max(0, workload.stateful_volumes - volumes),
    }
    title = (
        f"move {gib:,} GiB to EFS if the application supports NFS (priced as full volumes, "
        f"without throughput)"
    )
    return PendingFix(title, tuple(sizes), changes)


def _relax_spread(pods: PodSet) -> PodSet:
    if not pods.shape.zone_max_skew:
        return pods
    relaxed = {"spread_honors_taints": True, "zone_min_domains": 1}
    return pods._replace(shape=pods.shape.model_copy(update=relaxed))


def _list_waiting_pods(
    model: SchedulingModel, loss: NodeLoss, sizes: Mapping[str, int]
) -> list[PendingPods]:
    """Return the pods that wait for a node after ``loss``, or after the loss of another AZ."""
    losses = [loss]
    if len(loss.zones) == 1:  # an extra node in another AZ would only move the problem there
        zones = dict.fromkeys(zone for template in model.templates for zone in template.zones)
        losses += [NodeLoss(frozenset({z}), frozenset()) for z in zones if z not in loss.zones]
    placements = list(model.iter_placements(model.list_nodes(sizes)))
    for each in losses:
        _, after = find_worst_outcome(placements, each)
        if waiting := [pods for pods in after.pending if pods.cause.needs_nodes]:
            return waiting
    return []


def _describe_growth(
    design: Design,
    before: Mapping[str, int],
    after: Mapping[str, int],
    names: tuple[str, ...],
    roots: Mapping[str, int],
) -> PendingFix:
    parts = []
    changes: dict[str, int] = {}
    for pool in design.nodes.pools:
        where = f"nodes.pools[{pool.name}]"
        if pool.name in roots:
            parts.append(f"a {roots[pool.name]} GiB root volume in {pool.name}")
            changes[f"{where}.root.size_gib"] = roots[pool.name]
        if (size := after[pool.name]) > before[pool.name]:
            remedy = build_minimum_size_remedy(pool, size, design)
            parts.append(remedy.title)
            changes |= remedy.values
    return PendingFix(" and ".join(parts), names, changes)
