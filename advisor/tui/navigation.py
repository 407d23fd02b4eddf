"""Where the user is in the wizard, which is not part of the design."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Final

from advisor.decisions import STEPS, Step
from advisor.tui.step_questions import QuestionFilter

STEP_ORDER: Final = tuple(info.step for info in STEPS)
DECIDE: Final = "decide"
"""The ID of the Design view."""


@dataclass
class NavigationState:
    """The current view and step, and which questions are shown."""

    step: Step = STEP_ORDER[0]
    view: str = DECIDE
    sight: QuestionFilter = field(default_factory=QuestionFilter)
    visited: set[Step] = field(default_factory=lambda: {STEP_ORDER[0]})
    change: str = ""
    """A description of the last edit's effect."""
