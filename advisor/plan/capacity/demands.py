"""Turns pods into demands: amounts of a resource that node groups must provide.

Pods are grouped by the node groups that they can use. Each such set of node groups needs space for
all pods that can run nowhere else, both for their total requests and for whole pods of each size.
No pod is scheduled, so the demands are lower bounds.

A workload either lists its pod shapes, which are the requests and constraints of each set of
identical pods (``has_shapes``), or has only totals. Totals become one set of ``AVERAGE_PODS``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import Final, NamedTuple

from advisor.plan.capacity.sizing import Demand
from advisor.plan.pods.addon_pods import ADDON_PREFIX, is_karpenter_controller
from advisor.plan.pods.pod_sets import AVERAGE_PODS, ClusterPods
from advisor.scheduling import (
    NodeTemplate,
    PodSet,
    Resources,
    count_pods_per_node,
    list_eligible_zones,
)
from advisor.scheduling.bounds import count_fitting, find_limit_per_node
from advisor.scheduling.cluster import RESOURCE_NAMES
from advisor.scheduling.eligibility import is_discouraged

_SMALL_PODS_PER_NODE: Final = 16
"""A pod is small if more than this many fit on a node. Small pods waste little space."""


class GroupDemands(NamedTuple):
    """The demands that a set of node groups must meet together."""

    groups: frozenset[str]
    demands: tuple[Demand, ...]


class _PodFit(NamedTuple):
    """A set of identical pods, and how many of them fit on one node of each group."""

    pods: PodSet
    per_node: tuple[int, ...]
    is_divisible: bool
    """Whether only the total requests count, and not whole pods."""


class ShapeBounds:
    """Computes and caches the demands of a cluster's pods on its node groups.

    ``templates`` describes one node of each group. Every ``per_node`` tuple has the same order.
    """

    def __init__(self, pods: ClusterPods, templates: tuple[NodeTemplate, ...]) -> None:
        self.pods = pods
        self.templates = templates
        self._per_node = [self._count_per_node(pod_set) for pod_set in pods.peak]
        self.unplaceable = tuple(
            pod_set
            for pod_set, counts in zip(pods.peak, self._per_node, strict=True)
            if pod_set.replicas and not any(counts)
        )
        """The pods that fit on no node. The demands leave them out, except for average pods."""
        self._cached_demands: dict[tuple[bool, bool], tuple[GroupDemands, ...]] = {}
        self._cached_millicores: dict[bool, int] = {}

    def list_demands(self, *, peak: bool, zone_outage: bool) -> tuple[GroupDemands, ...]:
        """Return the demands on each set of node groups, smallest sets first."""
        if (peak, zone_outage) not in self._cached_demands:
            pod_fits = self._iter_pod_fits(peak=peak, zone_outage=zone_outage)
            demands = self._iter_group_demands(pod_fits, zone_outage=zone_outage)
            self._cached_demands[peak, zone_outage] = tuple(demands)
        return self._cached_demands[peak, zone_outage]

    def _count_per_node(self, pods: PodSet) -> tuple[int, ...]:
        """Return how many of the pods fit on one node of each group.

        A group that is meant for other pods counts as 0, unless these pods fit nowhere else.
        """
        counts = tuple(count_pods_per_node(pods, template) for template in self.templates)
        preferred_counts = tuple(
            0 if self._is_meant_for_others(template, pods) else count
            for template, count in zip(self.templates, counts, strict=True)
        )
        return preferred_counts if any(preferred_counts) else counts

    def _is_meant_for_others(self, template: NodeTemplate, pods: PodSet) -> bool:
        """Return whether a node should stay free for other pods than these.

        Nodes with accelerators are for the pods that request them. If the workload has only totals,
        a PreferNoSchedule taint also reserves a node, for pods that the totals do not show.
        """
        if template.allocatable.accelerated and not pods.requests.accelerated:
            return True
        return not self.pods.has_shapes and is_discouraged(pods.shape, template)

    def _iter_pod_fits(self, *, peak: bool, zone_outage: bool) -> Iterator[_PodFit]:
        """Yield each set of pods that needs capacity, with how many fit on each group's nodes."""
        pod_sets = self.pods.peak if peak else self.pods.now
        for pods, counts in zip(pod_sets, self._per_node, strict=True):
            if any(counts):
                running_pods = self._drop_pods_bound_to_zone(pods) if zone_outage else pods
                yield _PodFit(running_pods, counts, is_divisible=False)
            elif pods.shape.name == AVERAGE_PODS:
                # These pods fit nowhere, but leaving them out could result in no nodes and no cost.
                # Count their total requests on the groups that would accept a smaller pod.
                per_node = self._count_per_node(pods._replace(requests=Resources(pods=1)))
                if not any(per_node):
                    per_node = (1,) * len(per_node)
                yield _PodFit(pods, per_node, is_divisible=True)

    def sum_millicores_in_outage(self, *, peak: bool) -> int:
        """Return the CPU requests, without those of pods that cannot leave a failed AZ."""
        if peak not in self._cached_millicores:
            pod_sets = self.pods.peak if peak else self.pods.now
            movable = map(self._drop_pods_bound_to_zone, pod_sets)
            self._cached_millicores[peak] = sum(
                pods.replicas * pods.requests.cpu for pods in movable
            )
        return self._cached_millicores[peak]

    def _drop_pods_bound_to_zone(self, pods: PodSet) -> PodSet:
        """Return the pods that can run after an AZ is lost, however many nodes remain."""
        shape = pods.shape
        if shape.name == AVERAGE_PODS and not self.pods.has_shapes:
            return pods
        eligible_zones: set[str] = set()
        for template in self.templates:
            if count_pods_per_node(pods, template):
                eligible_zones.update(list_eligible_zones(shape, template))
        zone_count = len(eligible_zones)
        if not zone_count:
            return pods._replace(replicas=0)
        if zone_count > 1 and is_karpenter_controller(shape.name):
            return pods._replace(replicas=min(1, pods.replicas))  # only the leader must run
        is_bound = shape.volumes or shape.one_per_zone or shape.zone_min_domains >= zone_count
        if zone_count == 1 or is_bound:  # the failed AZ's share of the replicas cannot move
            return pods._replace(replicas=pods.replicas * (zone_count - 1) // zone_count)
        return pods

    def _iter_group_demands(
        self, pod_fits: Iterable[_PodFit], *, zone_outage: bool
    ) -> Iterator[GroupDemands]:
        """Yield for each set of node groups the demands of the pods that can run only there."""
        fits_by_groups = _index_by_usable_groups(pod_fits)
        for groups in sorted(fits_by_groups, key=lambda groups: (len(groups), sorted(groups))):
            confined_pods = []
            for usable_groups, fits in fits_by_groups.items():
                if usable_groups.issubset(groups):
                    confined_pods += fits
            if not self.pods.has_shapes:
                confined_pods = _make_addons_divisible(confined_pods)
            if confined_pods:
                yield self._build_group_demands(groups, confined_pods, zone_outage=zone_outage)

    def _build_group_demands(
        self, group_indexes: frozenset[int], pod_fits: Sequence[_PodFit], *, zone_outage: bool
    ) -> GroupDemands:
        """Return the demands of some pods on the node groups at ``group_indexes``."""
        free_per_node = [
            template.free if index in group_indexes else Resources()
            for index, template in enumerate(self.templates)
        ]
        demands = _list_total_demands(pod_fits, free_per_node)
        demands += _list_whole_pod_demands(pod_fits, free_per_node, zone_outage=zone_outage)
        if zone_outage and not self.pods.has_shapes:
            workload, *addons = pod_fits
            if not workload.is_divisible:
                average_pods = self.pods.now[-1]  # they come after the add-ons
                demands.append(_build_slot_demand(average_pods, addons, free_per_node))
        names = frozenset(self.templates[index].group for index in group_indexes)
        return GroupDemands(names, tuple(demands))


@lru_cache(maxsize=128)  # an entry keeps its pods alive, and is useless once they are rebuilt
def compute_shape_bounds(pods: ClusterPods, templates: tuple[NodeTemplate, ...]) -> ShapeBounds:
    """Return the demands of ``pods`` on ``templates``, cached since few edits change either."""
    return ShapeBounds(pods, templates)


def _index_by_usable_groups(pod_fits: Iterable[_PodFit]) -> dict[frozenset[int], list[_PodFit]]:
    """Group pods by the indexes of the node groups that they can run on."""
    fits_by_groups: dict[frozenset[int], list[_PodFit]] = {}
    for fit in pod_fits:
        usable_groups = frozenset(index for index, count in enumerate(fit.per_node) if count)
        if usable_groups and fit.pods.replicas:
            fits_by_groups.setdefault(usable_groups, []).append(fit)
    return fits_by_groups


def _make_addons_divisible(pod_fits: Sequence[_PodFit]) -> list[_PodFit]:
    """Return the workload's pods, and then the add-ons, of which only the total requests count.

    The list is empty if there are only add-ons, because separate rules check their nodes.
    """
    workload = [fit for fit in pod_fits if not fit.pods.shape.name.startswith(ADDON_PREFIX)]
    if not workload:
        return []
    addons = [fit for fit in pod_fits if fit.pods.shape.name.startswith(ADDON_PREFIX)]
    return workload + [fit._replace(is_divisible=True) for fit in addons]


def _list_total_demands(
    pod_fits: Sequence[_PodFit], free_per_node: Sequence[Resources]
) -> list[Demand]:
    """Return one demand for each requested resource, with the sum of the pods' requests."""
    replicas_by_size: Counter[Resources] = Counter()
    for fit in pod_fits:
        replicas_by_size[fit.pods.requests] += fit.pods.replicas
    demands = []
    for index, resource in enumerate(RESOURCE_NAMES):
        total = sum(requests[index] * count for requests, count in replicas_by_size.items())
        if total:
            demands.append(Demand(resource, total, tuple(free[index] for free in free_per_node)))
    return demands


def _list_whole_pod_demands(
    pod_fits: Sequence[_PodFit], free_per_node: Sequence[Resources], *, zone_outage: bool
) -> list[Demand]:
    """Return the demands that count pods, because a pod cannot be split between nodes.

    They cover pods with anti-affinity, large pods, and the most common pod size.
    """
    demands = []
    replicas_by_size: Counter[Resources] = Counter()
    for fit in pod_fits:
        if fit.is_divisible:
            continue
        replicas_by_size[fit.pods.requests] += fit.pods.replicas
        if limit := find_limit_per_node(fit.pods, nodes_failed=zone_outage):
            per_node = tuple(min(limit, count) for count in fit.per_node)
            demands.append(Demand("anti-affinity", fit.pods.replicas, per_node))
    max_replicas = max(replicas_by_size.values(), default=0)
    for requests, replicas in replicas_by_size.items():
        per_node = tuple(count_fitting(requests, free) for free in free_per_node)
        if max(per_node) <= _SMALL_PODS_PER_NODE or replicas == max_replicas:
            largest_node = free_per_node[per_node.index(max(per_node))]
            resource = name_scarcest_resource(requests, largest_node)
            demands.append(Demand(resource, replicas, per_node))
    return _drop_redundant_demands(demands)


def _drop_redundant_demands(demands: Iterable[Demand]) -> list[Demand]:
    """Keep only the largest of the demands that have the same supply per node."""
    largest: dict[tuple[int, ...], Demand] = {}
    for demand in demands:
        if demand.per_node not in largest or demand.amount > largest[demand.per_node].amount:
            largest[demand.per_node] = demand
    return list(largest.values())


def _build_slot_demand(
    average_pods: PodSet, addons: Sequence[_PodFit], free_per_node: Sequence[Resources]
) -> Demand:
    """Return a demand for one slot per average pod, plus the slots that add-ons take away.

    A slot is the space for one average pod. Each add-on pod is counted on the largest node that it
    can use, and takes no slot if it fits into the leftover space. This is counted here because a
    workload with only totals gets no scheduling simulation later.
    """
    requests, slots = average_pods.requests, average_pods.replicas
    for addon_pods, counts, _ in addons:
        node = max(free for free, count in zip(free_per_node, counts, strict=True) if count)
        remaining_slots = count_fitting(requests, node.minus(addon_pods.requests))
        slots += addon_pods.replicas * (count_fitting(requests, node) - remaining_slots)
    per_node = tuple(count_fitting(requests, free) for free in free_per_node)
    largest_node = free_per_node[per_node.index(max(per_node))]
    return Demand(name_scarcest_resource(requests, largest_node), slots, per_node)


def name_scarcest_resource(requests: Resources, free: Resources) -> str:
    """Return the resource of which a pod requests the largest share."""
    amounts = zip(RESOURCE_NAMES, requests, free, strict=True)
    _, resource = min((supply / request, name) for name, request, supply in amounts if request)
    return resource
