"""How many nodes and pods an address plan holds, and the CIDR that a shortage calls for."""

from __future__ import annotations

from fractions import Fraction
from ipaddress import ip_network
from typing import NamedTuple

from advisor.catalog import Catalog
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.values.cidrs import fit_prefix_length
from advisor.model.vocabulary import SubnetLayout
from advisor.plan.addresses.address_plan import AddressPlan, ZoneAddresses, plan_addresses
from advisor.plan.addresses.cluster_cidrs import count_pod_cidr_node_blocks, resolve_pod_cidr
from advisor.plan.layout import (
    LARGEST_VPC,
    SMALLEST_LOAD_BALANCER_SUBNET,
    control_plane_zones,
    list_compact_roles,
    pool_zones,
    zones_in_use,
)


class AddressCapacity(NamedTuple):
    """The largest cluster that has addresses, with the design's mix of nodes and pods at peak."""

    nodes: int
    limit: ZoneAddresses | None
    """The subnets that run out first. None if the overlay's pod CIDR does."""


def compute_address_capacity(
    plan: AddressPlan, design: Design, catalog: Catalog
) -> AddressCapacity | None:
    """Return how far the cluster can grow. None if it has no nodes."""
    limit, pools = plan.tightest, design.nodes.pools
    if limit is None:
        return None
    most = sum(pool.max for pool in pools)
    surge = sum(min(pool.max, len(pool_zones(pool, design))) for pool in pools)
    nodes = max(0, int(_measure_growth(plan, design) * (most + surge)) - surge)
    blocks = count_pod_cidr_node_blocks(resolve_pod_cidr(design, catalog), design.network.node_mask)
    if blocks is not None:
        for_workers = max(0, blocks - len(control_plane_zones(design)))
        if for_workers < nodes:
            nodes, limit = for_workers, None
    return AddressCapacity(nodes, limit)


def _measure_growth(plan: AddressPlan, design: Design) -> Fraction | float:
    """Return how many times the cluster fits. The odd node of one AZ does not grow with it."""
    if len({frozenset(pool_zones(pool, design)) for pool in design.nodes.pools}) > 1:
        return plan.headroom
    growing = [zone for zone in plan.zones if zone.growing]
    factors = []
    for zone in growing:
        alike = [other.growing for other in growing if other.consumer is zone.consumer]
        factors.append(Fraction(max(0, zone.free - zone.fixed) * len(alike), sum(alike)))
    return min(factors)


def fit_subnet_length(addresses: int, catalog: Catalog) -> int:
    """Return the prefix length of a subnet that has that many free addresses."""
    reserved = catalog.limit("vpc.reserved_ips_per_subnet").integer
    return min(fit_prefix_length(addresses + reserved), SMALLEST_LOAD_BALANCER_SUBNET)


def count_smallest_vpc(design: Design) -> int:
    """Return the addresses that the smallest possible subnets take together."""
    subnet_count = len(zones_in_use(design)) * len(list_compact_roles(design))
    return subnet_count << (32 - SMALLEST_LOAD_BALANCER_SUBNET)


def fit_vpc_length(design: Design, catalog: Catalog) -> int | None:
    """Return the prefix length of the next larger VPC with the recommended addresses, if any."""
    vpc, layout = ip_network(design.network.vpc_cidr), design.network.subnet_layout
    if layout is SubnetLayout.EIGHTHS:
        layout = SubnetLayout.COMPACT
    for length in range(vpc.prefixlen - 1, LARGEST_VPC - 1, -1):
        cidr = str(vpc.supernet(new_prefix=length))
        larger = paths.replace(design, {"network.vpc_cidr": cidr, "network.subnet_layout": layout})
        plan = plan_addresses(larger, catalog)
        if plan is not None and plan.has_reserve:
            return length
    return None
