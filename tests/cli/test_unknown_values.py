"""A placeholder or a missing value is unknown in every format, and the rest of the file is read."""

from __future__ import annotations

import json
import re
from hashlib import sha256
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.formats.importing.stand_ins import Template
from advisor.formats.yaml.documents import parse_documents
from advisor.model import paths
from advisor.model.imported.assumed_fields import Certainty, knowledge

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: ${CLUSTER_NAME}
  region: ${AWS_REGION}
  version: "1.29"
  tags: {karpenter.sh/discovery: ${CLUSTER_NAME}}
vpc:
  id: ${VPC_ID}
  subnets:
    private:
      ${AWS_REGION}a: {id: "${SUBNET_A}"}
      ${AWS_REGION}b: {id: "${SUBNET_B}"}
secretsEncryption:
  keyARN: $KEY_ARN
iamIdentityMappings:
  - arn: "arn:${AWS_PARTITION}:iam::${AWS_ACCOUNT_ID}:role/Node-${CLUSTER_NAME}"
    username: system:node:{{EC2PrivateDNSName}}
    groups: [system:bootstrappers, system:nodes]
addons:
  - name: coredns
    configurationValues: |
      replicaCount: ${DNS_REPLICAS}
      podDisruptionBudget: {enabled: true}
managedNodeGroups:
  - name: ${CLUSTER_NAME}-system
    instanceType: m6i.large
    desiredCapacity: 3
    privateNetworking: true
    volumeEncrypted: false
    disableIMDSv1: false
    preBootstrapCommands: ["echo ${HOME}"]
  - name: batch
    instanceType: {{ batch_type }}
    desiredCapacity: <BATCH_NODES>
    minSize: 4
    maxSize: ${MAX_NODES:-9}
    spot: {{ use_spot | default("true") }}
    privateNetworking: true
"""
KOPS = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata:
  name: {{ .name }}
spec:
  cloudProvider: aws
  configBase: {{ .state }}/{{ .name }}
  kubernetesVersion: {{ .version }}
  masterPublicName: api.{{ .name }}
  authorization: {rbac: {}}
  kubernetesApiAccess: [{{ .office }}]
  networkCIDR: {{ .cidr }}
  networking: {calico: {}}
  kubelet: {anonymousAuth: false}
  etcdClusters:
    - name: main
      etcdMembers: [{name: a, instanceGroup: control-{{ .region }}a}]
    - name: events
      etcdMembers: [{name: a, instanceGroup: control-{{ .region }}a}]
  subnets:
    - {name: {{ .region }}a, zone: {{ .region }}a, type: Public, cidr: 10.8.32.0/19}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata:
  name: control-{{ .region }}a
  labels: {kops.k8s.io/cluster: {{ .name }}}
spec:
  role: Master
  machineType: {{ .controlType }}
  minSize: 1
  maxSize: 1
  subnets: [{{ .region }}a]
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata:
  name: nodes
  labels: {kops.k8s.io/cluster: {{ .name }}}
spec:
  role: Node
  machineType: m6i.large
  minSize: {{ .nodes }}
  maxSize: {{ .nodes }}
  subnets: [{{ .region }}a]
"""
SMALL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
managedNodeGroups:
  - {name: web, instanceType: m6i.large, desiredCapacity: 3}
"""


def load(text):
    Path("cluster.yaml").write_text(text)
    return api.load("cluster.yaml", api.Context.create())


def list_errors(cluster):
    return {f.rule for f in cluster.evaluation.findings.fired if f.severity == "error"}


def list_unpriced(cluster):
    return {
        (line.group, line.kind.value)
        for line in cluster.evaluation.bill.lines
        if line.amount is None
    }


@pytest.mark.long
def test_literal_values_are_checked_beside_placeholders(run):
    cluster = load(EKSCTL)
    design = cluster.design
    assert list_errors(cluster) == {"UPG-001"}
    for path in ("name", "placement.region", "placement.zones", "security.kms_key",
                 "nodes.pools[batch].desired", "nodes.pools[batch].architecture",
                 "nodes.pools[batch].spot_percent"):  # fmt: skip
        assert knowledge(design, path).certainty is Certainty.UNKNOWN, path
    for path, value in {
        "security.secrets_encryption": True,
        "nodes.pools[batch].max": 9,
        "nodes.pools[cluster-name-system].desired": 3,
    }.items():
        assert (knowledge(design, path).certainty, paths.get(design, path)) == ("known", value)
    assert {group for group, _ in list_unpriced(cluster)} == {"batch"}
    assert not {"${HOME}", "{{EC2PrivateDNSName}}"} & {gap.subject for gap in cluster.gaps}


@pytest.mark.slow
def test_kops_template_has_no_findings_about_its_stand_ins(run):
    cluster = load(KOPS)
    assert list_errors(cluster) <= {"CP-001", "ETCD-001"}
    assert not [f for f in cluster.evaluation.findings.fired if f.rule.startswith("FILE")]
    assert knowledge(cluster.design, "control_plane.count").certainty is Certainty.KNOWN
    instances = [line for line in cluster.evaluation.bill.lines if line.kind.name == "INSTANCE"]
    assert [line.amount for line in instances] == [None, None]


@pytest.mark.long
def test_fault_beside_a_placeholder_is_still_reported(run):
    cluster = load(EKSCTL.replace("minSize: 4", "minSiz: 4"))
    assert any("minSiz" in finding.message for finding in cluster.evaluation.findings.fired)


@pytest.mark.long
def test_edit_keeps_the_placeholders(run):
    Path("cluster.yaml").write_text(EKSCTL)
    assert run("import", "cluster.yaml", "-o", "design.yaml").code in (0, 1)
    assert run("export", "eksctl", "design.yaml", "--force").out == EKSCTL
    design = Path("design.yaml")
    design.write_text(design.read_text().replace("tokens: optional", "tokens: required"))
    edited = run("export", "eksctl", "design.yaml", "--force")
    assert edited.out == EKSCTL.replace("disableIMDSv1: false", "disableIMDSv1: true"), edited.err


@pytest.mark.slow
def test_design_of_a_release_that_read_the_default_keeps_the_placeholder(run):
    design = load(KOPS.replace("{{ .controlType }}", "m6i.large")).design
    stored = paths.replace(design, {"origin.sha256": sha256(KOPS.encode()).hexdigest()})
    assert OriginalFile(KOPS, "kops", bundled()).edit_to_match(stored) == KOPS


@pytest.mark.parametrize(
    "text",
    [
        "a: !Sub '${Name}-x'",
        "Resource: 'arn:aws:s3:::b/${aws:username}'",
        "a: '{{resolve:ssm:/x}}'",
        "name: '{{ ds.meta_data.local_hostname }}'",
        "Version: $Latest",
        "Type: List<String>",
        "a: $${ESCAPED}",
        "a: |\n  x=${X}\n  echo $Y1\n",
        "evictionHard: memory.available<100Mi",
    ],
)
def test_expression_of_the_tool_itself_is_no_placeholder(text):
    assert not Template(parse_documents(text, name="file").documents).placeholders


def test_template_with_statements_must_be_rendered(run):
    Path("cluster.yaml").write_text(SMALL + "{{ range .groups }}\n  - name: {{ . }}\n{{ end }}\n")
    result = run("check", "cluster.yaml")
    assert (result.code, "template" in result.err) == (2, True)


@pytest.mark.slow
def test_guessed_instance_type_is_a_gap_and_is_not_priced(run):
    text = SMALL.replace("instanceType: m6i.large", "launchTemplate: {id: lt-0123456789abcdef0}")
    cluster = load(text)
    assert [gap.fields for gap in cluster.gaps if gap.omits_cost] == [
        ("nodes.pools[web].instance_types",)
    ]
    assert json.loads(run("cost", "cluster.yaml", "--format", "json").out)["lower_bound"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("version", ["", ", version: ${VERSION}"])
def test_unknown_version_has_no_number_and_no_date(version, run):
    Path("cluster.yaml").write_text(SMALL.replace(', version: "1.35"', version))
    text = " ".join(run("cost", "cluster.yaml", "-v").out.split())
    assert "version unknown" in text
    assert "Kubernetes 1." not in text
    assert "extended support adds" not in text


@pytest.mark.slow
def test_file_check_names_a_default_version_as_a_default(run):
    Path("cluster.yaml").write_text(
        "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\n"
        "metadata: {name: shop, region: eu-west-1}\n"
        "nodeGroups: [{name: web, instanceType: m6i.large, amiFamily: AmazonLinux2}]\n"
    )
    text = " ".join(run("check", "cluster.yaml").out.split())
    assert re.search(r"Linux 2 with Kubernetes [\d.]+ \(the default of eksctl [\d.]+ for a", text)


STACK = """\
Parameters:
  %s: {Type: String, Default: ap-south-1}
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [subnet-0a1b2c3d, subnet-1a1b2c3d]}
%s"""
SECRETS_KEY = """\
      EncryptionConfig:
        - {Resources: [secrets], Provider: {KeyArn: "arn:aws:kms:us-west-2:111122223333:key/a"}}
"""
PUBLISHED_APPLICATION = """\
  Drainer:
    Type: AWS::Serverless::Application
    Properties:
      Location: {ApplicationId: "arn:aws:serverlessrepo:us-east-1:111122223333:applications/a"}
"""


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("parameter", "rest", "region"),
    [
        ("BackupRegion", "", None),
        ("BackupRegion", PUBLISHED_APPLICATION, None),
        ("BackupRegion", SECRETS_KEY + PUBLISHED_APPLICATION, "us-west-2"),
        ("AWSRegion", PUBLISHED_APPLICATION, "ap-south-1"),
    ],
)
def test_region_of_something_else_is_not_that_of_the_cluster(parameter, rest, region, run):
    Path("stack.yaml").write_text(STACK % (parameter, rest))
    assert f"cloudformation, {region or 'Region unknown'}," in run("check", "stack.yaml").out
