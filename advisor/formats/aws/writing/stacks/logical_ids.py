"""Logical IDs by which IAM policies, user data and templates refer to EKS resources."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.stacks.intrinsics import to_logical_id
from advisor.formats.steps.step import compute_digest

ADMIN: Final = "AdminRoleArn"
ADMIN_ENTRY: Final = "AdminAccess"
API_CIDRS: Final = "ApiCidrs"
CLUSTER: Final = "Cluster"
CLUSTER_ROLE: Final = "ClusterRole"
HAS_ADMIN: Final = "HasAdminRole"
IDENTITY_PROVIDER_ID: Final = "IdentityProvider"
KARPENTER_NODE_ROLE: Final = "KarpenterNodeRole"
KEY: Final = "SecretsKey"
KEY_NAME: Final = "SshKeyName"
LOGS: Final = "ClusterLogs"
NODE_ROLE: Final = "NodeRole"
OIDC: Final = "OidcProvider"
SELF_MANAGED_NODE_ROLE: Final = "SelfManagedNodeRole"
QUEUE: Final = "InterruptionQueue"
SSH_GROUP: Final = "SshSecurityGroup"
VERSION: Final = "KubernetesVersion"

_ID_DIGEST_LENGTH: Final = 6


def get_addon_logical_id(name: str) -> str:
    """Return the logical ID of the add-on ``name``."""
    return to_logical_id(name, "addon")


def get_entry_logical_id(role: str) -> str:
    """Return the logical ID of a role's entry, which no other role or position affects."""
    digest = compute_digest(role)[:_ID_DIGEST_LENGTH]
    return f"{to_logical_id('access', role.rpartition('/')[2])}{digest}"


def get_entry_parameter(role: str) -> str:
    """Return the parameter that says whether a role has an entry outside the stack."""
    return f"{get_entry_logical_id(role)}Exists"
