"""The design changes that can help against a failure. Trying them shows which ones do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.addons.capacity import list_static_pools
from advisor.catalog import Catalog
from advisor.catalog.instance_types import add_spot_substitutes
from advisor.changes import Change
from advisor.changes.update_behavior import get_update_behavior, keep_control_plane_zones
from advisor.decisions.patches.geographies import suggest_second_region
from advisor.decisions.patches.region_changes import default_zones, make_region_mode_patcher
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.existing_egress import list_fixed_subnets
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ApplicationVolume,
    LoadBalancerKind,
    RegionMode,
    ServiceDns,
)
from advisor.plan.layout import control_plane_zones, deduplicate
from advisor.plan.nodes.node_groups import launches_for_pods
from advisor.plan.nodes.zone_capacity import loses_autoscaler
from advisor.plan.provisioning import uses_single_nat_gateway
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.plan.traffic.replication import list_additional_cluster_regions

_ZONES: Final = 3
_MEMBERS: Final = 3


@dataclass(frozen=True, slots=True)
class Remedy(Change):
    """A design change that may help against a failure."""

    priced: bool = True
    """False if the cost estimate does not reflect what the change costs."""


def iter_remedies(design: Design, catalog: Catalog) -> Iterator[Remedy]:
    """Yield every change that applies to ``design``, apart from more nodes."""
    yield from _iter_layout_remedies(design, catalog)
    yield from _iter_network_remedies(design)
    for pool in design.nodes.pools:
        yield from _iter_spot_remedies(pool, design, catalog)
    yield from _iter_application_remedies(design)


def build_minimum_size_remedy(pool: NodePool, size: int, design: Design) -> Remedy:
    """Return the change that keeps ``size`` nodes of ``pool`` running."""
    where = f"nodes.pools[{pool.name}]"
    changes: dict[str, Any] = {
        f"{where}.min": size,
        f"{where}.desired": max(size, pool.desired),
        f"{where}.max": max(size, pool.max),
    }
    exceeds_max = size > pool.max
    if not launches_for_pods(pool, design):
        bounds = "minimum and maximum" if exceeds_max else "minimum"
        title = f"a {bounds} of {size} nodes in {pool.name}"
        return Remedy(title, changes)
    # A NodePool has no minimum size, and its maximum is assumed if it sets no limits.
    title = f"placeholder pods that keep {size} nodes in NodePool {pool.name}"
    if exceeds_max and not is_assumed(design.origin.assumed, f"{where}.max"):
        title += ", with higher limits"
    return Remedy(title, changes | {f"{where}.placeholder_pods": True})


def _iter_layout_remedies(design: Design, catalog: Catalog) -> Iterator[Remedy]:
    region, plane = design.placement.region, design.control_plane
    offered = len(catalog.book(region).zone_ids) or _ZONES
    zones = deduplicate(design.placement.zones)
    if not design.network.subnets:  # listed subnets would have to be created first
        zones = deduplicate([*zones, *default_zones(region, min(_ZONES, offered))])
        zones = zones[: max(_ZONES, len(set(design.placement.zones)))]
    spread = _build_zone_changes(design, zones)
    if not spread:
        zones = deduplicate(design.placement.zones)
    if len(worker_zones(design)) < min(_ZONES, len(zones)):
        pinned: dict[str, Any] = {
            f"nodes.pools[{pool.name}].zones": [] for pool in design.nodes.pools if pool.zones
        }
        count = "three" if len(zones) >= _ZONES else "two"
        yield Remedy(f"{count} AZs" if spread else f"nodes in {count} AZs", spread | pinned)
    elif any(loses_autoscaler(design, (zone,)) for zone in zones):
        host = list_static_pools(design)[0]
        nodes = build_minimum_size_remedy(host, max(2, host.min), design).values
        title = f"nodes for the autoscaler in several AZs, in {host.name}"
        yield Remedy(title, {**nodes, f"nodes.pools[{host.name}].zones": []})
    if not plane.managed and len(set(control_plane_zones(design))) < _MEMBERS <= len(zones):
        members = {"control_plane.count": _MEMBERS, "etcd.members": _MEMBERS}
        placed = {"control_plane.zones": list(zones[:_MEMBERS]), "etcd.zones": []}
        yield Remedy("three control plane nodes in three AZs", spread | members | placed)
    if not plane.managed and plane.count < _MEMBERS:
        members = {"control_plane.count": _MEMBERS, "etcd.members": _MEMBERS}
        yield Remedy("three control plane nodes", members)
    elif not plane.managed and design.etcd.members < _MEMBERS:
        yield Remedy("three etcd members", {"etcd.members": _MEMBERS})
    if not plane.managed and plane.spot:
        yield Remedy("On-Demand control plane nodes", {"control_plane.spot": False})
    yield from _iter_region_remedies(design)


def _iter_region_remedies(design: Design) -> Iterator[Remedy]:
    if not list_additional_cluster_regions(design):
        region = design.placement.region
        second = (*(design.regions.backup_regions or ()), suggest_second_region(region))[0]
        standby = {"regions.mode": "warm-standby", "regions.additional": [second]}
        copies = {"regions.backup_regions": [*(design.regions.backup_regions or (second,))]}
        defaults = make_region_mode_patcher(RegionMode.WARM_STANDBY)(design)
        yield Remedy(f"a warm standby in {second}", defaults | copies | standby)
    elif not design.regions.dns_routing or design.load_balancing.dns != ServiceDns.EXTERNAL_DNS:
        routing = {"regions.dns_routing": True, "load_balancing.dns": "external-dns"}
        yield Remedy("Route 53 routing between the Regions", routing)


def _build_zone_changes(design: Design, zones: Sequence[str]) -> dict[str, Any]:
    """Return the changes that give ``design`` these AZs; none if it has or cannot take them."""
    if set(zones) == set(design.placement.zones):
        return {}
    changes: dict[str, Any] = {"placement.zones": list(zones)}
    if not is_imported(design) or len(set(design.placement.zones)) < 2:
        return changes
    placement = design.placement.model_copy(update={"zones": tuple(zones)})
    wider = design.model_copy(update={"placement": placement})
    wider = keep_control_plane_zones(design, wider, design.provisioner.tool)
    if wider.control_plane.subnet_zones != design.control_plane.subnet_zones:
        changes["control_plane.subnet_zones"] = list(wider.control_plane.subnet_zones)
    is_fixed = any(get_update_behavior(design, wider, path).is_never_applied for path in changes)
    return {} if is_fixed else changes


def _iter_network_remedies(design: Design) -> Iterator[Remedy]:
    if uses_single_nat_gateway(design) and not list_fixed_subnets(design):
        unshare = {"network.nat.gateway_id": None} if design.network.nat.gateway_id else {}
        yield Remedy("a NAT gateway in each AZ", {"network.nat.mode": "per-zone", **unshare})
    if design.control_plane.managed and not design.control_plane.zonal_shift:
        yield Remedy("zonal shift", {"control_plane.zonal_shift": True})
    balancing = design.load_balancing
    if balancing.kind == LoadBalancerKind.NLB and not balancing.cross_zone:
        yield Remedy("cross-zone load balancing", {"load_balancing.cross_zone": True})
    if not design.security.image_mirror:
        yield Remedy("a mirror of the add-on images", {"security.image_mirror": True}, priced=False)


def _iter_spot_remedies(pool: NodePool, design: Design, catalog: Catalog) -> Iterator[Remedy]:
    if not pool.spot_percent:
        return
    where = f"nodes.pools[{pool.name}]"
    if len(set(pool.instance_types)) == 1:
        types = add_spot_substitutes(pool.instance_types[:1], design.placement.region, catalog)
        if len(types) > 1:
            changes = {f"{where}.instance_types": types}
            yield Remedy(f"{len(types)} instance types in {pool.name}", changes)
    yield Remedy(f"On-Demand nodes in {pool.name}", {f"{where}.spot_percent": 0})


def _iter_application_remedies(design: Design) -> Iterator[Remedy]:
    if design.network.dns.replicas < 2:
        yield Remedy("a second CoreDNS replica", {"network.dns.replicas": 2})
    if design.workload.shapes:  # only the manifests can change loaded workloads
        return
    for application in design.workload.applications:
        name, replicas = application.name, application.replicas
        changes: dict[str, Any] = {}
        if application.volume == ApplicationVolume.EBS:
            if replicas < _MEMBERS or not application.replicated:
                changes = {"replicas": max(_MEMBERS, replicas), "replicated": True}
        elif replicas < 2 and not application.daemonset:
            changes = {"replicas": 2}
        if changes:
            title = f"{changes['replicas']} replicas of {name}"
            title += " that replicate its data" if "replicated" in changes else ""
            changes["zone_spread"] = True
            paths = {f"workload.applications[{name}].{key}": v for key, v in changes.items()}
            yield Remedy(title, paths, priced=False)  # a design has no requests per application
