"""Render the comparison of an estimate with an AWS bill."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.actions.reconcile_bill import BillResult
from advisor.billing.reconciliation import Cause, ChargeComparison, Reconciliation, Scope
from advisor.billing.statement import BilledItem
from advisor.model.text import printable
from advisor.report.layout.screen import Cell, Row, Screen, Style, join_blocks
from advisor.report.wording.gaps import describe_design_gaps
from advisor.text import format_count, format_dollars, format_usd, join_words, lowercase_first

_SCOPE_LABELS: Final = {
    Scope.CLUSTER: "This cluster",
    Scope.SHARED: "Shared by the account or VPC",
    Scope.OTHER: "Other services and Regions",
    Scope.ADJUSTMENTS: "Tax and credits",
}
_UNMATCHED_SHOWN: Final = 5
_SMALL_AMOUNT: Final = Decimal("0.5")


def render_reconciliation(result: BillResult, screen: Screen) -> str:
    """Render the verdict, each charge, and the sums of the bill."""
    comparison, cluster = result.reconciliation, result.cost.cluster
    billed = [charge for charge in comparison.charges if charge.billed is not None]
    header = [
        *screen.wrap(
            f"{printable(cluster.qualified_reference, 300)}: {_compare(billed)}", Style.BOLD
        ),
        *screen.wrap(_describe_largest_difference(billed)),
        *screen.wrap(_describe_unbilled(comparison.charges)),
        *screen.wrap_each(_list_cautions(comparison), Style.WARNING),
        *screen.wrap_each(describe_design_gaps(result.cost.evaluation.design), Style.WARNING),
    ]
    shown = [charge for charge in comparison.charges if _is_noticeable(charge)]
    label = "These clusters" if comparison.has_several_clusters else _SCOPE_LABELS[Scope.CLUSTER]
    labels = _SCOPE_LABELS | {Scope.CLUSTER: label}
    sums: list[Row] = [(labels[scope], format_usd(usd)) for scope, usd in comparison.sums.items()]
    total = format_usd(sum(comparison.sums.values(), Decimal(0)))
    sums.append((Cell("Total of the bill", Style.BOLD), Cell(total, Style.BOLD)))
    return join_blocks(
        header,
        _format_charges(shown, screen),
        screen.format_table((f"Billed {result.period}", ""), sums, (1,)),
        _format_unmatched(comparison.unmatched, screen),
        screen.wrap_each(_list_notes(comparison, len(comparison.charges) - len(shown)), Style.DIM),
    )


def format_small_charges(comparison: Reconciliation, screen: Screen) -> Iterator[list[str]]:
    """Yield the charges and items that the summary only counts."""
    if small := [charge for charge in comparison.charges if not _is_noticeable(charge)]:
        yield _format_charges(small, screen)
    if rest := comparison.unmatched[len(_select_largest(comparison.unmatched)) :]:
        yield screen.format_table(("Also not compared", ""), list(map(_build_item_row, rest)), (1,))


def format_usage_command(result: BillResult, screen: Screen) -> list[str]:
    """Return how to use the measured usage: by saving it, or as options."""
    cluster = result.cost.cluster
    if not result.measured_usage:
        return []
    if cluster.input.saved and cluster.imported is None:
        return screen.wrap("Add --save to keep the measured traffic and logs in the design.")
    usage = result.measured_usage.items()
    options = (word for name, value in usage for word in ("--assume", f"{name}={value}"))
    return screen.format_command("With the measured usage", "cost", *cluster.arguments, *options)


def _compare(billed: Sequence[ChargeComparison]) -> str:
    actual = sum((charge.billed or Decimal(0) for charge in billed), Decimal(0))
    estimated = sum((charge.estimated or Decimal(0) for charge in billed), Decimal(0))
    return (
        f"billed {format_dollars(actual)}/month for charges estimated at "
        f"{format_dollars(estimated)}"
    )


def _describe_largest_difference(billed: Sequence[ChargeComparison]) -> str:
    differing = [charge for charge in billed if charge.cause is not Cause.NONE]
    if not differing or abs(differing[0].difference) < 1:
        return "Every billed charge is within 5% or $1 of its estimate."
    largest = differing[0]
    direction = "more" if largest.difference > 0 else "less"
    return (
        f"Largest difference: {_label(largest)}, {format_dollars(abs(largest.difference))} "
        f"{direction} ({_describe_cause(largest)})."
    )


def _describe_unbilled(charges: Sequence[ChargeComparison]) -> str:
    """The headline compares only billed charges, so it can agree while the total does not."""
    unbilled = (charge.estimated or Decimal(0) for charge in charges if charge.billed is None)
    amount = sum(unbilled, Decimal(0))
    if amount < 1:
        return ""
    return f"The estimate has another {format_dollars(amount)}/month that is not in the bill."


def _list_cautions(comparison: Reconciliation) -> Iterator[str]:
    if comparison.has_several_clusters:
        yield (
            f"The bill covers {comparison.cluster_count:.1f} clusters on average, so its "
            "amounts are account-wide. Filter it by a cost allocation tag of this cluster."
        )
    if comparison.seems_part_time:
        yield (
            "The cluster seems to have run for only part of the period, which understates the "
            "monthly amounts. Select the days on which it ran, or include the EKS fee."
        )
    if comparison.seems_credited:
        yield (
            "Credits seem to offset the usage, which hides its cost. Exclude the charge type "
            "(RECORD_TYPE) Credit in the bill's filter."
        )
    yield from comparison.statement.cautions


def _is_noticeable(charge: ChargeComparison) -> bool:
    return max(charge.estimated or 0, charge.billed or 0) >= _SMALL_AMOUNT


def _label(charge: ChargeComparison) -> str:
    instances = charge.group.label.replace("Instances", "instances")
    if charge.is_node_pool:
        return f"NodePool {instances}"
    if not charge.instance_type:
        return charge.group.label
    others = " and alternative" if charge.has_other_types else ""
    return f"{printable(charge.instance_type)}{others} {instances}"


def _build_row(charge: ChargeComparison) -> Row:
    amounts = (charge.estimated, charge.billed)
    difference = "" if charge.billed is None else format_dollars(charge.difference)
    style = Style.DIM if charge.cause in (Cause.NONE, Cause.NOT_BILLED) else Style.PLAIN
    return (
        _label(charge),
        *("-" if amount is None else format_dollars(amount) for amount in amounts),
        f"+{difference}" if difference and charge.difference > 0 else difference,
        Cell(_describe_cause(charge), style),
    )


def _describe_cause(charge: ChargeComparison) -> str:
    billed, expected = charge.billed_quantity, charge.estimated_quantity
    if charge.cause is Cause.QUANTITY and billed is not None and expected is not None:
        return f"{billed:,.0f} {charge.group.unit}, not {expected:,.0f}"
    if charge.cause is Cause.RATE:
        return "higher rate" if charge.difference > 0 else "lower rate"
    return str(charge.cause)


def _format_charges(charges: Sequence[ChargeComparison], screen: Screen) -> list[str]:
    titles = ("Per month", "Estimate", "Billed", "Difference", "Cause")
    return screen.format_table(titles, list(map(_build_row, charges)), (1, 2, 3))


def _select_largest(items: Sequence[BilledItem]) -> list[BilledItem]:
    return [item for item in items[:_UNMATCHED_SHOWN] if round(item.cost, 2)]


def _build_item_row(item: BilledItem) -> tuple[str, str]:
    return printable(f"{item.service} {item.usage_type}".strip(), 200), format_usd(item.cost)


def _format_unmatched(items: Sequence[BilledItem], screen: Screen) -> list[str]:
    shown = _select_largest(items)
    rows = list(map(_build_item_row, shown))
    if rest := items[len(shown) :]:
        amount = format_usd(sum((item.cost for item in rest), Decimal(0)))
        rows.append((f"{format_count(len(rest), 'other item')} (-v lists them)", amount))
    return screen.format_table(("Not compared", ""), rows, (1,)) if rows else []


def _list_notes(comparison: Reconciliation, hidden: int) -> Iterator[str]:
    is_part_time = comparison.hours < comparison.period_hours
    basis = "for which the cluster existed" if is_part_time else "of the period"
    yield f"Amounts per month are scaled from the {comparison.hours:,.0f} hours {basis}."
    foreign = [
        lowercase_first(_label(charge))
        for charge in comparison.charges
        if charge.instance_type and charge.scope is Scope.SHARED
    ]
    if foreign:
        yield f"The design has no {join_words(foreign[:5])}, so they count as shared."
    yield "A bill does not record its filter. Without one, it includes the account's other usage."
    if not any(item.service for item in comparison.statement.items):
        yield "Without services in the file, application logs, S3, EFS and Fargate are not matched."
    if hidden:
        yield f"Add -v for {format_count(hidden, 'charge')} under $0.50."


def serialize_reconciliation(result: BillResult) -> dict[str, Any]:
    """Return the comparison for JSON. Only the amounts of ``charges`` are per month."""
    comparison = result.reconciliation
    return {
        "period": {
            "start": comparison.statement.start.date().isoformat(),
            "end": comparison.statement.end.date().isoformat(),
            "hours": _format_number(comparison.period_hours),
            "hours_scaled_from": _format_number(comparison.hours),
        },
        "account_wide": comparison.has_several_clusters,
        "cautions": list(_list_cautions(comparison)),
        "charges": [
            {
                "charge": charge.group.key,
                "instance_type": charge.instance_type or None,
                "scope": charge.scope,
                "estimated_usd": _format_number(charge.estimated),
                "billed_usd": _format_number(charge.billed),
                "unit": charge.group.unit or None,
                "estimated_quantity": _format_number(charge.estimated_quantity),
                "billed_quantity": _format_number(charge.billed_quantity),
                "cause": charge.cause,
                "usage_types": [item.usage_type for item in charge.items],
            }
            for charge in comparison.charges
        ],
        "unmatched": [
            {
                "service": item.service or None,
                "usage_type": item.usage_type,
                "usd": f"{item.cost:f}",
            }
            for item in comparison.unmatched
        ],
        "sums": {str(scope): str(amount) for scope, amount in comparison.sums.items()},
        "total": str(sum(comparison.sums.values())),
        "measured_usage": dict(result.measured_usage),
    }


def _format_number(number: Decimal | None) -> str | None:
    return None if number is None else f"{number:.2f}"
