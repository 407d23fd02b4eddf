"""The Problems view: one list, worst first, and a preview of the fix under the cursor."""

from __future__ import annotations

from asyncio import Handle
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, ClassVar, Final

from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical
from textual.content import Content
from textual.widgets import Static

from advisor import decisions
from advisor.actions.own_answers import omit_answered_savings
from advisor.actions.problems import Problem, ProblemFix, ProblemKind, iter_problem_lists
from advisor.errors import AdvisorError
from advisor.recommend import list_new_findings
from advisor.rules import Severity
from advisor.savings import SavingsList
from advisor.scenarios import ScenarioId
from advisor.session import Session
from advisor.tui import messages
from advisor.tui.editing.file_fixes import CheckedFix, check_fix_in_file, find_applied_part
from advisor.tui.problems.details import (
    needs_confirmation,
    render_background,
    render_change,
    render_effects,
    render_remedy,
    render_warnings,
)
from advisor.tui.problems.remedies import use_design_remedies
from advisor.tui.problems.rows import (
    ProblemRow,
    RowAction,
    build_problem_rows,
    mark_pending_fix,
)
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.rendering.diffs import name_changed_files, render_diff
from advisor.tui.rendering.problem_marks import render_legend
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.screens.decide.view import Row
from advisor.tui.threads.background import BackgroundSearch, Finished, Result
from advisor.tui.threads.timers import call_after
from advisor.tui.widgets.borders import set_border_title
from advisor.tui.widgets.preview_picture import PreviewPicture
from advisor.tui.widgets.problem_list import ProblemList
from advisor.tui.widgets.scroll_pane import ScrollPane
from advisor.tui.widgets.summary import SummaryPane

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign

_TITLE: Final = "Problems, worst first"
_DIFF_SECONDS: Final = 0.12
"""Editing and reading the files again takes too long to do for every row that the cursor passes."""
_EDITS: Final = (RowAction.FIX, RowAction.INSTRUCT)
_PAGE: Final = 8
_ROWS_PER_CONTEXT_LINE: Final = 12


class ProblemsView(Vertical):
    """Finds the problems in the background, and applies the fix that the user selects."""

    BLANK = True
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("enter", "select", "Fix", show=False, id="problem.fix"),
        Binding("right", "question", "Open the question", show=False, id="problem.question"),
        Binding("x", "waive", "Waive", id="finding.waive"),
        Binding("z", "screen.fail_zone", "Fail an AZ", id="question.fail_zone"),
        Binding("a", "screen.scenarios", "All scenarios", id="design.scenarios"),
        Binding("pagedown", "page(1)", "Next page", show=False, id="list.on"),
        Binding("pageup", "page(-1)", "Previous page", show=False, id="list.back"),
    ]

    def __init__(self, work: OpenDesign, opening: WizardContext) -> None:
        super().__init__(id="problems")
        self._work, self._opening = work, opening
        self.list = ProblemList()
        self.picture = PreviewPicture(work.quick_evaluation, widget_id="fix-picture")
        self._summary = SummaryPane(
            work.quick_evaluation, with_findings=False, with_exclusions=False
        )
        self._text = Static()
        self._change = ScrollPane(self._text, id="change", classes="pane")
        self._searched: Evaluation | None = None
        self._listed: Evaluation | None = None
        """The evaluation that the rows belong to."""
        self._problems: Sequence[Problem] = ()
        self._search: BackgroundSearch | None = None
        self._checked: dict[str, CheckedFix] = {}
        self._timer: Handle | None = None
        self._is_unfolded = False
        self._wanted_rule = self._previewed_row = ""
        self._shown_keys: tuple[str, bool, dict[str, str]] = "", False, {}
        """What the footer says of Enter and the other keys, and whether it offers a waiver."""

    def compose(self) -> ComposeResult:
        """Create the list, the requirements, the picture and the pane with the change."""
        yield Row(self.list, self._summary, id="problem-overview")
        with Row(id="fix-preview"):
            yield self.picture
            yield self._change

    def take_focus(self) -> None:
        """Move the focus to the list."""
        self.screen.set_focus(self.list)

    @property
    def current(self) -> ProblemRow | None:
        """The highlighted row, unless the design has changed since it was listed."""
        return self.list.current if self._listed is self._work.quick_evaluation else None

    @property
    def enter_label(self) -> str:
        """What Enter does on the highlighted row."""
        return row.action.value if (row := self.list.current) else ""

    @property
    def action_labels(self) -> dict[str, str]:
        """The keys that the footer shows, or names otherwise, for the highlighted row."""
        labels = {}
        if (row := self.list.current) and row.path and row.action is not RowAction.QUESTION:
            labels["question"] = "Question"
        if row and row.waiver_rule and (not row.problem or row.problem.kind is ProblemKind.WAIVED):
            labels["waive"] = "Remove the waiver"
        if self._change.display and self._change.has_more:
            labels["page(1)"] = "More"
        return labels

    # --- finding the problems --------------------------------------------------------------------

    def show(self, _evaluation: Evaluation) -> None:
        """Start to find the problems of the open design, if it has changed."""
        evaluation = self._work.quick_evaluation
        if evaluation is self._searched:
            return
        self.on_unmount()
        self._searched = evaluation
        self._checked.clear()
        self.list.border_title = Content.assemble(_TITLE, (" · checking…", f"not bold {MUTED}"))
        self.picture.preview(evaluation, evaluation, "", decisions.Step.WHERE)
        self._summary.show(evaluation)
        if self._work.is_evaluated:  # or else a problem could leave the list, and come back
            self._search = BackgroundSearch(self.post_message, self._prepare_search(evaluation))

    def _prepare_search(
        self, evaluation: Evaluation
    ) -> Callable[[], Iterator[tuple[Evaluation, Sequence[Problem]]]]:
        opening, files, cluster = self._opening, self._work.original.files, self._work.cluster
        if cluster and cluster.preview.write_back:
            files = cluster.preview.write_back.edit.after
        # The wizard's own session is not thread-safe.
        session = self._work.session.copy()
        if not session.resizes_after_edits:
            session = Session(evaluation.design, opening.evaluator, catalog=opening.catalog)
        own_files = files and replace(files, evaluator=session.evaluate)

        def find_savings() -> SavingsList:
            from advisor.actions.editing.edit_inspection import open_edit_inspector

            if (context := opening.build_search_context()) is None:
                return SavingsList()
            inspector = open_edit_inspector(own_files) if own_files else None
            follow = session.preview_edit if session.resizes_after_edits else None
            search = context.search_savings(session.evaluation, inspector=inspector, follow=follow)
            savings = search.find(report_progress=_stop_if_cancelled)
            return omit_answered_savings(savings, self._work.opened)

        def search() -> Iterator[tuple[Evaluation, Sequence[Problem]]]:
            inspect = own_files.inspect_edit if own_files else None
            lists = iter_problem_lists(
                session, evaluation.findings, opening.offer, find_savings, inspect
            )
            return ((evaluation, problems) for problems in lists)

        return search

    def on_unmount(self) -> None:
        """Stop the search."""
        if self._search is not None:
            self._search.stop()
            self._search = None

    def on_result(self, event: Result) -> None:
        """Show the list as far as it is known."""
        event.stop()
        evaluation, problems = event.value
        if evaluation is self._work.quick_evaluation:
            if self._listed is not None and not self._wanted_rule:
                self._wanted_rule = _find_new_error(self._listed, evaluation)
            self._listed, self._problems = evaluation, problems
            self._draw_rows()
            self.post_message(messages.ProblemsCounted(evaluation, problems))

    def on_finished(self, event: Finished) -> None:
        """Say if the list is incomplete."""
        event.stop()
        if event.search is self._search:
            self._search = None
            failure = f" · incomplete: {event.problem.message}" if event.problem else ""
            note = Content.styled(failure, f"not bold {WARNING}") or render_legend(self._problems)
            self.list.border_title = Content(_TITLE) + note

    def select(self, rule: str) -> None:
        """Move the cursor to the row that reports ``rule``, as soon as it is listed."""
        self._wanted_rule = rule
        if self._listed is self._work.quick_evaluation:
            self._draw_rows()

    # --- drawing ---------------------------------------------------------------------------------

    def _draw_rows(self) -> None:
        assert self._listed is not None
        rule, self._wanted_rule = self._wanted_rule, ""
        self._is_unfolded |= any(f.rule == rule for f in self._listed.findings.not_evaluated)
        problems = use_design_remedies(self._problems, self._listed.design, self._opening.rules)
        write_back = self._work.cluster.preview.write_back if self._work.cluster else None
        unconfirmed = write_back.unconfirmed_fixes if write_back else ()
        rows = build_problem_rows(
            problems, self._listed, is_unfolded=self._is_unfolded, unconfirmed=unconfirmed
        )
        rows = [mark_pending_fix(row) if self._is_pending(row) else row for row in rows]
        rows = [
            row._replace(action=RowAction.EXPLAIN) if self._find_obstacle(row) else row
            for row in rows
        ]
        wanted = (row.id for row in rows if any(f.rule == rule for f in row.findings))
        self.list.show(rows, next(wanted, ""))
        self._draw_preview()

    def _is_pending(self, row: ProblemRow) -> bool:
        cluster, fix = self._work.cluster, row.problem.fix if row.problem else None
        return bool(cluster and fix and cluster.is_pending(fix.values))

    def _find_obstacle(self, row: ProblemRow) -> str:
        """Return why the files cannot take the fix of ``row``, once that has been checked."""
        checked = self._checked.get(row.id, CheckedFix())
        return checked.rejection or checked.obstacle

    def on_problem_list_highlighted(self, event: ProblemList.Highlighted) -> None:
        """Preview the fix under the cursor."""
        event.stop()
        self._draw_preview()

    def _draw_preview(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None
        if (row := self.current) is None:
            return
        fix = row.problem.fix if row.problem and row.action in _EDITS else None
        self._draw_picture(row, fix)
        self._draw_change(row, fix)
        keys = self.enter_label, bool(row.waiver_rule), self.action_labels
        if keys != self._shown_keys:
            self._shown_keys = keys
            self.refresh_bindings()
        if fix and self._work.original.files and row.id not in self._checked:
            self._timer = call_after(self, _DIFF_SECONDS, self._check_current_fix)

    def _draw_picture(self, row: ProblemRow, fix: ProblemFix | None) -> None:
        now = self._work.quick_evaluation
        after = fix.effect.evaluations[1] if fix and fix.effect.evaluations else now
        step = (
            decisions.find_step_for_path(row.path, in_wizard=True)
            if row.path
            else decisions.Step.WHERE
        )
        self.picture.preview(now, after, "with the fix", step)
        self._summary.show(after)
        title = "Requirements" if after is now else "Requirements (preview)"
        set_border_title(self._summary, Content(title))
        if row.id != self._previewed_row:
            self._previewed_row = row.id
            self._change.scroll_home(animate=False)
            self.picture.suggest_failure(is_wanted=row.id == f"outage:{ScenarioId.ZONE}")

    def _draw_change(self, row: ProblemRow, fix: ProblemFix | None) -> None:
        checked = self._checked.get(row.id) if fix else None
        if fix:
            title = "Changes"
        else:
            title = "How to fix it" if row.problem else "Rules"
        parts = [self._render_warnings(row), render_change(row)]
        if row.problem and (obstacle := self._find_obstacle(row)):
            parts = [
                Content.styled(obstacle, WARNING),
                render_remedy(row.problem) or render_change(row),
            ]
        elif row.instructions:
            title = "What it takes"
            if checked and checked.diff:
                parts[1] = render_diff(checked.diff, 1)
            parts[:0] = (Content.styled(text, WARNING) for text in row.instructions)
        elif checked and row.problem and checked.diff:
            title = name_changed_files(checked.diff)
            # What the fix does to the running cluster needs the room more.
            rows = _ROWS_PER_CONTEXT_LINE * (2 if checked.notes else 1)
            context = min(3, self._change.size.height // rows)
            parts[1:] = render_diff(checked.diff, context), render_effects(row.problem)
        elif checked and row.problem and self._work.original.files:
            parts.append(render_remedy(row.problem))
        self._change.border_title = Content(title)
        self._text.update(Content("\n\n").join(part for part in parts if part))
        self._change.display = any(parts)

    def _render_warnings(self, row: ProblemRow) -> Content:
        if row.problem is None:
            return Content()
        checked = self._checked.get(row.id, CheckedFix())
        notes = () if row.instructions else (checked.caveat, *checked.notes)
        return render_warnings(row.problem, notes, checked.losses)

    def _is_in_view(self, warnings: Content) -> bool:
        """Return whether the pane with the change, which starts with ``warnings``, shows them."""
        width, height = self._change.scrollable_content_region.size
        return not warnings or (width > 0 and len(warnings.wrap(width)) <= height)

    def on_resize(self) -> None:
        """Fit the diff to the new size."""
        self.call_after_refresh(self._draw_preview)

    def _check_current_fix(self) -> None:
        self._timer = None
        if (row := self.current) and row.problem and row.problem.fix:
            self._check_fix(row, row.problem.fix)
            if self._find_obstacle(row):
                self._draw_rows()
            else:
                self._draw_change(row, row.problem.fix)

    def _check_fix(self, row: ProblemRow, fix: ProblemFix) -> CheckedFix:
        if row.id not in self._checked:
            self._checked[row.id] = check_fix_in_file(self._work, fix)
        return self._checked[row.id]

    # --- keys ------------------------------------------------------------------------------------

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Offer a waiver only for a row with a finding."""
        return action != "waive" or bool((row := self.list.current) and row.waiver_rule)

    def on_problem_list_selected(self, event: ProblemList.Selected) -> None:
        """Treat a second click as Enter."""
        event.stop()
        self.action_select()

    def action_select(self) -> None:
        """Apply the fix, or open what decides the problem."""
        if (row := self.current) is None:
            return
        if row.action is RowAction.FIX and row.problem and row.problem.fix:
            is_accepted = self._accepts_fix(row, row.problem.fix)
            warnings = self._render_warnings(row)
            if is_accepted and (needs_confirmation(row.problem) or not self._is_in_view(warnings)):
                self._confirm_fix(row, row.problem.fix, warnings)
            else:
                self._apply_fix(row, row.problem.fix)
        elif row.action is RowAction.INSTRUCT and row.problem and row.problem.fix:
            self._offer_unapplied_edit(row, row.problem.fix)
        elif row.action is RowAction.QUESTION:
            self.action_question()
        elif row.action is RowAction.FOLD:
            self._is_unfolded = not self._is_unfolded
            self._draw_rows()
            self.list.action_move(int(self._is_unfolded))
        elif row.action is not RowAction.NONE:
            action = "upgrade" if row.action is RowAction.UPGRADE else "explain"
            self.call_later(self.run_action, f"screen.{action}")

    @in_background(exclusive=True, group="dialog")
    async def _confirm_fix(self, row: ProblemRow, fix: ProblemFix, warnings: Content) -> None:
        from advisor.tui.screens.dialogs import CANCEL, Ask, DialogChoice

        answers = [DialogChoice("fix", "m", "Make the change"), CANCEL]
        title = row.fix if row.findings or (row.problem and row.problem.outages) else row.title
        if await self.app.push_screen_wait(Ask(title, warnings, answers)) == "fix":
            self._apply_fix(row, fix)

    @in_background(exclusive=True, group="dialog")
    async def _offer_unapplied_edit(self, row: ProblemRow, fix: ProblemFix) -> None:
        from advisor.tui.screens.dialogs import CANCEL, Ask, DialogChoice

        caution = (
            "Make the edit if the cluster does not exist yet, or to record a change that you made "
            "manually. Otherwise the problem leaves this list, and the cluster keeps it."
        )
        answers = [CANCEL, DialogChoice("edit", "e", "Make the edit anyway")]
        if part := find_applied_part(self._work, fix):
            answers.insert(1, DialogChoice("part", "p", "Make only the part that the tool applies"))
        question = Ask(
            "An edit alone does not fix the running cluster.",
            "\n\n".join((*row.instructions, caution)),
            answers,
        )
        answer = await self.app.push_screen_wait(question)
        if answer == "edit":
            self._apply_fix(row, fix)
        elif answer == "part" and part:
            self._apply_fix(row._replace(id=f"part:{row.id}"), part)

    def _accepts_fix(self, row: ProblemRow, fix: ProblemFix) -> bool:
        self._check_fix(row, fix)
        return not self._find_obstacle(row)

    def _apply_fix(self, row: ProblemRow, fix: ProblemFix) -> None:
        if not self._accepts_fix(row, fix):
            self._draw_rows()
            self._report(self._find_obstacle(row), is_warning=True)
            return
        if self._work.find_unsettled_folder():
            self._commit_fix_after_export(row, fix)
        else:
            self._commit_fix(row, fix)

    @in_background()
    async def _commit_fix_after_export(self, row: ProblemRow, fix: ProblemFix) -> None:
        before = self._work.design
        try:
            await self._work.settle_folder()
            if self._work.design is not before:
                edit = await self._work.compute(lambda session: session.prepare_changes(fix.values))
                fix = replace(fix, edit=edit)
        except AdvisorError as error:
            self._report(describe_rejection(error), is_warning=True)
        else:
            self._commit_fix(row, fix)

    def _commit_fix(self, row: ProblemRow, fix: ProblemFix) -> None:
        checked = self._check_fix(row, fix)
        label = f"Fix: {row.title}"
        try:
            if fix.edit is not None:
                self._work.commit(fix.edit, label)
            else:
                self._work.apply(self._work.translate_changes(fix.values), label)
        except AdvisorError as error:
            self._report(describe_rejection(error), is_warning=True)
            return
        if checked.caveat:
            self._report(checked.caveat, is_warning=True)
        elif fix.repair and (skipped := ", ".join(sorted(fix.repair.skipped_groups))):
            self._report(f"The finding stays for node groups that cannot take the fix: {skipped}.")
        elif fix.repair and fix.repair.is_first_step:
            self._report("This is the first step. The finding stays until you have rolled it out.")

    @property
    def upgrade_target(self) -> str | None:
        """The Kubernetes version that the highlighted row is priced for, if it has one."""
        saving = row.problem.saving if (row := self.current) and row.problem else None
        version = saving.candidate.values.get("kubernetes.version") if saving else None
        return str(version) if version else None

    def action_question(self) -> None:
        """Open the question that decides the highlighted row."""
        if (row := self.current) and row.path:
            self.post_message(messages.JumpWanted(row.path, row.waiver_rule))

    @in_background(exclusive=True, group="dialog")
    async def action_waive(self) -> None:
        """Waive the highlighted finding, or remove its waiver."""
        from advisor.tui.screens.problems.waivers import toggle_waiver  # few sessions ask for it

        if (row := self.current) is None or not row.waiver_rule:
            return
        try:
            if done := await toggle_waiver(self.app, self._work, self._opening, row):
                self._report(done)
        except AdvisorError as error:
            self._report(describe_rejection(error), is_warning=True)

    def describe_current(self) -> tuple[str, Content] | None:
        """Return the title and the background of the highlighted row, for the help."""
        return (row.title, render_background(row)) if (row := self.current) else None

    def action_page(self, direction: int) -> None:
        """Scroll the change if it has more in that direction, or else the list."""
        change = self._change
        if change.display and change.scroll_y != (change.max_scroll_y if direction > 0 else 0):
            change.scroll_relative(y=direction * max(1, change.size.height - 1), animate=False)
        else:
            self.list.action_move(direction * _PAGE)

    def _report(self, text: str, *, is_warning: bool = False) -> None:
        self.app.clear_notifications()
        self.notify(text, severity="warning" if is_warning else "information", markup=False)


def _find_new_error(before: Evaluation, after: Evaluation) -> str:
    """Return the rule of an error that an edit has caused, which must not stay out of sight."""
    new = list_new_findings(before, after)
    return next((finding.rule for finding in new if finding.severity is Severity.ERROR), "")


def _stop_if_cancelled(*_progress: object) -> None:
    BackgroundSearch.stop_if_cancelled()
