"""Keeps the list of answers in step with the design and with the open question."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from advisor.decisions import Step
from advisor.decisions.route import get_screen_title
from advisor.recommend.main_answers import MainAnswer, list_main_answers
from advisor.tui.questions.answer_rows import (
    AnswerMark,
    MarkedQuestion,
    OpenStep,
    list_answer_rows,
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
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.questions.navigation import NavigationState
    from advisor.tui.widgets.question_pane import QuestionPane


class _DesignSummary(NamedTuple):
    """What changes only with an edit, and not with the open question."""

    evaluation: Evaluation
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

    @property
    def problems(self) -> list[ProblemMark]:
        """The open problems, worst first."""
        return self._describe_design().problems

    def draw(self) -> str:
        """Draw the list, and return the open question's place in it, such as ``4/15``."""
        known, current = self._describe_design(), self._pane.current
        departures = (mark_question(AnswerMark.DEPARTURE, q) for q in self.departures.questions)
        opened = OpenStep(self._look.step, self._pane.questions, current)
        marks, advanced = [*known.marks, *departures], set(self._iter_advanced_steps())
        self.widget.show(list_answer_rows(known.answers, marks, opened, advanced))
        titles = [answer.title for answer in known.answers]
        screen = current.screen if current else ""
        return f"{titles.index(screen) + 1}/{len(titles)}" if screen in titles else ""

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
            self._known = _DesignSummary(evaluation, answers, problems, marks)
        return self._known
