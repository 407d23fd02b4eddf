"""The questions that share a screen, as rows with their answers above the active question."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from textual import events
from textual.content import Content
from textual.geometry import Size

from advisor.tui.decision.frame import render_answer_status, render_question_marks
from advisor.tui.messages import QuestionChosen
from advisor.tui.questions import AnswerStatus, WizardQuestion
from advisor.tui.route_screens import find_screen
from advisor.tui.theme import CURSOR, FRAME, KEY, MUTED, render_severity_symbol
from advisor.tui.widgets.lines import LinesWidget
from advisor.tui.wrapping import cut_text

_GAP: Final = 3
_NARROWEST_ANSWER: Final = 16
_USUAL_STATUSES: Final = (None, AnswerStatus.DERIVED, AnswerStatus.DEFAULT)
"""Most answers have one of these, so only the active row names them."""


class AnswerRows(LinesWidget):
    """Hidden for a question that has its screen to itself. A click opens a question."""

    def __init__(self) -> None:
        super().__init__()
        self._questions: Sequence[WizardQuestion] = ()
        self._active = 0
        self._shared = self._listed = range(0)

    def show(self, questions: Sequence[WizardQuestion], active: int, max_lines: int) -> int:
        """List the screen of the question at ``active``, and return the number of lines taken."""
        shared = find_screen(questions, active)
        count = min(len(shared), max(2, max_lines - 1)) if len(shared) > 1 else 0
        first = max(shared.start, min(active - count // 2, shared.stop - count))
        listed = range(first, first + count)
        height = count + 1 if count else 0
        if (questions, active, listed) != (self._questions, self._active, self._listed):
            self._questions, self._active = questions, active
            self._shared, self._listed = shared, listed
            self.display, self.styles.height = bool(height), height
            self.redraw()
        return height

    def lay_out(self, size: Size) -> list[Content]:
        """Return the rows, and a rule above the active question."""
        if not self._listed:
            return []
        shared = [self._questions[position] for position in self._shared]
        title_width = max(len(question.title) for question in shared) + _GAP
        status_width = max(len(_render_unusual_status(question)) for question in shared) + _GAP
        room = max(_NARROWEST_ANSWER, size.width - len(f"{CURSOR} ") - title_width - status_width)
        answer_width = min(room, max(len(question.shorten_answer(room)) for question in shared))
        rows = [self._render_row(at, title_width, answer_width) for at in self._listed]
        return [cut_text(line, size.width) for line in (*rows, self._render_rule(size.width))]

    def _render_row(self, position: int, title_width: int, answer_width: int) -> Content:
        question = self._questions[position]
        if position == self._active:  # its answer is in the table or the input below
            title = Content.assemble((CURSOR, KEY), (f" {question.title}", "bold"))
            return title + render_question_marks(question)
        mark = render_severity_symbol(question.mark) if question.mark else Content(" ")
        answer = Content.styled(question.shorten_answer(answer_width), "$text-primary")
        return Content.assemble(
            mark,
            f" {question.title.ljust(title_width)}",
            cut_text(answer, answer_width, pad=True),
            " " * _GAP,
            _render_unusual_status(question),
        )

    def _render_rule(self, width: int) -> Content:
        hidden = {
            "↑": self._listed.start - self._shared.start,
            "↓": self._shared.stop - self._listed.stop,
        }
        more = "".join(f" {arrow} {count} more" for arrow, count in hidden.items() if count)
        return Content.assemble(("─" * (width - len(more)), FRAME), (more, MUTED))

    def on_click(self, event: events.Click) -> None:
        """Open the clicked question."""
        if 0 <= event.y < len(self._listed):
            self.post_message(QuestionChosen(self._listed[event.y]))


def _render_unusual_status(question: WizardQuestion) -> Content:
    return Content() if question.status in _USUAL_STATUSES else render_answer_status(question)
