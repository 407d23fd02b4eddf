"""Which requirements become given answers, and which exclude each other."""

from dataclasses import replace

import pytest

from advisor.errors import AdvisorError
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.vocabulary import Environment, NetworkAccess, Tool, ZoneLossCapacity
from advisor.recommend.answers.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from advisor.recommend.needs import (
    DesignRequirements,
    PodRequests,
    complete_goals,
    convert_to_given,
    is_raised_target,
    list_default_goals,
    list_stated_fields,
    reject_contradictions,
)
from tests.support.tables import named_cases
from tests.unit.recommend.records import CATALOG, ENGINE, NAT, TOOL, eks, pods

PRODUCTION, STAGING, DEVELOPMENT = (
    Environment.PRODUCTION,
    Environment.STAGING,
    Environment.DEVELOPMENT,
)
NEEDS = DesignRequirements(100, 20, 40, "eu-central-1")
ACCESS, SURVIVE, CLIENTS = "goals.network_access", "goals.survive_zone_loss", "workload.clients"
PRIVATE_API, PRIVATE, ISOLATED = (
    {"network": NetworkAccess(name)} for name in ("private-api", "private", "isolated")
)
PUBLIC_CLIENTS = {"traffic": {CLIENTS: "both"}}
SPOT_PODS = pods(node_selector=[{"key": "karpenter.sh/capacity-type", "values": ["spot"]}])


def shapes(changes):
    return {"shapes": eks(changes).workload.shapes}


def vpc(*, nodes="private", nat="external", route=True):
    subnets = [{"route": {"egress": "nat"} if route else None}]
    values = {"network.vpc_id": "vpc-1", "network.node_subnets": nodes, NAT: nat}
    return {"existing_vpc": values | {"network.subnets": subnets}}


@named_cases(
    "needs, fields",
    {
        "the defaults": ({}, set()),
        "other requests": ({"vcpus": 21}, {CPU_REQUESTS}),
        "stated requests": ({"stated": list_stated_fields(memory_gib=40)}, {MEMORY_REQUESTS}),
        "listed pods": (shapes(pods()), {CPU_REQUESTS, MEMORY_REQUESTS, "workload.shapes"}),
        "a largest pod, with the estimated totals": (
            {"largest_pod": PodRequests(4, 8), "vcpus": 23.8, "memory_gib": 47.6},
            {"goals.largest_pod_vcpus", "goals.largest_pod_gib"},
        ),
        "the defaults of development": (
            {"environment": DEVELOPMENT, "survive_zone": False, "availability_percent": 99},
            set(),
        ),
        "an AZ goal in development": (
            {"environment": DEVELOPMENT, "availability_percent": 99},
            {SURVIVE},
        ),
        "a capacity level": ({"zone_capacity": ZoneLossCapacity.PEAK}, {CAPACITY_FIELD}),
        "part-time work": (
            {"hours_per_week": 60},
            {"workload.hours_per_week"},
        ),
        "no DaemonSets": ({"daemonsets": 0}, {"workload.daemonsets"}),
        "a tool": ({"tool": Tool.CLOUDFORMATION}, {TOOL}),
        "AWS operates the nodes": ({"aws_operates_nodes": True}, {ENGINE}),
        "a further answer": ({"answers": {NAT: "single"}}, {NAT}),
        "public clients beside a private API": (PUBLIC_CLIENTS | PRIVATE_API, {ACCESS, CLIENTS}),
        "a private network outranks them": (PUBLIC_CLIENTS | PRIVATE, {ACCESS}),
        "so does an isolated one": (PUBLIC_CLIENTS | ISOLATED, {ACCESS}),
    },
)
def test_given_fields(needs, fields):
    given = convert_to_given(replace(NEEDS, **needs), CATALOG)
    assert given.fields == {"goals.environment", "workload.pods", "placement.region"} | fields


def test_the_largest_pod_joins_the_listed_ones():
    needs = replace(NEEDS, largest_pod=PodRequests(4, 8), **shapes(pods()))
    assert [shape["name"] for shape in needs.workload["workload.shapes"]] == ["app", "largest pod"]


@named_cases(
    "needs, mode",
    {
        "unread routes in an isolated network": (vpc(route=False) | ISOLATED, "none"),
        "unread routes in a private one": (vpc(route=False) | PRIVATE, "external"),
        "routes that were read": (vpc() | ISOLATED, "external"),
    },
)
def test_egress_of_an_existing_vpc(needs, mode):
    assert convert_to_given(replace(NEEDS, **needs), CATALOG).values[NAT] == mode


FLAGS, AWS_NODES = {"control_plane_access": True}, {"aws_operates_nodes": True}


@named_cases(
    "needs, message",
    {
        "public subnets": (vpc(nodes="public"), None),
        "public subnets and a private API": (
            vpc(nodes="public") | PRIVATE_API,
            "nodes private.*are public",
        ),
        "public subnets and a private network": (
            vpc(nodes="public") | PRIVATE,
            "cluster private.*are public",
        ),
        "a default route and a private network": (vpc() | PRIVATE, None),
        "a default route and an isolated one": (vpc() | ISOLATED, "have a default route"),
        "no default route": (vpc(nat="none") | ISOLATED, None),
        "flags on eksctl": (FLAGS | {"tool": Tool.EKSCTL}, "--tool eksctl, which creates EKS"),
        "flags on kops": (FLAGS | {"tool": Tool.KOPS}, None),
        "Auto Mode on eksctl": (AWS_NODES | {"tool": Tool.EKSCTL}, None),
        "Auto Mode on kops": (AWS_NODES | {"tool": Tool.KOPS}, "with --tool kops"),
        "Auto Mode on Cluster API": (AWS_NODES | {"tool": Tool.CAPA}, "with --tool capa"),
        "Auto Mode with flags": (AWS_NODES | FLAGS, "with --control-plane-access"),
        "pods that select Spot": (shapes(SPOT_PODS), None),
        "those pods without Spot": (
            shapes(SPOT_PODS) | {"spot": False},
            "run app, which selects Spot",
        ),
        "other pods without Spot": (shapes(pods()) | {"spot": False}, None),
    },
)
def test_contradictions(needs, message):
    if message is None:
        assert reject_contradictions(replace(NEEDS, **needs)) is None
    else:
        with pytest.raises(AdvisorError, match=message):
            reject_contradictions(replace(NEEDS, **needs))


@named_cases(
    "stated, completed",
    {
        "nothing": ((None, None, None, 168), (PRODUCTION, 99.9, True)),
        "part-time work": ((None, None, None, 167), (PRODUCTION, 99.9, True)),
        "staging": ((STAGING, None, None, 168), (STAGING, 99.9, True)),
        "development": ((DEVELOPMENT, None, None, 168), (DEVELOPMENT, 99, False)),
        "development with goals": ((DEVELOPMENT, 99.5, True, 168), (DEVELOPMENT, 99.5, True)),
        "99% and no AZ goal": ((None, 99, False, 168), (DEVELOPMENT, 99, False)),
        "99.1% and no AZ goal": ((None, 99.1, False, 168), (PRODUCTION, 99.1, False)),
        "only 99%": ((None, 99, None, 168), (PRODUCTION, 99, True)),
        "only no AZ goal": ((None, None, False, 168), (PRODUCTION, 99.9, False)),
    },
)
def test_completed_goals(stated, completed):
    assert complete_goals(*stated)[:3] == completed


@named_cases(
    "values, survives, level",
    {
        "production": ({}, True, "normal"),
        "development": ({"goals.environment": "development"}, False, "wait"),
        "a capacity level implies the goal": (
            {"goals.environment": "development", CAPACITY_FIELD: "peak"},
            True,
            "wait",
        ),
    },
)
def test_default_goals(values, survives, level):
    goals = list_default_goals(values)
    assert (goals[SURVIVE], goals[CAPACITY_FIELD]) == (survives, level)


@named_cases(
    "percent, environment, expected",
    {
        "the default of production": (99.9, PRODUCTION, False),
        "above it": (99.95, PRODUCTION, True),
        "the same figure in development": (99.9, DEVELOPMENT, True),
    },
)
def test_raised_target(percent, environment, expected):
    assert is_raised_target(percent, environment) is expected


@named_cases(
    "needs, part_time, peak_factor",
    {
        "the defaults": ({}, False, 1.5),
        "both are set": ({"hours_per_week": 167, "peak_factor": 3}, True, 3),
    },
)
def test_demand_of_the_requirements(needs, part_time, peak_factor):
    found = replace(NEEDS, **needs)
    assert (found.part_time, found.effective_peak_factor) == (part_time, peak_factor)
