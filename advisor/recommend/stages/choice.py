"""What a stage returns: an answer and the reason for it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from advisor.decisions.decision import Value
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.zone_goals import has_zone_outage_goal
from advisor.model.vocabulary import Environment, ScenarioId
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.preferences import get_preference


class Choice(NamedTuple):
    """The answer to one question."""

    value: Value
    reason: str
    """Whole sentences that name what decided."""
    criterion: Criterion = Criterion.REQUIREMENTS
    source: str = ""
    rival: Value = None
    """The option to name as the alternative."""
    presumed_cause: str = ""
    """For a fallback, the field that its reason blames for ruling out the better choice."""
    detail: str = ""
    """Whole sentences that did not decide, such as what the user should do next."""
    is_forced: bool = False
    """Whether another answer leaves only this one, which is then no recommendation."""

    @property
    def full_reason(self) -> str:
        """The reason with its detail."""
        return f"{self.reason} {self.detail}".rstrip()


def prefer(value: Value, preference: str, reason: str, rival: Value = None) -> Choice:
    """Return a choice that follows an entry of ``data/preferences.yaml``."""
    return Choice(value, reason, Criterion.PREFERENCE, get_preference(preference).source, rival)


def keep(value: Value, reason: str, rival: Value = None) -> Choice:
    """Return the choice to leave an answer that states what the user has or wants."""
    return Choice(value, reason, Criterion.KEEP, rival=rival)


def fall_back(value: Value, cause: str, reason: str) -> Choice:
    """Return the choice for when the field ``cause`` rules out the better one."""
    return Choice(value, reason, presumed_cause=cause)


def apply_choices(design: Design, choices: Mapping[str, Choice]) -> Design:
    """Return ``design`` with choices that are keyed by their field."""
    values = {path: choice.value for path, choice in choices.items()}
    return paths.replace(design, values) if values else design


def must_survive_zone(design: Design) -> bool:
    """Return whether a goal requires the cluster to keep running without one AZ."""
    return has_zone_outage_goal(design)


def is_production(design: Design) -> bool:
    """Return whether the cluster serves production."""
    return design.goals.environment is Environment.PRODUCTION


def must_survive(design: Design, scenario: ScenarioId) -> bool:
    """Return whether the goals list ``scenario``."""
    return scenario in design.goals.required_scenarios
