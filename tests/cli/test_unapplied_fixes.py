"""A change is a fix, or a safe saving, only if it reaches the running cluster."""

import json
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.compare.revision_diff import ClusterChange
from advisor.mcp.tools import AdvisorTools
from advisor.model.changes import apply_changes
from advisor.store.designs import DesignStore
from tests.support.existing_clusters import EKSCTL, TERRAFORM

pytestmark = pytest.mark.slow

PRODUCTION = ("--environment", "production")
SINGLE_NAT = EKSCTL + "vpc: {nat: {gateway: Single}}\n"
PUBLIC_NODES = EKSCTL.replace("privateNetworking: true", "privateNetworking: false")
IGNORED_LOGS = TERRAFORM.replace(
    "  vpc_config {",
    "  lifecycle {\n    ignore_changes = [enabled_cluster_log_types]\n  }\n  vpc_config {",
)
STACK = """\
Parameters:
  Name: {Type: String, Default: web}
  NodeType: {Type: String, Default: m6i.xlarge, AllowedValues: [m6i.xlarge]}
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {SubnetIds: [subnet-0123456789abcdef0, subnet-0123456789abcdef1]}
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodegroupName: !Ref Name
      NodeRole: arn:aws:iam::111122223333:role/node
      Subnets: [subnet-0123456789abcdef0, subnet-0123456789abcdef1]
      AmiType: AL2023_x86_64_STANDARD
      InstanceTypes: [!Ref NodeType]
      ScalingConfig: {MinSize: 3, DesiredSize: 3, MaxSize: 3}
"""
BASTION = """\
  Bastion:
    Type: AWS::EC2::Instance
    Properties: {InstanceType: !Ref NodeType, ImageId: ami-0123456789abcdef0}
"""
VPC_WITHOUT_DNS = """\
provider "aws" {
  region = "eu-west-1"
}
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "3.19.0"
  cidr               = "10.0.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.0.32.0/19", "10.0.64.0/19"]
  public_subnets     = ["10.0.0.0/24", "10.0.1.0/24"]
  enable_nat_gateway = true
}
resource "aws_eks_cluster" "main" {
  name = "shop"
  vpc_config {
    subnet_ids          = module.vpc.private_subnets
    public_access_cidrs = ["52.1.2.0/24"]
  }
}
"""
UNSELECTED = {
    "fixed at creation": (SINGLE_NAT, "NET-021", "does not change the running cluster"),
    "ignore_changes": (IGNORED_LOGS, "OBS-001", "is in ignore_changes"),
    "worse scenario": (PUBLIC_NODES, "SEC-004", "worsens the failure scenario"),
}


def write(text):
    path = Path("main.tf" if "aws_eks_cluster" in text else "cluster.yaml")
    path.write_text(text)
    return str(path)


def fix(run, *arguments):
    return json.loads(run("fix", *arguments, "--format", "json").out)


@pytest.mark.long
@pytest.mark.parametrize("case", UNSELECTED)
def test_the_fix_of_a_warning_needs_its_name(run, case):
    text, rule, reason = UNSELECTED[case]
    unnamed = fix(run, write(text), *PRODUCTION)
    (left,) = (left for left in unnamed["left"] if left["rule"] == rule)
    assert reason in left["reason"]
    assert f"--rule {rule}" in left["reason"]
    checked = run("check", write(text), *PRODUCTION).out
    assert rule in checked
    assert f"{rule} [*]" not in " ".join(checked.split())
    assert fix(run, write(text), *PRODUCTION, "--rule", rule)["diff"]


def test_an_edit_that_is_never_applied_is_made_by_name_and_says_so(run):
    done = run("fix", write(SINGLE_NAT), *PRODUCTION, "--rule", "NET-021")
    said = " ".join(done.err.split())
    assert (done.code, "HighlyAvailable" in done.out) == (0, True)
    assert "No fixes; 1 edit that a running cluster does not get" in said
    assert "only when it creates the cluster" in said
    assert "Effect:" not in said
    assert "every node" not in said


def test_an_assistant_gets_the_instruction_instead_of_the_values(run):
    tools = AdvisorTools(Path.cwd(), api.Context.create())
    (finding,) = (f for f in tools.check(design=write(IGNORED_LOGS)).warnings if f.id == "OBS-001")
    assert finding.fix is None
    assert "ignore_changes" in finding.do


@pytest.mark.long
def test_a_named_node_group_saves_nothing_until_it_is_renamed(run):
    named = fix(run, write(STACK), "--saving", "instance-type:web")
    (update,) = named["not_applied"]
    assert (update["how"], named["monthly_saving_usd"]) == ("manual", "0")
    assert "NodegroupName" in update["instruction"]
    unnamed = fix(
        run,
        write(STACK.replace("      NodegroupName: !Ref Name\n", "")),
        "--saving",
        "instance-type:web",
    )
    assert (unnamed["not_applied"], unnamed["savings"][0]["safe"]) == ([], False)


@pytest.mark.long
def test_a_parameter_is_changed_unless_another_resource_reads_it(run):
    path = Path(write(STACK))
    fix(run, path.name, "--saving", "instance-type:web", "--in-place")
    expected = STACK.replace("Default: m6i", "Default: m6a").replace(
        "xlarge]", "xlarge, m6a.xlarge]"
    )
    assert path.read_text() == expected
    fix(run, write(STACK + BASTION), "--saving", "instance-type:web", "--in-place")
    assert path.read_text() == STACK.replace("!Ref NodeType", "m6a.xlarge") + BASTION


def test_the_private_endpoint_comes_with_dns_hostnames(run):
    diff = " ".join(fix(run, write(VPC_WITHOUT_DNS), "--rule", "CP-040")["diff"].split())
    assert "endpoint_private_access = true" in diff
    assert "enable_dns_hostnames = true" in diff


@pytest.mark.long
def test_a_folder_with_one_file_is_fixed_like_that_file(run):
    of_file, of_folder = (fix(run, name) for name in (write(EKSCTL), "."))
    assert of_folder["diff"]
    assert (of_folder["diff"], of_folder["commands"]) == (of_file["diff"], of_file["commands"])


def test_a_write_back_shows_its_commands_and_the_warnings_that_it_adds(run):
    run("import", write(EKSCTL), "--name", "saved")
    store = DesignStore()
    changes = {"control_plane.endpoint.public_cidrs": ["52.1.2.0/24"]}
    store.save("saved", apply_changes(store.load("saved").design, changes), overwrite=True)
    said = run("export", "eksctl", "saved", "-o", "cluster.yaml").err
    assert "The edit adds CP-040 (warning)" in said
    assert "--public-access-cidrs" in said


def test_the_commands_for_a_copy_read_that_copy(run):
    result = fix(run, write(PUBLIC_NODES), "--rule", "SEC-004", "-o", "fixed.yaml", *PRODUCTION)
    assert "fixed.yaml" in str(result["commands"])
    assert "cluster.yaml" not in str(result["commands"])


def test_manual_steps_that_replace_nodes_name_the_lost_disks(run):
    result = fix(run, write(STACK.replace("m6i.", "m6id.")), "--saving", "graviton:web")
    assert {"data", "no-effect"} <= {loss["kind"] for loss in result["losses"]}


def test_a_literal_name_is_changed_together_with_the_parameter(run):
    result = fix(run, write(STACK.replace("!Ref Name", "web")), "--saving", "instance-type:web")
    assert "+      NodegroupName: web-2" in result["diff"]
    assert result["not_applied"] == []


def test_a_comparison_does_not_call_an_ignored_edit_resolved(run):
    before = api.check(api.load(write(IGNORED_LOGS)))
    fix(run, "main.tf", "--rule", "OBS-001", "--in-place")
    change = ClusterChange("shop", "shop", "main", "", before, api.check(api.load("main.tf")))
    assert "OBS-001" in {finding.rule for finding in change.unapplied_findings}
