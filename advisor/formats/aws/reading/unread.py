"""Report the resources and properties that have no design field."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resources import AwsResource
from advisor.formats.importing.billable_resources import BILLABLE_TYPES, describe_billable_resource
from advisor.formats.reader_context import find_unread_values

_IAM_RESOURCE_TYPES: Final = frozenset(
    {"AWS::IAM::Role", "AWS::IAM::InstanceProfile", "AWS::IAM::Policy", "AWS::IAM::ManagedPolicy",
     "AWS::IAM::RolePolicy", "AWS::EKS::PodIdentityAssociation", "AWS::EKS::AccessEntry",
     "AWS::IAM::ServiceLinkedRole"}
)  # fmt: skip
_SUPPORTED_RESOURCE_TYPES: Final = frozenset(
    {"AWS::EKS::Cluster", "AWS::EKS::Nodegroup", "AWS::EKS::Addon", "AWS::EKS::FargateProfile",
     "AWS::EC2::VPC", "AWS::EC2::Subnet", "AWS::EC2::VPCEndpoint", "AWS::EC2::LaunchTemplate",
     "AWS::AutoScaling::AutoScalingGroup", "AWS::AutoScaling::LaunchConfiguration",
     "AWS::Logs::LogGroup", "AWS::EKS::Capability"}
)  # fmt: skip
NO_FIELD_REASON: Final = "the design has no equivalent field"


def report_unread_resources(context: ResourceImport) -> None:
    """Report each resource and property that the reader did not use."""
    resources = context.resources
    for resource in resources.all:
        if resource.place in resources.seen:
            continue
        if resource.is_created is False:
            condition = resource.tree.get("Condition")
            reason = (
                f"not created, because condition {condition} is false with the parameter defaults"
            )
            context.record.record_unsupported(resource.place, resource.kind, reason)
        elif resource.kind in _SUPPORTED_RESOURCE_TYPES:
            resource.get("Tags").mark_all_read()
            _report_unread_properties(context, resource)
        else:
            _report_unsupported_resource(context, resource)


def _report_unread_properties(context: ResourceImport, resource: AwsResource) -> None:
    condition = resource.tree.get("Condition")
    if resource.is_created is None and isinstance(condition, str):
        reason = f"condition {condition} is unknown until deployment"
        at = (*resource.place, "Condition")
        context.record.record_unsupported(
            at, resource.name, f"{reason}; assuming that the resource is created"
        )
    properties = resource.tree.get("Properties")
    for place, value in find_unread_values(
        properties, (*resource.place, "Properties"), context.resources.seen
    ):
        if value is not None:
            context.record.record_unsupported(place, value, NO_FIELD_REASON)


def _report_unsupported_resource(context: ResourceImport, resource: AwsResource) -> None:
    """Report an unsupported resource, except IAM resources without custom policies."""
    if resource.kind in _IAM_RESOURCE_TYPES and not _has_custom_policy(resource):
        context.resources.mark_resource_read(resource)
        return
    context.record.record_unsupported(resource.place, resource.kind, NO_FIELD_REASON)
    if resource.kind in BILLABLE_TYPES:
        context.record.add_gap(describe_billable_resource(resource.name), resource.place)


def _has_custom_policy(resource: AwsResource) -> bool:
    """Whether an IAM resource contains a custom policy."""
    properties = resource.tree.get("Properties")
    keys = properties if isinstance(properties, dict) else {}
    if resource.kind == "AWS::EKS::AccessEntry":
        return False
    return any(key in keys for key in ("Policies", "PolicyDocument"))
