"""Reads an amount as people type it, such as ``$1,500``, ``2k``, ``2500m`` or ``64Gi``.

This is the part of ``decisions.lookup.typed_values`` that needs no design. The wizard's first
screen uses it before pydantic is imported.
"""

from __future__ import annotations

import math
import re
from decimal import Decimal
from typing import Final

from advisor.errors import AdvisorError
from advisor.model.needs.need_form import Number
from advisor.model.text import printable

NOT_SET_WORDS: Final = ("", "null", "~", "-", "not set", "not stated")
"""What to type to leave an optional answer out."""
_AMOUNT: Final = re.compile(r"(?P<number>.*[\d.]) ?(?P<suffix>[^\d.]*)")
_THOUSANDS: Final = re.compile(r"[1-9]\d{0,2}(,\d{3})+(\.\d+)?")
_DOTTED_THOUSANDS: Final = re.compile(r"(?<![\d.,])[1-9]\d{0,2}\.\d\d0(?![\de])")
"""Such as 2.000 or 1.500. A fraction is rarely typed with a final zero."""
_GIB_PER_SUFFIX: Final = {
    f"{prefix}{ending}": Decimal(base**power) / 2**30
    for base, prefixes in ((1024, ("ki", "mi", "gi", "ti")), (1000, ("k", "m", "g", "t")))
    for power, prefix in enumerate(prefixes, start=1)
    for ending in ("", "b")
}
_NO_SIZES: Final = ("m", "K", "Kb", "Mb", "Gb", "Tb")
"""Kubernetes reads the first as millibytes, and rejects the second. The rest are bits."""
_OTHER_SPELLINGS: Final = {"USD/month": ("/month", "a month", "per month")}
_EXAMPLES: Final = {
    "vCPUs": "16 or 2500m",
    "GiB": "64 or 64Gi",
    "USD/month": "800, $1,500 or 2k",
}


class InvalidValueError(AdvisorError):
    """The text is no answer to the question, whatever the design."""


def parse_amount(text: str, kind: Number, *, is_interactive: bool = False) -> int | float:
    """Return the amount in the unit of ``kind``. Raises ``InvalidValueError`` with an example.

    With ``is_interactive``, a dot that may separate thousands is rejected. Scripts mean a fraction.
    """
    amount = _read_amount(text.strip(), kind.unit)
    is_in_bounds = math.isfinite(amount) and kind.low <= amount <= kind.high
    if not is_in_bounds or (kind.whole and not amount.is_integer()):
        raise InvalidValueError(
            f'"{printable(text)}" is not a valid answer. {_describe_amounts(kind)}'
        )
    if is_interactive:
        _reject_dotted_thousands(text.strip(), kind)
    return int(amount) if amount.is_integer() else amount


def _reject_dotted_thousands(text: str, kind: Number) -> None:
    """Raise ``InvalidValueError`` if ``text`` is also valid with its dot read as a comma."""
    large = _DOTTED_THOUSANDS.sub(lambda found: found[0].replace(".", ""), text)
    if large != text and _read_amount(large, kind.unit) <= kind.high:
        small = _DOTTED_THOUSANDS.sub(lambda found: found[0].rstrip("0").rstrip("."), text)
        raise InvalidValueError(f'"{printable(text)}" is ambiguous. Type {large} or {small}.')


def names_unit(text: str, unit: str) -> bool:
    """Return whether ``text`` is an amount that only makes sense in ``unit``."""
    return math.isfinite(_read_amount(text, unit)) and math.isnan(_read_amount(text, ""))


def _read_amount(text: str, unit: str) -> float:
    """Return the amount in ``unit``, or NaN if ``text`` is none."""
    found = _AMOUNT.fullmatch(text.removeprefix("$") if unit.startswith("USD") else text)
    factor = _find_factor(found["suffix"], unit) if found else None
    if found is None or factor is None:
        return math.nan
    number = found["number"]
    if _THOUSANDS.fullmatch(number):  # any other comma could be a decimal mark
        number = number.replace(",", "")
    try:
        return float(Decimal(number) * factor)
    except (ArithmeticError, ValueError):
        return math.nan


def _find_factor(suffix: str, unit: str) -> Decimal | None:
    """Return what ``suffix`` multiplies a number by, or None if it does not belong to ``unit``."""
    name, word = unit.lower(), suffix.lower()
    if (unit, suffix) == ("vCPUs", "m"):
        return Decimal("0.001")
    if unit == "GiB" and word in _GIB_PER_SUFFIX:
        return None if suffix in _NO_SIZES else _GIB_PER_SUFFIX[word]
    spellings = {"", name, name.partition("/")[0], name.removesuffix("s")}
    spellings |= {name.replace("/", " per "), *_OTHER_SPELLINGS.get(unit, ())}
    if word in spellings:
        return Decimal(1)
    # For a size, Kubernetes reads k as kilobytes.
    if unit != "GiB" and word.removeprefix("k").lstrip() in spellings:
        return Decimal(1000)
    return None


def _describe_amounts(kind: Number) -> str:
    """Say what to type, with the bounds and an example."""
    noun = "a whole number" if kind.whole else "a number"
    bounds = f" from {kind.low:,.12g} to {kind.high:,.12g}" if math.isfinite(kind.high) else ""
    example = _EXAMPLES.get(kind.unit) or kind.low + (2 if kind.whole else 0.5)
    return f"Type {noun}{bounds}, such as {example}."
