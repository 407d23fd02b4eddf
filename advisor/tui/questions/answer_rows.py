"""The rows of the list of answers: the main answers, and the questions behind the open one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from enum import IntEnum
from typing import TYPE_CHECKING, Final, NamedTuple, TypeVar

from advisor import decisions
from advisor.actions.problem_order import ProblemKind
from advisor.decisions import Step
from advisor.decisions.lookup.question_names import get_question
from advisor.decisions.route import POOLS, ROUTE, get_screen_title
from advisor.tui.questions.question import AnswerStatus, WizardQuestion
from advisor.tui.questions.step_questions import STEP_TITLES

if TYPE_CHECKING:
    from advisor.recommend.main_answers import MainAnswer
    from advisor.tui.rendering.problem_marks import ProblemMark

_T = TypeVar("_T")

MORE: Final = "More"
"""The title of the row that stands for the advanced questions."""
_SHOWN_WITH: Final = {"zones": "zone-count"}
"""The questions off the route that a main answer stands for."""


class Section(NamedTuple):
    """A screen of the route or, without a screen, the advanced questions of a step."""

    step: Step
    screen: str = ""


class AnswerMark(IntEnum):
    """What needs attention in a row. It shows the first that applies."""

    CHANGED = -1
    MISSING = 0
    ERROR = 1
    OUTAGE = 2
    WARNING = 3
    DEPARTURE = 4
    ADVICE = 5


_MARKS_OF_PROBLEMS: Final = {
    ProblemKind.BLOCKER: AnswerMark.ERROR,
    ProblemKind.OUTAGE: AnswerMark.OUTAGE,
    ProblemKind.ERROR: AnswerMark.ERROR,
    ProblemKind.WARNING: AnswerMark.WARNING,
    ProblemKind.ADVICE: AnswerMark.ADVICE,
}


class MarkedQuestion(NamedTuple):
    """A mark, and the question that it is about. Its ID is empty if only the step is known."""

    mark: AnswerMark
    step: Step
    question: str = ""

    @property
    def section(self) -> Section:
        """The section whose row shows the mark."""
        question = _SHOWN_WITH.get(self.question, self.question)
        return Section(self.step, get_screen_title(question))


class AnswerRow(NamedTuple):
    """A row of the list."""

    section: Section | None
    """None for the row that shows or hides the advanced questions."""
    title: str
    answer: str = ""
    mark: AnswerMark | None = None
    key: str = ""
    """The key of the row's question, if the row is one of an open section."""
    is_nested: bool = False
    is_current: bool = False


def mark_question(mark: AnswerMark, question: str) -> MarkedQuestion:
    """Return ``mark`` for the question with this ID. Nodes stands for those of a node group."""
    decision = decisions.find_decision_by_id(question)
    return MarkedQuestion(
        mark, _find_step(question), POOLS if decision and decision.pool else question
    )


def _find_step(question: str) -> Step:
    if question == POOLS:
        return Step.NODES
    return get_question(question).wizard_step


def mark_problems(problems: Iterable[ProblemMark]) -> Iterator[MarkedQuestion]:
    """Yield a mark for each problem that a field of the design decides."""
    for kind, path in problems:
        if not path or kind not in _MARKS_OF_PROBLEMS:
            continue
        mark = _MARKS_OF_PROBLEMS[kind]
        if path.startswith("nodes.pools"):
            yield mark_question(mark, POOLS)
        elif decision := decisions.find_decision_by_path(path):
            yield mark_question(mark, decision.id)
        else:
            yield MarkedQuestion(mark, decisions.find_step_for_path(path, in_wizard=True))


def find_section(question: WizardQuestion, step: Step) -> Section:
    """Return the section of a question of ``step``."""
    return Section(step, question.screen)


class OpenStep(NamedTuple):
    """The step whose questions the wizard has built, and the one of them that is open."""

    step: Step
    questions: Sequence[WizardQuestion]
    current: WizardQuestion | None


def list_answer_rows(
    answers: Sequence[MainAnswer],
    marks: Sequence[MarkedQuestion],
    opened: OpenStep,
    advanced_steps: Collection[Step],
) -> list[AnswerRow]:
    """Return the rows in the order that Enter leads through them.

    ``advanced_steps`` get a row for their advanced questions. It is empty while those are hidden.
    """
    by_screen = {answer.title: answer for answer in answers}
    marks_by_section = _group_by_section((each.section, each) for each in marks)
    open_sections = _group_by_section((find_section(q, opened.step), q) for q in opened.questions)
    rows: list[AnswerRow] = []
    for section in _SECTIONS:
        own_marks, questions = marks_by_section[section], open_sections[section]
        if answer := by_screen.get(section.screen):
            head = AnswerRow(section, answer.title, answer.text, _select_mark(own_marks))
            rows += _unfold_main_answer(section, head, questions, own_marks, opened.current)
        elif questions:
            rows.append(AnswerRow(section, _title_section(section, by_screen)))
            rows += (_build_nested_row(section, q, own_marks, opened.current) for q in questions)
        elif not section.screen and section.step in advanced_steps:
            title = _title_section(section, by_screen)
            rows.append(AnswerRow(section, title, mark=_select_mark(own_marks)))
    if advanced_steps:
        return [*rows, AnswerRow(None, "Fewer", "Main questions only")]
    shown = {row.section for row in rows if row.answer and not row.is_nested}
    keys = {row.key for row in rows if row.key}
    hidden = [each for each in marks if each.section not in shown and each.question not in keys]
    return [*rows, AnswerRow(None, MORE, "Advanced questions", _select_mark(hidden))]


def mark_changed_rows(rows: Iterable[AnswerRow], texts: Mapping[str, str]) -> Iterator[AnswerRow]:
    """Yield ``rows``, with the new text and a mark in those that have one of ``texts``."""
    for row in rows:
        if row.title in texts and not row.is_nested:
            yield row._replace(answer=texts[row.title], mark=AnswerMark.CHANGED)
        else:
            yield row


def _group_by_section(pairs: Iterable[tuple[Section, _T]]) -> defaultdict[Section, list[_T]]:
    groups: defaultdict[Section, list[_T]] = defaultdict(list)
    for section, member in pairs:
        groups[section].append(member)
    return groups


def _unfold_main_answer(
    section: Section,
    head: AnswerRow,
    questions: Sequence[WizardQuestion],
    marks: Sequence[MarkedQuestion],
    current: WizardQuestion | None,
) -> list[AnswerRow]:
    """The main answer stands for the first question of its screen."""
    if current is None or current.key not in (question.key for question in questions):
        return [head]
    first, *others = questions
    head = head._replace(key=first.key, is_current=first.key == current.key)
    return [head, *(_build_nested_row(section, each, marks, current) for each in others)]


def _build_nested_row(
    section: Section,
    question: WizardQuestion,
    marks: Sequence[MarkedQuestion],
    current: WizardQuestion | None,
) -> AnswerRow:
    mark = _select_mark(each for each in marks if each.question == question.key)
    if question.status in (AnswerStatus.EXAMPLE, AnswerStatus.MISSING):
        mark = AnswerMark.MISSING
    is_current = current is not None and question.key == current.key
    answer = question.brief_answer
    return AnswerRow(section, question.title, answer, mark, question.key, True, is_current)


def _select_mark(marks: Iterable[MarkedQuestion]) -> AnswerMark | None:
    return min((each.mark for each in marks), default=None)


def _title_section(section: Section, screens: Collection[str]) -> str:
    if section.screen:
        return section.screen
    if section.step is Step.REVIEW:
        return "Title and rationale"
    has_answer = any(each.step is section.step and each.screen in screens for each in _SECTIONS)
    title = STEP_TITLES[section.step]
    return f"{title}: more" if has_answer else title


def _list_sections() -> Iterator[Section]:
    steps = {title: _find_step(first) for title, (first, *_) in ROUTE}
    for step in Step:
        yield from (Section(step, title) for title in steps if steps[title] is step)
        yield Section(step)


_SECTIONS: Final = tuple(_list_sections())
