"""What stops a cluster is reported first, causes precede effects, and inferences are no errors."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from advisor import api
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.report.summary.findings import describe_problem
from advisor.rules import Finding, Severity, State
from advisor.rules.order import ANY_FINDING, load_causations, sort_findings
from tests.released.store_data import MANIFEST
from tests.rules.rule_file import judged, whole_book
from tests.support.dates import TODAY

CLUSTER = """\
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [!Ref A, !Ref B]}
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, EnableDnsHostnames: true}}
  A:
    Type: AWS::EC2::Subnet
    Properties:
      {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/19, AvailabilityZone: eu-west-1a, Tags: []}
  B:
    Type: AWS::EC2::Subnet
    Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.32.0/19, AvailabilityZone: eu-west-1b}
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [!Ref A, !Ref B]
      InstanceTypes: [m6i.large]
"""
TAGGED = CLUSTER.replace("Tags: []", "Tags: [{Key: karpenter.sh/discovery, Value: shop}]")
CUSTOM_AMI = f"""{CLUSTER}\
      LaunchTemplate: {{Id: !Ref Template}}
  Template:
    Type: AWS::EC2::LaunchTemplate
    Properties: {{LaunchTemplateData: {{ImageId: ami-0123456789abcdef0}}}}
"""
EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
nodeGroups:
  - {name: web, instanceType: m6i.large, minSize: 2, maxSize: 6, desiredCapacity: 2}
"""
WITH_POLICY = EKSCTL.replace("2}", "2, iam: {withAddonPolicies: {autoScaler: true}}}")


@pytest.fixture(scope="module")
def context() -> api.Context:
    return replace(api.Context.create(at=TODAY), load_rules=whole_book)


@pytest.fixture
def load(context: api.Context, tmp_path: Path):
    def load_text(text: str) -> api.Cluster:
        (tmp_path / "cluster.yaml").write_text(text, encoding="utf-8")
        return api.load(tmp_path / "cluster.yaml", context=context)

    return load_text


def list_findings(cluster: api.Cluster) -> dict[str, Finding]:
    return {finding.rule: finding for finding in api.check(cluster).findings}


def make_finding(rule: str, severity: Severity, *, blocks_startup: bool = False) -> Finding:
    finding = Finding(rule, severity, "cp", "", "", "", "", "", (), (), State.FIRES)
    return replace(finding, blocks_startup=blocks_startup)


@pytest.mark.parametrize(
    ("text", "rule"),
    [
        (CUSTOM_AMI, "NODE-097"),
        (MANIFEST.replace("auditLogMaxAge: 7", "auditPolicyFile: /srv/audit.yaml"), "KOPS-193"),
    ],
    ids=["custom AMI", "audit policy"],
)
def test_proven_startup_failure_is_a_leading_error(load, text: str, rule: str) -> None:
    findings = api.check(load(text)).findings
    position = [finding.rule for finding in findings].index(rule)
    assert findings[position].severity is Severity.ERROR
    assert all(finding.blocks_startup for finding in findings[: position + 1])


def test_likely_startup_failure_is_the_first_warning(load) -> None:
    text = EKSCTL + "vpc: {clusterEndpoints: {publicAccess: false, privateAccess: true}}\n"
    findings = api.check(load(text)).findings
    warnings = [finding.rule for finding in findings if finding.severity is Severity.WARNING]
    assert warnings[0] == "EKSCTL-156"
    assert len(warnings) > 1


def test_old_version_precedes_the_settings_of_that_version(load) -> None:
    text = MANIFEST.replace("  kubernetesVersion: 1.33.4\n", "").replace("calico", "weave")
    text = text.replace("  kubeAPIServer:", "  kubernetesVersion: 1.18.20\n  kubeAPIServer:")
    errors = [finding.rule for finding in api.check(load(text)).errors]
    assert errors[0] == "KOPS-031"
    assert "KOPS-081" in errors


def test_default_etcd_quota_follows_small_instance_and_open_api(load) -> None:
    text = MANIFEST.replace("  networkCIDR", "  kubernetesApiAccess: [0.0.0.0/0]\n  networkCIDR")
    order = list(list_findings(load(text.replace("m5.large", "t3.small", 1))))
    assert order.index("ETCD-009") > max(order.index("CP-005"), order.index("CP-009"))


def test_every_consequence_waits_for_its_cause() -> None:
    for causation in load_causations():
        for cause in causation.causes:
            for consequence in causation.consequences:
                pair = [make_finding(rule, Severity.ERROR) for rule in (consequence, cause)]
                assert sort_findings(pair) == (pair[1], pair[0])


def test_no_cause_ranks_below_its_consequence() -> None:
    # Otherwise the pair could not be ordered, or a startup failure would wait for a lesser one.
    def rank(rule_id: str) -> tuple[int, bool]:
        rule = whole_book().rule(rule_id)
        return list(Severity).index(rule.severity), not rule.blocks_startup

    assert [
        (cause, consequence)
        for causation in load_causations()
        for cause in causation.causes
        for consequence in causation.consequences - {ANY_FINDING}
        if rank(cause) > rank(consequence)
    ] == []


def test_finding_from_a_subnet_tag_says_so_and_is_no_error(load) -> None:
    finding = list_findings(load(TAGGED))["IAM-004"]
    assert (finding.severity, finding.refused_by) == (Severity.WARNING, ())
    assert "only inferred: subnets have the karpenter.sh/discovery tag" in finding.message
    assert "That the cluster runs Karpenter is only inferred" in describe_problem(finding)


def test_findings_that_hold_without_the_inference_are_unchanged(load) -> None:
    plain, tagged = list_findings(load(CLUSTER)), list_findings(load(TAGGED))
    assert any(finding.severity is Severity.ERROR for finding in plain.values())
    for rule, finding in plain.items():
        assert (tagged[rule].severity, tagged[rule].inference) == (finding.severity, "")


def test_saved_design_keeps_the_inference_until_the_field_is_set(load) -> None:
    def find_karpenter_finding(design) -> Finding:
        fired = judged(whole_book(), design).findings.fired
        return next(finding for finding in fired if finding.rule == "IAM-004")

    saved = read_design(write_design(load(TAGGED).design), "saved")
    assert find_karpenter_finding(saved).severity is Severity.WARNING
    confirmed = find_karpenter_finding(paths.replace(saved, {"autoscaling.engine": "karpenter"}))
    assert (confirmed.severity, confirmed.inference) == (Severity.ERROR, "")


def test_karpenter_that_eksctl_installs_is_no_inference(load) -> None:
    findings = list_findings(load(EKSCTL + "karpenter: {version: 1.14.0}\n")).values()
    assert [finding.severity for finding in findings if "IAM-004" in finding.ids] == ["error"]


def test_autoscaler_from_a_policy_is_qualified_in_findings_and_upgrades(load) -> None:
    cluster = load(WITH_POLICY)
    assert list_findings(cluster)["NODE-005"].inference == "the cluster runs Cluster Autoscaler"
    inventory = api.plan_upgrade(cluster, to="1.36").plan.inventory
    [chart] = [part for part in inventory if part.name == "cluster-autoscaler"]
    assert chart.how.startswith("Check whether it is installed; the config grants")


@pytest.mark.parametrize(("version", "ended"), [("1.27", "on 2025-07-24"), ("1.9", "before 20")])
def test_end_of_support_has_a_date(load, version: str, ended: str) -> None:
    design = paths.replace(load(CLUSTER).design, {"kubernetes.version": version})
    first = judged(whole_book(), design).findings.fired[0]
    assert first.rule == "UPG-001"
    assert f"ended {ended}" in first.message


def test_function_as_mapping_key_is_not_called_a_template(load) -> None:
    with pytest.raises(api.AdvisorError, match=r"does not allow a function \(!Sub\) as a mapping"):
        load(CLUSTER + "      Labels:\n        !Sub '${Cluster}:team': web\n")
