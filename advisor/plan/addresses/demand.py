"""Counts the VPC addresses that a cluster takes in each AZ."""

from __future__ import annotations

from collections import Counter
from enum import StrEnum
from math import ceil
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.limits import InstanceType
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import list_priced_groups
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import IpFamily, LoadBalancerKind, PoolKind, Scheme
from advisor.plan.addresses.cluster_cidrs import POD_ADDRESSES_FROM_VPC
from advisor.plan.layout import (
    control_plane_zones,
    count_per_zone,
    etcd_zones,
    has_external_etcd,
    pool_zones,
    zones_in_use,
)
from advisor.plan.network.pod_subnets import has_separate_pod_addresses
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.pods.pod_sets import count_peak_pods
from advisor.plan.provisioning import get_api_load_balancer_kind, uses_existing_endpoints

PREFIX_SIZE: Final = 16
"""Prefix delegation assigns /28 blocks."""


class Consumer(StrEnum):
    """What takes addresses, grouped by the subnets that it uses."""

    NODES = "nodes"
    PODS = "pods"
    """Only those that have subnets apart from their nodes."""
    CONTROL_PLANE = "control plane"
    INTERNAL = "internal load balancers and endpoints"
    PUBLIC = "public load balancers"


Demand = Counter[tuple[str, Consumer]]
"""Addresses by AZ and consumer."""


def count_node_addresses(design: Design, catalog: Catalog, *, at_max: bool) -> Demand | None:
    """Count the addresses of the worker nodes and pods. None if an instance type is unknown.

    At maximum size, the pods are at their peak, and each group has a surge node in each AZ.
    """
    pools = design.nodes.pools
    sizes = [pool.max if at_max else pool.desired for pool in pools]
    nodes = sum(n for pool, n in zip(pools, sizes, strict=True) if pool.kind != PoolKind.FARGATE)
    pods = count_peak_pods(design) if at_max else design.workload.pods
    pods_per_node = ceil(pods / max(1, nodes)) + design.workload.daemonsets
    demand: Demand = Counter()
    for pool, size in zip(pools, sizes, strict=True):
        if pool.kind == PoolKind.FARGATE:
            for_pods = 0
        elif kind := catalog.instance_type(pool.instance_types[0]):
            for_pods = _count_pod_addresses(pool, kind, pods_per_node, design)
        else:
            return None
        pod_consumer = Consumer.PODS if has_separate_pod_addresses(pool, design) else Consumer.NODES
        for zone, count in count_per_zone(size, pool_zones(pool, design)).items():
            with_surge = count + 1 if at_max and count else count
            demand[zone, Consumer.NODES] += with_surge
            demand[zone, pod_consumer] += with_surge * for_pods
    return demand


def keeps_warm_addresses(design: Design) -> bool:
    """Return whether nodes take IPv4 addresses from the VPC for their current and next pods."""
    return (
        design.network.cni in POD_ADDRESSES_FROM_VPC and design.network.ip_family != IpFamily.IPV6
    )


def _count_pod_addresses(pool: NodePool, kind: InstanceType, pods: int, design: Design) -> int:
    """A node holds whole ENIs or prefixes, including a warm one. Its own address is not counted."""
    network = design.network
    if not keeps_warm_addresses(design):
        return 0
    is_separate = has_separate_pod_addresses(pool, design)
    # Auto Mode defaults to prefixes (Amazon EKS User Guide, auto-networking).
    if network.prefix_delegation or pool.kind == PoolKind.AUTO_MODE:
        in_prefixes = (ceil(pods / PREFIX_SIZE) + 1) * PREFIX_SIZE
        return in_prefixes + 1 if is_separate else in_prefixes  # the address of the second ENI
    enis = ceil(pods / max(1, kind.ipv4_per_eni - 1)) + 1
    if is_separate:
        return min(enis, kind.max_enis - 1) * kind.ipv4_per_eni
    return min(enis, kind.max_enis) * kind.ipv4_per_eni - 1


def count_fixed_addresses(design: Design, catalog: Catalog) -> Demand:
    """Count the addresses of the control plane, the load balancers and the VPC endpoints."""
    demand = _count_control_plane_addresses(design, catalog)
    created = () if uses_existing_endpoints(design) else design.network.endpoints
    endpoints = set(created) - GATEWAY_ENDPOINTS
    in_each_zone = Counter({Consumer.INTERNAL: len(endpoints)})
    for group in list_priced_groups(design):
        addresses = _count_balancer_addresses(group.kind, catalog)
        in_each_zone[_get_consumer(group.scheme)] += group.quantity * addresses
    for zone in zones_in_use(design):
        for consumer, addresses in in_each_zone.items():
            demand[zone, consumer] += addresses
    return demand


def _count_control_plane_addresses(design: Design, catalog: Catalog) -> Demand:
    if design.control_plane.managed:
        required = catalog.limit("eks.control_plane_subnet_free_ips").integer
        return Counter({(zone, Consumer.CONTROL_PLANE): required for zone in zones_in_use(design)})
    zones = control_plane_zones(design)
    members = (*zones, *etcd_zones(design)) if has_external_etcd(design) else zones
    demand: Demand = Counter((zone, Consumer.NODES) for zone in members)
    if kind := get_api_load_balancer_kind(design):
        consumer = _get_consumer(design.control_plane.api_scheme)
        for zone in dict.fromkeys(zones):
            demand[zone, consumer] += _count_balancer_addresses(kind, catalog)
    return demand


def _get_consumer(scheme: Scheme) -> Consumer:
    return Consumer.PUBLIC if scheme == Scheme.PUBLIC else Consumer.INTERNAL


def _count_balancer_addresses(kind: LoadBalancerKind, catalog: Catalog) -> int:
    """An NLB has one address in each AZ. The others take more as they scale."""
    return 1 if kind == LoadBalancerKind.NLB else catalog.limit("alb.subnet_free_ips").integer
