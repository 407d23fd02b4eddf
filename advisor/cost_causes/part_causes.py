"""Finds why one part of the cost differs between two designs."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final, Literal, NamedTuple

from advisor.cost.charges import Category, Charge
from advisor.cost.lines import Line
from advisor.cost.parts import OTHER_REGIONS, SYSTEM_NODES, CostPart, split_costs, sum_lines
from advisor.cost_causes.causes import (
    Cause,
    Change,
    ChargeAmount,
    ChargeQuantity,
    ControlPlaneType,
    EtcdPlacement,
    Instances,
    OtherRegions,
    RegionCopies,
    RegionPrices,
    SystemNodes,
)
from advisor.cost_causes.instance_causes import PricedInstances, find_instance_causes
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.vocabulary import KarpenterHost, NodeAutoscaler, RegionMode
from advisor.plan.regions.standby import is_standby_smaller
from advisor.plan.resources import ResourceRole
from advisor.plan.traffic.replication import backup_regions, list_additional_cluster_regions

COUNTED_CHARGES: Final = frozenset(
    {Charge.NAT_HOURS, Charge.BALANCER_HOURS, Charge.ENDPOINT_HOURS, Charge.PUBLIC_IPV4_HOURS}
)
"""Hourly charges whose quantity is given as a number of resources."""
METERED_CHARGES: Final = frozenset(
    {
        Charge.RUNTIME_MONITORING,
        Charge.NODE_FEE,
        Charge.VOLUME_STORAGE,
        Charge.SNAPSHOT_STORAGE,
        Charge.FILE_STORAGE,
        Charge.NAT_DATA,
        Charge.ENDPOINT_DATA,
        Charge.CROSS_ZONE_DATA,
        Charge.INTERNET_DATA,
        Charge.INTER_REGION_DATA,
        Charge.LOG_INGESTION,
        Charge.LOG_STORAGE,
    }
)
"""Charges whose quantity is in a unit that a reader can picture, such as GB."""
_MOST: Final = Decimal("0.75")
"""If the largest charge accounts for less of a difference, the next one is named too."""
_MIN_SHARE_OF_LARGEST: Final = Decimal("0.25")


class ExplainedPart(NamedTuple):
    """A part of the cost, its difference from the first design per month, and the causes."""

    label: str
    usd: Decimal
    causes: tuple[Cause, ...]
    dollars: int
    """``usd`` as the table shows it."""
    is_minor: bool = False
    """Whether it is listed only because it follows the worker nodes, as GuardDuty does."""


def explain_parts(
    first: Evaluation, other: Evaluation, limit: int, *, with_workers: bool = False
) -> tuple[ExplainedPart, ...]:
    """Return the largest differences, led by one that moves the total in its direction.

    Args:
        with_workers: Whether to add the worker nodes and their fees, however little they differ.
    """
    if not first.bill.omits_same_items(other.bill):
        return ()
    split = split_costs(
        (first.design, other.design), (first.bill, other.bill), separates_regions=True
    )
    parts = [part for part in split if part.spread and part.differs]
    large = [part for part in parts if part.spread >= _MIN_SHARE_OF_LARGEST * parts[0].spread]
    # The largest part can go against the total, and alone would then explain the opposite.
    is_costlier = other.bill.total > first.bill.total
    parts_with_total = [p for p in parts if (p.amounts[1] > p.amounts[0]) == is_costlier]
    leading = parts_with_total[:1]
    shown = [*leading, *(part for part in large if part not in leading)][:limit]
    fees = []
    if with_workers:
        nodes = [part for part in parts if part.label in (Category.NODES, SYSTEM_NODES)]
        # No part may be left to the remainder while a smaller one is explained.
        least = min((part.spread for part in (*shown, *nodes)), default=0)
        larger = [part for part in parts[: limit + 1] if part.spread > least]
        shown += [part for part in parts if part in (*larger, *nodes) and part not in shown]
        fees = [part for part in parts if _is_for_workers(part) and part not in shown]
    return tuple(
        ExplainedPart(
            part.label,
            part.amounts[1] - part.amounts[0],
            tuple(find_part_causes(part, first, other)),
            part.dollars[1] - part.dollars[0],
            is_minor=part in fees,
        )
        for part in (*shown, *fees)
    )


def _is_for_workers(part: CostPart) -> bool:
    return all(line.role is ResourceRole.WORKERS for lines in part.lines for line in lines)


def find_part_causes(part: CostPart, before: Evaluation, after: Evaluation) -> list[Cause]:
    """Return why ``part``, which has the lines of these two designs, differs in cost."""
    old, new = PricedInstances(before, part.lines[0]), PricedInstances(after, part.lines[1])
    if cause := _find_architecture_cause(part, old, new):
        return [cause]
    causes: list[Cause] = []
    for charge in _list_leading_charges(part):
        found = []
        if charge is Charge.INSTANCE_HOURS:
            found = find_instance_causes(old, new, runs_workload=part.label == Category.NODES)
        lines = Change(*(_select_lines(each, charge) for each in part.lines))
        for each in found or [_find_charge_cause(charge, lines, before, after)]:
            is_repeated = isinstance(each, RegionPrices) and RegionPrices in map(type, causes)
            if not is_repeated:
                causes.append(each)
    return causes


def _find_architecture_cause(
    part: CostPart, old: PricedInstances, new: PricedInstances
) -> Cause | None:
    """Return the decision that replaces or adds the whole part, if there is one."""
    before, after = old.evaluation.design, new.evaluation.design
    is_costlier = part.amounts[1] > part.amounts[0]
    owner = new if is_costlier else old
    if part.label == OTHER_REGIONS:
        copies = Change(_find_region_copies(before), _find_region_copies(after))
        nodes = Change(*map(_count_instances, part.lines))
        follows_nodes = nodes.differs and (nodes.after > nodes.before) == is_costlier
        if copies.after.standby_percent and follows_nodes:
            return OtherRegions(copies, nodes)
        # The same backup Regions cost more only if more is copied, which the charges show.
        return OtherRegions(copies) if copies.differs or copies.after.clusters else None
    if part.label == SYSTEM_NODES and not all(part.lines) and owner.instances.counts:
        scaling = owner.evaluation.design.autoscaling
        hosts_karpenter = (
            scaling.engine == NodeAutoscaler.KARPENTER
            and scaling.karpenter.runs_on == KarpenterHost.NODE_GROUP
        )
        return SystemNodes(is_costlier, owner.instances, hosts_karpenter)
    is_managed = after.control_plane.managed
    if part.label == Category.CONTROL_PLANE and before.control_plane.managed != is_managed:
        return ControlPlaneType(is_managed, (old if is_managed else new).instances)
    if part.label == Category.ETCD:
        place = Change(_locate_etcd(old), _locate_etcd(new))
        is_external = Change(bool(old.instances.counts), bool(new.instances.counts))
        if place.differs and not (is_external.before and is_external.after):
            return EtcdPlacement(place)
    return None


def _count_instances(lines: Sequence[Line]) -> int:
    """A resource has a line for each purchase option, and each starts with its whole quantity."""
    hourly = _select_lines(lines, Charge.INSTANCE_HOURS)
    return int(sum({(x.region, x.resource): x.factors[0].value for x in hourly}.values()))


def _find_region_copies(design: Design) -> RegionCopies:
    return RegionCopies(
        clusters=list_additional_cluster_regions(design),
        backups=backup_regions(design),
        is_standby=design.regions.mode == RegionMode.WARM_STANDBY,
        standby_percent=design.regions.standby_percent if is_standby_smaller(design) else None,
    )


def _locate_etcd(members: PricedInstances) -> Literal["eks", "stacked"] | Instances:
    if members.evaluation.design.control_plane.managed:
        return "eks"
    return members.instances if members.instances.counts else "stacked"


def _list_leading_charges(part: CostPart) -> list[Charge]:
    """Return the one or two charges that move most in the direction of the whole part."""
    old, new = part.lines
    total = sum_lines(new) - sum_lines(old)
    shares = {
        charge: (sum_lines(_select_lines(new, charge)) - sum_lines(_select_lines(old, charge)))
        / total
        for charge in dict.fromkeys(line.charge for line in (*old, *new))
    }
    ranked = sorted(shares, key=lambda charge: -shares[charge])
    return ranked[: 1 if shares[ranked[0]] >= _MOST else 2]


def _select_lines(lines: Sequence[Line], charge: Charge) -> list[Line]:
    return [line for line in lines if line.charge is charge]


def _find_charge_cause(
    charge: Charge, lines: Change[list[Line]], before: Evaluation, after: Evaluation
) -> Cause:
    usd = Change(sum_lines(lines.before), sum_lines(lines.after))
    region = Change(before.bill.region, after.bill.region)
    quantity = Change(_sum_quantity(lines.before, before), _sum_quantity(lines.after, after))
    has_same_items = _list_items(lines.before) == _list_items(lines.after)
    if region.differs and has_same_items and usd.before:
        return RegionPrices(region, float(usd.after / usd.before))
    if charge in COUNTED_CHARGES | METERED_CHARGES and _follows_quantity(usd, quantity):
        return ChargeQuantity(charge, quantity)
    return ChargeAmount(charge, usd)


def _list_items(lines: Sequence[Line]) -> list[tuple[str, Decimal]]:
    return sorted((line.description, line.quantity) for line in lines)


def _sum_quantity(lines: Sequence[Line], evaluation: Evaluation) -> Decimal:
    hours = evaluation.bill.hours_per_month
    quantities = (x.quantity / hours if x.charge in COUNTED_CHARGES else x.quantity for x in lines)
    return sum(quantities, Decimal(0))


def _follows_quantity(usd: Change[Decimal], quantity: Change[Decimal]) -> bool:
    """Return whether the quantity accounts for at least half of the difference in cost."""
    rate = usd.before / quantity.before if usd.before else usd.after / quantity.after
    return 2 * rate * (quantity.after - quantity.before) / (usd.after - usd.before) >= 1
