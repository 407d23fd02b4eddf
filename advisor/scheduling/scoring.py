"""Chooses a node for each pod of one workload, as the default kube-scheduler profile scores nodes.

Four plugins decide (kubernetes, pkg/scheduler/framework/plugins): NodeResourcesFit prefers the
least allocated node, NodeResourcesBalancedAllocation the node whose CPU and memory are used most
evenly, and PodTopologySpread, with twice their weight, the node and AZ with the fewest replicas.
TaintToleration, with three times their weight, avoids nodes with a PreferNoSchedule taint.

One ``propose`` runs these loops for millions of nodes, so they avoid calls and temporary objects.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from heapq import heappop, heappush
from math import inf, log
from typing import Final

from advisor.scheduling.free_resources import FreeResources
from advisor.scheduling.node_set import NodeSet
from advisor.scheduling.spread import NodeClass, SpreadLimits
from advisor.scheduling.workload import Workload

_TAINT_WEIGHT: Final = 3
_SPREAD_WEIGHT: Final = 2
_DEFAULT_SPREAD_OFFSET: Final = (3 - 1) + (5 - 1)
"""The default constraints have a maxSkew of 3 across nodes and 5 across AZs."""
_SCORE_RESOLUTION: Final = 0.02
"""Each plugin's score is a whole number up to 100, so closer nodes tie."""


class NodeQueue:
    """The feasible nodes for one workload, from which the best one is taken for each pod.

    Nodes in one AZ that run equally many replicas have the same spread score, so only the best node
    of each such class is compared.
    """

    __slots__ = ("_classes", "_draw", "_free", "_node_facts", "_replicas", "_size", "_workload")

    def __init__(
        self,
        workload: Workload,
        nodes: NodeSet,
        free: FreeResources,
        replicas: Mapping[int, int],
        draw: Callable[[], float] | None,
    ) -> None:
        """``replicas`` counts the pods on each node. ``draw`` returns the numbers to break ties."""
        self._workload = workload
        self._node_facts = nodes.facts
        self._free = free
        self._replicas = replicas
        self._draw = draw
        self._classes: dict[NodeClass, list[tuple[float, int]]] = {}
        self._size = 0

    def add_nodes(self, nodes: Sequence[int]) -> None:
        """Score those of ``nodes`` that have space for a pod."""
        workload, free, classes, draw = self._workload, self._free, self._classes, self._draw
        if workload.rare_requests:
            nodes = free.list_nodes_with_rare_resources(workload, nodes)
        free_cpu, free_memory, free_pods = free.cpu, free.memory, free.pods
        facts, replicas, avoided = self._node_facts, self._replicas, workload.avoided_groups
        for node in nodes:
            cpu_left = free_cpu[node] - workload.cpu
            memory_left = free_memory[node] - workload.memory
            if cpu_left < 0 or memory_left < 0 or free_pods[node] < workload.pod_slots:
                continue
            group, zone, all_cpu, all_memory = facts[node]
            cpu, memory = cpu_left / all_cpu, memory_left / all_memory
            score = (cpu + memory) * 0.5 + 1.0 - abs(cpu - memory) * 0.5
            if avoided and group in avoided:
                score -= _TAINT_WEIGHT
            if draw:
                score += draw() * _SCORE_RESOLUTION
            key = zone, replicas.get(node, 0)
            heap = classes.get(key)
            if heap is None:
                classes[key] = [(-score, node)]
            else:
                heappush(heap, (-score, node))
            self._size += 1

    def restart(self, replicas: Mapping[int, int]) -> None:
        """Continue with an equal workload that has no pods yet. Unused nodes keep their score."""
        used, self._replicas = list(self._replicas), replicas
        self._classes = {key: heap for key, heap in self._classes.items() if not key[1]}
        self._size = sum(map(len, self._classes.values()))
        self.add_nodes(used)

    def take_best_node(
        self, per_zone: Mapping[str, int], limits: SpreadLimits | None
    ) -> int | None:
        """Remove and return the best node that ``limits`` leave open."""
        classes = self._classes
        keys = limits.list_open_classes(classes, per_zone) if limits else classes
        if not keys:
            return None
        if self._workload.has_default_spread and self._replicas:
            best = self._choose_spread_class(keys, per_zone)
        else:
            _, best = min([(classes[key][0][0], key) for key in keys])
        heap = classes[best]
        _, node = heappop(heap)
        if not heap:
            del classes[best]
        self._size -= 1
        return node

    def _choose_spread_class(
        self, keys: Collection[NodeClass], per_zone: Mapping[str, int]
    ) -> NodeClass:
        """Return the class with the best node after a penalty for replicas on it and in its AZ."""
        zones = set()
        for zone, _ in keys:
            zones.add(zone)
        node_weight, zone_weight = log(self._size + 2), log(len(zones) + 2)
        most_crowding = 0.0
        for zone, replicas in keys:
            crowding = replicas * node_weight + per_zone[zone] * zone_weight
            if crowding > most_crowding:
                most_crowding = crowding
        scale = _SPREAD_WEIGHT / (most_crowding + _DEFAULT_SPREAD_OFFSET)
        best, lowest = ("", 0), inf
        for key in keys:
            zone, replicas = key
            crowding = replicas * node_weight + per_zone[zone] * zone_weight
            rank = self._classes[key][0][0] + crowding * scale
            if rank < lowest or (rank == lowest and key < best):
                best, lowest = key, rank
        return best
