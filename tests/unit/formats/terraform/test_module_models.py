"""Calls of public modules that are not downloaded. Expected values are from the modules' source."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from advisor import api
from advisor.formats.terraform.reading.helm_releases import convert_helm_release
from advisor.formats.terraform.references import TerraformResourceInstance, UnknownArgument

NETWORK = """
variable "unset" {}
provider "aws" { region = "eu-west-1" }
module "vpc" {
  source             = "terraform-aws-modules/vpc/aws"
  version            = "~> 6.0"
  azs                = ZONES
  private_subnets    = [for i in range(PRIVATE) : cidrsubnet("10.0.0.0/16", 4, i)]
  public_subnets     = ["10.0.240.0/24", "10.0.241.0/24", "10.0.242.0/24"]
  enable_nat_gateway = true
}
"""
ZONES = '["eu-west-1a", "eu-west-1b", "eu-west-1c"]'
CNI = "addons = { vpc-cni = { before_compute = true }, coredns = {}, kube-proxy = {} }\n"
Load = Callable[..., Any]


def write_group(settings: str = "", kind: str = "eks_managed") -> str:
    return f"{kind}_node_groups = {{\nweb = {{\n{settings}\n}}\n}}\n"


def write_release(chart: str, settings: str = "") -> str:
    return f'resource "helm_release" "{chart}" {{\nchart = "{chart}"\n{settings}\n}}\n'


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


@pytest.fixture
def load(tmp_path: Path, context: api.Context) -> Load:
    def load_root(
        major: int, inputs: str, rest: str = "", *, private: int = 3, zones: str = ZONES
    ) -> Any:
        names = (
            ("name", "kubernetes_version") if major > 20 else ("cluster_name", "cluster_version")
        )
        text = f"""{NETWORK.replace("PRIVATE", str(private)).replace("ZONES", zones)}
module "eks" {{
  source  = "terraform-aws-modules/eks/aws"
  version = "~> {major}.0"
  {names[0]} = "shop"
  {names[1]} = "1.35"
  {"subnet_ids" if major > 17 else "subnets"} = module.vpc.private_subnets
  {inputs}
}}
{rest}"""
        (tmp_path / "main.tf").write_text(text, encoding="utf-8")
        return api.load(tmp_path, context)

    return load_root


def list_rules(loaded: Any) -> set[str]:
    return {each.rule for each in api.check(loaded).findings}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("major", "public", "hops", "self_managed_minimum"),
    [(18, True, 2, 0), (19, False, 2, 0), (20, False, 2, 0), (21, False, 1, 1)],
)
def test_defaults_follow_the_major_version(
    load: Load, major: int, public: bool, hops: int, self_managed_minimum: int
) -> None:
    own = write_group('name = "own"', "self_managed")
    design = load(major, write_group() + own).design
    pools = {each.name: each for each in design.nodes.pools}
    assert design.control_plane.endpoint.public is public
    assert design.control_plane.endpoint.private is not public
    assert (pools["web"].min, pools["web"].desired, pools["web"].max) == (1, 1, 3)
    assert pools["web"].imds.hops == hops
    assert (pools["own"].min, *pools["own"].instance_types) == (self_managed_minimum, "m6i.large")


def test_version_17_groups_inherit_the_worker_defaults(load: Load) -> None:
    inputs = 'node_groups = { web = {} }\nworker_groups = [{ name = "old", asg_max_size = 5 }]'
    found = {
        each.name: (*each.instance_types, each.max, each.root.size_gib)
        for each in load(17, inputs).design.nodes.pools
    }
    assert found == {"web": ("m4.large", 3, 100), "old": ("m4.large", 5, 100)}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("major", "settings", "size"),
    [
        (21, "", 20),
        (21, "use_custom_launch_template = false", 100),
        (18, 'create_launch_template = false\nlaunch_template_name = ""', 100),
    ],
)
def test_disk_size_needs_the_default_launch_template(
    load: Load, major: int, settings: str, size: int
) -> None:
    loaded = load(major, write_group(f"disk_size = 100\n{settings}"))
    assert loaded.design.nodes.pools[0].root.size_gib == size
    assert list_rules(loaded) & {"TF-014", "NODE-093"} == ({"TF-014"} if size == 20 else set())


FAULTS = {
    "CNI after the nodes": ("NET-080", 21, "addons = { vpc-cni = {} }\n" + write_group()),
    "Graviton with the default AMI": (
        "NODE-042",
        21,
        write_group('instance_types = ["m7g.large"]'),
    ),
    "two tagged security groups": (
        "LB-032",
        20,
        write_group("attach_cluster_primary_security_group = true"),
    ),
    "remote access": ("NODE-093", 20, write_group('remote_access = { ec2_ssh_key = "ops" }')),
    "unsupported version": ("TF-012", 12, ""),
    "future version": ("TF-012", 22, ""),
    "removed input": ("TF-013", 20, "manage_aws_auth_configmap = true"),
    "renamed input": ("TF-013", 21, "cluster_endpoint_public_access = true"),
    "list of policies": ("TF-013", 19, write_group('iam_role_additional_policies = ["arn"]')),
    "size name of version 17": ("TF-014", 20, write_group("desired_capacity = 4")),
    "bootstrap arguments": ("TF-014", 19, write_group('bootstrap_extra_args = "--max-pods 9"')),
    "IPv6 policy": ("TF-015", 21, 'ip_family = "ipv6"\n' + write_group()),
}
LOAD_BALANCER_CONTROLLER = write_release(
    "aws-load-balancer-controller", 'set = [{ name = "clusterName", value = "shop" }]'
)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", FAULTS)
def test_fault_is_reported(load: Load, name: str) -> None:
    rule, major, inputs = FAULTS[name]
    assert rule in list_rules(load(major, inputs, LOAD_BALANCER_CONTROLLER))


def test_correct_call_has_none_of_the_faults(load: Load) -> None:
    rules = list_rules(load(21, CNI + write_group(), LOAD_BALANCER_CONTROLLER))
    assert not rules & {"TF-016", *(rule for rule, _, _ in FAULTS.values())}


def test_nat_gateway_for_each_private_subnet_is_reported(load: Load) -> None:
    loaded = load(20, write_group(), private=6)
    assert loaded.design.network.nat.imported_gateways == 6
    assert "TF-016" in list_rules(loaded)


def test_subnets_with_one_zone_id_share_an_availability_zone(load: Load) -> None:
    design = load(20, write_group(), zones='["euw1-az1", "euw1-az2"]').design
    assert len(design.placement.zones) == 2


@pytest.mark.parametrize(
    ("rest", "fires"),
    [("", True), (write_release("karpenter"), False)],
    ids=["node groups only", "Karpenter nodes may allow IMDS"],
)
def test_controller_without_vpc_id_and_imds(load: Load, rest: str, fires: bool) -> None:
    loaded = load(21, CNI + write_group(), LOAD_BALANCER_CONTROLLER + rest)
    assert ("LB-030" in list_rules(loaded)) is fires


BLUEPRINTS = """module "addons" {
  source                    = "aws-ia/eks-blueprints-addons/aws"
  cluster_name              = module.eks.cluster_name
  eks_addons                = { aws-ebs-csi-driver = {} }
  enable_metrics_server     = true
  enable_cluster_autoscaler = ENABLED
}"""
IRSA_ROLE = """module "role" {
  source = "terraform-aws-modules/iam/aws//modules/iam-role-for-service-accounts"
  attach_cluster_autoscaler_policy = ENABLED
}"""
AUTOSCALER_CHART = write_release("cluster-autoscaler", "count = ENABLED ? 1 : 0")


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("source", [BLUEPRINTS, IRSA_ROLE, AUTOSCALER_CHART], ids="BRC")
def test_optional_autoscaler(load: Load, source: str) -> None:
    def read(enabled: str) -> Any:
        return load(20, write_group(), source.replace("ENABLED", enabled)).design

    assert read("true").autoscaling.engine == "cluster-autoscaler"
    assert read("false").autoscaling.engine == "none"
    assert "autoscaling.engine" in read("var.unset").origin.unknown


def test_policy_for_whole_services_identifies_no_controller(load: Load) -> None:
    policy = """resource "aws_iam_policy" "pipeline" {
  policy = jsonencode({ Statement = [{ Effect = "Allow", Action = ["autoscaling:*", "ec2:*"] }] })
}"""
    assert load(20, write_group(), policy).design.autoscaling.engine == "none"


def test_blueprints_addons_are_read(load: Load) -> None:
    design = load(20, write_group(), BLUEPRINTS.replace("ENABLED", "false")).design
    assert design.storage.ebs_csi
    assert design.addons.metrics_server
    assert not [gap for gap in design.origin.gaps if gap.kind == "module"]


@pytest.mark.parametrize(
    ("cidr", "peers"),
    [("0.0.0.0/0", ()), ("10.0.0.0/16", ()), ("172.20.0.0/16", ("172.20.0.0/16",))],
)
def test_only_other_networks_are_peers(load: Load, cidr: str, peers: tuple[str, ...]) -> None:
    rule = f"""resource "aws_vpc_security_group_ingress_rule" "api" {{
  security_group_id = module.eks.cluster_primary_security_group_id
  from_port         = 443
  cidr_ipv4         = "{cidr}"
}}"""
    assert tuple(load(20, write_group(), rule).design.network.peer_cidrs) == peers


def test_number_with_an_exponent(load: Load) -> None:
    loaded = load(20, write_group('max_size = 2e1\nmin_size = 20E-1\nlabels = { size = "1e9" }'))
    pool = loaded.design.nodes.pools[0]
    assert (pool.min, pool.max, dict(pool.labels)) == (2, 20, {"size": "1e9"})
    assert "TF-010" not in list_rules(loaded)


@pytest.mark.parametrize(
    ("arguments", "keys"),
    [
        ({"values": ["a:\n  b: secret"], "set": [{"name": "c", "value": "secret"}]}, ["a.b", "c"]),
        ({"values": [UnknownArgument("", "a: ${var.name}")]}, ["a"]),
        ({"values": [UnknownArgument("", "a: 1\n${var.more}")]}, None),
        ({"values": ["a: ["]}, None),
        ({"set": [{"name": UnknownArgument(""), "value": "secret"}]}, None),
    ],
)
def test_only_the_keys_of_helm_values_are_kept(
    arguments: dict[str, Any], keys: list[str] | None
) -> None:
    release = TerraformResourceInstance("a.b", "helm_release", True, {"chart": "web", **arguments})
    values = convert_helm_release(release)["Properties"]["Values"]
    assert (list(values) if isinstance(values, dict) else None) == keys
    assert "secret" not in repr(values)


def test_escaped_template_markers_after_a_literal_sign(load: Load) -> None:
    loaded = load(20, write_group('labels = { a = "$$${", b = "$$${x}", c = "%%%{x}" }'))
    assert dict(loaded.design.nodes.pools[0].labels) == {"a": "$${", "b": "$${x}", "c": "%%{x}"}
    assert "TF-010" not in list_rules(loaded)
