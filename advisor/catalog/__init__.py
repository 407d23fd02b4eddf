"""Reference data for AWS and cluster tools: prices, instance types, AZs, limits, support dates.

`bundled()` returns the snapshot in ``data/``. Every price and limit has a `Provenance` (source,
date and kind). A missing value is None, never zero.

Start with ``snapshot``, which defines the catalog.
"""

from __future__ import annotations

from advisor.catalog.limits import (
    EtcdSize,
    Fact,
    InstanceType,
    KopsKubernetesVersionRange,
    Limits,
    UnknownLimit,
    eni_max_pods,
    max_attachable_ebs_volumes,
)
from advisor.catalog.prices import (
    Commitment,
    Price,
    PriceLayer,
    Provenance,
    ProvenanceKind,
    SpotDiscount,
    SpotRange,
)
from advisor.catalog.regions import RegionPriceBook
from advisor.catalog.snapshot import (
    Catalog,
    EksUnsupportedZone,
    UnknownInstanceType,
    UnknownRegion,
    bundled,
)
from advisor.catalog.support import Calendar, Release, SupportState
from advisor.versions import minor_version

__all__ = [
    "Calendar",
    "Catalog",
    "Commitment",
    "EksUnsupportedZone",
    "EtcdSize",
    "Fact",
    "InstanceType",
    "Kind",
    "KopsKubernetesVersionRange",
    "KopsWindow",
    "Layer",
    "Limits",
    "Price",
    "PriceLayer",
    "Provenance",
    "ProvenanceKind",
    "RefusedZone",
    "RegionBook",
    "RegionPriceBook",
    "Release",
    "SpotDiscount",
    "SpotRange",
    "SupportState",
    "UnknownInstanceType",
    "UnknownLimit",
    "UnknownRegion",
    "attach_limit",
    "bundled",
    "eni_max_pods",
    "max_attachable_ebs_volumes",
    "minor_version",
]


# Former names, kept for compatibility.
Kind = ProvenanceKind
KopsWindow = KopsKubernetesVersionRange
Layer = PriceLayer
RefusedZone = EksUnsupportedZone
RegionBook = RegionPriceBook
attach_limit = max_attachable_ebs_volumes
