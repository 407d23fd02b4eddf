"""Applies the answers that the user gives in the Design view."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING, Any

from advisor import decisions
from advisor.decisions.registry import are_values_equal
from advisor.errors import AdvisorError
from advisor.model.queries.api_access import ALLOWLIST, describe_allowlist_fault
from advisor.tui.questions.answers import (
    describe_rejection,
    get_value_after_choice,
)
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.threads.preview_thread import simulate_scenarios

if TYPE_CHECKING:
    from advisor.model.design import Design
    from advisor.recommend import OptionRow
    from advisor.session import Session
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.questions.navigation import NavigationState
    from advisor.tui.widgets.question_pane import QuestionPane


class AnswerController:
    """Changes the design for an answer. Each method returns whether the answer was accepted."""

    def __init__(self, pane: QuestionPane, work: OpenDesign, look: NavigationState) -> None:
        self._pane, self._work, self._look = pane, work, look

    def find_shown_row(self, question: WizardQuestion, value: Any) -> OptionRow | None:
        """Return the preview of ``value``, if it has arrived and belongs to the current design."""
        pane = self._pane
        if question != pane.current:
            return None
        for position, choice in enumerate(question.choices):
            row = pane.state.previews.rows.get(position)
            is_listed = are_values_equal(get_value_after_choice(question, choice), value)
            if is_listed and row and row.baseline is self._work.session.evaluation:
                return row
        return None

    async def _preview(self, question: WizardQuestion, value: Any) -> OptionRow:
        decision = question.decision
        assert decision is not None

        def evaluate(session: Session) -> OptionRow:
            row = session.preview(decision, value, question.pool)
            simulate_scenarios(row.evaluation)
            return row

        if shown := self.find_shown_row(question, value):
            return shown
        return await self._work.compute(evaluate)

    async def _apply_with_tool(
        self,
        question: WizardQuestion,
        row: OptionRow | None,
        apply: Callable[[], Awaitable[object]],
    ) -> bool:
        """Call ``apply``, after asking if the answer in ``row`` leaves the given tool."""
        if row is None or question.key == "tool" or not self._must_ask_for_tool(row):
            await apply()
            return True
        from advisor.tui.screens.decide.tool_switch import (
            confirm_tool_switch,  # not for the first paint
        )

        if not await confirm_tool_switch(self._pane.app, row, question.title):
            self._pane.move_to_answer()
            return False
        await apply()
        return True

    def _must_ask_for_tool(self, row: OptionRow) -> bool:
        return row.design is not None and self._work.leaves_given_tool(row.design)

    async def select(self, question: WizardQuestion, value: Any) -> bool:
        """Apply ``value`` as the answer to ``question``."""
        decision, before = question.decision, self._work.design
        assert decision is not None
        try:
            row = await self._preview(question, value)
            # Going on past a derived answer leaves it free to follow later answers.
            if not (row.is_current and self._work.session.is_derived(decision, question.pool)):
                answer = partial(self._work.answer, decision, value, question.pool, row.edit)
                if not await self._apply_with_tool(question, row, answer):
                    return False
        except AdvisorError as problem:
            self._show_rejection(question, problem)
            return False
        if decision.id == "pool-name":
            self._look.sight = self._look.sight._replace(pool=value)
        self._pane.update_state(problem="", typed=None)
        self.announce_region_change(before)
        if decision.path == ALLOWLIST and (fault := describe_allowlist_fault(self._work.design)):
            self._pane.notify(fault, severity="warning", timeout=12, markup=False)
        return True

    async def point_at_fix(self, rule: str) -> None:
        """Highlight the option that resolves ``rule``, if Enter would confirm an assumption."""
        question = self._pane.current
        if question is None or question.decision is None:
            return
        if not question.assumed or question.kind is not QuestionKind.ONE:
            return
        for position, choice in enumerate(question.choices):
            with suppress(AdvisorError):  # the option's row reports it
                row = await self._preview(question, choice.value)
                if not choice.chosen and any(each.rule == rule for each in row.solved_problems):
                    self._pane.move_cursor(position)
                    return

    def announce_region_change(self, before: Design) -> None:
        """Say what a move to another Region has changed since ``before``."""
        if notes := decisions.describe_region_change(before, self._work.design.placement.region):
            self._pane.notify("\n".join(notes), title="Region changed", timeout=12, markup=False)

    async def enter_text(self, question: WizardQuestion, text: str) -> bool:
        """Parse ``text`` and apply it. Text that the user left unchanged changes nothing."""
        if text == question.text and not (question.assumed and text):
            return True
        try:
            value = question.parse(text, self._work.design, self._work.session.catalog)
        except AdvisorError as problem:
            self._show_rejection(question, problem)
            return False
        return await self.select(question, value)

    async def hand_back(self, question: WizardQuestion) -> bool:
        """Take the recommended answer, if there is one, and let it follow later answers."""
        decision = question.decision
        if decision is None:
            return False
        try:
            advice = await self._work.compute(
                lambda session: session.advise(decision, question.pool).recommendation
            )
            if advice is None and not question.can_follow:
                return False
            row = await self._preview(question, advice.value) if advice else None
            hand_back = partial(self._work.hand_back, decision, question.pool)
            if not await self._apply_with_tool(question, row, hand_back):
                return False
        except AdvisorError as problem:
            self._show_rejection(question, problem)
            return False
        self._pane.update_state(problem="", typed=None)
        return True

    def _show_rejection(self, question: WizardQuestion, problem: AdvisorError) -> None:
        current = self._pane.current
        if current is not None and current.key == question.key:
            self._pane.update_state(problem=describe_rejection(problem))
            return
        reason = describe_rejection(problem).removesuffix(".")
        text = f"{reason}. The value is still {question.answer}."
        self._pane.notify(text, title=question.title, severity="warning", markup=False)
