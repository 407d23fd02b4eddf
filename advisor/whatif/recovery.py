"""Describes what recovers automatically during a failure, and what operators should do."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from advisor.model.design import Design
from advisor.model.vocabulary import TargetType
from advisor.plan.layout import pool_zones
from advisor.plan.provisioning import uses_auto_scaling_groups
from advisor.plan.traffic.replication import list_additional_cluster_regions
from advisor.scenarios.assessment import Assessment
from advisor.scenarios.autoscaler_limits import measure_new_node_seconds
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import (
    ELB_API,
    LAUNCHES,
    PUBLIC_REGISTRIES,
    REGISTRIES,
    STS,
    explain_stranded_volumes,
)
from advisor.topology import FailureGraph


@dataclass(frozen=True, slots=True)
class RecoveryMechanism:
    """An automatic recovery mechanism. ``missing`` names what blocks it; empty if it works."""

    title: str
    minutes: float
    missing: str = ""


def iter_recovery_mechanisms(
    cluster: RunningCluster, assessment: Assessment, graph: FailureGraph, works: Mapping[str, int]
) -> Iterator[RecoveryMechanism]:
    """Yield the design's recovery mechanisms, each with its duration and what blocks it."""
    design, scenario, failure = cluster.design, cluster.timings, assessment.failure
    minutes = {
        "heal:pods": scenario.reschedule_minutes,
        "heal:volumes": scenario.reschedule_minutes + scenario.node_detach_seconds / 60,
        "heal:groups": scenario.provision_node_group_seconds / 60,
        "heal:nodes": measure_new_node_seconds(cluster, failure.zones) / 60,
        "heal:targets": scenario.pod_start_seconds / 60,
    }
    silent = assessment.eviction_blocker
    stranded = explain_stranded_volumes(cluster, failure, assessment.losses)
    relaunched = [
        pool
        for pool in _find_multi_az_pools(design, works)
        if not all(list_node_states(pool, graph, works))
    ]
    for name, takes in minutes.items():
        if name not in graph.parts:
            continue
        missing = [graph.parts[need].title for need in graph.needs(name) if not works[need]]
        title = graph.parts[name].title
        if (
            not missing
            and name in ("heal:groups", "heal:volumes")
            and _are_all_failures_in_failed_zones(graph, works)
        ):
            if name == "heal:groups" and relaunched:
                title += f" of {', '.join(relaunched)} in the remaining AZs"
            else:
                missing = ["recovery of the failed AZ"]
        if not missing and silent and name in ("heal:pods", "heal:volumes", "heal:nodes"):
            missing = [silent]
        if not missing and name == "heal:volumes" and stranded:
            missing = [stranded]
        if not missing and name == "heal:nodes" and failure.stopped_autoscaler:
            missing = ["fewer unready nodes (delete the Node objects of the failed AZ)"]
        if not missing and name == "heal:pods" and _only_tainted_nodes_remain(design, graph, works):
            missing = ["a new node, because only tainted nodes remain"]
        yield RecoveryMechanism(title, takes, ", ".join(missing))


def _find_multi_az_pools(design: Design, works: Mapping[str, int]) -> list[str]:
    """Name the pools whose single Auto Scaling group can launch in a healthy AZ."""
    return [
        pool.name
        for pool in design.nodes.pools
        if uses_auto_scaling_groups(pool, design)
        and not pool.group_per_zone
        and any(works[f"zone:{zone}"] for zone in pool_zones(pool, design))
    ]


def list_node_states(pool: str, graph: FailureGraph, works: Mapping[str, int]) -> list[bool]:
    """Return whether each node of a pool still works."""
    return [bool(works[name]) for name in graph.parts if name.startswith(f"node:{pool}/")]


def _only_tainted_nodes_remain(
    design: Design, graph: FailureGraph, works: Mapping[str, int]
) -> bool:
    untainted = [
        state
        for pool in design.nodes.pools
        if not pool.taints
        for state in list_node_states(pool.name, graph, works)
    ]
    return bool(untainted) and not any(untainted)


def _are_all_failures_in_failed_zones(graph: FailureGraph, works: Mapping[str, int]) -> bool:
    """Return whether instances have failed and all of them are in failed AZs."""
    machines = [p for p in graph.parts.values() if p.kind in ("node", "machine")]
    lost = [part for part in machines if not works[part.name]]
    return bool(lost) and not any(works[f"zone:{part.zone}"] for part in lost)


def iter_incident_advice(design: Design, lost: Collection[str]) -> Iterator[str]:
    """Yield what to do or avoid while AWS services are down."""
    if LAUNCHES in lost:
        yield (
            "Do not replace nodes, upgrade or scale to zero. Terminated instances cannot be "
            "replaced."
        )
    if ELB_API in lost and design.load_balancing.target_type == TargetType.IP:
        yield "Freeze deployments. The load balancer cannot register new pod IPs."
    if REGISTRIES in lost or PUBLIC_REGISTRIES in lost:
        yield "Do not restart pods or drain nodes. Only cached container images can start."
    if STS in lost and design.control_plane.managed:
        yield "Keep existing kubectl sessions open. New sessions cannot authenticate with IAM."


def describe_region_failover(design: Design) -> str:
    """Return the advice to fail over to another Region, or "" if there is no other cluster."""
    regions = list_additional_cluster_regions(design)
    return f"fail over to the cluster in {regions[0]}" if regions else ""
