"""The start screen, which lists unsaved work, saved designs, presets and other actions."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from enum import StrEnum
from typing import TYPE_CHECKING, ClassVar, Final

from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, VerticalScroll
from textual.content import Content
from textual.message import Message
from textual.screen import Screen
from textual.timer import Timer
from textual.widgets import OptionList, Static
from textual.widgets.option_list import Option, OptionDoesNotExist

from advisor import __version__, presets
from advisor.compare import DecisionDifferenceRow, find_decision_differences
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.store.designs import DesignListEntry, DesignStore
from advisor.store.recovery import RecoveredDesign, RecoveryStore
from advisor.tui.screens.dialogs import Ask, DialogChoice, show_error_dialog
from advisor.tui.small_terminal import TooSmall, update_focus_after_resize
from advisor.tui.summary import (
    format_whole_dollars,
    render_price_basis,
    render_requirements,
    render_total,
)
from advisor.tui.theme import render_finding_counts
from advisor.tui.widgets.footer import Footer

if TYPE_CHECKING:
    from advisor.tui import WizardContext

# --- list items ----------------------------------------------------------------------------------

_MINUTE = 60
_HOUR = 60 * _MINUTE
_DAY = 24 * _HOUR


def format_relative_time(then: datetime, now: datetime) -> str:
    """Format a past time as ``just now``, ``5 minutes ago``, ``yesterday`` or a date."""
    seconds = (now - then).total_seconds()
    if seconds < _MINUTE:
        return "just now"
    if seconds < _HOUR:
        return _format_units_ago(int(seconds // _MINUTE), "minute")
    if seconds < _DAY:
        return _format_units_ago(int(seconds // _HOUR), "hour")
    if seconds < 2 * _DAY:
        return "yesterday"
    return f"on {then.astimezone():%Y-%m-%d}"


def _format_units_ago(number: int, unit: str) -> str:
    return f"{number} {unit}{'' if number == 1 else 's'} ago"


class StartItemKind(StrEnum):
    """The kind of item in the start list."""

    PROPOSE = "propose"
    RECOVERY = "recovery"
    SAVED = "saved"
    PRESET = "preset"
    FILE = "file"
    COMPARE = "compare"


HEADINGS = {
    StartItemKind.PROPOSE: "New design",
    StartItemKind.RECOVERY: "Unsaved work from an earlier session",
    StartItemKind.SAVED: "Saved designs",
    StartItemKind.PRESET: "Start from a preset",
    StartItemKind.FILE: "Other actions",
}


@dataclass(frozen=True, slots=True)
class StartItem:
    """One item in the start list."""

    origin: StartItemKind
    name: str
    note: str
    recovery: RecoveredDesign | None = None
    entry: DesignListEntry | None = None
    """The saved design that this item is, or that its unsaved work is based on."""

    @property
    def id(self) -> str:
        """An ID that is unique within the start list."""
        return f"{self.origin}:{self.recovery.id if self.recovery else self.name}"

    @property
    def is_broken(self) -> bool:
        """Whether the item is a saved file that cannot be loaded."""
        return self.recovery is None and self.entry is not None and bool(self.entry.problem)

    def changes(self) -> Sequence[DecisionDifferenceRow]:
        """Return how unsaved work differs from its original. Raises ``AdvisorError``."""
        if self.recovery is None:
            return ()
        design = self.recovery.design()
        if self.entry is not None and self.entry.design is not None:
            return find_decision_differences((self.entry.design, design))
        if design.name in presets.names():
            return find_decision_differences((presets.load(design.name), design))
        return ()

    def design(self) -> Design | None:
        """Return the item's design, or None for an action. Raises ``AdvisorError``."""
        if self.recovery is not None:
            return self.recovery.design()
        if self.entry is not None:
            if self.entry.problem is not None:
                raise self.entry.problem
            return self.entry.design
        return presets.load(self.name) if self.origin is StartItemKind.PRESET else None


def list_start_items(
    store: DesignStore, recoveries: RecoveryStore, now: datetime
) -> Sequence[StartItem]:
    """Return all start list items, with unsaved work first. Raises ``StorageError``."""
    begin = StartItem(
        StartItemKind.PROPOSE, "Describe your workload", "find designs that fit your budget"
    )
    newest = sorted(store.entries(), key=lambda entry: entry.modified, reverse=True)
    entries = {entry.name: entry for entry in newest}
    found = [
        StartItem(
            StartItemKind.RECOVERY,
            each.origin or _get_recovery_name(each),
            format_relative_time(each.saved_at, now),
            recovery=each,
            entry=entries.get(each.origin),
        )
        for each in recoveries.pending()
    ]
    found += [_build_saved_design_item(entry, now) for entry in entries.values()]
    found += [
        StartItem(StartItemKind.PRESET, name, presets.summary(name)[0]) for name in presets.names()
    ]
    return [
        begin,
        *found,
        StartItem(StartItemKind.FILE, "Open a file", "design, Terraform, eksctl, kops"),
        StartItem(StartItemKind.COMPARE, "Compare designs", "presets and saved designs"),
    ]


def _get_recovery_name(recovery: RecoveredDesign) -> str:
    """Return the display name for work that was never saved."""
    try:
        return recovery.design().name
    except AdvisorError:
        return "a new design"


def _build_saved_design_item(entry: DesignListEntry, now: datetime) -> StartItem:
    if entry.design is None:
        problem = entry.problem.message.splitlines()[0] if entry.problem else "not readable"
        return StartItem(StartItemKind.SAVED, entry.name, f"✖ {problem}", entry=entry)
    design = entry.design
    note = design.title or f"{design.provisioner.tool.value}, {design.placement.region}"
    return StartItem(
        StartItemKind.SAVED,
        entry.name,
        f"{note}, {format_relative_time(entry.modified, now)}",
        entry=entry,
    )


# --- the screen ----------------------------------------------------------------------------------


@dataclass
class StartChosen(Message):
    """The user selected ``item`` on the start screen."""

    item: StartItem


_PREVIEW_SECONDS: Final = 0.08
_PRICE_SECONDS: Final = 0.02
_NAME_WIDTH: Final = 22
_MUTED: Final = "$foreground-muted"


class StartList(OptionList):
    """The list widget of the start screen."""

    BINDINGS: ClassVar[list[BindingType]] = [Binding("enter", "select", "Open", id="start.open")]


class StartScreen(Screen[None]):
    """The screen for opening or creating a design."""

    CSS_PATH = "start.tcss"
    AUTO_FOCUS = "#starts"

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("n", "presets", "Presets", id="start.new"),
        Binding("o", "app.open_file", "Open a file", id="start.file"),
        Binding("c", "app.compare", "Compare", id="start.compare"),
        Binding("x", "discard", "Discard", id="start.discard"),
        Binding("question_mark,f1", "app.keys", "Help", key_display="?", id="start.help"),
        Binding("q", "app.leave", "Quit", id="start.quit"),
    ]

    def __init__(self, opening: WizardContext) -> None:
        super().__init__()
        self._opening = opening
        self._items: dict[str, StartItem] = {}
        self._timer: Timer | None = None
        self._prices: dict[str, str] = {}
        """Formatted monthly cost by item ID, computed one item at a time while idle."""

    def compose(self) -> ComposeResult:
        """Create the banner, list and preview pane."""
        yield Static(
            Content.assemble(
                (" k8s-advisor", "bold $text-primary"),
                (f" {__version__}", "$foreground-disabled"),
                ("   Cost and risk advisor for Kubernetes on AWS", _MUTED),
            ),
            id="banner",
        )
        with Horizontal(id="start-body"):
            yield StartList(id="starts", compact=True)
            with VerticalScroll(id="preview", can_focus=False):
                yield Static(id="preview-text")
        yield Footer()
        yield TooSmall()

    def on_mount(self) -> None:
        """Fill the list."""
        self.fill()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Only unsaved work can be discarded."""
        return action != "discard" or bool(self.current and self.current.recovery)

    def on_resize(self) -> None:
        """Update the focus when the terminal crosses the minimum size."""
        self.call_after_refresh(update_focus_after_resize, self, self.query_one(OptionList).focus)

    def on_screen_resume(self) -> None:
        """Reload the list, because designs may have been saved in the meantime."""
        if self._items:
            self.fill()

    def fill(self) -> None:
        """Reload the list items."""
        opening = self._opening
        try:
            found = list_start_items(opening.store, opening.recoveries, datetime.now(UTC))
        except AdvisorError as problem:
            self.notify(str(problem), severity="error", markup=False)
            found = [
                StartItem(StartItemKind.PRESET, n, presets.summary(n)[0]) for n in presets.names()
            ]
        self._items = {each.id: each for each in found}
        listed = self.query_one(OptionList)
        before = listed.highlighted
        listed.set_options(_build_list_options(found, self._prices))
        # Highlight the most recent design, which the user most likely wants to continue.
        usual = next((each for each in found if each.recovery or each.entry), found[0])
        position = before or listed.get_option_index(usual.id)
        listed.highlighted = min(position, listed.option_count - 1)
        self.set_timer(_PRICE_SECONDS, self._price_next)

    def _price_next(self) -> None:
        item = next((each for each in self._items.values() if each.id not in self._prices), None)
        if item is None:
            return
        self._prices[item.id] = ""
        try:
            design = item.design()
            if design is not None:
                bill = self._opening.evaluator(design).bill
                # The preview explains the asterisk.
                self._prices[item.id] = format_whole_dollars(bill.total) + (
                    "*" if bill.commitments else " "
                )
            if design is not None and item.recovery is not None:
                item = replace(
                    item, note=f"{item.note}: {_summarize_unsaved_work(item.changes(), design)}"
                )
                self._items[item.id] = item
        except AdvisorError:
            pass  # the preview says why
        listed = self.query_one(OptionList)
        with contextlib.suppress(OptionDoesNotExist):
            listed.replace_option_prompt(item.id, _render_item_line(item, self._prices[item.id]))
        self.set_timer(_PRICE_SECONDS, self._price_next)

    @property
    def current(self) -> StartItem | None:
        """The highlighted item."""
        option = self.query_one(OptionList).highlighted_option
        return self._items.get(option.id or "") if option else None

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
        if self.current is not None:
            self.post_message(StartChosen(self.current))

    def _preview(self) -> None:
        start = self.current
        if start is not None:
            self.query_one("#preview-text", Static).update(self._render_preview(start))
            self.query_one("#preview").scroll_home(animate=False)

    def _render_preview(self, start: StartItem) -> Content:
        try:
            design = start.design()
            if design is None:
                return Content.styled(start.note, _MUTED)
            figures = _render_key_figures(self._opening.evaluator(design))
        except AdvisorError as problem:
            return Content.assemble(
                (f"✖ {problem.message}", "$text-error"),
                f"\n\n{problem.hint}",
                ("\n\nThe file was not changed.", _MUTED),
            )
        about = (
            f"{design.provisioner.tool.value}, {design.placement.region}, "
            f"Kubernetes {design.kubernetes.version}"
        )
        return Content.assemble(
            (design.title or design.name, "bold"),
            "\n",
            (about, _MUTED),
            "\n\n",
            figures,
            "\n\n",
            *(
                f"{each.title}\n  {each.answers[0] or '-'} → {each.answers[1] or '-'}\n"
                for each in start.changes()
            ),
            "" if start.recovery else design.story.strip(),
        )

    def action_presets(self) -> None:
        """Move the cursor to the first preset."""
        listed = self.query_one(OptionList)
        first = StartItem(StartItemKind.PRESET, presets.names()[0], "").id
        try:
            listed.highlighted = listed.get_option_index(first)
        except OptionDoesNotExist:
            return
        listed.focus()

    @in_background(exclusive=True, group="dialog")
    async def action_discard(self) -> None:
        """Discard the highlighted unsaved work after confirmation."""
        recovery = self.current.recovery if self.current else None
        if recovery is None:
            return
        question = Ask(
            f"Discard the unsaved work on {recovery.origin or 'a new design'}?",
            "This cannot be undone.",
            (DialogChoice("discard", "d", "Discard"), DialogChoice("keep", "k", "Keep")),
        )
        if await self.app.push_screen_wait(question) != "discard":
            return
        try:
            self._opening.recoveries.discard(recovery)
        except AdvisorError as problem:
            await show_error_dialog(self.app, "Cannot discard the unsaved work", problem)
        self.fill()


def _summarize_unsaved_work(changes: Sequence[DecisionDifferenceRow], design: Design) -> str:
    """Summarize unsaved work by its first change, or else by tool, pod count and region."""
    if not changes:
        tool, pods = design.provisioner.tool.value, design.workload.pods
        return f"{tool}, {pods} pods, {design.placement.region}"
    first = f"{changes[0].title}: {changes[0].answers[1] or '-'}"
    return f"{first}, and {len(changes) - 1} more" if changes[1:] else first


def _build_list_options(
    found: Sequence[StartItem], prices: Mapping[str, str]
) -> list[Option | None]:
    options: list[Option | None] = []
    heading = ""
    for start in found:
        title = HEADINGS.get(start.origin, heading)
        if title != heading:
            space = "\n" if options else ""
            options.append(
                Option(Content.styled(f"{space}{title}", "bold $text-primary"), disabled=True)
            )
            heading = title
        options.append(Option(_render_item_line(start, prices.get(start.id, "")), id=start.id))
    return options


def _render_item_line(start: StartItem, price: str) -> Content:
    name = start.name if len(start.name) <= _NAME_WIDTH else f"{start.name[: _NAME_WIDTH - 1]}…"
    style = "$text-error" if start.is_broken else _MUTED
    mark = "● " if start.recovery else "  "
    column = "" if start.is_broken else f"{price:>9} "
    return Content.assemble(
        (mark, "$text-warning"), f"{name:<{_NAME_WIDTH}}{column}", (start.note, style)
    )


def _render_key_figures(evaluation: Evaluation) -> Content:
    total = Content("  ").join((render_total(evaluation), render_price_basis(evaluation)))
    findings = Content("Findings ") + (render_finding_counts(evaluation.findings.fired) or "none")
    return Content("\n").join([total, *render_requirements(evaluation, 40), findings])
