"""Computes recovery times for rescheduling pods and replacing failed nodes."""

from __future__ import annotations

from advisor.availability.peak_capacity import NodeScaling
from advisor.availability.scenario import Scenario

RESCHEDULE = ("node.detect_seconds", "node.evict_seconds", "pod.start_seconds")
"""Parameters behind ``Scenario.reschedule_minutes``."""

_PROVISION = {
    NodeScaling.CLUSTER_AUTOSCALER: "provision.cluster_autoscaler_seconds",
    NodeScaling.KARPENTER: "provision.karpenter_seconds",
    NodeScaling.AUTO: "provision.karpenter_seconds",
}
"""The provisioning time parameter of each autoscaler. EKS Auto Mode is based on Karpenter."""


def combine_overlapping_outages(*spans: tuple[float, float]) -> float:
    """Return the full-outage minutes of (share, duration) impacts that start at the same time.

    While impacts overlap, only the largest share counts.
    """
    found = covered = 0.0
    for share, until in sorted(spans, reverse=True):
        if until > covered:
            found += share * (until - covered)
            covered = until
    return found


def provision_parameters(scaling: NodeScaling) -> tuple[str, ...]:
    """Return the names of the parameters that determine node provisioning time."""
    names = ["provision.node_group_seconds"]
    if asked := _PROVISION.get(scaling):
        names.append(asked)
    return tuple(names)


def node_launch_minutes(scaling: NodeScaling, scenario: Scenario) -> float:
    """Return the minutes from pending pods to a ready node.

    Without an autoscaler, this is the Auto Scaling group's replacement time.
    """
    if scaling is NodeScaling.NONE:
        return scenario.provision_node_group_seconds / 60
    if scaling is NodeScaling.CLUSTER_AUTOSCALER:
        return scenario.provision_cluster_autoscaler_seconds / 60
    return scenario.provision_karpenter_seconds / 60


def node_replacement_minutes(scaling: NodeScaling, scenario: Scenario, *, refilled: bool) -> float:
    """Return the minutes until the pods of an unresponsive node run on a new node.

    An Auto Scaling group replaces the node while the pods await eviction. An autoscaler starts only
    after they are pending. The faster of the two applies.
    """
    evicted = (scenario.node_detect_seconds + scenario.node_evict_seconds) / 60
    asked_for = evicted + node_launch_minutes(scaling, scenario)
    by_group = max(evicted, scenario.provision_node_group_seconds / 60)
    ready = min(by_group, asked_for) if refilled else asked_for
    return ready + scenario.pod_start_seconds / 60
