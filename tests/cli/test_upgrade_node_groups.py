"""An upgrade plan says which node groups each step rolls or replaces, and how long that takes."""

import json
from pathlib import Path
from random import Random

import pytest
import yaml

from tests.support.tool_models.capa_manifests import build_capa_manifests

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "%s"}
managedNodeGroups:
  - {name: web, instanceType: m6i.large%s}
"""
CLUSTER = """\
Resources:
  Eks:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "%s"
      RoleArn: arn:aws:iam::111122223333:role/eks
      ResourcesVpcConfig: {SubnetIds: [subnet-0a, subnet-0b]}
"""
NODE_GROUP = """\
  %(name)s:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Eks
      NodegroupName: %(name)s
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0a]
      ScalingConfig: {MinSize: 1, DesiredSize: %(nodes)d, MaxSize: 20}
      Version: "%(version)s"
      %(setting)s
"""
AUTO_SCALING_GROUP = """\
  Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateData:
        ImageId: "{{resolve:ssm:/aws/service/bottlerocket/aws-k8s-1.34/x86_64/latest/image_id}}"
  Edge:
    Type: AWS::AutoScaling::AutoScalingGroup
    Properties:
      MinSize: "1"
      MaxSize: "3"
      LaunchTemplate:
        LaunchTemplateId: !Ref Template
        Version: !GetAtt Template.LatestVersionNumber
      Tags: [{Key: kubernetes.io/cluster/shop, Value: owned, PropagateAtLaunch: true}]
"""


def node_group(name, version, *, nodes=2, setting=""):
    return NODE_GROUP % {"name": name, "version": version, "nodes": nodes, "setting": setting}


def capa_with_al2():
    objects = list(yaml.safe_load_all(build_capa_manifests(Random(0), 32, eks=True)))
    for each in objects:
        if each["kind"] == "AWSManagedMachinePool":
            each["spec"]["amiType"] = "AL2_x86_64"
    return yaml.safe_dump_all(objects)


@pytest.fixture
def plan(run):
    def plan_file(text, target):
        Path("cluster.yaml").write_text(text, "utf-8")
        done = run("upgrade", "cluster.yaml", "--to", target, "--format", "json")
        assert done.code == 0, done.out + done.err
        return json.loads(done.out)

    return plan_file


def describe_node_groups(data):
    return " ".join(each["how"] for each in data["inventory"] if "node group" in each["kind"])


AL2_GROUP = node_group("web", "1.32", setting="AmiType: AL2_x86_64")
AL2_CLUSTERS = {
    "eksctl": EKSCTL % ("1.32", ", amiFamily: AmazonLinux2"),
    "eksctl-past-1.32": EKSCTL % ("1.33", ", amiFamily: AmazonLinux2"),
    "cloudformation": CLUSTER % "1.32" + AL2_GROUP,
    "cloudformation-past-1.32": CLUSTER % "1.33" + AL2_GROUP,
    "capa": capa_with_al2(),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", AL2_CLUSTERS)
def test_amazon_linux_2_group_is_said_to_be_replaced_and_is_replaced(plan, name):
    data = plan(AL2_CLUSTERS[name], "1.34")
    assert "The first step replaces it" in describe_node_groups(data)
    assert any("-al2023" in step["diff"] for step in data["steps"][:2])


def test_amazon_linux_2_group_is_rolled_up_to_1_32(plan):
    data = plan(EKSCTL % ("1.31", ", amiFamily: AmazonLinux2"), "1.32")
    assert describe_node_groups(data) == "Each step rolls its nodes."


@pytest.mark.slow
def test_eksctl_group_without_an_ami_family_runs_amazon_linux_2_before_1_30(plan):
    (manual,) = plan(EKSCTL % ("1.29", ""), "1.33")["manual_steps"]
    assert manual["name"] == "web"


def test_stop_rolls_and_counts_only_the_groups_that_are_behind(plan):
    current = node_group("web", "1.34", nodes=10, setting="ReleaseVersion: 1.34.1-20251023")
    text = CLUSTER % "1.34" + current + node_group("Web_Jobs", "1.33") + AUTO_SCALING_GROUP
    stop, first = plan(text, "1.35")["steps"]
    assert stop["minutes"] == 2 * 5
    assert first["minutes"] >= 12 + (10 + 2) * 5
    for step, rolls_all in ((stop, False), (first, True)):
        assert ("-      ReleaseVersion" in step["diff"]) == rolls_all
        assert any("start-instance-refresh" in each for each in step["commands"]) == rolls_all


@pytest.mark.slow
def test_duration_says_that_it_excludes_unknown_workers(run):
    text = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    Path("kubeadm.yaml").write_text(f"{text}kubernetesVersion: v1.35.1\n", "utf-8")
    assert "No worker nodes were read" in " ".join(run("upgrade", "kubeadm.yaml").out.split())
