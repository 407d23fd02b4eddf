"""Price and provenance types, and the reader for locally cached AWS prices.

Amounts are exact decimals in USD before tax. A refreshed price file covers one region. It has one
part per AWS query, each with a source and date::

    {"format": 1, "region": "eu-central-1", "parts": {"NAT": {
        "source": "AWS Price List API, AmazonEC2, published 2026-11-20", "as_of": "2026-11-22",
        "services": {"NAT/gateway_hour": ["0.052", "hour"]}, "on_demand": {}, "spot": {},
        "reserved": {}}}}

``on_demand`` maps an instance type to USD per hour. ``spot`` maps an instance type to USD per hour
by AZ ID (``""`` if the AZ is unknown). ``reserved`` maps type, years and payment option
(``m5.large/1/no_upfront``) to USD per hour, with upfront payments amortized. ``savings_plans`` maps
type, years and plan type (``m5.large/1/compute``) to the No Upfront rate.

EKS data is in the global file. ``versions`` maps a Kubernetes minor version to its release date,
its standard and extended support end dates, and ``default`` if new clusters use it. ``addons`` maps
an add-on and a minor version to the default and latest add-on versions.

This module only reads these files. `advisor.catalog.refresh` writes them.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from pathlib import Path
from typing import Any, Final, NamedTuple

_PAGE: Final = re.compile(r"\b(?:[a-z0-9-]+\.)+(?:com|io|dev|org|sh|date)\b(?:/[\w./#-]*\w)?")
_REPOSITORY: Final = re.compile(r"(?<![\w/.-])(?!EKS/)[A-Za-z0-9][A-Za-z0-9-]*/[A-Za-z][\w.-]*\w")
_AWS_PAGES: Final = {
    r"AWS (?:Price List API|offer file), (\w+)": (
        r"https://pricing.us-east-1.amazonaws.com/offers/v1.0/aws/\1/index.json"
    ),
    "AWS Savings Plans rates": "https://aws.amazon.com/savingsplans/compute-pricing/",
    "EC2 DescribeSpotPriceHistory": "https://aws.amazon.com/ec2/spot/pricing/",
}
"""The public page for each source that a refresh reads, by a pattern for the source text."""


class ProvenanceKind(StrEnum):
    """How a value was obtained, which indicates its reliability."""

    LIST = "list"
    """From a price list or a document that quotes one."""
    DERIVED = "derived"
    """Computed from published values, such as a regional ratio, a sum or a cost per hour."""
    SPOT = "spot average"
    """A variable price averaged over time or AZs."""
    ESTIMATED = "estimated"
    """A stand-in for a missing price, such as the discount of a sibling instance family."""
    AGREED = "agreed"
    """A price minus the negotiated AWS discount configured in the settings."""
    RECALLED = "recalled"
    """Unverified: from general knowledge, with no source document."""
    MEASURED = "measured"
    """Observed: an experiment or a dated event."""
    DOCUMENTED = "documented"
    """Stated in documentation or source code."""
    ASSUMED = "assumed"
    """A k8s-advisor modeling assumption."""
    CONTRACTUAL = "contractual"
    """From a service level agreement: a refund threshold, not a prediction."""


class PriceLayer(StrEnum):
    """The data layer that supplied a price. Later members override earlier ones."""

    BUNDLED = "bundled"
    """The snapshot that ships with k8s-advisor."""
    REFRESHED = "refreshed"
    """The AWS price list as cached locally by ``prices refresh``."""
    LIVE = "live"
    """Point-in-time Spot prices read with the user's AWS account."""


@dataclass(frozen=True, slots=True)
class Provenance:
    """The source of a value.

    ``as_of`` is an ISO date. It is shortened to a month or year if the day is unknown
    (``2026-05``), and empty for unverified values.
    """

    source: str
    as_of: str
    kind: ProvenanceKind
    layer: PriceLayer = PriceLayer.BUNDLED

    @property
    def link(self) -> str | None:
        """The URL of the web page or public repository that the source names, if any."""
        for pattern, url in _AWS_PAGES.items():
            if found := re.search(pattern, self.source):
                return found.expand(url)
        if page := _PAGE.search(self.source):
            return f"https://{page[0]}"
        if repository := _REPOSITORY.search(self.source):
            return f"https://github.com/{repository[0]}"
        return None


@dataclass(frozen=True, slots=True)
class Price:
    """A unit price: ``usd`` per ``unit``. ``key`` names it: ``NAT/gateway_hour``, ``EC2/m5.large``.

    A few EKS rows are fractions of another price (``EKS/auto_mode_ratio_cpu_families``); their
    unit says so.
    """

    key: str
    usd: Decimal
    unit: str
    provenance: Provenance


def inter_region_item(source: str, destination: str) -> str:
    """Return the DataTransfer item that prices a GB sent from one region to another."""
    return f"inter_region_gb_{source}_to_{destination}".replace("-", "_")


def apply_negotiated_discount(price: Price, discount: Decimal) -> Price:
    """Return ``price`` minus a fractional negotiated discount, noted in its source."""
    origin = price.provenance
    source = f"{origin.source} ({origin.kind.value}), minus {discount * 100:f}% negotiated discount"
    return replace(
        price,
        usd=price.usd * (1 - discount),
        provenance=replace(origin, source=source, kind=ProvenanceKind.AGREED),
    )


class SpotDiscount(NamedTuple):
    """Average Spot saving, in whole percent of the On-Demand price.

    ``interruption`` is the AWS monthly interruption frequency (``<5%``, ``5-10%``, ..., ``>20%``),
    or empty if unknown. AWS publishes it separately from prices, so it is dated by
    ``interruption_as_of``.
    """

    savings_percent: int
    interruption: str
    provenance: Provenance
    interruption_as_of: str = ""


class SpotRange(NamedTuple):
    """The low and high end of an instance type's Spot price in a region, in USD per hour."""

    low: Decimal
    high: Decimal


class SavingsPlan(StrEnum):
    """The Savings Plan types that cover EC2 instances."""

    COMPUTE = "compute"
    EC2_INSTANCE = "ec2_instance"


class Commitment(NamedTuple):
    """Discount of a standard Reserved Instance or a Savings Plan, in percent of On-Demand."""

    discount_percent: Decimal
    years: int
    payment: str
    provenance: Provenance


FORMAT: Final = 1

GLOBAL_REGION: Final = "global"
"""The pseudo-region for prices that are the same in all regions."""

_PRICE = re.compile(r"[0-9]{1,12}(\.[0-9]{1,18})?")
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")


class CorruptPriceFileError(ValueError):
    """A refreshed price file is unusable. Bundled prices are used instead."""


class RefreshedPrices:
    """Refreshed regional or global prices. Lookups return None for prices not refreshed."""

    __slots__ = (
        "_addons",
        "_built",
        "_on_demand",
        "_reserved",
        "_savings_plans",
        "_services",
        "_spot",
        "_versions",
    )

    def __init__(self, document: Mapping[str, Any]) -> None:
        """Index a document that has passed `find_document_error`."""
        self._services: dict[str, tuple[list[str], Provenance]] = {}
        self._on_demand: dict[str, tuple[str, Provenance]] = {}
        self._spot: dict[str, tuple[dict[str, str], Provenance]] = {}
        self._reserved: dict[str, tuple[str, Provenance]] = {}
        self._savings_plans: dict[str, tuple[str, Provenance]] = {}
        self._versions: dict[str, tuple[list[str], Provenance]] = {}
        self._addons: dict[str, Mapping[str, list[str]]] = {}
        self._built: dict[str, Price] = {}
        for part in document["parts"].values():
            origin = Provenance(
                part["source"], price_date(part), ProvenanceKind.LIST, PriceLayer.REFRESHED
            )
            moment = Provenance(part["source"], part["as_of"], ProvenanceKind.SPOT, PriceLayer.LIVE)
            self._services |= {key: (row, origin) for key, row in part["services"].items()}
            self._on_demand |= {name: (usd, origin) for name, usd in part["on_demand"].items()}
            self._spot |= {name: (zones, moment) for name, zones in part["spot"].items()}
            reserved = part.get("reserved", {}).items()
            self._reserved |= {name: (usd, origin) for name, usd in reserved}
            rates = part.get("savings_plans", {}).items()
            self._savings_plans |= {name: (usd, origin) for name, usd in rates}
            told = Provenance(
                part["source"], part["as_of"], ProvenanceKind.DOCUMENTED, PriceLayer.REFRESHED
            )
            versions = part.get("versions", {}).items()
            self._versions |= {minor: (days, told) for minor, days in versions}
            self._addons |= part.get("addons", {})

    def service(self, key: str) -> Price | None:
        """Return the price of a ``service/item`` key."""
        price = self._built.get(key)
        if price is None and (found := self._services.get(key)) is not None:
            (usd, unit), origin = found
            price = self._built[key] = Price(key, Decimal(usd), unit, origin)
        return price

    def on_demand(self, instance_type: str) -> Price | None:
        """Return the hourly On-Demand price for Linux with shared tenancy."""
        found = self._on_demand.get(instance_type)
        if found is None:
            return None
        usd, origin = found
        return Price(f"EC2/{instance_type}", Decimal(usd), "hour", origin)

    def spot(self, instance_type: str) -> Mapping[str, Price]:
        """Return Spot prices by AZ ID; empty if not refreshed or not offered."""
        found = self._spot.get(instance_type)
        if found is None:
            return {}
        zones, origin = found
        key = f"EC2/{instance_type}/spot"
        return {zone: Price(key, Decimal(usd), "hour", origin) for zone, usd in zones.items()}

    def reserved(self, instance_type: str, years: int, payment: str) -> Price | None:
        """Return the hourly Standard Reserved Instance price, with upfront payment amortized."""
        name = f"{instance_type}/{years}/{payment}"
        found = self._reserved.get(name)
        if found is None:
            return None
        usd, origin = found
        return Price(f"EC2/{name}", Decimal(usd), "hour", origin)

    def savings_plan(self, instance_type: str, years: int, plan: SavingsPlan) -> Price | None:
        """The No Upfront Savings Plan rate of an instance type, in USD per hour."""
        name = f"{instance_type}/{years}/{plan}"
        found = self._savings_plans.get(name)
        if found is None:
            return None
        usd, origin = found
        return Price(f"EC2/{name}", Decimal(usd), "hour", origin)

    def eks_versions(self) -> Mapping[str, tuple[list[str], Provenance]]:
        """Return the raw EKS version rows, keyed by Kubernetes minor version."""
        return self._versions

    def eks_addon(self, name: str, minor: str) -> str | None:
        """Return the default version of an EKS add-on for a Kubernetes minor version."""
        default, _ = self._addons.get(name, {}).get(minor, ("", ""))
        return default or None

    def service_keys(self) -> frozenset[str]:
        """Every ``service/item`` of this layer."""
        return frozenset(self._services)

    def instance_types(self) -> frozenset[str]:
        """Every type with an on-demand price in this layer."""
        return frozenset(self._on_demand)

    def spot_types(self) -> frozenset[str]:
        """Every type with a spot price in this layer."""
        return frozenset(self._spot)


def price_date(part: Mapping[str, Any]) -> str:
    """Return the last day on which the prices of a part are known to hold; empty if unknown."""
    read_on: str = part["as_of"]
    published: str = part.get("published", "")
    return min(read_on, published) if part.get("mirrored") else read_on


def refreshed_prices_path(folder: Path, region: str) -> Path:
    """Return the path of a region's refreshed price file in ``folder``."""
    return folder / f"{region}.json"


def load_refreshed_prices(path: Path) -> RefreshedPrices | None:
    """Load a refreshed price file, or return None if it does not exist.

    Raises:
        CorruptPriceFileError: the file exists but is unusable.
    """
    document = load_price_document(path)
    return None if document is None else RefreshedPrices(document)


def load_price_document(path: Path) -> dict[str, Any] | None:
    """Load and validate a price file, or return None if missing. Raises CorruptPriceFileError."""
    try:
        document = json.loads(path.read_bytes())
    except (FileNotFoundError, NotADirectoryError):
        return None
    except (OSError, ValueError, RecursionError) as error:
        raise CorruptPriceFileError(f"Cannot read {path}: {error}") from None
    problem = find_document_error(document, path.stem)
    if problem:
        raise CorruptPriceFileError(f"The price file {path} is corrupt: {problem}")
    found: dict[str, Any] = document
    return found


def find_document_error(document: Any, region: str) -> str:
    """Return the first validation error in a refreshed price document, or an empty string.

    The whole document is validated up front, so a malformed price cannot crash or distort a cost
    estimate.
    """
    if not isinstance(document, dict) or document.get("format") != FORMAT:
        return f"expected a price file with format version {FORMAT}"
    if document.get("region") != region or not isinstance(document.get("parts"), dict):
        return f"the file has no prices for {region}"
    return next(
        (f"section {name!r}: {wrong}" for name, wrong in _iter_part_errors(document["parts"])), ""
    )


def _iter_part_errors(parts: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for name, part in parts.items():
        wrong = find_part_error(part)
        if wrong:
            yield name, wrong


def find_part_error(part: Any) -> str:
    """Return the first validation error in a part, or an empty string."""
    if not isinstance(part, dict):
        return "expected a JSON object"
    if not isinstance(part.get("source"), str) or not _is_iso_date(part.get("as_of")):
        return "missing or invalid source or as_of date"
    if part.get("published", "") != "" and not _is_iso_date(part["published"]):
        return "invalid publication date"
    for table, good in _ROW_VALIDATORS.items():
        rows = part.get(table, {} if table in _OPTIONAL_TABLES else None)
        if not isinstance(rows, dict):
            return f"missing or invalid {table} table"
        for key, row in rows.items():
            if not good(row):
                return f"invalid {table} entry {key!r}"
    return ""


def _is_iso_date(text: object) -> bool:
    if not isinstance(text, str) or _DAY.fullmatch(text) is None:
        return False
    try:
        date.fromisoformat(text)
    except ValueError:
        return False
    return True


def _is_valid_price_string(row: object) -> bool:
    return isinstance(row, str) and _PRICE.fullmatch(row) is not None


def _is_valid_service_row(row: object) -> bool:
    return (
        isinstance(row, list)
        and len(row) == 2
        and _is_valid_price_string(row[0])
        and isinstance(row[1], str)
    )


def _is_valid_spot_row(row: object) -> bool:
    return (
        isinstance(row, dict)
        and bool(row)
        and all(_is_valid_price_string(usd) for usd in row.values())
    )


def _is_valid_eks_version_row(row: object) -> bool:
    return (
        isinstance(row, list)
        and len(row) == 4
        and all(day == "" or _is_iso_date(day) for day in row[:3])
        and row[3] in ("", "default")
    )


def _is_valid_addon_row(row: object) -> bool:
    return isinstance(row, dict) and all(
        isinstance(each, list) and len(each) == 2 and all(isinstance(text, str) for text in each)
        for each in row.values()
    )


_ROW_VALIDATORS: Final = {
    "services": _is_valid_service_row,
    "on_demand": _is_valid_price_string,
    "spot": _is_valid_spot_row,
    "reserved": _is_valid_price_string,
    "savings_plans": _is_valid_price_string,
    "versions": _is_valid_eks_version_row,
    "addons": _is_valid_addon_row,
}
_OPTIONAL_TABLES: Final = frozenset({"reserved", "savings_plans", "versions", "addons"})
"""Tables that files written by earlier versions lack."""
