"""Evaluates the options of the active question in a thread."""

from __future__ import annotations

from asyncio import Handle
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, Final

from textual.widget import Widget

from advisor.decisions.registry import are_values_equal
from advisor.errors import AdvisorError
from advisor.tui.decision.state import Previews
from advisor.tui.nodes.shortlists import shorten_option_list
from advisor.tui.questions.answers import get_value_after_choice
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.threads.preview_thread import PreviewThread, ThreadSession, simulate_scenarios
from advisor.tui.threads.timers import call_after

if TYPE_CHECKING:
    from advisor.recommend import Advice, OptionRow
    from advisor.session import Session

_TYPING_SECONDS: Final = 0.15
IDLE_SECONDS: Final = 0.05
_MAX_PREVIEWED_OPTIONS: Final = 40
"""The number of options nearest the cursor that are evaluated."""


ShowPreviews = Callable[[WizardQuestion, Previews], None]
"""Receives a question with its previews. The user may have just left that question."""


class OptionPreviewer:
    """Evaluates one question's options, and then those of the question that follows it.

    Pending work is dropped when the design or the active question changes.
    """

    def __init__(self, owner: Widget, session: ThreadSession, show: ShowPreviews) -> None:
        """Create the previewer. ``show`` receives the results as they arrive."""
        self._owner, self._session, self._show = owner, session.original, show
        self._timer: Handle | None = None
        self._typing_timer: Handle | None = None
        self._thread = PreviewThread(owner, session)
        self._typing_thread = PreviewThread(owner, session)

    def start(
        self,
        question: WizardQuestion,
        cursor: int,
        find_next: Callable[[], WizardQuestion | None] = lambda: None,
        only: frozenset[int] | None = None,
    ) -> None:
        """Evaluate the options, or ``only`` some, from ``cursor`` out. Cached ones show at once."""
        self.stop()
        design = self._session.design

        def prepare_next() -> None:
            following = find_next() if self._session.design is design else None
            if following is not None and following.kind is not QuestionKind.LIST:
                self._evaluate(following, 0, lambda _: None)

        def show(previews: Previews) -> None:
            # The timer comes first: showing can start on further rows, which must cancel it.
            if previews.is_complete:
                self._timer = call_after(self._owner, IDLE_SECONDS, prepare_next)
            # A short table appears at once, so that its columns do not move.
            if previews.is_complete or question.kind is QuestionKind.LIST:
                self._show(question, previews)

        self._evaluate(question, cursor, show, only)

    def preview_typed(
        self, question: WizardQuestion, text: str, show: Callable[[OptionRow | None], None]
    ) -> None:
        """Evaluate ``text`` as an answer after typing pauses."""

        def evaluate() -> None:
            try:
                value = question.parse(text, self._session.design, self._session.catalog)
            except AdvisorError:  # invalid input is reported on Enter
                show(None)
            else:
                start_answer_preview(self._typing_thread, question, value, show)

        self._typing_thread.stop()
        if self._typing_timer is not None:
            self._typing_timer.cancel()
        self._typing_timer = call_after(self._owner, _TYPING_SECONDS, evaluate)

    def stop(self) -> None:
        """Cancel pending work."""
        for timer in (self._timer, self._typing_timer):
            if timer is not None:
                timer.cancel()
        self._timer = self._typing_timer = None
        self._thread.stop()
        self._typing_thread.stop()

    def _evaluate(
        self,
        question: WizardQuestion,
        cursor: int,
        show: Callable[[Previews], None],
        only: frozenset[int] | None = None,
    ) -> None:
        def evaluate(session: Session) -> Iterator[Previews]:
            # The next question has no instance types yet, because it has not been opened.
            is_open = question.choices or question.kind is not QuestionKind.POOLS
            opened = question if is_open else shorten_option_list(question, session)
            for previews in iter_previews(session, opened, cursor, only):
                simulate_scenarios(*(row.evaluation for row in previews.rows.values()))
                yield previews

        is_partial = len(question.choices) > _MAX_PREVIEWED_OPTIONS
        key = question.key, question.pool, cursor if is_partial else 0, only
        self._thread.start(key, evaluate, show)


def start_answer_preview(
    thread: PreviewThread, question: WizardQuestion, value: Any, show: Callable[[OptionRow], None]
) -> None:
    """Evaluate one answer that the question's table does not list."""

    def evaluate(session: Session) -> Iterator[Previews]:
        assert question.decision is not None
        row = session.preview(question.decision, value, question.pool)
        simulate_scenarios(row.evaluation)
        yield Previews({0: row})

    thread.start(question.key, evaluate, lambda previews: show(previews.rows[0]))


def iter_previews(
    session: Session, question: WizardQuestion, cursor: int, only: frozenset[int] | None = None
) -> Iterator[Previews]:
    """Yield the previews so far after each option, and at last with the recommendation."""
    decision = question.decision
    rows: dict[int, OptionRow] = {}
    if question.kind is QuestionKind.POOLS:
        from advisor.tui.nodes.question import iter_type_previews  # not for the first paint

        yield from iter_type_previews(session, question)
        return
    if decision is None or not question.choices or question.kind is QuestionKind.ROLES:
        yield Previews(rows, is_complete=True)
        return
    positions = range(len(question.choices)) if only is None else only
    nearest = sorted(positions, key=lambda position: abs(position - cursor))
    for position in nearest[:_MAX_PREVIEWED_OPTIONS]:
        value = get_value_after_choice(question, question.choices[position])
        rows[position] = session.preview(decision, value, question.pool)
        yield Previews(dict(rows))
    advice = session.advise(decision, question.pool)
    yield Previews(rows, advice, _find_recommended(question, advice), is_complete=True)


def _find_recommended(question: WizardQuestion, advice: Advice) -> int | None:
    """Return the position of the recommended option among the question's choices."""
    if advice.recommendation is None:
        return None
    value = advice.recommendation.value
    matches = (are_values_equal(choice.value, value) for choice in question.choices)
    return next((position for position, is_match in enumerate(matches) if is_match), None)
