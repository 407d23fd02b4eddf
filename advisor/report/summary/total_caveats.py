"""What a first screen must say about the totals of one or more designs."""

from __future__ import annotations

from collections.abc import Sequence

from advisor.cost.charges import Charge
from advisor.evaluate import Evaluation
from advisor.model.design import is_imported
from advisor.model.text import printable
from advisor.report.wording.totals import describe_estimates, describe_unpriced
from advisor.text import format_dollars, join_sentences


def describe_incomplete_prices(
    evaluations: Sequence[Evaluation], names: Sequence[str] = ()
) -> list[str]:
    """Say which totals lack prices or use estimated ones, and how to load the prices.

    The gaps of the input are left out, because the screen names them separately.
    """
    owners: dict[str, list[str]] = {}
    for position, evaluation in enumerate(evaluations):
        bill = evaluation.bill._replace(omitted=())
        if caveat := join_sentences(describe_unpriced(bill), describe_estimates(bill)):
            owners.setdefault(caveat, []).extend(map(printable, names[position : position + 1]))
    commands = (line.command for each in evaluations for line in each.bill.unpriced)
    return [
        *(f"{', '.join(named)}: {caveat}" if named else caveat for caveat, named in owners.items()),
        *(f"To load prices: {command}" for command in dict.fromkeys(commands) if command),
    ]


def describe_manual_charges(evaluation: Evaluation) -> str:
    """Return a clause about what the total includes although no export creates it."""
    lines = evaluation.bill.lines
    usd = sum(line.amount or 0 for line in lines if line.charge is Charge.RUNTIME_MONITORING)
    if not usd or is_imported(evaluation.design):
        return ""
    return f"includes {format_dollars(usd)} for GuardDuty, which you enable manually"
