"""The results of asking for a recommendation."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from advisor.decisions import Decision
from advisor.decisions.decision import Value
from advisor.decisions.registry import are_values_equal
from advisor.model.design import Design
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import Criterion
from advisor.scenarios import ScenarioId


@dataclass(frozen=True, slots=True)
class Recommendation:
    """The answer to choose, and why."""

    value: Value
    label: str
    reason: str
    """Why this answer is best, with one point in each sentence."""
    runner_up: str
    """One sentence that says when to choose another option. Empty if there is none."""
    criterion: Criterion
    source: str = ""
    """The source of the deciding preference."""
    is_current: bool = False
    needs_new_cluster: bool = False
    """Whether the design was imported, and its cluster cannot be changed in this way."""
    runner_up_value: Value = None
    """The option that ``reason`` compares with; None if there is no other."""
    reason_to_change: str = ""
    """The difference from the current answer, unless that is recommended."""
    caution: str = ""
    """One sentence with what else the recommendation changes, or an existing cluster loses."""
    detail: str = ""
    """What follows from the answer, for a place that has room for more than ``reason``."""

    @property
    def full_reason(self) -> str:
        """The reason with its detail."""
        return f"{self.reason} {self.detail}".rstrip()


@dataclass(frozen=True, slots=True)
class Advice:
    """The options of one question, compared, with the recommendation if there is one."""

    decision: Decision
    pool: str | None
    rows: tuple[OptionRow, ...]
    recommendation: Recommendation | None
    note: str = ""
    """Why nothing is recommended, or which problem no option resolves."""

    @property
    def current_row(self) -> OptionRow | None:
        """The row of the design's answer."""
        return next((row for row in self.rows if row.is_current), None)

    @property
    def recommended_row(self) -> OptionRow | None:
        """The row of the recommended answer."""
        if self.recommendation is None:
            return None
        value = self.recommendation.value
        return next((row for row in self.rows if are_values_equal(row.option.value, value)), None)

    @property
    def differing_scenarios(self) -> tuple[ScenarioId, ...]:
        """The scenarios whose outcome depends on the answer."""
        changed = {change.scenario.id for row in self.rows for change in row.scenario_changes}
        return tuple(scenario for scenario in ScenarioId if scenario in changed)


class Departure(NamedTuple):
    """An answer that differs from the recommendation."""

    decision: Decision
    pool: str | None
    current_label: str
    recommendation: Recommendation
    change_usd: Decimal | None
    """What following the recommendation would change per month. None if that is unknown."""


class Accepted(NamedTuple):
    """The result of accepting every recommendation."""

    design: Design
    applied: tuple[Departure, ...]
    skipped: tuple[Departure, ...]
    """The recommendations that were not applied: they need a new cluster or another tool."""
