"""Decide which manifests and root modules of a folder belong to a cluster, and on what evidence."""

from __future__ import annotations

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from enum import StrEnum
from functools import cached_property, lru_cache
from pathlib import PurePosixPath
from typing import Final, NamedTuple

from advisor.errors import AdvisorError
from advisor.formats.deployments import SAMPLE_FOLDERS, Deployment
from advisor.formats.objects.fields import as_known_text, get_mapping, get_mappings
from advisor.formats.objects.inventory import DISCOVERY_TAG, Inventory, Unread, merge_inventories
from advisor.formats.objects.repository_files import (
    InclusionGraph,
    apply_kustomizations,
    read_repository_files,
)
from advisor.formats.workloads.node_pools import NODE_CLASS_NAME
from advisor.inputs.manifest_files import FolderManifests

_ENVIRONMENTS: Final = {
    **dict.fromkeys(("prod", "production", "prd"), "prod"),
    **dict.fromkeys(("stage", "staging", "stg"), "staging"),
    **dict.fromkeys(("dev", "development"), "dev"),
    **{name: name for name in ("integration", "preprod", "qa", "sandbox", "test", "uat")},
}
_GENERIC_WORDS: Final = frozenset(
    {"aws", "cluster", "clusters", "eks", "env", "environments", "envs", "infra", "infrastructure",
     "k8s", "kubernetes", "main", "modules", "terraform", "tf", "yaml", "yml"}
)  # fmt: skip
_CLUSTER_NAME_VALUES: Final = ("clusterName", "settings.clusterName", "autoDiscovery.clusterName")
_NAMES_TARGET: Final = re.compile(rb'_cluster"|--cluster-name|config_context')
_AWS_NAMES: Final = frozenset({"aws", "eks", "kops"})
_FOREIGN_NAMES: Final = frozenset({"aks", "azure", "gcp", "gke"})
_LOCAL_NAMES: Final = frozenset({"kind", "local", "minikube"})
"""Folders and environments for a cluster on a developer's computer."""


class Evidence(StrEnum):
    """Why objects are taken to belong to a cluster, as the end of a sentence about their files."""

    LOADED = "named with --load"
    OWN_FILES = "in the cluster's own configuration"
    PROVIDER = "their provider connects to the cluster"
    NAME = "they name the cluster"
    NODE_CLASS = "their node class names the cluster"
    FOLDER = "in the cluster's folder"
    PATH = "their path names the cluster or its environment"
    INCLUDED = "applied by a kustomization or an Application of the cluster"
    ONLY_CLUSTER = "no other cluster configuration was found"


class ObjectSource(NamedTuple):
    """A file or a root module whose objects are attached to a cluster."""

    name: str
    evidence: Evidence
    inventory: Inventory
    files: tuple[str, ...] = ()
    """The files that were read for it, except for the cluster's own."""


class FolderSources(NamedTuple):
    """What a folder contributes to one cluster."""

    attached: list[ObjectSource]
    unattached: list[str]
    """The sources that no evidence ties to any cluster."""


def attach_folder_sources(
    manifests: FolderManifests,
    deployment: Deployment | None,
    cluster_name: str,
    *,
    is_alone: bool,
    is_name_known: bool = True,
) -> FolderSources:
    """Return the sources of one cluster. ``is_alone`` is whether its deployment has no other."""
    index = _index_folder(manifests)
    evidence = dict.fromkeys(index.by_cluster_name.get(cluster_name, ()), Evidence.NAME)
    if is_alone:
        evidence = index.find_by_location(deployment, cluster_name) | evidence
    for name, clusters in index.provider_clusters.items():
        if cluster_name in clusters:
            evidence[name] = Evidence.PROVIDER
        elif "" not in clusters and (is_name_known or not clusters):
            evidence.pop(name, None)  # wherever it is, it connects to another cluster
    for name in index.list_node_pool_files(evidence):
        evidence.setdefault(name, Evidence.NODE_CLASS)
    for name in sorted(index.graph.find_included(evidence)):
        evidence.setdefault(name, Evidence.INCLUDED)
    attached = [
        ObjectSource(name, evidence[name], inventory, index.list_files(name))
        for name in sorted(evidence)
        if (inventory := index.read_inventory(name, evidence, cluster_name))
    ]
    undecided = index.unclaimed if is_alone else index.sources
    unattached = [
        name
        for name in undecided
        if name not in evidence and index.provider_clusters.get(name, {""})
    ]
    return FolderSources(attached, unattached)


@lru_cache(maxsize=2)  # all clusters of a folder ask in turn, at two revisions at most
def _index_folder(manifests: FolderManifests) -> _FolderIndex:
    return _FolderIndex(manifests)


class _FolderIndex:
    """The sources of a folder, by each kind of evidence."""

    def __init__(self, manifests: FolderManifests) -> None:
        self._top = manifests.top
        self._deployments = [e for e in manifests.deployments if e.environment not in _LOCAL_NAMES]
        self._foreign = [self._split(path.as_posix()) for path in manifests.foreign_clusters]
        used = {name: data for name, data in manifests.files.items() if not self._is_sample(name)}
        self.files = read_repository_files(used)
        # A root in a folder of modules is a module that nothing in the folder calls.
        self._roots = {
            f"{root.path.as_posix()}/" + (f"@{root.environment}" if root.environment else ""): root
            for root in manifests.roots
            if not self._is_sample(root.path.as_posix())
            and "modules" not in self._split(root.path.as_posix())
        }
        self.graph = InclusionGraph(self.files)
        self._patchers = self.graph.index_patchers()
        self._root_inventories: dict[str, dict[str, Inventory]] = {}
        self._words = {name: _list_words(self._split(name)) for name in (*self.files, *self._roots)}
        self.sources = [
            *(
                name
                for name, file in self.files.items()
                if file.inventory.objects or file.inventory.releases
            ),
            *self._roots,
        ]

    def _split(self, name: str) -> tuple[str, ...]:
        path = PurePosixPath(name)
        top = PurePosixPath(self._top.as_posix())
        return (path.relative_to(top) if path.is_relative_to(top) else path).parts

    def _is_sample(self, name: str) -> bool:
        parts = self._split(name)
        return not (SAMPLE_FOLDERS | _LOCAL_NAMES).isdisjoint(parts) or ".example." in name

    def _is_foreign(self, name: str) -> bool:
        """Whether a source is in the folder of another provider's cluster, or named after one."""
        parts = self._split(name)
        pieces = set(re.split(r"[-_./@]", "/".join(parts).lower()))
        if not _AWS_NAMES.isdisjoint(pieces):
            return False
        return not _FOREIGN_NAMES.isdisjoint(pieces) or any(
            folder and parts[: len(folder)] == folder for folder in self._foreign
        )

    def list_files(self, name: str) -> tuple[str, ...]:
        root = self._roots.get(name)
        return tuple(file.name for file in root.files.files) if root else (name,)

    def read_inventory(
        self, name: str, attached: Mapping[str, Evidence], cluster: str
    ) -> Inventory:
        """Return the objects of a source. Only a provider proves that the cluster has them."""
        if name in self.files:
            # The overlays of other clusters do not change what this one gets.
            patchers = [
                e for e in self._patchers.get(name, ()) if e in attached or e not in self._claimed
            ]
            inventory = apply_kustomizations(self.files[name], [self.files[e] for e in patchers])
        elif attached[name] is Evidence.PROVIDER:
            return self._read_root_once(name)[cluster]
        else:
            by_cluster = self._read_root_once(name)
            inventory = by_cluster.get("") or merge_inventories(by_cluster.values())
        return replace(
            inventory,
            objects=tuple(replace(each, is_applied=False) for each in inventory.objects),
            releases=tuple(replace(each, is_applied=False) for each in inventory.releases),
        )

    def _read_root_once(self, name: str) -> dict[str, Inventory]:
        if name not in self._root_inventories:
            self._root_inventories[name] = _read_root(self._roots[name])
        return self._root_inventories[name]

    @cached_property
    def provider_clusters(self) -> dict[str, set[str]]:
        """The EKS clusters of each root module whose providers may name one; "" for an unknown."""
        return {
            name: set(self._read_root_once(name))
            for name, root in self._roots.items()
            if any(_NAMES_TARGET.search(file.data) for file in root.files.files)
        }

    def list_node_pool_files(self, evidence: Mapping[str, Evidence]) -> list[str]:
        """Return the undecided files whose NodePools use a node class that names the cluster."""
        named = [name for name, reason in evidence.items() if reason is Evidence.NAME]
        classes = {
            (posixpath.dirname(name), each.name)
            for name in named
            for each in self.files[name].inventory.of_kind("EC2NodeClass", "NodeClass")
        }
        if not classes:
            return []
        return [
            name
            for name in self.unclaimed
            if name in self.files
            for pool in self.files[name].inventory.of_kind("NodePool")
            if (posixpath.dirname(name), pool.get_text(*NODE_CLASS_NAME)) in classes
        ]

    @cached_property
    def by_cluster_name(self) -> dict[str, list[str]]:
        """The files that name exactly one cluster."""
        index = defaultdict(list)
        for name, file in self.files.items():
            named = {*file.destinations, *_iter_cluster_names(file.inventory)} - {"", "in-cluster"}
            if len(named) == 1:
                index[named.pop()].append(name)
        return index

    def find_by_location(
        self, deployment: Deployment | None, cluster_name: str
    ) -> dict[str, Evidence]:
        """Return the sources that their folder or path ties to a deployment."""
        if deployment is not None and deployment.environment in _LOCAL_NAMES:
            return {}
        evidence = self._find_by_path(deployment, cluster_name)
        return {name: reason for name, reason in evidence.items() if not self._is_foreign(name)}

    def _find_by_path(
        self, deployment: Deployment | None, cluster_name: str
    ) -> dict[str, Evidence]:
        if len(self._deployments) > 1:
            return self._by_deployment.get(deployment.name, {}) if deployment else {}
        own = _list_words(
            [
                *(deployment.name if deployment else "").split("/"),
                cluster_name,
                self._top.resolve().name,
            ]
        )
        stated = _select_environments(own)
        offered = _select_environments(word for name in self.sources for word in self._words[name])
        # Overlays for other environments are not for this cluster, even if it is the only one.
        wanted = stated or (offered if len(offered) == 1 else set())
        names = [
            name
            for name, words in self._words.items()
            if not (environments := _select_environments(words)) or environments & wanted
        ]
        if not self._foreign:
            return dict.fromkeys(names, Evidence.ONLY_CLUSTER)
        # It is only the sole cluster on AWS.
        own_names = {*_AWS_NAMES, cluster_name}
        return {
            name: Evidence.FOLDER if is_near else Evidence.PATH
            for name in names
            if (is_near := bool(self._find_nearest(name))) or own_names & self._words[name]
        }

    @cached_property
    def _by_deployment(self) -> dict[str, dict[str, Evidence]]:
        words = {each.name: _list_words(each.name.split("/")) for each in self._deployments}
        paths = {deployment.name: deployment.path for deployment in self._deployments}
        shared = frozenset.intersection(*words.values()) | _GENERIC_WORDS
        by_word: dict[str, set[str]] = defaultdict(set)
        for deployment, own in words.items():
            for word in own - shared:
                by_word[word].add(deployment)
        index: dict[str, dict[str, Evidence]] = defaultdict(dict)
        for name, own in self._words.items():
            environments, nearest = _select_environments(own), self._find_nearest(name)
            named = [by_word[word] for word in own if word in by_word]
            candidates = set.intersection(*named) if named else set()
            if nearest:
                candidates = (candidates & nearest) or nearest
            elif name in self._roots and len({paths[candidate] for candidate in candidates}) > 1:
                continue  # Unlike a manifest, a root module is applied to only one of them.
            for candidate in candidates:
                stated = _select_environments(words[candidate])
                if not environments or not stated or environments & stated:
                    index[candidate][name] = Evidence.FOLDER if nearest else Evidence.PATH
        return index

    def _find_nearest(self, name: str) -> set[str]:
        """Return the deployments of the closest folder above a source, if they are one root."""
        parts = self._split(name)
        for length in range(len(parts) - 1, -1, -1):
            if deployments := self._by_folder.get(parts[:length]):
                # A root at the top is above everything, including the files of other clusters.
                is_specific = length or len(parts) == 1 or len(self._by_folder) == 1
                is_one_root = len({each.path for each in deployments}) == 1
                return {each.name for each in deployments} if is_specific and is_one_root else set()
        return set()

    @cached_property
    def _by_folder(self) -> dict[tuple[str, ...], list[Deployment]]:
        index = defaultdict(list)
        for deployment in self._deployments:
            index[self._split(deployment.folder.as_posix())].append(deployment)
        return index

    @cached_property
    def _claimed(self) -> set[str]:
        if len(self._deployments) < 2:
            return set()
        claimed = {name for sources in self._by_deployment.values() for name in sources}
        return claimed | self.graph.find_included(claimed)

    @cached_property
    def unclaimed(self) -> list[str]:
        """The sources that no location ties to any of several deployments."""
        return [name for name in self.sources if name not in self._claimed]


def _list_words(parts: Iterable[str]) -> frozenset[str]:
    """Return the names in a path, and the environments that any part of a name stands for."""
    names = {
        name for part in parts for name in re.sub(r"\.ya?ml$", "", part.lower()).split("@") if name
    }
    pieces = {piece for name in names for piece in re.split(r"[-_.]", name)}
    return frozenset(names - _ENVIRONMENTS.keys()) | {
        _ENVIRONMENTS[e] for e in pieces if e in _ENVIRONMENTS
    }


def _select_environments(words: Iterable[str]) -> set[str]:
    return {word for word in words if word in _ENVIRONMENTS}


def _iter_cluster_names(inventory: Inventory) -> Iterator[str]:
    for release in inventory.releases:
        yield from (as_known_text(release.values.get(key)) for key in _CLUSTER_NAME_VALUES)
    for node_class in inventory.of_kind("EC2NodeClass", "NodeClass"):
        for term in get_mappings(node_class.spec, "securityGroupSelectorTerms"):
            yield as_known_text(get_mapping(term, "tags").get(DISCOVERY_TAG))


def _read_root(root: Deployment) -> dict[str, Inventory]:
    from advisor.formats.terraform.reading.documents import (  # imports the HCL parser
        read_root_objects,
    )

    try:
        return read_root_objects(root.files.files, str(root.path))
    except AdvisorError:
        unread = Unread(str(root.path), "the configuration cannot be evaluated")
        return {"": Inventory(unread=(unread,))}
