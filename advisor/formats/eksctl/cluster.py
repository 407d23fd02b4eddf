"""Exports the top-level ClusterConfig: IAM, access, encryption, logs and support."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from advisor.addons.autoscaler import runs_cluster_autoscaler
from advisor.addons.capacity import is_fargate_only
from advisor.formats.aws.network_record import (
    RECORD_COMMENT,
    RECORD_KEY,
    build_network_record,
)
from advisor.formats.aws.writing.addons.installation import list_native_addons
from advisor.formats.aws.writing.features import (
    TIERS,
    get_control_plane_log_retention,
    get_kubernetes_minor,
    get_secrets_key_arn,
)
from advisor.formats.aws.writing.nodes.auto_mode import list_built_in_node_pools
from advisor.formats.aws.writing.nodes.pools import reject_windows_on_arm
from advisor.formats.eksctl import network
from advisor.formats.eksctl.access import build_access_entries, build_identity_providers
from advisor.formats.eksctl.account import add_account_settings
from advisor.formats.eksctl.addons import build_addons, build_addons_config
from advisor.formats.eksctl.capabilities import needs_oidc_provider
from advisor.formats.eksctl.draft import (
    EksctlExportContext,
)
from advisor.formats.eksctl.node_groups import build_node_groups
from advisor.formats.eksctl.nodes import (
    build_fargate_profiles,
    build_karpenter_discovery_tag,
    build_karpenter_section,
)
from advisor.formats.eksctl.permissions import build_added_policy
from advisor.formats.exporting.draft import (
    drop_none_values,
    uses_load_balancer_controller,
)
from advisor.model.design import Design
from advisor.model.documents.document import emit_yaml
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import (
    EksAuthMode,
    ServiceDns,
    SupportType,
)


@dataclass(frozen=True, slots=True)
class ControllerServiceAccount:
    """The service account and IAM policy of an in-cluster controller that calls AWS."""

    account: str
    policy: str
    """The key under eksctl's ``wellKnownPolicies``."""
    path: str
    """The design field that enables the controller."""
    why: str
    namespace: str = "kube-system"


def list_controllers_needing_iam(design: Design) -> tuple[ControllerServiceAccount, ...]:
    """Return the separately installed controllers that need IAM credentials."""
    found: list[ControllerServiceAccount] = []
    if is_fargate_only(design) and (design.identity.pod_identity or not design.identity.irsa):
        return ()  # Fargate has no Pod Identity, so they get IRSA roles from the add-on stack
    if uses_load_balancer_controller(design) and not uses_auto_mode(design):
        found.append(
            ControllerServiceAccount(
                "aws-load-balancer-controller",
                "awsLoadBalancerController",
                "load_balancing.controller",
                "IAM role for the AWS Load Balancer Controller.",
            )
        )
    if runs_cluster_autoscaler(design):
        found.append(
            ControllerServiceAccount(
                "cluster-autoscaler",
                "autoScaler",
                "autoscaling.engine",
                "IAM role for Cluster Autoscaler.",
            )
        )
    by_chart = "external-dns" not in list_native_addons(design)
    if design.load_balancing.dns == ServiceDns.EXTERNAL_DNS and by_chart:
        found.append(
            ControllerServiceAccount(
                "external-dns",
                "externalDNS",
                "load_balancing.dns",
                "IAM role for external-dns.",
                namespace="external-dns",
            )
        )
    return tuple(found)


def build_iam(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``iam``, with an explicit ``withOIDC`` and a role for each controller."""
    needs = needs_oidc_provider(draft.design)
    if needs and not draft.design.identity.irsa:
        reason = (
            "eksctl requires IRSA to install Karpenter."
            if uses_karpenter(draft.design)
            else "The Amazon VPC CNI requires IRSA for IPv6."
        )
    else:
        reason = "Enables IAM roles for service accounts (IRSA)." if needs else "IRSA is not used."
    pod_identity = draft.design.identity.pod_identity
    found: dict[str, Any] = {"withOIDC": draft.with_comment(needs, "identity.irsa", reason)}
    wanted = list_controllers_needing_iam(draft.design)
    if pod_identity and wanted:
        found["podIdentityAssociations"] = [
            _build_pod_identity_association(draft, each) for each in wanted
        ]
    elif draft.design.identity.irsa and wanted:
        found["serviceAccounts"] = [_build_irsa_service_account(draft, each) for each in wanted]
    return found


def _build_pod_identity_association(
    draft: EksctlExportContext, each: ControllerServiceAccount
) -> dict[str, Any]:
    return {
        "namespace": each.namespace,
        "serviceAccountName": draft.with_comment(each.account, each.path, each.why),
        "wellKnownPolicies": {each.policy: True},
        **build_added_policy(draft, each.account, "permissionPolicy"),
    }


def _build_irsa_service_account(
    draft: EksctlExportContext, each: ControllerServiceAccount
) -> dict[str, Any]:
    return {
        "metadata": {
            "name": draft.with_comment(each.account, each.path, each.why),
            "namespace": each.namespace,
        },
        "roleOnly": True,  # Helm creates the service account
        "wellKnownPolicies": {each.policy: True},
        **build_added_policy(draft, each.account, "attachPolicy"),
    }


def build_access_config(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``accessConfig``. EKS can change the mode only toward access entries."""
    mode = draft.design.identity.eks_auth_mode
    reason = (
        "Only access entries grant access to the cluster."
        if mode == EksAuthMode.API
        else "The aws-auth ConfigMap grants access to the cluster."
    )
    return drop_none_values(
        {
            "authenticationMode": draft.with_comment(str(mode), "identity.eks_auth_mode", reason),
            "bootstrapClusterCreatorAdminPermissions": True,
            "accessEntries": build_access_entries(draft.design) or None,
        }
    )


def build_upgrade_policy(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``upgradePolicy``. It is always set, because the default is paid extended support."""
    kind = draft.design.control_plane.support_type
    reason = (
        "EKS upgrades the cluster when standard support ends. The default, EXTENDED, costs six "
        "times as much from then on."
        if kind == SupportType.STANDARD
        else "The cluster fee rises sixfold when standard support ends."
    )
    return {"supportType": draft.with_comment(kind.upper(), "control_plane.support_type", reason)}


def build_control_plane_scaling(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``controlPlaneScalingConfig``, or return None for the standard tier."""
    tier = TIERS.get(draft.design.control_plane.tier)
    reason = "Provisioned Control Plane, charged per hour."
    return {"tier": draft.with_comment(tier, "control_plane.tier", reason)} if tier else None


def build_zonal_shift(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``zonalShiftConfig``, or return None if zonal shift is disabled."""
    if not draft.design.control_plane.zonal_shift:
        return None
    reason = "Allows traffic to be shifted away from an impaired AZ."
    return {"enabled": draft.with_comment(True, "control_plane.zonal_shift", reason)}


def build_secrets_encryption(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``secretsEncryption``, or return None to use the AWS owned key."""
    key = get_secrets_key_arn(draft.design)
    reason = "Encrypts Secrets with a customer managed KMS key. This cannot be undone."
    return {"keyARN": draft.with_comment(key, "security.kms_key", reason)} if key else None


def build_cloudwatch_logging(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``cloudWatch``, or return None if control plane logging is disabled."""
    kinds = sorted({str(kind) for kind in draft.design.control_plane.logs})
    if not kinds:
        return None
    days = get_control_plane_log_retention(draft.design)
    found = {
        "enableTypes": draft.with_comment(
            kinds, "control_plane.logs", "Control plane logs, charged per GB."
        ),
        "logRetentionInDays": draft.with_comment(
            days, "observability.log_retention_days", "By default, logs never expire."
        )
        if days
        else None,
    }
    return {"clusterLogging": drop_none_values(found)}


def build_cluster_config(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the ``ClusterConfig`` document.

    Raises:
        ExportError: eksctl cannot create or use the VPC, or a node group has no suitable AMI.
    """
    network.validate_vpc(draft.design)
    for pool in draft.design.nodes.pools:
        reject_windows_on_arm(pool, draft.catalog)
    tree = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": _build_metadata(draft),
        "availabilityZones": network.build_availability_zones(draft),
        "kubernetesNetworkConfig": network.build_kubernetes_network_config(draft),
        "remoteNetworkConfig": network.build_remote_network_config(draft),
        "vpc": network.build_vpc(draft),
        "privateCluster": network.build_private_cluster(draft),
        "iam": build_iam(draft),
        "accessConfig": build_access_config(draft),
        "identityProviders": build_identity_providers(draft),
        "upgradePolicy": build_upgrade_policy(draft),
        "controlPlaneScalingConfig": build_control_plane_scaling(draft),
        "zonalShiftConfig": build_zonal_shift(draft),
        "secretsEncryption": build_secrets_encryption(draft),
        "cloudWatch": build_cloudwatch_logging(draft),
        "addonsConfig": build_addons_config(draft),
        "addons": build_addons(draft) or None,
        "autoModeConfig": _build_auto_mode_config(draft),
        "karpenter": build_karpenter_section(draft),
        "fargateProfiles": build_fargate_profiles(draft),
    }
    groups = {} if uses_auto_mode(draft.design) else build_node_groups(draft)
    return add_account_settings(drop_none_values({**tree, **groups}), draft)


def _build_metadata(draft: EksctlExportContext) -> dict[str, Any]:
    design = draft.design
    reason = "Pinned so that eksctl's default does not apply. EKS selects the patch version."
    return drop_none_values(
        {
            "name": design.name,
            "region": draft.with_comment(
                design.placement.region, "placement.region", "AWS Region of the cluster."
            ),
            "version": draft.with_comment(
                get_kubernetes_minor(design), "kubernetes.version", reason
            ),
            "tags": build_karpenter_discovery_tag(draft),
            "annotations": _build_annotations(draft),
        }
    )


def _build_annotations(draft: EksctlExportContext) -> dict[str, Any] | None:
    record = build_network_record(draft.design)
    return record and {RECORD_KEY: draft.with_comment(emit_yaml(record), "", RECORD_COMMENT)}


def _build_auto_mode_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    if not uses_auto_mode(draft.design):
        return None
    reason = (
        "EKS manages nodes, volumes and load balancers, for a fee on top of the instance price."
    )
    return {
        "enabled": draft.with_comment(True, "autoscaling.engine", reason),
        "nodePools": list_built_in_node_pools(draft),
    }
