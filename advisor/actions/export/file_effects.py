"""Find what the new files of a folder do to nodes and data, whatever made them differ."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.exporting.addon_versions import read_addon_versions
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.written_resources import WrittenGroup, WrittenResources, read_written_resources
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.text import join_words
from advisor.versions import parse_version

_PLACEHOLDERS: Final = "the placeholder pods that keep spare nodes running"
_MAX_SETTINGS: Final = 3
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
    """Whether the placeholder pods get other requests. Their numbers then compare nothing."""
    spare_vcpus: Count | None = None
    """The vCPUs that placeholder pods reserve for an AZ outage, if that is what changes."""
    resized_groups: tuple[tuple[str, Count], ...] = ()
    """The node groups that stay, and start with another number of nodes."""
    kops_release: str = ""
    """The release that the files are for, if the earlier ones were for another."""
    unsupported_addons: tuple[str, ...] = ()
    """The add-ons that have no release for the new Kubernetes version."""
    kops_settings: tuple[str, ...] = ()
    """The changed paths of a kops Cluster. Only for a field of the design is the effect known."""

    @property
    def has_effects(self) -> bool:
        """Whether anything is known to happen to nodes or data."""
        return any(
            self._replace(
                unread_files=(),
                is_overridden=False,
                overridden_nodes=None,
                addon_releases=(),
                kops_settings=(),
            )
        )


def find_file_effects(
    earlier: Sequence[Mapping[str, str]], new: Mapping[str, str], designs: Sequence[Design]
) -> FileEffects:
    """Compare the text of the files with each ``earlier`` version. A merge has two of those.

    Args:
        designs: The new design and the earlier one, whose names the node groups get.
    """
    names = _GroupNames(designs)
    found = [
        _compare(_read_cluster(old, folder), _read_cluster(new, folder), names, folder)
        for old in earlier
        if old != new
        for folder in _list_cluster_folders(old)
    ]
    return FileEffects(
        _join(each.replaced_groups for each in found),
        _join(each.added_groups for each in found),
        next((each.nodes for each in found if each.nodes), None),
        next((each.placeholders for each in found if each.placeholders), None),
        _join(each.deleted_stores for each in found),
        _join(each.unread_files for each in found),
        next((each.older_version for each in found if each.older_version), ""),
        addon_releases=_join(_compare_addon_releases(old, new) for old in earlier if old != new),
        resizes_placeholders=any(each.resizes_placeholders for each in found),
        spare_vcpus=next((each.spare_vcpus for each in found if each.spare_vcpus), None),
        resized_groups=tuple(dict.fromkeys(g for each in found for g in each.resized_groups)),
        kops_settings=_join(each.kops_settings for each in found),
    )


def describe_file_effects(effects: FileEffects) -> Iterator[str]:
    """Yield a clause for each effect, the most severe first."""
    yield from _describe_versions(effects)
    if nodes := effects.overridden_nodes:
        yield (
            f"your edits in the folder set {nodes.after} worker nodes, but any step that resizes a "
            f"node group uses the design, which has {nodes.before}"
        )
    for store in effects.deleted_stores:
        yield f"{printable(store, 200)} is deleted with its data"
    for name in effects.replaced_groups:
        yield f'the nodes of node group "{printable(name, 200)}" are replaced or removed'
    for name in effects.added_groups:
        yield f'node group "{printable(name, 200)}" is added'
    yield from _describe_node_counts(effects)
    yield from _describe_spare_capacity(effects)
    if effects.kops_settings:
        settings = printable(join_words(effects.kops_settings, limit=_MAX_SETTINGS), 400)
        yield f"kops may replace every node, because the manifest also differs in {settings}"
    if effects.unread_files:
        names = printable(", ".join(effects.unread_files), 400)
        yield f"the effect on nodes and data is unknown, because k8s-advisor cannot read {names}"


def _describe_versions(effects: FileEffects) -> Iterator[str]:
    if version := effects.older_version:
        yield f"the files go back to Kubernetes {printable(version)}, which no running cluster can"
    if release := effects.kops_release:
        yield f"kops {release} replaces every node"
    if addons := effects.unsupported_addons:
        yield f"the export neither installs nor upgrades {join_words(addons)} (no known release)"


def _describe_node_counts(effects: FileEffects) -> Iterator[str]:
    """Beside the changed count of one group, the total of all groups would look wrong."""
    for name, (before, after) in effects.resized_groups:
        yield f'node group "{printable(name, 200)}" goes from {before} to {after} nodes'
    if (nodes := effects.nodes) and (effects.added_groups or not effects.resized_groups):
        yield f"the worker nodes go from {nodes.before} to {nodes.after} in total"


def _compare_addon_releases(old: Mapping[str, str], new: Mapping[str, str]) -> Iterator[str]:
    before = read_addon_versions(lambda name: old.get(name, ""))
    for addon, version in read_addon_versions(lambda name: new.get(name, "")).items():
        if version and before.get(addon) and before[addon] != version:
            yield f"{addon} {before[addon]} -> {version}"


def _describe_spare_capacity(effects: FileEffects) -> Iterator[str]:
    if vcpus := effects.spare_vcpus:
        yield (
            f"the spare capacity for an AZ outage goes from {vcpus.before} to {vcpus.after} vCPUs, "
            f"which can {'add' if vcpus.after > vcpus.before else 'remove'} nodes"
        )
    if pods := effects.placeholders:
        yield _describe_placeholders(pods)
    if effects.resizes_placeholders:
        yield f"{_PLACEHOLDERS} change in size, which can add or remove nodes"


def _describe_placeholders(pods: Count) -> str:
    change = f"{_PLACEHOLDERS} go from {pods.before} to {pods.after}"
    if pods.after > pods.before:
        return f"{change}, which can add nodes"
    if pods.after < pods.before:
        return f"{change}, which can remove nodes"
    return f"{_PLACEHOLDERS} move, which can add or remove nodes"


def _join(parts: Iterable[Iterable[str]]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(name for part in parts for name in part))


def _list_cluster_folders(files: Iterable[str]) -> list[str]:
    return sorted({"", *map(_get_cluster_folder, files)})


def _get_cluster_folder(name: str) -> str:
    return f"{REGIONS_FOLDER}{name.split('/')[1]}/" if name.startswith(REGIONS_FOLDER) else ""


def _read_cluster(files: Mapping[str, str], folder: str) -> WrittenResources:
    own = (name for name in files if _get_cluster_folder(name) == folder)
    return read_written_resources({name.removeprefix(folder): files[name] for name in own})


class _GroupNames:
    """The tools add an AZ, a digest or the cluster to a group's name, or change its case."""

    def __init__(self, designs: Sequence[Design]) -> None:
        names = {pool.name for design in designs for pool in design.nodes.pools}
        names |= _CONTROL_PLANE_GROUPS
        self._longest_first = sorted(names, key=lambda name: (-len(name), name))
        self._cluster = _normalize(designs[0].name)

    def find(self, written: str) -> str:
        spellings = (_normalize(written).removeprefix(self._cluster), _normalize(written))
        matches = (
            name
            for spelling in spellings
            for name in self._longest_first
            if spelling.startswith(_normalize(name))
        )
        return next(matches, written)


def _normalize(name: str) -> str:
    return re.sub(r"[^a-z0-9]", "", name.lower())


def _compare(
    old: WrittenResources, new: WrittenResources, names: _GroupNames, folder: str
) -> FileEffects:
    if unread := (*old.unread_files, *new.unread_files):
        return FileEffects(unread_files=tuple(folder + name for name in unread))
    place = f" in {folder.rstrip('/')}" if folder else ""
    replaced = [
        names.find(group.name) + place
        for key, group in old.groups.items()
        if key not in new.groups or _replaces_nodes(group, new.groups[key])
    ]
    earlier_names = {names.find(group.name) for group in old.groups.values()}
    added = (names.find(group.name) for group in new.groups.values())
    nodes = Count(_count_workers(old, names), _count_workers(new, names))
    pods = Count(*(sum(d.replicas for d in each.placeholders.values()) for each in (old, new)))
    is_resized = any(
        each.requests != new.placeholders.get(name, each).requests
        for name, each in old.placeholders.items()
    )
    vcpus = _compare_spare_vcpus(old, new)
    has_other_pods = old.placeholders != new.placeholders and vcpus is None
    # A NodePool has no number of nodes, so the totals would mislead if one comes or goes.
    node_pools = [{key for key, g in each.groups.items() if g.nodes is None} for each in (old, new)]
    is_comparable = node_pools[0] == node_pools[1]
    deleted = sorted(old.data_stores - new.data_stores - new.retained_stores)
    return FileEffects(
        tuple(replaced),
        tuple(name + place for name in added if name not in earlier_names),
        nodes if is_comparable and nodes.before != nodes.after else None,
        pods if has_other_pods and not is_resized else None,
        tuple(store + place for store in deleted),
        older_version=new.version if _is_older(new.version, old.version) else "",
        resizes_placeholders=has_other_pods and is_resized,
        spare_vcpus=vcpus,
        kops_settings=tuple(path + place for path in _compare_kops_settings(old, new)),
        resized_groups=tuple(
            (name + place, count) for name, count in _compare_sizes(old, new, names)
        ),
    )


def _compare_kops_settings(old: WrittenResources, new: WrittenResources) -> list[str]:
    if old.version != new.version:
        return []  # every node is known to be replaced
    before, after = old.kops_settings, new.kops_settings
    return [path for path in before | after if before.get(path) != after.get(path)]


def _compare_sizes(
    old: WrittenResources, new: WrittenResources, names: _GroupNames
) -> Iterator[tuple[str, Count]]:
    before, after = _count_nodes(old, names), _count_nodes(new, names)
    for name, nodes in before.items():
        if after.get(name, nodes) != nodes:
            yield name, Count(nodes, after[name])


def _count_nodes(resources: WrittenResources, names: _GroupNames) -> Counter[str]:
    nodes = Counter[str]()
    for group in resources.groups.values():
        if group.nodes is not None:
            nodes[names.find(group.name)] += group.nodes
    return nodes


def _count_workers(resources: WrittenResources, names: _GroupNames) -> int:
    nodes = _count_nodes(resources, names)
    return sum(count for name, count in nodes.items() if name not in _CONTROL_PLANE_GROUPS)


def _compare_spare_vcpus(old: WrittenResources, new: WrittenResources) -> Count | None:
    """Pods that keep whole nodes running request almost no CPU, so they must be unchanged."""
    both = (old.placeholders, new.placeholders)
    per_node = [{name: d for name, d in each.items() if not d.spare_vcpus} for each in both]
    vcpus = Count(*(round(sum(d.spare_vcpus for d in each.values())) for each in both))
    return vcpus if per_node[0] == per_node[1] and vcpus.before != vcpus.after else None


def _is_older(version: str, other: str) -> bool:
    return bool(version) and parse_version(version)[:2] < parse_version(other)[:2]


def _replaces_nodes(old: WrittenGroup, new: WrittenGroup) -> bool:
    return old.launch != new.launch or any(_list_narrower(old.requirements, new.requirements))


def _list_narrower(
    old: Sequence[Mapping[str, Any]], new: Sequence[Mapping[str, Any]]
) -> Iterator[bool]:
    """Karpenter replaces the nodes that no longer meet the requirements of their NodePool."""
    earlier = {(each["key"], each["operator"]): each.get("values", []) for each in old}
    for requirement in new:
        operator, values = requirement["operator"], requirement.get("values", [])
        before = earlier.get((requirement["key"], operator))
        if before is None:
            yield True
        elif operator == "In":
            yield not set(before) <= set(values)
        elif operator == "NotIn":
            yield not set(values) <= set(before)
        elif operator in ("Gt", "Lt"):
            rise = float(values[0]) - float(before[0])
            yield rise > 0 if operator == "Gt" else rise < 0
