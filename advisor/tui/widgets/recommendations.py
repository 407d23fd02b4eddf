"""Searches the designs for the answers of a new design, and shows them with a picture."""

from __future__ import annotations

from asyncio import Handle
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from textual.app import ComposeResult
from textual.containers import Horizontal, Vertical
from textual.content import Content
from textual.message import Message

from advisor.actions.new_design import (
    NewDesignAnswers,
    Suggestions,
    suggest_designs,
)
from advisor.recommend.layouts import describe_nodes
from advisor.report.new_design import (
    describe_suggestion_needs,
    explain_suggestion,
    label_suggestion,
    list_suggestion_notes,
)
from advisor.report.wording.controls import describe_regulated_cost
from advisor.report.wording.scenarios import describe_result, name_failure
from advisor.tui.rendering.theme import MUTED, WARNING
from advisor.tui.threads.background import BackgroundSearch, Finished, Result
from advisor.tui.threads.timers import call_after
from advisor.tui.widgets.architecture import ArchitecturePicture
from advisor.tui.widgets.columns import wrap_columns
from advisor.tui.widgets.suggestions import SuggestionPane
from advisor.tui.widgets.summary import SummaryPane

if TYPE_CHECKING:
    from advisor.explore import SearchContext
    from advisor.model.design import Design

_DETAILS_WIDTH: Final = 72
"""What the dialog holds in the smallest terminal."""
_TYPING_PAUSE_SECONDS: Final = 0.25
"""A search starts after this pause, so that 1500 is not searched as 1, 15 and 150 first."""


class Recommendations(Vertical):
    """The designs for the current answers. The first one is shown before the others are derived."""

    @dataclass
    class Taken(Message):
        """The user wants to open ``design``."""

        design: Design
        skip_to_export: bool

    @dataclass
    class Shown(Message):
        """Other designs are shown, which rest on ``assumptions``."""

        assumptions: Sequence[str]

    class Blocked(Message):
        """The user chose a design while an answer is invalid."""

    class Settled(Message):
        """No further design follows: the search has ended, or an answer is invalid."""

    def __init__(self, context: SearchContext) -> None:
        super().__init__()
        self._search_context = context
        self._list = SuggestionPane()
        self._picture = ArchitecturePicture(classes="pane")
        self._picture.border_title = "Architecture"
        self._summary: SummaryPane | None = None
        self._answers: NewDesignAnswers | None = None
        self._suggestions: Suggestions | None = None
        self._timer: Handle | None = None
        self._search: BackgroundSearch | None = None
        self._is_stale = True
        """Whether the list belongs to earlier answers."""
        self._is_blocked = False
        """Whether an answer is invalid."""
        self._early_choice: SuggestionPane.Chosen | None = None
        """A choice that was made while the list was stale."""

    def compose(self) -> ComposeResult:
        """Create the list of designs and the picture of the highlighted one."""
        yield self._list
        yield Horizontal(self._picture, id="suggestion-details")

    def on_unmount(self) -> None:
        """Stop any running search."""
        self.stop_search()

    def take_focus(self) -> None:
        """Focus the list."""
        self._list.take_focus()

    def set_context(self, context: SearchContext) -> None:
        """Search the next answers with ``context``, even if they are the same."""
        self._search_context, self._answers, self._is_stale = context, None, True
        self._early_choice = None

    # --- searching ------------------------------------------------------------------------------

    @property
    def is_searching(self) -> bool:
        """Whether designs for the current answers are still to come."""
        return not self._is_blocked and (self._is_stale or self._search is not None)

    def search(self, answers: NewDesignAnswers | None, *, is_typing: bool) -> None:
        """Search for changed answers. None stands for invalid ones."""
        if answers is not None and answers == self._answers:
            return
        self.stop_search()
        if self._answers is not None or answers is None:  # a typed key can overtake the first ones
            self._early_choice = None
        self._answers, self._is_stale, self._is_blocked = answers, True, answers is None
        if answers is None:
            self._list.show_status("Correct the marked answer")
            self.post_message(self.Settled())
            return
        self._list.show_status("Searching…")
        if is_typing:
            self._timer = call_after(self, _TYPING_PAUSE_SECONDS, self._start_search)
        else:
            self._start_search()

    def _start_search(self) -> None:
        answers, context = self._answers, self._search_context
        if answers is None:
            return

        def search() -> Iterator[Suggestions]:
            yield suggest_designs(
                answers,
                context,
                show_first=BackgroundSearch.post_early_result,
                stop_if_cancelled=BackgroundSearch.stop_if_cancelled,
            )

        self.stop_search()
        self._search = BackgroundSearch(self.post_message, search)

    def stop_search(self) -> None:
        """Stop the search, if one is running or about to start."""
        if self._timer is not None:
            self._timer.cancel()
        if self._search is not None:
            self._search.stop()
        self._timer = self._search = None

    def on_result(self, event: Result) -> None:
        """Show the designs, unless an answer has changed since the search began."""
        event.stop()
        suggestions: Suggestions = event.value
        if self._search is None or suggestions.answers != self._answers:
            return
        self._suggestions, self._is_stale = suggestions, False
        self._list.show(suggestions)
        self._show_details()
        if (choice := self._early_choice) is not None:
            self._early_choice = None
            self.on_suggestion_pane_chosen(choice)

    def on_finished(self, event: Finished) -> None:
        """Say that the list is complete, or why the search failed."""
        event.stop()
        if event.search is not self._search:
            return
        self._search, self._early_choice, self._is_stale = None, None, False
        if event.problem is not None:
            self._suggestions = None
            self._list.show_problem(f"{event.problem.message} {event.problem.hint}".rstrip())
            self._show_details()
        self._list.show_complete()
        self.post_message(self.Settled())

    # --- the highlighted design -----------------------------------------------------------------

    def on_suggestion_pane_highlighted(self, event: SuggestionPane.Highlighted) -> None:
        """Draw the highlighted design."""
        event.stop()
        self._show_details()

    def _show_details(self) -> None:
        self.post_message(self.Shown(self._list_assumptions()))
        suggestion = self._list.current
        self.set_class(suggestion is not None, "-drawn")
        self.fit_to_screen()
        if suggestion is None:
            return
        self._picture.show(suggestion.evaluation)
        if self._summary is None:
            self._summary = SummaryPane(suggestion.evaluation)
            self.mount(self._summary, after=self._picture)
        self._summary.show(suggestion.evaluation)

    def on_resize(self) -> None:
        """Choose between the whole list and the picture again."""
        self.fit_to_screen()

    def fit_to_screen(self) -> None:
        """On a low screen, show one design and its picture until the user enters the list."""
        is_brief = not (
            self.screen.has_class("-high")
            or self._list in getattr(self.screen.focused, "ancestors", ())
            or self._list.has_warnings
        )
        self.set_class(is_brief, "-brief")
        self._list.set_brief(is_brief)

    def _list_assumptions(self) -> Sequence[str]:
        return list_suggestion_notes(self._suggestions) if self._suggestions else []

    def on_suggestion_pane_chosen(self, event: SuggestionPane.Chosen) -> None:
        """Take the highlighted design, as soon as it belongs to the current answers."""
        event.stop()
        if self._is_blocked:
            self.post_message(self.Blocked())
        elif self._is_stale:
            self._early_choice = event
        elif suggestion := self._list.current:
            self.post_message(self.Taken(suggestion.evaluation.design, event.skip_to_export))

    def render_details(self) -> tuple[str, Content] | None:
        """Return the highlighted design's name, and its assumptions and failure scenarios."""
        if (suggestion := self._list.current) is None or self._suggestions is None:
            return None
        evaluation = suggestion.evaluation
        results = [
            (Content.styled(name_failure(result.scenario), MUTED), describe_result(result))
            for result in evaluation.scenarios
        ]
        open_needs = describe_suggestion_needs(suggestion, self._suggestions)
        lines = (
            *(Content.styled(f"▲ {need}", WARNING) for need in open_needs),
            Content(explain_suggestion(suggestion, self._suggestions)),
            Content(f"Nodes: {describe_nodes(evaluation.design, evaluation.scenarios.catalog)}"),
            *map(Content, filter(None, [describe_regulated_cost(evaluation)])),
            Content.styled("\nWhat happens if", "bold"),
            *wrap_columns(results, _DETAILS_WIDTH),
            Content.styled("\nAssumptions", "bold"),
            *(Content.styled(f"· {note}", MUTED) for note in self._list_assumptions()),
        )
        name, _ = label_suggestion(suggestion, self._suggestions)
        return name, Content("\n").join(lines)
