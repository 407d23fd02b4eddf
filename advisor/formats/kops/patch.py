"""Turn a design change into edits to the user's kops manifests."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final

from advisor.formats.editing.corrected_values import is_az_rebalance_turned_off
from advisor.formats.kops.access_edits import align_mappings, identify_element
from advisor.formats.kops.import_context import LABEL, KopsImportContext
from advisor.formats.kops.reading.cluster import import_manifests
from advisor.formats.kops.sibling_copies import copy_siblings
from advisor.formats.reader_context import slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import DocumentEdit, EditOperation, compute_three_way_edits
from advisor.model.values.zone_names import rename_for_zone
from advisor.model.vocabulary import ContainerRuntime

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.design import Design


# Docker to containerd migration. kops reads only the section of the runtime that it installs
# (``spec.docker`` or ``spec.containerd``), so settings that are not moved are lost when the runtime
# changes.

_DOCKER_TO_CONTAINERD_FIELDS: Final = {
    "logLevel": "logLevel",
    "selinuxEnabled": "seLinuxEnabled",
    "dataRoot": "root",
}
_HANDLED_DOCKER_FIELDS: Final = frozenset(
    {
        "version",
        "packages",
        "skipInstall",
        "registryMirrors",
        "logOpt",
        "logDriver",
        "ipMasq",
        "ipTables",
        "bridge",
        "storage",
        "execRoot",
        "healthCheck",
        "execOpt",
        *_DOCKER_TO_CONTAINERD_FIELDS,
    }
)
"""Docker settings that are migrated, built into containerd, or irrelevant to it."""
_LOG_OPTIONS: Final = {"max-size": "containerLogMaxSize", "max-file": "containerLogMaxFiles"}
_LOG_OPTION: Final = re.compile(r"(max-size|max-file)=(\w+)")


def convert_docker_settings(docker: Any) -> dict[str, dict[str, Any]]:
    """Convert ``spec.docker`` into equivalent ``containerd`` and ``kubelet`` sections."""
    if not isinstance(docker, Mapping):
        return {}
    containerd = {
        new: docker[old] for old, new in _DOCKER_TO_CONTAINERD_FIELDS.items() if old in docker
    }
    if mirrors := docker.get("registryMirrors"):
        containerd["registryMirrors"] = {"docker.io": mirrors}
    kubelet: dict[str, Any] = {}
    for name, value in _LOG_OPTION.findall(" ".join(map(str, docker.get("logOpt") or ()))):
        kubelet[_LOG_OPTIONS[name]] = (
            int(value) if name == "max-file" else _convert_docker_size(value)
        )
    sections = {"containerd": containerd, "kubelet": kubelet}
    return {name: section for name, section in sections.items() if section}


def list_unconvertible_docker_settings(docker: Any) -> tuple[str, ...]:
    """Return the Docker settings that have no containerd equivalent."""
    return (
        tuple(sorted(set(docker) - _HANDLED_DOCKER_FIELDS)) if isinstance(docker, Mapping) else ()
    )


def build_containerd_migration_edits(
    documents: Sequence[Mapping[str, Any]],
) -> Iterator[DocumentEdit]:
    """Yield the edits that preserve Docker settings when ``spec.docker`` is removed."""
    for position, document in enumerate(documents):
        spec = document.get("spec")
        if document.get("kind") != "Cluster" or not isinstance(spec, Mapping):
            continue
        for name, section in convert_docker_settings(spec.get("docker")).items():
            stated = spec.get(name)
            if not isinstance(stated, Mapping):
                yield DocumentEdit(EditOperation.SET, (position, "spec", name), section)
                continue
            for key, value in section.items():
                if key not in stated:
                    yield DocumentEdit(EditOperation.SET, (position, "spec", name, key), value)


def _convert_docker_size(size: str) -> str:
    """Convert a Docker size such as ``10m`` to a Kubernetes quantity such as ``10Mi``."""
    return f"{size[:-1]}{size[-1].upper()}i" if size[-1:] in ("k", "m", "g") else size


# Exports omit what kops rejects (an old etcd version, Docker) and substitute other settings (a
# removed CNI, maxPrice). A diff of two exports would therefore miss a change to one of these, so
# the user's original values are restored in the base export first.

_POLICY: Final = "mixedInstancesPolicy"
_ON_DEMAND_SHARE: Final = "onDemandAboveBase"


def restore_user_values_in_base(
    case: KopsImportContext,
    base: Sequence[Tree],
    ours: Sequence[Tree],
    designs: tuple[Design, Design],
) -> list[Tree]:
    """Return ``base`` with the user's original values for the settings that changed."""
    before, after = designs
    cluster, *groups = base
    spec = dict(cluster["spec"])
    if before.network.cni != after.network.cni or _is_cni_key_substituted(case, spec):
        spec["networking"] = case.spec.get("networking").value
    if before.etcd.version != after.etcd.version:
        spec["etcdClusters"] = [*_restore_etcd_versions(case, spec["etcdClusters"])]
    if _uses_docker(before) and not _uses_docker(after):
        for key in ("docker", "containerRuntime"):
            if case.spec.has(key):
                spec[key] = case.spec.get(key).value
    policies = {group["metadata"]["name"]: group["spec"].get(_POLICY, {}) for group in ours[1:]}
    groups = [_restore_purchase_settings(case, group, policies) for group in groups]
    return [cluster | {"spec": spec}, *(_restore_az_rebalance(group, designs) for group in groups)]


def _restore_az_rebalance(group: Tree, designs: tuple[Design, Design]) -> Tree:
    if not is_az_rebalance_turned_off(slugify_name(group["metadata"]["name"]), *designs):
        return group
    rest = {key: value for key, value in group["spec"].items() if key != "suspendProcesses"}
    return group | {"spec": rest}


def carry_over_user_values(
    case: KopsImportContext, ours: Sequence[Tree], designs: tuple[Design, Design]
) -> list[Tree]:
    """Return the new export ``ours`` with user settings that exports do not produce.

    An unchanged CNI keeps its original key. Docker settings move to containerd or the kubelet.
    """
    before, after = designs
    cluster, *groups = ours
    spec = dict(cluster["spec"])
    if before.network.cni == after.network.cni and _is_cni_key_substituted(case, spec):
        spec["networking"] = case.spec.get("networking").value
    if _uses_docker(before) and not _uses_docker(after):
        for name, section in convert_docker_settings(case.spec.get("docker").value).items():
            spec[name] = section | (spec.get(name) or {})
    return [cluster | {"spec": spec}, *groups]


def _is_cni_key_substituted(case: KopsImportContext, spec: Tree) -> bool:
    """Return whether the export uses a different ``networking`` key than the user's file."""
    stated = case.spec.get("networking").value
    exported = spec.get("networking")
    return (
        isinstance(stated, dict) and isinstance(exported, dict) and set(stated).isdisjoint(exported)
    )


def _restore_purchase_settings(
    case: KopsImportContext, group: Tree, new_policies: Mapping[str, Tree]
) -> Tree:
    """Return a group of the base with the user's Spot settings, if the edit changes its policy."""
    name, spec = group["metadata"]["name"], dict(group["spec"])
    stated = next((each.spec for each in case.manifest.groups if each.name == name), None)
    old, new = spec.get(_POLICY, {}), new_policies.get(name, {})
    if stated is None or old == new:
        return group
    if stated.has("maxPrice") and old.get(_ON_DEMAND_SHARE) != new.get(_ON_DEMAND_SHARE):
        spec["maxPrice"] = stated.get("maxPrice").value
    # The edit must add the whole policy. Without the On-Demand share, a policy uses no Spot.
    if not stated.has(_POLICY):
        spec.pop(_POLICY, None)
    return group | {"spec": spec}


def _restore_etcd_versions(case: KopsImportContext, clusters: Sequence[Tree]) -> Iterator[Tree]:
    stated = {
        each.get("name").text(): each.get("version").value
        for each in case.spec.get("etcdClusters").items()
        if each.has("version")
    }
    for each in clusters:
        name = each["name"]
        yield each | {"version": stated[name]} if name in stated else each


def _uses_docker(design: Design) -> bool:
    return any(pool.runtime == ContainerRuntime.DOCKER for pool in design.nodes.pools)


# Names. A design has one name per pool and none for subnets or etcd members, so exports generate
# them. They are mapped back to the user's names before the comparison.

_EXCLUSIVE: Final = (("spec", "networking"), ("spec", "api"), ("spec", "authorization"))
"""Mappings in which kops accepts or uses only one key."""


@dataclass(frozen=True, slots=True)
class _KopsNameMapping:
    """Maps exported names to the names in the user's file."""

    cluster: tuple[str, str]
    groups: Mapping[str, str]
    subnets: Mapping[str, str]
    members: Mapping[tuple[str, str], str]
    """etcd member names, keyed by the user's etcd cluster and instance group names."""


def compute_edits(
    documents: Sequence[Tree],
    base: list[Tree],
    ours: list[Tree],
    designs: tuple[Design, Design],
    catalog: Catalog,
) -> tuple[DocumentEdit, ...]:
    """Return the edits from export ``base`` to ``ours`` in the user's names; see ``Rewriter``."""
    case = import_manifests(documents, catalog)
    before, after = designs
    name = str(base[0]["metadata"]["name"])
    zone = after.control_plane.dns_zone or ""
    same = before.name == after.name and case.manifest.name.endswith(zone)
    # The exporter joins the design name and the hosted zone; keep the user's name instead.
    now = str(ours[0]["metadata"]["name"]) if same else name
    base, ours = _apply_user_names(case, base, name), _apply_user_names(case, ours, now)
    base, ours = (
        restore_user_values_in_base(case, base, ours, designs),
        carry_over_user_values(case, ours, designs),
    )
    base, ours = align_mappings(case.spec.value, base, ours)
    ours = copy_siblings(case.manifest, base, ours)
    return compute_three_way_edits(documents, base, ours, _EXCLUSIVE, identify_element)


def _apply_user_names(case: KopsImportContext, trees: Sequence[Tree], name: str) -> list[Tree]:
    names = _build_name_mapping(case, trees, name)
    return [_rename_in_document(each, names) for each in trees]


def _build_name_mapping(
    case: KopsImportContext, trees: Sequence[Tree], cluster: str
) -> _KopsNameMapping:
    members = {
        (each.get("name").text() or "", member.get("instanceGroup").text() or ""): (
            member.get("name").text() or ""
        )
        for each in case.spec.get("etcdClusters").items()
        for member in each.get("etcdMembers").items()
    }
    subnets = trees[0]["spec"]["subnets"]
    return _KopsNameMapping(
        (cluster, case.manifest.name),
        case.names | dict(_match_non_worker_group_names(case, trees)),
        dict(_match_subnet_names(case, subnets)),
        members,
    )


def _match_non_worker_group_names(
    case: KopsImportContext, trees: Sequence[Tree]
) -> Iterator[tuple[str, str]]:
    """Pair exported and user groups that have the same role and AZ, in file order.

    The exporter numbers the groups in an AZ, so adding one would rename the others. Renaming an
    etcd member replaces it.
    """
    zones = {each["name"]: each["zone"] for each in trees[0]["spec"]["subnets"]}
    stated = [(g.role, g.zones[0], g.name) for g in case.manifest.groups if g.zones]
    exported = (
        (each["spec"]["role"], zones.get(each["spec"]["subnets"][0], ""), each["metadata"]["name"])
        for each in trees[1:]
        if each["spec"]["role"] != "Node"
    )
    return _match_names(stated, exported)


def _match_subnet_names(
    case: KopsImportContext, exported: Sequence[Tree]
) -> Iterator[tuple[str, str]]:
    """Pair exported and user subnets that have the same AZ and type, in file order."""
    stated = [(subnet.kind, subnet.zone, subnet.name) for subnet in case.manifest.subnets]
    return _match_names(stated, ((each["type"], each["zone"], each["name"]) for each in exported))


def _match_names(
    stated: Sequence[tuple[str, str, str]], exported: Iterable[tuple[str, str, str]]
) -> Iterator[tuple[str, str]]:
    """Pair names by kind and AZ. A new one is named like the user's last of its kind."""
    waiting, taken = list(stated), [name for _, _, name in stated]
    for kind, zone, name in exported:
        if same := next((each for each in waiting if each[:2] == (kind, zone)), None):
            waiting.remove(same)
            yield name, same[2]
        elif siblings := [each for each in stated if each[0] == kind]:
            _, old_zone, old_name = siblings[-1]
            taken.append(rename_for_zone(old_name, old_zone, zone, taken))
            yield name, taken[-1]


def _rename_in_document(document: Tree, names: _KopsNameMapping) -> Tree:
    if document["kind"] == "Cluster":
        return _rename_in_cluster_document(document, names)
    name = document["metadata"]["name"]
    spec = dict(document["spec"])
    if "subnets" in spec:
        spec["subnets"] = [names.subnets.get(each, each) for each in spec["subnets"]]
    metadata = {
        "name": names.groups.get(name, name),
        "labels": {LABEL: _to_user_cluster_name(document["metadata"]["labels"][LABEL], names)},
    }
    return document | {"metadata": metadata, "spec": spec}


def _rename_in_cluster_document(document: Tree, names: _KopsNameMapping) -> Tree:
    spec = dict(document["spec"])
    spec["subnets"] = [
        each | {"name": names.subnets.get(each["name"], each["name"])} for each in spec["subnets"]
    ]
    spec["etcdClusters"] = [_rename_etcd_members(each, names) for each in spec["etcdClusters"]]
    exported, own = names.cluster
    for keys in (("configBase",), ("serviceAccountIssuerDiscovery", "discoveryStore")):
        _replace_value_suffix(spec, keys, f"/{exported}", f"/{own}")
    return document | {
        "metadata": {"name": _to_user_cluster_name(document["metadata"]["name"], names)},
        "spec": spec,
    }


def _to_user_cluster_name(name: str, names: _KopsNameMapping) -> str:
    exported, own = names.cluster
    return own if name == exported else name


def _rename_etcd_members(cluster: Tree, names: _KopsNameMapping) -> Tree:
    members = []
    for each in cluster["etcdMembers"]:
        group = names.groups.get(each["instanceGroup"], each["instanceGroup"])
        name = names.members.get((cluster["name"], group), each["name"])
        members.append(each | {"name": name, "instanceGroup": group})
    return cluster | {"etcdMembers": members}


def _replace_value_suffix(spec: dict[str, Any], keys: Sequence[str], old: str, new: str) -> None:
    node = spec
    for key in keys[:-1]:
        if key not in node:
            return
        node[key] = dict(node[key])
        node = node[key]
    value = node.get(keys[-1])
    if isinstance(value, str) and value.endswith(old):
        node[keys[-1]] = value.removesuffix(old) + new
