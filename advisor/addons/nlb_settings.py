"""Derives the ALPN policy and the handling of client addresses on an NLB, with the reasons.

A setting that changes what the proxy receives is chosen only for a proxy that the export configures
to match. A design without answers about its traffic keeps the defaults of AWS.

Sources, as of 2026-12-28: "Edit target group attributes" in the NLB user guide, and
docs/guide/service of the AWS Load Balancer Controller.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import has_both_schemes, has_traffic_answers
from advisor.model.vocabulary import (
    IngressController,
    IpFamily,
    LoadBalancerController,
    LoadBalancerKind,
    Scheme,
    TargetType,
    Tls,
    TrafficProtocol,
)

_PREFIX: Final = "service.beta.kubernetes.io/aws-load-balancer-"
_CONFIGURED_PROXIES: Final = (
    IngressController.GATEWAY_API_ENVOY,
    IngressController.ISTIO,
    IngressController.TRAEFIK,
)
"""These accept HTTP/2 without TLS on their HTTP port, and the export can enable PROXY protocol."""
_HAIRPIN: Final = "a connection that an internal NLB sends back to its source times out"


class ClientIp(StrEnum):
    """Target group attributes. Auto Mode does not support the annotation ``proxy-protocol``."""

    PRESERVED = "preserve_client_ip.enabled=true"
    HIDDEN = "preserve_client_ip.enabled=false"
    PROXY_PROTOCOL = "preserve_client_ip.enabled=false,proxy_protocol_v2.enabled=true"


@dataclass(frozen=True, slots=True)
class Setting:
    """The value of one annotation; empty for the default."""

    value: str = ""
    reason: str = ""
    """Why it has this value, or what the default breaks."""
    manual_step: str = ""
    """What the user must do, if the export cannot provide what the traffic needs."""


def has_legacy_load_balancer(design: Design) -> bool:
    """Return whether the cloud provider's service controller creates the load balancer."""
    balancing = design.load_balancing
    is_classic = balancing.kind == LoadBalancerKind.CLB
    return is_classic or balancing.controller == LoadBalancerController.IN_TREE


def choose_alpn_policy(design: Design) -> Setting:
    """Offer HTTP/2 to gRPC clients where the NLB terminates TLS."""
    balancing = design.load_balancing
    has_grpc = TrafficProtocol.GRPC in design.workload.protocols
    if has_grpc and balancing.ingress == IngressController.SKIPPER:
        step = "Give gRPC Services a separate load balancer. The export sets up Skipper for HTTP."
        return Setting(manual_step=step)
    if balancing.tls != Tls.ACM:
        return Setting()
    if not has_grpc:
        return Setting(
            reason="The load balancer terminates TLS without an ALPN policy, which gRPC clients "
            "need. If you have any, add grpc to workload.protocols."
        )
    if has_legacy_load_balancer(design):
        return Setting(
            manual_step="For gRPC, terminate TLS in the cluster, or use an NLB of the AWS Load "
            "Balancer Controller. The legacy controller sets no ALPN policy."
        )
    if balancing.ingress not in _CONFIGURED_PROXIES:
        return Setting(
            manual_step=f"For gRPC, set {_PREFIX}alpn-policy: HTTP2Preferred on the Service. "
            "Its pods must accept HTTP/2 without TLS."
        )
    return Setting("HTTP2Preferred", "The NLB offers HTTP/2 through ALPN, which gRPC clients need.")


def choose_client_ip(design: Design, target_type: str) -> Setting:
    """Pass on the client's address if it is needed, and let pods reach an internal NLB."""
    is_internal = design.load_balancing.scheme == Scheme.INTERNAL or has_both_schemes(design)
    if design.workload.needs_client_ip:
        return _pass_client_ip(design, target_type, is_internal=is_internal)
    if design.load_balancing.kind == LoadBalancerKind.CLB:
        return Setting()
    if target_type == TargetType.IP:
        return Setting(
            reason="Applications see the NLB's address instead of the client's. To change that, "
            "set workload.needs_client_ip."
        )
    if not is_internal:
        return Setting()
    warning = f"The NLB preserves client addresses, so {_HAIRPIN}."
    # On IPv6, a Cilium Gateway may already pass on the eight annotations that it can have.
    if has_legacy_load_balancer(design) or design.network.ip_family == IpFamily.IPV6:
        return Setting(reason=warning)
    if not has_traffic_answers(design):
        return Setting(reason=f"{warning} If pods call it, set workload.clients to internal.")
    return Setting(ClientIp.HIDDEN, f"Client IP preservation is off. With it, {_HAIRPIN}.")


def _pass_client_ip(design: Design, target_type: str, *, is_internal: bool) -> Setting:
    ingress, is_ipv6 = design.load_balancing.ingress, design.network.ip_family == IpFamily.IPV6
    if has_legacy_load_balancer(design):
        return Setting(
            manual_step="Use an NLB with externalTrafficPolicy: Local, or the AWS Load Balancer "
            "Controller. The export does not configure client addresses for the legacy controller."
        )
    if is_ipv6:
        obstacle = "IPv6 pods cannot see the address of an IPv4 client"
    elif is_internal:
        obstacle = _HAIRPIN
    # The Service of Envoy Gateway has externalTrafficPolicy: Local by default.
    elif target_type != TargetType.IP and ingress != IngressController.GATEWAY_API_ENVOY:
        obstacle = "a node that forwards a connection can replace the address"
    else:
        return Setting(ClientIp.PRESERVED, "The NLB preserves the client's address.")
    reason = f"With client IP preservation instead, {obstacle}."
    # Traefik must list the CIDRs that it trusts, and AWS assigns the IPv6 CIDR later.
    if ingress not in _CONFIGURED_PROXIES or (is_ipv6 and ingress == IngressController.TRAEFIK):
        return Setting(
            manual_step="Enable PROXY protocol v2 in the pods behind the NLB, and set "
            f"{_PREFIX}target-group-attributes: {ClientIp.PROXY_PROTOCOL} on their Service. "
            f"{reason}"
        )
    return Setting(
        ClientIp.PROXY_PROTOCOL,
        "The NLB sends the client's address with PROXY protocol, and the proxy passes it on in "
        f"X-Forwarded-For. {reason} Requests can fail while you turn this on or off. Let only the "
        "NLB reach the proxy, because a direct caller can claim any address.",
    )


def build_annotations(alpn: Setting, client_ip: Setting, tls_policy: str) -> dict[str, str]:
    """Return the annotations of the Service behind the NLB."""
    values = {
        "ssl-negotiation-policy": tls_policy,
        "alpn-policy": alpn.value,
        "target-group-attributes": client_ip.value,
    }
    return {_PREFIX + name: str(value) for name, value in values.items() if value}
