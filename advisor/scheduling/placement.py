"""Simulates kube-scheduler: places pods on nodes, and places them again after nodes are lost.

kube-scheduler breaks ties at random and pods arrive in no fixed order, so a result is evidence and
not proof. Running pods are never moved to make space, and there is no preemption.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import copy
from enum import StrEnum
from random import Random
from typing import Final, NamedTuple

from advisor.scheduling.bounds import count_pods_per_node
from advisor.scheduling.cluster import Node, NodeTemplate, PodSet
from advisor.scheduling.eligibility import is_eligible, list_eligible_zones
from advisor.scheduling.free_resources import FreeResources
from advisor.scheduling.node_set import NodeSet
from advisor.scheduling.scoring import NodeQueue
from advisor.scheduling.spread import SpreadLimits
from advisor.scheduling.workload import describe_workload, find_conflicts, find_places

MAX_BATCHES: Final = 8
"""The most parts in which one workload's pods arrive in a random order."""


class PendingCause(StrEnum):
    """Why pods are Pending."""

    CAPACITY = "capacity"
    NODE_ANTI_AFFINITY = "node_anti_affinity"
    """Every node with space runs a pod that anti-affinity or a host port excludes."""
    NO_NODE_GROUP = "no_node_group"
    """No node group matches the node selector, or its taints are not tolerated."""
    TOO_LARGE = "too_large"
    """The pod does not fit on an empty node of any node group that it may use."""
    VOLUME = "zonal_volume"
    """The pod's volume is in an AZ where it can use no node group."""
    ZONE_SELECTOR = "zone_selector"
    """The pod may use only nodes in a lost AZ."""
    ZONE_ANTI_AFFINITY = "zone_anti_affinity"
    SPREAD = "spread_constraint"

    @property
    def needs_nodes(self) -> bool:
        """Whether more nodes of the existing node groups let the pods run."""
        return self in (PendingCause.CAPACITY, PendingCause.NODE_ANTI_AFFINITY)


class PendingPods(NamedTuple):
    """The pods of one workload that found no node for the same reason."""

    pods: PodSet
    running: int
    pending: int
    cause: PendingCause
    zones: frozenset[str] = frozenset()
    """The AZs in which a new node could take the next of these pods."""

    @property
    def name(self) -> str:
        """The name of the workload."""
        return self.pods.shape.name


class Placement:
    """Pods on nodes. Workloads and nodes are identified by their index."""

    def __init__(
        self,
        pod_sets: Iterable[PodSet],
        nodes: Iterable[Node],
        templates: Iterable[NodeTemplate] = (),
        *,
        arrived: int | None = None,
    ) -> None:
        """Place ``pod_sets`` in order. ``templates`` adds the node groups that have no nodes.

        With ``arrived``, only that many workloads are placed, and the others wait for ``shuffle``.
        """
        self.pod_sets = tuple(pod_sets)
        self._node_set = NodeSet(nodes)
        self.templates = tuple(dict.fromkeys([*templates, *(n.template for n in self.nodes)]))
        self._workloads = [describe_workload(pods, self.templates) for pods in self.pod_sets]
        self._conflicts = find_conflicts(self.pod_sets)
        self._free = FreeResources(self.nodes, self._workloads)
        self._on: list[dict[int, int]] = [{} for _ in self.pod_sets]
        """The running pods of each workload, by node."""
        self._waiting: list[dict[str | None, int]] = [{None: p.replicas} for p in self.pod_sets]
        """The Pending pods of each workload, by the AZ that their volumes bind them to."""
        self._zeros_by_zone = {zone: 0 for each in self.templates for zone in each.zones}
        self._lost_zones: frozenset[str] = frozenset()
        self._order: _RandomOrder | None = None
        queue = None
        for index, pods in enumerate(self.pod_sets[:arrived]):
            if queue and self._is_like_previous(index):
                queue.restart(self._on[index])
            else:
                queue = self._build_queue(index, None)
            self._place_pods(index, None, pods.replicas, queue)

    def _is_like_previous(self, index: int) -> bool:
        """Return whether a workload may use and prefers the same nodes as the one before it."""
        has_conflicts = self._conflicts[index] or self._conflicts[index - 1]
        return not has_conflicts and self._workloads[index] == self._workloads[index - 1]

    @property
    def nodes(self) -> Sequence[Node]:
        """All nodes, including lost and deleted ones."""
        return self._node_set.nodes

    @property
    def pending(self) -> tuple[PendingPods, ...]:
        """The pods that are Pending, by workload and cause."""
        found: list[PendingPods] = []
        for index, waiting in enumerate(self._waiting):
            if any(waiting.values()):
                found += self._list_pending_pods(index)
        return tuple(found)

    def count_running(self, workload: int, nodes: Collection[int] | None = None) -> int:
        """Return how many pods of a workload run, on all nodes or on the given ones."""
        on = self._on[workload]
        return sum(on.values()) if nodes is None else sum(on.get(node, 0) for node in nodes)

    def count_per_zone(self, workload: int) -> Counter[str]:
        """Return how many pods of a workload run in each AZ."""
        per_zone: Counter[str] = Counter()
        for node, count in self._on[workload].items():
            per_zone[self.nodes[node].zone] += count
        return per_zone

    def has_usable_node(self, pods: PodSet) -> bool:
        """Return whether the pods select and tolerate any node that is still schedulable."""
        return bool(self._node_set.list_open_nodes(find_places(pods, self.templates)))

    def list_workloads_on(self, node: int) -> list[int]:
        """Return the workload of each pod on a node."""
        return [index for index, on in enumerate(self._on) for _ in range(on.get(node, 0))]

    def copy(self) -> Placement:
        """Return a copy that can be changed independently."""
        other = copy(self)
        other._free = self._free.copy()
        other._on = [each.copy() for each in self._on]
        other._waiting = [each.copy() for each in self._waiting]
        return other

    def shuffle(self, seed: int) -> Placement:
        """Return a copy in which Pending pods, and those evicted later, arrive in a random order.

        For an even seed, the pods of all workloads are interleaved, as after a mass eviction. For
        an odd one, each workload arrives as a whole. Nodes with nearly equal scores tie.
        """
        after = self.copy()
        after._order = _RandomOrder(Random(seed), 1 if seed % 2 else MAX_BATCHES)
        after.schedule()
        return after

    def lose_zone(self, zone: str, *, keep_nodes: bool = False) -> Placement:
        """Return the placement after an AZ is lost and its pods are rescheduled."""
        return self.lose_nodes((), zones=(zone,), keep_nodes=keep_nodes)

    def lose_nodes(
        self, nodes: Iterable[int], *, zones: Collection[str] = (), keep_nodes: bool = False
    ) -> Placement:
        """Return the placement after nodes and whole AZs are lost and their pods are rescheduled.

        With ``keep_nodes``, the unreachable Node objects still exist and count as topology domains.
        """
        after = self.copy()
        lost = {*nodes, *(i for i, node in enumerate(self.nodes) if node.zone in zones)}
        after._lost_zones = self._lost_zones.union(zones)
        if keep_nodes:
            after._node_set = self._node_set.cordon_nodes(lost)
        else:
            after._node_set = self._node_set.delete_nodes(lost)
        for index, on in enumerate(self._on):
            for node in lost.intersection(on):
                after.evict(index, node, on[node])
        after.schedule()
        return after

    def add_nodes(self, nodes: Iterable[Node]) -> None:
        """Add empty nodes and schedule the Pending pods."""
        added = list(nodes)
        self._node_set = self._node_set.add_nodes(added)
        self._free.add_nodes(added)
        self.schedule()

    def cordon(self, node: int) -> None:
        """Keep new pods off a node."""
        self._node_set = self._node_set.cordon_nodes([node])

    def delete(self, node: int) -> None:
        """Remove a drained node."""
        self._node_set = self._node_set.delete_nodes([node])

    def evict(self, workload: int, node: int, count: int = 1) -> None:
        """Replace pods on a cordoned or lost node with Pending pods."""
        on, waiting = self._on[workload], self._waiting[workload]
        on[node] -= count
        if not on[node]:
            del on[node]
        zone = self.nodes[node].zone if self.pod_sets[workload].shape.volumes else None
        waiting[zone] = waiting.get(zone, 0) + count

    def schedule(self) -> None:
        """Place every Pending pod that fits somewhere."""
        if self._order:
            for index, zone, count in self._order.list_batches(self._waiting):
                self._place_pods(index, zone, count)
        for index, waiting in enumerate(self._waiting):
            # A pod that is bound to one AZ can lift the skew limit for those in another.
            while any(waiting.values()):
                placed = 0
                for zone, count in list(waiting.items()):
                    placed += self._place_pods(index, zone, count)
                if not placed or len(waiting) == 1:
                    break

    def _build_queue(self, index: int, bound_to: str | None) -> NodeQueue:
        """Score the nodes that are open to a workload's pods."""
        workload = self._workloads[index]
        nodes = self._node_set.list_open_nodes(workload.places, bound_to)
        if self._conflicts[index]:
            excluded = self._find_excluded_nodes(index)
            nodes = [node for node in nodes if node not in excluded]
        draw = self._order.random.random if self._order else None
        queue = NodeQueue(workload, self._node_set, self._free, self._on[index], draw)
        queue.add_nodes(nodes)
        return queue

    def _place_pods(
        self, index: int, bound_to: str | None, wanted: int, queue: NodeQueue | None = None
    ) -> int:
        """Place a workload's pods that are bound to one AZ or to none, and return how many fit."""
        if not wanted:
            return 0
        workload, on, facts = self._workloads[index], self._on[index], self._node_set.facts
        queue = queue or self._build_queue(index, bound_to)
        per_zone = self._count_in_every_zone(index)
        limits = self._build_spread_limits(index) if workload.has_spread_limits else None
        placed = 0
        while placed < wanted:
            node = queue.take_best_node(per_zone, limits)
            if node is None:
                break
            replicas = on.get(node, 0)
            on[node] = replicas + 1
            per_zone[facts[node][1]] += 1
            placed += 1
            if limits:
                limits.add_pod(replicas)
            self._free.add_pod(workload, node)
            # After the last pod, scoring the node matters only because it draws a random number.
            if not workload.needs_own_node and (self._order or placed < wanted):
                queue.add_nodes((node,))
        self._waiting[index][bound_to] -= placed
        return placed

    def _count_in_every_zone(self, index: int) -> dict[str, int]:
        per_zone, nodes = self._zeros_by_zone.copy(), self._node_set.nodes
        for node, count in self._on[index].items():
            per_zone[nodes[node].zone] += count
        return per_zone

    def _find_excluded_nodes(self, index: int) -> set[int]:
        """Return the nodes that anti-affinity or a host port closes to a workload."""
        return {node for other in self._conflicts[index] for node in self._on[other]}

    def _build_spread_limits(self, index: int) -> SpreadLimits:
        shape, on, nodes = self.pod_sets[index].shape, self._on[index], self.nodes
        domains = self._node_set.list_spread_domains(shape)
        zones = {nodes[node].zone for node in domains}
        return SpreadLimits(shape, zones, [on.get(node, 0) for node in domains])

    def _list_pending_pods(self, index: int) -> list[PendingPods]:
        """Return the Pending pods of one workload, by cause."""
        causes: dict[PendingCause, PendingPods] = {}
        running = self.count_running(index)
        for bound_to, count in self._waiting[index].items():
            if not count:
                continue
            cause, zones = self._find_cause(index, bound_to)
            if known := causes.get(cause):
                count, zones = count + known.pending, zones | known.zones
            causes[cause] = PendingPods(self.pod_sets[index], running, count, cause, zones)
        return list(causes.values())

    def _find_cause(self, index: int, bound_to: str | None) -> tuple[PendingCause, frozenset[str]]:
        """Return why pods are Pending, and the AZs in which a new node would help."""
        nowhere: frozenset[str] = frozenset()
        pods = self.pod_sets[index]
        if not any(is_eligible(pods.shape, template) for template in self.templates):
            return PendingCause.NO_NODE_GROUP, nowhere
        large_enough = [each for each in self.templates if count_pods_per_node(pods, each)]
        if not large_enough:
            return PendingCause.TOO_LARGE, nowhere
        zones = {z for each in large_enough for z in list_eligible_zones(pods.shape, each)}
        zones -= self._lost_zones
        if bound_to is not None:
            zones &= {bound_to}
        if not zones:
            return PendingCause.VOLUME if bound_to else PendingCause.ZONE_SELECTOR, nowhere
        per_zone = self._count_in_every_zone(index)
        limit = self._build_spread_limits(index).compute_zone_limit(per_zone)
        open_zones = {zone for zone in zones if per_zone[zone] < limit}
        if not open_zones:
            exclusive = pods.shape.one_per_zone
            return PendingCause.ZONE_ANTI_AFFINITY if exclusive else PendingCause.SPREAD, nowhere
        workload = self._workloads[index]
        nodes = self._node_set.list_open_nodes(workload.places, bound_to)
        fitting = self._free.list_fitting_nodes(workload, nodes)
        with_space = [node for node in fitting if self.nodes[node].zone in open_zones]
        excluded = with_space and self._find_excluded_nodes(index).issuperset(with_space)
        cause = PendingCause.NODE_ANTI_AFFINITY if excluded else PendingCause.CAPACITY
        return cause, frozenset(open_zones)


class _RandomOrder(NamedTuple):
    """Splits the Pending pods of each workload into up to ``batches`` parts, and shuffles them."""

    random: Random
    batches: int

    def list_batches(
        self, waiting: Sequence[Mapping[str | None, int]]
    ) -> list[tuple[int, str | None, int]]:
        """Return the workload, the AZ that binds the pods and the pod count of each batch."""
        batches = []
        for index, by_zone in enumerate(waiting):
            for zone, count in by_zone.items():
                parts = min(count, self.batches)
                if parts:
                    batches += [(index, zone, (count + part) // parts) for part in range(parts)]
        self.random.shuffle(batches)
        return batches
