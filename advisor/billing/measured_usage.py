"""Find the usage figures with which an estimate has the billed quantities."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import Final

from advisor.billing.instance_rows import ON_DEMAND, SPOT
from advisor.billing.reconciliation import (
    EKS_FEE,
    Reconciliation,
    find_line_group,
    sum_line_quantities,
)
from advisor.cost import Bill
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed

Usage = Mapping[str, float]
"""Values by the names that ``cost --assume`` takes."""

_LOG_TYPES: Final = ("api", "audit", "authenticator", "controllerManager", "scheduler")
_FIGURES: Final = {
    "application-logs": ("workload.log_gb_month",),
    "vended-logs": (
        *(f"logs.control_plane_gb.{name}" for name in _LOG_TYPES),
        "logs.flow_gb_per_node",
    ),
    "internet-transfer": ("workload.egress_gb_month",),
    "nat-data": ("workload.outbound_gb_month", "workload.image_pull_gb_month"),
    "cross-az-transfer": ("workload.east_west_gb_month",),
}
"""The figures behind each charge. A charge follows those whose figures also affect it."""
FIGURE_NAMES: Final = tuple(name for names in _FIGURES.values() for name in names)
_MAX_FIGURE: Final = 1_000_000
"""The most GB a month that a design can store. A larger charge keeps its figures."""
_SIGNS_OF_A_WHOLE_BILL: Final = (
    (EKS_FEE,),
    (ON_DEMAND, SPOT),
    ("nat-hours", "public-ipv4", "endpoint-hours"),
)


def measure_usage(
    reconciliation: Reconciliation, current: Usage, estimate: Callable[[Usage], Bill]
) -> dict[str, float]:
    """Return new values for the figures in ``current``.

    The figures of one charge keep their proportions, because a bill shows only their sum. A charge
    that the bill lacks keeps its figures, because a filter may have left it out.
    """
    billed = {charge.group.key: charge.billed_quantity for charge in reconciliation.charges}
    measured: dict[str, float] = {}
    for key, names in _FIGURES.items():
        if (wanted := billed.get(key)) is None:
            continue
        has_values = any(current[name] for name in names)
        weights = {name: current[name] if has_values else 1 for name in names}
        # Each quantity is linear in its figures, so two estimates give the factor.
        base, scaled = (
            _sum_quantity(
                estimate(measured | {name: factor * weights[name] for name in names}), key
            )
            for factor in (0, 1)
        )
        if scaled > base:
            factor = max(0.0, float((wanted - base) / (scaled - base)))
            figures = {name: _round_figure(name, weights[name] * factor) for name in names}
            if max(figures.values()) <= _MAX_FIGURE:
                measured |= figures
    return measured


def measure_assumed_load_balancer(reconciliation: Reconciliation, design: Design) -> Usage:
    """Return a count of zero if an import only assumes a load balancer, and none was billed."""
    count = "load_balancing.count"
    is_placeholder = all(
        is_assumed(design.origin.assumed, path) for path in ("load_balancing.kind", count)
    )
    billed = {charge.group.key for charge in reconciliation.charges if charge.billed is not None}
    # A filter by service or by the cluster's tag would have left out one of these too.
    is_unfiltered = all(not billed.isdisjoint(keys) for keys in _SIGNS_OF_A_WHOLE_BILL)
    is_absent = is_unfiltered and "load-balancer-hours" not in billed
    return {count: 0} if is_placeholder and is_absent and design.load_balancing.count else {}


def _round_figure(name: str, value: float) -> float:
    """Workload fields are whole numbers. A log volume can be a fraction of a GB for each node."""
    return round(value) if name.startswith("workload.") else round(value, 2)


def _sum_quantity(estimate: Bill, key: str) -> Decimal:
    groups = ((line, find_line_group(line)) for line in estimate.lines)
    return sum_line_quantities(line for line, group in groups if group and group.key == key)
