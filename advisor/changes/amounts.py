"""Computes what a change saves, without counting a fall in assumed usage."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from advisor.cost.assumed_usage import sum_assumed_costs, sum_assumed_usage
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in


class SavedAmount(NamedTuple):
    """The fall of a monthly total, in two parts."""

    counted_usd: Decimal
    uncounted_usd: Decimal
    """The fall in assumed traffic and logs. A rise lowers ``counted_usd`` instead."""


def compute_saved_amount(before: Evaluation, after: Evaluation) -> SavedAmount | None:
    """Return how much less ``after`` costs, or None if the totals lack different items."""
    old, new = ({line.charge for line in x.bill.unpriced} for x in (before, after))
    has_more_unpriced = len(after.bill.unpriced) > len(before.bill.unpriced) or not new <= old
    if has_more_unpriced or not before.bill.omits_same_gaps(after.bill):
        return None
    sum_assumed = (
        sum_assumed_usage if _changes_known_nat(before.design, after.design) else sum_assumed_costs
    )
    old_usd, new_usd = (sum_assumed(x.bill, x.design) for x in (before, after))
    uncounted = max(Decimal(0), old_usd - new_usd)
    return SavedAmount(before.bill.total - after.bill.total - uncounted, uncounted)


def _changes_known_nat(before: Design, after: Design) -> bool:
    """The gateways that the files define are billed, even if it is unknown which nodes use them."""
    is_changed = before.network.nat.mode != after.network.nat.mode
    return is_changed and not is_stand_in(before, "network.nat.mode")
