"""Derives designs in threads, because one can take seconds and no key could interrupt that."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from threading import Lock
from typing import TYPE_CHECKING, TypeVar

from textual.message import Message
from textual.message_pump import MessagePump

from advisor.errors import AdvisorError
from advisor.tui.decision.state import Previews
from advisor.tui.threads.background import BackgroundSearch, Finished, Result

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.model.design import Design
    from advisor.recommend import Recommender
    from advisor.session import Session

_T = TypeVar("_T")


class ThreadSession:
    """One copy of a session for the previews and the edits, so that no option is derived twice.

    Threads take turns with the copy, and never change its design.
    """

    def __init__(self, original: Session) -> None:
        self.original = original
        self._known: tuple[Session, Recommender] | None = None
        self._turn, self._next_turn = Lock(), Lock()

    def get_copy(self) -> Session:
        """Return the copy for the current design. Call this in the interface thread."""
        # A session has a new recommender after each answer and each price refresh.
        known, recommender = self._known, self.original.recommender
        if not (known and known[0].design is self.original.design and known[1] is recommender):
            known = self._known = self.original.copy(), recommender
        return known[0]

    def run_in_turn(self, compute: Callable[[], _T]) -> _T:
        """Wait until no other thread uses a copy, and return the result of ``compute``."""
        with self._next_turn:  # with one lock, a thread in a loop would always get it back
            self._turn.acquire()
        try:
            BackgroundSearch.stop_if_cancelled()
            return compute()
        finally:
            self._turn.release()


@dataclass
class _Request:
    """A question that the thread evaluates, and the design that it started from."""

    key: Hashable
    design: Design
    show: Callable[[Previews], None]


class PreviewThread:
    """Evaluates one question at a time, and remembers the results until the next edit."""

    def __init__(self, owner: MessagePump, session: ThreadSession) -> None:
        self._owner, self._session = owner, session
        self._request: _Request | None = None
        self._search: BackgroundSearch | None = None
        self._complete: dict[Hashable, Previews] = {}
        self._copy: Session | None = None

    def start(
        self,
        key: Hashable,
        evaluate: Callable[[Session], Iterator[Previews]],
        show: Callable[[Previews], None],
    ) -> None:
        """Run ``evaluate`` on a copy of the session. ``show`` is called in the owner's thread."""
        self.stop()
        session = self._session.get_copy()
        if session is not self._copy:
            self._copy, self._complete = session, {}
        if key in self._complete:
            show(self._complete[key])
            return

        def iter_results() -> Iterator[Previews]:
            # The question may be about a node group that an edit has just removed.
            with suppress(AdvisorError):
                steps = evaluate(session)
                while previews := self._session.run_in_turn(lambda: next(steps, None)):
                    yield previews

        self._request = _Request(key, session.design, show)
        post = partial(self._owner.call_later, self._receive, self._request)
        self._search = BackgroundSearch(post, iter_results)

    def stop(self) -> None:
        """Discard the results that have not been shown yet."""
        self._request = None
        if self._search is not None:
            self._search.stop()

    def _receive(self, request: _Request, message: Message) -> None:
        if request is not self._request or request.design is not self._session.original.design:
            return
        if isinstance(message, Result):
            if message.value.is_complete:
                self._complete[request.key] = message.value
            request.show(message.value)
        elif isinstance(message, Finished) and message.problem is not None:
            self._owner.app.notify(message.problem.message, severity="warning", markup=False)


def simulate_scenarios(*evaluations: Evaluation | None) -> None:
    """Fill the cache of failure scenarios, which would otherwise be simulated while painting."""
    for evaluation in filter(None, evaluations):
        list(evaluation.scenarios)
