"""How the needs of any front end become the requirements of a design."""

from __future__ import annotations

import pytest

from advisor.actions.requirements import convert_needs, load_workload
from advisor.decisions.needs.declarations import parse_needs
from advisor.errors import AdvisorError
from advisor.recommend.needs import PodRequests
from tests.unit.recommend.sessions import get_context

TOTALS = {"pods": 10, "vcpus": 20, "memory_gib": 40}


def convert(**stated):
    needs = parse_needs({"region": "us-east-1", **stated})
    return convert_needs(needs, load_workload(needs, []), get_context().catalog)


@pytest.mark.parametrize(
    ("stated", "expected"),
    [
        ({}, {"pods": 100, "peak_factor": None, "survive_zone": True, "zone_capacity": None}),
        ({"steady_demand": True}, {"peak_factor": 1}),
        ({"steady_demand": True, "peak_factor": 1}, {"peak_factor": 1}),
        ({"survive_zone": True}, {"zone_capacity": "peak"}),
        ({"survive_zone": False}, {"survive_zone": False, "zone_capacity": None}),
        (
            {"environment": "development", "zone_capacity": "wait"},
            {"survive_zone": True, "zone_capacity": "wait"},
        ),
        (
            {"environment": "development", "required_scenarios": ["spot,zone"]},
            {"survive_zone": True, "zone_capacity": "peak", "required_scenarios": ("spot",)},
        ),
        ({"survive_zone": False, "required_scenarios": ["spot"]}, {"survive_zone": False}),
        (TOTALS, {"vcpus": 20, "memory_gib": 40, "estimated_requests": False}),
        ({"pods": 10, "vcpus": 20}, {"estimated_requests": True}),
        ({"pods": 10, "memory_gib": 40}, {"estimated_requests": True}),
        ({"aws_operates_nodes": True}, {"aws_operates_nodes": True}),
    ],
)
def test_needs_become_requirements(stated, expected):
    requirements = convert(**stated)
    assert {name: getattr(requirements, name) for name in expected} == expected


@pytest.mark.parametrize("pod", [(2, 4), (20, 40)], ids=["the average", "the total"])
def test_a_largest_pod_within_the_totals_keeps_them(pod):
    requirements = convert(**TOTALS, largest_pod=pod)
    assert (requirements.vcpus, requirements.memory_gib) == (20, 40)
    assert requirements.largest_pod._asdict() == PodRequests(*pod)._asdict()
    assert requirements.goals["goals.largest_pod_gib"] == pod[1]


def test_estimated_totals_grow_by_the_largest_pod():
    assert convert(pods=10, largest_pod=(16, 64)).memory_gib > 64 > convert(pods=10).memory_gib


def test_a_need_without_an_attribute_reaches_its_field():
    assert convert(runs=["jobs"]).workload["workload.runs"] == ["jobs"]


@pytest.mark.parametrize(
    ("stated", "message"),
    [
        ({"steady_demand": True, "peak_factor": 2}, "--peak-factor 2"),
        ({"steady_demand": True, "hours_per_week": 167}, "--hours-per-week 167"),
        ({"survive_zone": False, "zone_capacity": "wait"}, "--zone-capacity wait"),
        ({"survive_zone": False, "required_scenarios": ["zone"]}, "--survive zone"),
        (TOTALS | {"largest_pod": (1.9, 4)}, "largest pod of 1.9 vCPUs"),
        (TOTALS | {"largest_pod": (2, 41)}, "largest pod of 41 GiB"),
    ],
)
def test_contradictions_are_named(stated, message):
    with pytest.raises(AdvisorError, match=message):
        convert(**stated)


@pytest.mark.parametrize(
    ("stated", "message"),
    [
        ({"pods": 3, "largest_pod": (1, 1)}, "Cannot combine manifests with pods or largest_pod"),
        ({"budget_usd": 900}, "no-such-file"),
    ],
)
def test_manifests_exclude_only_the_needs_that_they_state(stated, message):
    with pytest.raises(AdvisorError, match=message):
        load_workload(parse_needs(stated), ["no-such-file"])
