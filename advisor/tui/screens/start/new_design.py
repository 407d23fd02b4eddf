"""The screen that asks five questions and recommends a design while they are answered."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, ClassVar, Final, NamedTuple

from rich.table import Table
from rich.text import Text
from textual import events, on, work
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.widgets import Static

from advisor.tui.base_app import BaseApp
from advisor.tui.small_terminal import WizardScreen
from advisor.tui.widgets.banner import build_banner, render_banner
from advisor.tui.widgets.requirements_form import RequirementsForm

if TYPE_CHECKING:
    from advisor.actions.company_defaults import DefaultsByEnvironment
    from advisor.actions.new_design import NewDesignAnswers
    from advisor.explore import SearchContext
    from advisor.formats.vpc.selection import VpcSelection
    from advisor.model.design import Design
    from advisor.model.vocabulary import Framework, Tool
    from advisor.tui.widgets.recommendations import Recommendations
    from advisor.tui.widgets.suggestions import SuggestionPane

_MIN_ROWS_FOR_GAPS: Final = 38
"""From this height on, gaps between the questions leave room for the picture."""
_KEYS_TO_ALTERNATIVES: Final = frozenset({"down", "pagedown", "end"})


class NewDesign(NamedTuple):
    """The design that the user chose, and whether to skip its questions."""

    design: Design
    skip_to_export: bool
    defaults: DefaultsByEnvironment | None


class NewDesignScreen(WizardScreen[NewDesign | None]):
    """The five questions, and from ``connect`` on the designs that answer them.

    The app keeps this screen after the user leaves it, and so keeps the answers.
    """

    CSS_PATH = "new_design.tcss"
    AUTO_FOCUS = "#field-environment"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("m", "more", "More settings", id="propose.more"),
        Binding("b", "read_vpc", "VPC or CIDR", id="propose.read_vpc"),
        Binding("question_mark", "details", "Details", id="propose.details"),
        Binding("a", "details", "All scenarios", show=False, id="propose.scenarios"),
        Binding("escape", "back", "Back", key_display="Esc", id="propose.back"),
        Binding("q", "app.leave", "Quit", id="propose.quit"),
    ]

    def __init__(self, tool: Tool | None = None) -> None:
        """``tool`` is the initial answer to that question."""
        super().__init__()
        self._tool, self._heading = tool, "New design"
        offers_eks = True
        if tool:
            from advisor.decisions.conditions import SELF_MANAGED_ONLY_TOOLS
            from advisor.decisions.offers import name_tool

            self._heading = f"New design for {name_tool(tool)}"
            offers_eks = tool not in SELF_MANAGED_ONLY_TOOLS
        self._form = RequirementsForm(offers_eks=offers_eks)
        self._assumptions = Static()
        self._results: Recommendations | None = None
        self._search_context: SearchContext | None = None
        self._defaults: DefaultsByEnvironment | None = None
        self._default_frameworks: tuple[Framework, ...] = ()
        self._vpc: VpcSelection | None = None
        self._waits_for_list = False
        """Whether the user has moved on from the last question before there is a list."""

    def compose_body(self) -> ComposeResult:
        """Create the form, and a pane where the designs will be."""
        self._space_questions()  # the first frame precedes the first resize
        yield build_banner(self._heading, "Answers can change until you deploy.")
        with Vertical(id="new-design"):
            with Horizontal(id="needs"):
                yield self._form
                with VerticalScroll(id="assumptions", classes="pane", can_focus=False) as pane:
                    pane.border_title = "Assumptions"
                    yield self._assumptions
            loading = Static("Loading prices and rules…", id="loading", classes="pane")
            loading.border_title = "Designs"
            yield loading

    async def connect(
        self, context: SearchContext, region: str, defaults: DefaultsByEnvironment | None
    ) -> None:
        """Start to recommend. ``region`` is the initial answer. Call this on every visit."""
        from advisor.tui.widgets.recommendations import Recommendations
        from advisor.tui.widgets.requirement_settings import label_regions

        self._search_context, self._defaults = context, defaults
        if self._results is None:
            results, loading = Recommendations(context), self.query_one("#loading")
            with self.app.batch_update():
                await self.mount(results, after=loading)
                await loading.remove()
            self._results = results
        self._results.set_context(context)
        self._form.connect(label_regions(context.catalog), region, self._tool)
        if self._waits_for_list:
            self._waits_for_list = False
            self._results.take_focus()
        elif self._results.has_focus_within:  # it is a later visit
            self._form.take_focus()

    def can_handle_early(self, key: events.Key) -> bool:
        """Return whether ``key`` only answers a question."""
        return not self._waits_for_list and self._form.is_answered_by(key)

    def must_hold_key(self, key: events.Key) -> bool:
        """Hold a move to the alternatives until they are listed, or Enter would open another."""
        if self._results is None or not self._results.is_searching:
            return False
        return self._is_in_list and key.key in _KEYS_TO_ALTERNATIVES

    def on_recommendations_settled(self, event: Recommendations.Settled) -> None:
        """Continue with the keys that waited for the list."""
        event.stop()
        self._release_keys()

    @on(events.ScreenSuspend)
    def _release_keys(self) -> None:
        if isinstance(self.app, BaseApp):
            self.app.call_later(self.app.release_keys)

    def announce_clusters(self, count: int) -> None:
        """Say where the clusters of the working directory are listed."""
        key = (
            self.app.own_keys.get("propose.back", "Esc") if isinstance(self.app, BaseApp) else "Esc"
        )
        clusters = "a cluster" if count == 1 else f"{count} clusters"
        text = f"This folder has {clusters}. Press {key} to open {'it' if count == 1 else 'one'}."
        self.query_one("#banner", Static).update(
            render_banner(self._heading, text, stands_out=True)
        )

    @property
    def action_labels(self) -> dict[str, str]:
        """The footer's labels that depend on the focus."""
        is_nested = self._form.shows_settings or self._is_in_list
        more = "Fewer settings" if self._form.shows_settings else "More settings"
        return {"back": "Back" if is_nested else "Presets", "more": more}

    @property
    def _is_in_list(self) -> bool:
        return self._results is not None and self._results.has_focus_within

    def list_minor_keys(self) -> tuple[str, ...]:
        """The way to the presets must stay in view."""
        return ("form.choose_next", "form.other_box", "propose.details", "propose.read_vpc")

    def take_focus(self) -> None:
        """Focus the form."""
        self._form.take_focus()

    @on(events.Resize)
    def _space_questions(self) -> None:
        self._form.set_class(self.app.size.height >= _MIN_ROWS_FOR_GAPS, "-spaced")

    def on_descendant_focus(self) -> None:
        """Let the list grow while it has the focus."""
        if self._results is not None:
            self._results.fit_to_screen()

    # --- answers and designs --------------------------------------------------------------------

    def on_requirements_form_changed(self, event: RequirementsForm.Changed) -> None:
        """Search again for the new answers."""
        event.stop()
        answers = event.answers
        if answers and self._vpc and answers.vpc_id == self._vpc.vpc.id and not answers.vpc_cidr:
            answers = replace(answers, vpc=self._vpc)
        if answers and self._defaults:
            answers = replace(answers, defaults=self._defaults[answers.needs["environment"]])
            self._follow_default_frameworks(answers)
        if self._results is not None and self in self.app.screen_stack:
            self._results.search(answers, is_typing=event.is_typing)

    def _follow_default_frameworks(self, answers: NewDesignAnswers) -> None:
        """Tick the environment's frameworks, unless the user has changed the boxes."""
        old, self._default_frameworks = self._default_frameworks, answers.defaults.frameworks
        if old != self._default_frameworks and answers.needs["compliance"] == old:
            self._form.set_frameworks(self._default_frameworks)

    def on_recommendations_shown(self, event: Recommendations.Shown) -> None:
        """List the assumptions beside the form."""
        event.stop()
        notes = Table.grid(padding=(0, 1))
        for note in event.assumptions:
            notes.add_row("·", Text(note))
        self._assumptions.update(notes)

    def on_recommendations_blocked(self, event: Recommendations.Blocked) -> None:
        """Go to the invalid answer."""
        event.stop()
        self._form.focus_problem()

    def on_recommendations_taken(self, event: Recommendations.Taken) -> None:
        """Open the design."""
        event.stop()
        self.leave(NewDesign(event.design, event.skip_to_export, self._defaults))

    def leave(self, chosen: NewDesign | None = None) -> None:
        """Stop searching, and close the screen."""
        if not self.is_active:  # a double click opens a design once
            return
        if self._results is not None:
            self._results.stop_search()
        self.dismiss(chosen)

    # --- moving around --------------------------------------------------------------------------

    def on_requirements_form_completed(self, event: RequirementsForm.Completed) -> None:
        """Continue in the list of designs."""
        event.stop()
        if self._results is None:
            self._waits_for_list = True
        else:
            self._results.take_focus()

    def on_suggestion_pane_left(self, event: SuggestionPane.Left) -> None:
        """Return to the questions."""
        event.stop()
        self._form.take_focus()

    async def action_more(self) -> None:
        """Show or hide the other settings."""
        await self._form.toggle_settings()

    @work(exclusive=True, group="dialog")
    async def action_read_vpc(self) -> None:
        """Ask for a CIDR or an existing VPC, in which every design then lies."""
        from advisor.tui.screens.vpc_choice import TypedVpc, build_cidr_dialog, prompt_for_vpc

        async def accept(selection: VpcSelection) -> None:
            self._form.set_vpc(selection.vpc.id, selection.vpc.region)
            self._vpc = selection

        assert self._search_context is not None
        form, region = self._form, self._form.chosen_region

        async def ask() -> bool:
            if text := await self.app.push_screen_wait(build_cidr_dialog(form.vpc_text)):
                form.set_vpc(text, region)
            return bool(text)

        typed = TypedVpc("Use your CIDR or an existing VPC", "Type a CIDR or a VPC ID", ask)
        await prompt_for_vpc(self.app, region, self._search_context.catalog, accept, typed)

    def action_details(self) -> None:
        """Show the assumptions and every failure scenario."""
        from advisor.tui.screens.dialogs import Reading

        if self._results is not None and (details := self._results.render_details()):
            self.app.push_screen(Reading(*details))

    async def action_back(self) -> None:
        """Leave the list, or else hide the settings, or else go to the start screen."""
        if self._is_in_list:
            self._form.take_focus()
        elif self._form.shows_settings:
            await self._form.toggle_settings()
        else:
            self.leave()
