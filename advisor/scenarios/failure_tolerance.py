"""Counts how many control plane nodes and etcd members may fail before the API is down."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from advisor.scenarios.api_health import check_api
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import Failure
from advisor.scenarios.outcomes import Outcome
from advisor.text import format_count


class Tolerance(NamedTuple):
    """How many of a group of instances may fail at once."""

    failures: int
    total: int

    def __str__(self) -> str:
        return f"{self.failures} of {self.total}"


class ControlPlaneTolerance(NamedTuple):
    """The failures that the Kubernetes API survives."""

    nodes: Tolerance
    members: Tolerance
    is_stacked: bool

    def __str__(self) -> str:
        nodes = format_count(self.nodes.failures, "node")
        if self.is_stacked:  # each node is a member
            return nodes
        return f"{nodes}, {format_count(self.members.failures, 'etcd member')}"


def measure_tolerance(cluster: RunningCluster) -> ControlPlaneTolerance | None:
    """Fail ever more instances, as ``whatif --fail`` does. None for EKS or an unknown layout."""
    plane = cluster.control_plane
    if not plane.api_servers:
        return None
    # With stacked etcd, the first nodes hold the members, so this order is the worst.
    nodes = _count_survived(cluster, [server.name for server in plane.api_servers])
    members = _count_survived(cluster, [member.host for member in plane.members])
    if nodes is None or members is None:
        return None
    return ControlPlaneTolerance(nodes, members, is_stacked=not plane.etcd_hosts)


def _count_survived(cluster: RunningCluster, instances: Sequence[str]) -> Tolerance | None:
    for survived in range(len(instances)):
        failure = Failure.of(instances[: survived + 1], cluster)
        if check_api(cluster, failure).impact.outcome is Outcome.DOWN:
            return Tolerance(survived, len(instances))
    return None
