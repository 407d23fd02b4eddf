"""The kinds of values that a need can have, and how the wizard's form asks for them."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from typing import Any, NamedTuple


class Number(NamedTuple):
    """A number within bounds."""

    low: float
    high: float
    unit: str = ""
    whole: bool = False


class Switch(NamedTuple):
    """Yes or no."""


class OneOf(NamedTuple):
    """One value of an enum."""

    values: type[StrEnum]
    without: tuple[StrEnum, ...] = ()
    """The values that the command line and the form do not offer."""

    @property
    def offered(self) -> tuple[StrEnum, ...]:
        """The values to choose from."""
        return tuple(value for value in self.values if value not in self.without)


class AnyOf(NamedTuple):
    """Values of an enum in any combination, as a tuple in the enum's order."""

    values: type[StrEnum]


class Region(NamedTuple):
    """A Region of the catalog."""


class Scenarios(NamedTuple):
    """Names of failure scenarios, which ``advisor.scenarios`` resolves."""


class Row(NamedTuple):
    """A row of the wizard's form. Needs with the same row stand side by side."""

    label: str
    explanation: str


class FormField(NamedTuple):
    """How the form asks for a need."""

    row: Row
    labels: Mapping[str, Any] | None = None
    """The values by label (default: the question's options). One label makes a switch a box."""
    placeholder: str = ""
    """What it means to leave a number or a list empty."""
    initial: float | None = None
    """The number to start with, if the need has no default."""
    suffix: str = ""
    """The words after a number (default: its unit)."""


class FormNeed(NamedTuple):
    """A need with one value, as far as the form knows it. A choice has its labels."""

    name: str
    kind: Number | Switch | OneOf | AnyOf | Region | Scenarios
    form: FormField
    default: Any = None
