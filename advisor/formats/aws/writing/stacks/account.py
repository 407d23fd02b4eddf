"""Give the resources of a finished CloudFormation template the design's tags and boundary.

The tables follow the resource schemas of 2026-10-20, with which a test compares every export.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any, Final

from advisor.formats.aws.writing.stacks.template import (
    MAX_INLINE_BYTES,
    CloudFormationTemplate,
    to_tag_list,
)
from advisor.formats.exporting.comments import CommentedValue, render_yaml_stream
from advisor.formats.exporting.result import ExportFile
from advisor.model.design import Design, is_imported
from advisor.model.sections.company import Account
from advisor.model.vocabulary import Tool

LAUNCHED_TYPES: Final = ("instance", "volume", "network-interface")
"""What a launch template creates."""

TYPES_WITH_TAG_LIST: Final = frozenset({
    "AWS::CloudWatch::Alarm", "AWS::EC2::EgressOnlyInternetGateway", "AWS::EC2::EIP",
    "AWS::EC2::FlowLog", "AWS::EC2::InternetGateway", "AWS::EC2::NatGateway",
    "AWS::EC2::PlacementGroup", "AWS::EC2::RouteTable", "AWS::EC2::SecurityGroup",
    "AWS::EC2::Subnet", "AWS::EC2::VPC", "AWS::EC2::VPCEndpoint", "AWS::EKS::AccessEntry",
    "AWS::EKS::Addon", "AWS::EKS::Cluster", "AWS::EKS::FargateProfile",
    "AWS::EKS::IdentityProviderConfig", "AWS::EKS::PodIdentityAssociation", "AWS::Events::Rule",
    "AWS::IAM::OIDCProvider", "AWS::IAM::Role", "AWS::KMS::Key", "AWS::Lambda::Function",
    "AWS::Logs::LogGroup", "AWS::S3::Bucket", "AWS::SNS::Topic", "AWS::SQS::Queue",
    "AWS::WAFv2::WebACL",
})  # fmt: skip
TAG_MAPPINGS: Final = {"AWS::Backup::BackupPlan": "BackupPlanTags", "AWS::EKS::Nodegroup": "Tags"}


def add_account_settings(
    template: CloudFormationTemplate, account: Account
) -> CloudFormationTemplate:
    """Return ``template`` with the tags on each resource, and the boundary on each role."""
    return replace(template, resources=add_to_resources(template.resources, account))


def add_to_resources(resources: Mapping[str, Any], account: Account) -> dict[str, Any]:
    """Like ``add_account_settings``, for the section ``Resources``."""

    def complete(resource: Mapping[str, Any]) -> Mapping[str, Any]:
        kind, properties = resource["Type"], resource.get("Properties", {})
        added = _build_tag_properties(kind, properties, account.tags) if account.tags else {}
        if kind == "AWS::IAM::Role" and account.permissions_boundary:
            added["PermissionsBoundary"] = account.permissions_boundary
        return {**resource, "Properties": {**properties, **added}} if added else resource

    return {name: _update(resource, complete) for name, resource in resources.items()}


def render_stack_file(
    name: str, template: CloudFormationTemplate, account: Account, about: str
) -> ExportFile:
    """Render a stack beside the cluster's, which is deployed without a bucket for its template."""

    def render(settings: Account) -> str:
        return render_yaml_stream([add_account_settings(template, settings).tree()], [f"{about}."])

    text = render(account)
    if len(text.encode()) > MAX_INLINE_BYTES:  # the resources still inherit the stack's tags
        text = render(account.model_copy(update={"tags": {}}))
    return ExportFile(name, text, about)


def is_imported_stack(design: Design) -> bool:
    """Return whether the cluster has the user's own template, which an export only edits."""
    return is_imported(design) and design.provisioner.tool == Tool.CLOUDFORMATION


def list_stack_tag_options(account: Account) -> list[str]:
    """Return the words with which ``aws cloudformation deploy`` tags the stack itself."""
    pairs = [f"{key}={value}" for key, value in account.tags.items()]
    return ["--tags", *pairs] if pairs else []


def _update(value: Any, change: Callable[[Any], Any]) -> Any:
    if isinstance(value, CommentedValue):
        return replace(value, value=_update(value.value, change))
    return change(value)


def _build_tag_properties(
    kind: str, properties: Mapping[str, Any], tags: Mapping[str, str]
) -> dict[str, Any]:
    if kind in TAG_MAPPINGS:
        return {TAG_MAPPINGS[kind]: dict(tags)}
    listed = to_tag_list(tags)
    if kind == "AWS::EC2::LaunchTemplate":
        data = properties["LaunchTemplateData"]
        return {
            "LaunchTemplateData": _update(data, lambda each: _tag_launches(each, listed)),
            "TagSpecifications": [{"ResourceType": "launch-template", "Tags": listed}],
        }
    if kind == "AWS::AutoScaling::AutoScalingGroup":  # its launch template tags the instances
        listed = [{**tag, "PropagateAtLaunch": False} for tag in listed]
    elif kind not in TYPES_WITH_TAG_LIST:
        return {}
    return {"Tags": _update(properties.get("Tags", ()), lambda own: [*own, *listed])}


def _tag_launches(data: Mapping[str, Any], tags: list[dict[str, Any]]) -> dict[str, Any]:
    own = {each["ResourceType"]: each["Tags"] for each in data["TagSpecifications"]}
    specifications = [
        {"ResourceType": kind, "Tags": [*own.get(kind, ()), *tags]} for kind in LAUNCHED_TYPES
    ]
    return {**data, "TagSpecifications": specifications}
