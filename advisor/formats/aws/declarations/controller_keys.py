"""Declare whether Karpenter and the EBS CSI driver can use the KMS keys of their volumes."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.aws.declarations.key_users import (
    VOLUME_ACTIONS,
    is_through_ec2,
    read_key_access,
)
from advisor.formats.aws.declarations.recorder import SERVICE_ACCOUNTS, DeclarationRecorder
from advisor.formats.aws.declarations.role_permissions import read_role_permissions
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import ADDON, POD_IDENTITY_ASSOCIATION, ROLE
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.iam_policy import (
    PLACEHOLDER,
    Policy,
    Principal,
    PrincipalTest,
    Request,
    all_true,
    any_true,
    has_placeholder,
    is_allowed,
)
from advisor.model.sections.declarations import KeyUser


def declare_controller_keys(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record the StorageClasses and EC2NodeClasses that name a customer managed key."""
    resources = context.resources
    for use in resources.evidence.volume_keys:
        key = next((each for each in resources.all if each.name == use.key), None)
        arn = next(_list_role_arns(context, use.controller), PropertyValue.absent())
        role = resources.find_referenced(arn, ROLE)
        admits = _admits_role(resources, read_key_access(key), role) if role else None
        fields = {"user": KeyUser.CONTROLLER, "is_allowed": admits}
        declared.add("key_uses", use.name, (key or context.cluster).place, fields)


def _list_role_arns(context: ResourceImport, controller: str) -> Iterator[PropertyValue]:
    for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION):
        if association.get("ServiceAccount").text() == SERVICE_ACCOUNTS[controller]:
            yield association.get("RoleArn")
    for addon in context.find_cluster_resources(ADDON):
        if addon.get("AddonName").text() == controller:
            yield from (
                each.get("RoleArn") for each in addon.get("PodIdentityAssociations").items()
            )
            yield addon.get("ServiceAccountRoleArn")


def _admits_role(resources: AwsResources, policy: Policy, role: AwsResource) -> bool | None:
    """A key policy names the role, or names its account and leaves it to the role's policies."""
    permissions = read_role_permissions(resources, role)

    def names_role(principal: Principal) -> bool | None:
        arn = principal.name
        if arn == "*" or arn.startswith(f"${{{role.name}."):
            return True
        if principal.kind == "Service" or _is_account(principal):
            return False
        others = tuple(f"${{{each.name}." for each in resources.find_by_type(ROLE))
        if arn.startswith(others) or "aws-service-role/" in arn:
            return False
        name, written = role.get("Name").nonempty_text(), arn.rpartition("/")[2]
        return written == name if name and not has_placeholder(written) else None

    def allows(action: str, caller: PrincipalTest) -> bool | None:
        return is_allowed(policy, Request(action, caller, {"kms:viaservice": is_through_ec2}))

    return all_true(
        any_true(
            [
                allows(action, names_role),
                all_true([allows(action, _is_account), permissions.allows(action)]),
            ]
        )
        for action in VOLUME_ACTIONS
    )


def _is_account(principal: Principal) -> bool | None:
    name = principal.name
    if PLACEHOLDER.fullmatch(name):
        return "account_id" in name or (False if "aws_iam_role." in name else None)
    return name.endswith(":root") or name.isdecimal()
