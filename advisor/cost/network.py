"""Prices network resources and all metered usage."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final

from advisor.cost.charges import (
    ALLOWANCES,
    FIRST,
    FOURTH,
    INCLUDED,
    SECOND,
    TARIFFS,
    THIRD,
    Charge,
)
from advisor.cost.compute import PricingContext, describe_running_hours
from advisor.cost.lines import Factor, Line, price_line, quantity_factor, round_metered_amount
from advisor.cost.rates import mark_price_assumed
from advisor.plan.network.vpc_resources import REGIONAL_NAT
from advisor.plan.resources import (
    BalancerSize,
    EndpointSize,
    HealthCheckSize,
    Meter,
    Resource,
    ResourceKind,
    Usage,
    WebAclSize,
)

_METERED: Final = {
    Meter.NAT_GB: Charge.NAT_DATA,
    Meter.ENDPOINT_GB: Charge.ENDPOINT_DATA,
    Meter.INTERNET_EGRESS_GB: Charge.INTERNET_DATA,
    Meter.CROSS_ZONE_GB: Charge.CROSS_ZONE_DATA,
    Meter.INTER_REGION_GB: Charge.INTER_REGION_DATA,
    Meter.CLB_GB: Charge.BALANCER_DATA,
    Meter.LOG_INGEST_GB: Charge.LOG_INGESTION,
    Meter.LOG_STORED_GB: Charge.LOG_STORAGE,
    Meter.METRIC_SAMPLES: Charge.METRIC_SAMPLES,
    Meter.METRIC_OBSERVATIONS: Charge.METRIC_OBSERVATIONS,
    Meter.PUT_REQUESTS: Charge.WRITE_REQUESTS,
    Meter.KMS_REQUESTS: Charge.KMS_REQUESTS,
    Meter.WAF_REQUESTS: Charge.WAF_REQUESTS,
}
_BETWEEN_ZONES: Final = {
    "cross-zone-east-west": "pod to pod",
    "cross-zone-nat": "to the NAT gateway",
    "cross-zone-load-balancer": "load balancer",
    "cross-zone-node-ports": "NodePorts",
    "cross-zone-etcd": "etcd",
    "cross-zone-api": "nodes to API server",
}
"""The label of each cross-AZ transfer, by resource name."""
_STORED: Final = {
    ResourceKind.BUCKET: Charge.OBJECT_STORAGE,
    ResourceKind.SNAPSHOT: Charge.SNAPSHOT_STORAGE,
    ResourceKind.FILE_SYSTEM: Charge.FILE_STORAGE,
}
_FLAT_MONTHLY: Final = {
    ResourceKind.KMS_KEY: (Charge.KMS_KEY,),
    ResourceKind.HOSTED_ZONE: (Charge.HOSTED_ZONE,),
    ResourceKind.WEB_ACL: (Charge.WEB_ACL,),
    ResourceKind.ALARM: (Charge.ALARM, Charge.CUSTOM_METRIC),  # without an account's 10 free ones
}
_TIERS: Final = {
    Charge.INTERNET_DATA: (INCLUDED, FIRST, SECOND, THIRD, FOURTH),
    Charge.ENDPOINT_DATA: (FIRST, SECOND, THIRD),
    **dict.fromkeys(ALLOWANCES, (INCLUDED, "")),
    Charge.METRIC_SAMPLES: (INCLUDED, "", SECOND),
}
_COUNTED: Final = {Charge.METRIC_SAMPLES: "samples", Charge.METRIC_OBSERVATIONS: "observations"}
_REGIONAL_NAT = "assumed: a regional NAT gateway costs the same per AZ as a zonal NAT gateway"


def price_nat_gateways(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the hourly charge for NAT gateways."""
    quote, note = pricing.rates.of(Charge.NAT_HOURS), ""
    if resource.name.startswith(REGIONAL_NAT):
        quote, note = mark_price_assumed(quote), _REGIONAL_NAT
    yield price_line(
        resource,
        Charge.NAT_HOURS,
        "NAT gateway",
        (quantity_factor(resource), pricing.hours),
        "hour",
        quote,
        note,
    )


def price_public_ipv4_addresses(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the hourly charge for public IPv4 addresses, including Elastic IPs."""
    yield price_line(
        resource,
        Charge.PUBLIC_IPV4_HOURS,
        "public IPv4 address",
        (quantity_factor(resource), pricing.hours_of(resource)),
        "hour",
        pricing.rates.of(Charge.PUBLIC_IPV4_HOURS),
        describe_running_hours(resource),
    )


def price_load_balancers(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the hourly charge for load balancers."""
    size = resource.size
    assert isinstance(size, BalancerSize)
    yield price_line(
        resource,
        Charge.BALANCER_HOURS,
        size.kind.upper(),
        (quantity_factor(resource), pricing.hours),
        "hour",
        pricing.rates.of(Charge.BALANCER_HOURS, size.kind),
    )


def price_vpc_endpoints(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the hourly charge for interface endpoints. Gateway endpoints are free."""
    size = resource.size
    assert isinstance(size, EndpointSize)
    if not size.gateway:
        yield price_line(
            resource,
            Charge.ENDPOINT_HOURS,
            f"interface endpoint {size.service}",
            (quantity_factor(resource), pricing.hours),
            "hour",
            pricing.rates.of(Charge.ENDPOINT_HOURS),
        )


def price_flat_monthly_resource(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the flat monthly charges for KMS keys, hosted zones, web ACLs and alarms."""
    months = (Factor(Decimal(resource.quantity), "month"),)
    for charge in _FLAT_MONTHLY[resource.kind]:
        unit = TARIFFS[charge, ""].unit
        yield price_line(resource, charge, str(charge), months, unit, pricing.rates.of(charge))


def price_health_checks(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the monthly charges for Route 53 health checks, without an account's 50 free ones."""
    size = resource.size
    assert isinstance(size, HealthCheckSize)
    options = [Charge.HEALTH_CHECK_HTTPS] if size.https else []
    for charge in (Charge.HEALTH_CHECK, *options):
        months = (Factor(Decimal(resource.quantity), "month"),)
        unit = TARIFFS[charge, ""].unit
        yield price_line(resource, charge, str(charge), months, unit, pricing.rates.of(charge))


def price_web_acl(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the monthly charges for a web ACL and for its rules."""
    size = resource.size
    assert isinstance(size, WebAclSize)
    yield from price_flat_monthly_resource(resource, pricing)
    yield price_line(
        resource,
        Charge.WAF_RULES,
        "WAF rule groups",
        (Factor(Decimal(resource.quantity * size.rules), "rule-month"),),
        TARIFFS[Charge.WAF_RULES, ""].unit,
        pricing.rates.of(Charge.WAF_RULES),
    )


def price_usage(resource: Resource, usage: Usage, pricing: PricingContext) -> Iterator[Line]:
    """Yield the line for a metered amount, or one line per price tier."""
    amount = round_metered_amount(usage.amount)
    if not amount:
        return
    match usage.meter:
        case Meter.LCU_HOURS:
            yield _price_capacity_units(resource, usage, amount, pricing)
        case Meter.STORED_GB:
            yield _build_usage_line(resource, usage, _STORED[resource.kind], "", amount, pricing)
        case meter if _METERED[meter] in _TIERS:
            yield from _price_tiered_usage(resource, usage, _METERED[meter], amount, pricing)
        case meter:
            yield _build_usage_line(resource, usage, _METERED[meter], "", amount, pricing)


def _price_tiered_usage(
    resource: Resource, usage: Usage, charge: Charge, amount: Decimal, pricing: PricingContext
) -> Iterator[Line]:
    """Yield a line for each tier that the amount reaches. Usage accumulates across resources."""
    shares = pricing.add_tiered_usage(charge, amount)
    for tier, share in zip(_TIERS[charge], shares, strict=True):
        if share:
            yield _build_usage_line(resource, usage, charge, tier, share, pricing)


def _build_usage_line(
    resource: Resource,
    usage: Usage,
    charge: Charge,
    variant: str,
    amount: Decimal,
    pricing: PricingContext,
) -> Line:
    tariff = TARIFFS.get((charge, variant)) or TARIFFS[charge, ""]
    unit = "GB" if tariff.per == 1 else _COUNTED.get(charge, "requests")
    described = str(charge)
    if variant == INCLUDED:
        described += ", free allowance"
    elif charge is Charge.METRIC_SAMPLES and variant == SECOND:
        described += ", above 2 billion samples"
    elif charge is Charge.CROSS_ZONE_DATA and (what := _get_cross_az_label(resource)):
        described += f" ({what})"
    quote = pricing.rates.of(charge, variant)
    if charge is Charge.INTER_REGION_DATA:
        target = resource.name.rpartition("/")[2]
        described, quote = f"{charge} ({target})", pricing.rates.to_region(target)
    return price_line(
        resource,
        charge,
        described,
        (Factor(amount, unit, tariff.per),),
        tariff.unit,
        quote,
        usage.how,
        metered=True,
    )


def _get_cross_az_label(resource: Resource) -> str:
    """Return the label of a cross-AZ transfer, ignoring any Region suffix in its name."""
    return _BETWEEN_ZONES.get(resource.name.partition("/")[0], "")


def _price_capacity_units(
    resource: Resource, usage: Usage, amount: Decimal, pricing: PricingContext
) -> Line:
    size = resource.size
    assert isinstance(size, BalancerSize)
    unit = TARIFFS[Charge.BALANCER_UNITS, size.kind].unit
    return price_line(
        resource,
        Charge.BALANCER_UNITS,
        f"{size.kind.upper()} capacity units",
        (Factor(amount, unit),),
        unit,
        pricing.rates.of(Charge.BALANCER_UNITS, size.kind),
        usage.how,
        metered=True,
    )
