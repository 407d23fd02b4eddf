"""The work that runs behind the first screen: loading the engine, and searching for clusters."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Callable, Sequence
from concurrent.futures import CancelledError
from dataclasses import dataclass
from importlib import import_module
from typing import TYPE_CHECKING, Any, Final

from textual.message import Message
from textual.worker import get_current_worker

if TYPE_CHECKING:
    from textual.app import App

    from advisor.actions.local_clusters import LocalCluster
    from advisor.tui import WizardContext

_QUESTION_MODULES: Final = (
    "advisor.explore",
    "advisor.tui.widgets.recommendations",
    "advisor.tui.widgets.requirement_settings",
)
_START_MODULES: Final = ("advisor.actions.saved_designs", "advisor.tui.screens.start.preview")


@dataclass
class EngineLoaded(Message):
    """The wizard's dependencies are loaded, or ``outcome`` is the error that ends the command."""

    outcome: WizardContext | Exception


@dataclass
class ClustersFound(Message):
    """The working directory has these clusters."""

    clusters: Sequence[LocalCluster]


def load_engine(app: App[Any], load: Callable[[], WizardContext], for_questions: bool) -> None:
    """Run ``load``, and import the rest of the first screen. A Textual worker would delay exit."""

    def run() -> None:
        outcome: WizardContext | Exception
        try:
            outcome = load()
            modules = _QUESTION_MODULES if for_questions else _START_MODULES
            for module in modules:
                import_module(module)
        except Exception as error:  # noqa: BLE001 - the app raises it again
            outcome = error
        with contextlib.suppress(RuntimeError):  # the wizard has ended, and its loop is closed
            app.post_message(EngineLoaded(outcome))

    threading.Thread(target=run, name="loader of the engine", daemon=True).start()


def search_clusters(app: App[Any], opening: WizardContext) -> None:
    """Search the working directory, instead of any earlier search."""
    if (find := opening.find_clusters) is None:
        return

    def stop_if_cancelled(_step: str) -> None:
        if get_current_worker().is_cancelled:  # the process cannot exit while the thread runs
            raise CancelledError

    def run() -> None:
        with contextlib.suppress(CancelledError):
            if clusters := find(stop_if_cancelled):
                app.post_message(ClustersFound(clusters))

    # The user did not ask for this search, so a failure of it must not end the wizard.
    app.run_worker(run, group="clusters", thread=True, exclusive=True, exit_on_error=False)


async def wait_for_clusters(opening: WizardContext) -> Sequence[LocalCluster]:
    """Search the working directory in a thread, and return what it has now."""
    from advisor.tui.threads.background import run_in_thread  # needs the engine

    if (find := opening.find_clusters) is None:
        return ()
    return await run_in_thread(lambda: find(lambda _step: None))
