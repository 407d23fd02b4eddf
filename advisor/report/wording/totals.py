"""Qualify a cost total: missing prices, commitments, estimated rates and the Spot range.

Every front end uses these phrases, so that no total appears without them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.cost import Bill
from advisor.cost.assumed_usage import AssumedUsage
from advisor.cost.estimated_rates import basis_of
from advisor.cost.rates import PURCHASE_NAMES, SAVINGS_PLANS
from advisor.evaluate import Evaluation
from advisor.report.wording.gaps import describe_compared_gaps, join_subjects
from advisor.text import format_count, format_usd, format_whole_dollars, shorten_list

FormatUsd = Callable[[Decimal], str]

_MAX_NAMED: Final = 3
_ZERO: Final = Decimal(0)


def format_total(bill: Bill, usd: FormatUsd = format_usd) -> str:
    """Return `$1,200.00`, or `at least $1,200.00` if it omits something."""
    return f"at least {usd(bill.total)}" if bill.is_lower_bound else usd(bill.total)


def format_monthly_total(bill: Bill, usd: FormatUsd = format_usd) -> str:
    """Return the total for use in a sentence, with the On-Demand total if it has a commitment."""
    total = f"{format_total(bill, usd)}/month"
    return f"{total} ({format_without_commitment(bill, usd)})" if bill.commitments else total


def name_exclusions(bill: Bill) -> str:
    """Name what the total leaves out. It does include control plane logs and flow logs."""
    return " and ".join("pod logs" if name == "logs" else name for name in bill.excluded)


def format_exclusions(bill: Bill) -> str:
    """Return `excluding monitoring and pod logs`, or an empty string if the total has both."""
    return f"excluding {name_exclusions(bill)}" if bill.excluded else ""


def append_exclusions(total: str, bill: Bill) -> str:
    """Return the text of a total, followed by what it excludes."""
    return ", ".join(filter(None, (total, format_exclusions(bill))))


def format_without_commitment(bill: Bill, usd: FormatUsd = format_usd) -> str:
    """Return `$1,500.00 without Savings Plan`, or an empty string if nothing is committed."""
    if not bill.commitments:
        return ""
    name = name_commitments([bill])
    bound = "at least " if bill.is_lower_bound else ""
    return f"{bound}{usd(bill.total_without_commitment)} without {name}"


def name_commitments(bills: Iterable[Bill]) -> str:
    """Return `Savings Plan`, `RIs`, or `commitments` if the totals assume both."""
    plans = [each in SAVINGS_PLANS for bill in bills for each in bill.commitments]
    if all(plans):
        return "Savings Plan"
    return "commitments" if any(plans) else "RIs"


def describe_total(bill: Bill, *, names_gaps: bool = True, with_range: bool = True) -> list[str]:
    """Return the lines that qualify the total, most important first.

    Pass ``names_gaps=False`` if the gaps are listed next to these lines, and
    ``with_range=False`` to leave out the range of Spot prices.
    """
    caveats = _list_caveats(bill, names_gaps=names_gaps, with_range=with_range)
    return [*caveats, *_list_price_refresh_commands([bill])]


def explain_unknown_difference(before: Bill, after: Bill) -> str:
    """Say why two totals cannot be subtracted; empty if they omit the same items."""
    if before.omits_same_items(after):
        return ""
    old, new = ({gap.subject: gap for gap in bill.omitted} for bill in (before, after))
    one_sided = [gap for name, gap in (old | new).items() if (name in old) != (name in new)]
    return f"only one total omits {join_subjects(one_sided)}" if one_sided else "prices are missing"


def describe_totals(
    names: Iterable[str], bills: Sequence[Bill], *, names_gaps: bool = True
) -> list[str]:
    """Return one paragraph for each named total that needs qualifying."""
    shared = []
    if len({bill.unseen for bill in bills}) == 1 and bills[0].unseen:
        shared, bills = [describe_unseen(bills[0])], [bill._replace(unseen=()) for bill in bills]
    if len({bill.excluded for bill in bills}) == 1 and bills[0].excluded:
        shared.append(describe_exclusions(bills[0]))
        bills = [bill._replace(excluded=()) for bill in bills]
    paragraphs = [
        f"{name}: {' '.join(caveats)}"
        for name, bill in zip(names, bills, strict=True)
        if (caveats := _list_caveats(bill, names_gaps=names_gaps))
    ]
    return [*paragraphs, *shared, *_list_price_refresh_commands(bills)]


def describe_compared_totals(names: Sequence[str], evaluations: Sequence[Evaluation]) -> list[str]:
    """Return the gaps of the compared designs, and then what else qualifies their totals."""
    gaps = describe_compared_gaps(names, [evaluation.design for evaluation in evaluations])
    bills = [evaluation.bill for evaluation in evaluations]
    return [*gaps, *describe_totals(names, bills, names_gaps=False)]


def _list_caveats(bill: Bill, *, names_gaps: bool = True, with_range: bool = True) -> list[str]:
    sentences = (
        describe_unpriced(bill if names_gaps else bill._replace(omitted=())),
        describe_unseen(bill),
        describe_exclusions(bill),
        describe_commitment(bill),
        describe_estimates(bill),
        describe_spot_range(bill) if with_range else "",
    )
    return list(filter(None, sentences))


def _list_price_refresh_commands(bills: Iterable[Bill]) -> list[str]:
    """Return the commands that load missing prices, one per line so that they can be pasted."""
    commands = dict.fromkeys(line.command for bill in bills for line in bill.unpriced)
    return [f"To load prices: {command}" for command in commands if command]


def describe_unpriced(bill: Bill) -> str:
    """Name what the total omits; empty if it is complete."""
    if not bill.is_lower_bound:
        return ""
    omitted = [join_subjects(bill.omitted)] if bill.omitted else []
    if bill.unpriced:
        reasons = _join_first_phrases(line.reason for line in bill.unpriced)
        omitted.append(f"{format_count(len(bill.unpriced), 'unpriced line')}: {reasons}")
    return f"The total is a lower bound because it omits {' and '.join(omitted)}."


def describe_unseen(bill: Bill) -> str:
    """Name what the total leaves out because the input shows no sign of it."""
    return f"Excludes {' and '.join(bill.unseen)}: none in what was read." if bill.unseen else ""


def describe_exclusions(bill: Bill) -> str:
    """Return ``format_exclusions`` as a sentence, for a total that stands in a table."""
    return f"Excludes {name_exclusions(bill)}." if bill.excluded else ""


def describe_commitment(bill: Bill) -> str:
    """Name the commitments in the total and give the total without them."""
    if not bill.commitments:
        return ""
    names = " and ".join(
        f"a {PURCHASE_NAMES[each]}" if each in SAVINGS_PLANS else f"{PURCHASE_NAMES[each]}s"
        for each in bill.commitments
    )
    bound = "at least " if bill.is_lower_bound else ""
    return (
        f"Assumes that you buy {names}. Without a commitment: "
        f"{bound}{format_usd(bill.total_without_commitment)}/month."
    )


def describe_estimates(bill: Bill) -> str:
    """Say how much of the total uses estimated rates, and what they are based on."""
    if not bill.estimated:
        return ""
    bases = _join_first_phrases(
        basis_of(line.unit_price) for line in bill.estimated if line.unit_price
    )
    detail = f" ({bases})" if bases else ""
    return (
        f"{format_usd(bill.estimated_total)}/month of the total is based on estimated "
        f"rates{detail}."
    )


def describe_spot_range(bill: Bill) -> str:
    """Give the total at low and high Spot prices; empty if no Spot line has a range."""
    if bill.spot_range is None or bill.is_lower_bound:
        return ""
    low, high = bill.spot_range
    span = f"{format_whole_dollars(low)} to {format_whole_dollars(high)}"
    return f"Depending on Spot prices, the total ranges from {span}/month."


def describe_assumed_usage(
    usage: AssumedUsage, usd: FormatUsd = format_usd, idle_usd: Decimal = _ZERO
) -> str:
    """Give the stated and the assumed part of a total; empty if nothing is assumed."""
    if not usage.assumed:
        return ""
    examples = "traffic and metrics" if idle_usd else "traffic"
    idle = usd(idle_usd) if idle_usd else "$0"
    return (
        f"Of the total, {usd(usage.stated)}/month is for resources and {usd(usage.assumed)} for "
        f"assumed usage such as {examples} ({idle} if idle, {usd(usage.busy)} if busy). "
        "Add --bill to measure the usage."
    )


def serialize_assumed_usage(usage: AssumedUsage, idle_usd: Decimal = _ZERO) -> dict[str, Any]:
    """Return the JSON keys for the parts of a monthly total."""
    return {
        "monthly_usd_stated": str(usage.stated),
        "monthly_usd_assumed": str(usage.assumed),
        "monthly_usd_range": {
            "low": str(usage.stated + idle_usd),
            "high": str(usage.stated + usage.busy),
        },
    }


def total_data(bill: Bill) -> dict[str, Any]:
    """Return the JSON keys that accompany every total. Amounts are monthly, as exact strings."""
    spot = bill.spot_range
    return {
        "lower_bound": bill.is_lower_bound,
        "total_excludes": list(bill.excluded),
        "unpriced_lines": len(bill.unpriced),
        "commitments": [each.value for each in bill.commitments],
        "monthly_usd_without_commitment": str(bill.total_without_commitment),
        "monthly_usd_estimated": str(bill.estimated_total),
        "monthly_usd_spot_range": spot and {"low": str(spot.low), "high": str(spot.high)},
    }


def _join_first_phrases(phrases: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(filter(None, phrases)))
    return "; ".join(shorten_list(distinct, _MAX_NAMED))
