"""The result of deriving a design."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.recommend.ranking.ordering import Candidate
from advisor.recommend.stages import Choice
from advisor.rules import Finding


class AutomaticFix(NamedTuple):
    """A rule's fix that was applied without asking."""

    finding: Finding
    fields: tuple[str, ...]
    """The paths of the fields that it sets."""
    before: Evaluation
    after: Evaluation


@dataclass(frozen=True)
class Derivation:
    """A design with the reasons for it."""

    design: Design
    evaluation: Evaluation
    choices: Mapping[str, Choice]
    """By question ID. A given answer has the choice that would be made without it."""
    concessions: tuple[str, ...]
    """If a budget was just fitted: what the design does for it, as in "uses Spot Instances"."""
    without_budget: Evaluation
    """The design before those concessions."""
    fixes: tuple[AutomaticFix, ...] = ()

    @cached_property
    def candidate(self) -> Candidate:
        """The design, measured against its goals."""
        return Candidate("", self.evaluation)

    @property
    def total(self) -> Decimal:
        """The monthly cost."""
        return self.evaluation.bill.total

    @property
    def exceeds_budget(self) -> bool:
        """Whether the design has a budget, and costs more."""
        return self.candidate.exceeds_budget
