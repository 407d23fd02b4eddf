"""Splits the estimates of several designs into parts, to show where their difference comes from."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.charges import Category, Charge
from advisor.cost.estimate import Bill
from advisor.cost.lines import Line
from advisor.model.design import Design
from advisor.plan.nodes.node_groups import is_reserved_for_addons

SYSTEM_NODES: Final = "System nodes"
OTHER_REGIONS: Final = "Other Regions"
_FEES: Final = {
    Charge.AUTO_MODE_HOURS: "EKS Auto Mode fee",
    Charge.EKS_EXTENDED_HOURS: "EKS extended support",
    Charge.NODE_FEE: "Per-node agent fees",
}
_NOTHING: Final = Decimal("0.00")


class CostPart(NamedTuple):
    """A part of the monthly cost. Each tuple has one entry per design."""

    label: str
    lines: tuple[tuple[Line, ...], ...]
    is_partial: tuple[bool, ...]
    """Whether the amount is known to lack something."""
    dollars: tuple[int, ...]
    """The amount as it is shown, in whole dollars."""

    @property
    def amounts(self) -> tuple[Decimal, ...]:
        """US dollars per month. A line without a price adds nothing."""
        return tuple(map(sum_lines, self.lines))

    @property
    def spread(self) -> Decimal:
        """The difference between the highest and the lowest amount."""
        amounts = self.amounts
        return max(amounts) - min(amounts)

    @property
    def differs(self) -> bool:
        """Whether the amounts differ in whole dollars, or only some of them are complete."""
        is_visible = bool(self.spread) and len(set(self.dollars)) > 1
        return is_visible or len(set(self.is_partial)) > 1


def sum_lines(lines: Iterable[Line]) -> Decimal:
    """Return the sum of the lines that have a price."""
    return sum((line.amount or _NOTHING for line in lines), _NOTHING)


def split_costs(
    designs: Sequence[Design], bills: Sequence[Bill], *, separates_regions: bool = False
) -> list[CostPart]:
    """Return the parts, the largest difference first. Every line is in exactly one of them.

    The parts are the cost categories. System nodes and optional fees are apart from theirs,
    because each is the price of one decision. So are other Regions, with ``separates_regions``.
    """
    grouped = [
        _group_lines(design, bill, separates_regions)
        for design, bill in zip(designs, bills, strict=True)
    ]
    parts = []
    for label in dict.fromkeys((*map(str, Category), *(key for each in grouped for key in each))):
        lines = tuple(tuple(groups.get(label, ())) for groups in grouped)
        is_partial = tuple(
            bill.is_category_partial(label) or any(line.amount is None for line in own)
            for bill, own in zip(bills, lines, strict=True)
        )
        if any(lines) or any(is_partial):
            dollars = tuple(round(sum_lines(own)) for own in lines)
            parts.append(CostPart(label, lines, is_partial, dollars))
    return sorted(parts, key=lambda part: (not part.differs, -part.spread))


def merge_cost_parts(label: str, parts: Sequence[CostPart]) -> CostPart:
    """Return one part with the lines of all ``parts``."""
    by_design = zip(*(part.lines for part in parts), strict=True)
    return CostPart(
        label,
        tuple(tuple(line for lines in each for line in lines) for each in by_design),
        tuple(map(any, zip(*(part.is_partial for part in parts), strict=True))),
        tuple(map(sum, zip(*(part.dollars for part in parts), strict=True))),
    )


def _group_lines(design: Design, bill: Bill, separates_regions: bool) -> dict[str, list[Line]]:
    pools = design.nodes.pools
    system = {pool.name for pool in pools if is_reserved_for_addons(pool, design)}
    if len(system) == len(pools):
        system = set()
    groups: dict[str, list[Line]] = {}
    for line in bill.lines:
        is_system = line.category is Category.NODES and line.group in system
        label = _FEES.get(line.charge, SYSTEM_NODES if is_system else str(line.category))
        label = line.separate_service or label
        if separates_regions and line.region:
            label = OTHER_REGIONS
        groups.setdefault(label, []).append(line)
    return groups
