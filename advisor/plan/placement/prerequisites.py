"""Finds what a simulated placement counts on beyond the nodes and the software of the input."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan.node_facts import list_unknown_pool_fields
from advisor.plan.nodes.device_plugins import DevicePlugin, find_plugin, list_requested_plugins
from advisor.plan.nodes.group_scaling import (
    count_reachable_nodes,
    describe_obstacle,
    has_fixed_sizes,
    list_unscaled_groups,
)
from advisor.plan.nodes.node_groups import follows_pods
from advisor.plan.placement.simulation import (
    SchedulingModel,
    Verdict,
    build_scheduling_model,
    grow_for_pending_pods,
    simulate_largest_cluster,
    simulate_model,
)
from advisor.plan.placement.verdict_conditions import Conditions, MissingNodes, MissingPlugin
from advisor.plan.presence import Presence, lacks_eni_configs
from advisor.scheduling import PendingPods, count_pods_per_node


class _Load(NamedTuple):
    model: SchedulingModel
    at_peak: bool


def assess_scheduling(design: Design, catalog: Catalog) -> Verdict:
    """Return the verdict on the largest cluster, with the conditions on which it holds."""
    verdict = simulate_largest_cluster(design, catalog)
    now, peak = (build_scheduling_model(design, catalog, peak=each) for each in (False, True))
    if verdict.fits is None or isinstance(now, str):
        return verdict
    conditions = Conditions(
        plugins=list_missing_plugins(now, design), lacks_eni_configs=lacks_eni_configs(design)
    )
    if not verdict.pending:
        loads = [_Load(now, False)]
        if not isinstance(peak, str) and peak != now:
            loads.append(_Load(peak, True))
        conditions = _add_node_counts(conditions, loads, design)
    return verdict._replace(conditions=conditions)


def list_missing_plugins(model: SchedulingModel, design: Design) -> tuple[MissingPlugin, ...]:
    """Return the plugins that pods need, and that a node group which suits them may lack."""
    pools = {pool.name: pool for pool in design.nodes.pools}
    users: dict[tuple[DevicePlugin, Presence], dict[str, None]] = {}
    for pods in model.workloads:
        if not pods.replicas:
            continue
        for plugin in list_requested_plugins(pods.requests):
            hosts = (pools[t.group] for t in model.templates if count_pods_per_node(pods, t))
            for presence in {find_plugin(plugin, pool, design) for pool in hosts}:
                if presence is not Presence.INSTALLED:
                    users.setdefault((plugin, presence), {})[pods.shape.name] = None
    return tuple(MissingPlugin(*key, tuple(names)) for key, names in users.items())


def _add_node_counts(conditions: Conditions, loads: Sequence[_Load], design: Design) -> Conditions:
    pools, is_fixed = design.nodes.pools, has_fixed_sizes(design)
    largest = {pool.name: pool.desired if is_fixed else pool.max for pool in pools}
    pending = _find_pending(loads[-1].model, largest)
    if not list_unknown_pool_fields(design, "desired" if is_fixed else "max"):
        conditions = conditions._replace(pending_at_peak=sum(each.pending for each in pending))
    missing = None if is_fixed else next(_iter_missing_nodes(loads, design), None)
    if missing is not None and not missing.at_peak:
        return conditions._replace(nodes=missing)
    # A NodePool has no desired size, and launches any node that its limit allows.
    running = {p.name: p.max if follows_pods(p, design) else p.desired for p in pools}
    added = {} if is_fixed else _count_additions(loads[0].model, running, design)
    return conditions._replace(nodes=missing, launches_nodes=bool(added))


def _iter_missing_nodes(loads: Sequence[_Load], design: Design) -> Iterator[MissingNodes]:
    unscaled = list_unscaled_groups(design)
    if not unscaled:
        return
    for model, at_peak in loads:
        if added := _count_additions(model, count_reachable_nodes(design), design):
            group = next((name for name in added if name in unscaled), None)
            if group is None and at_peak:  # more nodes than any maximum allows
                return
            group = group or next(iter(unscaled))
            is_known = not list_unknown_pool_fields(design, "desired")
            count = sum(added.values()) if is_known else None
            yield MissingNodes(count, at_peak, describe_obstacle(group, unscaled[group]))


def _count_additions(
    model: SchedulingModel, sizes: Mapping[str, int], design: Design
) -> dict[str, int]:
    grown = grow_for_pending_pods(model, sizes, design, lambda each: _find_pending(model, each))
    return {name: size - sizes[name] for name, size in (grown or {}).items() if size > sizes[name]}


def _find_pending(model: SchedulingModel, sizes: Mapping[str, int]) -> Sequence[PendingPods]:
    return simulate_model(model, tuple(sizes.items()), False).failures
