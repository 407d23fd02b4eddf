"""Declare the IAM roles and policies, access entries and Pod Identity associations."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.formats.aws.declarations.node_identity import (
    find_instance_role,
    find_node_entry_roles,
    list_unmanaged_node_roles,
)
from advisor.formats.aws.declarations.recorder import (
    UNREAD,
    DeclarationRecorder,
    Fields,
)
from advisor.formats.aws.declarations.role_permissions import (
    describe_permissions,
    read_role_permissions,
)
from advisor.formats.aws.declarations.role_trust import (
    accepts_pod_identity,
    describe_service_trust,
    is_created_by_tool,
)
from advisor.formats.aws.partitions import get_aws_partition
from advisor.formats.aws.policies import read_policy, read_trust_policy
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.aws.reading.context import ResourceImport, logical_id_to_slug
from advisor.formats.aws.reading.node_groups import find_self_managed_groups
from advisor.formats.aws.resource_types import (
    ACCESS_ENTRY,
    ADDON,
    FARGATE_PROFILE,
    NODEGROUP,
    POD_IDENTITY_ASSOCIATION,
    POLICIES,
    ROLE,
)
from advisor.formats.aws.resources import AwsResource
from advisor.model.sections.declarations import RolePurpose

_PARTITION: Final = re.compile(r"arn:(aws|aws-cn|aws-us-gov):")


def declare_access(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record the roles, access entries and Pod Identity associations of the cluster."""
    _declare_roles(context, declared)
    for entry in context.find_cluster_resources(ACCESS_ENTRY):
        # Entries under unknown conditions can exclude each other.
        fields = _describe_access_entry(entry) if entry.is_created else {}
        fields["node_role"] = _is_for_node_role(context, entry)
        places = {"node_role": entry.get("Type").stated}
        declared.add("access_entries", get_short_name(entry), entry.place, fields, places)
    declared.set("lists_all_principals", _lists_all_principals(context))
    _declare_foreign_partition(context, declared)
    for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION):
        account, namespace = (
            association.get("ServiceAccount").nonempty_text(),
            association.get("Namespace"),
        )
        if account and namespace and association.is_created:
            declared.add(
                "pod_identities",
                account,
                association.place,
                {
                    "namespace": namespace.nonempty_text(),
                    "meets_trust_conditions": accepts_pod_identity(context, association),
                },
            )
        else:
            declared.set("lists_all_pod_identities", UNREAD)


def _declare_roles(context: ResourceImport, declared: DeclarationRecorder) -> None:
    resources = context.resources
    used: dict[tuple[AwsResource, RolePurpose], None] = {}
    external: dict[tuple[str, RolePurpose], PropertyValue] = {}
    for purpose, arn in _find_role_references(context):
        if role := resources.find_referenced(arn, ROLE):
            used[role, purpose] = None
        # Tools and modules also refer to roles that they create outside the resources.
        elif not is_created_by_tool(arn) and (not arn.reference or resources.find_referenced(arn)):
            name = (arn.text() or "").rpartition("/")[2] or str(purpose)
            external.setdefault((name, purpose), arn)
    for role, purpose in used:
        fields = {
            "purpose": purpose,
            **describe_permissions(read_role_permissions(resources, role), purpose),
            **describe_service_trust(read_trust_policy(role), purpose),
        }
        if fields.get("allows_tag_session") is False and _may_omit_session_tags(context, role):
            fields["allows_tag_session"] = None
        declared.add("roles", get_short_name(role), role.place, fields)
    for (name, purpose), arn in external.items():
        declared.add("roles", name, arn.stated, {"purpose": purpose})


def _may_omit_session_tags(context: ResourceImport, role: AwsResource) -> bool:
    """Whether every Pod Identity association of a role may disable session tags."""
    switches = [
        association.get("DisableSessionTags")
        for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION)
        if context.resources.find_referenced(association.get("RoleArn")) is role
    ]
    return bool(switches) and all(each.flag() or each.is_unresolved for each in switches)


def _lists_all_principals(context: ResourceImport) -> bool:
    """Whether the access entries include the creator's, and nothing else can grant access."""
    evidence = context.resources.evidence
    mode = context.cluster.get("AccessConfig", "AuthenticationMode").text()
    return evidence.is_running and evidence.is_complete("AWS::EKS::AccessEntry") and mode == "API"


def _is_for_node_role(context: ResourceImport, entry: AwsResource) -> bool:
    """Whether an access entry is for the role of a node group or of Karpenter's nodes."""
    resources = context.resources
    principal = entry.get("PrincipalArn")
    node_roles = [group.get("NodeRole") for group in resources.find_by_type(NODEGROUP)]
    role = resources.find_referenced(principal, ROLE)
    if role is None:
        arn = principal.nonempty_text()
        return arn is not None and any(arn == node_role.text() for node_role in node_roles)
    if role in list_unmanaged_node_roles(context):
        return True
    return any(resources.find_referenced(node_role) is role for node_role in node_roles)


def _declare_foreign_partition(context: ResourceImport, declared: DeclarationRecorder) -> None:
    """Record the first IAM policy whose resources are in another partition than the Region."""
    if not context.layout.is_region_known or not context.resources.evidence.knows_partition:
        return
    partition = get_aws_partition(context.layout.region)
    for owner in context.resources.find_by_type(ROLE, *POLICIES):
        inline = (policy.get("PolicyDocument") for policy in owner.get("Policies").items())
        if not owner.is_created:
            continue
        for document in (owner.get("PolicyDocument"), *inline):
            for arn in (arn for each in read_policy(document) for arn in each.resources):
                match = _PARTITION.match(arn)
                if match and match[1] != partition:
                    fields = {"written": match[1], "expected": partition}
                    declared.set("policy_partition", fields, document.stated)
                    return


def get_short_name(resource: AwsResource) -> str:
    """Return a logical ID as a slug, or a Terraform address without its resource type."""
    module, separator, rest = resource.name.rpartition(".aws_")
    address = rest if separator else resource.name
    return logical_id_to_slug(f"{module.removeprefix('module.')}-{address.split('.', 1)[-1]}")


def _find_role_references(context: ResourceImport) -> Iterator[tuple[RolePurpose, PropertyValue]]:
    yield RolePurpose.CLUSTER, context.cluster.get("RoleArn")
    for group in context.find_cluster_resources(NODEGROUP):
        yield RolePurpose.NODE, group.get("NodeRole")
    for group in find_self_managed_groups(context):
        yield (
            RolePurpose.NODE,
            group.get("NodeRole") or find_instance_role(context.resources, group),
        )
    yield from ((RolePurpose.NODE, arn) for arn in find_node_entry_roles(context))
    yield RolePurpose.AUTO_MODE_NODE, context.cluster.get("ComputeConfig", "NodeRoleArn")
    for profile in context.find_cluster_resources(FARGATE_PROFILE):
        yield RolePurpose.FARGATE, profile.get("PodExecutionRoleArn")
    for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION):
        yield RolePurpose.POD_IDENTITY, association.get("RoleArn")
    for addon in context.find_cluster_resources(ADDON):
        for owned in addon.get("PodIdentityAssociations").items():
            yield RolePurpose.POD_IDENTITY, owned.get("RoleArn")


def _describe_access_entry(entry: AwsResource) -> Fields:
    principal, kind = entry.get("PrincipalArn"), entry.get("Type")
    policies = entry.get("AccessPolicies")
    known = not policies.is_unresolved and all(policy.mapping() for policy in policies.items())
    return {
        "principal": principal.reference.resource
        if principal.reference
        else principal.nonempty_text(),
        "type": kind.nonempty_text() if kind else "STANDARD",
        "groups": entry.get("KubernetesGroups").known_texts(),
        "has_username": bool(entry.get("Username") or entry.get("UserName")),
        "policies": [_describe_access_policy(policy) for policy in policies.items()]
        if known
        else None,
    }


def _describe_access_policy(policy: PropertyValue) -> Fields:
    namespaces = policy.get("AccessScope", "Namespaces")
    return {
        "arn": policy.get("PolicyArn").nonempty_text(),
        "scope": policy.get("AccessScope", "Type").nonempty_text(),
        "has_namespaces": None if namespaces.is_unresolved else any(namespaces.items()),
    }
