"""Runs long searches in a daemon thread, so the wizard stays responsive and can exit."""

from __future__ import annotations

import asyncio
import sys
import threading
from collections.abc import Callable, Iterable
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any, Final, TypeVar

from textual.message import Message

from advisor.errors import AdvisorError

_T = TypeVar("_T")

_SWITCH_SECONDS: Final = 0.0005
"""A key takes dozens of turns of the event loop, and each waits this long for a busy thread."""


@dataclass
class Result(Message):
    """One result from a background search."""

    value: Any


@dataclass
class Finished(Message):
    """The end of a background search. ``problem`` is set if it failed."""

    problem: AdvisorError | None = None
    search: BackgroundSearch | None = None


class BackgroundSearch(threading.Thread):
    """A thread that posts each result as a message. A Textual worker would delay exit."""

    def __init__(
        self, post: Callable[[Message], object], results: Callable[[], Iterable[Any]]
    ) -> None:
        super().__init__(daemon=True, name="search of the wizard")
        self._post, self._results = post, results
        self._stopped = False
        sys.setswitchinterval(_SWITCH_SECONDS)
        self.start()

    def stop(self) -> None:
        """Cancel the search and discard any further results."""
        self._stopped = True

    @staticmethod
    def stop_if_cancelled() -> BackgroundSearch:
        """Return the search of this thread, or abort if it was stopped."""
        search = threading.current_thread()
        assert isinstance(search, BackgroundSearch)
        if search._stopped:
            raise AdvisorError("The search was stopped.")
        return search

    @staticmethod
    def post_early_result(value: Any) -> None:
        """Post a result from within the search, or abort if it was stopped."""
        BackgroundSearch.stop_if_cancelled()._post(Result(value))

    def run(self) -> None:
        """Post each result, followed by ``Finished``."""
        problem = None
        try:
            for each in self._results():
                if self._stopped:
                    return
                self._post(Result(each))
        except AdvisorError as error:
            problem = error
        except Exception as defect:  # noqa: BLE001 - report any failure to the UI thread
            problem = AdvisorError(
                f"The background task failed with an internal error: {defect!r}."
            )
        if not self._stopped:
            self._post(Finished(problem, self))


async def run_in_thread(compute: Callable[[], _T]) -> _T:
    """Return the result of ``compute``, or raise its error. ``asyncio.to_thread`` delays exit."""
    outcome: Future[_T] = Future()

    def run() -> tuple[()]:
        if outcome.set_running_or_notify_cancel():
            try:
                outcome.set_result(compute())
            except Exception as error:  # noqa: BLE001 - the caller gets it
                outcome.set_exception(error)
        return ()

    result = asyncio.wrap_future(outcome)
    BackgroundSearch(lambda _: None, run)
    return await result
