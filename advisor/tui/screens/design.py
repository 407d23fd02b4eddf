"""The main screen: the frame around the views, and navigation between views and steps."""

from __future__ import annotations

from asyncio import Handle
from pathlib import Path
from time import monotonic
from typing import TYPE_CHECKING, ClassVar, Final

from textual import events
from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType

from advisor import decisions
from advisor.decisions import Step
from advisor.errors import AdvisorError
from advisor.report.wording.effects import list_effect_phrases
from advisor.session import EditedQuestion, Session, compute_effect
from advisor.store.records import POSITION_RECORD, read_record, write_record
from advisor.tui import messages
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.questions.navigation import DECIDE, STEP_ORDER, NavigationState
from advisor.tui.questions.node_groups import get_selected_node_group
from advisor.tui.questions.step_questions import list_route_steps
from advisor.tui.rendering.header_line import DesignStatus, HeaderFigures
from advisor.tui.rendering.platform_line import format_platform_line
from advisor.tui.rendering.problem_marks import render_problem_counts
from advisor.tui.screens.decide.view import DecideView
from advisor.tui.screens.view_switcher import ViewSwitcher
from advisor.tui.small_terminal import (
    WizardScreen,
    is_terminal_too_small,
)
from advisor.tui.threads.timers import call_after
from advisor.tui.unbound import declare_action
from advisor.tui.widgets.answer_list import ANSWERS_OPEN
from advisor.tui.widgets.frame import VIEW_KEYS, VIEWS, DesignHeader
from advisor.tui.widgets.question_pane import QuestionPane

if TYPE_CHECKING:
    from advisor.tui import WizardContext
    from advisor.tui.editing.file_watch import FileWatch
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.questions.field_lookup import QuestionLocation
    from advisor.tui.screens.problems.view import ProblemsView
    from advisor.tui.widgets.preview_picture import PreviewPicture

_AT_ONCE_SECONDS: Final = 0.001
"""A minimal delay that lets the triggering key finish processing first."""
_DEBOUNCE_SECONDS: Final = 0.03
_BURST_SECONDS: Final = 0.1
_EFFECT_SECONDS: Final = 4
_DESCRIPTIVE_FIELDS: Final = ("name", "title", "story", "sources")
"""Fields that saving changes, which has no effect to report."""
_PROBLEMS: Final = "problems"
_EXPORT: Final = "export"


class DesignScreen(WizardScreen[None]):
    """The screen for editing one design and viewing its evaluation."""

    # Textual would parse every stylesheet again for the first dialog.
    CSS_PATH: ClassVar = ["design.tcss", "dialogs.tcss"]
    AUTO_FOCUS = ""
    BLANK = True

    BINDINGS: ClassVar[list[BindingType]] = [
        *(
            Binding(VIEW_KEYS[view], f"view('{view}')", title, show=False, id=f"view.{view}")
            for view, title in VIEWS.items()
        ),
        Binding("escape", "back", "Back", show=False, key_display="Esc", id="view.back"),
        Binding("left", "answers", "Answers", show=False, id="design.steps"),
        Binding("left_square_bracket", "step(-1)", "Previous step", show=False, id="step.previous"),
        Binding("right_square_bracket", "step(1)", "Next step", show=False, id="step.next"),
        Binding("m", "more", "Show more or fewer questions", show=False, id="design.more"),
        Binding("a", "scenarios", "All scenarios", show=False, id="design.scenarios"),
        Binding("f", "fit_budget", "Fit the budget again", show=False, id="design.fit_budget"),
        Binding("slash", "find", "Find", key_display="/", id="design.find"),
        Binding("u", "undo", "Undo", id="design.undo"),
        Binding("r", "redo", "Redo", show=False, id="design.redo"),
        Binding("w", "write", "Write", show=False, id="export.write"),
        Binding("s", "store('save')", "Save", id="design.save"),
        Binding("d", "store('duplicate')", "Duplicate", show=False, id="design.duplicate"),
        Binding("c", "app.compare", "Compare", id="design.compare"),
        Binding("o", "app.home", "Open another design", show=False, id="design.home"),
        Binding("question_mark", "explain", "Help", id="design.help"),
        Binding("q", "app.leave", "Quit", id="design.quit"),
        declare_action("add_group", "Add a node group (general, Spot, GPU)", "design.add_group"),
        declare_action("pool", "Next node group", "design.pool"),
        declare_action("resize", "Resize nodes", "design.resize"),
        declare_action("app.sibling", "Add staging or development", "design.sibling"),
        declare_action("app.save_as", "Save as", "design.save_as"),
        declare_action("save_defaults", "Save as defaults", "design.save_defaults"),
        declare_action("app.refresh_prices", "Refresh prices", "design.refresh_prices"),
        declare_action("app.input_notes", "Notes on the input", "design.input_notes"),
        declare_action("upgrade", "Kubernetes upgrade plan", "design.upgrade"),
        declare_action("enlarge", "Toggle full screen", "design.enlarge"),
        declare_action("edit", "Edit in $EDITOR", "design.edit"),
    ]

    def __init__(
        self, work: OpenDesign, opening: WizardContext, view: str = DECIDE, question: str = ""
    ) -> None:
        """Create the screen, which opens on ``view``, or on the ``question`` with that ID."""
        super().__init__()
        self.work = work
        self.look = NavigationState(view=view)
        self.shown = work.quick_evaluation
        """The evaluation on screen, which can briefly lag behind the design during input."""
        self._evaluated = self.shown
        self._watch: FileWatch | None = None
        self._opening = opening
        self._first_question = question
        self._timer: Handle | None = None
        self._drawn_at = 0.0
        self._can_resize = False
        self._counted: messages.ProblemsCounted | None = None
        self._position: tuple[Path, dict[str, str]] | None = None
        self._header = DesignHeader(HeaderFigures(self.shown))
        self._decide = DecideView(work, opening, self.look, self._header)
        self.views = ViewSwitcher(work, opening)

    def compose_body(self) -> ComposeResult:
        """Create the header and the views."""
        yield self._header
        with self.views:
            yield self._decide

    def on_mount(self) -> None:
        """Subscribe to design changes and draw the initial view."""
        self.work.changed.subscribe(self, self._design_changed)
        if self.work.cluster:
            from advisor.tui.editing.file_watch import FileWatch  # not needed for a design

            self._watch = FileWatch(self, self.work, self.work.cluster)
            self._watch.request_preview()
        if self.work.original.imported is not None and not self.work.origin:
            self.action_view(_PROBLEMS)
            needs_environment = self._opening.needs_environment
            if needs_environment and needs_environment(self.work.design):
                self._ask_for_environment()
        elif self.look.view != DECIDE:
            self.action_view(self.look.view)
        elif self._first_question:
            self.open_question(self._first_question)
        else:
            self._resume()

    @in_background(exclusive=True, group="dialog")
    async def _ask_for_environment(self) -> None:
        from advisor.tui.screens.environment import ask_for_environment

        await ask_for_environment(self.app, self.work)
        # The findings that it reveals are no effect of an edit.
        self.shown = self._evaluated = self.work.evaluation

    def _resume(self) -> None:
        """Open the question and the tab at which the design was left."""
        work, store = self.work, self._opening.store
        record = (
            read_record(store, POSITION_RECORD, work.storage.position_key)
            if work.storage.is_resumed
            else {}
        )
        self._draw(self.look.restore_position(record) or None)
        self._decide.take_focus()
        if (view := record.get("view", DECIDE)) in VIEWS and view != DECIDE:
            self.action_view(view)

    def _remember_position(self) -> None:
        """Record where the user is. An unedited preset or import has nothing to come back to."""
        work, question = self.work, self._pane.current
        if self._opening.read_only or (work.is_saved and not work.origin):
            return
        position = (
            work.storage.position_key,
            self.look.describe_position(question.key if question else ""),
        )
        if position != self._position:
            self._position = position
            write_record(self._opening.store, POSITION_RECORD, *position)

    def on_focused(self, event: messages.Focused) -> None:
        """Remember the question that is now open."""
        event.stop()
        self._remember_position()

    def on_unmount(self) -> None:
        """Remember the position under the name that the design got while quitting."""
        self._remember_position()

    async def action_store(self, action: str) -> None:
        """Save or duplicate. A preview ends first, so that the total is the one that is stored."""
        self._pane.move_to_answer()
        await self.app.run_action(action)

    def on_screen_resume(self, event: events.ScreenResume) -> None:
        """Skip the redundant style refresh before the first layout."""
        if not self.outer_size:
            event.refresh_styles = False

    @property
    def _pane(self) -> QuestionPane:
        return self._decide.pane

    @property
    def _problems(self) -> ProblemsView | None:
        """The Problems view, if it is on screen."""
        return self.views.problems if self.look.view == _PROBLEMS else None

    @property
    def _picture(self) -> PreviewPicture | None:
        """The picture on screen in which an AZ can fail."""
        view = self._decide if self.look.view == DECIDE else self._problems
        return view.picture if view else None

    @property
    def action_labels(self) -> dict[str, str]:
        """The keys that the footer shows only at times, such as that of the next tab."""
        views = list(VIEWS)
        following = views[(views.index(self.look.view) + 1) % len(views)]
        labels = {f"view('{following}')": VIEWS[following]}
        if self.work.cluster:
            labels["write"] = "Write"
        if self._picture and self._picture.has_failure:
            labels["back"] = "Restore AZ"
        elif self._pane.origin:
            labels["back"] = f"Back to {self._pane.origin}"
        budget = self.shown.design.goals.monthly_budget_usd
        if budget is not None and self.shown.bill.total > budget:
            labels["fit_budget"] = "Fit budget"
        return labels

    def list_minor_keys(self) -> tuple[str, ...]:
        """An opened cluster is written to its files, so Save matters less than for a design."""
        tabs = (f"view.{view}" for view in VIEWS)
        save = ("design.save",) if self.work.cluster else ()
        return (
            *save,
            "design.scenarios",
            "design.compare",
            "question.fail_zone",
            *tabs,
            "design.find",
            "design.undo",
        )

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Return True to enable an action, False to hide it or None to show it disabled."""
        if action in ("step", "more", "pool", "answers") and self.look.view != DECIDE:
            return False
        if action == "back":
            return (
                self.look.view != DECIDE
                or self._decide.picture.has_failure
                or bool(self._pane.origin)
            )
        if action == "fail_zone":
            return self.look.view != DECIDE or self._decide.has_picture
        if action == "fit_budget":
            return self.work.session.can_fit_budget
        if action == "resize":
            return self._can_resize
        if action == "view":
            return parameters != (self.look.view,)
        if action == "undo":
            return bool(self.work.session.undo_label) or None
        if action == "redo":
            return bool(self.work.session.redo_label) or None
        return True

    # --- what changed ---------------------------------------------------------------------------

    def _design_changed(self, _: object) -> None:
        """Schedule a redraw, immediately for a single edit and debounced for a burst."""
        if self._watch:
            self._watch.request_preview()
        if self._timer is None:
            in_burst = monotonic() - self._drawn_at < _BURST_SECONDS
            pause = _DEBOUNCE_SECONDS if in_burst else _AT_ONCE_SECONDS
            self._timer = call_after(self, pause, self._show_change)

    def on_key(self) -> None:
        """Refresh stale questions so that a typed-ahead key acts on the current answers."""
        if self.shown is not self.work.quick_evaluation and self.look.view == DECIDE:
            self._decide.draw()

    @property
    def is_preparing(self) -> bool:
        """Whether the Export page is on screen, and waits for its rows."""
        export = self.views.export
        return self.look.view == _EXPORT and export is not None and export.is_preparing

    def must_hold_key(self, key: events.Key) -> bool:
        """Until the Export page has its rows, hold every key that does not open another tab."""
        if not self.is_preparing:
            return False
        active = self.active_bindings.get(key.key)
        return active is None or not active.binding.action.startswith("view(")

    def _show_change(self) -> None:
        self._timer = None
        self._drawn_at = monotonic()
        before, self.shown = self._evaluated, self.work.quick_evaluation
        if self.work.is_evaluated:
            self._evaluated = self.shown
        else:  # the files may not take the edit, so its effect is not known yet
            before, self.look.change = self.shown, ()
        texts = {field: getattr(self.shown.design, field) for field in _DESCRIPTIVE_FIELDS}
        if before.design.model_copy(update=texts) != self.shown.design:
            self.look.change = tuple(list_effect_phrases(compute_effect(before, self.shown)))
            if self._problems and self.look.change:  # a narrow header has no room for them
                self.notify(" · ".join(self.look.change), timeout=_EFFECT_SECONDS, markup=False)
        self._draw()
        self._offer_resize()

    # --- drawing ---------------------------------------------------------------------------------

    def _draw(self, question: str | None = None) -> None:
        """Redraw all parts of the screen in one batch, with the ``question`` of that key open."""
        with self.app.batch_update():
            self._draw_header()
            if self.look.view == DECIDE:
                self._decide.draw(question)
            self.views.show(self.look.view, self.shown)
        self.refresh_bindings()
        self._remember_position()

    def _draw_header(self) -> None:
        design = self.work.design
        is_preset = self.work.made_from == "preset"
        keeps_tool = design.provisioner.tool is self.work.opened.provisioner.tool
        about = format_platform_line(design, has_preset_tool=is_preset and keeps_tool)
        storage = self.work.storage
        status = DesignStatus(storage.label, storage.save_status, storage.alert, about)
        counts = render_problem_counts(self._decide.overview.problems)
        # The Problems view counts again after an edit, so its last figure does not flicker.
        if self._counted and (self._counted.evaluation is self.shown or self._problems):
            counts = render_problem_counts(self._counted.problems)
        self._header.show(status, self.look.view, {_PROBLEMS: counts})
        # The other tabs name what the total excludes beside its parts.
        is_alone = self.look.view == _EXPORT
        self._header.show_figures(
            HeaderFigures(self.shown, change=self.look.change, names_exclusions=is_alone)
        )

    def on_problems_counted(self, event: messages.ProblemsCounted) -> None:
        """Show the number of problems in their tab."""
        event.stop()
        self._counted = event
        self._draw_header()

    # --- edits ----------------------------------------------------------------------------------

    def action_undo(self) -> None:
        """Undo the last edit."""
        question = self.work.session.undo_question
        self._notify_history_change(self.work.undo(), "Undone")
        self._show_edited_question(question)

    def action_redo(self) -> None:
        """Redo the last undone edit."""
        question = self.work.session.redo_question
        self._notify_history_change(self.work.redo(), "Redone")
        self._show_edited_question(question)

    def _show_edited_question(self, edited: EditedQuestion | None) -> None:
        """Open the question whose answer has changed. The other tabs show the change themselves."""
        if edited is None or self.look.view != DECIDE:
            return
        from advisor.tui.questions.field_lookup import (
            locate_edited_question,  # the first paint needs none
        )

        found = locate_edited_question(edited, self.work.design, self.look.sight.pool)
        if found is None:
            return
        is_open = self._pane.current is not None and self._pane.current.key == found.key
        if is_open:
            self._draw()
        else:
            self._open_location(found)
            if (question := self._pane.current) and question.is_text and not question.is_address:
                self.set_focus(self._pane)  # the input would take the next undo as text
        self._pane.move_to_answer()

    def _notify_history_change(self, label: str, what: str) -> None:
        if label:
            self.app.clear_notifications()  # repeated undos would fill the screen
            self.notify(f"{what}: {label}", timeout=3, markup=False)
        else:
            self.notify("There is nothing to undo or redo.", timeout=2)

    def _offer_resize(self) -> None:
        """Offer new node counts if the workload of a stored design has changed."""
        offer = self.work.session.resize_offer
        if offer is not None and not self._can_resize and self.is_active:  # or a dialog asks
            text = (
                f"It needs {offer.node_count} worker nodes, at {offer.cost_text}/month. "
                "Press / and choose Resize nodes."
            )
            self.notify(text, title="The nodes no longer match the workload", timeout=10)
        if self._can_resize != (offer is not None):
            self._can_resize = offer is not None
            self.refresh_bindings()

    @in_background()
    async def action_resize(self) -> None:
        """Resize the nodes for the changed workload."""
        try:
            await self.work.settle_folder()
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)
        else:
            self.work.accept_resize()

    @in_background()
    async def action_fit_budget(self) -> None:
        """Choose again what the design gives up for its budget."""
        self.app.clear_notifications()
        try:
            has_changed = await self.work.edit(Session.prepare_fit, "Fit the budget")
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)
            return
        budget = self.work.design.goals.monthly_budget_usd
        if budget is not None and self.work.evaluation.bill.total > budget:
            text = "The budget is still missed. Problems lists any other answers that meet it."
            self.notify(text, severity="warning")
        elif not has_changed:
            self.notify("The design already fits the budget.")

    def action_pool(self) -> None:
        """Select the next node group."""
        self._decide.select_next_node_group()

    def action_add_group(self) -> None:
        """Ask for the purpose of a new node group."""
        self._decide.add_node_group()

    def action_save_defaults(self) -> None:
        """Save the roles, the tags and the account as the user's defaults for new designs."""
        from advisor.tui.screens.decide.company_editor import (
            save_as_defaults,  # few sessions ask for it
        )

        save_as_defaults(self, self.work, self._opening)

    def action_scenarios(self) -> None:
        """Show every failure scenario, with the downtime estimate."""
        from advisor.tui.screens.scenarios import ScenariosScreen  # the first paint needs none

        self.app.push_screen(ScenariosScreen(self.work.evaluation))

    def action_write(self) -> None:
        """Go to Export. For an existing cluster, also ask whether to apply the changes."""
        is_ready = self.look.view == _EXPORT or self.work.original.source is not None
        self.action_view(_EXPORT)
        if is_ready:
            self.call_after_refresh(self.app.run_action, "write", self.query_one(f"#{_EXPORT}"))

    # --- navigation ------------------------------------------------------------------------------

    def go_to(self, step: Step, key: str = "") -> None:
        """Show ``step``, with the question ``key`` open."""
        if step != self.look.step:
            self.look.change = ()  # the edited question is no longer visible
        self.look.step, self.look.view = step, DECIDE
        if key:  # it may be off the route
            self.look.sight = self.look.sight._replace(pinned=key.partition("@")[0])
        self._draw(key)

    def open_question(self, decision_id: str) -> None:
        """Open a question by its ID, which must be offered for the design."""
        offered = decisions.list_wizard_decisions(self.work.design)
        decision = next(each for each in offered if each.id == decision_id)
        group = get_selected_node_group(self.work.design, self.look.sight.pool)
        self.go_to(
            decision.wizard_step,
            f"{decision_id}@{group.name}" if decision.pool and group else decision_id,
        )
        self._pane.take_focus()

    def jump(self, path: str) -> None:
        """Open the question that sets the field ``path``, or offer the editor if there is none."""
        from advisor.tui.questions.field_lookup import locate_question  # the first paint needs none

        if path == "provisioner.tool":
            self.action_view(_EXPORT)
            self.call_after_refresh(
                self.views.select_row, _EXPORT, f"tool-{self.work.design.provisioner.tool}"
            )
            return
        (path,) = self.work.translate_changes({path: None})
        found = locate_question(path, self.work.design, self.look.sight.pool)
        if found is None:
            self.action_edit(path)
        else:
            self._open_location(found)

    def _open_location(self, found: QuestionLocation) -> None:
        self.look.sight = self.look.sight._replace(pool=found.pool or self.look.sight.pool)
        self.go_to(found.step, found.key)
        self._pane.take_focus()

    def on_jump_wanted(self, event: messages.JumpWanted) -> None:
        """Open the question that decides a field, as a detour from the current tab."""
        event.stop()
        origin = self.look.view
        self.jump(event.path)
        if event.rule and self.look.view == DECIDE:
            self.run_worker(self._decide.answers.point_at_fix(event.rule))
        self._offer_return(origin)

    def on_part_chosen(self, event: messages.PartChosen) -> None:
        """Open the question that decides a part of the picture."""
        event.stop()
        origin = self.look.view
        self._open_location(event.location)
        self._offer_return(origin)

    def _offer_return(self, origin: str) -> None:
        if self.look.view == DECIDE != origin:
            self._pane.origin = VIEWS[origin]
            self.refresh_bindings()

    def action_find(self) -> None:
        """Open the search dialog and go to the selected result."""
        from advisor.tui.screens.find import FindScreen
        from advisor.tui.search_items import SearchItem, build_search_index

        def go(item: SearchItem | None) -> None:
            if item is None:
                return
            if item.run is not None:
                item.run()
            elif item.view:
                self.action_view(item.view)
                self.call_after_refresh(self.views.select_row, item.view, item.row)
            elif item.question and item.question.decision is decisions.ZONE_COUNT:
                self.open_question(item.question.key)  # it shares its field with the AZ list
            elif item.path:
                self.jump(item.path)

        keys = self.app.get_system_commands(self)
        index = build_search_index(
            self.shown, self._opening.catalog, self._opening.rules, keys, self.look.sight.pool
        )
        self.app.push_screen(FindScreen(index, self.work.thread_session), go)

    def on_answer_row_chosen(self, event: messages.AnswerRowChosen) -> None:
        """Open the question of a row in the list of answers."""
        event.stop()
        row = event.row
        if row.section is None:
            self.action_more()
            return
        self.go_to(row.section.step, row.key or self._decide.find_first_key(row.section))
        if event.enter:
            self.remove_class(ANSWERS_OPEN)
            self._pane.take_focus()

    def on_step_left(self, event: messages.StepLeft) -> None:
        """Continue to the first question of the next step, or the last of the previous one."""
        event.stop()
        before = self.look.step
        if event.direction > 0:
            self.views.preload_export()
        self.action_step(event.direction, skips=event.skips)
        if event.direction < 0 and self.look.step != before:
            self._pane.action_edge(1)

    def action_step(self, direction: int, *, skips: bool = False) -> None:
        """Go to the next or previous step that has questions, or to Export after the last."""
        asked = list_route_steps(self.work.design, self.look.sight)
        position = STEP_ORDER.index(self.look.step) + direction
        while 0 <= position < len(STEP_ORDER):
            step = STEP_ORDER[position]
            if step in asked and self._has_questions(step):
                key = self._decide.find_first_stop(step) if skips else ""
                if key is not None:
                    self.go_to(step, key)
                    return
            position += direction
        if direction > 0:
            self.action_view(_EXPORT)

    def _has_questions(self, step: Step) -> bool:
        """Return False for the Review step, unless its optional title and rationale are wanted."""
        return step is not Step.REVIEW or self.look.sight.everything

    def on_view_chosen(self, event: messages.ViewChosen) -> None:
        """Switch to the clicked tab."""
        event.stop()
        self.action_view(event.view)

    def action_view(self, view: str) -> None:
        """Show another view of the design."""
        self.look.view, self._pane.origin = view, ""
        self._draw()
        self.call_after_refresh(self.take_focus)  # a view that is new has no list to focus yet

    def action_back(self) -> None:
        """End a simulated failure. Or else, go from a question to its origin, or to Design."""
        if self._picture and self._picture.has_failure:
            self._picture.restore_zones()
            self.refresh_bindings()
        elif self.look.view == DECIDE:
            self.action_return()
        else:
            self.action_view(DECIDE)

    def action_return(self) -> None:
        """Return to the tab that opened the active question."""
        for view in (view for view, title in VIEWS.items() if title == self._pane.origin):
            self.action_view(view)

    def action_fail_zone(self) -> None:
        """Fail the next AZ in the picture."""
        if self._picture:
            self._picture.fail_next_zone()
            self.refresh_bindings()

    def take_focus(self) -> None:
        """Focus the current view."""
        if self.look.view == DECIDE:
            self._decide.take_focus()
        else:
            self.views.focus_view()

    def action_enlarge(self) -> None:
        """Toggle full-screen mode for the current view."""
        self.toggle_class("-enlarged")
        self._draw()
        self.call_after_refresh(self.take_focus)

    def action_answers(self) -> None:
        """Move the focus to the list of answers."""
        self._decide.overview.widget.open()

    def action_more(self) -> None:
        """Toggle the advanced questions."""
        self.look.sight = self.look.sight._replace(everything=not self.look.sight.everything)
        self._decide.draw()

    @in_background(exclusive=True, group="dialog")
    async def action_edit(self, path: str = "") -> None:
        """Edit the design in the user's editor. ``path`` is a field that has no question."""
        from advisor.tui.screens.editor import edit_design_file  # few sessions ask for it

        await edit_design_file(self.app, self.work, path, read_only=self._opening.read_only)

    def action_upgrade(self) -> None:
        """Show the Kubernetes upgrade plan."""
        from advisor.tui.screens.upgrade_plan import (
            build_upgrade_plan_dialog,  # few sessions ask for it
        )

        target = self._problems.upgrade_target if self._problems else None
        self.app.push_screen(build_upgrade_plan_dialog(self.work, self._opening, target))

    def action_explain(self) -> None:
        """Show help for the active question or problem, and the keys."""
        from advisor.tui.screens.help import (
            build_help_dialog,
            render_export_help,
            render_mark_legend,
            render_question_help,
        )

        topic = None
        if self._problems:
            topic = self._problems.describe_current()
        elif self.look.view == _EXPORT:
            topic = "Export", render_export_help()
        elif self.look.view == DECIDE and (question := self._pane.current):
            text = render_question_help(question, self._pane.state.previews)
            topic = question.title, text + "\n\n" + render_mark_legend()
        is_hidden = is_terminal_too_small(self)
        self.app.push_screen(build_help_dialog(self, None if is_hidden else topic))
