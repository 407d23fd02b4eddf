"""Sizes the placeholder pods that request the spare CPU and memory of a NodePool.

In each AZ, they fill what the normal load leaves of the priced nodes. Karpenter therefore launches
about as many nodes as the estimate and the failure scenarios count, and fewer at a lower load.

Such pods cannot move other pods out of an AZ. A NodePool for which they would not be enough gets
no result here, and keeps each of its nodes with one small pod instead.
"""

from __future__ import annotations

import math
from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import permutations
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.capacity.instance_ranges import uses_instance_categories
from advisor.plan.karpenter.node_claims import require_zone_spread
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.layout import cache_per_design
from advisor.plan.nodes.node_groups import expand_pool
from advisor.plan.nodes.zone_capacity import get_zone_loss_capacity, needs_spare_nodes
from advisor.plan.placement.simulation import SchedulingModel, build_scheduling_model
from advisor.plan.pods.pod_sets import AVERAGE_PODS
from advisor.scheduling import (
    NodeTemplate,
    Placement,
    PodSet,
    Resources,
    count_nodes_at_least,
    count_pods_per_node,
)
from advisor.scheduling.bounds import count_fitting

_PLACEHOLDERS_PER_NODE: Final = (4, 8, 16, 32)
"""Large pods use fewer IP addresses, and small ones leave less of the spare unrequested."""
_SMALLEST_REQUESTS: Final = Resources(cpu=1, memory=16, pods=1)
"""What the pause container needs."""
_MOST_ADDON_SHARE: Final = 0.25
"""Add-ons may run in any AZ. Above this share of a NodePool's CPU, that decides its nodes."""


class SpareCapacity(NamedTuple):
    """The placeholder pods of one NodePool, and its nodes at other loads than the normal one."""

    requests: Resources
    """Those of each pod."""
    replicas: Mapping[str, int]
    """By AZ. The nodes rarely divide evenly, and an AZ with one more has more spare capacity."""
    idle_nodes: int
    peak_nodes: int
    """Preempted placeholder pods get new nodes, so the peak does not use the spare up."""


class _GroupSize(NamedTuple):
    """What the spare capacity needs of a node group. Unlike ``NodePool``, it can be a cache key."""

    name: str
    desired: int
    max: int


@cache_per_design
def plan_spare_capacity(design: Design, catalog: Catalog) -> Mapping[str, SpareCapacity]:
    """Return the spare capacity of each NodePool whose placeholder pods request it."""
    names = frozenset(pool.name for pool in design.nodes.pools if _may_request_spare(pool, design))
    if not names:
        return {}
    design = apply_launched_counts(design, catalog)
    normal = build_scheduling_model(design, catalog, peak=False)
    peak = build_scheduling_model(design, catalog, peak=True)
    if isinstance(normal, str) or isinstance(peak, str):
        return {}
    normal = _spread_average_pods(normal, design)
    holds_peak = get_zone_loss_capacity(design) is ZoneLossCapacity.PEAK
    pools = tuple(_GroupSize(pool.name, pool.desired, pool.max) for pool in design.nodes.pools)
    return _size_spare_capacity(normal, peak, pools, names, holds_peak=holds_peak)


@lru_cache(maxsize=64)
def _size_spare_capacity(
    normal: SchedulingModel,
    peak: SchedulingModel,
    pools: tuple[_GroupSize, ...],
    names: frozenset[str],
    *,
    holds_peak: bool,
) -> Mapping[str, SpareCapacity]:
    """This places every pod, so designs with the same pods and nodes share the result."""
    placement = normal.place(normal.list_nodes({pool.name: pool.desired for pool in pools}))
    if placement.pending:
        return {}
    planned = {}
    for pool in pools:
        if pool.name in names:
            spare = _SpareSizer(pool, normal, peak, placement).size_pods(holds_peak=holds_peak)
            if spare is not None:
                planned[pool.name] = spare
    return planned


def _may_request_spare(pool: NodePool, design: Design) -> bool:
    if is_imported(design) or design.goals.capacity_after_zone_loss is None:
        return False
    # Only a size range stops Karpenter from packing the other pods onto a few large nodes.
    if not uses_instance_categories(pool, design) or not needs_spare_nodes(pool, design):
        return False
    # The placeholder pods start first, so they would take the On-Demand share of a Spot NodePool.
    (group,) = expand_pool(pool, design)
    return not (group.spot_percent and group.on_demand_base)


def _spread_average_pods(model: SchedulingModel, design: Design) -> SchedulingModel:
    """Assume that pods known only from totals spread, unless a listed application does not."""
    for application in design.workload.applications:
        if application.replicas > 1 and not (application.zone_spread or application.daemonset):
            return model
    workloads = tuple(
        require_zone_spread(pods) if pods.shape.name == AVERAGE_PODS else pods
        for pods in model.workloads
    )
    return model._replace(workloads=workloads)


class _SpareSizer:
    """Fills the priced nodes of one NodePool with placeholder pods."""

    def __init__(
        self, pool: _GroupSize, normal: SchedulingModel, peak: SchedulingModel, placement: Placement
    ) -> None:
        self._pool = pool
        self._placement = placement
        self._template = next(each for each in normal.templates if each.group == pool.name)
        self._pods_by_zone = {zone: _list_pods_in(zone, placement) for zone in self._template.zones}
        self._addons = [pods for pods in normal.addons if count_pods_per_node(pods, self._template)]
        self._addon_cpu = sum(pods.replicas * pods.requests.cpu for pods in normal.addons)
        self._workloads: list[PodSet] = []
        self._growth: list[PodSet] = []
        for now, at_peak in zip(normal.workloads, peak.workloads, strict=True):
            if not count_pods_per_node(now, self._template):
                continue
            self._growth.append(now._replace(replicas=at_peak.replicas - now.replicas))
            if not _is_bound_to_zone(now):
                self._workloads.append(now)

    def size_pods(self, *, holds_peak: bool) -> SpareCapacity | None:
        """Return the largest placeholder pods that cover an AZ outage, or None if none do."""
        zones = self._template.zones
        if not self._workloads or self._pool.desired < len(zones):
            return None
        if self._addon_cpu > self._pool.desired * self._template.free.cpu * _MOST_ADDON_SHARE:
            return None
        displaced = [_list_pods_of_fullest_zone(pods, len(zones)) for pods in self._workloads]
        if holds_peak:
            displaced += self._growth
        with_addons = [*displaced, *self._addons]
        spare = None
        for requests in self._iter_requests():
            replicas = {
                zone: self._count_replicas(requests, zone, self._pods_by_zone[zone])
                for zone in zones
            }
            if _covers_outage(requests, replicas, with_addons):
                replicas = self._allow_uneven_spread(requests, replicas, with_addons)
                return self._describe_spare(requests, replicas)
            # The add-ons need the remainder, which a cheaper last node would lack, so keep looking.
            if _covers_outage(requests, replicas, displaced):
                replicas = self._allow_uneven_spread(requests, replicas, displaced)
                spare = self._describe_spare(requests, replicas)
        return spare

    def _allow_uneven_spread(
        self, requests: Resources, replicas: dict[str, int], displaced: Sequence[PodSet]
    ) -> dict[str, int]:
        """Lower ``replicas`` until each AZ can take any AZ's share of the pods that must spread.

        Karpenter picks the AZ with one pod more at random, and launches another node if that AZ
        is full. The counts stay if lower ones would not hold the ``displaced`` pods.
        """
        lowered = dict(replicas)
        for zone, other_zone in permutations(replicas, 2):
            share = [pods for pods in self._pods_by_zone[other_zone] if pods.shape.zone_max_skew]
            lowered[zone] = min(lowered[zone], self._count_replicas(requests, zone, share))
        return lowered if _covers_outage(requests, lowered, displaced) else replicas

    def _iter_requests(self) -> Iterator[Resources]:
        """Yield whole multiples of the largest pod's requests, down to those requests."""
        sizes = [_SMALLEST_REQUESTS, *(pods.requests for pods in self._workloads)]
        cpu = max(each.cpu for each in sizes)
        memory = max(each.memory for each in sizes)
        per_node = count_fitting(Resources(cpu, memory, pods=1), self._template.free)
        multiples = {per_node // count for count in _PLACEHOLDERS_PER_NODE}
        if per_node == self._template.free.pods:
            multiples.clear()  # maxPods limits the nodes, and a larger pod reserves no more of it
        for multiple in sorted((multiples - {0}) | {1}, reverse=True):
            yield Resources(cpu * multiple, memory * multiple, pods=1)

    def _count_replicas(self, requests: Resources, zone: str, pod_sets: Sequence[PodSet]) -> int:
        """Return the most placeholder pods that the AZ's nodes hold beside ``pod_sets``."""
        nodes = [node.template for node in self._placement.nodes if node.zone == zone]
        # Karpenter launches a node only for the pods that the other node groups do not hold.
        nodes.sort(key=lambda template: template is self._template)
        per_node = count_fitting(requests, self._template.free)
        own_nodes = nodes.count(self._template)

        def overflows(replicas: int) -> bool:
            free = [template.free for template in nodes]
            for index in range(len(nodes) - own_nodes, len(nodes)):
                count = min(replicas, per_node)
                free[index] = free[index].minus(requests.times(count))
                replicas -= count
            return not all(_pack_pods(pods, nodes, free) for pods in pod_sets)

        return bisect_left(range(1, own_nodes * per_node + 1), True, key=overflows)

    def _describe_spare(self, requests: Resources, replicas: Mapping[str, int]) -> SpareCapacity:
        per_node = count_fitting(requests, self._template.free)
        added_at_peak = count_nodes_at_least(self._growth, self._template) or 0
        return SpareCapacity(
            requests=requests,
            replicas={zone: count for zone, count in replicas.items() if count},
            idle_nodes=sum(math.ceil(count / per_node) for count in replicas.values()),
            peak_nodes=min(self._pool.max, self._pool.desired + added_at_peak),
        )


def _list_pods_in(zone: str, placement: Placement) -> list[PodSet]:
    return [
        pods._replace(replicas=placement.count_per_zone(index)[zone])
        for index, pods in enumerate(placement.pod_sets)
    ]


def _is_bound_to_zone(pods: PodSet) -> bool:
    """Spare capacity in another AZ is of no use to these pods."""
    return bool(pods.shape.volumes) or pods.shape.one_per_zone


def _list_pods_of_fullest_zone(pods: PodSet, zones: int) -> PodSet:
    """Return the most pods that one AZ may run. Preemption ignores a merely preferred spread."""
    skew = pods.shape.zone_max_skew
    if not skew:
        return pods
    most = (pods.replicas + skew * (zones - 1)) // zones
    return pods._replace(replicas=min(pods.replicas, most))


def _covers_outage(
    requests: Resources, replicas: Mapping[str, int], displaced: Sequence[PodSet]
) -> bool:
    """Return whether the placeholder pods outside any one AZ request what ``displaced`` needs."""
    surviving = sum(replicas.values()) - max(replicas.values())
    return surviving > 0 and _has_capacity_for(displaced, requests.times(surviving))


def _has_capacity_for(pod_sets: Sequence[PodSet], capacity: Resources) -> bool:
    cpu = sum(pods.replicas * pods.requests.cpu for pods in pod_sets)
    memory = sum(pods.replicas * pods.requests.memory for pods in pod_sets)
    return cpu <= capacity.cpu and memory <= capacity.memory


def _pack_pods(pods: PodSet, nodes: Sequence[NodeTemplate], free: list[Resources]) -> bool:
    """Take the pods' requests from the first nodes that have them. Return whether all pods fit."""
    remaining = pods.replicas
    for index, template in enumerate(nodes):
        if not remaining:
            break
        if fitting := count_fitting(pods.requests, free[index]):
            count = min(remaining, fitting, count_pods_per_node(pods, template))
            free[index] = free[index].minus(pods.requests.times(count))
            remaining -= count
    return not remaining
