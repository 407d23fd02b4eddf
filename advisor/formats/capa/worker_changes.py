"""Apply manifests without resetting autoscaled groups, and delete the groups that they replace.

If an update has no replicas, Cluster API keeps the current number within the autoscaler's limits
(1.13: internal/webhooks/machinedeployment.go and machinepool.go). With an external autoscaler,
CAPA copies the number from AWS instead (2.13: pkg/cloud/services/eks/nodegroup.go).
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.formats.exporting.conditional_commands import pipe_on_success
from advisor.formats.exporting.live_counts import define_resize_function, name_resize_function
from advisor.formats.exporting.node_capacity import (
    NEEDED_NODES,
    Successor,
    define_capacity_functions_by_name,
    wait_for_capacity,
)
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.steps import name_command
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command

Documents = Sequence[Mapping[str, Any]]

WORKER_KINDS: Final = ("MachineDeployment", "MachinePool")
WORKLOAD_KUBECTL: Final = (
    'kubectl --kubeconfig "${WORKLOAD_KUBECONFIG:?set it to the kubeconfig of the cluster}"'
)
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

    def format_resize(self) -> str:
        """Return the call that keeps a group with an ``aws_name`` within its limits."""
        function = name_resize_function(is_managed=True)
        return format_command(function, self.aws_name, *map(str, self.aws_limits))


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


def list_kept_groups(before: Documents, after: Documents) -> list[str]:
    """Return the autoscaled groups whose replicas differ at most as their new limits require."""
    old = {name: group.replicas for name, group in list_worker_groups(before).items()}
    return [
        name
        for name, group in list_worker_groups(after).items()
        if (limits := group.limits)
        and (replicas := old.get(name)) is not None
        and min(max(replicas, limits[0]), limits[1]) == group.replicas
    ]


def apply_manifests(files: Sequence[str], kept: Sequence[str], source: str = "") -> list[Command]:
    """Return the commands that apply ``files``, without the replicas of the ``kept`` groups.

    ``source`` is the command that prints the manifest, if the file is ``-``.
    """
    options = " ".join(f"-f {file}" for file in files)
    read = (
        f"kubectl create --dry-run=client --output json {options}"
        if kept
        else f"kubectl apply {options}"
    )
    command = pipe_on_success(source, read, "manifest") if source else Command(read)
    if not kept:
        return [command]
    kinds, names = (", ".join(map(json.dumps, each)) for each in (WORKER_KINDS, kept))
    query = f"del(select((.kind | IN({kinds})) and (.metadata.name | IN({names}))).spec.replicas)"
    without_replicas = f"printf '%s\\n' \"$objects\" | jq {quote_shell_word(query)}"
    return [
        Command(f"objects=$({command})"),
        pipe_on_success(without_replicas, "kubectl apply -f -", "objects"),
    ]


def format_namespace(documents: Documents) -> str:
    """Return the option for the cluster's namespace, if the manifests set one."""
    clusters = (each for each in documents if each.get("kind") == "Cluster")
    return format_option(
        "namespace", str(get_nested(next(clusters, None), "metadata", "namespace") or "")
    )


def format_eks_name(documents: Documents) -> str:
    """Return the shell word for the name of the EKS cluster."""
    name = next(
        filter(None, (get_nested(each, "spec", "eksClusterName") for each in documents)), ""
    )
    return quote_shell_word(str(name)) if name else '"${CLUSTER:?set it to the EKS cluster}"'


def drain_retired_groups(
    retired: Sequence[tuple[str, str]],
    successors: Sequence[str],
    documents: Documents,
    catalog: Catalog,
    *,
    kubectl: str,
    options: str,
) -> Iterator[Command]:
    """Yield the commands that move the pods of ``retired`` to Ready nodes of the other groups.

    Deleting a MachinePool would not respect PodDisruptionBudgets. ``kubectl`` reaches the workload
    cluster, and ``options`` is appended to AWS CLI calls.
    """
    groups, namespace = list_worker_groups(documents), format_namespace(documents)
    old = ",".join(f"{kind.lower()}/{name}" for kind, name in retired)
    new = [groups[name] for name in successors]
    yield from define_capacity_functions_by_name(kubectl, _format_node_lookup(namespace))
    if any(group.aws_name for group in new):
        yield define_resize_function(options, cluster=format_eks_name(documents))
    for group in (each for each in new if each.aws_name):
        subject = format_command("kubectl", "wait", group.subject)
        yield name_command(
            "Wait for the new node groups",
            "kubectl wait",
            f"{subject}{namespace} --timeout=30m --for=jsonpath='{{.status.phase}}'=Running",
        )
    if groups:
        described = [_describe_successor(group, namespace) for group in new]
        yield from wait_for_capacity(
            old, described, catalog, others=",".join(each.subject for each in groups.values())
        )
    yield name_command("Drain the old nodes", "kubectl drain", format_command("drain_nodes", old))


def _describe_successor(group: WorkerGroup, namespace: str) -> Successor:
    spec = group.infrastructure
    places = (spec, spec.get("awsLaunchTemplate"), get_nested(spec, "template", "spec"))
    types = [str(found) for each in places if (found := get_nested(each, "instanceType"))]
    subject = quote_shell_word(group.subject) + namespace
    scale_up = ""
    if group.aws_name:
        scale_up = f"{group.format_resize()} {NEEDED_NODES}"
    elif group.limits:
        scale_up = (
            f"live=$(kubectl get {subject} --output 'jsonpath={{.spec.replicas}}') && "
            f'if [ "$live" -lt {NEEDED_NODES} ]; '
            f"then kubectl scale {subject} --replicas {NEEDED_NODES}; fi"
        )
    return Successor(group.subject, group.aws_limits[1], types, scale_up)


def _format_node_lookup(namespace: str) -> str:
    return rf"""for group in $(echo "${{1//,/ }}"); do
    if [[ $group == machinepool/* ]]; then
      kubectl get "$group"{namespace} --ignore-not-found \
        --output 'jsonpath={{.status.nodeRefs[*].name}} ' || return
    else
      kubectl get machines{namespace} --selector "cluster.x-k8s.io/deployment-name=${{group#*/}}" \
        --output 'jsonpath={{.items[*].status.nodeRef.name}} ' || return
    fi
  done"""
