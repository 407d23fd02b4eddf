"""Builds the dependency graph of the cluster that the failure scenarios start from.

The top-level outcomes are the gates ``api``, ``serving`` and ``data``. Recovery mechanisms
(``heal:...``) are gates that nothing depends on, and they work while their dependencies do. The
graph finds which components an outage depends on. Verdicts come from ``advisor.scenarios``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import combinations

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.vocabulary import NodeAutoscaler, ServiceDns, TargetType
from advisor.plan.pods.applications import ApplicationModel
from advisor.scenarios import Outcome, evaluate_scenarios
from advisor.scenarios.assessment import assess_failure
from advisor.scenarios.cluster import RunningCluster
from advisor.scenarios.failure import EC2_API, ELB_API, LAUNCHES, REGION, ROUTE_53, SERVICE_TITLES
from advisor.topology.graph import ClusterComponent, FailureGraph

OUTCOME_GATES = ("api", "serving", "data")


def failure_graph(design: Design, catalog: Catalog) -> FailureGraph:
    """Build the graph of ``design`` with the nodes that run at normal load."""
    return build_graph(evaluate_scenarios(design, catalog).cluster)


@lru_cache(maxsize=4)
def build_graph(cluster: RunningCluster) -> FailureGraph:
    """Build the graph of ``cluster``. Callers share the result, so they must not change it."""
    graph = FailureGraph()
    _add_region_zones_and_services(graph, cluster)
    _add_control_plane(graph, cluster)
    _add_nodes(graph, cluster)
    _add_capacity(graph, cluster)
    _add_ingress(graph, cluster)
    _add_egress(graph, cluster)
    _add_applications_and_data(graph, cluster)
    _add_recovery_mechanisms(graph, cluster.design)
    return graph


def _add_region_zones_and_services(graph: FailureGraph, cluster: RunningCluster) -> None:
    graph.add(ClusterComponent(REGION, f"Region {cluster.design.placement.region}", "region"))
    for zone in cluster.zones:
        graph.add(ClusterComponent(f"zone:{zone}", f"AZ {zone}", "zone", zone), [REGION])
    for name, title in SERVICE_TITLES.items():
        graph.add(
            ClusterComponent(name, title, "service"), [EC2_API if name == LAUNCHES else REGION]
        )
    for zone in cluster.zones:
        title = f"part of the network in AZ {zone}"
        graph.add(ClusterComponent(f"degraded:{zone}", title, "degraded", zone), [f"zone:{zone}"])


def _add_zonal(graph: FailureGraph, name: str, title: str, kind: str, zone: str) -> str:
    """Add a component whose name ends in its AZ, or in its AZ and a number."""
    component = ClusterComponent(name, f"{title} in {name.partition(':')[2]}", kind, zone)
    return graph.add(component, [f"zone:{zone}"])


def _add_balancer(graph: FailureGraph, name: str, title: str, zones: Sequence[str]) -> str:
    nodes = [f"balancer-node:{zone}" for zone in zones]
    for node, zone in zip(nodes, zones, strict=True):
        if node not in graph.parts:
            _add_zonal(graph, node, "Load balancer node", "balancer-node", zone)
    entries = graph.gate(f"{name}-zones", f"AZs of the {title}", nodes, least=1)
    return graph.add(ClusterComponent(name, title, "balancer"), [entries])


def _add_control_plane(graph: FailureGraph, cluster: RunningCluster) -> None:
    plane = cluster.control_plane
    for server in plane.api_servers:
        _add_zonal(graph, server.name, "Control plane node", "machine", server.zone)
    for host in plane.etcd_hosts:
        _add_zonal(graph, host.name, "etcd instance", "machine", host.zone)
    members = []
    for number, member in enumerate(plane.members, start=1):
        title, needs = f"etcd member {number}", [f"zone:{member.zone}" if member.zone else REGION]
        if member.host:
            volume = _add_zonal(graph, member.volume, "etcd volume", "volume", member.zone)
            needs = [member.host, volume]
        members.append(graph.gate(f"etcd:{number}", title, needs))
    needs = [graph.gate("etcd", "etcd quorum", members, least=plane.quorum)]
    if plane.api_servers:
        servers = [server.name for server in plane.api_servers]
        needs.append(graph.gate("api-servers", "API servers", servers, least=1))
    if plane.has_load_balancer:
        zones = list(dict.fromkeys(server.zone for server in plane.api_servers))
        needs.append(_add_balancer(graph, "api-balancer", "API load balancer", zones))
    graph.gate("api", "the Kubernetes API", needs)


def _add_nodes(graph: FailureGraph, cluster: RunningCluster) -> None:
    """Add each node, and a gate for each node group that works while any of its nodes does."""
    for group in cluster.workers.groups:
        pool = group.pool.name
        nodes = [
            graph.add(
                ClusterComponent(
                    f"node:{pool}/{zone}/{n}", f"Node {n} of {pool} in {zone}", "node", zone
                ),
                [f"zone:{zone}"],
            )
            for zone, count in group.nodes.items()
            for n in range(1, 0 if group.is_fargate else count + 1)
        ]
        needs = nodes or [f"zone:{zone}" for zone in group.nodes]
        graph.gate(f"group:{pool}", f"Node group {pool}", needs, least=1)


def _add_capacity(graph: FailureGraph, cluster: RunningCluster) -> None:
    """Capacity depends on AZs and not on single nodes, because a failed node is replaced."""
    gates = [
        graph.gate(f"capacity:{'+'.join(zones)}", "Capacity", [f"zone:{z}" for z in zones], least=1)
        for zones in _iter_indispensable_zones(cluster)
    ]
    graph.gate("capacity", "Capacity for peak demand", gates)


def _iter_indispensable_zones(cluster: RunningCluster) -> Iterator[tuple[str, ...]]:
    """Yield the smallest sets of AZs without which the nodes miss the capacity level."""
    known: list[set[str]] = []
    for size in range(1, len(cluster.worker_zones) + 1):
        for zones in combinations(cluster.worker_zones, size):
            if any(smaller <= set(zones) for smaller in known):
                continue
            capacity = assess_failure(cluster, [f"zone:{zone}" for zone in zones]).for_goal.capacity
            if capacity.outcome in (Outcome.DEGRADED, Outcome.DOWN):
                known.append(set(zones))
                yield zones


def _add_ingress(graph: FailureGraph, cluster: RunningCluster) -> None:
    needs = [REGION]
    if zones := cluster.load_balancer_zones:
        needs = [_add_balancer(graph, "balancer", "Load balancer for applications", zones)]
        if cluster.design.load_balancing.dns == ServiceDns.EXTERNAL_DNS:
            needs.append(ROUTE_53)
    graph.gate("way-in", "Ingress", needs)


def _add_egress(graph: FailureGraph, cluster: RunningCluster) -> None:
    for name, zone in dict.fromkeys(cluster.nat_routes.values()):
        if zone:
            _add_zonal(graph, name, "NAT gateway", "nat", zone)
        else:  # its AZ is not known, so any AZ outage may include it
            gateway = ClusterComponent(name, "the existing shared NAT gateway", "nat")
            graph.add(gateway, [f"zone:{each}" for each in cluster.worker_zones])
    routes = []
    for zone in cluster.worker_zones:
        through = [cluster.nat_routes[zone].name] if zone in cluster.nat_routes else []
        routes.append(
            graph.gate(f"way-out:{zone}", f"Egress from {zone}", [f"zone:{zone}", *through])
        )
    graph.gate("way-out", "Egress", routes or [REGION], least=1)


def _add_applications_and_data(graph: FailureGraph, cluster: RunningCluster) -> None:
    serving, data = ["way-in", "capacity"], []
    if cluster.design.workload.outbound_gb_month > 0:
        serving.append("way-out")
    for application in cluster.applications:
        name = _add_application(graph, application, cluster)
        if application.critical:
            serving.append(name)
        if application.zonal_volume:
            data.append(name)
    graph.gate("serving", "Applications", serving)
    graph.gate("data", "Data on volumes", data or [REGION])


def _add_application(
    graph: FailureGraph, application: ApplicationModel, cluster: RunningCluster
) -> str:
    """Add an application, which needs a node, and as many AZs as its volumes or selector demand."""
    workers, name = cluster.workers, f"app:{application.name}"
    hosts = [workers.groups[index] for index in workers.list_hosts(application)]
    running = [group for group in hosts if any(group.nodes.values())] or hosts
    groups = [f"group:{group.pool.name}" for group in running]
    zones = workers.list_occupied_zones(application)
    tolerated = sum(
        application.count_pods_left(len(zones), lost) >= application.certain_quorum
        if application.zonal_volume
        else True
        for lost in range(1, len(zones))
    )
    needs = [
        graph.gate(f"{name}:nodes", f"Nodes for {application.name}", groups, least=1),
        graph.gate(
            f"{name}:zones",
            f"AZs for {application.name}",
            [f"zone:{zone}" for zone in zones],
            least=len(zones) - tolerated,
        ),
    ]
    return graph.gate(name, application.name, needs)


def _add_recovery_mechanisms(graph: FailureGraph, design: Design) -> None:
    graph.gate("heal:pods", "Pods move to other nodes", ["api"])
    graph.gate("heal:volumes", "Volumes reattach to nodes in the same AZ", ["api", EC2_API])
    graph.gate("heal:groups", "Auto Scaling groups replace instances", [LAUNCHES])
    if design.autoscaling.engine != NodeAutoscaler.NONE:
        graph.gate("heal:nodes", "The autoscaler adds nodes", ["api", LAUNCHES])
    if design.load_balancing.target_type == TargetType.IP:
        graph.gate("heal:targets", "The load balancer registers rescheduled pods", ["api", ELB_API])
