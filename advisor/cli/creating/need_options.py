"""Generate the options of ``propose`` from the declared needs."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import click

from advisor.cli.quantities import BYTE_SUFFIXES, CPU_SUFFIXES, QuantityType, TupleType

if TYPE_CHECKING:
    from advisor.decisions.needs.need import Need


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
