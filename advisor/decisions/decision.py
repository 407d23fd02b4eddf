"""Data types for design questions, their options and the wizard's steps."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import Any, NamedTuple

from advisor.decisions.trade_offs import WrittenTradeOff, find_trade_off
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool

Value = Any
"""A plain value of a field: str, int, float, bool, None, or a list of those."""

Condition = Callable[[Design], bool]
PoolCondition = Callable[[NodePool], bool]
DependentFields = Mapping[str, Value] | Callable[[Design], Mapping[str, Value]]
"""Dependent fields that an option sets, by path. ``nodes.pools[]`` is the current node group."""

DependentFieldsBuilder = Callable[[Design, Value, NodePool | None], Mapping[str, Value]]
"""A function that returns the dependent fields to set for any answer to a decision."""


class Input(StrEnum):
    """The input type of a question."""

    CHOICE = "choice"
    """One of the options."""
    MANY = "many"
    """Any number of the options, as a list."""
    NUMBER = "number"
    TEXT = "text"
    SWITCH = "switch"
    """A boolean, with one option for each value."""
    RANGES = "ranges"
    """A list of CIDRs."""
    LABELS = "labels"
    """Kubernetes labels, typed as ``key=value``."""
    TAINTS = "taints"
    """Kubernetes taints, typed as ``key=value:Effect``."""
    SUBNETS = "subnets"
    """Subnets, each with its AZ, role, ID and CIDR."""
    TAGS = "tags"
    """AWS tags, typed as ``key=value``."""
    ROLES = "roles"
    """IAM roles, typed as ``admin ARN; edit ARN shop,billing``."""


class Step(StrEnum):
    """The steps of the wizard, in order."""

    WHAT_FOR = "what-for"
    WHERE = "where"
    CONTROL_PLANE = "control-plane"
    ETCD = "etcd"
    NETWORK = "network"
    INGRESS = "ingress"
    NODES = "nodes"
    STORAGE = "storage"
    IDENTITY_AND_SECURITY = "identity-and-security"
    OBSERVABILITY = "observability"
    OPERATIONS = "operations"
    PLATFORM = "platform"
    REVIEW = "review"


class StepInfo(NamedTuple):
    """The title and one-line introduction of a wizard step."""

    step: Step
    title: str
    intro: str


def always_applies(_: object) -> bool:
    """Return True. This is the default condition for questions and options."""
    return True


@dataclass(frozen=True, slots=True, eq=False)
class Option:
    """One possible answer, with its trade-off.

    ``history`` marks a deprecated option, which is offered only if the design already uses it.
    ``summary`` is the trade-off in at most 40 characters, for a row of a table. Without it, the
    row shows ``tradeoff``, so what a row can do without belongs in ``detail``.

    An option on the wizard's route declares none of these. Its question takes them from
    ``data/trade_offs.json``, and listing it for a design sets ``written`` for that platform.
    """

    value: Value
    label: str
    tradeoff: str = ""
    also: DependentFields = field(default_factory=dict)
    applies: Condition = always_applies
    history: bool = False
    summary: str = ""
    written: WrittenTradeOff | None = None
    switches_to: str = ""
    """The tool or platform that the design changes to with this option."""
    needs: str = ""
    """What the design lacks for an export to build this option."""
    detail: str = ""

    @property
    def full_tradeoff(self) -> str:
        """The trade-off with its detail."""
        return f"{self.tradeoff} {self.detail}" if self.detail else self.tradeoff

    @property
    def full_label(self) -> str:
        """The label, with the tool or platform that the option switches to."""
        return f"{self.label} (switches to {self.switches_to})" if self.switches_to else self.label


@dataclass(frozen=True, slots=True, eq=False, kw_only=True)
class Decision:
    """A question that sets one field of a design.

    Attributes:
        path: The field to set. For per-node-group questions, it contains ``nodes.pools[]``.
        title: A short label that also appears in lists, comparisons and reports.
        why: The explanation shown below the title.
        platform_notes: What the explanation adds on ``eks``, or with a self-managed tool.
        source: A short citation for the facts in the explanation.
        options_from: A catalog list that supplies the options: ``regions``, ``zones``,
            ``instance-types`` or ``kubernetes-versions``.
        one_way: Which changes a running cluster cannot make or undo, and why. Empty if none.
            ``is_irreversible`` decides whether that holds for a design.
        optional: Whether None (not set) is a valid answer.
        pool: Whether the question is asked once per node group.
        essential: Whether the question is shown by default rather than as an advanced one.
        compared: Whether a comparison of designs lists the answer. Deployment details, such as
            bucket names, subnet IDs and node labels, are left out.
        in_dialogue: Whether ``ask`` prompts for it. Only released questions do, because a new one
            would shift the answers that scripts pipe to ``ask``. ``--answer`` sets any question.
        keywords: The words that people search for but that the explanation does not use.
        sets_up: Whether a derived design starts from the settings that the answer implies, although
            the field is in ``goals`` or ``workload``. The other fields there are only read.
        shown_in: The step in which the wizard asks the question, if that is not ``step``.

    ``why`` and the trade-offs can contain price placeholders, which ``explain`` fills.
    """

    id: str
    path: str
    step: Step
    title: str
    why: str
    input: Input
    source: str
    options: tuple[Option, ...] = ()
    options_from: str = ""
    minimum: float | None = None
    maximum: float | None = None
    unit: str = ""
    applies: Condition = always_applies
    applies_to_pool: PoolCondition = always_applies
    also: DependentFieldsBuilder | None = None
    one_way: str = ""
    optional: bool = False
    pool: bool = False
    essential: bool = False
    compared: bool = True
    in_dialogue: bool = False
    keywords: tuple[str, ...] = ()
    sets_up: bool = False
    shown_in: Step | None = None
    platform_notes: Mapping[str, str] = field(default_factory=dict)

    def describe_for(self, design: Design) -> str:
        """Return ``why`` with the note for the design's platform."""
        return f"{self.why} {self.platform_notes.get(get_platform_key(design), '')}".rstrip()

    def __post_init__(self) -> None:
        object.__setattr__(self, "options", tuple(map(self._add_trade_off, self.options)))

    def _add_trade_off(self, option: Option) -> Option:
        written = find_trade_off(self.id, option.value)
        if written is None:
            return option
        return replace(option, tradeoff=written.text, summary=written.good_for)

    @property
    def wizard_step(self) -> Step:
        """The step in which the wizard asks the question."""
        return self.shown_in or self.step


def get_platform_key(design: Design) -> str:
    """Return the key of the texts that hold only on the design's platform."""
    return "eks" if design.control_plane.managed else design.provisioner.tool.value
