"""Parse durations as Go does, which is how Kubernetes, kops and CEL write them, and format them."""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Final

_SECONDS: Final = {
    "ns": Decimal("1e-9"),
    "us": Decimal("1e-6"),
    "\N{MICRO SIGN}s": Decimal("1e-6"),
    "\N{GREEK SMALL LETTER MU}s": Decimal("1e-6"),
    "ms": Decimal("1e-3"),
    "s": Decimal(1),
    "m": Decimal(60),
    "h": Decimal(3600),
}
_TERM: Final = rf"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)({'|'.join(_SECONDS)})"


def parse_duration_seconds(text: str) -> Decimal | None:
    """Return the seconds of a duration such as ``1h30m``, or None if it is not one."""
    if not re.fullmatch(rf"[-+]?(?:0|(?:{_TERM})+)", text):
        return None
    terms = (Decimal(number) * _SECONDS[unit] for number, unit in re.findall(_TERM, text))
    seconds = sum(terms, Decimal(0))
    return -seconds if text.startswith("-") else seconds


def format_duration(seconds: float) -> str:
    """Format a rough duration: ``30 s``, ``6 min`` or ``2.3 h``."""
    if seconds <= 90:
        return f"{seconds:.0f} s"
    return f"{seconds / 60:.0f} min" if seconds < 100 * 60 else f"{seconds / 3600:.1f} h"
