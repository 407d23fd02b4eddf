"""The Export page: its form, what to do next with the design, and the rest in folded sections."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterator
from functools import partial
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual import work as in_background
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.content import Content

from advisor.actions.export import tool_choice
from advisor.actions.export.addon_checklist import build_addon_checklist
from advisor.actions.export.tool_choice import TOOL_QUESTION, ToolOption
from advisor.decisions.offers import is_option_possible
from advisor.errors import AdvisorError
from advisor.formats.exporting.folder import README
from advisor.formats.steps.lines import Command, Heading
from advisor.formats.writing import targets
from advisor.text import format_count
from advisor.tui.base_app import BaseApp
from advisor.tui.editing.placeholders import list_placeholders
from advisor.tui.messages import JumpWanted, ProblemsCounted, ViewChosen
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.rendering.command_steps import copy_block
from advisor.tui.rendering.theme import DONE, ERROR, MUTED, SUCCESS
from advisor.tui.screens.decide.prompts import prompt_for_subnets
from advisor.tui.screens.export import rows, sections
from advisor.tui.screens.export.accept_all import offer_all_recommendations
from advisor.tui.screens.export.checklist import iter_checklist_rows
from advisor.tui.screens.export.comparisons import AddonEffects, Comparisons, DesignComparer
from advisor.tui.screens.export.form import ExportForm
from advisor.tui.screens.export.irreversible_rows import build_irreversible_section
from advisor.tui.screens.export.outcome import find_only_command, list_step_rows, render_status
from advisor.tui.screens.export.preview import build_export_preview
from advisor.tui.screens.export.review import PREPARING, Review
from advisor.tui.screens.export.sections import Section
from advisor.tui.screens.export.steps import (
    describe_script,
    preview_steps,
)
from advisor.tui.screens.files import export_writing
from advisor.tui.threads.background import BackgroundSearch, Finished, Result, run_in_thread
from advisor.tui.unbound import declare_action
from advisor.tui.widgets.row_page import PageRow, RowPage, Source

if TYPE_CHECKING:
    from advisor.decisions import Decision
    from advisor.evaluate import Evaluation
    from advisor.recommend.edit_result import Edit
    from advisor.report.record.contents import DecisionRecord
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign

_WRITE: Final = "write"
_FINISH: Final = "finish"
_REPORTS: Final = {"html": "HTML", "markdown": "Markdown"}


class ExportView(RowPage):
    """The cursor starts on the row that writes the files, where no input takes a key as text."""

    SCOPED_CSS = False
    DEFAULT_CSS = """
    #export.-with-form ExportForm { display: block; }
    #export.-with-form #requirements { display: none; }
    .-vast.-high #export.-with-form #requirements { display: block; }
    /* A low terminal has room for the form, or for the whole list with its previews. */
    .-tall #export.-with-form ExportForm { display: none; }
    .-tall #export.-with-form.-at-form ExportForm { display: block; }
    .-tall #export.-at-form .page-about { height: 100%; }
    .-tall #export.-at-form .page-results, .-tall #export.-at-form .page-source { display: none; }
    /* A narrow pane would cut the lines of the picture. */
    .-narrow #export .page-results, .-slim #export .page-results { display: none; }
    .-narrow #export.-explaining .page-about, .-slim #export.-explaining .page-about {
        height: 100%;
    }
    .-enlarged #export.-with-form.-reading ExportForm { display: none; }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("w", "write", "Write", id="export.write"),
        Binding("tab", "fill", "Fill in the form", key_display="Tab", id="export.fill"),
        Binding("up", "enter_form", show=False, priority=True),
        Binding("space", "switch", "Toggle", show=False, id="question.switch"),
        Binding("shift+tab", "screen.back", "Back", key_display="⇧Tab", id="question.previous"),
        declare_action("copy", "Copy the preview", "export.copy"),
        declare_action("accept_all", "Accept all recommendations", "export.accept_all"),
        declare_action("reveal('tool')", "Choose the export tool", "export.tool"),
        declare_action(
            "reveal('irreversible')", "List irreversible answers", "export.irreversible"
        ),
        declare_action("reveal('addons')", "Choose add-ons", "export.addons"),
        declare_action("reveal('files')", "Preview the exported files", "export.files"),
        declare_action("reveal('reports')", "Write a report in HTML or Markdown", "export.report"),
    ]

    def __init__(self, work: OpenDesign, opening: WizardContext) -> None:
        super().__init__("export", work.evaluation)
        self._work, self._opening = work, opening
        self._open_folds: set[str] = set()
        """The IDs of the open sections and folders."""
        self._sections: list[Section] = []
        self._review = self._build_review()
        self._search: BackgroundSearch | None = None
        self._has_files = asyncio.Event()
        self._wanted_row = ""
        """The row to select once the files are prepared."""
        self.form = ExportForm(work)
        self._has_form = False

    def compose(self) -> ComposeResult:
        """Put the form above the list and its panes."""
        yield self.form
        yield from super().compose()

    def on_mount(self) -> None:
        """Prepare the files after the page is painted."""
        self.call_after_refresh(self._prepare_files)

    @property
    def is_preparing(self) -> bool:
        """Whether keys must wait for the rows of the open design. The form needs no rows."""
        return self._lacks_files and self.form.focused_field is None

    @property
    def _lacks_files(self) -> bool:
        return not self._has_files.is_set()

    @property
    def is_complete(self) -> bool:
        """Whether all comparisons for the rows on the page have arrived."""
        return bool(self._review.comparisons.tools) and not self._lacks_addon_effects

    @property
    def _lacks_addon_effects(self) -> bool:
        return sections.ADDONS in self._open_folds and self._review.addon_effects is None

    @property
    def action_labels(self) -> dict[str, str]:
        """The footer's words for the actions whose description no longer fits."""
        labels = {"write": "Write again"} if self._review.outcome else {}
        if self._about.has_more:
            labels["read(1)"] = "More"
        return labels

    def show(self, evaluation: Evaluation | None = None) -> None:
        """Draw the open design at once, and its files and comparisons as they arrive."""
        review = self._review
        if (
            review.evaluation is not self._work.evaluation
            or review.target != self._work.export_target
        ):
            self._renew_review()
        self._draw()
        if self.is_mounted:  # a new page starts them once it is shown
            self.call_after_refresh(self._start_comparisons)

    def _renew_review(self) -> None:
        self._stop_comparisons()
        if self._review.record_search is not None:
            self._review.record_search.stop()
        self._review = self._build_review()
        self._has_files.clear()
        self._prepare_files()

    def _build_review(self) -> Review:
        work = self._work
        addons = build_addon_checklist(work.design, self._opening.catalog)
        return Review(work.evaluation, work.export_target, addons)

    @in_background(exclusive=True, group="files")
    async def _prepare_files(self) -> None:
        review, evaluation = self._review, self._work.session.evaluation
        export = await build_export_preview(self._work, review.target)
        if not export.is_edit:  # an edit of the user's own files writes no example values
            files = export.ready.export if export.ready else None
            review.placeholders = await run_in_thread(
                partial(list_placeholders, evaluation, files, self._opening.catalog)
            )
        if not export.can_write:  # another tool is the way on
            self._open_folds.add(sections.TOOL)
        if len(self.rows) == 1:  # the cursor starts on the first row, which may be another one
            self.rows = []
        review.export = export
        self._has_files.set()
        self._show_form()
        self._draw()
        if self._wanted_row:
            self.select(self._wanted_row)
            self._wanted_row = ""
        self.call_after_refresh(self._start_comparisons)
        if isinstance(self.app, BaseApp):
            self.app.call_after_refresh(self.app.release_keys)

    async def _wait_for_files(self) -> None:
        self.show()  # an edit may not have been drawn yet
        while self._lacks_files:
            assert isinstance(self.app, BaseApp)
            async with self.app.hold_input():
                await self._has_files.wait()

    # --- comparisons -----------------------------------------------------------------------------

    def on_show(self) -> None:
        """Start the comparisons after the page is painted, which they would slow down."""
        self.call_after_refresh(self._start_comparisons)

    def on_hide(self) -> None:
        """Leave the processor to the view that replaces this one."""
        self._stop_comparisons()

    def on_unmount(self) -> None:
        """Stop the comparisons."""
        self._stop_comparisons()

    def _start_comparisons(self) -> None:
        review, offer = self._review, self._opening.offer
        if self._search is not None or self._lacks_files or self.is_complete or review.failure:
            return
        # After an edit, the session has another design than the review until `show` is called.
        if not self.display or review.evaluation is not self._work.quick_evaluation:
            return
        session = self._work.session.copy()
        comparer = DesignComparer(session, BackgroundSearch.stop_if_cancelled)
        lacks_addon_effects = self._lacks_addon_effects

        def compare() -> Iterator[tuple[Review, Comparisons | AddonEffects]]:
            if not review.comparisons.tools:
                yield review, comparer.compare(review.evaluation, offer)
            if lacks_addon_effects:
                yield review, comparer.preview_addons(review.addons)

        self._search = BackgroundSearch(self.post_message, compare)

    def _stop_comparisons(self) -> None:
        if self._search is not None:
            self._search.stop()
            self._search = None

    def on_result(self, event: Result) -> None:
        """Show the comparisons or the report, unless they belong to an earlier design."""
        event.stop()
        review, found = event.value
        if review is not self._review:
            return
        if isinstance(found, AddonEffects):
            review.addon_effects = found
            self._draw()
        elif not isinstance(found, Comparisons):
            review.record = found
            self.draw_panes()
        elif not review.comparisons.tools:  # a stopped search can have completed them
            review.comparisons = found
            self.post_message(ProblemsCounted(review.evaluation, found.problems))
            self._draw()

    def on_finished(self, event: Finished) -> None:
        """Say why the comparisons have ended early."""
        event.stop()
        if event.search is self._search and event.problem is not None:
            self._review.failure = event.problem.message
            self._draw()

    # --- the form --------------------------------------------------------------------------------

    def _show_form(self) -> None:
        """An edit of the cluster's own files has no name, no folder and no example values."""
        export = self._review.export
        if not export.is_edit:
            self.form.show(export.ready.export if export.ready else None, self._review.placeholders)
        self._has_form = not export.is_edit and bool(self.form.fields)
        label = tool_choice.describe_target(self._review.target).label
        self.form.border_title = Content(f"Files for {label}")

    def draw_panes(self) -> None:
        """Explain the focused input, or else the current row."""
        super().draw_panes()
        row, field = self.current_row, self.form.focused_field if self._has_form else None
        if field is not None:
            self.explain(field.title, Content(field.about))
            self.remove_class("-reading")
        is_browsing = row is not None and row.id not in (_WRITE, _FINISH)
        self.set_class(not self.has_class("-reading"), "-explaining")
        self.set_class(self._has_form, "-with-form")
        self.set_class(self._has_form and not is_browsing, "-at-form")

    def on_descendant_focus(self) -> None:
        """Follow the focus. The form leads to the first row, so the cursor waits there."""
        if self.form.focused_field is not None:
            self._select_first_row()
        self.draw_panes()

    def _select_first_row(self) -> None:
        if self.rows and self.current_row is not self.rows[0]:
            self.select(self.rows[0].id)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Leave Tab and Up to the form or the list, except where they lead into the form."""
        if action not in ("fill", "enter_form"):
            return True
        if action == "fill" and self._lacks_files:
            return True
        if not self._has_form or self.form.focused_field is not None:
            return False
        return action == "fill" or (self.current_row is self.rows[0] and self._frame.display)

    def action_enter_form(self) -> None:
        """Go to the input above the first row."""
        self.form.focus_field(self.form.fields[-1])

    @in_background()
    async def action_fill(self) -> None:
        """Go to the first input. After a write, go to the first value that is still an example."""
        await self._wait_for_files()
        if not self._has_form:
            return
        self._select_first_row()
        fields = self.form.fields
        examples = [field for field in fields if field.is_example and self._review.outcome]
        self.form.focus_field((examples or fields)[0])

    def on_export_form_left(self, event: ExportForm.Left) -> None:
        """Continue with the row that writes."""
        event.stop()
        self.show()  # from here on, keys wait for the files with the new values
        self.screen.set_focus(self._list)

    def on_export_form_folder_changed(self, event: ExportForm.FolderChanged) -> None:
        """Offer to write to the new folder."""
        event.stop()
        self._review.outcome = None
        self._draw()

    # --- rows ------------------------------------------------------------------------------------

    def _draw(self) -> None:
        if self._lacks_files:  # earlier rows stay, so that the cursor keeps its place
            waiting = PageRow(_WRITE, Content.styled(PREPARING.title, MUTED), title="Export")
            listed = [row._replace(action=None, preview=None) for row in self.rows or [waiting]]
            self.show_rows(Content("Export"), listed, self._review.evaluation)
            return
        review, self._sections = self._review, []
        outcome = None if self._find_only_command() else review.outcome
        steps = list_step_rows(outcome, self._work.original.rollouts, partial(copy_block, self.app))
        first = (
            self._build_outcome_row(review.outcome, steps)
            if review.outcome
            else self._build_write_row()
        )
        lead = [first]
        if finish := self._build_finish_row(first):
            lead.insert(0 if self._opening.export_output else 1, finish)
        summary = sections.summarize_tool(review.target, review.comparisons, review.failure)
        tool = self._fold(Section(summary, self._iter_tool_rows))
        details = [row for section in self._iter_detail_sections() for row in self._fold(section)]
        # The tool is the last decision before a write, and a detail after it.
        lead, details = (lead, tool + details) if review.outcome else (lead + tool, details)
        listed = [
            *lead,
            *steps,
            *rows.add_heading("Before you deploy", self._iter_open_rows()),
            *rows.add_heading("Details", details),
        ]
        self.default_source = review.export.main
        self.form.show_status(render_status(review))
        self.show_rows(Content("Export"), listed, review.evaluation)

    def _fold(self, section: Section) -> list[PageRow]:
        """Return the visible rows of a section, and remember it for ``select``."""
        self._sections.append(section)
        name = section.summary.id
        toggle = partial(self._toggle_fold, name)
        return [*sections.iter_section_rows(section, toggle, is_open=name in self._open_folds)]

    def _iter_detail_sections(self) -> Iterator[Section]:
        review, export = self._review, self._review.export
        if not export.is_edit:
            yield Section(sections.summarize_addons(review.addons), self._iter_addon_rows)
        if export.files:
            yield Section(sections.summarize_files(export.files), self._iter_file_rows)
        if self._opening.rules is not None:
            yield Section(sections.summarize_reports(_REPORTS.values()), self._iter_report_rows)

    def _build_write_row(self) -> PageRow:
        review = self._review
        export, advice = review.export, review.comparisons.advice
        lines: list[Content | str] = [export.about]
        if advice is not None and advice.target == review.target and not export.is_edit:
            lines.append(rows.render_star(advice.reason))
        action: tuple[str, Callable[[], object]] | None
        action = ("write", self.action_write) if export.can_write else None
        tool = review.comparisons.tools.get(review.target)
        if not export.can_write and tool is not None and tool.row is not None:
            action = ("change the design for it", partial(self._choose_target, review.target))
        label = f"Write {format_count(len(export.files), 'file')}" if export.files else export.title
        diff = export.main if export.is_edit else None
        return PageRow(
            _WRITE,
            Content.styled(f"→ {label}", "bold" if export.can_write else f"bold {ERROR}"),
            title="Write the changes" if export.is_edit else export.title,
            about=rows.join_lines(*lines),
            action=action,
            source=(lambda: diff) if diff else None,
        )

    def _build_outcome_row(
        self, outcome: export_writing.WriteOutcome, steps: list[PageRow]
    ) -> PageRow:
        """Build the row that says what was written, and leads to whatever comes next."""
        action: tuple[str, Callable[[], object]]
        command = self._find_only_command()
        if any(placeholder.fits_a_line for placeholder in self._review.placeholders):
            action = ("fill in", self.action_fill)
        elif command:
            action = ("copy the command", partial(copy_block, self.app, command, "the command"))
        elif first := next((row.id for row in steps if row.id), ""):
            action = ("next step", partial(self.select, first))
        elif self._review.export.files:
            action = ("read the README", partial(self.select, f"file:{README}"))
        else:
            action = ("go to Problems", partial(self.post_message, ViewChosen("problems")))
        status = Content.styled(outcome.status, SUCCESS)
        if command:
            about = [line for line in outcome.steps if not isinstance(line, Command | Heading)]
            source = None
        else:
            about = [describe_script(outcome.steps)]
            source = partial(preview_steps, outcome.steps, outcome.guide) if outcome.steps else None
        return PageRow(
            _WRITE,
            Content.styled(f"{DONE} {outcome.headline}", f"bold {SUCCESS}"),
            title=outcome.headline,
            about=rows.join_lines(status, *about, *outcome.notes),
            action=action,
            source=source,
        )

    def _find_only_command(self) -> str:
        """Return the command that the form shows after a write, if there is no other to list."""
        return find_only_command(self._review.outcome) if self._has_form else ""

    def _build_finish_row(self, write_row: PageRow) -> PageRow | None:
        """Build the row that ends ``--export``, if the design can be exported."""
        review, output = self._review, self._opening.export_output
        if self._opening.export_target is None or review.export.ready is None:
            return None
        written = self._work.storage.describe_written_folder()
        verb = "quit and export"
        if written and self._opening.exports_to_terminal:
            label, result, verb = "Quit and show the next command", written[0], "quit"
        elif output is None:
            label, result = "Quit and print the main file", "The main file goes to stdout."
        else:
            label, result = f"Quit and export to {output}", f"The export goes to {output}."
        return write_row._replace(
            id=_FINISH,
            label=Content.styled(f"→ {label}", "bold"),
            value=Content(),
            title=label,
            about=rows.join_lines(result, write_row.about),
            action=(verb, self._finish),
        )

    def _iter_tool_rows(self) -> Iterator[PageRow]:
        review = self._review
        for target in tool_choice.sort_targets(targets()):
            tool = review.comparisons.tools.get(target) or ToolOption(
                target, tool_choice.describe_target(target)
            )
            row = rows.build_tool_row(
                tool, review.comparisons.advice, chosen=target == review.target
            )
            if target == review.target and not (tool.obstacle and tool.row):
                yield row._replace(action=("keep it", self._keep_tool))
            elif tool.obstacle and not tool.result:
                yield row
            else:
                verb = "change the design for it" if tool.obstacle and tool.row else "use it"
                yield row._replace(action=(verb, partial(self._choose_target, target)))

    def _iter_open_rows(self) -> Iterator[PageRow]:
        review = self._review
        yield from iter_checklist_rows(review, self.post_message, self._fill_subnets)
        if review.export.is_edit:
            return
        design = review.evaluation.design
        if section := build_irreversible_section(
            design, lambda path: self.post_message(JumpWanted(path))
        ):
            yield from self._fold(section)

    def _iter_addon_rows(self) -> Iterator[PageRow]:
        review = self._review
        for addon in review.addons.optional:
            if not is_option_possible(addon.decision, addon.toggled_answer, self._work.design):
                # The answer would replace the tool, which a tick must not do.
                ask = partial(self.post_message, JumpWanted(addon.decision.path))
                yield rows.build_blocked_addon_row(addon)._replace(
                    action=(rows.GO_TO_QUESTION, ask)
                )
                continue
            effects = review.addon_effects.by_title if review.addon_effects else {}
            preview = effects[addon.title][0].edit if addon.title in effects else None
            toggle = partial(self._answer, addon.decision, addon.toggled_answer, None, preview)
            row = rows.build_addon_row(addon, *effects.get(addon.title, ()))
            yield row._replace(
                action=("leave it out" if addon.is_installed else "install it", toggle)
            )
        if implied := review.addons.implied:
            label = Content.styled(f"    and {len(implied)} that the design needs", MUTED)
            about = Content(f"Your answers need these add-ons: {', '.join(implied)}.")
            yield PageRow("implied-addons", label, title="Other add-ons", about=about)

    def _iter_file_rows(self) -> Iterator[PageRow]:
        for row in rows.iter_file_rows(self._review.export.files, self._open_folds):
            fold = (
                "hide" if row.id in self._open_folds else "show",
                partial(self._toggle_fold, row.id),
            )
            yield row._replace(action=fold if row.is_fold else ("copy", self.action_copy))

    def _iter_report_rows(self) -> Iterator[PageRow]:
        for page, name in _REPORTS.items():
            yield PageRow(
                f"report-{page}",
                Content(f"→ Write it as {name}"),
                title=f"Report in {name}",
                about=Content(sections.ABOUT_REPORT),
                action=("write the report", partial(self._write_report, page)),
                source=self._preview_report,
            )

    # --- folding ---------------------------------------------------------------------------------

    def select(self, row_id: str) -> None:
        """Move the cursor to ``row_id``, and open the section that has it."""
        is_listed = any(row.id == row_id for row in self.rows)
        if self._lacks_files and not is_listed:
            self._wanted_row = row_id
        elif not is_listed:
            for summary, list_rows in self._sections:
                if list_rows is not None and any(row.id == row_id for row in list_rows()):
                    self._toggle_fold(summary.id)
                    break
        super().select(row_id)

    @in_background()
    async def action_reveal(self, section: str) -> None:
        """Open a section, and move the cursor to it."""
        await self._wait_for_files()
        if all(row.id != section for row in self.rows):
            self.notify("The Export tab has no such section for this design.")
            return
        self.select(section)
        if section not in self._open_folds:
            self._toggle_fold(section)

    def _toggle_fold(self, row_id: str) -> None:
        self._open_folds ^= {row_id}
        if row_id == sections.ADDONS:  # a running search does not know that they are wanted
            self._stop_comparisons()
        count = len(self.rows)
        self.show()
        self.call_after_refresh(self.scroll_to_rows_below, len(self.rows) - count)

    def _keep_tool(self) -> None:
        self.select(sections.TOOL)
        self._toggle_fold(sections.TOOL)

    # --- changing the design ---------------------------------------------------------------------

    @in_background()
    async def _answer(
        self, decision: Decision, value: Any, pool: str | None = None, preview: Edit | None = None
    ) -> None:
        try:
            await self._work.answer(decision, value, pool, preview)
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)
        self.show()

    @in_background()
    async def _choose_target(self, target: str) -> None:
        tool = self._review.comparisons.tools.get(target)
        if tool is None:
            tool = await self._work.compute(
                lambda session: tool_choice.assess_target(session, target)
            )
        is_own = target == self._work.design.provisioner.tool
        self._work.other_target = None if tool.row or is_own else target
        if tool.row is not None:
            self._answer(TOOL_QUESTION, target, None, tool.row.edit)
        else:
            self.show()

    def action_switch(self) -> None:
        """Tick an add-on, choose a tool, or open or close a section or a folder."""
        row = self.current_row
        if row is None or row.action is None or row.action[0] == rows.GO_TO_QUESTION:
            return
        if row.is_fold or row.id.startswith(("addon-", "tool-")):
            row.action[1]()

    @in_background(exclusive=True, group="dialog")
    async def _fill_subnets(self) -> None:
        await prompt_for_subnets(self.app, self._work, self._opening.catalog)

    @in_background(exclusive=True, group="dialog")
    async def action_accept_all(self) -> None:
        """Offer to follow every recommendation."""
        await offer_all_recommendations(self.app, self._work)

    # --- writing ---------------------------------------------------------------------------------

    def _submit_form(self) -> bool:
        """Take the form's values. Return False if one is invalid, or if they were out of view."""
        if not self._has_form:
            return True
        was_in_view = self.form.display
        self._select_first_row()
        if not (was_in_view and self.form.apply_fields()):
            return False
        self._work.is_name_confirmed = True
        return True

    def _finish(self) -> None:
        if self._submit_form():
            self.app.call_later(self.app.run_action, "leave")

    @in_background(exclusive=True, group="dialog")
    async def action_write(self) -> None:
        """Write the files with the values of the form."""
        app, work = self.app, self._work
        await self._wait_for_files()
        if not self._submit_form():
            return
        await work.confirm_nodes()
        await self._wait_for_files()
        export, outcome = self._review.export, None
        if export.is_edit:
            from advisor.tui.screens.export.write_back import (
                write_to_source,  # a new design needs none
            )

            outcome = await write_to_source(app, work, export.ready)
        elif export.ready is not None and app.is_web:
            outcome = await export_writing.send_export(app, export.ready, work)
        elif export.ready is not None:
            outcome = await export_writing.write_export(app, export.ready, self.form.output, work)
        self._show_outcome(outcome)

    def _show_outcome(self, outcome: export_writing.WriteOutcome | None) -> None:
        if outcome is not None:
            if self._review.export.is_edit:  # the diff is now against the written files
                self._renew_review()
            else:
                self._show_form()
            self._review.outcome = outcome
            self.show()
        can_finish = outcome is not None and any(row.id == _FINISH for row in self.rows)
        self.select(_FINISH if can_finish else _WRITE)

    @in_background()
    async def action_copy(self) -> None:
        """Copy the previewed file or commands."""
        await self._wait_for_files()
        row, outcome = self.current_row, self._review.outcome
        is_on_outcome = row is not None and row.id in (_WRITE, _FINISH)
        if is_on_outcome and (command := self._find_only_command()):
            copy_block(self.app, command, "the command")
        elif is_on_outcome and outcome and outcome.steps:
            self.notify("Use the rows below, which copy one block of commands at a time.")
        elif source := row.source() if row and row.source else self.default_source:
            self.app.copy_to_clipboard(source.text)
            lines = format_count(len(source.text.splitlines()), "line")
            self.notify(f"Copied {lines}, if your terminal allows it.", timeout=4)

    def _build_record(self, evaluation: Evaluation) -> DecisionRecord:
        from advisor.report.record import RecordContext, build_decision_record

        search = self._opening.build_search_context()
        assert search is not None, "reports are listed only if there are rules"
        context = RecordContext(search.catalog, search.parameters, search.rules, search.evaluate)
        return build_decision_record(evaluation, context, None)

    def _preview_report(self) -> Source:
        """Generate the report in the background, because it takes about half a second."""
        from advisor.report.record import markdown

        review, evaluation = self._review, self._work.evaluation
        if review.record is not None:
            return Source("Report", markdown(review.record), "markdown")

        def generate() -> Iterator[tuple[Review, DecisionRecord]]:
            yield review, self._build_record(evaluation)

        review.record_search = review.record_search or BackgroundSearch(self.post_message, generate)
        return Source("Report", "Generating the report…")

    @in_background(exclusive=True, group="dialog")
    async def _write_report(self, page: str) -> None:
        self.show()  # an edit may not have been drawn yet
        if (record := self._review.record) is None:
            record = await self._work.compute(lambda _: self._build_record(self._review.evaluation))
        if outcome := await export_writing.write_report(self.app, record, page, self._work):
            self.notify("\n".join((outcome.status, *outcome.notes)), markup=False)
