"""What the files do not show is omitted or marked, and what they define replaces it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from advisor.actions.loading.load import load
from advisor.model import paths
from advisor.plan.resources import ResourceKind
from advisor.report.architecture import build_architecture
from advisor.tui.picture import build_picture, render_picture

pytestmark = pytest.mark.slow

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: web, region: us-east-2, version: "1.35"}
managedNodeGroups: [{name: apps, instanceType: m6i.large, desiredCapacity: 3}]
"""
TERRAFORM = """\
provider "aws" { region = "us-east-2" }
variable "unset" {}
resource "aws_eks_cluster" "web" {
  name    = "web"
  version = "1.35"
  vpc_config { subnet_ids = ["subnet-0a", "subnet-0b"] }
}
"""
STACK = """\
Parameters: {Types: {Type: CommaDelimitedList}}
Resources:
  Cluster: {Type: "AWS::EKS::Cluster", Properties: {Name: web, Version: "1.35"}}
  Apps:
    Type: AWS::EKS::Nodegroup
    Properties: {ClusterName: web, InstanceTypes: !Ref Types, CapacityType: ON_DEMAND}
"""
SERVICE = """\
resource "kubernetes_service_v1" "web" {
  metadata { name = "web" }
  spec {
    type                = "LoadBalancer"
    load_balancer_class = "service.k8s.aws/nlb"
  }
}
"""
KARPENTER = """\
apiVersion: karpenter.sh/v1
kind: NodePool
metadata: {name: jobs}
spec:
  template:
    spec: {requirements: [{key: karpenter.sh/capacity-type, operator: In, values: [spot]}]}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: karpenter}
spec:
  source: {chart: karpenter, helm: {valuesObject: {settings: {clusterName: web, SETTING: x}}}}
"""


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def read(text):
    file = Path("main.tf" if text.startswith("provider") else "cluster.yaml")
    file.write_text(text)
    return load(file)


def list_balancers(evaluation):
    balancers = evaluation.plan.resources.of(ResourceKind.LOAD_BALANCER)
    return [(each.quantity, each.size.kind, each.size.public) for each in balancers]


def declare(kind="aws_lb", body=""):
    return f'resource "{kind}" "a" {{ {body} }}\n'


@pytest.mark.parametrize("command", ["cost", "diagram", "report"])
def test_unseen_resources_are_named_but_not_priced(run, command):
    read(EKSCTL)
    text = " ".join(re.sub("<[^>]*>", " ", run(command, "cluster.yaml").out).split())
    assert "Excludes ingress load balancers and workload logs" in text
    assert "NLB," not in text
    assert "Load balancing" not in text


def test_the_picture_names_what_it_leaves_out():
    picture = build_picture(build_architecture(read(EKSCTL).evaluation))
    text = "\n".join(line.plain for line in render_picture(picture, 80))
    assert "NLB" not in text
    assert "excludes ingress load balancers" in text
    assert "~ assumed" in text


@pytest.mark.parametrize("answer", [{"load_balancing.kind": "nlb"}, {"load_balancing.count": 1}])
def test_an_answer_brings_the_load_balancer_back(answer):
    cluster = read(EKSCTL)
    evaluation = cluster.context.evaluate(paths.replace(cluster.design, answer))
    assert list_balancers(evaluation) == [(1, "nlb", True)]
    assert evaluation.bill.unseen == ("workload logs",)


@pytest.mark.parametrize(
    ("resources", "priced", "named"),
    [
        (declare(), [(1, "alb", True)], []),
        (declare("aws_alb", "count = 2"), [(2, "alb", True)], []),
        (declare("aws_elb", "internal = true"), [(1, "clb", False)], []),
        (declare(body='load_balancer_type = "network"'), [(1, "nlb", True)], []),
        (declare(body="count = 0"), [], []),
        (declare(body='load_balancer_type = "gateway"'), [], ["aws_lb.a"]),
        (declare(body="load_balancer_type = var.unset"), [], ["aws_lb.a"]),
        (declare(body="count = var.unset"), [], ["aws_lb.a[0]"]),
        (declare() + declare("aws_elb"), [(1, "alb", True)], ["aws_elb.a"]),
        (SERVICE, [(1, "nlb", False)], []),
        (declare() + SERVICE, [(1, "nlb", True)], ["the load balancers in the cluster files"]),
    ],
)
def test_each_load_balancer_in_terraform_is_priced_or_named(resources, priced, named):
    cluster = read(TERRAFORM + resources)
    assert list_balancers(cluster.evaluation) == priced
    assert [gap.subject for gap in cluster.design.origin.gaps if gap.kind == "resource"] == named


def test_a_load_balancer_in_a_stack_is_a_fact():
    cluster = read(STACK + '  Web: {Type: "AWS::ElasticLoadBalancingV2::LoadBalancer"}\n')
    (line,) = (line for line in cluster.evaluation.bill.lines if line.description == "ALB")
    assert not line.is_assumed


@pytest.mark.parametrize("command", ["cost", "diagram"])
def test_an_unknown_instance_type_is_not_named(run, command):
    read(STACK)
    shown = run(command, "cluster.yaml").out.partition("Assumed values")[0]
    assert "unpriced" in shown or "at least" in shown
    assert "t3.medium" not in shown


def test_a_capacity_block_is_named():
    gaps = read(STACK.replace("ON_DEMAND", "CAPACITY_BLOCK")).design.origin.gaps
    assert 'the Capacity Block of node group "apps"' in [gap.subject for gap in gaps]


def test_the_values_that_a_module_sets_cause_no_finding():
    module = """module "addons" {
      source  = "aws-ia/eks-blueprints-addons/aws"
      version = "1.21.0"
      enable_aws_load_balancer_controller = true
    }"""
    messages = [each.message for each in read(TERRAFORM + module).evaluation.findings.fired]
    assert not [text for text in messages if '"true"' in text or "clusterName" in text]


@pytest.mark.parametrize(("setting", "fires"), [("interruptionQueue", False), ("other", True)])
def test_the_karpenter_chart_decides_about_interruptions(run, setting, fires):
    read(EKSCTL)
    Path("karpenter.yaml").write_text(KARPENTER.replace("SETTING", setting))
    assert ("NODE-010" in run("check", "cluster.yaml", "--load", "karpenter.yaml").out) is fires
