"""The controllers that call AWS APIs, their IAM permissions, and how they get credentials."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any, Final

from advisor.addons.addon import Addon
from advisor.addons.target import Credentials
from advisor.formats.aws.writing.addons.installation import resolve_eks_installation
from advisor.formats.aws.writing.addons.statements import build_addon_statements
from advisor.formats.aws.writing.iam_policies import build_ipv6_cni_policy
from advisor.formats.aws.writing.stacks.intrinsics import get_att, to_logical_id
from advisor.formats.aws.writing.stacks.logical_ids import CLUSTER, KARPENTER_NODE_ROLE, QUEUE
from advisor.formats.exporting.draft import (
    ExportDraft,
    uses_ipv6,
)
from advisor.model.design import Design


class CredentialSource(Enum):
    """How a pod obtains IAM credentials."""

    POD_IDENTITY = auto()
    OIDC = auto()
    NODE = auto()
    """From the node's role, whose permissions all pods on the node share."""


@dataclass(frozen=True, slots=True)
class ControllerIdentity:
    """A controller that calls AWS APIs, with its service account and IAM permissions."""

    name: str
    """Prefix of its logical IDs."""
    account: str
    path: str
    """The design field that enables it."""
    why: str
    namespace: str = "kube-system"
    policies: tuple[str, ...] = ()
    """Names of AWS managed policies."""
    statements: tuple[Mapping[str, Any], ...] = ()
    source: CredentialSource | None = None
    """Set if the add-on catalog decides how it gets credentials."""

    @property
    def role(self) -> str:
        """The logical ID of its IAM role."""
        return f"{self.name}Role"


KARPENTER_NAME: Final = "Karpenter"

_LOGICAL_NAMES: Final = {
    "amazon-cloudwatch-observability": "CloudWatch",
    "aws-ebs-csi-driver": "EbsCsi",
    "aws-efs-csi-driver": "EfsCsi",
    "aws-load-balancer-controller": "LoadBalancerController",
    "aws-node-termination-handler": "TerminationHandler",
}
"""Names that differ from the add-on's. Renaming a resource would replace it in deployed stacks."""
_SOURCES: Final = {
    Credentials.POD_IDENTITY: CredentialSource.POD_IDENTITY,
    Credentials.IRSA: CredentialSource.OIDC,
    Credentials.NODE: CredentialSource.NODE,
}

_ADDONS_WITH_ROLE_SETTING: Final = frozenset(
    {
        "amazon-cloudwatch-observability",
        "aws-ebs-csi-driver",
        "aws-efs-csi-driver",
        "aws-vpc-cni",
        "external-dns",
    }
)
"""For others, such as cert-manager, CreateAddon rejects a role (aws/containers-roadmap#2712)."""


def needs_role_from_addon_stack(addon: Addon) -> bool:
    """Return whether an EKS add-on needs an IAM role that EKS cannot give it."""
    has_role = addon.credentials in (Credentials.POD_IDENTITY, Credentials.IRSA)
    return addon.native and has_role and addon.name not in _ADDONS_WITH_ROLE_SETTING


def choose_credential_source(identity: ControllerIdentity, design: Design) -> CredentialSource:
    """Return how a controller obtains credentials."""
    if identity.source is not None:
        return identity.source
    if design.identity.pod_identity:
        return CredentialSource.POD_IDENTITY
    return CredentialSource.OIDC if design.identity.irsa else CredentialSource.NODE


def build_vpc_cni_identity(draft: ExportDraft) -> ControllerIdentity:
    """Return the IAM identity of the Amazon VPC CNI."""
    six = uses_ipv6(draft.design)
    return ControllerIdentity(
        "VpcCni",
        "aws-node",
        "network.cni",
        "IAM permissions for the Amazon VPC CNI.",
        policies=() if six else ("AmazonEKS_CNI_Policy",),
        statements=build_ipv6_cni_policy() if six else (),
    )


def list_controller_identities(draft: ExportDraft) -> tuple[ControllerIdentity, ...]:
    """Return the identities of the Helm-installed controllers that call AWS APIs."""
    addons = resolve_eks_installation(draft).addons
    return tuple(filter(None, (build_addon_identity(each) for each in addons if not each.native)))


def build_addon_identity(addon: Addon | None) -> ControllerIdentity | None:
    """Return the IAM identity of an add-on, or None if the cluster's own files need none."""
    if addon is None or addon.credentials is None or addon.service_account is None:
        return None
    if needs_role_from_addon_stack(addon):
        return None
    arns = {
        "QUEUE_ARN": get_att(QUEUE, "Arn"),
        "NODE_ROLE_ARN": get_att(KARPENTER_NODE_ROLE, "Arn"),
        "CLUSTER_ARN": get_att(CLUSTER, "Arn"),
    }
    return ControllerIdentity(
        name=_LOGICAL_NAMES.get(addon.name) or to_logical_id(addon.name),
        account=addon.service_account,
        path=next(iter(addon.delivers), ""),
        why=f"IAM permissions for {addon.title}.",
        namespace=addon.namespace,
        policies=addon.managed_policies,
        statements=build_addon_statements(addon, arns),
        source=_SOURCES[addon.credentials],
    )


def get_karpenter_instance_profile_name(design: Design) -> str:
    """Return Karpenter's instance profile name. It includes the region, because IAM is global."""
    return f"{design.name}-karpenter-{design.placement.region}"
