"""Read the worker groups of Cluster API manifests, and where their cluster is."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.reader_context import get_nested

Documents = Sequence[Mapping[str, Any]]

WORKER_KINDS: Final = ("MachineDeployment", "MachinePool")
_AUTOSCALER: Final = "cluster.x-k8s.io/cluster-api-autoscaler-node-group"
_EXTERNAL: Final = "cluster.x-k8s.io/replicas-managed-by"


class WorkerGroup(NamedTuple):
    """A MachineDeployment or MachinePool, and the spec of its AWS object."""

    kind: str
    name: str
    replicas: int | None
    annotations: Mapping[str, Any]
    infrastructure: Mapping[str, Any]

    @property
    def subject(self) -> str:
        """The kind and name for kubectl. A successor can differ in its kind alone."""
        return f"{self.kind.lower()}/{self.name}"

    @property
    def limits(self) -> tuple[int, int] | None:
        """The minimum and maximum, if Cluster API knows that the group is autoscaled."""
        low, high = (str(self.annotations.get(f"{_AUTOSCALER}-{k}-size")) for k in ("min", "max"))
        return (int(low), int(high)) if low.isdecimal() and high.isdecimal() else None

    @property
    def aws_name(self) -> str:
        """The name of the managed node group, if only AWS can change its size."""
        name = self.infrastructure.get("eksNodegroupName")
        return str(name) if name and _EXTERNAL in self.annotations else ""

    @property
    def aws_limits(self) -> tuple[int, int]:
        """The sizes that the group can have."""
        low, high = (get_nested(self.infrastructure, "scaling", k) for k in ("minSize", "maxSize"))
        if _EXTERNAL in self.annotations and isinstance(low, int) and isinstance(high, int):
            return low, high
        fixed = 1 if self.replicas is None else self.replicas
        return self.limits or (fixed, fixed)


def identify(document: Mapping[str, Any]) -> tuple[str, str]:
    """Return the kind and name of an object."""
    return str(document.get("kind")), str(get_nested(document, "metadata", "name"))


def list_worker_groups(documents: Documents) -> dict[str, WorkerGroup]:
    """Return the worker groups by name."""
    specs = {identify(each): each.get("spec") or {} for each in documents}
    groups = {}
    for document in (each for each in documents if each.get("kind") in WORKER_KINDS):
        kind, name = identify(document)
        reference = get_nested(document, "spec", "template", "spec", "infrastructureRef") or {}
        replicas = get_nested(document, "spec", "replicas")
        groups[name] = WorkerGroup(
            kind,
            name,
            replicas if isinstance(replicas, int) else None,
            get_nested(document, "metadata", "annotations") or {},
            specs.get((str(reference.get("kind")), str(reference.get("name"))), {}),
        )
    return groups


def list_namespace_options(documents: Documents) -> tuple[str, ...]:
    """Return the options for the cluster's namespace, if the manifests set one."""
    clusters = (each for each in documents if each.get("kind") == "Cluster")
    namespace = get_nested(next(clusters, None), "metadata", "namespace")
    return ("--namespace", str(namespace)) if namespace else ()


def find_eks_name(documents: Documents) -> str:
    """Return the name of the EKS cluster; empty if the manifests leave it to CAPA."""
    names = (get_nested(each, "spec", "eksClusterName") for each in documents)
    return str(next(filter(None, names), ""))
