"""Computes what a change saves, without counting a fall in assumed usage."""

from __future__ import annotations

from decimal import Decimal
from typing import NamedTuple

from advisor.cost.assumed_usage import sum_assumed_costs
from advisor.evaluate import Evaluation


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
    old_usd, new_usd = (sum_assumed_costs(x.bill, x.design) for x in (before, after))
    uncounted = max(Decimal(0), old_usd - new_usd)
    return SavedAmount(before.bill.total - after.bill.total - uncounted, uncounted)
