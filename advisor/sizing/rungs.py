"""Describes each instance type for a group of pods as a rung of the ladder."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.model.sections.shapes import has_only_totals
from advisor.model.vocabulary import NODE_POOL_KINDS, NodeAutoscaler
from advisor.plan.capacity.required_sizes import (
    must_keep_spare_nodes,
    must_run_peak_capacity,
    must_survive_zone_outage,
)
from advisor.plan.nodes.node_groups import follows_pods
from advisor.plan.pods.addon_pods import is_karpenter_controller
from advisor.scheduling import NodeTemplate, PodSet, Resources, count_pods_per_node
from advisor.scheduling.bounds import count_fitting, find_limit_per_node
from advisor.sizing.allowances import MEMORY_MARGIN, lacks_memory
from advisor.sizing.counts import price_node
from advisor.sizing.group_layout import GroupLayout
from advisor.sizing.group_roles import FEWEST_NODES, count_zones_for_quorum, is_bound_to_zones
from advisor.sizing.group_sizing import SizedGroup
from advisor.sizing.ladder import Demand, Rung
from advisor.sizing.node_fill import sum_requests
from advisor.sizing.pod_groups import PodGroup, drop_addons

_UNUSED_PER_NODE: Final = 0.6
"""Pods of mixed sizes leave about this share of a typical pod's requests unused on each node."""
_USAGE_USD_PER_VCPU: Final = 3.5 / 730
"""Roughly the hourly price of the traffic and logs that a requested vCPU brings."""
_SMALL_POD: Final = 16
"""If more pods of a size than this fit on a node, the totals bound them closely enough."""
_CPU, _MEMORY, _PODS, _VOLUMES = map(Resources._fields.index, ("cpu", "memory", "pods", "volumes"))


class _Surroundings(NamedTuple):
    """The add-ons beside the workload, and the system nodes that have space for either."""

    addons: Sequence[PodSet]
    system_free: Resources
    system_nodes: int


class RungBuilder:
    """Builds the rungs for the first group of a layout, or for what a split leaves of it."""

    def __init__(self, layout: GroupLayout, group: PodGroup, *, for_spot: bool) -> None:
        self._layout, self._design, self._for_spot = layout, layout.design, for_spot
        self._group, workload = group, drop_addons(group).merged
        is_fixed = self._design.autoscaling.engine is NodeAutoscaler.NONE
        sized = workload.peak if is_fixed or must_run_peak_capacity(self._design) else workload.now
        self._pod_sets = [pods for pods in sized if pods.replicas]
        self.pods = sum(pods.replicas for pods in self._pod_sets)
        """The number of pods that the running nodes must hold."""
        self._vcpus_per_pod = sum_requests(self._pod_sets).cpu / 1000 / max(1, self.pods)
        system = layout.size_others({})[0] if layout.system else None
        self._has_system, self._system_usd = system is not None, 0.0
        if system is not None:
            node_usd = self._price_node(system.pool.instance_types[0], spot=False)
            self._system_usd = system.pool.desired * node_usd
        self._surroundings = _Surroundings(
            layout.pods.now[: layout.pods.addon_count],
            layout.sizer.build_template(system.pool).free if system else Resources(),
            system.pool.desired if system else 0,
        )

    def build_rungs(self, candidates: Sequence[SizedGroup]) -> list[Rung]:
        """Return a rung for each type, without those that would run too many pods if any do not."""
        uncrowded = [each for each in candidates if not self._is_crowded(each.template)]
        by_name = sorted(uncrowded or candidates, key=lambda each: each.pool.instance_types)
        return [self._build_rung(self._add_substitutes(candidate)) for candidate in by_name]

    def _add_substitutes(self, candidate: SizedGroup) -> SizedGroup:
        """A Spot node group may launch any of its types, and older ones offer less memory."""
        if not self._for_spot or candidate.pool.kind in NODE_POOL_KINDS:
            return candidate
        types = self._layout.sizer.diversify(candidate.pool, self._group)
        pool = candidate.pool.model_copy(update={"instance_types": types})
        template = self._layout.sizer.build_template(pool)
        holds_pods = all(count_pods_per_node(pods, template) for pods in self._pod_sets)
        return replace(candidate, template=template) if holds_pods else candidate

    def _is_crowded(self, template: NodeTemplate) -> bool:
        most = self._layout.catalog.limit("kubernetes.max_pods_per_node").integer
        if template.allocatable.pods <= most or not self.pods:
            return False
        requests, free = sum_requests(self._pod_sets), template.free
        shares = [free[index] / requests[index] for index in (_CPU, _MEMORY) if requests[index]]
        held = min(free.pods, int(min(shares, default=1) * self.pods) if shares else free.pods)
        return held + template.allocatable.pods - free.pods > most

    def _build_rung(self, candidate: SizedGroup) -> Rung:
        name, zones = candidate.pool.instance_types[0], len(candidate.template.zones)
        outage_demands: tuple[Demand, ...] = ()
        if must_keep_spare_nodes(self._design) and zones > 1:
            outage_demands = tuple(self._iter_outage_demands(candidate, zones))
        demands = self._iter_demands(candidate, self._pod_sets, self._surroundings)
        rung = Rung(
            name=name,
            vcpus=self._layout.get_vcpus(candidate.pool),
            node_usd=self._price_node(name, spot=False),
            demands=tuple(demands),
            outage_demands=outage_demands,
            zones=zones,
            fewest_nodes=self._count_fewest_nodes(candidate, zones),
            fixed_usd=self._system_usd,
            usage_usd_per_pod=round(self._vcpus_per_pod * _USAGE_USD_PER_VCPU, 9),
        )
        if not self._for_spot:
            return rung
        spot_usd = self._price_node(name, spot=True)
        premium = self._count_on_demand_nodes(candidate) * (rung.node_usd - spot_usd)
        return replace(rung, node_usd=spot_usd, is_spot=True, fixed_usd=rung.fixed_usd + premium)

    def _price_node(self, name: str, *, spot: bool) -> float:
        return price_node(name, self._design, self._layout.catalog, spot=spot)

    def _count_on_demand_nodes(self, candidate: SizedGroup) -> int:
        """Without a system group, the add-ons keep some of the workers On-Demand."""
        if self._has_system:
            return 0
        if candidate.pool.kind in NODE_POOL_KINDS or not must_survive_zone_outage(self._design):
            return 1
        return self._layout.zones if must_keep_spare_nodes(self._design) else FEWEST_NODES

    def _count_fewest_nodes(self, candidate: SizedGroup, zones: int) -> int:
        fewest = max(FEWEST_NODES, zones if self._layout.is_production else 1)
        if self._has_system and candidate.pool.kind in NODE_POOL_KINDS:
            fewest = 1
        if must_survive_zone_outage(self._design):
            fewest = max(fewest, count_zones_for_quorum(self._pod_sets, zones))
        return fewest

    def _iter_outage_demands(self, candidate: SizedGroup, zones: int) -> Iterator[Demand]:
        def leave_lost_zone(pods: PodSet) -> PodSet:
            if is_bound_to_zones(pods, zones):
                return pods._replace(replicas=pods.replicas * (zones - 1) // zones)
            return pods

        addons, free, nodes = self._surroundings
        remaining = _Surroundings(addons, free, nodes * (zones - 1) // zones)
        pod_sets = [pods for pods in map(leave_lost_zone, self._pod_sets) if pods.replicas]
        yield from self._iter_demands(candidate, pod_sets, remaining, nodes_failed=True)
        if not self._design.workload.shapes and pod_sets:
            requests = self._add_memory_margin(pod_sets[0].requests, candidate)
            yield self._count_places(candidate.template.free, requests, remaining)

    def _iter_demands(
        self,
        candidate: SizedGroup,
        pod_sets: Sequence[PodSet],
        around: _Surroundings,
        *,
        nodes_failed: bool = False,
    ) -> Iterator[Demand]:
        """Yield the total of each resource, and the whole pods of each large size."""
        free, count = candidate.template.free, max(1, self.pods)
        totals = list(map(float, sum_requests(pod_sets)))
        if self._needs_memory_margin(candidate):
            totals[_MEMORY] *= MEMORY_MARGIN
        if not self._design.workload.shapes:
            totals[_VOLUMES] = self._design.workload.stateful_volumes
        by_size: Counter[Resources] = Counter()
        for pods in pod_sets:
            by_size[pods.requests] += pods.replicas
            if limit := find_limit_per_node(pods, nodes_failed=nodes_failed):
                fitting = min(limit, count_fitting(pods.requests, around.system_free))
                yield Demand(pods.replicas / count, -around.system_nodes * fitting, limit)
        addons = sum_requests(around.addons)
        is_packed = follows_pods(candidate.pool, self._design)  # by Karpenter, largest pods first
        for index in (_CPU, _MEMORY, _PODS, _VOLUMES):
            unused = 0 if is_packed else _estimate_unused(by_size, index, free[index])
            fixed = addons[index] - around.system_nodes * (around.system_free[index] - unused)
            if self._has_system:
                fixed = min(0, fixed)
            if totals[index] or addons[index]:
                yield Demand(round(totals[index] / count, 10), fixed, free[index] - unused)
        for requests, replicas in by_size.items():
            requests = self._add_memory_margin(requests, candidate)
            per_node = max(1, count_fitting(requests, free))
            if per_node <= _SMALL_POD or len(by_size) == 1:
                on_system = around.system_nodes * count_fitting(requests, around.system_free)
                yield Demand(replicas / count, -on_system, per_node)

    def _count_places(self, free: Resources, requests: Resources, around: _Surroundings) -> Demand:
        """An add-on pod that does not fit in the unused space takes the place of whole pods."""
        places = -around.system_nodes * count_fitting(requests, around.system_free)
        for pods in around.addons:
            node = around.system_free if is_karpenter_controller(pods.shape.name) else free
            left = count_fitting(requests, node.minus(pods.requests))
            places += pods.replicas * (count_fitting(requests, node) - left)
        return Demand(1, places, max(1, count_fitting(requests, free)))

    def _add_memory_margin(self, requests: Resources, candidate: SizedGroup) -> Resources:
        if not self._needs_memory_margin(candidate):
            return requests
        return requests._replace(memory=round(requests.memory * MEMORY_MARGIN))

    def _needs_memory_margin(self, candidate: SizedGroup) -> bool:
        kind = self._layout.catalog.instance_type(candidate.pool.instance_types[0])
        is_estimate = has_only_totals(self._design.workload.shapes)
        return is_estimate and lacks_memory(kind) and not follows_pods(candidate.pool, self._design)


def _estimate_unused(by_size: Counter[Resources], index: int, free: int) -> float:
    """Return what pods of mixed sizes leave of one resource on a full node."""
    total = sum(requests[index] * count for requests, count in by_size.items())
    if len(by_size) < 2 or index not in (_CPU, _MEMORY) or not total:
        return 0
    weighted = sum(requests[index] ** 2 * count for requests, count in by_size.items()) / total
    return min(_UNUSED_PER_NODE * weighted, free - weighted)
