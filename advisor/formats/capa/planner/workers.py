"""The steps that resize, remove and replace worker groups.

With an external autoscaler, CAPA copies the number of replicas from AWS (2.13:
pkg/cloud/services/eks/nodegroup.go), so only the AWS CLI can change it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.capa.planner.renaming import REMOVABLE_KINDS
from advisor.formats.capa.planner.worker_groups import (
    WORKER_KINDS,
    Documents,
    WorkerGroup,
    list_namespace_options,
    list_worker_groups,
)
from advisor.formats.exporting.cluster_steps.capacity import (
    CAPACITY,
    NodeLookup,
    Successor,
    drain_nodes,
    wait_for_capacity,
)
from advisor.formats.exporting.cluster_steps.common import RUN_KUBECTL
from advisor.formats.exporting.cluster_steps.older_nodes import replace_older_nodes
from advisor.formats.exporting.history import History
from advisor.formats.exporting.node_replacement import KEEPS_POD_ADDRESSES
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import (
    Call,
    call_function,
    call_program,
)
from advisor.formats.steps.library import Library
from advisor.formats.steps.step import Consent, Mode, Prose, Step

_LIBRARY: Final = Library("advisor.formats.capa.planner", "workers.sh", (CAPACITY,))
_BY_GROUP: Final = NodeLookup(_LIBRARY, "get_group_nodes")
USE_WORKLOAD_KUBECONFIG: Final = Step("", [call_function(_LIBRARY, "use_workload_kubeconfig")])


def resize_in_aws(
    documents: Documents, chosen: Collection[str], history: History
) -> Iterator[Step]:
    """Yield the step for the groups whose replicas CAPA ignores, if their sizes have changed."""
    calls = []
    for group in list_worker_groups(documents).values():
        limits = group.aws_limits if group.aws_name else group.limits
        has_changed = history.track("node limits", group.name, limits) or group.name in chosen
        if group.aws_name and has_changed and history.was_exported(group.kind, group.name):
            is_chosen = group.name in chosen and group.replicas is not None
            low, high = (group.replicas, group.replicas) if is_chosen else group.aws_limits
            calls.append(_resize_group(group).extend(str(low), str(high)))
    if calls:
        yield Step("Resize the node groups", calls, "aws eks update-nodegroup-config")


def remove_retired_objects(
    documents: Documents, history: History, catalog: Catalog
) -> Iterator[Step]:
    """Yield the steps that move the pods off the retired groups, then delete what is retired."""
    retired = [(kind, name) for kind in REMOVABLE_KINDS for name in history.list_retired(kind)]
    successors = history.track_successors(*WORKER_KINDS)
    if old := ",".join(f"{kind.lower()}/{name}" for kind, name in retired if kind in WORKER_KINDS):
        yield from _wait_for_successors(old, successors, documents, catalog)
        # Deleting a MachinePool would not respect PodDisruptionBudgets.
        yield Step("Drain the old nodes", [drain_nodes(old, _BY_GROUP)], "kubectl drain")
    if retired:
        options = ("--ignore-not-found", *list_namespace_options(documents))
        calls = [
            call_program("kubectl", "delete", kind.lower(), name, *options)
            for kind, name in retired
        ]
        yield Step("Delete the old objects", calls, "kubectl delete")


def describe_undrained_pools(history: History) -> Iterator[str]:
    """Warn of each MachinePool that changes its kind in AWS, and so forgets its old nodes."""
    for kind in ("AWSManagedMachinePool", "AWSMachinePool"):
        for name in history.list_retired(kind):
            if name in history.list_current("MachinePool"):
                yield (
                    f'Stop if {kind} "{name}" still runs pods. These steps delete it without a '
                    "drain. First move its pods to a node group with another name."
                )


def replace_all_nodes(documents: Documents, region: str) -> Iterator[Step]:
    """Yield the steps after which every worker node has the new pod network settings."""
    groups = list_worker_groups(documents).values()
    if subjects := [group.subject for group in groups if group.kind == "MachineDeployment"]:
        why = f"{KEEPS_POD_ADDRESSES} If any machine is older than that change, replace them all:"
        restart = call_program("clusterctl", "alpha", "rollout", "restart")
        yield Step(
            "Replace all machines",
            [
                Prose(why, Consent.REVIEW),
                restart.extend(*subjects, *list_namespace_options(documents)),
                Prose("Wait until every machine is ready and up to date.", Consent.PERSON),
            ],
            restart.format(),
            mode=Mode.OPTIONAL,
        )
    if len(subjects) < len(groups):
        options = ("--region", region) if region else ()
        yield replace_older_nodes(KEEPS_POD_ADDRESSES, options, RUN_KUBECTL)


def _wait_for_successors(
    old: str, names: Sequence[str], documents: Documents, catalog: Catalog
) -> Iterator[Step]:
    groups = list_worker_groups(documents)
    new = [groups[name] for name in names]
    options = (
        *list_namespace_options(documents),
        "--timeout=30m",
        "--for=jsonpath={.status.phase}=Running",
    )
    if waits := [call_program("kubectl", "wait", g.subject, *options) for g in new if g.aws_name]:
        yield Step("Wait for the new node groups", waits, "kubectl wait")
    if groups:
        successors = [_describe_successor(group) for group in new]
        others = ",".join(group.subject for group in groups.values())
        calls = wait_for_capacity(old, successors, catalog, others=others, lookup=_BY_GROUP)
        yield Step("Wait for Ready nodes that can take the pods", list(calls))


def _describe_successor(group: WorkerGroup) -> Successor:
    spec = group.infrastructure
    places = (spec, spec.get("awsLaunchTemplate"), get_nested(spec, "template", "spec"))
    types = [str(found) for each in places if (found := get_nested(each, "instanceType"))]
    scale_up = None
    if group.aws_name:
        scale_up = _resize_group(group)
    elif group.limits:
        scale_up = call_function(_LIBRARY, "raise_replicas", group.subject)
    return Successor(group.subject, group.aws_limits[1], types, scale_up)


def _resize_group(group: WorkerGroup) -> Call:
    limits = map(str, group.aws_limits)
    return call_function(_LIBRARY, "resize_existing_group", group.aws_name, *limits)
