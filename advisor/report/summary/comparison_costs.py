"""The cost rows of a comparison: the parts that differ, and the totals that they add up to."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from advisor.compare import split_compared_costs
from advisor.cost import Bill
from advisor.cost.assumed_usage import sum_assumed_usage
from advisor.cost.lines import Line
from advisor.cost.parts import CostPart, merge_cost_parts, sum_lines
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.report.layout.screen import Cell
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, NOT_APPLICABLE, TableRow
from advisor.report.wording.totals import (
    describe_total,
    format_total,
    name_commitments,
    name_exclusions,
)
from advisor.text import format_count, format_dollar_change, format_dollars, format_usd

_ROUNDING: Final = "Rounding"


def build_total_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return the totals with their bars, and the rows that qualify them."""
    bills = [evaluation.bill for evaluation in evaluations]
    cells = tuple(Cell(_format_compared_total(each, evaluations)) for each in evaluations)
    # A bar for a lower bound would make that design look cheaper than it is known to be.
    known = [bill.total for bill in bills if not bill.is_lower_bound]
    shares: tuple[float | None, ...] = ()
    if len(known) > 1 and max(known) > 0:
        shares = tuple(
            None if bill.is_lower_bound else float(bill.total / max(known)) for bill in bills
        )
    details = tuple(" ".join(describe_total(bill)) for bill in bills)
    totals = TableRow("Per month", cells, details, is_total=True, shares=shares)
    return [totals, *build_caveat_rows(evaluations)]


def _format_compared_total(evaluation: Evaluation, evaluations: Sequence[Evaluation]) -> str:
    bill = evaluation.bill
    total = format_total(bill, format_dollars)
    for other in evaluations:
        if other.bill.omits_same_items(bill) and compute_cost_change(other, evaluation).added:
            return f"{total} + usage"
    return total


def build_cost_rows(evaluations: Sequence[Evaluation], baseline: int = 0) -> list[TableRow]:
    """Return the parts that differ and the totals, with their differences from ``baseline``."""
    assumed = [sum_assumed_usage(each.bill, each.design) for each in evaluations]
    usage = {"of which assumed usage": [format_dollars(usd) if usd else "" for usd in assumed]}
    return [
        *_build_part_rows(evaluations, baseline),
        build_cost_row(evaluations, "Total", baseline),
        *_build_filled_rows(usage),
    ]


def _build_part_rows(evaluations: Sequence[Evaluation], baseline: int) -> list[TableRow]:
    """A design has no differences if its total omits other items than that of the baseline."""
    parts = split_compared_costs(evaluations)
    shown = [part for part in parts if part.differs]
    rest = [part for part in parts if not part.differs]
    if not shown:
        return []
    # A named part has the same amount in every view, so the last row takes the rounding.
    remainders = tuple(
        round(evaluation.bill.total) - sum(part.dollars[position] for part in shown)
        for position, evaluation in enumerate(evaluations)
    )
    if rest:
        label = format_count(len(rest), "other part")
        shown.append(merge_cost_parts(label, rest)._replace(dollars=remainders))
    elif any(remainders):
        designs = len(evaluations)
        shown.append(CostPart(_ROUNDING, ((),) * designs, (False,) * designs, remainders))
    comparable = [evaluations[baseline].bill.omits_same_items(other.bill) for other in evaluations]
    return [_build_part_row(part, comparable, baseline) for part in shown]


def _build_part_row(part: CostPart, comparable: Sequence[bool], baseline: int) -> TableRow:
    cells = []
    for usd, is_partial, is_comparable in zip(
        part.dollars, part.is_partial, comparable, strict=True
    ):
        change = usd - part.dollars[baseline] if is_comparable else 0
        amount = format_usd(usd, places=0)
        cells.append(_build_cell(f"at least {amount}" if is_partial else amount, change))
    return TableRow(part.label, tuple(cells), _describe_differing_items(part))


def _describe_differing_items(part: CostPart) -> tuple[str, ...]:
    """Name each design's line items, apart from those that cost the same in all designs."""
    by_design = [_sum_by_description(lines) for lines in part.lines]
    texts = []
    for items in by_design:
        differing = [
            f"{printable(name, MAX_VALUE_LENGTH)} {format_usd(usd)}"
            for name, usd in sorted(items.items(), key=lambda item: -(item[1] or 0))
            if usd != 0 and any(other.get(name, 0) != usd for other in by_design)
        ]
        if differing and len(differing) < sum(usd != 0 for usd in items.values()):
            differing.append("other items are equal")
        texts.append("; ".join(differing))
    return tuple(text or "-" for text in texts) if any(texts) else ()


def _sum_by_description(lines: Sequence[Line]) -> dict[str, Decimal | None]:
    groups: dict[str, list[Line]] = {}
    for line in lines:
        groups.setdefault(line.description, []).append(line)
    return {
        name: None if all(line.amount is None for line in group) else sum_lines(group)
        for name, group in groups.items()
    }


def build_cost_row(
    evaluations: Sequence[Evaluation], label: str = "Monthly cost", baseline: int = 0
) -> TableRow:
    """Return the totals, each with its difference from ``baseline`` if that is known."""
    first, cells = evaluations[baseline], []
    for evaluation in evaluations:
        total = format_total(evaluation.bill, format_dollars)
        if not first.bill.omits_same_items(evaluation.bill):
            cells.append(Cell(total))
            continue
        change = compute_cost_change(first, evaluation)
        if change.added:
            total += " + usage"
        cells.append(_build_cell(total, int(change.shown_usd or 0)))
    notes = [" ".join(describe_total(evaluation.bill)) for evaluation in evaluations]
    details = tuple(note or "-" for note in notes) if any(notes) else ()
    return TableRow(label, tuple(cells), details, is_total=True)


def _build_cell(amount: str, change: int) -> Cell:
    return Cell(f"{amount} ({format_dollar_change(change)})" if change else amount)


def build_caveat_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return the rows that qualify the totals. What all of them exclude is left to a note."""
    bills = [evaluation.bill for evaluation in evaluations]
    exclusions = [name_exclusions(bill) for bill in bills]
    return _build_filled_rows(
        {
            "excluding": exclusions if len(set(exclusions)) > 1 else [],
            f"without {name_commitments(bills)}": list(map(_format_without_commitment, bills)),
            "as Spot prices vary": list(map(_format_spot_range, bills)),
        }
    )


def _format_without_commitment(bill: Bill) -> str:
    if not bill.commitments:
        return ""
    total = format_dollars(bill.total_without_commitment)
    return f"at least {total}" if bill.is_lower_bound else total


def _format_spot_range(bill: Bill) -> str:
    if bill.spot_range is None or bill.is_lower_bound:
        return ""
    return " to ".join(map(format_dollars, bill.spot_range))


def _build_filled_rows(texts: dict[str, list[str]]) -> list[TableRow]:
    return [
        TableRow(label, tuple(Cell(text or NOT_APPLICABLE) for text in row))
        for label, row in texts.items()
        if any(row)
    ]
