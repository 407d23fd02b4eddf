"""The screen that asks five questions and recommends a design while they are answered."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, ClassVar, Final, NamedTuple

from rich.table import Table
from rich.text import Text
from textual import work
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.timer import Timer
from textual.widgets import Static

from advisor import decisions
from advisor.actions.new_design import (
    NewDesignAnswers,
    Suggestions,
    confirm_suggestion,
    suggest_designs,
)
from advisor.catalog import Catalog
from advisor.decisions.offers import name_tool
from advisor.errors import AdvisorError
from advisor.model.design import Design
from advisor.model.vocabulary import Framework, Tool
from advisor.recommend.layouts import describe_instances
from advisor.recommend.platform_names import label_platform
from advisor.report.new_design import (
    describe_suggestion_needs,
    explain_suggestion,
    label_suggestion,
    list_suggestion_notes,
)
from advisor.report.search.progress import make_progress_reporter
from advisor.report.wording.controls import describe_regulated_cost
from advisor.report.wording.scenarios import describe_result, name_failure
from advisor.tui.background import BackgroundSearch, Finished, Progressed, Result
from advisor.tui.screens.dialogs import Reading
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.theme import MUTED, WARNING
from advisor.tui.widgets.architecture import ArchitecturePicture
from advisor.tui.widgets.banner import build_banner
from advisor.tui.widgets.columns import wrap_columns
from advisor.tui.widgets.requirements_form import RequirementsForm
from advisor.tui.widgets.suggestions import SuggestionPane
from advisor.tui.widgets.summary import SummaryPane

if TYPE_CHECKING:
    from advisor.actions.company_defaults import DefaultsByEnvironment
    from advisor.explore import SearchContext
    from advisor.formats.vpc.selection import VpcSelection

_DETAILS_WIDTH: Final = 72
"""What the dialog holds in the smallest terminal."""
_TYPING_PAUSE_SECONDS: Final = 0.25
"""A search starts after this pause, so that 1500 is not searched as 1, 15 and 150 first."""


class NewDesign(NamedTuple):
    """The design that the user chose, and whether to skip its questions."""

    design: Design
    skip_to_export: bool


class NewDesignScreen(WizardScreen[NewDesign | None]):
    """The five questions, the designs that answer them, and the highlighted design's details."""

    CSS_PATH: ClassVar = ["design.tcss", "new_design.tcss"]
    AUTO_FOCUS = "#field-environment"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("m", "more", "More settings", id="propose.more"),
        Binding("b", "read_vpc", "VPC or CIDR", id="propose.read_vpc"),
        Binding("question_mark", "details", "Details", id="propose.details"),
        Binding("a", "details", "All scenarios", show=False, id="propose.scenarios"),
        Binding("escape", "back", "Back", key_display="Esc", id="propose.back"),
    ]

    def __init__(
        self,
        context: SearchContext,
        region: str,
        tool: Tool | None = None,
        defaults: DefaultsByEnvironment | None = None,
    ) -> None:
        """``region`` and ``tool`` are the initial answers to these questions."""
        super().__init__()
        self._defaults = defaults
        self._default_frameworks: tuple[Framework, ...] = ()
        self._search_context = context
        self._form = RequirementsForm(_label_regions(context.catalog), region, tool)
        self._heading = f"New design for {name_tool(tool)}" if tool else "New design"
        self._list = SuggestionPane()
        self._assumptions = Static()
        self._summary: SummaryPane | None = None
        self._answers: NewDesignAnswers | None = None
        self._suggestions: Suggestions | None = None
        self._vpc: VpcSelection | None = None
        self._timer: Timer | None = None
        self._search: BackgroundSearch | None = None
        self._early_choice: SuggestionPane.Chosen | None = None
        """A choice that was made before the search ended."""

    def compose_body(self) -> ComposeResult:
        """Create the form, the list of designs and the panes about the highlighted one."""
        yield build_banner(self._heading, "You can change every answer later.")
        with Vertical(id="new-design"):
            with Horizontal(id="needs"):
                yield self._form
                with VerticalScroll(id="assumptions", classes="pane", can_focus=False) as pane:
                    pane.border_title = "Assumptions"
                    yield self._assumptions
            yield self._list
            yield Horizontal(ArchitecturePicture(classes="pane"), id="suggestion-details")

    def on_unmount(self) -> None:
        """Stop any running search."""
        self._stop_search()

    def take_focus(self) -> None:
        """Focus the form."""
        self._form.take_focus()

    # --- searching ------------------------------------------------------------------------------

    def on_requirements_form_changed(self, event: RequirementsForm.Changed) -> None:
        """Search again for the new answers."""
        event.stop()
        answers = event.answers
        if answers and self._vpc and answers.vpc_id == self._vpc.vpc.id and not answers.vpc_cidr:
            answers = replace(answers, vpc=self._vpc)
        if answers and self._defaults:
            answers = replace(answers, defaults=self._defaults[answers.needs["environment"]])
            self._follow_default_frameworks(answers)
        if answers == self._answers:
            return
        self._answers, self._early_choice = answers, None
        self._stop_search()
        if answers is None:
            self._list.show_status("Correct the marked answer")
        else:
            self._list.show_status("Searching...")
            self._timer = self.set_timer(_TYPING_PAUSE_SECONDS, self._start_search)

    def _follow_default_frameworks(self, answers: NewDesignAnswers) -> None:
        """Tick the environment's frameworks, unless the user has changed the boxes."""
        old, self._default_frameworks = self._default_frameworks, answers.defaults.frameworks
        if old != self._default_frameworks and answers.needs["compliance"] == old:
            self._form.set_frameworks(self._default_frameworks)

    def _start_search(self) -> None:
        answers = self._answers
        if answers is None:
            return
        progress = make_progress_reporter(BackgroundSearch.report)
        context = replace(self._search_context, progress=progress)

        def search() -> Iterator[Suggestions]:
            yield suggest_designs(answers, context)

        self._stop_search()
        self._search = BackgroundSearch(self.post_message, search)

    def _stop_search(self) -> None:
        if self._timer is not None:
            self._timer.stop()
        if self._search is not None:
            self._search.stop()
        self._timer = self._search = None

    def on_progressed(self, event: Progressed) -> None:
        """Show the search progress."""
        event.stop()
        if self._search is not None:
            self._list.show_status(f"Searching: {event.text}")

    def on_result(self, event: Result) -> None:
        """Show the designs, unless an answer has changed since the search began."""
        event.stop()
        suggestions: Suggestions = event.value
        if suggestions.answers != self._answers:
            return
        self._suggestions, self._search = suggestions, None
        self._list.show(suggestions)
        self._show_details()
        if self._early_choice is not None:
            self.on_suggestion_pane_chosen(self._early_choice)

    def on_finished(self, event: Finished) -> None:
        """Show why the search failed."""
        event.stop()
        if event.problem is not None and self._search is not None:
            self._show_problem(event.problem)

    def _show_problem(self, problem: AdvisorError) -> None:
        self._suggestions = self._search = self._early_choice = None
        self._list.show_problem(f"{problem.message} {problem.hint}".rstrip())
        self._show_details()

    # --- the highlighted design -----------------------------------------------------------------

    def on_suggestion_pane_highlighted(self, event: SuggestionPane.Highlighted) -> None:
        """Draw the highlighted design."""
        event.stop()
        self._show_details()

    def _show_details(self) -> None:
        notes = Table.grid(padding=(0, 1))
        for note in self._list_assumptions():
            notes.add_row("·", Text(note))
        self._assumptions.update(notes)
        suggestion = self._list.current
        self.query_one("#suggestion-details").visible = suggestion is not None
        if suggestion is not None:
            picture = self.query_one(ArchitecturePicture)
            picture.border_title = Content(
                f"Architecture: {label_platform(suggestion.evaluation.design)}"
            )
            picture.show(suggestion.evaluation)
            if self._summary is None:
                self._summary = SummaryPane(suggestion.evaluation)
                self.mount(self._summary, after=picture)
            self._summary.show(suggestion.evaluation)

    def _list_assumptions(self) -> Sequence[str]:
        return list_suggestion_notes(self._suggestions) if self._suggestions else []

    def on_suggestion_pane_chosen(self, event: SuggestionPane.Chosen) -> None:
        """Open the highlighted design, as soon as it belongs to the current answers."""
        event.stop()
        if self._answers is None:
            self._form.focus_problem()
        elif self._timer is not None or self._search is not None:
            self._early_choice = event
        elif (suggestion := self._list.current) and self.is_active:  # a double click opens it once
            design = confirm_suggestion(suggestion, self._search_context)
            self.dismiss(NewDesign(design, event.skip_to_export))

    # --- moving around --------------------------------------------------------------------------

    def on_requirements_form_completed(self, event: RequirementsForm.Completed) -> None:
        """Continue in the list of designs."""
        event.stop()
        self._list.take_focus()

    def on_suggestion_pane_left(self, event: SuggestionPane.Left) -> None:
        """Return to the questions."""
        event.stop()
        self._form.take_focus()

    def action_more(self) -> None:
        """Show or hide the other settings."""
        self._form.toggle_settings()

    @work(exclusive=True, group="dialog")
    async def action_read_vpc(self) -> None:
        """Ask for a CIDR or an existing VPC, in which every design then lies."""
        from advisor.tui.screens.vpc_choice import TypedVpc, prompt_for_vpc  # rarely needed

        def accept(selection: VpcSelection) -> None:
            self._form.set_vpc(selection.vpc.id, selection.vpc.region)
            self._vpc = selection

        form, region = self._form, self._form.chosen_region
        typed = TypedVpc(form.vpc_text, lambda text: form.set_vpc(text, region))
        await prompt_for_vpc(self.app, region, self._search_context.catalog, accept, typed)

    def action_details(self) -> None:
        """Show the assumptions and every failure scenario, for which the panes may lack room."""
        if (suggestion := self._list.current) is None or self._suggestions is None:
            return
        evaluation = suggestion.evaluation
        results = [
            (Content.styled(name_failure(result.scenario), MUTED), describe_result(result))
            for result in evaluation.scenarios
        ]
        open_needs = describe_suggestion_needs(suggestion, self._suggestions)
        lines = (
            *(Content.styled(f"▲ {need}", WARNING) for need in open_needs),
            Content(explain_suggestion(suggestion, self._suggestions)),
            Content(f"Nodes: {describe_instances(evaluation.design)}"),
            *map(Content, filter(None, [describe_regulated_cost(evaluation)])),
            Content.styled("\nWhat happens if", "bold"),
            *wrap_columns(results, _DETAILS_WIDTH),
            Content.styled("\nAssumptions", "bold"),
            *(Content.styled(f"· {note}", MUTED) for note in self._list_assumptions()),
        )
        name, _ = label_suggestion(suggestion, self._suggestions)
        self.app.push_screen(Reading(name, Content("\n").join(lines)))

    def action_back(self) -> None:
        """Return from the list to the questions, or from there to the start screen."""
        if self._list.has_focus_within:
            self._form.take_focus()
        else:
            self.dismiss(None)


def _label_regions(catalog: Catalog) -> dict[str, str]:
    """Return the Regions with prices, by a label that includes the city."""
    decision = decisions.find_decision_by_id("region")
    assert decision is not None
    options = decisions.options(decision, Design(name="new"), catalog)
    return {option.label: str(option.value) for option in options}
