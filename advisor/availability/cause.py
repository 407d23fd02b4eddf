"""One cause of outage: minutes a year as a function of a scenario, and what is said about them.

The figure alone costs no words: whoever compares many designs calls ``minutes``.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from typing import NamedTuple

from advisor.availability.estimate import MINUTES_PER_YEAR, Answer, Term
from advisor.availability.parameters import Parameters
from advisor.availability.scenario import Scenario


class Events(NamedTuple):
    """How often something happens, and which share of requests it leaves unserved meanwhile."""

    per_year: float
    share: float = 1.0


class Cause(NamedTuple):
    """A cause, the ``parameters`` it reads by name, and its formula in words.

    ``beyond_layout``: no layout inside one region changes it.
    """

    name: str
    title: str
    parameters: tuple[str, ...]
    minutes: Callable[[Scenario], float]
    explanation: Callable[[Scenario], str]
    events: Callable[[Scenario], Events] | None = None
    beyond_layout: bool = False

    def term(self, parameters: Parameters) -> Term:
        """The cause under the three scenarios of ``parameters``, with its words."""
        base = parameters.base
        events = self.events(base) if self.events else None
        return Term(
            name=self.name,
            title=self.title,
            minutes=parameters.estimate(lambda s: min(float(MINUTES_PER_YEAR), self.minutes(s))),
            kind=parameters.kind_of(self.parameters),
            explanation=self.explanation(base),
            parameters=self.parameters,
            events_per_year=events.per_year if events else None,
            share=events.share if events else 1.0,
            beyond_layout=self.beyond_layout,
        )


def answer(causes: Iterable[Cause], parameters: Parameters) -> Answer:
    """The answer that ``causes`` add up to."""
    return Answer.of(cause.term(parameters) for cause in causes)


def own_minutes(causes: Iterable[Cause], scenario: Scenario) -> float:
    """The part of that sum which a layout inside one region can change; see ``Answer.own``."""
    return minutes((cause for cause in causes if not cause.beyond_layout), scenario)


def minutes(causes: Iterable[Cause], scenario: Scenario) -> float:
    """The same sum for one scenario, without any words."""
    return math.fsum(min(float(MINUTES_PER_YEAR), cause.minutes(scenario)) for cause in causes)
