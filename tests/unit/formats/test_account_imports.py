"""Imports read the tags, the permissions boundary and the account ID, and lose none of them."""

from __future__ import annotations

import json
from typing import Any

import pytest
import yaml

from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.formats.cloudformation import account_edits as template_edits
from advisor.formats.cloudformation.patch import diff_design_fields
from advisor.formats.editing.user_edits import (
    dump_values,
    list_differences,
    rebase_edits,
    record_imported_values,
)
from advisor.formats.eksctl import account_edits as config_edits
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.folder import list_manual_steps
from advisor.formats.exporting.history import History
from advisor.formats.import_result import ValueOrigin
from advisor.formats.importer import import_file
from advisor.formats.importing.account import FoundTag, record_tags
from advisor.formats.input_files import InputFile
from advisor.formats.reader_context import DesignRecorder
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.step import Procedure
from advisor.formats.terraform.editing.patch import patch_files
from advisor.formats.writing import export
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.sections.company import Account
from advisor.model.values.tags import MOST_TAGS
from tests.support.account_designs import (
    ACCOUNT_ID,
    BOUNDARY,
    CASES,
    TAGS,
    add_account,
    export_case,
)
from tests.support.exported_folders import answer_preset, list_text
from tests.support.terraform_roots import import_root

OTHER = f"arn:aws:iam::{ACCOUNT_ID}:policy/other"
EKSCTL = f"""\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata:
  name: billing
  region: eu-west-1
  version: "1.36"
  tags:
    cost-center: 4711 # finance
    managed: true
    Name: billing
    karpenter.sh/discovery: billing
iam:
  serviceRolePermissionsBoundary: {BOUNDARY}
managedNodeGroups:
  - name: general
    instanceType: m7i.xlarge
    desiredCapacity: 3
    privateNetworking: true
"""
TEMPLATE = f"""\
Parameters:
  Owner: {{Type: String}}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      PermissionsBoundary: {BOUNDARY}
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      Name: billing
      Version: "1.36"
      RoleArn: !GetAtt Role.Arn
      ResourcesVpcConfig: {{SubnetIds: [subnet-0a, subnet-0b]}}
      Tags:
        - Key: cost-center # finance
          Value: "4711"
        - Key: managed
          Value: "true"
        - Key: Name
          Value: !Ref Owner
  Nodes:
    Type: AWS::EKS::Nodegroup
    Properties:
      ClusterName: !Ref Cluster
      NodeRole: arn:aws:iam::111122223333:role/nodes
      Subnets: [subnet-0a, subnet-0b]
"""
STATED = {"cost-center": "4711", "managed": "true"}


def import_text(text: str) -> Design:
    return import_file(text.encode(), "cluster.yaml", catalog=bundled()).design


def write_back(text: str, target: str, changes: dict[str, Any]) -> str:
    design = paths.replace(import_text(text), changes)
    return OriginalFile(text, target, bundled()).edit_to_match(design)


def describe_conversion(design: Design, path: str) -> str:
    steps = list_manual_steps(export("terraform", design, bundled()))
    return next((step.note for step in steps if step.path == path), "")


@pytest.mark.slow
@pytest.mark.parametrize(("case", "target"), CASES)
def test_reading_an_export_gives_the_same_answers(case, target):
    exported = export_case(case, target)
    result = import_file(exported.text.encode(), exported.file, catalog=bundled())
    expected = Account(id=ACCOUNT_ID, permissions_boundary=BOUNDARY, tags=TAGS)
    assert (result.design.account, result.design.origin.omitted_tags) == (expected, ())
    unread = (r.place for r in result.readings if r.how is ValueOrigin.NOT_UNDERSTOOD)
    words = ("oundary", "account-id", "cloudLabels")
    assert [p for p in unread if p[-1] == "tags" or any(w in str(p) for w in words)] == []


@pytest.mark.slow
@pytest.mark.parametrize("target", ["terraform", "eksctl", "cloudformation"])
def test_the_tags_of_an_export_itself_are_not_read_as_the_users(target):
    exported = export(target, answer_preset("spot-saver"), bundled())
    design = import_file(exported.text.encode(), exported.file, catalog=bundled()).design
    assert (design.account, design.origin.omitted_tags) == (Account(), ())


@pytest.mark.parametrize(
    ("tags", "kept", "omitted"),
    [
        ({"a": "b", "aws:x": "y", "alpha.eksctl.io/cluster-name": "y"}, {"a": "b"}, None),
        ({"Name": "x", "a": None, "b": "", "c": "x,y"}, None, ["Name", "a", "b", "c"]),
        ({"a": "1", "A": "2"}, {"a": "1"}, ["A"]),
        ({f"t{n}": "x" for n in range(MOST_TAGS + 1)}, {f"t{n}": "x" for n in range(MOST_TAGS)},
         [f"t{MOST_TAGS}"]),
    ],
)  # fmt: skip
def test_a_tag_is_kept_or_named(tags, kept, omitted):
    record = DesignRecorder()
    record_tags(record, (FoundTag(key, value, (0, key)) for key, value in tags.items()), (0,))
    assert record.tree.get("account", {}).get("tags") == kept
    assert record.tree.get("origin", {}).get("omitted_tags") == omitted


@pytest.mark.slow
@pytest.mark.parametrize("text", [EKSCTL, TEMPLATE], ids=["eksctl", "template"])
def test_a_conversion_keeps_the_settings_or_names_them(text):
    design = import_text(text)
    assert design.account == Account(permissions_boundary=BOUNDARY, tags=STATED)
    converted = export("terraform", design, bundled()).text
    assert BOUNDARY in converted
    assert 'cost-center = "4711"' in converted
    assert 'add any that you need: "Name".' in describe_conversion(design, "account.tags")
    assert describe_conversion(design, "account.permissions_boundary") == ""


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "text",
    [
        TEMPLATE.replace(BOUNDARY, "!Sub arn:aws:iam::${AWS::AccountId}:policy/b").replace(
            '"4711"', "!Ref Owner"
        ),
        EKSCTL.replace(ACCOUNT_ID, "${ACCOUNT}").replace("4711", "${COST_CENTER}"),
    ],
    ids=["template", "eksctl"],
)
def test_unknown_values_are_named_and_never_exported(text):
    design = import_text(text)
    assert design.account == Account(tags={"managed": "true"})
    assert '"cost-center", "Name"' in describe_conversion(design, "account.tags")
    assert "ARN is unknown" in describe_conversion(design, "account.permissions_boundary")


def test_an_eksctl_role_with_another_boundary_is_reported():
    text = f"{EKSCTL}    iam: {{instanceRolePermissionsBoundary: {OTHER}}}\n    tags: {{a: b}}\n"
    result = import_file(text.encode(), "cluster.yaml", catalog=bundled())
    unread = [str(r.place) for r in result.readings if r.how is ValueOrigin.NOT_UNDERSTOOD]
    assert result.design.account.permissions_boundary == BOUNDARY
    assert any("'managedNodeGroups', 0, 'iam'" in place for place in unread)


@pytest.mark.parametrize(
    "section",
    [
        "managedNodeGroups: [{name: a, iam: {instanceRolePermissionsBoundary: %s}}]",
        "nodeGroups: [{name: a, iam: {instanceRolePermissionsBoundary: %s}}]",
        "iam: {fargatePodExecutionRolePermissionsBoundary: %s}",
        "iam: {serviceAccounts: [{permissionsBoundary: %s}]}",
        "iam: {podIdentityAssociations: [{permissionsBoundaryARN: %s}]}",
        "autoModeConfig: {enabled: true, permissionsBoundaryARN: %s}",
        "addons: [{name: vpc-cni, permissionsBoundary: %s}]",
    ],
)
def test_each_key_of_eksctl_gives_the_boundary(section):
    text = EKSCTL.partition("iam:")[0] + section % f'"{BOUNDARY}"'
    assert import_text(text).account.permissions_boundary == BOUNDARY


PROVIDER = """
variable "owner" {}
provider "aws" {
  region              = "eu-west-1"
  allowed_account_ids = %s
  default_tags { tags = %s }
}
"""
MODULE = f"""
module "eks" {{
  source                        = "terraform-aws-modules/eks/aws"
  version                       = "21.1.0"
  name                          = "billing"
  tags                          = {{ team = "shop", size = 3 }}
  iam_role_permissions_boundary = "{BOUNDARY}"
}}
"""


@pytest.mark.parametrize(
    ("accounts", "tags", "account_id", "kept", "omitted"),
    [
        (f'["{ACCOUNT_ID}"]', '{ team = "all", on = true, no = null }', ACCOUNT_ID,
         {"on": "true"}, ()),
        (f'["{ACCOUNT_ID}", "444455556666"]', "{ owner = var.owner }", None, {}, ("owner",)),
        ("[var.owner]", "var.owner", None, {}, ("*",)),
        ("[]", '{ Cluster = "billing" }', None, {}, ()),
        ("[]", '{ Cluster = "blue" }', None, {"Cluster": "blue"}, ()),
    ],
)  # fmt: skip
def test_terraform_adds_the_provider_to_the_eks_module(accounts, tags, account_id, kept, omitted):
    design = import_root({"main.tf": PROVIDER % (accounts, tags) + MODULE}).design
    expected = kept | {"team": "shop", "size": "3"}
    assert design.account == Account(id=account_id, permissions_boundary=BOUNDARY, tags=expected)
    assert design.origin.omitted_tags == omitted


@pytest.mark.parametrize(
    ("sensitive", "kept", "omitted"),
    [({}, {"a": "1", "b": "2"}, ()), ({"b": True}, {"a": "1"}, ("b",)), (True, {}, ("*",))],
)
def test_a_plan_gives_its_merged_tags_unless_they_are_sensitive(sensitive, kept, omitted):
    cluster = {
        "address": "aws_eks_cluster.this",
        "mode": "managed",
        "type": "aws_eks_cluster",
        "values": {"name": "billing", "tags_all": {"a": "1", "b": "2"}},
        "sensitive_values": {"tags_all": sensitive},
    }
    provider = {"expressions": {"allowed_account_ids": {"constant_value": [ACCOUNT_ID]}}}
    plan = {
        "format_version": "1.2",
        "planned_values": {"root_module": {"resources": [cluster]}},
        "configuration": {"provider_config": {"aws": provider}},
    }
    design = import_file(json.dumps(plan).encode(), "plan.json", catalog=bundled()).design
    assert design.account == Account(id=ACCOUNT_ID, tags=kept)
    assert design.origin.omitted_tags == omitted


def test_a_change_of_the_tags_in_terraform_files_is_left_to_the_user():
    files = [InputFile("main.tf", MODULE.encode())]
    texts, (edit,) = patch_files(files, ".", {"account.tags": {"a": "b"}}, bundled())
    assert texts == {"main.tf": MODULE}
    assert "default_tags" in edit.obstacle


FILES = pytest.mark.parametrize(
    ("text", "target"), [(EKSCTL, "eksctl"), (TEMPLATE, "cloudformation")], ids=["eksctl", "stack"]
)


@pytest.mark.slow(except_first=True)
@FILES
def test_a_write_back_changes_the_settings_and_keeps_the_other_tags(text, target):
    account = Account(
        id=ACCOUNT_ID, permissions_boundary=OTHER, tags={"cost-center": "4711", "a.b/c": "007"}
    )
    changes = {"account": account, "control_plane.deletion_protection": True}
    changes = changes if target == "cloudformation" else {"account": account}
    edited = write_back(text, target, changes)
    design = import_text(edited)
    assert (design.account, design.origin.omitted_tags) == (account, ("Name",))
    assert design.control_plane.deletion_protection == (target == "cloudformation")
    assert "# finance" in edited
    assert "addons" not in edited
    assert edited.count("Type: AWS") == text.count("Type: AWS")


@pytest.mark.slow
@FILES
def test_removing_the_settings_keeps_the_other_tags(text, target):
    design = import_text(write_back(text, target, {"account": Account()}))
    assert (design.account, design.origin.omitted_tags) == (Account(), ("Name",))


@pytest.mark.slow
@FILES
def test_another_change_leaves_the_settings_as_they_are_written(text, target):
    edited = write_back(text, target, {"control_plane.support_type": "standard"})
    assert [line for line in text.splitlines() if line not in edited.splitlines()] == []
    assert edited.count("4711") == 1


@pytest.mark.slow
def test_a_write_back_to_kops_keeps_the_other_labels():
    text = export("kops", add_account("ha-kops"), bundled()).text
    text = text.replace("  cloudLabels:\n", "  cloudLabels:\n    k8s.io/team: shop\n", 1)
    edited = write_back(text, "kops", {"account.tags": {"a.b/c": "007"}})
    labels = next(yaml.safe_load_all(edited))["spec"]["cloudLabels"]
    assert labels == {"k8s.io/team": "shop", "a.b/c": "007"}


@pytest.mark.parametrize(
    ("config", "added"),
    [
        ({"iam": {"serviceRoleARN": "x"}}, 0),
        ({}, 1),
        ({"fargateProfiles": [{}]}, 2),
        ({"nodeGroups": [{}, {"iam": {"instanceRoleARN": "x"}}]}, 2),
        ({"managedNodeGroups": [{"iam": {"instanceRolePermissionsBoundary": OTHER}}]}, 1),
        ({"autoModeConfig": {"enabled": True}}, 2),
        ({"autoModeConfig": {"enabled": True, "nodePools": []}}, 1),
        ({"autoModeConfig": {"enabled": False}}, 1),
        ({"addons": [{"name": "a"}]}, 1),
        ({"addons": [{"name": "a"}], "iam": {"withOIDC": True}}, 2),
        ({"addons": [{"podIdentityAssociations": [{}, {"roleARN": "x"}]}]}, 2),
        ({"iam": {"serviceAccounts": [{}, {"attachRoleARN": "x"}]}}, 2),
    ],
)
def test_only_the_roles_that_eksctl_creates_get_the_boundary(config, added):
    edited = json.loads(json.dumps({"metadata": {}, **config}))
    config_edits.edit_account(edited, Account(), Account(permissions_boundary=BOUNDARY))
    assert json.dumps(edited).count(BOUNDARY) == added
    config_edits.edit_account(edited, Account(permissions_boundary=BOUNDARY), Account())
    assert edited == {"metadata": {}, **config}


def test_an_eksctl_addon_follows_the_tags_only_if_it_had_them_all():
    config = {"addons": [{"tags": {"a": "1"}}, {"tags": {"b": "1"}}, {}]}
    config_edits.edit_account(config, Account(tags={"a": "1"}), Account(tags={"a": "2"}))
    assert config["addons"] == [{"tags": {"a": "2"}}, {"tags": {"b": "1"}}, {}]


OWN, NEW = {"Key": "Name", "Value": {"Ref": "Owner"}}, {"Key": "a", "Value": "1"}
LAUNCHED = ("instance", "volume", "network-interface")


@pytest.mark.parametrize(
    ("kind", "before", "after"),
    [
        ("EC2::VPC", {"Tags": [OWN]}, {"Tags": [OWN, NEW]}),
        ("EC2::VPC", {"Tags": {"Fn::If": []}}, {"Tags": {"Fn::If": []}}),
        ("EC2::Route", {"RouteTableId": "x"}, {"RouteTableId": "x"}),
        ("EKS::Nodegroup", {"Tags": {"b": "2"}}, {"Tags": {"b": "2", "a": "1"}}),
        ("EKS::Nodegroup", {"Tags": [OWN]}, {"Tags": [OWN]}),
        ("EKS::Nodegroup", {"Tags": {"Fn::If": []}}, {"Tags": {"Fn::If": []}}),
        ("AutoScaling::AutoScalingGroup", {}, {"Tags": [NEW | {"PropagateAtLaunch": True}]}),
        ("EC2::LaunchTemplate", {"LaunchTemplateData": {}},
         {"LaunchTemplateData": {"TagSpecifications": [
             {"ResourceType": kind, "Tags": [NEW]} for kind in LAUNCHED]}}),
    ],
)  # fmt: skip
def test_a_tag_is_added_to_a_resource_of_a_template_and_removed_again(kind, before, after):
    resource = {"Type": f"AWS::{kind}", "Properties": json.loads(json.dumps(before))}
    template, tagged = {"Resources": {"A": resource, "B": {"Type": "X"}}}, Account(tags={"a": "1"})
    template_edits.edit_account(template, Account(), tagged)
    assert resource["Properties"] == after
    template_edits.edit_account(template, tagged, Account())
    assert resource["Properties"] == before


@pytest.mark.slow
def test_a_write_back_changes_the_tags_together_with_another_list():
    text = TEMPLATE.replace("subnet-0b]}", "subnet-0b], PublicAccessCidrs: [0.0.0.0/0]}")
    changes = {"control_plane.endpoint.public_cidrs": ["192.88.99.0/24"], "account.tags": TAGS}
    design = import_text(write_back(text, "cloudformation", changes))
    assert design.control_plane.endpoint.public_cidrs == ("192.88.99.0/24",)
    assert design.account.tags == TAGS


def test_computed_tags_of_a_cluster_are_not_overwritten():
    cluster = {"Type": "AWS::EKS::Cluster", "Properties": {"Tags": {"Fn::If": []}}}
    with pytest.raises(NotMergedError, match="a function computes"):
        template_edits.edit_account({"Resources": {"A": cluster}}, Account(), Account(tags=TAGS))


def test_the_tags_are_one_field_in_every_comparison():
    before = answer_preset("eks-auto", {"account.tags": {"a.b": "1"}})
    after = paths.replace(before, {"account.tags": TAGS})
    assert list(diff_design_fields(before, after)) == ["account.tags"]
    differences = list_differences(dump_values(before), dump_values(after))
    assert [path for path, _, _ in differences] == ["account.tags"]


@pytest.mark.parametrize("has_baseline", [True, False])
@pytest.mark.parametrize(
    ("added", "expected"),
    [
        ({}, STATED),
        ({"owner": "shop"}, STATED | {"owner": "shop"}),
        ({"Cost-Center": "1"}, {"managed": "true", "Cost-Center": "1"}),
    ],
    ids=["unedited", "another key", "the same key"],
)
def test_an_import_of_an_earlier_release_keeps_the_tags_of_its_file(has_baseline, added, expected):
    current = import_file(EKSCTL.encode(), "cluster.yaml", catalog=bundled())
    stored = paths.replace(current.design, {"account.tags": {}})
    stored = record_imported_values(stored, stored) if has_baseline else stored
    edited = paths.replace(stored, {"account.tags": added})
    assert rebase_edits(edited, current, EKSCTL).design.account.tags == expected


def test_a_tag_that_the_user_removed_does_not_come_back():
    current = import_file(EKSCTL.encode(), "cluster.yaml", catalog=bundled())
    stored = paths.replace(current.design, {"account.tags": {"cost-center": "4711"}})
    edited = paths.replace(record_imported_values(stored, stored), {"account.tags": {}})
    assert rebase_edits(edited, current, EKSCTL).design.account.tags == {"managed": "true"}


@pytest.mark.parametrize(
    ("text", "has_tags"), [(TEMPLATE, False), (EKSCTL, True)], ids=["imported", "converted"]
)
def test_a_change_does_not_replace_the_tags_of_an_imported_stack(text, has_tags):
    exported = export("cloudformation", import_text(text), bundled())
    plan = exported.plan_change(get_own_files(exported), History())
    assert (
        "--tags cost-center=4711" in " ".join(list_pasted_lines(Procedure(plan.apply)))
    ) == has_tags


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("target", "is_import", "is_attached"),
    [("cloudformation", True, True), ("cloudformation", False, False), ("eksctl", False, True)],
)
def test_auto_mode_may_use_the_tags_whichever_file_has_its_role(target, is_import, is_attached):
    design = answer_preset("eks-auto", {"account.tags": STATED})
    if is_import:
        design = import_text(export(target, design, bundled()).text)
    exported = export(target, design, bundled())
    files, steps = list_text(exported), " ".join(s.note for s in list_manual_steps(exported))
    assert ("karpenter.sh/discovery=eks-auto" in steps) == is_import
    assert ("set network.pod_vpc_cidr" in steps) != is_import
    assert ("AutoModeTagPolicy" in files.get("aws/addons.yaml", "")) == is_attached
    assert ("look_up CLUSTER_ROLE get_cluster_role" in files["addons/install.sh"]) == is_attached


def test_a_tag_with_a_placeholder_is_not_read_as_its_stand_in():
    design = import_text(EKSCTL.replace("managed: true", "managed: ${MANAGED}"))
    assert design.account.tags == {"cost-center": "4711"}
    assert "managed" in design.origin.omitted_tags


def test_a_boundary_with_a_placeholder_is_not_read_as_its_stand_in():
    text = EKSCTL.replace(BOUNDARY, f"arn:aws:iam::{ACCOUNT_ID}:policy/${{BOUNDARY}}")
    assert import_text(text).account.permissions_boundary is None


@pytest.mark.slow
def test_a_write_back_keeps_the_other_tags_of_a_launch_template():
    launch_template = """\
  Launch:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateData:
        TagSpecifications:
          - ResourceType: instance
            Tags:
              - Key: managed
                Value: "true"
              - Key: patch-group # for Systems Manager
                Value: weekly
"""
    changes = {"account.tags": {"cost-center": "4711"}}
    edited = write_back(TEMPLATE + launch_template, "cloudformation", changes)
    assert "- Key: patch-group # for Systems Manager\n                Value: weekly" in edited
    assert "managed" not in edited
