"""Decides whether the load balancer of an Ingress, a Service or a Gateway faces the internet.

Source, as of 2026-12-31: buildLoadBalancerScheme in pkg/ingress, pkg/service and pkg/gateway/model,
and pkg/gateway/lb_config_merger.go, of the AWS Load Balancer Controller 3.5.
"""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum, auto
from typing import Final, NamedTuple, Protocol

from advisor.formats.objects.fields import Object, as_mapping, as_text, get_mappings, is_unknown
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancing import (
    INGRESS_PREFIX,
    SERVICE_PREFIX,
    get_ingress_class_name,
    is_default_ingress_class,
)

INTERNAL: Final = "internal"
INTERNET_FACING: Final = "internet-facing"
_CONFIGURATION: Final = "LoadBalancerConfiguration"


class ObjectIndex(Protocol):
    """The objects that are applied together."""

    def list_all(self, *kinds: str) -> list[KubernetesObject]:
        """Return the objects of these kinds."""

    def find(
        self, kind: str, name: str, beside: KubernetesObject | None = None
    ) -> KubernetesObject | None:
        """Return the one object with this name, in the namespace of ``beside`` if given."""


class SchemeSource(Enum):
    """What decides a scheme, strongest first."""

    PARAMETERS = auto()
    """An IngressClassParams or a LoadBalancerConfiguration."""
    ANNOTATION = auto()
    GROUP = auto()
    """Another Ingress that shares the ALB."""
    DEFAULT = auto()


class ObjectScheme(NamedTuple):
    """The scheme that a controller gives a new load balancer."""

    value: str
    """internal or internet-facing; empty if it is unknown."""
    source: SchemeSource


def decide_scheme(
    one: KubernetesObject,
    parameters: Object | None,
    default: str,
    *,
    group_schemes: Iterable[str] = (),
    is_legacy: bool = False,
) -> ObjectScheme:
    """Return the scheme of an object's load balancer.

    Args:
        parameters: The spec that overrides the annotations; None if it was not read.
        default: The controller's scheme for an object that sets none; empty if it is unknown.
        group_schemes: What the Ingresses of the object's group set.
        is_legacy: Whether the cloud provider creates it, which ignores the ``scheme`` annotation.
    """
    if parameters is None:
        return ObjectScheme("", SchemeSource.PARAMETERS)
    candidates = (
        (as_text(parameters.get("scheme")), SchemeSource.PARAMETERS),
        (read_requested_scheme(one, is_legacy=is_legacy), SchemeSource.ANNOTATION),
        (_agree_on_scheme(group_schemes), SchemeSource.GROUP),
    )
    for text, source in candidates:
        if text:
            return ObjectScheme(text if text in (INTERNAL, INTERNET_FACING) else "", source)
    return ObjectScheme(default, SchemeSource.DEFAULT)


def _agree_on_scheme(schemes: Iterable[str]) -> str:
    """The controller rejects a group with two schemes, so the result is then neither."""
    return ",".join(sorted(set(schemes) - {""}))


def read_requested_scheme(one: KubernetesObject, *, is_legacy: bool = False) -> str:
    """Return what the annotations of an object ask for, which may be unknown; empty if nothing."""
    annotations = one.get("metadata", "annotations")
    if one.kind == "Gateway":  # a proxy passes these on to its Service
        annotations = one.get("spec", "infrastructure", "annotations") or annotations
    if is_unknown(annotations):
        return as_text(annotations)
    annotations = as_mapping(annotations)
    if one.kind == "Ingress":
        return as_text(annotations.get(f"{INGRESS_PREFIX}scheme"))
    scheme = as_text(annotations.get(f"{SERVICE_PREFIX}scheme"))
    if scheme and not is_legacy:
        return scheme
    internal = as_text(annotations.get(f"{SERVICE_PREFIX}internal"))
    if not internal or is_unknown(internal):
        return internal
    return INTERNET_FACING if internal == "false" else INTERNAL


def find_ingress_class(objects: ObjectIndex, ingress: KubernetesObject) -> KubernetesObject | None:
    """Return the IngressClass that an Ingress names, or else the default one."""
    if name := get_ingress_class_name(ingress):
        return objects.find("IngressClass", name)
    defaults = filter(is_default_ingress_class, objects.list_all("IngressClass"))
    return next((objects.find("IngressClass", each.name) for each in defaults), None)


def find_class_parameters(objects: ObjectIndex, ingress_class: KubernetesObject) -> Object | None:
    """Return the spec of a class's IngressClassParams; None if it names one that was not read."""
    name = ingress_class.get_text("spec", "parameters", "name")
    if not name:
        return {}
    parameters = objects.find("IngressClassParams", name)
    return parameters.spec if parameters else None


def list_gateway_configurations(
    objects: ObjectIndex, gateway: KubernetesObject
) -> list[KubernetesObject] | None:
    """Return the LoadBalancerConfigurations of a Gateway and its class, the prevailing one first.

    The result is None if one of them was not read.
    """
    configurations = []
    gateway_class = objects.find("GatewayClass", gateway.get_text("spec", "gatewayClassName"))
    references = (
        (gateway_class.get("spec", "parametersRef") if gateway_class else None, None),
        (gateway.get("spec", "infrastructure", "parametersRef"), gateway),
    )
    for reference, beside in references:
        if is_unknown(reference):
            return None
        fields = as_mapping(reference)
        if not fields or fields.get("kind", _CONFIGURATION) != _CONFIGURATION:
            continue
        found = objects.find(_CONFIGURATION, as_text(fields.get("name")), beside)
        if found is None:
            return None
        configurations.append(found)
    if configurations and configurations[0].get("spec", "mergingMode") == "prefer-gateway":
        configurations.reverse()
    return configurations


def merge_gateway_configurations(objects: ObjectIndex, gateway: KubernetesObject) -> Object | None:
    """Return the spec that applies to a Gateway; None if a part of it was not read."""
    configurations = list_gateway_configurations(objects, gateway)
    if configurations is None:
        return None
    merged: Object = {}
    attributes = []
    for each in reversed(configurations):
        merged |= each.spec
        attributes += get_mappings(each.spec, "loadBalancerAttributes")
    # Attributes are merged by key. Their readers let a later entry replace an earlier one.
    return merged | {"loadBalancerAttributes": attributes}
