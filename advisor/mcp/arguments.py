"""Generate the arguments of the tools from the specification of inputs and the declared needs."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import wraps
from typing import Annotated, Any, Final, Literal, TypeVar

from pydantic import Field

from advisor.actions.input_spec import (
    INPUTS_BY_USE_CASE,
    RULES,
    ClusterInput,
    InputValues,
    spell_errors,
)
from advisor.actions.need_arguments import describe_argument
from advisor.decisions.needs.declarations import NEEDS
from advisor.decisions.needs.need import Need, Parts
from advisor.model.needs.need_form import AnyOf, Number, OneOf, Region, Scenarios, Switch

_Response = TypeVar("_Response")

_DESIGN_TEXT: Final = ClusterInput(
    "design_text", "", "", "Instead of design: the text of a design or of one cluster file."
)
_DESIGN_TEXTS: Final = ClusterInput(
    "design_texts", "", "", "The texts of further designs or cluster files.", is_repeatable=True
)

ARGUMENTS_BY_OPTION: Final[Mapping[str, str]] = {
    **{option: need.name for need in NEEDS for option in need.flag.split("/")},
    "--fail": "lost",
    "--from": "start",
    "--incident": "incident",
    "--scenario": "scenario",
    "--subnet": "subnets",
    "--to": "to",
    "--vpc-file": "vpc_files",
    "--vpc-id": "vpc_id",
    "--tool-version": "tool_version",
}
"""The tools' own arguments that messages name by their command line option."""


@dataclass(frozen=True)
class ToolInputs(InputValues):
    """The inputs of one call, with the texts that a client without file access passes."""

    design_text: str | None = None
    design_texts: tuple[str, ...] = ()


def list_tool_inputs(use_case: str) -> list[ClusterInput]:
    """Return the inputs that are arguments of a tool. Rule packs are an option of the server."""
    text = _DESIGN_TEXTS if use_case == "compare" else _DESIGN_TEXT
    return [*(entry for entry in INPUTS_BY_USE_CASE[use_case] if entry is not RULES), text]


def add_input_arguments(method: Callable[..., _Response]) -> Callable[..., _Response]:
    """Replace a tool's ``inputs`` parameter with one argument for each input of its use case."""
    entries = list_tool_inputs(method.__name__)
    declared = inspect.signature(method, eval_str=True)
    own = [parameter for parameter in declared.parameters.values() if parameter.name != "inputs"]
    signature = declared.replace(parameters=[*own, *map(_create_parameter, entries)])

    @wraps(method)
    def call(*args: Any, **kwargs: Any) -> _Response:
        arguments = signature.bind(*args, **kwargs).arguments
        values: dict[str, Any] = {}
        for entry in entries:
            if (value := arguments.pop(entry.name, None)) is not None:
                values[entry.name] = tuple(value) if entry.is_repeatable else value
        with spell_errors(ARGUMENTS_BY_OPTION):
            return method(**arguments, inputs=ToolInputs(**values))

    call.__signature__ = signature  # type: ignore[attr-defined]
    return call


def _create_parameter(entry: ClusterInput) -> inspect.Parameter:
    single: Any = Literal[entry.choices] if entry.choices else str
    kind = Sequence[single] if entry.is_repeatable else single | None
    return inspect.Parameter(
        entry.name,
        inspect.Parameter.POSITIONAL_OR_KEYWORD,
        default=() if entry.is_repeatable else None,
        annotation=Annotated[kind, Field(description=entry.description)],
    )


def add_need_arguments(method: Callable[..., _Response]) -> Callable[..., _Response]:
    """Replace a tool's ``needs`` parameter with one argument for each declared need."""
    declared = inspect.signature(method, eval_str=True)
    this, _, *own = declared.parameters.values()
    generated = sorted(map(_create_need_parameter, NEEDS), key=lambda p: p.default is not p.empty)
    signature = declared.replace(parameters=[this, *generated, *own])

    @wraps(method)
    def call(*args: Any, **kwargs: Any) -> _Response:
        arguments = signature.bind(*args, **kwargs).arguments
        needs = {need.name: arguments.pop(need.name, need.default) for need in NEEDS}
        return method(**arguments, needs=needs)

    call.__signature__ = signature  # type: ignore[attr-defined]
    return call


def _create_need_parameter(need: Need) -> inspect.Parameter:
    kind, limits = _get_need_type(need)
    is_required = need.name == "pods"  # the tool takes no manifests
    if need.default is None and not is_required:
        kind = kind | None
    return inspect.Parameter(
        need.name,
        inspect.Parameter.POSITIONAL_OR_KEYWORD,
        default=inspect.Parameter.empty if is_required else need.default,
        annotation=Annotated[kind, Field(description=describe_argument(need), **limits)],
    )


def _get_need_type(need: Need) -> tuple[Any, dict[str, Any]]:
    """Return the Python type of a need's value, and the limits of that type."""
    match need.kind:
        case Number(low, high, whole=whole):
            return int if whole else float, {"ge": low, "le": high}
        case Switch():
            return bool, {}
        case OneOf(values):
            return values, {}
        case AnyOf(values):
            return Sequence[values], {}  # type: ignore[valid-type]
        case Scenarios():
            return Sequence[str], {}
        case Parts(parts):
            return list[float], {"min_length": len(parts), "max_length": len(parts)}
        case Region():
            return str, {}
