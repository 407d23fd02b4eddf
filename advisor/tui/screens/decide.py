"""The Design view, which shows the questions of a step and applies their answers."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from textual import work as in_background
from textual.app import ComposeResult
from textual.containers import Vertical

from advisor.decisions import STEPS, describe_region_change
from advisor.errors import AdvisorError
from advisor.report.effects import describe_effect
from advisor.tui import messages
from advisor.tui.answers import (
    build_answer_changes,
    describe_dependent_changes,
    describe_rejection,
    parse_typed_answer,
)
from advisor.tui.navigation import DECIDE, STEP_ORDER, NavigationState
from advisor.tui.node_groups import (
    PoolAction,
    build_node_group_action_changes,
    get_selected_node_group,
)
from advisor.tui.previews import AnswerPreviews
from advisor.tui.questions import QuestionKind, WizardQuestion
from advisor.tui.step_questions import (
    build_step_questions,
    list_route_steps,
    map_severity_by_decision,
)
from advisor.tui.widgets.detail_list import Fluid
from advisor.tui.widgets.frame import (
    make_step_header_renderer,
)
from advisor.tui.widgets.question_pane import QuestionPane

if TYPE_CHECKING:
    from advisor.tui import WizardContext
    from advisor.tui.open_design import OpenDesign

_NO_QUESTIONS: Final = "Nothing to configure: other answers determine this step."


class DecideView(Vertical):
    """The step heading and its questions."""

    BLANK = True  # its children cover it

    def __init__(self, work: OpenDesign, opening: WizardContext, look: NavigationState) -> None:
        super().__init__(id=DECIDE)
        self.work, self.look = work, look
        self._opening = opening
        self.pane = QuestionPane(self._build_questions())
        self.previews = AnswerPreviews(self, self._show_effects, self._show_typed, opening.rules)
        self.notice_covers_question = False
        """Whether the next key dismisses a notification, which covers the next question."""

    def compose(self) -> ComposeResult:
        """Create the heading and the questions."""
        yield Fluid(id="step-head")
        yield self.pane

    def take_focus(self) -> None:
        """Move the focus to the active question."""
        self.pane.focus()

    def _show_effects(self, key: str, effects: dict[int, str]) -> None:
        self.pane.set_effects(key, effects)

    def _show_typed(self, key: str, effect: str) -> None:
        self.pane.set_typed_effect(key, effect)

    def preview_answers(self) -> None:
        question = self.pane.current
        if question is not None and question.kind is not QuestionKind.LIST:
            self.previews.start(question, self.work.session, self.pane.cursor)

    def _build_questions(self) -> Sequence[WizardQuestion]:
        return build_step_questions(
            self.work.design,
            self._opening.catalog,
            self.look.step,
            self.look.sight,
            map_severity_by_decision(self.work.evaluation.findings.fired),
        )

    def draw_questions(self, active: str | None = None) -> None:
        """Redraw the step's questions, and open the one whose key is ``active``."""
        step, questions = self.look.step, self._build_questions()
        info = STEPS[STEP_ORDER.index(step)]
        route = list_route_steps(self.work.design, self.look.sight)
        is_short = self.look.sight.is_short and step in route
        steps = route if is_short else STEP_ORDER
        head = make_step_header_renderer(
            f"{steps.index(step) + 1}/{len(steps)}",
            info.title,
            "Short path (m: all questions)"
            if is_short
            else info.intro
            if questions
            else _NO_QUESTIONS,
            tight=lambda: (
                bool(questions)
                and (self.screen.has_class("-narrow") or self.screen.has_class("-slim"))
            ),
        )
        self.query_one("#step-head", Fluid).show(head)
        self.pane.show(questions, active)

    def on_answered(self, event: messages.Answered) -> None:
        """Apply the selected option."""
        event.stop()
        if event.question.kind is QuestionKind.POOLS:
            done = self._change_pools(event.value) and event.value is not PoolAction.REMOVE
        else:
            done = self._apply_answer(event.question, event.value)
        if done and event.finished:
            self._advance()

    def _advance(self) -> None:
        """Continue with the next question, which the last answer may have just raised."""
        self.draw_questions()
        self.pane.advance()

    def on_text_entered(self, event: messages.TextEntered) -> None:
        """Parse and apply typed input, or show why it is invalid."""
        event.stop()
        try:
            value = parse_typed_answer(event.question, event.text, self.work.design)
        except AdvisorError as problem:
            self._show_answer_error(event.question, problem)
            return
        if self._apply_answer(event.question, value) and event.finished:
            self.pane.finish_typing()
            self._advance()

    def on_typing(self, event: messages.Typing) -> None:
        """Preview the effect of the value being typed."""
        event.stop()
        self.previews.start_typed(event.question, event.text, self.work.session)

    def on_focused(self, event: messages.Focused) -> None:
        """Preview the option effects for the newly active question."""
        event.stop()
        self.preview_answers()

    def on_picker_wanted(self, event: messages.PickerWanted) -> None:
        """Open the picker for a long list, previewing only the highlighted option."""
        event.stop()
        from advisor.tui.screens.dialogs import Picker, PickerItem  # the first paint needs none

        question, session = event.question, self.work.session

        def would_change(values: list[Any]) -> str:
            value = values if question.several else values[0]
            found = session.what_if(build_answer_changes(question, value, session.design))
            if found.refused and not values:
                return "Select another item before you remove the last one."
            return describe_effect(found)

        def chosen(values: list[Any] | None) -> None:
            if values is None:
                return
            if self._apply_answer(question, values if question.several else values[0]):
                self._advance()

        items = [PickerItem(c.value, c.label, c.tradeoff, c.chosen) for c in question.choices]
        picker = Picker(question.title, items, several=question.several, effect=would_change)
        self.app.push_screen(picker, chosen)

    @in_background(exclusive=True, group="dialog")
    async def on_subnet_form_wanted(self, event: messages.SubnetFormWanted) -> None:
        """Edit the subnets in a form."""
        event.stop()
        from advisor.tui.screens.prompts import prompt_for_answer  # the first paint needs none

        if await prompt_for_answer(self.app, self.work, event.question):
            self._advance()

    def _apply_answer(self, question: WizardQuestion, value: Any) -> bool:
        """Apply ``value`` as the answer. Return False if the design would be invalid."""
        before = self.work.design
        try:
            changes = build_answer_changes(question, value, before)
            self.work.apply(changes, question.title)
        except AdvisorError as problem:
            self._show_answer_error(question, problem)
            return False
        if question.decision is not None and question.decision.id == "pool-name":
            self.look.sight = replace(self.look.sight, pool=value)
        if also := describe_dependent_changes(question, changes):
            self.notify(also, title="Also changed", timeout=6, markup=False)
            self.notice_covers_question = True
        if notes := describe_region_change(before, self.work.design.placement.region):
            self.notify("\n".join(notes), title="Region changed", timeout=12, markup=False)
            self.notice_covers_question = False  # these notes need time to read
        self.pane.set_problem(question.key, "")
        return True

    def _show_answer_error(self, question: WizardQuestion, problem: AdvisorError) -> None:
        current = self.pane.current
        if current is not None and current.key == question.key:
            self.pane.set_problem(question.key, describe_rejection(problem))
            return
        reason = describe_rejection(problem).removesuffix(".")
        text = f"{reason}. The value is still {question.answer}."
        self.notify(text, title=question.title, severity="warning", markup=False)

    def _change_pools(self, value: Any) -> bool:
        """Select, add, duplicate or remove a node group. Return False if that is rejected."""
        if not isinstance(value, PoolAction):
            self._select_node_group(value)
            return True
        shown = get_selected_node_group(self.work.design, self.look.sight.pool)
        changes, pool = build_node_group_action_changes(
            value, self.work.design, shown.name if shown else None
        )
        try:
            changed = self.work.apply(changes, f"{value.value} a node group")
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)
            return False
        if changed:
            self.look.sight = replace(self.look.sight, pool=pool)
        return True

    def _select_node_group(self, name: str) -> None:
        self.look.sight = replace(self.look.sight, pool=name)
        self.draw_questions()

    def select_next_node_group(self) -> None:
        """Select the next node group."""
        pools = self.work.design.nodes.pools
        shown = get_selected_node_group(self.work.design, self.look.sight.pool)
        if shown is not None:
            self._select_node_group(pools[(pools.index(shown) + 1) % len(pools)].name)
