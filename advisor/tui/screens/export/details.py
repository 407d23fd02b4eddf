"""The lists that are one key away from the Export form. One of them at a time replaces it."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING, Any, ClassVar, Final

from textual import work as in_background
from textual.binding import Binding, BindingType
from textual.content import Content

from advisor.actions.export import tool_choice
from advisor.actions.export.tool_choice import TOOL_QUESTION, ToolOption
from advisor.compare import list_irreversible_answers
from advisor.decisions.offers import is_option_possible
from advisor.errors import AdvisorError
from advisor.formats.writing import targets
from advisor.text import format_count
from advisor.tui.messages import JumpWanted
from advisor.tui.questions.answers import describe_rejection
from advisor.tui.rendering.command_steps import copy_block
from advisor.tui.rendering.theme import MUTED
from advisor.tui.screens.export import notes, rows
from advisor.tui.screens.export.steps import list_step_rows
from advisor.tui.screens.files import export_writing
from advisor.tui.widgets.row_page import PageRow, RowPage, Source

if TYPE_CHECKING:
    from advisor.decisions import Decision
    from advisor.recommend.edit_result import Edit
    from advisor.tui import WizardContext
    from advisor.tui.editing.open_design import OpenDesign
    from advisor.tui.screens.export.review import Review

_REPORTS: Final = {"html": "HTML", "markdown": "Markdown"}
_ABOUT_REPORT: Final = "The report explains the decisions, the cost and the failure scenarios."


class ExportDetails(RowPage):
    """The rows of ``section``, which is empty while the form is shown."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("space", "switch", "Toggle", show=False, id="question.switch"),
    ]

    def __init__(self, work: OpenDesign, opening: WizardContext, review: Review) -> None:
        super().__init__("export-details")
        self._work, self._opening, self._review = work, opening, review
        self.section = ""
        self._open_folders: set[str] = set()

    def open(self, section: str, review: Review) -> None:
        """Show another section, with the cursor on its first row or on the chosen tool."""
        self.section, self.rows = section, []
        self.show(review)
        if section == "tool":
            self.select(f"tool-{review.target}")

    def show(self, review: Review) -> None:
        """Draw the open section for the design of ``review``."""
        self._review = review
        title, list_rows = {
            "tool": ("Tool", self._iter_tool_rows),
            "steps": ("Steps", self._iter_step_rows),
            "irreversible": ("Irreversible answers", self._iter_irreversible_rows),
            "files": ("Files", self._iter_file_rows),
            "addons": ("Add-ons", self._iter_addon_rows),
            "reports": ("Report", self._iter_report_rows),
        }[self.section]
        self.show_rows(Content(title), [*list_rows()] or [PageRow("none", Content("None"))])

    def _iter_tool_rows(self) -> Iterator[PageRow]:
        review = self._review
        for target in tool_choice.sort_targets(targets()):
            tool = review.comparisons.tools.get(target) or ToolOption(
                target, tool_choice.describe_target(target)
            )
            is_chosen = target == review.target
            row = rows.build_tool_row(tool, review.comparisons.advice, chosen=is_chosen)
            if is_chosen and not (tool.obstacle and tool.row):
                yield row._replace(action=("keep it", self._return_to_form))
            elif tool.obstacle and not tool.result:
                yield row
            else:
                verb = "change the design for it" if tool.obstacle and tool.row else "use it"
                choose = partial(self._choose_target, target)
                yield row._replace(action=(verb, choose), is_switch=not tool.obstacle)

    def _iter_step_rows(self) -> Iterator[PageRow]:
        outcome = self._review.outcome
        if outcome is not None:
            about = notes.describe_outcome(outcome)
            yield PageRow("outcome", Content(outcome.headline), title=outcome.headline, about=about)
        copy = partial(copy_block, self.app)
        yield from list_step_rows(outcome, self._work.original.rollouts, copy)
        if (ready := self._review.export.ready) and not self._review.export.is_edit:
            yield from rows.iter_note_rows(ready.export)

    def _iter_irreversible_rows(self) -> Iterator[PageRow]:
        for decision, answer in list_irreversible_answers(self._work.design).items():
            yield PageRow(
                f"irreversible-{decision.id}",
                Content(decision.title),
                note=answer,
                title=decision.title,
                about=Content(f"{answer}. {decision.one_way}"),
                action=("edit", partial(self._open_question, decision)),
            )

    def _iter_addon_rows(self) -> Iterator[PageRow]:
        review = self._review
        for addon in review.addons.optional:
            if not is_option_possible(addon.decision, addon.toggled_answer, self._work.design):
                # The answer would replace the tool, which a tick must not do.
                ask = ("go to the question", partial(self._open_question, addon.decision))
                yield rows.build_blocked_addon_row(addon)._replace(action=ask)
                continue
            effects = review.addon_effects.by_title if review.addon_effects else {}
            preview = effects[addon.title][0].edit if addon.title in effects else None
            toggle = partial(self._answer, addon.decision, addon.toggled_answer, preview)
            verb = "leave it out" if addon.is_installed else "install it"
            row = rows.build_addon_row(addon, *effects.get(addon.title, ()))
            yield row._replace(action=(verb, toggle), is_switch=True)
        if implied := review.addons.implied:
            label = Content.styled(f"    and {len(implied)} that the design needs", MUTED)
            about = Content(f"Your answers need these add-ons: {', '.join(implied)}.")
            yield PageRow("implied-addons", label, title="Other add-ons", about=about)

    def _iter_file_rows(self) -> Iterator[PageRow]:
        for row in rows.iter_file_rows(self._review.export.files, self._open_folders):
            if row.is_switch:
                verb = "hide" if row.id in self._open_folders else "show"
                yield row._replace(action=(verb, partial(self._toggle_folder, row.id)))
            else:
                yield row._replace(action=("copy", partial(self.copy, row.source)))

    def _iter_report_rows(self) -> Iterator[PageRow]:
        for page, name in _REPORTS.items():
            yield PageRow(
                f"report-{page}",
                Content(f"Write it as {name}"),
                title=f"Report in {name}",
                about=Content(_ABOUT_REPORT),
                action=("write the report", partial(self._write_report, page)),
            )

    def action_switch(self) -> None:
        """Tick an add-on, choose a tool, or open or close a folder."""
        if (row := self.current_row) and row.is_switch and row.action:
            row.action[1]()

    def copy(self, source: Source | None) -> None:
        """Copy a file, a diff or commands."""
        if source is not None:
            self.app.copy_to_clipboard(source.text)
            lines = format_count(len(source.text.splitlines()), "line")
            self.notify(f"Copied {lines}, if your terminal allows it.", timeout=4)

    def _toggle_folder(self, row_id: str) -> None:
        self._open_folders ^= {row_id}
        self.show(self._review)

    def _open_question(self, decision: Decision) -> None:
        self.post_message(JumpWanted(decision.path))

    def _return_to_form(self) -> None:
        self.call_later(self.app.run_action, "close", self.parent)

    @in_background()
    async def _answer(self, decision: Decision, value: Any, preview: Edit | None) -> None:
        try:
            await self._work.answer(decision, value, None, preview)
        except AdvisorError as problem:
            self.notify(describe_rejection(problem), severity="warning", markup=False)

    @in_background()
    async def _choose_target(self, target: str) -> None:
        work = self._work
        tool = self._review.comparisons.tools.get(target)
        if tool is None:
            tool = await work.compute(lambda session: tool_choice.assess_target(session, target))
        work.other_target = None if tool.row or target == work.design.provisioner.tool else target
        if tool.row is not None:
            await self._answer(TOOL_QUESTION, target, tool.row.edit).wait()
        self._return_to_form()

    @in_background(exclusive=True, group="dialog")
    async def _write_report(self, page: str) -> None:
        from advisor.report.record import RecordContext, build_decision_record  # slow to import

        search, evaluation = self._opening.build_search_context(), self._work.evaluation
        assert search is not None, "reports are listed only if there are rules"
        context = RecordContext(search.catalog, search.parameters, search.rules, search.evaluate)
        record = await self._work.compute(
            lambda _: build_decision_record(evaluation, context, None)
        )
        if outcome := await export_writing.write_report(self.app, record, page, self._work):
            self.notify("\n".join((outcome.status, *outcome.notes)), markup=False)
