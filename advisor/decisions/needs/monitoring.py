"""Chooses the metrics and logging backends for a team that has none.

Only backends that an export installs with alert rules are chosen.
"""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.decisions.decision import Value
from advisor.model.design import Design
from advisor.model.queries.team_addons import TEAM
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import Environment, Logging, Metrics, PoolKind

MANAGED_PROMETHEUS_FROM_PODS: Final = 100
"""Below this, the fee is mostly for the API server's series, and over a fifth of the total."""
MOST_PODS_FOR_PROMETHEUS: Final = 500
"""With more, 15 days of samples at 1.5 bytes each outgrow the 17 GB that the export retains."""

_MISSING: Final = (TEAM, "none")


class Backend(NamedTuple):
    """A recommended backend."""

    value: str
    reason: str
    rival: str
    """The option to name as the alternative."""


def choose_metrics_backend(design: Design) -> Backend:
    """Choose self-managed Prometheus, unless the metrics need a store outside the cluster."""
    managed, own, pods = Metrics.MANAGED_PROMETHEUS, Metrics.PROMETHEUS, design.workload.pods
    is_production = design.goals.environment is Environment.PRODUCTION
    if not _has_volumes(design):
        reason = "Prometheus gets no EBS volume here, so a restart would lose its metrics."
        return Backend(managed.value, reason, own.value)
    if pods > MOST_PODS_FOR_PROMETHEUS:
        reason = (
            f"Above {MOST_PODS_FOR_PROMETHEUS} pods, 15 days of metrics outgrow the volume of "
            "self-managed Prometheus. AWS stores them, and they outlast the cluster. Raise the "
            "1 GiB memory request of the Prometheus that forwards them."
        )
        return Backend(managed.value, reason, Metrics.CLOUDWATCH.value)
    if is_production and pods >= MANAGED_PROMETHEUS_FROM_PODS:
        reason = (
            "Production metrics must outlast the loss of an AZ or the cluster. Self-managed "
            "Prometheus keeps them on one EBS volume in one AZ."
        )
        return Backend(managed.value, reason, own.value)
    if is_production:
        reason = (
            f"Below {MANAGED_PROMETHEUS_FROM_PODS} pods, a managed store would be a large part of "
            "the total. One Prometheus is enough, but it is down while its AZ is."
        )
    else:
        reason = "It has no fees, and outside production, metrics need not outlast the cluster."
    return Backend(own.value, reason, managed.value)


def choose_logging_backend(_: Design) -> Backend:
    """Choose CloudWatch Logs, since the export sets up no other log store."""
    reason = (
        "Logs outlast their nodes and the cluster, and you operate no log store. The export "
        "installs Fluent Bit to send them."
    )
    return Backend(Logging.CLOUDWATCH.value, reason, Logging.LOKI.value)


def fits_self_managed_prometheus(design: Design) -> bool:
    """Return whether the exported Prometheus can store the cluster's metrics itself."""
    return _has_volumes(design) and design.workload.pods <= MOST_PODS_FOR_PROMETHEUS


def set_backends(design: Design, is_needed: Value, _: NodePool | None) -> dict[str, Value]:
    """Return the backends that a design lacks, or that it no longer needs."""
    backends = {
        "observability.metrics": (design.observability.metrics, choose_metrics_backend(design)),
        "observability.logging": (design.observability.logging, choose_logging_backend(design)),
    }
    if is_needed:
        return {path: new.value for path, (old, new) in backends.items() if old in _MISSING}
    if not design.goals.needs_monitoring:
        return {}
    chosen = (path for path, (old, backend) in backends.items() if old == backend.value)
    return {path: TEAM for path in chosen if path not in design.origin.given}


def _has_volumes(design: Design) -> bool:
    has_instances = any(pool.kind != PoolKind.FARGATE for pool in design.nodes.pools)
    return has_instances and bool(design.storage.default_class)
