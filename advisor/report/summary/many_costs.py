"""Summarize the costs of all clusters in a folder or file, by category."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Final

from advisor.actions.cost import CostResult
from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.cost import Bill
from advisor.cost.charges import Category
from advisor.cost.unknown_costs import is_category_unseen
from advisor.cost.views import Period
from advisor.inputs import ResolvedInput
from advisor.report.cost.estimate import CostViewOptions, describe_price_basis
from advisor.report.layout.columns import GAP, measure_columns
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.summary.cost import format_cost, format_sum, list_support_charges
from advisor.report.summary.overview import (
    attribute_note,
    build_selection,
    choose_cluster_names,
    describe_possible_duplicates,
    label_input,
    name_input,
    summarize_unread,
)
from advisor.report.wording.totals import describe_total
from advisor.text import format_count

_ASSUMED: Final = "~"
_MAX_CATEGORY_COLUMNS: Final = 5
_MIN_CATEGORY_COLUMNS: Final = 2


def summarize_costs(
    whole: ResolvedInput,
    results: Sequence[CostResult],
    failures: Sequence[UnreadableCluster],
    per: Period,
    screen: Screen,
    options: Sequence[str],
) -> str:
    """Render each cluster's cost by category, the sum of all, and what qualifies them.

    ``options`` are the command-line options that a suggested command must repeat.
    """
    clusters = [result.cluster for result in results]
    names = choose_cluster_names(clusters)
    total = format_cost([result.bill for result in results], per, is_partial=bool(failures))
    count = format_count(len(results) + len(failures), "cluster")
    gaps = summarize_unread(whole, names, failures, screen.width)
    unread = screen.format_notes(Cell(text, Style.WARNING) for text in gaps.major)
    # A range of Spot prices for each cluster would bury the caveats that change a total.
    caveats = _attribute(
        results, names, lambda r: describe_total(r.bill, names_gaps=False, with_range=False)
    )
    basis = _attribute(results, names, lambda r: [f"Based on {describe_price_basis(r.bill)}."])
    notes = screen.format_notes(
        [
            gaps.minor,
            " ".join(_attribute(results, names, lambda r: list_support_charges(r.forecast()))),
            " ".join([*basis, "Add -v for details."]),
        ]
    )
    largest = max(results, key=lambda result: result.bill.total).cluster
    if selection := build_selection(whole, largest, clusters):
        notes += screen.format_command("See one cluster", "cost", *selection, *options)
    return join_blocks(
        screen.wrap(f"{count} in {name_input(whole)}: {total}/{per}", Style.BOLD),
        _format_table({names[r.cluster]: r.bill for r in results}, failures, per, screen),
        unread + screen.format_notes(map(Cell, (*describe_possible_duplicates(names), *caveats))),
        notes,
    )


def _attribute(
    results: Sequence[CostResult],
    names: Mapping[Cluster, str],
    describe: Callable[[CostResult], Iterable[str]],
) -> list[str]:
    """Return each distinct sentence once, after the names of the clusters that it concerns."""
    owners: dict[str, list[str]] = {}
    for result in results:
        for sentence in describe(result):
            owners.setdefault(sentence, []).append(names[result.cluster])
    return [attribute_note(text, group, len(results)) for text, group in owners.items()]


def _format_table(
    bills: Mapping[str, Bill], failures: Sequence[UnreadableCluster], per: Period, screen: Screen
) -> list[str]:
    """Format the table with as many of the largest categories as fit, and the rest as one."""
    count = _MAX_CATEGORY_COLUMNS
    table = _build_table(bills, failures, per, count)
    while count > _MIN_CATEGORY_COLUMNS and _measure_table(table) > screen.width:
        count -= 1
        table = _build_table(bills, failures, per, count)
    header, *rows, sums = table
    total: Row = [Cell(text, Style.BOLD) for text in sums]
    lines = screen.format_table(header, [*rows, total], range(1, len(header)))
    if any(cell.startswith(_ASSUMED) for row in rows for cell in row[1:]):
        lines += screen.format_notes([f"{_ASSUMED} mostly or wholly assumed"])
    return lines


def _measure_table(table: Sequence[Sequence[str]]) -> int:
    return len(GAP.join(" " * width for width in measure_columns(table)))


def _build_table(
    bills: Mapping[str, Bill], failures: Sequence[UnreadableCluster], per: Period, count: int
) -> list[Sequence[str]]:
    """Return the header, a row for each cluster and the sums, with ``count`` named categories."""
    ranked = _rank_categories(bills.values())
    columns = {str(category): [category] for category in ranked[:count]}
    columns |= {"Other": ranked[count:]} if ranked[count:] else {}
    sums = _sum_columns(list(bills.values()), columns.values(), per, is_partial=bool(failures))
    return [
        ("Cluster", *columns, f"Per {per}"),
        *((name, *_sum_columns([bill], columns.values(), per)) for name, bill in bills.items()),
        *((label_input(f.input), *[""] * len(columns), "cannot be read") for f in failures),
        ("Total", *sums),
    ]


def _rank_categories(bills: Collection[Bill]) -> list[Category]:
    """Return the categories, largest first. Worker nodes lead even if they are not priced."""
    amounts: dict[Category, Decimal] = {Category.NODES: Decimal(0)}
    for bill in bills:
        for category, amount in bill.by_category().items():
            amounts[category] = amounts.get(category, Decimal(0)) + amount
    return sorted(amounts, key=lambda c: (c is not Category.NODES, -amounts[c]))


def _sum_columns(
    bills: Sequence[Bill],
    columns: Iterable[Sequence[Category]],
    per: Period,
    *,
    is_partial: bool = False,
) -> list[str]:
    """Return the sum of ``bills`` for each group of categories, and then their total."""
    cells = [_sum_column(bills, categories, per, is_partial=is_partial) for categories in columns]
    return [*cells, format_cost(bills, per, is_partial=is_partial)]


def _sum_column(
    bills: Sequence[Bill], categories: Sequence[Category], per: Period, *, is_partial: bool
) -> str:
    view, amount, assumed = CostViewOptions(per=per), Decimal(0), Decimal(0)
    for bill in bills:
        lines = [line for line in bill.lines if line.category in categories]
        amount += view.total(lines, bill)
        assumed += view.total((line for line in lines if line.is_assumed), bill)
    if is_partial or any(bill.is_category_partial(c) for bill in bills for c in categories):
        return format_sum(amount, per, is_partial=True)
    if not amount and any(is_category_unseen(bill, c) for bill in bills for c in categories):
        return "unknown"
    mark = _ASSUMED if assumed > amount / 2 else ""
    return mark + format_sum(amount, per, is_partial=False)
