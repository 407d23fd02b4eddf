"""Render the notes on a cost estimate: scaling, capacity, commitments and alternatives."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import ROUND_HALF_UP, Decimal
from typing import Any, Final, NamedTuple

from advisor.catalog import Catalog
from advisor.cost.charges import Category
from advisor.cost.control_planes import ControlPlaneCost
from advisor.cost.estimate import Bill
from advisor.cost.excluded_charges import ExcludedCharge
from advisor.cost.lines import format_plain_number
from advisor.cost.outlook import CostOutlook, EksSupportChange, EndpointSavings, ScaleToZeroSavings
from advisor.evaluate import Evaluation
from advisor.model.design import Design, cluster_exists
from advisor.model.gaps import GapKind
from advisor.model.vocabulary import NodeAutoscaler
from advisor.plan.addresses.address_plan import plan_addresses
from advisor.plan.addresses.table import describe_shortage, has_known_addresses
from advisor.plan.capacity.comparison import ClusterCapacity
from advisor.plan.capacity.required_sizes import is_workload_assumed, must_survive_zone_outage
from advisor.plan.capacity.sizing import ResourceAmounts
from advisor.plan.nodes.zone_capacity import LEVEL_DESCRIPTIONS
from advisor.plan.resources import HOURS_PER_WEEK
from advisor.report.cost.prices import label_price_kind
from advisor.report.layout.screen import DEFAULT_SCREEN, Screen
from advisor.report.wording.findings import format_design_header
from advisor.report.wording.totals import (
    FormatUsd,
    format_monthly_total,
)
from advisor.text import format_count, format_unit_price, format_usd, pluralize

_UNIT_ENDS: Final = re.compile(r"[ ,]*\(| in us-east-1")
_SUGGESTED_TERM_YEARS: Final = 1
"""Term, in years, used to show what a commitment could save."""


def list_outlook_notes(evaluation: Evaluation, outlook: CostOutlook) -> list[str]:
    """Return one paragraph per topic, such as support dates, scaling, capacity and commitments."""
    return [
        *(_describe_support_deadline(step) for step in outlook.steps if not step.upgraded),
        *filter(None, [describe_peak_cost(evaluation.bill, outlook)]),
        *_describe_scaling_range(evaluation.bill, outlook),
        *_iter_other_notes(evaluation, outlook),
    ]


def list_outlook_details(evaluation: Evaluation, outlook: CostOutlook) -> list[str]:
    """Return the topics that the summary of an estimate does not have."""
    bill = evaluation.bill
    can_shrink = outlook.fleet.at_minimum < bill.total
    scaling = _describe_scaling_range(bill, outlook) if can_shrink else ()
    return [*scaling, *_iter_other_notes(evaluation, outlook)]


def _iter_other_notes(evaluation: Evaluation, outlook: CostOutlook) -> Iterator[str]:
    bill, design = evaluation.bill, evaluation.design
    yield from _describe_estimate_scope(bill, outlook)
    yield from _describe_eks_support_fee(outlook)
    yield from (_describe_support_deadline(step) for step in outlook.steps if step.upgraded)
    yield from _describe_scheduled_shutdown(outlook)
    if not is_workload_assumed(design):
        yield from _describe_capacity(bill, outlook)
        yield from _describe_unit_costs(bill, outlook)
    yield from _describe_commitments(outlook)
    yield from _describe_spot_interruptions(outlook)
    yield from map(_describe_vpc_endpoint_savings, outlook.endpoints)


def _describe_estimate_scope(bill: Bill, outlook: CostOutlook) -> Iterator[str]:
    others = outlook.other_clusters
    if others:
        yield (
            f"This estimate includes the clusters in {', '.join((bill.region, *others))}. Each is "
            f"priced at the size that an export gives it."
        )
    if outlook.beside:
        yield (
            f"Additional costs not included in this estimate: "
            f"{'; '.join(map(_describe_excluded_cost, outlook.beside))}."
        )


def _describe_excluded_cost(each: ExcludedCharge) -> str:
    if each.rate is None:
        return each.what
    return (
        f"{each.what} ({format_unit_price(each.rate.usd)} per "
        f"{_UNIT_ENDS.split(each.rate.unit)[0]})"
    )


def _describe_eks_support_fee(outlook: CostOutlook) -> Iterator[str]:
    note = outlook.support_note
    if note:
        yield f"EKS fee: {note}."


def _describe_support_deadline(step: EksSupportChange) -> str:
    day = step.day.isoformat()
    if not step.upgraded:
        return (
            f"This design costs {format_usd(step.usd)}/month more from {day}, when Kubernetes "
            f"{step.version} enters EKS extended support."
        )
    if step.extended_usd:
        return (
            f"EKS standard support for Kubernetes {step.version} ends on {day}. AWS then upgrades "
            f"the control plane automatically, because the support type is standard. Staying on "
            f"extended support instead would cost {format_usd(step.extended_usd)}/month more."
        )
    return (
        f"EKS support for Kubernetes {step.version} ends on {day}. AWS then upgrades the control "
        f"plane automatically."
    )


def describe_peak_cost(bill: Bill, outlook: CostOutlook, usd: FormatUsd = format_usd) -> str:
    """Name the capacity level and give the cost at peak, as far as each is known."""
    sentences = []
    if level := outlook.capacity_level:
        sentences.append(f"Capacity after an AZ outage: {level} ({LEVEL_DESCRIPTIONS[level]}).")
    if outlook.at_peak is not None and not bill.unpriced:
        bound = "at least " if bill.is_lower_bound else ""
        sentences.append(
            f"At peak load: {bound}{usd(outlook.at_peak)}/month."
            if outlook.at_peak > bill.total
            else "The peak adds no nodes."
        )
    return " ".join(sentences)


class Maximum(NamedTuple):
    """The monthly cost with every node group at its limit."""

    limit: str
    usd: Decimal
    is_lower_bound: bool


def find_maximum(bill: Bill, outlook: CostOutlook) -> Maximum | None:
    """Return the cost with every node group at its limit; None if that is unknown or the same."""
    scaling, omitted = outlook.fleet, {gap.kind for gap in bill.omitted}
    if bill.unpriced or not scaling.has_maximum or scaling.at_maximum <= bill.total:
        return None
    lacks_nodes = GapKind.NODES in omitted
    if lacks_nodes and not scaling.has_node_pools:
        return None
    limit = "the NodePool limits and maximum node count" if lacks_nodes else "maximum node count"
    return Maximum(limit, scaling.at_maximum, bool(omitted - {GapKind.NODES}))


def describe_maximum(bill: Bill, outlook: CostOutlook, usd: FormatUsd = format_usd) -> str:
    """Return ``find_maximum`` as a sentence; empty if there is none."""
    if (most := find_maximum(bill, outlook)) is None:
        return ""
    bound = "at least " if most.is_lower_bound else ""
    return f"At {most.limit}: {bound}{usd(most.usd)}/month{_qualify_maximum(outlook)}."


def _qualify_maximum(outlook: CostOutlook) -> str:
    return f", but {outlook.fleet.obstacle}" if outlook.fleet.obstacle else ""


def _describe_scaling_range(bill: Bill, outlook: CostOutlook) -> Iterator[str]:
    least, most = outlook.fleet.at_minimum, outlook.fleet.at_maximum
    if bill.facts()["nodes_usd"] is None:
        yield from filter(None, [describe_maximum(bill, outlook)])
        return
    if least == most or not outlook.fleet.has_maximum:
        return
    unpriced = ", plus the unpriced lines" if bill.is_lower_bound else ""
    desired = (
        f", {format_usd(bill.total)} at desired size" if bill.total not in (least, most) else ""
    )
    yield (
        f"Scaling range: {format_usd(least)}/month with all node groups at minimum size{desired}, "
        f"{format_usd(most)} at maximum size{unpriced}{_qualify_maximum(outlook)}."
    )


def describe_undersizing(evaluation: Evaluation, larger: Evaluation) -> str:
    """Explain why a design is undersized. ``larger`` is the design resized for its workload."""
    now, fitted = (each.design.nodes.pools for each in (evaluation, larger))
    has, needs = (sum(pool.desired for pool in pools) for pools in (now, fitted))
    if has < needs:
        return (
            f"Undersized{_name_missing_capacity(evaluation.design, larger.design)}: the workload "
            f"needs {format_count(needs, 'node')}, but this estimate includes "
            f"{has}. With enough nodes, the cost is {format_monthly_total(larger.bill)}. For "
            f"details, add --fit to the cost command."
        )
    ends, most = (sum(pool.max for pool in pools) for pools in (now, fitted))
    return (
        f"Undersized for peak load: the workload needs {format_count(most, 'node')}, but the node "
        f"groups "
        f"scale to at most {ends}. The fix command can raise the maximum; the cost at normal "
        f"load does not change."
        if ends < most
        else (
            "Undersized for an AZ failure: the minimum node count is too low. The fix command can "
            "raise it."
        )
    )


def _name_missing_capacity(design: Design, larger: Design) -> str:
    """Return what the desired size of ``larger`` must hold, if that is more than normal load."""
    before, after = (sum(pool.min for pool in each.nodes.pools) for each in (design, larger))
    if before < after:  # only a failure that must be survived raises a minimum
        return " for an AZ failure" if must_survive_zone_outage(design) else " for a launch outage"
    if design.autoscaling.engine != NodeAutoscaler.NONE:
        return ""
    return " for peak load without an autoscaler"


def _describe_capacity(bill: Bill, outlook: CostOutlook) -> Iterator[str]:
    room = outlook.capacity
    if room is None or not room.nodes:
        return
    left = room.available
    asked = ", ".join(_describe_requested_share(name, room) for name, _ in left.list_amounts())
    yield (
        f"Capacity: {format_count(room.nodes, 'node provides', 'nodes provide')} "
        f"{_format_rounded(left.vcpus)} "
        f"vCPUs, {_format_rounded(left.memory_gib)} GiB and {_format_rounded(left.pods)} pods "
        f"after system "
        f"reservations, eviction thresholds and DaemonSets. The workload requests {asked}. "
        f"{_describe_nodes_needed(room)}"
    )
    units = outlook.units
    if units.unused_share and units.unused_usd is not None:
        nodes = bill.by_category().get(Category.NODES, Decimal(0))
        yield (
            f"Unrequested capacity: {units.unused_share:.0%} (measured by "
            f"{room.limiting_resource.name}, the "
            f"most constrained resource), or {format_usd(units.unused_usd)} of the "
            f"{format_usd(nodes)}/month node cost. Peak load or an AZ failure may need this "
            f"headroom."
        )


def _describe_requested_share(name: str, room: ClusterCapacity) -> str:
    share = room.shares[name]
    return f"more {name} than is available" if share > 1 else f"{share:.0%} of the {name}"


def _describe_nodes_needed(room: ClusterCapacity) -> str:
    needed, peak = room.count_needed_nodes(), room.count_needed_nodes(peak=True)
    if needed is None or peak is None:
        return "The workload does not fit on this instance type at any node count."
    said = f"It needs {format_count(needed, 'node')} at normal load and {peak} at peak."
    if peak > room.nodes_at_most:
        said += f" The node groups scale to at most {room.nodes_at_most}, which is too few."
    return said


def _describe_unit_costs(bill: Bill, outlook: CostOutlook) -> Iterator[str]:
    units = outlook.units
    parts = []
    if units.per_pod_usd is not None:
        parts.append(f"{format_usd(units.per_pod_usd)} per pod")
    if units.per_requested_vcpu_usd is not None:
        parts.append(f"{format_usd(units.per_requested_vcpu_usd)} per requested vCPU")
    if parts:
        bound = "at least " if bill.is_lower_bound else ""
        yield f"Total monthly cost per unit: {bound}{' and '.join(parts)}."


def _describe_commitments(outlook: CostOutlook) -> Iterator[str]:
    for each in outlook.commitments:
        number = format_plain_number(each.machines)
        instances = f"{number} {pluralize('instance', each.machines)}"
        saved, month = f"{format_usd(abs(each.saved_usd))}/month", each.break_even_month
        if each.estimated:
            saved += " (estimated)"
        if each.taken and month is None:
            yield (
                f"The {each.years}-year commitment for {instances} costs {saved} more than "
                f"On-Demand, because a commitment is charged even while the instances are stopped."
            )
        elif each.taken:
            yield (
                f"The {each.years}-year commitment for {instances} saves {saved} compared with "
                f"On-Demand and breaks even after {_format_months(month)} of use. The discount "
                f"ends with the term."
            )
        elif each.years == _SUGGESTED_TERM_YEARS:
            yield (
                f"A {each.years}-year commitment for {instances} now running On-Demand would save "
                f"{saved} and break even after {_format_months(month)} of use."
            )


def _describe_spot_interruptions(outlook: CostOutlook) -> Iterator[str]:
    if outlook.spot:
        bands = "; ".join(f"{name} {band}" for name, band in outlook.spot)
        yield f"Spot interruption frequency, as last published by AWS: {bands}."


def _describe_scheduled_shutdown(outlook: CostOutlook) -> Iterator[str]:
    sleep = outlook.sleep
    if sleep is not None:
        yield (
            f"The nodes run {sleep.hours_per_week} of {HOURS_PER_WEEK} hours per week, which saves "
            f"{format_usd(sleep.saved_usd)}/month. The control plane, volumes, load balancers and "
            f"NAT run continuously and cost {format_usd(sleep.standing_usd)}/month."
        )


def _describe_vpc_endpoint_savings(case: EndpointSavings) -> str:
    gb = format_plain_number(case.gb_month)
    if case.gateway:
        return (
            f"A gateway VPC endpoint for {case.service} is free. It would remove an assumed "
            f"{gb} GB/month of NAT traffic and save {format_usd(case.saved_usd)}/month."
        )
    amount = f"{format_usd(abs(case.saved_usd))}/month"
    result = f"save {amount}" if case.saved_usd > 0 else f"cost {amount} more than NAT"
    return (
        f"An interface VPC endpoint for {case.service} breaks even at "
        f"{format_plain_number(case.break_even_gb)} GB/month. At an assumed {gb} GB/month, "
        f"it would {result}."
    )


def _format_months(months: int | None) -> str:
    return f"{months} {pluralize('month', months or 0)}"


def outlook_data(outlook: CostOutlook) -> dict[str, Any]:
    """Return the cost outlook for JSON. Amounts are strings to keep them exact."""
    units = outlook.units
    return {
        "fleet": {
            "at_minimum": str(outlook.fleet.at_minimum),
            "at_maximum": str(outlook.fleet.at_maximum),
            "obstacle_to_maximum": outlook.fleet.obstacle or None,
            "at_peak": None if outlook.at_peak is None else str(outlook.at_peak),
        },
        "capacity_after_zone_loss": outlook.capacity_level and outlook.capacity_level.value,
        "other_clusters": list(outlook.other_clusters),
        "not_in_the_bill": [each.what for each in outlook.beside],
        "rates_not_in_the_bill": [
            {
                "what": each.what,
                "usd": str(each.rate.usd),
                "unit": each.rate.unit,
                "kind": each.rate.provenance.kind.value,
                "source": each.rate.provenance.source,
                "as_of": each.rate.provenance.as_of,
            }
            for each in outlook.beside
            if each.rate is not None
        ],
        "support_note": outlook.support_note or None,
        "support_steps": [
            {
                "from": step.day.isoformat(),
                "change": str(step.usd),
                "kubernetes": step.version,
                "upgraded_by_aws": step.upgraded,
                "change_in_extended_support": str(step.extended_usd),
            }
            for step in outlook.steps
        ],
        "commitments": [
            {
                "years": each.years,
                "machines": format_plain_number(each.machines),
                "taken": each.taken,
                "amount": str(each.monthly_usd),
                "on_demand": str(each.on_demand_monthly_usd),
                "break_even_month": each.break_even_month,
                "estimated": each.estimated,
            }
            for each in outlook.commitments
        ],
        "sleep": _serialize_scheduled_shutdown(outlook.sleep),
        "spot_interruption": dict(outlook.spot),
        "endpoints": [
            {
                "service": case.service,
                "type": "gateway" if case.gateway else "interface",
                "gb_month": format_plain_number(case.gb_month),
                "break_even_gb_month": format_plain_number(case.break_even_gb),
                "saves": str(case.saved_usd),
            }
            for case in outlook.endpoints
        ],
        "capacity": _capacity_data(outlook.capacity),
        "unit_costs": {
            "per_pod": _format_optional_decimal(units.per_pod_usd),
            "per_requested_vcpu": _format_optional_decimal(units.per_requested_vcpu_usd),
            "unused_share": _format_optional_decimal(
                units.unused_share and round(units.unused_share, 4)
            ),
            "unused": _format_optional_decimal(units.unused_usd),
        },
    }


def _serialize_scheduled_shutdown(sleep: ScaleToZeroSavings | None) -> dict[str, Any] | None:
    if sleep is None:
        return None
    return {
        "hours_per_week": sleep.hours_per_week,
        "saves": str(sleep.saved_usd),
        "standing": str(sleep.standing_usd),
    }


def _capacity_data(room: ClusterCapacity | None) -> dict[str, Any] | None:
    if room is None:
        return None
    return {
        "nodes": room.nodes,
        "nodes_needed": room.count_needed_nodes(),
        "nodes_needed_at_peak": room.count_needed_nodes(peak=True),
        "nodes_at_most": room.nodes_at_most,
        "left": _serialize_resource_amounts(room.available),
        "workload": _serialize_resource_amounts(room.workload),
        "scarcest": room.limiting_resource.name,
        "pools": [
            {
                "name": pool.name,
                "nodes": pool.desired,
                "node": _serialize_resource_amounts(pool.node.total),
                "vm_overhead_memory_gib": _format_rounded(
                    pool.node.vm_overhead_memory_gib, "0.001"
                ),
                "reserved": _serialize_resource_amounts(pool.node.reserved),
                "eviction_memory_gib": _format_rounded(pool.node.eviction_memory_gib, "0.001"),
                "daemonsets": _serialize_resource_amounts(pool.node.daemonsets),
                "left": _serialize_resource_amounts(pool.node.available),
            }
            for pool in room.pools
        ],
    }


def _serialize_resource_amounts(amounts: ResourceAmounts) -> dict[str, str]:
    return {
        "vcpus": _format_rounded(amounts.vcpus, "0.0001"),
        "memory_gib": _format_rounded(amounts.memory_gib, "0.001"),
        "pods": _format_rounded(amounts.pods),
    }


def _format_rounded(value: Decimal, step: str = "0.1") -> str:
    return format_plain_number(value.quantize(Decimal(step), ROUND_HALF_UP))


def _format_optional_decimal(value: Decimal | None) -> str | None:
    return None if value is None else format_plain_number(value)


_MARGIN: Final = "  "


def control_planes_text(
    evaluation: Evaluation,
    found: Sequence[ControlPlaneCost],
    reference: str = "",
    others: Sequence[ControlPlaneCost] = (),
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render each control plane option with its cost and the difference from the current one.

    ``others`` are prices on other clouds, shown in a closing note.
    """
    own = found[0].monthly_usd
    rows = [
        (format_usd(each.monthly_usd), _format_cost_difference(each, own), each.name, each.note)
        for each in found
    ]
    lines = [*format_design_header(evaluation, reference, screen), ""]
    lines += screen.wrap("Monthly cost of the current control plane and its alternatives:")
    lines += ["", *screen.format_table((), rows, (0, 1), _MARGIN), ""]
    lines += screen.wrap(
        "List prices before tax. Staff time for upgrades, restores and on-call is not included. "
        "To compare complete designs, run `k8s-advisor compare A B --line-items`."
    )
    if others:
        lines += ["", *screen.wrap(_describe_other_cloud_prices(others))]
    return "\n".join(lines) + "\n"


def _describe_other_cloud_prices(others: Sequence[ControlPlaneCost]) -> str:
    """List the prices on other clouds with their dates, because they are updated less often."""
    prices = "; ".join(
        f"{each.name} {format_usd(each.monthly_usd)} ({_format_price_kind_and_date(each)})"
        for each in others
    )
    return f"For comparison, the monthly control plane cost on other clouds: {prices}."


def _format_price_kind_and_date(each: ControlPlaneCost) -> str:
    if each.origin is None:
        return "unknown"
    return f"{label_price_kind(each.origin.kind)}, {each.origin.as_of or 'undated'}"


def _format_cost_difference(each: ControlPlaneCost, own: Decimal | None) -> str:
    if each.monthly_usd is None or own is None or each.monthly_usd == own:
        return ""
    usd = each.monthly_usd - own
    return f"+{format_usd(usd)}" if usd > 0 else format_usd(usd)


def control_planes_data(
    evaluation: Evaluation,
    found: Sequence[ControlPlaneCost],
    reference: str = "",
    others: Sequence[ControlPlaneCost] = (),
) -> dict[str, Any]:
    """Return the control plane costs for JSON. Amounts are strings to keep them exact."""
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "currency": "USD",
        "period": "month",
        "control_planes": [
            {
                "name": each.name,
                "amount": None if each.monthly_usd is None else str(each.monthly_usd),
                "note": each.note,
            }
            for each in found
        ],
        "elsewhere": [
            {
                "name": each.name,
                "amount": str(each.monthly_usd),
                "kind": each.origin.kind.value if each.origin else None,
                "source": each.origin.source if each.origin else None,
                "as_of": each.origin.as_of if each.origin else None,
            }
            for each in others
        ],
    }


def describe_ip_shortage(design: Design, catalog: Catalog, *, names_fields: bool = True) -> str:
    """Describe an IP address shortage at maximum scale and its remedy; empty if there is none."""
    plan = plan_addresses(design, catalog) if has_known_addresses(design) else None
    if plan is None or plan.has_reserve:
        return ""
    from advisor.recommend.stages.subnets import LAYOUT, choose_subnets

    shortage = f"IP addresses are running low. {describe_shortage(plan, design, catalog)}"
    choices = choose_subnets(design, [LAYOUT] if cluster_exists(design) else [], catalog)
    if not choices:
        return shortage
    if not names_fields or "network.pod_subnets" in choices:
        return f"{shortage} Alternatively, add a secondary CIDR with pod subnets to the VPC."
    settings = (f"{path} to {str(choice.value).lower()}" for path, choice in choices.items())
    return f"{shortage} Alternatively, set {' and '.join(settings)}."
