"""Find what the new files of a folder do to nodes and data, whatever made them differ."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import reduce
from typing import Any, Final, NamedTuple, TypeVar

from advisor.formats.exporting.addon_versions import read_addon_versions
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.written_resources import WrittenGroup, WrittenResources, read_written_resources
from advisor.model.design import Design
from advisor.versions import parse_version

_T = TypeVar("_T")
_CONTROL_PLANE_GROUPS: Final = frozenset({"control-plane", "etcd"})


class Count(NamedTuple):
    """A number in the earlier files and in the new ones."""

    before: int
    after: int


class FileEffects(NamedTuple):
    """What applying the new files does to a cluster that runs the earlier ones."""

    replaced_groups: tuple[str, ...] = ()
    """The node groups whose nodes are replaced or removed, by their name in the design."""
    added_groups: tuple[str, ...] = ()
    nodes: Count | None = None
    """The worker nodes that all groups start with, if that changes."""
    placeholders: Count | None = None
    """The placeholder pods, if only their number changes."""
    deleted_stores: tuple[str, ...] = ()
    unread_files: tuple[str, ...] = ()
    """The files whose effects are unknown."""
    older_version: str = ""
    """The Kubernetes version of the new files, if the earlier ones had a later one."""
    is_overridden: bool = False
    """Whether the user's edits that stay in the folder give it other nodes than the design has."""
    overridden_nodes: Count | None = None
    """The worker nodes of the design, and those with the edits."""
    addon_releases: tuple[str, ...] = ()
    """Each add-on that gets another release, with both versions."""
    resizes_placeholders: bool = False
    """Whether the placeholder pods get other requests. ``placeholders`` is then None."""
    spare_vcpus: Count | None = None
    """The vCPUs that placeholder pods reserve for an AZ outage, if that is what changes."""
    resized_groups: tuple[tuple[str, Count], ...] = ()
    """The node groups that stay, and start with another number of nodes."""
    kops_release: str = ""
    """The release that the files are for, if the earlier ones were for another."""
    unsupported_addons: tuple[str, ...] = ()
    """The add-ons that have no release for the new Kubernetes version."""
    kops_settings: tuple[str, ...] = ()
    """The changed paths in the spec of a kops Cluster, any of which may replace every node."""

    @property
    def has_effects(self) -> bool:
        """Whether anything is known to happen to nodes or data."""
        without_remarks = self._replace(
            unread_files=(),
            is_overridden=False,
            overridden_nodes=None,
            addon_releases=(),
            kops_settings=(),
        )
        return without_remarks != FileEffects()


def find_file_effects(
    earlier: Sequence[Mapping[str, str]], new: Mapping[str, str], designs: Sequence[Design]
) -> FileEffects:
    """Compare the text of the files with each ``earlier`` version. A merge has two of those.

    Args:
        designs: The new design and the earlier one, whose names the node groups get.
    """
    names = _GroupNames(designs)
    parts = []
    for old in earlier:
        if old == new:
            continue
        parts.append(FileEffects(addon_releases=tuple(_compare_addon_releases(old, new))))
        for folder in _list_cluster_folders(old):
            before, after = _read_cluster(old, folder), _read_cluster(new, folder)
            parts.append(_compare_cluster(before, after, names, folder))
    return reduce(_combine_effects, parts, FileEffects())


def _combine_effects(first: FileEffects, second: FileEffects) -> FileEffects:
    """Join the results of two comparisons. Where only one value fits, the first one counts."""
    return FileEffects(
        replaced_groups=_unite(first.replaced_groups, second.replaced_groups),
        added_groups=_unite(first.added_groups, second.added_groups),
        resized_groups=_unite(first.resized_groups, second.resized_groups),
        deleted_stores=_unite(first.deleted_stores, second.deleted_stores),
        unread_files=_unite(first.unread_files, second.unread_files),
        addon_releases=_unite(first.addon_releases, second.addon_releases),
        kops_settings=_unite(first.kops_settings, second.kops_settings),
        nodes=first.nodes or second.nodes,
        placeholders=first.placeholders or second.placeholders,
        resizes_placeholders=first.resizes_placeholders or second.resizes_placeholders,
        spare_vcpus=first.spare_vcpus or second.spare_vcpus,
        older_version=first.older_version or second.older_version,
    )


def _compare_addon_releases(old: Mapping[str, str], new: Mapping[str, str]) -> Iterator[str]:
    """Yield "NAME OLD -> NEW" for each add-on whose version changes."""
    before = read_addon_versions(lambda name: old.get(name, ""))
    for addon, version in read_addon_versions(lambda name: new.get(name, "")).items():
        if version and before.get(addon) and before[addon] != version:
            yield f"{addon} {before[addon]} -> {version}"


def _unite(first: Iterable[_T], second: Iterable[_T]) -> tuple[_T, ...]:
    """Return the items of both in order, without repetitions."""
    return tuple(dict.fromkeys((*first, *second)))


def _list_cluster_folders(files: Iterable[str]) -> list[str]:
    """Return the path prefix of each cluster in an export."""
    return sorted({"", *map(_get_cluster_folder, files)})


def _get_cluster_folder(name: str) -> str:
    """Return the prefix ``regions/NAME/`` of a standby's file, or "" for the primary cluster."""
    return f"{REGIONS_FOLDER}{name.split('/')[1]}/" if name.startswith(REGIONS_FOLDER) else ""


def _read_cluster(files: Mapping[str, str], folder: str) -> WrittenResources:
    """Read the node groups and data stores from the files of one cluster."""
    file_names = (name for name in files if _get_cluster_folder(name) == folder)
    return read_written_resources({name.removeprefix(folder): files[name] for name in file_names})


class _GroupNames:
    """Maps the name of a node group in the files back to its name in the design.

    The tools add an AZ, a digest or the cluster to a group's name, or change its case.
    """

    def __init__(self, designs: Sequence[Design]) -> None:
        names = {pool.name for design in designs for pool in design.nodes.pools}
        names |= _CONTROL_PLANE_GROUPS
        self._longest_first = sorted(names, key=lambda name: (-len(name), name))
        self._cluster = _normalize_name(designs[0].name)

    def find(self, written: str) -> str:
        """Return the design's name for a group, or ``written`` if no design has that group."""
        full_name = _normalize_name(written)
        for spelling in (full_name.removeprefix(self._cluster), full_name):
            for name in self._longest_first:
                if spelling.startswith(_normalize_name(name)):
                    return name
        return written


def _normalize_name(name: str) -> str:
    """Reduce a name to lowercase letters and digits."""
    return re.sub(r"[^a-z0-9]", "", name.lower())


def _compare_cluster(
    old: WrittenResources, new: WrittenResources, names: _GroupNames, folder: str
) -> FileEffects:
    """Return the effects on the one cluster whose files are in ``folder``."""
    if unread := (*old.unread_files, *new.unread_files):
        return FileEffects(unread_files=tuple(folder + name for name in unread))
    in_region = f" in {folder.rstrip('/')}" if folder else ""
    replaced = [
        names.find(group.name) + in_region
        for key, group in old.groups.items()
        if key not in new.groups or _replaces_nodes(group, new.groups[key])
    ]
    earlier_names = {names.find(group.name) for group in old.groups.values()}
    new_names = [names.find(group.name) for group in new.groups.values()]
    deleted = sorted(old.data_stores - new.data_stores - new.retained_stores)
    resized = [(name + in_region, count) for name, count in _compare_sizes(old, new, names)]
    return _compare_placeholders(old, new)._replace(
        replaced_groups=tuple(replaced),
        added_groups=tuple(name + in_region for name in new_names if name not in earlier_names),
        resized_groups=tuple(resized),
        nodes=_compare_worker_totals(old, new, names),
        deleted_stores=tuple(store + in_region for store in deleted),
        older_version=new.version if _is_older(new.version, old.version) else "",
        kops_settings=tuple(path + in_region for path in _compare_kops_settings(old, new)),
    )


def _compare_worker_totals(
    old: WrittenResources, new: WrittenResources, names: _GroupNames
) -> Count | None:
    """Return the number of worker nodes, if it changes."""
    # A NodePool has no number of nodes, so the totals would mislead if one comes or goes.
    old_node_pools = {key for key, group in old.groups.items() if group.nodes is None}
    new_node_pools = {key for key, group in new.groups.items() if group.nodes is None}
    nodes = Count(_count_workers(old, names), _count_workers(new, names))
    if old_node_pools != new_node_pools or nodes.before == nodes.after:
        return None
    return nodes


def _compare_placeholders(old: WrittenResources, new: WrittenResources) -> FileEffects:
    """Return how the placeholder pods change: in reserved vCPUs, else in size, else in number."""
    if old.placeholders == new.placeholders:
        return FileEffects()
    if vcpus := _compare_spare_vcpus(old, new):
        return FileEffects(spare_vcpus=vcpus)
    for name in old.placeholders.keys() & new.placeholders.keys():
        if old.placeholders[name].requests != new.placeholders[name].requests:
            return FileEffects(resizes_placeholders=True)
    before = sum(pods.replicas for pods in old.placeholders.values())
    after = sum(pods.replicas for pods in new.placeholders.values())
    return FileEffects(placeholders=Count(before, after))


def _compare_kops_settings(old: WrittenResources, new: WrittenResources) -> list[str]:
    """Return the paths that differ in the spec of the kops Cluster."""
    if old.version != new.version:
        return []  # every node is known to be replaced
    before, after = old.kops_settings, new.kops_settings
    return [path for path in before | after if before.get(path) != after.get(path)]


def _compare_sizes(
    old: WrittenResources, new: WrittenResources, names: _GroupNames
) -> Iterator[tuple[str, Count]]:
    """Yield the name and the node counts of each group that stays but changes in size."""
    before, after = _count_nodes(old, names), _count_nodes(new, names)
    for name, nodes in before.items():
        if after.get(name, nodes) != nodes:
            yield name, Count(nodes, after[name])


def _count_nodes(resources: WrittenResources, names: _GroupNames) -> Counter[str]:
    """Return the initial number of nodes of each group, summed over its AZs."""
    nodes = Counter[str]()
    for group in resources.groups.values():
        if group.nodes is not None:
            nodes[names.find(group.name)] += group.nodes
    return nodes


def _count_workers(resources: WrittenResources, names: _GroupNames) -> int:
    """Return the initial number of nodes without the control plane and etcd."""
    nodes = _count_nodes(resources, names)
    return sum(count for name, count in nodes.items() if name not in _CONTROL_PLANE_GROUPS)


def _compare_spare_vcpus(old: WrittenResources, new: WrittenResources) -> Count | None:
    """Return the vCPUs that placeholder pods reserve, if that figure describes the whole change.

    It does not if the pods that keep whole nodes running change, since they request almost no CPU.
    """
    old_per_node = {name: pods for name, pods in old.placeholders.items() if not pods.spare_vcpus}
    new_per_node = {name: pods for name, pods in new.placeholders.items() if not pods.spare_vcpus}
    before = round(sum(pods.spare_vcpus for pods in old.placeholders.values()))
    after = round(sum(pods.spare_vcpus for pods in new.placeholders.values()))
    if old_per_node != new_per_node or before == after:
        return None
    return Count(before, after)


def _is_older(version: str, other: str) -> bool:
    """Return whether ``version`` is an earlier minor version than ``other``."""
    return bool(version) and parse_version(version)[:2] < parse_version(other)[:2]


def _replaces_nodes(old: WrittenGroup, new: WrittenGroup) -> bool:
    """Return whether a group gets other launch settings, or a NodePool stricter requirements."""
    if old.launch != new.launch:
        return True
    old_values = {
        (each["key"], each["operator"]): each.get("values", []) for each in old.requirements
    }
    for requirement in new.requirements:
        operator = requirement["operator"]
        before = old_values.get((requirement["key"], operator))
        if before is None or _is_stricter(operator, before, requirement.get("values", [])):
            return True
    return False


def _is_stricter(operator: str, before: Sequence[Any], after: Sequence[Any]) -> bool:
    """Return whether a requirement's new values exclude nodes, which Karpenter then replaces."""
    match operator:
        case "In":
            return not set(before).issubset(after)
        case "NotIn":
            return not set(after).issubset(before)
        case "Gt":
            return float(after[0]) > float(before[0])
        case "Lt":
            return float(after[0]) < float(before[0])
    return False
