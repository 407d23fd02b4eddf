"""Assigns control plane and etcd members to AZs, and divides the VPC CIDR into subnets.

Exporters use the same pure functions, so the plan and the exported files agree on AZs and CIDRs.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache, wraps
from ipaddress import IPv4Network, ip_network
from typing import NamedTuple, TypeVar, TypeVarTuple

from advisor.model.design import Design
from advisor.model.sections.infrastructure import WITHOUT_NAT, NodePool, Subnet
from advisor.model.values.cidrs import get_prefix_length
from advisor.model.vocabulary import (
    EtcdTopology,
    NodeSubnets,
    PoolKind,
    SubnetLayout,
    SubnetRole,
    Tool,
)

LARGEST_VPC = 16
SMALLEST_SUBNET = 28  # AWS: subnets are /16 to /28
SMALLEST_LOAD_BALANCER_SUBNET = 27  # ELB User Guide, "Subnets for your load balancer"
_SMALLEST_VPC_IN_EIGHTHS = 22

_T = TypeVar("_T")
_Others = TypeVarTuple("_Others")


def cache_per_design(
    work_out: Callable[[Design, *_Others], _T],
) -> Callable[[Design, *_Others], _T]:
    """Cache the result of ``work_out`` for the most recent design and other arguments.

    Plan builders request only the layout they need, because the design search traces which fields
    each builder reads. The tracing proxy changes between calls, so it is never cached.
    """
    last: tuple[Design, tuple[*_Others], _T] | None = None

    @wraps(work_out)
    def answer(design: Design, *others: *_Others) -> _T:
        nonlocal last
        if type(design) is not Design:
            return work_out(design, *others)
        known = last  # another thread may replace the cache entry
        if known is None or known[0] is not design or known[1] != others:
            known = last = design, others, work_out(design, *others)
        return known[2]

    return answer


def assign_zones_round_robin(count: int, zones: Sequence[str]) -> tuple[str, ...]:
    """Return a round-robin AZ for each of ``count`` members: 5 over a, b, c gives a, b, c, a, b."""
    return tuple(zones[i % len(zones)] for i in range(count))


def count_per_zone(count: int, zones: Sequence[str]) -> dict[str, int]:
    """Return how many of ``count`` items each AZ gets when they are assigned round-robin."""
    whole, rest = divmod(count, len(zones))
    return {zone: whole + (1 if i < rest else 0) for i, zone in enumerate(zones)}


def deduplicate(zones: Sequence[str]) -> tuple[str, ...]:
    """Return ``zones`` without duplicates, preserving order."""
    return tuple(dict.fromkeys(zones))


def has_external_etcd(design: Design) -> bool:
    """Whether etcd runs on dedicated instances.

    Cluster API creates none, but imported manifests can refer to existing ones.
    """
    if design.etcd.topology != EtcdTopology.DEDICATED:
        return False
    return design.provisioner.tool != Tool.CAPA or design.origin.tool == Tool.CAPA


def count_stacked_control_plane_nodes(design: Design) -> int:
    """The number of control plane nodes when etcd runs on them.

    An even count that was chosen for external etcd is reduced by one to keep an odd membership.
    """
    count = design.control_plane.count
    external = design.etcd.topology == EtcdTopology.DEDICATED
    return count - 1 if external and count % 2 == 0 else count


@cache_per_design
def control_plane_zones(design: Design) -> tuple[str, ...]:
    """Return the AZ of each self-managed control plane node; empty for EKS."""
    if design.control_plane.managed:
        return ()
    zones = design.control_plane.zones or deduplicate(design.placement.zones)
    count = (
        design.control_plane.count
        if has_external_etcd(design)
        else count_stacked_control_plane_nodes(design)
    )
    return assign_zones_round_robin(count, zones)


@cache_per_design
def etcd_zones(design: Design) -> tuple[str, ...]:
    """Return the AZ of each etcd member; empty if AWS manages etcd.

    Stacked members run on control plane nodes, so they cannot outnumber those nodes.
    """
    if design.control_plane.managed or design.etcd.topology == EtcdTopology.MANAGED:
        return ()
    if design.etcd.topology == EtcdTopology.STACKED:
        return control_plane_zones(design)[: design.etcd.members]
    if not has_external_etcd(design):
        return control_plane_zones(design)
    zones = design.etcd.zones or design.control_plane.zones or deduplicate(design.placement.zones)
    return assign_zones_round_robin(design.etcd.members, zones)


def pool_zones(pool: NodePool, design: Design) -> tuple[str, ...]:
    """Return the distinct AZs of a node group."""
    return deduplicate(pool.zones or list_default_zones(pool, design))


def list_default_zones(pool: NodePool, design: Design) -> tuple[str, ...]:
    """Return the AZs of a node group that names none.

    Without pod subnets, Auto Mode uses its default NodeClass, which has the cluster's subnets.
    """
    network, fixed = design.network, design.control_plane.subnet_zones
    if fixed and pool.kind == PoolKind.AUTO_MODE:
        has_pod_subnets = network.pod_subnets or network.pod_vpc_cidr
        return design.placement.zones if has_pod_subnets else fixed
    return design.placement.zones


@cache_per_design
def zones_in_use(design: Design) -> tuple[str, ...]:
    """Return every AZ that needs subnets, in design order."""
    pools = [z for pool in design.nodes.pools for z in pool_zones(pool, design)]
    return deduplicate(
        [*design.placement.zones, *control_plane_zones(design), *etcd_zones(design), *pools]
    )


class PlannedSubnet(NamedTuple):
    """One subnet of the plan. ``id`` is set if the subnet already exists."""

    zone: str
    role: SubnetRole
    cidr: str
    id: str | None = None
    free_ips: int | None = None


@cache_per_design
def subnets(design: Design) -> tuple[PlannedSubnet, ...]:
    """Return the subnets that the design lists, or plan them from the VPC CIDR."""
    listed = design.network.subnets
    if listed:
        return tuple(_to_planned_subnet(s) for s in listed)
    private = design.network.node_subnets == NodeSubnets.PRIVATE
    if has_compact_subnets(design):
        return plan_compact_subnets(
            design.network.vpc_cidr, zones_in_use(design), list_compact_roles(design)
        )
    return plan_subnets(design.network.vpc_cidr, zones_in_use(design), private)


def has_compact_subnets(design: Design) -> bool:
    """Return whether the subnets are planned in the compact layout."""
    network = design.network
    if network.subnets:
        return False
    is_small = get_prefix_length(network.vpc_cidr) > _SMALLEST_VPC_IN_EIGHTHS
    return is_small or network.subnet_layout != SubnetLayout.EIGHTHS


def list_compact_roles(design: Design) -> tuple[SubnetRole, ...]:
    """Return the subnets that each AZ gets in the compact layout, that of the nodes first."""
    if design.network.node_subnets != NodeSubnets.PRIVATE:
        return (SubnetRole.PUBLIC,)
    # NAT gateways need public subnets in any layout.
    if (
        design.network.subnet_layout == SubnetLayout.PRIVATE
        and design.network.nat.mode in WITHOUT_NAT
    ):
        return (SubnetRole.PRIVATE,)
    return (SubnetRole.PRIVATE, SubnetRole.PUBLIC)


def _to_planned_subnet(subnet: Subnet) -> PlannedSubnet:
    return PlannedSubnet(subnet.zone, subnet.role, subnet.cidr, subnet.id, subnet.free_ips)


@lru_cache(maxsize=256)
def plan_subnets(vpc_cidr: str, zones: tuple[str, ...], private: bool) -> tuple[PlannedSubnet, ...]:
    """Divide ``vpc_cidr`` into a node subnet per AZ, plus small public subnets if ``private``.

    As in kops, the CIDR is split into eighths, which leaves space for more AZs. The first eighth is
    split again for the public subnets, and each other eighth holds one node subnet. Empty if the
    CIDR is too small or there are too many AZs.
    """
    vpc = ip_network(vpc_cidr)
    large, small = vpc.prefixlen + 3, vpc.prefixlen + 6
    if not isinstance(vpc, IPv4Network) or small > SMALLEST_SUBNET or len(zones) > 7:
        return ()
    eighths = list(vpc.subnets(new_prefix=large))
    role = SubnetRole.PRIVATE if private else SubnetRole.PUBLIC
    nodes = [PlannedSubnet(z, role, str(eighths[i + 1])) for i, z in enumerate(zones)]
    if not private:
        return tuple(nodes)
    public = list(eighths[0].subnets(new_prefix=small))
    edges = [PlannedSubnet(z, SubnetRole.PUBLIC, str(public[i])) for i, z in enumerate(zones)]
    return (*nodes, *edges)


@lru_cache(maxsize=256)
def plan_compact_subnets(
    vpc_cidr: str, zones: tuple[str, ...], roles: tuple[SubnetRole, ...]
) -> tuple[PlannedSubnet, ...]:
    """Divide ``vpc_cidr`` into the largest equal node subnets, plus small ones for a second role.

    Every subnet can hold a load balancer. Empty if the CIDR is too small for that.
    """
    vpc = ip_network(vpc_cidr)
    if not isinstance(vpc, IPv4Network):
        return ()
    public_length = min(vpc.prefixlen + 6, SMALLEST_LOAD_BALANCER_SUBNET)
    public_size = 2 ** (32 - public_length) if len(roles) > 1 else 0
    share = vpc.num_addresses // len(zones) - public_size
    if share < 2 ** (32 - SMALLEST_LOAD_BALANCER_SUBNET):
        return ()
    node_length = 33 - share.bit_length()
    planned, address = [], vpc.network_address
    for role, length in zip(roles, (node_length, public_length), strict=False):
        for zone in zones:
            planned.append(PlannedSubnet(zone, role, f"{address}/{length}"))
            address += 2 ** (32 - length)
    return tuple(planned)
