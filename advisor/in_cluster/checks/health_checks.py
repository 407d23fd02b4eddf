"""Compares the path that an ALB checks with the readiness probe of its targets."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator
from typing import Final, NamedTuple

import yaml

from advisor.formats.objects.fields import (
    as_known_text,
    as_text,
    get_mapping,
    get_mappings,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancing import is_grpc_port
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import LoadBalancer, list_load_balancers
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import list_containers
from advisor.in_cluster.target_types import iter_target_group_configurations
from advisor.in_cluster.targets import list_backends

_DECIDING_ANNOTATIONS: Final = (
    "healthcheck-path", "healthcheck-port", "success-codes", "backend-protocol-version",
)  # fmt: skip
_OLDEST_CONFIGURATION_API: Final = "gateway.k8s.aws/v1beta1"


class _Probe(NamedTuple):
    workload: KubernetesObject
    path: str


def check_health_checks(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the Services at whose pods an ALB checks ``/``, although they have another path."""
    seen = set()
    for balancer in list_load_balancers(cluster):
        if balancer.kind != "alb" or not balancer.source.is_exact:
            continue
        for _, service, _ in list_backends(cluster, balancer):
            probe = _find_probe(cluster, service) if service and service not in seen else None
            if service is None or probe is None:
                continue
            if remedy := _describe_remedy(cluster, balancer, service, probe.path):
                seen.add(service)
                fault = (
                    f'is behind an ALB that checks "/", but {probe.workload.label} has its '
                    f'readiness probe at {quote(probe.path)}. If "/" returns an error, the targets '
                    "stay unhealthy, and readiness gates stop the rollout."
                )
                yield report("K8S-091", service, ("metadata", "name"), fault, remedy)


def _find_probe(cluster: JoinedCluster, service: KubernetesObject) -> _Probe | None:
    """Return a probe that has another path than ``/`` on a port that the Service targets."""
    ports = [each for each in get_mappings(service.spec, "ports") if not is_grpc_port(each)]
    targets = {as_text(each.get("targetPort") or each.get("port")) for each in ports}
    for workload in cluster.iter_selected_workloads(service):
        if not workload.is_exact:
            continue
        for container in list_containers(workload):
            request = get_mapping(container, "readinessProbe")
            names = {as_known_text(request.get("port"))}
            for port in get_mappings(container, "ports"):
                aliases = {as_text(port.get("name")), as_text(port.get("containerPort"))} - {""}
                names |= aliases if names & aliases else set()
            path = as_known_text(request.get("path"))
            if path not in ("", "/") and names & targets:
                return _Probe(workload, "/" + path.removeprefix("/"))
    return None


def _describe_remedy(
    cluster: JoinedCluster, balancer: LoadBalancer, service: KubernetesObject, path: str
) -> str:
    """Return how to set the path; empty if the health check is configured, or may be."""
    if balancer.source.kind == "Ingress":
        annotations = balancer.source.annotations | service.annotations
        if any(balancer.get_key(name) in annotations for name in _DECIDING_ANNOTATIONS):
            return ""
        return f"Annotate the Service with `{balancer.get_key('healthcheck-path')}: {path}`."
    configurations = []
    for each in iter_target_group_configurations(cluster, balancer, service):
        if each is None or _sets_health_check(each):
            return ""
        configurations.append(each)
    if configurations and configurations[0].get("spec", "targetReference"):
        setting = f"healthCheckConfig: {{healthCheckPath: {json.dumps(path)}}}"
        return f"Set `{setting}` in `spec.defaultConfiguration` of {configurations[0].label}."
    version = configurations[0].api_version if configurations else _OLDEST_CONFIGURATION_API
    metadata = {"name": service.name}
    if service.namespace and not is_unknown(service.namespace):
        metadata["namespace"] = service.namespace
    manifest = {
        "apiVersion": version,
        "kind": "TargetGroupConfiguration",
        "metadata": metadata,
        "spec": {
            "targetReference": {"name": service.name},
            "defaultConfiguration": {"healthCheckConfig": {"healthCheckPath": path}},
        },
    }
    line = yaml.safe_dump(manifest, default_flow_style=True, sort_keys=False, width=math.inf)
    return f"Apply `{line.strip()}`."


def _sets_health_check(configuration: KubernetesObject) -> bool:
    routes = get_mappings(configuration.spec, "routeConfigurations")
    settings = [get_mapping(route, "targetGroupProps") for route in routes]
    settings.append(get_mapping(configuration.spec, "defaultConfiguration"))
    deciding = {"healthCheckPath", "healthCheckPort", "matcher"}
    return any(deciding & get_mapping(each, "healthCheckConfig").keys() for each in settings)
