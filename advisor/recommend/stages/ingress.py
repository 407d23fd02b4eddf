"""Chooses the load balancer and the ingress controller from the kind of traffic.

ALPN, the client's address and hairpinning must match the proxy, whoever chose it. They are not
stored, and ``advisor.addons.nlb_settings`` derives them from these choices.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.addons.ingress import supports_ip_targets
from advisor.decisions.conditions import has_vpc_pod_ips, lacks_public_subnets, may_face_internet
from advisor.model.design import Design, cluster_exists
from advisor.model.queries.ingress_traffic import (
    CONTROLLERS_BY_CLASS,
    DEFAULT_CLASS,
    has_only_layer_4_traffic,
    has_traffic_answers,
    needs_layer_4_nlb,
    routes_with_alb,
)
from advisor.model.queries.node_zones import count_zones
from advisor.model.queries.protections import wants_waf
from advisor.model.vocabulary import (
    Clients,
    IngressController,
    IpFamily,
    LoadBalancerKind,
    MeshKind,
    PoolKind,
    Scheme,
    TargetType,
    Tls,
    TrafficProtocol,
)
from advisor.recommend.stages.choice import Choice, fall_back, keep, prefer

_NLB: Final = LoadBalancerKind.NLB.value
_ALB: Final = LoadBalancerKind.ALB.value
_ENVOY: Final = IngressController.GATEWAY_API_ENVOY.value
_ALB_GATEWAY: Final = IngressController.GATEWAY_API_ALB.value
_GATEWAY_API: Final = "Gateway API is the successor of the frozen Ingress API."
_NODE_PORTS: Final = "On an overlay network, every Service behind the ALB needs node ports."
_PROXY_ON_OVERLAY: Final = (
    "An ALB cannot reach a ClusterIP Service on an overlay network, but a proxy behind an NLB can."
)


def choose_scheme(design: Design) -> Iterator[Choice]:
    """Choose the scheme that the clients need, as far as the subnets allow it."""
    scheme, clients = design.load_balancing.scheme, design.workload.clients
    if clients is Clients.INTERNAL:
        yield Choice(Scheme.INTERNAL.value, "Your clients connect from private networks.")
    elif lacks_public_subnets(design):
        reason = "An internet-facing load balancer needs public subnets. You listed none."
        if clients:
            reason += " Route clients on the internet through your company's ingress."
        yield Choice(Scheme.INTERNAL.value, reason)
    elif clients and may_face_internet(design):
        second = " Internal clients get a second load balancer." if clients is Clients.BOTH else ""
        yield Choice(Scheme.PUBLIC.value, f"You have clients on the internet.{second}")
    elif scheme is Scheme.INTERNAL:
        yield keep(scheme.value, "The design keeps its applications off the internet.")
    else:
        yield keep(scheme.value, "Clients are assumed to be on the internet.")


def choose_load_balancer(design: Design) -> Iterator[Choice]:
    """Choose an ALB for HTTP, and an NLB for other protocols or in front of a proxy."""
    for choice in _choose_by_pod_network(design):
        if not wants_waf(design):
            yield choice
        elif choice.value == _ALB:
            yield Choice(_ALB, f"AWS WAF needs an ALB. {choice.reason}", rival=_NLB)
        else:
            yield choice._replace(reason=f"{choice.reason} AWS WAF cannot protect an NLB.")


def prefers_alb(design: Design) -> bool:
    """Return whether the traffic calls for an ALB, whatever the CNI."""
    return bool(next(_choose_by_traffic(design)).value == _ALB)


def _choose_by_pod_network(design: Design) -> Iterator[Choice]:
    """On an overlay network, an ALB reaches only the Services that have node ports."""
    if has_vpc_pod_ips(design) or not prefers_alb(design):
        yield from _choose_by_traffic(design)
        return
    proxy = Choice(_NLB, _PROXY_ON_OVERLAY, rival=_ALB)
    if wants_waf(design):
        yield Choice(_ALB, _NODE_PORTS)
    elif cluster_exists(design) and routes_with_alb(design):
        yield keep(_ALB, f"Another load balancer would have another DNS name. {_NODE_PORTS}", _NLB)
    yield proxy
    yield Choice(_ALB, _NODE_PORTS, rival=_NLB)


def _choose_by_traffic(design: Design) -> Iterator[Choice]:
    balancing = design.load_balancing
    if balancing.kind is LoadBalancerKind.NONE:
        yield keep(balancing.kind.value, "No traffic comes from outside the cluster.", rival=_ALB)
    elif any(gateway.l4_routes for gateway in balancing.gateways):
        yield prefer(_NLB, "nlb-for-tcp", "Your Gateway has TCP or UDP routes, which need an NLB.")
    elif has_only_layer_4_traffic(design):
        yield prefer(_NLB, "nlb-for-tcp", "Your clients use only TCP or UDP, which need an NLB.")
    elif proxy := _find_proxy_class(design):
        yield Choice(
            _NLB, f'Your Ingresses use the class "{proxy}", a proxy behind an NLB.', rival=_ALB
        )
    elif balancing.ingress is IngressController.NONE:
        yield Choice(_NLB, "Without an ingress controller, each Service gets an NLB.", rival=_ALB)
    elif design.mesh.kind is MeshKind.ISTIO:
        reason = f"Istio's gateway routes {_name_routed_protocols(design)} behind an NLB."
        yield Choice(_NLB, reason, rival=_ALB)
    elif balancing.tls is Tls.CERT_MANAGER:
        yield Choice(_NLB, "An ALB cannot use certificates from cert-manager.", rival=_ALB)
    elif count_zones(design) == 1:
        yield Choice(_NLB, "An ALB needs 2 AZs. This cluster has one.")
    else:
        yield prefer(_ALB, "alb-for-http", _explain_alb(design), _NLB)
        reason = "Your ingress controller is a proxy, which runs behind an NLB."
        yield fall_back(_NLB, "load_balancing.ingress", reason)


def _find_proxy_class(design: Design) -> str:
    proxies = (IngressController.TRAEFIK, IngressController.SKIPPER)
    classes = design.workload.ingress_classes
    return next((name for name in classes if CONTROLLERS_BY_CLASS.get(name) in proxies), "")


def _name_routed_protocols(design: Design) -> str:
    return "HTTP and gRPC" if TrafficProtocol.GRPC in design.workload.protocols else "HTTP"


def _explain_alb(design: Design) -> str:
    reason = f"An ALB routes {_name_routed_protocols(design)} with no proxy pods to operate."
    if design.workload.needs_client_ip:
        reason += " It passes the client's address in X-Forwarded-For."
    if needs_layer_4_nlb(design):
        reason += " TCP or UDP traffic gets a separate NLB."
    return reason


def choose_ingress_controller(design: Design) -> Iterator[Choice]:
    """Choose what serves the workload's Ingresses, or else an implementation of Gateway API."""
    if has_only_layer_4_traffic(design) and needs_layer_4_nlb(design):
        reason = "Your clients use only TCP or UDP, so there is no HTTP to route."
        yield Choice(IngressController.NONE.value, reason, rival=_ENVOY)
    yield from _choose_by_ingress_class(design)
    yield from _choose_by_load_balancer(design)


def _choose_by_ingress_class(design: Design) -> Iterator[Choice]:
    """The class "nginx" decides nothing, because its controller is retired."""
    classes, alb = design.workload.ingress_classes, IngressController.ALB
    has_alb = design.load_balancing.kind is LoadBalancerKind.ALB
    if proxy := _find_proxy_class(design):
        yield Choice(CONTROLLERS_BY_CLASS[proxy].value, f'Your Ingresses use the class "{proxy}".')
    if has_alb and alb in map(CONTROLLERS_BY_CLASS.get, classes):
        yield Choice(alb.value, "Your Ingresses ask for an ALB.")
    if DEFAULT_CLASS in classes:
        controller = alb if has_alb else IngressController.TRAEFIK
        yield Choice(controller.value, "You have Ingresses, which a Gateway does not serve.")


def _choose_by_load_balancer(design: Design) -> Iterator[Choice]:
    balancing, routed = design.load_balancing, _name_routed_protocols(design)
    if balancing.ingress is IngressController.NONE:
        yield keep(balancing.ingress.value, "Each Service has a load balancer.", rival=_ENVOY)
    elif balancing.kind is LoadBalancerKind.ALB:
        reason = f"The ALB routes {routed} with no proxy pods to operate. {_GATEWAY_API}"
        yield prefer(_ALB_GATEWAY, "gateway-api", reason, rival=_ENVOY)
        reason = "Auto Mode creates ALBs from Ingress resources, with no proxy pods to operate."
        choice = prefer(IngressController.ALB.value, "alb-for-http", reason, rival=_ENVOY)
        yield choice._replace(presumed_cause="autoscaling.engine")
    elif design.mesh.kind is MeshKind.ISTIO:
        yield Choice(IngressController.ISTIO.value, "Istio already runs as your service mesh.")
    else:
        reason = f"An NLB needs a proxy to route {routed}. {_GATEWAY_API}"
        yield prefer(_ENVOY, "gateway-api", reason, rival=IngressController.TRAEFIK.value)


def choose_target_type(design: Design) -> Iterator[Choice]:
    """Choose IP targets wherever the load balancer can reach the pods."""
    ip, instance = TargetType.IP.value, TargetType.INSTANCE.value
    own = design.load_balancing.target_type.value
    has_fargate = any(pool.kind is PoolKind.FARGATE for pool in design.nodes.pools)
    if not has_vpc_pod_ips(design):
        yield Choice(instance, "The VPC has no route to the pods of an overlay network.")
    elif not supports_ip_targets(design):
        yield Choice(instance, "This load balancer or controller cannot register pods.")
    elif has_fargate or design.network.ip_family is IpFamily.IPV6:
        yield Choice(ip, f"{'Fargate' if has_fargate else 'IPv6'} pods need IP targets.")
    elif design.load_balancing.kind is LoadBalancerKind.ALB:
        yield Choice(ip, "With IP targets, the ALB reaches ClusterIP Services without node ports.")
    elif own == ip or has_traffic_answers(design):
        yield Choice(ip, "Your pods have VPC addresses, so traffic needs no hop through a node.")
    else:
        yield keep(own, "Instance targets work. A change replaces the target groups.", ip)
