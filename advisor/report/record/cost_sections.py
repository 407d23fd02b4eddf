"""Build the sections of a decision record about cost."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.cost import Bill
from advisor.cost.charges import Charge
from advisor.cost.views import CostGrouping
from advisor.evaluate import Evaluation
from advisor.model.assumed_fields import mark_assumed
from advisor.report.cost import estimate as cost_estimate
from advisor.report.cost.estimate import group_lines_across_zones, label_line_group
from advisor.report.cost.prices import label_price_kind
from advisor.report.document import (
    Block,
    ListBlock,
    Paragraph,
    TableBlock,
)
from advisor.report.layout.amounts import format_usd
from advisor.report.wording.totals import (
    describe_total,
    format_total,
)


def build_cost_summary(evaluation: Evaluation) -> Iterator[Block]:
    """Yield the monthly cost of each category, largest first."""
    bill = evaluation.bill
    incomplete = set(filter(bill.is_category_partial, bill.by_category()))
    rows = [
        (
            _label_category(bill, category),
            f"{'at least ' if category in incomplete else ''}{format_usd(amount)}",
            "unknown" if incomplete or not bill.total else f"{amount / bill.total:.0%}",
        )
        for category, amount in sorted(bill.by_category().items(), key=lambda item: -item[1])
    ]
    table = (*rows, ("Total", format_total(bill), ""))
    yield TableBlock(("Category", "USD/month", "Share"), table, right=(1, 2), sums=(len(rows),))
    freshness = cost_estimate.summarize_price_freshness(bill, evaluation.today)
    yield Paragraph(" ".join([*describe_total(bill), freshness]))


def _label_category(bill: Bill, category: str) -> str:
    lines = [line for line in bill.lines if line.category == category]
    assumed = [line.is_assumed for line in lines]
    if any(line.charge is Charge.RUNTIME_MONITORING for line in lines):
        category = f"{category}, with GuardDuty"  # a comparison on the same page lists it apart
    if all(assumed):
        return mark_assumed(str(category))
    return f"{category} (partly assumed)" if any(assumed) else str(category)


def build_cost_lines(evaluation: Evaluation) -> Iterator[Block]:
    """Yield every cost line with its calculation and the source of its price."""
    bill = evaluation.bill
    shown = [x for category in bill.by_category() for x in bill.lines if x.category is category]
    numbers = cost_estimate.number_price_sources(shown)
    rows: list[tuple[str, ...]] = []
    sums: list[int] = []
    for category, amount in bill.by_category().items():
        sums.append(len(rows))
        rows.append((_label_category(bill, category), "", "", format_usd(amount)))
        for lines in group_lines_across_zones(
            [x for x in shown if x.category is category], CostGrouping.CATEGORY
        ):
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
