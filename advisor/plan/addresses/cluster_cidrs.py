"""The pod and Service CIDRs that a cluster gets, and the connected networks beside them."""

from __future__ import annotations

from ipaddress import IPv4Network, ip_network
from typing import Final

from advisor.addons.cluster import choose_overlay_cidr
from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.vpc_cidrs import list_stated_vpc_cidrs
from advisor.model.sections.infrastructure import Network
from advisor.model.values.cidrs import (
    PRIVATE_BLOCKS,
    contains_cidr,
    find_overlap,
    get_prefix_length,
)
from advisor.model.vocabulary import Cni, IpFamily, Tool
from advisor.plan.layout import LARGEST_VPC
from advisor.plan.provisioning import is_kops_cluster, vpc_exists

POD_ADDRESSES_FROM_VPC: Final = (Cni.AMAZON_VPC, Cni.CILIUM_ENI)
EKS_SERVICE_CIDRS: Final = ("172.20.0.0/16", "10.100.0.0/16")
"""EKS takes the first for a VPC in 10.0.0.0/8, and otherwise the second (amazon-eks-ami)."""
_CAPA_POD_CIDRS: Final = ("192.168.0.0/16", "100.96.0.0/11")
_DEFAULT_VPC_CIDR: Final = Network.model_fields["vpc_cidr"].default


def resolve_service_cidr(design: Design, catalog: Catalog) -> str | None:
    """Return the Service CIDR as set, or the default of the tool. None if that is unknown."""
    network, tool = design.network, design.provisioner.tool
    if network.service_cidr:
        return network.service_cidr
    if is_kops_cluster(design):
        return _get_edge_subnet(network.non_masquerade_cidr, bits=3, last=False)
    if network.ip_family == IpFamily.IPV6:
        return None
    if design.control_plane.managed:
        return _resolve_eks_service_cidr(design)
    if is_imported(design):
        return None
    # Cluster API leaves it to kubeadm. The other exports state the CIDR that kops uses.
    owner = "kubeadm" if tool == Tool.CAPA else "kops"
    return catalog.limit(f"{owner}.default_service_cidr").text


def _resolve_eks_service_cidr(design: Design) -> str | None:
    if is_assumed(design.origin.assumed, "network.vpc_cidr"):
        return None
    is_stated_by_export = design.provisioner.tool in (Tool.CLOUDFORMATION, Tool.TERRAFORM)
    if is_stated_by_export and not is_imported(design):
        return choose_exported_service_cidr(design)
    beside_ten, otherwise = EKS_SERVICE_CIDRS
    return beside_ten if contains_cidr(PRIVATE_BLOCKS[0], design.network.vpc_cidr) else otherwise


def choose_exported_service_cidr(design: Design) -> str:
    """Return the default for the EKS exports that must state a Service CIDR."""
    first, second = EKS_SERVICE_CIDRS
    return second if find_overlap(first, [design.network.vpc_cidr]) else first


def resolve_pod_cidr(design: Design, catalog: Catalog) -> str | None:
    """Return the overlay's pod CIDR. None if it is unknown, or if pods use VPC addresses."""
    network = design.network
    if network.cni in POD_ADDRESSES_FROM_VPC:
        return None
    if network.pod_cidr:
        return network.pod_cidr
    if is_kops_cluster(design):
        return _get_edge_subnet(network.non_masquerade_cidr, bits=1, last=True)
    if network.ip_family == IpFamily.IPV6 or is_imported(design):
        return None
    if design.provisioner.tool == Tool.CAPA:
        return choose_capa_pod_cidr(design)
    if design.control_plane.managed:
        return choose_overlay_cidr(design)
    return catalog.limit("kops.default_pod_cidr").text


def choose_capa_pod_cidr(design: Design) -> str:
    """Return the default IPv4 pod CIDR of the Cluster API export."""
    network = design.network
    taken = [network.vpc_cidr, *network.additional_vpc_cidrs, *network.peer_cidrs]
    if network.service_cidr:
        taken.append(network.service_cidr)
    usual, fallback = _CAPA_POD_CIDRS
    return fallback if find_overlap(usual, taken) else usual


def _get_edge_subnet(cidr: str, *, bits: int, last: bool) -> str | None:
    """Return the first or last subnet of ``cidr`` whose prefix is longer by ``bits``."""
    whole = ip_network(cidr)
    if whole.prefixlen + bits > whole.max_prefixlen:
        return None
    size = whole.num_addresses >> bits
    start = whole.network_address + (whole.num_addresses - size if last else 0)
    return f"{start}/{whole.prefixlen + bits}"


def count_pod_cidr_node_blocks(pod_cidr: str | None, node_mask: int) -> int | None:
    """Return how many nodes can get a ``/node_mask`` block from an IPv4 pod CIDR.

    None without an overlay CIDR, and for IPv6, where the CIDR is never the limit.
    """
    if pod_cidr is None:
        return None
    pods = ip_network(pod_cidr)
    if not isinstance(pods, IPv4Network):
        return None
    return int(2 ** (node_mask - pods.prefixlen)) if node_mask >= pods.prefixlen else 0


def list_summary_routes(design: Design) -> list[str]:
    """Return the connected CIDRs that stand for a company's whole address space.

    Such a route contains the VPC's own allocation, so an overlap with it proves no conflict.
    """
    peers = design.network.peer_cidrs
    if not peers:
        return []
    routes_all_blocks = all(block in peers for block in PRIVATE_BLOCKS)
    whole_blocks = PRIVATE_BLOCKS if routes_all_blocks or is_imported(design) else ()
    return [peer for peer in peers if peer in whole_blocks or _surrounds_vpc(peer, design)]


def _surrounds_vpc(peer: str, design: Design) -> bool:
    network = design.network
    if is_assumed(design.origin.assumed, "network.vpc_cidr"):
        return False
    own = list_stated_vpc_cidrs(design)
    if peer in own or not any(contains_cidr(peer, cidr) for cidr in own):
        return False
    if vpc_exists(design):
        return True
    # A smaller network may be another VPC, and the default CIDR was not allocated by its owner.
    is_given = network.vpc_cidr != _DEFAULT_VPC_CIDR or "network.vpc_cidr" in design.origin.given
    return get_prefix_length(peer) < LARGEST_VPC and is_given
