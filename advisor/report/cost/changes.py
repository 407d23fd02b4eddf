"""Render the cost difference between two designs, and the sensitivity to assumptions."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.catalog import ProvenanceKind
from advisor.cost.change import CostChangeKind, CostDiff, CostItem, CostItemChange
from advisor.cost.lines import format_plain_number
from advisor.cost.sensitivity import AssumptionSensitivity
from advisor.evaluate import Evaluation
from advisor.model.text import printable
from advisor.report.cost.prices import label_price_kind
from advisor.report.layout.columns import GAP, measure_columns
from advisor.report.layout.screen import DEFAULT_SCREEN, DEFAULT_WIDTH, Screen, Style
from advisor.report.wording.findings import format_design_header
from advisor.report.wording.scenarios import describe_change
from advisor.report.wording.totals import (
    describe_compared_totals,
    explain_unknown_difference,
    format_monthly_total,
    format_total,
    total_data,
)
from advisor.scenarios import list_differences
from advisor.text import format_count, format_signed_usd, format_usd

_MARGIN: Final = "  "
_MONTHS: Final = 12
_MAX_NAMED_ITEMS: Final = 2
"""Number of line items named in the summary sentence."""


def bill_change_text(
    change: CostDiff,
    evaluations: tuple[Evaluation, Evaluation],
    names: Sequence[str] = (),
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render a summary, then the added (+), removed (-) and changed (~) items by category.

    ``names`` label the two designs (default: their names).
    """
    before, after = (printable(name) for name in names or [e.design.name for e in evaluations])
    lines = screen.wrap(
        f"{before} -> {after}; evaluated as of {evaluations[0].today.isoformat()}", Style.DIM
    )
    lines += ["", *screen.wrap(_summarize_cost_difference(change, before, after), Style.BOLD)]
    for note in describe_compared_totals((before, after), evaluations):
        lines += ["", *screen.wrap(note)]
    lines += _format_scenario_differences(*evaluations, screen)
    for category, (was, becomes) in change.by_category().items():
        sums = f"{format_usd(was)} -> {format_usd(becomes)}  {format_signed_usd(becomes - was)}"
        lines += ["", *screen.format_title(str(category), sums)]
        rows = [
            _format_change_row(item) for item in change.changed if item.key.category is category
        ]
        lines += _format_change_rows(rows, screen)
    if change.changed:
        lines += ["", *_format_footer(change, screen)]
    return "\n".join(lines) + "\n"


def _summarize_cost_difference(change: CostDiff, before: str, after: str) -> str:
    was, becomes = change.before.total, change.after.total
    if change.before.is_lower_bound or change.after.is_lower_bound:
        difference = (
            f"Both omit the same items, and differ by {format_signed_usd(change.usd)}/month."
        )
        if reason := explain_unknown_difference(change.before, change.after):
            difference = f"The difference is unknown: {reason}."
        return (
            f"{before} costs {format_total(change.before)}/month and {after} costs "
            f"{format_total(change.after)}/month. {difference} Only priced lines are compared."
        )
    if not change.changed:
        return f"No cost difference: both designs cost {format_usd(was)}/month."
    if not change.usd:
        return f"Both designs cost {format_usd(was)}/month, but the line items differ."
    word = "more" if change.usd > 0 else "less"
    share = f", {abs(change.usd) / was:.1%} {word}" if was else ""
    said = (
        f"{after} costs {format_usd(abs(change.usd))}/month "
        f"({format_usd(abs(change.usd) * _MONTHS)}/year) {word} than {before}: {format_usd(was)} "
        f"-> "
        f"{format_usd(becomes)}{share}."
    )
    return f"{said} {_describe_largest_changes(change)}".rstrip()


def _describe_largest_changes(change: CostDiff) -> str:
    """Name the category and item that changed most, or the top items if only one category did."""
    moved = sorted(change.changed, key=lambda item: -abs(item.usd))
    if len(moved) < 2 or not moved[0].usd:
        return ""
    moves = {name: new - old for name, (old, new) in change.by_category().items()}
    if len(moves) == 1:
        return (
            f"Largest changes: {'; '.join(map(_describe_item_change, moved[:_MAX_NAMED_ITEMS]))}."
        )
    name, most = max(moves.items(), key=lambda each: abs(each[1]))
    largest = next(item for item in moved if item.key.category is name)
    return (
        f"The largest change is in {name} ({format_signed_usd(most)}), mainly "
        f"{_describe_item_change(largest)}."
    )


def _describe_item_change(item: CostItemChange) -> str:
    return f"{item.key.description} ({item.key.component}) {format_signed_usd(item.usd)}"


def _format_scenario_differences(
    before: Evaluation, after: Evaluation, screen: Screen
) -> list[str]:
    """Say what the difference in cost buys or gives up."""
    changes = list_differences(before.scenarios, after.scenarios)
    if not changes:
        return ["", *screen.wrap("No failure scenario differs.")]
    rows = (
        screen.wrap(describe_change(change), indent=_MARGIN, hanging=_MARGIN) for change in changes
    )
    return [
        "",
        screen.paint("Failure scenarios that differ", Style.BOLD),
        *(line for row in rows for line in row),
    ]


def _format_change_rows(rows: Sequence[Sequence[str]], screen: Screen) -> list[str]:
    """Format the rows as a table or, if that is too wide, with the amounts below each item."""
    if len(_MARGIN) + sum(width + len(GAP) for width in measure_columns(rows)) <= screen.width:
        return screen.format_table((), rows, (2, 3), _MARGIN)
    lines = []
    for name, quantity, amounts, difference, tag in rows:
        lines += screen.wrap(f"{name} {tag}", indent=_MARGIN, hanging=_MARGIN)
        lines += screen.wrap(f"{difference} ({amounts}; {quantity})", indent=_MARGIN * 3)
    return lines


def _format_change_row(item: CostItemChange) -> tuple[str, str, str, str, str]:
    name = f"{item.sign} {_label_changed_item(item)}"
    return (
        name,
        _format_quantity_change(item),
        _format_amount_change(item),
        format_signed_usd(item.usd),
        _format_price_kind_tag(item),
    )


def _format_price_kind_tag(change: CostItemChange) -> str:
    """Tag an item with the kinds of its prices other than list prices."""
    kinds = {kind for item in (change.before, change.after) if item for kind in item.kinds}
    named = sorted(label_price_kind(kind) for kind in kinds if kind is not ProvenanceKind.LIST)
    return f"[{', '.join(named)}]" if named else ""


def _label_changed_item(change: CostItemChange) -> str:
    key, was = change.key, change.before
    renamed = was is not None and was.key.description != key.description
    before = f"{was.key.description} -> " if was is not None and renamed else ""
    return f"{key.component}: {before}{key.description}"


def _format_quantity_change(change: CostItemChange) -> str:
    both = [_format_quantity(item) for item in (change.before, change.after) if item]
    return " -> ".join(dict.fromkeys(both))


def _format_quantity(item: CostItem) -> str:
    return f"{format_plain_number(item.quantity)} {item.unit}".rstrip()


def _format_amount_change(change: CostItemChange) -> str:
    both = [format_usd(item.amount) for item in (change.before, change.after) if item]
    return " -> ".join(both)


def _format_footer(change: CostDiff, screen: Screen) -> list[str]:
    lines = screen.wrap(
        f"Unchanged line items: {format_usd(change.unchanged_usd)}/month. Amounts are list prices "
        f"before tax. Run `k8s-advisor compare` to see which decisions differ."
    )
    without = len(change.before.unpriced) + len(change.after.unpriced)
    if without:
        lines += screen.wrap(f"The totals exclude {format_count(without, 'line')} without a price.")
    return lines


def bill_change_data(
    change: CostDiff, evaluations: tuple[Evaluation, Evaluation], names: Sequence[str] = ()
) -> dict[str, Any]:
    """Return the cost difference for JSON. Amounts are strings to keep them exact."""
    before, after = names or [evaluation.design.name for evaluation in evaluations]
    return {
        "before": {
            "design": before,
            "total": str(change.before.total),
            **total_data(change.before),
        },
        "after": {"design": after, "total": str(change.after.total), **total_data(change.after)},
        "as_of": evaluations[0].today.isoformat(),
        "currency": "USD",
        "period": "month",
        "change": str(change.usd),
        "change_known": change.before.omits_same_items(change.after),
        "unchanged": str(change.unchanged_usd),
        "by_category": {
            str(name): {"before": str(was), "after": str(becomes), "change": str(becomes - was)}
            for name, (was, becomes) in change.by_category().items()
        },
        "changes": [_serialize_change(item) for item in change.changed],
    }


def _serialize_change(change: CostItemChange) -> dict[str, Any]:
    key = change.key
    return {
        "change": {CostChangeKind.ADDED: "added", CostChangeKind.REMOVED: "removed"}.get(
            change.sign, "changed"
        ),
        "category": str(key.category),
        "component": key.component,
        "charge": str(key.charge),
        "before": _item_data(change.before),
        "after": _item_data(change.after),
        "amount": str(change.usd),
    }


def _item_data(item: CostItem | None) -> dict[str, Any] | None:
    if item is None:
        return None
    return {
        "description": item.key.description,
        "quantity": format_plain_number(item.quantity),
        "unit": item.unit or "count",
        "amount": str(item.amount) if item.amount is not None else None,
        "kinds": sorted(kind.value for kind in item.kinds),
    }


_BASIS_LABELS: Final = {"stated": "design", "recalled": "unverified"}
"""Display labels for the kinds of assumption, which are fixed JSON values."""
_MAX_CHART_ROWS: Final = 5
_MAX_BAR_LENGTH: Final = 20
"""Length of the longest bar in the sensitivity chart, in characters."""


def assumptions_text(
    evaluation: Evaluation,
    found: Sequence[AssumptionSensitivity],
    reference: str = "",
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render each assumption with its value, basis and the effect of a lower or higher value."""
    total = evaluation.bill.total
    header = ("Assumption", "Value", "If lower", "If higher", "Basis")
    rows = [
        (
            each.name,
            f"{each.value} {each.unit}",
            _format_change_from_total(each.low, total),
            _format_change_from_total(each.high, total),
            _BASIS_LABELS.get(each.kind, each.kind),
        )
        for each in found
    ]
    lines = [*format_design_header(evaluation, reference, screen), ""]
    lines += screen.wrap(
        f"The total is {format_monthly_total(evaluation.bill)}. "
        "The table shows how the monthly total changes if each assumption is halved or doubled. "
        "Assumed traffic and logs go from nothing to ten times. "
        "For nodes, it shows all node groups at their minimum and maximum size."
    )
    lines += ["", *screen.format_records(header, rows, (2, 3)), ""]
    lines += screen.wrap(
        'Basis "design" means that the design sets the value, in `workload` or under '
        "`assumptions.cost`. To try another value, use --assume NAME=VALUE. To see the source of "
        "each value, use --format json."
    )
    return "\n".join(lines) + "\n"


def sensitivity_chart_text(
    evaluation: Evaluation,
    found: Sequence[AssumptionSensitivity],
    reference: str = "",
    screen: Screen = DEFAULT_SCREEN,
) -> str:
    """Render a tornado chart of the five assumptions that affect the total most."""
    total = evaluation.bill.total
    most = [each for each in found if each.swing][:_MAX_CHART_ROWS]
    lines = [*format_design_header(evaluation, reference, screen), ""]
    if not most:
        return "\n".join([*lines, *screen.wrap("No assumption affects this cost estimate.")]) + "\n"
    lines += screen.wrap(
        f"The total is {format_monthly_total(evaluation.bill)}. "
        "These assumptions change the monthly total most when halved or doubled (for assumed "
        "usage: from nothing to ten times; for nodes: all "
        "node groups at their minimum and maximum size):"
    )
    widest = max(_compute_largest_deviation(each, total) for each in most)
    rows = [_format_sensitivity_row(each, total, widest, screen) for each in most]
    lines += ["", *screen.format_records((), rows, (1, 2))]
    return "\n".join(lines) + "\n"


def _format_sensitivity_row(
    each: AssumptionSensitivity, total: Decimal, widest: Decimal, screen: Screen
) -> tuple[str, ...]:
    assert each.low is not None
    assert each.high is not None
    less, more = sorted((each.low - total, each.high - total))
    name = f"{each.name} = {each.value}"
    if screen.width < DEFAULT_WIDTH:  # no room for bars
        return (name, format_signed_usd(less), format_signed_usd(more))
    left = "#" * _compute_bar_length(-less, widest)
    right = "#" * _compute_bar_length(more, widest)
    return (
        name,
        format_signed_usd(less),
        left.rjust(_MAX_BAR_LENGTH),
        "|",
        right.ljust(_MAX_BAR_LENGTH),
        format_signed_usd(more),
    )


def _compute_largest_deviation(each: AssumptionSensitivity, total: Decimal) -> Decimal:
    return max(abs(side - total) for side in (each.low, each.high) if side is not None)


def _compute_bar_length(usd: Decimal, widest: Decimal) -> int:
    """Return a bar's length. Any positive amount gets at least one character."""
    return 0 if usd <= 0 else max(1, round(usd / widest * _MAX_BAR_LENGTH))


def _format_change_from_total(changed: Decimal | None, total: Decimal) -> str:
    return "" if changed is None else format_signed_usd(changed - total)


def assumptions_data(
    evaluation: Evaluation, found: Sequence[AssumptionSensitivity], reference: str = ""
) -> dict[str, Any]:
    """Return the assumptions for JSON. Amounts are strings to keep them exact."""
    return {
        "design": evaluation.design.name,
        "source": reference or evaluation.design.name,
        "as_of": evaluation.today.isoformat(),
        "currency": "USD",
        "period": "month",
        "total": str(evaluation.bill.total),
        **total_data(evaluation.bill),
        "assumptions": [
            {
                "name": each.name,
                "value": each.value,
                "unit": each.unit,
                "kind": each.kind,
                "source": each.source,
                "total_low": None if each.low is None else str(each.low),
                "total_high": None if each.high is None else str(each.high),
            }
            for each in found
        ],
    }
