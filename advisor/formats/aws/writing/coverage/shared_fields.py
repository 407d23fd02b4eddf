"""Field coverage shared by all EKS exports.

The eksctl, CloudFormation and Cluster API tables extend these and override what differs. The
``addon`` arguments map an add-on name to its path in the export.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from advisor.formats.aws.writing.access_entries import describe_creator_removal, list_access_entries
from advisor.formats.aws.writing.features import (
    get_secrets_key_arn,
    needs_network_addons,
    uses_external_dns_addon,
)
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.common_coverage import NO_ADDON, manual_install_verdict
from advisor.formats.exporting.draft import uses_ipv6
from advisor.formats.exporting.user_access import assess_oidc
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.infrastructure import ClusterDns
from advisor.model.vocabulary import (
    Authorization,
    Cni,
    Encryption,
    IngressController,
    Interruption,
    KarpenterHost,
    KubeProxy,
    LoadBalancerController,
    Logging,
    Metrics,
    SecurityGroupMode,
    ServiceDns,
    Tls,
    UserAuthentication,
)
from advisor.plan.provisioning import has_public_endpoint

AddonPathResolver = Callable[[str], str]

_IN_AUTO_MODE: Final = "Auto Mode manages pod networking; configure this setting in a NodeClass"


def build_pod_network_coverage(
    design: Design, addon: AddonPathResolver, values: str, other: str
) -> CoverageTable:
    """Build the coverage table for the VPC CNI, kube-proxy and CoreDNS add-ons.

    ``values`` is the format's key for add-on configuration. ``other`` explains why no other CNI can
    be exported.
    """
    built_in = not needs_network_addons(design)
    cni = addon("vpc-cni")
    setting = not_expressible(_IN_AUTO_MODE) if built_in else expressed(f"{cni}.{values}")
    dns = expressed(f"{addon('coredns')}.{values}")
    names = [name for name in ClusterDns.model_fields if name != "node_local"]
    return {
        "network.cni": only_when(
            lambda cni: cni == Cni.AMAZON_VPC,
            INFORMS if built_in else expressed(cni),
            not_expressible(other),
        ),
        "network.kube_proxy": _assess_kube_proxy(addon("kube-proxy"), built_in),
        "network.network_policy_agent": only_when(bool, setting),
        "network.prefix_delegation": only_when(bool, INFORMS if uses_ipv6(design) else setting),
        "network.custom_networking": only_when(
            bool,
            not_expressible(
                "create an ENIConfig for each subnet, set AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG on "
                "the vpc-cni add-on, then replace the nodes. To export this, set "
                "network.pod_vpc_cidr"
            ),
        ),
        "network.security_groups_for_pods": only_when(bool, setting),
        "network.security_group_mode": only_when(
            lambda mode: mode != SecurityGroupMode.STANDARD,
            setting if design.network.security_groups_for_pods else INFORMS,
        ),
        **_assess_unsupported_cni_features(),
        **{f"network.dns.{name}": INFORMS if built_in else dns for name in names},
        "network.dns.max_replicas": dns
        if design.network.dns.autoscale and not built_in
        else INFORMS,
        "network.dns.node_local": only_when(
            bool,
            not_expressible(
                "NodeLocal DNSCache is not an EKS add-on; apply its manifest after creating the "
                "cluster"
            ),
        ),
    }


def _assess_kube_proxy(target: str, built_in: bool) -> Verdict | VerdictFunction:
    def assessor(field: Field) -> Verdict:
        match field.value:
            case KubeProxy.IPTABLES | KubeProxy.IPVS:
                return expressed(target)
            case KubeProxy.OFF:
                return not_expressible(
                    "the Amazon VPC CNI requires kube-proxy, so the export runs kube-proxy in "
                    "iptables mode"
                )
            case _:
                return not_expressible(
                    "the kube-proxy add-on is not known to support the requested mode; the "
                    "export uses iptables mode"
                )

    return INFORMS if built_in else assessor


def _assess_unsupported_cni_features() -> CoverageTable:
    cilium = not_expressible("this feature requires Cilium, but the export uses the Amazon VPC CNI")
    return {
        "network.hubble": only_when(bool, cilium),
        "network.encryption": only_when(
            lambda kind: kind != Encryption.NONE,
            not_expressible(
                "the Amazon VPC CNI does not encrypt traffic; AWS encrypts traffic between "
                "supported Nitro instances"
            ),
        ),
    }


def build_eks_operations_coverage(design: Design, addon: AddonPathResolver) -> CoverageTable:
    """Build the coverage table for storage, access, observability and other add-ons."""
    return {
        "storage.efs": only_when(
            bool,
            approximated(
                addon("aws-efs-csi-driver"),
                "the export installs the EFS CSI driver; create the EFS file system separately",
            ),
        ),
        "identity.authorization": only_when(
            lambda way: way != Authorization.RBAC,
            not_expressible(
                "the export ignores this setting, because EKS supports only RBAC and access "
                "policies for authorization"
            ),
        ),
        "identity.creator_admin": only_when(
            lambda stays: not stays,
            not_expressible(describe_creator_removal(list_access_entries(design))),
        ),
        "security.network_policy": only_when(bool, _assess_network_policy(design, addon)),
        **_assess_observability(design, addon("amazon-cloudwatch-observability")),
        "addons.metrics_server": only_when(bool, expressed(addon("metrics-server"))),
        "addons.metrics_server_insecure": only_when(
            bool,
            not_expressible(
                "the export ignores this setting, because the metrics-server add-on always "
                "verifies kubelet certificates"
            ),
        ),
        "addons.cert_manager": only_when(bool, expressed(addon("cert-manager"))),
        "addons.snapshot_controller": only_when(bool, expressed(addon("snapshot-controller"))),
    }


def _assess_network_policy(design: Design, addon: AddonPathResolver) -> Verdict:
    if design.network.network_policy_agent and uses_auto_mode(design):
        return NO_ADDON
    if design.network.network_policy_agent and needs_network_addons(design):
        return approximated(
            addon("vpc-cni"),
            "the export enables network policy enforcement but defines no policies; create the "
            "NetworkPolicy objects separately",
        )
    return not_expressible(
        "network policies are not enforced; set network.network_policy_agent to true"
    )


def _assess_observability(design: Design, addon: str) -> CoverageTable:
    with_cloudwatch = design.observability.metrics == Metrics.CLOUDWATCH
    return {
        "observability.metrics": expressed(addon)
        if with_cloudwatch
        else manual_install_verdict("metrics collection"),
        "observability.logging": only_when(
            lambda way: way == Logging.CLOUDWATCH and with_cloudwatch,
            approximated(addon, "the CloudWatch Observability add-on also ships container logs"),
            INFORMS if design.observability.logging == Logging.NONE else NO_ADDON,
        ),
    }


def build_load_balancing_coverage(
    design: Design,
    addon: AddonPathResolver,
    *,
    built_in: Verdict,
    cert_manager: Verdict,
) -> CoverageTable:
    """Build the coverage table for ``load_balancing``.

    ``built_in`` applies to the Auto Mode controller.
    """
    return {
        "load_balancing.controller": _assess_load_balancer_controller(design, built_in),
        "load_balancing.ingress": only_when(
            lambda ingress: ingress != IngressController.NONE,
            NO_ADDON,
        ),
        "load_balancing.dns": only_when(
            lambda dns: dns == ServiceDns.EXTERNAL_DNS,
            expressed(addon("external-dns")) if uses_external_dns_addon(design) else NO_ADDON,
        ),
        "load_balancing.tls": only_when(
            lambda tls: tls == Tls.CERT_MANAGER,
            cert_manager
            if design.addons.cert_manager
            else not_expressible(
                "the export does not install cert-manager, which issues the TLS certificates; "
                "set addons.cert_manager to true"
            ),
        ),
    }


def _assess_load_balancer_controller(design: Design, built_in: Verdict) -> Verdict:
    wanted = design.load_balancing.controller
    if wanted == LoadBalancerController.AUTO_MODE:
        if uses_auto_mode(design):
            return built_in
        return not_expressible(
            "this load balancer controller requires EKS Auto Mode; the closest alternative is "
            "the AWS Load Balancer Controller"
        )
    if wanted != LoadBalancerController.AWS_LBC:
        return INFORMS
    if uses_auto_mode(design):
        return approximated(built_in.target, "Auto Mode has a built-in load balancer controller")
    return NO_ADDON


def build_api_endpoint_coverage(
    design: Design, *, public: str, private: str, cidrs: str, disabled: str
) -> CoverageTable:
    """Build the coverage table for ``control_plane.endpoint``, given the path of each setting.

    ``disabled`` explains why a public endpoint without allowed CIDRs is turned off.
    """
    endpoint, is_public = design.control_plane.endpoint, has_public_endpoint(design)
    return {
        "control_plane.endpoint.public": approximated(public, disabled)
        if endpoint.public and not is_public
        else expressed(public),
        "control_plane.endpoint.private": expressed(private),
        "control_plane.endpoint.public_cidrs": expressed(cidrs)
        if is_public and endpoint.public_cidrs
        else INFORMS,
    }


def assess_interruption_handling(design: Design, queue: str, missing: str) -> Verdict:
    """Assess interruption handling; ``missing`` says that ``queue`` requires Karpenter."""
    match design.autoscaling.interruption:
        case Interruption.KARPENTER:
            return expressed(queue) if uses_karpenter(design) else not_expressible(missing)
        case Interruption.NODE_TERMINATION_HANDLER:
            return NO_ADDON
        case _:
            return INFORMS


def assess_kms_key(design: Design, target: str, remedy: str) -> Verdict:
    """Assess the key for Secrets; ``remedy`` applies if the design does not give its ARN."""
    if not design.security.kms_key:
        return INFORMS
    if get_secrets_key_arn(design):
        return expressed(target)
    return not_expressible(remedy) if design.security.secrets_encryption else INFORMS


def assess_karpenter_host(profile: str) -> VerdictFunction:
    """Assess where Karpenter runs; ``profile`` is the path of its Fargate profile in the export."""
    known = {KarpenterHost.FARGATE: expressed(profile), KarpenterHost.NODE_GROUP: INFORMS}
    return lambda field: known.get(
        field.value,
        not_expressible(
            f"the export does not restrict where the Karpenter controller runs (requested: "
            f"{field.value}), so it can run on any node group"
        ),
    )


def assess_user_authentication(design: Design, provider: str) -> VerdictFunction:
    """Assess user authentication; ``provider`` is the path of the OIDC provider in the export."""
    known = {
        UserAuthentication.IAM: INFORMS,
        UserAuthentication.OIDC: assess_oidc(design, provider),
    }
    other = not_expressible(
        "EKS does not issue client certificates to users; they authenticate with IAM"
    )
    return lambda field: known.get(field.value, other)
