"""A remediation names what the user's files contain."""

import json
import re
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.loading.remedies import remove_design_fields
from advisor.model.design import Design
from advisor.rules.rule import Platform

MODULE = """\
provider "aws" { region = "eu-west-1" }
module "eks" {
  source  = "terraform-aws-modules/eks/aws"
  version = "~> 21.0"
  name    = "ledger"
  kubernetes_version     = "1.35"
  endpoint_public_access = true
  subnet_ids = ["subnet-0a1b2c3d4e5f60718", "subnet-0a1b2c3d4e5f60719"]
  eks_managed_node_groups = {
    web = {
      instance_types   = ["m6i.large"]
      min_size         = 2
      max_size         = 8
      desired_size     = 2
      metadata_options = { http_tokens = "optional" }
    }
  }
}
resource "helm_release" "autoscaler" {
  name  = "cluster-autoscaler"
  chart = "cluster-autoscaler"
}
"""
OLD_MODULE = (
    MODULE.replace("21.0", "20.31")
    .replace('  name    = "ledger"', '  cluster_name = "ledger"')
    .replace("kubernetes_version", "cluster_version")
    .replace("endpoint_public_access", "cluster_endpoint_public_access")
)
RESOURCE = """\
provider "aws" { region = "eu-west-1" }
resource "aws_eks_cluster" "this" {
  name    = "ledger"
  version = "1.35"
  vpc_config { subnet_ids = ["subnet-0a1b2c3d4e5f60718", "subnet-0a1b2c3d4e5f60719"] }
}
"""
ARGO_APPLICATION = """\
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: karpenter, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: kube-system}
  source:
    repoURL: public.ecr.aws/karpenter
    chart: karpenter
    targetRevision: 1.8.1
    helm:
      valuesObject: {replicas: 1}
"""

ONLY_IN_DESIGNS = {
    *("AZ-008", "AZ-012", "AZ-016", "CP-016", "CP-017", "ETCD-020", "GOAL-005", "MESH-004"),
    *("MESH-006", "NET-034", "NODE-027", "NODE-140", "STO-014", "UPG-017", "WL-006", "WL-008"),
    *("IAM-072", "IAM-073", "LB-029"),
}
"""Rules about goals, or about contradictions that only a design can state."""


def read_remedies(run, text):
    Path("main.tf").write_text(text)
    findings = json.loads(run("check", "main.tf", "--format", "json").out)["findings"]
    return {f["rule"]: f["remedy"] for f in findings if f["state"] == "fires"}


@pytest.fixture(scope="module")
def rules():
    return api.Context.create().rules


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "prefix"), [(MODULE, ""), (OLD_MODULE, "cluster_")], ids=["21", "20"]
)
def test_the_remedies_for_the_module_name_its_inputs(run, text, prefix):
    remedies = read_remedies(run, text)
    assert f"`{prefix}endpoint_public_access_cidrs`" in remedies["CP-009"]
    assert f"`{prefix}upgrade_policy = {{" in remedies["UPG-015"]
    assert '`authentication_mode = "API"`' in remedies["IAM-003"]
    assert "the node group's `metadata_options`" in remedies["NODE-013"]
    assert "suspended_processes" not in remedies["NODE-005"]
    assert not re.search("aws_eks_cluster|aws_launch_template", " ".join(remedies.values()))
    assert f"{prefix}endpoint_public_access_cidrs" in run("explain", "CP-009", "main.tf").out


@pytest.mark.slow
def test_the_remedies_for_a_resource_name_its_arguments(run):
    assert "`vpc_config.public_access_cidrs`" in read_remedies(run, RESOURCE)["CP-009"]


def test_every_remedy_that_names_the_cluster_resource_has_one_for_the_module(rules):
    names_resource = re.compile("`aws_eks_cluster`|`vpc_config")
    missing = [
        rule.id
        for rule in rules.rules
        if names_resource.search(rule.remedy.get("terraform", ""))
        and "eks-module" not in rule.remedy
    ]
    assert missing == []


def test_a_self_managed_stack_is_not_told_to_edit_eks_resources(rules):
    for rule in filter(lambda each: "any" in each.applies_to, rules.rules):
        remedy = rule.remedy_for("cloudformation", Platform.CAPA)
        assert not re.search("AWS::EKS|ResourcesVpcConfig|AmiType", remedy), rule.id
    assert "ResourcesVpcConfig" in rules.rule("CP-033").remedy_for("cloudformation", Platform.EKS)


@pytest.mark.parametrize("tool", ["kubeadm", "kube-aws"])
def test_other_tools_are_not_told_to_edit_cluster_api_resources(rules, tool):
    for rule in ("CP-001", "CP-005", "NODE-013"):
        remedy = rules.rule(rule).remedy_for(tool, Platform.CAPA)
        assert not re.search("Cluster API|AWSMachineTemplate|KubeadmControlPlane", remedy)
    assert "AWSMachineTemplate" in rules.rule("CP-005").remedy_for("capa", Platform.CAPA)


def test_no_remedy_for_a_file_names_a_design_field(rules):
    field = re.compile(rf"design|`({'|'.join(Design.model_fields)})\.[a-z_.\[\]]+[`:]")
    offenders = {
        rule.id
        for rule in rules.rules
        for tool, text in rule.remedy.items()
        if field.search(remove_design_fields(text)) and (rule.id, tool) != ("AZ-005", "capa")
    }
    assert offenders == ONLY_IN_DESIGNS


@pytest.mark.slow
def test_explain_names_the_option_that_sets_the_environment(run):
    Path("main.tf").write_text(
        MODULE.replace("  instance_types", '  capacity_type = "SPOT"\n  instance_types')
    )
    assert "--environment production" in " ".join(run("explain", "NODE-028", "main.tf").out.split())


@pytest.mark.slow
def test_a_release_in_a_manifest_is_reported_there_and_not_as_a_helm_release(run):
    Path("main.tf").write_text(MODULE.partition('resource "helm_release"')[0])
    Path("karpenter.yaml").write_text(ARGO_APPLICATION)
    findings = json.loads(run("check", ".", "--format", "json").out)["findings"]
    (finding,) = (finding for finding in findings if finding["rule"] == "NODE-100")
    assert finding["file"] == "karpenter.yaml"
    assert finding["remedy"] == "Set the Helm value `settings.clusterName`."
