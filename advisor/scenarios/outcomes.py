"""The four outcomes of a failure, and the health of one cluster function."""

from __future__ import annotations

import re
from collections.abc import Iterable
from enum import StrEnum
from math import inf
from typing import Final, NamedTuple

from advisor.plan.pods.applications import CLUSTER_DNS, INGRESS_BACKENDS

# The names of cluster functions are stable JSON values.
API: Final = "API"
INGRESS: Final = "Way in"  # stable value
EGRESS: Final = "Way out"  # stable value
CAPACITY: Final = "Room"  # stable value
DATA: Final = "Data"
STATE_LABELS: Final = {
    INGRESS: "Ingress",
    EGRESS: "Egress",
    CAPACITY: "Capacity",
    INGRESS_BACKENDS: "Applications",
    CLUSTER_DNS: "Cluster DNS",
}
"""Display labels that differ from the name."""

_UNKNOWN_SUBJECTS: Final = {
    "autoscaling.engine": "the node autoscaler",
    "control_plane.count": "the number of control plane nodes",
    "control_plane.managed": "the type of control plane",
    "control_plane.zones": "the placement of the control plane",
    "etcd.members": "the number of etcd members",
    "load_balancing.kind": "the type of load balancer",
    "network.nat.mode": "the NAT gateway layout",
    "network.node_subnets": "the type of the nodes' subnets",
    "nodes.pools": "the list of node groups",
    "regions.mode": "failover to another Region",
    "workload.applications": "the replication of the data",
    "workload.applications[].registries": "the registry of the container images",
    "workload.applications[].uses_aws_api": "the pods' use of AWS APIs",
    "workload.peak_factor": "the peak load",
}
_NODE_GROUP_FIELD: Final = re.compile(r"nodes\.pools\[(.*)\]\.(\w+)")


class Outcome(StrEnum):
    """What a failure does. Only ``UNAFFECTED`` counts as survived."""

    UNAFFECTED = "unaffected"
    """Nothing is lost, or something that is already running takes over within minutes."""
    UNKNOWN = "unknown"
    DEGRADED = "degraded"
    """Capacity or requests are lost until new nodes run, or for as long as the failure lasts."""
    DOWN = "down"

    @property
    def rank(self) -> int:
        """The severity, from 0. A known loss outweighs an unknown."""
        return _RANKS[self]


_RANKS: Final = {outcome: rank for rank, outcome in enumerate(Outcome)}


class Impact(NamedTuple):
    """The effect of a failure on the workloads, the API or one cluster function."""

    outcome: Outcome
    cause: str
    """A few words, without a capital or a period."""
    failover_seconds: float | None = None
    """How long the failover takes. A worse outcome that has one ends after that time."""
    served: float | None = None
    """The share of peak demand that is still served, if it is known and below 1."""
    missing_field: str = ""
    """The design field that an unknown outcome depends on."""
    waiting: float | None = None
    """The share of the pods that wait for new nodes. The cause then says for how long."""

    @property
    def severity(self) -> tuple[int, float, float, float]:
        """A sort key: the outcome, the share that is lost, the duration, the share that waits."""
        lost = 0.0 if self.served is None else 1 - self.served
        without_failover = 0.0 if self.outcome is Outcome.UNAFFECTED else inf
        seconds = self.failover_seconds or without_failover
        return _RANKS[self.outcome], lost, seconds, self.waiting or 0.0


def report_unknown(field: str) -> Impact:
    """Return the impact that cannot be told without ``field``."""
    return Impact(Outcome.UNKNOWN, describe_unknown_field(field), missing_field=field)


def describe_unknown_field(field: str) -> str:
    """Say what is not known, for a reader whose files have no design fields."""
    subject = _UNKNOWN_SUBJECTS.get(field)
    if subject is None and (match := _NODE_GROUP_FIELD.fullmatch(field)):
        aspect = "instance type" if match[2] == "instance_types" else "size"
        subject = f'the {aspect} of node group "{match[1]}"'
    if subject is None and field.startswith("workload."):
        subject = "the size of the workload"
    return f"{subject or field} is not known"


def find_worst(impacts: Iterable[Impact]) -> Impact:
    """Return the most severe impact, or the first of several."""
    return max(impacts, key=lambda impact: impact.severity)


def choose_leading_impact(workloads: Impact, api: Impact) -> Impact:
    """Return the impact with the worse outcome, or that on the workloads if it says as much."""
    if api.outcome is not workloads.outcome:
        return api if api.outcome.rank > workloads.outcome.rank else workloads
    return api if api.failover_seconds and not workloads.failover_seconds else workloads


class ServiceHealth(NamedTuple):
    """The health of one cluster function or application during a failure."""

    name: str
    impact: Impact
    detail: str = ""
    unprotected: bool = False
    """Whether no choice of nodes would change the outcome."""

    @property
    def works(self) -> bool:
        """Whether the function is unaffected."""
        return self.impact.outcome is Outcome.UNAFFECTED

    @property
    def said(self) -> str:
        """The full explanation."""
        return self.detail or self.impact.cause

    @property
    def label(self) -> str:
        """The name to show to users."""
        return STATE_LABELS.get(self.name, self.name)
