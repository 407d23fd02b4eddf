"""Reads what Ingresses, routes and LoadBalancer Services say about their clients."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.formats.objects.fields import Object, as_mapping, as_text, get_mappings
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancer_scheme import (
    INTERNAL,
    INTERNET_FACING,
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
    is_grpc_port,
    iter_backends,
)
from advisor.model.base import INGRESS_CLASS_PATTERN, NAMESPACE_PATTERN
from advisor.model.queries.ingress_traffic import DEFAULT_CLASS
from advisor.model.vocabulary import Clients, TrafficProtocol

_PROTOCOLS_BY_KIND: Final = {
    "Ingress": TrafficProtocol.HTTP,
    "HTTPRoute": TrafficProtocol.HTTP,
    "GRPCRoute": TrafficProtocol.GRPC,
    "TCPRoute": TrafficProtocol.TCP,
    "TLSRoute": TrafficProtocol.TCP,
    "UDPRoute": TrafficProtocol.UDP,
}
_CLIENT_IP_ATTRIBUTE: Final = re.compile(r"(preserve_client_ip|proxy_protocol_v2)\.enabled=true")
_MAX_CLASSES: Final = 20


class _Index:
    """The loaded objects by kind and name.

    A check joins only what is certain to belong together. A design must also serve what probably
    does, such as the Ingress of an overlay and the Service of its base.
    """

    def __init__(self, objects: Sequence[KubernetesObject]) -> None:
        self._by_kind: dict[str, list[KubernetesObject]] = defaultdict(list)
        self._by_name: dict[tuple[str, str], list[KubernetesObject]] = defaultdict(list)
        for each in objects:
            self._by_kind[each.kind].append(each)
            self._by_name[each.kind, each.name].append(each)

    def list_all(self, *kinds: str) -> list[KubernetesObject]:
        return [each for kind in kinds for each in self._by_kind[kind]]

    def find(
        self, kind: str, name: str, beside: KubernetesObject | None = None
    ) -> KubernetesObject | None:
        for each in self._by_name[kind, name]:
            if beside is None or each.namespace == beside.namespace:
                return each
        return None


def read_traffic(objects: Sequence[KubernetesObject]) -> dict[str, Any]:
    """Return the design fields that the objects state, by path."""
    index = _Index(objects)
    entries = list(filter(_is_entry_point, objects))
    protocols = {protocol for each in entries for protocol in _iter_protocols(each, index)}
    fields = {
        "workload.clients": _read_clients(entries, index),
        "workload.protocols": [each.value for each in TrafficProtocol if each in protocols],
        "workload.needs_client_ip": any(map(_keeps_client_ip, entries)),
        "workload.ingress_classes": _list_ingress_classes(objects),
        "workload.exposed_namespaces": _list_exposed_namespaces(objects),
    }
    return {path: value for path, value in fields.items() if value}


def _is_entry_point(one: KubernetesObject) -> bool:
    if one.kind == "Service":
        return one.get_text("spec", "type") == "LoadBalancer"
    parents = get_mappings(one.spec, "parentRefs")
    is_mesh_route = bool(parents) and all(each.get("kind") == "Service" for each in parents)
    return one.kind in ("Gateway", *_PROTOCOLS_BY_KIND) and not is_mesh_route


def _iter_protocols(entry: KubernetesObject, index: _Index) -> Iterator[TrafficProtocol]:
    if entry.kind in _PROTOCOLS_BY_KIND:
        yield _PROTOCOLS_BY_KIND[entry.kind]
    if entry.kind == "Ingress" and _has_grpc_backend(entry, index):
        yield TrafficProtocol.GRPC
    if entry.kind == "Service":  # it gets an NLB, whatever its ports carry
        for port in get_mappings(entry.spec, "ports"):
            yield TrafficProtocol.UDP if port.get("protocol") == "UDP" else TrafficProtocol.TCP


def _has_grpc_backend(ingress: KubernetesObject, index: _Index) -> bool:
    for _, name, used in iter_backends(ingress):
        service = index.find("Service", name, ingress)
        if not service:
            continue
        for port in get_mappings(service.spec, "ports"):
            if used in (port.get("port"), port.get("name")) and is_grpc_port(port):
                return True
    return ingress.annotations.get(f"{INGRESS_PREFIX}backend-protocol-version") == "GRPC"


def _read_clients(entries: Sequence[KubernetesObject], index: _Index) -> str | None:
    """An object without a scheme may face the internet, so internal ones are kept apart from it."""
    has_gateway = any(each.kind == "Gateway" for each in entries)
    owners = (each for each in entries if not (has_gateway and each.kind.endswith("Route")))
    schemes = {_read_scheme(each, index) for each in owners}
    if INTERNAL in schemes:
        return (Clients.INTERNAL if len(schemes) == 1 else Clients.BOTH).value
    return Clients.INTERNET.value if INTERNET_FACING in schemes else None


def _read_scheme(entry: KubernetesObject, index: _Index) -> str:
    """No design exists yet, so only the class "alb" shows which controller's default applies."""
    parameters: Object | None = {}
    if entry.kind == "Gateway":
        parameters = merge_gateway_configurations(index, entry)
    elif entry.kind == "Ingress" and (ingress_class := find_ingress_class(index, entry)):
        parameters = find_class_parameters(index, ingress_class)
    is_alb = entry.kind == "Ingress" and get_ingress_class_name(entry) == "alb"
    # Parameters that were not loaded do not hide what the object itself asks for.
    return decide_scheme(entry, parameters or {}, INTERNAL if is_alb else "").value


def _get_service_annotation(entry: KubernetesObject, suffix: str) -> str:
    passed_on = as_mapping(entry.get("spec", "infrastructure", "annotations"))
    return as_text((passed_on or entry.annotations).get(SERVICE_PREFIX + suffix))


def _keeps_client_ip(entry: KubernetesObject) -> bool:
    attributes = _get_service_annotation(entry, "target-group-attributes")
    return (
        entry.get_text("spec", "externalTrafficPolicy") == "Local"
        or _get_service_annotation(entry, "proxy-protocol") == "*"
        or _CLIENT_IP_ATTRIBUTE.search(attributes) is not None
    )


def _list_ingress_classes(objects: Sequence[KubernetesObject]) -> list[str]:
    """Leave out the classes that the manifests define, which come with their controller."""
    defined = [each for each in objects if each.kind == "IngressClass"]
    used = {get_ingress_class_name(each) for each in objects if each.kind == "Ingress"}
    used -= {each.name for each in defined}
    if any(map(is_default_ingress_class, defined)):
        used.discard(DEFAULT_CLASS)
    return sorted(name for name in used if re.fullmatch(INGRESS_CLASS_PATTERN, name))[:_MAX_CLASSES]


def _list_exposed_namespaces(objects: Sequence[KubernetesObject]) -> list[str]:
    """Return the namespaces whose pods can be the targets of a load balancer."""
    names = set()
    for one in objects:
        if one.kind == "TargetGroupBinding" or (_is_entry_point(one) and one.kind != "Gateway"):
            names.add(one.namespace or "default")
            for rule in get_mappings(one.spec, "rules"):
                references = get_mappings(rule, "backendRefs")
                names.update(as_text(each.get("namespace")) for each in references)
    return sorted(name for name in names if re.fullmatch(NAMESPACE_PATTERN, name))
