"""Reports on an imported file cover what the tool creates and name what they leave out."""

import re
from decimal import Decimal

import pytest
import yaml

WEB = {"name": "web", "instanceType": "m6i.xlarge", "desiredCapacity": 3}
PRIVATE = [WEB | {"privateNetworking": True}]
TAINTED = {
    "name": "db",
    "instanceType": "r6i.4xlarge",
    "desiredCapacity": 3,
    "taints": [{"key": "db", "effect": "NoSchedule"}],
}


@pytest.fixture
def report(run, tmp_path):
    """Run a command on an eksctl config with the given sections; return its output on one line."""

    def run_command(command, *options, **sections):
        config = {
            "apiVersion": "eksctl.io/v1alpha5",
            "kind": "ClusterConfig",
            "metadata": {"name": "shop", "region": "us-east-1", "version": "1.36"},
            "availabilityZones": ["us-east-1a", "us-east-1b", "us-east-1c"],
            "managedNodeGroups": [WEB],
        }
        (tmp_path / "eks.yaml").write_text(yaml.safe_dump(config | sections))
        detail = () if command in ("advise", "availability") else ("-v",)
        done = run(command, "eks.yaml", *detail, *options)
        assert done.code in (0, 1), done.err
        return " ".join(done.out.split())

    return run_command


def total(text):
    return Decimal(
        re.search(r"Estimated cost: [a-z ]*\$([0-9,.]+)/month", text)[1].replace(",", "")
    )


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("vpc", "gateways"), [({}, 1), ({"nat": {"gateway": "HighlyAvailable"}}, 3)]
)
def test_nat_gateways_beside_public_nodes_are_billed_without_traffic(report, vpc, gateways):
    disabled = total(report("cost", vpc={"nat": {"gateway": "Disable"}}))
    assert total(report("cost", vpc=vpc)) - disabled == gateways * Decimal("36.50")


@pytest.mark.slow
def test_the_fix_disables_the_idle_gateway(report, tmp_path):
    report("advise", "--rule", "NET-072", "--in-place")
    assert yaml.safe_load((tmp_path / "eks.yaml").read_text())["vpc"]["nat"] == {
        "gateway": "Disable"
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sections", "idle"),
    [
        ({}, True),
        ({"managedNodeGroups": PRIVATE}, False),
        ({"fargateProfiles": [{"name": "jobs", "selectors": [{"namespace": "jobs"}]}]}, False),
        ({"karpenter": {"version": "1.15.0"}}, False),
        ({"autoModeConfig": {"enabled": True}}, False),
        ({"kubernetesNetworkConfig": {"ipFamily": "IPv6"}}, False),
    ],
)
def test_only_an_unused_gateway_is_called_idle(report, sections, idle):
    assert "$32.85 NAT gateway" in report("cost", **sections)
    assert (
        "every node group runs in public" in report("check", "--format", "json", **sections)
    ) == idle


@pytest.mark.slow
def test_a_fully_private_cluster_pays_for_endpoints_but_not_for_internet_access(report):
    sections = {"privateCluster": {"enabled": True}, "managedNodeGroups": PRIVATE}
    text = report("cost", cloudWatch={"clusterLogging": {"enableTypes": ["api"]}}, **sections)
    assert "interface endpoint logs" in text
    assert not re.search("public IPv4|to the internet|pods upload", text)
    assert "interface endpoint logs" not in report("cost", **sections)


@pytest.mark.slow
def test_an_eksctl_capability_is_billed(report):
    text = report("cost", capabilities=[{"name": "cd", "type": "ARGOCD"}])
    assert total(text) - total(report("cost")) == Decimal("21.90")
    assert "Argo CD applications ($0.0015" in text


@pytest.mark.parametrize(
    ("name", "text"),
    [
        (
            "stack.yaml",
            """Resources:
  Cluster: {Type: "AWS::EKS::Cluster", Properties: {Name: shop}}
  Kro: {Type: "AWS::EKS::Capability", Properties: {ClusterName: !Ref Cluster, Type: KRO}}
  Other: {Type: "AWS::EKS::Capability", Properties: {ClusterName: other, Type: ACK}}
""",
        ),
        (
            "main.tf",
            """resource "aws_eks_cluster" "this" { name = "shop" }
resource "aws_eks_capability" "kro" {
  cluster_name = aws_eks_cluster.this.name
  type         = "KRO"
}
""",
        ),
    ],
    ids=["cloudformation", "terraform"],
)
def test_capability_resources_are_billed(run, tmp_path, name, text):
    (tmp_path / name).write_text(text)
    assert set(re.findall(r"EKS capability (\w+)", run("cost", "-v", name).out)) == {"kro"}


@pytest.mark.slow
def test_hybrid_nodes_and_karpenter_nodes_are_named_as_excluded(report):
    remote = {"remoteNodeNetworks": [{"cidrs": ["10.80.0.0/16"]}]}
    assert "EKS Hybrid Nodes fee ($0.02" in report("cost", remoteNetworkConfig=remote)
    assert "Not priced: nodes launched by Karpenter" in report(
        "cost", karpenter={"version": "1.15.0"}
    )
    assert "Karpenter" not in report("cost")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("name", "command"),
    [("gp3a", "prices refresh"), ("io2a", "prices refresh"), ("gp9", "create-volume help")],
)
def test_a_volume_type_without_a_price_is_named(report, name, command):
    text = report("cost", managedNodeGroups=[WEB | {"volumeType": name}])
    assert "Estimated cost: at least $" in text
    assert set(re.findall(r"EBS (\w+), 80 GiB", text)) == {name}
    assert command in text


def test_software_that_the_file_does_not_show_is_not_operational_overhead(report):
    assert "Prometheus" not in report("availability")


def test_a_multi_az_group_replaces_its_only_node_in_another_az(report):
    text = report(
        "whatif", "--fail", "zone:a", managedNodeGroups=[WEB | {"desiredCapacity": 1}, TAINTED]
    )
    assert "instances of web, db in the remaining AZs: takes " in text
    assert "only tainted nodes remain" in text
    assert re.search("Would help:.* 2 nodes in web", text)


def test_an_assumed_load_gives_no_capacity_verdict(report):
    text = report("whatif", "--fail", "zone:a", managedNodeGroups=[WEB, TAINTED])
    assert "Workloads unknown" in text
    assert "To get a result, add --load MANIFESTS" in text
    assert not re.search("Down|Degraded", text)


def test_terraform_modules_bill_a_capability_and_an_idle_nat_gateway(run, tmp_path):
    (tmp_path / "main.tf").write_text("""
provider "aws" { region = "us-east-1" }
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  cidr               = "10.0.0.0/16"
  azs                = ["us-east-1a", "us-east-1b"]
  public_subnets     = ["10.0.0.0/20", "10.0.16.0/20"]
  private_subnets    = ["10.0.32.0/20", "10.0.48.0/20"]
  enable_nat_gateway = true
  single_nat_gateway = true
}
module "eks" {
  source                  = "terraform-aws-modules/eks/aws"
  name                    = "shop"
  vpc_id                  = module.vpc.vpc_id
  subnet_ids              = module.vpc.public_subnets
  eks_managed_node_groups = { web = { instance_types = ["m6i.large"] } }
}
module "ack" {
  source       = "terraform-aws-modules/eks/aws//modules/capability"
  cluster_name = module.eks.cluster_name
  type         = "ACK"
}
""")
    text = " ".join(run("cost", "-v", "main.tf").out.split())
    assert "$32.85 NAT gateway" in text
    assert "$3.65 EKS capability ack" in text


@pytest.mark.slow
def test_auto_mode_names_its_nodes_as_excluded_and_invents_none(run, tmp_path):
    config = """
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: orders, region: eu-west-1}
autoModeConfig: {enabled: true, nodePools: [%s]}
"""
    for pools in ("", "general-purpose"):
        (tmp_path / "auto.yaml").write_text(config % pools)
        for options in ((), ("-v",)):
            text = " ".join(run("cost", *options, "auto.yaml").out.split())
            assert "Not priced: nodes launched by EKS Auto Mode" in text
            assert "at least $" in text
            assert "Worker nodes" not in text
