"""The cost rows of a comparison: the parts that differ, and the totals that they add up to."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from advisor.cost.assumed_usage import sum_assumed_usage
from advisor.cost.lines import Line
from advisor.cost.parts import CostPart, merge_cost_parts, sum_lines
from advisor.evaluate import Evaluation
from advisor.model.dollars import format_dollar_change
from advisor.model.text import printable
from advisor.recommend.cost_change import compute_cost_change
from advisor.report.layout.amounts import format_dollars, format_usd
from advisor.report.layout.screen import Cell
from advisor.report.layout.text import format_count
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, TableRow
from advisor.report.wording.totals import (
    describe_total,
    format_total,
    name_commitments,
    name_exclusions,
)

_ROUNDING: Final = "Rounding"


def build_part_rows(
    parts: Sequence[CostPart], count: int, evaluations: Sequence[Evaluation]
) -> list[TableRow]:
    """Return a row for the first ``count`` parts and one for the rest.

    A design has no differences beside its amounts if its total omits other items than the first.
    """
    if not count:
        return []
    shown, rest = list(parts[:count]), parts[count:]
    # A named part has the same amount in every view, so the last row takes the rounding.
    remainders = tuple(
        round(evaluation.bill.total) - sum(part.dollars[position] for part in shown)
        for position, evaluation in enumerate(evaluations)
    )
    if rest:
        label = format_count(len(rest), "other part")  # views differ in how many they name
        shown.append(merge_cost_parts(label, rest)._replace(dollars=remainders))
    elif any(remainders):
        designs = len(evaluations)
        shown.append(CostPart(_ROUNDING, ((),) * designs, (False,) * designs, remainders))
    comparable = [evaluations[0].bill.omits_same_items(other.bill) for other in evaluations]
    return [_build_part_row(part, comparable) for part in shown]


def _build_part_row(part: CostPart, comparable: Sequence[bool]) -> TableRow:
    cells = []
    for usd, is_partial, is_comparable in zip(
        part.dollars, part.is_partial, comparable, strict=True
    ):
        change = usd - part.dollars[0] if is_comparable else 0
        amount = format_dollar_change(usd) if usd < 0 else f"${usd:,}"
        cells.append(_build_cell(f"{'at least ' * is_partial}{amount}", change))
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


def build_cost_row(evaluations: Sequence[Evaluation], label: str = "Monthly cost") -> TableRow:
    """Return the totals, each with its difference from the first if that is known."""
    first, cells = evaluations[0], []
    for evaluation in evaluations:
        total = format_total(evaluation.bill, format_dollars)
        if not first.bill.omits_same_items(evaluation.bill):
            cells.append(Cell(total))
            continue
        change = compute_cost_change(first, evaluation)
        total += " + usage" * bool(change.added)
        cells.append(_build_cell(total, int(change.shown_usd or 0)))
    notes = [" ".join(describe_total(evaluation.bill)) for evaluation in evaluations]
    details = tuple(note or "-" for note in notes) if any(notes) else ()
    return TableRow(label, tuple(cells), details, is_total=True)


def _build_cell(amount: str, change: int) -> Cell:
    return Cell(f"{amount} ({format_dollar_change(change)})" if change else amount)


def build_caveat_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return the rows that qualify the totals, if they concern any design."""
    bills = [evaluation.bill for evaluation in evaluations]
    texts = {
        "  excluding": [name_exclusions(bill) for bill in bills],
        f"  without {name_commitments(bills)}": [
            f"{'at least ' * bill.is_lower_bound}{format_dollars(bill.total_without_commitment)}"
            * bool(bill.commitments)
            for bill in bills
        ],
        "  as Spot prices vary": [
            " to ".join(map(format_dollars, bill.spot_range))
            if bill.spot_range and not bill.is_lower_bound
            else ""
            for bill in bills
        ],
        "  of which assumed usage": [
            format_dollars(usd) if (usd := sum_assumed_usage(each.bill, each.design)) else ""
            for each in evaluations
        ],
    }
    return [
        TableRow(label, tuple(Cell(text or "-") for text in row))
        for label, row in texts.items()
        if any(row)
    ]
