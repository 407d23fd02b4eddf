"""Replaces an export's new instance groups, subnets and etcd members with copies of the owner's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from advisor.formats.editing.group_copies import (
    Identity,
    copy_sibling,
    differs_only_in_place,
    relabel,
    remove_keys,
)
from advisor.formats.kops.import_context import KopsClusterManifest, KopsInstanceGroup
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.values.zone_names import rename_for_zone

_RECORDED_BY_KOPS: Final = tuple(
    f"metadata.{key}" for key in ("creationTimestamp", "generation", "resourceVersion", "uid")
)
_LABELS: Final = ("nodeLabels", "cloudLabels", "taints", "zones")
_ZONAL_EGRESS: Final = ("eipalloc-", "nat-")


def copy_siblings(
    manifest: KopsClusterManifest, base: Sequence[Tree], ours: Sequence[Tree]
) -> list[Tree]:
    """Return the export ``ours`` with copies for what it adds to ``base``, in the owner's names."""
    cluster, *groups = ours
    spec, old = cluster["spec"], base[0]["spec"]
    zones = {subnet["name"]: subnet["zone"] for subnet in spec["subnets"]}
    identities = {group["metadata"]["name"]: _identify(group, zones) for group in groups}
    spec = spec | {
        "subnets": [_copy_subnet(manifest, old["subnets"], each) for each in spec["subnets"]],
        "etcdClusters": [
            _copy_members(manifest, old["etcdClusters"], each, identities)
            for each in spec["etcdClusters"]
        ],
    }
    exported = {group["metadata"]["name"]: group for group in base[1:]}
    copies = (
        _copy_group(manifest, exported, group, identities[group["metadata"]["name"]])
        for group in groups
    )
    return [cluster | {"spec": spec}, *copies]


def _identify(group: Tree, zones: Mapping[str, str]) -> Identity:
    zone, *others = {zones[name] for name in group["spec"]["subnets"]}
    return Identity(group["metadata"]["name"], "" if others else zone)


def _identify_stated(group: KopsInstanceGroup) -> Identity:
    return Identity(group.name, group.zones[0] if len(group.zones) == 1 else "")


def _copy_group(
    manifest: KopsClusterManifest, exported: Mapping[str, Tree], group: Tree, own: Identity
) -> Tree:
    if own.name in exported or any(each.name == own.name for each in manifest.groups):
        return group
    role = group["spec"]["role"]
    siblings = [
        each
        for each in manifest.groups_with_role(role)
        if each.name in exported
        and (
            role != "Node"
            or _identify_stated(each).pool == own.pool
            or differs_only_in_place(exported[each.name], group)
        )
    ]
    if not siblings:
        return group

    def rank(each: KopsInstanceGroup) -> tuple[bool, bool]:
        old = _identify_stated(each)
        is_alike = differs_only_in_place(exported[each.name], group)
        return old.pool == own.pool or _is_renamed(old, own), is_alike

    sibling = max(siblings, key=rank)
    copy = copy_sibling(sibling.view.value, exported[sibling.name], group)
    remove_keys(copy, _RECORDED_BY_KOPS)
    old, spec = _identify_stated(sibling), copy["spec"]
    spec |= {key: relabel(spec[key], old, own) for key in _LABELS if key in spec}
    spec["subnets"] = group["spec"]["subnets"]
    return copy


def _is_renamed(old: Identity, new: Identity) -> bool:
    zones = old.zone, new.zone
    return all(zones) and rename_for_zone(old.name, *zones, ()) == new.name


def _copy_subnet(manifest: KopsClusterManifest, exported: Sequence[Tree], subnet: Tree) -> Tree:
    stated = {each.name: each.view.value for each in manifest.subnets if each.view.value}
    siblings = [s for s in exported if s["type"] == subnet["type"] and s["name"] in stated]
    if subnet["name"] in stated or subnet in exported or not siblings:
        return subnet
    copy = copy_sibling(stated[siblings[-1]["name"]], siblings[-1], subnet)
    remove_keys(copy, ("publicIP", *(key for key in ("id", "ipv6CIDR") if key not in subnet)))
    if "egress" not in subnet and str(copy.get("egress")).startswith(_ZONAL_EGRESS):
        del copy["egress"]  # kops then creates a NAT gateway in the new AZ
    return copy


def _copy_members(
    manifest: KopsClusterManifest,
    exported: Sequence[Tree],
    cluster: Tree,
    identities: Mapping[str, Identity],
) -> Tree:
    def index_members(clusters: Any) -> dict[str, Tree]:
        same = (each for each in clusters if each.get("name") == cluster["name"])
        members = (member for each in same for member in list_nested_mappings(each, "etcdMembers"))
        return {str(member.get("instanceGroup")): dict(member) for member in members}

    stated = index_members(list_nested_mappings(manifest.spec.value, "etcdClusters"))
    old = index_members(exported)
    like = next((g for g in manifest.groups if g.name in stated and g.name in old), None)
    if like is None or not like.zones:
        return cluster
    members, taken = [], [str(member.get("name")) for member in stated.values()]
    for member in cluster["etcdMembers"]:
        group = member["instanceGroup"]
        if group in stated or group in old:
            members.append(member)
            continue
        name = str(stated[like.name].get("name"))
        taken.append(rename_for_zone(name, like.zones[0], identities[group].zone, taken))
        members.append(
            copy_sibling(stated[like.name], old[like.name], member) | {"name": taken[-1]}
        )
    return cluster | {"etcdMembers": members}
