"""Where the user is in the wizard, which is not part of the design."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from advisor.decisions import STEPS, Step, find_decision_by_id
from advisor.tui.questions.step_questions import QuestionFilter

STEP_ORDER: Final = tuple(info.step for info in STEPS)
DECIDE: Final = "decide"
"""The ID of the Design view."""


@dataclass
class NavigationState:
    """The current view and step, and which questions are shown."""

    step: Step = STEP_ORDER[0]
    view: str = DECIDE
    sight: QuestionFilter = field(default_factory=QuestionFilter)
    change: tuple[str, ...] = ()
    """A description of the last edit's effect."""

    def describe_position(self, question: str) -> dict[str, str]:
        """Return a record of this place, with the key of the active question."""
        return {
            "view": self.view,
            "step": self.step.value,
            "question": question,
            "pool": self.sight.pool or "",
        }

    def restore_position(self, record: Mapping[str, str]) -> str:
        """Return to a recorded place, and return the key of its question; empty if it has none."""
        if record.get("step") not in STEP_ORDER:
            return ""
        key = record.get("question", "")
        decision = find_decision_by_id(key)  # an earlier release may have shown it in another step
        self.step = decision.wizard_step if decision else Step(record["step"])
        self.sight = self.sight._replace(pool=record.get("pool"), pinned=key.partition("@")[0])
        return key
