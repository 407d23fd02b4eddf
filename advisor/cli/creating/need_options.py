"""Generate the options of ``propose`` from the declared needs."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import click

if TYPE_CHECKING:
    from advisor.decisions.needs.need import Need
    from advisor.model.needs.need_form import Number


class AmountType(click.ParamType[float]):
    """A number in the option's unit, with any suffix that an answer can have."""

    def __init__(self, kind: Number) -> None:
        self.name = "integer" if kind.whole else "number"
        self._kind = kind

    def convert(
        self, value: Any, param: click.Parameter | None, ctx: click.Context | None
    ) -> float:
        """Return the amount in the option's own unit."""
        from advisor.model.amounts import InvalidValueError, parse_amount

        try:
            amount = parse_amount(str(value), self._kind)
        except InvalidValueError as problem:
            self.fail(problem.message, param, ctx)
        return amount if self._kind.whole else float(amount)


class AnswerChoice(click.Choice[str]):
    """One of the values of the question for a field, or its label or synonym."""

    def __init__(self, values: Sequence[str], path: str) -> None:
        super().__init__([str(value) for value in values])
        self._path = path

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        """Return the value as the design file writes it."""
        return super().convert(_normalize_answer(self._path, value), param, ctx)


def read_region(text: str) -> str:
    """Return the Region that ``text`` names by its code or city. Other text is rejected later."""
    return _normalize_answer("placement.region", text)


def _normalize_answer(path: str, text: str) -> str:
    from advisor.decisions import find_decision_by_path
    from advisor.decisions.lookup.typed_values import normalize_value

    decision = find_decision_by_path(path)
    return normalize_value(decision, text) if decision else text


def _normalize_list(path: str, text: str) -> str:
    return ",".join(_normalize_answer(path, word) for word in text.split(","))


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
        settings["type"] = lambda text: _normalize_list(need.path, text)
    elif isinstance(need.kind, Scenarios):
        settings["multiple"] = True
    else:
        default = str(need.default) if isinstance(need.default, str) else need.default
        settings |= {"type": _create_type(need), "default": default}
    return click.Option([need.flag, need.name], **settings)


def _create_type(need: Need) -> click.ParamType[Any]:
    from advisor.decisions.needs.need import Parts
    from advisor.model.needs.need_form import Number, OneOf, Region

    match need.kind:
        case Number() as number:
            return AmountType(number)
        case OneOf() as choice:
            return AnswerChoice(choice.offered, need.path)
        case Region():
            return click.types.FuncParamType(read_region)
        case Parts(parts, example):
            return TupleType(tuple(map(_create_type, parts)), f"{need.metavar} such as {example}")
        case _:
            return click.STRING
