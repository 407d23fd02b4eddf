"""The Terraform functions that can be evaluated statically.

Functions that depend on the time, on randomness or on a provider give an unknown value.

Start with ``call_function``.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from advisor.formats.terraform.functions import collections, encoding, networks, numbers, strings
from advisor.formats.terraform.hcl.values import (
    HclValue,
    NotEvaluatedError,
    SourceRange,
    unknown,
    unknown_from,
)

FUNCTIONS = {
    name: function
    for module in (collections, encoding, networks, numbers, strings)
    for name, function in module.FUNCTIONS.items()
}
"""Every implemented function by name."""


def call_function(name: str, arguments: Sequence[HclValue], spot: SourceRange) -> HclValue:
    """Call a function at ``spot``.

    Raises:
        EvaluationError: an argument is invalid.
    """
    try:
        if name not in FUNCTIONS:
            raise NotEvaluatedError
        result: HclValue = FUNCTIONS[name].call(name, arguments)
    except NotEvaluatedError:
        result = unknown_from(arguments, spot)
        return result if result.names else unknown(f"{name}() at {spot.file}:{spot.line}", spot)
    if name in ("jsondecode", "yamldecode") and (locate := arguments[0].locate_decoded):
        return locate(result)
    if result.spot is None:
        # A result is edited through the argument that it was derived from.
        return replace(result, spot=(arguments[0].spot if arguments else None) or spot)
    return result
