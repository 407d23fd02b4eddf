"""Small clusters as their owners write them, to which tests add an AZ, masters or NAT gateways."""

from __future__ import annotations

from functools import cache

from advisor import api, decisions
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import DesignSource
from advisor.actions.editing.write_back import WriteBack, plan_write_back
from advisor.formats.input_files import InputFile
from advisor.inputs import InputKind, ResolvedInput
from advisor.model.design import Design
from advisor.model.documents.baseline import record_baseline
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.patches import apply_patch
from tests.support.dates import TODAY

A, B, C = (f"eu-west-1{letter}" for letter in "abc")
OWN_SETTINGS = """\
  image: ami-0a1b2c3d4e5f60718
  additionalSecurityGroups: [sg-0a1b2c3d4e5f60718]
  cloudLabels: {team: shop}
"""


def build_group(name: str, zones: str, size: int = 1, more: str = OWN_SETTINGS) -> str:
    """Return a kops instance group in the AZs with these letters."""
    return f"""\
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata:
  name: {name}
  labels: {{kops.k8s.io/cluster: shop.example.org}}
spec:
  role: {"Master" if name.startswith("master") else "Node"}
  machineType: m6i.large
  minSize: {size}
  maxSize: {size}
  subnets: [{", ".join(f"eu-west-1{letter}" for letter in zones)}]
{more}"""


def build_kops(zones: str, *groups: str, private: str = "", public: str = "", top: str = "") -> str:
    """Return a kops cluster. ``private`` and ``public`` are the subnets' further keys."""
    private = private or "cidr: 172.20.{n}0.0/24"
    public = public or "cidr: 172.20.{n}.0/24"
    subnets = "".join(
        f"    - {{name: {zone}, zone: {zone}, type: Private, {private.format(n=n)}}}\n"
        f"    - {{name: utility-{zone}, zone: {zone}, type: Utility, {public.format(n=n)}}}\n"
        for n, zone in enumerate((f"eu-west-1{letter}" for letter in zones), start=1)
    )
    names = [group.split("name: ")[1].split()[0] for group in groups]
    members = "".join(
        f"        - {{name: '{name[-1]}', instanceGroup: {name}, encryptedVolume: true}}\n"
        for name in [name for name in names if name.startswith("master")] or [f"master-{A}"]
    )
    return f"""\
# Ask the platform team first.
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata:
  name: shop.example.org
spec:
{top}  api:
    loadBalancer: {{class: Network, type: Public}}
  authorization: {{rbac: {{}}}}
  cloudProvider: aws
  configBase: s3://shop-state/shop.example.org
  etcdClusters:
    - name: main
      etcdMembers:
{members}    - name: events
      etcdMembers:
{members}  kubelet: {{anonymousAuth: false}}
  kubernetesApiAccess: [0.0.0.0/0]
  kubernetesVersion: 1.35.2
  networkCIDR: 172.20.0.0/16
  networking: {{cilium: {{}}}}
  nonMasqueradeCIDR: 100.64.0.0/10
  subnets:
{subnets}  topology:
    dns: {{type: None}}
{"".join(groups)}"""


def list_zonal_groups(zones: str, size: int = 1) -> list[str]:
    """Return a master, and a worker group for each AZ."""
    workers = (build_group(f"nodes-eu-west-1{letter}", letter, size) for letter in zones)
    return [build_group(f"master-{A}", "a"), *workers]


KOPS_ONE_MASTER = build_kops("abc", *list_zonal_groups("abc"))
KOPS_TWO_ZONES = build_kops("ab", *list_zonal_groups("ab"))
KOPS_NO_GROUPS = build_kops("a")
KOPS_SHARED_NAT = build_kops(
    "ab",
    *list_zonal_groups("ab"),
    private="id: subnet-0a1b2c3d4e5f6071{n}, egress: nat-0a1b2c3d4e5f60718",
    public="id: subnet-0f1b2c3d4e5f6072{n}",
    top="  networkID: vpc-0a1b2c3d4e5f60718\n",
)
_EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
"""
EKSCTL_TWO_ZONES = f"""{_EKSCTL}availabilityZones: [{A}, {B}]
managedNodeGroups:
  - name: general
    instanceType: m6i.large
    desiredCapacity: 2
    privateNetworking: true
"""
EKSCTL_ZONAL = f"{_EKSCTL}availabilityZones: [{A}, {B}]\nnodeGroups:\n" + "".join(
    f"""\
  - name: web-{zone[-2:]}
    instanceType: m6i.large
    desiredCapacity: 2
    availabilityZones: [{zone}]
    tags: {{zone: {zone}, team: shop}}
    placement: {{groupName: fast-{zone[-1]}}}
    iam: {{instanceRoleName: web-role-{zone[-1]}}}
    preBootstrapCommands: [echo ready]
"""
    for zone in (A, B)
)
EKSCTL_PLACEHOLDERS = f"""{_EKSCTL}vpc:
  id: vpc-REPLACE_ID
  subnets:
    public:
      {A}: {{id: subnet-REPLACE_A}}
      {B}: {{id: subnet-REPLACE_B}}
managedNodeGroups:
  - {{name: general, instanceType: m6i.large, desiredCapacity: 2}}
"""
MODULES = """\
provider "aws" {
  region = "eu-west-1"
}

module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "~> 6.0"
  cidr               = "10.0.0.0/16"
  azs                = ["eu-west-1a", "eu-west-1b"]
  private_subnets    = ["10.0.1.0/24", "10.0.2.0/24"]
  public_subnets     = ["10.0.101.0/24", "10.0.102.0/24"]
  enable_nat_gateway = true
  single_nat_gateway = true
}

module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "~> 21.0"
  name               = "shop"
  kubernetes_version = "1.35"
  vpc_id             = module.vpc.vpc_id
  subnet_ids         = module.vpc.private_subnets
  eks_managed_node_groups = {
    general = { instance_types = ["m6i.large"], min_size = 2, desired_size = 2, max_size = 2 }
  }
}
"""
TEMPLATE = f"""\
Resources:
  Vpc: {{Type: "AWS::EC2::VPC", Properties: {{CidrBlock: 10.0.0.0/16}}}}
  First:
    Type: AWS::EC2::Subnet
    Properties: {{VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: {A}}}
  Second:
    Type: AWS::EC2::Subnet
    Properties: {{VpcId: !Ref Vpc, CidrBlock: 10.0.2.0/24, AvailabilityZone: {B}}}
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: shop
      Version: "1.35"
      RoleArn: arn:aws:iam::111122223333:role/cluster
      ResourcesVpcConfig: {{SubnetIds: [!Ref First, !Ref Second]}}
  Web:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodegroupName: web-{A}
      NodeRole: arn:aws:iam::111122223333:role/node
      InstanceTypes: [m6i.large]
      DiskSize: 50
      Tags: {{team: shop}}
      Subnets: [!Ref First]
      ScalingConfig: {{MinSize: 2, DesiredSize: 2, MaxSize: 4}}
"""
NETWORK_STACK = TEMPLATE.partition("  Cluster:\n")[0] + "".join(
    f"  {name}:\n    Type: AWS::EC2::{name}\n    Properties: {{{properties}}}\n"
    for name, properties in {
        "NatGateway": "SubnetId: !Ref First, AllocationId: eipalloc-0123abcd",
        "RouteTable": "VpcId: !Ref Vpc",
        "Route": "RouteTableId: !Ref RouteTable, DestinationCidrBlock: 0.0.0.0/0, "
        "NatGatewayId: !Ref NatGateway",
        "SubnetRouteTableAssociation": "RouteTableId: !Ref RouteTable, SubnetId: !Ref Second",
    }.items()
)
CLUSTER_STACK = (
    'Parameters:\n  Subnets: {Type: "List<AWS::EC2::Subnet::Id>"}\nResources:\n'
    + TEMPLATE[TEMPLATE.index("  Cluster:\n") :]
    .replace("[!Ref First, !Ref Second]", "!Ref Subnets")
    .replace("[!Ref First]", "!Ref Subnets")
    .replace(f"web-{A}", "web")
)
KOPS_WITHOUT_VPC_ID = KOPS_SHARED_NAT.replace("  networkID: vpc-0a1b2c3d4e5f60718\n", "").replace(
    ", egress: nat-0a1b2c3d4e5f60718", ""
)


def name_file(text: str) -> str:
    """Return the name under which ``text`` is read."""
    return "main.tf" if 'provider "aws"' in text else "cluster.yaml"


@cache
def _create_context() -> api.Context:
    return api.Context.create(at=TODAY)


@cache
def read_files(*texts: str) -> ClusterFiles:
    """Return a cluster in memory. Further texts are the files ``1.yaml`` and so on."""
    names = [name_file(texts[0]), *(f"{n}.yaml" for n in range(1, len(texts)))]
    files = tuple(InputFile(name, text.encode()) for name, text in zip(names, texts, strict=True))
    context, resolved = _create_context(), ResolvedInput(InputKind.FILE, names[0], names[0], files)
    imported = resolved.read(context.catalog)
    return ClusterFiles(resolved, imported.design, imported, context.catalog, context.evaluate)


def answer(design: Design, **answers: object) -> Design:
    """Return ``design`` with the answers, by question ID with underscores."""
    for name, value in answers.items():
        question = get_question(name.replace("_", "-"))
        patch = decisions.build_offered_answer_patch(question, value, design)
        design = apply_patch(design, patch, keep=(question.path,))
    return design


def plan_answers(*texts: str, **answers: object) -> WriteBack:
    """Return the write-back of these answers."""
    files = read_files(*texts)
    return plan_design(files, answer(record_baseline(files.design), **answers))


def plan_design(files: ClusterFiles, design: Design) -> WriteBack:
    """Return the write-back of a design that records the baseline of ``files``."""
    assert files.imported is not None
    return plan_write_back(design, DesignSource(files.imported.source), files, as_export=True)
