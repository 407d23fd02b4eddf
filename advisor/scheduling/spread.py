"""The limits that required topology spread constraints and AZ anti-affinity put on one workload."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from math import inf

from advisor.model.sections.shapes import PodShape

NodeClass = tuple[str, int]
"""An AZ, and the replicas that each of some nodes in it runs."""


def has_spread_limits(shape: PodShape) -> bool:
    """Return whether the running replicas can close an AZ or a node to the next one."""
    return bool(shape.zone_max_skew or shape.node_max_skew or shape.one_per_zone)


class SpreadLimits:
    """The replicas of one workload in each topology domain, and the limits that follow."""

    def __init__(
        self, shape: PodShape, zone_domains: Collection[str], replicas_by_node: Sequence[int]
    ) -> None:
        """Both arguments cover only the AZs and nodes that the constraints count."""
        self._shape = shape
        self._zone_domains = zone_domains
        self._nodes_by_replicas = Counter(replicas_by_node)

    def list_open_classes(
        self, classes: Iterable[NodeClass], per_zone: Mapping[str, int]
    ) -> list[NodeClass]:
        """Return those of ``classes`` whose nodes may take another replica."""
        zone_limit, node_limit = self.compute_zone_limit(per_zone), self._compute_node_limit()
        return [
            (zone, replicas)
            for zone, replicas in classes
            if per_zone[zone] < zone_limit and replicas < node_limit
        ]

    def _compute_node_limit(self) -> float:
        """Return the most replicas that one node may run after the next pod is placed."""
        skew = self._shape.node_max_skew
        if not skew:
            return inf
        return min(+self._nodes_by_replicas, default=0) + skew

    def compute_zone_limit(self, per_zone: Mapping[str, int]) -> float:
        """Return the most replicas that one AZ may run after the next pod is placed."""
        shape = self._shape
        if shape.one_per_zone:
            return 1
        if not shape.zone_max_skew:
            return inf
        if len(self._zone_domains) < max(1, shape.zone_min_domains):
            return shape.zone_max_skew
        return shape.zone_max_skew + min([per_zone[zone] for zone in self._zone_domains])

    def add_pod(self, replicas_on_node: int) -> None:
        """Count a new pod on a node that ran ``replicas_on_node`` replicas."""
        if self._shape.node_max_skew:
            self._nodes_by_replicas[replicas_on_node] -= 1
            self._nodes_by_replicas[replicas_on_node + 1] += 1
