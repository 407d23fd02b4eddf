"""A failure graph of components and k-of-n gates that evaluates many failures at once.

Health is a bit mask with one bit per failure scenario. A k-of-n gate adds its inputs' masks with
bitwise arithmetic, so all pairs of several hundred components take milliseconds.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

import networkx as nx


@dataclass(frozen=True, slots=True)
class ClusterComponent:
    """A component that can fail, or a gate that fails only through its dependencies.

    ``kind`` and ``zone`` determine the failure rate and recovery behavior. Gates have no ``kind``.
    """

    name: str
    title: str
    kind: str = ""
    zone: str = ""

    @property
    def can_be_lost(self) -> bool:
        """Whether this is a component that can fail directly, and not a gate."""
        return bool(self.kind)


class FailureGraph:
    """An acyclic graph of components and their run-time dependencies."""

    def __init__(self) -> None:
        self.parts: dict[str, ClusterComponent] = {}
        self._least: dict[str, int] = {}
        self._graph: nx.DiGraph = nx.DiGraph()

    def add(
        self,
        part: ClusterComponent,
        needs: Iterable[str] | Mapping[str, int] = (),
        *,
        least: int | None = None,
    ) -> str:
        """Add ``part``, which needs ``least`` of ``needs`` (default: all), and return its name.

        If ``needs`` is a mapping, each dependency counts with its weight.
        """
        weights = needs if isinstance(needs, Mapping) else dict.fromkeys(needs, 1)
        self.parts[part.name] = part
        self._graph.add_node(part.name)
        self._graph.add_weighted_edges_from((part.name, need, w) for need, w in weights.items())
        self._least[part.name] = sum(weights.values()) if least is None else least
        return part.name

    def gate(
        self,
        name: str,
        title: str,
        needs: Iterable[str] | Mapping[str, int],
        *,
        least: int | None = None,
    ) -> str:
        """Add a gate, which fails only through its dependencies, and return its name."""
        return self.add(ClusterComponent(name, title), needs, least=least)

    @cached_property
    def order(self) -> tuple[str, ...]:
        """All names in topological order, dependencies first."""
        return tuple(reversed(list(nx.topological_sort(self._graph))))

    def needs(self, name: str) -> tuple[str, ...]:
        """Return the direct dependencies of a component."""
        return tuple(self._graph.successors(name))

    def list_dependencies(self, names: Iterable[str]) -> list[str]:
        """Return the components that can fail and that any of ``names`` is or depends on."""
        reached = {each for name in names for each in (name, *nx.descendants(self._graph, name))}
        return [name for name, part in self.parts.items() if part.can_be_lost and name in reached]

    def carried(self, name: str, works: Mapping[str, int]) -> float:
        """Return a gate's healthy weight as a fraction of its required weight; 1 is just enough.

        ``works`` must describe a single failure scenario.
        """
        needs = self._graph[name].items()
        there = sum(edge["weight"] for need, edge in needs if works[need])
        return there / self._least[name] if self._least[name] else float("inf")

    def working(self, name: str, works: Mapping[str, int]) -> tuple[int, int]:
        """Return the healthy and total weight of a component's dependencies in one scenario."""
        needs = self._graph[name].items()
        there = sum(edge["weight"] for need, edge in needs if works[need])
        return there, sum(edge["weight"] for _, edge in needs)

    def least(self, name: str) -> int:
        """Return the dependency weight that a component needs to keep working."""
        return self._least[name]

    def taken_by(self, lost: Collection[str]) -> frozenset[str]:
        """Return everything that stops working when ``lost`` fails, including ``lost``."""
        works = self.works([lost])
        return frozenset(name for name, mask in works.items() if not mask)

    def works(self, losses: Sequence[Collection[str]]) -> dict[str, int]:
        """Return a mask per component. Bit i is set if it works when ``losses[i]`` fails."""
        lost = dict.fromkeys(self.parts, 0)
        for position, names in enumerate(losses):
            for name in names:
                lost[name] |= 1 << position
        return self.works_without(lost, len(losses))

    def works_without(self, lost: Mapping[str, int], count: int) -> dict[str, int]:
        """Return health masks for ``count`` scenarios, given each component's failure mask."""
        always = (1 << count) - 1
        found: dict[str, int] = {}
        for name in self.order:
            needs = [(found[need], edge["weight"]) for need, edge in self._graph[name].items()]
            found[name] = _evaluate_threshold_gate(needs, self._least[name], always) & ~lost.get(
                name, 0
            )
        return found


def _evaluate_threshold_gate(needs: list[tuple[int, int]], least: int, always: int) -> int:
    """Return the mask of scenarios in which the healthy weights add up to at least ``least``."""
    whole = sum(weight for _, weight in needs)
    if least <= 0:
        return always
    if least == whole:
        return _and_masks(needs, always)
    if least <= min((weight for _, weight in needs), default=0):
        return _or_masks(needs)
    digits: list[int] = []
    for mask, weight in needs:
        _add_to_bit_sliced_sum(digits, mask, weight)
    more, same = 0, always
    for position in reversed(range(max(len(digits), least.bit_length()))):
        digit = digits[position] if position < len(digits) else 0
        if least >> position & 1:
            same &= digit
        else:
            more |= same & digit
            same &= ~digit
    return more | same


def _and_masks(needs: list[tuple[int, int]], always: int) -> int:
    for mask, _ in needs:
        always &= mask
    return always


def _or_masks(needs: list[tuple[int, int]]) -> int:
    found = 0
    for mask, _ in needs:
        found |= mask
    return found


def _add_to_bit_sliced_sum(digits: list[int], mask: int, weight: int) -> None:
    """Add ``weight`` to the bit-sliced sums in ``digits`` (lowest first) where ``mask`` is set."""
    for place in range(weight.bit_length()):
        carry = mask if weight >> place & 1 else 0
        position = place
        while carry:
            while len(digits) <= position:
                digits.append(0)
            digits[position], carry = digits[position] ^ carry, digits[position] & carry
            position += 1
