"""Checks that a load balancer gets the scheme that its object expects."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.formats.objects.load_balancer_scheme import (
    INTERNAL,
    INTERNET_FACING,
    SchemeSource,
    read_requested_scheme,
)
from advisor.formats.objects.load_balancing import get_ingress_class_name
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import Controller, LoadBalancer
from advisor.in_cluster.problems import Problem, annotation_path, quote, report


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
