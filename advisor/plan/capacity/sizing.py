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

_NOTHING: Final = Decimal(0)
_MAX_NODES: Final = 1_000_000
"""The node count beyond which a workload is treated as impossible to fit."""


@dataclass(frozen=True, slots=True)
class ResourceAmounts:
    """The vCPUs, memory in GiB, pods and EBS volumes of a node, a cluster or a workload."""

    vcpus: Decimal
    memory_gib: Decimal
    pods: Decimal
    volumes: Decimal = _NOTHING

    def __add__(self, other: ResourceAmounts) -> ResourceAmounts:
        pairs = zip(self.each(), other.each(), strict=True)
        return ResourceAmounts(*(a + b for (_, a), (_, b) in pairs))

    def __sub__(self, other: ResourceAmounts) -> ResourceAmounts:
        """Subtract each amount, with a floor of zero."""
        pairs = zip(self.each(), other.each(), strict=True)
        return ResourceAmounts(*(max(_NOTHING, a - b) for (_, a), (_, b) in pairs))

    def times(self, factor: Decimal | int) -> ResourceAmounts:
        """Return every amount multiplied by ``factor``."""
        return ResourceAmounts(*(amount * factor for _, amount in self.each()))

    def each(self) -> tuple[tuple[str, Decimal], ...]:
        """Return the name and value of every amount."""
        return (
            ("CPU", self.vcpus),
            ("memory", self.memory_gib),
            ("pods", self.pods),
            ("volumes", self.volumes),
        )

    def shares_of(self, whole: ResourceAmounts) -> dict[str, Decimal]:
        """Return each amount as a fraction of ``whole``; infinite if ``whole`` has none of it."""
        pairs = zip(self.each(), whole.each(), strict=True)
        return {
            name: _divide_or_infinity(part, all_of_it) for (name, part), (_, all_of_it) in pairs
        }


class ScalableGroup(NamedTuple):
    """A group of identical nodes, with its current size, size limit and AZs."""

    name: str
    size: int
    most: int | None = None
    """The size limit: None for unlimited, or equal to ``size`` for a fixed group."""
    zones: tuple[str, ...] = ("",)


class Demand(NamedTuple):
    """An amount that node groups must provide together, and what one node of each provides."""

    resource: str
    amount: int
    per_node: tuple[int, ...]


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
    def machines(self) -> int:
        """The total number of nodes."""
        return sum(self.sizes.values())


# Most design changes do not affect sizing, so a search repeats the same calls.
@lru_cache(maxsize=1_024)
def size_groups_for_demands(
    demands: tuple[Demand, ...], groups: tuple[ScalableGroup, ...], lose_a_zone: bool
) -> SizingResult:
    """Return the smallest sizes that meet all demands, growing ``groups`` evenly.

    Limited groups grow in proportion to their remaining headroom, and unlimited groups in
    proportion to their size. With ``lose_a_zone``, the demands must be met after any one AZ fails.
    Perfect bin packing is assumed, so the result is a lower bound.
    """
    room = [
        max(1, group.size) if group.most is None else max(0, group.most - group.size)
        for group in groups
    ]
    whole = sum(room)

    def grown(steps: int) -> list[int]:
        if not whole:
            return [group.size for group in groups]
        counts = [
            group.size - (-steps * part // whole) for group, part in zip(groups, room, strict=True)
        ]
        return [
            count if group.most is None else min(count, max(group.size, group.most))
            for group, count in zip(groups, counts, strict=True)
        ]

    scarcest = build_bottleneck_finder(demands, groups, lose_a_zone=lose_a_zone)
    endless = any(group.most is None for group in groups)
    steps = find_smallest_satisfying(
        lambda steps: scarcest(grown(steps))[0] <= 1, _MAX_NODES if endless else whole
    )
    sizes = grown(whole if steps is None and not endless else steps or 0)
    _, limit, zone = scarcest(sizes)
    named = {group.name: size for group, size in zip(groups, sizes, strict=True)}
    return SizingResult(named, steps is not None, limit, zone)


def build_bottleneck_finder(
    demands: Sequence[Demand], groups: Sequence[ScalableGroup], *, lose_a_zone: bool
) -> Callable[[Sequence[int]], tuple[float, str, str]]:
    """Build a function from group sizes to the highest utilization, its resource and failed AZ."""
    zones = sorted({zone for group in groups for zone in group.zones}) if lose_a_zone else [""]

    def scarcest(sizes: Sequence[int]) -> tuple[float, str, str]:
        worst = (0.0, "CPU", "")
        for lost in zones:
            counts = [
                size - count_per_zone(size, group.zones).get(lost, 0) if lose_a_zone else size
                for group, size in zip(groups, sizes, strict=True)
            ]
            for name, amount, per_node in demands:
                there = sum(map(mul, counts, per_node))
                share = amount / there if there else inf
                if share > worst[0]:
                    worst = (share, name, lost)
        return worst

    return scarcest


def find_smallest_satisfying(holds: Callable[[int], bool], most: int) -> int | None:
    """Return the smallest number up to ``most`` that satisfies the monotonic ``holds``, or None."""
    high = 0
    while not holds(high):
        if high >= most:
            return None
        high = min(most, max(1, high * 2))
    low = high // 2
    while low < high:
        middle = (low + high) // 2
        low, high = (low, middle) if holds(middle) else (middle + 1, high)
    return high


def _divide_or_infinity(part: Decimal, whole: Decimal) -> Decimal:
    if not whole:
        return Decimal("Infinity") if part else _NOTHING
    return part / whole
