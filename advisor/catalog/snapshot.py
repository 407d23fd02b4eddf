"""The catalog: a dated snapshot of reference data, loaded lazily from disk."""

from __future__ import annotations

import json
from collections.abc import Mapping
from copy import copy
from datetime import date
from decimal import Decimal
from functools import cache, cached_property, partial
from pathlib import Path
from typing import Any, Final, NamedTuple

from advisor.catalog.limits import (
    EtcdSize,
    Fact,
    InstanceType,
    KopsKubernetesVersionRange,
    Limits,
    RecommendedMaxPods,
    parse_etcd_sizes,
    parse_instance_type,
    parse_row_provenance,
)
from advisor.catalog.prices import (
    GLOBAL_REGION,
    CorruptPriceFileError,
    Provenance,
    RefreshedPrices,
    load_refreshed_prices,
    refreshed_prices_path,
)
from advisor.catalog.quotas import ServiceQuota, parse_quota
from advisor.catalog.regions import (
    RegionPriceBook,
    ServicePrices,
    empty_region_document,
    is_govcloud,
    is_refreshable,
)
from advisor.catalog.removed_options import RemovedOptions, parse_removed_options
from advisor.catalog.support import (
    Calendar,
    UpgradeCatalog,
    build_refreshed_eks_release,
    parse_releases,
)
from advisor.debug import log_debug
from advisor.errors import REINSTALL_HINT, DocumentError, NotFoundError, did_you_mean
from advisor.resources import find_bundled_directory
from advisor.versions import minor_version

_OTHER_PARTITIONS: Final = ("us-iso", "cn-", "eu-isoe-", "eusc-")
_REGIONAL_USAGE_RATES: Final = {
    "beside.guardduty_usd": ("GuardDuty", "eks_audit_million_events_first_100m"),
    "beside.prometheus_usd": ("Prometheus", "ingest_10m_samples_first_2b"),
    "beside.runtime_monitoring_usd": ("GuardDuty", "eks_runtime_vcpu_month_first_500"),
    "beside.runtime_monitoring_tier2_usd": ("GuardDuty", "eks_runtime_vcpu_month_next_4500"),
    "beside.surplus_credit_usd": ("EC2", "t3_unlimited_surplus_vcpu_hour"),
    "beside.key_rotation_usd": ("KMS", "key_month"),
}
_USAGE_RATES_REGION: Final = "us-east-1"


class UnknownRegion(NotFoundError):
    """A region the snapshot does not know: misspelt, GovCloud, China, or newer than the data."""

    def __init__(self, name: str, known: tuple[str, ...]) -> None:
        hint = did_you_mean(name, known, otherwise=f"Known regions: {', '.join(known)}.")
        if is_refreshable(name):
            hint += f" If the name is correct, run: k8s-advisor prices refresh --region {name}"
        elif name.startswith(_OTHER_PARTITIONS):
            hint = "Only commercial and GovCloud regions can be priced."
        super().__init__(f"AWS region {name!r} is not in the price snapshot.", hint=hint)


class UnknownInstanceType(NotFoundError):
    """An instance type the snapshot does not know."""

    def __init__(self, name: str, known: tuple[str, ...]) -> None:
        super().__init__(
            f"Unknown EC2 instance type {name!r}.",
            hint=did_you_mean(name, known, otherwise="Use a name such as m7i.large."),
        )


class EksUnsupportedZone(NamedTuple):
    """An AZ that AWS does not support for the purpose in ``refuses``."""

    zone_id: str
    region: str
    refuses: str
    provenance: Provenance


class Catalog:
    """Prices, instance types, zones, limits and support dates of one snapshot.

    Every file is read when something in it is first asked for, and then kept.
    """

    def __init__(self, data: Path, refreshed: Path | None = None) -> None:
        """Open the snapshot in ``data``, as written by ``tools/build_data.py``.

        Prices in the ``refreshed`` directory (see `advisor.catalog.refresh`) override the snapshot.
        """
        self._data = data
        self._refreshed = refreshed
        self._discounts: Mapping[str, Decimal] = {}
        self._damaged: dict[str, str] = {}
        self._books: dict[str, RegionPriceBook] = {}
        self._instances: dict[str, InstanceType | None] = {}

    @cached_property
    def as_of(self) -> date:
        """The snapshot's build date. Individual values are dated separately and often older."""
        return date.fromisoformat(self._manifest["as_of"])

    def region_names(self) -> tuple[str, ...]:
        """Every region with bundled or refreshed prices, sorted."""
        return self._region_names

    def region(self, name: str) -> RegionPriceBook:
        """Prices and zones of a region. Raises UnknownRegion."""
        if name not in self._region_names:
            raise UnknownRegion(name, self._region_names)
        return self.book(name)

    def book(self, name: str) -> RegionPriceBook:
        """Return a region's price book, or an empty one if the region is unknown.

        Use this for existing clusters, which may run in GovCloud, China or a new region.
        """
        book = self._books.get(name)
        if book is None:
            book = self._books[name] = self._load_book(name)
        return book

    def _load_book(self, name: str) -> RegionPriceBook:
        if name not in self._region_names:
            return RegionPriceBook.unknown(name)
        empty = empty_region_document(name)
        is_bundled = name in self._manifest["regions"]
        read = partial(self._read, f"regions/{name}.json") if is_bundled else empty.copy
        return RegionPriceBook(
            read(),
            # Prices that are equal in all commercial regions can differ in GovCloud.
            ServicePrices(empty) if is_govcloud(name) else self._everywhere,
            self._layers(name),
            self._discounts,
            previous=lambda: self._previous_offerings(name),
            read_again=read,
        )

    def damaged_prices(self) -> tuple[str, ...]:
        """Return error messages for the unusable refreshed price files read so far."""
        return tuple(self._damaged.values())

    def zone_ids(self, region: str) -> tuple[str, ...]:
        """Return the AZ IDs in a region's offerings data; empty if none are known.

        AZ names (``us-east-1a``) are omitted because their mapping varies by account.
        """
        return self.region(region).zone_ids

    def refused_zone(self, zone_id: str) -> EksUnsupportedZone | None:
        """Return the restriction if EKS rejects control plane subnets in an AZ, else None."""
        return self._refused_zones.get(zone_id)

    def refused_zones(self, region: str) -> tuple[EksUnsupportedZone, ...]:
        """Return the AZs in a region where EKS rejects control plane subnets."""
        return tuple(zone for zone in self._refused_zones.values() if zone.region == region)

    def instance_type(self, name: str) -> InstanceType | None:
        """Return an instance type's specifications, or None if unknown."""
        if name not in self._instances:
            row = self._instance_rows.get(name) or self._previous_types["types"].get(name)
            self._instances[name] = self._parse_instance(name, row) if row else None
        return self._instances[name]

    def is_previous(self, name: str) -> bool:
        """Return whether an instance type is from an obsolete generation."""
        return name in self._previous_types["types"]

    def require_instance_type(self, name: str) -> InstanceType:
        """Return an instance type. Raises UnknownInstanceType with suggestions."""
        found = self.instance_type(name)
        if found is None:
            raise UnknownInstanceType(name, self.instance_type_names())
        return found

    def instance_type_names(self) -> tuple[str, ...]:
        """Return the sorted instance type names, excluding obsolete generations."""
        return tuple(self._instance_rows)

    @cached_property
    def instance_families(self) -> frozenset[str]:
        """The families of all known types, such as ``m5``."""
        names = (*self._instance_rows, *self._previous_types["types"])
        return frozenset(name.partition(".")[0] for name in names)

    @cached_property
    def calendar(self) -> Calendar:
        """Support dates of Kubernetes, EKS, kops, etcd and others."""
        minimum = self.limits.by_version("karpenter.minimum")
        releases = parse_releases(self._read("support_calendar.json"))
        known = {each.version: each for each in releases if each.component == "eks"}
        told = [
            build_refreshed_eks_release(
                minor, days, f"{origin.source}, {origin.as_of}", known.get(minor)
            )
            for minor, ((*days, _), origin) in self._refreshed_eks_versions.items()
        ]
        return Calendar(
            [*releases, *told], {version: fact.text for version, fact in minimum.items()}
        )

    def eks_addon(self, name: str, kubernetes_version: str) -> str | None:
        """Return an EKS add-on's default version, or None if it has not been refreshed."""
        layer = self._refreshed_everywhere
        return layer.eks_addon(name, minor_version(kubernetes_version)) if layer else None

    @cached_property
    def limits(self) -> Limits:
        """Limits and defaults of AWS and the tools; keys in `advisor.catalog.limits`."""
        found = Limits(self._read("limits.json"), self._read("assumptions.json"))
        for minor, ((*_, default), origin) in self._refreshed_eks_versions.items():
            if default:
                known = found.get("eks.default_kubernetes")
                found = found.with_fact(known._replace(value=minor, provenance=origin))
        return found

    @cached_property
    def service_quotas(self) -> tuple[ServiceQuota, ...]:
        """The quotas that the exported preflight script can check."""
        return tuple(parse_quota(row, self.limits) for row in self._read("quotas.json")["rows"])

    @property
    def eks_asked(self) -> date | None:
        """The date on which EKS versions were last refreshed, if ever."""
        days = [origin.as_of for _, origin in self._refreshed_eks_versions.values()]
        return date.fromisoformat(max(days)) if days else None

    @property
    def _refreshed_eks_versions(self) -> Mapping[str, tuple[list[str], Provenance]]:
        layer = self._refreshed_everywhere
        return layer.eks_versions() if layer else {}

    def with_limits(self, values: Mapping[str, int | Decimal]) -> Catalog:
        """Return a copy with the given limits and assumptions overridden."""
        other = copy(self)
        other.__dict__["limits"] = self.limits.with_values(values)
        return other

    def with_discounts(self, discounts: Mapping[str, Decimal]) -> Catalog:
        """Return a copy that applies negotiated AWS discounts.

        Discounts are fractions keyed by lowercase service, such as ``{"ec2": Decimal("0.12")}``.
        """
        other = copy(self)
        other._discounts = dict(discounts)
        other._books = {}
        return other

    @cached_property
    def upgrades(self) -> UpgradeCatalog:
        """Breaking changes and compatible tool and add-on versions per Kubernetes version."""
        return UpgradeCatalog(self._read)

    @cached_property
    def removed_options(self) -> RemovedOptions:
        """The feature gates, flags and admission plugins that Kubernetes removes or locks."""
        return parse_removed_options(self._read("removed_options.json"))

    @property
    def discounts(self) -> Mapping[str, Decimal]:
        """Negotiated discounts by service; see `with_discounts`."""
        return self._discounts

    def limit(self, key: str, version: str = "") -> Fact:
        """Return a limit. Raises UnknownLimit; use ``limits.find`` for optional keys."""
        return self.limits.get(key, version)

    def usage_rate(self, key: str, region: str) -> Fact:
        """The regional rate of a usage-based charge that estimates exclude (``beside.*``).

        Without a regional price this is the us-east-1 rate, and its unit says so.
        """
        fact = self.limit(key)
        item = _REGIONAL_USAGE_RATES.get(key)
        if item and (price := self.book(region).service(*item)):
            return fact._replace(value=price.usd, provenance=price.provenance)
        if region == _USAGE_RATES_REGION:
            return fact
        return fact._replace(unit=f"{fact.unit} in {_USAGE_RATES_REGION}")

    def kops_window(self, kops_version: str) -> KopsKubernetesVersionRange | None:
        """Return the Kubernetes versions that a kops version supports, or None if unknown."""
        return self.limits.kops_window(kops_version)

    def etcd_size(self, nodes: int) -> EtcdSize:
        """Return the recommended etcd member size for a cluster with ``nodes`` nodes."""
        return next(
            size for size in self._etcd_sizes if size.max_nodes is None or nodes <= size.max_nodes
        )

    def _layers(self, region: str) -> tuple[RefreshedPrices, ...]:
        """Return the refreshed price layers for a region: regional first, then global."""
        if self._refreshed is None:
            return ()
        own = self._load_refreshed(region)
        return tuple(layer for layer in (own, self._refreshed_everywhere) if layer is not None)

    @cached_property
    def _refreshed_everywhere(self) -> RefreshedPrices | None:
        return self._load_refreshed(GLOBAL_REGION) if self._refreshed else None

    def _load_refreshed(self, region: str) -> RefreshedPrices | None:
        """Load refreshed prices. A corrupt file is recorded and skipped."""
        assert self._refreshed is not None, "requires a refreshed price directory"
        file = refreshed_prices_path(self._refreshed, region)
        try:
            prices = load_refreshed_prices(file)
        except CorruptPriceFileError as problem:
            log_debug(__name__, "Refreshed prices ignored: %s", problem)
            self._damaged[region] = str(problem)
            return None
        log_debug(
            __name__, "Refreshed prices %s: %s", "not found" if prices is None else "used", file
        )
        return prices

    @cached_property
    def _manifest(self) -> dict[str, Any]:
        document = self._read("MANIFEST.json")  # mostly the sources of the tables, for people
        return {key: document[key] for key in ("as_of", "regions")}

    @cached_property
    def _region_names(self) -> tuple[str, ...]:
        files = self._refreshed.glob("*.json") if self._refreshed else ()
        refreshed = (file.stem for file in files if is_refreshable(file.stem))
        return tuple(sorted({*self._manifest["regions"], *refreshed}))

    @cached_property
    def _everywhere(self) -> ServicePrices:
        return ServicePrices(self._read("global.json"))

    @cached_property
    def _instance_document(self) -> dict[str, Any]:
        return self._read("instance_types.json")

    @cached_property
    def _instance_rows(self) -> dict[str, str]:
        rows: dict[str, str] = self._instance_document["types"]
        return rows

    @cached_property
    def _previous_types(self) -> dict[str, Any]:
        """Pre-2015 instance types, which existing clusters may use but are never recommended."""
        return self._read("previous_types.json")

    def _previous_offerings(self, region: str) -> Mapping[str, frozenset[str]]:
        """Return the AZ IDs that offer each obsolete type; empty for an unknown region."""
        sold = self._previous_types["offerings"].get(region)
        if sold is None:
            return {}
        return {
            name: frozenset(sold.get(name, "").split()) for name in self._previous_types["types"]
        }

    def _parse_instance(self, name: str, row: str) -> InstanceType:
        document = self._instance_document
        cells = dict(zip(document["columns"], row.split("|"), strict=True))
        kind = parse_instance_type(name, cells, self._pod_cap)
        is_listed = name in self._instance_rows
        baseline_mbps = round(kind.network_baseline_gbps * 1000) if is_listed else None
        return kind._replace(
            cpu_manufacturer=document.get("cpu_manufacturers", {}).get(kind.family, ""),
            gpu_memory_mib=document.get("gpu_memory_mib", {}).get(name, 0),
            nvme_disks=document.get("nvme_disks", {}).get(name, 0),
            labeled_bandwidth_mbps=document.get("labeled_mbps", {}).get(name, baseline_mbps),
            efa_interfaces=document.get("efa_interfaces", {}).get(name, 0),
            neuron_cores=document.get("neuron_cores", {}).get(name, 0),
        )

    @cached_property
    def _pod_cap(self) -> RecommendedMaxPods:
        cap = "eks.pods_per_node_cap"
        return RecommendedMaxPods(
            small=self.limit(f"{cap}.small").integer,
            large=self.limit(f"{cap}.large").integer,
            large_from_vcpus=self.limit(f"{cap}.large_from_vcpus").integer,
        )

    @cached_property
    def _etcd_sizes(self) -> list[EtcdSize]:
        return parse_etcd_sizes(self._read("etcd_sizes.json"))

    @cached_property
    def _refused_zones(self) -> dict[str, EksUnsupportedZone]:
        document = self._read("zones.json")
        return {
            row["zone_id"]: EksUnsupportedZone(
                row["zone_id"], row["region"], row["refuses"], parse_row_provenance(row, document)
            )
            for row in document["rows"]
        }

    def _read(self, name: str) -> dict[str, Any]:
        """Read a snapshot file, parsing floats as exact decimals."""
        log_debug(__name__, "Bundled data: %s", self._data / name)
        try:
            text = (self._data / name).read_text(encoding="utf-8")
            document: dict[str, Any] = json.loads(text, parse_float=Decimal)
        except (OSError, ValueError) as error:
            raise DocumentError(
                f"Cannot read data file {self._data / name}: {error}.",
                hint=REINSTALL_HINT,
            ) from error
        return document


@cache
def bundled() -> Catalog:
    """Return the process-wide catalog that ships with k8s-advisor."""
    return Catalog(find_bundled_directory("data"))
