"""The declared needs as arguments of the Python API and of the MCP tool."""

from __future__ import annotations

import inspect
import re
from collections.abc import Callable
from functools import wraps
from typing import Final, ParamSpec, TypeVar

from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need, Parts
from advisor.model.needs.need_form import AnyOf, Number, OneOf, Scenarios, Switch

_Arguments = ParamSpec("_Arguments")
_Result = TypeVar("_Result")

_OPTION: Final = re.compile(r"--[a-z-]+")
_ARGUMENTS_BY_OPTION: Final = {
    option: f"{need.name}=false" if option.startswith("--no-") else need.name
    for need in NEEDS
    for option in need.flag.split("/")
}


def describe_argument(need: Need) -> str:
    """Return the help of a need, in which other needs are arguments instead of options."""
    text = need.argument_help or need.help
    return _OPTION.sub(lambda option: _ARGUMENTS_BY_OPTION.get(option[0], option[0]), text)


def document_needs(function: Callable[_Arguments, _Result]) -> Callable[_Arguments, _Result]:
    """Replace the ``**`` parameter of a function with the needs that it does not name."""
    declared = inspect.signature(function)
    *named, _ = declared.parameters.values()
    further = [_create_parameter(need) for need in NEEDS if need.name not in declared.parameters]
    signature = declared.replace(parameters=[*named, *further])

    @wraps(function)
    def call(*args: _Arguments.args, **kwargs: _Arguments.kwargs) -> _Result:
        signature.bind(*args, **kwargs)  # raises TypeError for a misspelled need
        return function(*args, **kwargs)

    lines = "".join(f"    {need.name}: {_describe_with_values(need)}\n" for need in NEEDS)
    call.__doc__ = (inspect.getdoc(function) or "").replace("\nRaises:", f"{lines}\nRaises:")
    call.__signature__ = signature  # type: ignore[attr-defined]
    return call


def _describe_with_values(need: Need) -> str:
    if isinstance(need.kind, OneOf):
        return f"{describe_argument(need)} One of: {', '.join(need.kind.offered)}."
    if isinstance(need.kind, AnyOf):
        return f"{describe_argument(need)} Any of: {', '.join(need.kind.values)}."
    return describe_argument(need)


def _create_parameter(need: Need) -> inspect.Parameter:
    match need.kind:
        case Number(whole=whole):
            kind = "int" if whole else "float"
        case Switch():
            kind = "bool"
        case AnyOf() | Scenarios():
            kind = "Sequence[str]"
        case Parts():
            kind = "Sequence[float]"
        case _:
            kind = "str"
    return inspect.Parameter(
        need.name,
        inspect.Parameter.KEYWORD_ONLY,
        default=str(need.default) if isinstance(need.default, str) else need.default,
        annotation=f"{kind} | None" if need.default is None else kind,
    )
