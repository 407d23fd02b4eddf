"""What a first screen must say about the totals of one or more designs."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from advisor.cost.charges import Charge
from advisor.cost.parts import sum_lines
from advisor.evaluate import Evaluation
from advisor.model.design import is_imported
from advisor.model.text import printable
from advisor.report.wording.totals import describe_estimates, describe_unpriced
from advisor.text import join_sentences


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


def sum_manual_charges(evaluation: Evaluation) -> Decimal:
    """Return what the total includes for GuardDuty, although no export enables it."""
    lines = () if is_imported(evaluation.design) else evaluation.bill.lines
    return sum_lines(line for line in lines if line.charge is Charge.RUNTIME_MONITORING)
