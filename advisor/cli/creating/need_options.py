"""Generate the options of ``propose`` from the declared needs."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

import click

if TYPE_CHECKING:
    from advisor.decisions.needs.need import Need

_GIB: Final = 2**30
_QUANTITY: Final = re.compile(r"(.*[0-9.]) ?([A-Za-z]*)")
CPU_SUFFIXES: Final = {"m": 0.001}
BYTE_SUFFIXES: Final = {
    f"{prefix}{ending}": base**power / _GIB
    for base, prefixes in ((1024, ("Ki", "Mi", "Gi", "Ti")), (1000, ("k", "M", "G", "T")))
    for power, prefix in enumerate(prefixes, start=1)
    for ending in ("", "B")
}


class QuantityType(click.ParamType[float]):
    """A number in the option's own unit, or with one of the suffixes in ``factors``."""

    name = "quantity"

    def __init__(
        self, factors: Mapping[str, float], low: float, high: float, examples: str
    ) -> None:
        self._factors = {"": 1.0, **factors}
        self._low, self._high = low, high
        self._examples = examples

    def convert(
        self, value: Any, param: click.Parameter | None, ctx: click.Context | None
    ) -> float:
        """Return the quantity in the option's own unit."""
        number, suffix = match.groups() if (match := _QUANTITY.fullmatch(str(value))) else ("", "")
        try:
            amount = float(number) * self._factors[suffix]
        except (KeyError, ValueError):
            self.fail(f"expected a quantity such as {self._examples}, not {value!r}.", param, ctx)
        if not self._low <= amount <= self._high:
            self.fail(f"{value} is not in the range {self._low:,} to {self._high:,}.", param, ctx)
        return amount


class TupleType(click.ParamType[tuple[Any, ...]]):
    """One value of each type, separated by commas."""

    name = "list"

    def __init__(self, types: Sequence[click.ParamType[Any]], expected: str) -> None:
        self._types, self._expected = types, expected

    def convert(
        self, value: Any, param: click.Parameter | None, ctx: click.Context | None
    ) -> tuple[Any, ...]:
        """Return the converted values."""
        words = [word.strip() for word in str(value).split(",")]
        if len(words) != len(self._types):
            self.fail(f"expected {self._expected}, not {value!r}.", param, ctx)
        return tuple(
            kind.convert(word, param, ctx) for kind, word in zip(self._types, words, strict=True)
        )


class CommandWithNeeds(click.Command):
    """A command that takes every need before its own options.

    The declarations import the design model, which the list of commands must not wait for.
    """

    _params: list[click.Parameter]
    _has_needs: bool

    @property
    def params(self) -> list[click.Parameter]:
        """The options, which are completed on first use."""
        if not self._has_needs:
            from advisor.decisions.needs.declarations import NEEDS

            self._params[:0] = map(_create_option, NEEDS)
            self._has_needs = True
        return self._params

    @params.setter
    def params(self, params: list[click.Parameter]) -> None:
        self._params, self._has_needs = params, False

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Parse the options. One that names a need which is not modeled is no misspelling."""
        from advisor.decisions.lookup.unmodeled_topics import reject_unmodeled_topic

        try:
            return super().parse_args(ctx, args)
        except click.NoSuchOption as error:
            reject_unmodeled_topic(error.option_name)
            raise


def _create_option(need: Need) -> click.Option:
    from advisor.model.needs.need_form import AnyOf, Scenarios, Switch

    settings: dict[str, Any] = {"help": need.help, "metavar": need.metavar}
    if isinstance(need.kind, Switch):
        settings |= {"is_flag": True, "default": need.default}
    elif isinstance(need.kind, AnyOf):  # the API splits lists, and rejects unknown values
        listed = f"[{'|'.join(need.kind.values)}]"
        settings |= {"multiple": True, "metavar": need.metavar or listed}
    elif isinstance(need.kind, Scenarios):
        settings["multiple"] = True
    else:
        default = str(need.default) if isinstance(need.default, str) else need.default
        settings |= {"type": _create_type(need), "default": default}
    return click.Option([need.flag, need.name], **settings)


def _create_type(need: Need) -> click.ParamType[Any]:
    from advisor.decisions.needs.need import Parts
    from advisor.model.needs.need_form import Number, OneOf, Quantity

    match need.kind:
        case Number(low, high, whole=whole, quantity=None):
            return click.IntRange(int(low), int(high)) if whole else click.FloatRange(low, high)
        case Number(low, high, quantity=Quantity.CPU):
            return QuantityType(CPU_SUFFIXES, low, high, "16 or 2500m")
        case Number(low, high, quantity=Quantity.BYTES):
            return QuantityType(BYTE_SUFFIXES, low, high, "64Gi, 512Mi or 64 (GiB)")
        case OneOf() as choice:
            return click.Choice([str(value) for value in choice.offered])
        case Parts(parts, example):
            return TupleType(tuple(map(_create_type, parts)), f"{need.metavar} such as {example}")
        case _:
            return click.STRING
