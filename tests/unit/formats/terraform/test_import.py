"""Plans and states of Terraform become designs; what an apply does is told from them."""

from __future__ import annotations

import json
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.errors import DocumentError
from advisor.formats.import_result import ImportResult, ValueOrigin
from advisor.formats.importer import import_file, import_files
from advisor.formats.input_files import InputFile, Role
from advisor.formats.terraform.reading.cost_change import report_cost_change
from advisor.formats.terraform.reading.documents import parse_terraform_files
from advisor.formats.writing import export
from advisor.inputs import resolve
from advisor.model.vocabulary import NatMode, SubnetRole, Tool
from advisor.presets import load
from tests.support import terraform_plans as plans

CATALOG = bundled()
CLUSTER = "module.shop.aws_eks_cluster.this[0]"
GROUP = 'module.shop.aws_eks_node_group.this["web"]'


def imported(tree: dict[str, Any], name: str = "plan.json", cluster: str = "") -> ImportResult:
    return import_files([InputFile(name, plans.text(tree))], name, catalog=CATALOG, cluster=cluster)


def test_a_plan_says_what_there_will_be() -> None:
    design = imported(plans.plan()).design
    assert design.provisioner.tool is Tool.TERRAFORM
    assert (design.name, design.kubernetes.version) == ("shop", "1.35")
    assert (design.placement.region, design.placement.zones) == ("eu-west-1", plans.ZONES)
    assert design.network.nat.mode is NatMode.SINGLE
    assert [each.role for each in design.network.subnets] == [
        *[SubnetRole.PUBLIC] * 2,
        *[SubnetRole.PRIVATE] * 2,
    ]
    (pool,) = design.nodes.pools
    assert (pool.name, pool.min, pool.desired, pool.max) == ("web", 2, 3, 6)
    assert pool.instance_types == ("m6i.large",)


def test_a_field_knows_the_address_of_its_resource() -> None:
    mark = imported(plans.plan()).locate_field("nodes.pools[web].max")
    assert mark is not None
    assert (mark.file, mark.within) == ("plan.json", GROUP)


def test_a_state_says_what_runs() -> None:
    found = imported(plans.state(), "terraform.tfstate")
    (pool,) = found.design.nodes.pools
    assert (found.design.placement.region, pool.name, pool.desired) == ("eu-west-1", "web", 3)


def test_of_several_clusters_one_is_named() -> None:
    tree = plans.plan(clusters=("shop", "office"))
    with pytest.raises(DocumentError, match="2 clusters"):
        imported(tree)
    found = imported(tree, cluster="module.office.aws_eks_cluster.this[0]")
    assert found.design.name == "office"
    assert len(found.design.nodes.pools) == 1


def test_what_stands_in_another_vpc_is_not_of_the_cluster() -> None:
    tree = plans.plan()
    before = imported(tree).design
    listed = tree["planned_values"]["root_module"]["resources"]
    stated = tree["configuration"]["root_module"]["resources"]
    listed.append({"address": "aws_vpc.lake", "type": "aws_vpc", "values": {"cidr_block": "::/0"}})
    for number in range(20):
        address = f"aws_subnet.lake{number}"
        values = {"availability_zone": "us-east-1a", "cidr_block": f"10.9.{number}.0/24"}
        listed.append({"address": address, "type": "aws_subnet", "values": values})
        names = {"references": ["aws_vpc.lake.id", "aws_vpc.lake"]}
        stated.append({"address": address, "expressions": {"vpc_id": names}})
    assert imported(tree).design == before


def test_what_runs_already_is_known_by_its_ids() -> None:
    tree = plans.plan()
    before = imported(tree).design
    listed = tree["planned_values"]["root_module"]
    ids = []
    for each in listed["resources"]:
        each["values"]["id"] = each["address"]
        if each["address"].startswith("aws_subnet.private"):
            ids.append(each["address"])
    for each in listed["child_modules"][0]["resources"]:
        tree["configuration"]["root_module"]["module_calls"] = {}
        inner = each["values"].get("vpc_config", [each["values"]])[0]
        inner["subnet_ids"] = ids
    assert imported(tree).design == before


def test_secrets_of_a_plan_are_not_read() -> None:
    tree = plans.plan()
    for change in tree["resource_changes"]:
        if change["address"] == CLUSTER:
            change["change"]["after"]["name"] = "hush"
            change["change"]["after_sensitive"] = {"name": True}
    found = imported(tree)
    assert "hush" not in repr(found)
    assert "name" in {each.path for each in found.of(ValueOrigin.INFERRED)}


def test_an_unexpected_error_reveals_no_value_of_the_plan(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*_: Any) -> None:
        raise ValueError("hsuh"[::-1])  # a traceback shows this line as it stands

    monkeypatch.setattr("advisor.formats.aws.cluster_import.read_resources", broken)
    with pytest.raises(RuntimeError) as problem:
        imported(plans.plan())
    assert "hush" not in "".join(traceback.format_exception(problem.value))


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (b"PK\x03\x04plan", "binary Terraform plan"),
        (
            b'{"@level":"info","@message":"Terraform 1.12.0"}\n{"@level":"info"}',
            "`plan -json` event log",
        ),
        (b'{"serial":1,"encrypted_data":"eA==","encryption_version":"v0"}', "encrypted"),
        (b'{"format_version":"1.0"}', "the state is empty"),
        (b'{"format_version":"1.2","planned_values":{', "truncated JSON"),
        (
            b'{"format_version":"1.2","planned_values":{"root_module":{"resources":[1]}}}',
            "not valid Terraform or OpenTofu plan or state JSON",
        ),
        (b'{"resource":{"aws_eks_cluster":{"shop":{}}}}', "CDK for Terraform"),
        (b'{"format_version":"1.2","planned_values":{"root_module":{}}}', "no resources"),
    ],
)
def test_the_neighbours_of_a_plan_are_told_by_name(data: bytes, said: str) -> None:
    with pytest.raises(DocumentError, match=said) as problem:
        import_file(data, "plan", catalog=CATALOG)
    assert problem.value.hint


def _replaced(tree: dict[str, Any], address: str, argument: str) -> None:
    change = next(e["change"] for e in tree["resource_changes"] if e["address"] == address)
    change["replace_paths"] = [[argument]]


def _found(tree: dict[str, Any]) -> dict[str, str]:
    found = {each.finding.rule: each.finding.message for each in imported(tree).findings}
    found.pop("TF-009", None)  # the network of these plans is new, and is paid for
    return found


def test_a_new_cluster_is_no_change_of_one() -> None:
    assert _found(plans.plan()) == {}


def test_an_apply_that_replaces_the_cluster_says_for_what() -> None:
    tree = plans.changed(plans.plan(), CLUSTER, "delete", "create", name="old")
    _replaced(tree, CLUSTER, "name")
    assert "because name changes" in _found(tree)["TF-001"]


ALREADY: list[tuple[str, Callable[[dict[str, Any]], dict[str, Any]]]] = [
    ("TF-002", lambda tree: plans.changed(tree, GROUP, "delete")),
    ("TF-003", lambda tree: plans.changed(tree, GROUP, "delete", "create")),
    ("TF-004", lambda tree: plans.changed(tree, GROUP, "create", "delete")),
    ("TF-005", lambda tree: plans.changed(tree, CLUSTER, version="1.33")),
    ("TF-005", lambda tree: plans.changed(tree, CLUSTER, version="1.36")),
]


@pytest.mark.slow
def test_what_an_apply_does_to_what_runs() -> None:
    for rule, change in ALREADY:
        assert set(_found(change(plans.plan()))) == {rule}


def test_replacing_a_subnet_is_reported_only_if_the_cluster_uses_it() -> None:
    subnet = f'aws_subnet.private["{plans.ZONES[0]}"]'
    running = plans.changed(plans.plan(), CLUSTER, vpc_config=[{"subnet_ids": ["subnet-0a"]}])
    tree = plans.changed(running, subnet, "delete", "create", id="subnet-0a")
    _replaced(tree, subnet, "cidr_block")
    assert "because cidr_block changes" in _found(tree)["TF-021"]
    assert _found(plans.changed(running, subnet, "delete", "create", id="subnet-0f")) == {}
    assert _found(plans.changed(running, subnet, "update", id="subnet-0a")) == {}


def test_a_replaced_block_is_named_without_its_arguments() -> None:
    tree = plans.changed(plans.plan(), GROUP, "delete", "create")
    change = next(e["change"] for e in tree["resource_changes"] if e["address"] == GROUP)
    change["replace_paths"] = [["ami_type"], ["remote_access"], ["remote_access", 0, "ec2_ssh_key"]]
    assert "because ami_type and remote_access change." in _found(tree)["TF-003"]


def test_one_minor_up_is_how_it_is_done() -> None:
    assert _found(plans.changed(plans.plan(), CLUSTER, version="1.34")) == {}


def test_an_endpoint_that_closes() -> None:
    tree = plans.plan()
    after = json.loads(json.dumps(tree))
    for change in after["resource_changes"]:
        if change["address"] == CLUSTER:
            change["change"]["after"]["vpc_config"][0]["endpoint_public_access"] = False
    was = [{"endpoint_public_access": True, "endpoint_private_access": True}]
    assert set(_found(plans.changed(after, CLUSTER, vpc_config=was))) == {"TF-006"}


@pytest.mark.slow
def test_what_the_apply_adds_to_the_bill() -> None:
    def document(desired: int) -> dict[str, Any]:
        tree = plans.plan()
        group = tree["planned_values"]["root_module"]["child_modules"][0]["resources"][1]
        group["values"]["scaling_config"][0]["desired_size"] = desired
        return parse_terraform_files(
            [InputFile("plan.json", plans.text(tree))], "plan.json"
        ).documents[0]

    assert report_cost_change(document(3), document(3), CATALOG) is None
    more = report_cost_change(document(4), document(3), CATALOG)
    assert more is not None
    assert "increases the cost by about $" in more.message


def test_groups_that_roll_together() -> None:
    tree = plans.plan()
    template = [{"id": "lt-1", "version": "7"}]
    module = tree["planned_values"]["root_module"]["child_modules"][0]
    second = GROUP.replace("web", "batch")
    module["resources"].append(module["resources"][1] | {"address": second})
    tree["resource_changes"].append(
        {
            "address": second,
            "type": "aws_eks_node_group",
            "change": {"actions": ["create"], "after": {}, "after_unknown": {}},
        }
    )
    for address in (GROUP, second):
        tree = plans.changed(tree, address, launch_template=template)
    assert "TF-007" in _found(tree)


# Files that were never planned

CALLED = """
provider "aws" {{ region = var.region }}
variable "region" {{ default = "eu-west-1" }}
locals {{ name = "shop" }}
module "eks" {{
  source  = "terraform-aws-modules/eks/aws"
  version = "{version}"
  {name} = local.name
  {kubernetes} = "1.30"
  {subnets} = ["subnet-0a", "subnet-0b"]
  {groups} = {{
    web = {{
      instance_types = ["m6i.large"]
      {least} = 2
      {most} = var.most
    }}
  }}
}}
variable "most" {{ default = 5 }}
"""
OLD = {"name": "cluster_name", "kubernetes": "cluster_version", "subnets": "subnet_ids",
       "groups": "eks_managed_node_groups", "least": "min_size", "most": "max_size"}  # fmt: skip
CALLS = {
    "17.24.0": OLD | {"subnets": "subnets", "groups": "node_groups", "least": "min_capacity",
                      "most": "max_capacity"},
    "~> 18.0": OLD,
    "19.21.0": OLD,
    "~> 20.8": OLD,
    "~> 21.0": OLD | {"name": "name", "kubernetes": "kubernetes_version"},
}  # fmt: skip
PUBLIC = {"17.24.0": True, "~> 18.0": True, "19.21.0": False, "~> 20.8": False, "~> 21.0": False}
"""Whether the API answers on the internet where the call says nothing."""


def from_files(**files: str) -> ImportResult:
    listed = [InputFile(f"{name}.tf", text.encode()) for name, text in files.items()]
    return import_files(listed, "shop", catalog=CATALOG)


@pytest.mark.parametrize("version", CALLS)
def test_a_call_of_the_eks_module_is_evaluated_by_its_literals(version: str) -> None:
    found = from_files(main=CALLED.format(version=version, **CALLS[version]))
    design = found.design
    (pool,) = design.nodes.pools
    assert (design.name, design.kubernetes.version) == ("shop", "1.30")
    assert (design.placement.region, pool.name, pool.min, pool.max) == ("eu-west-1", "web", 2, 5)
    assert design.control_plane.endpoint.public is PUBLIC[version]
    mark = found.locate_field("nodes.pools[web].max")
    assert mark is not None
    assert mark.line == 19  # the default of the variable


def test_what_only_a_run_knows_is_no_default() -> None:
    text = CALLED.format(version="~> 21.0", **CALLS["~> 21.0"])
    found = from_files(main=text.replace('"1.30"', "data.http.newest.response_body"))
    assert "kubernetes.version" in {each.path for each in found.of(ValueOrigin.ASSUMED)}
    assert "TF-008" in {each.finding.rule for each in found.findings}


@pytest.mark.long
def test_an_exported_root_module_is_the_design_again() -> None:
    for preset in ("eks-standard", "eks-private", "spot-saver"):
        design = load(preset)
        files = {
            each.name.removesuffix(".tf"): each.text
            for each in export("terraform", design, CATALOG).apart
            if each.name.endswith(".tf")
        }
        again = from_files(**files).design
        assert again.kubernetes == design.kubernetes
        assert again.network.nat == design.network.nat
        assert again.placement.zones == design.placement.zones
        pools = {pool.name: pool for pool in again.nodes.pools}
        for pool in design.nodes.pools:
            if pool.name in pools:  # Karpenter's stand in objects of the cluster
                found = pools[pool.name]
                assert (found.min, found.desired, found.max) == (pool.min, pool.desired, pool.max)
                assert (found.root, found.imds) == (pool.root, pool.imds)


def test_a_plan_beside_its_files_gives_lines() -> None:
    text = 'module "shop" {\n  source = "./eks"\n}\n'
    inner = 'resource "aws_eks_cluster" "this" {\n  count   = 1\n  version = "1.35"\n}\n'
    files = [
        InputFile("main.tf", text.encode()),
        InputFile("eks/main.tf", inner.encode()),
        InputFile("plan.json", plans.text(plans.plan()), Role.PLAN),
    ]
    mark = import_files(files, "shop", catalog=CATALOG).locate_field("kubernetes.version")
    assert mark is not None
    assert (mark.file, mark.line) == ("eks/main.tf", 3)


@pytest.mark.parametrize(
    ("name", "text", "said"),
    [
        ("main.tf", 'resource "aws_vpc" "a" {}', "no cluster found: the files contain no"),
        ("main.tf", 'resource "aws_vpc" "a" {\n  x = = 1\n}', "invalid HCL syntax"),
    ],
)
def test_files_without_a_cluster_say_why(name: str, text: str, said: str) -> None:
    with pytest.raises(DocumentError, match=said) as problem:
        import_file(text.encode(), name, catalog=CATALOG)
    assert problem.value.hint


def test_a_file_that_breaks_off_is_told_with_its_line() -> None:
    text = 'resource "aws_eks_cluster" "a" {\n  name = "shop"\n}\n'
    found = from_files(main=f"{text}locals {{\n  x = = 1\n}}")
    (broken,) = (each for each in found.findings if each.finding.rule == "TF-010")
    assert (broken.mark.file, broken.mark.line) == ("main.tf", 5)


@pytest.mark.parametrize(
    ("name", "text", "said"),
    [
        ("terragrunt.hcl", 'terraform { source = run_cmd("a") }', "terragrunt plan"),
        ("cdk.tf.json", '{"resource": {"aws_vpc": {}}}', "terraform plan"),
        ("envs/prod/main.tf", 'module "a" { source = "example/eks/aws" }', "envs/prod"),
    ],
)
def test_a_folder_says_what_to_name_in_its_place(
    name: str, text: str, said: str, tmp_path: Path
) -> None:
    (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / name).write_text(text, "utf-8")
    with pytest.raises(DocumentError) as problem:
        resolve(str(tmp_path)).read(CATALOG)
    assert said in str(problem.value.hint)
