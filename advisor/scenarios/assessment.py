"""Gives the verdict on one failure: the health of each function, of the workloads and the API."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan.nodes.zone_capacity import is_autoscaled
from advisor.plan.placement.autoscaling import SettledCluster
from advisor.plan.placement.simulation import Method
from advisor.plan.regions.failover import plan_failover
from advisor.scenarios.api_health import check_api
from advisor.scenarios.application_health import Situation, check_applications
from advisor.scenarios.autoscaler_limits import explain_stopped_autoscaler, measure_new_node_seconds
from advisor.scenarios.baseline import limit_to_healthy_capacity, list_assumptions
from advisor.scenarios.capacity_health import check_capacity, measure_waiting_share, report_wait
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import (
    LAUNCHES,
    PUBLIC_REGISTRIES,
    REGION,
    REGION_NETWORK,
    REGISTRIES,
    Failure,
    GroupLoss,
    apply_failure,
    explain_stranded_volumes,
)
from advisor.scenarios.network_health import check_egress, check_ingress
from advisor.scenarios.outcomes import (
    API,
    CAPACITY,
    DATA,
    INGRESS,
    Impact,
    Outcome,
    ServiceHealth,
    describe_unknown_field,
    find_worst,
    report_unknown,
)
from advisor.scenarios.region_failover import assess_failover
from advisor.scenarios.rescheduling import NodeLoss, Rescheduling, StrandedWorkload, reschedule
from advisor.scenarios.unprotected import explain_stranded
from advisor.scheduling import is_eligible

_SMALL_CLUSTER: Final = 50
"""The largest cluster in which Kubernetes stops evictions from a mostly unhealthy AZ."""
_UNHEALTHY_ZONE_THRESHOLD: Final = 0.55
_ZONAL_SHIFT_SECONDS: Final = 300
"""An assumption: zonal autoshift or an alarm starts the shift, and DNS records then expire."""
_KEEP_SERVING: Final = Impact(Outcome.UNAFFECTED, "running pods keep serving")


class Assessment(NamedTuple):
    """The verdict on one failure."""

    failure: Failure
    states: tuple[ServiceHealth, ...]
    """The API first. Loaded workloads are listed only if they are affected."""
    workloads: Impact
    protectable: Impact
    """The impact on the workloads, apart from those that no choice of nodes can protect."""
    losses: tuple[GroupLoss, ...]
    eviction_blocker: str
    rescheduling: Rescheduling | None
    """None if the design has no pod shapes."""
    assumptions: tuple[str, ...] = ()
    """What the verdict counts on that neither the input nor an export provides, as clauses."""
    at_goal_level: Assessment | None = None
    """None if the capacity level makes no difference."""

    @property
    def for_goal(self) -> Assessment:
        """The same failure, in which new nodes count only as far as the capacity level allows."""
        return self.at_goal_level or self

    @property
    def api(self) -> Impact:
        """The impact on the Kubernetes API."""
        return self.states[0].impact

    @property
    def capacity(self) -> Impact:
        """The impact on the capacity for the peak."""
        return next(state.impact for state in self.states if state.name == CAPACITY)


def assess_failure(cluster: RunningCluster, components: Iterable[str]) -> Assessment:
    """Return what happens when ``components`` fail. The goals decide only ``for_goal``."""
    failure = Failure.of(components, cluster)
    for_goal = _assess_at_level(cluster, failure._replace(level=cluster.zone_loss_capacity))
    if not for_goal.failure.zones:
        return for_goal
    # No number of nodes avoids this limit, so it must not make a design miss its goal and grow.
    stopped = explain_stopped_autoscaler(cluster, failure.zones)
    actual = _assess_zone_loss(cluster, failure._replace(stopped_autoscaler=stopped), for_goal)
    return for_goal if actual is for_goal else actual._replace(at_goal_level=for_goal)


def _assess_zone_loss(cluster: RunningCluster, failure: Failure, known: Assessment) -> Assessment:
    """Count on new nodes, but report the pods that wait for them. ``known`` only saves work."""

    def assess(level: ZoneLossCapacity) -> Assessment:
        if level is known.failure.level and not failure.stopped_autoscaler:
            return known
        return _assess_at_level(cluster, failure._replace(level=level))

    share = measure_waiting_share(cluster, known.losses)
    if not share:  # the totals fit, but single pods may not
        normal = assess(ZoneLossCapacity.NORMAL)
        share = measure_waiting_share(cluster, normal.losses, normal.rescheduling)
        if not share:
            return normal
    grown = assess(ZoneLossCapacity.WAIT)
    if grown.capacity.outcome is Outcome.UNKNOWN:  # pods lack nodes, with an autoscaler or without
        return assess(ZoneLossCapacity.PEAK)
    if grown.capacity.outcome is not Outcome.UNAFFECTED:
        return grown
    share = measure_waiting_share(cluster, grown.losses, grown.rescheduling) or share
    wait = report_wait(cluster, failure, share)
    return grown._replace(
        states=tuple(s._replace(impact=wait) if s.name == CAPACITY else s for s in grown.states),
        workloads=find_worst((grown.workloads, wait)),
        protectable=find_worst((grown.protectable, wait)),
    )


def _assess_at_level(cluster: RunningCluster, failure: Failure) -> Assessment:
    api = check_api(cluster, failure)
    shifted = _can_shift_away(cluster, failure)
    if shifted:
        failure = failure._replace(zones=failure.degraded_zones, degraded_zones=frozenset())
    api_works = api.impact.outcome is not Outcome.DOWN
    has_system_images = not _lacks_system_images(cluster, failure)
    launch_blocker = (
        cluster.find_launch_blocker(failure.names, failure.zones) or failure.stopped_autoscaler
    )
    nodes_can_join = api_works and has_system_images and not launch_blocker
    losses = apply_failure(cluster, failure, nodes_can_join=nodes_can_join)
    blocker = _find_eviction_blocker(losses) if api_works else "the Kubernetes API"
    pods = _reschedule_pods(cluster, failure, losses, blocker)

    growth_blocked = LAUNCHES in failure.names or not has_system_images
    capacity = check_capacity(
        cluster, failure, losses, pods, growth_blocked=growth_blocked, launch_blocker=launch_blocker
    )
    capacity = limit_to_healthy_capacity(cluster, capacity)
    ingress, egress = check_ingress(cluster, failure, losses), check_egress(cluster, failure)
    has_egress = egress.impact.outcome is not Outcome.DOWN
    situation = Situation(cluster, failure, losses, blocker, has_egress, shifted)
    # Pods that are Pending anyway are a finding, unless the failure removes or blocks capacity.
    limits_capacity = growth_blocked or failure.zones or any(loss.lost for loss in losses)
    applications = list(_iter_application_health(situation, pods if limits_capacity else None))
    data = _check_data(situation, applications)

    counted = [capacity, egress, ingress, *(counts_as for _, counts_as in applications)]
    counted += [data] if data and data.impact.outcome is Outcome.UNKNOWN else []
    loaded = {app.name for app in cluster.applications if app.shape}
    listed = [h for h, _ in applications if h.name not in loaded or not h.works or h.unprotected]
    states = [ingress, egress, capacity, *listed]
    if data:
        states.append(data)
    if shifted:
        states, counted = [*map(_soften, states)], [*map(_soften, counted)]
    workloads = _combine(counted)
    protectable = workloads
    if any(health.unprotected for health in counted):
        protectable = _combine([health for health in counted if not health.unprotected])
    if shifted and protectable.outcome is Outcome.UNAFFECTED:
        seconds = max(_ZONAL_SHIFT_SECONDS, protectable.failover_seconds or 0)
        protectable = Impact(
            Outcome.UNAFFECTED, "traffic leaves the AZ once you start a zonal shift", seconds
        )
        workloads = protectable if workloads.outcome is Outcome.UNAFFECTED else workloads
    assumptions = list_assumptions(cluster, failure, losses, capacity, pods)
    assessment = Assessment(
        failure, (api, *states), workloads, protectable, losses, blocker, pods, assumptions
    )
    if REGION_NETWORK in failure.names and REGION not in failure.names:
        return _fail_over_to_other_region(cluster, assessment)
    return assessment


def _can_shift_away(cluster: RunningCluster, failure: Failure) -> bool:
    plane, degraded = cluster.design.control_plane, failure.degraded_zones
    if not degraded or failure.zones or not (plane.managed and plane.zonal_shift):
        return False
    return not degraded.issuperset(cluster.worker_zones)


def _lacks_system_images(cluster: RunningCluster, failure: Failure) -> bool:
    """Return whether a new node cannot pull the CNI and other DaemonSets. EKS has them in ECR."""
    in_ecr = cluster.has_system_images_in_ecr
    return REGISTRIES in failure.names or (PUBLIC_REGISTRIES in failure.names and not in_ecr)


def _find_eviction_blocker(losses: Sequence[GroupLoss]) -> str:
    """Return what Kubernetes needs before it evicts pods from failed nodes; "" if nothing.

    Pods are evicted from an AZ that has failed completely. They are not evicted from a mostly
    unhealthy AZ in clusters of up to 50 nodes, or if every AZ has failed. Reclaimed Spot nodes are
    deleted, so they never count as unhealthy.
    """
    if not any(loss.lost and not loss.reclaimed for loss in losses):
        return ""
    before: dict[str, int] = {}
    after: dict[str, int] = {}
    for loss in losses:
        for zone, count in loss.group.nodes.items():
            before[zone] = before.get(zone, 0) + count
            after[zone] = after.get(zone, 0) + loss.left[zone]
    if not any(after.values()):
        return "at least one healthy node"
    if sum(before.values()) > _SMALL_CLUSTER:
        return ""
    for zone, count in before.items():
        silent = count - after[zone]
        if after[zone] and silent > 2 and silent / count >= _UNHEALTHY_ZONE_THRESHOLD:
            return (
                f"more healthy nodes in {zone} (Kubernetes pauses evictions when most nodes in an "
                f"AZ are down)"
            )
    return ""


def _reschedule_pods(
    cluster: RunningCluster, failure: Failure, losses: Sequence[GroupLoss], blocker: str
) -> Rescheduling | None:
    workers = cluster.workers
    if not isinstance(workers.settled, SettledCluster):
        reason = workers.settled
        return None if reason is None else Rescheduling(Method.NOT_EVALUATED, unmodeled=(reason,))
    if workers.unknown_nodes:
        reason = describe_unknown_field(workers.unknown_nodes)
        return Rescheduling(Method.NOT_EVALUATED, unmodeled=(reason,))
    if blocker and any(loss.lost for loss in losses):
        return Rescheduling(Method.NOT_EVALUATED, unmodeled=(f"it requires {blocker}",))
    nodes = {name for name in failure.names if name.startswith("node:")}
    limits = {}
    normal_only = failure.needs_spare_for_normal_load
    for loss in losses:
        name = loss.group.pool.name
        if loss.reclaimed:
            for zone, count in loss.group.nodes.items():
                nodes.update(
                    f"node:{name}/{zone}/{n}" for n in range(loss.left[zone] + 1, count + 1)
                )
        if loss.can_launch and not normal_only:
            limits[name] = loss.group.count_reachable(failure.zones) - loss.healthy
    can_grow = any(
        loss.can_launch and loss.group.count_reachable(failure.zones) > loss.healthy
        for loss in losses
    )
    peak = None if normal_only and can_grow else workers.settled_at_peak
    pods = reschedule(peak or workers.settled, NodeLoss(failure.zones, frozenset(nodes)), limits)
    return pods._replace(at_peak=peak is not None)


def _iter_application_health(
    situation: Situation, pods: Rescheduling | None
) -> Iterator[tuple[ServiceHealth, ServiceHealth]]:
    """Yield each application's health, and what it counts as for the workloads as a whole."""
    cluster = situation.cluster
    if cluster.workers.unknown_nodes and REGION not in situation.failure.names:
        # Placeholder node counts must not decide anything, so no node counts as lost.
        intact = Failure(frozenset(), frozenset(), frozenset())
        situation = situation._replace(
            failure=situation.failure._replace(zones=frozenset()),
            losses=apply_failure(cluster, intact, nodes_can_join=True),
        )
    stranded: dict[str, ServiceHealth] = {}
    services = {app.name for app in cluster.applications if not app.is_batch}
    if pods:
        for workload in pods.stranded:
            health = _describe_stranded(
                workload, pods, situation, is_service=workload.pods.name in services
            )
            known = stranded.setdefault(health.name, health)
            stranded[health.name] = max(known, health, key=lambda each: each.impact.severity)
    for application, own_health in check_applications(situation):
        health = own_health
        simulated = stranded.pop(application.name, None)
        if simulated and simulated.impact.outcome.rank >= health.impact.outcome.rank:
            is_restart = health.impact.failover_seconds is not None
            same_outcome = simulated.impact.outcome is health.impact.outcome
            if same_outcome and not health.works and not is_restart:
                simulated = health._replace(detail=simulated.detail)
            health = simulated
        yield health, health if application.critical else _soften(health)
    yield from ((health, _soften(health)) for health in stranded.values())  # add-ons


def _describe_stranded(
    workload: StrandedWorkload, pods: Rescheduling, situation: Situation, *, is_service: bool
) -> ServiceHealth:
    pending, cluster = workload.pods, situation.cluster
    at_peak = " at peak" if pending.pods.replicas > pending.pods.shape.replicas else ""
    detail = (
        f"{pending.pending} of {pending.pods.replicas} Pending{at_peak}, because "
        f"{workload.explain(pods.templates)}"
    )
    if workload.by_design:
        impact = Impact(Outcome.UNAFFECTED, "other replicas take over")
        return ServiceHealth(pending.name, impact, detail)
    shape = pending.pods.shape
    usable = {template.group for template in pods.templates if is_eligible(shape, template)}
    hosts = [loss for loss in situation.losses if loss.group.pool.name in usable]
    awaited = shape.ebs_volumes and explain_stranded_volumes(cluster, situation.failure, hosts)
    if workload.until_new_nodes and awaited:
        detail += f"; recovery requires {awaited}"
    elif workload.until_new_nodes:
        seconds = measure_new_node_seconds(cluster, situation.failure.zones)
        grows = any(is_autoscaled(loss.group.pool, cluster.design) for loss in hosts)
        detail += "; the autoscaler can add nodes" if grows else "; the lost nodes are replaced"
        if pending.running or not is_service:
            impact = Impact(Outcome.UNAFFECTED, "new nodes take the Pending pods", seconds)
            return ServiceHealth(pending.name, impact, detail)
        impact = Impact(Outcome.DOWN, f"{pending.name} has no pod until new nodes start", seconds)
        return ServiceHealth(pending.name, impact, detail, shape.replicas == 1)
    outcome = Outcome.DEGRADED if workload.available else Outcome.DOWN
    unprotected = explain_stranded(pending) if situation.failure.zones else None
    cause = f"pods of {pending.name} stay Pending"
    if pending.cause.needs_nodes and situation.failure.needs_spare_for_normal_load:
        cause = f"pods of {pending.name} need new nodes"
    if unprotected is not None:
        cause = f"{unprotected.name} {unprotected.reason}"
    return ServiceHealth(pending.name, Impact(outcome, cause), detail, unprotected is not None)


def _check_data(
    situation: Situation, applications: Sequence[tuple[ServiceHealth, ServiceHealth]]
) -> ServiceHealth | None:
    """Return whether the data on volumes is available, or None if there are no volumes."""
    cluster, failed = situation.cluster, situation.failure.zones
    exposed = {app.name for app in cluster.applications if app.loses_data_with_node}
    for health, _ in applications:
        if health.name in exposed and health.unprotected and health.impact.outcome is Outcome.DOWN:
            return health._replace(name=DATA)
    owners = {app.name for app in cluster.applications if app.zonal_volume}
    if not owners and not cluster.design.workload.stateful_gib:
        return None
    if not owners and failed and not failed.issuperset(cluster.worker_zones):
        detail = "no application says whether the data on the EBS volumes is replicated"
        return ServiceHealth(DATA, report_unknown("workload.applications"), detail, True)
    down = [h for h, _ in applications if h.name in owners and h.impact.outcome is Outcome.DOWN]
    undecided = [
        h
        for h, _ in applications
        if h.name in owners and h.unprotected and h.impact.outcome is Outcome.UNKNOWN
    ]
    if failed and undecided and not down:
        return undecided[0]._replace(name=DATA)
    if not failed or (owners and not down):
        return ServiceHealth(DATA, Impact(Outcome.UNAFFECTED, "all data has an available copy"))
    detail = (
        "some data is unavailable until its AZ recovers, because EBS volumes cannot move "
        "between AZs"
    )
    return ServiceHealth(DATA, Impact(Outcome.DOWN, "EBS volumes cannot leave the AZ"), detail)


def _soften(health: ServiceHealth) -> ServiceHealth:
    """Return ``health`` with an outage reduced to a degradation."""
    if health.impact.outcome is not Outcome.DOWN:
        return health
    return health._replace(impact=health.impact._replace(outcome=Outcome.DEGRADED))


def _combine(states: Sequence[ServiceHealth]) -> Impact:
    """Return the worst impact. Among equals, one that the design can prevent explains more."""
    worst = max(
        states,
        key=lambda state: (state.impact.outcome.rank, not state.unprotected, state.impact.severity),
    ).impact
    is_untouched = worst.outcome is Outcome.UNAFFECTED and worst.failover_seconds is None
    return _KEEP_SERVING if is_untouched else worst


def _fail_over_to_other_region(cluster: RunningCluster, assessment: Assessment) -> Assessment:
    if len(assessment.failure.names) > 1:  # the states describe the other failures too
        return assessment
    if field := cluster.find_unknown("regions.mode"):
        impact = report_unknown(field)
        states = tuple(
            ServiceHealth(state.name, impact) if state.name in (API, INGRESS) else state
            for state in assessment.states
        )
        return assessment._replace(states=states, workloads=impact, protectable=impact)
    failover = plan_failover(cluster.design)
    if failover is None:
        return assessment
    # The other states describe the cluster that the clients have left.
    workloads, states, assumptions = assess_failover(cluster, failover)
    return assessment._replace(
        states=states, workloads=workloads, protectable=workloads, assumptions=assumptions
    )
