"""Finds the instance type of each node that a design's NodePools launch for its pod shapes."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.capacity.node_templates import build_node_template, list_full_size_types
from advisor.plan.facts import choose_max_pods, max_pods_of_type
from advisor.plan.nodes.node_groups import follows_pods, launches_for_pods, place_desired_nodes
from advisor.plan.nodes.zone_capacity import needs_spare_nodes
from advisor.plan.placement.simulation import SchedulingModel, build_scheduling_model
from advisor.plan.pods.applications import list_applications
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.scheduling import NodeTemplate, PodSet

if TYPE_CHECKING:
    from advisor.scheduling.node_claims import ClaimSource, LaunchedNode

NODE_POOL_LABEL: Final = "karpenter.sh/nodepool"

_MAX_PACKED_PODS: Final = 2_000
"""Beyond this, the bounds for one instance size are within a few percent, and much faster."""
_NO_PRICE: Final = Decimal("Infinity")


def list_launched_types(design: Design, catalog: Catalog) -> Mapping[str, Sequence[str]] | None:
    """Return the instance type of each node of each NodePool, at normal load.

    None if the pods are not packed: they have no shapes, or are many and have one instance size.
    """
    pools = [pool for pool in design.nodes.pools if launches_for_pods(pool, design)]
    if not pools or not design.workload.shapes:
        return None
    model = build_scheduling_model(design, catalog, peak=False)
    if isinstance(model, str):
        return None
    sources = _build_sources(pools, design, catalog)
    if model.count_pods() > _MAX_PACKED_PODS and not any(map(_has_several_sizes, sources)):
        return None
    kept = {pool.name: 0 if follows_pods(pool, design) else pool.min for pool in pools}
    running = {pool.name: pool.desired for pool in design.nodes.pools} | kept
    types = {p.name: [_choose_full_size_type(p, design, catalog)] * kept[p.name] for p in pools}
    for node in launch_node_claims(model, running, sources, list_spread_workloads(design)):
        types[node.template.group].append(node.template.instance_type)
    return {pool.name: types[pool.name][: max(pool.max, kept[pool.name])] for pool in pools}


def list_priced_types(pool: NodePool, design: Design, catalog: Catalog) -> Sequence[str]:
    """Return the type of each desired node, On-Demand first; empty if all have the first type."""
    if len(pool.instance_types) == 1 or not launches_for_pods(pool, design) or is_imported(design):
        return ()
    # A search that traces field access would repeat the packing for every add-on setting.
    launched = list_launched_types(design, catalog) if type(design) is Design else None
    if launched is None:
        return ()
    types = launched[pool.name][: pool.desired]
    types = [*types, *[_choose_full_size_type(pool, design, catalog)] * (pool.desired - len(types))]
    on_demand = sum(nodes.on_demand for nodes in place_desired_nodes(pool, design))
    return [*types[:on_demand], *(_choose_spot_type(t, pool, catalog) for t in types[on_demand:])]


def _choose_spot_type(instance_type: str, pool: NodePool, catalog: Catalog) -> str:
    """Return the first type of that size. EC2 chooses Spot types by capacity as well as price."""

    def measure(name: str) -> object:
        kind = catalog.instance_type(name)
        return kind and (kind.vcpus, kind.memory_gib, kind.accelerator_name, kind.accelerator_count)

    return next(name for name in pool.instance_types if measure(name) == measure(instance_type))


def list_spread_workloads(design: Design) -> frozenset[str]:
    """Return the workloads that prefer to spread across AZs. Karpenter tries preferences first."""
    return frozenset(app.name for app in list_applications(design) if app.zone_spread)


def launch_node_claims(
    model: SchedulingModel,
    running: Mapping[str, int],
    sources: Sequence[ClaimSource],
    spread: Collection[str],
) -> tuple[LaunchedNode, ...]:
    """Return the nodes for the pods that the ``running`` nodes of each group do not hold."""
    return _launch_node_claims(model, tuple(running.items()), tuple(sources), frozenset(spread))


@lru_cache(maxsize=64)
def _launch_node_claims(
    model: SchedulingModel,
    running: tuple[tuple[str, int], ...],
    sources: tuple[ClaimSource, ...],
    spread: frozenset[str],
) -> tuple[LaunchedNode, ...]:
    from advisor.scheduling.node_claims import WaitingPods, pack_node_claims

    placement = model.place(model.list_nodes(dict(running)))
    waiting = []
    for workload, pods in enumerate(placement.pod_sets):
        if pending := pods.replicas - placement.count_running(workload):
            per_zone = placement.count_per_zone(workload)
            pods = require_zone_spread(pods) if pods.shape.name in spread else pods
            waiting.append(WaitingPods(pods._replace(replicas=pending), tuple(per_zone.items())))
    return pack_node_claims(waiting, sources)


def require_zone_spread(pods: PodSet) -> PodSet:
    """Return ``pods`` with a required spread across the AZs."""
    if pods.shape.zone_max_skew:
        return pods
    return pods._replace(shape=pods.shape.model_copy(update={"zone_max_skew": 1}))


def _build_sources(
    pools: Sequence[NodePool], design: Design, catalog: Catalog
) -> list[ClaimSource]:
    """Return the NodePools in design order, with those that have accelerators last.

    A loaded NodePool has one node group for each instance size, and all of them have its label.
    """
    from advisor.scheduling.node_claims import ClaimSource, Offer

    members: dict[tuple[object, ...], list[NodePool]] = {}
    for pool in pools:
        labels = {NODE_POOL_LABEL: pool.name, **pool.labels}
        members.setdefault(tuple(sorted(labels.items())), []).append(pool)
    sources = []
    for groups in members.values():
        ranked = [
            (_get_price(template.instance_type, design, catalog), position, template)
            for pool in groups
            for position, template in enumerate(_list_templates(pool, design, catalog))
        ]
        offers = tuple(Offer(template) for *_, template in sorted(ranked, key=lambda r: r[:2]))
        most = sum(p.max if follows_pods(p, design) else max(0, p.max - p.min) for p in groups)
        sources.append(ClaimSource(groups[0].name, offers, (most,)))
    return sorted(sources, key=lambda source: source.offers[0].template.free.accelerated)


def _list_templates(pool: NodePool, design: Design, catalog: Catalog) -> list[NodeTemplate]:
    """Return a template for each instance type. With spare nodes, every node has the full size."""
    kinds = list(filter(None, map(catalog.instance_type, dict.fromkeys(pool.instance_types))))
    configured = choose_max_pods(pool, kinds, design)
    if needs_spare_nodes(pool, design):
        full_size = _choose_full_size_type(pool, design, catalog)
        kinds = [kind for kind in kinds if kind.name == full_size]
    pods, templates = collect_cluster_pods(design, catalog), []
    for kind in kinds:
        most = configured or max_pods_of_type(pool, kind, design)
        single = pool.model_copy(update={"instance_types": (kind.name,), "max_pods": most})
        templates.append(build_node_template(single, design, catalog, pods))
    return list(filter(None, templates))


def _has_several_sizes(source: ClaimSource) -> bool:
    return len({offer.template.allocatable.cpu for offer in source.offers}) > 1


def _choose_full_size_type(pool: NodePool, design: Design, catalog: Catalog) -> str:
    names = list_full_size_types(pool, design, catalog)
    return min(names, key=lambda name: _get_price(name, design, catalog))


def _get_price(instance_type: str, design: Design, catalog: Catalog) -> Decimal:
    price = catalog.book(design.placement.region).on_demand(instance_type)
    return price.usd if price else _NO_PRICE
