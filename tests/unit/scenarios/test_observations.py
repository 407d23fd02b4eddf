"""The observed frequencies and the measured parameters follow from the incident table."""

from __future__ import annotations

import csv
import json
import statistics

import pytest

from advisor import resources
from advisor.availability import Parameters
from advisor.scenarios import ScenarioId, load_scenarios
from advisor.scenarios.definitions import get_launch_outage_rate

DATA = resources.find_bundled_directory("data")
DOCUMENT = json.loads((DATA / "scenarios.json").read_text(encoding="utf-8"))


def select_incidents(scenario):
    conditions = DOCUMENT["scenarios"][scenario]["observed"]["rows"]
    with (DATA / "aws_incidents.csv").open(encoding="utf-8") as file:
        return [
            row
            for row in csv.DictReader(file)
            if row["in_window"] == "yes"
            and row["region"] not in DOCUMENT["history"]["excluded_regions"]
            and all(set(row[key].split(";")) & set(values) for key, values in conditions.items())
        ]


def list_minutes(rows):
    return [int(row["minutes"]) for row in rows if row["minutes"]]


def test_every_scenario_is_defined_in_order():
    assert list(load_scenarios()) == list(ScenarioId)


@pytest.mark.parametrize("scenario", [s.id for s in load_scenarios().values() if s.observation])
def test_observation_matches_the_incident_table(scenario):
    seen, rows = load_scenarios()[scenario].observation, select_incidents(scenario)
    assert seen.events == len(rows)
    assert seen.median_minutes == round(statistics.median(list_minutes(rows)))


@pytest.mark.parametrize(
    ("scenario", "rate", "duration", "minutes_per_unit"),
    [
        ("zone", "zone.rate_per_year", "zone.mttr_hours", 60),
        ("no-launches", "launch.outage_rate_per_year", "launch.outage_minutes", 1),
    ],
)
def test_measured_parameters_match_the_incident_table(scenario, rate, duration, minutes_per_unit):
    parameters = Parameters.bundled().by_name
    observed = load_scenarios()[scenario].observation.per_year
    mean = statistics.mean(list_minutes(select_incidents(scenario)))
    assert parameters[rate].values.base == pytest.approx(observed, rel=0.01)
    assert parameters[duration].values.base * minutes_per_unit == pytest.approx(mean, rel=0.02)


def test_launch_outage_rate_of_us_east_1_matches_the_incident_table():
    events = sum(row["region"] == "us-east-1" for row in select_incidents("no-launches"))
    years = DOCUMENT["history"]["years"]["Region"] / 15
    assert get_launch_outage_rate("us-east-1") == round(events / years, 1)
    assert get_launch_outage_rate("eu-central-1") is None
