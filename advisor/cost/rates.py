"""Looks up and caches the unit prices of one Region."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from functools import lru_cache
from typing import Final

from advisor.catalog import Catalog, Price, PriceLayer, Provenance, ProvenanceKind, RegionPriceBook
from advisor.catalog.prices import SpotRange, apply_negotiated_discount
from advisor.cost.charges import (
    ALLOWANCES,
    AUTO_MODE_ITEM,
    AUTO_MODE_RATIO,
    INCLUDED,
    TARIFFS,
    Charge,
)
from advisor.cost.estimated_rates import (
    NO_UPFRONT,
    Discount,
    basis_of,
    estimate_on_demand,
    estimate_reserved_discount,
    estimate_spot_discount,
    label_estimate,
)
from advisor.cost.lines import MissingPrice, Quote
from advisor.errors import find_similar_names
from advisor.model.vocabulary import Purchase

COMMITMENT_YEARS: Final = {
    Purchase.SAVINGS_PLAN_1Y: 1,
    Purchase.SAVINGS_PLAN_3Y: 3,
    Purchase.COMMITTED_1Y: 1,
    Purchase.COMMITTED_3Y: 3,
    Purchase.COMPUTE_SAVINGS_PLAN_1Y: 1,
    Purchase.COMPUTE_SAVINGS_PLAN_3Y: 3,
}
PURCHASE_NAMES: Final = {
    Purchase.SAVINGS_PLAN_1Y: "1-year EC2 Instance Savings Plan",
    Purchase.SAVINGS_PLAN_3Y: "3-year EC2 Instance Savings Plan",
    Purchase.COMMITTED_1Y: "1-year Reserved Instance",
    Purchase.COMMITTED_3Y: "3-year Reserved Instance",
    Purchase.COMPUTE_SAVINGS_PLAN_1Y: "1-year Compute Savings Plan",
    Purchase.COMPUTE_SAVINGS_PLAN_3Y: "3-year Compute Savings Plan",
}
_INSTANCE_PLANS: Final = frozenset({Purchase.SAVINGS_PLAN_1Y, Purchase.SAVINGS_PLAN_3Y})
_COMPUTE_PLANS: Final = frozenset(
    {Purchase.COMPUTE_SAVINGS_PLAN_1Y, Purchase.COMPUTE_SAVINGS_PLAN_3Y}
)
SAVINGS_PLANS: Final = _INSTANCE_PLANS | _COMPUTE_PLANS
_UPPER_BOUND: Final = "On-Demand price as an upper bound"
_PERCENT = Decimal(100)
_DIGITS = Decimal("1e-12")


class RegionRates:
    """The prices of one Region, with the baselines and tier limits that apply to them.

    ``bounds`` and ``io2_bounds`` hold the upper limit of each price tier except the unlimited last.
    """

    __slots__ = (
        "_auto_mode", "_catalog", "_machines", "_prices", "_tariffs", "bounds", "gp3_iops",
        "gp3_throughput", "hours", "io2_bounds", "region",
    )  # fmt: skip

    def __init__(self, prices: RegionPriceBook, catalog: Catalog) -> None:
        def number(key: str) -> Decimal:
            return catalog.limit(key).number

        self.region = prices.name
        self.hours = number("time.hours_per_month")
        self.gp3_iops = catalog.limit("gp3.base_iops").integer
        self.gp3_throughput = catalog.limit("gp3.base_throughput_mibps").integer
        self.io2_bounds = (number("io2.tier1_iops"), number("io2.tier2_iops"))
        self.bounds = {
            Charge.INTERNET_DATA: compute_tier_bounds(
                number("internet_egress.free_gb"),
                number("internet_egress.tier1_gb"),
                number("internet_egress.tier2_gb"),
                number("internet_egress.tier3_gb"),
            ),
            Charge.ENDPOINT_DATA: compute_tier_bounds(
                number("interface_endpoint.tier1_gb"), number("interface_endpoint.tier2_gb")
            ),
            Charge.RUNTIME_MONITORING: (number("runtime_monitoring.tier1_vcpus"),),
            **{charge: (number(limit),) for charge, limit in ALLOWANCES.items()},
        }
        self.bounds[Charge.METRIC_SAMPLES] += (number("prometheus.tier1_samples"),)
        self._prices = prices
        self._catalog = catalog
        self._tariffs: dict[tuple[Charge, str], Quote] = {}
        self._machines: dict[tuple[str, Purchase, bool], Quote] = {}
        self._auto_mode: dict[str, Quote] = {}

    def of(self, charge: Charge, variant: str = "") -> Quote:
        """Return the list price of a charge."""
        key = (charge, variant)
        quote = self._tariffs.get(key)
        if quote is None:
            quote = self._tariffs[key] = self._look_up_list_price(charge, variant)
        return quote

    def to_region(self, region: str) -> Quote:
        """Return the price of a GB sent to another region."""
        return self._prices.inter_region(region) or self.of(Charge.INTER_REGION_DATA)

    def machine(
        self, instance_type: str, purchase: Purchase = Purchase.ON_DEMAND, *, spot: bool = False
    ) -> Quote:
        """Return the hourly price of an instance. ``spot`` overrides ``purchase``."""
        key = (instance_type, purchase, spot)
        quote = self._machines.get(key)
        if quote is None:
            quote = self._machines[key] = self._machine(instance_type, purchase, spot=spot)
        return quote

    def spot_range(self, instance_type: str) -> SpotRange | None:
        """Return the low and high hourly Spot price, or None if no range is known."""
        return self._prices.spot_range(instance_type)

    def interruption(self, instance_type: str) -> str:
        """Return the dated Spot interruption frequency of an instance type, or "" if unknown."""
        discount = self._prices.spot(instance_type)
        if discount is None or not discount.interruption:
            return ""
        when = discount.interruption_as_of or "undated"
        return f"{discount.interruption} interrupted per month ({when})"

    def auto_mode(self, instance_type: str) -> Quote:
        """Return the hourly EKS Auto Mode fee, which is the same for all purchase options."""
        quote = self._auto_mode.get(instance_type)
        if quote is None:
            quote = self._auto_mode[instance_type] = self._auto_mode_fee(instance_type)
        return quote

    def windows(self, instance_type: str) -> Quote:
        """Return the Windows Server license price per vCPU-hour, for any purchase option."""
        facts = self._catalog.instance_type(instance_type)
        if facts is None or facts.burstable:  # burstable types are priced per size
            return self._missing_price(f"the Windows license price for {instance_type}")
        fact = self._catalog.limit("windows.license_usd_per_vcpu_hour")
        return Price(fact.key, fact.number, fact.unit, fact.provenance)

    def _look_up_list_price(self, charge: Charge, variant: str) -> Quote:
        tariff = TARIFFS.get((charge, variant))
        if variant == INCLUDED and charge in ALLOWANCES:
            free = self._catalog.limit(ALLOWANCES[charge])
            return Price(free.key, Decimal(0), free.unit, free.provenance)
        if tariff is None:
            return self._missing_price(f"the price of {charge} {variant}".rstrip())
        return self._prices.service(tariff.service, tariff.item) or self._missing_price(
            f"{tariff.service}/{tariff.item}"
        )

    def _machine(self, instance_type: str, purchase: Purchase, *, spot: bool) -> Quote:
        listed = self._list_price(instance_type)
        if listed is None:
            return self._explain_missing_instance(instance_type)
        if spot:
            # Negotiated discounts do not apply to Spot.
            return _apply_discount(
                listed, self._spot_discount(instance_type), "spot", ProvenanceKind.SPOT
            )
        on_demand = listed
        if negotiated := self._catalog.discounts.get("ec2"):
            on_demand = label_estimate(
                apply_negotiated_discount(listed, negotiated), basis_of(listed)
            )
        if purchase == Purchase.ON_DEMAND:
            return on_demand
        return self._price_commitment(instance_type, purchase, on_demand)

    def _list_price(self, instance_type: str) -> Price | None:
        listed = self._prices.list_on_demand(instance_type)
        return listed or estimate_on_demand(instance_type, self._prices, self._catalog)

    def _spot_discount(self, instance_type: str) -> Discount | None:
        if known := self._prices.spot(instance_type):
            return Discount(Decimal(known.savings_percent), known.provenance)
        return estimate_spot_discount(instance_type, self._prices, self._catalog)

    def _price_commitment(self, instance_type: str, purchase: Purchase, on_demand: Price) -> Price:
        kind = (
            ProvenanceKind.AGREED
            if on_demand.provenance.kind is ProvenanceKind.AGREED
            else ProvenanceKind.DERIVED
        )
        if published := self._savings_plan_discount(instance_type, purchase):
            return _apply_discount(on_demand, published, purchase, kind)
        discount = self._reserved_discount(instance_type, COMMITMENT_YEARS[purchase])
        if purchase in _INSTANCE_PLANS:
            kind = ProvenanceKind.ASSUMED  # AWS prices these like Standard Reserved Instances.
        elif purchase in _COMPUTE_PLANS and discount is not None:
            discount = self._estimate_compute_plan(discount)
        return _apply_discount(on_demand, discount, purchase, kind)

    def _savings_plan_discount(self, instance_type: str, purchase: Purchase) -> Discount | None:
        known = None
        if purchase in _COMPUTE_PLANS:
            known = self._prices.compute_savings_plan(instance_type, COMMITMENT_YEARS[purchase])
        elif purchase in _INSTANCE_PLANS:
            known = self._prices.instance_savings_plan(instance_type, COMMITMENT_YEARS[purchase])
        return Discount(known.discount_percent, known.provenance) if known else None

    def _reserved_discount(self, instance_type: str, years: int) -> Discount | None:
        if known := self._prices.commitment_of(instance_type, years, NO_UPFRONT):
            return Discount(known.discount_percent, known.provenance)
        return estimate_reserved_discount(instance_type, years, self._prices, self._catalog)

    def _estimate_compute_plan(self, reserved: Discount) -> Discount:
        ratio = self._catalog.limit("savings_plan.compute_to_reserved_ratio").number
        percent = max(Decimal(0), _PERCENT - (_PERCENT - reserved.percent) * ratio)
        bases = (reserved.basis, f"{ratio} x the Reserved Instance rate")
        return Discount(percent, reserved.provenance, "; ".join(filter(None, bases)))

    def _auto_mode_fee(self, instance_type: str) -> Quote:
        exact = self._prices.service("EKS", AUTO_MODE_ITEM.format(instance_type=instance_type))
        if exact is not None:
            return exact
        listed, facts = self._list_price(instance_type), self._catalog.instance_type(instance_type)
        group = "g" if facts and facts.family.startswith("g") else "cpu"
        ratio = self._prices.service("EKS", AUTO_MODE_RATIO[group])
        if listed is None or facts is None or ratio is None:
            return self._missing_price(f"the Auto Mode fee for {instance_type}")
        kind = (
            ProvenanceKind.AGREED
            if ratio.provenance.kind is ProvenanceKind.AGREED
            else ProvenanceKind.DERIVED
        )
        origin = _combine_provenance(ratio.provenance, listed.provenance, kind)
        fee = Price(f"EKS/auto_mode/{instance_type}", ratio.usd * listed.usd, "hour", origin)
        borrowed = facts.accelerator_kind and group == "cpu"
        basis = "Auto Mode fee ratio of instances without accelerators" if borrowed else ""
        return label_estimate(fee, basis_of(listed), basis)

    def _explain_missing_instance(self, instance_type: str) -> MissingPrice:
        missing = self._missing_price(f"the On-Demand price for {instance_type}")
        if self._catalog.instance_type(instance_type) is None:
            similar = find_similar_names(instance_type, self._catalog.instance_type_names())
            guess = f" (did you mean {similar[0]}?)" if similar else ""
            return missing._replace(reason=f'instance type "{instance_type}" is unknown{guess}')
        if self._prices.offered_in(instance_type) == frozenset():
            return missing._replace(reason=f"{instance_type} is not offered in {self.region}")
        return missing

    def _missing_price(self, what: str) -> MissingPrice:
        command = f"k8s-advisor prices refresh --region {self.region}"
        if not self._prices.service_keys():
            return MissingPrice(f'no prices are available for Region "{self.region}"', command)
        return MissingPrice(f"the price data does not include {what} in {self.region}", command)


@lru_cache(maxsize=64)
def get_region_rates(prices: RegionPriceBook, catalog: Catalog) -> RegionRates:
    """Return the rates of a Region, shared by all estimates that use the same price data."""
    return RegionRates(prices, catalog)


def compute_tier_bounds(*widths: Decimal) -> tuple[Decimal, ...]:
    """Return the upper limit of each tier, given the tier widths."""
    ends: list[Decimal] = []
    for width in widths:
        ends.append(width + (ends[-1] if ends else 0))
    return tuple(ends)


def split_across_tiers(
    start: Decimal, amount: Decimal, bounds: tuple[Decimal, ...]
) -> list[Decimal]:
    """Split ``amount`` across price tiers, given that ``start`` has already been used."""
    found = []
    floor, end = Decimal(0), start + amount
    for bound in bounds:
        found.append(max(Decimal(0), min(end, bound) - max(start, floor)))
        floor = bound
    found.append(max(Decimal(0), end - max(start, floor)))
    return found


def mark_price_assumed(quote: Quote) -> Quote:
    """Return ``quote`` with its provenance marked as assumed."""
    if isinstance(quote, MissingPrice):
        return quote
    return replace(quote, provenance=replace(quote.provenance, kind=ProvenanceKind.ASSUMED))


def _apply_discount(
    base: Price, discount: Discount | None, option: str, kind: ProvenanceKind
) -> Price:
    """Return the rate of a purchase option; without a known discount, `base` as an upper bound."""
    key = f"{base.key}/{option}"
    if discount is None:
        return label_estimate(replace(base, key=key), basis_of(base), _UPPER_BOUND)
    usd = (base.usd * (_PERCENT - discount.percent) / _PERCENT).quantize(_DIGITS).normalize()
    price = Price(
        key, usd, base.unit, _combine_provenance(discount.provenance, base.provenance, kind)
    )
    return label_estimate(price, basis_of(base), discount.basis)


def _combine_provenance(factor: Provenance, base: Provenance, kind: ProvenanceKind) -> Provenance:
    """Combine two provenances: both sources, the older date and the lower layer."""
    dates = (factor.as_of, base.as_of)
    as_of = min(dates) if all(dates) else ""
    layer = min(factor.layer, base.layer, key=list(PriceLayer).index)
    if (
        kind is ProvenanceKind.SPOT
    ):  # A Spot price is as old as its observation, not as the list price.
        as_of, layer = factor.as_of, factor.layer
    if ProvenanceKind.ESTIMATED in (factor.kind, base.kind):
        kind = ProvenanceKind.ESTIMATED
    return Provenance(f"{base.source}; {factor.source}", as_of, kind, layer)
