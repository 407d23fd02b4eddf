"""CAPA coverage of the network."""

from __future__ import annotations

from typing import Final

from advisor.formats.capa.coverage_cluster import KUBEADM_SPEC
from advisor.formats.capa.draft import (
    CapaDraft,
    choose_pod_cidr,
    choose_service_cidr,
    cni_replaces_kube_proxy,
    is_eks,
    uses_vpc_cni,
)
from advisor.formats.capa.network import list_cni_ports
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
from advisor.formats.exporting.common_coverage import (
    NO_ADDON,
    api_client_coverage,
    assess_subnet_layout,
)
from advisor.formats.exporting.draft import uses_ipv6
from advisor.model.sections.infrastructure import ClusterDns
from advisor.model.vocabulary import (
    CiliumIdentity,
    Cni,
    Encryption,
    KubeProxy,
    NatMode,
    NodeSubnets,
    SecurityGroupMode,
    SubnetRole,
)
from advisor.plan.provisioning import vpc_exists

_CILIUM: Final = (Cni.CILIUM, Cni.CILIUM_ENI)


def build_network_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of ``network``."""
    return {
        **_build_vpc_coverage(draft),
        **_build_cluster_cidr_coverage(draft),
        **_build_subnet_coverage(draft),
        **_build_egress_coverage(draft),
        **_build_cni_coverage(draft),
        **_build_cni_option_coverage(draft),
        **_build_cluster_dns_coverage(draft),
    }


def _get_network_spec_path(draft: CapaDraft) -> str:
    """Return the path of the network section in the manifests."""
    kind = "AWSManagedControlPlane" if is_eks(draft.design) else "AWSCluster"
    return f"{kind}.spec.network"


def _build_vpc_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    at = _get_network_spec_path(draft)
    exists = vpc_exists(design)
    dns = not_expressible("CAPA always enables this DNS setting in a VPC that it creates")
    more = expressed(f"{at}.vpc.secondaryCidrBlocks")
    if exists:
        more = INFORMS if is_eks(design) else expressed(f"{at}.nodePortIngressRuleCidrBlocks")
    elif any(":" in each for each in design.network.additional_vpc_cidrs):
        more = approximated(f"{at}.vpc.secondaryCidrBlocks", "only the IPv4 CIDRs are exported")
    elif design.network.vpc_cidr in design.network.additional_vpc_cidrs:
        more = not_expressible(
            "no secondary CIDR is exported, because the list repeats the primary VPC CIDR; "
            "remove that entry"
        )
    return {
        "network.vpc_id": only_when(bool, expressed(f"{at}.vpc.id")),
        "network.vpc_cidr": expressed(f"{at}.vpc.cidrBlock"),
        "network.additional_vpc_cidrs": only_when(len, more),
        "network.vpc_dns_hostnames": only_when(lambda on: not on, dns),
        "network.vpc_dns_resolution": only_when(lambda on: not on, dns),
        "network.peer_cidrs": only_when(
            len,
            not_expressible("create the VPC peering connections and their routes separately")
            if is_eks(design)
            else approximated(
                f"{at}.nodePortIngressRuleCidrBlocks",
                "the export allows the peer CIDRs to reach the API server and NodePorts; create "
                "the VPC peering connections and their routes separately",
            ),
        ),
        **api_client_coverage(
            draft.design,
            not_expressible("allow port 443 from these CIDRs in the cluster security group")
            if is_eks(design)
            else expressed(f"{at}.nodePortIngressRuleCidrBlocks"),
        ),
        "network.ip_family": expressed(f"{at}.vpc.ipv6"),
    }


def _build_cluster_cidr_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    pods, services = choose_pod_cidr(design), choose_service_cidr(design)
    of_pods: Verdict = expressed("Cluster.spec.clusterNetwork.pods")
    if design.network.pod_cidr != pods:
        of_pods = not_expressible(
            f"the pod CIDR does not match the IP family in network.ip_family; the export uses "
            f"{pods}"
        )
    of_services: Verdict = expressed("Cluster.spec.clusterNetwork.services")
    if design.network.service_cidr != services:
        written = f"the export uses {services}" if services else "EKS selects the Service CIDR"
        of_services = not_expressible(
            f"the Service CIDR does not match the IP family in network.ip_family; {written}"
        )
    masked = not is_eks(design) and pods is not None and not uses_ipv6(design)
    return {
        "network.pod_cidr": only_when(bool, of_pods) if pods else INFORMS,
        "network.service_cidr": only_when(bool, of_services),
        "network.node_mask": expressed(f"{KUBEADM_SPEC}.clusterConfiguration.controllerManager")
        if masked
        else INFORMS,
        "network.remote_networks": only_when(
            len, not_expressible("CAPA does not support EKS Hybrid Nodes")
        ),
    }


def _build_subnet_coverage(draft: CapaDraft) -> CoverageTable:
    at = f"{_get_network_spec_path(draft)}.subnets[]"
    side = "public" if draft.design.network.node_subnets == NodeSubnets.PUBLIC else "private"
    return {
        "network.subnets[].zone": expressed(f"{at}.availabilityZone"),
        "network.subnets[].role": only_when(
            lambda role: role in (SubnetRole.PUBLIC, SubnetRole.PRIVATE),
            expressed(f"{at}.isPublic"),
            approximated(
                f"{at}.isPublic",
                "this subnet is exported as a private subnet, which nodes and the EKS control "
                "plane share",
            ),
        ),
        "network.subnets[].cidr": expressed(f"{at}.cidrBlock"),
        "network.subnets[].id": only_when(bool, expressed(f"{at}.id")),
        "network.subnet_layout": assess_subnet_layout(draft.design, f"{at}.cidrBlock"),
        "network.node_subnets": expressed(at, f"the export places the nodes in {side} subnets"),
    }


def _build_egress_coverage(draft: CapaDraft) -> CoverageTable:
    exists = vpc_exists(draft.design)
    return {
        "network.nat.mode": INFORMS if exists else lambda field: _assess_nat_mode(field, draft),
        "network.nat.gateway_id": only_when(
            bool,
            INFORMS
            if exists
            else not_expressible(
                "the export cannot use an existing NAT gateway; CAPA always creates a new NAT "
                "gateway in each AZ"
            ),
        ),
        "network.endpoints": only_when(
            len,
            not_expressible("create the VPC endpoints in the existing VPC")
            if exists
            else approximated(
                "header",
                "CAPA does not create VPC endpoints; run the AWS CLI commands in the export",
            ),
        ),
        "network.zone_aware_routing": only_when(
            bool,
            not_expressible(
                "set spec.trafficDistribution on each Service to keep traffic within an AZ"
            ),
        ),
    }


def _assess_nat_mode(field: Field, draft: CapaDraft) -> Verdict:
    at = f"{_get_network_spec_path(draft)}.subnets"
    if draft.design.network.node_subnets == NodeSubnets.PUBLIC:
        return INFORMS
    if field.value == NatMode.PER_ZONE:
        return expressed(at, "CAPA creates one NAT gateway in each AZ that has a private subnet")
    return not_expressible("CAPA always creates one NAT gateway per AZ")


def _build_cni_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    managed = is_eks(design)
    addon = uses_vpc_cni(design) and managed
    cni = design.network.cni
    if addon and cni == Cni.AMAZON_VPC:
        plugin: Verdict = expressed("AWSManagedControlPlane.spec.addons[vpc-cni]")
    elif addon:
        plugin = not_expressible("EKS supports only the Amazon VPC CNI with IPv6")
    elif cni == Cni.BYO:
        plugin = expressed(
            _get_network_spec_path(draft),
            "the export installs no CNI; install your CNI; nodes stay NotReady until you do",
        )
    else:
        plugin = not_expressible(f"install {cni} manually; nodes stay NotReady until you do")
    return {
        "network.cni": plugin,
        "network.kube_proxy": lambda field: _assess_kube_proxy_mode(field, draft),
    }


def _assess_kube_proxy_mode(field: Field, draft: CapaDraft) -> Verdict:
    managed = is_eks(draft.design)
    target = "AWSManagedControlPlane.spec.addons[kube-proxy]" if managed else KUBEADM_SPEC
    match field.value:
        case KubeProxy.OFF if cni_replaces_kube_proxy(draft.design):
            off = (
                "AWSManagedControlPlane.spec.kubeProxy"
                if managed
                else f"{KUBEADM_SPEC}.initConfiguration"
            )
            return expressed(off)
        case KubeProxy.OFF:
            return not_expressible(
                "the selected CNI cannot replace kube-proxy; the export runs kube-proxy in "
                "iptables mode"
            )
        case KubeProxy.NFTABLES if managed:
            return not_expressible(
                "the kube-proxy add-on is not known to support nftables; the export uses "
                "iptables mode"
            )
        case KubeProxy.IPTABLES if not managed:
            return expressed(target, "kube-proxy runs in iptables mode, the kubeadm default")
        case _:
            return expressed(target if managed else f"{target}.files")


def _build_cni_option_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    cni = design.network.cni
    amazon = uses_vpc_cni(design)
    addon = expressed("AWSManagedControlPlane.spec.addons[vpc-cni].configuration")
    of_amazon = addon if is_eks(design) else NO_ADDON
    other = not_expressible(
        "the export ignores this setting, because it applies to a different CNI"
    )
    by_hand = not_expressible(
        "the export does not set this CNI option; set it on the CNI DaemonSet after creating the "
        "cluster"
    )
    on_eks = addon if is_eks(design) else by_hand
    if amazon:
        prefixes = of_amazon
    else:
        prefixes = NO_ADDON if cni == Cni.CILIUM_ENI else other
    if uses_ipv6(design) and amazon:
        prefixes = INFORMS
    if uses_ipv6(design) and cni == Cni.CILIUM_ENI and not is_eks(design):
        prefixes = not_expressible("Cilium ENI mode assigns only IPv4 addresses")
    return {
        "network.network_policy_agent": only_when(bool, of_amazon if amazon else other),
        "network.prefix_delegation": only_when(bool, prefixes),
        "network.custom_networking": only_when(
            bool, not_expressible("create an ENIConfig for each subnet before the nodes join")
        ),
        "network.security_groups_for_pods": only_when(bool, on_eks if amazon else other),
        "network.security_group_mode": only_when(
            lambda mode: mode != SecurityGroupMode.STANDARD,
            on_eks if amazon and design.network.security_groups_for_pods else INFORMS,
        ),
        "network.cilium_identity": only_when(
            lambda way: way != CiliumIdentity.CRD and cni in _CILIUM,
            not_expressible(
                "this identity allocation mode needs a dedicated etcd cluster for Cilium, which "
                "kubeadm does not provide"
            ),
        ),
        "network.hubble": only_when(bool, NO_ADDON if _installs_cilium(draft) else other),
        "network.calico_bpf": only_when(
            bool, NO_ADDON if cni == Cni.CALICO and not amazon else INFORMS
        ),
        "network.encryption": lambda field: _assess_pod_traffic_encryption(field, draft),
    }


def _installs_cilium(draft: CapaDraft) -> bool:
    amazon_alone = is_eks(draft.design) and uses_vpc_cni(draft.design)
    return draft.design.network.cni in _CILIUM and not amazon_alone


def _assess_pod_traffic_encryption(field: Field, draft: CapaDraft) -> Verdict:
    if field.value == Encryption.NONE:
        return INFORMS
    if _installs_cilium(draft):
        return NO_ADDON
    if draft.design.network.cni == Cni.CALICO and field.value == Encryption.WIREGUARD:
        opened = [name for name, *_ in list_cni_ports(draft.design) if "WireGuard" in name]
        if opened and not is_eks(draft.design):
            note = (
                "the export opens the WireGuard port; to enable encryption, set "
                "wireguardEnabled: true in Calico's FelixConfiguration"
            )
            return approximated(f"{_get_network_spec_path(draft)}.cni", note)
    return not_expressible(
        "the CNI, as this export installs it, does not provide this type of encryption"
    )


def _build_cluster_dns_coverage(draft: CapaDraft) -> CoverageTable:
    cache = only_when(bool, not_expressible("apply the NodeLocal DNSCache manifest manually"))
    if is_eks(draft.design):
        verdict = expressed("AWSManagedControlPlane.spec.addons[coredns].configuration")
        names = [name for name in ClusterDns.model_fields if name != "node_local"]
        return {
            **{f"network.dns.{name}": verdict for name in names},
            "network.dns.max_replicas": verdict if draft.design.network.dns.autoscale else INFORMS,
            "network.dns.node_local": cache,
        }
    kept = not_expressible(
        "kubeadm has no field for this setting; set it in the CoreDNS Deployment after creating "
        "the cluster"
    )
    return {
        "network.dns.replicas": _assess_non_default_dns_setting("replicas", kept),
        "network.dns.autoscale": only_when(
            bool,
            not_expressible(
                "install the cluster-proportional-autoscaler to scale CoreDNS with the cluster"
            ),
        ),
        "network.dns.max_replicas": INFORMS,
        "network.dns.memory_mib": _assess_non_default_dns_setting("memory_mib", kept),
        "network.dns.node_local": cache,
    }


def _assess_non_default_dns_setting(name: str, otherwise: Verdict) -> VerdictFunction:
    usual = ClusterDns.model_fields[name].default
    return only_when(lambda value: value != usual, otherwise)
