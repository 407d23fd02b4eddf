"""Checks Gateway API routes against their Gateways and backends."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import (
    Object,
    as_text,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import FieldPath, KubernetesObject
from advisor.formats.objects.kept_fields import ROUTE_KINDS
from advisor.in_cluster.checks.backends import NODE_PORT_REMEDY, is_cluster_ip
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import (
    LoadBalancer,
    find_parent_gateway,
    list_load_balancers,
)
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.target_types import find_target_type, ignores_default_configuration
from advisor.in_cluster.targets import iter_route_services

_GROUP: Final = "gateway.networking.k8s.io"
_PROTOCOLS: Final = {"alb": ("HTTP", "HTTPS"), "nlb": ("TCP", "UDP", "TLS", "TCP_UDP")}
_ROUTES: Final = {"alb": ("HTTPRoute", "GRPCRoute"), "nlb": ("TCPRoute", "UDPRoute", "TLSRoute")}
_DEFAULTS_TOO_NEW: Final = (
    " The controller reads defaultTargetGroupConfiguration only from version 3.2."
)
_USE_OTHER_CLASS: Final = (
    "Use `gateway.k8s.aws/alb` for HTTP and gRPC, and a second Gateway with "
    "`gateway.k8s.aws/nlb` for the rest."
)


def _check_listener_protocols(
    gateway: KubernetesObject, balancer: LoadBalancer
) -> Iterator[Problem]:
    for i, listener in enumerate(get_mappings(gateway.spec, "listeners")):
        protocol = as_text(listener.get("protocol"))
        if protocol not in _PROTOCOLS[balancer.kind] and not is_unknown(protocol):
            kind = balancer.kind.upper()
            fault = f"has a {quote(protocol)} listener, but its class creates an {kind}."
            yield report("K8S-035", gateway, ("spec", "listeners", i), fault, _USE_OTHER_CLASS)


def check_gateways(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the listeners and routes that carry no traffic."""
    balancers = {e.source: e for e in list_load_balancers(cluster) if e.source.kind == "Gateway"}
    for gateway, balancer in balancers.items():
        if gateway.is_exact:
            yield from _check_listener_protocols(gateway, balancer)
    for gateway_class in cluster.list_exact("GatewayClass"):
        name = gateway_class.get_text("spec", "controllerName")
        if name in (
            "eks.amazonaws.com/alb",
            "eks.amazonaws.com/nlb",
            "ingress.k8s.aws/alb",
            "service.k8s.aws/nlb",
        ):
            fault = f"names {name}, which is not a Gateway controller."
            remedy = f"Install the AWS Load Balancer Controller. {_USE_OTHER_CLASS}"
            yield report(
                "K8S-035", gateway_class, ("spec", "controllerName"), fault, remedy, is_proven=False
            )
    yield from _check_gateway_classes(cluster)
    yield from _check_missing_gateways(cluster)
    for route in cluster.list_exact(*ROUTE_KINDS):
        for i, parent in enumerate(get_mappings(route.spec, "parentRefs")):
            if target := find_parent_gateway(cluster, route, parent):
                field = ("spec", "parentRefs", i)
                yield from _check_attachment(route, field, parent, target)
                if target in balancers:
                    yield from _check_aws_route(cluster, route, field, balancers[target])


def _check_gateway_classes(cluster: JoinedCluster) -> Iterator[Problem]:
    """Only an export shows all classes. The controllers of Istio and Cilium create their own."""
    if cluster.export is None:
        return
    exported = [each for each in cluster.list_all("Gateway") if each in cluster.export.objects]
    classes = {each.get_text("spec", "gatewayClassName") for each in exported}
    for gateway in cluster.list_exact("Gateway"):
        name = gateway.get_text("spec", "gatewayClassName")
        is_installed = name.startswith("istio") and cluster.has_software("istiod")
        if name in classes or is_installed or is_unknown(name):
            continue
        if not cluster.may_have("GatewayClass", name):
            fault = f"uses the class {quote(name)}, which the export does not install."
            remedy = "Choose its controller (design: `load_balancing.ingress`)."
            if exported:
                remedy += f" Otherwise attach its routes to {exported[0].label}."
            field = ("spec", "gatewayClassName")
            yield report("K8S-022", gateway, field, fault, remedy, is_proven=False)


def _check_missing_gateways(cluster: JoinedCluster) -> Iterator[Problem]:
    """Only an export shows all Gateways, and only if nothing in the input can add another."""
    inventory = cluster.inventory
    has_own_charts = not all(each.is_exported for each in inventory.releases)
    if cluster.export is None or has_own_charts or inventory.unread or inventory.is_partial:
        return
    if cluster.get_known("platform.gitops") not in ("none", "team"):  # it applies a repository
        return
    exported = [each for each in cluster.list_all("Gateway") if each in cluster.export.objects]
    if exported:
        names = (f"`{{name: {each.name}, namespace: {each.namespace}}}`" for each in exported)
        remedy = f"Name an exported Gateway in `parentRefs`: {' or '.join(names)}."
    else:
        remedy = (
            "Choose an ingress option that takes routes, such as `load_balancing.ingress: "
            "gateway-api-envoy` with `load_balancing.kind: nlb`."
        )
    remedy += " If you create the Gateway yourself, add it with --load."
    for route in cluster.list_exact(*ROUTE_KINDS):
        parents = [] if route.is_patched else get_mappings(route.spec, "parentRefs")
        for i, parent in enumerate(parents):
            if name := _name_missing_gateway(cluster, route, parent):
                fault = f"attaches to Gateway {quote(name)}, which the export does not create."
                field = ("spec", "parentRefs", i)
                yield report("K8S-036", route, field, fault, remedy, is_proven=False)


def _name_missing_gateway(cluster: JoinedCluster, route: KubernetesObject, parent: Object) -> str:
    """Return the Gateway that ``parent`` names, if no object can be that one."""
    name, namespace = as_text(parent.get("name")), as_text(parent.get("namespace"))
    is_gateway = parent.get("kind", "Gateway") == "Gateway"
    if has_unknown(parent) or not is_gateway or parent.get("group", _GROUP) != _GROUP:
        return ""
    # An object without a namespace can be applied in any.
    namespace = namespace or ("" if is_unknown(route.namespace) else route.namespace)
    for gateway in cluster.list_all("Gateway"):
        is_open = not (namespace and gateway.namespace) or is_unknown(gateway.namespace)
        may_be_there = is_open or gateway.namespace == namespace
        if may_be_there and (gateway.name == name or is_unknown(gateway.name)):
            return ""
    return f"{namespace}/{name}" if namespace else name


def _check_attachment(
    route: KubernetesObject, field: FieldPath, parent: Object, gateway: KubernetesObject
) -> Iterator[Problem]:
    listeners, section = get_mappings(gateway.spec, "listeners"), parent.get("sectionName")
    if not listeners or has_unknown(listeners):
        return
    selected = [each for each in listeners if section in (None, each.get("name"))]
    scopes = [
        get_mapping(each, "allowedRoutes", "namespaces").get("from", "Same") for each in selected
    ]
    is_named = route.namespace and not is_unknown(route.namespace) and parent.get("namespace")
    if not selected:
        fault = f"names the listener {quote(section)}, which {gateway.label} does not have."
        yield report("K8S-036", route, field, fault, "Set `sectionName` to the name of a listener.")
    elif (
        is_named and route.namespace != gateway.namespace and all(each == "Same" for each in scopes)
    ):
        fault = f"attaches to {gateway.label}, which allows routes only from its own namespace."
        remedy = "Set `allowedRoutes.namespaces.from` of the listener to `Selector` or `All`."
        yield report("K8S-036", route, field, fault, remedy)


def _check_aws_route(
    cluster: JoinedCluster, route: KubernetesObject, field: FieldPath, balancer: LoadBalancer
) -> Iterator[Problem]:
    if route.kind not in _ROUTES[balancer.kind]:
        fault = (
            f"attaches to {balancer.source.label}, whose class creates an {balancer.kind.upper()}."
        )
        yield report("K8S-035", route, field, fault, _USE_OTHER_CLASS)
        return
    for backend_field, service in iter_route_services(cluster, route):
        if service is None or not is_cluster_ip(service):
            continue
        target = find_target_type(cluster, balancer, service)
        if target.value == "instance":
            fault = (
                f"reaches {service.label} through instance targets, but it has no node port. "
                f"That stops every update of {balancer.source.label}."
            )
            if ignores_default_configuration(cluster, balancer):
                fault += _DEFAULTS_TOO_NEW
            remedy = "Add a TargetGroupConfiguration with `targetType: ip` for the Service."
            if cluster.has_overlay_network:
                remedy = NODE_PORT_REMEDY
            yield report("K8S-020", route, backend_field, fault, remedy, is_proven=target.is_proven)
