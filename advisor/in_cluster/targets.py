"""Follows a load balancer to its Services and pods, and reads how it reaches them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from advisor.formats.objects.fields import (
    MAX_REPLICAS,
    as_mapping,
    as_text,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import FieldPath, KubernetesObject
from advisor.formats.objects.kept_fields import ROUTE_KINDS
from advisor.formats.objects.load_balancing import iter_backends
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import Controller, LoadBalancer, find_parent_gateway
from advisor.in_cluster.target_types import find_target_type

_CROSS_ZONE: Final = "load_balancing.cross_zone.enabled"
_CROSS_ZONE_ATTRIBUTE: Final = re.compile(rf"{re.escape(_CROSS_ZONE)}\s*=\s*(true|false)")
_GATE_LABEL: Final = "elbv2.k8s.aws/pod-readiness-gate-inject"


class Backend(NamedTuple):
    """A Service that a load balancer sends traffic to."""

    balancer: LoadBalancer
    service: KubernetesObject | None
    """None if the input lacks it."""
    target_type: str
    """ip or instance; empty unless the input proves it."""


def list_backends(cluster: JoinedCluster, balancer: LoadBalancer) -> list[Backend]:
    """Return the Services behind a load balancer, each once."""
    services = dict.fromkeys(_iter_services(cluster, balancer.source))
    return [Backend(balancer, e, _read_target_type(cluster, balancer, e)) for e in services]


def _iter_services(
    cluster: JoinedCluster, source: KubernetesObject
) -> Iterator[KubernetesObject | None]:
    if source.kind == "Service":
        yield source
    elif source.kind == "Ingress":
        for _, name, port in iter_backends(source):
            if port != "use-annotation":
                yield cluster.find("Service", name, source)
    else:
        for route in cluster.list_all(*ROUTE_KINDS):
            parents = get_mappings(route.spec, "parentRefs")
            if any(find_parent_gateway(cluster, route, each) is source for each in parents):
                yield from (service for _, service in iter_route_services(cluster, route))


def iter_route_services(
    cluster: JoinedCluster, route: KubernetesObject
) -> Iterator[tuple[FieldPath, KubernetesObject | None]]:
    """Yield each backend reference of a route, with its Service if the input has it."""
    for i, rule in enumerate(get_mappings(route.spec, "rules")):
        for j, reference in enumerate(get_mappings(rule, "backendRefs")):
            namespace = as_text(reference.get("namespace")) or route.namespace
            beside = replace(route, namespace=namespace)
            service = cluster.find("Service", as_text(reference.get("name")), beside)
            is_service = reference.get("kind", "Service") == "Service"
            yield ("spec", "rules", i, "backendRefs", j), service if is_service else None


def _read_target_type(
    cluster: JoinedCluster, balancer: LoadBalancer, service: KubernetesObject | None
) -> str:
    target = find_target_type(cluster, balancer, service)
    return target.value if target.is_proven and target.value in ("ip", "instance") else ""


def read_cross_zone(balancer: LoadBalancer) -> bool | None:
    """Return whether an NLB sends traffic across AZs; None if unknown, and for other types."""
    if balancer.kind != "nlb":
        return None
    if balancer.source.kind == "Gateway":
        return _read_gateway_cross_zone(balancer)
    # The target group's attribute wins, and the last annotation is the deprecated one.
    suffixes = ("target-group-attributes", "attributes", "cross-zone-load-balancing-enabled")
    *attributes, deprecated = map(balancer.get_annotation, suffixes)
    if has_unknown([*attributes, deprecated]):
        return None
    if balancer.controller is not Controller.LEGACY:
        for text in attributes:
            if match := _CROSS_ZONE_ATTRIBUTE.search(text):
                return match[1] == "true"
    return deprecated == "true"


def _read_gateway_cross_zone(gateway: LoadBalancer) -> bool | None:
    attributes = get_mappings(gateway.parameters or {}, "loadBalancerAttributes")
    values = {as_text(each.get("key")): as_text(each.get("value")) for each in attributes}
    return {"true": True, "false": False}.get(values.get(_CROSS_ZONE, ""))


def find_namespace(cluster: JoinedCluster, backend: Backend) -> KubernetesObject | None:
    """Return the Namespace object of a backend's pods, if the input has it."""
    name = backend.service.namespace if backend.service else ""
    return cluster.find("Namespace", name) if name else None


def has_readiness_gates(namespace: KubernetesObject) -> bool | None:
    """Return whether the AWS Load Balancer Controller injects them; None if that is unknown."""
    labels = namespace.get("metadata", "labels")
    value = as_mapping(labels).get(_GATE_LABEL)
    if is_unknown(labels) or has_unknown([value, *as_mapping(labels)]):
        return None
    return value == "enabled"


def count_backend_pods(cluster: JoinedCluster, backend: Backend) -> int | None:
    """Return the fewest pods that a Service selects; None if that is unknown."""
    workloads = list(cluster.iter_selected_workloads(backend.service)) if backend.service else []
    counts = [_count_replicas(cluster, workload) for workload in workloads]
    return None if not counts or None in counts else sum(filter(None, counts))


def _count_replicas(cluster: JoinedCluster, workload: KubernetesObject) -> int | None:
    if workload.kind not in ("Deployment", "StatefulSet") or not workload.is_exact:
        return None
    count = workload.get("spec", "replicas")
    for scaler in cluster.list_all("HorizontalPodAutoscaler", "ScaledObject"):
        name = scaler.get_text("spec", "scaleTargetRef", "name")
        if is_unknown(name) or not scaler.is_exact:
            return None
        if cluster.find(workload.kind, name, scaler) is workload:
            # A ScaledObject that can scale to zero has at least one pod while it has traffic.
            count = scaler.get("spec", "minReplicas") or scaler.get("spec", "minReplicaCount") or 1
    if count is None:
        return 1
    return count if type(count) is int and 0 <= count <= MAX_REPLICAS else None
