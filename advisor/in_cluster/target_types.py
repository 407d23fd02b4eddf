"""Decides whether a load balancer sends traffic to node ports or to pods.

Source for Gateways, as of 2026-12-31: "Configuration Resolution Order" in
docs/guide/gateway/targetgroupconfig.md of the AWS Load Balancer Controller 3.5.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.formats.objects.fields import (
    UNKNOWN,
    as_text,
    get_mapping,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancer_scheme import list_gateway_configurations
from advisor.in_cluster.cluster import JoinedCluster, shares_namespace
from advisor.in_cluster.load_balancers import Controller, LoadBalancer, is_controller_older
from advisor.in_cluster.software import LOAD_BALANCER_CONTROLLER

_DEFAULTS_FIELD: Final = "defaultTargetGroupConfiguration"
_FIRST_VERSION_WITH_DEFAULTS: Final = (3, 2)


class TargetType(NamedTuple):
    """A target type, and whether the input proves it. Otherwise it is the controller's default."""

    value: str
    is_proven: bool


def find_target_type(
    cluster: JoinedCluster, balancer: LoadBalancer, backend: KubernetesObject | None = None
) -> TargetType:
    """Return how a load balancer reaches ``backend``. The value is empty if it is unknown."""
    stated = _read_stated_type(cluster, balancer, backend)
    if stated and balancer.controller is not Controller.LEGACY:
        return TargetType("" if is_unknown(stated) else stated, is_proven=not is_unknown(stated))
    if default := _get_default_type(cluster, balancer):
        return TargetType(default, is_proven=balancer.controller is Controller.AWS_LBC)
    # The values of an installed chart that were not read often change the default.
    is_unread = LOAD_BALANCER_CONTROLLER in cluster.installations
    is_usual = balancer.controller is Controller.AWS_LBC and not is_unread
    return TargetType("instance" if is_usual else "", is_proven=False)


def _read_stated_type(
    cluster: JoinedCluster, balancer: LoadBalancer, backend: KubernetesObject | None
) -> str:
    if balancer.source.kind == "Gateway":
        configurations = iter_target_group_configurations(cluster, balancer, backend)
        return next(filter(None, map(_read_configured_type, configurations)), "")
    if balancer.parameters is None:
        return UNKNOWN
    if balancer.source.kind == "Service":
        is_ip = balancer.get_annotation("type") == "nlb-ip"
        return "ip" if is_ip else balancer.get_annotation("nlb-target-type")
    key = balancer.get_key("target-type")
    of_backend = backend.annotations.get(key) if backend else None
    of_ingress = balancer.source.annotations.get(key)
    return as_text(balancer.parameters.get("targetType") or of_backend or of_ingress)


def _read_configured_type(configuration: KubernetesObject | None) -> str:
    if configuration is None:
        return UNKNOWN
    default = configuration.get_text("spec", "defaultConfiguration", "targetType")
    for route in get_mappings(configuration.spec, "routeConfigurations"):
        if get_mapping(route, "targetGroupProps").get("targetType", default) != default:
            return UNKNOWN  # it depends on the route
    return default


def iter_target_group_configurations(
    cluster: JoinedCluster, gateway: LoadBalancer, backend: KubernetesObject | None
) -> Iterator[KubernetesObject | None]:
    """Yield the TargetGroupConfigurations of a backend, the prevailing one first.

    None stands for one that was not read.
    """
    for one in cluster.list_all("TargetGroupConfiguration"):
        name = one.get_text("spec", "targetReference", "name")
        if not one.is_exact or has_unknown(one.spec):
            yield None
        elif backend is None and name:
            yield None  # it can belong to the Service that the input lacks
        elif backend is not None and name == backend.name and shares_namespace(one, backend):
            yield one
    if is_controller_older(cluster, _FIRST_VERSION_WITH_DEFAULTS):
        return
    configurations = list_gateway_configurations(cluster, gateway.source)
    if configurations is None:
        yield None
        return
    for configuration in configurations:
        if name := configuration.get_text("spec", _DEFAULTS_FIELD, "name"):
            yield cluster.find("TargetGroupConfiguration", name, configuration)


def ignores_default_configuration(cluster: JoinedCluster, gateway: LoadBalancer) -> bool:
    """Return whether a Gateway names default target group settings that are too new."""
    is_named = _DEFAULTS_FIELD in (gateway.parameters or {})
    return is_named and is_controller_older(cluster, _FIRST_VERSION_WITH_DEFAULTS)


def _get_default_type(cluster: JoinedCluster, balancer: LoadBalancer) -> str | None:
    """Return the target type of an object that sets none, or None if it is unknown."""
    if balancer.controller is Controller.LEGACY:
        return "instance"
    if balancer.controller is Controller.AUTO_MODE:
        return "ip"  # Amazon EKS User Guide, auto-networking
    installation = cluster.installations.get(LOAD_BALANCER_CONTROLLER)
    if balancer.controller is not Controller.AWS_LBC or installation is None:
        return None
    stated = installation.get_setting("defaultTargetType", "--default-target-type")
    return None if stated is None else stated or "instance"
