"""The pane that lists a step's questions and handles keyboard navigation."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import ClassVar, Final

from textual import events
from textual.binding import Binding, BindingType
from textual.containers import VerticalScroll
from textual.geometry import Region

from advisor.tui.answers import get_value_after_choice
from advisor.tui.messages import (
    Answered,
    CardPressed,
    Focused,
    MoreWanted,
    PickerWanted,
    StepLeft,
    SubnetFormWanted,
)
from advisor.tui.questions import QuestionKind, WizardQuestion
from advisor.tui.widgets.question_card import Card, CardState

_ROOMY_LINES: Final = 35
"""The minimum terminal height for showing every option's trade-off."""


class QuestionPane(VerticalScroll, can_focus=True):
    """A scrollable column of question cards. Cards are reused rather than removed."""

    ALLOW_SELECT = False

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("down,j", "move(1)", "Next option", show=False, id="question.down"),
        Binding("up,k", "move(-1)", "Previous option", show=False, id="question.up"),
        Binding("tab", "go(1)", "Next question", show=False, id="question.next"),
        Binding("shift+tab", "go(-1)", "Previous question", show=False, id="question.previous"),
        Binding("enter", "take", "Select", id="question.choose"),
        Binding("space", "switch", "Toggle", show=False, id="question.switch"),
        Binding("plus,equals_sign", "nudge(1)", "Increase value", show=False, id="question.more"),
        Binding("minus", "nudge(-1)", "Decrease value", show=False, id="question.less"),
        Binding("escape", "leave_input", "Cancel", id="question.leave"),
        Binding("home", "edge(-1)", "First question", show=False, id="question.first"),
        Binding("end", "edge(1)", "Last question", show=False, id="question.last"),
    ]

    def __init__(self, first: Sequence[WizardQuestion]) -> None:
        """Create cards for the ``first`` questions now, so that the first frame shows them."""
        self._cards = [Card(question) for question in first]
        super().__init__(*self._cards, id="questions")
        self._questions: tuple[WizardQuestion, ...] = ()
        self._active = 0
        self._states: dict[str, CardState] = {}
        """Display state by question key."""
        self._option_values: dict[str, list[object]] = {}

    @property
    def current(self) -> WizardQuestion | None:
        """The active question."""
        return self._questions[self._active] if self._questions else None

    @property
    def cursor(self) -> int:
        """The index of the highlighted option."""
        return self._state(self.current).cursor if self.current else 0

    @property
    def is_typing(self) -> bool:
        """Whether an input has the focus."""
        return bool(self._cards) and self._cards[self._active].is_typing

    def show(self, questions: Sequence[WizardQuestion], active: str | None = None) -> None:
        """Show ``questions`` and activate the one whose key is ``active``.

        If ``active`` is None, keep the current question, or the one that took its position.
        """
        before = self.current.key if self.current else None
        self._reset_stale_cursors(questions)
        self._questions = tuple(questions)
        keys = [question.key for question in questions]
        wanted = before if active is None else active
        if wanted in keys:
            self._active = keys.index(wanted)
        elif active is None:
            self._active = min(self._active, max(0, len(keys) - 1))
        else:
            self._active = 0
        self._draw()
        if self.current and self.current.key != before:
            self.post_message(Focused(self.current))
        self.call_after_refresh(self._scroll_to_active_card)

    def _reset_stale_cursors(self, questions: Sequence[WizardQuestion]) -> None:
        """Put the cursor back on the current answer of questions whose options have changed."""
        for question in (each for each in questions if each.kind is not QuestionKind.ENTRY):
            values = [choice.value for choice in question.choices]
            if self._option_values.get(question.key, values) != values:
                self._states.pop(question.key, None)
            self._option_values[question.key] = values

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Enable Escape only while typing, and plus and minus only for numbers."""
        if action == "nudge":
            question = self.current
            return question is not None and question.number and not self.is_typing
        return self.is_typing if action == "leave_input" else True

    def set_effects(self, key: str, effects: dict[int, str]) -> None:
        """Set the option effects for the question ``key``."""
        self._update(key, effects=effects)

    def set_typed_effect(self, key: str, effect: str) -> None:
        """Set the effect of the number being typed."""
        self._update(key, typed_effect=effect)

    def set_problem(self, key: str, problem: str) -> None:
        """Set the validation error for a question. An empty string clears it."""
        self._update(key, problem=problem)

    def forget_effects(self) -> None:
        """Invalidate all effects after the design changes.

        Visible effects are replaced with dots of the same length, so the cards below do not jump.
        """
        here = self.current.key if self.current else ""
        self._states = {
            key: replace(
                each,
                effects=_mask_effects_with_dots(each.effects) if key == here else None,
                typed_effect="",
            )
            for key, each in self._states.items()
        }

    def finish_typing(self) -> None:
        """Move the focus from the input back to the pane."""
        self.focus()

    def _update(self, key: str, **fields: object) -> None:
        state = self._states.get(key, CardState())
        self._states[key] = replace(state, **fields)  # type: ignore[arg-type]
        if self.current and self.current.key == key:
            self._draw_card(self._active)

    def _state(self, question: WizardQuestion) -> CardState:
        state = self._states.get(question.key)
        if state is None:
            chosen = [i for i, choice in enumerate(question.choices) if choice.chosen]
            first = (
                chosen[0]
                if chosen and question.kind in (QuestionKind.ONE, QuestionKind.POOLS)
                else 0
            )
            state = self._states[question.key] = CardState(cursor=first)
        if state.cursor >= max(1, len(question.choices)):
            state = self._states[question.key] = replace(state, cursor=0)
        return state

    def _draw(self) -> None:
        missing = len(self._questions) - len(self._cards)
        if missing > 0:
            added = [Card(question) for question in self._questions[-missing:]]
            self._cards += added
            self.mount_all(added)
        for position, card in enumerate(self._cards):
            card.display = position < len(self._questions)
            if card.display:
                self._draw_card(position)

    def _draw_card(self, position: int) -> None:
        question = self._questions[position]
        roomy = self.app.size.height >= _ROOMY_LINES
        state = replace(self._state(question), active=position == self._active, roomy=roomy)
        self._cards[position].show(question, state)

    def _activate(self, position: int, *, at_end: bool = False) -> None:
        typing = self.is_typing
        before, self._active = self._active, position
        if at_end and (question := self.current) and question.kind is QuestionKind.MANY:
            self._update(question.key, cursor=len(question.choices) - 1)
        self._draw_card(before)
        self._draw_card(position)
        if typing:
            self.focus()
        self.post_message(Focused(self.current))
        self.refresh_bindings()
        self.call_after_refresh(self._scroll_to_active_card)

    def _scroll_to_active_card(self) -> None:
        """Scroll the active card into view, or its highlighted option if the card is too tall."""
        if not self._questions:
            return
        card = self._cards[self._active]
        card.fit()
        region = card.virtual_region
        if region.height <= self.size.height:
            self.scroll_to_region(region, animate=False)
            return
        owners = card.get_choice_index_per_line()
        line = owners.index(self.cursor) if self.cursor in owners else 0
        below = sum(1 for owner in owners if owner == self.cursor)
        self.scroll_to_region(
            Region(region.x, region.y + line, region.width, max(1, below)), animate=False
        )

    def on_resize(self, event: events.Resize) -> None:
        """Redraw the cards for the new size and keep the active one visible."""
        self._draw()
        self.call_after_refresh(self._scroll_to_active_card)

    def action_move(self, direction: int) -> None:
        """Move to the adjacent option, or to the adjacent question at either end."""
        question = self.current
        if question is None:
            return
        steps = (
            0 if question.kind in (QuestionKind.LIST, QuestionKind.ENTRY) else len(question.choices)
        )
        target = self.cursor + direction
        if 0 <= target < steps:
            self._update(question.key, cursor=target)
            self.post_message(Focused(self.current))
            self._scroll_to_active_card()
        else:
            self.action_go(direction, at_end=direction < 0)

    def action_go(self, direction: int, *, at_end: bool = False) -> None:
        """Move to the adjacent question, or to the adjacent step at either end.

        ``at_end`` highlights the last option of a multi-select question when moving upward.
        """
        target = self._active + direction
        if 0 <= target < len(self._questions):
            self._activate(target, at_end=at_end)
        else:
            self.post_message(StepLeft(direction))

    def advance(self) -> None:
        """Advance to the next question, skipping the toggle for advanced questions."""
        rest = self._questions[self._active + 1 :]
        if rest and rest[0].kind is not QuestionKind.MORE:
            self.action_go(1)
        else:
            self.post_message(StepLeft(1))

    def action_edge(self, direction: int) -> None:
        """Move to the first or last question."""
        if self._questions:
            self._activate(0 if direction < 0 else len(self._questions) - 1)

    def action_take(self) -> None:
        """Select the highlighted option and continue with the next question."""
        question = self.current
        if question is None:
            return
        if question.kind is QuestionKind.ENTRY:
            self._cards[self._active].edit()
        elif question.kind is QuestionKind.MANY or self._is_already_selected(question):
            self.advance()
        else:
            self._select_choice(self.cursor, finished=True)

    def _is_already_selected(self, question: WizardQuestion) -> bool:
        """Return whether the highlighted option is the current answer or a confirmation."""
        given = (
            question.kind in (QuestionKind.ONE, QuestionKind.POOLS)
            and question.choices[self.cursor].chosen
        )
        return given and not question.assumed

    def action_switch(self) -> None:
        """Select the highlighted option, or toggle it in a multi-select question."""
        question = self.current
        if question is not None and question.kind is QuestionKind.ENTRY:
            self._cards[self._active].edit()
        elif question is not None:
            self._select_choice(self.cursor)

    def _select_choice(self, position: int, *, finished: bool = False) -> None:
        question = self.current
        if question is None:
            return
        if question.kind is QuestionKind.MORE:
            self.post_message(MoreWanted())
        elif question.kind is QuestionKind.LIST:
            self.post_message(PickerWanted(question))
        elif question.kind is QuestionKind.SUBNETS:
            self.post_message(SubnetFormWanted(question))
        elif 0 <= position < len(question.choices):
            choice = question.choices[position]
            self._update(question.key, cursor=position)
            value = get_value_after_choice(question, choice)
            self.post_message(Answered(question, value, finished))

    def action_nudge(self, direction: int) -> None:
        """Increase or decrease a numeric answer by one step."""
        question = self.current
        if question is None or not question.number or not question.text:
            return
        now = float(question.text)
        for choice in question.choices:
            if (choice.value > now) == (direction > 0):
                self.post_message(Answered(question, choice.value))

    def action_leave_input(self) -> None:
        """Discard the typed text."""
        if self.is_typing and self.current:
            self._cards[self._active].reset()
            self.set_problem(self.current.key, "")
            self.focus()

    def on_card_pressed(self, event: CardPressed) -> None:
        """Activate the clicked card and select the clicked option."""
        event.stop()
        self.focus()
        keys = [question.key for question in self._questions]
        if event.question.key not in keys:
            return
        position = keys.index(event.question.key)
        opened = position == self._active
        if not opened:
            self._activate(position)
        if (
            event.choice >= 0
            or event.question.kind is QuestionKind.MORE
            or (opened and event.question.kind in (QuestionKind.LIST, QuestionKind.SUBNETS))
        ):
            self._select_choice(event.choice)

    def on_key(self, event: events.Key) -> None:
        """Handle a digit by starting numeric input or highlighting the option at that position."""
        question = self.current
        if question is None or self.is_typing or not (event.character or "").isdecimal():
            return
        digit = int(event.character or "0")
        if question.number:
            event.stop()
            self._cards[self._active].edit(str(digit))
        elif question.kind in (
            QuestionKind.ONE,
            QuestionKind.MANY,
            QuestionKind.POOLS,
        ) and 1 <= digit <= len(question.choices):
            event.stop()
            self.action_move(digit - 1 - self.cursor)


def _mask_effects_with_dots(effects: Mapping[int, str] | None) -> dict[int, str] | None:
    return {at: re.sub(r"\S", "·", text) for at, text in effects.items()} if effects else None
