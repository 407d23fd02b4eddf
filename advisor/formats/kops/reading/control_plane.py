"""Import of the control plane instance groups."""

from __future__ import annotations

from dataclasses import replace
from itertools import zip_longest
from typing import Final

from advisor.formats.kops.import_context import (
    KopsImportContext,
    KopsInstanceGroup,
    find_first_differing_value,
    get_imported_zones,
)
from advisor.formats.kops.reading.instances import read_instance_types, read_root_volume
from advisor.plan.layout import assign_zones_round_robin, deduplicate
from advisor.text import pluralize

_MAX_NODES: Final = 9
_UNIFORM_FIELDS: Final = ("machineType", "rootVolumeSize", "rootVolumeType", "rootVolumeEncryption")
_KEYS_BY_FIELD: Final = {
    "control_plane.instance_type": ("machineType",),
    "control_plane.root": (
        "rootVolumeType",
        "rootVolumeSize",
        "rootVolumeIops",
        "rootVolumeThroughput",
    ),
}


def read_control_plane(case: KopsImportContext) -> None:
    """Import the node settings of the design's ``control_plane``."""
    place = (*case.manifest.cluster.place, "spec")
    case.record.infer(
        "control_plane.managed", False, place, "kops creates a self-managed control plane"
    )
    groups = case.manifest.groups_with_role("ControlPlane")
    if not case.manifest.groups:
        _assume_default_control_plane(case)
    if not groups:
        return
    _read_node_count_and_zones(case, groups)
    _read_instance_settings(case, groups)
    _read_dedicated_api_servers(case)


def _assume_default_control_plane(case: KopsImportContext) -> None:
    """Handle a Cluster without instance groups: count nodes from etcd and assume the type."""
    for etcd in case.spec.get("etcdClusters").items():
        members = etcd.get("etcdMembers")
        nodes = {each.get("instanceGroup").text() for each in members.items()}
        if etcd.get("name").text() == "main" and 0 < len(nodes) <= _MAX_NODES:
            reason = (
                "the input has no instance groups; counted from the members of the main etcd "
                "cluster"
            )
            case.record.infer("control_plane.count", len(nodes), members.place, reason)
    usual = case.fact("kops.default_instance_type.control_plane")
    reason = "the input has no instance groups; the `kops create cluster` default is assumed"
    case.record.assume("control_plane.instance_type", usual, reason)


def _read_node_count_and_zones(
    case: KopsImportContext, groups: tuple[KopsInstanceGroup, ...]
) -> None:
    """Import the number of control plane nodes and their AZs, counting ``maxSize`` per group.

    The first node of each group is listed first, because etcd has one member per group.
    """
    nodes: list[tuple[str, ...]] = []
    for group in groups:
        most = group.spec.get("maxSize").whole()
        group.spec.get("minSize")
        count = max(1, min(most if most is not None else 1, _MAX_NODES))
        where = group.zones or get_imported_zones(case)
        nodes.append(assign_zones_round_robin(count, where))
    zones = [zone for turn in zip_longest(*nodes) for zone in turn if zone][:_MAX_NODES]
    reason = f"from {len(groups)} instance {pluralize('group', len(groups))} with role ControlPlane"
    case.record.infer("control_plane.count", len(zones), groups[0].spec.get("role").place, reason)
    all_zones = get_imported_zones(case)
    if tuple(zones) != assign_zones_round_robin(len(zones), all_zones):
        own = [zone for zone in zones if zone[:-1] == all_zones[0][:-1]]
        distinct = deduplicate(own)
        listed = (
            distinct
            if tuple(own) == assign_zones_round_robin(len(own), distinct or all_zones)
            else own
        )
        view = groups[0].spec.get("subnets")
        reason = "from the AZs of the control plane instance groups"
        case.record.infer("control_plane.zones", list(listed), view.place, reason)
    _map_exported_group_names(case, groups, zones)


def _map_exported_group_names(
    case: KopsImportContext, groups: tuple[KopsInstanceGroup, ...], zones: list[str]
) -> None:
    """Map the exporter's name for each control plane group to its name in the manifest."""
    seen: dict[str, int] = {}
    for group, zone in zip(groups, zones, strict=False):
        seen[zone] = seen.get(zone, 0) + 1
        suffix = f"-{seen[zone]}" if zones.count(zone) > 1 else ""
        case.names[f"control-plane-{zone}{suffix}"] = group.name


def _read_instance_settings(case: KopsImportContext, groups: tuple[KopsInstanceGroup, ...]) -> None:
    first = groups[0]
    usual = case.fact("kops.default_instance_type.control_plane")
    found = read_instance_types(first, usual)
    first_type = replace(found, value=found.value[0])
    case.record.put("control_plane.instance_type", first_type)
    for name, each in read_root_volume(case, first.spec, "control_plane").items():
        case.record.put(f"control_plane.root.{name}", each)
    _read_spot_setting(case, first)
    for key in _UNIFORM_FIELDS:
        other = find_first_differing_value(groups, key)
        if other is not None:
            case.record.record_unsupported(
                *other, "a design uses the same settings for all control plane nodes"
            )
    for path, keys in _KEYS_BY_FIELD.items():
        if any(find_first_differing_value(groups, key) for key in keys):
            case.record.mark_nonuniform(path)
    for group in groups[1:]:
        group.spec.get("role")
        group.spec.get("subnets").mark_all_read()
        group.spec.get("mixedInstancesPolicy").mark_all_read()
        for key in (*_UNIFORM_FIELDS, "rootVolumeIops", "rootVolumeThroughput"):
            group.spec.get(key)


def _read_spot_setting(case: KopsImportContext, group: KopsInstanceGroup) -> None:
    share = group.spec.get("mixedInstancesPolicy", "onDemandAboveBase")
    group.spec.get("mixedInstancesPolicy").mark_all_read()
    price = group.spec.get("maxPrice")
    if share.whole() == 0:
        case.record.infer("control_plane.spot", True, share.place, "onDemandAboveBase is 0")
    elif price.word():
        case.record.infer("control_plane.spot", True, price.place, "maxPrice is set")


def _read_dedicated_api_servers(case: KopsImportContext) -> None:
    groups = case.manifest.groups_with_role("APIServer")
    count = 0
    for i, group in enumerate(groups):
        size = group.spec.get("minSize").whole()
        count += size if size is not None else 1
        group.spec.get("role")
        case.names[f"apiserver-{i + 1}"] = group.name
    if groups:
        reason = (
            f"from {len(groups)} instance {pluralize('group', len(groups))} with role APIServer"
        )
        place = groups[0].spec.get("role").place
        case.record.infer("control_plane.dedicated_apiservers", count, place, reason)
