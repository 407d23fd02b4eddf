"""Questions about load balancers, ingress controllers, DNS and TLS."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from advisor.decisions.conditions import (
    goes_without_domain,
    has_load_balancer,
    has_vpc_pod_ips,
    is_eks,
    lacks_public_subnets,
    uses_cilium,
    uses_kops,
)
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.patches.dependent_changes import Patch
from advisor.decisions.questions.ingress_traffic import CLIENT_IP, CLIENTS, PROTOCOLS
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import ALB_CONTROLLERS
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    ApiDns,
    Clients,
    IngressController,
    LoadBalancerController,
    LoadBalancerKind,
    Scheme,
)

_STEP: Final = Step.INGRESS

_ALB_CAPABLE_CONTROLLERS: Final = frozenset(
    {LoadBalancerController.AWS_LBC, LoadBalancerController.AUTO_MODE}
)


def _can_run_external_dns(design: Design) -> bool:
    """The add-on of kops needs a hosted zone. Routing between Regions installs the chart."""
    has_zone = design.control_plane.dns != ApiDns.NONE
    return is_eks(design) or not uses_kops(design) or has_zone or bool(design.regions.dns_routing)


def _drop_contradicted_clients(design: Design, scheme: Value, _: NodePool | None) -> Patch:
    if scheme == Scheme.INTERNAL and lacks_public_subnets(design):
        return {}  # clients on the internet arrive through an ingress outside the VPC
    is_internal = design.workload.clients == Clients.INTERNAL
    return {} if is_internal == (scheme == Scheme.INTERNAL) else {"workload.clients": None}


def _make_load_balancer_type_patcher(kind: LoadBalancerKind) -> Callable[[Design], Patch]:
    def patch_of(design: Design) -> Patch:
        lb = design.load_balancing
        if kind == LoadBalancerKind.NONE:
            return {
                "load_balancing.count": 0,
                "load_balancing.ingress": "none",
                "load_balancing.gateways": [],
                "load_balancing.dns": "none",
            }
        patch: Patch = {} if lb.count else {"load_balancing.count": 1}
        if kind == LoadBalancerKind.ALB:
            patch |= _ensure_alb_controller(design)
        if kind == LoadBalancerKind.ALB and lb.ingress not in ALB_CONTROLLERS:
            patch["load_balancing.ingress"] = "alb"
        if kind != LoadBalancerKind.ALB and lb.ingress in ALB_CONTROLLERS:
            patch["load_balancing.ingress"] = "gateway-api-envoy"
        return patch

    return patch_of


def _make_ingress_controller_patcher(ingress: IngressController) -> Callable[[Design], Patch]:
    def patch_of(design: Design) -> Patch:
        kind = design.load_balancing.kind
        if ingress in ALB_CONTROLLERS:
            return {
                "load_balancing.kind": "alb",
                "load_balancing.count": max(1, _get_load_balancer_count(design)),
                **_ensure_alb_controller(design),
            }
        if ingress != IngressController.NONE and kind in (
            LoadBalancerKind.ALB,
            LoadBalancerKind.NONE,
        ):
            return {
                "load_balancing.kind": "nlb",
                "load_balancing.count": max(1, _get_load_balancer_count(design)),
            }
        return {"load_balancing.kind": "nlb"} if kind == LoadBalancerKind.ALB else {}

    return patch_of


def _ensure_alb_controller(design: Design) -> Patch:
    """Select the AWS Load Balancer Controller unless the current controller can create ALBs."""
    if design.load_balancing.controller in _ALB_CAPABLE_CONTROLLERS:
        return {}
    return {"load_balancing.controller": "aws-lbc", **_enable_cert_manager_on_kops(design)}


def _needs_domain(design: Design) -> bool:
    return has_load_balancer(design) and not goes_without_domain(design)


def _is_multi_az(design: Design) -> bool:
    return len(set(design.placement.zones)) > 1


def _get_load_balancer_count(design: Design) -> int:
    return design.load_balancing.count


def _enable_cert_manager_on_kops(design: Design) -> Patch:
    return {"addons.cert_manager": True} if uses_kops(design) else {}


_LOAD_BALANCER_DECISIONS: Final = (
    Decision(
        id="load-balancer",
        path="load_balancing.kind",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Ingress load balancer type",
        why=(
            "An NLB forwards connections, while an ALB handles HTTP routing, redirects and a web "
            "application firewall. An NLB costs {nlb_month}/month and an ALB {alb_month}/month "
            "before traffic, so a separate load balancer for each Service gets expensive."
        ),
        input=Input.CHOICE,
        source="2018 talk; EKS best practices networking/loadbalancing; AWS price list",
        options=(
            Option(
                "nlb",
                "Network Load Balancer",
                also=_make_load_balancer_type_patcher(LoadBalancerKind.NLB),
            ),
            Option(
                "alb",
                "Application Load Balancer",
                also=_make_load_balancer_type_patcher(LoadBalancerKind.ALB),
                applies=_is_multi_az,
            ),
            Option("none", "None", also=_make_load_balancer_type_patcher(LoadBalancerKind.NONE)),
            Option(
                "clb",
                "Classic Load Balancer",
                "The original ELB. It supports neither IPv6 nor pod IP targets, and is limited "
                "to 20 per region.",
                summary="Legacy, without IPv6 or pod targets",
                also=_make_load_balancer_type_patcher(LoadBalancerKind.CLB),
                history=True,
            ),
        ),
    ),
    Decision(
        id="load-balancer-count",
        path="load_balancing.count",
        step=_STEP,
        in_dialogue=True,
        title="Ingress load balancer count",
        why=(
            "Each load balancer costs about {nlb_month}/month, plus {public_ipv4_month}/month per "
            "AZ for a public IP address. One Gateway or ingress group can serve many "
            "applications."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000,
        unit="load balancers",
        applies=has_load_balancer,
        source="AWS Load Balancer Controller guide/ingress; EKS user guide service quotas",
    ),
    Decision(
        id="load-balancer-scheme",
        path="load_balancing.scheme",
        step=_STEP,
        in_dialogue=True,
        title="Ingress load balancer scheme",
        why=(
            "Whether applications are reachable from the internet. An internal load balancer has "
            "no public IP address to attack or pay for, but users need private network access."
        ),
        also=_drop_contradicted_clients,
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="k8s-advisor recommendation",
        options=(
            Option(
                "public",
                "Internet-facing",
                "Reachable from anywhere.",
                detail="Public IP addresses cost {public_ipv4_month}/month per AZ.",
            ),
            Option(
                "internal",
                "Internal",
                "Has private IP addresses only.",
                detail="Users connect over a VPN or VPC peering.",
            ),
        ),
    ),
    Decision(
        id="load-balancer-controller",
        path="load_balancing.controller",
        step=_STEP,
        in_dialogue=True,
        title="Load balancer controller",
        why=(
            "The legacy in-tree controller creates Classic Load Balancers and gets no new "
            "features. The AWS Load Balancer Controller creates NLBs and ALBs and can target "
            "pods directly."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="EKS user guide workloads/network-load-balancing; LB-002",
        options=(
            Option(
                "aws-lbc",
                "AWS Load Balancer Controller",
                "Supports all AWS load balancing features.",
                detail="Adds one add-on, which requires cert-manager on kops.",
                also=_enable_cert_manager_on_kops,
            ),
            Option(
                "auto-mode",
                "EKS Auto Mode",
                "Nothing to install or upgrade.",
                detail="Gateway API is not supported.",
                applies=uses_auto_mode,
            ),
            Option(
                "none",
                "None (created manually)",
                "You define the load balancers in your own templates.",
                applies=lambda d: d.load_balancing.kind != LoadBalancerKind.ALB,
            ),
            Option(
                "in-tree",
                "In-tree (legacy)",
                "Has received no new features for years.",
                history=True,
            ),
        ),
    ),
    Decision(
        id="ingress",
        path="load_balancing.ingress",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Ingress controller",
        why=(
            "Routes HTTP requests to applications. ingress-nginx, long the usual choice, was "
            "retired on 24 March 2026 and gets no more security fixes. Its successor is Gateway "
            "API, which has several implementations."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="endoflife.date; Kubernetes blog 2025-11; 2018 talk",
        options=(
            Option(
                "gateway-api-envoy",
                "Gateway API with Envoy",
                also=_make_ingress_controller_patcher(IngressController.GATEWAY_API_ENVOY),
            ),
            Option(
                "gateway-api-alb",
                "Gateway API with ALB",
                also=_make_ingress_controller_patcher(IngressController.GATEWAY_API_ALB),
                applies=lambda d: _is_multi_az(d) and not uses_auto_mode(d),
            ),
            Option(
                "gateway-api-cilium",
                "Gateway API with Cilium",
                also=_make_ingress_controller_patcher(IngressController.GATEWAY_API_CILIUM),
                applies=uses_cilium,
            ),
            Option(
                "alb",
                "Ingress with ALB",
                also=_make_ingress_controller_patcher(IngressController.ALB),
                applies=_is_multi_az,
            ),
            Option(
                "traefik",
                "Traefik",
                also=_make_ingress_controller_patcher(IngressController.TRAEFIK),
            ),
            Option(
                "istio",
                "Istio gateway",
                also=_make_ingress_controller_patcher(IngressController.ISTIO),
            ),
            Option(
                "skipper",
                "Skipper",
                also=_make_ingress_controller_patcher(IngressController.SKIPPER),
            ),
            Option("none", "None (one load balancer per Service)"),
            Option(
                "ingress-nginx",
                "ingress-nginx",
                "Retired in March 2026. It gets no more fixes, including security fixes.",
                summary="Retired, with no security fixes",
                also=_make_ingress_controller_patcher(IngressController.INGRESS_NGINX),
                history=True,
            ),
        ),
    ),
)

_TARGETS: Final = (
    Decision(
        id="target-type",
        path="load_balancing.target_type",
        step=_STEP,
        in_dialogue=True,
        title="Load balancer target type",
        why=(
            "IP targets send traffic directly to pods, but need VPC-routable pod IPs, which an "
            "overlay network does not provide. Instance targets work with any CNI, but add a hop "
            "that can cross AZs."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="AWS Load Balancer Controller guide/service/nlb; LB-003",
        options=(
            Option(
                "ip",
                "IP (pods)",
                "Balances load evenly across pods.",
                detail="Use pod readiness gates, or a rollout can leave the load balancer with no "
                "healthy targets.",
                also={"load_balancing.readiness_gates": True},
                applies=has_vpc_pod_ips,
            ),
            Option(
                "instance",
                "Instance (nodes)",
                "Works with any CNI, but adds a hop and does not support Fargate.",
                also={"load_balancing.readiness_gates": False},
            ),
        ),
    ),
    Decision(
        id="cross-zone",
        path="load_balancing.cross_zone",
        step=_STEP,
        in_dialogue=True,
        title="Cross-zone load balancing",
        why=(
            "Disabled by default on an NLB, so each Availability Zone gets an equal share of "
            "traffic regardless of its pod count. Traffic sent to an AZ with no pods is dropped. "
            "Cross-AZ traffic costs {cross_az_gb}/GB in each direction."
        ),
        input=Input.SWITCH,
        applies=lambda d: has_load_balancer(d) and d.load_balancing.kind != LoadBalancerKind.ALB,
        source=(
            "AWS Load Balancer Controller guide/service/annotations; EKS best practices "
            "networking/loadbalancing"
        ),
        options=(
            Option(
                True, "Enabled", "Balances load evenly, but adds cross-AZ data transfer charges."
            ),
            Option(
                False,
                "Disabled",
                "No cross-AZ charges.",
                detail="Run at least two replicas in every AZ.",
            ),
        ),
    ),
    Decision(
        id="backend-replicas",
        path="load_balancing.backend_replicas",
        step=_STEP,
        in_dialogue=True,
        title="Pods per load balancer",
        why=(
            "The number of pods behind each load balancer. With two pods in every Availability "
            "Zone, an AZ can lose one pod without dropping "
            "traffic. With fewer pods, enable cross-zone load balancing."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="pods",
        applies=has_load_balancer,
        source="LB-004",
    ),
    Decision(
        id="service-dns",
        path="load_balancing.dns",
        step=_STEP,
        in_dialogue=True,
        title="Application DNS records",
        why=(
            "external-dns creates records for Ingress and Gateway resources automatically. On "
            "kops in one region, it requires a hosted zone for the cluster. For a single Gateway, "
            "one manual wildcard record works just as well."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="kops v1.36.2 validation validateExternalDNS",
        options=(
            Option(
                "external-dns",
                "external-dns",
                "Updates DNS records automatically as you deploy.",
                detail="Its pod needs write access to your hosted zone.",
                applies=_can_run_external_dns,
            ),
            Option("manual", "Manual", "You create one wildcard record, once."),
            Option("none", "None", "Clients use the load balancer's DNS name."),
        ),
    ),
    Decision(
        id="tls",
        path="load_balancing.tls",
        step=_STEP,
        in_dialogue=True,
        title="TLS certificates",
        why=(
            "Expired certificates cause outages that replicas cannot prevent. Both ACM and "
            "cert-manager renew certificates automatically."
        ),
        input=Input.CHOICE,
        applies=has_load_balancer,
        source="k8s-advisor recommendation",
        options=(
            Option(
                "acm",
                "ACM (at the load balancer)",
                "Free.",
                detail="Certificates are never stored in the cluster.",
            ),
            Option(
                "cert-manager",
                "cert-manager (in the cluster)",
                "Traffic stays encrypted until it reaches the ingress proxy.",
                detail="Works with any certificate issuer, but you must monitor cert-manager and "
                "stay within the issuer's rate limits.",
                also={"addons.cert_manager": True},
            ),
            Option(
                "none", "No TLS", "Suitable only for services that are never exposed externally."
            ),
        ),
    ),
    Decision(
        id="application-domain",
        path="load_balancing.domain",
        step=_STEP,
        in_dialogue=True,
        title="Application domain",
        why=(
            "Applications get host names under this domain, such as shop.apps.example.com under "
            "apps.example.com. Exports use it for the wildcard certificate and the DNS records, "
            "which need a Route 53 hosted zone for this domain or a parent domain."
        ),
        input=Input.TEXT,
        optional=True,
        compared=False,
        applies=_needs_domain,
        source="external-dns tutorials/aws; AWS Certificate Manager user guide, DNS validation",
    ),
)

# The client's address comes after the load balancer, because only an NLB makes it a question.
DECISIONS: Final = (CLIENTS, PROTOCOLS, *_LOAD_BALANCER_DECISIONS, CLIENT_IP, *_TARGETS)
