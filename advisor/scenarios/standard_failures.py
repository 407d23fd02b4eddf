"""Lists the component failures that each scenario stands for in one design."""

from __future__ import annotations

from collections import Counter
from typing import Final

from advisor.model.vocabulary import ScenarioId, SubnetEgress
from advisor.plan.network.worker_subnets import list_cut_off_subnets
from advisor.plan.node_facts import list_unknown_pool_fields
from advisor.scenarios import failure
from advisor.scenarios.cluster import Component, RunningCluster
from advisor.scenarios.outcomes import Impact, Outcome, report_unknown

_MAX_PODS_FOR_EVERY_ZONE: Final = 2_000
"""Beyond this, chance evens out and AZs with the same nodes hold alike pods."""
_FEWEST_ALIKE_NODES: Final = 3
"""In a smaller group, the loss of one node can leave a single node or none."""
_SERVICES: Final = {
    ScenarioId.NO_LAUNCHES: failure.LAUNCHES,
    ScenarioId.STS: failure.STS,
    ScenarioId.IMAGE_PULLS: failure.REGISTRIES,
    ScenarioId.SPOT: failure.SPOT,
    ScenarioId.DNS: failure.VPC_DNS,
    ScenarioId.REGION: failure.REGION_NETWORK,
}


def list_standard_failures(scenario: ScenarioId, cluster: RunningCluster) -> list[Component]:
    """Return the components to fail one at a time; empty if the design has none of that kind."""
    plane = cluster.control_plane
    match scenario:
        case ScenarioId.NODE:
            return _list_first_nodes(cluster)
        case ScenarioId.CONTROL_PLANE_NODE:
            return [*plane.etcd_hosts[:1], *plane.api_servers[:1]]
        case ScenarioId.ZONE:
            return [Component(f"zone:{zone}", zone) for zone in _list_distinct_zones(cluster)]
        case ScenarioId.ZONE_DEGRADED:
            return [Component(f"degraded:{zone}", zone) for zone in _list_distinct_zones(cluster)]
        case ScenarioId.NAT_GATEWAY:
            return [gateway for gateway, _ in Counter(cluster.nat_routes.values()).most_common(1)]
        case ScenarioId.LOAD_BALANCER_NODE:
            used = {*cluster.load_balancer_zones}
            used.update(server.zone for server in plane.api_servers if plane.has_load_balancer)
            zones = (zone for zone in _list_distinct_zones(cluster) if zone in used)
            return [Component(f"balancer-node:{zone}", zone) for zone in zones]
    has_spot = any(group.uses_spot for group in cluster.workers.groups)
    if scenario == ScenarioId.SPOT and not (has_spot or cluster.has_spot_control_plane):
        return []
    return [Component(_SERVICES[scenario], "")]


def explain_absence(scenario: ScenarioId, cluster: RunningCluster) -> Impact:
    """Return the impact of a scenario for which the design has no component to fail."""
    design = cluster.design
    match scenario:
        case ScenarioId.NODE:
            field = cluster.workers.unknown_nodes
            cause = "no EC2 worker node is running"
        case ScenarioId.CONTROL_PLANE_NODE:
            field = cluster.find_unknown("control_plane.managed")
            cause = "AWS runs the control plane in three AZs"
        case ScenarioId.NAT_GATEWAY:
            field = cluster.unknown_egress
            cause = "the nodes use no NAT gateway"
            if list_cut_off_subnets(design) and not field:
                return Impact(Outcome.UNKNOWN, "nodes have no egress even without a failure")
            if any(subnet.egress == SubnetEgress.EXTERNAL for subnet in cluster.subnets):
                cause = "egress is managed outside the cluster, so its route is not known"
                return Impact(Outcome.UNKNOWN, cause, missing_field="network.nat.mode")
        case ScenarioId.LOAD_BALANCER_NODE:
            field = cluster.find_unknown("load_balancing.kind")
            cause = "the design has no load balancer"
        case _:
            unknown = list_unknown_pool_fields(design, "spot_percent")
            field = cluster.workers.unknown_nodes or next(iter(unknown), "")
            cause = "the design uses no Spot Instances"
    return report_unknown(field) if field else Impact(Outcome.UNAFFECTED, cause)


def _list_first_nodes(cluster: RunningCluster) -> list[Component]:
    """Return one node of each node group, except those that fail like an earlier one.

    The first AZ of a group has the most nodes.
    """
    design = cluster.design
    hosts = {application.runs_on for application in cluster.applications}
    distinct: dict[object, Component] = {}
    for group in cluster.workers.groups:
        pool, zone = group.pool, next(iter(group.nodes), "")
        if not group.nodes.get(zone) or group.is_fargate:
            continue
        has_own_pods = design.workload.shapes or pool.taints or pool.name in hosts
        is_small = sum(group.nodes.values()) < _FEWEST_ALIKE_NODES
        node = (pool.kind, pool.os, pool.instance_types, pool.max_pods, pool.always_on)
        place = (zone, group.nodes[zone] > 1, group.uses_spot, group.scales)
        key = pool.name if has_own_pods or is_small else (node, place)
        distinct.setdefault(key, Component(f"node:{pool.name}/{zone}/1", zone))
    return list(distinct.values())


def _list_distinct_zones(cluster: RunningCluster) -> list[str]:
    """Return one of each set of AZs that hold the same components, and so fail alike."""
    workload = cluster.design.workload
    if workload.shapes and workload.pods <= _MAX_PODS_FOR_EVERY_ZONE:  # the pods differ
        return list(cluster.zones)
    plane = cluster.control_plane
    distinct: dict[object, str] = {}
    for zone in cluster.zones:
        contents = (
            tuple(
                (group.nodes.get(zone), group.count_reachable((zone,)))
                for group in cluster.workers.groups
            ),
            sum(server.zone == zone for server in plane.api_servers),
            sum(member.zone == zone for member in plane.members),
            sum(gateway.zone == zone for gateway in cluster.nat_routes.values()),
            zone in cluster.load_balancer_zones,
        )
        distinct.setdefault(contents, zone)
    return list(distinct.values())
