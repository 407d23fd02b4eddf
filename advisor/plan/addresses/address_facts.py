"""The rule facts about CIDRs, subnets and their addresses."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.values.cidrs import can_associate_cidr, count_addresses, fit_prefix_length
from advisor.model.vocabulary import IpFamily, PoolKind
from advisor.plan.addresses.address_plan import (
    SubnetSelector,
    count_free_addresses,
    list_deployed_subnets,
    list_zone_addresses,
)
from advisor.plan.addresses.cluster_cidrs import (
    count_pod_cidr_node_blocks,
    list_summary_routes,
    resolve_pod_cidr,
    resolve_service_cidr,
)
from advisor.plan.addresses.demand import PREFIX_SIZE, Consumer
from advisor.plan.addresses.limits import count_smallest_vpc, fit_subnet_length
from advisor.plan.layout import count_per_zone, pool_zones, subnets
from advisor.plan.network.pod_subnets import (
    has_separate_pod_addresses,
    list_pod_subnets,
    list_vpc_cidrs,
)
from advisor.plan.provisioning import vpc_exists


def build_cidr_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the CIDRs of the VPC, the pods and the Services."""
    pods, vpc_cidrs = resolve_pod_cidr(design, catalog), list_vpc_cidrs(design)
    return {
        "service_cidr": resolve_service_cidr(design, catalog),
        "pod_cidr": pods,
        "pod_node_blocks": count_pod_cidr_node_blocks(pods, design.network.node_mask),
        "vpc_cidrs": vpc_cidrs,
        "restricted_vpc_cidrs": _list_restricted_cidrs(design, vpc_cidrs),
        "summary_routes": list_summary_routes(design),
    }


def _list_restricted_cidrs(design: Design, cidrs: Sequence[str]) -> list[str]:
    restricted = []
    for index, cidr in enumerate(cidrs[1:], start=1):
        is_associated = vpc_exists(design) and cidr in design.network.additional_vpc_cidrs
        if not (is_associated or can_associate_cidr(cidr, cidrs[:index])):
            restricted.append(cidr)
    return restricted


def build_subnet_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the subnets with their free addresses, and the smallest VPC that can be divided."""
    rows = []
    counted_subnets = subnets(design) if design.network.subnets else list_deployed_subnets(design)
    for subnet in counted_subnets:
        free = count_free_addresses(subnet.cidr, subnet.free_ips, catalog)
        rows.append(
            {"zone": subnet.zone, "role": subnet.role, "cidr": subnet.cidr, "free_ips": free}
        )
    smallest = count_smallest_vpc(design)
    return {
        "subnets": rows,
        "pod_subnets": [
            {"zone": pods.zone, "cidr": pods.cidr} for pods in list_pod_subnets(design)
        ],
        "smallest_vpc_ips": smallest,
        "smallest_vpc_prefix": fit_prefix_length(smallest),
    }


def build_address_facts(design: Design, catalog: Catalog) -> dict[str, Any]:
    """Return the addresses and prefixes that each AZ needs at maximum size."""
    zones = list_zone_addresses(design, catalog)
    rows = [
        {
            "zone": zone.zone,
            "subnets": "pod" if zone.consumer is Consumer.PODS else "node",
            "needed": zone.needed,
            "free": zone.free,
            "prefix": fit_subnet_length(zone.needed, catalog),
        }
        for zone in zones or ()
    ]
    return {
        "zone_addresses": None if zones is None else rows,
        "zone_prefixes": _list_zone_prefixes(design, catalog),
    }


def _list_zone_prefixes(design: Design, catalog: Catalog) -> list[dict[str, Any]]:
    """A node with pods holds an active and a warm prefix (amazon-vpc-cni-k8s, WARM_PREFIX_TARGET).

    Empty without prefix delegation, and for IPv6, where prefixes do not run out.
    """
    network = design.network
    if not network.prefix_delegation or network.ip_family == IpFamily.IPV6:
        return []
    nodes: Counter[tuple[str, Consumer]] = Counter()
    for pool in design.nodes.pools:
        if pool.kind != PoolKind.FARGATE:
            consumer = Consumer.PODS if has_separate_pod_addresses(pool, design) else Consumer.NODES
            for zone, count in count_per_zone(pool.max, pool_zones(pool, design)).items():
                nodes[zone, consumer] += count
    selector, rows = SubnetSelector(design, catalog), []
    for (zone, consumer), count in nodes.items():
        if selected := selector.select(zone, consumer):
            free = sum(_count_usable_prefixes(subnet.cidr) for subnet in selected)
            rows.append({"zone": zone, "needed": 2 * count, "free": free})
    return rows


def _count_usable_prefixes(cidr: str) -> int:
    """AWS reserves addresses in the first and the last prefix of a subnet."""
    return max(0, count_addresses(cidr) // PREFIX_SIZE - 2)
