"""What ``check`` says of a file: the rules' findings and the file's own, as one judgement."""

from __future__ import annotations

from collections.abc import Callable

import pytest
import yaml

from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats import importer
from advisor.formats.import_result import make_finding_locator, with_file_findings
from advisor.rules import Finding, RuleBook, Severity
from tests.support.dates import TODAY
from tests.support.kops_clusters import BASES, Manifests

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)


def _errors(manifests: Manifests) -> dict[str, Finding]:
    text = yaml.safe_dump_all(manifests).replace("us-test-1", "eu-central-1")
    imported = importer.import_file(text.encode(), "cluster.yaml", catalog=CATALOG, release="1.36")
    evaluation = evaluate(imported.design, CATALOG, RULES, TODAY)
    fired = with_file_findings(evaluation, imported).findings.fired
    return {each.rule: each for each in fired if each.severity is Severity.ERROR}


def _classic_balancer(manifests: Manifests) -> None:
    manifests[0]["spec"]["api"] = {"loadBalancer": {"type": "Public", "class": "Classic"}}
    manifests[0]["spec"]["topology"] = {"dns": {"type": "Private"}}


def _no_way_to_the_api(manifests: Manifests) -> None:
    manifests[0]["spec"]["api"] = {"dns": {}}


def _overlapping_subnets(manifests: Manifests) -> None:
    first, second, *_ = manifests[0]["spec"]["subnets"]
    second["cidr"] = first["cidr"]


@pytest.mark.parametrize(
    ("edit", "rule"),
    [
        (_classic_balancer, "CP-007"),
        (_no_way_to_the_api, "CP-028"),
        (_overlapping_subnets, "NET-002"),
    ],
)
def test_an_error_that_kops_takes_is_not_said_to_be_refused_by_it(
    edit: Callable[[Manifests], None], rule: str
) -> None:
    manifests = BASES["private"]()
    edit(manifests)
    errors = _errors(manifests)
    assert rule in errors
    assert not any("kops" in _tools(each) for each in errors.values())


def test_what_kops_refuses_says_so() -> None:
    manifests = BASES["private"]()
    manifests[0]["spec"]["subnets"][0]["cidr"] = "10.1.0.0/24"
    assert any("kops" in _tools(each) for each in _errors(manifests).values())


def _tools(finding: Finding) -> set[str]:
    return {each.tool for each in finding.refused_by}


_TWO_GROUPS = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-central-1, version: "1.36"}
managedNodeGroups:
  - name: inside
    instanceType: m6i.large
    privateNetworking: true
  - name: edge
    instanceType: m6j.large
    privateNetworking: false
"""


def _fired(text: str) -> dict[str, tuple[Finding, int | None]]:
    imported = importer.import_file(text.encode(), "cluster.yaml", catalog=CATALOG)
    evaluation = evaluate(imported.design, CATALOG, RULES, TODAY)
    find = make_finding_locator(imported)
    judged = with_file_findings(evaluation, imported).findings.fired
    marks = {each.rule: find(each) for each in judged}
    return {each.rule: (each, mark.line if (mark := marks[each.rule]) else None) for each in judged}


def test_a_finding_about_a_pool_stands_at_the_lines_of_that_pool() -> None:
    found = _fired(_TWO_GROUPS)
    assert found["SEC-004"][0].elements == ("edge",)
    assert {rule: found[rule][1] for rule in ("SEC-004", "NODE-043")} == {
        "SEC-004": 10,
        "NODE-043": 9,
    }


def test_what_a_rule_says_the_file_is_not_told_again() -> None:
    found = _fired(_TWO_GROUPS)
    assert {"SEC-004", "NODE-043"} <= set(found)
    found |= _fired(_TWO_GROUPS + "    ssh: {allow: true}\n")
    assert "SEC-007" in found
    assert found.keys().isdisjoint({"EKSCTL-400", "EKSCTL-401", "EKSCTL-403"})
