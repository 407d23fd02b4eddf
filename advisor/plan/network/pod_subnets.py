"""The subnets that hold only pod addresses, and how the pods get there."""

from __future__ import annotations

from functools import lru_cache
from ipaddress import IPv4Network, ip_network
from typing import Final

from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.vpc_cidrs import list_stated_vpc_cidrs
from advisor.model.sections.infrastructure import NodePool, PodSubnet
from advisor.model.vocabulary import Cni, IpFamily, OperatingSystem, PoolKind
from advisor.plan.layout import SMALLEST_SUBNET, zones_in_use

_QUARTERS: Final = 2
"""Prefix bits. With at least four parts, a third or fourth AZ moves no existing subnet."""


def supports_pod_subnets(design: Design) -> bool:
    """Return whether the cluster is EKS with IPv4 pod addresses from the Amazon VPC CNI."""
    network = design.network
    is_ipv4 = network.ip_family == IpFamily.IPV4
    return design.control_plane.managed and network.cni == Cni.AMAZON_VPC and is_ipv4


def list_pod_subnets(design: Design) -> tuple[PodSubnet, ...]:
    """Return the pod subnets that the design lists, or plan them from its secondary pod CIDR."""
    network = design.network
    if not (network.pod_subnets or network.pod_vpc_cidr) or not supports_pod_subnets(design):
        return ()
    if network.pod_subnets or network.pod_vpc_cidr is None:
        return network.pod_subnets
    return plan_pod_subnets(network.pod_vpc_cidr, zones_in_use(design))


@lru_cache(maxsize=64)
def plan_pod_subnets(cidr: str, zones: tuple[str, ...]) -> tuple[PodSubnet, ...]:
    """Divide ``cidr`` into an equal subnet for each AZ. Empty if it is too small."""
    whole = ip_network(cidr)
    length = whole.prefixlen + max(_QUARTERS, (len(zones) - 1).bit_length())
    if not isinstance(whole, IPv4Network) or length > SMALLEST_SUBNET:
        return ()
    parts = zip(zones, whole.subnets(new_prefix=length), strict=False)
    return tuple(PodSubnet(zone=zone, cidr=str(part)) for zone, part in parts)


def has_separate_pod_addresses(pool: NodePool, design: Design) -> bool:
    """Return whether the pods of a node group take no addresses from the node subnets.

    Auto Mode selects pod subnets in its NodeClass and ignores the settings of the VPC CNI. Windows
    and Fargate pods always use the subnet of their node or profile.
    """
    if pool.kind == PoolKind.AUTO_MODE:
        return bool(list_pod_subnets(design))
    if pool.kind == PoolKind.FARGATE or pool.os == OperatingSystem.WINDOWS:
        return False
    return design.network.custom_networking and supports_pod_subnets(design)


def uses_subnet_discovery(design: Design) -> bool:
    """Return whether the VPC CNI takes pod addresses from both the node and the pod subnets."""
    if not list_pod_subnets(design):
        return False
    return not any(has_separate_pod_addresses(pool, design) for pool in design.nodes.pools)


def list_vpc_cidrs(design: Design) -> tuple[str, ...]:
    """Return all CIDRs that the VPC has once the design is deployed, the primary one first."""
    network = design.network
    cidrs = list_stated_vpc_cidrs(design)
    added = network.pod_vpc_cidr
    if added is None or added in cidrs or not supports_pod_subnets(design):
        return cidrs
    return (*cidrs, added)


def uses_pod_node_class(design: Design) -> bool:
    """Return whether Auto Mode needs a custom NodeClass. Its default ignores pod subnets."""
    return uses_auto_mode(design) and bool(list_pod_subnets(design))


def list_new_pod_subnets(design: Design) -> tuple[PodSubnet, ...]:
    """Return the pod subnets that the export creates."""
    return tuple(subnet for subnet in list_pod_subnets(design) if subnet.id is None)


def get_added_pod_cidr(design: Design) -> str | None:
    """Return the secondary CIDR that the export associates with the VPC for its pod subnets."""
    network = design.network
    is_associated = network.pod_vpc_cidr in list_stated_vpc_cidrs(design)
    return None if is_associated or not list_new_pod_subnets(design) else network.pod_vpc_cidr
