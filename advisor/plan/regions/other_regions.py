"""Plans resources in other Regions: backup copies and additional clusters.

`advisor.plan.traffic.replication` estimates the traffic that they cause.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from advisor.catalog import Catalog
from advisor.catalog.regions import zone_id_prefix
from advisor.model.design import Design
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.regions.standby import build_additional_cluster
from advisor.plan.resources import Resource, ResourceKind, ResourceRole, Resources
from advisor.plan.traffic.replication import (
    BACKUP_TRANSFER_PREFIX,
    POD_TRANSFER_PREFIX,
    backup_regions,
    list_additional_cluster_regions,
)

_GLOBAL_KINDS: Final = (ResourceKind.HOSTED_ZONE, ResourceKind.HEALTH_CHECK)


def plan_backup_copies(design: Design, here: Iterable[Resource]) -> list[Resource]:
    """Return a copy of the snapshots and etcd backups in ``here`` for each backup Region."""
    backups = [*_iter_backup_resources(design, here)]
    return [
        each._replace(name=f"{each.name}/{region}", region=region, depends_on=(each.name,))
        for region in backup_regions(design)
        for each in backups
    ]


def _iter_backup_resources(design: Design, here: Iterable[Resource]) -> Iterator[Resource]:
    for each in here:
        is_etcd_bucket = each.kind is ResourceKind.BUCKET and each.role is ResourceRole.ETCD
        if each.kind is ResourceKind.SNAPSHOT or (is_etcd_bucket and takes_etcd_backups(design)):
            yield each


def plan_all_regions(
    design: Design, catalog: Catalog, plan_cluster: Callable[[Design], Sequence[Resource]]
) -> Resources:
    """Return what ``plan_cluster`` plans for the primary cluster and for each additional one."""
    own = tuple(plan_cluster(design))
    other = build_additional_cluster(design, catalog)
    return Resources(own, _copy_to_regions(design, own if other is design else plan_cluster(other)))


def _copy_to_regions(design: Design, own: Sequence[Resource]) -> tuple[Resource, ...]:
    """Backup copies are not duplicated, and all Regions share the applications' DNS."""
    home, others = design.placement.region, list_additional_cluster_regions(design)
    found = []
    for region in others:
        for each in own:
            what, _, target = each.name.partition("/")
            if each.region or what == BACKUP_TRANSFER_PREFIX:
                continue
            if each.role is ResourceRole.INGRESS and each.kind in _GLOBAL_KINDS:
                continue
            name = _rename_for_region(each.name, home, region)
            if what == POD_TRANSFER_PREFIX:  # cross-Region traffic is symmetric
                name = f"{what}/{region}/{home if target == region else target}"
            elif name == each.name:
                name = f"{name}/{region}"
            zone = each.zone and _rename_for_region(each.zone, home, region)
            found.append(each._replace(name=name, region=region, zone=zone, depends_on=()))
    return tuple(found)


def _rename_for_region(name: str, home: str, region: str) -> str:
    """Rewrite the AZs in ``name`` for another Region, keeping their letters and numbers."""
    return name.replace(home, region).replace(zone_id_prefix(home), zone_id_prefix(region))
