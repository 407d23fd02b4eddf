"""Explains a comparison: why each design costs more or less, and what that gains or risks."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from advisor.compare.risks import Risks, find_risks
from advisor.evaluate import Evaluation
from advisor.model.queries.siblings import are_siblings
from advisor.recommend.difference import Difference
from advisor.rules import Finding, Severity


class Explanation(NamedTuple):
    """How the design at ``position`` differs from the baseline."""

    position: int
    difference: Difference
    risks: Risks
    gains: Risks
    """The risks of the baseline that it avoids."""

    @property
    def usd(self) -> Decimal | None:
        """The difference per month. None if charges without a price could make it untrue."""
        is_known = self.difference.before.bill.omits_same_items(self.difference.after.bill)
        return self.difference.cost_change.usd if is_known else None

    @property
    def dollars(self) -> int:
        """``usd`` as it is shown, or 0 if neither design is known to cost less."""
        return self.difference.cost_change.whole_dollars if self.usd else 0


def explain_differences(evaluations: Sequence[Evaluation], baseline: int = 0) -> list[Explanation]:
    """Explain each design against the baseline, unless they are environments of one system."""
    if are_siblings([each.design for each in evaluations]):
        return []
    base = evaluations[baseline]
    return [
        Explanation(at, Difference(base, each), find_risks(each, base), find_risks(base, each))
        for at, each in enumerate(evaluations)
        if at != baseline
    ]


def list_problems_against(design: Evaluation, others: Sequence[Evaluation]) -> list[Finding]:
    """Return the errors, and then the warnings, of ``design`` that one of ``others`` avoids."""
    own = {each.rule: each for other in others for each in Difference(other, design).new_problems}
    return sorted(own.values(), key=lambda finding: finding.severity is not Severity.ERROR)
