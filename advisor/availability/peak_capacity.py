"""Models the worker nodes that run at peak demand.

Capacity is measured as a fraction of peak CPU and memory demand. The scarcer resource is the limit.
"""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from advisor.errors import AdvisorError
from advisor.plan.nodes.node_groups import NodeGroup

Shares = tuple[float, ...]
"""Fractions of peak demand, one for each requested resource."""

_ROUNDING = 1e-9
"""The tolerance for float error: a shortfall below one billionth of the peak is ignored."""


class NodeScaling(StrEnum):
    """The autoscaler that adds nodes after a failure."""

    NONE = "none"
    CLUSTER_AUTOSCALER = "cluster_autoscaler"
    KARPENTER = "karpenter"
    AUTO = "auto"


class CpuAndMemory(NamedTuple):
    """A node's allocatable resources or a workload's requests. Zero memory is ignored."""

    vcpu: float
    memory_gib: float = 0.0


class WorkerGroup(NamedTuple):
    """The nodes of one node group in one AZ, at minimum size.

    ``max_nodes`` is the limit in this AZ, or None if unlimited. ``spot_share`` is the Spot fraction
    of the nodes above ``on_demand``. ``from_other_zones`` is how many extra nodes a multi-AZ group
    can launch here when other AZs fail. ``refilled``: an Auto Scaling group replaces failed nodes.
    ``dedicated``: the nodes are tainted. ``drained_together`` is the rolling update batch size.
    ``replaced_first``: a replacement is launched before each node is drained.
    """

    zone: str
    nodes: int
    node: CpuAndMemory
    max_nodes: int | None = None
    on_demand: float = 0.0
    spot_share: float = 0.0
    from_other_zones: int = 0
    pool: str = ""
    refilled: bool = True
    dedicated: bool = False
    drained_together: int = 1
    replaced_first: bool = True
    node_group: NodeGroup | None = None
    """The deployed group of these nodes; if set, its rounding decides how many are Spot."""
    spot_types: int = 1
    """The number of instance types. EC2 reclaims Spot capacity for one type at a time."""


class ScaledWorkerGroup(NamedTuple):
    """A worker group at peak demand. Node counts are fractional if the group has scaled up.

    A tainted group serves none of the peak.
    """

    group: WorkerGroup
    nodes: float
    spot: float
    most: float
    """The maximum number of nodes in this AZ."""
    carries: Shares
    """The fraction of peak demand that one node serves."""
    blind: float
    """The fraction of all pods that run on one node."""


class PeakCapacity(NamedTuple):
    """The worker nodes after scaling to peak demand.

    An undersized cluster is treated as if it had scaled to the peak. Insufficient capacity in
    normal operation is reported as a finding, not as downtime.
    """

    parts: tuple[ScaledWorkerGroup, ...]
    """One entry per worker group, in the same order."""
    carries: Shares

    @property
    def nodes(self) -> float:
        """The total number of nodes."""
        return sum(part.nodes for part in self.parts)

    @property
    def zones(self) -> tuple[str, ...]:
        """The sorted AZs that have workers."""
        return tuple(sorted({part.group.zone for part in self.parts}))

    def short(self, lost: Shares) -> float:
        """Return the fraction of peak demand that is unserved without the capacity ``lost``."""
        return compute_unserved_fraction(
            tuple(all_ - gone for all_, gone in zip(self.carries, lost, strict=True))
        )


def compute_unserved_fraction(left: Shares) -> float:
    """Return the fraction of peak demand that the remaining capacity ``left`` cannot serve."""
    missing = 1 - min(left, default=1.0)
    return min(1.0, missing) if missing > _ROUNDING else 0.0


@lru_cache(maxsize=512)
def scale_workers_to_peak(workers: tuple[WorkerGroup, ...], peak: CpuAndMemory) -> PeakCapacity:
    """Scale ``workers`` to serve ``peak`` with no failures.

    Tainted nodes serve none of the peak, unless all nodes are tainted.

    Raises:
        AdvisorError: There are no workers, or a count, size or demand is invalid.
    """
    _validate_workers_and_peak(workers, peak)
    taking = list_untainted_group_indexes(workers)
    each = [_node_fraction_of_peak(workers[place].node, peak) for place in taking]
    nodes = _compute_peak_node_counts([workers[place] for place in taking], each)
    carries = sum_capacity(zip(nodes, each, strict=True))
    grown = dict(zip(taking, zip(nodes, each, strict=True), strict=True))
    nothing = tuple(0.0 for _ in carries)
    sizes: dict[NodeGroup | None, float] = {}
    for place, group in enumerate(workers):
        count = grown[place][0] if place in grown else group.nodes
        sizes[group.node_group] = sizes.get(group.node_group, 0.0) + count
    parts = []
    for place, group in enumerate(workers):
        count, shares = grown.get(place, (float(group.nodes), nothing))
        blind = shares[0] / carries[0] if shares else 1 / sum(nodes)
        spot = _count_spot(group, count, sizes[group.node_group])
        parts.append(
            ScaledWorkerGroup(
                group, count, spot, max(count, _max_nodes_including_failover(group)), shares, blind
            )
        )
    return PeakCapacity(tuple(parts), carries)


def _count_spot(workers: WorkerGroup, nodes: float, group_size: float) -> float:
    """The Spot nodes among ``nodes`` in one zone, of a group with ``group_size`` in all zones.

    A fractional size is interpolated between the two whole sizes around it.
    """
    group = workers.node_group
    if group is None or not nodes:
        return max(0.0, nodes - workers.on_demand) * workers.spot_share
    whole, fraction = divmod(round(group_size, 9), 1)
    below, above = group.count_spot(int(whole)), group.count_spot(int(whole) + 1)
    return (below + (above - below) * fraction) * nodes / group_size


def list_untainted_group_indexes(workers: tuple[WorkerGroup, ...]) -> list[int]:
    """Return the indexes of the untainted groups, or of all groups if every one is tainted."""
    found = [place for place, group in enumerate(workers) if not group.dedicated]
    return found or list(range(len(workers)))


def sum_capacity(amounts: Iterable[tuple[float, Shares]]) -> Shares:
    """Return the total capacity of (node count, capacity per node) pairs."""
    scaled = [[count * share for share in shares] for count, shares in amounts]
    return tuple(sum(column) for column in zip(*scaled, strict=True))


def _node_fraction_of_peak(node: CpuAndMemory, peak: CpuAndMemory) -> Shares:
    return tuple(has / asked for has, asked in zip(node, peak, strict=True) if asked)


def _compute_peak_node_counts(groups: list[WorkerGroup], each: list[Shares]) -> list[float]:
    """Return each group's node count after scaling to peak demand.

    Groups grow toward the same fraction of their limits, lowest first, which keeps AZs balanced. No
    group shrinks.
    """
    limits = [_get_growth_limit(group) for group in groups]
    if not any(limits):
        limits = [1.0 for _ in groups]
    level = max(
        (
            _compute_required_fill_level(groups, limits, [shares[i] for shares in each])
            for i in range(len(each[0]))
        ),
        default=0.0,
    )
    nodes = [max(float(g.nodes), level * most) for g, most in zip(groups, limits, strict=True)]
    return (
        nodes if any(nodes) else [most / sum(limits) for most in limits]
    )  # one node if there is no demand


def _compute_required_fill_level(
    groups: list[WorkerGroup], limits: list[float], carries: list[float]
) -> float:
    """Return the fraction of its limit that each group must reach to serve one resource's peak."""
    rows = [
        (group.nodes / most, group.nodes * share, most * share)
        for group, most, share in zip(groups, limits, carries, strict=True)
        if most
    ]
    kept = sum(group.nodes * share for group, share in zip(groups, carries, strict=True))
    if kept >= 1:
        return 0.0
    growing, level = 0.0, 0.0
    for reached, now, at_most in sorted(rows):
        if growing and level <= reached:
            break
        kept, growing = kept - now, growing + at_most
        level = (1 - kept) / growing
    return level


def _get_growth_limit(group: WorkerGroup) -> float:
    """Return a group's node limit. An unlimited group uses twice its size, and at least one."""
    return float(max(1, 2 * group.nodes) if group.max_nodes is None else group.max_nodes)


def _max_nodes_including_failover(group: WorkerGroup) -> float:
    return float("inf") if group.max_nodes is None else group.max_nodes + group.from_other_zones


def _validate_workers_and_peak(workers: tuple[WorkerGroup, ...], peak: CpuAndMemory) -> None:
    if not workers:
        raise AdvisorError(
            "Cannot estimate workload availability: the design has no worker nodes.",
            hint="Add at least one node group.",
        )
    sizes_make_sense = all(
        group.nodes >= 0 and group.node.vcpu > 0 and (group.node.memory_gib or not peak.memory_gib)
        for group in workers
    )
    if not sizes_make_sense or min(peak) < 0:
        raise AdvisorError(
            "Cannot estimate workload availability: node counts and peak demand must not be "
            "negative, and each node needs CPU and memory.",
            hint="Check the node group sizes and the workload's resource requests.",
        )
