"""Resolves Ingresses, Services and Gateways to the controllers that create their load balancers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from enum import Enum, auto
from typing import Final, NamedTuple

from advisor.formats.objects.fields import UNKNOWN, Object, as_text, has_unknown
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancer_scheme import (
    INTERNAL,
    INTERNET_FACING,
    SchemeSource,
    decide_scheme,
    find_class_parameters,
    find_ingress_class,
    merge_gateway_configurations,
)
from advisor.formats.objects.load_balancing import (
    INGRESS_PREFIX,
    SERVICE_PREFIX,
    get_ingress_class_name,
    is_default_ingress_class,
)
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.software import LOAD_BALANCER_CONTROLLER
from advisor.versions import parse_major_minor

_FIRST_VERSION_WITH_SERVICE_WEBHOOK: Final = (2, 5)


class Controller(Enum):
    """What reconciles an object into a load balancer."""

    AWS_LBC = auto()
    AUTO_MODE = auto()
    LEGACY = auto()
    """The service controller of the cloud provider."""
    UNKNOWN = auto()


CONTROLLERS: Final = {
    "ingress.k8s.aws/alb": Controller.AWS_LBC,
    "service.k8s.aws/nlb": Controller.AWS_LBC,
    "gateway.k8s.aws/alb": Controller.AWS_LBC,
    "gateway.k8s.aws/nlb": Controller.AWS_LBC,
    "eks.amazonaws.com/alb": Controller.AUTO_MODE,
    "eks.amazonaws.com/nlb": Controller.AUTO_MODE,
}
_DEFAULT_SCHEMES: Final = {
    Controller.AUTO_MODE: INTERNAL,
    Controller.LEGACY: INTERNET_FACING,
    Controller.UNKNOWN: "",
}


class LoadBalancer(NamedTuple):
    """An object that asks for an AWS load balancer."""

    source: KubernetesObject
    kind: str
    """alb, nlb or clb; empty if that depends on an unknown controller."""
    controller: Controller
    parameters: Object | None
    """The spec of its IngressClassParams or LoadBalancerConfigurations, which wins over
    annotations; None if it is unknown."""
    scheme: str = ""
    """internal or internet-facing; empty if it is unknown."""
    scheme_source: SchemeSource = SchemeSource.DEFAULT

    def get_annotation(self, suffix: str) -> str:
        """Return an annotation of its controller as text, which may be unknown."""
        return self.source.get_text("metadata", "annotations", self.get_key(suffix))

    def get_key(self, suffix: str) -> str:
        """Return the full name of an annotation."""
        return (INGRESS_PREFIX if self.source.kind == "Ingress" else SERVICE_PREFIX) + suffix

    @property
    def group(self) -> str:
        """The name of the IngressGroup that shares the load balancer; empty if there is none."""
        stated = (self.parameters or {}).get("group")
        if isinstance(stated, dict):
            return as_text(stated.get("name"))
        is_read = self.source.kind == "Ingress" and self.controller is not Controller.AUTO_MODE
        return self.get_annotation("group.name") if is_read else ""


def list_load_balancers(cluster: JoinedCluster) -> list[LoadBalancer]:
    """Return the Ingresses, Services and Gateways for which AWS creates a load balancer."""
    balancers = [*_iter_ingresses(cluster), *_iter_services(cluster), *_iter_gateways(cluster)]
    group_schemes: dict[str, set[str]] = defaultdict(set)
    for member in balancers:
        if member.group:
            own = decide_scheme(member.source, member.parameters, default="")
            if own.source is not SchemeSource.DEFAULT:
                group_schemes[member.group].add(own.value or UNKNOWN)
    return [_add_scheme(cluster, each, group_schemes[each.group]) for each in balancers]


def _add_scheme(
    cluster: JoinedCluster, balancer: LoadBalancer, group_schemes: Iterable[str]
) -> LoadBalancer:
    scheme = decide_scheme(
        balancer.source,
        balancer.parameters,
        _get_default_scheme(cluster, balancer.controller),
        group_schemes=group_schemes,
        is_legacy=balancer.controller is Controller.LEGACY,
    )
    return balancer._replace(scheme=scheme.value, scheme_source=scheme.source)


def _get_default_scheme(cluster: JoinedCluster, controller: Controller) -> str:
    if controller is not Controller.AWS_LBC:
        return _DEFAULT_SCHEMES[controller]
    installation = cluster.installations.get(LOAD_BALANCER_CONTROLLER)
    if installation is None:
        return INTERNAL
    stated = installation.get_setting("defaultLoadBalancerScheme", "--default-load-balancer-scheme")
    return "" if stated is None else stated or INTERNAL


def list_default_ingress_classes(cluster: JoinedCluster) -> list[KubernetesObject]:
    """Return the IngressClasses that are marked as the default."""
    return list(filter(is_default_ingress_class, cluster.list_all("IngressClass")))


def _iter_ingresses(cluster: JoinedCluster) -> Iterator[LoadBalancer]:
    for ingress in cluster.list_all("Ingress"):
        if (ingress_class := find_ingress_class(cluster, ingress)) is not None:
            if controller := CONTROLLERS.get(ingress_class.get_text("spec", "controller")):
                parameters = find_class_parameters(cluster, ingress_class)
                yield LoadBalancer(ingress, "alb", controller, parameters)
        elif get_ingress_class_name(ingress) == "alb":
            # Without its IngressClass, only an installed chart shows which controller is meant.
            is_chart = cluster.has_auto_mode() is False or cluster.has_software(
                LOAD_BALANCER_CONTROLLER
            )
            controller = Controller.AWS_LBC if is_chart else Controller.UNKNOWN
            yield LoadBalancer(ingress, "alb", controller, _find_chart_parameters(cluster))


def _find_chart_parameters(cluster: JoinedCluster) -> Object | None:
    release = cluster.inventory.find_release(LOAD_BALANCER_CONTROLLER)
    return None if release and release.get_values_below("ingressClassParams.spec") else {}


def is_controller_older(cluster: JoinedCluster, version: tuple[int, int]) -> bool:
    """Return whether the AWS Load Balancer Controller is known to be older than ``version``."""
    installation = cluster.installations.get(LOAD_BALANCER_CONTROLLER)
    if installation is None or not installation.version:
        return False
    major, minor = parse_major_minor(installation.version)
    if (release := installation.release) is not None:
        if not release.has_all_values or "image.tag" in release.values:
            return False
        major = max(major, 2)  # chart 1.5 installs version 2.5, and chart 3.0 version 3.0
    return (major, minor) < version


def lacks_service_webhook(cluster: JoinedCluster) -> bool:
    """Return whether the controller is known not to claim every new Service."""
    release = cluster.inventory.find_release(LOAD_BALANCER_CONTROLLER)
    is_off = release is not None and release.values.get("enableServiceMutatorWebhook") is False
    return is_off or is_controller_older(cluster, _FIRST_VERSION_WITH_SERVICE_WEBHOOK)


def _iter_services(cluster: JoinedCluster) -> Iterator[LoadBalancer]:
    for service in cluster.list_all("Service"):
        if service.get("spec", "type") != "LoadBalancer":
            continue
        stated = as_text(service.annotations.get(f"{SERVICE_PREFIX}type"))
        if name := service.get_text("spec", "loadBalancerClass"):
            if name in CONTROLLERS:
                yield LoadBalancer(service, "nlb", CONTROLLERS[name], {})
        elif cluster.has_software(LOAD_BALANCER_CONTROLLER):
            is_claimed = stated in ("external", "nlb-ip") or not lacks_service_webhook(cluster)
            kind = "nlb" if is_claimed or stated == "nlb" else "clb"
            yield LoadBalancer(
                service, kind, Controller.AWS_LBC if is_claimed else Controller.LEGACY, {}
            )
        elif cluster.has_auto_mode():
            yield LoadBalancer(service, "nlb", Controller.AUTO_MODE, {})
        elif stated in ("external", "nlb-ip"):
            yield LoadBalancer(service, "nlb", Controller.AWS_LBC, {})
        elif cluster.seems_to_lack(LOAD_BALANCER_CONTROLLER):
            yield LoadBalancer(service, "nlb" if stated == "nlb" else "clb", Controller.LEGACY, {})
        else:
            yield LoadBalancer(service, "nlb" if stated == "nlb" else "", Controller.UNKNOWN, {})


def _iter_gateways(cluster: JoinedCluster) -> Iterator[LoadBalancer]:
    for gateway in cluster.list_all("Gateway"):
        gateway_class = cluster.find("GatewayClass", gateway.get_text("spec", "gatewayClassName"))
        name = gateway_class.get_text("spec", "controllerName") if gateway_class else ""
        if name.startswith("gateway.k8s.aws/") and name in CONTROLLERS:
            parameters = merge_gateway_configurations(cluster, gateway)
            yield LoadBalancer(gateway, name.rpartition("/")[2], Controller.AWS_LBC, parameters)


def find_parent_gateway(
    cluster: JoinedCluster, route: KubernetesObject, parent: Object
) -> KubernetesObject | None:
    """Return the Gateway that an entry of a route's ``parentRefs`` names."""
    name = as_text(parent.get("name"))
    if has_unknown(parent) or parent.get("kind", "Gateway") != "Gateway":
        return None
    if not parent.get("namespace"):
        return cluster.find("Gateway", name, route)
    gateway = cluster.find("Gateway", name)
    return gateway if gateway and gateway.namespace == parent["namespace"] else None
