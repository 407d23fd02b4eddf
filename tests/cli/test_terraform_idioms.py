"""Common Terraform layouts are read correctly from inside the root module."""

import json
from pathlib import Path

import pytest

from advisor.catalog import bundled
from advisor.formats.import_result import ValueOrigin
from advisor.formats.importer import import_files
from advisor.formats.input_files import InputFile
from advisor.formats.terraform.editing.patch import patch_files
from tests.support import terraform_plans as plans

PROVIDER = 'provider "aws" { region = "us-east-1" }\n'
NAMES = "data.aws_availability_zones.all.names"
EKS = "terraform-aws-modules/eks/aws"
WEB = 'eks_managed_node_groups = { web = { instance_types = ["m7i.large"] } }'


def modules(azs=f"slice({NAMES}, 0, 3)", source=EKS, groups=WEB, zone_filter=""):
    return f"""{PROVIDER}
data "aws_availability_zones" "all" {{
  {zone_filter}
}}
module "vpc" {{
  source             = "terraform-aws-modules/vpc/aws"
  cidr               = "10.0.0.0/16"
  azs                = {azs}
  private_subnets    = [for i, az in {azs} : cidrsubnet("10.0.0.0/16", 4, i)]
  public_subnets     = [for i, az in {azs} : cidrsubnet("10.0.0.0/16", 4, i + 8)]
  enable_nat_gateway = true
}}
module "eks" {{
  source             = "{source}"
  name               = "orders"
  kubernetes_version = "1.35"
  subnet_ids         = module.vpc.private_subnets
  {groups}
}}
"""


def call(source, *arguments):
    return "\n".join(('module "extra" {', f'source = "{source}"', *arguments, "}\n"))


def cluster(subnets='["subnet-01", "subnet-02"]'):
    return f"""{PROVIDER}
resource "aws_eks_cluster" "orders" {{
  name    = "orders"
  version = "1.35"
  vpc_config {{ subnet_ids = {subnets} }}
}}
"""


def read(text, name="main.tf"):
    return import_files([InputFile(name, text.encode())], name, catalog=bundled())


def check(run, text, name="main.tf"):
    Path(name).write_text(text, "utf-8")
    done = run("check", "." if name.endswith(".tf") else name, "--format", "github")
    assert done.code in (0, 1), done.err
    return done.out


@pytest.mark.parametrize("source", ["example/bucket/aws", f"{EKS}//modules/aws-auth"])
def test_missing_module_is_named_and_adds_no_cluster(source):
    imported = read(modules() + call(source))
    assert imported.design.nodes == read(modules()).design.nodes
    assert any("priced: module.extra." in each.finding.message for each in imported.findings)


def test_disabled_module_adds_no_cluster():
    assert read(modules() + call(EKS, "create = false")).design.name == "orders"


def test_karpenter_submodule():
    text = modules() + call(f"{EKS}//modules/karpenter", "cluster_name = module.eks.cluster_name")
    assert read(text).design.autoscaling.engine == "karpenter"


def test_node_group_submodule():
    extra = call(
        f"{EKS}//modules/eks-managed-node-group",
        'name = "jobs"',
        "cluster_name = module.eks.cluster_name",
        "subnet_ids = module.vpc.private_subnets",
        'instance_types = ["c7i.large"]',
    )
    pools = read(modules() + extra).design.nodes.pools
    assert {pool.name: pool.instance_types[0] for pool in pools} == {
        "web": "m7i.large",
        "jobs": "c7i.large",
    }


def test_endpoints_submodule():
    extra = call(
        "terraform-aws-modules/vpc/aws//modules/vpc-endpoints",
        "vpc_id = module.vpc.vpc_id",
        'endpoints = { a = { service = "ecr.api" }, b = { service = "sts", create = false } }',
    )
    assert list(read(modules() + extra).design.network.endpoints) == ["ecr.api"]


@pytest.mark.parametrize("host", ["git::https://github.com/", "git@github.com:", "github.com/"])
def test_git_source_equals_registry_source(host):
    source = f"{host}terraform-aws-modules/terraform-aws-eks.git?ref=v21.8.0"
    assert read(modules(source=source)).design == read(modules()).design


def test_self_managed_groups():
    groups = """self_managed_node_groups = { jobs = {
      desired_size = 3
      use_mixed_instances_policy = true
      mixed_instances_policy = {
        instances_distribution = { on_demand_percentage_above_base_capacity = 0 }
        launch_template = { override = [{ instance_type = "c7i.large" }] }
      }
    } }"""
    (pool,) = read(modules(groups=groups)).design.nodes.pools
    assert (pool.name, pool.desired, pool.spot_percent) == ("jobs", 3, 100)
    assert list(pool.instance_types) == ["c7i.large"]


@pytest.mark.parametrize(("extra", "gib"), [("", 20), (", use_custom_launch_template = false", 90)])
def test_disk_size_is_ignored_with_a_custom_launch_template(extra, gib):
    groups = f"eks_managed_node_groups = {{ web = {{ disk_size = 90{extra} }} }}"
    assert read(modules(groups=groups)).design.nodes.pools[0].root.size_gib == gib


@pytest.mark.parametrize(
    ("azs", "zone_filter", "letters"),
    [
        (f"slice({NAMES}, 0, 2)", "", "ab"),
        (f"slice({NAMES}, 0, 4)", 'state = "available"', "abcd"),
        (NAMES, 'exclude_names = ["us-east-1e"]', "abcdf"),
    ],
)
def test_zones_from_the_data_source(azs, zone_filter, letters):
    imported = read(modules(azs, zone_filter=zone_filter))
    assert "".join(zone[-1] for zone in imported.design.placement.zones) == letters
    assert imported.design.network.nat.mode == "per-zone"
    assert any("AZ names are assumed" in each.reason for each in imported.readings)


@pytest.mark.parametrize(
    ("text", "path"),
    [
        (modules().replace(PROVIDER, ""), "placement.region"),
        (modules("var.unset"), "placement.zones"),
        (modules(zone_filter='filter {\nname = "zone-id"\nvalues = ["x"]\n}'), "placement.zones"),
    ],
    ids=["no provider", "unset variable", "filter"],
)
def test_unknown_placement_is_marked_as_assumed(text, path):
    imported = read(text)
    assert len(imported.design.placement.zones) == 3
    assert [each.how for each in imported.readings if each.path == path] == [ValueOrigin.ASSUMED]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("count", "zone", "fires"),
    [
        ("2", f"{NAMES}[count.index]", False),
        ("2", "var.unset[count.index]", False),
        ("var.unset", f"{NAMES}[count.index]", False),
        ("2", f"{NAMES}[0]", True),
    ],
)
def test_single_az_is_reported_only_when_certain(run, count, zone, fires):
    text = f"""{cluster("aws_subnet.nodes[*].id")}
data "aws_availability_zones" "all" {{}}
resource "aws_subnet" "nodes" {{
  count             = {count}
  availability_zone = {zone}
}}
"""
    assert ("AZ-001" in check(run, text)) is fires


def test_subnet_ids_need_no_vpc_id(run):
    assert "NET-043" not in check(run, cluster())


@pytest.mark.slow
def test_state_after_apply(run):
    state = plans.state()
    control_plane, group = (each["instances"][0]["attributes"] for each in state["resources"])
    control_plane["vpc_config"][0]["vpc_id"] = "vpc-0a"
    group["update_config"] = [{"max_unavailable": 1, "max_unavailable_percentage": 0}]
    assert "NODE-040" not in check(run, json.dumps(state), "terraform.tfstate")
    design = read(json.dumps(state), "terraform.tfstate").design
    assert design.network.vpc_id == "vpc-0a"
    assert design.nodes.pools[0].rollout.max_unavailable == 1


@pytest.mark.parametrize(
    ("declared", "name", "gib"),
    [
        ('name = "big"', '"big"', 150),
        ('name = "big"', "aws_launch_template.big.name", 150),
        ('name_prefix = "big"', "aws_launch_template.big.name", 150),
        ('name = "big"', '"another"', 20),
    ],
)
def test_launch_template_by_name(declared, name, gib):
    text = f"""{cluster()}
resource "aws_launch_template" "big" {{
  {declared}
  block_device_mappings {{
    ebs {{ volume_size = 150 }}
  }}
}}
resource "aws_eks_node_group" "web" {{
  cluster_name = "orders"
  launch_template {{ name = {name} }}
}}
resource "aws_autoscaling_group" "jobs" {{
  max_size = 2
  tag {{ key = "kubernetes.io/cluster/orders" }}
  mixed_instances_policy {{
    launch_template {{
      launch_template_specification {{ launch_template_name = {name} }}
    }}
  }}
}}
"""
    assert [pool.root.size_gib for pool in read(text).design.nodes.pools] == [gib, gib]


def test_cloudformation_checks_a_launch_template_by_name():
    template = """
Resources:
  Cluster: {Type: AWS::EKS::Cluster, Properties: {Name: orders}}
  Big:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: big
      LaunchTemplateData:
        IamInstanceProfile: {Name: nodes}
        BlockDeviceMappings: [{Ebs: {VolumeSize: 150}}]
  Web:
    Type: AWS::EKS::Nodegroup
    Properties: {ClusterName: !Ref Cluster, LaunchTemplate: {Name: big}}
"""
    imported = read(template, "stack.yaml")
    assert imported.design.nodes.pools[0].root.size_gib == 150
    (group,) = imported.design.origin.declared.node_groups
    assert group.reserved_in_launch_template == ("an instance profile",)


def test_default_provider_decides_the_region():
    aliased = 'provider "aws" {\n  alias = "other"\n  region = "eu-west-1"\n}\n'
    assert read(aliased + modules()).design.placement.region == "us-east-1"


def test_static_block_after_an_unknown_dynamic_block():
    group = """resource "aws_security_group" "db" {
  dynamic "ingress" {
    for_each = var.unset
    content { from_port = 1 }
  }
  ingress { from_port = 2 }
}
"""
    assert read(cluster() + group).design.name == "orders"


def test_inserted_lines_keep_crlf():
    file = InputFile("main.tf", cluster().replace("\n", "\r\n").encode())
    texts, _ = patch_files([file], "main.tf", {"control_plane.support_type": "standard"}, bundled())
    assert "upgrade_policy {\r\n" in texts["main.tf"]
    assert "\n" not in texts["main.tf"].replace("\r\n", "")


def test_sarif_locations_are_files(run):
    Path("main.tf").write_text(modules(), "utf-8")
    results = json.loads(run("check", ".", "--format", "sarif").out)["runs"][0]["results"]
    assert "TF-008" in {each["ruleId"] for each in results}
    locations = [each["locations"][0]["physicalLocation"] for each in results]
    assert {each["artifactLocation"]["uri"] for each in locations} == {"main.tf"}
