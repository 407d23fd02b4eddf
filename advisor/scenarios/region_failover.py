"""Gives the verdict on an impaired Region, for a design with a cluster in another one."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.availability.failover_time import sum_failover_minutes
from advisor.availability.inputs import list_failover_steps
from advisor.model.vocabulary import RegionMode
from advisor.plan.regions.failover import (
    DataCopy,
    Failover,
    TrafficSwitch,
    choose_snapshot_interval_hours,
)
from advisor.plan.regions.standby import count_standby_nodes, is_standby_smaller
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.outcomes import API, CAPACITY, DATA, INGRESS, Impact, Outcome, ServiceHealth

_TRAFFIC_DETAILS: Final = {
    TrafficSwitch.HEALTH_CHECKS: "Route 53 moves each annotated host when its health check fails",
    TrafficSwitch.LATENCY_RECORDS: "Route 53 withdraws each annotated host that fails here",
    TrafficSwitch.SCRIPT: "an operator runs failover.sh, because {obstacle}",
    TrafficSwitch.MANUAL: "an operator changes the DNS records manually, because {obstacle}",
}


class FailoverVerdict(NamedTuple):
    """What the clients get from the other Region, and when."""

    workloads: Impact
    states: tuple[ServiceHealth, ...]
    """The API, ingress, capacity and, if there are volumes, the data."""
    assumptions: tuple[str, ...]


def assess_failover(cluster: RunningCluster, failover: Failover) -> FailoverVerdict:
    """Return the outcome of the failover that an export of the design sets up."""
    workloads = _judge_workloads(cluster, failover)
    api = Impact(Outcome.UNAFFECTED, f"the cluster in {failover.region} has its own API")
    states = [
        ServiceHealth(API, api),
        ServiceHealth(INGRESS, *_describe_traffic(cluster, failover, workloads)),
        _check_capacity(cluster, failover),
    ]
    if failover.data is not DataCopy.NO_VOLUMES:
        states.append(_check_data(cluster, failover))
    return FailoverVerdict(workloads, tuple(states), tuple(_iter_assumptions(cluster, failover)))


def _judge_workloads(cluster: RunningCluster, failover: Failover) -> Impact:
    """Until the traffic moves, the impaired Region serves a part of it, as it would alone."""
    region = failover.region
    if failover.data is DataCopy.MISSING:
        return Impact(Outcome.DEGRADED, f"{region} has no copy of {failover.uncopied}")
    seconds = 60 * sum_failover_minutes(list_failover_steps(cluster.design), cluster.timings)
    if failover.switch is TrafficSwitch.MANUAL:
        return Impact(Outcome.DEGRADED, f"the failover to {region} is manual", seconds)
    if failover.switch is TrafficSwitch.SCRIPT:
        restores = "restore the volumes and " if failover.data is DataCopy.SNAPSHOTS else ""
        cause = f"an operator must {restores}fail over to {region}"
        return Impact(Outcome.DEGRADED, cause, seconds)
    if failover.data is DataCopy.OWN_VOLUMES:
        return Impact(Outcome.DEGRADED, f"{region} serves without this Region's data")
    return Impact(Outcome.UNAFFECTED, f"the cluster in {region} takes over", seconds)


def _describe_traffic(
    cluster: RunningCluster, failover: Failover, workloads: Impact
) -> tuple[Impact, str]:
    detail = _TRAFFIC_DETAILS[failover.switch].format(obstacle=failover.obstacle)
    if steps := list_failover_steps(cluster.design):
        times = (
            f"{round(step.measure_minutes(cluster.timings), 1):g} min {step.purpose}"
            for step in steps
        )
        detail += f": {', '.join(times)}"
    if failover.switch.is_automatic:  # even if the data stays behind
        cause = f"the cluster in {failover.region} takes over"
        return Impact(Outcome.UNAFFECTED, cause, workloads.failover_seconds), detail
    return workloads, detail


def _check_capacity(cluster: RunningCluster, failover: Failover) -> ServiceHealth:
    running, needed = count_standby_nodes(cluster.design, cluster.catalog)
    detail = f"the cluster in {failover.region} is as large as this one"
    if running < needed:
        detail = f"the autoscaler in {failover.region} grows from {running} to {needed} nodes"
    return ServiceHealth(CAPACITY, Impact(Outcome.UNAFFECTED, detail))


def _check_data(cluster: RunningCluster, failover: Failover) -> ServiceHealth:
    region = failover.region
    if failover.data is DataCopy.MISSING:
        impact = Impact(Outcome.DEGRADED, f"{region} has no copy of {failover.uncopied}")
        return ServiceHealth(DATA, impact, f"{impact.cause}, so you wait for this Region")
    if failover.data is DataCopy.OWN_VOLUMES:
        cause = "each Region has its own volumes, and only your applications can replicate them"
        return ServiceHealth(DATA, Impact(Outcome.DEGRADED, cause))
    minutes = 60 * choose_snapshot_interval_hours(cluster.design)
    interval = "hour" if minutes == 60 else f"{minutes // 60} hours"
    impact = Impact(Outcome.DEGRADED, "the writes since the last copied snapshot are lost")
    detail = (
        f"the volumes are restored from snapshots in {region}; the writes of up to the last "
        f"{interval} are lost, and more if the latest copy has not finished"
    )
    return ServiceHealth(DATA, impact, detail)


def _iter_assumptions(cluster: RunningCluster, failover: Failover) -> Iterator[str]:
    design, region = cluster.design, failover.region
    if failover.data is DataCopy.MISSING:
        return
    if failover.switch is not TrafficSwitch.MANUAL:
        yield "you have annotated the routes of each host, as the export's README says"
    if is_standby_smaller(design):
        percent = design.regions.standby_percent
        scaling = "HPAs scale them up" if failover.switch.is_automatic else "you scale them up"
        yield f"your applications run in {region} with {percent}% of their replicas, and {scaling}"
        yield f"{region} has the EC2 quota and capacity for the new nodes"
    elif design.regions.mode == RegionMode.WARM_STANDBY:
        yield f"your applications run in {region} with all their replicas"
    else:
        yield "your applications in each Region can take the whole load"
    yield f"your images and external databases are available in {region}"
