"""The limits of a design's ingress and CNI that its application teams meet only later."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import uses_gateway_routes
from advisor.model.vocabulary import Cni, LoadBalancerKind

_OVERLAYS: Final = (Cni.CALICO, Cni.CILIUM)


def describe_network_limits(design: Design) -> Iterator[str]:
    """Yield each limit with its remedy.

    Sources, read 2026-12-28: "Quotas for your Application Load Balancers", and
    docs/guide/ingress/annotations.md of the AWS Load Balancer Controller.
    """
    if design.load_balancing.kind is LoadBalancerKind.ALB:
        yield (
            "An ALB checks the path / and expects the status 200, whatever the readiness probe "
            "says. With readiness gates, a pod that fails this check never becomes ready. Set "
            f"another path {_name_health_check_setting(design)}."
        )
        yield "An ALB has a default quota of 100 rules, and each host and path takes one."
        yield (
            "The addresses of an ALB change. If clients need fixed ones, put an NLB or AWS Global "
            "Accelerator in front of it."
        )
        yield (
            "An allowlist on a shared ALB applies to every application on that port. Restrict a "
            "single application with a source-ip condition."
        )
    if design.control_plane.managed and design.network.cni in _OVERLAYS:
        yield (
            "The EKS API server cannot reach pods in an overlay. Run your webhooks and aggregated "
            "APIs with hostNetwork."
        )


def _name_health_check_setting(design: Design) -> str:
    if uses_gateway_routes(design):
        return (
            "with healthCheckConfig.healthCheckPath in a TargetGroupConfiguration for the Service"
        )
    return "with the annotation alb.ingress.kubernetes.io/healthcheck-path"
