"""The fleet that carries a load: how many machines of each group it takes, and what runs out first.

Pure arithmetic over what one machine leaves to pods. It knows nothing of designs: whoever sizes a
fleet says what the machines carry, where they stand, and how far each group may grow.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from decimal import ROUND_CEILING, Decimal
from functools import lru_cache
from math import inf
from typing import Final, NamedTuple

from advisor.plan.layout import spread

_NOTHING: Final = Decimal(0)
_FINE: Final = 1_000_000_000
_ENDLESS: Final = 1_000_000
"""Machines beyond which a load is taken for one that nothing carries."""


@dataclass(frozen=True, slots=True)
class Amounts:
    """CPU in vCPUs, memory in GiB, pods, EBS volumes: of a node, a fleet, or a workload."""

    vcpus: Decimal
    memory_gib: Decimal
    pods: Decimal
    volumes: Decimal = _NOTHING

    def __add__(self, other: Amounts) -> Amounts:
        pairs = zip(self.each(), other.each(), strict=True)
        return Amounts(*(a + b for (_, a), (_, b) in pairs))

    def __sub__(self, other: Amounts) -> Amounts:
        """The difference, nowhere below zero."""
        pairs = zip(self.each(), other.each(), strict=True)
        return Amounts(*(max(_NOTHING, a - b) for (_, a), (_, b) in pairs))

    def times(self, factor: Decimal | int) -> Amounts:
        """All of them multiplied."""
        return Amounts(*(amount * factor for _, amount in self.each()))

    def each(self) -> tuple[tuple[str, Decimal], ...]:
        """All of them with their names."""
        return (
            ("CPU", self.vcpus),
            ("memory", self.memory_gib),
            ("pods", self.pods),
            ("volumes", self.volumes),
        )

    def shares_of(self, whole: Amounts) -> dict[str, Decimal]:
        """Each as a share of ``whole``; where there is none of that, the share is infinite."""
        pairs = zip(self.each(), whole.each(), strict=True)
        return {name: _share(part, all_of_it) for (name, part), (_, all_of_it) in pairs}


class Group(NamedTuple):
    """Equal machines: what each of them carries, how many there are, and how many there may be."""

    name: str
    carries: Amounts
    size: int
    most: int | None = None
    """None: as many as it takes. The same as ``size``: it does not grow."""
    zones: tuple[str, ...] = ("",)


class Fleet(NamedTuple):
    """Machines of each group, and how they stand to the load."""

    sizes: Mapping[str, int]
    enough: bool
    """Whether it carries the load; if not, nothing that these groups may become does."""
    limit: str
    """What runs out first: CPU, memory, pods or volumes."""
    zone: str
    """The zone that hurts most when it is gone; empty when none has to be lost."""

    @property
    def machines(self) -> int:
        """All of them together."""
        return sum(self.sizes.values())


def fleet_for(load: Amounts, groups: Sequence[Group], *, lose_a_zone: bool = False) -> Fleet:
    """The smallest fleet that carries ``load``, grown evenly from the sizes that ``groups`` have.

    Groups with a limit grow by the room they have left, those without by their size. With
    ``lose_a_zone`` the load must fit into what is left when any one zone is gone. A packing without
    waste is assumed: this is the least.
    """
    return _fleet_for(load, tuple(groups), lose_a_zone)


# Most answers leave machines and load as they are, and a search asks for the same fleets again.
@lru_cache(maxsize=1_024)
def _fleet_for(load: Amounts, groups: tuple[Group, ...], lose_a_zone: bool) -> Fleet:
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

    scarcest = _scarcest(load, groups, lose_a_zone=lose_a_zone)
    endless = any(group.most is None for group in groups)
    steps = _first(lambda steps: scarcest(grown(steps))[0] <= 1, _ENDLESS if endless else whole)
    sizes = grown(whole if steps is None and not endless else steps or 0)
    _, limit, zone = scarcest(sizes)
    named = {group.name: size for group, size in zip(groups, sizes, strict=True)}
    return Fleet(named, steps is not None, limit, zone)


def _scarcest(
    load: Amounts, groups: Sequence[Group], *, lose_a_zone: bool
) -> Callable[[Sequence[int]], tuple[float, str, str]]:
    """For groups of given sizes: the largest share ``load`` asks for, of what, without which zone.

    This is asked some ten times for each fleet. Whole billionths are exact enough, and many times
    faster than decimals.
    """
    carried = [
        [int((each * _FINE).to_integral_value(ROUND_CEILING)) for _, each in group.carries.each()]
        for group in groups
    ]
    asked = [(at, name, int(each * _FINE)) for at, (name, each) in enumerate(load.each()) if each]
    zones = sorted({zone for group in groups for zone in group.zones}) if lose_a_zone else [""]

    def scarcest(sizes: Sequence[int]) -> tuple[float, str, str]:
        worst = (0.0, "CPU", "")
        for lost in zones:
            counts = [
                size - spread(size, group.zones).get(lost, 0) if lose_a_zone else size
                for group, size in zip(groups, sizes, strict=True)
            ]
            for at, name, amount in asked:
                there = sum(n * each[at] for n, each in zip(counts, carried, strict=True))
                share = amount / there if there else inf
                if share > worst[0]:
                    worst = (share, name, lost)
        return worst

    return scarcest


def _first(holds: Callable[[int], bool], most: int) -> int | None:
    """The smallest number up to ``most`` from which on ``holds`` is true; ``None`` without one."""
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


def _share(part: Decimal, whole: Decimal) -> Decimal:
    if not whole:
        return Decimal("Infinity") if part else _NOTHING
    return part / whole
