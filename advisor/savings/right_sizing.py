"""Proposes fewer nodes for the node groups that have more than their pods need."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from advisor.catalog import Catalog
from advisor.evaluate import Evaluation
from advisor.model.changes import apply_changes
from advisor.model.design import Design, Workload, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import NodeAutoscaler, ScenarioId
from advisor.plan.capacity.required_sizes import PoolSize, is_workload_assumed
from advisor.plan.node_facts import list_unknown_pool_fields
from advisor.plan.nodes.node_groups import follows_pods
from advisor.savings.group_usage import GroupUsage
from advisor.savings.saving import Candidate, SavingKind, SettingChange
from advisor.sizing.counts import Effort, grow_from_sizes
from advisor.sizing.group_roles import FEWEST_NODES

_CAPACITY_SCENARIOS: Final = (ScenarioId.ZONE, ScenarioId.NO_LAUNCHES)


def propose_sizes(
    now: Evaluation, groups: Sequence[GroupUsage], catalog: Catalog
) -> Iterator[Candidate]:
    """Yield the smaller sizes that hold the peak in each scenario in which today's nodes do.

    The groups are sized together, so that two of them never rely on each other's spare capacity.
    """
    design = now.design
    resizable = [group for group in groups if _can_resize(design, group)]
    if is_workload_assumed(design) or not resizable:
        return
    if any(list_unknown_pool_fields(design, field) for field in ("instance_types", "desired")):
        return  # the other groups would rely on the capacity of a placeholder
    sizes = _compute_sizes(now, resizable, catalog)
    for group in resizable:
        needed = sizes.get(group.pool.name, group.pool.desired)
        if group.pool.group_per_zone:
            needed = -(-needed // group.zone_count) * group.zone_count
        if needed < group.pool.desired and not _is_scaled_down_automatically(design, group, needed):
            candidate = _resize_group(group, needed, _choose_peak_factor(design))
            yield _warn_of_missing_pods(candidate, group, groups)


def _warn_of_missing_pods(
    candidate: Candidate, group: GroupUsage, groups: Sequence[GroupUsage]
) -> Candidate:
    """The pods of ``group`` may move to nodes that only seem empty, as an operator fills them."""
    names = [
        other.pool.name
        for other in groups
        if other.lacks_its_pods
        and any(shape in (other.shapes or ()) for shape in group.shapes or ())
    ]
    if not names:
        return candidate
    confirm = f"No pod that the manifests lack uses the capacity of {', '.join(names)}."
    return replace(candidate, confirm=(*candidate.confirm, confirm))


def _can_resize(design: Design, group: GroupUsage) -> bool:
    pool = group.pool
    if follows_pods(pool, design) or group.hosts_addons or group.instance.instance_store_gb:
        return False
    if "min" in group.unknown_fields or group.lacks_its_pods:  # either may need today's nodes
        return False
    if group.shapes is None:  # totals do not say what a reserved group is for
        return not (pool.taints or group.instance.accelerator_kind)
    return bool(group.shapes)


def _is_scaled_down_automatically(design: Design, group: GroupUsage, needed: int) -> bool:
    """In a running cluster, an autoscaler overrides the desired size. Only the minimum counts."""
    is_running = is_imported(design)
    is_known = not is_assumed(design.origin.assumed, "autoscaling.engine")
    has_autoscaler = is_known and design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER
    return is_running and has_autoscaler and group.pool.min <= needed


def _choose_peak_factor(design: Design) -> float:
    """Manifests show today's replicas, so a running cluster keeps the default headroom."""
    factor = design.workload.peak_factor
    is_snapshot = is_imported(design) and factor == 1
    return Workload().peak_factor if is_snapshot else factor


def _compute_sizes(
    now: Evaluation, groups: Sequence[GroupUsage], catalog: Catalog
) -> dict[str, int]:
    kept = [name for name in _CAPACITY_SCENARIOS if now.scenarios[name].met]
    if now.design.goals.survive_zone_loss:  # also if a workload that no node can protect fails it
        kept.append(ScenarioId.ZONE)
    changes: dict[str, object] = {
        "goals.required_scenarios": list(
            dict.fromkeys((*now.design.goals.required_scenarios, *kept))
        )
    }
    changes["workload.peak_factor"] = _choose_peak_factor(now.design)
    start = {}
    for group in groups:
        pool = group.pool
        # A volume binds its pod to an AZ, so every AZ keeps a node.
        fewest = max(FEWEST_NODES, group.zone_count if group.holds_data else 0)
        fewest = min(pool.desired, max(fewest, pool.on_demand_base))
        start[pool.name] = PoolSize(fewest, fewest, pool.desired)
    design = apply_changes(now.design, changes)
    others = [pool.name for pool in design.nodes.pools if pool.name not in start]
    sized = grow_from_sizes(design, catalog, start, others, effort=Effort.FIXED_ORDERS)
    return {pool.name: pool.desired for pool in sized.nodes.pools} if sized else {}


def _resize_group(group: GroupUsage, size: int, peak_factor: float) -> Candidate:
    pool, name = group.pool, group.instance.name
    changes = {group.path("desired"): size}
    if pool.min > size:
        changes[group.path("min")] = size
    confirm = f"Peaks stay within {peak_factor:g}x"
    if group.shapes:
        confirm += " or the HPA limits, and the manifests have all pods"
    before, after = f"{pool.desired} x {name}", f"{size} x {name}"
    return Candidate(
        f"{pool.name}: {pool.desired} -> {size} nodes",
        changes,
        SavingKind.RIGHT_SIZE,
        pool.name,
        (SettingChange(group.machines_setting, f"Instances in {pool.name}", before, after),),
        (f"{confirm}.",),
    )
