"""Build the network spec: the VPC, the design's exact AZs and subnets, and ingress rules.

CAPA pitfalls, from its source code: without subnets it uses the Region's first AZs in alphabetical
order, NodePorts are open to the internet, every AZ with a private subnet gets a NAT gateway, and
only private subnets count as failure domains.
"""

from __future__ import annotations

from ipaddress import ip_network
from typing import Any, Final

from advisor.addons.cluster import NODE_EXPORTER_PORT, runs_prometheus
from advisor.errors import ExportError
from advisor.formats.aws.writing.nodes.karpenter import DISCOVERY_TAG
from advisor.formats.capa.draft import (
    CapaDraft,
    NodeGroupExportKind,
    filter_pools_by_export_kind,
    is_eks,
    make_unique_short_name,
)
from advisor.formats.exporting.draft import drop_none_values, has_private_nodes, uses_ipv6
from advisor.formats.exporting.private_api import list_private_api_cidrs
from advisor.model.design import Design
from advisor.model.queries.api_clients import get_api_client_field
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.sections.infrastructure import WITHOUT_NAT
from advisor.model.vocabulary import Cni, Encryption, SubnetRole
from advisor.plan.layout import PlannedSubnet, deduplicate, subnets, zones_in_use
from advisor.plan.provisioning import vpc_exists
from advisor.versions import parse_major_minor

_FIRST_WITH_IPV6: Final = (1, 21)
API_PORT: Final = 6443

Rule = tuple[str, str, int, int]

CNI_PORTS: Final[dict[Cni, tuple[Rule, ...]]] = {
    Cni.CILIUM: (("VXLAN (cilium)", "udp", 8472, 8472), ("health (cilium)", "tcp", 4240, 4240)),
    Cni.CALICO: (("VXLAN (calico)", "udp", 4789, 4789), ("Typha (calico)", "tcp", 5473, 5473)),
    Cni.CANAL: (("VXLAN (canal)", "udp", 8472, 8472),),
    Cni.FLANNEL: (("VXLAN (flannel)", "udp", 8472, 8472),),
}
_ALL_TRAFFIC: Final[tuple[Rule, ...]] = (
    ("all between machines, for pods have their addresses", "-1", -1, -1),
)
_HUBBLE: Final[Rule] = ("Hubble (cilium)", "tcp", 4244, 4244)
_WIREGUARD: Final[dict[Cni, Rule]] = {
    Cni.CILIUM: ("WireGuard (cilium)", "udp", 51871, 51871),
    Cni.CALICO: ("WireGuard (calico)", "udp", 51820, 51820),
}
_IPSEC: Final[Rule] = ("IPsec", "50", -1, -1)


def reject_unsupported_network(design: Design) -> None:
    """Raise ``ExportError`` if CAPA can neither create nor reuse the design's network."""
    _check_ipv6_support(design)
    if vpc_exists(design):
        _check_existing_vpc(design)
        return
    planned = subnets(design)
    private = _list_subnet_zones(planned, public=False)
    public = _list_subnet_zones(planned, public=True)
    if not planned or not public or not set(private) <= set(public):
        missing = ", ".join(z for z in zones_in_use(design) if z not in public)
        raise ExportError(
            f"The design has no public subnet{f' in {missing}' if missing else ''}. CAPA needs "
            f"one for the NAT gateway in every AZ that has private nodes.",
            hint=(
                "Use a larger network.vpc_cidr (/22 or larger), or list a public and a private "
                "subnet for each AZ under network.subnets."
            ),
        )
    _check_node_subnets(design, private if has_private_nodes(design) else public)
    if has_private_nodes(design) and design.network.nat.mode in WITHOUT_NAT:
        raise ExportError(
            f"Cannot export network.nat.mode: {design.network.nat.mode}. CAPA always creates a "
            f"NAT gateway in each AZ of a VPC that it creates.",
            hint=(
                "Create the VPC first, then set network.vpc_id and the subnet IDs. "
                "Alternatively, set network.nat.mode: per-zone."
            ),
        )
    _check_failure_domains(design)


def _check_ipv6_support(design: Design) -> None:
    if (
        is_eks(design)
        and uses_ipv6(design)
        and parse_major_minor(design.kubernetes.version) < _FIRST_WITH_IPV6
    ):
        raise ExportError(
            f"EKS does not support IPv6 (network.ip_family) on Kubernetes "
            f"{design.kubernetes.version}. The CAPA webhook requires 1.21 or later.",
            hint="Set kubernetes.version to 1.21 or later, or set network.ip_family: ipv4.",
        )


def _check_failure_domains(design: Design) -> None:
    if is_eks(design) or has_private_nodes(design) or len(zones_in_use(design)) == 1:
        return
    if design.control_plane.count > 1:
        raise ExportError(
            "CAPA spreads control plane nodes only across AZs with private subnets. The nodes use "
            "public subnets (network.node_subnets), so the whole control plane would run in one "
            "AZ.",
            hint="Set network.node_subnets: private, or set control_plane.count: 1.",
        )


def _check_existing_vpc(design: Design) -> None:
    listed = design.network.subnets
    if not design.network.vpc_id or not listed or any(subnet.id is None for subnet in listed):
        raise ExportError(
            "To use an existing VPC, CAPA needs the VPC ID and the ID of every subnet. CAPA does "
            "not create subnets in an existing VPC.",
            hint=(
                "Set network.vpc_id, and list network.subnets with zone, role, cidr and id. To "
                "create a new VPC instead, remove network.vpc_id and all subnet IDs."
            ),
        )
    found = _list_subnet_zones(subnets(design), public=not has_private_nodes(design))
    _check_node_subnets(design, found)


def _check_node_subnets(design: Design, found: tuple[str, ...]) -> None:
    missing = [zone for zone in zones_in_use(design) if zone not in found]
    if missing:
        kind = "private" if has_private_nodes(design) else "public"
        raise ExportError(
            f"The design has no {kind} subnet for the nodes in {', '.join(missing)}.",
            hint="List a subnet for each AZ under network.subnets, or remove the list.",
        )


def _list_subnet_zones(planned: tuple[PlannedSubnet, ...], *, public: bool) -> tuple[str, ...]:
    return deduplicate([s.zone for s in planned if (s.role == SubnetRole.PUBLIC) == public])


def build_network_spec(draft: CapaDraft) -> dict[str, Any]:
    """Build the ``network`` section of an AWSCluster or AWSManagedControlPlane."""
    return drop_none_values(
        {
            "vpc": _build_vpc_spec(draft),
            "subnets": draft.with_comment(
                _build_subnets(draft),
                "placement.zones",
                "If omitted, CAPA uses the first AZs of the Region.",
            ),
            "cni": None if is_eks(draft.design) else _build_cni_ingress_rules(draft),
            "nodePortIngressRuleCidrBlocks": None
            if is_eks(draft.design)
            else _build_node_port_cidrs(draft),
        }
    )


def _build_vpc_spec(draft: CapaDraft) -> dict[str, Any]:
    wanted = draft.design.network
    more = [
        {"ipv4CidrBlock": each}
        for each in deduplicate(wanted.additional_vpc_cidrs)
        if ":" not in each
    ]
    if vpc_exists(draft.design):
        reason = "Existing VPC. CAPA does not create or change its network resources."
        return drop_none_values(
            {
                "id": draft.with_comment(wanted.vpc_id, "network.vpc_id", reason),
                "cidrBlock": wanted.vpc_cidr,
                "ipv6": {} if uses_ipv6(draft.design) else None,
            }
        )
    return drop_none_values(
        {
            "cidrBlock": draft.with_comment(
                wanted.vpc_cidr, "network.vpc_cidr", "Primary CIDR of the VPC."
            ),
            "secondaryCidrBlocks": draft.with_comment(
                more, "network.additional_vpc_cidrs", "Secondary CIDRs of the VPC."
            )
            if more and wanted.vpc_cidr not in wanted.additional_vpc_cidrs
            else None,
            "ipv6": draft.with_comment(
                {}, "network.ip_family", "Requests an Amazon-provided IPv6 CIDR."
            )
            if uses_ipv6(draft.design)
            else None,
            # Allow all of the design's AZs so that CAPA drops none.
            "availabilityZoneUsageLimit": len(zones_in_use(draft.design)),
            "emptyRoutesDefaultVPCSecurityGroup": True,
        }
    )


def _build_subnets(draft: CapaDraft) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = []
    taken: tuple[str, ...] = ()
    for subnet in subnets(draft.design):
        side = "public" if subnet.role == SubnetRole.PUBLIC else "private"
        name = subnet.id or make_unique_short_name(f"{draft.cluster}-{side}-{subnet.zone}", taken)
        taken = (*taken, name)
        found.append(_build_subnet(draft, subnet, name))
    return found


def _build_subnet(draft: CapaDraft, subnet: PlannedSubnet, name: str) -> dict[str, Any]:
    public = subnet.role == SubnetRole.PUBLIC
    holds_machines = public != has_private_nodes(draft.design)
    discovered = is_eks(draft.design) and uses_karpenter(draft.design) and holds_machines
    return drop_none_values(
        {
            "id": name,
            "availabilityZone": subnet.zone,
            "cidrBlock": subnet.cidr if ":" not in subnet.cidr else None,
            "isPublic": public,
            "isIpv6": True if uses_ipv6(draft.design) else None,
            "tags": {DISCOVERY_TAG: draft.cluster} if discovered else None,
        }
    )


def _build_cni_ingress_rules(draft: CapaDraft) -> dict[str, Any]:
    """Build the CNI ingress rules. If they were omitted, CAPA would open Calico's BGP ports."""
    reason = (
        "Node-to-node traffic that the CNI needs. If omitted, CAPA opens the ports for Calico "
        "with BGP."
    )
    ports = list_cni_ports(draft.design)
    if runs_prometheus(draft.design) and ports != _ALL_TRAFFIC:
        ports = (
            *ports,
            ("Prometheus node exporter", "tcp", NODE_EXPORTER_PORT, NODE_EXPORTER_PORT),
        )
    rules = [
        {"description": text, "protocol": protocol, "fromPort": first, "toPort": last}
        for text, protocol, first, last in ports
    ]
    return {"cniIngressRules": draft.with_comment(rules, "network.cni", reason)}


def list_cni_ports(design: Design) -> tuple[Rule, ...]:
    """Return the node-to-node protocols and ports that the CNI needs."""
    wanted = design.network
    found = CNI_PORTS.get(wanted.cni)
    if found is None:
        return _ALL_TRAFFIC
    more: tuple[Rule, ...] = ()
    if wanted.hubble and wanted.cni == Cni.CILIUM:
        more = (_HUBBLE,)
    if wanted.encryption == Encryption.WIREGUARD and wanted.cni in _WIREGUARD:
        more = (*more, _WIREGUARD[wanted.cni])
    if wanted.encryption == Encryption.IPSEC:
        more = (*more, _IPSEC)
    return (*found, *more)


def _build_node_port_cidrs(draft: CapaDraft) -> Any:
    cidrs = list(list_private_api_cidrs(draft.design))
    reason = (
        "Limits NodePorts to the VPC and peered networks. If omitted, they are open to any IP "
        "address."
    )
    return draft.with_comment(cidrs, get_api_client_field(draft.design), reason)


def build_api_ingress_rules(draft: CapaDraft) -> Any:
    """Build the API load balancer's ingress rules. Cluster nodes are always allowed."""
    endpoint = draft.design.control_plane.endpoint
    inside = list_private_api_cidrs(draft.design)
    ranges = deduplicate([*endpoint.public_cidrs, *inside] if endpoint.public else inside)
    four = [each for each in ranges if ip_network(each).version == 4]
    six = [each for each in ranges if ip_network(each).version == 6]
    rule = drop_none_values(
        {
            "description": "Kubernetes API",
            "protocol": "tcp",
            "fromPort": API_PORT,
            "toPort": API_PORT,
            "cidrBlocks": four or None,
            "ipv6CidrBlocks": six or None,
        }
    )
    reason = (
        "Limits API access to these CIDRs, including the VPC. If omitted, any IP address is "
        "allowed."
    )
    return draft.with_comment([rule], "control_plane.endpoint.public_cidrs", reason)


def build_bastion_spec(draft: CapaDraft) -> dict[str, Any] | None:
    """Build the bastion spec. Without CIDRs, block ingress, because CAPA would allow all."""
    if not draft.design.security.bastion:
        return None
    ranges = list(deduplicate(draft.design.security.ssh_cidrs))
    reason = (
        "Bastion host for SSH access from the allowed CIDRs."
        if ranges
        else "All SSH access is blocked until you set security.ssh_cidrs."
    )
    return drop_none_values(
        {
            "enabled": draft.with_comment(True, "security.bastion", reason),
            "instanceType": draft.catalog.limit("bastion.instance_type").text,
            "allowedCIDRBlocks": draft.with_comment(
                ranges, "security.ssh_cidrs", "CIDRs that can connect over SSH."
            )
            if ranges
            else None,
            "disableIngressRules": None if ranges else True,
        }
    )


def get_ssh_key_name(draft: CapaDraft) -> str:
    """Return the SSH key pair name, or "" for none. If omitted, CAPA would use ``default``."""
    with_machines = filter_pools_by_export_kind(
        draft.design,
        NodeGroupExportKind.DEPLOYMENT,
        NodeGroupExportKind.POOL,
        NodeGroupExportKind.MANAGED,
    )
    ssh = any(pool.ssh for pool in with_machines)
    return draft.cluster if ssh or draft.design.security.bastion else ""
