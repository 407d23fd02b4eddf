"""What nobody can know from a file: no finding, no pass, until somebody answers."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.evaluate import Evaluation, evaluate, get_rule_facts
from advisor.formats import importer
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.documents.document import edit_document, read_design, write_design
from advisor.model.imported.assumed_fields import (
    is_assumed,
    is_path_prefix,
    remove_answered_fields,
    split_field_path,
)
from advisor.report.cost.estimate import bill_text
from advisor.report.rule_explanation import RuleVerdict, explain
from advisor.report.wording.findings import findings_data
from advisor.rules import RuleBook, select_findings_with_questions
from advisor.rules.facts import FACT_DEPENDENCIES
from tests.support.dates import TODAY
from tests.support.findings import render_findings

CATALOG = bundled()
RULES = RuleBook.bundled(CATALOG)

_ONE_MASTER = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: shop.example.com}
spec:
  cloudProvider: aws
  configBase: s3://kops-state/shop.example.com
  kubernetesVersion: 1.35.5
  networkCIDR: 172.20.0.0/16
  networking: {cilium: {}}
  topology: {dns: {type: None}}
  kubernetesApiAccess: [198.51.100.0/24]
  api: {loadBalancer: {type: Public, class: Network}}
  etcdClusters:
    - name: main
      etcdMembers: [{name: a, instanceGroup: master-a, encryptedVolume: true}]
  subnets:
    - {name: a, type: Private, zone: eu-central-1a, cidr: 172.20.32.0/19}
    - {name: b, type: Private, zone: eu-central-1b, cidr: 172.20.64.0/19}
    - {name: utility-a, type: Utility, zone: eu-central-1a, cidr: 172.20.0.0/22}
    - {name: utility-b, type: Utility, zone: eu-central-1b, cidr: 172.20.4.0/22}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: master-a, labels: {kops.k8s.io/cluster: shop.example.com}}
spec: {role: Master, machineType: m6i.large, minSize: 1, maxSize: 1, subnets: [a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: web, labels: {kops.k8s.io/cluster: shop.example.com}}
spec: {role: Node, machineType: m6i.large, minSize: 2, maxSize: 4, subnets: [a, b]}
"""


def _judged(design: Design) -> Evaluation:
    return evaluate(design, CATALOG, RULES, TODAY)


def _imported() -> Design:
    return importer.import_file(_ONE_MASTER.encode(), "cluster.yaml", catalog=CATALOG).design


def _fired(design: Design) -> set[str]:
    return {each.rule for each in _judged(design).findings.fired}


def _asked(design: Design) -> set[str]:
    return {
        each.rule for each in select_findings_with_questions(_judged(design).findings.not_evaluated)
    }


def test_a_rule_about_what_no_file_says_neither_fires_nor_passes() -> None:
    findings = _judged(_imported()).findings
    silent = {"ETCD-005", "OBS-003", "SEC-008", "LB-002", "SEC-006", "NODE-001", "CP-001"}
    assert silent <= {each.rule for each in findings.not_evaluated if each.assumed}
    assert silent.isdisjoint(findings.passed)


def test_the_owner_is_asked_apart_from_the_findings() -> None:
    evaluation = _judged(_imported())
    asked = select_findings_with_questions(evaluation.findings.not_evaluated)
    assert {"AZ-017", "CP-001", "NODE-001", "ETCD-005"} <= {each.rule for each in asked}
    assert len(asked) <= 5
    text = render_findings(evaluation.findings)
    found, heading, rest = text.partition("\nQuestions to review manually\n")
    assert heading
    assert "CP-001" in rest
    assert "CP-001" not in found
    listed = findings_data(evaluation)["questions"]
    assert ("CP-001", "goals.environment") in {(each["rule"], each["path"]) for each in listed}


def test_explain_names_what_is_assumed() -> None:
    found = explain(RULES, RULES.rule("CP-001"), _judged(_imported())).on_design
    assert found is not None
    assert found.verdict is RuleVerdict.NOT_EVALUATED
    assert "--environment production" in found.reason
    assert found.finding is not None
    assert found.finding.missing == "goals.environment"


def test_an_answer_is_one_even_where_it_is_what_was_assumed() -> None:
    design = _imported()
    answered = paths.replace(design, {"goals.environment": "production"})
    assert answered.goals == design.goals
    assert "CP-001" in _fired(answered) - _fired(design)
    assert "AZ-017" in _asked(answered), "the other goals are still open"


def test_a_saved_design_remembers_what_was_assumed() -> None:
    design = _imported()
    assert read_design(write_design(design), "saved") == design


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "rule"),
    [
        ({"goals.environment": "production"}, "CP-001"),
        (
            {
                "autoscaling.engine": "cluster-autoscaler",
                "nodes.pools[web].hosts_zonal_volumes": True,
            },
            "NODE-001",
        ),
        ({"etcd.backup.bucket_versioned": False}, "ETCD-005"),
    ],
)
def test_what_a_person_writes_into_the_file_is_an_answer(
    changes: dict[str, Any], rule: str
) -> None:
    design = _imported()
    text = write_design(design)
    answered = paths.replace(design, changes)
    edited = edit_document(text, changes, answered)
    assert rule not in _fired(design)
    assert rule in _fired(read_design(edited, "edited"))
    assert read_design(write_design(answered), "written") == answered


def test_designs_of_ones_own_keep_their_defaults() -> None:
    assert presets.load("ha-kops").origin.assumed == {}
    assert get_rule_facts(_judged(presets.load("ha-kops"))).assumed == {}


def test_a_section_is_answered_field_by_field() -> None:
    tree = {"goals": {"environment": "production", "rto_minutes": None}, "quotas": {"vcpus": 1}}
    assumed = {"goals": None, "quotas.vcpus": 1}
    assert remove_answered_fields(assumed, ["goals.environment"], tree) == {
        "goals.rto_minutes": None,
        "quotas.vcpus": 1,
    }
    assert remove_answered_fields(assumed, ["quotas"], tree) == {"goals": None}
    assert is_assumed(assumed, "goals.rto_minutes")
    assert not is_assumed(assumed, "quotas.routes")


_CHANGES: dict[str, Any] = {
    "workload.pods": 900, "workload.cpu_requests_vcpus": 90.0, "workload.peak_factor": 4.0,
    "workload.memory_requests_gib": 300.0, "workload.daemonsets": 20, "workload.log_gb_month": 900,
    "workload.hours_per_week": 50, "workload.egress_gb_month": 9000,
    "goals.availability_percent": 99.0,
    "workload.image_pull_gb_month": 900, "workload.east_west_gb_month": 9000,
    "workload.new_connections_per_second": 9000, "upgrades.rolls_per_year": 40,
    "load_balancing.kind": "alb", "load_balancing.count": 7, "load_balancing.scheme": "internal",
    "load_balancing.cross_zone": True, "load_balancing.target_type": "ip",
    "observability.logging": "none", "observability.log_retention_days": 365,
    "autoscaling.engine": "none", "storage.volume_type": "gp2", "quotas.on_demand_vcpus": 8,
    "regions.mode": "backup-copy", "network.vpc_cidr": "10.9.0.0/20", "network.nat.mode": "single",
    "network.endpoints": [], "nodes.pools[0].min": 1, "nodes.pools[0].desired": 9,
    "nodes.pools[0].max": 30, "nodes.pools[0].instance_types": ["c5.4xlarge"],
    "control_plane.instance_type": "m6i.4xlarge",
}  # fmt: skip


@pytest.mark.long
@pytest.mark.parametrize("preset", ["ha-kops", "eks-standard"])
def test_every_fact_that_a_field_moves_is_known_to_rest_on_it(preset: str) -> None:
    design = presets.load(preset)
    before = _facts(design)
    for path, value in _CHANGES.items():
        field = split_field_path(path.replace("[0]", "[]"))
        for fact, moved in _facts(paths.replace(design, {path: value})).items():
            if moved != before.get(fact) and fact in FACT_DEPENDENCIES:
                fields = map(split_field_path, FACT_DEPENDENCIES[fact].split())
                assert any(is_path_prefix(each, field) for each in fields), (fact, path)


def _facts(design: Design) -> dict[str, Any]:
    """Every declared fact by its path; of lists, the values of all elements."""
    variables = get_rule_facts(_judged(design)).variables()
    return {fact: _values(variables, split_field_path(fact)) for fact in FACT_DEPENDENCIES}


def _values(node: Any, steps: tuple[str, ...]) -> Any:
    if not steps or node is None:
        return node
    if steps[0] == "[]":
        return [_values(each, steps[1:]) for each in node]
    return _values(node.get(steps[0]), steps[1:])


_NODES_ELSEWHERE = _ONE_MASTER.partition("\n---\n")[0]
_EKS = """\
AWSTemplateFormatVersion: "2010-09-09"
Parameters: {Office: {Type: String}, Vpc: {Type: "AWS::EC2::VPC::Id"}}
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      RoleArn: arn:aws:iam::111122223333:role/eks
      ResourcesVpcConfig: {SubnetIds: [!Ref A, !Ref B], PublicAccessCidrs: [!Ref Office]}
  A: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: !Ref Office}}
  B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 172.31.16.0/20}}
"""


@pytest.mark.slow
def test_what_is_in_other_files_or_known_to_a_deployment_makes_no_finding() -> None:
    for text, silent, makes_nat in (
        (_NODES_ELSEWHERE, {"CP-005", "SEC-004", "NODE-051", "AZ-004"}, True),
        (_EKS, {"CP-009", "NET-002", "NODE-051", "NET-023"}, False),
    ):
        design = importer.import_file(text.encode(), "file.yaml", catalog=CATALOG).design
        evaluation = _judged(design)
        assert silent <= {each.rule for each in evaluation.findings.not_evaluated}
        assert bool(evaluation.bill.facts()["nat_usd"]) is makes_nat
        assert "Assumed values (not found in the imported configuration)" in bill_text(evaluation)
        assert read_design(write_design(design), "saved") == design


def test_an_import_of_an_earlier_release_is_not_evaluated_by_fields_it_did_not_know() -> None:
    saved = """\
schema_version: 1
name: old
origin: {tool: eksctl, assumed: {goals.survive_zone_loss: null, workload.pods: null}}
network: {flow_logs: true}
"""
    assumed = read_design(saved, "old.yaml").origin.assumed
    assert {"identity.creator_admin", "nodes.pools[].auto_repair"} <= assumed.keys()
    assert "network.flow_logs" not in assumed, "somebody has answered it"
    answered = saved + "workload: {graceful_pods: false}\n"
    assert "identity.creator_admin" not in read_design(answered, "new.yaml").origin.assumed
