"""Numeric functions."""

from __future__ import annotations

import math
import re
from fractions import Fraction
from string import ascii_lowercase, digits
from typing import Final

from advisor.formats.terraform.functions.signature import (
    Function,
    integer,
    number,
    sequence,
    string,
)
from advisor.formats.terraform.hcl.type_system import NUMBER, collection_of
from advisor.formats.terraform.hcl.values import (
    EvaluationError,
    HclValue,
    NotEvaluatedError,
    round_number,
)

_MAX_RANGE: Final = 1_024
"""Terraform's own limit for ``range``."""
_MAX_EXACT_FLOAT: Final = 2**53

Number = int | Fraction


def _range(*limits: Number) -> list[Number]:
    if len(limits) > 3:
        raise EvaluationError("range has too many arguments")
    start, end = limits[:2] if len(limits) > 1 else (0, limits[0])
    default_step = -1 if end < start else 1
    step = limits[2] if len(limits) > 2 else default_step
    if not step or (end - start) * step < 0:
        raise EvaluationError("range never reaches its end")
    found: list[Number] = []
    while (end - start) * step > 0:
        if len(found) == _MAX_RANGE:
            raise EvaluationError(f"range has more than {_MAX_RANGE} elements")
        found.append(start)
        start = round_number(start + step)
    return found


def _sum(source: HclValue) -> Number:
    if not source.value:
        raise EvaluationError("sum needs a list that is not empty")
    total: Number = 0
    for each in source.value:
        total = round_number(total + number(each))
    return total


def _power(base: Number, exponent: Number) -> Number:
    """Terraform calculates with floats, so only results that a float holds exactly are certain."""
    if isinstance(base, int) and isinstance(exponent, int) and 0 <= exponent <= 64:
        result: int = base**exponent
        if abs(result) < _MAX_EXACT_FLOAT:
            return result
    raise NotEvaluatedError


def _logarithm(value: Number, base: Number) -> Number:
    if not (0 < value < _MAX_EXACT_FLOAT and 1 < base < _MAX_EXACT_FLOAT):
        raise NotEvaluatedError
    return Fraction(math.log(value) / math.log(base))


def _parse_integer(text: HclValue, base: int) -> int:
    alphabet = (digits + ascii_lowercase)[:base]
    if base > len(alphabet) and base <= 62:
        raise NotEvaluatedError
    pattern = f"[-+]?[{alphabet}]+"
    if base < 2 or not re.fullmatch(pattern, string(text).lower()) or string(text) != text.value:
        raise EvaluationError("parseint needs digits in the given base")
    return int(text.value, base)


FUNCTIONS: Final = {
    "abs": Function(abs, (number,)),
    "ceil": Function(math.ceil, (number,)),
    "floor": Function(math.floor, (number,)),
    "log": Function(_logarithm, (number, number)),
    "max": Function(lambda *numbers: max(numbers), (number,), number),
    "min": Function(lambda *numbers: min(numbers), (number,), number),
    "parseint": Function(_parse_integer, (lambda text: text, integer)),
    "pow": Function(_power, (number, number)),
    "range": Function(_range, (number,), number, collection_of("list", NUMBER)),
    "signum": Function(lambda value: (value > 0) - (value < 0), (integer,)),
    "sum": Function(_sum, (sequence,)),
}
