"""Analyzes a cost estimate: upcoming fee changes, commitments, endpoint savings, unit costs."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import ROUND_CEILING, Decimal
from typing import Final

from advisor import plan as planning
from advisor.catalog import Catalog, RegionPriceBook
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.cost.charges import FIRST, Charge
from advisor.cost.commitments import Commitment, evaluate_commitments
from advisor.cost.eks import compute_fee_from_rates
from advisor.cost.estimate import USAGE_CHARGES, Bill
from advisor.cost.estimate import bill as price
from advisor.cost.excluded_charges import ExcludedCharge, list_excluded_charges
from advisor.cost.lines import Factor, MissingPrice, round_to_cents
from advisor.cost.rates import get_region_rates
from advisor.cost.scaling_range import (
    ScalingCostRange,
    estimate_cost_at_peak,
    estimate_scaling_cost_range,
)
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import knowledge
from advisor.model.queries.zone_goals import get_zone_loss_capacity
from advisor.model.vocabulary import Logging, SupportType, ZoneLossCapacity
from advisor.plan.capacity.comparison import ClusterCapacity, compute_cluster_capacity
from advisor.plan.capacity.required_sizes import must_survive_zone_outage
from advisor.plan.layout import zones_in_use
from advisor.plan.resources import (
    HOURS_PER_WEEK,
    ClusterSize,
    InstanceSize,
    Meter,
    Resource,
    ResourceKind,
    Resources,
)
from advisor.plan.traffic.replication import list_additional_cluster_regions
from advisor.plan.traffic.usage import get_usage

# Compare the cost of VPC endpoints with the NAT processing that they would replace.

_S3: Final = "s3"
_LOGS: Final = "logs"


@dataclass(frozen=True, slots=True)
class EndpointSavings:
    """The savings from adding a VPC endpoint for traffic that currently uses NAT.

    ``saved_usd`` is per month, and negative if the endpoint costs more than it saves.
    ``break_even_gb`` is the monthly traffic at which it pays off: 0 for a free gateway endpoint.
    """

    service: str
    gateway: bool
    gb_month: Decimal
    break_even_gb: Decimal
    saved_usd: Decimal


def estimate_endpoint_savings(
    design: Design, resources: Resources, prices: RegionPriceBook, catalog: Catalog
) -> Iterator[EndpointSavings]:
    """Yield the savings from a missing S3 gateway or CloudWatch Logs interface endpoint."""
    if not any(use.meter is Meter.NAT_GB for resource in resources for use in resource.usage):
        return
    rate = get_region_rates(prices, catalog)
    through_nat = rate.of(Charge.NAT_DATA)
    if isinstance(through_nat, MissingPrice):
        return
    present = design.network.endpoints
    if _S3 not in present and get_usage(design, "image_pull_gb_month"):
        gb = Decimal(get_usage(design, "image_pull_gb_month"))
        yield EndpointSavings(_S3, True, gb, Decimal(0), round_to_cents(gb * through_nat.usd))
    hourly, by_gb = rate.of(Charge.ENDPOINT_HOURS), rate.of(Charge.ENDPOINT_DATA, FIRST)
    if isinstance(hourly, MissingPrice) or isinstance(by_gb, MissingPrice):
        return
    cheaper = through_nat.usd - by_gb.usd
    to_cloudwatch = design.observability.logging == Logging.CLOUDWATCH
    if (
        _LOGS in present
        or not to_cloudwatch
        or not get_usage(design, "log_gb_month")
        or cheaper <= 0
    ):
        return
    standing = round_to_cents(hourly.usd * rate.hours * len(zones_in_use(design)))
    gb = Decimal(get_usage(design, "log_gb_month"))
    from_gb = (standing / cheaper).to_integral_value(ROUND_CEILING)
    yield EndpointSavings(_LOGS, False, gb, from_gb, round_to_cents(gb * cheaper) - standing)


_FORECAST_PERIOD: Final = timedelta(days=365)
_NOTHING: Final = Decimal(0)


@dataclass(frozen=True, slots=True)
class EksSupportChange:
    """A date on which the monthly cost rises by ``usd`` or AWS upgrades the cluster."""

    day: date
    usd: Decimal
    version: str
    upgraded: bool
    """Whether AWS upgrades the control plane automatically."""
    extended_usd: Decimal
    """The monthly surcharge for extended support; 0 if it is unavailable after this date."""


@dataclass(frozen=True, slots=True)
class UnitCosts:
    """The monthly cost per pod and per requested vCPU, and the cost of unrequested capacity."""

    per_pod_usd: Decimal | None
    per_requested_vcpu_usd: Decimal | None
    unused_share: Decimal | None
    unused_usd: Decimal | None
    """The monthly cost of the worker node capacity that no pod requests."""


@dataclass(frozen=True, slots=True)
class ScaleToZeroSavings:
    """The savings from running nodes for only part of the week."""

    hours_per_week: int
    saved_usd: Decimal
    """The savings in US dollars per month, compared with running all week."""
    standing_usd: Decimal
    """The monthly cost that continues while nodes are off: control plane, volumes, load balancers,
    NAT, endpoints and commitments.
    """


@dataclass(frozen=True, slots=True)
class CostOutlook:
    """The analysis that accompanies a cost estimate."""

    fleet: ScalingCostRange
    steps: tuple[EksSupportChange, ...]
    commitments: tuple[Commitment, ...]
    capacity: ClusterCapacity | None
    units: UnitCosts
    endpoints: tuple[EndpointSavings, ...]
    support_note: str = ""
    """What AWS does with a version that EKS no longer supports; empty for a supported version."""
    sleep: ScaleToZeroSavings | None = None
    """The savings from scaling nodes to zero; None if they run all week."""
    spot: tuple[tuple[str, str], ...] = ()
    """Each Spot instance type and its interruption frequency."""
    other_clusters: tuple[str, ...] = ()
    """The Regions with an additional cluster, assumed to match the primary one."""
    beside: tuple[ExcludedCharge, ...] = ()
    """The charges that the estimate excludes."""
    at_peak: Decimal | None = None
    """The monthly total with the nodes that the peak needs; None if the workload is not known."""
    capacity_level: ZoneLossCapacity | None = None
    """The capacity after an AZ outage; None if no AZ outage must be survived."""


def build_cost_outlook(
    design: Design,
    resources: Resources,
    bill: Bill,
    prices: RegionPriceBook,
    catalog: Catalog,
    today: date,
) -> CostOutlook:
    """Analyze a cost estimate, including fee changes within one year of ``today``."""
    catalog = apply_cost_assumptions(catalog, design.assumptions.cost)
    room = compute_cluster_capacity(design, catalog)
    # The dates and fees of a version that only stands in for the real one would be made up.
    versioned = Resources(()) if knowledge(design, "kubernetes.version").is_stand_in else resources
    return CostOutlook(
        estimate_scaling_cost_range(design, prices, catalog, today),
        tuple(iter_upcoming_support_changes(versioned, prices, catalog, today)),
        tuple(evaluate_commitments(resources, prices, catalog)),
        room,
        unit_costs(design, bill, room),
        tuple(estimate_endpoint_savings(design, resources, prices, catalog)),
        describe_unsupported_versions(versioned, prices, catalog, today),
        estimate_scale_to_zero_savings(design, resources, bill, prices, catalog, today),
        tuple(iter_spot_interruption_rates(resources, prices, catalog)),
        list_additional_cluster_regions(design),
        list_excluded_charges(design, resources, prices, catalog),
        estimate_cost_at_peak(design, prices, catalog, today),
        get_zone_loss_capacity(design) if must_survive_zone_outage(design) else None,
    )


def iter_upcoming_support_changes(
    resources: Resources, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Iterator[EksSupportChange]:
    """Yield the dates within a year on which an EKS fee changes or AWS upgrades the cluster.

    The clusters of several Regions share one entry, with the sum of their fees.
    """
    merged: dict[tuple[date, str, bool], EksSupportChange] = {}
    for step in _iter_support_changes_by_cluster(resources, prices, catalog, today):
        key = (step.day, step.version, step.upgraded)
        if earlier := merged.get(key):
            usd, extended_usd = earlier.usd + step.usd, earlier.extended_usd + step.extended_usd
            merged[key] = replace(step, usd=usd, extended_usd=extended_usd)
        else:
            merged[key] = step
    yield from merged.values()


def _iter_support_changes_by_cluster(
    resources: Resources, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Iterator[EksSupportChange]:
    rate, calendar = get_region_rates(prices, catalog), catalog.calendar
    for resource, size in _iter_eks_clusters(resources):
        day = calendar.eks_standard_end(size.version)
        before = compute_fee_from_rates(size.version, today, catalog, rate).monthly_usd(rate.hours)
        if day is not None and today < day <= today + _FORECAST_PERIOD:
            after = compute_fee_from_rates(size.version, day, catalog, rate).monthly_usd(rate.hours)
            if before is not None and after is not None:
                more = (after - before) * resource.quantity
                upgraded = size.support is SupportType.STANDARD
                yield EksSupportChange(
                    day, _NOTHING if upgraded else more, size.version, upgraded, more
                )
        day = calendar.eks_extended_end(size.version)
        if size.support is SupportType.EXTENDED and day and today < day <= today + _FORECAST_PERIOD:
            yield EksSupportChange(
                day, _NOTHING, size.version, upgraded=True, extended_usd=_NOTHING
            )


def describe_unsupported_versions(
    resources: Resources, prices: RegionPriceBook, catalog: Catalog, today: date
) -> str:
    """Return the notes for clusters whose version EKS no longer runs."""
    rate = get_region_rates(prices, catalog)
    due = (
        compute_fee_from_rates(size.version, today, catalog, rate, size.support)
        for _, size in _iter_eks_clusters(resources)
    )
    return "; ".join(each.note for each in due if not each.runs)


def estimate_scale_to_zero_savings(
    design: Design,
    resources: Resources,
    bill: Bill,
    prices: RegionPriceBook,
    catalog: Catalog,
    today: date,
) -> ScaleToZeroSavings | None:
    """Return the savings from scaling nodes to zero, or None if they run all week."""
    hours = design.workload.hours_per_week
    if hours == HOURS_PER_WEEK:
        return None
    workload = design.workload.model_copy(update={"hours_per_week": HOURS_PER_WEEK})
    awake = planning.build(design.model_copy(update={"workload": workload}), catalog).resources
    always = price(awake, prices, catalog, today, design.kubernetes.version).total
    gone = {each.name for each in resources if each.hours_per_week != HOURS_PER_WEEK}
    always_paid = Factor(bill.hours_per_month, "h")
    standing = (
        line.amount or _NOTHING
        for line in bill.lines
        if line.charge not in USAGE_CHARGES
        and (line.resource not in gone or always_paid in line.factors)
    )
    return ScaleToZeroSavings(hours, always - bill.total, sum(standing, _NOTHING))


def iter_spot_interruption_rates(
    resources: Resources, prices: RegionPriceBook, catalog: Catalog
) -> Iterator[tuple[str, str]]:
    """Yield each distinct Spot instance type with its interruption frequency."""
    rate = get_region_rates(prices, catalog)
    bought = (r.size for r in resources.of(ResourceKind.INSTANCE))
    types = (size.instance_type for size in bought if isinstance(size, InstanceSize) and size.spot)
    for instance_type in dict.fromkeys(types):
        band = rate.interruption(instance_type)
        if band:
            yield instance_type, band


def _iter_eks_clusters(resources: Resources) -> Iterator[tuple[Resource, ClusterSize]]:
    for resource in (*resources, *resources.elsewhere):
        if isinstance(resource.size, ClusterSize):
            yield resource, resource.size


def unit_costs(design: Design, bill: Bill, room: ClusterCapacity | None) -> UnitCosts:
    """Return the total cost per pod and per requested vCPU, and the cost of unused capacity.

    A value is None if it depends on an unpriced provisioned resource.
    """
    workload, known = design.workload, bill.facts()
    whole, nodes = known["monthly_usd"], known["nodes_usd"]
    pods, vcpus = Decimal(workload.pods), Decimal(str(workload.cpu_requests_vcpus))
    unused = unused_usd = None
    measured = room is not None and not any(pool.accelerated for pool in room.pools)
    if room is not None and measured and room.nodes and nodes is not None:
        unused = max(Decimal(0), 1 - room.limiting_resource.share)
        unused_usd = round_to_cents(unused * nodes)
    return UnitCosts(
        round_to_cents(whole / pods) if pods and whole is not None else None,
        round_to_cents(whole / vcpus) if vcpus and whole is not None else None,
        unused,
        unused_usd,
    )
