"""Data types that declare a need: what a user can require of a new cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from advisor.decisions.decision import (
    Decision,
    DependentFieldsBuilder,
    Input,
    Option,
    Step,
    Value,
)
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.needs.need_form import AnyOf, FormField, Number, OneOf, Region, Scenarios, Switch
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.text import printable

if TYPE_CHECKING:
    from advisor.catalog import Catalog


class Parts(NamedTuple):
    """Numbers that are given together, as a tuple. Each has its own field and question."""

    needs: tuple[Need, ...]
    example: str


Kind = Number | Switch | OneOf | AnyOf | Region | Scenarios | Parts


class Question(NamedTuple):
    """How the wizard and ``ask`` change a need later. ``Decision`` explains the attributes."""

    id: str
    title: str
    why: str
    source: str = "k8s-advisor recommendation"
    options: tuple[Option, ...] = ()
    compared: bool = True


class Outcome(NamedTuple):
    """Whether a design meets a need."""

    title: str
    met: bool | None
    """None if an import does not show the deciding setting."""
    cause: str = ""
    """If missed: what the design does instead, as a clause."""


class PlanFacts(Protocol):
    """What a test may ask of the planned cluster, which the layers above compute."""

    @property
    def catalog(self) -> Catalog:
        """The instance types and prices."""

    def list_internet_exposures(self) -> Mapping[str, str]:
        """Map each setting that connects the cluster to the internet to a clause that says how."""

    def has_node_for(self, vcpus: float, memory_gib: float) -> bool | None:
        """Return whether an empty node holds such a pod, or None if that is unknown."""

    def list_hosts(self, shape: PodShape) -> Sequence[NodePool] | None:
        """Return the node groups whose empty nodes hold such a pod; None if that is unknown."""


NeedTest = Callable[[Any, Design, PlanFacts], Outcome]
"""Takes the need's value, which is not its default."""


@dataclass(frozen=True, slots=True, eq=False)
class Need:
    """One thing that a user can require. Every front end is generated from these.

    Attributes:
        name: The argument of ``api.propose`` and of the MCP tool, and the key in ``wishes``.
        flag: The option of ``propose``. A switch can have two, as in ``--spot/--no-spot``.
        default: The value that requires nothing. It must be the default of the design field.
        path: The design field. One in ``goals`` or ``workload`` receives the value as it is.
        question: Omitted if another module of ``advisor.decisions`` asks for ``path``.
        implies: The settings that a value requires, by value. A design gets them with the answer,
            and misses the need without them.
        settings: Computes the settings of an answer, where ``implies`` cannot list them.
        test: Replaces the comparison with ``implies``.
        is_read_by_stages: Whether the stages meet the need by themselves in a derived design, which
            then does not start from the need's settings.
        summary: Words a value other than the default for the line "Sized for ...".
        is_in_manifests: Whether manifests state the need, so that it cannot be combined with them.
        argument_help: Replaces ``help`` in the API and in MCP, if that shows command line notation.
    """

    name: str
    flag: str
    kind: Kind
    help: str
    form: FormField | None = None
    default: Any = None
    metavar: str | None = None
    path: str = ""
    question: Question | None = None
    implies: Mapping[Any, Mapping[str, Value]] = field(default_factory=dict)
    settings: DependentFieldsBuilder | None = None
    test: NeedTest | None = None
    is_read_by_stages: bool = False
    summary: Callable[[Any], str] | None = None
    is_in_manifests: bool = False
    argument_help: str = ""

    @property
    def parts(self) -> tuple[Need, ...]:
        """The needs that have one value each: the parts of this need, or else itself."""
        return self.kind.needs if isinstance(self.kind, Parts) else (self,)

    def parse(self, value: Any) -> Any:
        """Return a front end's value in its one form. Raises ``AdvisorError``."""
        if value is None:
            return self.default
        match self.kind:
            case Number():
                return _require_range(self.name, value, self.kind)
            case Switch():
                return bool(value)
            case OneOf(values):
                return _require_choice(self.name, value, values)
            case AnyOf(values):
                chosen = {_require_choice(self.name, word, values) for word in _split(value)}
                return tuple(each for each in values if each in chosen)
            case Scenarios():
                return _split(value)
            case Parts(needs):
                return self._parse_parts(value, needs)
            case Region():
                return value

    def _parse_parts(self, value: Any, needs: tuple[Need, ...]) -> tuple[float, ...]:
        bounds = [part.kind for part in needs if isinstance(part.kind, Number)]
        if not isinstance(value, list | tuple) or len(value) != len(needs) or None in value:
            units = " and the ".join(number.unit for number in bounds)
            subject = self.name.replace("_", " ")
            raise AdvisorError(f"Enter both the {units} of the {subject}, or neither.")
        return tuple(_require_range(self.name, *pair) for pair in zip(value, bounds, strict=True))

    def list_implied_settings(self, value: Any) -> dict[str, Value]:
        """Return what ``implies`` lists for a value, or for each value of a combination."""
        settings: dict[str, Value] = {}
        given_values = value if isinstance(value, list | tuple) else (value,)
        for each in given_values:
            if isinstance(each, str | bool):  # the design rejects any other answer later
                settings |= self.implies.get(each, {})
        return settings

    def build_decision(self, question: Question) -> Decision:
        """Return the question as the wizard and ``ask`` know it."""
        number = self.kind if isinstance(self.kind, Number) else None
        has_settings = self.settings or self.implies or any(o.also for o in question.options)
        return Decision(
            id=question.id,
            path=self.path,
            step=Step.WHAT_FOR,
            title=question.title,
            why=question.why,
            input=_INPUTS[type(self.kind)],
            source=question.source,
            options=question.options,
            minimum=number.low if number else None,
            maximum=number.high if number else None,
            unit=number.unit if number else "",
            optional=self.default is None,
            also=self._build_patch if self.settings or self.implies else None,
            compared=question.compared,
            sets_up=bool(has_settings) and not self.is_read_by_stages,
        )

    def _build_patch(self, design: Design, value: Value, pool: NodePool | None) -> dict[str, Value]:
        computed = self.settings(design, value, pool) if self.settings else {}
        return {**self.list_implied_settings(value), **computed}


_INPUTS: Mapping[type, Input] = {
    Number: Input.NUMBER,
    Switch: Input.SWITCH,
    OneOf: Input.CHOICE,
    AnyOf: Input.MANY,
}


def _split(value: str | Sequence[str]) -> tuple[str, ...]:
    """Return the names in one or several comma-separated lists."""
    lists = value if isinstance(value, list | tuple | set | frozenset) else [value]
    return tuple(word.strip() for each in lists for word in str(each).split(","))


def _require_choice(name: str, value: Any, choices: type[StrEnum]) -> StrEnum:
    if value not in list(choices):
        shown = printable(str(value))
        raise AdvisorError(f'Invalid {name} "{shown}": expected {", ".join(choices)}.')
    return choices(value)


def _require_range(name: str, value: Any, bounds: Number) -> float:
    try:
        is_within = bounds.low <= value <= bounds.high
    except TypeError:
        is_within = False
    shown = printable(str(value))
    if not is_within:
        raise AdvisorError(f"Invalid {name} {shown}: expected {bounds.low:,} to {bounds.high:,}.")
    if bounds.whole and value != int(value):
        raise AdvisorError(f"Invalid {name} {shown}: expected a whole number.")
    number: float = int(value) if bounds.whole else value
    return number
