"""Separate the cost of what a design states from the cost of assumed usage."""

from __future__ import annotations

from collections import defaultdict
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.catalog import Catalog
from advisor.cost.charges import METRIC_CHARGES, Charge
from advisor.cost.estimate import USAGE_CHARGES, Bill
from advisor.cost.lines import CENT, Line
from advisor.model.design import Design
from advisor.plan.components.protections import ACCESS_LOGS, WEB_ACL
from advisor.plan.resources import ResourceKind, ResourceRole
from advisor.plan.traffic.usage import is_usage_assumed

_CLIENT_TRAFFIC: Final = ("ingress_gb_month", "egress_gb_month")
_FIELDS_BY_CHARGE: Final = {
    Charge.NAT_DATA: ("outbound_gb_month", "image_pull_gb_month"),
    Charge.BALANCER_UNITS: (*_CLIENT_TRAFFIC, "new_connections_per_second", "active_connections"),
    Charge.BALANCER_DATA: _CLIENT_TRAFFIC,
    Charge.ENDPOINT_DATA: ("log_gb_month",),
    Charge.CROSS_ZONE_DATA: ("east_west_gb_month",),
    Charge.INTERNET_DATA: ("egress_gb_month",),
    Charge.INTER_REGION_DATA: ("east_west_gb_month",),
    Charge.LOG_INGESTION: ("log_gb_month",),
    Charge.LOG_STORAGE: ("log_gb_month",),
}
_ASSUMPTIONS_BY_RESOURCE: Final = {
    "logs-control-plane": "logs.control_plane_gb.audit",
    "logs-flow": "logs.flow_gb_per_node",
}
_BUSY_USAGE: Final = {
    Charge.CROSS_ZONE_DATA: "busy.cross_zone_gb_per_node",
    Charge.NAT_DATA: "busy.nat_gb_per_node",
    Charge.LOG_INGESTION: "busy.log_gb_per_node",
}
_ZERO: Final = Decimal("0.00")


class AssumedUsage(NamedTuple):
    """The two parts of a monthly total, in US dollars."""

    stated: Decimal
    assumed: Decimal
    busy: Decimal
    """What the assumed part costs on the busiest clusters that have published their bills."""


def is_line_assumed(line: Line, design: Design) -> bool:
    """Return whether a line rests on a default: of its usage, or of a field of an import."""
    if line.is_assumed:
        return True
    if line.charge not in USAGE_CHARGES or line.role is ResourceRole.ETCD:
        return False
    if line.resource.startswith((WEB_ACL, ACCESS_LOGS)):
        return design.workload.million_requests_month is None
    if line.charge in METRIC_CHARGES:
        return True
    if name := _ASSUMPTIONS_BY_RESOURCE.get(line.resource):
        return name not in design.assumptions.cost
    return any(is_usage_assumed(design, field) for field in _FIELDS_BY_CHARGE.get(line.charge, ()))


def _list_assumed_usage(bill: Bill, design: Design) -> list[Line]:
    """An assumed resource is no usage: it costs as much when the cluster is idle."""
    usage = (line for line in bill.lines if line.charge in USAGE_CHARGES)
    return [line for line in usage if line.amount is not None and is_line_assumed(line, design)]


def sum_assumed_usage(bill: Bill, design: Design) -> Decimal:
    """Return the part of the monthly total that is for assumed usage."""
    return sum((line.amount or _ZERO for line in _list_assumed_usage(bill, design)), _ZERO)


def sum_assumed_costs(bill: Bill, design: Design) -> Decimal:
    """Return the part of the monthly total that is for assumed usage or assumed resources."""
    return sum(
        (line.amount or _ZERO for line in bill.lines if is_line_assumed(line, design)), _ZERO
    )


def estimate_idle_usage(bill: Bill, catalog: Catalog) -> Decimal:
    """Return the least that the assumed usage costs. Metrics continue without any traffic."""
    lines = (line for line in bill.lines if line.charge in METRIC_CHARGES)
    metrics = sum((line.amount or _ZERO for line in lines), _ZERO)
    return (metrics * catalog.limit("idle.metrics_share").number).quantize(CENT)


def split_assumed_usage(bill: Bill, design: Design, catalog: Catalog) -> AssumedUsage:
    """Split the total, and estimate the assumed part for a busy cluster with as many nodes."""
    by_charge: dict[Charge, list[Line]] = defaultdict(list)
    for line in _list_assumed_usage(bill, design):
        by_charge[line.charge].append(line)
    hours = (
        line.quantity
        for line in bill.lines
        if line.charge is Charge.INSTANCE_HOURS and line.kind is ResourceKind.INSTANCE
    )
    nodes = sum(hours, _ZERO) / bill.hours_per_month
    assumed = busy = _ZERO
    for charge, lines in by_charge.items():
        amount = sum((line.amount or _ZERO for line in lines), _ZERO)
        highest = amount * catalog.limit("busy.factor").number
        if name := _BUSY_USAGE.get(charge):
            price = max(line.unit_price.usd for line in lines if line.unit_price)
            highest = max(highest, nodes * catalog.limit(name).number * price)
        assumed, busy = assumed + amount, busy + highest
    return AssumedUsage(bill.total - assumed, assumed, busy.quantize(CENT))
