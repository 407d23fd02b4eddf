"""Finds the single components and pairs whose failure causes an outage."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations

from advisor.topology.graph import FailureGraph

MINUTES_PER_YEAR = 525_600


@dataclass(frozen=True, slots=True)
class WeakPoint:
    """One or two components whose failure causes an API, workload or data outage.

    ``minutes`` is the expected downtime per year, or None if a failure rate is unknown.
    """

    parts: tuple[str, ...]
    takes: tuple[str, ...]
    minutes: float | None


def weak_points(
    graph: FailureGraph, answers: Sequence[str], down: Mapping[str, float]
) -> tuple[WeakPoint, ...]:
    """Return the components, then the pairs, whose failure breaks one of ``answers``, worst first.

    ``down`` is the fraction of a year that each kind of component is down. A pair is listed only
    for outages that neither of its components causes alone.
    """
    parts = graph.list_dependencies(answers)
    if not parts:
        return ()
    pairs = list(combinations(range(len(parts)), 2))
    works = graph.works_without(_build_failure_masks(parts, pairs), len(parts) + len(pairs))
    text = {answer: f"{works[answer]:0{len(parts) + len(pairs)}b}"[::-1] for answer in answers}
    taken: dict[tuple[int, ...], list[str]] = {}
    for answer in answers:
        alone = {i for i in range(len(parts)) if text[answer][i] == "0"}
        for i in alone:
            taken.setdefault((i,), []).append(answer)
        at = text[answer].find("0", len(parts))
        while at >= 0:
            pair = pairs[at - len(parts)]
            if alone.isdisjoint(pair):
                taken.setdefault(pair, []).append(answer)
            at = text[answer].find("0", at + 1)
    found = (
        WeakPoint(
            tuple(parts[i] for i in which),
            tuple(takes),
            _estimate_downtime_minutes(graph, down, which, parts),
        )
        for which, takes in taken.items()
    )
    return tuple(sorted(found, key=lambda point: (len(point.parts), -(point.minutes or 0))))


def _build_failure_masks(parts: Sequence[str], pairs: Sequence[tuple[int, int]]) -> dict[str, int]:
    """Return each component's failure mask over all single failures, followed by all pairs."""
    size = (len(parts) + len(pairs)) // 8 + 1
    bits = [bytearray(size) for _ in parts]
    for i in range(len(parts)):
        bits[i][i >> 3] |= 1 << (i & 7)
    for at, (one, other) in enumerate(pairs, start=len(parts)):
        byte, bit = at >> 3, 1 << (at & 7)
        bits[one][byte] |= bit
        bits[other][byte] |= bit
    return {name: int.from_bytes(mask, "little") for name, mask in zip(parts, bits, strict=True)}


def _estimate_downtime_minutes(
    graph: FailureGraph, down: Mapping[str, float], which: Sequence[int], parts: Sequence[str]
) -> float | None:
    minutes = float(MINUTES_PER_YEAR)
    for place in which:
        share = down.get(graph.parts[parts[place]].kind)
        if share is None:
            return None
        minutes *= share
    return minutes
