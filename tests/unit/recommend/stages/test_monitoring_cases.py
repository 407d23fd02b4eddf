"""The backends that a team without monitoring gets, and what changes them."""

import pytest

from advisor.decisions.needs.monitoring import choose_metrics_backend, set_backends
from advisor.recommend.answers.given import read_given
from advisor.recommend.concessions import list_concessions
from advisor.recommend.stages.monitoring import choose_logging, choose_metrics
from tests.support.tables import named_cases
from tests.unit.recommend.records import (
    BUDGET,
    DEVELOPMENT,
    EXISTS,
    derive,
    derived,
    eks,
    mark,
    read,
)

METRICS, LOGGING, PODS = "observability.metrics", "observability.logging", "workload.pods"
NEEDED = {"goals.needs_monitoring": True}
TEAM = {METRICS: "team", LOGGING: "team"}
MANAGED = {METRICS: "managed-prometheus"}
CHOSEN = MANAGED | {LOGGING: "cloudwatch"}


@named_cases(
    "changes, backend, cause",
    {
        "small production": ({PODS: 99}, "prometheus", "Below 100 pods"),
        "production": ({PODS: 100}, "managed-prometheus", "must outlast"),
        "development": (DEVELOPMENT | {PODS: 500}, "prometheus", "no fees"),
        "large development": (DEVELOPMENT | {PODS: 501}, "managed-prometheus", "Above 500"),
        "Fargate": (DEVELOPMENT | {"nodes.pools[0].kind": "fargate"}, "managed-prometheus", "EBS"),
        "no StorageClass": (
            DEVELOPMENT | {"storage.default_class": None},
            "managed-prometheus",
            "no EBS volume",
        ),
    },
)
def test_the_metrics_backend(changes, backend, cause):
    chosen = choose_metrics_backend(eks(changes))
    assert chosen.value == backend
    assert cause in chosen.reason


@named_cases(
    "changes, expected",
    {
        "needed": (NEEDED | TEAM, ["managed-prometheus", "cloudwatch"]),
        "the team has them": (TEAM, ["team", "team"]),
        "a design with its own backends": ({}, []),
    },
)
def test_the_stages(changes, expected):
    design = eks(changes)
    assert [each.value for each in (*choose_metrics(design), *choose_logging(design))] == expected


@named_cases(
    "changes, is_needed, expected",
    {
        "the team's are replaced": (TEAM, True, CHOSEN),
        "none is replaced": ({METRICS: "vendor", LOGGING: "none"}, True, {LOGGING: "cloudwatch"}),
        "going back": (NEEDED | CHOSEN, False, TEAM),
        "going back keeps another backend": (
            NEEDED | {METRICS: "vendor"},
            False,
            {LOGGING: "team"},
        ),
        "the default answer changes nothing": (CHOSEN, False, {}),
    },
)
def test_the_answer_sets_the_backends(changes, is_needed, expected):
    assert set_backends(eks(changes), is_needed, None) == expected


def test_going_back_keeps_an_answered_backend():
    design = mark(eks(NEEDED, CHOSEN), METRICS)
    assert set_backends(design, False, None) == {LOGGING: "team"}


@named_cases(
    "changes, is_held",
    {
        "a running backend": (EXISTS | NEEDED | MANAGED, True),
        "not created yet": (NEEDED | MANAGED, False),
        "not installed yet": (EXISTS | NEEDED | TEAM, False),
        "no longer needed": (EXISTS | MANAGED, False),
    },
)
def test_an_existing_cluster_keeps_its_metrics(changes, is_held):
    assert (METRICS in read_given(eks(changes), ()).values) == is_held


@named_cases(
    "changes, given, expected",
    {
        "a chosen store": (MANAGED | {PODS: 500}, (), True),
        "an answered store": (MANAGED, (METRICS,), False),
        "too many pods": (MANAGED | {PODS: 501}, (), False),
        "no volume": (MANAGED | {"storage.default_class": None}, (), False),
        "no managed store": (TEAM, (), False),
    },
)
def test_a_budget_may_give_up_the_managed_store(changes, given, expected):
    conceded = {METRICS: "prometheus", "origin.conceded": ["prometheus"]}
    assert (
        bool(
            list_concessions(
                mark(eks(NEEDED if changes is not TEAM else {}, changes, conceded), *given)
            )
        )
        == expected
    )


@pytest.mark.slow
def test_a_budget_gives_up_the_managed_store_before_on_demand_nodes():
    ideal = derive(NEEDED, {PODS: 100})
    assert read(ideal.design, CHOSEN) == CHOSEN
    design = derived(NEEDED, {PODS: 100, BUDGET: int(ideal.evaluation.bill.total) - 300})
    assert design.observability.metrics == "prometheus"
    assert not any(pool.spot_percent for pool in design.nodes.pools)


@pytest.mark.slow
def test_an_isolated_cluster_gets_the_endpoints_of_its_backends():
    design = derived(NEEDED, {PODS: 100, "goals.network_access": "isolated"})
    assert {"aps-workspaces", "logs"} <= set(design.network.endpoints)
