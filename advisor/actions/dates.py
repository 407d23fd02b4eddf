"""Parse the evaluation date, without importing anything that a cached result does not need."""

from __future__ import annotations

import os
from datetime import date, datetime
from typing import Final

from advisor.errors import AdvisorError

TODAY_VARIABLE: Final = "K8S_ADVISOR_TODAY"


def read_today() -> date:
    """Return the date in ``K8S_ADVISOR_TODAY``, or else the date of this computer."""
    value = os.environ.get(TODAY_VARIABLE)
    if not value:
        return date.today()  # noqa: DTZ011 - support dates are local calendar days
    try:
        return date.fromisoformat(value)
    except ValueError:
        raise AdvisorError(
            f"Invalid date {value!r} in {TODAY_VARIABLE}: expected YYYY-MM-DD.",
            hint="Correct the variable, or unset it to use the date of this computer.",
        ) from None


def parse_date(value: date | str | None) -> date:
    """Return the date that ``value`` names (YYYY-MM-DD), or today for ``None``."""
    if value is None:
        return read_today()
    if isinstance(value, date):
        return value.date() if isinstance(value, datetime) else value
    try:
        return date.fromisoformat(value)
    except ValueError:
        raise AdvisorError(
            f"Invalid date {value!r}: expected YYYY-MM-DD.", hint="For example: --at 2027-06-01"
        ) from None
