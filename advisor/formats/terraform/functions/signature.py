"""The parameters of a Terraform function, and how arguments are converted to them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from advisor.formats.terraform.hcl.type_system import (
    ANY,
    STRING,
    collection_of,
    convert,
    to_bool,
    to_integer,
    to_number,
    to_string,
)
from advisor.formats.terraform.hcl.values import (
    EvaluationError,
    HclType,
    HclValue,
    NotEvaluatedError,
    to_hcl_value,
)

Parameter = Callable[[HclValue], Any]
"""Converts an argument to what the implementation takes."""


@dataclass(frozen=True, slots=True)
class Function:
    """A function's implementation and signature."""

    implementation: Callable[..., Any]
    parameters: tuple[Parameter, ...]
    rest: Parameter | None = None
    """The parameter for any further arguments."""
    returns: HclType = ANY

    def call(self, name: str, arguments: Sequence[HclValue]) -> HclValue:
        """Convert the arguments and call the implementation."""
        extra = len(arguments) - len(self.parameters)
        if extra < 0 or (extra and self.rest is None):
            raise EvaluationError(f"{name} has the wrong number of arguments")
        parameters = list(self.parameters)
        if self.rest:
            parameters += [self.rest] * extra
        converted = [each(argument) for each, argument in zip(parameters, arguments, strict=True)]
        spot = arguments[0].spot if arguments else None
        try:
            result = to_hcl_value(self.implementation(*converted), spot)
        except ValueError:  # its message may quote a secret
            raise EvaluationError(f"{name} has an invalid argument") from None
        return convert(result, self.returns)


def anything(value: HclValue) -> HclValue:
    """Accept any value, even an unknown one."""
    return value


def known(value: HclValue) -> HclValue:
    """Accept a value whose shape is known. Its elements may be unknown."""
    if not value.known or value.resource:
        raise NotEvaluatedError
    return value


def string(value: HclValue) -> str:
    """Accept a string."""
    return to_string(known(value).value)


def number(value: HclValue) -> Any:
    """Accept a number."""
    return to_number(known(value).value)


def integer(value: HclValue) -> int:
    """Accept a whole number."""
    return to_integer(known(value).value)


def boolean(value: HclValue) -> bool:
    """Accept a bool."""
    return to_bool(known(value).value)


def sequence(value: HclValue) -> HclValue:
    """Accept a list, tuple or set."""
    if not isinstance(known(value).value, list):
        raise EvaluationError("a list is required")
    return value


def ordered(value: HclValue) -> HclValue:
    """Accept a list or tuple."""
    if sequence(value).is_set:
        raise EvaluationError("a set has no order")
    return value


def mapping(value: HclValue) -> HclValue:
    """Accept a map or object."""
    if not isinstance(known(value).value, dict):
        raise EvaluationError("a map is required")
    return value


def of_type(wanted: HclType) -> Parameter:
    """Accept a collection that converts to ``wanted``."""

    def accept(value: HclValue) -> HclValue:
        if value.value is None:
            raise EvaluationError("the argument must not be null")
        return known(convert(known(value), wanted))

    return accept


STRING_LIST = collection_of("list", STRING)
