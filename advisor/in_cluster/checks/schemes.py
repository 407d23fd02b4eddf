"""Checks that a load balancer gets the scheme that its object expects."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancer_scheme import (
    INTERNAL,
    INTERNET_FACING,
    SchemeSource,
    find_ingress_class,
    read_requested_scheme,
)
from advisor.formats.objects.load_balancing import INGRESS_PREFIX, get_ingress_class_name
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import Controller, LoadBalancer
from advisor.in_cluster.problems import Problem, annotation_path, quote, report

_PROXIES: Final = ("skipper", "traefik")
"""Each is the name of an IngressClass, and of its chart or Service."""


def check_scheme(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    """Yield a scheme that is overridden, or left to the controller."""
    if balancer.controller not in (Controller.AWS_LBC, Controller.AUTO_MODE):
        return
    if balancer.scheme_source is SchemeSource.DEFAULT:
        yield from _check_default_scheme(balancer)
    elif balancer.source.kind == "Gateway":
        yield from _check_gateway_scheme(cluster, balancer)
    elif balancer.source.kind == "Ingress":
        yield from _check_ingress_scheme(balancer)


def check_proxy_schemes(
    cluster: JoinedCluster, balancers: Sequence[LoadBalancer]
) -> Iterator[Problem]:
    """Yield each Ingress that asks to be internal, but is served by an internet-facing proxy."""
    for proxy in _PROXIES:
        schemes = {
            each.scheme
            for each in balancers
            if each.source.kind == "Service" and proxy in (each.source.chart, each.source.name)
        }
        if schemes != {INTERNET_FACING}:
            continue
        for ingress in cluster.list_all("Ingress"):
            is_internal = ingress.is_exact and read_requested_scheme(ingress) == INTERNAL
            if is_internal and _find_class_name(cluster, ingress) == proxy:
                fault = (
                    f"asks for an internal load balancer, but the proxy {quote(proxy)} ignores "
                    "that annotation and is internet-facing."
                )
                remedy = "Set `spec.ingressClassName` to a class whose load balancer is internal."
                field = annotation_path(f"{INGRESS_PREFIX}scheme")
                yield report("K8S-039", ingress, field, fault, remedy)


def _find_class_name(cluster: JoinedCluster, ingress: KubernetesObject) -> str:
    """Traefik's chart is not rendered. It makes its class the default unless told otherwise."""
    if name := get_ingress_class_name(ingress):
        return name
    if default := find_ingress_class(cluster, ingress):
        return default.name
    release = cluster.inventory.find_release("traefik")
    if release and release.values.get("ingressClass.isDefaultClass", True) is True:
        return "traefik"
    return ""


def _check_default_scheme(balancer: LoadBalancer) -> Iterator[Problem]:
    source = balancer.source
    field, setting = ("metadata", "annotations"), f"`{balancer.get_key('scheme')}`"
    if source.kind == "Gateway":
        field, setting = ("spec", "infrastructure"), "`scheme` in its LoadBalancerConfiguration"
    if balancer.scheme == INTERNET_FACING:
        fault = "sets no scheme, and the controller's default makes it internet-facing."
        remedy = (
            f"Set {setting} to `internal`, which replaces an existing load balancer, or to "
            "`internet-facing` if that is intended."
        )
        yield report("K8S-089", source, field, fault, remedy)
    # An Ingress of the group that is not in the input can set the scheme.
    elif balancer.scheme == INTERNAL and not balancer.group:
        fault = (
            "sets no scheme, so its load balancer is internal and not reachable from the internet."
        )
        remedy = f"Set {setting} to `internet-facing`, or to `internal` if that is intended."
        yield report("K8S-031", source, field, fault, remedy)


def _check_ingress_scheme(balancer: LoadBalancer) -> Iterator[Problem]:
    ingress, requested = balancer.source, read_requested_scheme(balancer.source)
    name = get_ingress_class_name(ingress)
    its_class = f"its class {quote(name)}" if name else "the default IngressClass"
    field = annotation_path(balancer.get_key("scheme"))
    if (requested, balancer.scheme) == (INTERNAL, INTERNET_FACING):
        fault = f"asks for an internal load balancer, but {its_class} makes it internet-facing."
        remedy = "Set `spec.ingressClassName` to a class whose scheme is internal, or is not set."
        yield report("K8S-039", ingress, field, fault, remedy)
    elif (requested, balancer.scheme) == (INTERNET_FACING, INTERNAL):
        fault = f"asks for an internet-facing load balancer, but {its_class} makes it internal."
        remedy = "Remove the annotation, or use a class that is internet-facing."
        yield report("K8S-024", ingress, field, fault, remedy)


def _check_gateway_scheme(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    gateway = balancer.source
    own_name = gateway.get_text("spec", "infrastructure", "parametersRef", "name")
    own = cluster.find("LoadBalancerConfiguration", own_name, gateway)
    if own and own.get("spec", "scheme") == INTERNAL and balancer.scheme == INTERNET_FACING:
        fault = "asks for an internal load balancer, but its GatewayClass makes it internet-facing."
        remedy = (
            "Use another GatewayClass, or set `mergingMode: prefer-gateway` in the "
            "LoadBalancerConfiguration of this one."
        )
        yield report("K8S-039", gateway, ("spec", "gatewayClassName"), fault, remedy)
