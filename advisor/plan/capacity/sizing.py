"""Computes how many nodes each group needs for a workload, and which resource is the limit.

This module is pure arithmetic and does not read designs. The caller provides each group's
allocatable resources, AZs and size limit.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache
from math import inf
from operator import mul
from typing import Final, NamedTuple

from advisor.plan.layout import count_per_zone

_ZERO: Final = Decimal(0)
_MAX_NODES: Final = 1_000_000
"""The node count beyond which a workload is treated as impossible to fit."""


@dataclass(frozen=True, slots=True)
class ResourceAmounts:
    """The vCPUs, memory in GiB, pods and EBS volumes of a node, a cluster or a workload."""

    vcpus: Decimal
    memory_gib: Decimal
    pods: Decimal
    volumes: Decimal = _ZERO

    def __add__(self, other: ResourceAmounts) -> ResourceAmounts:
        return ResourceAmounts(
            self.vcpus + other.vcpus,
            self.memory_gib + other.memory_gib,
            self.pods + other.pods,
            self.volumes + other.volumes,
        )

    def __sub__(self, other: ResourceAmounts) -> ResourceAmounts:
        """Subtract each amount, with a floor of zero."""
        return ResourceAmounts(
            max(_ZERO, self.vcpus - other.vcpus),
            max(_ZERO, self.memory_gib - other.memory_gib),
            max(_ZERO, self.pods - other.pods),
            max(_ZERO, self.volumes - other.volumes),
        )

    def times(self, factor: Decimal | int) -> ResourceAmounts:
        """Return every amount multiplied by ``factor``."""
        return ResourceAmounts(*(amount * factor for _, amount in self.list_amounts()))

    def list_amounts(self) -> tuple[tuple[str, Decimal], ...]:
        """Return the name and value of every amount."""
        return (
            ("CPU", self.vcpus),
            ("memory", self.memory_gib),
            ("pods", self.pods),
            ("volumes", self.volumes),
        )

    def compute_shares_of(self, total: ResourceAmounts) -> dict[str, Decimal]:
        """Return each amount as a fraction of ``total``; infinite if ``total`` has none of it."""
        totals = dict(total.list_amounts())
        return {
            name: _divide_or_infinity(amount, totals[name]) for name, amount in self.list_amounts()
        }


class ScalableGroup(NamedTuple):
    """A group of identical nodes, with its current size, size limit and AZs."""

    name: str
    size: int
    max_size: int | None = None
    """The size limit: None for unlimited, or equal to ``size`` for a fixed group."""
    zones: tuple[str, ...] = ("",)


class Demand(NamedTuple):
    """An amount that node groups must provide together, and what one node of each provides."""

    resource: str
    amount: int
    per_node: tuple[int, ...]
    """The amount that one node provides, in the order of the groups."""


class Bottleneck(NamedTuple):
    """The resource that is in shortest supply."""

    utilization: float
    """The demand divided by the supply. Above 1, the workload does not fit."""
    resource: str
    failed_zone: str
    """The AZ whose outage leads to this utilization; empty if no outage is modeled."""


class SizingResult(NamedTuple):
    """The size of each group, and whether those sizes fit the workload."""

    sizes: Mapping[str, int]
    enough: bool
    """Whether the workload fits. If not, no allowed size of these groups fits it."""
    limit: str
    """The limiting resource: CPU, memory, pods or volumes."""
    zone: str
    """The AZ whose outage removes the most capacity; empty if no outage is modeled."""

    @property
    def node_count(self) -> int:
        """The total number of nodes."""
        return sum(self.sizes.values())


# Most design changes do not affect sizing, so a search repeats the same calls.
@lru_cache(maxsize=1_024)
def size_groups_for_demands(
    demands: tuple[Demand, ...], groups: tuple[ScalableGroup, ...], zone_outage: bool
) -> SizingResult:
    """Return the smallest sizes that meet all demands, growing ``groups`` evenly.

    Limited groups grow in proportion to their remaining headroom, and unlimited groups in
    proportion to their size. With ``zone_outage``, the demands must be met after any one AZ fails.
    The result is a lower bound, because real pods do not pack perfectly.
    """
    weights = [_compute_growth_weight(group) for group in groups]
    find_bottleneck = build_bottleneck_finder(demands, groups, zone_outage=zone_outage)

    def is_enough(added_nodes: int) -> bool:
        return find_bottleneck(_distribute_nodes(added_nodes, groups, weights)).utilization <= 1

    is_unlimited = any(group.max_size is None for group in groups)
    max_added_nodes = _MAX_NODES if is_unlimited else sum(weights)
    added_nodes = find_smallest_satisfying(is_enough, max_added_nodes)
    enough = added_nodes is not None
    if added_nodes is None:
        # No size is enough, so report the maximum sizes, or the current ones if there is no limit.
        added_nodes = 0 if is_unlimited else max_added_nodes
    sizes = _distribute_nodes(added_nodes, groups, weights)
    bottleneck = find_bottleneck(sizes)
    sizes_by_name = {group.name: size for group, size in zip(groups, sizes, strict=True)}
    return SizingResult(sizes_by_name, enough, bottleneck.resource, bottleneck.failed_zone)


def _compute_growth_weight(group: ScalableGroup) -> int:
    """Return a group's relative share of new nodes: its headroom or, if unlimited, its size."""
    if group.max_size is None:
        return max(1, group.size)
    return max(0, group.max_size - group.size)


def _distribute_nodes(
    added_nodes: int, groups: Sequence[ScalableGroup], weights: Sequence[int]
) -> list[int]:
    """Return the group sizes after sharing out ``added_nodes`` by weight, rounding up."""
    total_weight = sum(weights)
    if not total_weight:
        return [group.size for group in groups]
    sizes = []
    for group, weight in zip(groups, weights, strict=True):
        size = group.size + (added_nodes * weight + total_weight - 1) // total_weight
        if group.max_size is not None and size > group.max_size:
            size = max(group.size, group.max_size)
        sizes.append(size)
    return sizes


def build_bottleneck_finder(
    demands: Sequence[Demand], groups: Sequence[ScalableGroup], *, zone_outage: bool
) -> Callable[[Sequence[int]], Bottleneck]:
    """Return a function that takes the size of each group and finds the bottleneck.

    With ``zone_outage``, the function lets each AZ fail in turn and returns the worst case.
    """
    failed_zones = [""]
    if zone_outage:
        failed_zones = sorted({zone for group in groups for zone in group.zones})

    def find_bottleneck(sizes: Sequence[int]) -> Bottleneck:
        worst_utilization, worst_resource, worst_zone = 0.0, "CPU", ""
        for zone in failed_zones:
            running_nodes = sizes
            if zone_outage:
                running_nodes = [
                    size - count_per_zone(size, group.zones).get(zone, 0)
                    for group, size in zip(groups, sizes, strict=True)
                ]
            for resource, amount, per_node in demands:
                supply = sum(map(mul, running_nodes, per_node))
                utilization = amount / supply if supply else inf
                if utilization > worst_utilization:
                    worst_utilization, worst_resource, worst_zone = utilization, resource, zone
        return Bottleneck(worst_utilization, worst_resource, worst_zone)

    return find_bottleneck


def find_smallest_satisfying(condition: Callable[[int], bool], maximum: int) -> int | None:
    """Return the smallest number from 0 to ``maximum`` that meets ``condition``, or None.

    This is a binary search, so every larger number must meet the condition too.
    """
    high = 0
    while not condition(high):
        if high >= maximum:
            return None
        high = min(maximum, max(1, high * 2))
    low = high // 2
    while low < high:
        middle = (low + high) // 2
        if condition(middle):
            high = middle
        else:
            low = middle + 1
    return high


def _divide_or_infinity(part: Decimal, whole: Decimal) -> Decimal:
    if not whole:
        return Decimal("Infinity") if part else _ZERO
    return part / whole
