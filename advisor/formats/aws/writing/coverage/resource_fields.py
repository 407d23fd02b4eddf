"""Field coverage of the exports that declare AWS resources: CloudFormation and Terraform.

Targets are logical IDs and property names. Network and node fields have separate modules.
"""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.access_entries import build_access_coverage
from advisor.formats.aws.writing.coverage import shared_fields
from advisor.formats.aws.writing.coverage.node_pools import (
    assess_zonal_shift,
    build_karpenter_chart_coverage,
)
from advisor.formats.aws.writing.coverage.resource_network import build_network_coverage
from advisor.formats.aws.writing.coverage.resource_nodes import build_node_coverage
from advisor.formats.aws.writing.coverage.shared_fields import (
    assess_karpenter_host,
    assess_user_authentication,
    build_load_balancing_coverage,
)
from advisor.formats.aws.writing.features import (
    get_kubernetes_minor,
    list_node_group_pools,
    round_up_log_retention,
)
from advisor.formats.aws.writing.network.cluster_subnets import SUBNET_ZONES, assess_subnet_zones
from advisor.formats.aws.writing.network.flow_logs import FLOW_LOG_GROUP
from advisor.formats.aws.writing.resource_selection import needs_oidc_provider
from advisor.formats.aws.writing.stacks.logical_ids import API_CIDRS, VERSION, get_addon_logical_id
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.account_coverage import account_coverage
from advisor.formats.exporting.common_coverage import (
    NO_ADDON,
    design_metadata_coverage,
    multi_region_coverage,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.storage_class import storage_class_coverage
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import (
    ControlPlaneTier,
    NodeAutoscaler,
    NodeUpgrade,
    PrivatePath,
    Tool,
)


def build_coverage_table(
    draft: ExportDraft, reserved_labels: frozenset[str] = frozenset()
) -> CoverageTable:
    """Build the coverage table for all design fields.

    ``reserved_labels`` are the label keys that the format cannot write for a managed node group.
    """
    return {
        **design_metadata_coverage("Cluster.Name"),
        **_assess_placement(),
        **_assess_tool_and_version(draft),
        **build_control_plane_coverage(draft),
        **build_network_coverage(draft),
        **build_ingress_coverage(draft),
        **build_node_coverage(draft, reserved_labels),
        **build_autoscaling_coverage(draft),
        **build_operations_coverage(draft),
    }


def _assess_placement() -> CoverageTable:
    return {
        "placement.region": expressed(
            "header", "the export's commands deploy to the Region set in the design"
        ),
        "placement.zones": expressed("Parameters.Zone*"),
        **multi_region_coverage(),
        **account_coverage(expressed("Cluster.Tags"), expressed("ClusterRole.PermissionsBoundary")),
    }


def _assess_tool_and_version(draft: ExportDraft) -> CoverageTable:
    stated = draft.design.kubernetes.version
    minor = get_kubernetes_minor(draft.design)
    target = f"Parameters.{VERSION}"
    return {
        "provisioner.tool": only_when(
            lambda tool: tool != Tool.CLOUDFORMATION,
            approximated(
                "",
                "the design names a different provisioning tool, but this export is a "
                "CloudFormation template",
            ),
        ),
        "kubernetes.version": expressed(target, f"the export sets Kubernetes {minor}")
        if stated == minor
        else approximated(
            target, f"the export sets Kubernetes {minor}; EKS selects the patch version"
        ),
    }


# Control plane and etcd.


def build_control_plane_coverage(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for ``control_plane`` and ``etcd``."""
    return {
        "control_plane.managed": only_when(
            lambda managed: not managed,
            not_expressible(
                "this export creates an EKS cluster instead of a self-managed control plane"
            ),
        ),
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD,
            expressed("Cluster.ControlPlaneScalingConfig.Tier"),
        ),
        SUBNET_ZONES: assess_subnet_zones(draft.design, "Cluster.ResourcesVpcConfig.SubnetIds"),
        "control_plane.support_type": expressed("Cluster.UpgradePolicy.SupportType"),
        "control_plane.zonal_shift": only_when(bool, expressed("Cluster.ZonalShiftConfig")),
        "control_plane.deletion_protection": expressed("Cluster.DeletionProtection"),
        "control_plane.logs": only_when(len, expressed("Cluster.Logging")),
        **_assess_api_endpoint(draft),
    }


def _assess_api_endpoint(draft: ExportDraft) -> CoverageTable:
    return {
        **shared_fields.build_api_endpoint_coverage(
            draft.design,
            public="Cluster.ResourcesVpcConfig.EndpointPublicAccess",
            private="Cluster.ResourcesVpcConfig.EndpointPrivateAccess",
            cidrs=f"Parameters.{API_CIDRS}",
            disabled="the export disables the public API endpoint, because no CIDR is allowed to "
            "use it",
        ),
        "control_plane.private_path": only_when(
            lambda path: path != PrivatePath.NONE,
            not_expressible(
                "the export does not create private access to the VPC; set that up separately"
            ),
        ),
    }


# Load balancing.


def build_ingress_coverage(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for ``load_balancing``."""
    return build_load_balancing_coverage(
        draft.design,
        get_addon_logical_id,
        built_in=approximated(
            "Cluster.KubernetesNetworkConfig.ElasticLoadBalancing",
            "load balancing is built into EKS Auto Mode, so the export installs no controller",
        ),
        cert_manager=approximated(
            "CertManagerAddon",
            "the export installs the cert-manager add-on; create the certificate issuers "
            "separately",
        ),
    )


# Autoscaling and interruption handling.


def build_autoscaling_coverage(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for ``autoscaling``."""
    return {
        **common_coverage.pod_autoscaler_coverage(),
        "autoscaling.engine": lambda field: _assess_autoscaler_engine(field, draft),
        "autoscaling.interruption": shared_fields.assess_interruption_handling(
            draft.design,
            "InterruptionQueue",
            "this type of interruption handling requires Karpenter, which is not installed in "
            "this cluster",
        ),
        **_assess_karpenter_settings(draft),
    }


def _assess_autoscaler_engine(field: Field, draft: ExportDraft) -> Verdict:
    match field.value:
        case NodeAutoscaler.AUTO_MODE:
            return expressed("Cluster.ComputeConfig")
        case NodeAutoscaler.NONE:
            return INFORMS
        case _ if uses_auto_mode(draft.design):
            return not_expressible(
                "the node autoscaler is omitted, because the cluster has an Auto Mode NodePool, "
                "which scales automatically"
            )
        case _:
            return NO_ADDON


def _assess_karpenter_settings(draft: ExportDraft) -> CoverageTable:
    prefix = "autoscaling.karpenter"
    if not uses_karpenter(draft.design):
        return {}
    return {
        f"{prefix}.runs_on": assess_karpenter_host("KarpenterProfile"),
        f"{prefix}.zonal_shift": assess_zonal_shift(draft.design, NO_ADDON),
        **build_karpenter_chart_coverage(),
    }


# Storage, access, observability and platform.

_RETENTION: Final = "ClusterLogs.RetentionInDays"


def build_operations_coverage(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for the sections from ``storage`` to ``platform``, except quotas."""
    return {
        **common_coverage.operations_coverage(),
        **shared_fields.build_eks_operations_coverage(draft.design, get_addon_logical_id),
        **_assess_storage(draft),
        **_assess_identity(draft),
        **_assess_security(draft),
        "observability.log_retention_days": lambda field: _assess_log_retention(field, draft),
        **_assess_upgrades(draft),
    }


def _assess_storage(draft: ExportDraft) -> CoverageTable:
    design = draft.design
    built_in = uses_auto_mode(design)
    return {
        "storage.ebs_csi": only_when(
            bool,
            INFORMS if built_in else expressed("AwsEbsCsiDriverAddon"),
            approximated("Cluster.StorageConfig", "Auto Mode has a built-in EBS CSI driver")
            if built_in
            else INFORMS,
        ),
        **storage_class_coverage(draft, built_in=built_in),
    }


def _assess_identity(draft: ExportDraft) -> CoverageTable:
    forced = needs_oidc_provider(draft.design) and not draft.design.identity.irsa
    return {
        "identity.authentication": assess_user_authentication(draft.design, "IdentityProvider"),
        **build_access_coverage(draft.design, "Access*", "IdentityProvider"),
        "identity.eks_auth_mode": expressed("Cluster.AccessConfig.AuthenticationMode"),
        "identity.irsa": approximated(
            "OidcProvider",
            "the export enables IAM roles for service accounts (IRSA), because pods on Fargate "
            "have no other way to get an IAM role",
        )
        if forced
        else only_when(bool, expressed("OidcProvider")),
        "identity.pod_identity": only_when(
            bool,
            approximated(
                "Cluster.ComputeConfig",
                "add-ons and controllers get their IAM roles through EKS Pod Identity, whose "
                "agent is built into Auto Mode",
            )
            if uses_auto_mode(draft.design)
            else expressed("EksPodIdentityAgentAddon"),
        ),
    }


def _assess_security(draft: ExportDraft) -> CoverageTable:
    return {
        "security.secrets_encryption": only_when(
            bool,
            expressed("Cluster.EncryptionConfig"),
        ),
        "security.kms_key": shared_fields.assess_kms_key(
            draft.design,
            "Cluster.EncryptionConfig[].Provider.KeyArn",
            "set security.kms_key to the full key ARN (arn:aws:kms:...); otherwise the export "
            "creates a new key",
        ),
        "security.ssh_cidrs": only_when(
            len,
            expressed("SshSecurityGroup")
            if any(pool.ssh for pool in list_node_group_pools(draft.design))
            else INFORMS,
        ),
        "security.bastion": only_when(
            bool,
            not_expressible(
                "the export does not create a bastion host; connect to nodes with Session Manager"
            ),
        ),
    }


def _assess_log_retention(field: Field, draft: ExportDraft) -> Verdict:
    written = round_up_log_retention(draft.design)
    target = _RETENTION if draft.design.control_plane.logs else f"{FLOW_LOG_GROUP}.RetentionInDays"
    if written is None or not (draft.design.control_plane.logs or draft.design.network.flow_logs):
        return INFORMS
    if written == field.value:
        return expressed(target)
    return approximated(
        target, f"log retention is rounded to {written} days, a period that CloudWatch supports"
    )


def _assess_upgrades(draft: ExportDraft) -> CoverageTable:
    is_chosen = not is_assumed(draft.design.origin.assumed, "upgrades.nodes")
    return {
        "upgrades.nodes": only_when(
            lambda way: is_chosen and way == NodeUpgrade.ROLLING_UPDATE,
            not_expressible(
                "rolling-update is a kops command; EKS replaces only the nodes of managed node "
                "groups; see the operating notes for self-managed nodes"
            ),
        ),
    }
