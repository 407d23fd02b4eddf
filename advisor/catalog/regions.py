"""Per-region prices and instance offerings, with coverage and change summaries."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property, partial
from typing import Any, Final, NamedTuple

from advisor.catalog.freshness import is_stale
from advisor.catalog.prices import (
    Commitment,
    Price,
    PriceLayer,
    Provenance,
    ProvenanceKind,
    RefreshedPrices,
    SavingsPlan,
    SpotDiscount,
    SpotRange,
    apply_negotiated_discount,
    inter_region_item,
)

_INTERRUPTION_DATE = re.compile(r"interruption range.*?(\d{4}-\d{2}-\d{2})")
"""Matches the interruption data's date in a source, if it differs from the price date."""
_DIRECTION = re.compile(r"north|south|east|west|central")
_USD_REGION = re.compile(rf"(?!cn-)(?:[a-z]{{2}}|us-gov)-(?:{_DIRECTION.pattern}){{1,2}}-[1-9]")


class ServicePrices:
    """Prices of everything that is not an instance hour, by ``service/item``."""

    __slots__ = ("_built", "_rows", "_sources")

    def __init__(self, document: Mapping[str, Any]) -> None:
        self._rows: dict[str, list[Any]] = document["services"]
        self._sources = _parse_source_provenances(document)
        self._built: dict[str, Price] = {}

    def get(self, key: str) -> Price | None:
        price = self._built.get(key)
        if price is None and (row := self._rows.get(key)) is not None:
            usd, unit, source = row
            price = self._built[key] = Price(key, Decimal(usd), unit, self._sources[source])
        return price

    def keys(self) -> frozenset[str]:
        return frozenset(self._rows)


class InstanceTables(NamedTuple):
    """The tables of a ``data/regions`` document with a row for each instance type or family."""

    on_demand: Mapping[str, list[Any]]
    spot: Mapping[str, list[Any]]
    commitments: Mapping[str, list[Any]]
    savings_plans: Mapping[str, list[Any]]
    offerings: Mapping[str, int]

    @classmethod
    def from_document(cls, document: Mapping[str, Any]) -> InstanceTables:
        """Take the tables from a region's document. Not every region has Savings Plans."""
        return cls(
            document["on_demand"],
            document["spot"],
            document["commitments"],
            document.get("savings_plans", {}),
            document["offerings"],
        )


class RegionPriceBook:
    """Prices and instance offerings for one region. None means unknown, never zero.

    Refreshed prices override bundled ones. A price's ``provenance.layer`` identifies which was
    used.
    """

    name: str
    zone_ids: tuple[str, ...]

    def __init__(
        self,
        document: Mapping[str, Any],
        everywhere: ServicePrices,
        refreshed: Sequence[RefreshedPrices] = (),
        discounts: Mapping[str, Decimal] | None = None,
        previous: Callable[[], Mapping[str, frozenset[str]]] = dict,
        *,
        read_again: Callable[[], Mapping[str, Any]] | None = None,
    ) -> None:
        """Combine a ``data/regions`` document with the global prices in ``everywhere``.

        ``refreshed`` layers take precedence over both, in order. ``discounts`` are fractions keyed
        by lowercase service (``ec2``, ``ebs``) and do not apply to Spot. ``previous`` returns
        offerings for previous-generation types, which ``document`` omits.

        With ``read_again``, which returns the same document, the instance tables are read when they
        are first needed. They take 0.8 MB, and a region that only stores backups needs none.
        """
        self.name = document["region"]
        self._refreshed = refreshed
        self._discounts = discounts or {}
        self._agreed: dict[str, Price] = {}
        self._sources = _parse_source_provenances(document)
        self._everywhere = everywhere
        self._services = ServicePrices(document)
        self._read_document = read_again or partial(dict, document)
        self._zone_sets = [frozenset(zones) for zones in document["zone_sets"]]
        self._previous = previous
        self._prices: dict[str, Price] = {}
        self.zone_ids = tuple(sorted(frozenset().union(*self._zone_sets)))

    @cached_property
    def _tables(self) -> InstanceTables:
        return InstanceTables.from_document(self._read_document())

    @classmethod
    def unknown(cls, name: str) -> RegionPriceBook:
        """Return an empty price book for an unknown region."""
        document = empty_region_document(name)
        return cls(document, ServicePrices(document))

    def on_demand(self, instance_type: str) -> Price | None:
        """Return the hourly Linux shared-tenancy price, minus any negotiated discount."""
        price = self.list_on_demand(instance_type)
        return self._less_discount("ec2", price) if self._discounts and price else price

    def list_on_demand(self, instance_type: str) -> Price | None:
        """Return the hourly On-Demand list price, without discounts."""
        price = self._prices.get(instance_type)
        if price is None:
            price = self._newest_on_demand(instance_type)
            if price is not None:
                self._prices[instance_type] = price
        return price

    def spot(self, instance_type: str) -> SpotDiscount | None:
        """The typical saving against On-Demand and the interruption range, for Linux."""
        known = self._bundled_spot(instance_type)
        listed, zones = self.list_on_demand(instance_type), self.spot_by_zone(instance_type)
        if listed is None or not zones or not listed.usd:
            return known
        average = sum((price.usd for price in zones.values()), Decimal(0)) / len(zones)
        savings = max(0, round(100 * (1 - average / listed.usd)))
        origin = next(iter(zones.values())).provenance
        if known is None or not known.interruption:
            return SpotDiscount(savings, "", origin)
        source = f"{origin.source}; interruption range: {known.provenance.source}"
        return SpotDiscount(
            savings,
            known.interruption,
            Provenance(source, origin.as_of, origin.kind, PriceLayer.LIVE),
            known.interruption_as_of,
        )

    def spot_range(self, instance_type: str) -> SpotRange | None:
        """The range around the typical Spot price; None if only an average is known.

        The low end is the cheapest AZ. The high end is the most expensive AZ if prices were read
        per AZ, and otherwise an estimate that is capped at the On-Demand price.
        """
        discount, listed = self.spot(instance_type), self.list_on_demand(instance_type)
        if discount is None or listed is None:
            return None
        ends = [price.usd for price in self.spot_by_zone(instance_type).values()]
        if not ends:
            _, _, *cells, _ = self._tables.spot[instance_type]
            ends = [Decimal(usd) for usd in cells]
        if not ends:
            return None
        # The saving is in whole percent, which can put the typical price just outside the ends.
        typical = listed.usd * (100 - discount.savings_percent) / 100
        return SpotRange(min(typical, *ends), max(typical, *ends))

    def spot_by_zone(self, instance_type: str) -> Mapping[str, Price]:
        """Return the last refreshed Spot prices by AZ ID; empty if never refreshed.

        The ID is empty if AWS did not map AZ names to IDs.
        """
        found = (layer.spot(instance_type) for layer in self._refreshed)
        return next((zones for zones in found if zones), {})

    def commitment(self, family: str, years: int, payment: str) -> Commitment | None:
        """Discount of a standard Reserved Instance.

        ``family`` as in ``m5``; ``years`` 1 or 3; ``payment`` ``all_upfront`` or ``no_upfront``.
        """
        row = self._tables.commitments.get(f"{family}/{years}/{payment}")
        if row is None:
            return None
        discount, source = row
        return Commitment(Decimal(discount), years, payment, self._sources[source])

    def commitment_of(self, instance_type: str, years: int, payment: str) -> Commitment | None:
        """Return an instance type's refreshed Reserved Instance discount, or its family's."""
        listed = self.list_on_demand(instance_type)
        for layer in self._refreshed:
            reserved = layer.reserved(instance_type, years, payment)
            if reserved is not None and listed is not None and 0 < reserved.usd < listed.usd:
                percent = 100 * (1 - reserved.usd / listed.usd)
                return Commitment(percent, years, payment, reserved.provenance)
        return self.commitment(instance_type.partition(".")[0], years, payment)

    def compute_savings_plan(self, instance_type: str, years: int) -> Commitment | None:
        """The discount of a No Upfront Compute Savings Plan; None if AWS's rate is not known."""
        return self._savings_plan(instance_type, years, SavingsPlan.COMPUTE)

    def instance_savings_plan(self, instance_type: str, years: int) -> Commitment | None:
        """The discount of a No Upfront EC2 Instance Savings Plan; None if the rate is not known."""
        return self._savings_plan(instance_type, years, SavingsPlan.EC2_INSTANCE)

    def _savings_plan(self, instance_type: str, years: int, plan: SavingsPlan) -> Commitment | None:
        listed = self.list_on_demand(instance_type)
        for layer in self._refreshed:
            rate = layer.savings_plan(instance_type, years, plan)
            if rate is not None and listed is not None and 0 < rate.usd <= listed.usd:
                percent = 100 * (1 - rate.usd / listed.usd)
                return Commitment(percent, years, "no_upfront", rate.provenance)
        row = self._tables.savings_plans.get(f"{instance_type.partition('.')[0]}/{years}/{plan}")
        if row is None:
            return None
        discount, source = row
        return Commitment(Decimal(discount), years, "no_upfront", self._sources[source])

    def inter_region(self, destination: str) -> Price | None:
        """The price of a GB sent to another region: that route's rate, else the usual rate."""
        route = self.service("DataTransfer", inter_region_item(self.name, destination))
        return route or self.service("DataTransfer", "inter_region_gb")

    def service(self, service: str, item: str) -> Price | None:
        """Return a service price minus any negotiated discount. Regional overrides global."""
        price = self._list_service(f"{service}/{item}")
        return self._less_discount(service.lower(), price) if self._discounts and price else price

    def _list_service(self, key: str) -> Price | None:
        for layer in self._refreshed:
            price = layer.service(key)
            if price is not None:
                return price
        return self._services.get(key) or self._everywhere.get(key)

    def service_keys(self) -> frozenset[str]:
        """Every ``service/item`` with a price here."""
        refreshed = (layer.service_keys() for layer in self._refreshed)
        return (self._services.keys() | self._everywhere.keys()).union(*refreshed)

    def priced_instance_types(self) -> tuple[str, ...]:
        """Return the sorted instance types that have an On-Demand price in this region."""
        if not self._refreshed:
            return tuple(self._tables.on_demand)
        refreshed = (layer.instance_types() for layer in self._refreshed)
        return tuple(sorted(frozenset(self._tables.on_demand).union(*refreshed)))

    def spot_instance_types(self) -> frozenset[str]:
        """Instance types with a Spot price here."""
        return frozenset(self._tables.spot).union(
            *(layer.spot_types() for layer in self._refreshed)
        )

    def offered_in(self, instance_type: str) -> frozenset[str] | None:
        """Return the AZ IDs that offer an instance type; empty if the region does not offer it.

        Return None if unknown: the region has no offerings data, or the type has a list price but
        no offering.
        """
        if not self._tables.offerings:
            return None
        zone_set = self._tables.offerings.get(instance_type)
        if zone_set is not None:
            return self._zone_sets[zone_set]
        if instance_type in (previous := self._previous()):
            return previous[instance_type]
        price = self.list_on_demand(instance_type)
        listed = price is not None and price.provenance.kind is ProvenanceKind.LIST
        return None if listed else frozenset()

    def zone_id(self, zone: str) -> str | None:
        """Return ``zone`` if it is an AZ ID in this region, otherwise None.

        AZ names (``us-east-1a``) map to different IDs in each account and cannot be resolved
        offline.
        """
        return zone if self._is_zone_id(zone) else None

    def _newest_on_demand(self, instance_type: str) -> Price | None:
        for layer in self._refreshed:
            price = layer.on_demand(instance_type)
            if price is not None:
                return price
        row = self._tables.on_demand.get(instance_type)
        if row is None:
            return None
        usd, source = row
        return Price(f"EC2/{instance_type}", Decimal(usd), "hour", self._sources[source])

    def _bundled_spot(self, instance_type: str) -> SpotDiscount | None:
        row = self._tables.spot.get(instance_type)
        if row is None:
            return None
        savings, interruption, *_, number = row
        origin = self._sources[number]
        dated = _INTERRUPTION_DATE.search(origin.source)
        when = ""
        if interruption:
            when = dated[1] if dated else origin.as_of
        return SpotDiscount(savings, interruption, origin, when)

    def _less_discount(self, service: str, price: Price) -> Price:
        discount = self._discounts.get(service)
        if not discount:
            return price
        known = self._agreed.get(price.key)
        if known is None:
            known = self._agreed[price.key] = apply_negotiated_discount(price, discount)
        return known

    def _is_zone_id(self, zone: str) -> bool:
        prefix, separator, number = zone.rpartition("-az")
        return bool(separator) and prefix == zone_id_prefix(self.name) and number.isdigit()


def empty_region_document(name: str) -> dict[str, Any]:
    """Return the content of a ``data/regions`` file without prices or offerings."""
    tables = ("services", "on_demand", "offerings", "spot", "commitments")
    return {"region": name, "sources": [], "zone_sets": [], **{table: {} for table in tables}}


def is_refreshable(region: str) -> bool:
    """Return whether a name has the form of a commercial or GovCloud region.

    AWS publishes USD prices for those. Checking the form, and not a list, lets users price a region
    that opened after this release.
    """
    return _USD_REGION.fullmatch(region) is not None


def is_govcloud(region: str) -> bool:
    """Return whether a region belongs to the AWS GovCloud (US) partition."""
    return region.startswith("us-gov-")


def zone_id_prefix(region: str) -> str:
    """Return a region's AZ ID prefix, such as ``apne1`` for ap-northeast-1."""
    area, *places, number = region.split("-")
    words = [word for place in places for word in _DIRECTION.findall(place) or [place]]
    return area + "".join(word[0] for word in words) + number


def _parse_source_provenances(document: Mapping[str, Any]) -> list[Provenance]:
    return [
        Provenance(text, as_of, ProvenanceKind(kind)) for text, as_of, kind in document["sources"]
    ]


NOTABLE_PERCENT: Final = Decimal(20)
"""Price changes above this percentage are rare and may indicate a parsing error."""


class PriceCoverage(NamedTuple):
    """Completeness and age of a region's price data.

    ``families`` maps each service to its (known, required) price counts. ``stale`` counts prices
    past their age limit, and ``undated`` counts those without a date. ``refreshed`` is the date of
    the newest refreshed price, if any.
    """

    region: str
    instance_types: int
    families: Mapping[str, tuple[int, int]]
    kinds: Mapping[ProvenanceKind, int]
    layers: Mapping[PriceLayer, int]
    stale: int
    undated: int
    refreshed: date | None
    stale_spot: int = 0
    """How many of the ``stale`` prices are Spot prices."""
    dates: Mapping[str, Mapping[str, int]] = {}
    """For each group of prices, how many have each date."""

    @property
    def known(self) -> int:
        """Known prices of services."""
        return sum(known for known, _ in self.families.values())

    @property
    def needed(self) -> int:
        """The number of service prices that a cost estimate can require."""
        return sum(needed for _, needed in self.families.values())


class UnitPriceChange(NamedTuple):
    """A price before and after a refresh."""

    before: Price
    after: Price

    @property
    def percent(self) -> Decimal | None:
        """The change in percent of the earlier price; None when that was zero."""
        if not self.before.usd:
            return None
        return (self.after.usd / self.before.usd - 1) * 100

    @property
    def notable(self) -> bool:
        """Whether the change is unusually large."""
        return self.percent is None or abs(self.percent) > NOTABLE_PERCENT


class RegionPriceDiff(NamedTuple):
    """The price changes from a refresh of one region, largest first."""

    region: str
    compared: int
    moves: tuple[UnitPriceChange, ...]
    new: tuple[Price, ...]


def measure_price_coverage(
    book: RegionPriceBook, needed: Collection[str], today: date
) -> PriceCoverage:
    """Summarize how well ``book`` covers instance types and the ``needed`` service keys."""
    families: dict[str, list[int]] = defaultdict(lambda: [0, 0])
    for key in sorted(needed):
        family, _, item = key.partition("/")
        families[family][0] += book.service(family, item) is not None
        families[family][1] += 1
    origins = [price.provenance for price in iter_region_prices(book)]
    spot = [found.provenance for found in map(book.spot, book.spot_instance_types()) if found]
    origins += spot
    refreshed = [o.as_of for o in origins if o.layer is not PriceLayer.BUNDLED and o.as_of]
    return PriceCoverage(
        region=book.name,
        instance_types=len(book.priced_instance_types()),
        families={family: (known, all_) for family, (known, all_) in families.items()},
        kinds=Counter(origin.kind for origin in origins),
        layers=Counter(origin.layer for origin in origins),
        stale=sum(is_stale(origin, today) for origin in origins),
        stale_spot=sum(is_stale(origin, today) for origin in spot),
        undated=sum(not origin.as_of for origin in origins),
        refreshed=date.fromisoformat(max(refreshed)) if refreshed else None,
        dates=_count_price_dates(book),
    )


def _count_price_dates(book: RegionPriceBook) -> dict[str, Counter[str]]:
    types = book.priced_instance_types()
    groups: dict[str, Iterable[Price | SpotDiscount | Commitment | None]] = {
        "On-Demand": map(book.on_demand, types),
        "Spot": map(book.spot, book.spot_instance_types()),
        "Reserved Instances": (book.commitment_of(name, 1, "no_upfront") for name in types),
        "Savings Plans": (book.compute_savings_plan(name, 1) for name in types),
        "Other services": (book.service(*key.split("/", 1)) for key in book.service_keys()),
    }
    return {
        group: Counter(price.provenance.as_of for price in prices if price)
        for group, prices in groups.items()
    }


def diff_region_prices(before: RegionPriceBook, after: RegionPriceBook) -> RegionPriceDiff:
    """Compare a region's prices before and after a refresh."""
    earlier = {price.key: price for price in iter_region_prices(before)}
    refreshed = [
        p for p in iter_region_prices(after) if p.provenance.layer is not PriceLayer.BUNDLED
    ]
    moves = [
        UnitPriceChange(earlier[price.key], price)
        for price in refreshed
        if price.key in earlier and earlier[price.key].usd != price.usd
    ]
    new = [price for price in refreshed if price.key not in earlier]
    return RegionPriceDiff(
        before.name,
        len(refreshed) - len(new),
        tuple(sorted(moves, key=_largest_change_sort_key)),
        tuple(new),
    )


def iter_region_prices(book: RegionPriceBook) -> Iterator[Price]:
    """Yield all prices in a region: On-Demand instances, then services."""
    for instance_type in book.priced_instance_types():
        price = book.on_demand(instance_type)
        if price is not None:
            yield price
    for key in sorted(book.service_keys()):
        price = book.service(*key.split("/", 1))
        if price is not None:
            yield price


def _largest_change_sort_key(move: UnitPriceChange) -> tuple[Decimal, str]:
    percent = move.percent
    return (-abs(percent) if percent is not None else Decimal("-Infinity"), move.after.key)
