"""Plans the load balancers of Services and Ingresses, and their capacity unit usage."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.unseen_resources import is_load_balancer_unseen
from advisor.model.queries.ingress_traffic import (
    LoadBalancerGroup,
    accepts_old_tls,
    get_ingress_class,
    has_both_schemes,
    list_priced_groups,
    list_public_defaults,
    list_unserved_classes,
)
from advisor.model.queries.protections import wants_waf
from advisor.model.vocabulary import (
    Cni,
    IngressController,
    LoadBalancerKind,
    Scheme,
    ServiceDns,
    Tls,
)
from advisor.plan.provisioning import is_isolated_vpc
from advisor.plan.regions.failover import checks_health_over_https, count_health_checks
from advisor.plan.resources import (
    BalancerSize,
    HealthCheckSize,
    Meter,
    Resource,
    ResourceKind,
    ResourceRole,
    Usage,
)
from advisor.plan.traffic.data_transfer import worker_zones
from advisor.plan.traffic.usage import get_usage


def plan_ingress_resources(design: Design, catalog: Catalog) -> list[Resource]:
    """Return the load balancers, their public IP addresses and the hosted zone for their names."""
    lb = design.load_balancing
    found: list[Resource] = []
    if not is_load_balancer_unseen(design) and (groups := list_priced_groups(design)):
        # The workload does not divide its traffic, so the first group is charged for all of it.
        usage = estimate_load_balancer_usage(lb.kind, design, catalog, tls=lb.tls == Tls.ACM)
        found += _plan_group(groups[0], design, usage)
        for group in groups[1:]:
            found += _plan_group(group, design, ())
    if lb.dns == ServiceDns.EXTERNAL_DNS:
        found.append(Resource(ResourceKind.HOSTED_ZONE, ResourceRole.INGRESS, "zone-services"))
    if checks := count_health_checks(design):
        size = HealthCheckSize(https=checks_health_over_https(design))
        kind = ResourceKind.HEALTH_CHECK
        found.append(Resource(kind, ResourceRole.INGRESS, "health-checks", checks, size=size))
    return found


def _plan_group(
    group: LoadBalancerGroup, design: Design, usage: tuple[Usage, ...]
) -> Iterator[Resource]:
    zones = worker_zones(design)
    public = group.scheme == Scheme.PUBLIC and not is_isolated_vpc(design)
    yield Resource(
        ResourceKind.LOAD_BALANCER,
        ResourceRole.INGRESS,
        group.name,
        group.quantity,
        size=BalancerSize(group.kind, zones, public),
        usage=usage,
    )
    if public:  # an IPv6 load balancer is dual-stack, so IPv4 charges still apply
        yield Resource(
            ResourceKind.PUBLIC_IPV4,
            ResourceRole.INGRESS,
            f"{group.name}/ip",
            group.quantity * len(zones),
            depends_on=(group.name,),
        )


def estimate_load_balancer_usage(
    kind: LoadBalancerKind, design: Design, catalog: Catalog, *, tls: bool = False
) -> tuple[Usage, ...]:
    """Return the total usage of all load balancers of one kind; ``tls`` if they terminate TLS.

    AWS bills capacity units by the highest of several dimensions. The workload gives monthly
    averages, so short peaks are not counted.
    """
    gb = Decimal(get_usage(design, "ingress_gb_month") + get_usage(design, "egress_gb_month"))
    if kind == LoadBalancerKind.CLB:
        return (Usage(Meter.CLB_GB, gb, f"{gb} GB of inbound and outbound traffic"),) if gb else ()
    prefix, protocol = "alb_lcu", ""
    if kind == LoadBalancerKind.NLB:
        prefix, protocol = "nlb_lcu", "tls_" if tls else "tcp_"
    hours = catalog.limit("time.hours_per_month").number

    def unit(dimension: str) -> Decimal:
        return catalog.limit(f"{prefix}.{protocol}{dimension}").number

    demands = {
        "bytes": gb / hours / unit("gb_per_hour"),
        "new connections": get_usage(design, "new_connections_per_second")
        / unit("new_connections_per_second"),
        "active connections": get_usage(design, "active_connections") / unit("active_connections"),
    }
    busiest = max(demands, key=lambda name: demands[name])
    units = demands[busiest]
    if not units:
        return ()
    what = f"{busiest} over TLS" if protocol == "tls_" else busiest
    how = f"{units:.3f} capacity units (based on {what}) x {hours} h"
    return (Usage(Meter.LCU_HOURS, units * hours, how),)


def build_ingress_facts(design: Design, _: Catalog) -> dict[str, object]:
    """Return the facts about ingress that rules read."""
    return {
        "unserved_ingress_classes": list_unserved_classes(design),
        "accepts_old_tls": accepts_old_tls(design),
        "has_both_schemes": has_both_schemes(design),
        "ingress_class": get_ingress_class(design),
        "proxy_in_place_of_alb": _choose_proxy_in_place_of_alb(design),
        "public_by_default": list_public_defaults(design),
    }


def _choose_proxy_in_place_of_alb(design: Design) -> str:
    """An ALB stays where it can target the pods, or has a web ACL, which an NLB cannot have."""
    if design.network.cni in (Cni.AMAZON_VPC, Cni.CILIUM_ENI) or wants_waf(design):
        return ""
    takes_ingresses = design.load_balancing.ingress == IngressController.ALB
    return IngressController.TRAEFIK if takes_ingresses else IngressController.GATEWAY_API_ENVOY
