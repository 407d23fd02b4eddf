"""Derive the design of the cluster in each additional Region."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from ipaddress import IPv4Network, ip_network
from typing import Any, Final

from advisor.catalog import Catalog
from advisor.decisions.patches.region_changes import build_region_change_patch
from advisor.errors import ExportError
from advisor.formats.exporting.bundle_model.buckets import add_bucket_suffix
from advisor.formats.exporting.bundle_model.routing import plan_routing
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.values.cidrs import PRIVATE_BLOCKS
from advisor.model.vocabulary import RegionMode, ServiceDns
from advisor.plan.network.pod_subnets import list_pod_subnets
from advisor.plan.regions.standby import build_additional_cluster
from advisor.plan.traffic.replication import list_additional_cluster_regions

_LONGEST_NAME: Final = 63
_SHARED_CIDR: Final = "100.64.0.0/10"
"""Any VPC can take a secondary CIDR from here."""
_USUAL_POD_CIDR: Final = "100.64.0.0/16"
_DEFAULT_CIDRS: Final = ("10.96.0.0/12", "172.17.0.0/16", "172.20.0.0/16")
"""Used by the default Service CIDRs of kubeadm and EKS, and by Docker's bridge network."""
_BUCKET_FIELDS: Final = (
    "provisioner.state_store",
    "identity.discovery_store",
    "platform.backup_bucket",
)


def derive_regional_designs(design: Design, catalog: Catalog) -> Iterator[Design]:
    """Yield a copy of ``design`` for each additional Region, as the cost estimate assumes.

    Each copy has a different name and buckets, and VPC CIDRs that overlap no other network of the
    design, so that the VPCs can be peered. It serves the same host names as the primary
    cluster, so it writes DNS records only if Route 53 routes between the two.

    Raises:
        ExportError: no free private CIDR is left.
    """
    sized, network = build_additional_cluster(design, catalog), design.network
    vpc_cidrs = (network.vpc_cidr, *network.additional_vpc_cidrs)
    has_pod_subnets = bool(list_pod_subnets(design))
    stated = (
        *vpc_cidrs,
        *network.peer_cidrs,
        *network.remote_networks,
        network.pod_cidr,
        network.service_cidr,
        # Only kops uses this CIDR, which by default covers all of the shared address space.
        network.pod_vpc_cidr if has_pod_subnets else network.non_masquerade_cidr,
        *_DEFAULT_CIDRS,
    )
    taken = [IPv4Network(cidr, strict=False) for cidr in stated if cidr and ":" not in cidr]
    for region in list_additional_cluster_regions(design):
        first, *others = (_reserve_cidr(cidr, taken) for cidr in vpc_cidrs if ":" not in cidr)
        stem = design.name[: _LONGEST_NAME - len(region) - 1].rstrip("-")
        is_routed = plan_routing(design, region) is not None
        changes: dict[str, Any] = {
            **build_region_change_patch(sized, region, None),
            "name": f"{stem}-{region}",
            "origin": {},
            "placement.region": region,
            "regions.mode": RegionMode.SINGLE,
            "regions.additional": [],
            "regions.backup_regions": [],
            "regions.standby_percent": None,
            "regions.dns_routing": is_routed,
            "network.vpc_cidr": first,
            "network.additional_vpc_cidrs": others,
            "load_balancing.dns": ServiceDns.EXTERNAL_DNS if is_routed else ServiceDns.MANUAL,
        }
        if has_pod_subnets:
            pod_cidr = network.pod_vpc_cidr or _USUAL_POD_CIDR
            changes["network.pod_vpc_cidr"] = _reserve_cidr(pod_cidr, taken, [_SHARED_CIDR])
            changes["network.pod_subnets"] = []
        for path in _BUCKET_FIELDS:
            if location := paths.get(design, path):
                changes[path] = add_bucket_suffix(location, region)
        yield paths.replace(sized, changes)


def _reserve_cidr(
    original: str, taken: list[IPv4Network], blocks: Sequence[str] = PRIVATE_BLOCKS
) -> str:
    """Return a free CIDR of the same size, in the same private range if possible."""
    wanted = IPv4Network(original, strict=False)
    ranges = sorted(map(IPv4Network, blocks), key=lambda each: not each.overlaps(wanted))
    for block in ranges:
        start = int(block.network_address)
        while start + wanted.num_addresses - 1 <= int(block.broadcast_address):
            candidate = IPv4Network((start, wanted.prefixlen), strict=False)
            ends = [int(each.broadcast_address) for each in taken if each.overlaps(candidate)]
            if not ends:
                taken.append(candidate)
                return str(candidate)
            start = max(*ends, int(candidate.broadcast_address)) + 1
    raise ExportError(
        f"No private /{ip_network(original, strict=False).prefixlen} CIDR is free for another VPC.",
        hint="Narrow network.peer_cidrs, or export a separate design for the Region.",
    )
