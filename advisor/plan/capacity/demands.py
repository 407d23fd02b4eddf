"""Turns pods into lower bounds on the sizes of node groups.

Pods are grouped by the node groups that are meant for them. Each such set of node groups must have
space for all pods that can run nowhere else: in total, and in whole pods of each size.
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

_SMALL_POD: Final = 16
"""If more pods of a size than this fit on a node, the totals already bound a mix closely."""


class GroupDemands(NamedTuple):
    """What a set of node groups must hold."""

    groups: frozenset[str]
    demands: tuple[Demand, ...]


class _Row(NamedTuple):
    """A set of pods, and how many of them one node of each group holds."""

    pods: PodSet
    per_node: tuple[int, ...]
    is_divisible: bool
    """Whether only the total requests count, and not whole pods."""


class ShapeBounds:
    """The demands of a cluster's pods on its node groups."""

    def __init__(self, pods: ClusterPods, templates: tuple[NodeTemplate, ...]) -> None:
        self.pods = pods
        self.templates = templates
        self._per_node = [self._count_per_node(each) for each in pods.peak]
        self.unplaceable = tuple(
            each
            for each, counts in zip(pods.peak, self._per_node, strict=True)
            if each.replicas and not any(counts)
        )
        """The pods that no node can hold. Unless they are average pods, no demand has them."""
        self._known: dict[tuple[bool, bool], tuple[GroupDemands, ...]] = {}
        self._millicores: dict[bool, int] = {}

    def list_demands(self, *, peak: bool, lose_a_zone: bool) -> tuple[GroupDemands, ...]:
        """Return the demands on each set of node groups, smallest sets first."""
        if (peak, lose_a_zone) not in self._known:
            rows = self._iter_rows(peak=peak, lose_a_zone=lose_a_zone)
            demands = self._iter_group_demands(rows, lose_a_zone=lose_a_zone)
            self._known[peak, lose_a_zone] = tuple(demands)
        return self._known[peak, lose_a_zone]

    def _count_per_node(self, pods: PodSet) -> tuple[int, ...]:
        """Return how many of the pods one node of each group holds; 0 if it is meant for others.

        Such a node counts only for pods that fit nowhere else.
        """
        counts = tuple(count_pods_per_node(pods, template) for template in self.templates)
        intended = tuple(
            0 if self._is_meant_for_others(template, pods) else count
            for template, count in zip(self.templates, counts, strict=True)
        )
        return intended if any(intended) else counts

    def _is_meant_for_others(self, template: NodeTemplate, pods: PodSet) -> bool:
        """Totals do not show the pods that a PreferNoSchedule taint keeps the space for."""
        if template.allocatable.accelerated and not pods.requests.accelerated:
            return True
        return not self.pods.has_shapes and is_discouraged(pods.shape, template)

    def _iter_rows(self, *, peak: bool, lose_a_zone: bool) -> Iterator[_Row]:
        pod_sets = self.pods.peak if peak else self.pods.now
        for pods, counts in zip(pod_sets, self._per_node, strict=True):
            if any(counts):
                movable = self._drop_pods_bound_to_zone(pods) if lose_a_zone else pods
                yield _Row(movable, counts, is_divisible=False)
            elif pods.shape.name == AVERAGE_PODS:
                # They may be the whole workload, whose nodes and cost must not come out as zero.
                tiny = self._count_per_node(pods._replace(requests=Resources(pods=1)))
                yield _Row(pods, tiny if any(tiny) else (1,) * len(tiny), is_divisible=True)

    def count_millicores_without_a_zone(self, *, peak: bool) -> int:
        """Return the CPU requests, without those of pods that cannot leave a failed AZ."""
        if peak not in self._millicores:
            movable = map(self._drop_pods_bound_to_zone, self.pods.peak if peak else self.pods.now)
            self._millicores[peak] = sum(pods.replicas * pods.requests.cpu for pods in movable)
        return self._millicores[peak]

    def _drop_pods_bound_to_zone(self, pods: PodSet) -> PodSet:
        """Return the pods that can run after an AZ is lost, however many nodes remain."""
        shape = pods.shape
        if shape.name == AVERAGE_PODS and not self.pods.has_shapes:
            return pods
        usable = (each for each in self.templates if count_pods_per_node(pods, each))
        zones = len({zone for each in usable for zone in list_eligible_zones(shape, each)})
        if not zones:
            return pods._replace(replicas=0)
        if zones > 1 and is_karpenter_controller(shape.name):
            return pods._replace(replicas=min(1, pods.replicas))
        if zones == 1 or shape.volumes or shape.one_per_zone or shape.zone_min_domains >= zones:
            return pods._replace(replicas=pods.replicas * (zones - 1) // zones)
        return pods

    def _iter_group_demands(
        self, rows: Iterable[_Row], *, lose_a_zone: bool
    ) -> Iterator[GroupDemands]:
        by_usable: dict[frozenset[int], list[_Row]] = {}
        for row in rows:
            usable = frozenset(index for index, count in enumerate(row.per_node) if count)
            if usable and row.pods.replicas:
                by_usable.setdefault(usable, []).append(row)
        for usable in sorted(by_usable, key=lambda each: (len(each), sorted(each))):
            confined = [row for other, some in by_usable.items() if other <= usable for row in some]
            if not self.pods.has_shapes:
                confined = _count_addons_as_load(confined)
            if not confined:
                continue
            free = [
                template.free if index in usable else Resources()
                for index, template in enumerate(self.templates)
            ]
            demands = list(_iter_demands(confined, free, lose_a_zone=lose_a_zone))
            if lose_a_zone and not self.pods.has_shapes and not confined[0].is_divisible:
                demands.append(_count_places_beside_addons(self.pods.now[-1], confined[1:], free))
            yield GroupDemands(
                frozenset(self.templates[index].group for index in usable), tuple(demands)
            )


@lru_cache(maxsize=128)  # an entry keeps its pods alive, and is useless once they are rebuilt
def compute_shape_bounds(pods: ClusterPods, templates: tuple[NodeTemplate, ...]) -> ShapeBounds:
    """Return the bounds of ``pods`` on ``templates``. Most design changes alter neither."""
    return ShapeBounds(pods, templates)


def _count_addons_as_load(rows: Sequence[_Row]) -> list[_Row]:
    """Let add-ons only take space from a workload. Other rules check the nodes that they need."""
    workload = [row for row in rows if not row.pods.shape.name.startswith(ADDON_PREFIX)]
    addons = [row for row in rows if row.pods.shape.name.startswith(ADDON_PREFIX)]
    return [*workload, *(row._replace(is_divisible=True) for row in addons)] if workload else []


def _iter_demands(
    rows: Sequence[_Row], free: Sequence[Resources], *, lose_a_zone: bool
) -> Iterator[Demand]:
    whole: Counter[Resources] = Counter()
    by_requests: Counter[Resources] = Counter()
    largest: dict[tuple[int, ...], Demand] = {}

    def keep(demand: Demand) -> None:
        if demand.amount > largest.setdefault(demand.per_node, demand).amount:
            largest[demand.per_node] = demand

    for pods, counts, is_divisible in rows:
        by_requests[pods.requests] += pods.replicas
        if not is_divisible:
            whole[pods.requests] += pods.replicas
            if limit := find_limit_per_node(pods, nodes_failed=lose_a_zone):
                per_node = tuple(min(limit, count) for count in counts)
                keep(Demand("anti-affinity", pods.replicas, per_node))
    for index, name in enumerate(RESOURCE_NAMES):
        if total := sum(requests[index] * count for requests, count in by_requests.items()):
            yield Demand(name, total, tuple(each[index] for each in free))
    most_common = max(whole.values(), default=0)
    for requests, count in whole.items():
        per_node = tuple(count_fitting(requests, each) for each in free)
        if max(per_node) <= _SMALL_POD or count == most_common:
            roomiest = free[per_node.index(max(per_node))]
            keep(Demand(name_scarcest_resource(requests, roomiest), count, per_node))
    yield from largest.values()


def _count_places_beside_addons(
    average: PodSet, addons: Sequence[_Row], free: Sequence[Resources]
) -> Demand:
    """Return the places for whole pods that the normal load needs, with those that add-ons take.

    Each add-on pod lands on the largest node that it can use, and takes no place if it fits in the
    space that whole pods leave. No simulation follows for totals that would find the difference.
    """
    requests, places = average.requests, average.replicas
    for pods, counts, _ in addons:
        node = max(each for each, count in zip(free, counts, strict=True) if count)
        remaining = count_fitting(requests, node.minus(pods.requests))
        places += pods.replicas * (count_fitting(requests, node) - remaining)
    per_node = tuple(count_fitting(requests, each) for each in free)
    roomiest = free[per_node.index(max(per_node))]
    return Demand(name_scarcest_resource(requests, roomiest), places, per_node)


def name_scarcest_resource(requests: Resources, free: Resources) -> str:
    """Return the resource of which a pod requests the largest share."""
    shares = zip(RESOURCE_NAMES, requests, free, strict=True)
    return min((have / need, name) for name, need, have in shares if need)[1]
