"""Explains a comparison: why the costs differ, and what the cheaper design risks."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.compare import compute_known_differences
from advisor.compare.risks import Risks, find_risks, list_own_outages
from advisor.cost_causes.part_causes import ExplainedPart, explain_parts
from advisor.evaluate import Evaluation
from advisor.model.queries.siblings import are_siblings
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.scenarios import ScenarioResult

_MAX_PARTS_OF_PAIR: Final = 3
_MAX_PARTS_OF_SEVERAL: Final = 1


class Explanation(NamedTuple):
    """How the design at ``position`` differs from the first."""

    position: int
    usd: Decimal | None
    """The difference per month. None if charges without a price could make it untrue."""
    parts: tuple[ExplainedPart, ...]
    """The largest differences. There are none if the totals omit different items."""
    cheaper: int | None
    """The position of the design that is known to cost less."""
    risks: dict[int, Risks]
    """By position, the risks of the cheaper design, or else of both."""
    costlier_outages: tuple[ScenarioResult, ...]
    """The results in which only the costlier design is down, despite what it spends."""


def explain_differences(evaluations: Sequence[Evaluation]) -> list[Explanation]:
    """Explain each design against the first, unless they are environments of one system."""
    if are_siblings([each.design for each in evaluations]):
        return []
    first, differences = evaluations[0], compute_known_differences(evaluations)
    max_parts = _MAX_PARTS_OF_PAIR if len(evaluations) == 2 else _MAX_PARTS_OF_SEVERAL
    explanations = []
    for position, other in enumerate(evaluations[1:], start=1):
        usd, rivals = differences[position], {position: (other, first), 0: (first, other)}
        cheaper = next((at for at, pair in rivals.items() if usd and _is_cheaper(*pair)), None)
        risks = {at: find_risks(*pair) for at, pair in rivals.items() if cheaper in (at, None)}
        parts = explain_parts(first, other, max_parts)
        outages = () if cheaper is None else list_own_outages(*reversed(rivals[cheaper]))
        explanations.append(Explanation(position, usd, parts, cheaper, risks, outages))
    return explanations


def _is_cheaper(design: Evaluation, rival: Evaluation) -> bool:
    usd = compute_cost_change(rival, design).shown_usd
    return usd is not None and usd < 0
