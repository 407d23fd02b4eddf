"""A cause of downtime: its minutes per year as a function of a scenario, and its explanation.

Code that compares many designs calls ``minutes`` directly to avoid building explanations.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import NamedTuple

from advisor.availability.estimate import (
    MINUTES_PER_YEAR,
    DowntimeBreakdown,
    DowntimeRange,
    DowntimeTerm,
)
from advisor.availability.parameters import Parameters
from advisor.availability.scenario import Scenario


class EventFrequency(NamedTuple):
    """The yearly frequency of an event and the fraction of requests that fail during it."""

    per_year: float
    share: float = 1.0


class DowntimeCauseModel(NamedTuple):
    """A cause of downtime, with the names of the ``parameters`` that its formula reads.

    ``beyond_layout`` is true if no single-Region architecture can reduce it.
    """

    name: str
    title: str
    parameters: tuple[str, ...]
    minutes: Callable[[Scenario], float]
    explanation: Callable[[Scenario], str]
    events: Callable[[Scenario], EventFrequency] | None = None
    beyond_layout: bool = False

    def term(self, parameters: Parameters) -> DowntimeTerm:
        """Evaluate the cause under all three scenarios and attach its explanation."""
        base = parameters.base
        events = self.events(base) if self.events else None
        minutes = parameters.estimate(lambda s: min(float(MINUTES_PER_YEAR), self.minutes(s)))
        # A cause that counts only what it adds to another can shrink as that other one grows.
        low, high = min(minutes.optimistic, minutes.base), max(minutes.base, minutes.pessimistic)
        return DowntimeTerm(
            name=self.name,
            title=self.title,
            minutes=DowntimeRange(low, minutes.base, high),
            kind=parameters.kind_of(self.parameters),
            explanation=self.explanation(base),
            parameters=self.parameters,
            events_per_year=events.per_year if events else None,
            share=events.share if events else 1.0,
            beyond_layout=self.beyond_layout,
        )


def build_downtime_breakdown(
    causes: Iterable[DowntimeCauseModel], parameters: Parameters
) -> DowntimeBreakdown:
    """Evaluate ``causes`` and return their sum with a breakdown."""
    return DowntimeBreakdown.of(cause.term(parameters) for cause in causes)


def sum_design_dependent_minutes(causes: Iterable[DowntimeCauseModel], scenario: Scenario) -> float:
    """Return the downtime from the causes that a single-Region architecture can reduce."""
    return sum_downtime_minutes((cause for cause in causes if not cause.beyond_layout), scenario)


def sum_downtime_minutes(causes: Iterable[DowntimeCauseModel], scenario: Scenario) -> float:
    """Return the total downtime of ``causes`` in one scenario, without explanations."""
    return math.fsum(min(float(MINUTES_PER_YEAR), cause.minutes(scenario)) for cause in causes)
