"""Estimates the metrics that a cluster sends to AWS, and plans the alarms that watch it."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from advisor.addons.capacity import is_fargate_only
from advisor.catalog import Catalog
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.queries.provisioners import is_self_managed_stack
from advisor.model.vocabulary import Metrics, PoolKind
from advisor.plan.resources import (
    HOURS_PER_WEEK,
    Meter,
    Resource,
    ResourceKind,
    ResourceRole,
    Usage,
)
from advisor.text import pluralize

MANAGED_PROMETHEUS: Final = "managed-prometheus"
CONTAINER_INSIGHTS: Final = "container-insights"

_METERED_BACKENDS: Final = (Metrics.MANAGED_PROMETHEUS, Metrics.CLOUDWATCH)
_STACK_ALARMS: Final = 4
"""For certificates, and for the members, leader and quota of etcd. Backups add one."""
_SECONDS_PER_HOUR: Final = 3600
_MINUTES_PER_HOUR: Final = 60


class MonitoredSize(NamedTuple):
    """The nodes and pods that report metrics, on average over a week."""

    nodes: int
    pods: int
    """Including the pods of DaemonSets."""


def is_metrics_volume_unknown(design: Design) -> bool:
    """Return whether AWS meters the metrics, but an import does not show how many pods run."""
    is_metered = design.observability.metrics in _METERED_BACKENDS
    return is_metered and is_stand_in(design, "workload.pods")


def plan_metrics_store(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the AWS service that stores the metrics, if the design has one of known size."""
    backend = design.observability.metrics
    if backend not in _METERED_BACKENDS or is_metrics_volume_unknown(design):
        return []
    size = measure_monitored_size(design)
    if backend == Metrics.MANAGED_PROMETHEUS:
        name, usage = MANAGED_PROMETHEUS, estimate_samples(size, catalog)
    elif is_fargate_only(design):  # the agent is a DaemonSet
        return []
    else:
        name, usage = CONTAINER_INSIGHTS, estimate_observations(size, catalog)
    return [Resource(ResourceKind.METRICS, ResourceRole.OBSERVABILITY, name, usage=(usage,))]


def plan_stack_alarms(design: Design, _: Catalog) -> list[Resource]:
    """Return the alarms of the self-managed stack, each of which has one custom metric.

    An imported template can be from a release with fewer alarms, and its design does not say.
    """
    is_stack = is_self_managed_stack(design)
    if not is_stack or is_imported(design):
        return []
    count = _STACK_ALARMS + 1 if design.etcd.backup.enabled else _STACK_ALARMS
    return [Resource(ResourceKind.ALARM, ResourceRole.CONTROL_PLANE, "alarms", count)]


def measure_monitored_size(design: Design) -> MonitoredSize:
    """Count the nodes and pods. Workers that scale to zero report nothing meanwhile."""
    workload = design.workload
    share = workload.hours_per_week / HOURS_PER_WEEK
    workers = sum(pool.desired for pool in design.nodes.pools if pool.kind != PoolKind.FARGATE)
    nodes = round(workers * share)
    if not design.control_plane.managed:
        nodes += design.control_plane.count
    return MonitoredSize(nodes, round(workload.pods * share) + nodes * workload.daemonsets)


def estimate_samples(size: MonitoredSize, catalog: Catalog) -> Usage:
    """Return the samples that kube-prometheus-stack writes in a month with its default scrapes."""
    series = _sum_over_cluster("metrics.series", size, catalog)
    cadvisor_series = size.pods * catalog.limit("metrics.cadvisor_series_per_pod").number
    interval = catalog.limit("prometheus.scrape_seconds").number
    cadvisor_interval = catalog.limit("prometheus.cadvisor_scrape_seconds").number
    seconds = catalog.limit("time.hours_per_month").number * _SECONDS_PER_HOUR
    samples = series * seconds / interval + cadvisor_series * seconds / cadvisor_interval
    how = (
        f"{series:,} series every {interval} s and {cadvisor_series:,} every "
        f"{cadvisor_interval} s, {_describe_size(size)}"
    )
    return Usage(Meter.METRIC_SAMPLES, samples, how)


def estimate_observations(size: MonitoredSize, catalog: Catalog) -> Usage:
    """Return the monthly observations of enhanced observability, which include its log events."""
    per_minute = _sum_over_cluster("metrics.observations", size, catalog)
    minutes = catalog.limit("time.hours_per_month").number * _MINUTES_PER_HOUR
    how = (
        f"{per_minute:,} observations per minute {_describe_size(size)}; "
        "the lower rates above 1 billion are not applied"
    )
    return Usage(Meter.METRIC_OBSERVATIONS, per_minute * minutes, how)


def _sum_over_cluster(prefix: str, size: MonitoredSize, catalog: Catalog) -> Decimal:
    return (
        catalog.limit(f"{prefix}_per_cluster").number
        + catalog.limit(f"{prefix}_per_node").number * size.nodes
        + catalog.limit(f"{prefix}_per_pod").number * size.pods
    )


def _describe_size(size: MonitoredSize) -> str:
    nodes = f"{size.nodes:,} {pluralize('node', size.nodes)}"
    return f"for {nodes} and {size.pods:,} {pluralize('pod', size.pods)} with DaemonSets"
