"""CAPA coverage of the control plane, etcd and the network."""

from __future__ import annotations

from typing import Final

from advisor.formats.capa import self_managed
from advisor.formats.capa.draft import (
    CapaDraft,
    choose_pod_cidr,
    choose_service_cidr,
    cni_replaces_kube_proxy,
    control_plane_allows_all_zones,
    is_eks,
    uses_vpc_cni,
)
from advisor.formats.capa.network import list_cni_ports
from advisor.formats.capa.self_managed import get_control_plane_max_surge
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
    volume_throughput_verdict,
)
from advisor.formats.exporting.draft import has_api_load_balancer, uses_ipv6
from advisor.model.infrastructure import ClusterDns, Etcd, Volume
from advisor.model.vocabulary import (
    ApiDns,
    CiliumIdentity,
    Cni,
    ControlPlaneTier,
    Encryption,
    EtcdTopology,
    KubeProxy,
    NatMode,
    NodeSubnets,
    PrivatePath,
    Purchase,
    SecurityGroupMode,
    SubnetRole,
    SupportType,
    VolumeType,
)
from advisor.plan.layout import count_stacked_control_plane_nodes
from advisor.plan.provisioning import has_public_endpoint, vpc_exists
from advisor.plan.volumes import CAPA_MIN_VOLUME_GIB

_KCP: Final = "KubeadmControlPlane.spec"
_KUBEADM: Final = f"{_KCP}.kubeadmConfigSpec"
_MACHINE: Final = "AWSMachineTemplate.spec.template.spec"
_BALANCER: Final = "AWSCluster.spec.controlPlaneLoadBalancer"
_EKS: Final = "AWSManagedControlPlane.spec"
_REQUIRES_EKS: Final = not_expressible(
    "this setting requires EKS and is not exported, because this control plane is self-managed"
)
_BUY_SAVINGS_PLAN: Final = not_expressible(
    "buy the Savings Plan in your AWS account; it does not affect the manifests"
)
_REQUIRES_CLI_COMMAND: Final = not_expressible(
    "CAPA has no field for this setting; run the AWS CLI command in the export"
)
_EXACT_CRON_INTERVALS: Final = (
    1,
    2,
    3,
    4,
    5,
    6,
    10,
    12,
    15,
    20,
    30,
    60,
    120,
    180,
    240,
    360,
    480,
    720,
    1440,
)


def build_control_plane_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of ``control_plane`` and ``etcd``."""
    path = only_when(
        lambda way: way not in (PrivatePath.NONE, PrivatePath.BASTION),
        not_expressible(
            "set up private access to the API, such as a VPN, separately; CAPA can create only a "
            "bastion host"
        ),
    )
    return {
        "control_plane.managed": expressed("Cluster.spec.controlPlaneRef"),
        "control_plane.private_path": path,
        **(
            _build_eks_control_plane_coverage(draft)
            if is_eks(draft.design)
            else _build_self_managed_coverage(draft)
        ),
    }


def assess_purchase_option(field: Field) -> Verdict:
    """Report a Savings Plan as a manual step, because manifests cannot buy one."""
    return INFORMS if field.value == Purchase.ON_DEMAND else _BUY_SAVINGS_PLAN


def _build_eks_control_plane_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _REQUIRES_CLI_COMMAND
        ),
        "control_plane.support_type": expressed(f"{_EKS}.upgradePolicy"),
        "control_plane.zonal_shift": only_when(bool, _REQUIRES_CLI_COMMAND),
        "control_plane.deletion_protection": only_when(bool, _REQUIRES_CLI_COMMAND),
        "control_plane.logs": only_when(len, expressed(f"{_EKS}.logging")),
        **_build_eks_endpoint_coverage(draft),
    }


def _build_eks_endpoint_coverage(draft: CapaDraft) -> CoverageTable:
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    access = f"{_EKS}.endpointAccess"
    opened: Verdict = expressed(f"{access}.public")
    if endpoint.public and not public:
        opened = approximated(
            f"{access}.public",
            "the public endpoint is disabled because no CIDR is allowed to use it",
        )
    ranges: Verdict = INFORMS
    if public:
        ranges = expressed(f"{access}.publicCIDRs") if endpoint.public_cidrs else INFORMS
    return {
        "control_plane.endpoint.public": opened,
        "control_plane.endpoint.private": expressed(f"{access}.private"),
        "control_plane.endpoint.public_cidrs": ranges,
    }


def _build_self_managed_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        **_build_control_plane_node_coverage(draft),
        **_build_api_endpoint_coverage(draft),
        **_build_etcd_coverage(draft),
        **build_volume_coverage("etcd.volume", f"{_MACHINE}.nonRootVolumes[]"),
        **_build_etcd_backup_coverage(draft),
    }


def _build_control_plane_node_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    written = count_stacked_control_plane_nodes(design)
    count = (
        expressed(f"{_KCP}.replicas")
        if written == design.control_plane.count
        else approximated(
            f"{_KCP}.replicas",
            f"the export sets the control plane node count to {written}, because stacked etcd "
            f"needs an odd number",
        )
    )
    zones = INFORMS
    if not control_plane_allows_all_zones(design):
        zones = not_expressible(
            "the export cannot limit the control plane to these AZs; CAPA spreads it across "
            "every AZ that has a private subnet"
        )
    return {
        "control_plane.count": count,
        "control_plane.zones": zones,
        "control_plane.instance_type": expressed(f"{_MACHINE}.instanceType"),
        "control_plane.purchase": assess_purchase_option,
        "control_plane.spot": only_when(bool, expressed(f"{_MACHINE}.spotMarketOptions")),
        **build_volume_coverage("control_plane.root", f"{_MACHINE}.rootVolume"),
        "control_plane.max_surge": only_when(
            lambda asked: asked is not None,
            expressed(f"{_KCP}.rollout")
            if design.control_plane.max_surge == get_control_plane_max_surge(draft)
            else approximated(
                f"{_KCP}.rollout",
                f"the export sets maxSurge to {get_control_plane_max_surge(draft)}; Cluster API "
                f"allows only 1, or 0 with at least 3 control plane nodes",
            ),
        ),
        "control_plane.dedicated_apiservers": only_when(
            bool,
            not_expressible(
                "the export creates no dedicated API servers; every control plane node runs both "
                "the API server and etcd"
            ),
        ),
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.support_type": only_when(
            lambda kind: kind != SupportType.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.zonal_shift": only_when(bool, _REQUIRES_EKS),
        "control_plane.deletion_protection": only_when(bool, _REQUIRES_EKS),
        "control_plane.logs": only_when(
            len,
            not_expressible(
                "control plane logging requires EKS; ship the logs from the control plane nodes "
                "instead"
            ),
        ),
    }


def build_volume_coverage(prefix: str, target: str) -> CoverageTable:
    """Return the coverage of the volume fields under ``prefix``."""
    return {
        f"{prefix}.type": expressed(f"{target}.type"),
        f"{prefix}.size_gib": only_when(
            lambda size: size >= CAPA_MIN_VOLUME_GIB,
            expressed(f"{target}.size"),
            approximated(
                f"{target}.size",
                f"the export raises the volume size to the CAPA minimum of {CAPA_MIN_VOLUME_GIB} "
                f"GiB",
            ),
        ),
        f"{prefix}.iops": lambda field: assess_volume_iops(field, f"{target}.iops"),
        f"{prefix}.throughput_mibps": lambda field: volume_throughput_verdict(
            field, f"{target}.throughput"
        ),
        f"{prefix}.encrypted": expressed(f"{target}.encrypted"),
    }


def assess_volume_iops(field: Field, target: str) -> Verdict:
    """Assess a volume's IOPS, which are optional for gp3 and required for io1 and io2."""
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    if volume.type in (VolumeType.IO1, VolumeType.IO2, VolumeType.IO2A):
        if not field.value:
            return approximated(
                target,
                "the export sets 100 IOPS, because CAPA requires an IOPS value for this volume "
                "type",
            )
        return expressed(target)
    if field.value is None or volume.type not in (VolumeType.GP3, VolumeType.GP3A):
        return INFORMS
    return expressed(target)


def _build_api_endpoint_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    balancer = expressed(f"{_BALANCER}.loadBalancerType")
    if not has_api_load_balancer(design):
        balancer = approximated(
            f"{_BALANCER}.loadBalancerType",
            "the export creates a Network Load Balancer, because nodes need a single API "
            "endpoint to join the cluster",
        )
    return {
        "control_plane.api_load_balancer": balancer,
        "control_plane.api_scheme": expressed(f"{_BALANCER}.scheme"),
        "control_plane.api_internal_through_load_balancer": only_when(
            bool,
            INFORMS,
            approximated(_BALANCER, "nodes always reach the API server through the load balancer"),
        ),
        "control_plane.api_cross_zone": expressed(f"{_BALANCER}.crossZoneLoadBalancing"),
        "control_plane.dns": lambda field: _assess_api_dns(field, draft),
        "control_plane.dns_zone": only_when(
            lambda _: self_managed.get_api_dns_name(draft) is not None,
            expressed(f"{_KUBEADM}.clusterConfiguration.apiServer.certSANs"),
        ),
        "control_plane.endpoint.public": expressed(f"{_BALANCER}.ingressRules")
        if design.control_plane.endpoint.public_cidrs
        else INFORMS,
        "control_plane.endpoint.public_cidrs": expressed(f"{_BALANCER}.ingressRules")
        if design.control_plane.endpoint.public
        else INFORMS,
    }


def _assess_api_dns(field: Field, draft: CapaDraft) -> Verdict:
    match field.value:
        case ApiDns.NONE:
            return INFORMS
        case ApiDns.GOSSIP:
            return not_expressible(
                "gossip DNS requires kops; use the DNS name of the load balancer"
            )
        case _ if self_managed.get_api_dns_name(draft):
            return approximated(
                f"{_KUBEADM}.clusterConfiguration.apiServer.certSANs",
                f"create the DNS record {self_managed.get_api_dns_name(draft)} and point it to "
                f"the load "
                f"balancer",
            )
        case _:
            return not_expressible("set control_plane.dns_zone to a valid lowercase domain name")


def _build_etcd_coverage(draft: CapaDraft) -> CoverageTable:
    etcd = draft.design.etcd
    local = f"{_KUBEADM}.clusterConfiguration.etcd.local"
    apart = not_expressible(
        "CAPA cannot create dedicated etcd nodes, so the export uses stacked etcd. To use an "
        "existing etcd cluster, set its endpoints and certificates in "
        "clusterConfiguration.etcd.external"
    )
    dedicated = etcd.topology == EtcdTopology.DEDICATED
    replicas = count_stacked_control_plane_nodes(draft.design)
    standard = Etcd.model_fields["election_timeout_ms"].default
    return {
        "etcd.topology": only_when(
            lambda topology: topology == EtcdTopology.STACKED, expressed(local), apart
        ),
        "etcd.members": only_when(
            lambda count: count == replicas,
            expressed(f"{_KCP}.replicas"),
            not_expressible(
                f"stacked etcd runs one member per control plane node ({replicas} in total)"
            ),
        ),
        "etcd.zones": only_when(lambda zones: zones and dedicated, apart),
        "etcd.instance_type": only_when(lambda _: dedicated, apart),
        "etcd.version": only_when(
            lambda version: version is not None,
            approximated(
                f"{local}.imageTag",
                "the export uses the first build of this etcd version's container image (tag "
                "suffix -0)",
            )
            if self_managed.get_etcd_image_tag(etcd.version)
            else not_expressible(
                "set a full etcd version (x.y.z); otherwise kubeadm uses its default version"
            ),
        ),
        "etcd.quota_gib": expressed(f"{local}.extraArgs"),
        "etcd.election_timeout_ms": only_when(
            lambda timeout: timeout != standard, expressed(f"{local}.extraArgs")
        ),
        "etcd.clusters[].name": _make_etcd_cluster_assessor(draft),
        "etcd.clusters[].backup_store": only_when(
            bool,
            not_expressible(
                "the export ignores this location and stores all etcd backups in one S3 bucket, "
                "with the cluster name as prefix"
            ),
        ),
    }


def _make_etcd_cluster_assessor(draft: CapaDraft) -> VerdictFunction:
    first = draft.design.etcd.clusters[0].name

    def assessor(field: Field) -> Verdict:
        if field.value == first:
            return INFORMS
        return not_expressible(
            "the export omits this setting, because kubeadm runs only one etcd cluster, with one "
            "volume per member"
        )

    return assessor


def _build_etcd_backup_coverage(draft: CapaDraft) -> CoverageTable:
    backup = draft.design.etcd.backup
    file = draft.file("etcd-backup")
    if not backup.enabled:
        return {}
    said = backup.interval_minutes in _EXACT_CRON_INTERVALS
    return {
        "etcd.backup.enabled": expressed(
            file,
            "the export includes a CronJob that saves etcd snapshots to S3; run the export's "
            "setup commands to install it",
        ),
        "etcd.backup.interval_minutes": expressed(f"{file}: spec.schedule")
        if said
        else approximated(
            f"{file}: spec.schedule",
            "the backup interval is rounded to an interval that a cron schedule can express",
        ),
        "etcd.backup.retention_days": only_when(
            bool,
            expressed(
                "prepare.sh",
                "a command in the export adds an S3 lifecycle rule that deletes etcd backups "
                "after the retention period",
            ),
        ),
        "etcd.backup.bucket_versioned": only_when(bool, expressed("prepare.sh")),
    }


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


def get_network_spec_path(draft: CapaDraft) -> str:
    """Return the path of the network section in the manifests."""
    kind = "AWSManagedControlPlane" if is_eks(draft.design) else "AWSCluster"
    return f"{kind}.spec.network"


def _build_vpc_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    at = get_network_spec_path(draft)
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
        "network.node_mask": expressed(f"{_KUBEADM}.clusterConfiguration.controllerManager")
        if masked
        else INFORMS,
        "network.remote_networks": only_when(
            len, not_expressible("CAPA does not support EKS Hybrid Nodes")
        ),
    }


def _build_subnet_coverage(draft: CapaDraft) -> CoverageTable:
    at = f"{get_network_spec_path(draft)}.subnets[]"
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
    at = f"{get_network_spec_path(draft)}.subnets"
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
            get_network_spec_path(draft),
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
    target = "AWSManagedControlPlane.spec.addons[kube-proxy]" if managed else _KUBEADM
    match field.value:
        case KubeProxy.OFF if cni_replaces_kube_proxy(draft.design):
            off = (
                "AWSManagedControlPlane.spec.kubeProxy"
                if managed
                else f"{_KUBEADM}.initConfiguration"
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
    prefixes = of_amazon if amazon else (NO_ADDON if cni == Cni.CILIUM_ENI else other)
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
            return approximated(f"{get_network_spec_path(draft)}.cni", note)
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
        "network.dns.memory_mib": _assess_non_default_dns_setting("memory_mib", kept),
        "network.dns.node_local": cache,
    }


def _assess_non_default_dns_setting(name: str, otherwise: Verdict) -> VerdictFunction:
    usual = ClusterDns.model_fields[name].default
    return only_when(lambda value: value != usual, otherwise)
