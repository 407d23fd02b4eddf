"""Karpenter's node repair is off unless it is asked for, and its values can be read back."""

import pytest

from advisor import api
from advisor.formats.writing import export
from advisor.in_cluster.karpenter_values import read_karpenter_values
from advisor.model.imported.assumed_fields import knowledge
from advisor.plan.nodes.node_repair import repairs_all_nodes
from tests.support.exported_folders import (
    answer_preset,
    list_text,
    read_coverage_report,
    read_values,
)
from tests.support.tables import named_cases, workers
from tests.unit.recommend.records import AUTO_MODE, CATALOG, KARPENTER, eks, group, groups, kops

REPAIR = {"autoscaling.karpenter.node_repair": True}
VERSION = "autoscaling.karpenter.version"
REPAIRED = group("a", kind="managed-node-group", auto_repair=True)


@named_cases(
    "design, expected",
    {
        "managed node groups with repair": (eks(groups(REPAIRED)), True),
        "one without": (eks(groups(REPAIRED, group("b", kind="managed-node-group"))), False),
        "Windows": (eks(groups(REPAIRED, group("b", os="windows"))), True),
        "Fargate": (eks(groups(REPAIRED, group("b", kind="fargate"))), True),
        "Auto Mode": (eks(AUTO_MODE), True),
        "Karpenter": (eks(KARPENTER), False),
        "Karpenter with repair": (eks(KARPENTER, REPAIR), True),
        "the first release with repair": (eks(KARPENTER, REPAIR, {VERSION: "1.1"}), True),
        "the release before": (eks(KARPENTER, REPAIR, {VERSION: "1.0.8"}), False),
        "a NodePool without Karpenter": (eks(workers(kind="karpenter"), REPAIR), False),
        "kops": (kops(), False),
    },
)
def test_repairs_all_nodes(design, expected):
    assert repairs_all_nodes(design) is expected


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", ["cloudformation", "terraform", "eksctl", "capa"])
@pytest.mark.parametrize("is_enabled", [True, False])
def test_repair_exports_the_feature_gate_and_the_monitoring_agent(target, is_enabled):
    changes = {"nodes.pools[system].auto_repair": False, **(REPAIR if is_enabled else {})}
    exported = export(target, answer_preset("spot-saver", changes), CATALOG)
    gates = read_values(exported, "karpenter")["settings"].get("featureGates")
    assert gates == ({"nodeRepair": True} if is_enabled else None)
    assert any("eks-node-monitoring-agent" in t for t in list_text(exported).values()) is is_enabled


@pytest.mark.slow
def test_an_old_karpenter_gets_a_manual_step_instead():
    exported = export("terraform", answer_preset("spot-saver", REPAIR | {VERSION: "1.0"}), CATALOG)
    assert "featureGates" not in read_values(exported, "karpenter")["settings"]
    assert "Upgrade Karpenter to 1.1 or later" in read_coverage_report(exported)


@pytest.mark.slow
def test_requests_that_are_no_whole_units_keep_their_value():
    sizes = {"autoscaling.karpenter.cpu_millicores": 1500, "autoscaling.karpenter.memory_mib": 800}
    exported = export("terraform", answer_preset("spot-saver", sizes), CATALOG)
    requests = read_values(exported, "karpenter")["controller"]["resources"]["requests"]
    assert requests == {"cpu": "1500m", "memory": "800Mi"}


GATE, CPU = "settings.featureGates.nodeRepair", "controller.resources.requests.cpu"


@named_cases(
    "values, fields",
    {
        "none": ({}, {}),
        "enabled": ({GATE: True}, {"node_repair": True}),
        "disabled as text": ({GATE: "false"}, {"node_repair": False}),
        "a template": ({GATE: "{{ x }}", CPU: "{{ x }}"}, {}),
        "CPU": ({CPU: 5}, {"cpu_millicores": 5000}),
        "the least CPU": ({CPU: "1m"}, {"cpu_millicores": 1}),
        "the most CPU": ({CPU: "64"}, {"cpu_millicores": 64_000}),
        "too much CPU": ({CPU: "65"}, {}),
        "no CPU": ({CPU: "0"}, {}),
        "memory": ({"controller.resources.requests.memory": "8Gi"}, {"memory_mib": 8192}),
    },
)
def test_read_karpenter_values(values, fields):
    expected = {f"autoscaling.karpenter.{name}": value for name, value in fields.items()}
    assert read_karpenter_values(values) == expected


RELEASE = """
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: karpenter, namespace: kube-system}
spec:
  chart: {spec: {chart: karpenter, version: 1.14.1}}
  values:
    settings: {featureGates: {nodeRepair: true}}
    controller: {resources: {requests: {cpu: 2, memory: 4Gi}}}
"""


@pytest.mark.long
def test_an_import_knows_the_settings_only_from_the_helm_values(tmp_path):
    template = export("cloudformation", answer_preset("spot-saver"), CATALOG).text
    (tmp_path / "cluster.yaml").write_text(template)
    assert knowledge(api.load(tmp_path).design, *REPAIR).is_stand_in
    (tmp_path / "karpenter.yaml").write_text(RELEASE)
    karpenter = api.load(tmp_path).design.autoscaling.karpenter
    assert karpenter.node_repair
    assert (karpenter.cpu_millicores, karpenter.memory_mib) == (2000, 4096)
