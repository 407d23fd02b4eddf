"""The CAPA coverage table, with the entries for in-cluster software."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.formats.aws.writing.coverage.node_pools import (
    assess_zonal_shift,
    build_karpenter_chart_coverage,
)
from advisor.formats.aws.writing.features import (
    get_control_plane_log_retention,
    get_secrets_key_arn,
    uses_external_dns_addon,
)
from advisor.formats.capa import self_managed
from advisor.formats.capa.companion_files import (
    installs_karpenter,
)
from advisor.formats.capa.coverage_cluster import KUBEADM_SPEC, build_control_plane_coverage
from advisor.formats.capa.coverage_network import build_network_coverage
from advisor.formats.capa.coverage_nodes import build_node_coverage
from advisor.formats.capa.draft import (
    CapaDraft,
    NodeGroupExportKind,
    filter_pools_by_export_kind,
    format_full_kubernetes_version,
    is_eks,
)
from advisor.formats.capa.eks_control_plane import supports_eks_addons
from advisor.formats.coverage import (
    INFORMS,
    Coverage,
    CoverageTable,
    Field,
    State,
    Verdict,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.account_coverage import manual_account_coverage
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
from advisor.formats.exporting.user_access import build_manual_role_coverage
from advisor.model.design import Design
from advisor.model.vocabulary import (
    Authorization,
    Cni,
    IngressController,
    Interruption,
    KarpenterHost,
    LoadBalancerController,
    Logging,
    Metrics,
    NodeAutoscaler,
    NodeUpgrade,
    ServiceDns,
    Tls,
    Tool,
    UserAuthentication,
)
from advisor.versions import minor_version


def build_scaling_and_ingress_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of ``load_balancing`` and ``autoscaling``."""
    return {**_build_load_balancing_coverage(draft), **_build_autoscaling_coverage(draft)}


def _build_load_balancing_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        "load_balancing.controller": _assess_load_balancer_controller,
        "load_balancing.ingress": only_when(
            lambda ingress: ingress != IngressController.NONE, NO_ADDON
        ),
        "load_balancing.dns": only_when(
            lambda dns: dns == ServiceDns.EXTERNAL_DNS, _assess_external_dns(draft)
        ),
        "load_balancing.tls": only_when(
            lambda tls: tls == Tls.CERT_MANAGER,
            INFORMS
            if draft.design.addons.cert_manager
            else not_expressible(
                "the export does not install cert-manager, which issues the TLS certificates; "
                "set addons.cert_manager: true"
            ),
        ),
    }


def _assess_load_balancer_controller(field: Field) -> Verdict:
    match field.value:
        case LoadBalancerController.AWS_LBC:
            return NO_ADDON
        case LoadBalancerController.AUTO_MODE:
            return not_expressible(
                "this load balancer controller requires EKS Auto Mode; use the AWS Load Balancer "
                "Controller instead"
            )
        case _:
            return INFORMS


def _assess_external_dns(draft: CapaDraft) -> Verdict:
    if is_eks(draft.design) and uses_external_dns_addon(draft.design):
        return expressed("AWSManagedControlPlane.spec.addons[external-dns]")
    return NO_ADDON


def _build_autoscaling_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        **common_coverage.pod_autoscaler_coverage(),
        "autoscaling.engine": lambda field: _assess_node_autoscaler(field, draft),
        "autoscaling.interruption": lambda field: _assess_interruption_handling(field, draft),
        **_build_karpenter_coverage(draft),
    }


def _assess_node_autoscaler(field: Field, draft: CapaDraft) -> Verdict:
    match field.value:
        case NodeAutoscaler.CLUSTER_AUTOSCALER:
            return NO_ADDON
        case NodeAutoscaler.KARPENTER if installs_karpenter(draft):
            return NO_ADDON
        case NodeAutoscaler.KARPENTER:
            return not_expressible(
                "the export does not install Karpenter, because its nodes would need custom user "
                "data to join with kubeadm"
            )
        case NodeAutoscaler.AUTO_MODE:
            return not_expressible("Auto Mode requires EKS; the export installs no node autoscaler")
        case _:
            return INFORMS


def _assess_interruption_handling(field: Field, draft: CapaDraft) -> Verdict:
    match field.value:
        case Interruption.KARPENTER if installs_karpenter(draft):
            return NO_ADDON
        case Interruption.KARPENTER:
            return not_expressible(
                "this type of interruption handling covers only Karpenter's nodes, and this "
                "export has no NodePool"
            )
        case Interruption.NODE_TERMINATION_HANDLER:
            return NO_ADDON
        case Interruption.MANAGED if filter_pools_by_export_kind(
            draft.design, NodeGroupExportKind.DEPLOYMENT, NodeGroupExportKind.POOL
        ):
            return not_expressible(
                "EKS drains interrupted nodes only in managed node groups; set up interruption "
                "handling separately for other nodes"
            )
        case _:
            return INFORMS


def _build_karpenter_coverage(draft: CapaDraft) -> CoverageTable:
    prefix = "autoscaling.karpenter"
    if not installs_karpenter(draft):
        return {}
    return {
        f"{prefix}.runs_on": _assess_karpenter_host,
        f"{prefix}.zonal_shift": assess_zonal_shift(draft.design, NO_ADDON),
        **build_karpenter_chart_coverage(),
    }


def _assess_karpenter_host(field: Field) -> Verdict:
    match field.value:
        case KarpenterHost.FARGATE:
            return expressed("AWSFargateProfile[karpenter]")
        case KarpenterHost.NODE_GROUP:
            return INFORMS
        case _:
            return not_expressible(
                f"the export cannot restrict where the Karpenter controller runs (requested: "
                f"{field.value}), so it can run on any node group"
            )


_EKS: Final = "AWSManagedControlPlane.spec"
_ADDON: Final = f"{_EKS}.addons"
_CNIS_WITH_NETWORK_POLICY: Final = (Cni.CILIUM, Cni.CILIUM_ENI, Cni.CALICO)


def build_operations_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of the sections from ``storage`` to ``platform``, except quotas."""
    return {
        **common_coverage.operations_coverage(),
        **_build_storage_coverage(draft),
        **_build_identity_coverage(draft),
        **_build_security_coverage(draft),
        **_build_observability_coverage(draft),
        **_build_addon_coverage(draft),
        **_build_upgrade_coverage(),
    }


def _assess_addon_installation(draft: CapaDraft, addon: str) -> Verdict:
    """Report a component as an EKS add-on, or leave it to the add-on catalog."""
    if is_eks(draft.design):
        return expressed(f"{_ADDON}[{addon}]")
    return NO_ADDON


def _build_storage_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        **storage_class_coverage(draft, built_in=False),
        "storage.ebs_csi": only_when(bool, _assess_addon_installation(draft, "aws-ebs-csi-driver")),
        "storage.efs": only_when(
            bool,
            approximated(
                f"{_ADDON}[aws-efs-csi-driver]",
                "the export installs only the EFS CSI driver; create the EFS file system "
                "separately",
            )
            if is_eks(draft.design)
            else not_expressible(
                "install the EFS CSI driver and create the file system separately"
            ),
        ),
    }


def _build_identity_coverage(draft: CapaDraft) -> CoverageTable:
    managed = is_eks(draft.design)
    # CAPA fails on an entry that it did not create, and removes the groups that it does not list
    # (pkg/cloud/services/eks/accessentry.go). So the entries stay with the user.
    roles = build_manual_role_coverage("with an EKS access entry", has_bindings=True)
    coverage: CoverageTable = {
        "identity.authentication": lambda field: _assess_user_authentication(field, draft),
        "identity.authorization": only_when(
            lambda way: way != Authorization.RBAC,
            not_expressible(
                "the export ignores this setting, because EKS always uses RBAC and access "
                "policies for authorization"
            )
            if managed
            else expressed(f"{KUBEADM_SPEC}.clusterConfiguration.apiServer"),
        ),
        "identity.eks_auth_mode": expressed(f"{_EKS}.accessConfig.authenticationMode")
        if managed
        else INFORMS,
        "identity.creator_admin": only_when(
            lambda stays: managed and not stays,
            not_expressible(
                "the cluster creator keeps admin access, because CAPA needs it; restrict who can "
                "assume the CAPA IAM role"
            ),
        ),
        "identity.irsa": expressed(f"{_EKS}.associateOIDCProvider")
        if managed
        else only_when(bool, _assess_self_hosted_oidc_issuer(draft)),
        "identity.pod_identity": only_when(bool, _assess_pod_identity(draft)),
        "identity.discovery_store": only_when(
            bool,
            INFORMS
            if managed or not draft.design.identity.irsa
            else _assess_self_hosted_oidc_issuer(draft),
        ),
    }
    return {**roles, **coverage} if managed else coverage


def _assess_self_hosted_oidc_issuer(draft: CapaDraft) -> Verdict:
    if self_managed.get_oidc_issuer_url(draft):
        return expressed(f"{KUBEADM_SPEC}.clusterConfiguration.apiServer")
    return not_expressible(
        "IRSA needs an S3 bucket for the OIDC signing keys; set identity.discovery_store"
    )


def _assess_pod_identity(draft: CapaDraft) -> Verdict:
    if not is_eks(draft.design):
        return not_expressible(
            "Pod Identity requires EKS; use IAM roles for service accounts (IRSA) instead"
        )
    return expressed(f"{_ADDON}[eks-pod-identity-agent]")


def _assess_user_authentication(field: Field, draft: CapaDraft) -> Verdict:
    managed = is_eks(draft.design)
    match field.value:
        case UserAuthentication.IAM if managed:
            return INFORMS
        case UserAuthentication.IAM:
            return not_expressible(
                "install aws-iam-authenticator; until then, users authenticate with client "
                "certificates"
            )
        case UserAuthentication.OIDC:
            target = "oidcIdentityProviderConfig" if managed else "apiServer.extraArgs"
            return not_expressible(f"the design has no OIDC issuer URL; set it under {target}")
        case _ if managed:
            return not_expressible(
                "EKS does not issue client certificates to users; users authenticate with IAM"
            )
        case _:
            return INFORMS


def _build_security_coverage(draft: CapaDraft) -> CoverageTable:
    managed = is_eks(draft.design)
    return {
        "security.network_policy": lambda field: _assess_network_policy(field, draft),
        "security.secrets_encryption": (lambda field: _assess_secrets_encryption(field, draft))
        if managed
        else only_when(
            bool,
            expressed(
                f"{KUBEADM_SPEC}.files",
                "the encryption key is stored in a Secret in the management cluster",
            ),
        ),
        "security.kms_key": lambda field: _assess_kms_key(field, draft),
        "security.audit_log": only_when(
            bool,
            INFORMS if managed else expressed(f"{KUBEADM_SPEC}.clusterConfiguration.apiServer"),
        ),
        "security.ssh_cidrs": only_when(
            len,
            expressed("bastion.allowedCIDRBlocks")
            if draft.design.security.bastion
            else not_expressible("SSH access requires a bastion host; set security.bastion: true"),
        ),
        "security.bastion": only_when(
            bool,
            expressed(
                "bastion.enabled", "the export creates one bastion host with a public IP address"
            ),
        ),
    }


def _assess_network_policy(field: Field, draft: CapaDraft) -> Verdict:
    if not field.value:
        return INFORMS
    network = draft.design.network
    if network.cni in _CNIS_WITH_NETWORK_POLICY or (
        network.cni == Cni.AMAZON_VPC and network.network_policy_agent
    ):
        return approximated(
            "",
            "the CNI enforces network policies; write the NetworkPolicy resources yourself",
        )
    return not_expressible(
        "the CNI, as configured in this export, does not enforce network policies"
    )


def _assess_secrets_encryption(field: Field, draft: CapaDraft) -> Verdict:
    if not field.value:
        return INFORMS
    if get_secrets_key_arn(draft.design):
        return expressed(f"{_EKS}.encryptionConfig")
    if needs_prepared_key(draft.design):
        return expressed(f"{KEY_STACK_FILE}: Key")
    return approximated(
        "", "EKS encrypts Secrets with an AWS owned key, because security.kms_key is not a key ARN"
    )


def _assess_kms_key(field: Field, draft: CapaDraft) -> Verdict:
    if not field.value:
        return INFORMS
    if not draft.design.security.secrets_encryption:
        return INFORMS
    if not is_eks(draft.design):
        return not_expressible(
            "KMS requires a plugin on each control plane node; the export uses a locally "
            "generated key instead"
        )
    if get_secrets_key_arn(draft.design):
        return expressed(f"{_EKS}.encryptionConfig.provider")
    return not_expressible(
        "set security.kms_key to the full key ARN (arn:aws:kms:...), which CAPA requires"
    )


def _build_observability_coverage(draft: CapaDraft) -> CoverageTable:
    wanted = draft.design.observability.metrics == Metrics.CLOUDWATCH
    with_addon = wanted and is_eks(draft.design)
    addon = f"{_ADDON}[amazon-cloudwatch-observability]"
    return {
        "observability.metrics": expressed(addon)
        if with_addon
        else common_coverage.manual_install_verdict("a metrics collector"),
        "observability.logging": only_when(
            lambda way: way == Logging.CLOUDWATCH and with_addon,
            approximated(addon, "the CloudWatch Observability add-on also ships container logs"),
            INFORMS if draft.design.observability.logging == Logging.NONE else NO_ADDON,
        ),
        "observability.log_retention_days": lambda field: _assess_log_retention(field, draft),
    }


def _assess_log_retention(field: Field, draft: CapaDraft) -> Verdict:
    if not is_eks(draft.design):
        return INFORMS
    written = get_control_plane_log_retention(draft.design)
    if written is None:
        return INFORMS
    if written == field.value:
        return expressed("header", "a command in the export sets the log retention period")
    return approximated(
        "header",
        f"the export keeps logs for {written} days, the next retention period that CloudWatch "
        f"supports",
    )


def _build_addon_coverage(draft: CapaDraft) -> CoverageTable:
    managed = is_eks(draft.design)
    return {
        "addons.metrics_server": only_when(
            bool, _assess_addon_installation(draft, "metrics-server")
        ),
        "addons.metrics_server_insecure": only_when(
            bool, _assess_metrics_server_insecure_tls(draft)
        ),
        "addons.cert_manager": only_when(bool, _assess_addon_installation(draft, "cert-manager")),
        "addons.snapshot_controller": only_when(
            bool, _assess_addon_installation(draft, "snapshot-controller")
        ),
        "addons.pod_identity_webhook": only_when(
            bool,
            INFORMS
            if managed
            else not_expressible(
                "install amazon-eks-pod-identity-webhook after creating the cluster"
            ),
        ),
    }


def _assess_metrics_server_insecure_tls(draft: CapaDraft) -> Verdict:
    if is_eks(draft.design):
        return not_expressible(
            "the export ignores this setting, because the metrics-server add-on always verifies "
            "kubelet certificates"
        )
    return INFORMS


def _build_upgrade_coverage() -> CoverageTable:
    return {
        "upgrades.nodes": only_when(
            lambda way: way in (NodeUpgrade.ROLLING_UPDATE, NodeUpgrade.MANAGED),
            INFORMS,
            not_expressible(
                "Cluster API always performs a rolling update when the version in the manifests "
                "changes"
            ),
        ),
    }


def build_coverage_table(draft: CapaDraft) -> CoverageTable:
    """Return the coverage table for all design fields."""
    return {
        **design_metadata_coverage("metadata.name"),
        **_build_placement_coverage(draft),
        **_build_provisioner_coverage(draft),
        **build_control_plane_coverage(draft),
        **build_network_coverage(draft),
        **build_node_coverage(draft),
        **build_scaling_and_ingress_coverage(draft),
        **build_operations_coverage(draft),
    }


def _build_placement_coverage(draft: CapaDraft) -> CoverageTable:
    kind = "AWSManagedControlPlane" if is_eks(draft.design) else "AWSCluster"
    return {
        "placement.region": expressed(f"{kind}.spec.region"),
        "placement.zones": expressed(f"{kind}.spec.network.subnets"),
        **multi_region_coverage(),
        **manual_account_coverage(),
    }


def _build_provisioner_coverage(draft: CapaDraft) -> CoverageTable:
    stated = draft.design.kubernetes.version
    if is_eks(draft.design):
        target = "AWSManagedControlPlane.spec.version"
        minor = minor_version(stated)
        version = (
            expressed(target, f"the export sets Kubernetes {minor}")
            if stated == minor
            else approximated(
                target, f"the export sets Kubernetes {minor}; EKS selects the patch version"
            )
        )
    else:
        written = format_full_kubernetes_version(stated, draft.catalog)
        version = expressed(
            "KubeadmControlPlane.spec.version", f"the export sets Kubernetes {written}"
        )
    return {
        "provisioner.tool": only_when(
            lambda tool: tool != Tool.CAPA,
            approximated(
                "",
                "the design names a different provisioning tool, but these manifests are for "
                "Cluster API",
            ),
        ),
        "provisioner.version": lambda field: _assess_capa_version(field, draft.capa),
        "provisioner.state_store": lambda field: _assess_state_store(field, draft),
        "kubernetes.version": version,
    }


def _assess_state_store(field: Field, draft: CapaDraft) -> Verdict:
    if not field.value:
        return INFORMS
    if is_eks(draft.design) or not draft.design.etcd.backup.enabled:
        return INFORMS
    return approximated(
        draft.file("etcd-backup"),
        "Cluster API needs no state store; the export saves etcd snapshots in a dedicated S3 "
        "bucket",
    )


def _assess_capa_version(field: Field, written_for: str) -> Verdict:
    design = field.owners[0]
    assert isinstance(design, Design)
    if field.value is None or design.provisioner.tool != Tool.CAPA:
        return INFORMS
    if str(field.value).split(".")[:2] == written_for.split("."):
        return INFORMS
    return approximated(
        "", f"the manifests target CAPA {written_for}, but the design specifies {field.value}"
    )


_ADDON_PATH_MARKER: Final = ".addons["
_PREINSTALLED_ADDONS: Final = ("[vpc-cni]", "[kube-proxy]", "[coredns]")
"""Components that EKS installs in every cluster, add-on or not (EKS user guide, eks-add-ons)."""


def downgrade_unavailable_addons(
    covered: tuple[Coverage, ...], draft: CapaDraft
) -> tuple[Coverage, ...]:
    """Downgrade add-on coverage if the Kubernetes version predates EKS add-ons."""
    if not is_eks(draft.design) or supports_eks_addons(draft):
        return covered
    return tuple(
        _downgrade_addon_coverage(each) if _ADDON_PATH_MARKER in each.target_path else each
        for each in covered
    )


def _downgrade_addon_coverage(each: Coverage) -> Coverage:
    if each.target_path.endswith(_PREINSTALLED_ADDONS):
        note = (
            "EKS installs this component by default, but not as an add-on in this Kubernetes "
            "version"
        )
        return replace(each, state=State.APPROXIMATED, target_path="", note=note)
    note = (
        "EKS add-ons are not available in this Kubernetes version; install the component after "
        "creating the cluster"
    )
    return replace(each, state=State.NOT_EXPRESSIBLE, target_path="", note=note)
