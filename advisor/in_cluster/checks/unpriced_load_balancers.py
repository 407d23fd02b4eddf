"""Finds the Ingresses and Gateways that get a load balancer beside those of the export."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.formats.objects.inventory import KubernetesObject
from advisor.in_cluster.checks.ingress_groups import (
    find_redirect_port,
    format_https_ports,
    is_http_only,
)
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import LoadBalancer, list_load_balancers
from advisor.in_cluster.problems import Problem, report


def check_unpriced_load_balancers(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield one object for each load balancer that the estimate lacks. It has those of Services."""
    if cluster.export is None:
        return
    balancers = [each for each in list_load_balancers(cluster) if each.source.kind != "Service"]
    exported = [each for each in balancers if each.source in cluster.export.objects]
    groups = {each.group for each in exported}
    separate: dict[object, tuple[KubernetesObject, str]] = {}
    for each in balancers:
        if each not in exported and not (each.group and each.group in groups):
            reuse = _describe_reuse(each, exported)
            separate.setdefault(each.group or each.source, (each.source, reuse))
    for gateway in _iter_gateways_of_exported_classes(cluster):
        separate.setdefault(gateway, (gateway, ""))
    balancing = cluster.design.load_balancing
    included = max(0, balancing.count - max(1, len(balancing.gateways)))
    count = balancing.count + len(separate) - included
    for source, reuse in list(separate.values())[included:]:
        fault = "gets a separate load balancer, which the estimate does not include."
        setting = f"`load_balancing.count: {count}` in the design"
        remedy = f"{reuse}, or set {setting}." if reuse else f"Set {setting}."
        yield report("K8S-092", source, ("spec",), fault, remedy)


def _iter_gateways_of_exported_classes(cluster: JoinedCluster) -> Iterator[KubernetesObject]:
    """A proxy creates a LoadBalancer Service for each Gateway."""
    exported = cluster.export.objects if cluster.export else frozenset()
    classes = {e.get_text("spec", "gatewayClassName") for e in exported if e.kind == "Gateway"}
    for gateway in cluster.list_all("Gateway"):
        if gateway not in exported and gateway.get_text("spec", "gatewayClassName") in classes:
            yield gateway


def _describe_reuse(balancer: LoadBalancer, exported: Sequence[LoadBalancer]) -> str:
    """Only a load balancer with the same scheme will do, because the scheme of a class wins."""
    for other in exported:
        if (other.source.kind, other.scheme) != (balancer.source.kind, balancer.scheme):
            continue
        if other.source.kind == "Gateway":
            return f"Attach its routes to {other.source.label} instead"
        name = other.source.get_text("spec", "ingressClassName")
        edits = f"`spec.ingressClassName: {name}`"
        port = find_redirect_port(other)
        if port and is_http_only(balancer._replace(parameters=other.parameters)):
            edits += f" and {format_https_ports(balancer, port)}"
        return f"Set {edits} to share the exported {other.scheme} ALB"
    return ""
