"""Decides whether one application keeps serving during a failure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache, partial
from typing import NamedTuple

from advisor.plan.pods.applications import CLUSTER_DNS, ApplicationModel
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import (
    EC2_API,
    PUBLIC_REGISTRIES,
    REGION,
    REGISTRIES,
    SPOT,
    STS,
    Failure,
    GroupLoss,
    explain_stranded_volumes,
)
from advisor.scenarios.outcomes import Impact, Outcome, ServiceHealth, report_unknown
from advisor.scenarios.unprotected import explain_unprotected
from advisor.text import pluralize


class Situation(NamedTuple):
    """What all applications face during one failure."""

    cluster: RunningCluster
    failure: Failure
    losses: Sequence[GroupLoss]
    eviction_blocker: str
    """What Kubernetes lacks to move the pods of failed nodes; "" if they move."""
    has_egress: bool
    shifted: bool
    """Whether the failed AZs are only shifted away from, so their pods stay where they are."""


class _Hosts(NamedTuple):
    """What remains of the nodes that an application can use."""

    zones: int
    zones_down: int
    """The AZs in which it has no nodes for as long as the failure lasts."""
    nodes_lost: int
    nodes_left: int


def check_applications(situation: Situation) -> Iterator[tuple[ApplicationModel, ServiceHealth]]:
    """Yield each application with its health."""
    workers = situation.cluster.workers
    count_hosts = cache(partial(_count_hosts, situation))  # most applications use the same nodes
    for application in situation.cluster.applications:
        groups, zones = workers.list_hosts(application), workers.list_occupied_zones(application)
        yield application, _check_application(application, count_hosts(groups, zones), situation)


def _check_application(
    application: ApplicationModel, hosts: _Hosts, situation: Situation
) -> ServiceHealth:
    unknown = situation.cluster.workers.unknown_nodes
    if unknown and not hosts.zones and REGION not in situation.failure.names:
        # It may run on nodes that were not read.
        return ServiceHealth(application.name, report_unknown(unknown))
    health = _check_pods(application, hosts, situation)
    is_restart = health.impact.outcome is Outcome.DOWN and health.impact.failover_seconds
    if health.impact.outcome is Outcome.DOWN and not is_restart:
        return health
    impact = _check_dependencies(application, hosts, situation)
    if impact is None:
        return health
    # An outage that lasts outweighs one that ends when the pod has restarted.
    outlasts_restart = is_restart and impact.outcome is Outcome.DOWN
    if impact.outcome.rank <= health.impact.outcome.rank and not outlasts_restart:
        return health
    return ServiceHealth(application.name, impact)


def _count_hosts(situation: Situation, groups: Sequence[int], zones: Sequence[str]) -> _Hosts:
    failed, losses = situation.failure.zones, [situation.losses[index] for index in groups]
    down, lost, left = set(zones), 0, 0
    for loss in losses:
        for zone in zones:
            if (before := loss.group.nodes.get(zone)) is None:
                continue
            after = loss.left[zone]
            lost, left = lost + before - after, left + after
            if zone not in failed and (after or loss.can_launch or not loss.lost):
                down.discard(zone)
    return _Hosts(len(zones), len(down), lost, left)


def _check_pods(
    application: ApplicationModel, hosts: _Hosts, situation: Situation
) -> ServiceHealth:
    name, replicas = application.name, application.replicas
    subject = application.label
    left = application.count_pods_left(hosts.zones, hosts.zones_down)
    count = f"{left} of {replicas} {pluralize('pod', replicas)} available"
    if hosts.zones and not hosts.nodes_lost and not hosts.zones_down:
        return ServiceHealth(name, Impact(Outcome.UNAFFECTED, count))
    # The interruption notice lets Spot replacements launch before the nodes go.
    is_replaced_in_time = SPOT in situation.failure.names and not hosts.zones_down
    has_no_nodes = hosts.nodes_lost and not hosts.nodes_left and not is_replaced_in_time
    if hosts.zones_down == hosts.zones or (has_no_nodes and not hosts.zones_down):
        impact = Impact(Outcome.DOWN, f"{subject} has no node left")
        detail = f"0 of {replicas} {pluralize('pod', replicas)} available"
        return _report_outage(application, situation, impact, detail)
    if left == 1 and application.may_have_standby:
        cause = f"{subject} survives only if its second replica is a standby"
        detail = f"{count}; the manifest does not show whether one pod can serve alone"
        return ServiceHealth(name, Impact(Outcome.UNKNOWN, cause), detail, unprotected=True)
    if left < application.quorum and application.zonal_volume:
        detail = f"{count}, {application.quorum} needed" if left else count
        if replicas == 1:
            detail = "down if its volume is in a failed AZ"
        impact = Impact(Outcome.DOWN, f"{subject} loses its quorum")
        return _report_outage(application, situation, impact, detail)
    if replicas == 1 and situation.shifted:
        impact = Impact(Outcome.DEGRADED, f"the only pod of {subject} stays in that AZ")
        return ServiceHealth(name, impact, unprotected=True)
    if application.loses_data_with_node:
        impact = Impact(Outcome.DOWN, f"{subject} loses its data with its node")
        detail = "down until its data is restored, if that pod's node failed"
        return ServiceHealth(name, impact, detail, unprotected=True)
    if blocker := situation.eviction_blocker or _find_volume_blocker(application, situation):
        outcome = Outcome.DOWN if replicas == 1 else Outcome.DEGRADED
        impact = Impact(outcome, f"lost pods of {subject} are not replaced")
        return ServiceHealth(name, impact, f"{impact.cause} without {blocker}")
    return _report_failover(application, situation, count, left)


def _find_volume_blocker(application: ApplicationModel, situation: Situation) -> str:
    stuck = application.zonal_volume and application.replicas == application.quorum
    if not stuck:
        return ""
    cluster, failure = situation.cluster, situation.failure
    losses = (situation.losses[index] for index in cluster.workers.list_hosts(application))
    lacks_api = EC2_API in failure.names
    return "the EC2 API" if lacks_api else explain_stranded_volumes(cluster, failure, losses)


def _report_outage(
    application: ApplicationModel, situation: Situation, impact: Impact, detail: str
) -> ServiceHealth:
    failed = situation.failure.zones
    unprotected = explain_unprotected(application, situation.cluster) if failed else None
    if unprotected is not None:
        impact = impact._replace(cause=f"{unprotected.name} {unprotected.reason}")
    return ServiceHealth(application.name, impact, detail, unprotected is not None)


def _report_failover(
    application: ApplicationModel, situation: Situation, count: str, left: int
) -> ServiceHealth:
    timings, name = situation.cluster.timings, application.name
    subject = application.label
    if application.replicas > application.quorum:
        if not situation.failure.zones:
            count = "the other replicas serve until the lost pods are rescheduled"
        elif left == application.quorum:
            count += "; one more failure causes an outage"
        seconds = timings.load_balancer_switch_seconds
        impact = Impact(Outcome.UNAFFECTED, "other replicas take over", seconds)
        return ServiceHealth(name, impact, count)
    seconds = timings.reschedule_minutes * 60
    seconds += timings.node_detach_seconds if application.zonal_volume else 0
    if SPOT in situation.failure.names:  # the node is drained, so nothing waits for a timeout
        seconds = timings.pod_start_seconds
    if application.replicas == 1 and not application.is_batch:
        impact = Impact(Outcome.DOWN, f"the only pod of {subject} must restart", seconds)
        detail = "down until its only pod is rescheduled, if that pod's node failed"
        # The design itself sets the replicas of CoreDNS.
        return ServiceHealth(name, impact, detail, unprotected=name != CLUSTER_DNS)
    impact = Impact(Outcome.UNAFFECTED, f"{subject} restarts on another node", seconds)
    which = "its only pod" if application.replicas == 1 else "a pod that it needs"
    return ServiceHealth(name, impact, f"{which} may be down until rescheduled")


def _check_dependencies(
    application: ApplicationModel, hosts: _Hosts, situation: Situation
) -> Impact | None:
    """Return the impact of losing egress, STS or a registry, or None if there is none."""
    names, subject = situation.failure.names, application.label
    if application.needs_egress and not situation.has_egress:
        return Impact(Outcome.DOWN, f"{subject} has no egress")
    if STS in names and application.calls_aws:
        return Impact(Outcome.DEGRADED, f"AWS calls of {subject} fail when credentials expire")
    if REGISTRIES in names or PUBLIC_REGISTRIES in names:
        return _check_image_pulls(application, hosts, situation)
    if STS in names and application.calls_aws is None:
        return report_unknown("workload.applications[].uses_aws_api")
    return None


def _check_image_pulls(
    application: ApplicationModel, hosts: _Hosts, situation: Situation
) -> Impact | None:
    """Running pods need no registry, but a moved or added pod may find no cached image."""
    design = situation.cluster.design
    scales = application.autoscaled and (application.shape or design.workload.peak_factor > 1)
    if not hosts.nodes_lost and not scales:
        return None
    hosts_down = application.registries
    if REGISTRIES not in situation.failure.names:
        if application.name == CLUSTER_DNS:
            if situation.cluster.has_system_images_in_ecr:
                return None
        elif not hosts_down:
            return report_unknown("workload.applications[].registries")
        else:
            hosts_down = tuple(host for host in hosts_down if ".dkr.ecr." not in host)
            if not hosts_down:
                return None
    subject = application.label
    cause = f"{'moved' if hosts.nodes_lost else 'new'} pods of {subject} cannot pull"
    cause += f" from {hosts_down[0]}" if hosts_down else " images"
    is_down = hosts.nodes_lost and application.replicas == 1
    return Impact(Outcome.DOWN if is_down else Outcome.DEGRADED, cause)
