"""PodDisruptionBudgets apply to workloads as the disruption controller calculates them."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml

from advisor.formats.workloads import WorkloadTotals, calculate_workload_totals
from advisor.plan.placement.simulation import Method
from advisor.report.failures.rescheduling import format_drains
from advisor.report.layout.screen import Screen
from advisor.scheduling import BlockedEviction, PodSet
from advisor.scheduling.drain import find_permanent_block
from advisor.whatif.drains import DrainSimulation
from tests.support.manifests import Manifest, budget, deployment, resource

WEB = deployment("web", 2)
TEMPLATE = WEB["spec"]["template"]
BARE = resource("Pod", "bare") | {"metadata": {"name": "bare", **TEMPLATE["metadata"]}}
AGENT = resource("DaemonSet", "agent", "apps", template=TEMPLATE)
PDB = budget("keep", "web")


def job(annotations: dict[str, str] | None = None, **spec: Any) -> Manifest:
    metadata = {"name": "migrate", "annotations": annotations}
    return resource("Job", "", "batch", template=TEMPLATE, **spec) | {"metadata": metadata}


def cron_job(**spec: Any) -> Manifest:
    return resource("CronJob", "report", "batch", jobTemplate=job(), **spec)


def read(*objects: Manifest) -> WorkloadTotals:
    return calculate_workload_totals([("all.yaml", yaml.safe_dump_all(objects))])


def list_blocks(load: WorkloadTotals) -> dict[str, BlockedEviction]:
    pods = {each.name: PodSet.of(each.shape) for each in load.workloads}
    causes = {name: find_permanent_block(each) for name, each in pods.items()}
    return {name: BlockedEviction(pods[name], cause) for name, cause in causes.items() if cause}


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        ([WEB, budget("keep", "web", minAvailable=None)], {"web": "no_disruption_allowed"}),
        ([BARE, PDB], {"bare": "bare_pod"}),
        ([WEB, BARE, PDB], {}),
        ([WEB, BARE, budget("keep", "web", minAvailable=2)], {"web": "no_disruption_allowed"}),
        ([WEB, AGENT, PDB], {"web": "unscalable_pods"}),
        ([WEB, job(), PDB], {"web": "unscalable_pods", "migrate": "running_job"}),
        (
            [WEB, job() | {"status": {"conditions": [{"type": "Failed", "status": "True"}]}}, PDB],
            {"web": "unscalable_pods"},
        ),
        ([WEB, job(), budget("keep", "web", minAvailable=1)], {}),
        ([WEB, job(ttlSecondsAfterFinished=0), PDB], {"migrate": "running_job"}),
        (
            [WEB, job({"helm.sh/hook-delete-policy": "hook-succeeded"}), PDB],
            {"migrate": "running_job"},
        ),
        ([WEB, cron_job(), PDB], {"web": "unscalable_pods", "report": "running_job"}),
        ([WEB, cron_job(successfulJobsHistoryLimit=0), PDB], {"report": "running_job"}),
        ([WEB, cron_job(suspend=True), PDB], {}),
    ],
)
def test_cause_of_a_blocked_drain(objects: list[Manifest], expected: dict[str, str]) -> None:
    assert {name: each.cause for name, each in list_blocks(read(*objects)).items()} == expected


def test_message_names_the_workload_without_a_scale() -> None:
    blocked = tuple(list_blocks(read(WEB, AGENT, PDB)).values())
    text = " ".join(
        format_drains(DrainSimulation(Method.SIMULATED, blocked), "shop", Screen(1_000))
    )
    assert 'PDB "keep", because it also selects pods of DaemonSet agent' in text


def test_unknown_number_of_daemon_set_pods_is_named_and_blocks_nothing() -> None:
    load = read(WEB, AGENT, budget("keep", "web", minAvailable=4))
    assert not list_blocks(load)
    assert load.applications[0].shape.unmodeled == ("a PDB that also counts DaemonSet pods",)


def test_same_budget_in_two_files_does_not_overlap_itself() -> None:
    files = [("a.yaml", yaml.safe_dump_all([WEB, PDB])), ("b.yaml", yaml.safe_dump(PDB))]
    assert not list_blocks(calculate_workload_totals(files))


@pytest.mark.parametrize(
    "limits", [{"minAvailable": 1, "maxUnavailable": 1}, {"minAvailable": "101%"}]
)
def test_budget_that_the_api_server_rejects_is_named(limits: dict[str, Any]) -> None:
    (problem,) = read(WEB, budget("keep", "web", **limits)).problems
    assert re.match(r"all\.yaml:\d+: PodDisruptionBudget keep is invalid", problem)
