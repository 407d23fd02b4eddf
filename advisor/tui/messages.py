"""What widgets tell the screen; screens and the app decide what comes of it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from textual.message import Message

from advisor.decisions import Step
from advisor.rules import Finding
from advisor.tui.questions import Question


@dataclass(eq=False, repr=False)
class Answered(Message):
    """Somebody gave ``value`` as the answer to ``question``."""

    question: Question
    value: Any


@dataclass(eq=False, repr=False)
class TextEntered(Message):
    """Somebody typed the answer to ``question``; whether it is one is not decided yet.

    ``finished`` by Enter, otherwise by going elsewhere.
    """

    question: Question
    text: str
    finished: bool = False


@dataclass(eq=False, repr=False)
class Typing(Message):
    """``text`` stands in the input of ``question`` now, and is no answer yet."""

    question: Question
    text: str


@dataclass(eq=False, repr=False)
class CardPressed(Message):
    """Somebody pressed the mouse on the card of ``question``; ``choice`` is -1 for none."""

    question: Question
    choice: int


@dataclass(eq=False, repr=False)
class PickerWanted(Message):
    """Somebody wants to choose from the long list of ``question``."""

    question: Question


@dataclass(eq=False, repr=False)
class Focused(Message):
    """``question`` is the one being read now; None when none is."""

    question: Question | None


@dataclass(eq=False, repr=False)
class MoreWanted(Message):
    """Somebody wants to see, or no longer see, the less important questions."""


@dataclass(eq=False, repr=False)
class StepChosen(Message):
    """Somebody goes to a step; ``enter`` moves the focus to its questions as well."""

    step: Step
    enter: bool = False


@dataclass(eq=False, repr=False)
class StepLeft(Message):
    """Somebody went beyond the last (1) or the first (-1) question of a step."""

    direction: int


@dataclass(eq=False, repr=False)
class JumpWanted(Message):
    """Somebody wants the question that decides the field ``path``."""

    path: str


@dataclass(eq=False, repr=False)
class DesignWanted(Message):
    """Somebody wants to go on with another design; ``reference`` is empty for the open one."""

    reference: str


@dataclass(eq=False, repr=False)
class ViewChosen(Message):
    """Somebody wants another view of the design."""

    view: str


@dataclass(eq=False, repr=False)
class WriteWanted(Message):
    """Somebody wants on disk what is shown of the export."""


@dataclass(eq=False, repr=False)
class ProductShown(Message):
    """Somebody wants to see another of the things that can be written."""

    product: str


@dataclass(eq=False, repr=False)
class FindingShown(Message):
    """``finding`` is the one being read now."""

    finding: Finding


@dataclass(eq=False, repr=False)
class FixWanted(Message):
    """Somebody wants the fix of ``finding`` made."""

    finding: Finding


@dataclass(eq=False, repr=False)
class WaiverWanted(Message):
    """Somebody wants to accept what ``rule`` finds, or no longer accept it."""

    rule: str


@dataclass(eq=False, repr=False)
class LossWanted(Message):
    """Somebody wants to see the design without its next ``zone``, ``node`` and so on."""

    kind: str


@dataclass(eq=False, repr=False)
class LossFixWanted(Message):
    """Somebody wants the change made that would have helped."""
