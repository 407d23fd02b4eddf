"""Replays of five published incidents show the exposure that their reports describe."""

from __future__ import annotations

import pytest

from advisor import api
from advisor.actions.whatif import simulate_failure
from advisor.report.layout.screen import Screen
from advisor.report.summary.whatif import summarize_failure
from advisor.scenarios import Outcome
from tests.unit.scenarios.designs import NIGHT_SIZE, WEB, A, change

CONTEXT = api.Context.create().without_rules()
PLAIN_WEB = {"workload.applications": [WEB], "workload.stateful_gib": 0}


def replay(incident, preset, changes=None):
    return simulate_failure(api.load(change(preset, changes), CONTEXT), [], incident)


def workloads(incident, preset, changes=None):
    impact = replay(incident, preset, changes).impact.workloads
    return impact.outcome, impact.cause


def test_tokyo_2019_depends_on_spare_nodes_and_on_alb_features_that_no_design_states():
    assert workloads("2019-08-23", "ha-kops")[0] is Outcome.UNAFFECTED
    assert workloads("2019-08-23", "eks-auto")[0] is Outcome.DEGRADED
    assert workloads("2019-08-23", "eks-standard") == (
        Outcome.UNKNOWN,
        "the ALB fails if it uses AWS WAF or sticky sessions",
    )
    with_waf = workloads("2019-08-23", "eks-standard", {"load_balancing.waf": "count"})
    assert with_waf == (Outcome.DEGRADED, "the ALB fails requests, because it uses AWS WAF")


def test_december_7_2021_spares_only_clusters_without_scaling_and_aws_calls():
    assert workloads("2021-12-07", "eks-standard", PLAIN_WEB)[0] is Outcome.UNAFFECTED
    assert workloads("2021-12-07", "eks-standard") == (
        Outcome.DEGRADED,
        "AWS calls of web fail when credentials expire",
    )
    assert workloads("2021-12-07", "eks-standard", PLAIN_WEB | NIGHT_SIZE) == (
        Outcome.DEGRADED,
        "3 nodes hold the normal load and 37% of the peak",
    )


@pytest.mark.parametrize(
    ("application", "outcome"),
    [
        ({"registries": ["quay.io"]}, Outcome.DEGRADED),
        ({"registries": ["quay.io"], "replicas": 1}, Outcome.DOWN),
        ({"registries": ["123456789012.dkr.ecr.eu-central-1.amazonaws.com"]}, Outcome.UNAFFECTED),
        ({}, Outcome.UNKNOWN),
    ],
)
def test_december_22_2021_hits_pods_that_must_move_and_pull_from_quay(application, outcome):
    changes = PLAIN_WEB | {"workload.applications": [WEB | application]}
    assert workloads("2021-12-22", "eks-standard", changes)[0] is outcome


@pytest.mark.slow
def test_ohio_2022_hits_only_clusters_that_depend_on_one_az():
    for preset in ("eks-standard", "ha-kops", "eks-auto", "spot-saver"):
        assert (
            replay("2022-07-28", preset).impact.assessment.for_goal.workloads.outcome
            is Outcome.UNAFFECTED
        ), preset
    assert workloads("2022-07-28", "eks-standard", {"nodes.pools[0].zones": [A]})[0] is Outcome.DOWN


def test_october_2025_hits_nlbs_and_autoscaling():
    assert workloads("2025-10-20", "ha-kops", PLAIN_WEB) == (
        Outcome.DEGRADED,
        "the NLB drops connections",
    )
    assert workloads("2025-10-20", "eks-standard", PLAIN_WEB)[0] is Outcome.UNAFFECTED
    for preset in ("eks-auto", "spot-saver"):
        assert "of the peak" in workloads("2025-10-20", preset, PLAIN_WEB)[1]


@pytest.mark.parametrize(
    ("incident", "headline"),
    [("2025-10-20", "ha-kops is exposed to"), ("2022-07-28", "ha-kops shows no exposure to")],
)
def test_a_replay_speaks_of_exposure_and_not_of_survival(incident, headline):
    text = summarize_failure(replay(incident, "ha-kops"), Screen())
    assert text.startswith(headline)
    assert "surviv" not in text
