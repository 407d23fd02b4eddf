"""The order in which findings are reported."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import groupby
from typing import NamedTuple

from advisor.resources import find_bundled_directory
from advisor.rules.rule import Finding, Severity

_SEVERITY_ORDER = {severity: position for position, severity in enumerate(Severity)}
ANY_FINDING = "*"


class Causation(NamedTuple):
    """Problems that explain others, by rule or check ID. ``ANY_FINDING`` stands for all others."""

    causes: frozenset[str]
    consequences: frozenset[str]


@cache
def load_causations() -> tuple[Causation, ...]:
    """Load ``rules/causes.json``."""
    rows = json.loads((find_bundled_directory("rules") / "causes.json").read_text(encoding="utf-8"))
    return tuple(
        Causation(frozenset(row["causes"]), frozenset(row["consequences"])) for row in rows
    )


def sort_findings(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Sort by severity. Within one, what stops the cluster is first and causes precede effects.

    Advice about the architecture precedes other advice.
    Findings that are equal in these respects keep their order.
    """
    by_severity = groupby(sorted(findings, key=_rank_finding), lambda finding: finding.severity)
    return tuple(
        finding for _, group in by_severity for finding in _defer_consequences(list(group))
    )


def _rank_finding(finding: Finding) -> tuple[int, bool, int]:
    # The tool's own rejection is what the user meets first. Its other checks concern details.
    source = 1
    if finding.about_file:
        source = 0 if finding.refused_by else 2
    is_urgent = finding.blocks_startup or finding.assumes_production
    return _SEVERITY_ORDER[finding.severity], not is_urgent, source


def _defer_consequences(findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield ``findings`` in order, except that each waits until its causes have been yielded."""
    present = Counter(name for finding in findings for name in finding.ids)
    waiting, causations = list(findings), list(load_causations())
    while causations := [row for row in causations if any(map(present.get, row.causes))]:
        ready = (
            position
            for position, finding in enumerate(waiting)
            if not any(_is_consequence(finding, row) for row in causations)
        )
        first = waiting.pop(next(ready, 0))
        present.subtract(first.ids)
        yield first
    yield from waiting


def _is_consequence(finding: Finding, causation: Causation) -> bool:
    return causation.causes.isdisjoint(finding.ids) and (
        ANY_FINDING in causation.consequences or not causation.consequences.isdisjoint(finding.ids)
    )
