"""Describe what the policies of a role permit."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.formats.aws.declarations.recorder import Fields, list_managed_policy_names
from advisor.formats.aws.policies import list_attached_policies, read_policy
from advisor.formats.aws.reading.controllers import CONTROLLER_ACTIONS
from advisor.formats.aws.resource_types import POLICIES
from advisor.formats.aws.resources import AwsResource, AwsResources
from advisor.formats.iam_policy import UNREAD_POLICY, Policy, Request, all_true, is_allowed
from advisor.model.sections.declarations import RolePurpose

_AUTO_MODE_POLICIES: Final = (
    "AmazonEKSComputePolicy",
    "AmazonEKSBlockStoragePolicy",
    "AmazonEKSLoadBalancingPolicy",
    "AmazonEKSNetworkingPolicy",
)


class RolePermissions(NamedTuple):
    """The policies of a role."""

    managed: list[str]
    """The names of the AWS managed policies that are limited to one service."""
    custom: Policy
    """The statements of all other policies, with an unknown one for each that was not read."""

    def includes(self, managed_prefix: str) -> bool:
        """Return whether an AWS managed policy whose name starts like this is attached."""
        return any(name.startswith(managed_prefix) for name in self.managed)

    def allows(self, action: str, managed_prefix: str = "") -> bool | None:
        """Return whether the role has an AWS managed policy, or else its essential ``action``."""
        if managed_prefix and self.includes(managed_prefix):
            return True
        return is_allowed(self.custom, Request(action))


def read_role_permissions(resources: AwsResources, role: AwsResource) -> RolePermissions:
    """Collect the managed, inline and attached policies of a role."""
    managed: list[str] = []
    custom = [each for policy in _list_own_policies(resources, role) for each in policy]
    arns = role.get("ManagedPolicyArns")
    for arn in arns.items():
        if policy := resources.find_referenced(arn, *POLICIES):
            custom += _read_policy_resource(policy)
        elif names := list_managed_policy_names([arn.placeholder_text()]):
            managed += names
        else:
            custom += UNREAD_POLICY
    # A role without any managed policy probably gets its policies elsewhere.
    if not isinstance(arns.value, list) or not resources.evidence.is_complete(*POLICIES):
        custom += UNREAD_POLICY
    # Only an unknown Allow is expected among the policies that were not read.
    unread = UNREAD_POLICY[0]
    statements = (each._replace(effect="Allow") if each == unread else each for each in custom)
    return RolePermissions(managed, tuple(statements))


def _list_own_policies(resources: AwsResources, role: AwsResource) -> Iterator[Policy]:
    inline = role.get("Policies")
    if inline.is_unresolved:
        yield UNREAD_POLICY
    for policy in inline.items():
        yield read_policy(policy.get("PolicyDocument"))
    yield from map(_read_policy_resource, list_attached_policies(resources, role))


def _read_policy_resource(policy: AwsResource) -> Policy:
    return read_policy(policy.get("PolicyDocument")) if policy.is_created else UNREAD_POLICY


def describe_permissions(permissions: RolePermissions, purpose: RolePurpose) -> Fields:
    """Describe whether a role has the permissions that its purpose needs."""
    if not permissions.custom:
        return {"policies": permissions.managed}
    allows = permissions.allows
    if purpose is RolePurpose.NODE:
        joins = allows("ec2:DescribeInstances", "AmazonEKSWorkerNode")
        pulls = allows("ecr:BatchGetImage", "AmazonEC2ContainerRegistry")
        return {
            "has_required_permissions": all_true([joins, pulls]),
            "permitted_addons": _list_permitted_addons(permissions),
            "assigns_ipv4": allows("ec2:AssignPrivateIpAddresses", "AmazonEKS_CNI_Policy"),
            "assigns_ipv6": allows("ec2:AssignIpv6Addresses"),
        }
    if purpose is RolePurpose.CLUSTER:
        is_local = permissions.includes("AmazonEKSLocalOutpostClusterPolicy")
        manages = is_local or allows("ec2:DescribeInstances", "AmazonEKSClusterPolicy")
        return {
            "has_required_permissions": manages,
            "has_auto_mode_policies": all(map(permissions.includes, _AUTO_MODE_POLICIES)) or None,
        }
    return {}


def _list_permitted_addons(permissions: RolePermissions) -> list[str]:
    names = [
        name
        for name, actions in CONTROLLER_ACTIONS.items()
        if all(map(permissions.allows, actions))
    ]
    if permissions.allows("ec2:CreateVolume", "AmazonEBSCSIDriver"):
        names.append("aws-ebs-csi-driver")
    return names
