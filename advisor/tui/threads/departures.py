"""Finds, in a thread, the answers that differ from their recommendation."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import TYPE_CHECKING

from textual.message import Message
from textual.message_pump import MessagePump

from advisor.decisions.route import get_screen_title
from advisor.model.derived_fields import has_derived_architecture
from advisor.tui.threads.background import BackgroundSearch, Result

if TYPE_CHECKING:
    from advisor.decisions import Decision
    from advisor.session import Session
    from advisor.tui.threads.preview_thread import ThreadSession


class DepartureFinder:
    """Keeps the last result until that of the current design arrives, so that no mark flickers."""

    def __init__(
        self, owner: MessagePump, session: ThreadSession, show: Callable[[], object]
    ) -> None:
        self._owner, self._session, self._show = owner, session, show
        self.questions: frozenset[str] = frozenset()
        """The IDs of the questions whose answer is not the recommended one."""
        self._copy: Session | None = None
        self._search: BackgroundSearch | None = None

    def start(self) -> None:
        """Check the current design, unless that has already begun."""
        session = self._session.get_copy()
        if session is self._copy:
            return
        self.stop()
        self._copy = session

        def find() -> Iterator[frozenset[str]]:
            found = set()
            for decision, pool in self._session.run_in_turn(
                partial(list_checked_questions, session)
            ):
                check = partial(session.recommender.find_departure, session.design, decision, pool)
                if self._session.run_in_turn(check):
                    found.add(decision.id)
            yield frozenset(found)

        self._search = BackgroundSearch(
            partial(self._owner.call_later, self._receive, session), find
        )

    def stop(self) -> None:
        """Discard the result that has not arrived yet."""
        self._copy = None
        if self._search is not None:
            self._search.stop()

    def _receive(self, session: Session, message: Message) -> None:
        if session is self._copy and isinstance(message, Result):
            self.questions = message.value
            self._show()


def list_checked_questions(session: Session) -> list[tuple[Decision, str | None]]:
    """Return the questions of the route that have a recommendation, each with its node group.

    Comparing instance types is slow, so a node group counts only if the user has changed it.
    """
    from advisor.recommend.recommender import list_architecture_questions  # not for the first paint

    checked = []
    for decision, pool in list_architecture_questions(session.design):
        if pool is None:
            is_checked = bool(get_screen_title(decision.id))
        elif has_derived_architecture(session.design):
            is_checked = not session.is_derived(decision, pool)
        else:
            is_checked = session.is_answered(decision, pool)
        if is_checked:
            checked.append((decision, pool))
    return checked
