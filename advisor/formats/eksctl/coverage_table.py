"""How the eksctl export covers each design field. Network and nodes have separate modules."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.access_entries import build_access_coverage
from advisor.formats.aws.writing.coverage import shared_fields
from advisor.formats.aws.writing.coverage.node_pools import (
    assess_zonal_shift,
    build_karpenter_chart_coverage,
)
from advisor.formats.aws.writing.coverage.shared_fields import (
    assess_karpenter_host,
    assess_user_authentication,
)
from advisor.formats.aws.writing.coverage.shared_fields import (
    build_load_balancing_coverage as load_balancing_table,
)
from advisor.formats.aws.writing.features import (
    get_control_plane_log_retention,
    get_kubernetes_minor,
    get_secrets_key_arn,
)
from advisor.formats.aws.writing.network.cluster_subnets import SUBNET_ZONES, assess_subnet_zones
from advisor.formats.aws.writing.nodes.karpenter import choose_karpenter_version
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
from advisor.formats.eksctl.account import build_account_coverage
from advisor.formats.eksctl.addons import format_addon_path
from advisor.formats.eksctl.capabilities import needs_oidc_provider
from advisor.formats.eksctl.coverage_network import build_network_coverage
from advisor.formats.eksctl.coverage_nodes import build_node_coverage
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.bundle_model.secrets_key import (
    KEY_STACK_FILE,
    needs_prepared_key,
)
from advisor.formats.exporting.common_coverage import (
    NO_ADDON,
    design_metadata_coverage,
    multi_region_coverage,
)
from advisor.formats.exporting.storage_class import storage_class_coverage
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import (
    ControlPlaneTier,
    NodeAutoscaler,
    NodeUpgrade,
    PrivatePath,
    Tool,
)
from advisor.plan.network.eksctl_network import (
    has_vpc_in_network_stack,
    is_fully_private,
    is_vpc_provided,
)
from advisor.plan.provisioning import has_public_endpoint, vpc_exists


def build_coverage_table(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for all design fields."""
    return {
        **design_metadata_coverage("metadata.name"),
        **_build_placement_coverage(draft),
        **_build_provisioner_coverage(draft),
        **build_control_plane_coverage(draft),
        **build_network_coverage(draft),
        **build_load_balancing_coverage(draft),
        **build_node_coverage(draft),
        **build_autoscaling_coverage(draft),
        **build_operations_coverage(draft),
    }


def _build_placement_coverage(draft: EksctlExportContext) -> CoverageTable:
    zones = INFORMS if vpc_exists(draft.design) else expressed("availabilityZones")
    if has_vpc_in_network_stack(draft.design):
        zones = expressed("vpc.subnets")
    return {
        "placement.region": expressed("metadata.region"),
        "placement.zones": zones,
        **multi_region_coverage(),
        **build_account_coverage(draft.design),
    }


def _build_provisioner_coverage(draft: EksctlExportContext) -> CoverageTable:
    stated = draft.design.kubernetes.version
    minor = get_kubernetes_minor(draft.design)
    return {
        "provisioner.tool": only_when(
            lambda tool: tool != Tool.EKSCTL,
            approximated(
                "", "the design names a different provisioning tool, but this export is for eksctl"
            ),
        ),
        "provisioner.version": lambda field: _assess_tool_version(field, draft.eksctl),
        "kubernetes.version": expressed("metadata.version", f"the export sets Kubernetes {minor}")
        if stated == minor
        else approximated(
            "metadata.version",
            f"the export sets Kubernetes {minor}, because EKS selects the patch version",
        ),
    }


def _assess_tool_version(field: Field, written_for: str) -> Verdict:
    design = field.owners[0]
    assert isinstance(design, Design)
    if field.value is None or design.provisioner.tool != Tool.EKSCTL:
        return INFORMS
    if str(field.value).split(".")[:2] == written_for.split("."):
        return INFORMS
    return approximated(
        "", f"the config is written for eksctl {written_for} instead of the requested {field.value}"
    )


# Control plane and etcd

_USES_ALL_ZONES: Final = "in a VPC that eksctl creates, the control plane has subnets in every AZ"


def build_control_plane_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for ``control_plane`` and ``etcd``."""
    return {
        "control_plane.managed": only_when(
            lambda managed: not managed,
            not_expressible("eksctl creates only EKS clusters; export the design to kops instead"),
        ),
        SUBNET_ZONES: assess_subnet_zones(draft.design, "vpc.controlPlaneSubnetIDs")
        if is_vpc_provided(draft.design)
        else only_when(bool, approximated("availabilityZones", _USES_ALL_ZONES)),
        **_build_eks_feature_coverage(),
        **_build_api_endpoint_coverage(draft),
    }


def _build_eks_feature_coverage() -> CoverageTable:
    return {
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD,
            expressed("controlPlaneScalingConfig.tier"),
        ),
        "control_plane.support_type": expressed("upgradePolicy.supportType"),
        "control_plane.zonal_shift": only_when(bool, expressed("zonalShiftConfig.enabled")),
        "control_plane.deletion_protection": only_when(
            bool,
            approximated(
                "",
                "eksctl has no deletion protection field, so a command in the instructions "
                "enables it after creation",
            ),
        ),
        "control_plane.logs": only_when(len, expressed("cloudWatch.clusterLogging.enableTypes")),
    }


def _build_api_endpoint_coverage(draft: EksctlExportContext) -> CoverageTable:
    return {
        **(
            _build_fully_private_endpoint_coverage(draft)
            if is_fully_private(draft.design)
            else _build_standard_endpoint_coverage(draft)
        ),
        "control_plane.private_path": only_when(
            lambda path: path != PrivatePath.NONE,
            not_expressible(
                "set up private access to the VPC separately; eksctl does not create it"
            ),
        ),
    }


def _build_standard_endpoint_coverage(draft: EksctlExportContext) -> CoverageTable:
    return shared_fields.build_api_endpoint_coverage(
        draft.design,
        public="vpc.clusterEndpoints.publicAccess",
        private="vpc.clusterEndpoints.privateAccess",
        cidrs="vpc.publicAccessCIDRs",
        disabled="public API access is disabled, because no CIDRs are allowed to use it",
    )


def _build_fully_private_endpoint_coverage(draft: EksctlExportContext) -> dict[str, Any]:
    """Cover a fully private cluster, whose public endpoint is enabled only during creation."""
    target = "privateCluster.enabled"
    public: Verdict = expressed(
        target, "the public endpoint is enabled only while eksctl creates the cluster"
    )
    if draft.design.control_plane.endpoint.public:
        public = approximated(
            target, "public API access is disabled, because no CIDRs are allowed to use it"
        )
    ranges: Verdict = INFORMS
    if has_public_endpoint(draft.design):
        reopened = (
            "eksctl disables public access after creation; a command in the export enables it again"
        )
        public = approximated(target, reopened)
        ranges = approximated(
            "header",
            "the export's command that re-enables the public API endpoint also sets these "
            "allowed CIDRs",
        )
    return {
        "control_plane.endpoint.public": public,
        "control_plane.endpoint.private": only_when(
            bool,
            expressed(target),
            approximated(target, "private access is always enabled in a fully private cluster"),
        ),
        "control_plane.endpoint.public_cidrs": ranges,
    }


# Load balancing


def build_load_balancing_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for ``load_balancing``."""
    return load_balancing_table(
        draft.design,
        format_addon_path,
        built_in=expressed("autoModeConfig.enabled"),
        cert_manager=expressed("addons[cert-manager]"),
    )


# Autoscaling and interruption handling


def build_autoscaling_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for ``autoscaling``."""
    return {
        **common_coverage.pod_autoscaler_coverage(),
        "autoscaling.engine": lambda field: _assess_autoscaling_engine(field, draft),
        "autoscaling.interruption": shared_fields.assess_interruption_handling(
            draft.design,
            "karpenter.withSpotInterruptionQueue",
            "Karpenter interruption handling requires Karpenter, which this cluster does not run",
        ),
        **_build_karpenter_coverage(draft),
    }


def _assess_autoscaling_engine(field: Field, draft: EksctlExportContext) -> Verdict:
    match field.value:
        case NodeAutoscaler.AUTO_MODE:
            return expressed("autoModeConfig.enabled")
        case NodeAutoscaler.KARPENTER if uses_karpenter(draft.design):
            return expressed("karpenter")
        case NodeAutoscaler.NONE:
            return INFORMS
        case _ if uses_auto_mode(draft.design):
            return not_expressible(
                "the node autoscaler is not exported, because the design uses Auto Mode, which "
                "scales nodes itself"
            )
        case _:
            return NO_ADDON


def _build_karpenter_coverage(draft: EksctlExportContext) -> CoverageTable:
    prefix = "autoscaling.karpenter"
    if not uses_karpenter(draft.design):
        return {}
    return {
        f"{prefix}.version": only_when(
            bool,
            expressed("karpenter.version"),
            approximated(
                "karpenter.version",
                f"the export sets the Karpenter version to {choose_karpenter_version(draft)}, "
                f"because eksctl requires a version",
            ),
        ),
        f"{prefix}.runs_on": assess_karpenter_host("fargateProfiles[karpenter]"),
        f"{prefix}.zonal_shift": assess_zonal_shift(draft.design, NO_ADDON),
        **build_karpenter_chart_coverage(),
    }


# Storage, identity, security, observability and platform

_RETENTION: Final = "cloudWatch.clusterLogging.logRetentionInDays"


def build_operations_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for the sections from ``storage`` to ``platform``, except quotas."""
    return {
        **common_coverage.operations_coverage(),
        **shared_fields.build_eks_operations_coverage(draft.design, format_addon_path),
        **_build_storage_coverage(draft),
        **_build_identity_coverage(draft),
        **_build_security_coverage(draft),
        "observability.log_retention_days": lambda field: _assess_log_retention(field, draft),
        "addons.metrics_server": expressed(format_addon_path("metrics-server")),
        **_build_upgrade_coverage(draft),
    }


def _build_storage_coverage(draft: EksctlExportContext) -> CoverageTable:
    design = draft.design
    built_in = uses_auto_mode(design)
    driver = "addons[aws-ebs-csi-driver]"
    credentials = design.identity.pod_identity or needs_oidc_provider(design)
    made = (
        expressed(driver)
        if credentials
        else approximated(driver, "the EBS CSI driver is installed without IAM permissions")
    )
    return {
        **storage_class_coverage(draft, built_in=built_in),
        "storage.ebs_csi": only_when(
            bool,
            INFORMS if built_in else made,
            approximated("autoModeConfig", "Auto Mode always includes EBS volume support")
            if built_in
            else INFORMS,
        ),
    }


def _build_identity_coverage(draft: EksctlExportContext) -> CoverageTable:
    forced = needs_oidc_provider(draft.design) and not draft.design.identity.irsa
    why = "Karpenter" if uses_karpenter(draft.design) else "the Amazon VPC CNI with IPv6"
    return {
        "identity.authentication": assess_user_authentication(draft.design, "identityProviders"),
        **build_access_coverage(draft.design, "accessConfig.accessEntries", "identityProviders"),
        "identity.eks_auth_mode": expressed("accessConfig.authenticationMode"),
        "identity.irsa": approximated(
            "iam.withOIDC",
            f"the export enables IAM roles for service accounts (IRSA), because eksctl requires "
            f"IRSA for {why}",
        )
        if forced
        else expressed("iam.withOIDC"),
        "identity.pod_identity": only_when(
            bool, expressed("addonsConfig.autoApplyPodIdentityAssociations")
        ),
    }


def _build_security_coverage(draft: EksctlExportContext) -> CoverageTable:
    return {
        "security.secrets_encryption": lambda field: _assess_secrets_encryption(field, draft),
        "security.kms_key": shared_fields.assess_kms_key(
            draft.design,
            "secretsEncryption.keyARN",
            "set security.kms_key to the full key ARN (arn:aws:kms:...), which eksctl requires",
        ),
        "security.ssh_cidrs": only_when(
            len,
            not_expressible(
                "eksctl cannot limit SSH to these CIDRs: it opens port 22 either to the VPC or "
                "to all addresses. Use Session Manager instead"
            ),
        ),
        "security.bastion": only_when(
            bool,
            not_expressible("eksctl does not create a bastion; use Session Manager to reach nodes"),
        ),
    }


def _assess_secrets_encryption(field: Field, draft: EksctlExportContext) -> Verdict:
    if not field.value:
        return INFORMS
    if get_secrets_key_arn(draft.design):
        return expressed("secretsEncryption")
    if needs_prepared_key(draft.design):
        return expressed(f"{KEY_STACK_FILE}: Key")
    return approximated(
        "", "EKS encrypts Secrets with an AWS owned key, because security.kms_key is not a key ARN"
    )


def _assess_log_retention(field: Field, draft: EksctlExportContext) -> Verdict:
    written = get_control_plane_log_retention(draft.design)
    if written is None:
        return INFORMS
    if written == field.value:
        return expressed(_RETENTION)
    return approximated(
        _RETENTION,
        f"the export keeps logs for {written} days, the next retention period that eksctl supports",
    )


def _build_upgrade_coverage(draft: EksctlExportContext) -> CoverageTable:
    is_chosen = not is_assumed(draft.design.origin.assumed, "upgrades.nodes")
    return {
        "upgrades.nodes": only_when(
            lambda way: is_chosen and way == NodeUpgrade.ROLLING_UPDATE,
            not_expressible(
                "rolling-update is a kops command; use `eksctl upgrade nodegroup` to replace nodes"
            ),
        ),
    }
