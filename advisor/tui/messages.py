"""Messages that widgets post for screens and the app to handle."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from textual.message import Message

from advisor.evaluate import Evaluation
from advisor.tui.questions.question import WizardQuestion

if TYPE_CHECKING:
    from advisor.actions.problems import Problem
    from advisor.recommend.answers.applying import Answer
    from advisor.tui.questions.answer_rows import AnswerRow
    from advisor.tui.questions.field_lookup import QuestionLocation
    from advisor.tui.start_items import StartItem


@dataclass(eq=False, repr=False)
class Answered(Message):
    """The user selected ``value`` as the answer to ``question``.

    ``finished`` is True for Enter, which continues with the next question.
    """

    question: WizardQuestion
    value: Any
    finished: bool = False


@dataclass(eq=False, repr=False)
class GroupActionWanted(Message):
    """The user asked for one of ``WizardQuestion.group_actions``."""

    action: str


@dataclass(eq=False, repr=False)
class RoleActionWanted(Message):
    """The user asked to ``add`` an IAM role, or to ``edit`` or ``remove`` the highlighted one."""

    action: str


@dataclass(eq=False, repr=False)
class TextEntered(Message):
    """The user submitted ``text`` for ``question``. It has not been validated yet.

    ``finished`` is True for Enter, and False if the input lost focus.
    """

    question: WizardQuestion
    text: str
    finished: bool = False


@dataclass(eq=False, repr=False)
class Typing(Message):
    """The input for ``question`` now contains ``text``, which is not yet submitted."""

    question: WizardQuestion
    text: str


@dataclass(eq=False, repr=False)
class OptionClicked(Message):
    """The user clicked the option at ``position``, or None for another part of the question."""

    position: int | None


@dataclass(eq=False, repr=False)
class AnswerRowChosen(Message):
    """The user moved to a row of the answers. If ``enter`` is set, focus moves to its question."""

    row: AnswerRow
    enter: bool = False


@dataclass(eq=False, repr=False)
class CursorMoved(Message):
    """Another option of the active question is highlighted."""


@dataclass(eq=False, repr=False)
class RecommendationWanted(Message):
    """A request to answer ``question`` as recommended."""

    question: WizardQuestion


@dataclass(eq=False, repr=False)
class PickerWanted(Message):
    """A request to open the option picker for ``question``."""

    question: WizardQuestion


@dataclass(eq=False, repr=False)
class VpcWanted(Message):
    """A request to read an existing VPC."""


@dataclass(eq=False, repr=False)
class SubnetFormWanted(Message):
    """A request to open the subnet form for ``question``."""

    question: WizardQuestion


@dataclass(eq=False, repr=False)
class Focused(Message):
    """``question`` became the active question. None means that no question is active."""

    question: WizardQuestion | None


@dataclass(eq=False, repr=False)
class StepLeft(Message):
    """The user moved past the last (1) or first (-1) question of a step."""

    direction: int
    skips: bool = False
    """Whether Enter did it, which leads past the screens that have nothing to ask."""


@dataclass(eq=False, repr=False)
class PartChosen(Message):
    """The user clicked a part of the picture, which the question at ``location`` decides."""

    location: QuestionLocation


@dataclass(eq=False, repr=False)
class JumpWanted(Message):
    """A request to open the question for the field at ``path``."""

    path: str
    rule: str = ""
    """The rule whose finding the user wants to resolve."""


@dataclass(eq=False, repr=False)
class DesignWanted(Message):
    """A request to open ``item``, or else the current design with any ``answer``."""

    item: StartItem | None
    answer: Answer | None


@dataclass(eq=False, repr=False)
class ViewChosen(Message):
    """The user selected a view tab."""

    view: str


@dataclass(eq=False, repr=False)
class ProblemsCounted(Message):
    """The problems of ``evaluation`` are known, and can be counted in their tab."""

    evaluation: Evaluation
    problems: Sequence[Problem]
