"""Build the sections of a decision record about cost."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.compare import split_compared_costs
from advisor.cost.parts import CostPart
from advisor.cost.views import CostGrouping
from advisor.evaluate import Evaluation
from advisor.model.imported.assumed_fields import mark_assumed
from advisor.report.cost import estimate as cost_estimate
from advisor.report.cost.estimate import group_lines_across_zones, label_line_group
from advisor.report.cost.prices import label_price_kind
from advisor.report.document import (
    Block,
    ListBlock,
    Paragraph,
    TableBlock,
)
from advisor.report.wording.totals import (
    describe_total,
    format_total,
)
from advisor.text import format_usd


def build_cost_summary(evaluation: Evaluation) -> Iterator[Block]:
    """Yield the monthly cost of each part, largest first."""
    bill, parts = evaluation.bill, _list_parts(evaluation)
    is_incomplete = any(part.is_partial[0] for part in parts)
    rows = [
        (
            _label_part(part),
            ("at least " if part.is_partial[0] else "") + format_usd(part.amounts[0]),
            "unknown" if is_incomplete or not bill.total else f"{part.amounts[0] / bill.total:.0%}",
        )
        for part in sorted(parts, key=lambda part: -part.amounts[0])
    ]
    table = (*rows, ("Total", format_total(bill), ""))
    yield TableBlock(("Category", "USD/month", "Share"), table, right=(1, 2), sums=(len(rows),))
    freshness = cost_estimate.summarize_price_freshness(bill, evaluation.today)
    yield Paragraph(" ".join([*describe_total(bill), freshness]))


def _list_parts(evaluation: Evaluation) -> list[CostPart]:
    """They are the parts of a comparison, which can be on the same page."""
    return [part for part in split_compared_costs([evaluation]) if part.lines[0]]


def _label_part(part: CostPart) -> str:
    assumed = [line.is_assumed for line in part.lines[0]]
    if all(assumed):
        return mark_assumed(part.label)
    return f"{part.label} (partly assumed)" if any(assumed) else part.label


def build_cost_lines(evaluation: Evaluation) -> Iterator[Block]:
    """Yield every cost line with its calculation and the source of its price."""
    bill, parts = evaluation.bill, _list_parts(evaluation)
    shown = [line for part in parts for line in part.lines[0]]
    numbers = cost_estimate.number_price_sources(shown)
    rows: list[tuple[str, ...]] = []
    sums: list[int] = []
    for part in parts:
        sums.append(len(rows))
        rows.append((_label_part(part), "", "", format_usd(part.amounts[0])))
        for lines in group_lines_across_zones(part.lines[0], CostGrouping.CATEGORY):
            first = lines[0]
            formula = f"{len(lines)} x {first.formula}" if len(lines) > 1 else first.formula
            usd = None if first.amount is None else first.amount * len(lines)
            origin = first.provenance
            dated = (
                f"{label_price_kind(origin.kind)}, {origin.as_of or 'undated'} " if origin else ""
            )
            number = f"[{numbers[origin]}]" if origin else first.reason
            rows.append(
                (
                    f"{label_line_group(lines, bill, CostGrouping.CATEGORY)}",
                    formula,
                    f"{dated}{number}",
                    format_usd(usd),
                )
            )
    sums.append(len(rows))
    rows.append(("Total", "", "", format_total(bill)))
    head = ("Item", "Calculation", "Price source", "USD/month")
    yield TableBlock(head, tuple(rows), right=(3,), sums=tuple(sums))
    yield from map(Paragraph, describe_total(bill))
    yield Paragraph("Price sources:")
    yield ListBlock(
        tuple(cost_estimate.describe_price_source(each, evaluation.today) for each in numbers),
        numbered=True,
    )
