"""The part of the app that precedes an open design: the start screen and the five questions.

Either is painted before the engine is loaded, so this module imports none of the engine.
"""

from __future__ import annotations

import gc
from collections.abc import Sequence
from functools import cached_property
from typing import TYPE_CHECKING, TypeVar

from textual import events

from advisor.errors import AdvisorError
from advisor.tui import WizardContext
from advisor.tui.application.launch_tasks import (
    ClustersFound,
    EngineLoaded,
    load_engine,
    search_clusters,
)
from advisor.tui.application.themed_app import ThemedApp
from advisor.tui.early_start import EarlyStart, has_own_designs, is_near_exported_folder
from advisor.tui.small_terminal import WizardScreen

if TYPE_CHECKING:
    from textual.screen import Screen
    from textual.widget import AwaitMount

    from advisor.actions.local_clusters import LocalCluster
    from advisor.actions.saved_designs import SavedDesigns
    from advisor.model.vocabulary import Tool
    from advisor.tui.screens.start.new_design import NewDesign, NewDesignScreen

_T = TypeVar("_T")


class StartingApp(ThemedApp):
    """Chooses the first screen, and moves between the start screen and the questions."""

    def __init__(self, opening: WizardContext | EarlyStart) -> None:
        super().__init__(opening)
        self._opening = opening
        self._questions: NewDesignScreen | None = None
        self._clusters_at_launch: Sequence[LocalCluster] = ()

    @property
    def opening(self) -> WizardContext:
        """The wizard's dependencies. No key that needs them is handled before they are loaded."""
        assert isinstance(self._opening, WizardContext)
        return self._opening

    @cached_property
    def _designs(self) -> SavedDesigns:
        from advisor.actions.saved_designs import SavedDesigns

        return SavedDesigns(self.opening.store)

    def must_hold_key(self, key: events.Key) -> bool:
        """Hold a key that needs the engine, or something else that the screen waits for."""
        screen = self.screen
        if isinstance(self._opening, WizardContext):
            return isinstance(screen, WizardScreen) and screen.must_hold_key(key)
        return not (isinstance(screen, WizardScreen) and screen.can_handle_early(key))

    def _prepare_screen(self, screen: Screen[_T]) -> Screen[_T]:
        """Apply size classes to ``screen`` now, because Textual sets them after the first frame."""
        self.stylesheet.read_all(screen.css_path)  # Textual would reparse every stylesheet
        for room, points in (
            (self.size.width, self.HORIZONTAL_BREAKPOINTS or []),
            (self.size.height, self.VERTICAL_BREAKPOINTS or []),
        ):
            current = next(name for least, name in reversed(points) if room >= least)
            screen.update_classes({name: name == current for _, name in points})
        return screen

    # --- the first screen -----------------------------------------------------------------------

    async def _show_first_screen(self) -> None:
        opening = self.opening
        if opening.rules is None or _has_designs_to_list(opening):
            self._show_start()
        else:
            await self._show_questions()
            search_clusters(self, opening)

    async def _start_early(self, start: EarlyStart) -> None:
        is_new_user = not _has_designs_to_list(start)
        await (self._push_questions() if is_new_user else self._push_start())
        self.call_after_refresh(load_engine, self, start.load, is_new_user)

    async def on_engine_loaded(self, event: EngineLoaded) -> None:
        """Complete the first screen, and handle the keys that had to wait."""
        if isinstance(event.outcome, Exception):
            raise event.outcome
        if self._is_exiting:
            return
        self._opening = event.outcome
        if self._questions is not None:
            await self._show_questions()
        else:
            from advisor.tui.screens.start.screen import StartScreen

            assert isinstance(self.screen, StartScreen)
            await self.screen.connect(self.opening, self._designs)
        search_clusters(self, self.opening)
        self._finish_start()
        await self.release_keys()

    def _finish_start(self) -> None:
        if not self.is_headless:
            self.call_after_refresh(_tune_garbage_collector)
        if self.opening.warning:
            self.notify(self.opening.warning, severity="warning", timeout=10, markup=False)

    # --- the start screen -----------------------------------------------------------------------

    def _show_start(self, saved_name: str = "", clusters: Sequence[LocalCluster] = ()) -> None:
        """Show the start screen. Without ``clusters``, search the working directory meanwhile."""
        self._push_start(saved_name, clusters)
        if not clusters:
            search_clusters(self, self.opening)

    def _push_start(
        self, saved_name: str = "", clusters: Sequence[LocalCluster] = ()
    ) -> AwaitMount:
        from advisor.tui.screens.start.screen import StartScreen  # not needed if a design is given

        designs = self._designs if isinstance(self._opening, WizardContext) else None
        screen = StartScreen(self._opening, designs, saved_name, clusters)
        return self.push_screen(self._prepare_screen(screen))

    def on_clusters_found(self, event: ClustersFound) -> None:
        """List the clusters. They replace the questions only if the user has not begun."""
        from advisor.tui.screens.start.screen import StartScreen

        start = next((each for each in self.screen_stack if isinstance(each, StartScreen)), None)
        count = sum(not cluster.is_sample for cluster in event.clusters)
        if start is not None:
            start.add_clusters(event.clusters)
        elif count and self._questions is not None and self._questions in self.screen_stack:
            self._clusters_at_launch = event.clusters
            if self.has_input:
                self._questions.announce_clusters(count)
            else:
                self._questions.leave()

    # --- the five questions ---------------------------------------------------------------------

    def _push_questions(self, tool: Tool | None = None) -> AwaitMount:
        from advisor.tui.screens.start.new_design import NewDesignScreen

        if self._questions is None:
            self._questions = NewDesignScreen(tool)
            self.install_screen(self._questions, "questions")  # Textual would discard the answers
        return self.push_screen(self._prepare_screen(self._questions), self._close_questions)

    async def _show_questions(self) -> None:
        """Ask the five questions, with the answers that the user last gave."""
        opening = self.opening
        context = opening.build_search_context()
        if context is None:
            self.notify("Cannot recommend a design: no rules are loaded.", severity="warning")
            return
        try:
            defaults = opening.load_defaults() if opening.load_defaults else None
        except AdvisorError as problem:
            await self._reject_questions(problem)
            return
        if self._questions not in self.screen_stack:
            await self._push_questions(opening.export_tool)
        assert self._questions is not None
        await self._questions.connect(context, opening.region, defaults)

    async def _reject_questions(self, problem: AdvisorError) -> None:
        from advisor.tui.screens.dialogs import show_error_dialog

        if self._questions in self.screen_stack:
            await self.pop_screen()
        if len(self.screen_stack) == 1:
            await self._push_start()
        dialog = show_error_dialog(self, "Cannot start a new design", problem)
        self.run_worker(dialog, group="dialog", exclusive=True)

    def _close_questions(self, chosen: NewDesign | None) -> None:
        """Open the chosen design as an unsaved one, or else the start screen."""
        if chosen is not None:
            self._open_new_design(chosen)
        elif len(self.screen_stack) == 1:
            self._show_start(clusters=self._clusters_at_launch)

    def _open_new_design(self, chosen: NewDesign) -> None:
        raise NotImplementedError


def _has_designs_to_list(start: WizardContext | EarlyStart) -> bool:
    return has_own_designs(start.store, start.recoveries) or is_near_exported_folder()


def _tune_garbage_collector() -> None:
    """Freeze the loaded prices and rules so that garbage collection does not delay input."""
    gc.freeze()
    gc.set_threshold(10_000, 10, 10)
