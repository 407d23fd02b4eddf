"""Build the EKS control plane objects: Cluster, AWSManagedCluster and AWSManagedControlPlane.

CAPA pitfalls: the authentication mode defaults to ``config_map``, the upgrade policy defaults to
paid extended support, and add-ons need an exact version. Once any add-on is listed, CAPA removes
those installed by other means.
"""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.features import get_secrets_key_arn
from advisor.formats.capa import network
from advisor.formats.capa.draft import (
    CONTROL_PLANE,
    EKS_ROLE,
    INFRASTRUCTURE,
    CapaDraft,
    build_object,
    build_object_reference,
    cni_replaces_kube_proxy,
    format_full_kubernetes_version,
    uses_vpc_cni,
)
from advisor.formats.capa.self_managed import build_cluster_object, get_control_plane_name
from advisor.formats.eksctl import addons as eks_addons
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.draft import drop_none_values, has_private_nodes
from advisor.model.vocabulary import ControlPlaneLog, EksAuthMode, SupportType
from advisor.plan.layout import zones_in_use
from advisor.plan.provisioning import has_public_endpoint
from advisor.versions import parse_major_minor

LOGS: Final = {
    "apiServer": ControlPlaneLog.API,
    "audit": ControlPlaneLog.AUDIT,
    "authenticator": ControlPlaneLog.AUTHENTICATOR,
    "controllerManager": ControlPlaneLog.CONTROLLER_MANAGER,
    "scheduler": ControlPlaneLog.SCHEDULER,
}
_FIRST_WITH_ADDONS: Final = (1, 18)
_REASONS: Final = {"eks-pod-identity-agent": "Provides IAM credentials to pods."}
ADDON_VERSION_PLACEHOLDER: Final = "VERSION-OF-"
"""Prefix of a placeholder add-on version, which a command in the header replaces."""


def build_eks_cluster_objects(draft: CapaDraft) -> list[dict[str, Any]]:
    """Build the EKS cluster objects, without the worker nodes."""
    return [
        build_cluster_object(
            draft,
            build_object_reference(
                CONTROL_PLANE, "AWSManagedControlPlane", get_control_plane_name(draft)
            ),
            build_object_reference(INFRASTRUCTURE, "AWSManagedCluster", draft.cluster),
        ),
        build_object(INFRASTRUCTURE, "AWSManagedCluster", draft.cluster, {}),
        build_object(
            CONTROL_PLANE,
            "AWSManagedControlPlane",
            get_control_plane_name(draft),
            _build_control_plane_spec(draft),
        ),
    ]


def _build_control_plane_spec(draft: CapaDraft) -> dict[str, Any]:
    design = draft.design
    version = format_full_kubernetes_version(design.kubernetes.version, draft.catalog)
    private = has_private_nodes(design) and len(zones_in_use(design)) > 1
    return drop_none_values(
        {
            "eksClusterName": draft.with_comment(
                draft.cluster,
                "name",
                "If omitted, CAPA derives the name from the namespace and object name.",
            ),
            "region": draft.with_comment(
                design.placement.region, "placement.region", "AWS Region of the cluster."
            ),
            "version": draft.with_comment(
                version, "kubernetes.version", "EKS selects the patch version."
            ),
            "roleName": EKS_ROLE,
            "sshKeyName": network.get_ssh_key_name(draft),
            "network": network.build_network_spec(draft),
            "restrictPrivateSubnets": True if private else None,
            "endpointAccess": _build_endpoint_access(draft),
            "accessConfig": _build_access_config(draft),
            "upgradePolicy": _build_upgrade_policy(draft),
            "associateOIDCProvider": draft.with_comment(
                design.identity.irsa, "identity.irsa", "IAM roles for service accounts."
            ),
            "encryptionConfig": _build_encryption_config(draft),
            "logging": _build_logging_config(draft),
            "bastion": network.build_bastion_spec(draft),
            "addons": build_addons(draft) or None,
            "vpcCni": None
            if uses_vpc_cni(design)
            else {
                "disable": draft.with_comment(
                    True, "network.cni", "A different CNI is installed later."
                )
            },
            "kubeProxy": {
                "disable": draft.with_comment(
                    True, "network.kube_proxy", "The CNI replaces kube-proxy."
                )
            }
            if cni_replaces_kube_proxy(design)
            else None,
        }
    )


def _build_endpoint_access(draft: CapaDraft) -> dict[str, Any]:
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    ranges = list(endpoint.public_cidrs) if public else []
    return drop_none_values(
        {
            "public": draft.with_comment(
                public,
                "control_plane.endpoint.public",
                "The API endpoint is reachable from the internet, from the allowed CIDRs."
                if public
                else "No public endpoint, so the management cluster needs access to the VPC.",
            ),
            "publicCIDRs": draft.with_comment(
                ranges,
                "control_plane.endpoint.public_cidrs",
                "If omitted, any IP address can reach the endpoint.",
            )
            if ranges
            else None,
            "private": draft.with_comment(
                endpoint.private,
                "control_plane.endpoint.private",
                "When true, traffic from nodes to the API stays in the VPC.",
            ),
        }
    )


def _build_access_config(draft: CapaDraft) -> dict[str, Any]:
    mode = draft.design.identity.eks_auth_mode
    reason = (
        "Access entries only. List additional IAM principals under accessEntries."
        if mode == EksAuthMode.API
        else "The aws-auth ConfigMap grants access. If omitted, CAPA uses only aws-auth."
    )
    return {
        "authenticationMode": draft.with_comment(mode.lower(), "identity.eks_auth_mode", reason),
        "bootstrapClusterCreatorAdminPermissions": True,
    }


def _build_upgrade_policy(draft: CapaDraft) -> Any:
    kind = draft.design.control_plane.support_type
    reason = (
        "EKS upgrades the cluster when standard support ends. If omitted, extended support "
        "applies, at six times the cluster fee."
        if kind == SupportType.STANDARD
        else "Extended support costs six times the cluster fee after standard support ends."
    )
    return draft.with_comment(str(kind), "control_plane.support_type", reason)


def _build_encryption_config(draft: CapaDraft) -> dict[str, Any] | None:
    key = get_secrets_key_arn(draft.design)
    if not key:
        return None
    reason = (
        "Encrypts Secrets with a customer managed key. You cannot disable this or change the key "
        "later."
    )
    return {
        "provider": draft.with_comment(key, "security.kms_key", reason),
        "resources": ["secrets"],
    }


def _build_logging_config(draft: CapaDraft) -> dict[str, Any] | None:
    wanted = draft.design.control_plane.logs
    if not wanted:
        return None
    switches = {name: kind in wanted for name, kind in LOGS.items()}
    return draft.with_comment(switches, "control_plane.logs", "CloudWatch Logs charges per GB.")  # type: ignore[return-value]


def build_addons(draft: CapaDraft) -> list[dict[str, Any]]:
    """Build the complete add-on list, because CAPA removes any add-on that is not listed."""
    if not supports_eks_addons(draft):
        return []
    left_out = set()
    if not uses_vpc_cni(draft.design):
        left_out.add("vpc-cni")
    if cni_replaces_kube_proxy(draft.design):
        left_out.add("kube-proxy")
    found = []
    for each in eks_addons.build_addons(draft.eks):
        name = strip_comments(each["name"])
        if name not in left_out:
            found.append(_build_addon(draft, each, name))
    return found


def supports_eks_addons(draft: CapaDraft) -> bool:
    """Return whether the Kubernetes version supports add-ons; the webhook requires 1.18."""
    return parse_major_minor(draft.design.kubernetes.version) >= _FIRST_WITH_ADDONS


def _build_addon(draft: CapaDraft, each: dict[str, Any], name: str) -> dict[str, Any]:
    note = each["name"]
    why = _REASONS.get(name, note.why)
    return drop_none_values(
        {
            "name": draft.with_comment(name, note.path, why),
            "version": get_default_addon_version(draft, name)
            or f"{ADDON_VERSION_PLACEHOLDER}{name}",
            "configuration": each.get("configurationValues"),
            # Also the default. EKS preinstalls some components before they become add-ons.
            "conflictResolution": "overwrite",
        }
    )


def get_default_addon_version(draft: CapaDraft, name: str) -> str | None:
    """Return the default add-on version, if ``prices refresh`` has fetched it."""
    return draft.catalog.eks_addon(name, draft.design.kubernetes.version)


def list_addon_names(draft: CapaDraft) -> list[str]:
    """Return the names of the exported add-ons, in order."""
    return [strip_comments(each["name"]) for each in build_addons(draft)]
