"""Patches that update dependent fields when the region or Availability Zones change."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Final, NamedTuple

from advisor.catalog import bundled
from advisor.catalog.instance_types import substitute_types
from advisor.decisions.decision import Value
from advisor.decisions.patches.dependent_changes import (
    Patch,
    get_node_group_field_path,
    patch_all_node_groups,
)
from advisor.decisions.patches.geographies import find_geography, suggest_second_region
from advisor.model.derived_fields import is_derived
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import EtcdTopology, PoolKind, RegionMode

STANDBY_PERCENT: Final = 25
"""Enough to keep every application running and to take the first requests. A judgment."""
FAILOVER_SETTINGS: Final = ("regions.standby_percent", "regions.dns_routing")
"""A multi-Region strategy only suggests these."""

_MOST_ZONES: Final = 3


def default_zones(region: str, count: int) -> list[str]:
    """Return the first ``count`` AZ names of a region, up to three."""
    return list_zone_names(region, min(max(count, 1), _MOST_ZONES))


def describe_zone_limit(region: str) -> str:
    """Say that a Region has too few AZs for a quorum; empty if it has enough."""
    zones = default_zones(region, _MOST_ZONES)
    if len(zones) == _MOST_ZONES:
        return ""
    return (
        f"Newer accounts have only {len(zones)} AZs in {region}, so an AZ outage can take the "
        "quorum of self-managed etcd or a replicated database."
    )


def find_unused_zone(design: Design) -> str:
    """Return the first AZ of the design's region that the design does not use."""
    region = design.placement.region
    return next(z for z in default_zones(region, 3) if z not in design.placement.zones)


def build_region_change_patch(design: Design, region: Value, _: NodePool | None) -> Patch:
    """Build the patch that moves a design to ``region``, keeping the AZ count and order.

    Region-specific values (AZ IDs, subnets, VPC, NAT gateway and KMS key) are cleared. Instance
    types and backup regions are substituted, as `describe_region_change` reports.
    """
    if region == design.placement.region:
        return {}
    zones = default_zones(region, len(design.placement.zones))
    old = design.placement.region
    old_zones = default_zones(old, _MOST_ZONES)
    if len(old_zones) < _MOST_ZONES:  # the letters vary by account
        old_zones = list(design.placement.zones)

    def moved(names: Iterable[str]) -> list[str]:
        renamed = dict(zip(old_zones, zones, strict=False))
        return [renamed[name] for name in names if name in renamed]

    patch: Patch = {
        "placement.zones": zones,
        "placement.zone_ids": {},
        "control_plane.zones": moved(design.control_plane.zones),
        "control_plane.subnet_zones": [],
        "etcd.zones": moved(design.etcd.zones),
        "network.subnets": [],
        "network.pod_subnets": [],
        "network.vpc_id": None,
        "network.vpc_has_public_subnets": None,
        "network.nat.gateway_id": None,
        "security.kms_key": None,
        "regions.additional": list(_move_standbys(design, region).values()),
    }
    if design.regions.backup_regions is not None:
        patch["regions.backup_regions"] = list(
            dict.fromkeys(_move_backups(design, region).values())
        )
    for field in _list_instance_fields(design):
        types, _substitutions = substitute_types(field.types, region, field.zone_count, bundled())
        if types != field.types:
            patch[field.path] = list(types) if field.is_list else types[0]
    return patch | patch_all_node_groups(design, lambda pool: {"zones": moved(pool.zones)})


def describe_region_change(design: Design, region: str) -> list[str]:
    """Describe how a move to `region` affects instance types, the VPC and backup regions."""
    if region == design.placement.region:
        return []
    notes = [
        note
        for field in _list_instance_fields(design)
        for note in _describe_substitutions(field, region)
    ]
    if design.network.vpc_id:
        notes.append(
            f"Your VPC is in {design.placement.region}, so the design now creates a new one."
        )
    if len(design.placement.zones) >= _MOST_ZONES and (limit := describe_zone_limit(region)):
        notes.append(limit)
    for before, after in _move_backups(design, region).items():
        if find_geography(after) != find_geography(region):
            notes.append(
                f"Backups are copied to {after}, outside the geography of {region}. "
                "Check regions.backup_regions against your data residency rules."
            )
        elif after != before:
            notes.append(f"Backups are copied to {after} instead of {before}.")
    return list(dict.fromkeys(notes))


class _InstanceField(NamedTuple):
    """A design field that names instance types."""

    label: str
    path: str
    types: tuple[str, ...]
    zone_count: int
    is_list: bool = False


def _list_instance_fields(design: Design) -> Iterator[_InstanceField]:
    zone_count = min(len(design.placement.zones), _MOST_ZONES)
    if not design.control_plane.managed:
        types = (design.control_plane.instance_type,)
        yield _InstanceField("Control plane", "control_plane.instance_type", types, zone_count)
    if design.etcd.topology == EtcdTopology.DEDICATED:
        yield _InstanceField("etcd", "etcd.instance_type", (design.etcd.instance_type,), zone_count)
    for pool in design.nodes.pools:
        if pool.kind != PoolKind.FARGATE:
            yield _InstanceField(
                label=f'Node group "{pool.name}"',
                path=get_node_group_field_path(design, pool, "instance_types"),
                types=pool.instance_types,
                zone_count=len(pool.zones) or zone_count,
                is_list=True,
            )


def _describe_substitutions(field: _InstanceField, region: str) -> Iterator[str]:
    types, substitutions = substitute_types(field.types, region, field.zone_count, bundled())
    for original, replacement in substitutions:
        where = f"enough AZs of {region}" if bundled().book(region).offered_in(original) else region
        if replacement is not None:
            outcome = f"using {replacement} instead"
        elif original in types:
            outcome = "it has no equivalent there, so choose another instance type"
        else:
            outcome = "removed it from the list"
        yield f"{field.label}: {original} is not offered in {where}; {outcome}."


def _move_standbys(design: Design, region: str) -> dict[str, str]:
    """Map the region of each further cluster to the one that replaces it."""
    additional = design.regions.additional
    if is_derived(design, "regions.additional"):  # the next derivation would choose it anyway
        return dict.fromkeys(additional, suggest_second_region(region))
    return {name: design.placement.region if name == region else name for name in additional}


def _move_backups(design: Design, region: str) -> dict[str, str]:
    """Map each backup region to the one that replaces it when the cluster moves to `region`."""
    old, geography = design.placement.region, find_geography(region)
    standbys = _move_standbys(design, region)
    is_chosen = not is_derived(design, "regions.backup_regions")

    def move(backup: str) -> str:
        if backup in standbys:  # a standby cluster needs its copy of the data wherever it runs
            return standbys[backup]
        target = old if backup == region else backup
        if is_chosen and find_geography(target) == geography:
            return target
        return suggest_second_region(region)

    return {backup: move(backup) for backup in design.regions.backup_regions or ()}


def build_zone_change_patch(design: Design, zones: Value, _: NodePool | None) -> Patch:
    """Build the patch that removes all references to AZs that are no longer selected."""
    gone = set(design.placement.zones) - set(zones)

    def kept(names: Iterable[str]) -> list[str]:
        return [name for name in names if name not in gone]

    patch: Patch = {
        "control_plane.zones": kept(design.control_plane.zones),
        "etcd.zones": kept(design.etcd.zones),
        "placement.zone_ids": {
            name: zone_id for name, zone_id in design.placement.zone_ids.items() if name not in gone
        },
        "network.subnets": [
            subnet.model_dump(mode="json")
            for subnet in design.network.subnets
            if subnet.zone not in gone
        ],
        "network.pod_subnets": [
            subnet.model_dump(mode="json")
            for subnet in design.network.pod_subnets
            if subnet.zone not in gone
        ],
    }
    if not gone.isdisjoint(design.control_plane.subnet_zones):
        patch["control_plane.subnet_zones"] = []  # only a new cluster can leave such an AZ
    for pool in design.nodes.pools:
        patch[get_node_group_field_path(design, pool, "zones")] = kept(pool.zones)
    return patch


def make_region_mode_patcher(mode: RegionMode) -> Callable[[Design], Patch]:
    """Return a patch builder that suggests the extra regions that ``mode`` requires."""

    def patch_of(design: Design) -> Patch:
        other = suggest_second_region(design.placement.region)
        patch: Patch = {}
        if mode in (RegionMode.SINGLE, RegionMode.BACKUP_COPY):
            patch["regions.additional"] = []
        elif not design.regions.additional:
            patch["regions.additional"] = [other]
        if mode != RegionMode.SINGLE and not design.regions.backup_regions:
            patch["regions.backup_regions"] = [other]
        return patch | _suggest_failover_settings(design, mode)

    return patch_of


def _suggest_failover_settings(design: Design, mode: RegionMode) -> Patch:
    regions = design.regions
    patch: Patch = {}
    if mode == regions.mode:  # the same answer leaves a stored design as it is
        return patch
    if mode != RegionMode.WARM_STANDBY:
        patch["regions.standby_percent"] = None
    elif regions.standby_percent is None:
        patch["regions.standby_percent"] = STANDBY_PERCENT
    if mode not in (RegionMode.WARM_STANDBY, RegionMode.INDEPENDENT):
        patch["regions.dns_routing"] = None
    elif regions.dns_routing is None:
        patch["regions.dns_routing"] = True
    return patch
