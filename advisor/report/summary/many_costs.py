"""Summarize the costs of all clusters in a folder or file, by category."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from decimal import Decimal
from typing import Final

from advisor.actions.cost import CostResult
from advisor.actions.loading.load import Cluster, UnreadableCluster
from advisor.cost import Bill
from advisor.cost.charges import Category
from advisor.cost.views import Period
from advisor.inputs import ResolvedInput
from advisor.report.cost.estimate import CostViewOptions, describe_price_basis
from advisor.report.layout.columns import GAP, measure_columns
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.layout.text import format_count
from advisor.report.summary.cost import format_cost, format_sum, list_support_charges
from advisor.report.summary.overview import (
    attribute_note,
    build_selection,
    choose_cluster_names,
    label_input,
    name_input,
    summarize_unread,
)
from advisor.report.wording.totals import describe_total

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
        unread + screen.format_notes(Cell(text) for text in caveats),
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
    return screen.format_table(header, [*rows, total], range(1, len(header)))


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
    view, cells = CostViewOptions(per=per), []
    for categories in columns:
        amounts = (view.total((x for x in b.lines if x.category in categories), b) for b in bills)
        lacks_cost = any(bill.is_category_partial(c) for bill in bills for c in categories)
        cells.append(format_sum(sum(amounts, Decimal(0)), per, is_partial=is_partial or lacks_cost))
    return [*cells, format_cost(bills, per, is_partial=is_partial)]
