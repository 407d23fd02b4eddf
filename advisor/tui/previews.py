"""Computes the effect of each possible answer while the user is idle."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from time import perf_counter
from typing import Final

from textual.timer import Timer
from textual.widget import Widget

from advisor.errors import AdvisorError
from advisor.report.effects import describe_effect
from advisor.rules import RuleBook
from advisor.session import ChangeEffect, Session
from advisor.tui.answers import build_answer_changes, build_choice_changes, parse_typed_answer
from advisor.tui.questions import WizardQuestion

IDLE_SECONDS: Final = 0.05
_FINDINGS_NAMED: Final = 3
_TYPING_SECONDS: Final = 0.15
_SLICE_SECONDS: Final = 0.012
_MAX_PREVIEWED_OPTIONS: Final = 40
"""The number of options nearest the cursor for which effects are computed."""

ShowEffects = Callable[[str, dict[int, str]], None]
"""A callback that receives a question key and the effect text by option index.

The first line of each text is the effect. Further lines list new and resolved findings.
"""

ShowTyped = Callable[[str, str], None]
"""A callback that receives a question key and the effect of the value being typed."""


class AnswerPreviews:
    """Computes option effects for one question in short time slices between key presses.

    Pending work is dropped when the design or the active question changes.
    """

    def __init__(
        self,
        screen: Widget,
        show: ShowEffects,
        show_typed: ShowTyped | None = None,
        rules: RuleBook | None = None,
    ) -> None:
        """Create the previewer. If ``rules`` is given, previews include finding titles."""
        self._screen = screen
        self._rules = rules
        self._show = show
        self._show_typed = show_typed
        self._timer: Timer | None = None
        self._session: Session | None = None
        self._question: WizardQuestion | None = None
        self._open: list[int] = []
        self._effects: dict[int, str] = {}

    def start(self, question: WizardQuestion, session: Session, cursor: int = 0) -> None:
        """Compute the effects of this question's options, those near ``cursor`` first."""
        self.stop()
        self._session, self._question = session, question
        self._design = session.design
        decision = question.decision
        self._is_goal = decision is not None and decision.path.startswith("goals.")
        near = sorted(
            range(len(question.choices) if decision else 0), key=lambda i: abs(i - cursor)
        )
        self._open = near[:_MAX_PREVIEWED_OPTIONS]
        self._effects = {}
        if self._open:
            self._timer = self._screen.set_timer(IDLE_SECONDS, self._compute_next_slice)

    def _describe_effect(self, effect: ChangeEffect) -> str:
        told = describe_effect(effect)
        if self._is_goal and told == describe_effect(ChangeEffect()):
            return (
                f"{told} yet\nA requirement does not change resources. Press v to find designs "
                f"that meet it."
            )
        return told

    def _describe_finding_changes(self, effect: ChangeEffect) -> Iterator[str]:
        if self._rules is not None:
            titles = {each.id: each.title for each in self._rules.rules}
            for sign, ids in (("▲ New: ", effect.appears), ("✓ Resolves: ", effect.clears)):
                yield from (f"{sign}{titles.get(each, each)}" for each in ids[:_FINDINGS_NAMED])

    def start_typed(self, question: WizardQuestion, text: str, session: Session) -> None:
        """Compute the effect of ``text`` as an answer after typing pauses."""
        self.stop()
        self._timer = self._screen.set_timer(
            _TYPING_SECONDS, lambda: self._compute_typed_effect(question, text, session)
        )

    def _compute_typed_effect(self, question: WizardQuestion, text: str, session: Session) -> None:
        self._timer = None
        effect = ""
        with contextlib.suppress(AdvisorError):  # invalid input is reported on Enter
            changes = build_answer_changes(
                question, parse_typed_answer(question, text, session.design), session.design
            )
            effect = describe_effect(session.what_if(changes))
        if self._show_typed is not None:
            self._show_typed(question.key, effect)

    def stop(self) -> None:
        """Cancel pending work."""
        self._open = []
        if self._timer is not None:
            self._timer.stop()
            self._timer = None

    def _compute_next_slice(self) -> None:
        session, question = self._session, self._question
        if session is None or question is None or session.design is not self._design:
            return
        end = perf_counter() + _SLICE_SECONDS
        while self._open and perf_counter() < end:
            position = self._open.pop(0)
            effect = session.what_if(build_choice_changes(question, position, session.design))
            lines = (self._describe_effect(effect), *self._describe_finding_changes(effect))
            self._effects[position] = "\n".join(lines)
        self._show(question.key, dict(self._effects))
        if self._open:
            self._timer = self._screen.set_timer(0.001, self._compute_next_slice)
