"""The Textual application, which owns the open design and handles opening, saving and exiting.

Screens and dialogs are imported on first use to keep startup fast.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import sys
import textwrap
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual import work as in_background
from textual.app import SystemCommand
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.timer import Timer
from textual.widget import Widget

from advisor.errors import AdvisorError, ExitCode
from advisor.tui import WizardContext, WizardResult
from advisor.tui.application.hangup import watch_for_hangup
from advisor.tui.application.launch_tasks import search_clusters, wait_for_clusters
from advisor.tui.application.starting_app import StartingApp
from advisor.tui.early_start import EarlyStart
from advisor.tui.small_terminal import (
    MIN_COLUMNS,
    MIN_ROWS,
    TOO_FLAT,
    TOO_NARROW,
    is_action_allowed,
)
from advisor.tui.unbound import declare_action

if TYPE_CHECKING:
    from textual.actions import ActionParseResult
    from textual.dom import DOMNode
    from textual.screen import Screen

    from advisor.actions.linked_folder import LinkedFolder
    from advisor.actions.local_clusters import LocalCluster
    from advisor.inputs import LoadedDesign
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.messages import DesignWanted, JumpWanted
    from advisor.tui.screens.start.new_design import NewDesign
    from advisor.tui.screens.start.screen import StartChosen
    from advisor.tui.start_items import StartItem

_AUTOSAVE_SECONDS: Final = 0.5
"""Autosave delay. Including write time, a killed process loses less than a second of work."""
_MAX_NOTE_LENGTH: Final = 200
_ENDING_SIGNALS: Final = ("SIGTERM", "SIGHUP", "SIGINT")


class AdvisorApp(StartingApp):
    """The wizard application."""

    TITLE = "k8s-advisor"
    ALLOW_SELECT = False
    ENABLE_COMMAND_PALETTE = False
    CSS = """
    WizardScreen { background: $background; }
    #banner { height: 1; background: $panel; text-wrap: nowrap; text-overflow: ellipsis; }
    Footer { background: $panel; }
    .-roomy Footer, .-vast Footer { padding: 0 1; }
    TooSmall { display: none; height: 100%; content-align: center middle; text-align: center; }
    WizardScreen.-tiny > *, WizardScreen.-flat > * { display: none !important; }
    WizardScreen.-tiny > TooSmall, WizardScreen.-flat > TooSmall { display: block !important; }
    .pane {
        border: round $pane-border; padding: 0 1;
        border-title-color: $foreground; border-title-style: bold;
        border-subtitle-color: $foreground-muted;
    }
    .pane:focus, .pane:focus-within { border: round $primary; border-title-color: $text-primary; }
    """
    CSS += StartingApp.CSS  # Textual reads only the subclass's rules
    # Textual declares both breakpoint lists as instance variables.
    HORIZONTAL_BREAKPOINTS = [  # noqa: RUF012
        (0, TOO_NARROW),
        (MIN_COLUMNS, "-slim"),
        (80, "-narrow"),
        (100, "-wide"),
        (120, "-roomy"),
        (160, "-vast"),
    ]
    VERTICAL_BREAKPOINTS = [(0, TOO_FLAT), (MIN_ROWS, "-tall"), (32, "-high")]  # noqa: RUF012

    BINDINGS: ClassVar[list[BindingType]] = [
        declare_action("leave", "Quit", "app.quit"),
        Binding(
            "ctrl+c", "interrupt", "Quit immediately", show=False, priority=True, id="app.interrupt"
        ),
    ]

    action_labels: ClassVar = {"quit": "Quit"}
    """The footer shows Textual's Ctrl+Q while an input takes the letter."""

    def __init__(self, opening: WizardContext | EarlyStart) -> None:
        super().__init__(opening)
        self.work: OpenDesign | None = None
        self._autosave: Timer | None = None
        self._export_notes: Sequence[str] = ()
        self._must_export = False
        self._input_notes: Sequence[str] = ()
        self._rollouts: list[tuple[str, list[tuple[str, ...]]]] = []

    def run_to_end(self) -> WizardResult:
        """Run until the user quits, and return the exit code and the design to export.

        Raises:
            AdvisorError: An export was requested, but no design was opened.
            Exception: An internal error. Unsaved work is kept for recovery.
        """
        result = self.run() or WizardResult(ExitCode.INTERRUPTED)
        if steps := self.format_rollouts():  # not every terminal lets the wizard copy them
            sys.stderr.write(f"{steps}\n")
        if self.crash is not None:
            if self.work is not None:
                self.work.storage.close_keeping_recovery()
            raise self.crash
        is_written = self._print_closing_message()
        if result.exit_code != ExitCode.OK or (target := self.opening.export_target) is None:
            return result
        if self.work is None:
            raise AdvisorError(
                "No design was opened, so nothing was exported.",
                hint=f"Run `k8s-advisor --export {target} DESIGN` to export without the wizard.",
            )
        if is_written and self.opening.exports_to_terminal and not self._must_export:
            return result
        reference = self.work.origin if self.work.is_saved else ""
        return WizardResult(ExitCode.OK, self.work.design, reference, self.work.export_target)

    def _print_closing_message(self) -> bool:
        """Print what outlasts the screen, and return whether a folder was written."""
        written = self.work.storage.describe_written_folder() if self.work else ()
        lines = list(self._export_notes)
        if written:
            from advisor.formats.steps.command_blocks import format_steps

            lines += format_steps(written, lambda line: [line])
        sys.stderr.writelines(f"{line}\n" for line in lines)
        return bool(written)

    def format_rollouts(self) -> str:
        """Return the steps that apply what was written to the files of clusters, in order."""
        if not self._rollouts:  # the engine may still be loading
            return ""
        from advisor.formats.steps.command_blocks import format_steps

        lines: list[str] = []
        for name, rollouts in self._rollouts:
            for number, steps in enumerate(rollouts, 1):
                what = f"write {number} of {len(rollouts)}" if rollouts[1:] else "the written files"
                lines += (f"To apply {what} to {name}, unless you already have:", *steps)
        return "\n".join(format_steps(lines, lambda line: [line]))

    async def run_action(
        self,
        action: str | ActionParseResult,
        default_namespace: DOMNode | None = None,
        namespaces: Mapping[str, DOMNode] | None = None,
    ) -> bool:
        """Run an action, unless the terminal is too small to show its result."""
        if not is_action_allowed(action if isinstance(action, str) else action[1], self.screen):
            return False
        if self._is_exiting:  # the key followed one that has quit
            return False
        if not self.screen.is_mounted:  # a key that was typed ahead of the screen that it is for
            return self.screen.call_later(self.run_action, action, default_namespace, namespaces)
        if action in ("page_up", "page_down") and _lacks_layout(default_namespace):
            return False  # an OptionList of Textual 8 would raise KeyError
        return await super().run_action(action, default_namespace, namespaces)

    # --- start and end --------------------------------------------------------------------------

    async def on_mount(self) -> None:
        """Show the requested design, or else the start screen or the questions."""
        self._install_signal_handlers()
        if isinstance(self._opening, EarlyStart):
            await self._start_early(self._opening)
            return
        self._apply_custom_keys()
        if self.opening.source is None:
            await self._show_first_screen()
        else:
            # Deferred, because Textual discards anything drawn while the app is mounting.
            self.call_later(self._show_requested_design, self._open_source(self.opening.source))
        self._finish_start()

    def _apply_custom_keys(self) -> None:
        """Apply custom key bindings from the settings and warn about invalid ones."""
        if self.opening.keys:
            from advisor.tui.application.keys import build_keymap  # it imports every screen

            self.own_keys, problems = build_keymap(self.opening.keys)
            self.set_keymap(self.own_keys)
            for problem in problems:
                self.notify(problem, title="Settings", severity="warning", timeout=10, markup=False)

    def _install_signal_handlers(self) -> None:
        """Preserve unsaved work and exit on a signal, or when the terminal is gone."""
        if self.is_headless:
            return
        loop = asyncio.get_running_loop()
        for name in _ENDING_SIGNALS:
            number = getattr(signal, name, None)
            with contextlib.suppress(NotImplementedError):  # Windows
                if number is not None:
                    ended = self._exit_on_hangup if name == "SIGHUP" else self.action_interrupt
                    loop.add_signal_handler(number, ended)
        watch_for_hangup(self._exit_on_hangup)

    def _exit_on_hangup(self) -> None:
        """Preserve unsaved work and exit at once, because Textual's threads would hang."""
        try:
            if self.work is not None:
                self.work.storage.close_keeping_recovery()
        finally:
            os._exit(ExitCode.INTERRUPTED)

    def action_interrupt(self) -> None:
        """Quit immediately, keeping unsaved work for recovery."""
        kept = "No unsaved changes." if self.work is not None else None
        if self.work is not None:
            self.work.storage.close_keeping_recovery()
            if not self.work.is_saved:
                kept = "Your unsaved changes were kept. Start k8s-advisor to recover them."
        self.exit(WizardResult(ExitCode.INTERRUPTED), message=kept)

    def on_unmount(self) -> None:
        """Also keep the edits of keys that were still queued at an interrupt."""
        if self.work is not None and self.return_value == WizardResult(ExitCode.INTERRUPTED):
            self.work.storage.close_keeping_recovery()

    async def action_quit(self) -> None:
        """Quit after prompting about unsaved changes."""
        self.action_leave()

    @in_background(exclusive=True, group="dialog")
    async def action_leave(self, must_export: bool = False) -> None:
        """Quit after prompting about unsaved changes.

        With ``must_export``, ``--export`` prints the main file even if a folder was written.
        """
        from advisor.tui.screens.files import design_files

        self._must_export = must_export
        if self.work is not None and self.opening.export_target is not None:
            self._export_notes = await self.work.confirm_nodes()
        if await design_files.confirm_close(self, self.work):
            if self.work is not None:
                self.work.storage.close_keeping_recovery()
            self.exit(WizardResult())

    # --- the open design ------------------------------------------------------------------------

    def _show_design(self, work: OpenDesign, view: str = "decide", question: str = "") -> None:
        """Make ``work`` the open design and show its screen."""
        from advisor.tui.screens.design import DesignScreen

        self.work = work
        # A read-only session overwrites nothing, and says so.
        work.storage.may_overwrite = self.opening.read_only or work.origin in self._designs.copies
        work.ask_whether_created = partial(self._ask_whether_created, work)
        work.announce_defaults()
        self._rollouts.append((work.design.name, work.original.rollouts))
        work.changed.subscribe(self, self._schedule_autosave)
        self.push_screen(self._prepare_screen(DesignScreen(work, self.opening, view, question)))

    def _show_requested_design(self, work: OpenDesign) -> None:
        self._show_design(work)
        self.run_worker(self._ask_about_folder(work), group="dialog", exclusive=True)

    async def _ask_whether_created(self, work: OpenDesign, folder: LinkedFolder) -> bool:
        from advisor.tui.screens.files.folder_questions import ask_whether_created

        return await ask_whether_created(self, work, folder)

    async def _ask_about_folder(self, work: OpenDesign) -> None:
        """Ask whether an opened draft was deployed, or offer the folder that a design is behind."""
        if work.storage.export_folder and work.design.origin.exists:
            from advisor.tui.screens.files.folder_questions import ask_about_draft

            if await ask_about_draft(work):
                await self.run_action("screen.view('export')")
        elif work.is_saved and (folder := work.storage.find_folder()) and folder.is_newer:
            from advisor.tui.screens.files.folder_questions import offer_newer_folder

            await offer_newer_folder(self, work, folder)

    def _open_new_design(self, chosen: NewDesign) -> None:
        from advisor.decisions.patches.placeholders import lacks_subnets
        from advisor.tui.editing.open_design import OpenDesign

        work = OpenDesign(self, self.opening, chosen.design, saved=False, defaults=chosen.defaults)
        # The Region is already answered, so the decisions begin with the number of AZs.
        self._show_design(work, "export" if chosen.skip_to_export else "decide", "zone-count")
        if lacks_subnets(work.design):  # only its VPC ID was typed
            from advisor.tui.screens.decide.prompts import prompt_for_subnets

            self.run_worker(prompt_for_subnets(self, work), group="dialog", exclusive=True)

    def _schedule_autosave(self, _: object) -> None:
        if self._autosave is None:
            self._autosave = self.set_timer(_AUTOSAVE_SECONDS, self._write_autosave)

    def _write_autosave(self) -> None:
        self._autosave = None
        if self.work is None:
            return
        try:
            self.work.storage.write_recovery_file()
        except AdvisorError as problem:
            self.notify(
                f"{problem.message} Press s to save your work.", severity="error", markup=False
            )

    @in_background(exclusive=True, group="dialog")
    async def action_save(self) -> None:
        """Save the design."""
        from advisor.tui.screens.files import design_files

        if self.work is not None:
            choice = await design_files.ask_before_overwriting(self, self.work)
            if choice == design_files.SAVE_COPY.id:
                await self._duplicate()
            elif choice == design_files.SAVE.id:
                await design_files.save(self, self.work)

    @in_background(exclusive=True, group="dialog")
    async def action_save_as(self) -> None:
        """Save the design under another name."""
        from advisor.tui.screens.files import design_files

        if self.work is not None:
            await design_files.save_as(self, self.work)

    @in_background(exclusive=True, group="dialog")
    async def action_duplicate(self) -> None:
        """Save a copy of the design, and continue in it."""
        await self._duplicate()

    async def _duplicate(self) -> None:
        from advisor.tui.screens.files.saved_designs import duplicate_open

        # The copy is opened again, so that no undo gives it the cluster name of the original.
        work = self.work
        if work and (name := await duplicate_open(self, self._designs, self.opening, work)):
            await self._switch_to(name)

    @in_background(exclusive=True, group="dialog")
    async def action_sibling(self) -> None:
        """Derive staging or development from the design, and continue in it."""
        from advisor.tui.screens.files.sibling_form import add_sibling

        if self.work and (name := await add_sibling(self, self._designs, self.opening, self.work)):
            await self._switch_to(name)

    def on_jump_wanted(self, event: JumpWanted) -> None:
        """Return to the design screen and open the question for a field."""
        from advisor.tui.screens.design import DesignScreen

        below = next((each for each in self.screen_stack if isinstance(each, DesignScreen)), None)
        if below is not None:
            self.pop_screen()
            below.jump(event.path)

    # --- opening and comparing ------------------------------------------------------------------

    @in_background(exclusive=True, group="dialog")
    async def action_home(self) -> None:
        """Return to the start screen after prompting about unsaved changes."""
        from advisor.tui.screens.start.screen import StartScreen

        if (work := self.work) is None or not await self._close():
            return
        if isinstance(self.screen, StartScreen):
            self.screen.fill(work.origin)
            search_clusters(self, self.opening)  # a folder may have been written or edited
        elif len(self.screen_stack) == 1:
            self._show_start(work.origin)

    async def _close(self) -> bool:
        """Close the design after prompting about unsaved changes. Return False if cancelled."""
        from advisor.tui.screens.files import design_files

        if self.work is not None:
            if not await design_files.confirm_close(self, self.work):
                return False
            self.work.storage.close_keeping_recovery()
            self.work, self._input_notes = None, ()
            await self.pop_screen()
        return True

    @in_background(exclusive=True, group="dialog")
    async def on_design_wanted(self, event: DesignWanted) -> None:
        """Open the design that was selected on the comparison screen."""
        await self.pop_screen()
        if event.item is not None:
            await self._switch_to(event.item)
        elif event.answer is not None and self.work is not None:
            decision, value, _ = event.answer
            try:
                await self.work.answer(decision, value)
            except AdvisorError as problem:
                self.notify(problem.message, severity="warning", markup=False)
            else:
                self.notify("This is the variant, not saved yet. To go back, press u.")

    async def _switch_to(self, item: StartItem | str) -> None:
        """Close the design, and open a listed one or the saved design of that name."""
        from advisor.tui.start_items import StartItem, StartItemKind

        if await self._close():
            if isinstance(item, str):
                item = StartItem(StartItemKind.SAVED, item, "")
            await self._open_item(item)
            if len(self.screen_stack) == 1:  # it could not be opened
                self._show_start()

    async def _open_item(self, item: StartItem) -> None:
        from advisor.tui.editing.open_design import OpenDesign

        if recovery := item.recovery:
            title = "the unsaved work"
            await self._open(title, lambda: OpenDesign.from_recovery(self, self.opening, recovery))
        else:
            await self._open(item.name, lambda: self._open_source(item.load(self.opening)))

    @in_background(exclusive=True, group="dialog")
    async def action_open_file(self) -> None:
        """Ask for a path and open it."""
        from advisor.tui.screens.files import design_files

        source = await design_files.ask_for_file(self, self.opening.load)
        if source is not None:
            await self._open(source.design.name, lambda: self._open_source(source))

    @in_background(exclusive=True, group="dialog")
    async def on_start_chosen(self, event: StartChosen) -> None:
        """Open what was chosen on the start screen."""
        from advisor.tui.start_items import StartItemKind

        item = event.item
        if item.origin is StartItemKind.PROPOSE:
            self.call_later(self._show_questions)  # the next key waits for the app's own queue
        elif item.origin is StartItemKind.FILE:
            self.action_open_file()
        elif item.origin is StartItemKind.COMPARE:
            self.action_compare()
        else:
            await self._open_item(item)
            if event.is_duplicated:
                await self._duplicate()

    def _open_source(self, source: LoadedDesign) -> OpenDesign:
        from advisor.model.design_gaps import list_input_gaps
        from advisor.report.wording.gaps import describe_gaps
        from advisor.tui.editing.open_design import OpenDesign

        self._input_notes = (*source.warnings, *describe_gaps(list_input_gaps(source.design)))
        if self._input_notes:
            text = _summarize_notes(self._input_notes)
            self.notify(text, severity="warning", timeout=10, markup=False)
        return OpenDesign.from_source(self, self.opening, source)

    def action_input_notes(self) -> None:
        """Show the warnings from opening the design, and what was not read."""
        from advisor.tui.screens.dialogs import Reading

        text = "\n\n".join(self._input_notes) or "Opening this design caused no warnings."
        self.push_screen(Reading("Notes on the input", Content(text)))

    async def _open(self, name: str, work: Callable[[], OpenDesign]) -> None:
        """Open a design, or show an error dialog if that fails."""
        try:
            self._show_design(opened := work())
            await self._ask_about_folder(opened)
            wanted = self.opening.export_tool
            if wanted is not None and opened.export_target != wanted:
                from advisor.tui.screens.decide.tool_switch import settle_export_tool

                await settle_export_tool(self, opened, wanted)
        except AdvisorError as problem:
            from advisor.tui.screens.dialogs import show_error_dialog

            await show_error_dialog(self, f"Cannot open {name}", problem)

    @in_background(exclusive=True, group="dialog")
    async def action_compare(self, first: StartItem | None = None) -> None:
        """Choose designs, and show them beside the open design or beside ``first``."""
        from advisor.tui.screens.compare.design_picker import choose_designs
        from advisor.tui.screens.compare.screen import CompareScreen

        clusters = await self._find_clusters()
        self.clear_notifications()  # the one for a save would cover the list
        screen = await choose_designs(
            self, self.opening, self.work, first, clusters, self._designs.originals
        )
        if screen is not None:
            if isinstance(self.screen, CompareScreen):
                await self.pop_screen()
            await self.push_screen(self._prepare_screen(screen))

    async def _find_clusters(self) -> Sequence[LocalCluster]:
        """Return the start screen's clusters. An open design may have written more folders."""
        from advisor.tui.screens.start.screen import StartScreen

        start = next((each for each in self.screen_stack if isinstance(each, StartScreen)), None)
        if self.work is None and start is not None and start.clusters:
            return start.clusters
        async with self.hold_input():
            return await wait_for_clusters(self.opening)

    # --- prices ---------------------------------------------------------------------------------

    @in_background(exclusive=True, group="dialog")
    async def action_refresh_prices(self) -> None:
        """Refresh prices for the design's region from AWS and re-evaluate the design."""
        from advisor.tui.screens.prices import RefreshDialog

        if self.work is None:
            return
        if self.opening.read_only:
            self.notify("Cannot refresh prices in read-only mode.", severity="warning")
            return
        region = self.work.design.placement.region
        if await self.push_screen_wait(RefreshDialog(region)) and self.opening.reload is not None:
            self.opening.catalog, self.opening.evaluator = self.opening.reload()
            self.work.set_evaluator(self.opening.evaluator, self.opening.catalog)

    # --- help and commands ----------------------------------------------------------------------

    def action_keys(self) -> None:
        """Show the keys of this screen."""
        from advisor.tui.screens.help import build_help_dialog

        self.push_screen(build_help_dialog(self.screen, None))

    def get_system_commands(self, screen: Screen[Any]) -> Iterable[SystemCommand]:
        """Yield the actions that the search lists."""
        from advisor.tui.screens.design import DesignScreen
        from advisor.tui.screens.help import list_palette_commands

        yield from list_palette_commands(self, screen)
        if isinstance(screen, DesignScreen):
            from advisor.tui.application.view_commands import list_inactive_view_commands

            yield from list_inactive_view_commands(screen)


def _lacks_layout(node: DOMNode | None) -> bool:
    return isinstance(node, Widget) and not node.scrollable_content_region


def _summarize_notes(notes: Sequence[str]) -> str:
    """Fit ``notes`` into one small toast, because one for each can cover the screen."""
    if len(notes) == 1 and len(notes[0]) <= _MAX_NOTE_LENGTH:
        return notes[0]
    first = textwrap.shorten(notes[0], _MAX_NOTE_LENGTH, placeholder="…")
    rest = f"all {len(notes)} notes" if notes[1:] else "the rest"
    return f"{first}\nFor {rest}, press / and choose Notes on the input."
