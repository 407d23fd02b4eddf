"""Pod subnets are told from node subnets by what selects them."""

import pytest

from advisor.model.imported.assumed_fields import is_assumed
from advisor.plan.network.pod_subnets import list_pod_subnets
from tests.support.terraform_roots import import_root

ROOT = """
provider "aws" { region = "eu-west-1" }
locals { zones = ["eu-west-1a", "eu-west-1b"] }
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/24" }
resource "aws_vpc_ipv4_cidr_block_association" "pods" {
  vpc_id     = aws_vpc.main.id
  cidr_block = "100.64.0.0/16"
}
resource "aws_subnet" "nodes" {
  count             = 2
  vpc_id            = aws_vpc.main.id
  availability_zone = local.zones[count.index]
  cidr_block        = cidrsubnet("10.0.0.0/24", 1, count.index)
}
resource "aws_subnet" "pods" {
  count             = 2
  vpc_id            = aws_vpc.main.id
  availability_zone = local.zones[count.index]
  cidr_block        = cidrsubnet("100.64.0.0/16", 2, count.index)
  tags              = { TAGS }
}
resource "aws_eks_cluster" "main" {
  name = "shop"
  vpc_config { subnet_ids = aws_subnet.nodes[*].id }
}
resource "aws_eks_addon" "cni" {
  cluster_name         = aws_eks_cluster.main.name
  addon_name           = "vpc-cni"
  configuration_values = jsonencode({ VALUES })
}
"""
CUSTOM = 'env = { AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG = "true" }'
ENI_VALUES = ", eniConfig = { subnets = { eu-west-1a = { id = aws_subnet.pods[0].id } } }"
ENI_CONFIG = """
resource "kubectl_manifest" "eni" {
  yaml_body = yamlencode({
    apiVersion = "crd.k8s.amazonaws.com/v1alpha1", kind = "ENIConfig"
    metadata = { name = "eu-west-1a" }, spec = { subnet = aws_subnet.pods[0].id }
  })
}
"""
NODE_CLASS = """
resource "kubernetes_manifest" "class" {
  manifest = {
    apiVersion = "eks.amazonaws.com/v1", kind = "NodeClass", metadata = { name = "pods" }
    spec = { podSubnetSelectorTerms = [{ tags = { tier = "pods" } }] }
  }
}
"""
TAG = '"kubernetes.io/role/cni" = "1"'
CIDRS = ["100.64.0.0/18", "100.64.64.0/18"]
CASES = {
    "add-on values": ("", CUSTOM + ENI_VALUES, "", 1),
    "ENIConfig": ("", CUSTOM, ENI_CONFIG, 1),
    "ENIConfig without custom networking": ("", "", ENI_CONFIG, 0),
    "ENIConfigs elsewhere": ("", CUSTOM, "", 2),
    "NodeClass": ('tier = "pods"', "", NODE_CLASS, 2),
    "discovery": (TAG, "", "", 2),
    "discovery disabled": (TAG, 'env = { ENABLE_SUBNET_DISCOVERY = "false" }', "", 0),
    "excluded": (TAG.replace("1", "0"), "", "", 0),
    "another cluster": (TAG + ', "cni.networking.k8s.aws/cluster/other" = "shared"', "", "", 0),
    "Karpenter nodes": (TAG + ', "karpenter.sh/discovery" = "shop"', "", "", 0),
}


@pytest.mark.parametrize("case", CASES)
def test_pod_subnets(case):
    tags, values, objects, count = CASES[case]
    text = ROOT.replace("TAGS", tags).replace("VALUES", values) + objects
    design = import_root({"main.tf": text}).design
    assert [subnet.cidr for subnet in list_pod_subnets(design)] == CIDRS[:count]
    assert len(design.network.subnets) == 4 - count
    assert design.network.pod_vpc_cidr == ("100.64.0.0/16" if count == 2 else None)
    assert not is_assumed(design.origin.assumed, "network.custom_networking")
