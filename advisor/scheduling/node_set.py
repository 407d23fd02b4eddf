"""The nodes of a simulated cluster, and which of them are open to a workload."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from copy import copy

from advisor.model.sections.shapes import PodShape
from advisor.scheduling.cluster import Node
from advisor.scheduling.eligibility import selects, tolerates

Places = frozenset[tuple[str, str]]
"""Pairs of a node group and an AZ."""
NodeFacts = tuple[str, str, int, int]
"""The node group, AZ, allocatable CPU and memory of a node. A plain tuple unpacks fastest."""


class NodeSet:
    """Nodes, of which some are cordoned or deleted. A node is identified by its index.

    A change returns a new set, so all arrival orders on the same nodes share what it has looked up.
    """

    def __init__(self, nodes: Iterable[Node]) -> None:
        self.nodes = list(nodes)
        self.facts = [_describe_node(node) for node in self.nodes]
        self._closed: frozenset[int] = frozenset()
        self._deleted: frozenset[int] = frozenset()
        self._open_nodes: dict[tuple[Places, str | None], list[int]] = {}

    def add_nodes(self, nodes: Sequence[Node]) -> NodeSet:
        """Return the set with more nodes."""
        after = self._copy()
        after.nodes = [*self.nodes, *nodes]
        after.facts = self.facts + [_describe_node(node) for node in nodes]
        return after

    def cordon_nodes(self, nodes: Collection[int]) -> NodeSet:
        """Return the set in which ``nodes`` take no pods, but still count as topology domains."""
        after = self._copy()
        after._closed = self._closed.union(nodes)
        return after

    def delete_nodes(self, nodes: Collection[int]) -> NodeSet:
        """Return the set without ``nodes``. The others keep their index."""
        after = self.cordon_nodes(nodes)
        after._deleted = self._deleted.union(nodes)
        return after

    def _copy(self) -> NodeSet:
        other = copy(self)
        other._open_nodes = {}
        return other

    def list_open_nodes(self, places: Places, only_zone: str | None = None) -> list[int]:
        """Return the schedulable nodes in ``places``. Callers must not change the list."""
        found = self._open_nodes.get((places, only_zone))
        if found is None:
            found = []
            for index, (group, zone, _, _) in enumerate(self.facts):
                is_wanted = (group, zone) in places and only_zone in (None, zone)
                if is_wanted and index not in self._closed:
                    found.append(index)
            self._open_nodes[places, only_zone] = found
        return found

    def list_spread_domains(self, shape: PodShape) -> list[int]:
        """Return the nodes that the pods' topology spread constraints count."""
        honors_taints = shape.spread_honors_taints
        # Cordoning a node taints it.
        ignored = self._closed if honors_taints else self._deleted
        domains = []
        for index, (template, zone) in enumerate(self.nodes):
            if index in ignored or not selects(shape, template, zone):
                continue
            if not honors_taints or tolerates(shape, template.taints):
                domains.append(index)
        return domains


def _describe_node(node: Node) -> NodeFacts:
    template, zone = node
    # Scores divide by these amounts.
    return template.group, zone, template.allocatable.cpu or 1, template.allocatable.memory or 1
