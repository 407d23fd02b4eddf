"""The pane that shows one screen of a step at a time, and handles its keys."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, ClassVar, Final

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical
from textual.content import Content
from textual.screen import Screen

from advisor.tui import messages
from advisor.tui.decision.frame import render_lower_border, render_question_title
from advisor.tui.decision.key_labels import list_key_labels
from advisor.tui.decision.state import DecisionState
from advisor.tui.questions.answers import get_value_after_choice
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.questions.route_screens import (
    find_follow_up,
    find_next_row,
    find_next_screen,
    find_screen,
)
from advisor.tui.unbound import declare_action
from advisor.tui.widgets.borders import set_border_subtitle, set_border_title
from advisor.tui.widgets.decision_text import DecisionText
from advisor.tui.widgets.footer import map_keys_by_action, render_key_link

if TYPE_CHECKING:
    from advisor.tui.widgets.entry_input import EntryInput

_PAGE: Final = 8
_BORDER_MARGIN: Final = 2
_SINGLE_CHOICE: Final = (QuestionKind.ONE, QuestionKind.LIST, QuestionKind.POOLS)
_ACTIONS_OF_SOME_QUESTIONS: Final[Mapping[str, Callable[..., bool]]] = {
    "group": lambda question, action: action in question.group_actions,
    "role": lambda question, action: (
        question.kind is QuestionKind.ROLES and (action == "add" or bool(question.choices))
    ),
    "nudge": lambda question, _: question.number,
    "read_vpc": lambda question: question.can_read_vpc,
    "search": lambda question: question.kind is QuestionKind.LIST,
    "save_defaults": lambda question: question.is_on_company_screen,
}


class QuestionPane(Vertical, can_focus=True):
    """The active question with its options or its input."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("down,j", "move(1)", "Next option", show=False, id="question.down"),
        Binding("up,k", "move(-1)", "Previous option", show=False, id="question.up"),
        Binding("pagedown", "page(1)", "Next page", show=False, id="question.page_down"),
        Binding("pageup", "page(-1)", "Previous page", show=False, id="question.page_up"),
        Binding("home", f"page({-sys.maxsize})", show=False),
        Binding("end", f"page({sys.maxsize})", show=False),
        Binding("tab", "go(1)", "Next question", show=False, key_display="Tab", id="question.next"),
        Binding(
            "shift+tab",
            "go(-1)",
            "Previous question",
            show=False,
            key_display="⇧Tab",
            id="question.previous",
        ),
        Binding("enter", "take", "Continue", id="question.choose"),
        Binding("y", "recommended", "Take ★", show=False, id="question.recommended"),
        Binding("z", "screen.fail_zone", "Fail an AZ", show=False, id="question.fail_zone"),
        Binding("right", "search", "Search the list", show=False, id="question.search"),
        Binding(
            "space", "role('add')", "Add a role", show=False, key_display="Space", id="role.add"
        ),
        Binding("space", "switch", "Toggle", show=False, key_display="Space", id="question.switch"),
        Binding("b", "read_vpc", "Read an existing VPC", show=False, id="question.read_vpc"),
        Binding("right", "group('edit')", "Edit the node group", show=False, id="group.edit"),
        Binding("b", "group('types')", "Search other instance types", show=False, id="group.types"),
        declare_action("group('duplicate')", "Duplicate the group", "group.duplicate"),
        Binding("x", "group('remove')", "Remove the group", show=False, id="group.remove"),
        Binding("right", "role('edit')", "Edit the role", show=False, id="role.edit"),
        Binding("x", "role('remove')", "Remove the role", show=False, id="role.remove"),
        declare_action("save_defaults", "Save as defaults", "question.save_defaults"),
        declare_action("nudge(1)", "Increase value", "question.more"),
        declare_action("nudge(-1)", "Decrease value", "question.less"),
        Binding(
            "escape",
            "leave_input",
            "Leave the input",
            show=False,
            key_display="Esc",
            id="question.leave",
        ),
        declare_action("edge(-1)", "First question", "question.first"),
        declare_action("edge(1)", "Last question", "question.last"),
    ]

    def __init__(self, prepare: Callable[[WizardQuestion], WizardQuestion]) -> None:
        """``prepare`` sets the options of a question when it opens, which can be slow."""
        super().__init__(id="questions", classes="pane")
        self._prepare = prepare
        self.questions: tuple[WizardQuestion, ...] = ()
        self.state = DecisionState()
        self.origin = ""
        """The title of the tab that opened the active question, to which Esc and Enter return."""
        self._active = 0
        self._max_lines = 0
        self._place = ""
        self._text = DecisionText()
        self._changes = 0
        self._keys: Mapping[str, Binding] = {}
        self.is_pointing = False
        """Whether the user moved to the highlighted option, and has not toggled it since."""
        self._input: EntryInput | None = None

    def compose(self) -> ComposeResult:
        """Create the text. The input is added when a question first needs it."""
        yield self._text

    @property
    def current(self) -> WizardQuestion | None:
        """The active question."""
        return self.questions[self._active] if self.questions else None

    @property
    def cursor(self) -> int:
        """The position of the highlighted option."""
        return self.state.cursor

    @property
    def is_typing(self) -> bool:
        """Whether the input has the focus."""
        return self._input is not None and self.screen.focused is self._input

    @property
    def is_shared(self) -> bool:
        """Whether the active question shares its screen with others."""
        return len(find_screen(self.questions, self._active)) > 1

    def _label_keys(self, question: WizardQuestion) -> dict[str, str]:
        """Return the labels of the keys in the lower border by action, the most useful first."""
        labels = list_key_labels(question)
        labels["answers"] = f"Answers ({self._changes} changed)" if self._changes else "Answers"
        if later := find_screen(self.questions, self._active).stop - self._active - 1:
            labels["go(1)"] = f"{later} more on {question.screen}" if self._place else "Next"
        # An answer that states a need, such as IPv6, has the ★ until it is reset.
        labels["recommended"] = "Reset answer" if question.can_follow else "Take ★"
        if self.is_typing and not self.origin:
            labels["leave_input"] = "Stop typing"
        return labels | {"screen.fail_zone": "Fail an AZ"}

    @property
    def action_labels(self) -> dict[str, str]:
        """The way back from an input that another tab has opened, for the footer."""
        return {"leave_input": f"Back to {self.origin}"} if self.origin else {}

    def show(self, questions: Sequence[WizardQuestion], active: str | None = None) -> None:
        """Show the one of ``questions`` whose key is ``active``.

        If ``active`` is None, keep the current question, or the one that took its position.
        """
        before = self.current
        keys = [question.key for question in questions]
        wanted = before.key if active is None and before else active
        self.questions = tuple(questions)
        if wanted in keys:
            self._active = keys.index(wanted)
        elif active is None:
            self._active = max(0, min(self._active, len(questions) - 1))
        else:
            self._active = 0
        self._open(before)

    def update_state(self, **fields: object) -> None:
        """Change fields of the active question's ``DecisionState`` and redraw."""
        self.state = self.state._replace(**fields)  # type: ignore[arg-type]
        self._draw()

    def list_visible_options(self) -> frozenset[int]:
        """Return the positions of the options that are on screen."""
        return self._text.list_visible_options()

    def limit_height(self, lines: int) -> None:
        """Set the number of lines that the pane may use within its border."""
        if lines == self._max_lines:
            return
        self._max_lines = lines
        self.styles.height = lines + 2  # the panes below keep their place for every question
        self._draw()

    def take_focus(self) -> None:
        """Focus the input of a typed answer, so that it takes typing at once, or the pane."""
        question = self.current
        is_entry = question is not None and question.kind is QuestionKind.ENTRY
        self.screen.set_focus(self._input if is_entry and self._input else self)

    def _open(self, before: WizardQuestion | None) -> None:
        """Show the active question. It keeps its cursor while its options stay the same."""
        self.questions = tuple(
            self._prepare(each) if each is self.current else each for each in self.questions
        )
        question = self.current
        is_same = before is not None and question is not None and before.key == question.key
        self.origin = self.origin if is_same else ""
        self.is_pointing = self.is_pointing and is_same
        if not is_same and self._input is not None:
            self._input.submit_if_changed()
        if not is_same or _list_values(before) != _list_values(question):
            self.state = DecisionState(cursor=_find_answer(question))
        elif self.cursor == _find_answer(before):  # or Enter would take back another edit
            self.state = self.state._replace(cursor=_find_answer(question))
        had_focus = self.has_focus_within or self.has_focus
        self._show_input(question)
        if had_focus and not is_same:
            self.take_focus()
        self._draw()
        self.post_message(messages.Focused(question).set_sender(self))

    def _show_input(self, question: WizardQuestion | None) -> None:
        is_entry = question is not None and question.kind is QuestionKind.ENTRY
        if question is not None and is_entry and self.is_attached:  # not while exiting
            if self._input is None:
                from advisor.tui.widgets.entry_input import EntryInput  # not for the first paint

                self._input = EntryInput(question)
                self.mount(self._input, before=self._text)
            self._input.show(question)
        if self._input is not None:
            self._input.display = is_entry

    def _draw(self) -> None:
        has_input = self._input is not None and self._input.display
        lines = self._max_lines - (2 if has_input else 0)
        self._text.show(self.current, self.state, max(3, lines))
        self._draw_border()

    def show_place(self, place: str, changes: int = 0) -> None:
        """Stand in for a hidden list of answers, with the position and the changed rows in it."""
        self._place, self._changes = place, changes
        self._draw_border()

    @on(events.Resize)
    def _draw_border(self) -> None:
        question, width = self.current, self.size.width - _BORDER_MARGIN
        if question is None:
            set_border_title(self, Content("Other answers determine this step"))
            set_border_subtitle(self, Content())
        else:
            set_border_title(self, render_question_title(question, self._place, width))
            self._draw_keys()

    def on_mount(self) -> None:
        """Keep the lower border to the keys that work."""
        self.screen.bindings_updated_signal.subscribe(self, self._follow_bindings)

    def _follow_bindings(self, screen: Screen[object]) -> None:
        self._keys = map_keys_by_action(screen)
        self._draw_keys()

    def _draw_keys(self) -> None:
        if (question := self.current) is not None:
            links = [
                render_key_link(
                    self.app.get_key_display(binding), label, f"app.simulate_key({binding.key!r})"
                )
                for action, label in self._label_keys(question).items()
                if (binding := self._keys.get(action))
            ]
            width = self.size.width - _BORDER_MARGIN
            set_border_subtitle(self, render_lower_border(question, links, width))

    def activate(self, position: int, *, at_end: bool = False) -> None:
        """Open the question at ``position``. ``at_end`` highlights a multi-select's last option."""
        before, self._active = self.current, position
        self._open(before)
        if at_end and (question := self.current) and question.kind is QuestionKind.MANY:
            self.move_cursor(len(question.choices) - 1)

    def move_cursor(self, position: int) -> None:
        """Highlight the option at ``position``."""
        self.update_state(cursor=position)
        self.post_message(messages.CursorMoved())

    def move_to_answer(self) -> None:
        """Highlight the current answer, so that the screen previews no other option."""
        self.is_pointing = False
        self.move_cursor(_find_answer(self.current))

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Enable only the keys that apply to the active question."""
        question = self.current
        if action == "leave_input":
            return self.is_typing
        if action == "recommended":
            return self._can_take_recommendation()
        if question is None:
            return action not in _ACTIONS_OF_SOME_QUESTIONS
        applies = _ACTIONS_OF_SOME_QUESTIONS.get(action)
        return applies is None or applies(question, *parameters)

    def _can_take_recommendation(self) -> bool:
        question = self.current
        if question is not None and question.can_follow:
            return True
        previews = self.state.previews  # a key typed ahead of them still counts
        has_advice = previews.advice is not None and previews.advice.recommendation is not None
        has_advice |= previews.recommended is not None
        is_text = self.is_typing and question is not None and question.is_text
        return not is_text and (has_advice or not previews.is_complete)

    def action_move(self, direction: int) -> None:
        """Move to the adjacent option, or to the adjacent question at either end."""
        if 0 <= self.cursor + direction < self._count_rows():
            self._move_within_question(direction)
        else:
            self.action_go(direction, at_end=direction < 0)

    def action_page(self, direction: int) -> None:
        """Move several options at once, but stay within the question."""
        self._move_within_question(direction * _PAGE)

    def _move_within_question(self, distance: int) -> None:
        self.is_pointing = True
        self.move_cursor(max(0, min(self._count_rows() - 1, self.cursor + distance)))

    def _count_rows(self) -> int:
        question = self.current
        return (
            0 if question is None or question.kind is QuestionKind.ENTRY else len(question.choices)
        )

    def action_go(self, direction: int, *, at_end: bool = False) -> None:
        """Move to the adjacent question, or to the adjacent step at either end."""
        if 0 <= self._active + direction < len(self.questions):
            self.activate(self._active + direction, at_end=at_end)
            self.take_focus()
        else:
            self.post_message(messages.StepLeft(direction))

    def advance(self, *, by_row: bool = False) -> None:
        """Advance to the next screen or, with ``by_row``, first to the next row of this one."""
        following = find_next_screen(self.questions, self._active)
        row = (find_next_row if by_row else find_follow_up)(self.questions, self._active)
        if self.origin:
            self.call_later(self.run_action, "screen.return")
        elif row is not None:
            self.activate(row)
        elif following is not None:
            self.activate(following)
        else:
            # Textual stops a message at the widget whose handler sent it, which is the parent.
            self.post_message(messages.StepLeft(1, skips=True).set_sender(self))

    def action_edge(self, direction: int) -> None:
        """Move to the first or last question."""
        if self.questions:
            self.activate(0 if direction < 0 else len(self.questions) - 1)

    @property
    def enter_label(self) -> str:
        """What Enter does on the active question."""
        question = self.current
        if (
            question
            and question.kind is QuestionKind.SUBNETS
            and (self.origin or not question.text)
        ):
            return "Edit"
        return "Continue"

    def action_take(self) -> None:
        """Select the highlighted option and continue with the next question."""
        question = self.current
        if question is None:
            return
        is_given = question.kind in _SINGLE_CHOICE and (
            not question.choices or question.choices[self.cursor].chosen
        )
        is_confirmed = (is_given or question.kind is QuestionKind.ENTRY) and not question.assumed
        if question.kind is QuestionKind.MANY:  # Enter on "gRPC" must not go on without it
            is_confirmed = not self.is_pointing or question.choices[self.cursor].chosen
        elif question.kind is QuestionKind.SUBNETS:
            is_confirmed = bool(question.text) and not self.origin
        elif question.kind is QuestionKind.ROLES:
            is_confirmed = True
        if is_confirmed:
            self.advance()
        else:
            self._select_choice(self.cursor, finished=True)

    def action_switch(self) -> None:
        """Select the highlighted option and stay, or toggle it in a multi-select question."""
        self._select_choice(self.cursor)

    def action_recommended(self) -> None:
        """Hand the answer back to the recommendation."""
        if self.current is not None:
            self.post_message(messages.RecommendationWanted(self.current))

    def action_search(self) -> None:
        """Open all options of a long list in a dialog with a filter."""
        if self.current is not None:
            self.post_message(messages.PickerWanted(self.current))

    def action_group(self, action: str) -> None:
        """Act on the node group in the highlighted row, or else on the one that is shown."""
        question = self.current
        if question is not None and question.choices:
            value = question.choices[self.cursor].value
            if isinstance(value, str) and value != question.pool:
                self.post_message(messages.Answered(question, value))
        self.post_message(messages.GroupActionWanted(action))

    def action_role(self, action: str) -> None:
        """Add a role, or edit or remove the highlighted one."""
        self.post_message(messages.RoleActionWanted(action))

    async def action_save_defaults(self) -> None:
        """Save the answers of this screen as the user's defaults."""
        await self.run_action("screen.save_defaults")

    def action_read_vpc(self) -> None:
        """Read the VPC from AWS CLI output or from the account."""
        self.post_message(messages.VpcWanted())

    def _select_choice(self, position: int, *, finished: bool = False) -> None:
        self.is_pointing = False
        question = self.current
        if question is None:
            return
        if question.kind is QuestionKind.SUBNETS:
            self.post_message(messages.SubnetFormWanted(question))
        elif question.kind is QuestionKind.ROLES:
            self.action_role("edit")
        elif question.kind is QuestionKind.ENTRY and self._input is not None:
            self._input.reset()
            self.take_focus()
        elif 0 <= position < len(question.choices):
            value = get_value_after_choice(question, question.choices[position])
            self.post_message(messages.Answered(question, value, finished))

    def action_nudge(self, direction: int) -> None:
        """Increase or decrease a numeric answer by one step."""
        question = self.current
        if question is None or not question.number or not question.text:
            return
        for choice in question.choices:
            if (choice.value > float(question.text)) == (direction > 0):
                self.post_message(messages.Answered(question, choice.value))

    def action_leave_input(self) -> None:
        """Discard the typed text, so that every key is a command again."""
        if self._input is not None:
            self._input.reset()
            self.update_state(problem="", typed=None)
            self.screen.set_focus(self)
            self.post_message(messages.CursorMoved())
        if self.origin:
            self.call_later(self.run_action, "screen.return")

    def on_option_clicked(self, event: messages.OptionClicked) -> None:
        """Select the clicked option."""
        event.stop()
        self.take_focus()
        question, position = self.current, event.position
        if question is None:
            return
        if position is None:
            if question.kind is QuestionKind.SUBNETS:
                self._select_choice(0)
        elif question.kind is QuestionKind.ENTRY:
            self.post_message(messages.Answered(question, question.choices[position].value))
        else:
            self.move_cursor(position)
            self._select_choice(position)

    def on_mouse_scroll_down(self) -> None:
        """Move the cursor with the mouse wheel."""
        self._move_within_question(1)

    def on_mouse_scroll_up(self) -> None:
        """Move the cursor with the mouse wheel."""
        self._move_within_question(-1)

    def on_click(self) -> None:
        """Give the keys back to an input, because Textual focuses the clicked pane."""
        if self.screen.focused is self:
            self.take_focus()

    def on_paste(self, event: events.Paste) -> None:
        """Paste into the input of the active question, even if it does not have the focus."""
        if self._input is not None and self._input.display and event.text.strip():
            event.stop()
            self._input.start_typing(event.text.strip().splitlines()[0])


def _list_values(question: WizardQuestion | None) -> list[object]:
    return [choice.value for choice in question.choices] if question else []


def _find_answer(question: WizardQuestion | None) -> int:
    """Return the position of the current answer of a single-choice question, or else 0."""
    if question is None or question.kind not in _SINGLE_CHOICE:
        return 0
    return next((at for at, choice in enumerate(question.choices) if choice.chosen), 0)
