"""Measures how much each assumption affects the total of a cost estimate."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Final

from advisor import plan as planning
from advisor.catalog import Catalog, Fact, Provenance, ProvenanceKind, RegionPriceBook
from advisor.cost.assumptions import (
    FIXED_ASSUMPTIONS,
    UPGRADE_PREFIX,
    apply_cost_assumptions,
    assumption_names,
)
from advisor.cost.estimate import bill
from advisor.cost.lines import format_plain_number
from advisor.cost.scaling_range import estimate_scaling_cost_range
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.plan.traffic.usage import USAGE_FIELDS, get_usage, is_usage_assumed

STATED: Final = "stated"
"""The kind of an assumption whose value is set in the design."""

_PROFILE: Final = {
    "pods": "pods",
    "cpu_requests_vcpus": "vCPUs requested",
    "memory_requests_gib": "GiB requested",
    "stateful_gib": "GiB of persistent volumes",
    "ingress_gb_month": "GB/month of inbound load balancer traffic",
    "egress_gb_month": "GB/month of responses to clients",
    "outbound_gb_month": "GB/month of pod egress",
    "image_pull_gb_month": "GB/month of container image pulls",
    "east_west_gb_month": "GB/month of pod-to-pod traffic",
    "log_gb_month": "GB/month of logs",
    "new_connections_per_second": "new connections per second",
    "active_connections": "concurrent connections",
}
_OWN: Final = Provenance("workload profile default", "", ProvenanceKind.ASSUMED)
_HALF, _DOUBLE = Decimal("0.5"), Decimal(2)
_USAGE_FACTORS: Final = (Decimal(0), Decimal(10))
"""Published bills show traffic and logs from nearly nothing to many times the default."""


@dataclass(frozen=True, slots=True)
class AssumptionSensitivity:
    """One assumption, with the monthly totals at a lower and at a higher value.

    A value is halved and doubled. Assumed usage goes from nothing to ten times.
    ``low`` and ``high`` are ``None`` if the assumption is not varied. For the node count, they are
    the totals with all node groups at minimum and at maximum size.
    """

    name: str
    value: str
    unit: str
    kind: str
    source: str
    low: Decimal | None = None
    high: Decimal | None = None

    @property
    def swing(self) -> Decimal:
        """The difference between the two totals, in US dollars per month."""
        if self.low is None or self.high is None:
            return Decimal(0)
        return abs(self.high - self.low)


def rank_assumptions_by_cost_impact(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> list[AssumptionSensitivity]:
    """Return every assumption behind the design's cost estimate, most influential first."""
    catalog = apply_cost_assumptions(catalog, design.assumptions.cost)
    found = [
        *_vary_node_count(design, prices, catalog, today),
        *_vary_workload_fields(design, prices, catalog, today),
        *_vary_catalog_assumptions(design, prices, catalog, today),
    ]
    return sorted(found, key=lambda each: each.swing, reverse=True)


def _vary_node_count(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Iterator[AssumptionSensitivity]:
    pools = design.nodes.pools
    if not pools:
        return
    sizes = [sum(getattr(pool, name) for pool in pools) for name in ("min", "desired", "max")]
    value, unit = str(sizes[1]), f"nodes (min {sizes[0]}, max {sizes[2]})"
    fleet = estimate_scaling_cost_range(design, prices, catalog, today)
    yield AssumptionSensitivity(
        "nodes.pools.desired", value, unit, STATED, "the design", fleet.at_minimum, fleet.at_maximum
    )


def _vary_workload_fields(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Iterator[AssumptionSensitivity]:
    # The scaled values stand in for the marked ones, so that only one of them varies at a time.
    usage = {name: get_usage(design, name) for name in USAGE_FIELDS}
    workload = design.workload.model_copy(update=usage)
    for name, unit in _PROFILE.items():
        is_usage = name in USAGE_FIELDS
        value = Decimal(str(getattr(workload, name)))

        def total(factor: Decimal, name: str = name, value: Decimal = value) -> Decimal:
            whole = isinstance(getattr(workload, name), int)
            scaled = int(value * factor) if whole else float(value * factor)
            changed = workload.model_copy(update={name: scaled})
            other = design.model_copy(update={"workload": changed})
            return _estimate_total_cost(other, prices, catalog, catalog, today)

        if is_usage:
            stated = not is_usage_assumed(design, name)
        else:
            is_marked = is_assumed(design.origin.assumed, f"workload.{name}")
            stated = name in design.workload.model_fields_set and not is_marked
        low, high = _USAGE_FACTORS if is_usage and not stated else (_HALF, _DOUBLE)
        yield AssumptionSensitivity(
            f"workload.{name}",
            format_plain_number(value),
            unit,
            STATED if stated else str(_OWN.kind),
            "the design" if stated else _OWN.source,
            total(low) if value else None,
            total(high) if value else None,
        )


def _vary_catalog_assumptions(
    design: Design, prices: RegionPriceBook, catalog: Catalog, today: date
) -> Iterator[AssumptionSensitivity]:
    names = (key for key in assumption_names(catalog) if not key.startswith(UPGRADE_PREFIX))
    for key in (*names, *sorted(FIXED_ASSUMPTIONS)):
        fact, stated = catalog.limit(key), key in design.assumptions.cost
        low = high = None
        if key not in FIXED_ASSUMPTIONS:
            low, high = (
                _estimate_total_cost(
                    design, prices, catalog.with_limits({key: value}), catalog, today
                )
                for value in (_scale_fact_value(fact, _HALF), _scale_fact_value(fact, _DOUBLE))
            )
        yield AssumptionSensitivity(
            key,
            fact.text,
            fact.unit,
            STATED if stated else str(fact.provenance.kind),
            "the design" if stated else fact.provenance.source,
            low,
            high,
        )


def _scale_fact_value(fact: Fact, factor: Decimal) -> int | Decimal:
    """Return the value of ``fact`` times ``factor``, keeping integer values integral."""
    value = fact.number * factor
    return int(value) if isinstance(fact.value, int) else value


def _estimate_total_cost(
    design: Design, prices: RegionPriceBook, planned_with: Catalog, catalog: Catalog, today: date
) -> Decimal:
    resources = planning.build(design, planned_with).resources
    return bill(resources, prices, catalog, today, design.kubernetes.version).total
