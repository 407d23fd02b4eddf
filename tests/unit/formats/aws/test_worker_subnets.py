"""Rules and scenarios follow the routes of each subnet that runs pods."""

import pytest

from advisor import presets
from advisor.actions.loading.volume_hosts import mark_volume_hosts
from advisor.catalog import bundled
from advisor.evaluate import evaluate, get_rule_facts
from advisor.model import paths
from advisor.plan.network.worker_subnets import list_load_balancer_zones, list_worker_subnets
from advisor.rules import RuleBook
from tests.support.dates import TODAY
from tests.support.terraform_roots import import_root

RULES = RuleBook.bundled(bundled())
EGRESS_RULES = {
    f"NET-{number:03}" for number in (21, 24, 33, 42, 43, 62, 64, 95, 115, 116, 117, 118, 119)
}
ROOT = """
provider "aws" { region = "eu-west-1" }
variable "unset" {}
locals { zones = ["eu-west-1a", "eu-west-1b", "eu-west-1c"] }
resource "aws_vpc" "main" { cidr_block = "10.8.0.0/16" }
resource "aws_internet_gateway" "main" { vpc_id = aws_vpc.main.id }
resource "aws_subnet" "all" {
  count             = 6
  vpc_id            = aws_vpc.main.id
  availability_zone = local.zones[count.index % 3]
  cidr_block        = cidrsubnet("10.8.0.0/16", 3, count.index)
}
resource "aws_route_table" "all" {
  count  = 6
  vpc_id = aws_vpc.main.id
}
resource "aws_route_table_association" "all" {
  count          = 6 # associations
  subnet_id      = aws_subnet.all[count.index].id
  route_table_id = aws_route_table.all[count.index].id
}
resource "aws_route" "public" {
  count                  = 3
  route_table_id         = aws_route_table.all[count.index].id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.main.id
}
resource "aws_nat_gateway" "main" {
  count     = 3 # gateways
  subnet_id = aws_subnet.all[count.index + 0].id
}
resource "aws_route" "private" {
  count                  = 3 # routes
  route_table_id         = aws_route_table.all[count.index + 3].id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id = aws_nat_gateway.main[count.index].id
}
resource "aws_eks_cluster" "main" {
  name = "shop"
  vpc_config {
    subnet_ids             = slice(aws_subnet.all[*].id, 3, 6)
    endpoint_public_access = true
    endpoint_private_access = true
  }
}
resource "aws_eks_fargate_profile" "all" {
  cluster_name = aws_eks_cluster.main.name
  subnet_ids   = slice(aws_subnet.all[*].id, 3, 6)
  selector { namespace = "*" }
}
"""
NAT = "nat_gateway_id = aws_nat_gateway.main[count.index].id"
PUBLIC_API = "public_access = true"
NO_NAT = {"3 # gateways": "0"}
SINGLE = {"main[count.index]": "main[1]"}
CASES = {
    "a gateway in each AZ": ({}, set()),
    "one gateway": (SINGLE, {"NET-021"}),
    "two gateways": ({"main[count.index]": "main[count.index % 2]"}, {"NET-021"}),
    "all gateways in one AZ": ({"count.index + 0": "0"}, {"NET-119"}),
    "no association": ({"6 # associations": "3"}, {"NET-095", "NET-115"}),
    "one association is missing": ({"6 # associations": "5"}, {"NET-095"}),
    "one route is missing": ({"3 # routes": "2"}, {"NET-116"}),
    "gateways in private subnets": ({"index + 0": "index + 3"}, {"NET-115"}),
    "isolated": (NO_NAT | {"3 # routes": "0"}, {"NET-024"}),
    "transit gateway": (NO_NAT | {NAT: "transit_gateway_id = var.unset"}, set()),
    "Cloud WAN": (NO_NAT | {NAT: 'core_network_arn = "arn:aws:networkmanager::1:x"'}, set()),
    "VPN": (NO_NAT | {NAT: 'gateway_id = "vgw-1"'}, set()),
    "private API": ({PUBLIC_API: "public_access = false"}, {"NET-118"}),
    "another security group": (
        {PUBLIC_API: "public_access = false\nsecurity_group_ids = var.unset"},
        set(),
    ),
}


def read(edits, text=ROOT):
    for old, new in edits.items():
        assert old in text
        text = text.replace(old, new)
    return paths.replace(import_root({"main.tf": text}).design, {"goals.environment": "production"})


def check(design):
    return evaluate(design, bundled(), RULES, TODAY)


def list_fired(design):
    return {finding.rule for finding in check(design).findings.fired}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", CASES)
def test_routes_in_files(case):
    edits, expected = CASES[case]
    assert list_fired(read(edits)) & EGRESS_RULES == expected


def test_rules_do_not_pass_on_routes_that_were_not_read():
    hidden = 'module "routes" { source = "example/routes/aws" }'
    findings = check(read({"3 # routes": "0"}, ROOT + hidden)).findings
    assert {"NET-095", "NET-115", "NET-116"} <= {rule.rule for rule in findings.not_evaluated}


def test_changing_the_nat_mode_of_an_import_has_an_effect():
    design = read(SINGLE)
    assert {subnet.gateway.zone for subnet in list_worker_subnets(design)} == {"eu-west-1b"}
    assert "NET-021" not in list_fired(paths.replace(design, {"network.nat.mode": "per-zone"}))


MODULES = """
provider "aws" { region = "eu-west-1" }
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  cidr               = "10.8.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.8.32.0/19", "10.8.64.0/19"]
  public_subnets     = ["10.8.0.0/24"]
}
module "eks" {
  source                  = "terraform-aws-modules/eks/aws"
  subnet_ids              = module.vpc.private_subnets
  eks_managed_node_groups = { general = {} }
}
resource "aws_route" "company" {
  for_each               = toset(["10.0.0.0/8", "172.16.0.0/12", "172.20.0.0/16"])
  route_table_id         = module.vpc.private_route_table_ids[1]
  destination_cidr_block = each.key
  transit_gateway_id     = "tgw-1"
}
"""


@pytest.mark.slow
def test_routes_name_the_connected_networks():
    design = read({}, MODULES)
    assert design.network.peer_cidrs == ("172.16.0.0/12", "172.20.0.0/16")
    assert design.network.api_client_cidrs == ()
    assert "NET-029" in list_fired(design)


def test_loaded_volumes_mark_the_node_groups_that_can_run_them():
    shape = {"name": "db", "kind": "StatefulSet", "replicas": 1, "volumes": 1}
    changes = {"workload.shapes": [shape], "autoscaling.engine": "cluster-autoscaler"}
    design = paths.replace(read({}, MODULES), changes)
    assert "NODE-001" not in list_fired(design)
    assert "NODE-001" in list_fired(mark_volume_hosts(design, bundled()))


def test_a_load_balancer_reaches_only_the_azs_with_a_public_subnet():
    design = read({}, MODULES)
    assert "AZ-015" in {rule.rule for rule in check(design).findings.not_evaluated}
    design = paths.replace(design, {"load_balancing.count": 1})
    assert "AZ-015" in list_fired(design)
    assert list_load_balancer_zones(design) == ("eu-west-1a",)
    assert "AZ-015" not in list_fired(paths.replace(design, {"load_balancing.scheme": "internal"}))


def in_existing_subnets(preset, mode, route):
    subnets = [
        {"zone": f"eu-central-1{az}", "role": "private", "cidr": f"10.0.{32 * number}.0/19"}
        | {"id": f"subnet-0{az}", "route": route}
        for number, az in enumerate("abc")
    ]
    network = {"network.vpc_id": "vpc-0a", "network.subnets": subnets, "network.nat.mode": mode}
    return paths.replace(presets.load(preset), network)


@pytest.mark.parametrize("mode", ["per-zone", "single", "none", "external"])
@pytest.mark.parametrize(
    ("route", "expected"),
    [
        ({"egress": "external", "target": "tgw-1"}, set()),
        ({"egress": "nat-gateway", "target": "nat-1"}, {"NET-021"}),
        ({"egress": "none"}, {"NET-024"}),
    ],
)
def test_existing_subnets_keep_their_egress(mode, route, expected):
    assert list_fired(in_existing_subnets("ha-kops", mode, route)) & EGRESS_RULES == expected


def test_no_fix_is_offered_for_the_routes_of_existing_subnets():
    route = {"egress": "nat-gateway", "target": "nat-1"}
    design = in_existing_subnets("eks-standard", "single", route)
    for gateway in (None, "nat-1"):
        facts = get_rule_facts(check(paths.replace(design, {"network.nat.gateway_id": gateway})))
        assert not RULES.fix("NET-021", facts)


def test_routes_of_other_subnets_name_no_connected_network():
    text = MODULES.replace("private_route_table_ids[1]", "public_route_table_ids[0]")
    assert read({}, text).network.peer_cidrs == ()
