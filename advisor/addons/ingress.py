"""Facts about the path from a client through the load balancer to a pod, for add-on files."""

from __future__ import annotations

import json
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from advisor.addons import nlb_settings
from advisor.addons.nlb_settings import ClientIp, Setting
from advisor.addons.protections import Protections, build_attributes, select_protections
from advisor.addons.target import Distribution, Target
from advisor.model.derived_fields import digest_value
from advisor.model.design import Design
from advisor.model.queries import ingress_traffic
from advisor.model.queries.ingress_traffic import ALB_CONTROLLERS, INTERNAL_GATEWAY
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.queries.workload_kinds import SAFE_TO_EVICT
from advisor.model.vocabulary import (
    Cni,
    IngressController,
    LoadBalancerController,
    LoadBalancerKind,
    NodeAutoscaler,
    Scheme,
    ServiceDns,
    TargetType,
    Tls,
)

_GATEWAY_API: Final = (
    IngressController.GATEWAY_API_ALB,
    IngressController.GATEWAY_API_CILIUM,
    IngressController.GATEWAY_API_ENVOY,
    IngressController.ISTIO,
)
_TLS_POLICY: Final = "ELBSecurityPolicy-TLS13-1-2-2021-06"
"""Source: User Guide for Network Load Balancers, "Security policies", as of 2026-12-31."""
_CLASSIC_TLS_POLICY: Final = "ELBSecurityPolicy-TLS-1-2-2017-01"
"""A Classic Load Balancer has no policy with TLS 1.3."""


@dataclass(frozen=True, slots=True)
class Shutdown:
    """The periods in seconds with which a pod behind a load balancer stops."""

    delay: int = 60
    """How long the load balancer still sends new connections. AWS documents no figure.

    Source: aws-load-balancer-controller issue 1858, as of 2027-01-03. Issue 2366 reports 120.
    """
    drain: int = 30
    """How long open requests then have to finish."""
    grace_period: int = delay + drain + 5
    """This fits in the two minutes of a Spot interruption notice."""


def supports_ip_targets(design: Design) -> bool:
    """Return whether the controller can register pods. A Cilium Gateway's Service has none."""
    ingress = design.load_balancing.ingress
    is_legacy = ingress not in ALB_CONTROLLERS and nlb_settings.has_legacy_load_balancer(design)
    return not is_legacy and ingress != IngressController.GATEWAY_API_CILIUM


class IngressFacts:
    """The ingress path that can be built. It differs from a design that contradicts itself."""

    shutdown: Final = Shutdown()

    def __init__(self, design: Design, target: Target) -> None:
        self._design, self._target = design, target

    @property
    def eks(self) -> bool:
        """Whether EKS manages the control plane."""
        return self._target.distribution == Distribution.EKS

    @cached_property
    def auto_mode(self) -> bool:
        """Whether the cluster uses EKS Auto Mode."""
        return self.eks and uses_auto_mode(self._design)

    @property
    def creates_load_balancers(self) -> bool:
        """Whether the design has load balancers and a controller that creates them."""
        wanted = self._design.load_balancing
        if wanted.kind == LoadBalancerKind.NONE or not wanted.count:
            return False
        if wanted.controller == LoadBalancerController.AUTO_MODE:
            return self.auto_mode
        return wanted.controller != LoadBalancerController.NONE

    @cached_property
    def ingress(self) -> str:
        """The design's ingress option, or ``manual`` if it is retired or cannot work."""
        wanted = self._design.load_balancing
        has_controller = wanted.controller == LoadBalancerController.AWS_LBC
        match wanted.ingress:
            case IngressController.NONE:
                return wanted.ingress.value
            case IngressController.INGRESS_NGINX:
                works = False
            case IngressController.ALB:
                works = has_controller or self.auto_mode
            case IngressController.GATEWAY_API_ALB:
                works = has_controller and not self.auto_mode
            case IngressController.GATEWAY_API_CILIUM:
                is_cilium = self._design.network.cni in (Cni.CILIUM, Cni.CILIUM_ENI)
                works = is_cilium and not self.auto_mode
            case _:
                works = True
        return wanted.ingress.value if works and self.creates_load_balancers else "manual"

    @property
    def behind_alb(self) -> bool:
        """Whether an ALB routes the requests, with no proxy in the cluster."""
        return self.ingress in ALB_CONTROLLERS

    @property
    def uses_gateway_api(self) -> bool:
        """Whether routes are Gateway API objects."""
        return self.ingress in _GATEWAY_API

    @property
    def gateways(self) -> list[str]:
        """The names of the Gateways, each with a load balancer. Ingress options count as one."""
        wanted = self._design.load_balancing
        names = list(dict.fromkeys(gateway.name for gateway in wanted.gateways))
        if self.has_both_schemes and (self.uses_gateway_api or self.behind_alb):
            public = [name for name in names if name != INTERNAL_GATEWAY and self.uses_gateway_api]
            return [*(public or [wanted.scheme.value]), INTERNAL_GATEWAY]
        return names if names and self.uses_gateway_api else [wanted.scheme.value]

    @property
    def schemes(self) -> list[str]:
        """The schemes in use, starting with ``scheme``."""
        return list(dict.fromkeys(self.gateway_schemes.values()))

    @property
    def gateway_schemes(self) -> dict[str, str]:
        """The scheme of each Gateway, by name."""
        schemes = dict.fromkeys(self.gateways, self.scheme)
        return schemes | {INTERNAL_GATEWAY: "internal"} if self.has_both_schemes else schemes

    @property
    def scheme(self) -> str:
        """The load balancer scheme as Elastic Load Balancing spells it."""
        is_public = self._design.load_balancing.scheme == Scheme.PUBLIC
        return "internet-facing" if is_public else "internal"

    @property
    def target_type(self) -> str:
        """The design's target type, if the controller supports it."""
        wanted = self._design.load_balancing.target_type
        return (wanted if supports_ip_targets(self._design) else TargetType.INSTANCE).value

    @cached_property
    def alpn(self) -> Setting:
        """The ALPN policy of an NLB."""
        return Setting() if self.behind_alb else nlb_settings.choose_alpn_policy(self._design)

    @cached_property
    def client_ip(self) -> Setting:
        """How an NLB treats the client's address."""
        if self.behind_alb:
            return Setting()
        return nlb_settings.choose_client_ip(self._design, self.target_type)

    @property
    def uses_proxy_protocol(self) -> bool:
        """Whether the proxy must expect a PROXY header."""
        return self.client_ip.value == ClientIp.PROXY_PROTOCOL

    @property
    def traffic_annotations(self) -> dict[str, str]:
        """The Service annotations that follow from the TLS policy and the kind of traffic."""
        return nlb_settings.build_annotations(self.alpn, self.client_ip, self.tls_policy)

    @property
    def traffic_annotations_json(self) -> str:
        """The same annotations, for a manifest inside a string."""
        return json.dumps(self.traffic_annotations)

    @property
    def istio_pod_annotations_json(self) -> str:
        """The annotations of the pods of an Istio gateway, for a manifest inside a string."""
        config: dict[str, object] = {"terminationDrainDuration": f"{self.shutdown.drain}s"}
        if self.uses_proxy_protocol:
            config["gatewayTopology"] = {"proxyProtocol": {}}
        annotations = {"proxy.istio.io/config": json.dumps(config)}
        if self._design.autoscaling.engine == NodeAutoscaler.CLUSTER_AUTOSCALER:
            # Istio creates the pods, with four emptyDir volumes that a release can rename.
            annotations[SAFE_TO_EVICT] = "true"
        return json.dumps(annotations)

    @property
    def has_both_schemes(self) -> bool:
        """Whether an internal load balancer runs beside the internet-facing ones."""
        return ingress_traffic.has_both_schemes(self._design)

    @property
    def has_default_class(self) -> bool:
        """Whether the exported class serves the Ingresses that name none."""
        return ingress_traffic.serves_class(self._design, ingress_traffic.DEFAULT_CLASS)

    @property
    def ingress_class(self) -> str:
        """The IngressClass that the export installs; empty without one."""
        return ingress_traffic.get_ingress_class(self._design)

    @property
    def needs_layer_4_nlb(self) -> bool:
        """Whether the estimate includes a separate NLB for TCP or UDP."""
        return ingress_traffic.needs_layer_4_nlb(self._design)

    @property
    def unserved_ingress_classes(self) -> list[str]:
        """The classes of the workload's Ingresses that the export does not install."""
        return ingress_traffic.list_unserved_classes(self._design)

    @property
    def http_load_balancers(self) -> int:
        """The number of load balancers in the estimate, without the NLB for TCP or UDP."""
        groups = ingress_traffic.list_load_balancer_groups(self._design)
        return sum(group.quantity for group in groups) - self.needs_layer_4_nlb

    @property
    def readiness_gate_label(self) -> str | None:
        """The namespace label that makes pods wait until they are healthy targets, if needed."""
        if not self._design.load_balancing.readiness_gates or self.target_type != TargetType.IP:
            return None
        group = "eks.amazonaws.com" if self.auto_mode else "elbv2.k8s.aws"
        return f"{group}/pod-readiness-gate-inject"

    @property
    def tls(self) -> str:
        """The source of the certificate, or ``none`` if the design's source cannot be used."""
        wanted = self._design.load_balancing.tls
        if wanted == Tls.CERT_MANAGER and (self.behind_alb or not self._design.addons.cert_manager):
            return Tls.NONE.value
        return wanted.value if self.creates_load_balancers else Tls.NONE.value

    @property
    def tls_policy(self) -> str:
        """The security policy that the listeners name; empty if they get the default."""
        if self.tls != Tls.ACM or ingress_traffic.accepts_old_tls(self._design):
            return ""
        is_classic = self._design.load_balancing.kind == LoadBalancerKind.CLB
        return _CLASSIC_TLS_POLICY if is_classic and not self.behind_alb else _TLS_POLICY

    @property
    def envoy_forwarded_headers(self) -> list[dict[str, object]]:
        """What an Envoy route configuration adds behind the listener that terminated TLS."""
        headers = {"x-forwarded-proto": "https", "x-forwarded-port": "443"}
        return [
            {"header": {"key": key, "value": value}, "append_action": "OVERWRITE_IF_EXISTS_OR_ADD"}
            for key, value in headers.items()
        ]

    @property
    def alb_settings_digest(self) -> str:
        """A short text that changes with the configuration of a Gateway's ALB."""
        settings = (self.schemes, self.target_type, self.tls, self._design.load_balancing.domain)
        protections = (self.load_balancer_attributes, self.protections.web_acl)
        return digest_value([settings, protections])

    @property
    def redirects_to_https(self) -> bool:
        """Whether port 80 only redirects.

        Behind an NLB that terminates TLS, Cilium cannot tell the two ports apart. A stored design
        with Skipper has served plain HTTP, and keeps it until it gets a TLS policy.
        """
        if self.ingress == IngressController.GATEWAY_API_CILIUM:
            return self.tls == Tls.CERT_MANAGER
        if self.ingress == IngressController.SKIPPER:
            return bool(self.tls_policy)
        return self.tls != Tls.NONE

    @property
    def domain(self) -> str:
        """The domain of the applications, or its placeholder."""
        return self._design.load_balancing.domain or "${DOMAIN}"

    @property
    def example_host(self) -> str | None:
        """The host name of the example route, or None if the design needs no domain."""
        wanted = self._design.load_balancing
        needed = wanted.domain or self.tls != Tls.NONE or wanted.dns != ServiceDns.NONE
        return f"example.{self.domain}" if needed else None

    @property
    def proxy_replicas(self) -> int:
        """The number of proxy pods behind each load balancer."""
        return max(1, self._design.load_balancing.backend_replicas)

    @cached_property
    def protections(self) -> Protections:
        """What the export sets up to protect the load balancers and the logs."""
        if not self._target.applies_protections:
            return Protections()
        has_load_balancers = self.creates_load_balancers and self.ingress != "manual"
        return select_protections(
            self._design, has_load_balancers=has_load_balancers, is_alb=self.behind_alb
        )

    @property
    def load_balancer_attributes(self) -> dict[str, str]:
        """The attributes for access logs and deletion protection.

        Without an ingress, the only Service is the smoke test's, which must stay deletable.
        """
        return {} if self.ingress == IngressController.NONE else build_attributes(self.protections)

    @property
    def nlb_attributes(self) -> str:
        """All attributes of an NLB, as the value of a Service annotation."""
        cross_zone = str(self._design.load_balancing.cross_zone).lower()
        attributes = {"load_balancing.cross_zone.enabled": cross_zone}
        attributes |= self.load_balancer_attributes
        return ",".join(f"{key}={value}" for key, value in attributes.items())
