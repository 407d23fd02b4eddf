"""The wizard's steps, as a line above the question and as a list beside it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import ClassVar, NamedTuple

from textual import events
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widget import Widget
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from advisor.decisions import STEPS, Step, StepInfo
from advisor.tui.messages import StepChosen
from advisor.tui.problem_marks import ProblemMark, render_problem_counts
from advisor.tui.step_questions import STEP_TITLES
from advisor.tui.summary import align_right
from advisor.tui.theme import (
    CURSOR,
    DONE,
    FAINT,
    MUTED,
    SUCCESS,
)

AnswerLister = Callable[[], Mapping[Step, Sequence[str]]]


class StepProgress(NamedTuple):
    """Where the user is among the steps."""

    current: Step = STEPS[0].step
    route: Sequence[Step] = ()
    """The steps that Enter leads through."""
    completed: frozenset[Step] = frozenset()
    marks: Mapping[Step, Sequence[ProblemMark]] = {}


class StepBar(Widget):
    """The steps of the route on one line. A click opens a step."""

    def __init__(self) -> None:
        super().__init__(id="step-bar")
        self._progress = StepProgress()

    def show(self, progress: StepProgress) -> None:
        """Draw ``progress``."""
        self._progress = progress
        self.refresh()

    def _list_labels(self) -> list[tuple[Step, Content]]:
        """Return the steps that fit, dropping those farthest from the current one."""
        progress = self._progress
        steps = [info for info in STEPS if info.step in (*progress.route, progress.current)]
        labels = [(info.step, _render_step_label(info, progress)) for info in steps]
        while labels[1:] and sum(len(label) + 1 for _, label in labels) > self.size.width:
            position = [step for step, _ in labels].index(progress.current)
            del labels[0 if position > len(labels) // 2 else -1]
        return labels

    def render(self) -> Content:
        """Render the steps."""
        return Content.styled("→", FAINT).join(label for _, label in self._list_labels())

    def on_click(self, event: events.Click) -> None:
        """Open the clicked step."""
        column = event.x
        for step, label in self._list_labels():
            if 0 <= column < len(label):
                self.post_message(StepChosen(step, enter=True))
            column -= len(label) + 1


def _render_step_label(info: StepInfo, progress: StepProgress) -> Content:
    count = render_problem_counts(progress.marks.get(info.step, ())).split(" ")[0]
    if info.step == progress.current:
        title = Content.styled(f"{CURSOR} {STEP_TITLES[info.step]}", "bold $text-primary")
    elif info.step in progress.completed:
        title = Content.assemble((f"{DONE} ", SUCCESS), (STEP_TITLES[info.step], MUTED))
    else:
        title = Content.styled(STEP_TITLES[info.step], FAINT)
    return Content.assemble(" ", title, " ", count, " " if count else "")


class Rail(OptionList):
    """The list of all steps. A narrow terminal shows it only while it has the focus."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("right,tab,escape", "enter", "Go to questions", show=False, id="rail.enter"),
        Binding("j", "cursor_down", "Next step", show=False, id="rail.down"),
        Binding("k", "cursor_up", "Previous step", show=False, id="rail.up"),
    ]

    def __init__(self) -> None:
        options = (Option(STEP_TITLES[info.step], id=info.step) for info in STEPS)
        super().__init__(*options, id="rail", classes="pane")
        self.border_title = "Steps"
        self._progress = StepProgress()
        self._list_answers: AnswerLister = dict

    def show(self, progress: StepProgress, list_answers: AnswerLister) -> None:
        """Update the list. The answers are listed below their steps if there is room."""
        self._progress, self._list_answers = progress, list_answers
        self._draw()
        current = next(at for at, info in enumerate(STEPS) if info.step == progress.current)
        if self.highlighted != current:
            with self.prevent(OptionList.OptionHighlighted):
                self.highlighted = current

    def open(self) -> None:
        """Show the list and move the focus to it."""
        self.add_class("-open")
        self.focus()

    def on_blur(self) -> None:
        """Give the room back to the question."""
        self.remove_class("-open")

    def _draw(self) -> None:
        width, height = self.size.width - 1, self.size.height  # the scrollbar takes a column
        if width <= 0:
            return
        answers = self._list_answers()
        has_room = len(STEPS) + sum(map(len, answers.values())) <= height
        for position, info in enumerate(STEPS):
            lines = [_render_step_line(info, self._progress, width)]
            lines += (
                Content.styled(f"    {answer}", MUTED).truncate(width, ellipsis=True)
                for answer in answers.get(info.step, ())
                if has_room
            )
            prompt, shown = Content("\n").join(lines), self.get_option_at_index(position).prompt
            if not (isinstance(shown, Content) and shown.is_same(prompt)):
                self.replace_option_prompt_at_index(position, prompt)  # this redraws every line

    def on_resize(self) -> None:
        """Redraw the rows for the new size."""
        self._draw()

    def on_show(self) -> None:
        """Draw what changed while the list was hidden."""
        self._draw()

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Show the highlighted step."""
        event.stop()
        step = STEPS[event.option_index].step
        if self.has_focus and step != self._progress.current:
            self.post_message(StepChosen(step))

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Show the selected step and focus its questions."""
        event.stop()
        self.post_message(StepChosen(STEPS[event.option_index].step, enter=True))

    def action_enter(self) -> None:
        """Focus the questions of the current step."""
        self.post_message(StepChosen(self._progress.current, enter=True))


def _render_step_line(info: StepInfo, progress: StepProgress, width: int) -> Content:
    if info.step == progress.current:
        mark, style = (CURSOR, "$text-primary"), "bold"
    elif info.step not in progress.route:
        mark, style = (" ", ""), FAINT
    else:
        mark, style = (DONE, SUCCESS) if info.step in progress.completed else ("·", FAINT), ""
    count = render_problem_counts(progress.marks.get(info.step, ()))
    return align_right(Content.assemble(mark, " ", (STEP_TITLES[info.step], style)), count, width)
