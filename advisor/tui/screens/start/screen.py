"""The start screen, which lists unsaved work, saved designs, local clusters and presets."""

from __future__ import annotations

from asyncio import Handle
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import TYPE_CHECKING, ClassVar, Final

from textual import events
from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal
from textual.message import Message
from textual.widgets import OptionList, Static

from advisor import __version__, presets
from advisor.errors import AdvisorError
from advisor.formats.input_files import DESIGN_FILE
from advisor.text import format_dollars
from advisor.tui import WizardContext
from advisor.tui.base_app import BaseApp
from advisor.tui.screens.dialogs import confirm, show_error_dialog
from advisor.tui.screens.files import saved_designs
from advisor.tui.screens.start.item_list import StartList
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.start_items import (
    StartItem,
    StartItemKind,
    choose_start_item,
    list_start_items,
    summarize_unsaved_work,
)
from advisor.tui.threads.timers import call_after
from advisor.tui.unbound import declare_action
from advisor.tui.widgets.banner import build_banner

if TYPE_CHECKING:
    from advisor.actions.local_clusters import LocalCluster
    from advisor.actions.saved_designs import SavedDesigns
    from advisor.store.recovery import RecoveredDesign
    from advisor.tui.early_start import EarlyStart
    from advisor.tui.screens.start.preview import StartPreview


@dataclass
class StartChosen(Message):
    """The user selected ``item`` on the start screen."""

    item: StartItem
    is_duplicated: bool = False
    """Whether to go on to copy it, which only an open design of a folder can be."""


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
        Binding("n,right", "rename", "Rename", id="start.rename"),
        Binding("x", "delete", "Delete", id="start.discard"),
        Binding("u", "undo", "Undo delete", id="start.undo"),
        Binding("c", "compare", "Compare", id="start.compare"),
        Binding("question_mark", "app.keys", "Help", key_display="?", id="start.help"),
        Binding("q", "app.leave", "Quit", id="start.quit"),
    ]

    def __init__(
        self,
        opening: WizardContext | EarlyStart,
        designs: SavedDesigns | None,
        saved_name: str = "",
        clusters: Sequence[LocalCluster] = (),
    ) -> None:
        """The cursor starts on ``saved_name``. Before ``connect``, it may list only names."""
        super().__init__()
        self._first_name = saved_name
        self._start, self._saved_designs = opening, designs
        self._details: StartPreview | None = None
        self._list = StartList()
        self._timer: Handle | None = None
        self.clusters = clusters
        self._open_folds: set[str] = set()
        self._last_deleted: str | None = None

    @property
    def _is_connected(self) -> bool:
        return isinstance(self._start, WizardContext)

    @property
    def _opening(self) -> WizardContext:
        assert isinstance(self._start, WizardContext)
        return self._start

    @property
    def _designs(self) -> SavedDesigns:
        assert self._saved_designs is not None
        return self._saved_designs

    def compose_body(self) -> ComposeResult:
        """Create the banner, list and preview pane."""
        target = self._opening.export_target if self._is_connected else None
        purpose = f"Choose a design to export for {target}" if target else ""
        yield build_banner(purpose or "Architecture advisor for Kubernetes on AWS", __version__)
        with Horizontal(id="start-body"):
            yield self._list
            yield (
                self._build_preview()
                if self._is_connected
                else Static(id="preview", classes="pane")
            )

    def _build_preview(self) -> StartPreview:
        from advisor.tui.screens.start.preview import StartPreview

        self._details = StartPreview(self._opening)
        return self._details

    def on_mount(self) -> None:
        """Fill the list."""
        self.fill(self._first_name)

    async def connect(self, opening: WizardContext, designs: SavedDesigns) -> None:
        """Add the titles, the prices and the preview, once the engine is loaded."""
        self._start, self._saved_designs = opening, designs
        with self.app.batch_update():
            await self.query_one("#preview").remove()
            await self.mount(self._build_preview(), after=self._list)
            self.fill()
            self._preview()

    def can_handle_early(self, key: events.Key) -> bool:
        """Return whether ``key`` only moves the cursor."""
        return key.key in ("up", "down", "home", "end")

    def add_clusters(self, clusters: Sequence[LocalCluster]) -> None:
        """List the clusters of the working directory. Select an exported folder that leads them."""
        self.clusters = clusters
        self.fill()
        assert isinstance(self.app, BaseApp)
        items = list(self._list.items.values())
        if self.app.has_input or items[0].recovery:
            return
        wanted = choose_start_item(items, self._first_name or DESIGN_FILE)
        if wanted is None and items[0].folder is not None:
            wanted = items[0]
        if wanted is not None:
            self._list.highlighted = self._list.get_option_index(wanted.id)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Offer the actions that apply to the highlighted item."""
        if action == "undo":
            return self._last_deleted is not None
        if action not in ("duplicate", "rename", "delete"):
            return True
        if (item := self.current) is None or not self._is_connected or self._opening.read_only:
            return False
        if item.origin is StartItemKind.SAVED:
            return action != "duplicate" or not item.is_broken
        if action == "duplicate":
            return item.folder is not None
        return action == "delete" and item.recovery is not None

    def list_minor_keys(self) -> tuple[str, ...]:
        """The list has a row for each of these."""
        return ("start.file", "start.questions", "start.compare")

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
        opening = self._start
        try:
            found = list_start_items(
                opening.store,
                opening.recoveries,
                datetime.now(UTC),
                self.clusters,
                self._open_folds,
                reads_designs=self._is_connected,
            )
            if self._is_connected:
                self._last_deleted = self._designs.find_last_deleted()
        except AdvisorError as problem:
            self.notify(str(problem), severity="error", markup=False)
            found = [
                StartItem(StartItemKind.PRESET, n, presets.summary(n)[0]) for n in presets.names()
            ]
        if not saved_name and self.current and self.current.origin is StartItemKind.SAVED:
            saved_name = self.current.name  # the row of its folder may take its place
        wanted = choose_start_item(found, saved_name)
        self._list.show(found, wanted.id if wanted else "")
        self.refresh_bindings()
        if self._is_connected:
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
            self._timer.cancel()
        self._timer = call_after(self, _PREVIEW_SECONDS, self._preview)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the selected item."""
        event.stop()
        if (item := self.current) is None:
            return
        if not self._is_connected:  # later keys wait behind the click, so the cursor stays
            assert isinstance(self.app, BaseApp)
            self.app.hold_key("enter")
        elif item.origin is StartItemKind.FOLD:
            self._open_folds ^= {item.key}
            self.fill()
            if item.key in self._open_folds:
                self._list.call_after_refresh(self._list.scroll_to_highlight, top=True)
        elif item.origin is StartItemKind.DELETED:
            self._restore(item.name)
        else:
            self.post_message(StartChosen(item))

    def _preview(self) -> None:
        if self.current is not None and self._details is not None and self._details.is_mounted:
            self._details.show(self.current)

    def action_new_design(self) -> None:
        """Start a new design."""
        self.post_message(StartChosen(StartItem(StartItemKind.PROPOSE, "", "")))

    def action_presets(self) -> None:
        """Move the cursor to the first preset."""
        items = self._list.items.values()
        first = next(item for item in items if item.origin is StartItemKind.PRESET)
        self._list.highlighted = self._list.get_option_index(first.id)

    async def action_compare(self) -> None:
        """Compare the highlighted design with others, or else any designs."""
        item = self.current
        first = item if item and item.has_design else None
        await self.app.run_action(("app", "compare", (first,)))

    @in_background(exclusive=True, group="dialog")
    async def action_duplicate(self) -> None:
        """Copy the highlighted design, and open the copy."""
        if self.current and self.current.folder is not None:
            self.post_message(StartChosen(self.current, is_duplicated=True))
            return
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
