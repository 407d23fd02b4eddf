"""Estimates the cluster's internal cross-AZ and cross-Region traffic: etcd, API and backups.

The amounts are catalog assumptions and are small compared with application traffic. EKS does not
charge for control plane traffic.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import PoolKind, RegionMode, Tool
from advisor.plan.layout import (
    control_plane_zones,
    count_per_zone,
    deduplicate,
    etcd_zones,
    pool_zones,
)
from advisor.plan.provisioning import etcd_clusters, takes_etcd_backups
from advisor.plan.traffic.usage import get_usage
from advisor.text import pluralize

Amount = tuple[Decimal, str]
"""An amount in GB per month, and its calculation as text."""

BACKUP_TRANSFER_PREFIX: Final = "backups-to-region"
POD_TRANSFER_PREFIX: Final = "pods-to-region"
"""The name prefixes of cross-Region transfer resources."""

_NOTHING: Amount = (Decimal(0), "")
_ONE_CLUSTER = (RegionMode.SINGLE, RegionMode.BACKUP_COPY)


def estimate_etcd_cross_az_traffic(design: Design, catalog: Catalog) -> Amount:
    """Return the leader's cross-AZ traffic to its followers, averaged over all possible leaders."""
    zones = etcd_zones(design)
    different, pairs = _count_cross_az_pairs(zones, zones)
    if not different:
        return _NOTHING
    each = catalog.limit("traffic.etcd_gb_per_follower").number
    followers = len(zones) - 1
    # Exclude the pairs of a member with itself, which leaves the leader-follower pairs.
    pairs -= len(zones)
    gb = each * followers * different / pairs
    return (
        gb,
        (
            f"{followers} etcd {pluralize('follower', followers)} x {each} GB x "
            f"{different}/{pairs} cross-AZ"
        ),
    )


def estimate_api_cross_az_traffic(design: Design, catalog: Catalog) -> Amount:
    """Return the cross-AZ traffic between nodes and self-managed API servers."""
    nodes = [
        zone
        for pool in design.nodes.pools
        if pool.kind != PoolKind.FARGATE
        for zone, count in count_per_zone(pool.desired, pool_zones(pool, design)).items()
        for _ in range(count)
    ]
    different, pairs = _count_cross_az_pairs(nodes, control_plane_zones(design))
    if not different:
        return _NOTHING
    each = catalog.limit("traffic.api_gb_per_node").number
    gb = each * len(nodes) * different / pairs
    return (
        gb,
        (
            f"{len(nodes)} {pluralize('node', len(nodes))} x {each} GB x {different}/{pairs} "
            f"cross-AZ"
        ),
    )


def estimate_cross_region_traffic(design: Design, catalog: Catalog) -> list[tuple[str, Amount]]:
    """Return the backup and pod traffic to each other Region, with names that end in the Region."""
    backups, pods = (
        _estimate_backup_copy_traffic(design, catalog),
        _estimate_cross_region_pod_traffic(design, catalog),
    )
    found = [
        *((f"{BACKUP_TRANSFER_PREFIX}/{region}", backups) for region in backup_regions(design)),
        *(
            (f"{POD_TRANSFER_PREFIX}/{region}", pods)
            for region in list_additional_cluster_regions(design)
        ),
    ]
    return [(name, amount) for name, amount in found if amount[0]]


def backup_regions(design: Design) -> tuple[str, ...]:
    """Return the other Regions that store backup copies."""
    if design.regions.mode == RegionMode.SINGLE:
        return ()
    home = design.placement.region
    return tuple(each for each in deduplicate(design.regions.backup_regions or ()) if each != home)


def replicates_etcd_bucket(design: Design) -> bool:
    """Return whether the export replicates the backup bucket, which requires S3 Versioning."""
    is_exported = design.provisioner.tool in (Tool.KOPS, Tool.CAPA) and not design.origin.assumed
    return is_exported and bool(backup_regions(design))


def _estimate_backup_copy_traffic(design: Design, catalog: Catalog) -> Amount:
    """Return the monthly data copied to a backup Region: snapshot changes and full etcd backups."""
    gb, parts = Decimal(0), []
    change = design.storage.snapshot_change_percent
    if design.storage.snapshots and design.workload.stateful_gib and change:
        gb += Decimal(design.workload.stateful_gib) * change / 100
        parts.append(f"{change}% of {design.workload.stateful_gib} GiB of volumes")
    backup = design.etcd.backup
    if takes_etcd_backups(design) and etcd_zones(design):
        minutes = catalog.limit("time.hours_per_month").number * 60
        copies = int(minutes / backup.interval_minutes) * len(etcd_clusters(design))
        size = catalog.limit("etcd.snapshot_gb").number
        gb += copies * size
        parts.append(f"{copies} etcd backups x {size} GB")
    return gb, " + ".join(parts)


def list_additional_cluster_regions(design: Design) -> tuple[str, ...]:
    """Return the other Regions that run an active or standby cluster."""
    if design.regions.mode in _ONE_CLUSTER:
        return ()
    home = design.placement.region
    return tuple(each for each in deduplicate(design.regions.additional) if each != home)


def _estimate_cross_region_pod_traffic(design: Design, catalog: Catalog) -> Amount:
    share = catalog.limit("traffic.inter_region_share").number
    total = get_usage(design, "east_west_gb_month")
    return share * total, f"{total} GB pod-to-pod x {share} cross-Region share"


def _count_cross_az_pairs(some: Sequence[str], others: Sequence[str]) -> tuple[int, int]:
    """Return the number of cross-AZ pairs between the two lists, and the number of all pairs."""
    pairs = len(some) * len(others)
    same = sum(others.count(zone) for zone in some)
    return pairs - same, pairs
