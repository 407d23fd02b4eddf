"""Shows one view of the design at a time."""

from __future__ import annotations

from functools import partial
from importlib import import_module
from typing import TYPE_CHECKING

from textual.widgets import ContentSwitcher

from advisor.tui.questions.navigation import DECIDE
from advisor.tui.threads.background import BackgroundSearch

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.screens.export.page import ExportView
    from advisor.tui.screens.problems.view import ProblemsView
    from advisor.tui.widgets.cost_rows import CostView


class ViewSwitcher(ContentSwitcher):
    """The container of the views. Each view except Design is imported and created on first use."""

    BLANK = True  # its child covers it

    def __init__(self, work: OpenDesign, opening: WizardContext) -> None:
        super().__init__(initial=DECIDE, id="views")
        self._work, self._opening = work, opening
        self._views: dict[str, ProblemsView | CostView | ExportView] = {}
        self.problems: ProblemsView | None = None
        self.export: ExportView | None = None
        self._loader: BackgroundSearch | None = None

    def preload_export(self) -> None:
        """Import the page at the end of the route in a thread, where that delays no key."""
        load = partial(import_module, "advisor.tui.screens.export.page")
        self._loader = self._loader or BackgroundSearch(
            lambda _: None, lambda: [self._work.thread_session.run_in_turn(load)]
        )

    def show(self, name: str, evaluation: Evaluation) -> None:
        """Switch to the view ``name`` and draw ``evaluation`` in it."""
        if not self.is_attached:  # the wizard is exiting, and can mount nothing
            return
        if name != DECIDE:
            if name not in self._views:
                view = self._views[name] = self._build_view(name)
                view.display = False
                self.screen.call_next(self.mount(view))  # the view must be mounted to get focus
            self._views[name].show(evaluation)
        self.current = name

    def _build_view(self, name: str) -> ProblemsView | CostView | ExportView:
        if name == "problems":
            from advisor.tui.screens.problems.view import ProblemsView

            self.problems = ProblemsView(self._work, self._opening)
            return self.problems
        if name == "bill":
            from advisor.tui.widgets.cost_rows import CostView

            return CostView(self._work.evaluation, self._opening)
        from advisor.tui.screens.export.page import ExportView

        self.export = ExportView(self._work, self._opening)
        return self.export

    def focus_view(self) -> None:
        """Move the focus to the current view."""
        view = self._views.get(self.current or "")
        if view is None:
            return
        if view.is_mounted:
            view.take_focus()
        else:  # Textual ignores the request until the view has composed its widgets
            view.call_later(self.focus_view)

    def select_row(self, view: str, row: str) -> None:
        """Move the cursor of a view to ``row``."""
        self._views[view].select(row)
