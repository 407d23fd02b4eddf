"""The view model of a question: its options and the design's current answer."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum
from math import inf
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.catalog import Catalog
from advisor.changes.update_behavior import is_irreversible
from advisor.decisions import Decision, Input, Option
from advisor.decisions.lookup.typed_values import parse_typed_value
from advisor.decisions.notation import (
    STRUCTURED_INPUTS,
    format_structured_answer,
)
from advisor.decisions.prerequisites import is_unavailable
from advisor.decisions.route import COMPANY_SCREEN
from advisor.decisions.trade_offs import WrittenTradeOff
from advisor.decisions.wording.prompts import get_prompt
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.imported.unknown_inputs import qualify_answer
from advisor.rules import Finding

LONG_LIST: Final = 16
"""Questions with more options than this can be searched."""
_LONGEST_LISTED_ANSWER: Final = 32


class QuestionKind(StrEnum):
    """How a question is drawn and answered."""

    ONE = "one"
    MANY = "many"
    ENTRY = "entry"
    """A typed number, text or CIDR list. A number's choices are the adjacent values."""
    LIST = "list"
    """A long list that scrolls, and that a dialog can search."""
    SUBNETS = "subnets"
    """The list of subnets, which is edited in a form."""
    ROLES = "roles"
    """The IAM roles, which are its choices, and are edited in a form."""
    POOLS = "pools"
    """The Nodes screen, which also selects the node group for the advanced questions."""


class AnswerStatus(StrEnum):
    """Where an answer comes from, in the words on screen."""

    GIVEN = "your answer"
    DERIVED = "chosen for you"
    ESTIMATED = "estimate"
    DEFAULT = "default"
    USER_DEFAULT = "your defaults"
    TEAM_DEFAULT = "team's defaults"
    EXAMPLE = "example, enter yours"
    MISSING = "enter yours"
    ASSUMED = "assumed until you answer"


class QuestionChoice(NamedTuple):
    """One selectable option of a question."""

    value: Any
    label: str
    tradeoff: str = ""
    chosen: bool = False
    summary: str = ""
    """The trade-off in a few words. If empty, the row has as much of ``lead`` as fits."""
    lead: str = ""
    """The trade-off without its detail."""
    written: WrittenTradeOff | None = None
    switch: str = ""
    """The tool or platform that the option switches to. Empty if it keeps the design's."""
    needs: str = ""
    """What the design lacks for an export to build the option."""


@dataclass(frozen=True, slots=True)
class WizardQuestion:
    """A question prepared for display, with the design's current answer."""

    key: str
    kind: QuestionKind
    title: str
    why: str = ""
    answer: str = ""
    choices: tuple[QuestionChoice, ...] = ()
    unavailable: tuple[QuestionChoice, ...] = ()
    """The options that cannot be chosen in this design."""
    decision: Decision | None = None
    pool: str | None = None
    group_actions: tuple[str, ...] = ()
    """What the Nodes screen can do with the node group, such as ``edit``."""
    text: str = ""
    """The current answer as editable text."""
    unit: str = ""
    findings: tuple[Finding, ...] = ()
    """The errors and warnings that another answer to this question resolves, worst first."""
    has_new_finding: bool = False
    """Whether the design did not have one of them when it was opened."""
    several: bool = False
    """Whether multiple options can be selected."""
    assumed: bool = False
    """Whether the answer is an assumption because the imported file does not set it."""
    one_way: str = ""
    """Which changes a running cluster on this platform cannot make or undo. Empty if none."""
    screen: str = ""
    """The title of its screen on the route, which adjacent questions can share."""
    status: AnswerStatus | None = None
    can_follow: bool = False
    """Whether the answer is the user's, and would follow the others if it were handed back."""
    is_skipped: bool = False
    """Whether Enter leads past its screen. Tab and the list of answers still open it."""

    def parse(self, text: str, design: Design, catalog: Catalog) -> Any:
        """Return the answer that ``text`` stands for. Raises ``AdvisorError``."""
        assert self.decision is not None, "only a decision has a typed answer"
        return parse_typed_value(
            self.decision, text, design, catalog, self.pool, is_interactive=True
        )

    @property
    def prompt(self) -> str:
        """The question as a sentence, which names its node group."""
        if self.decision is None:
            return "Which nodes run the pods?"
        return get_prompt(self.decision, self.pool)

    @property
    def source(self) -> str:
        """The citation for the question's explanation."""
        return self.decision.source if self.decision else ""

    @property
    def number(self) -> bool:
        """Whether the answer is a number."""
        return self.decision is not None and self.decision.input == Input.NUMBER

    @property
    def can_read_vpc(self) -> bool:
        """Whether reading an existing VPC is offered in place of typing the answer."""
        return self.decision is not None and self.decision.id in ("vpc", "vpc-range", "subnets")

    @property
    def is_on_company_screen(self) -> bool:
        """Whether the question is on the screen whose answers can be saved as defaults."""
        return self.screen == COMPANY_SCREEN

    @property
    def is_address(self) -> bool:
        """Whether a typed answer is a CIDR or a resource ID, which few letters can start."""
        return bool(self.screen) and not self.is_on_company_screen

    @property
    def is_text(self) -> bool:
        """Whether the answer is typed text, in which any letter can occur."""
        return self.kind is QuestionKind.ENTRY and not self.number

    @property
    def brief_answer(self) -> str:
        """The answer for a list, which counts the items of a long one."""
        count = self.answer.count(", ") + 1
        is_list = self.several or self.kind is QuestionKind.SUBNETS or self.key == "tags"
        if is_list and self.text and len(self.answer) > _LONGEST_LISTED_ANSWER and count > 1:
            return f"{count} listed"
        return self.answer

    @property
    def range(self) -> str:
        """The allowed numeric range as text. Empty for non-numeric questions."""
        decision = self.decision
        if decision is None or not self.number:
            return ""
        low, high = decision.minimum, decision.maximum
        if low is not None and high is not None:
            return f"{format_number(low)} to {format_number(high)} {self.unit}".strip()
        return (
            f"at least {format_number(low)} {self.unit}".strip() if low is not None else self.unit
        )


def get_decision_field_path(decision: Decision, pool: str | None) -> str:
    """Return the decision's field path, with the node group name filled in if given."""
    return decision.path.replace("[]", f"[{pool}]") if pool else decision.path


def build_question(
    decision: Decision,
    design: Design,
    catalog: Catalog,
    pool: str | None,
) -> WizardQuestion:
    """Build the view model for ``decision`` in ``design``."""
    value = decisions.get_answer(decision, design, pool)
    options = decisions.list_offered_options(decision, design, catalog, pool)
    unavailable = [o for o in options if o.value != value and is_unavailable(o, design)]
    options = tuple(option for option in options if option not in unavailable)
    kind = _select_question_kind(decision, options)
    path = get_decision_field_path(decision, pool)
    labels = (
        option.label
        for option in options
        if decision is decisions.ZONE_COUNT and option.value == value
    )
    answer = next(labels, None) or decisions.label(decision.path, value)
    return WizardQuestion(
        key=f"{decision.id}@{pool}" if pool else decision.id,
        kind=kind,
        title=decision.title,
        why=decisions.explain(decision.describe_for(design), design, catalog),
        answer=qualify_answer(design, path, answer),
        assumed=is_stand_in(design, path),
        one_way=decision.one_way if is_irreversible(design, decision.path) else "",
        choices=_build_role_choices(design)
        if kind is QuestionKind.ROLES
        else _build_choices(decision, kind, options, value),
        unavailable=tuple(_build_choice(option, value) for option in unavailable),
        decision=decision,
        pool=pool,
        text=format_structured_answer(decision.input, value)
        if decision.input in STRUCTURED_INPUTS
        else format_for_input(value),
        unit=decision.unit,
        several=decision.input == Input.MANY,
    )


def _select_question_kind(decision: Decision, options: Sequence[Option]) -> QuestionKind:
    if decision.input is Input.SUBNETS:
        return QuestionKind.SUBNETS
    if decision.input is Input.ROLES:
        return QuestionKind.ROLES
    if decision.input in (Input.NUMBER, Input.TEXT, Input.RANGES) or not options:
        return QuestionKind.ENTRY
    if len(options) > LONG_LIST:
        return QuestionKind.LIST
    return QuestionKind.MANY if decision.input == Input.MANY else QuestionKind.ONE


def _build_role_choices(design: Design) -> tuple[QuestionChoice, ...]:
    return tuple(QuestionChoice(role, role.arn) for role in design.identity.roles)


def _build_choices(
    decision: Decision, kind: QuestionKind, options: Sequence[Option], value: Any
) -> tuple[QuestionChoice, ...]:
    if kind is QuestionKind.ENTRY:
        return _build_adjacent_number_choices(decision, value)
    return tuple(_build_choice(o, value) for o in sorted(options, key=lambda o: bool(o.needs)))


def _build_choice(option: Option, value: Any) -> QuestionChoice:
    held = value if isinstance(value, tuple | list) else (value,)
    return QuestionChoice(
        option.value,
        option.label,
        option.full_tradeoff,
        option.value in held,
        summary=option.summary,
        lead=option.tradeoff,
        written=option.written,
        switch=option.switches_to,
        needs=option.needs,
    )


def _build_adjacent_number_choices(decision: Decision, value: Any) -> tuple[QuestionChoice, ...]:
    """Return the values one step below and above a number, to preview their effects."""
    if decision.input != Input.NUMBER or not isinstance(value, int | float):
        return ()
    low = -inf if decision.minimum is None else decision.minimum
    high = inf if decision.maximum is None else decision.maximum
    near = [round(min(high, max(low, each)), 3) for each in _step_number(decision, value)]
    return tuple(
        QuestionChoice(each, decisions.label(decision.path, each)) for each in near if each != value
    )


def _step_number(decision: Decision, value: float) -> tuple[float, float]:
    """Return a lower and a higher value that are far enough away to change the estimate."""
    if decision.unit == "GB/month":  # traffic is known only to an order of magnitude
        return round(value / 10), value * 10 or 1000
    if decision.unit in ("GiB", "IOPS", "vCPUs") and value >= 2:
        return round(value / 2), value * 2
    step = 10 ** max(0, len(str(int(value))) - 2) if value >= 2 or value == int(value) else 0.1
    if decision.path.endswith("_percent") and (decision.minimum, decision.maximum) == (0, 100):
        step = 10  # a 1% step rarely changes the node count
    return value - step, value + step


def format_for_input(value: Any) -> str:
    """Format a value as text for an input field."""
    if value is None:
        return ""
    if isinstance(value, tuple | list):
        return ", ".join(str(each) for each in value)
    if isinstance(value, float):
        return f"{value:g}"
    return str(value)


def format_number(number: float) -> str:
    """Format a numeric limit: ``1,000,000`` or ``1.5``."""
    return f"{int(number):,}" if float(number).is_integer() else f"{number:g}"
