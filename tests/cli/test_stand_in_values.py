"""What the files do not show is omitted or marked, and what they define replaces it."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from advisor.actions.loading.load import load
from advisor.actions.opened.waivers import locate_baseline
from advisor.cost.assumed_usage import split_assumed_usage
from advisor.model import paths
from advisor.model.imported.unknown_inputs import qualify_name
from advisor.plan.resources import ResourceKind
from advisor.report.architecture import build_architecture
from advisor.report.architecture.zone_failure import mark_zone_failure
from advisor.scenarios import Outcome, ScenarioId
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
NETWORK = """\
  Vpc: {Type: "AWS::EC2::VPC", Properties: {CidrBlock: 10.0.0.0/16}}
  Inner:
    Type: AWS::EC2::Subnet
    Properties:
      {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/20, AvailabilityZone: !Select [0, !GetAZs ""]}
"""
REMOTE_NAT = """\
provider "aws" { region = "us-east-2" }
data "aws_availability_zones" "all" {}
resource "aws_vpc" "a" { cidr_block = "10.0.0.0/16" }
resource "aws_subnet" "a" {
  count                   = 3
  vpc_id                  = aws_vpc.a.id
  cidr_block              = "10.0.${count.index}.0/24"
  availability_zone       = data.aws_availability_zones.all.names[count.index]
  map_public_ip_on_launch = count.index == 2
}
resource "aws_internet_gateway" "a" { vpc_id = aws_vpc.a.id }
resource "aws_route_table" "public" {
  vpc_id = aws_vpc.a.id
  route {
    cidr_block = "0.0.0.0/0"
    gateway_id = aws_internet_gateway.a.id
  }
}
resource "aws_route_table_association" "public" {
  subnet_id      = aws_subnet.a[2].id
  route_table_id = aws_route_table.public.id
}
resource "aws_nat_gateway" "a" { subnet_id = aws_subnet.a[2].id }
resource "aws_route_table" "a" {
  vpc_id = aws_vpc.a.id
  route {
    cidr_block     = "0.0.0.0/0"
    nat_gateway_id = aws_nat_gateway.a.id
  }
}
resource "aws_route_table_association" "a" {
  count          = 2
  subnet_id      = aws_subnet.a[count.index].id
  route_table_id = aws_route_table.a.id
}
resource "aws_eks_cluster" "web" {
  name = "web"
  vpc_config { subnet_ids = [aws_subnet.a[0].id, aws_subnet.a[1].id] }
}
resource "aws_eks_node_group" "apps" {
  cluster_name = aws_eks_cluster.web.name
  subnet_ids   = [aws_subnet.a[0].id, aws_subnet.a[1].id]
  scaling_config { desired_size = 2 }
}
"""
KOPS = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: web.example.com}
spec:
  kubernetesVersion: 1.35.0
  networkCIDR: 10.0.0.0/16
  networkID: OUR_VPC
  dnsZone: k8s.ZONE_PLACEHOLDER
  subnets:
    - {name: a, zone: us-east-2a, type: Private, id: INNER, cidr: 10.0.0.0/20}
    - {name: b, zone: us-east-2a, type: Utility, id: OUTER, cidr: 10.0.16.0/20}
"""
KOPS_NODES = """\
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: apps, labels: {kops.k8s.io/cluster: web.example.com}}
spec: {role: Node, machineType: m6i.large, minSize: 2, maxSize: 2, subnets: [a]}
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
        (declare() + SERVICE, [(1, "nlb", False)], ["the load balancers in the cluster files"]),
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


def draw(architecture):
    return "\n".join(line.plain for line in render_picture(build_picture(architecture), 80))


@pytest.mark.parametrize(
    ("text", "is_assumed"),
    [
        pytest.param(EKSCTL, True, id="random"),
        pytest.param(REMOTE_NAT, True, id="data source"),
        pytest.param(STACK + NETWORK, True, id="no Region"),
        pytest.param(EKSCTL + "availabilityZones: [us-east-2a, us-east-2b]", False, id="listed"),
    ],
)
def test_az_names_that_the_files_do_not_give_are_marked(text, is_assumed):
    evaluation = read(text).evaluation
    architecture = build_architecture(evaluation)
    assert {zone.is_assumed for zone in architecture.zones} == {is_assumed}
    outage = evaluation.scenarios[ScenarioId.ZONE]
    failed = mark_zone_failure(architecture, architecture.zones[0].name, outage)
    assert failed.failure.startswith("~") is is_assumed
    assert bool(re.search(r"~\S+ down", draw(failed))) is is_assumed


def test_the_advice_about_nat_names_no_assumed_az(run):
    read(EKSCTL.replace("desiredCapacity", "privateNetworking: true, desiredCapacity"))
    shown = run("check", "cluster.yaml").out
    assert "NET-021" in shown
    assert "us-east-2a" not in shown


def test_an_az_with_only_the_nat_gateway_can_fail():
    evaluation = read(REMOTE_NAT).evaluation
    assert evaluation.scenarios[ScenarioId.ZONE].workloads.outcome is Outcome.DOWN
    (nat,) = (part for part in build_architecture(evaluation).parts if part.title == "NAT gateway")
    assert nat.zones == ("us-east-2c",)


def test_nodes_in_unknown_subnets_are_not_drawn_as_private():
    rows = build_architecture(read(STACK + NETWORK).evaluation).subnets
    assert [row.title for row in rows] == ["~Private subnet"]


@pytest.mark.parametrize(
    ("text", "row"),
    [
        pytest.param(EKSCTL + "autoModeConfig: {enabled: true}", "Total", id="nodes"),
        pytest.param(EKSCTL.replace(', version: "1.35"', ""), "Control plane", id="version"),
    ],
)
def test_the_picture_shows_a_lower_bound_as_one(text, row):
    assert re.search(f"{row}.*≥", draw(build_architecture(read(text).evaluation)))


def test_a_placeholder_is_no_name():
    assert qualify_name(read(EKSCTL).design, "?") == "web"
    assert qualify_name(read(EKSCTL.replace("web", '"${NAME}"')).design, "?") == "?"


def test_placeholders_for_network_ids_mean_an_existing_vpc():
    cluster = read(f"{KOPS}---\n{KOPS_NODES}")
    assert not cluster.evaluation.plan.resources.of(ResourceKind.NAT_GATEWAY)
    assert cluster.evaluation.bill.is_lower_bound
    subjects = {gap.subject for gap in cluster.design.origin.gaps}
    assert {"OUR_VPC", "INNER", "ZONE_PLACEHOLDER"} <= subjects
    assert "~NAT" in draw(build_architecture(cluster.evaluation))
    assert "vpc-" not in draw(build_architecture(cluster.evaluation))
    assert "subnet-" not in draw(build_architecture(cluster.evaluation))


def test_the_fields_of_a_flow_log_are_no_placeholders():
    log = '  Log: {Type: "AWS::EC2::FlowLog", Properties: {LogFormat: "${srcaddr} ${bytes}"}}'
    assert "${bytes}" not in [gap.subject for gap in read(STACK + log).design.origin.gaps]


def test_an_assumed_load_balancer_is_not_free_when_idle():
    cluster = read(EKSCTL)
    design, context = paths.replace(cluster.design, {"load_balancing.count": 1}), cluster.context
    before = split_assumed_usage(cluster.evaluation.bill, cluster.design, context.catalog)
    after = split_assumed_usage(context.evaluate(design).bill, design, context.catalog)
    assert after.stated - before.stated > 16


def test_a_table_of_clusters_marks_assumed_and_unseen_costs(run, monkeypatch):
    monkeypatch.setenv("COLUMNS", "120")
    read(EKSCTL)
    logs = "cloudWatch: {clusterLogging: {enableTypes: [audit]}}"
    Path("logged.yaml").write_text(EKSCTL.replace("web", "logged") + logs)
    shown = run("cost", ".").out
    assert re.search(r"(?:cluster|web) .* unknown ", shown)
    assert re.search(r"logged .* ~\$\d\d ", shown)
    assert "~ mostly or wholly assumed" in shown


@pytest.mark.parametrize(("source", "mark"), [("cluster.yaml", "(assumed) "), ("dev", "")])
def test_a_default_availability_target_is_marked(run, source, mark):
    read(EKSCTL)
    assert f"% availability target {mark}allows" in run("whatif", source, "--downtime").out


def test_files_joined_from_several_folders_have_a_baseline_file():
    Path("kops/groups").mkdir(parents=True)
    Path("kops/cluster.yaml").write_text(KOPS)
    Path("kops/groups/apps.yaml").write_text(KOPS_NODES)
    assert locate_baseline(load(Path())) == Path(".k8s-advisor-baseline.json")


@pytest.mark.parametrize("command", ["check", "cost"])
@pytest.mark.parametrize(("region", "is_named"), [("us-east-2", True), ("us-west-2", False)])
def test_two_tools_may_describe_one_cluster(run, command, region, is_named):
    for file, text in (("a/main.tf", TERRAFORM), ("b/x.yaml", EKSCTL.replace("us-east-2", region))):
        Path(file).parent.mkdir()
        Path(file).write_text(text)
    assert ('share the name "web"' in run(command, ".").out) is is_named


def test_a_finding_marks_the_name_of_an_az_that_was_not_read(run):
    network = 'Version: "1.35", ResourcesVpcConfig: {SubnetIds: [!Ref Inner]}'
    Path("stack.yaml").write_text(STACK.replace('Version: "1.35"', network) + NETWORK)
    output = " ".join(run("check", "stack.yaml").out.split())
    assert "The cluster uses only eu-central-1a (assumed)," in output
