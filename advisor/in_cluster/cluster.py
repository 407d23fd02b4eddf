"""A cluster's design together with its inventory, and what the two prove about it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from functools import cached_property
from typing import Any, Final, NamedTuple

from advisor.addons.addon import Addon
from advisor.catalog import Catalog
from advisor.formats.objects.fields import as_mapping, has_unknown, is_unknown
from advisor.formats.objects.inventory import Inventory, KubernetesObject
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.in_cluster.chart_objects import iter_chart_objects
from advisor.in_cluster.software import (
    EBS_DRIVER,
    EFS_DRIVER,
    KARPENTER,
    LOAD_BALANCER_CONTROLLER,
    find_installations,
)
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import PoolKind
from advisor.versions import parse_major_minor

_SELECTED_BY: Final = {
    EBS_DRIVER: ("storage.ebs_csi", True),
    EFS_DRIVER: ("storage.efs", True),
    KARPENTER: ("autoscaling.engine", "karpenter"),
    "metrics-server": ("addons.metrics_server", True),
    LOAD_BALANCER_CONTROLLER: ("load_balancing.controller", "aws-lbc"),
}
_INSTALLING_SOFTWARE: Final = frozenset({"argo-cd", "argocd-apps", "flux2"})
_OVERLAY_CNIS: Final = frozenset({"calico", "canal", "cilium", "flannel", "weave"})

Scope = tuple[str, str | None]
"""A namespace, and the folder within which it is the same one if its name does not say so."""


class Export(NamedTuple):
    """What the export of a design installs."""

    addons: Mapping[str, Addon]
    objects: frozenset[KubernetesObject]


class JoinedCluster:
    """Answers the questions that checks ask. None always means that the answer is unknown."""

    def __init__(
        self, design: Design, inventory: Inventory, catalog: Catalog, export: Export | None = None
    ) -> None:
        """``export`` is set if the inventory includes what the export of the design installs."""
        self.design, self.inventory, self.catalog = design, inventory, catalog
        self.export = export
        self.declared = design.origin.declared
        self.installations = find_installations(inventory)
        self._by_kind: dict[str, list[KubernetesObject]] = defaultdict(list)
        self._by_name: dict[tuple[str, str], list[KubernetesObject]] = defaultdict(list)
        self._by_scope: dict[tuple[Scope, str, str], list[KubernetesObject]] = defaultdict(list)
        derived = (one for release in inventory.releases for one in iter_chart_objects(release))
        for one in (*inventory.objects, *derived):
            self._by_kind[one.kind].append(one)
            self._by_name[one.kind, one.name].append(one)
            for scope in _list_scopes(one):
                self._by_scope[scope, one.kind, one.name].append(one)
        self._kinds_with_unknown_names = {kind for kind, name in self._by_name if is_unknown(name)}
        self._known_fields: dict[str, Any] = {}

    # Objects

    def list_all(self, *kinds: str) -> list[KubernetesObject]:
        """Return the objects of these kinds, including those that a patch may change."""
        return [one for kind in kinds for one in self._by_kind.get(kind, ())]

    def list_exact(self, *kinds: str) -> list[KubernetesObject]:
        """Return the objects of these kinds that are applied as they are written."""
        return [one for one in self.list_all(*kinds) if one.is_exact]

    def list_named(self, kind: str, name: str) -> list[KubernetesObject]:
        """Return the objects with this name in any namespace."""
        return self._by_name.get((kind, name), [])

    def may_have(self, kind: str, name: str) -> bool:
        """Return whether any object can have this name."""
        return bool(self.list_named(kind, name)) or kind in self._kinds_with_unknown_names

    def find(
        self, kind: str, name: str, beside: KubernetesObject | None = None
    ) -> KubernetesObject | None:
        """Return the one exact object with this name, in the namespace of ``beside`` if given."""
        if is_unknown(name):
            return None
        matches = self.list_named(kind, name)
        if beside is not None:
            matches = [
                one
                for scope in _list_scopes(beside)
                for one in self._by_scope.get((scope, kind, name), ())
            ]
            matches = [one for one in matches if one.start.file == beside.start.file] or matches
        is_unique = all(one.is_exact and one.body == matches[0].body for one in matches)
        return matches[0] if matches and is_unique else None

    def iter_selected_workloads(self, service: KubernetesObject) -> Iterator[KubernetesObject]:
        """Yield the workloads whose pods a Service selects."""
        selector = as_mapping(service.get("spec", "selector"))
        if selector and not has_unknown(selector):
            label = str(next(iter(selector.items())))
            candidates = (
                e
                for scope in _list_scopes(service)
                for e in self._workloads_by_label.get((scope, label), ())
            )
            for workload in dict.fromkeys(candidates):
                labels = as_mapping(workload.get("spec", "template", "metadata", "labels"))
                if selector.items() <= labels.items():
                    yield workload

    @cached_property
    def volume_classes(self) -> set[str]:
        """The class of each PersistentVolume; empty text for one without a class."""
        return {e.get_text("spec", "storageClassName") for e in self.list_all("PersistentVolume")}

    def list_workloads_in(self, file: str) -> list[KubernetesObject]:
        """Return the long-running workloads that a file defines."""
        return self._workloads_by_file.get(file, [])

    @cached_property
    def _workloads_by_file(self) -> dict[str, list[KubernetesObject]]:
        index = defaultdict(list)
        for workload in self.list_all("Deployment", "StatefulSet", "DaemonSet"):
            index[workload.start.file].append(workload)
        return index

    @cached_property
    def _workloads_by_label(self) -> dict[tuple[Scope, str], list[KubernetesObject]]:
        index = defaultdict(list)
        for workload in self.list_all(*WORKLOAD_KINDS):
            for label in as_mapping(workload.get("spec", "template", "metadata", "labels")).items():
                for scope in _list_scopes(workload):
                    index[scope, str(label)].append(workload)
        return index

    # The design

    def get_known(self, path: str) -> Any:
        """Return a design field, or None if an import only assumed it."""
        if path not in self._known_fields:
            is_open = is_assumed(self.design.origin.assumed, path)
            self._known_fields[path] = None if is_open else paths.get(self.design, path)
        return self._known_fields[path]

    @property
    def is_eks(self) -> bool:
        """Whether EKS runs the control plane."""
        return self.design.control_plane.managed

    @cached_property
    def version(self) -> tuple[int, int] | None:
        """The Kubernetes minor version."""
        version = self.get_known("kubernetes.version")
        return parse_major_minor(version) if version else None

    @cached_property
    def compute_kinds(self) -> frozenset[PoolKind]:
        """The kinds of compute that the cluster has; empty if they are unknown."""
        pools = self.get_known("nodes.pools") or ()
        is_partial = self.declared.imported and not self.declared.complete
        return frozenset() if is_partial else frozenset(pool.kind for pool in pools)

    def has_auto_mode(self) -> bool | None:
        """Return whether EKS Auto Mode is enabled."""
        if not self.is_eks:
            return False
        if self.declared.auto_mode_enabled is not None:
            return bool(self.declared.auto_mode_enabled)
        kinds = {pool.kind for pool in self.design.nodes.pools}
        if self.get_known("autoscaling.engine") == "auto-mode" or PoolKind.AUTO_MODE in kinds:
            return True
        return False if self.compute_kinds else None

    @property
    def has_only_auto_mode(self) -> bool:
        """Whether all nodes are known to be those of Auto Mode."""
        others = self.compute_kinds - {PoolKind.AUTO_MODE}
        return bool(self.has_auto_mode()) and not others and self._shows_all_resources

    @property
    def has_overlay_network(self) -> bool:
        """Whether pod addresses are known not to be routable in the VPC."""
        return self.get_known("network.cni") in _OVERLAY_CNIS

    def runs_on_fargate(self, one: KubernetesObject) -> bool:
        """Return whether all pods in the namespace of an object are known to run on Fargate."""
        if self.compute_kinds == {PoolKind.FARGATE} and not self.has_software(KARPENTER):
            return True
        patterns = (
            e for profile in self.declared.fargate_profiles for e in profile.whole_namespaces
        )
        is_named = bool(one.namespace) and not is_unknown(one.namespace)
        return is_named and any(fnmatchcase(one.namespace, pattern) for pattern in patterns)

    # Software

    def has_software(self, name: str) -> bool:
        """Return whether anything in the input installs a controller or prepares for it."""
        path, value = _SELECTED_BY.get(name, ("", None))
        if name == EBS_DRIVER and self.has_auto_mode():
            path = ""  # the field also stands for the block storage of Auto Mode
        return (
            name in self.installations
            or any(addon.name == name for addon in self.declared.addons)
            or bool(path and self.get_known(path) == value)
            or (name == EBS_DRIVER and self.declared.mentions_ebs_driver)
        )

    def seems_to_lack(self, name: str) -> bool:
        """Return whether a controller is missing from an input that has no sign of other parts.

        It can still be installed manually, so this justifies a warning at most.
        """
        # A wrapper or a fork of a chart has a name such as efs-driver.
        word = name.removeprefix("aws-").split("-")[0]
        is_similar = any(word in other.split("-") for other in self.installations)
        return not self.has_software(name) and not is_similar and self.seems_complete

    @cached_property
    def seems_complete(self) -> bool:
        """Whether all of the input was read, and nothing in it applies objects from elsewhere."""
        return (
            self._shows_all_resources
            and not self.inventory.unread
            and not self.inventory.is_partial
            and self.installations.keys().isdisjoint(_INSTALLING_SOFTWARE)
            and self.get_known("platform.gitops") in (None, "none")
        )

    @property
    def _shows_all_resources(self) -> bool:
        return self.declared.complete or not self.declared.imported


def shares_namespace(one: KubernetesObject, other: KubernetesObject) -> bool:
    """Return whether two objects are known to be in the same namespace."""
    return not set(_list_scopes(one)).isdisjoint(_list_scopes(other))


def _list_scopes(one: KubernetesObject) -> list[Scope]:
    """Objects without a known namespace get the same one only if they are applied together."""
    namespace, folder = one.namespace or "default", one.start.file.rpartition("/")[0]
    if not one.namespace or is_unknown(namespace):
        return [(namespace, folder)]
    return (
        [(namespace, None), (namespace, folder)] if namespace == "default" else [(namespace, None)]
    )
