"""Summarize a cost estimate by category."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Final

from advisor.actions.cost import CostResult
from advisor.catalog.freshness import format_share, is_stale
from advisor.cost import Bill, Line
from advisor.cost.outlook import CostOutlook
from advisor.cost.views import CostGrouping, Period, group_cost_lines
from advisor.decisions.patches.geographies import describe_backup_location
from advisor.model.gaps import GapKind
from advisor.model.text import printable
from advisor.plan.traffic.replication import backup_regions
from advisor.report.cost.estimate import (
    CostViewOptions,
    describe_price_basis,
    format_cost_details,
    format_exact_total,
    group_lines_across_zones,
    label_line_item,
)
from advisor.report.cost.outlook import (
    describe_ip_shortage,
    describe_maximum,
    describe_peak_cost,
    describe_undersizing,
    find_maximum,
    list_outlook_details,
)
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.summary.cluster_heading import format_scheduling, title_cluster
from advisor.report.summary.total_caveats import sum_manual_charges
from advisor.report.wording.findings import describe_platform
from advisor.report.wording.gaps import summarize_design_gaps
from advisor.report.wording.totals import append_exclusions, describe_assumed_usage, describe_total
from advisor.sizing.spare_cost import estimate_spare_cost
from advisor.text import format_count, format_dollars, pluralize

_NOTABLE_STALE_SHARE: Final = Decimal("0.05")


def summarize_cost(result: CostResult, per: Period, screen: Screen) -> str:
    """Render the total, each category with its largest item, and what qualifies the total."""
    bill, design, outlook = result.bill, result.evaluation.design, result.forecast()
    others = ", ".join(outlook.other_clusters)
    clusters = pluralize("cluster", len(outlook.other_clusters))
    total = f"{title_cluster(result.cluster)}: {format_cost([bill], per)}/{per}"
    verdict = [
        *screen.wrap(append_exclusions(total, bill), Style.BOLD),
        # The gaps follow the table.
        *screen.wrap_each(describe_total(bill._replace(excluded=()), names_gaps=False)),
        *screen.wrap(describe_maximum(bill, outlook, format_dollars) if _lacks_nodes(bill) else ""),
        *screen.wrap(f"Includes the {clusters} in {others}." if others else ""),
        *screen.wrap(describe_platform(design), Style.DIM),
    ]
    gaps = summarize_design_gaps(design, screen.width)
    warnings = (*gaps.major, *_list_warnings(result, outlook))
    abroad = describe_backup_location(design) if backup_regions(design) else ""
    return join_blocks(
        verdict,
        _format_categories(bill, per, screen),
        _format_variation(result, outlook, per, screen),
        format_scheduling(replace(result.cluster, design=design), screen),
        screen.format_notes(Cell(text, Style.WARNING) for text in warnings),
        screen.format_notes(
            [gaps.minor, abroad and f"{abroad}.", _describe_basis(result, outlook)]
        ),
    )


def format_line_items(result: CostResult, per: Period, screen: Screen) -> list[str]:
    """Format what ``-v`` adds to a summary."""
    outlook = result.forecast()
    peak = describe_peak_cost(result.bill, outlook, format_dollars)
    usage = describe_assumed_usage(result.usage, format_dollars, result.idle_usage_usd)
    remarks = [*filter(None, (peak, usage)), *list_outlook_details(result.evaluation, outlook)]
    view = CostViewOptions(per=per)
    items = format_cost_details(result.evaluation, view, remarks, screen)
    return [*format_exact_total(result.bill, view, screen), "", *items]


def list_total_notes(result: CostResult) -> list[str]:
    """Return what qualifies one total in a table of several clusters."""
    outlook = result.forecast()
    return [
        *describe_total(result.bill, names_gaps=False),
        *_list_warnings(result, outlook),
        describe_maximum(result.bill, outlook, format_dollars),
    ]


def format_cost(bills: Sequence[Bill], per: Period, *, is_partial: bool = False) -> str:
    """Return the sum of the totals, which is a lower bound if one of them is."""
    view = CostViewOptions(per=per)
    amount = sum((view.total(bill.lines, bill) for bill in bills), Decimal(0))
    return format_sum(amount, per, is_partial=is_partial or any(b.is_lower_bound for b in bills))


def format_sum(amount: Decimal, per: Period, *, is_partial: bool) -> str:
    """Format an amount, which is a lower bound if ``is_partial``."""
    is_hourly = per is Period.HOUR
    text = CostViewOptions(per=per).format_amount(amount) if is_hourly else format_dollars(amount)
    if not is_partial:
        return text
    return f"at least {text}" if amount else "unpriced"


def list_support_charges(outlook: CostOutlook) -> list[str]:
    """Say from when EKS extended support raises the cost."""
    return [
        f"From {step.day}, EKS extended support adds {format_dollars(step.usd)}/month."
        for step in outlook.steps
        if not step.upgraded
    ]


def _format_categories(bill: Bill, per: Period, screen: Screen) -> list[str]:
    view = CostViewOptions(per=per)
    total, sections = view.total(bill.lines, bill), group_cost_lines(bill, CostGrouping.CATEGORY)
    amounts = {category: view.total(lines, bill) for category, lines in sections.items()}
    rows: list[Row] = [
        (
            str(category),
            _describe_largest_item(sections[category]),
            format_sum(amount, per, is_partial=bill.is_category_partial(category)),
            _format_share(amount, total),
        )
        for category, amount in sorted(amounts.items(), key=lambda item: -item[1])
    ]
    rows.append((Cell("Total", Style.BOLD), "", Cell(format_cost([bill], per), Style.BOLD), ""))
    return screen.format_table(("Category", "Largest item", f"Per {per}", "Share"), rows, (2, 3))


def _format_variation(
    result: CostResult, outlook: CostOutlook, per: Period, screen: Screen
) -> list[str]:
    """Format the parts of the total that can be avoided or are assumed, and how it can grow."""
    bill, usage, rows = result.bill, result.usage, []

    def convert(usd: Decimal, *, is_partial: bool = False) -> str:
        return format_sum(per.amount(usd, bill.hours_per_month), per, is_partial=is_partial)

    if spare := estimate_spare_cost(result.evaluation, result.cluster.context.catalog):
        rows.append(("Spare nodes for an AZ outage", convert(spare), "included"))
    if manual := sum_manual_charges(result.evaluation):
        rows.append(("GuardDuty", convert(manual), "included, but you enable it manually"))
    if usage.assumed:
        span = f"{convert(result.idle_usage_usd)} if idle, {convert(usage.busy)} if busy"
        example = "metrics" if result.idle_usage_usd else "traffic"
        rows.append(
            (f"Assumed usage, such as {example}", convert(usage.assumed), f"included; {span}")
        )
    if outlook.at_peak is not None and not bill.unpriced and outlook.at_peak > bill.total:
        peak = convert(outlook.at_peak, is_partial=bill.is_lower_bound)
        rows.append(("Total at peak load", peak, ""))
    if (most := find_maximum(bill, outlook)) and not _lacks_nodes(bill):
        obstacle = outlook.fleet.obstacle and f"but {outlook.fleet.obstacle}"
        total = convert(most.usd, is_partial=most.is_lower_bound)
        rows.append((f"Total at {most.limit}", total, obstacle))
    return screen.format_table((), rows, right=(1,)) if rows else []


def _lacks_nodes(bill: Bill) -> bool:
    """Without the nodes of its NodePools, the total is only the bottom of a range."""
    return any(gap.kind is GapKind.NODES for gap in bill.omitted)


def _format_share(amount: Decimal, total: Decimal) -> str:
    if not amount:
        return ""
    return "<1%" if amount / total < Decimal("0.005") else f"{amount / total:.0%}"


def _describe_largest_item(lines: Sequence[Line]) -> str:
    largest = max(
        group_lines_across_zones(lines, CostGrouping.CATEGORY),
        key=lambda same: (same[0].amount or 0) * len(same),
    )
    return printable(label_line_item(largest[0]), 200)


def _list_warnings(result: CostResult, outlook: CostOutlook) -> list[str]:
    """List the reasons why the real cost is likely to differ from the total."""
    evaluation, cluster = result.evaluation, result.cluster
    is_design = cluster.imported is None
    warnings = [
        describe_ip_shortage(evaluation.design, cluster.context.catalog, names_fields=is_design)
    ]
    if result.resized is not None:
        warnings.append(describe_undersizing(evaluation, result.resized))
    return [*warnings, *list_support_charges(outlook)]


def _describe_basis(result: CostResult, outlook: CostOutlook) -> str:
    bill, today = result.bill, result.evaluation.today
    excluded = f", without {format_count(len(outlook.beside), 'other item')}"
    sentences = [f"Based on {describe_price_basis(bill)}{excluded if outlook.beside else ''}."]
    lines = (line for line in bill.lines if line.provenance and is_stale(line.provenance, today))
    stale = sum((line.amount or 0 for line in lines), Decimal(0))
    if stale > bill.total * _NOTABLE_STALE_SHARE:
        sentences.append(f"{format_share(stale / bill.total)} of the total uses outdated prices.")
    measure = ", or --bill to measure the usage" if result.usage.assumed else ""
    return " ".join([*sentences, f"Add -v for details{measure}."])
