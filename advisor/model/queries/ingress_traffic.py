"""What the answers about traffic ask of the load balancers.

A design without these answers has only the load balancers of ``load_balancing``.
"""

from __future__ import annotations

from collections import Counter
from typing import Final, NamedTuple

from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.model.vocabulary import (
    Clients,
    IngressController,
    LoadBalancerController,
    LoadBalancerKind,
    Scheme,
    TargetType,
    Tls,
    TlsPolicy,
    Tool,
    TrafficProtocol,
)

INTERNAL_GATEWAY: Final = "internal"
LAYER_4_GROUP: Final = "services-tcp-udp"
DEFAULT_CLASS: Final = ""
ALB_CONTROLLERS: Final = (IngressController.ALB, IngressController.GATEWAY_API_ALB)
"""With these, the ALB does the routing, and no proxy runs in the cluster."""
CONTROLLERS_BY_CLASS: Final = {
    "traefik": IngressController.TRAEFIK,
    "skipper": IngressController.SKIPPER,
    "alb": IngressController.ALB,
    "shared-alb": IngressController.ALB,
    "internal-alb": IngressController.ALB,
    "nginx": IngressController.INGRESS_NGINX,
}
_CLASSES_BY_CONTROLLER: Final = {
    IngressController.ALB: "shared-alb",
    IngressController.SKIPPER: "skipper",
    IngressController.TRAEFIK: "traefik",
}
_LAYER_4: Final = frozenset({TrafficProtocol.TCP, TrafficProtocol.UDP})


class LoadBalancerGroup(NamedTuple):
    """Load balancers of one type, scheme and purpose."""

    name: str
    kind: LoadBalancerKind
    scheme: Scheme
    quantity: int


def list_load_balancer_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the load balancers for applications, starting with those of ``load_balancing``."""
    balancing = design.load_balancing
    kind, scheme, count = balancing.kind, balancing.scheme, balancing.count
    if kind == LoadBalancerKind.NONE or not count:
        return []
    added = []
    if has_both_schemes(design):
        added.append(LoadBalancerGroup("services-internal", kind, Scheme.INTERNAL, 1))
        if any(gateway.name == INTERNAL_GATEWAY for gateway in balancing.gateways):
            count = max(1, count - 1)  # a listed Gateway is already counted
    if needs_layer_4_nlb(design):
        added.append(LoadBalancerGroup(LAYER_4_GROUP, LoadBalancerKind.NLB, scheme, 1))
    return [LoadBalancerGroup("services", kind, scheme, count), *added]


def list_priced_groups(design: Design) -> list[LoadBalancerGroup]:
    """Return the same groups, with a load balancer for each of the workload's Services."""
    groups, counts = list_load_balancer_groups(design), _count_services_by_scheme(design)
    if not (groups and counts):
        return groups
    balancing = design.load_balancing
    kind = LoadBalancerKind.NLB
    others = [group for group in groups if group.name != LAYER_4_GROUP]
    # The export creates no load balancer for these options, so the design's count means Services.
    if balancing.ingress in (IngressController.NONE, IngressController.INGRESS_NGINX):
        kind, unloaded = balancing.kind, balancing.count - counts.total()
        others = [groups[0]._replace(quantity=unloaded)] if unloaded > 0 else []
    own = (LoadBalancerGroup(f"services-loaded-{s}", kind, s, n) for s, n in counts.items())
    return [*others, *own]


def _count_services_by_scheme(design: Design) -> Counter[Scheme]:
    services = design.workload.load_balancer_services
    is_legacy = design.load_balancing.controller == LoadBalancerController.IN_TREE
    is_public = is_legacy or "scheme" in list_public_defaults(design)
    counts = Counter({Scheme.PUBLIC: services.public, Scheme.INTERNAL: services.internal})
    counts[Scheme.PUBLIC if is_public else Scheme.INTERNAL] += services.without_scheme
    return +counts


def has_traffic_answers(design: Design) -> bool:
    """Return whether the design says anything about its clients."""
    workload = design.workload
    return bool(workload.clients or workload.protocols or workload.needs_client_ip)


def has_both_schemes(design: Design) -> bool:
    """Return whether an internal load balancer runs beside the internet-facing ones."""
    return design.workload.clients == Clients.BOTH and design.load_balancing.scheme == Scheme.PUBLIC


def copy_ingress_defaults(source: Design, design: Design) -> Design:
    """Return ``design`` with the values that ``source`` has for ``NEW_INGRESS_DEFAULTS``."""
    values = {path: paths.get(source, path) for path in NEW_INGRESS_DEFAULTS}
    is_same = all(paths.get(design, path) == value for path, value in values.items())
    return design if is_same else paths.replace(design, values)


def retire_unused_defaults(before: Design, after: Design) -> Design:
    """Return ``after`` without the unsafe defaults that only the edit would put into effect.

    A stored design keeps them for the traffic that relies on them, and ``before`` had none.
    """
    old, changes = before.load_balancing, dict[str, object]()
    if old.public_by_default and list_public_defaults(after) and not list_public_defaults(before):
        changes["load_balancing.public_by_default"] = False
    gains_old_tls = accepts_old_tls(after) and not accepts_old_tls(before)
    if old.tls_policy == TlsPolicy.DEFAULT and gains_old_tls:
        changes["load_balancing.tls_policy"] = TlsPolicy.TLS_1_2
    return paths.replace(after, changes) if changes else after


def has_default_alb_class(design: Design) -> bool:
    """Return whether the class of the shared ALB serves the Ingresses that name no class.

    The scheme of a class overrides an annotation, so a public one could expose an internal Ingress.
    """
    balancing = design.load_balancing
    if balancing.ingress != IngressController.ALB or has_both_schemes(design):
        return False
    return balancing.scheme == Scheme.INTERNAL or balancing.public_by_default


def list_public_defaults(design: Design) -> list[str]:
    """Return which defaults of the export face the internet: "scheme", "class" or both."""
    balancing = design.load_balancing
    if balancing.scheme != Scheme.PUBLIC or not balancing.public_by_default:
        return []
    defaults = []
    # kops installs the controller itself, without the values of our chart.
    has_chart = design.provisioner.tool != Tool.KOPS and not uses_auto_mode(design)
    if has_chart and balancing.controller == LoadBalancerController.AWS_LBC:
        defaults.append("scheme")
    if has_default_alb_class(design):
        defaults.append("class")
    return defaults


def accepts_old_tls(design: Design) -> bool:
    """Return whether listeners get the API's default policy. A Gateway's ALB always names one."""
    balancing = design.load_balancing
    if balancing.tls != Tls.ACM or balancing.tls_policy != TlsPolicy.DEFAULT:
        return False
    has_listeners = balancing.kind != LoadBalancerKind.NONE
    return has_listeners and balancing.ingress != IngressController.GATEWAY_API_ALB


def routes_with_alb(design: Design) -> bool:
    """Return whether an ALB routes the requests to the applications, with no proxy between."""
    balancing = design.load_balancing
    return balancing.kind == LoadBalancerKind.ALB and balancing.ingress in ALB_CONTROLLERS


def needs_node_ports(design: Design) -> bool:
    """Return whether an ALB routes to the applications through node ports."""
    return routes_with_alb(design) and design.load_balancing.target_type == TargetType.INSTANCE


def get_ingress_class(design: Design) -> str:
    """Return the class of the design's ingress controller; empty if it takes no Ingresses."""
    return _CLASSES_BY_CONTROLLER.get(design.load_balancing.ingress, "")


def has_only_layer_4_traffic(design: Design) -> bool:
    """Return whether there are no HTTP requests to route."""
    workload = design.workload
    is_layer_4 = bool(workload.protocols) and _LAYER_4.issuperset(workload.protocols)
    return is_layer_4 and not workload.ingress_classes


def uses_gateway_routes(design: Design) -> bool:
    """Return whether the design's ingress option takes Gateway API routes."""
    ingress = design.load_balancing.ingress
    return ingress.startswith("gateway-api") or ingress == IngressController.ISTIO


def needs_layer_4_nlb(design: Design) -> bool:
    """Return whether TCP or UDP needs an NLB beside the load balancers that carry HTTP."""
    balancing = design.load_balancing
    if _LAYER_4.isdisjoint(design.workload.protocols):
        return False
    if any(gateway.l4_routes for gateway in balancing.gateways):
        return False
    return balancing.kind != LoadBalancerKind.NLB or balancing.ingress != IngressController.NONE


def list_unserved_classes(design: Design) -> list[str]:
    """Return the classes of the workload's Ingresses that no controller of the design serves."""
    return [name for name in design.workload.ingress_classes if not serves_class(design, name)]


def serves_class(design: Design, name: str) -> bool:
    """Return whether the design installs a controller for an ingress class."""
    balancing = design.load_balancing
    if name == DEFAULT_CLASS:
        if balancing.ingress == IngressController.ALB:
            return has_default_alb_class(design)
        if balancing.ingress == IngressController.TRAEFIK and has_both_schemes(design):
            return balancing.public_by_default  # the only exported proxy faces the internet
        return balancing.ingress in CONTROLLERS_BY_CLASS.values()
    if name == "alb":  # the controller brings this class, and Auto Mode does not
        return balancing.controller == LoadBalancerController.AWS_LBC
    if name == "internal-alb" and not has_both_schemes(design):
        return False
    return CONTROLLERS_BY_CLASS.get(name) == balancing.ingress
