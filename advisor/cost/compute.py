"""Prices EC2 instances, Fargate pods, EKS clusters and EBS volumes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from advisor.catalog import Catalog, Price, Provenance, ProvenanceKind
from advisor.cost.charges import FIRST, SECOND, TARIFFS, THIRD, Category, Charge
from advisor.cost.eks import compute_fee_from_rates
from advisor.cost.lines import (
    CostRange,
    Factor,
    Line,
    MissingPrice,
    Quote,
    price_line,
    quantity_factor,
    round_metered_amount,
    round_to_cents,
)
from advisor.cost.rates import PURCHASE_NAMES, RegionRates, split_across_tiers
from advisor.model.text import printable
from advisor.model.vocabulary import ControlPlaneTier, Purchase, VolumeType
from advisor.plan.resources import (
    HOURS_PER_WEEK,
    ClusterSize,
    DiskSize,
    InstanceSize,
    PodSize,
    Resource,
)
from advisor.text import format_usd

_LIKE_RESERVED = "estimated: same rate as a Reserved Instance with the same term"
_ALL = 100
_RUNTIME_MONITORING_TIERS = {
    "beside.runtime_monitoring_usd": "the rate is lower above 500 vCPUs in the account",
    "beside.runtime_monitoring_tier2_usd": "the rate is lower still above 5,000 vCPUs",
}


@dataclass(frozen=True, slots=True)
class PricingContext:
    """The inputs for pricing a line: rates, date, and the usage so far of each tiered charge."""

    rates: RegionRates
    catalog: Catalog
    today: date
    used: dict[Charge, Decimal] = field(default_factory=dict)

    @property
    def hours(self) -> Factor:
        """The hours in a month."""
        return Factor(self.rates.hours, "h")

    def add_tiered_usage(self, charge: Charge, amount: Decimal) -> list[Decimal]:
        """Add ``amount`` to the usage so far, and return its share in each price tier."""
        start = self.used.get(charge, Decimal(0))
        self.used[charge] = start + amount
        return split_across_tiers(start, amount, self.rates.bounds[charge])

    def hours_of(self, resource: Resource) -> Factor:
        """Return the hours per month that a resource runs."""
        return Factor(compute_monthly_running_hours(resource, self.rates), "h")

    def months_of(self, resource: Resource) -> tuple[Factor, ...]:
        """Return the fraction of a month that a resource runs; no factor if it always runs."""
        if resource.hours_per_week == HOURS_PER_WEEK:
            return ()
        return (Factor(round_metered_amount(_fraction_of_week_running(resource)), "month"),)


def compute_monthly_running_hours(resource: Resource, rate: RegionRates) -> Decimal:
    """Return the hours per month that a resource runs, to three decimal places."""
    if resource.hours_per_week == HOURS_PER_WEEK:
        return rate.hours
    return round_metered_amount(rate.hours * _fraction_of_week_running(resource))


def _fraction_of_week_running(resource: Resource) -> Decimal:
    return Decimal(resource.hours_per_week) / HOURS_PER_WEEK


def describe_running_hours(resource: Resource) -> str:
    """Return a note on a resource's weekly running hours, or "" if it always runs."""
    hours = resource.hours_per_week
    return "" if hours == HOURS_PER_WEEK else f"runs {hours} of {HOURS_PER_WEEK} hours per week"


def price_instances(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield instance hours by purchase option, plus any Auto Mode, agent and Windows fees."""
    size = resource.size
    assert isinstance(size, InstanceSize)
    if not size.instance_type:
        yield price_line(
            resource,
            Charge.INSTANCE_HOURS,
            "instances and supporting resources",
            (pricing.hours_of(resource),),
            "hour",
            MissingPrice("no instance type is set"),
        )
    elif size.spot:
        yield _price_spot(resource, size, pricing)
    else:
        yield from _price_purchases(resource, size, pricing)
    if size.auto_mode:
        yield price_line(
            resource,
            Charge.AUTO_MODE_HOURS,
            f"Auto Mode fee for {size.instance_type}",
            (quantity_factor(resource), pricing.hours_of(resource)),
            "hour",
            pricing.rates.auto_mode(size.instance_type),
            describe_running_hours(resource),
        )
    if size.node_fee_usd:
        yield _price_node_fee(resource, Decimal(str(size.node_fee_usd)))
    if size.guardduty:
        yield from _price_runtime_monitoring(resource, size, pricing)
    if size.windows:
        facts = pricing.catalog.instance_type(size.instance_type)
        vcpus = (Factor(Decimal(facts.vcpus), "vCPU"),) if facts else ()
        yield price_line(
            resource,
            Charge.WINDOWS_HOURS,
            f"Windows license for {size.instance_type}",
            (quantity_factor(resource), *vcpus, pricing.hours_of(resource)),
            "vCPU-hour",
            pricing.rates.windows(size.instance_type),
            describe_running_hours(resource),
        )


def _price_runtime_monitoring(
    resource: Resource, size: InstanceSize, pricing: PricingContext
) -> Iterator[Line]:
    """Yield a line for each tier that the vCPUs reach, as if the account had only this cluster."""
    catalog, charge = pricing.catalog, Charge.RUNTIME_MONITORING
    facts = catalog.instance_type(size.instance_type)
    if facts is None:
        return  # the instance itself is unpriced
    hours, month = pricing.hours_of(resource), int(pricing.rates.hours)
    share_of_month = () if hours.value == month else (hours._replace(per=month),)
    count = quantity_factor(resource)
    factors = (count, Factor(Decimal(facts.vcpus), "vCPU"), *share_of_month)
    vcpu_months = round_metered_amount(count.value * facts.vcpus * hours.value / month)
    shares = pricing.add_tiered_usage(charge, vcpu_months)
    for (key, note), share in zip(_RUNTIME_MONITORING_TIERS.items(), shares, strict=True):
        if not share:
            continue
        rate = catalog.usage_rate(key, pricing.rates.region)
        line = price_line(
            resource,
            charge,
            "GuardDuty Runtime Monitoring",
            factors if share == vcpu_months else (Factor(share, "vCPU"),),
            "vCPU-month",
            Price(rate.key, rate.number, "vCPU-month", rate.provenance),
            note,
        )
        yield line._replace(category=Category.SECURITY)


def _price_node_fee(resource: Resource, usd: Decimal) -> Line:
    """Charge the design's agent fee for a full month, even if the nodes run part of the week."""
    origin = Provenance("workload.node_fee_usd in the design", "", ProvenanceKind.ASSUMED)
    return price_line(
        resource,
        charge=Charge.NODE_FEE,
        description="licensed agents, per node",
        factors=(quantity_factor(resource),),
        unit="node-month",
        quote=Price("agents/node_month", usd, "node-month", origin),
        note="paid to the vendor, not to AWS",
    )


def _price_spot(resource: Resource, size: InstanceSize, pricing: PricingContext) -> Line:
    """Price Spot instances at the typical rate, with the range around it if one is known."""
    notes = [pricing.rates.interruption(size.instance_type)]
    quote = pricing.rates.machine(size.instance_type, spot=True)
    hourly = pricing.rates.spot_range(size.instance_type)
    if hourly is not None:
        notes.append(f"{format_usd(hourly.low, 4)} to {format_usd(hourly.high, 4)} per hour")
    line = _price_instance_hours(resource, size, "Spot average", quote, pricing, (), tuple(notes))
    if hourly is None:
        return line
    low, high = (
        round_to_cents(line.quantity * hourly.low),
        round_to_cents(line.quantity * hourly.high),
    )
    return line._replace(spot_range=CostRange(low, high))


def _price_purchase_share(
    resource: Resource,
    size: InstanceSize,
    purchase: Purchase,
    percent: int,
    pricing: PricingContext,
) -> Line:
    """Price the instances that use one purchase option. Commitments are charged for all hours."""
    share = () if percent == _ALL else (Factor(Decimal(percent) / _ALL),)
    part = "" if percent == _ALL else f", {percent}% of instances"
    quote = pricing.rates.machine(size.instance_type, purchase)
    if purchase is Purchase.ON_DEMAND:
        return _price_instance_hours(resource, size, f"On-Demand{part}", quote, pricing, share, ())
    like_reserved = isinstance(quote, Price) and quote.provenance.kind is ProvenanceKind.ASSUMED
    notes: tuple[str, ...] = (_LIKE_RESERVED,) if like_reserved else ()
    if describe_running_hours(resource):
        notes += (f"charged for the full week but {describe_running_hours(resource)}",)
    bought = f"{PURCHASE_NAMES[purchase]}, No Upfront{part}"
    line = _price_instance_hours(
        resource, size, bought, quote, pricing, share, notes, all_hours=True
    )
    return line._replace(commitment=purchase)


def _price_purchases(
    resource: Resource, size: InstanceSize, pricing: PricingContext
) -> Iterator[Line]:
    """Yield a line for each purchase option, with the On-Demand cost of committed shares."""
    lines = [
        _price_purchase_share(resource, size, *purchase, pricing) for purchase in size.purchases
    ]
    last = next((line for line in reversed(lines) if line.commitment), None)
    if last is None or last.amount is None:
        yield from lines
        return

    def on_demand(percent: int) -> Decimal:
        return _price_purchase_share(
            resource, size, Purchase.ON_DEMAND, percent, pricing
        ).amount or Decimal(0)

    amounts = [on_demand(percent) for _, percent in size.purchases]
    # Shares are rounded separately, but must add up to the cost of the uncommitted design.
    amounts[lines.index(last)] += on_demand(_ALL) - sum(amounts)
    for line, amount in zip(lines, amounts, strict=True):
        yield line._replace(on_demand_amount=amount) if line.commitment else line


def _price_instance_hours(
    resource: Resource,
    size: InstanceSize,
    bought: str,
    quote: Quote,
    pricing: PricingContext,
    share: tuple[Factor, ...],
    notes: tuple[str, ...],
    *,
    all_hours: bool = False,
) -> Line:
    hours = pricing.hours if all_hours else pricing.hours_of(resource)
    if size.alternatives:
        notes = (f"priced as the first of {1 + len(size.alternatives)} instance types", *notes)
    if not all_hours:
        notes += (describe_running_hours(resource),)
    line = price_line(
        resource,
        Charge.INSTANCE_HOURS,
        f"{size.instance_type}, {bought}",
        (quantity_factor(resource), *share, hours),
        "hour",
        quote,
        "; ".join(filter(None, notes)),
    )
    return line._replace(instance_type=size.instance_type, is_spot=size.spot)


def price_fargate_pods(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the vCPU and memory charges of Fargate pods."""
    size = resource.size
    assert isinstance(size, PodSize)
    for charge, amount, unit in (
        (Charge.FARGATE_VCPU_HOURS, size.vcpus, "vCPU"),
        (Charge.FARGATE_MEMORY_HOURS, size.memory_gib, "GB"),
    ):
        yield price_line(
            resource,
            charge,
            f"Fargate pods with {amount} {unit}",
            (quantity_factor(resource), Factor(amount, unit), pricing.hours_of(resource)),
            TARIFFS[charge, ""].unit,
            pricing.rates.of(charge),
            describe_running_hours(resource),
        )


def price_eks_cluster(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the EKS standard fee, any extended support surcharge and any provisioned tier fee."""
    size = resource.size
    assert isinstance(size, ClusterSize)
    due = compute_fee_from_rates(
        size.version, pricing.today, pricing.catalog, pricing.rates, size.support
    )
    factors = (quantity_factor(resource), pricing.hours)
    for charge, quote in due.prices:
        last = charge is due.prices[-1][0]
        yield price_line(
            resource,
            charge,
            f"{charge}, Kubernetes {size.version}",
            factors,
            "hour",
            quote,
            due.note if last else "",
        )
    if size.tier != ControlPlaneTier.STANDARD:
        yield price_line(
            resource,
            Charge.EKS_TIER_HOURS,
            f"EKS control plane tier {size.tier}",
            factors,
            "hour",
            pricing.rates.of(Charge.EKS_TIER_HOURS, size.tier),
        )


def price_volumes(resource: Resource, pricing: PricingContext) -> Iterator[Line]:
    """Yield the EBS charges for storage and for IOPS and throughput above the baseline."""
    size = resource.size
    assert isinstance(size, DiskSize)
    kind, many = size.type, (quantity_factor(resource), *pricing.months_of(resource))
    if size.unknown_type:
        yield _unknown_volume_line(resource, size, many)
        return
    yield price_line(
        resource,
        Charge.VOLUME_STORAGE,
        f"EBS {kind}, {size.size_gib} GiB",
        (*many, Factor(size.size_gib, "GiB")),
        "GB-month",
        pricing.rates.of(Charge.VOLUME_STORAGE, kind),
        describe_running_hours(resource),
    )
    if kind is VolumeType.GP3:
        yield from _price_gp3_iops_and_throughput(resource, size, many, pricing)
    elif kind in (VolumeType.IO1, VolumeType.IO2):
        yield from _price_provisioned_iops(resource, size, many, pricing)
    elif kind is VolumeType.IO2A or (
        kind is VolumeType.GP3A and (size.iops or size.throughput_mibps)
    ):
        yield price_line(
            resource,
            Charge.VOLUME_IOPS,
            description=f"{kind} provisioned performance",
            factors=many,
            unit="IOPS-month",
            quote=MissingPrice(f"the IOPS and throughput rates of {kind} are not known"),
        )


def _unknown_volume_line(resource: Resource, size: DiskSize, many: tuple[Factor, ...]) -> Line:
    name = printable(size.unknown_type or "")
    return price_line(
        resource,
        Charge.VOLUME_STORAGE,
        description=f"EBS {name}, {size.size_gib} GiB",
        factors=(*many, Factor(size.size_gib, "GiB")),
        unit="GB-month",
        quote=MissingPrice(
            f'unknown volume type "{name}": correct it in the imported file, or upgrade '
            "k8s-advisor if `aws ec2 create-volume help` lists it"
        ),
    )


def _price_gp3_iops_and_throughput(
    resource: Resource, size: DiskSize, many: tuple[Factor, ...], pricing: PricingContext
) -> Iterator[Line]:
    rate = pricing.rates
    iops = (size.iops or 0) - rate.gp3_iops
    if iops > 0:
        yield price_line(
            resource,
            Charge.VOLUME_IOPS,
            f"IOPS above {rate.gp3_iops}",
            (*many, Factor(Decimal(iops), "IOPS")),
            "IOPS-month",
            rate.of(Charge.VOLUME_IOPS, VolumeType.GP3),
        )
    throughput = (size.throughput_mibps or 0) - rate.gp3_throughput
    if throughput > 0:
        yield price_line(
            resource,
            Charge.VOLUME_THROUGHPUT,
            f"throughput above {rate.gp3_throughput} MiB/s",
            (*many, Factor(Decimal(throughput), "MiB/s")),
            "MiB/s-month",
            rate.of(Charge.VOLUME_THROUGHPUT, VolumeType.GP3),
        )


def _price_provisioned_iops(
    resource: Resource, size: DiskSize, many: tuple[Factor, ...], pricing: PricingContext
) -> Iterator[Line]:
    """Yield the charges for all io1 or io2 IOPS. io2 has three price tiers per volume."""
    rate = pricing.rates
    if size.iops is None:
        yield price_line(
            resource,
            Charge.VOLUME_IOPS,
            f"{size.type} IOPS",
            many,
            "IOPS-month",
            MissingPrice(f"IOPS is not set for the {size.type} volumes"),
        )
        return
    iops = Decimal(size.iops)
    variants: tuple[str, ...] = (VolumeType.IO1,)
    shares = [iops]
    if size.type is VolumeType.IO2:
        variants, shares = (
            (FIRST, SECOND, THIRD),
            split_across_tiers(Decimal(0), iops, rate.io2_bounds),
        )
    for variant, share in zip(variants, shares, strict=True):
        if share:
            yield price_line(
                resource,
                Charge.VOLUME_IOPS,
                f"{size.type} IOPS",
                (*many, Factor(share, "IOPS")),
                "IOPS-month",
                rate.of(Charge.VOLUME_IOPS, variant),
            )
