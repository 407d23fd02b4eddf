"""Keeps the list of answers in step with the design and with the open question."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from advisor.decisions import Step
from advisor.decisions.route import get_screen_title
from advisor.recommend.main_answers import MainAnswer, list_main_answers
from advisor.tui.questions.answer_rows import (
    AnswerMark,
    MarkedQuestion,
    OpenStep,
    list_answer_rows,
    mark_changed_rows,
    mark_problems,
    mark_question,
)
from advisor.tui.questions.answer_status import list_open_questions
from advisor.tui.questions.step_questions import list_asked_decisions
from advisor.tui.rendering.problem_marks import ProblemMark, list_problem_marks
from advisor.tui.threads.departures import DepartureFinder
from advisor.tui.widgets.answer_list import AnswerList

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.questions.navigation import NavigationState
    from advisor.tui.widgets.question_pane import QuestionPane

_WIDTH_WITH_ANSWERS: Final = 100
_QUESTIONS_WITH_MARKS: Final = 2
"""The marks of an edit stay for its own question, and for the one that it leads to."""


class _DesignSummary(NamedTuple):
    """What changes only with an edit, and not with the open question."""

    evaluation: Evaluation
    design: Design
    answers: tuple[MainAnswer, ...]
    problems: list[ProblemMark]
    marks: list[MarkedQuestion]


class AnswerOverview:
    """Builds the rows of ``widget``."""

    def __init__(self, pane: QuestionPane, work: OpenDesign, look: NavigationState) -> None:
        self._pane, self._work, self._look = pane, work, look
        self.widget = AnswerList()
        self.departures = DepartureFinder(pane, work.thread_session, self.draw)
        self._known: _DesignSummary | None = None
        self._previewed: dict[str, str] = {}
        """The rows that the highlighted option would change, with their new texts."""
        self._edited: dict[str, str] = {}
        """The rows that the last edit has changed besides its own."""
        self._questions_since_edit: set[str] = set()

    @property
    def problems(self) -> list[ProblemMark]:
        """The open problems, worst first."""
        return self._describe_design().problems

    def preview(self, design: Design | None) -> None:
        """Mark what the design of the highlighted option changes, if there is one."""
        previewed = self._list_changes(self._work.design, design) if design else {}
        if previewed != self._previewed:
            self._previewed = previewed
            self.draw()

    def _list_changes(self, before: Design, after: Design) -> dict[str, str]:
        from advisor.tui.questions.changed_answers import (
            list_changed_answers,  # not for the first paint
        )

        return list_changed_answers(before, after, self._work.session.catalog)

    def draw(self) -> None:
        """Draw the list. The pane stands in for it in a terminal that has no room for both."""
        known, current = self._describe_design(), self._pane.current
        self._questions_since_edit.add(current.key.partition("@")[0] if current else "")
        if len(self._questions_since_edit) > _QUESTIONS_WITH_MARKS:
            self._edited = {}
        departures = (mark_question(AnswerMark.DEPARTURE, q) for q in self.departures.questions)
        opened = OpenStep(self._look.step, self._pane.questions, current)
        marks, advanced = [*known.marks, *departures], set(self._iter_advanced_steps())
        rows, changed = (
            list_answer_rows(known.answers, marks, opened, advanced),
            self._previewed or self._edited,
        )
        self.widget.show(list(mark_changed_rows(rows, changed)))
        titles = [answer.title for answer in known.answers]
        screen = current.screen if current else ""
        place = f"{titles.index(screen) + 1}/{len(titles)}" if screen in titles else ""
        if self._pane.app.size.width < _WIDTH_WITH_ANSWERS:
            self._pane.show_place(place, changes=len(changed.keys() - {screen}))
        else:
            self._pane.show_place("")

    def _iter_advanced_steps(self) -> Iterator[Step]:
        if self._look.sight.everything:
            for decision in list_asked_decisions(self._work.design):
                if not get_screen_title(decision.id):
                    yield decision.wizard_step

    def _describe_design(self) -> _DesignSummary:
        evaluation, session = self._work.quick_evaluation, self._work.session
        if self._known is None or self._known.evaluation is not evaluation:
            problems = list_problem_marks(evaluation)
            missing = (mark_question(AnswerMark.MISSING, q) for q in list_open_questions(session))
            answers = list_main_answers(session.design, session.catalog)
            marks = [*missing, *mark_problems(problems)]
            if self._known is not None and self._known.design != session.design:
                self._note_edit(self._known.design)
            self._known = _DesignSummary(evaluation, session.design, answers, problems, marks)
        return self._known

    def _note_edit(self, before: Design) -> None:
        """Mark the other rows that have changed. The answered one keeps its own mark."""
        answered = self._work.session.undo_question
        self._edited = self._list_changes(before, self._work.design)
        self._questions_since_edit = set()
        if answered is not None:
            self._edited.pop(get_screen_title(answered.id), None)
            self._questions_since_edit.add(answered.id)
