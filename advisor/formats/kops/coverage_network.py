"""How the kops export covers the design's network and load balancing fields."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.network_stack_names import ENDPOINTS_FILE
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
from advisor.formats.exporting.common_coverage import (
    NO_ADDON,
    api_client_coverage,
    assess_subnet_layout,
)
from advisor.formats.exporting.draft import has_private_nodes, uses_ipv6
from advisor.formats.exporting.private_api import is_api_private
from advisor.formats.kops.capabilities import (
    RETIRED_CNI,
    get_exported_cni,
    is_cilium,
    pods_use_vpc_addresses,
    uses_cilium_gateway,
    uses_external_dns,
)
from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.isolation import creates_endpoints
from advisor.formats.kops.pod_network import supports_encryption
from advisor.model.sections.infrastructure import WITHOUT_NAT, ClusterDns, Network
from advisor.model.vocabulary import (
    CiliumIdentity,
    Cni,
    Encryption,
    IngressController,
    LoadBalancerController,
    NatMode,
    SecurityGroupMode,
    ServiceDns,
    SubnetRole,
    Tls,
)
from advisor.plan.layout import zones_in_use

_SUBNETS: Final = "Cluster.spec.subnets[]"


def build_network_coverage(draft: KopsExportContext) -> CoverageTable:
    """Build the coverage table for ``network`` and ``load_balancing``."""
    return {
        **_build_addressing_coverage(draft),
        **_build_subnet_coverage(draft),
        **_build_pod_network_coverage(draft),
        **_build_cni_option_coverage(draft),
        **_build_cluster_dns_coverage(),
        **_build_load_balancing_coverage(draft),
    }


def _build_addressing_coverage(draft: KopsExportContext) -> CoverageTable:
    outside = not_expressible("kops always enables this DNS setting in a VPC that it creates")
    return {
        "network.vpc_id": only_when(bool, expressed("Cluster.spec.networkID")),
        "network.vpc_cidr": expressed("Cluster.spec.networkCIDR"),
        "network.additional_vpc_cidrs": only_when(
            len, expressed("Cluster.spec.additionalNetworkCIDRs")
        ),
        "network.vpc_dns_hostnames": only_when(lambda on: not on, outside),
        "network.vpc_dns_resolution": only_when(lambda on: not on, outside),
        "network.peer_cidrs": only_when(
            len, not_expressible("create the VPC peering connections and their routes separately")
        ),
        **api_client_coverage(
            draft.design,
            expressed("Cluster.spec.kubernetesApiAccess")
            if is_api_private(draft.design)
            else INFORMS,
        ),
        "network.endpoints": only_when(
            len,
            expressed(ENDPOINTS_FILE)
            if creates_endpoints(draft.design)
            else not_expressible(
                "create the endpoints in the cluster's subnets yourself, because kops does not"
            ),
        ),
        "network.ip_family": expressed("Cluster.spec.nonMasqueradeCIDR"),
        "network.non_masquerade_cidr": INFORMS
        if uses_ipv6(draft.design)
        else expressed("Cluster.spec.nonMasqueradeCIDR"),
        "network.service_cidr": only_when(bool, expressed("Cluster.spec.serviceClusterIPRange")),
        "network.zone_aware_routing": only_when(
            bool,
            not_expressible(
                "set spec.trafficDistribution on each Service to keep traffic within an AZ"
            ),
        ),
        "network.remote_networks": only_when(len, not_expressible("hybrid nodes require EKS")),
    }


def _build_subnet_coverage(draft: KopsExportContext) -> CoverageTable:
    return {
        "network.subnets[].zone": expressed(f"{_SUBNETS}.zone"),
        "network.subnets[].role": lambda field: _assess_subnet_role(field, draft),
        "network.subnets[].cidr": expressed(f"{_SUBNETS}.cidr"),
        "network.subnets[].id": only_when(bool, expressed(f"{_SUBNETS}.id")),
        "network.subnet_layout": assess_subnet_layout(draft.design, f"{_SUBNETS}.cidr"),
        "network.node_subnets": expressed(f"{_SUBNETS}.type"),
        "network.nat.mode": lambda field: _assess_nat_mode(field, draft),
        "network.nat.gateway_id": only_when(bool, _assess_existing_nat_gateway(draft)),
    }


def _assess_subnet_role(field: Field, draft: KopsExportContext) -> Verdict:
    used = field.value == SubnetRole.PUBLIC or (
        has_private_nodes(draft.design) and field.value != SubnetRole.CLUSTER
    )
    if used and field.value == SubnetRole.NODE:
        return approximated(
            f"{_SUBNETS}.type",
            "this subnet is exported as a Private subnet, which the control plane also uses",
        )
    if used:
        return expressed(f"{_SUBNETS}.type")
    return not_expressible(
        "this subnet is not exported, because this kops cluster does not use subnets with this role"
    )


def _assess_existing_nat_gateway(draft: KopsExportContext) -> Verdict:
    network = draft.design.network
    direct = not has_private_nodes(draft.design) and not uses_ipv6(draft.design)
    if direct or network.nat.mode in WITHOUT_NAT:
        return INFORMS
    return expressed(f"{_SUBNETS}.egress")


def _assess_nat_mode(field: Field, draft: KopsExportContext) -> Verdict:
    design = draft.design
    if not has_private_nodes(design) and not uses_ipv6(design):
        return INFORMS
    if field.value in WITHOUT_NAT or design.network.nat.gateway_id:
        return expressed(f"{_SUBNETS}.egress")
    per_zone = field.value == NatMode.PER_ZONE
    if per_zone or (field.value == NatMode.SINGLE and len(zones_in_use(design)) == 1):
        return expressed(_SUBNETS, "kops creates one NAT gateway per AZ")
    if field.value == NatMode.SINGLE:
        return not_expressible(
            "kops creates one NAT gateway per AZ; to share a single gateway, create it first and "
            "set network.nat.gateway_id"
        )
    return not_expressible(
        "kops does not support regional NAT gateways and creates one per AZ instead; to use one, "
        "create the VPC with CloudFormation or Terraform and list its subnets"
    )


def _build_pod_network_coverage(draft: KopsExportContext) -> CoverageTable:
    design = draft.design
    chosen = get_exported_cni(design)
    vpc = pods_use_vpc_addresses(design)
    retired = not_expressible(
        f"kops {draft.kops} does not support the requested CNI; the export uses {chosen}. "
        f"Changing the CNI requires a new cluster"
    )
    return {
        "network.cni": only_when(
            lambda wanted: wanted in RETIRED_CNI,
            retired,
            expressed("Cluster.spec.networking"),
        ),
        "network.pod_cidr": only_when(
            bool,
            not_expressible(
                "the pod CIDR is not used, because pods get their IP addresses from the VPC"
            )
            if vpc or uses_ipv6(design)
            else expressed("Cluster.spec.podCIDR"),
        ),
        "network.node_mask": only_when(
            lambda mask: mask != Network.model_fields["node_mask"].default,
            INFORMS
            if vpc or uses_ipv6(design)
            else expressed("Cluster.spec.kubeControllerManager.nodeCIDRMaskSize"),
        ),
        "network.kube_proxy": expressed("Cluster.spec.kubeProxy"),
        "network.encryption": lambda field: _assess_pod_traffic_encryption(field, chosen),
    }


def _assess_pod_traffic_encryption(field: Field, chosen: Cni) -> Verdict:
    if field.value == Encryption.NONE:
        return INFORMS
    if supports_encryption(chosen, field.value):
        return expressed(
            f"Cluster.spec.networking.{'calico' if chosen == Cni.CALICO else 'cilium'}"
        )
    return not_expressible(
        f"{chosen} does not support {field.value} encryption on kops; use Cilium"
    )


def _build_cni_option_coverage(draft: KopsExportContext) -> CoverageTable:
    design = draft.design
    chosen = get_exported_cni(design)
    cilium = is_cilium(design)
    prefix = {
        Cni.AMAZON_VPC: expressed("Cluster.spec.networking.amazonvpc.env"),
        Cni.CILIUM_ENI: expressed("Cluster.spec.networking.cilium.extraConfig"),
    }.get(chosen, INFORMS)
    return {
        "network.prefix_delegation": only_when(bool, prefix),
        "network.network_policy_agent": only_when(
            lambda on: on and chosen == Cni.AMAZON_VPC,
            not_expressible(
                "kops runs the VPC CNI with network policy disabled; use Cilium to enforce "
                "NetworkPolicy"
            ),
        ),
        "network.custom_networking": only_when(
            bool,
            not_expressible(
                "apply the ENIConfig objects and set the VPC CNI environment variables manually; "
                "kops does not create them"
            ),
        ),
        "network.security_groups_for_pods": only_when(
            bool,
            not_expressible(
                "security groups for pods require the VPC resource controller, which only EKS runs"
            ),
        ),
        "network.security_group_mode": only_when(
            lambda mode: mode != SecurityGroupMode.STANDARD,
            not_expressible("this setting applies to security groups for pods, which require EKS"),
        ),
        "network.cilium_identity": only_when(
            lambda mode: mode == CiliumIdentity.KVSTORE,
            expressed("Cluster.spec.networking.cilium.identityAllocationMode")
            if cilium
            else INFORMS,
        ),
        "network.hubble": only_when(
            bool,
            expressed("Cluster.spec.networking.cilium.hubble")
            if cilium
            else not_expressible(f"Hubble requires Cilium, but the CNI is {chosen}"),
        ),
        "network.calico_bpf": only_when(
            bool,
            expressed("Cluster.spec.networking.calico.bpfEnabled")
            if chosen == Cni.CALICO
            else INFORMS,
        ),
    }


def _build_cluster_dns_coverage() -> CoverageTable:
    standard = ClusterDns.model_fields
    return {
        "network.dns.replicas": only_when(
            lambda count: count != standard["replicas"].default,
            not_expressible("kops scales CoreDNS with the cluster size, starting at two replicas"),
        ),
        "network.dns.autoscale": only_when(
            lambda on: not on, not_expressible("kops always scales CoreDNS with the cluster size")
        ),
        "network.dns.max_replicas": INFORMS,
        "network.dns.memory_mib": expressed("Cluster.spec.kubeDNS.memoryLimit"),
        "network.dns.node_local": only_when(
            bool, expressed("Cluster.spec.kubeDNS.nodeLocalDNS.enabled")
        ),
    }


def _build_load_balancing_coverage(draft: KopsExportContext) -> CoverageTable:
    design = draft.design
    return {
        "load_balancing.controller": _assess_load_balancer_controller,
        "load_balancing.ingress": only_when(
            lambda ingress: ingress != IngressController.NONE,
            expressed("Cluster.spec.networking.cilium.gatewayAPI")
            if uses_cilium_gateway(design)
            else NO_ADDON,
        ),
        "load_balancing.dns": only_when(
            lambda dns: dns == ServiceDns.EXTERNAL_DNS,
            expressed("Cluster.spec.externalDns.provider")
            if uses_external_dns(design)
            else NO_ADDON,
        ),
        "load_balancing.tls": only_when(
            lambda tls: tls == Tls.CERT_MANAGER,
            expressed("Cluster.spec.certManager")
            if design.addons.cert_manager
            else not_expressible(
                "the export does not install cert-manager, which issues the TLS certificates; "
                "set addons.cert_manager to true"
            ),
        ),
    }


def _assess_load_balancer_controller(field: Field) -> Verdict:
    if field.value == LoadBalancerController.AWS_LBC:
        return expressed("Cluster.spec.awsLoadBalancerController")
    if field.value == LoadBalancerController.AUTO_MODE:
        return not_expressible(
            "Auto Mode load balancing requires EKS; the closest alternative is the AWS Load "
            "Balancer Controller"
        )
    if field.value == LoadBalancerController.NONE:
        return approximated(
            "", "kops installs the cloud controller manager, which creates load balancers too"
        )
    return INFORMS
