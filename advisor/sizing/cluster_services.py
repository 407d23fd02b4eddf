"""Sizes Karpenter, CoreDNS and the system nodes, which grow with the cluster.

They double in steps, so that a small change of the workload rarely restarts them.
"""

from __future__ import annotations

import math
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.infrastructure import ClusterDns

KARPENTER_CPU: Final = "autoscaling.karpenter.cpu_millicores"
KARPENTER_MEMORY: Final = "autoscaling.karpenter.memory_mib"
DNS_REPLICAS: Final = "network.dns.replicas"
DNS_MAX_REPLICAS: Final = "network.dns.max_replicas"
SERVICE_SIZE_FIELDS: Final = (KARPENTER_CPU, KARPENTER_MEMORY, DNS_REPLICAS, DNS_MAX_REPLICAS)

_LARGEST_SYSTEM_VCPUS: Final = 8


def choose_service_sizes(design: Design, catalog: Catalog) -> dict[str, int]:
    """Return the requests of Karpenter and the fewest CoreDNS replicas, by field."""
    if not _sizes_own_services(design):
        return {}
    per_replica = catalog.limit("coredns.vcpus_per_replica").integer
    replicas = _round_up_to_power_of_two(design.workload.cpu_requests_vcpus / per_replica)
    sizes = {DNS_REPLICAS: max(ClusterDns().replicas, replicas)}
    if uses_karpenter(design):
        scale = _compute_controller_scale(design, catalog)
        vcpus = min(scale, catalog.limit("karpenter.most_vcpus").integer)
        sizes |= {KARPENTER_CPU: 1000 * vcpus, KARPENTER_MEMORY: 1024 * scale}
    return sizes


def choose_dns_limit(design: Design, catalog: Catalog) -> dict[str, int]:
    """Return a limit that lets EKS scale CoreDNS for the largest size of the node groups."""
    if not _sizes_own_services(design):
        return {}
    nodes = vcpus = 0
    for pool in design.nodes.pools:
        if kind := catalog.instance_type(pool.instance_types[0]):
            nodes += pool.max
            vcpus += pool.max * kind.vcpus
    needed = max(
        nodes / catalog.limit("coredns.nodes_per_replica").integer,
        vcpus / catalog.limit("coredns.vcpus_per_replica").integer,
    )
    usual = ClusterDns().max_replicas
    return {DNS_MAX_REPLICAS: usual * _round_up_to_power_of_two(needed / usual)}


def count_least_system_vcpus(design: Design, catalog: Catalog) -> int:
    """Return the smallest system node. Most controllers request far less than they use at scale."""
    return min(2 * _compute_controller_scale(design, catalog), _LARGEST_SYSTEM_VCPUS)


def _sizes_own_services(design: Design) -> bool:
    """Auto Mode and kops size these themselves, and other tools have no setting for all of them."""
    return design.control_plane.managed and not uses_auto_mode(design)


def _compute_controller_scale(design: Design, catalog: Catalog) -> int:
    """A controller keeps every pod in memory."""
    pods = design.workload.pods * design.workload.peak_factor
    return _round_up_to_power_of_two(pods / catalog.limit("karpenter.pods_per_gib").integer)


def _round_up_to_power_of_two(number: float) -> int:
    return 1 << (max(1, math.ceil(number)) - 1).bit_length()
