"""The outcome of an impaired Region is what the exported files can deliver."""

from __future__ import annotations

import re

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.vocabulary import ScenarioId
from advisor.scenarios import evaluate_scenarios
from tests.support.exported_folders import list_text
from tests.support.second_regions import (
    ACTIVE,
    STANDBY,
    STORED_STANDBY,
    VOLUMES,
    build_stateless_design,
)

OTHER = "regions/eu-west-1/"
CHECK, SCRIPT, COPY, LATENCY, SMALLER = "check", "script", "copy", "latency", "smaller"
ELSEWHERE = {"regions.backup_regions": ["eu-north-1"]}
INTERNAL = {"load_balancing.scheme": "internal"}
CASES = {
    "a standby": (STANDBY, {CHECK, SMALLER}, "unaffected", 9),
    "without routing": (STANDBY | {"regions.dns_routing": False}, {SMALLER}, "degraded", 69),
    "without ExternalDNS": (STANDBY | {"load_balancing.dns": "manual"}, {SMALLER}, "degraded", 69),
    "internal": (STANDBY | INTERNAL, {SCRIPT, SMALLER}, "degraded", 39),
    "of the same size": (STANDBY | {"regions.standby_percent": 100}, {CHECK}, "unaffected", 5),
    "with volumes": (STANDBY | VOLUMES, {SCRIPT, COPY, SMALLER}, "degraded", 99),
    "without the copy": (STANDBY | VOLUMES | ELSEWHERE, {SCRIPT, SMALLER}, "degraded", None),
    "no snapshots": (
        STANDBY | VOLUMES | {"storage.snapshots": False}, {SCRIPT, SMALLER}, "degraded", None,
    ),
    "active-active": (ACTIVE, {CHECK, LATENCY}, "unaffected", 5),
    "active-active, manual": (ACTIVE | {"regions.dns_routing": False}, set(), "degraded", 65),
    "stored": (STORED_STANDBY | VOLUMES, {COPY}, "degraded", 125),
}  # fmt: skip


def read_backup_rule(files):
    resources = yaml.safe_load(files.get("aws/backups.yaml", "Resources: {}"))["Resources"]
    plan = resources.get("BackupPlan")
    return plan["Properties"]["BackupPlan"]["BackupPlanRule"][0] if plan else {}


def sum_node_sizes(files, folder, size):
    pattern = re.compile(f"{folder}[^/]+")
    (config,) = (
        t for n, t in files.items() if pattern.fullmatch(n) and "\nkind: ClusterConfig" in t
    )
    return sum(group[size] for group in yaml.safe_load(config)["managedNodeGroups"])


def find_mechanisms(files, *, has_volumes):
    """Return what the files set up, without asking the model."""
    copies = str(read_backup_rule(files).get("CopyActions", ""))
    running, needed = (sum_node_sizes(files, folder, "desiredCapacity") for folder in (OTHER, ""))
    found = {
        CHECK: "aws/health-check.yaml" in files and f"{OTHER}route-host.sh" in files,
        SCRIPT: f"{OTHER}failover.sh" in files and "aws/failover-switch.yaml" in files,
        COPY: has_volumes and ":backup:eu-west-1:" in copies,
        LATENCY: "POLICY=aws-region=" in files.get("route-host.sh", ""),
        SMALLER: running < needed,
    }
    return {name for name, is_present in found.items() if is_present}


def export_and_assess(changes):
    design = build_stateless_design(changes)
    files = list_text(export("eksctl", design, bundled()))
    return design, files, evaluate_scenarios(design, bundled())


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("changes", "mechanisms", "outcome", "minutes"), CASES.values(), ids=CASES)
def test_the_outcome_changes_with_each_exported_mechanism(changes, mechanisms, outcome, minutes):
    design, files, results = export_and_assess(changes)
    impact = results[ScenarioId.REGION].workloads
    assert find_mechanisms(files, has_volumes=bool(design.workload.stateful_gib)) == mechanisms
    assert (impact.outcome, impact.failover_seconds) == (outcome, minutes and minutes * 60)
    assert (outcome == "unaffected") == (CHECK in mechanisms)
    assert sum_node_sizes(files, OTHER, "maxSize") == sum_node_sizes(files, "", "maxSize")


@pytest.mark.slow
def test_the_lost_writes_are_those_of_the_exported_schedule():
    _, files, results = export_and_assess(STANDBY | VOLUMES | {"goals.rpo_minutes": 400})
    hours = re.fullmatch(r"cron\(0 0/(\d+) .*", read_backup_rule(files)["ScheduleExpression"])[1]
    *_, data = results.assess([results[ScenarioId.REGION].component]).states
    assert hours == "6"
    assert f"up to the last {hours} hours are lost" in data.said


def test_the_shown_steps_add_up_to_the_time_of_the_failover():
    design = build_stateless_design(STANDBY | {"autoscaling.engine": "auto-mode"})
    results = evaluate_scenarios(design, bundled())
    assessment = results.assess([results[ScenarioId.REGION].component])
    steps = re.findall(r"([\d.]+) min to ", " ".join(state.said for state in assessment.states))
    assert steps == ["5", "1.5"]
    assert assessment.workloads.failover_seconds == 6.5 * 60
