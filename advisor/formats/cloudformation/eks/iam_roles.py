"""Build IAM roles for controllers and nodes."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from advisor.formats.aws.writing.addons.identities import (
    ControllerIdentity,
    CredentialSource,
    choose_credential_source,
    get_karpenter_instance_profile_name,
    list_controller_identities,
)
from advisor.formats.aws.writing.addons.node_role_policies import select_managed_policies
from advisor.formats.aws.writing.addons.selection import list_workload_identities
from advisor.formats.aws.writing.features import ComputeForm, list_node_group_pools
from advisor.formats.aws.writing.iam_policies import (
    build_managed_policy_arn,
    build_policy_document,
    build_service_trust_policy,
)
from advisor.formats.aws.writing.nodes.auto_mode import has_built_in_node_pools
from advisor.formats.aws.writing.nodes.node_class import (
    AUTO_MODE_NODE_POLICIES,
    build_node_class_access,
)
from advisor.formats.aws.writing.resource_selection import filter_pools_by_form, uses_access_entries
from advisor.formats.aws.writing.stacks.intrinsics import (
    Value,
    build_cfn_resource,
    escape_for_sub,
    get_att,
    ref,
    select,
    split,
    sub,
)
from advisor.formats.aws.writing.stacks.logical_ids import (
    CLUSTER,
    KARPENTER_NODE_ROLE,
    NODE_ROLE,
    OIDC,
    SELF_MANAGED_NODE_ROLE,
)
from advisor.formats.cloudformation.eks.cluster import build_node_access_entry
from advisor.formats.exporting.draft import (
    ExportDraft,
    is_windows_pool,
)
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter


def build_controller_role(draft: ExportDraft, identity: ControllerIdentity) -> dict[str, Value]:
    """Build a controller's IAM role, unless it uses the node role."""
    found = choose_credential_source(identity, draft.design)
    if found is CredentialSource.NODE:
        return {}
    by_pod_identity = found is CredentialSource.POD_IDENTITY
    properties = {
        "AssumeRolePolicyDocument": build_service_trust_policy(
            "pods.eks.amazonaws.com", "sts:TagSession"
        )
        if by_pod_identity
        else _build_irsa_trust_policy(identity),
        "ManagedPolicyArns": [build_managed_policy_arn(name) for name in identity.policies] or None,
        "Policies": [
            {
                "PolicyName": identity.account,
                "PolicyDocument": build_policy_document(identity.statements),
            }
        ]
        if identity.statements
        else None,
    }
    made = build_cfn_resource("AWS::IAM::Role", properties)
    return {identity.role: draft.with_comment(made, identity.path, identity.why)}


def build_pod_identity_association(identity: ControllerIdentity) -> dict[str, Value]:
    """Build the Pod Identity association between a service account and its role."""
    properties = {
        "ClusterName": ref(CLUSTER),
        "Namespace": identity.namespace,
        "ServiceAccount": identity.account,
        "RoleArn": get_att(identity.role, "Arn"),
    }
    return {
        f"{identity.name}Identity": build_cfn_resource(
            "AWS::EKS::PodIdentityAssociation", properties
        )
    }


def _build_irsa_trust_policy(identity: ControllerIdentity) -> dict[str, Any]:
    """Build the IRSA trust policy as a string, because intrinsic functions cannot be keys."""
    subject = escape_for_sub(f"system:serviceaccount:{identity.namespace}:{identity.account}")
    statement = {
        "Effect": "Allow",
        "Principal": {"Federated": f"${{{OIDC}}}"},
        "Action": "sts:AssumeRoleWithWebIdentity",
        "Condition": {
            "StringEquals": {
                "${Issuer}:aud": "sts.amazonaws.com",
                "${Issuer}:sub": subject,
            }
        },
    }
    issuer = select(1, split("//", get_att(CLUSTER, "OpenIdConnectIssuerUrl")))
    return sub(json.dumps(build_policy_document([statement])), Issuer=issuer)


# Node IAM roles.

_NODE_POLICIES = (
    "AmazonEKSWorkerNodePolicy",
    "AmazonEC2ContainerRegistryPullOnly",
    "AmazonSSMManagedInstanceCore",
)


def build_node_roles(
    draft: ExportDraft, identities: Sequence[ControllerIdentity]
) -> dict[str, Value]:
    """Build separate IAM roles for managed and self-managed nodes.

    EKS creates the access entry for managed nodes, so a shared role would conflict with it.
    """
    design = draft.design
    found = build_node_class_access(design, ref(CLUSTER))
    if filter_pools_by_form(design, ComputeForm.MANAGED) or has_built_in_node_pools(design):
        found[NODE_ROLE] = build_node_role(draft, identities)
    if filter_pools_by_form(design, ComputeForm.SELF_MANAGED):
        found[SELF_MANAGED_NODE_ROLE] = build_node_role(draft, identities)
        profile = build_cfn_resource(
            "AWS::IAM::InstanceProfile", {"Roles": [ref(SELF_MANAGED_NODE_ROLE)]}
        )
        found["SelfManagedInstanceProfile"] = profile
        if uses_access_entries(design):
            found |= build_node_access_entry("SelfManagedNodeAccess", SELF_MANAGED_NODE_ROLE)
    return found


def build_node_role(draft: ExportDraft, identities: Sequence[ControllerIdentity]) -> Value:
    """Build a node role that includes the permissions of controllers without a dedicated role."""
    design = draft.design
    shared = [
        each
        for each in identities
        if choose_credential_source(each, design) is CredentialSource.NODE
    ]
    names = [*_NODE_POLICIES, *(name for each in shared for name in each.policies)]
    if uses_auto_mode(design) and not list_node_group_pools(design):
        names = list(AUTO_MODE_NODE_POLICIES)
        shared = []
    managed = select_managed_policies(draft)
    inline = [
        {"PolicyName": each.account, "PolicyDocument": build_policy_document(each.statements)}
        for each in shared
        if each.statements and each.name not in managed
    ]
    custom = [ref(f"{each.name}Policy") for each in shared if each.name in managed]
    properties = {
        "AssumeRolePolicyDocument": build_service_trust_policy("ec2.amazonaws.com"),
        "ManagedPolicyArns": [*map(build_managed_policy_arn, dict.fromkeys(names)), *custom],
        "Policies": inline or None,
    }
    made = build_cfn_resource("AWS::IAM::Role", properties)
    if not shared:
        return made
    reason = "Controllers have no dedicated IAM roles, so every pod shares these permissions."
    return draft.with_comment(made, "identity.pod_identity", reason)


# Controllers that are installed with Helm.


def build_controller_roles(draft: ExportDraft) -> dict[str, Value]:
    """Build the controllers' IAM roles and Pod Identity associations, and Karpenter's node role."""
    found: dict[str, Value] = {}
    managed = select_managed_policies(draft)
    for each in list_controller_identities(draft):
        found |= build_controller_role(draft, each)
        if choose_credential_source(each, draft.design) is CredentialSource.POD_IDENTITY:
            found |= build_pod_identity_association(each)
        if each.name in managed:
            document = {"PolicyDocument": build_policy_document(each.statements)}
            found[f"{each.name}Policy"] = build_cfn_resource("AWS::IAM::ManagedPolicy", document)
    return found | _build_karpenter_node_role(draft)


def _build_karpenter_node_role(draft: ExportDraft) -> dict[str, Value]:
    """Build the role, instance profile and access entry for nodes that Karpenter launches."""
    design = draft.design
    if not uses_karpenter(design):
        return {}
    found: dict[str, Value] = {
        KARPENTER_NODE_ROLE: build_node_role(draft, list_workload_identities(draft)),
        "KarpenterInstanceProfile": build_cfn_resource(
            "AWS::IAM::InstanceProfile",
            {
                "InstanceProfileName": draft.with_comment(
                    get_karpenter_instance_profile_name(design),
                    "autoscaling.engine",
                    "The EC2NodeClasses refer to this name.",
                ),
                "Roles": [ref(KARPENTER_NODE_ROLE)],
            },
        ),
    }
    if uses_access_entries(design):
        machines = filter_pools_by_form(design, ComputeForm.KARPENTER)
        kind = "EC2_WINDOWS" if machines and all(map(is_windows_pool, machines)) else "EC2_LINUX"
        found |= build_node_access_entry("KarpenterNodeAccess", KARPENTER_NODE_ROLE, kind)
    return found
