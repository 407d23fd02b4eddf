"""Loads the published AWS incidents and maps their failures to a design."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import cache

from advisor import resources
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import ScenarioId
from advisor.plan.layout import deduplicate


@dataclass(frozen=True, slots=True)
class Incident:
    """A failure scenario based on a published incident. ``lost`` can refer to AZs by number."""

    name: str
    title: str
    lost: tuple[str, ...]
    hours: float
    source: str


@cache
def load_incidents() -> dict[str, Incident]:
    """Return the bundled incidents by name."""
    path = resources.find_bundled_directory("data") / "incidents.json"
    rows = json.loads(path.read_text(encoding="utf-8"))["incidents"]
    return {
        name: Incident(name, row["title"], tuple(row["lost"]), row["hours"], row["source"])
        for name, row in rows.items()
    }


def get_incident(name: str) -> Incident:
    """Return a bundled incident. Raises ``AdvisorError`` if the name is unknown."""
    found = load_incidents().get(name)
    if found is None:
        raise AdvisorError(
            f'Unknown incident "{name}".',
            hint=f"Valid incidents: {', '.join(load_incidents())}. For a failure scenario, use "
            f"--scenario with one of: {', '.join(ScenarioId)}.",
        )
    return found


def list_incident_failures(incident: Incident, design: Design) -> tuple[str, ...]:
    """Map an incident's failures to this design, limiting AZ numbers to the AZs that it has."""
    zones = deduplicate(design.placement.zones)
    found = []
    for word in incident.lost:
        kind, _, which = word.partition(":")
        zone = zones[min(int(which), len(zones)) - 1] if which.isdigit() else which
        found.append(f"{kind}:{zone}" if zone else kind)
    return deduplicate(found)
