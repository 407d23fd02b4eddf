"""Finds the workloads that no choice of nodes can protect from an AZ outage."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.model.sections.shapes import PodShape
from advisor.model.values.quorum import quorum
from advisor.plan.pods.applications import CLUSTER_DNS, ApplicationModel
from advisor.scenarios.cluster import RunningCluster
from advisor.scheduling import PendingCause, PendingPods
from advisor.scheduling.cluster import ZONE_LABELS

_USUAL_ZONES: Final = 3
_REPLICATE: Final = "replicate the data across three AZs, or use EFS"


class UnprotectedWorkload(NamedTuple):
    """A workload whose manifest must change before it can survive an AZ outage."""

    name: str
    reason: str
    """A clause that follows the name, such as "has one replica on an EBS volume"."""
    fix: str
    restart_seconds: float | None = None
    """How long it is down, if it restarts in another AZ."""


def explain_unprotected(
    application: ApplicationModel, cluster: RunningCluster
) -> UnprotectedWorkload | None:
    """Return why ``application`` fails with an AZ however the nodes are chosen, or None."""
    name, replicas = application.name, application.replicas
    if _selects_one_zone(application):
        return UnprotectedWorkload(name, "selects only one AZ", "let the pods use more AZs")
    if _trains_in_one_zone(application, cluster):
        return _explain_training(name, application.shape)
    if application.loses_data_with_node:
        return UnprotectedWorkload(name, "keeps its only copy of the data on its node", _REPLICATE)
    if not application.zonal_volume:
        if replicas > 1 or application.is_batch or name == CLUSTER_DNS:
            return None
        # Some applications, such as a database or Dex, must not run twice.
        fix = "add a replica only if the application supports it"
        seconds = cluster.timings.reschedule_minutes * 60
        return UnprotectedWorkload(application.label, "has one replica", fix, seconds)
    if application.may_have_standby:
        reason = "has two replicas, and may need both"
        return UnprotectedWorkload(name, reason, "confirm that one is a standby, or run three")
    offered = len(cluster.catalog.book(cluster.design.placement.region).zone_ids) or _USUAL_ZONES
    zones = max(len(cluster.worker_zones), min(_USUAL_ZONES, offered))
    if application.count_pods_left(zones, 1) >= application.quorum:
        return None
    if replicas == 1:
        reason = "has one replica on an EBS volume"
    elif application.quorum > quorum(replicas):
        reason = "does not replicate its EBS volumes"
    else:
        reason = f"needs {application.quorum} of its {replicas} replicas"
    return UnprotectedWorkload(name, reason, _REPLICATE)


def explain_stranded(pods: PendingPods) -> UnprotectedWorkload | None:
    """Return the flaw in the manifest that leaves ``pods`` Pending in an AZ outage, or None."""
    shape = pods.pods.shape
    if pods.cause == PendingCause.ZONE_SELECTOR and (shape.efa_interfaces or shape.is_training):
        return _explain_training(pods.name, shape)
    if pods.cause == PendingCause.SPREAD:
        reason = "has a topology spread constraint that counts the failed AZ"
        fix = "set nodeTaintsPolicy: Honor and remove minDomains"
        return UnprotectedWorkload(pods.name, reason, fix)
    if pods.cause == PendingCause.VOLUME:
        reason = "can have most of its volumes in one AZ"
        return UnprotectedWorkload(pods.name, reason, "require a topology spread across AZs")
    return None


def _explain_training(name: str, shape: PodShape | None) -> UnprotectedWorkload:
    uses_efa = shape is None or shape.efa_interfaces or not shape.is_training
    reason = "runs on EFA nodes, which must share one AZ" if uses_efa else "trains in one AZ"
    return UnprotectedWorkload(name, reason, "write checkpoints to storage outside that AZ")


def _trains_in_one_zone(application: ApplicationModel, cluster: RunningCluster) -> bool:
    """EFA traffic cannot cross AZs, and a training job restarts from its last checkpoint."""
    is_job = application.shape is not None and application.shape.is_training
    if not is_job and not any(pool.efa for pool in cluster.design.nodes.pools):
        return False
    workers = cluster.workers
    hosts = [workers.groups[index] for index in workers.list_hosts(application)]
    return bool(hosts) and all((is_job or g.pool.efa) and len(g.nodes) == 1 for g in hosts)


def _selects_one_zone(application: ApplicationModel) -> bool:
    return application.shape is not None and any(
        rule.key in ZONE_LABELS and rule.operator == "In" and len(rule.values) == 1
        for rule in application.shape.node_selector
    )
