"""Follows traffic from an Ingress or a load balancer through its Service to the pods."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import (
    as_text,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import FieldPath, KubernetesObject
from advisor.formats.objects.load_balancing import (
    CLASS_ANNOTATION,
    get_ingress_class_name,
    iter_backends,
    iter_ingress_paths,
)
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import LoadBalancer, list_load_balancers
from advisor.in_cluster.problems import Problem, annotation_path, quote, report
from advisor.in_cluster.software import list_containers
from advisor.in_cluster.target_types import find_target_type
from advisor.in_cluster.targets import list_backends

NODE_PORT_REMEDY: Final = (
    "Make the Service a NodePort. IP targets do not work, because the VPC has no route to the pods "
    "of an overlay network."
)


def check_backends(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the broken links behind Ingresses and load balancers, whatever their controller."""
    exposed = [e for e in cluster.list_exact("Service") if e.get("spec", "type") == "LoadBalancer"]
    for ingress in cluster.list_exact("Ingress"):
        yield from _check_ingress_fields(ingress)
        yield from _check_backend_ports(cluster, ingress)
        exposed += filter(
            None, (cluster.find("Service", e[1], ingress) for e in iter_backends(ingress))
        )
    for backend in dict.fromkeys(exposed):
        yield from _check_pods(cluster, backend)
    yield from _check_pre_stop_hooks(cluster)
    for binding in cluster.list_exact("TargetGroupBinding"):
        service = cluster.find("Service", binding.get_text("spec", "serviceRef", "name"), binding)
        if service and binding.get("spec", "targetType") == "instance" and is_cluster_ip(service):
            fault = f"uses instance targets, but {service.label} has no node port."
            remedy = "Make the Service a NodePort, or bind a target group with IP targets."
            yield report("K8S-020", binding, ("spec", "targetType"), fault, remedy)


def _check_pre_stop_hooks(cluster: JoinedCluster) -> Iterator[Problem]:
    workloads = (
        workload
        for service in _iter_services_with_ip_targets(cluster)
        for workload in cluster.iter_selected_workloads(service)
    )
    for workload in dict.fromkeys(workloads):
        hooks: set[object] = {container.get("preStop") for container in list_containers(workload)}
        if workload.is_exact and hooks == {False}:
            fault = (
                "is behind IP targets and has no preStop hook, so a pod can stop while the load "
                "balancer still sends it requests."
            )
            remedy = (
                "Add a `lifecycle.preStop` sleep that outlasts target deregistration, and a longer "
                "`terminationGracePeriodSeconds`, unless the application delays its own shutdown."
            )
            field = ("spec", "template", "spec", "containers")
            yield report("K8S-038", workload, field, fault, remedy)


def _iter_services_with_ip_targets(cluster: JoinedCluster) -> Iterator[KubernetesObject]:
    for balancer in list_load_balancers(cluster):
        if not balancer.source.is_exact:
            continue
        for backend in list_backends(cluster, balancer):
            service = backend.service
            if service and find_target_type(cluster, balancer, service).value == "ip":
                yield service


def is_cluster_ip(service: KubernetesObject) -> bool:
    """Return whether a Service is known to have no node port."""
    return bool(service.spec) and (service.get("spec", "type") or "ClusterIP") == "ClusterIP"


def check_alb_backends(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    """Yield the paths and backends of an Ingress that an ALB cannot route."""
    ingress, seen = balancer.source, set()
    for field, name, port in iter_backends(ingress):
        if name in seen or is_unknown(name):
            continue
        seen.add(name)
        service, action = (
            cluster.find("Service", name, ingress),
            balancer.get_key(f"actions.{name}"),
        )
        if port == "use-annotation":
            if action not in ingress.annotations and not has_unknown(list(ingress.annotations)):
                fault = f"routes to the action {quote(name)}, which no annotation defines."
                yield report("K8S-026", ingress, field, fault, f"Add the annotation `{action}`.")
        elif service is not None and service.get("spec", "type") == "ExternalName":
            fault = f"routes to {service.label}, but an ALB cannot target an ExternalName."
            remedy = "Put an Ingress next to the real Service, with the same `group.name`."
            yield report("K8S-026", ingress, field, fault, remedy, is_proven=False)
        elif service is not None and is_cluster_ip(service):
            yield from _check_node_port(cluster, balancer, field, service)
    for field, path in iter_ingress_paths(ingress):
        text, kind = as_text(path.get("path")), path.get("pathType")
        if kind in ("Prefix", "Exact") and ("*" in text or "?" in text) and not is_unknown(text):
            fault = f"has a wildcard in the {kind} path {quote(text)}."
            remedy = "Remove the wildcard, or set `pathType: ImplementationSpecific`."
            yield report("K8S-026", ingress, (*field, "path"), fault, remedy)


def _check_node_port(
    cluster: JoinedCluster, balancer: LoadBalancer, field: FieldPath, service: KubernetesObject
) -> Iterator[Problem]:
    target = find_target_type(cluster, balancer, service)
    if target.value != "instance":
        return
    ingress, key = balancer.source, balancer.get_key("target-type")
    targets = "instance targets by default"
    if key in ingress.annotations:
        field, targets = annotation_path(key), "instance targets"
    fault = f"uses {targets}, but {service.label} is of type ClusterIP and has no node port."
    remedy = f"Set `{key}: ip`, or make the Service a NodePort."
    if cluster.has_overlay_network:
        remedy = NODE_PORT_REMEDY
    elif (balancer.parameters or {}).get("targetType"):
        remedy = "Make the Service a NodePort, or set `targetType: ip` in the IngressClassParams."
    yield report("K8S-020", ingress, field, fault, remedy, is_proven=target.is_proven)


def _check_backend_ports(cluster: JoinedCluster, ingress: KubernetesObject) -> Iterator[Problem]:
    for field, name, port in iter_backends(ingress):
        if port == "use-annotation" or is_unknown(port) or is_unknown(name):
            continue
        service = cluster.find("Service", name, ingress)
        ports = get_mappings(service.spec, "ports") if service else []
        offered = {as_text(each.get(key)) for each in ports for key in ("port", "name")}
        elsewhere = cluster.list_named("Service", name)
        if service and ports and port and not has_unknown(ports) and as_text(port) not in offered:
            # ingress-nginx also accepts the target port.
            is_target = any(each.get("targetPort") == port for each in ports)
            if not is_target or get_ingress_class_name(ingress) == "alb":
                fault = f"routes to port {quote(port)} of {service.label}, which has no such port."
                remedy = (
                    f"Use the Service's `port`, such as {as_text(ports[0].get('port'))}, not "
                    "its `targetPort`."
                )
                yield report("K8S-026", ingress, field, fault, remedy)
        elif len(elsewhere) == 1 and cluster.seems_complete:
            namespaces = (ingress.namespace, elsewhere[0].namespace)
            if all(namespaces) and not has_unknown(list(namespaces)) and len(set(namespaces)) == 2:
                fault = (
                    "routes to a Service in its own namespace, but the input has only "
                    f"{elsewhere[0].label}."
                )
                remedy = "Move the Ingress to the namespace of the Service."
                yield report("K8S-026", ingress, field, fault, remedy, is_proven=False)


def _check_ingress_fields(ingress: KubernetesObject) -> Iterator[Problem]:
    if ingress.api_version != "networking.k8s.io/v1":
        return
    names = {
        as_text(ingress.annotations.get(CLASS_ANNOTATION)),
        ingress.get_text("spec", "ingressClassName"),
    }
    if len(names - {""}) == 2 and not has_unknown(list(names)):
        fault = (
            "names different classes in its annotation and its spec, so the API server rejects it."
        )
        yield report(
            "K8S-026", ingress, annotation_path(CLASS_ANNOTATION), fault, "Remove the annotation."
        )
    for field, path in iter_ingress_paths(ingress):
        if "serviceName" in get_mapping(path, "backend"):
            fault = "has a backend in the form of v1beta1, so the API server rejects it."
            remedy = "Write `service: {name: NAME, port: {number: PORT}}`."
            yield report("K8S-026", ingress, (*field, "backend"), fault, remedy)
        elif "pathType" not in path:
            fault = "has a path without pathType, so the API server rejects it."
            yield report("K8S-026", ingress, field, fault, "Set `pathType: Prefix`.")


def _check_pods(cluster: JoinedCluster, service: KubernetesObject) -> Iterator[Problem]:
    selector, workloads = (
        service.get("spec", "selector"),
        list(cluster.iter_selected_workloads(service)),
    )
    if not selector or has_unknown(selector):
        return
    if not workloads:
        # Only a workload in the same file shows which pods were meant.
        beside = [
            e
            for e in cluster.list_workloads_in(service.start.file)
            if e.namespace == service.namespace
        ]
        if (
            beside
            and all(
                e.is_exact and not has_unknown(e.get("spec", "template", "metadata"))
                for e in beside
            )
            and not cluster.list_all("Rollout")
        ):
            fault = f"selects no pods in its file, such as those of {beside[0].label}."
            yield report(
                "K8S-034",
                service,
                ("spec", "selector"),
                fault,
                "Use the labels of the pod template.",
            )
        return
    containers = [each for workload in workloads for each in list_containers(workload)]
    declared = [get_mappings(each, "ports") for each in containers]
    if not all(declared) or has_unknown(declared) or not all(each.is_exact for each in workloads):
        return
    offered = {
        as_text(port.get(key))
        for ports in declared
        for port in ports
        for key in ("containerPort", "name")
    }
    ports = get_mappings(service.spec, "ports")
    targets = [as_text(port.get("targetPort") or port.get("port")) for port in ports]
    if declared and targets and not has_unknown(targets) and offered.isdisjoint(targets):
        actual = as_text(declared[0][0].get("containerPort"))
        fault = (
            f"sends traffic to port {quote(targets[0])}, but {workloads[0].label} declares "
            f"port {actual}."
        )
        yield report(
            "K8S-034",
            service,
            ("spec", "ports", 0),
            fault,
            "Set `targetPort` to the port on which the pods listen.",
        )
