"""The traffic and log volumes of a design, with the assumed ones scaled to its size.

Only a field that an import marked as assumed is scaled. A stored design omits values that equal
the default, so any other omitted field means the default itself.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor.catalog import Catalog
from advisor.model.derived_fields import has_derived_architecture, is_derived
from advisor.model.design import Design, Workload
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.plan.resources import Meter, Usage

USAGE_FIELDS: Final = (
    "ingress_gb_month",
    "egress_gb_month",
    "outbound_gb_month",
    "image_pull_gb_month",
    "east_west_gb_month",
    "log_gb_month",
    "new_connections_per_second",
    "active_connections",
)
"""The fields of ``workload`` that hold metered usage."""
_DEFAULTS: Final = Workload.model_construct()  # Workload() would build a validator on import
_DAYS_PER_MONTH: Final = Decimal(365) / 12
_SMALLEST_SCALE: Final = 0.1
"""Even a cluster without application pods pulls images and writes logs."""


def get_usage(design: Design, field: str) -> int:
    """Return one of ``USAGE_FIELDS``. An assumed one is proportional to the CPU requests."""
    value: int = getattr(design.workload, field)
    if not is_stand_in(design, f"workload.{field}") or value != getattr(_DEFAULTS, field):
        return value
    return scale_default_usage(field, design.workload.cpu_requests_vcpus)


def scale_default_usage(field: str, cpu_requests_vcpus: float) -> int:
    """Return the default of a usage field for a workload of this size."""
    scale = max(_SMALLEST_SCALE, cpu_requests_vcpus / _DEFAULTS.cpu_requests_vcpus)
    return round(float(getattr(_DEFAULTS, field)) * scale)


def is_usage_assumed(design: Design, field: str) -> bool:
    """Return whether a usage field holds a default, scaled or not, and not a user's figure."""
    if design.origin.assumed:
        return is_stand_in(design, f"workload.{field}")
    if has_derived_architecture(design) or f"workload.{field}" in design.origin.derived:
        return is_derived(design, f"workload.{field}")
    # Other files do not say where a value came from, so only the value itself can.
    scaled = scale_default_usage(field, design.workload.cpu_requests_vcpus)
    return getattr(design.workload, field) in (getattr(_DEFAULTS, field), scaled)


def get_control_plane_log_gb(design: Design, log_type: str, catalog: Catalog) -> Decimal:
    """Return the monthly volume of a control plane log, which grows with the pods."""
    name = f"logs.control_plane_gb.{log_type}"
    gb = catalog.limit(name).number
    if name in design.assumptions.cost:
        return gb
    # Leases and controllers keep an idle control plane at about the default volume.
    return max(gb, Decimal(round(gb * design.workload.pods / _DEFAULTS.pods)))


def estimate_stored_logs(gb: Decimal, design: Design, catalog: Catalog) -> Usage:
    """Return what ``gb`` of logs per month add up to over the retention period, compressed."""
    days = design.observability.log_retention_days
    kept_days = days or catalog.limit("logs.kept_for_ever_days").integer
    ratio = catalog.limit("logs.compression").number
    months = Decimal(kept_days) / _DAYS_PER_MONTH
    kept = (gb * months * ratio).quantize(Decimal("0.001"))
    ever = "" if days else "; logs never expire, so the first year is counted"
    how = f"{gb} GB x {kept_days} days x {ratio} compression ratio{ever}"
    return Usage(Meter.LOG_STORED_GB, kept, how)
