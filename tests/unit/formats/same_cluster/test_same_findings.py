"""One cluster has the same cost and findings from every EKS source, with and without faults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

import pytest

from advisor import api
from advisor.actions.import_ import import_live
from tests.support.aws_services import AwsServices, aws_services, sign_in
from tests.unit.formats.same_cluster import live, terraform, yaml_formats
from tests.unit.formats.same_cluster.cluster import REGION, Cluster
from tests.unit.formats.same_cluster.faults import (
    CAPA,
    EKSCTL,
    FAULTS,
    LIVE,
    MODULE,
    RESOURCES,
    TEMPLATE,
    VALID_CLUSTERS,
)

pytestmark = pytest.mark.slow

WRITERS: dict[str, Callable[[Cluster], str]] = {
    TEMPLATE: yaml_formats.write_cloudformation,
    EKSCTL: yaml_formats.write_eksctl,
    CAPA: yaml_formats.write_capa,
    RESOURCES: terraform.write_resources,
    MODULE: terraform.write_module,
}
SEVERITY_VARIES = {
    "NET-038": "Terraform and Cluster API can install a CNI by other means; the others fail",
    "IAM-032": "eksctl rejects the file; the other tools create an association that has no effect",
}
ABOUT_THE_TOOL = {
    "TF-008": "the files were checked without a plan",
    "TF-034": "only the EKS module always denies the creator admin access",
    "CFN-021": "CloudFormation cannot replace a node group that has a fixed name",
}
MASKING = {"open endpoint", "no administrator", "SSH from anywhere", "volume on the wrong device"}
"""Faults that undo another or are undone by one, such as by removing the allowlist."""
INVISIBLE_TO_AWS = {
    "STO-020": "there is no EBS CSI add-on, but the AWS APIs cannot rule out the driver's chart",
    "NODE-161": "a device plugin is a DaemonSet, which the AWS APIs do not show",
}
"""Rules that are findings for files, and must be "not evaluated" for a running cluster."""


class Outcome(NamedTuple):
    monthly_usd: float
    findings: Counter[str]
    """Number of findings by shared rule and severity."""


Compare = Callable[[Cluster, Mapping[str, str]], Counter[str]]


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


@pytest.fixture(scope="module")
def server() -> Iterator[AwsServices]:
    with aws_services() as running:
        yield running


@pytest.fixture
def compare(
    context: api.Context, server: AwsServices, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Compare:
    """Return a function that asserts that all sources agree, and counts the rules that fire."""
    sign_in(monkeypatch, server.url)

    def load(cluster: Cluster, source: str) -> api.Cluster:
        if source == LIVE:
            live.serve_cluster(cluster, server)
            reference = f"eks:{cluster.name}"
            return import_live(reference, context, region=REGION, aws_profile=None, progress=str)
        path = tmp_path / Path(source).stem / source
        path.parent.mkdir()
        path.write_text(WRITERS[source](cluster), encoding="utf-8")
        return api.load(path, context)

    def compare_sources(cluster: Cluster, inexpressible: Mapping[str, str]) -> Counter[str]:
        sources = [source for source in (*WRITERS, LIVE) if source not in inexpressible]
        outcomes = {source: _evaluate(load(cluster, source), source) for source in sources}
        expected = outcomes[TEMPLATE]
        assert server.mistakes == []
        differences = {
            source: _describe_difference(outcome, expected)
            for source, outcome in outcomes.items()
            if outcome != expected
        }
        assert not differences, "\n".join(map(": ".join, differences.items()))
        return Counter(label.split()[0] for label in expected.findings.elements())

    return compare_sources


def _evaluate(cluster: api.Cluster, source: str) -> Outcome:
    result = api.check(cluster)
    findings = list(result.findings)
    if source == LIVE:
        findings += [rule for rule in result.not_evaluated if rule.rule in INVISIBLE_TO_AWS]
    if source.endswith(".tf"):
        # A remediation may mention a design field, but only after a Terraform argument.
        assert [e.rule for e in findings if e.remedy.split("`")[0].endswith("(design: ")] == []
    labels = Counter(
        each.shared_rule + ("" if each.shared_rule in SEVERITY_VARIES else f" {each.severity}")
        for each in findings
        if each.rule not in ABOUT_THE_TOOL
    )
    return Outcome(round(float(api.cost(cluster).monthly_usd), 2), labels)


def _describe_difference(outcome: Outcome, expected: Outcome) -> str:
    return (
        f"${outcome.monthly_usd - expected.monthly_usd:+.2f}, "
        f"adds {list(outcome.findings - expected.findings)}, "
        f"lacks {list(expected.findings - outcome.findings)}"
    )


@pytest.mark.long
@pytest.mark.parametrize("name", VALID_CLUSTERS)
def test_cluster_without_faults(name: str, compare: Compare) -> None:
    rules = compare(*VALID_CLUSTERS[name])
    assert rules.keys().isdisjoint(fault.rule for fault in FAULTS.values())


@pytest.mark.long
@pytest.mark.parametrize("name", FAULTS)
def test_fault(name: str, compare: Compare) -> None:
    cluster, rule, inexpressible = FAULTS[name]
    assert compare(cluster, inexpressible)[rule] == 1


def _inject_together(sources: set[str]) -> tuple[Cluster, set[str]]:
    """Inject all faults that ``sources`` can express, except those that need the same setting."""
    valid, changes, rules = vars(Cluster()), {}, set()
    for name, (cluster, rule, inexpressible) in FAULTS.items():
        own = {key: value for key, value in vars(cluster).items() if value != valid[key]}
        if sources.isdisjoint(inexpressible) and not own.keys() & changes and name not in MASKING:
            changes |= own
            rules.add(rule)
    return Cluster(**changes), rules


@pytest.mark.long
def test_faults_that_every_source_can_express_together(compare: Compare) -> None:
    cluster, rules = _inject_together({*WRITERS, LIVE})
    assert len(rules) >= 9
    assert rules <= compare(cluster, {}).keys()


def test_rejected_values_together_with_the_other_faults(compare: Compare) -> None:
    """One fault can undo another, as CONFIG_MAP mode does for aws-auth, in all sources alike."""
    cluster, rules = _inject_together({TEMPLATE, RESOURCES, MODULE})
    others = dict.fromkeys((EKSCTL, CAPA, LIVE), "cannot express all of the faults")
    assert len(rules & compare(cluster, others).keys()) >= 15
