"""The start screen, which lists unsaved work, saved designs, local clusters and presets."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Sequence
from concurrent.futures import CancelledError
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, ClassVar, Final

from textual import on
from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal
from textual.message import Message
from textual.timer import Timer
from textual.widgets import OptionList
from textual.worker import get_current_worker

from advisor import __version__, presets
from advisor.errors import AdvisorError
from advisor.report.layout.amounts import format_dollars
from advisor.tui.screens import saved_designs
from advisor.tui.screens.dialogs import confirm, show_error_dialog
from advisor.tui.screens.start_list import StartList
from advisor.tui.screens.start_preview import StartPreview
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.start_items import (
    StartItem,
    StartItemKind,
    list_start_items,
    summarize_unsaved_work,
)
from advisor.tui.timers import call_after
from advisor.tui.unbound import declare_action
from advisor.tui.widgets.banner import build_banner

if TYPE_CHECKING:
    from advisor.actions.local_clusters import LocalCluster
    from advisor.actions.saved_designs import SavedDesigns
    from advisor.store.recovery import RecoveredDesign
    from advisor.tui import WizardContext


@dataclass
class StartChosen(Message):
    """The user selected ``item`` on the start screen."""

    item: StartItem


@dataclass
class _ClustersFound(Message):
    clusters: Sequence[LocalCluster]


_PREVIEW_SECONDS: Final = 0.08
_PRICE_SECONDS: Final = 0.02
_ENTER_LABELS: Final = {
    StartItemKind.PROPOSE: "Start",
    StartItemKind.RECOVERY: "Recover",
    StartItemKind.DELETED: "Restore",
    StartItemKind.COMPARE: "Compare",
}


class StartScreen(WizardScreen[None]):
    """The screen for opening or creating a design."""

    CSS_PATH = "start.tcss"
    AUTO_FOCUS = "#starts"

    BINDINGS: ClassVar[list[BindingType]] = [
        declare_action("new_design", "New design", "start.questions"),
        declare_action("presets", "Presets", "start.new"),
        Binding("o", "app.open_file", "Open a file", id="start.file"),
        Binding("d", "duplicate", "Duplicate", id="start.duplicate"),
        Binding("right", "rename", "Rename", id="start.rename"),
        Binding("x", "delete", "Delete", id="start.discard"),
        Binding("u", "undo", "Undo delete", id="start.undo"),
        Binding("c", "compare", "Compare", id="start.compare"),
        Binding("question_mark", "app.keys", "Help", key_display="?", id="start.help"),
        Binding("q", "app.leave", "Quit", id="start.quit"),
    ]

    def __init__(self, opening: WizardContext, designs: SavedDesigns, saved_name: str = "") -> None:
        """The cursor starts on the design ``saved_name``."""
        super().__init__()
        self._first_name = saved_name
        self._opening, self._designs = opening, designs
        self._list = StartList()
        self._timer: Timer | None = None
        self._clusters: Sequence[LocalCluster] = ()
        self._open_folds: set[str] = set()
        self._last_deleted: str | None = None

    def compose_body(self) -> ComposeResult:
        """Create the banner, list and preview pane."""
        target = self._opening.export_target
        purpose = f"Choose a design to export for {target}" if target else ""
        yield build_banner(purpose or "Architecture advisor for Kubernetes on AWS", __version__)
        with Horizontal(id="start-body"):
            yield self._list
            yield StartPreview(self._opening)

    def on_mount(self) -> None:
        """Fill the list, and search the working directory meanwhile."""
        self.fill(self._first_name)
        self._find_clusters()

    # The user did not ask for this search, so a failure of it must not end the wizard.
    @in_background(thread=True, exclusive=True, group="clusters", exit_on_error=False)
    def _find_clusters(self) -> None:
        worker = get_current_worker()

        def stop_if_cancelled(_step: str) -> None:
            if worker.is_cancelled:  # the process cannot exit while the thread runs
                raise CancelledError

        find = self._opening.find_clusters
        with contextlib.suppress(CancelledError):
            if find is not None and (clusters := find(stop_if_cancelled)):
                self.post_message(_ClustersFound(clusters))

    @on(_ClustersFound)
    def _add_clusters(self, event: _ClustersFound) -> None:
        self._clusters = event.clusters
        self.fill()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Offer the actions that apply to the highlighted item."""
        if action == "undo":
            return self._last_deleted is not None
        if action not in ("duplicate", "rename", "delete"):
            return True
        if (item := self.current) is None or self._opening.read_only:
            return False
        if item.origin is StartItemKind.SAVED:
            return action != "duplicate" or not item.is_broken
        return action == "delete" and item.recovery is not None

    def list_minor_keys(self) -> tuple[str, ...]:
        """The list has a row for each of these but Quit."""
        return ("start.file", "start.questions", "start.quit", "start.compare")

    @property
    def enter_label(self) -> str:
        """What Enter does on the highlighted item."""
        if (item := self.current) is None:
            return ""
        if item.origin is StartItemKind.FOLD:
            return "Hide" if item.key in self._open_folds else "Show"
        return _ENTER_LABELS.get(item.origin, "Open")

    def take_focus(self) -> None:
        """Focus the list."""
        self._list.focus()

    def on_screen_resume(self) -> None:
        """Reload the list, because designs may have been saved in the meantime."""
        if self._list.items:
            self.fill()

    def fill(self, saved_name: str = "") -> None:
        """Reload the list. The cursor moves to the design ``saved_name``, or stays on its item."""
        opening = self._opening
        try:
            found = list_start_items(
                opening.store,
                opening.recoveries,
                datetime.now(UTC),
                self._clusters,
                self._open_folds,
            )
            self._last_deleted = self._designs.find_last_deleted()
        except AdvisorError as problem:
            self.notify(str(problem), severity="error", markup=False)
            found = [
                StartItem(StartItemKind.PRESET, n, presets.summary(n)[0]) for n in presets.names()
            ]
        self._list.show(found, StartItem(StartItemKind.SAVED, saved_name, "").id)
        self.refresh_bindings()
        self.call_after_refresh(call_after, self, _PRICE_SECONDS, self._price_next)

    def _price_next(self) -> None:
        item = self._list.find_unpriced_item()
        # The list is filled and priced again when the screen resumes.
        if item is None or not self.is_current:
            return
        price = ""
        try:
            design = item.design()
            if design is not None:
                bill = self._opening.evaluator(design).bill
                # The preview explains the asterisk.
                total = format_dollars(bill.total) + ("+" if bill.is_lower_bound else "")
                price = total + ("*" if bill.commitments else " ")
            if design is not None and item.recovery is not None:
                item = replace(
                    item, note=f"{item.note}: {summarize_unsaved_work(item.changes(), design)}"
                )
        except AdvisorError:
            pass  # the preview says why
        self._list.show_price(item, price)
        call_after(self, _PRICE_SECONDS, self._price_next)

    @property
    def current(self) -> StartItem | None:
        """The highlighted item."""
        return self._list.current

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Preview the highlighted item after a short delay."""
        event.stop()
        self.refresh_bindings()
        if self._timer is not None:
            self._timer.stop()
        self._timer = self.set_timer(_PREVIEW_SECONDS, self._preview)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the selected item."""
        event.stop()
        if (item := self.current) is None:
            return
        if item.origin is StartItemKind.FOLD:
            self._open_folds ^= {item.key}
            self.fill()
            if item.key in self._open_folds:
                self._list.call_after_refresh(self._list.scroll_to_highlight, top=True)
        elif item.origin is StartItemKind.DELETED:
            self._restore(item.name)
        else:
            self.post_message(StartChosen(item))

    def _preview(self) -> None:
        if self.current is not None:
            self.query_one(StartPreview).show(self.current)

    def action_new_design(self) -> None:
        """Start a new design."""
        self.post_message(StartChosen(StartItem(StartItemKind.PROPOSE, "", "")))

    def action_presets(self) -> None:
        """Move the cursor to the first preset."""
        items = self._list.items.values()
        first = next(item for item in items if item.origin is StartItemKind.PRESET)
        self._list.highlighted = self._list.get_option_index(first.id)

    async def action_compare(self) -> None:
        """Compare the highlighted saved design with others, or else any designs."""
        item = self.current
        name = (
            item.name if item and item.origin is StartItemKind.SAVED and not item.is_broken else ""
        )
        await self.app.run_action(("app", "compare", (name,)))

    @in_background(exclusive=True, group="dialog")
    async def action_duplicate(self) -> None:
        """Copy the highlighted design, and open the copy."""
        entry = self.current.entry if self.current else None
        if entry and (name := await saved_designs.duplicate_saved(self.app, self._designs, entry)):
            self.fill(name)
            self.post_message(StartChosen(StartItem(StartItemKind.SAVED, name, "")))

    @in_background(exclusive=True, group="dialog")
    async def action_rename(self) -> None:
        """Rename the highlighted design."""
        entry = self.current.entry if self.current else None
        if entry and (name := await saved_designs.rename_saved(self.app, self._designs, entry)):
            self.fill(name)

    def action_delete(self) -> None:
        """Delete the highlighted design. Only unsaved work needs a confirmation."""
        if (item := self.current) is None:
            return
        if item.recovery is not None:
            self._discard(item.recovery)
        else:
            done = f"Deleted the design {item.name}. No cluster is affected."
            self._change_design(self._designs.delete, item.name, done)

    def action_undo(self) -> None:
        """Restore the design that was deleted last."""
        if self._last_deleted is not None:
            self._restore(self._last_deleted)

    def _restore(self, name: str) -> None:
        self._change_design(self._opening.store.undelete, name, f"Restored {name}.")

    def _change_design(self, change: Callable[[str], object], name: str, done: str) -> None:
        self.app.clear_notifications()
        try:
            change(name)
        except AdvisorError as problem:
            self.notify(f"{problem.message} {problem.hint}", severity="error", markup=False)
        else:
            self.notify(done, markup=False)
        self.fill(name)

    @in_background(exclusive=True, group="dialog")
    async def _discard(self, recovery: RecoveredDesign) -> None:
        title = f"Discard the unsaved work on {recovery.origin or 'a new design'}?"
        if not await confirm(self.app, title, "This cannot be undone.", "Discard"):
            return
        try:
            self._opening.recoveries.discard(recovery)
        except AdvisorError as problem:
            await show_error_dialog(self.app, "Cannot discard the unsaved work", problem)
        self.fill()
