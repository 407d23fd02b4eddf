"""The named failure scenarios, and how often each was observed."""

from __future__ import annotations

import json
from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple

from advisor import resources
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import ScenarioId


class Observation(NamedTuple):
    """How often and for how long a failure occurred. Counts are lower bounds."""

    events: int
    per_year: float
    unit: str
    """What the rate is counted for: ``AZ`` or ``Region``."""
    median_minutes: int
    period: str
    source: str


class Scenario(NamedTuple):
    """A kind of failure. ``observation`` is None if there is no data."""

    id: ScenarioId
    title: str
    short_title: str
    observation: Observation | None


@cache
def load_scenarios() -> Mapping[ScenarioId, Scenario]:
    """Return the scenarios in display order."""
    document = _read_document()
    history = document["history"]
    scenarios = {}
    for name, row in document["scenarios"].items():
        observation = None
        if seen := row.get("observed"):
            observation = Observation(
                seen["events"],
                seen["events"] / history["years"][seen["unit"]],
                seen["unit"],
                seen["median_minutes"],
                history["period"],
                history["source"],
            )
        scenario = Scenario(ScenarioId(name), row["title"], row["short_title"], observation)
        scenarios[scenario.id] = scenario
    return scenarios


def get_launch_outage_rate(region: str) -> float | None:
    """Return the launch outages per year of a Region that had clearly more than the average."""
    rates: Mapping[str, float] = _read_document()["history"]["launch_outages_per_year"]
    return rates.get(region)


@cache
def _read_document() -> Any:
    path = resources.find_bundled_directory("data") / "scenarios.json"
    return json.loads(path.read_text(encoding="utf-8"))


def get_scenario(name: str) -> Scenario:
    """Return a scenario. Raises ``AdvisorError`` if the name is unknown."""
    try:
        return load_scenarios()[ScenarioId(name)]
    except ValueError:
        raise AdvisorError(
            f'Unknown scenario "{name}".', hint=f"Valid scenarios: {', '.join(ScenarioId)}."
        ) from None


def list_required_scenarios(design: Design) -> tuple[ScenarioId, ...]:
    """Return the scenarios that ``design`` must survive. An import's placeholder is no goal."""
    goals, assumed = design.goals, design.origin.assumed
    required = set(goals.required_scenarios)
    if goals.survive_zone_loss and not is_assumed(assumed, "goals.survive_zone_loss"):
        required.add(ScenarioId.ZONE)
    return tuple(scenario for scenario in ScenarioId if scenario in required)
