"""Estimates monthly data transfer from the workload profile and the topology.

Amounts are exact decimals in GB (10^9 bytes), and each comes with its calculation as text. Assumed
ratios come from the catalog.
"""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.imported.unseen_resources import get_log_destination, is_load_balancer_unseen
from advisor.model.vocabulary import (
    Clients,
    LoadBalancerKind,
    Logging,
    NetworkAccess,
    NodeSubnets,
    Scheme,
    TargetType,
)
from advisor.plan.layout import deduplicate, pool_zones
from advisor.plan.provisioning import (
    count_idle_nat_gateways,
    count_imported_nat_gateways,
    is_isolated_vpc,
    list_serving_endpoints,
    nat_zones,
    uses_existing_nat_gateway,
    uses_single_nat_gateway,
)
from advisor.plan.resources import Meter, Resource, ResourceKind, ResourceRole, Usage
from advisor.plan.traffic.replication import (
    Amount,
    estimate_api_cross_az_traffic,
    estimate_cross_region_traffic,
    estimate_etcd_cross_az_traffic,
)
from advisor.plan.traffic.usage import get_usage

Part = Callable[[Design, Catalog], list[Resource]]


def compute_cross_az_fraction(zones: int) -> Decimal:
    """Return the cross-AZ fraction of traffic that is spread evenly over n AZs: (n-1)/n."""
    return Decimal(zones - 1) / Decimal(zones) if zones > 1 else Decimal(0)


def worker_zones(design: Design) -> tuple[str, ...]:
    """Return the AZs that have worker nodes."""
    return deduplicate(
        [z for p in design.nodes.pools for z in pool_zones(p, design)] or design.placement.zones
    )


def estimate_nat_gb(design: Design) -> tuple[Decimal, str]:
    """Return the GB per month that NAT gateways process, and the calculation as text."""
    endpoints = list_serving_endpoints(design)
    parts = [("pod egress", get_usage(design, "outbound_gb_month"))]
    if "s3" not in endpoints:
        parts.append(("image layers from S3", get_usage(design, "image_pull_gb_month")))
    match get_log_destination(design):
        case Logging.CLOUDWATCH if "logs" not in endpoints:
            parts.append(("logs to CloudWatch", get_usage(design, "log_gb_month")))
        case Logging.VENDOR:
            parts.append(("logs to a vendor", get_usage(design, "log_gb_month")))
        case _:
            pass
    total = sum((Decimal(gb) for _, gb in parts), Decimal(0))
    return total, " + ".join(f"{gb} GB {what}" for what, gb in parts)


def nat_usage(design: Design) -> tuple[Usage, ...]:
    """Return the total usage of all NAT gateways, which the plan assigns to the first one.

    For an existing gateway, only this cluster's data processing is counted.
    """
    if count_idle_nat_gateways(design):
        return ()
    amount, how = estimate_nat_gb(design)
    if uses_existing_nat_gateway(design) and not count_imported_nat_gateways(design):
        how = f"{how}; excludes the hourly charge for the existing NAT gateway"
    return (Usage(Meter.NAT_GB, amount, how),) if amount else ()


def endpoint_usage(service: str, design: Design) -> tuple[Usage, ...]:
    """Return the usage of one interface endpoint. Only log delivery is large enough to count."""
    logs = get_usage(design, "log_gb_month")
    carries_logs = service == "logs" and service in list_serving_endpoints(design)
    if carries_logs and get_log_destination(design) == Logging.CLOUDWATCH and logs:
        return (Usage(Meter.ENDPOINT_GB, Decimal(logs), f"{logs} GB of logs"),)
    return ()


def _estimate_east_west_cross_az_traffic(design: Design, catalog: Catalog) -> Amount:
    total = Decimal(get_usage(design, "east_west_gb_month"))
    return _estimate_service_routing_cross_az_traffic(
        total, f"{total} GB pod-to-pod", design, catalog
    )


def _estimate_service_routing_cross_az_traffic(
    total: Decimal, what: str, design: Design, catalog: Catalog
) -> Amount:
    """Return the part of ``total`` that Service routing sends to a pod in another AZ."""
    zones = len(worker_zones(design))
    share = compute_cross_az_fraction(zones)
    how = f"{what} x {zones - 1}/{zones} cross-AZ"
    if design.network.zone_aware_routing:
        leak = catalog.limit("traffic.zone_aware_leak").number
        return total * share * leak, f"{how} x {leak} remaining with zone-aware routing"
    return total * share, how


def _estimate_nat_cross_az_traffic(design: Design) -> tuple[Decimal, str]:
    if not uses_single_nat_gateway(design) or design.network.node_subnets != NodeSubnets.PRIVATE:
        return Decimal(0), ""
    amount, _ = estimate_nat_gb(design)
    zones, created = worker_zones(design), nat_zones(design)
    # An existing gateway is assumed to share an AZ with some of the nodes.
    remote = sum(zone not in created for zone in zones) if created else len(zones) - 1
    how = f"{amount} GB through a single NAT gateway x {remote}/{len(zones)} cross-AZ"
    return amount * (Decimal(remote) / len(zones)), how


def _estimate_nlb_cross_az_traffic(design: Design) -> tuple[Decimal, str]:
    """Return an NLB's cross-zone traffic. ALBs and CLBs are not charged for it."""
    lb = design.load_balancing
    if lb.kind != LoadBalancerKind.NLB or not lb.cross_zone or is_load_balancer_unseen(design):
        return Decimal(0), ""
    total = Decimal(get_usage(design, "ingress_gb_month") + get_usage(design, "egress_gb_month"))
    zones = len(worker_zones(design))
    return total * compute_cross_az_fraction(
        zones
    ), f"{total} GB through the NLB x {zones - 1}/{zones} cross-AZ"


def _estimate_node_port_cross_az_traffic(design: Design, catalog: Catalog) -> Amount:
    """Return the cross-AZ traffic of instance targets, which forward to pods in any AZ."""
    lb = design.load_balancing
    is_absent = lb.kind == LoadBalancerKind.NONE or is_load_balancer_unseen(design)
    if is_absent or lb.target_type != TargetType.INSTANCE:
        return Decimal(0), ""
    total = Decimal(get_usage(design, "ingress_gb_month") + get_usage(design, "egress_gb_month"))
    return _estimate_service_routing_cross_az_traffic(
        total, f"{total} GB through NodePorts", design, catalog
    )


def _plan_cross_az_transfer(name: str, gb: Decimal, how: str, catalog: Catalog) -> Resource | None:
    if not gb:
        return None
    sides = catalog.limit("traffic.sides_charged_across_zones").number
    usage = Usage(Meter.CROSS_ZONE_GB, gb * sides, f"{how} x {sides} (charged in both directions)")
    return Resource(
        ResourceKind.DATA_TRANSFER, ResourceRole.TRAFFIC, f"cross-zone-{name}", usage=(usage,)
    )


def _plan_region_transfer(name: str, gb: Decimal, how: str) -> Resource:
    usage = Usage(Meter.INTER_REGION_GB, gb, how)
    return Resource(ResourceKind.DATA_TRANSFER, ResourceRole.TRAFFIC, name, usage=(usage,))


def _plan_client_egress(design: Design) -> Resource | None:
    """Return the response traffic to clients on the internet.

    Clients of an internal load balancer use private links (VPN, Direct Connect, peering), which are
    outside the cluster and its cost estimate.
    """
    gb = get_usage(design, "egress_gb_month")
    if not gb or _has_only_internal_clients(design):
        return None
    return _plan_internet_transfer("internet-egress", gb, f"{gb} GB of responses to clients")


def _has_only_internal_clients(design: Design) -> bool:
    """Without a load balancer the scheme means nothing, so the stated needs decide."""
    if design.load_balancing.kind != LoadBalancerKind.NONE:
        return design.load_balancing.scheme == Scheme.INTERNAL
    is_private = design.goals.network_access is NetworkAccess.PRIVATE
    return is_private or design.workload.clients is Clients.INTERNAL


def _plan_vendor_log_egress(design: Design) -> Resource | None:
    """Return the internet transfer for logs sent to a vendor, charged in addition to NAT."""
    gb = get_usage(design, "log_gb_month")
    if not gb or get_log_destination(design) != Logging.VENDOR:
        return None
    return _plan_internet_transfer("logs-to-vendor", gb, f"{gb} GB of logs to a vendor")


def _plan_internet_transfer(name: str, gb: int, how: str) -> Resource:
    usage = Usage(Meter.INTERNET_EGRESS_GB, Decimal(gb), how)
    return Resource(ResourceKind.DATA_TRANSFER, ResourceRole.TRAFFIC, name, usage=(usage,))


def _make_cross_az_builder(name: str, amount: Callable[[Design, Catalog], Amount]) -> Part:
    """Return a resource builder for the cross-AZ traffic that ``amount`` computes."""

    def part(design: Design, catalog: Catalog) -> list[Resource]:
        found = _plan_cross_az_transfer(name, *amount(design, catalog), catalog)
        return [found] if found else []

    return part


def _plan_all_region_transfers(design: Design, catalog: Catalog) -> list[Resource]:
    return [
        _plan_region_transfer(name, *amount)
        for name, amount in estimate_cross_region_traffic(design, catalog)
    ]


def _plan_all_internet_transfers(design: Design, _: Catalog) -> list[Resource]:
    """Return all internet transfer together, because it shares one tiered price."""
    if is_isolated_vpc(design):
        return []
    return [each for each in (_plan_client_egress(design), _plan_vendor_log_egress(design)) if each]


PARTS: Final = (
    _make_cross_az_builder("east-west", _estimate_east_west_cross_az_traffic),
    _make_cross_az_builder("nat", lambda design, _: _estimate_nat_cross_az_traffic(design)),
    _make_cross_az_builder(
        "load-balancer", lambda design, _: _estimate_nlb_cross_az_traffic(design)
    ),
    _make_cross_az_builder("node-ports", _estimate_node_port_cross_az_traffic),
    _make_cross_az_builder("etcd", estimate_etcd_cross_az_traffic),
    _make_cross_az_builder("api", estimate_api_cross_az_traffic),
    _plan_all_region_transfers,
    _plan_all_internet_transfers,
)
"""The builders of cross-AZ, cross-Region and internet data transfer."""
