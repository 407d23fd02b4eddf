"""Prepares the files of the open design and compares it with other tools, both in threads."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final

from textual import work as in_background
from textual.widget import Widget

from advisor.actions.export.addon_checklist import AddonChecklist, build_addon_checklist
from advisor.tui.base_app import BaseApp
from advisor.tui.messages import ProblemsCounted
from advisor.tui.screens.export.comparisons import AddonEffects, Comparisons, DesignComparer
from advisor.tui.screens.export.preview import ExportPreview, build_export_preview
from advisor.tui.screens.files import export_writing
from advisor.tui.threads.background import BackgroundSearch, Finished, Result

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign

PREPARING: Final = ExportPreview("Preparing the files…", "")


@dataclass
class Review:
    """What is known about one design. The files and the comparisons arrive from threads."""

    evaluation: Evaluation
    target: str
    addons: AddonChecklist
    export: ExportPreview = PREPARING
    comparisons: Comparisons = field(default_factory=Comparisons)
    addon_effects: AddonEffects | None = None
    """None until the add-ons are shown."""
    failure: str = ""
    """Why the comparisons could not be completed."""
    outcome: export_writing.WriteOutcome | None = None


class Reviewer(Widget):
    """Keeps ``review`` in step with the open design. It draws nothing, but receives messages."""

    def __init__(
        self,
        work: OpenDesign,
        opening: WizardContext,
        show_files: Callable[[], None],
        show_comparisons: Callable[[], None],
    ) -> None:
        super().__init__()
        self.display = False
        self._work, self._opening = work, opening
        self._show_files, self._show_comparisons = show_files, show_comparisons
        self.review = self._build_review()
        self._files_arrived = asyncio.Event()
        self._search: BackgroundSearch | None = None

    def on_mount(self) -> None:
        """Prepare the files after the page is painted."""
        self.call_after_refresh(self._prepare_files)

    def on_unmount(self) -> None:
        """Stop the comparisons."""
        self.stop_comparing()

    @property
    def has_files(self) -> bool:
        """Whether the review has the files of the open design."""
        is_current = self.review.evaluation is self._work.quick_evaluation
        return is_current and self._files_arrived.is_set()

    def renew_if_outdated(self) -> None:
        """Start again if the design or the target has changed."""
        review, work = self.review, self._work
        if review.evaluation is not work.evaluation or review.target != work.export_target:
            self.renew()

    def renew(self) -> None:
        """Prepare the files again."""
        self.stop_comparing()
        self.review = self._build_review()
        self._files_arrived.clear()
        self._prepare_files()

    def _build_review(self) -> Review:
        work = self._work
        addons = build_addon_checklist(work.design, self._opening.catalog, work.export_target)
        return Review(work.evaluation, work.export_target, addons)

    @in_background(exclusive=True, group="files")
    async def _prepare_files(self) -> None:
        review = self.review
        review.export = await build_export_preview(self._work, review.target)
        self._files_arrived.set()
        self._show_files()

    async def wait_for_files(self) -> Review:
        """Hold all input until the open design has its files."""
        self.renew_if_outdated()  # an edit may not have been drawn yet
        while not self._files_arrived.is_set():
            assert isinstance(self.app, BaseApp)
            async with self.app.hold_input():
                await self._files_arrived.wait()
        return self.review

    def start_comparing(self, *, with_addons: bool) -> None:
        """Make the comparisons that the review lacks."""
        review, offer = self.review, self._opening.offer
        lacks_addons = with_addons and review.addon_effects is None
        is_complete = bool(review.comparisons.tools) and not lacks_addons
        if self._search is not None or is_complete or review.failure or not self.has_files:
            return
        comparer = DesignComparer(self._work.session.copy(), BackgroundSearch.stop_if_cancelled)

        def compare() -> Iterator[tuple[Review, Comparisons | AddonEffects]]:
            if not review.comparisons.tools:
                yield review, comparer.compare(review.evaluation, offer)
            if lacks_addons:
                yield review, comparer.preview_addons(review.addons)

        self._search = BackgroundSearch(self.post_message, compare)

    def stop_comparing(self) -> None:
        """Stop the comparisons, and keep those that have arrived."""
        if self._search is not None:
            self._search.stop()
            self._search = None

    def on_result(self, event: Result) -> None:
        """Show the comparisons, unless they belong to an earlier design."""
        event.stop()
        review, found = event.value
        if review is not self.review:
            return
        if isinstance(found, AddonEffects):
            review.addon_effects = found
        elif not review.comparisons.tools:  # a stopped search can have completed them
            review.comparisons = found
            self.post_message(ProblemsCounted(review.evaluation, found.problems))
        self._show_comparisons()

    def on_finished(self, event: Finished) -> None:
        """Say why the comparisons have ended early."""
        event.stop()
        if event.search is self._search and event.problem is not None:
            self.review.failure = event.problem.message
            self._show_comparisons()
