"""Single points of failure are advice while the environment is unknown, and fail nothing."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api
from advisor.model import paths
from advisor.rules import Severity
from advisor.rules.architecture import ARCHITECTURE_RISKS

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1}
availabilityZones: [eu-west-1a, eu-west-1b]
managedNodeGroups:
  - {name: web, instanceTypes: [m6i.large, m5.large], desiredCapacity: 3, privateNetworking: true}
"""
KUBEADM = """\
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.35.0
"""
SPOT = EKSCTL.replace("name: web,", "name: web, spot: true,")
INPUTS = {
    "AZ-004": EKSCTL.replace("name: web,", "name: web, availabilityZones: [eu-west-1a],"),
    "CP-001": KUBEADM,
    "NET-021": EKSCTL,
    "NODE-028": SPOT,
}


def check(text, environment=None):
    Path("shop.yaml").write_text(text, encoding="utf-8")
    return api.check(api.load("shop.yaml", context=api.Context.create(environment=environment)))


def list_risks(result):
    return [finding for finding in result.findings if finding.rule in ARCHITECTURE_RISKS]


@pytest.mark.slow
@pytest.mark.parametrize("rule", ARCHITECTURE_RISKS)
def test_advice_names_the_risks_that_production_would_report(run, rule):
    unknown, production = check(INPUTS[rule]), check(INPUTS[rule], "production")
    risks = list_risks(unknown)
    assert rule in {finding.rule for finding in risks}
    assert {finding.rule for finding in risks} == {f.rule for f in list_risks(production)}
    assert {finding.severity for finding in list_risks(production)} == {Severity.WARNING}
    advice = [finding for finding in unknown.findings if finding.severity is Severity.ADVICE]
    assert advice[: len(risks)] == risks
    assert all("if this is production" in finding.title for finding in risks)
    assert rule not in {finding.rule for finding in unknown.not_evaluated}
    assert not replace(unknown, findings=tuple(risks)).fails("advice")


@pytest.mark.slow
def test_another_environment_or_a_redundant_cluster_has_no_advice(run):
    assert list_risks(check(SPOT, "development")) == []
    assert list_risks(check(EKSCTL + "vpc: {nat: {gateway: HighlyAvailable}}\n")) == []


@pytest.mark.slow
def test_a_waiver_accepts_the_advice(run):
    cluster = check(EKSCTL).cluster
    waiver = {"rule": "NET-021", "reason": "A test cluster", "who": "ops", "until": "2099-01-01"}
    design = paths.replace(cluster.design, {"waivers": [waiver]})
    findings = replace(cluster, design=design).evaluation.findings
    assert [finding.rule for finding in findings.waived] == ["NET-021"]
    assert findings.idle_waivers == ()


@pytest.mark.slow
def test_a_baseline_does_not_hide_the_later_warning(run):
    Path("shop.yaml").write_text(SPOT, encoding="utf-8")
    run("check", "shop.yaml", "--write-baseline", "known.json")
    arguments = ("check", "shop.yaml", "--baseline", "known.json", "--fail-on", "advice")
    done = run(*arguments, "--format", "json")
    assert done.code == 0
    marked = [f["rule"] for f in json.loads(done.out)["findings"] if f.get("assumes_production")]
    assert sorted(marked) == ["NET-021", "NODE-028"]
    production = run(*arguments, "--environment", "production")
    assert production.code == 1
    assert "WARN  NODE-028" in production.out
