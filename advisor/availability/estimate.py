"""Downtime estimates in minutes per year, with a range and a breakdown by cause.

Minutes are floats. Only money uses exact decimals.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from advisor.errors import AdvisorError

MINUTES_PER_YEAR = 8760 * 60
_MINUTES_PER_DAY = 24 * 60


class FactKind(StrEnum):
    """The reliability of a number's source, from strongest to weakest."""

    CONTRACTUAL = "contractual"
    """A provider's service credit threshold, which is never used in an estimate."""
    DOCUMENTED = "documented"
    MEASURED = "measured"
    ASSUMED = "assumed"
    GIVEN = "given"
    """Set by the user in the settings or in the design."""


class TargetOutcome(StrEnum):
    """How a downtime range compares with a target."""

    MET = "met"
    """Even the pessimistic figure stays within the budget."""
    EXPECTED = "expected"
    """The base figure is within the budget, but the pessimistic figure is not."""
    UNLIKELY = "unlikely"
    """Only the optimistic figure is within the budget."""
    MISSED = "missed"


class TargetComparison(NamedTuple):
    """Whether each figure of an estimate stays within the budget of a target."""

    budget_minutes: float
    optimistic: bool
    base: bool
    pessimistic: bool

    @property
    def outcome(self) -> TargetOutcome:
        """The three comparisons summarized as one outcome."""
        if self.pessimistic:
            return TargetOutcome.MET
        if self.base:
            return TargetOutcome.EXPECTED
        return TargetOutcome.UNLIKELY if self.optimistic else TargetOutcome.MISSED


@dataclass(frozen=True, slots=True)
class DowntimeRange:
    """Minutes of outage per year under optimistic, base and pessimistic parameters."""

    optimistic: float
    base: float
    pessimistic: float

    def within(self, target: float) -> TargetComparison:
        """Compare the estimate with the yearly budget of ``target``, a fraction such as 0.9995.

        Raises:
            AdvisorError: ``target`` is not above 0 and at most 1.
        """
        budget = budget_minutes(target)
        return TargetComparison(
            budget,
            optimistic=self.optimistic <= budget,
            base=self.base <= budget,
            pessimistic=self.pessimistic <= budget,
        )

    def __str__(self) -> str:
        low, high = describe_minutes(self.optimistic), describe_minutes(self.pessimistic)
        return f"{describe_minutes(self.base)} ({low} to {high})"


class DowntimeTerm(NamedTuple):
    """The contribution of one cause to a downtime estimate.

    ``explanation`` gives the formula with base values. ``parameters`` names the inputs, and
    ``kind`` is the weakest kind among them. ``events_per_year`` is the base frequency, if known,
    and ``share`` is the fraction of requests that fail during an event. ``beyond_layout`` is true
    if no single-Region architecture can reduce this term.
    """

    name: str
    title: str
    minutes: DowntimeRange
    kind: FactKind
    explanation: str
    parameters: tuple[str, ...]
    events_per_year: float | None = None
    share: float = 1.0
    beyond_layout: bool = False

    @property
    def minutes_each(self) -> float | None:
        """The base duration of one event, or None if the event never occurs."""
        if not self.events_per_year or not self.share or not self.minutes.base:
            return None
        return self.minutes.base / self.events_per_year / self.share


class DowntimeBreakdown(NamedTuple):
    """A downtime estimate and the terms that it sums.

    Terms are added even if they could overlap in time, which is conservative.
    """

    estimate: DowntimeRange
    terms: tuple[DowntimeTerm, ...]

    @property
    def applies(self) -> bool:
        """False if the estimate does not apply, such as data downtime for a stateless cluster."""
        return bool(self.terms)

    def term(self, name: str) -> DowntimeTerm | None:
        """Return the term named ``name``, or None."""
        return next((term for term in self.terms if term.name == name), None)

    @classmethod
    def of(cls, terms: Iterable[DowntimeTerm]) -> DowntimeBreakdown:
        """Build a breakdown whose estimate is the sum of ``terms``."""
        kept = tuple(terms)
        return cls(_sum_terms(kept), kept)

    @property
    def own(self) -> DowntimeRange:
        """The downtime that depends on the architecture, which design changes can reduce."""
        return _sum_terms(term for term in self.terms if not term.beyond_layout)

    @property
    def beyond_layout(self) -> DowntimeRange:
        """The downtime that no single-Region architecture can reduce."""
        return _sum_terms(term for term in self.terms if term.beyond_layout)


def _sum_terms(terms: Iterable[DowntimeTerm]) -> DowntimeRange:
    minutes = [term.minutes for term in terms]
    return DowntimeRange(
        math.fsum(m.optimistic for m in minutes),
        math.fsum(m.base for m in minutes),
        math.fsum(m.pessimistic for m in minutes),
    )


def budget_minutes(target: float) -> float:
    """Return the yearly downtime budget in minutes for ``target``, a fraction such as 0.9995.

    Raises:
        AdvisorError: ``target`` is not above 0 and at most 1.
    """
    if not 0.0 < target <= 1.0:
        raise AdvisorError(
            f"Invalid availability target {target:g}: expected a fraction above 0 and at most 1.",
            hint="For example, write 99.95% as 0.9995.",
        )
    # Round away the float error in 1 - 0.9995, so that exactly N minutes meets a budget of N.
    return round((1.0 - target) * MINUTES_PER_YEAR, 9)


def describe_minutes(minutes: float) -> str:
    """Format a duration, such as ``9.0 min``, ``3 h 39 m`` or ``3 d 15 h``.

    The smallest unit is rounded to the nearest value, as in rule messages. The AWS Reliability
    Pillar truncates instead, so it shows 8 h 45 m for 99.9%.
    """
    if minutes <= 0:
        return "0 min"
    if minutes < 0.05:
        return "< 0.1 min"
    if minutes < 59.95:
        return f"{minutes:.1f} min"
    whole = _round_half_up(minutes)
    if whole < _MINUTES_PER_DAY:
        return _format_two_units(*divmod(whole, 60), "h", "m")
    return _format_two_units(*divmod(_round_half_up(minutes / 60), 24), "d", "h")


def describe_interval(per_year: float) -> str:
    """Format a frequency, such as ``12 times per year`` or ``every 17 years``."""
    if per_year >= 1.5:
        return f"{_round_half_up(per_year)} times per year"
    years = _round_half_up(1 / per_year)
    return "once per year" if years <= 1 else f"every {years:,} years"


def _round_half_up(amount: float) -> int:
    """Round half up, which preserves the order of durations."""
    return math.floor(amount + 0.5)


def _format_two_units(large: int, small: int, large_unit: str, small_unit: str) -> str:
    return f"{large} {large_unit} {small} {small_unit}" if small else f"{large} {large_unit}"
