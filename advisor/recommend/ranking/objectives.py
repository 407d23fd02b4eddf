"""The three figures by which designs are listed: cost, downtime and operational overhead."""

from __future__ import annotations

import math
from typing import Final

from advisor.evaluate import Evaluation

CENTS: Final = 100
_TENTHS: Final = 10


def compute_objectives(evaluation: Evaluation) -> tuple[int, int, int]:
    """Return cents per month, tenths of a minute of downtime per year, and component count.

    Downtime is the sum for the API, workload and data. It excludes causes that no single-Region
    architecture can reduce.
    """
    found = evaluation.availability
    answers = (found.api, found.serving, found.state)
    return (
        int(evaluation.bill.total * CENTS),
        sum(round_to_tenths(answer.own.base) for answer in answers),
        len(evaluation.own_work),
    )


def round_to_tenths(minutes: float) -> int:
    """Return ``minutes`` as whole tenths of a minute."""
    return math.floor(minutes * _TENTHS + 0.5)
