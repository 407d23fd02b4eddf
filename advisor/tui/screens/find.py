"""The search dialog for questions, findings, rules, cost lines and commands."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Final

from textual.content import Content
from textual.widgets import Input, OptionList
from textual.widgets.option_list import Option

from advisor.search import SearchIndex
from advisor.tui.decision.consequences import summarize_option
from advisor.tui.decision.state import Previews
from advisor.tui.questions.question import WizardQuestion
from advisor.tui.rendering.wrapping import cut_text, fit_with_mark
from advisor.tui.screens.dialogs import FilterDialog
from advisor.tui.search_items import SearchItem, put_actionable_first
from advisor.tui.threads.previews import OptionPreviewer
from advisor.tui.widgets.detail_list import pad_or_truncate

if TYPE_CHECKING:
    from advisor.tui.threads.preview_thread import ThreadSession

_MOST: Final = 120
"""The maximum number of results to show."""
_LABEL_WIDTH: Final = 34


class FindScreen(FilterDialog[SearchItem]):
    """A search dialog that previews option effects and returns the selected result."""

    def __init__(self, index: SearchIndex[SearchItem], session: ThreadSession) -> None:
        entry = Input(placeholder="Search actions, questions, problems and costs", compact=True)
        super().__init__("", entry, {"Enter": "open", "↑↓": "select"})
        self._index = index
        self._shown: dict[str, SearchItem] = {}
        self._previews = OptionPreviewer(self, session, self._show_effects)

    def on_mount(self) -> None:
        """List everything, as soon as the width is known."""
        self.call_after_refresh(self.fill, "")

    def on_unmount(self) -> None:
        """Stop evaluating options."""
        self._previews.stop()

    def fill(self, text: str) -> None:
        """Rank the results for ``text``."""
        matches = self._index.search(text, is_typing=True)
        found = put_actionable_first(item for item in matches if item.needed_text in text.upper())
        width = max(30, self.list.scrollable_content_region.width - 2)
        self._shown = {str(position): item for position, item in enumerate(found[:_MOST])}
        options: list[Option] = []
        is_ranked = bool(text.strip())  # ranking mixes the sections
        for section, group in groupby(self._shown.items(), key=lambda each: each[1].section):
            if not is_ranked:
                options.append(Option(Content.styled(section, "bold $text-primary"), disabled=True))
            options += [Option(item.draw(width), id=position) for position, item in group]
        self.list.set_options(options or [Option("No matches.", disabled=True)])
        if found:
            self.list.highlighted = 0 if is_ranked else 1
        else:
            self.list.highlighted = None
            self.show_note("")

    @property
    def _current(self) -> SearchItem | None:
        option = self.list.highlighted_option
        return self._shown.get(option.id or "") if option else None

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Preview the option effects if the highlighted result is a question."""
        event.stop()
        self._previews.stop()
        item = self._current
        self.show_note(fit_with_mark(item.detail, *self._note.content_size).plain if item else "")
        if item is not None and item.question is not None and item.question.choices:
            self._previews.start(item.question, _get_current_choice_index(item.question))

    def _show_effects(self, question: WizardQuestion, previews: Previews) -> None:
        item = self._current
        if item is None or item.question is not question:
            return
        choices, given = question.choices, _get_current_choice_index(question)

        def near(position: int) -> int:
            return abs(position - given)

        width, height = self._note.content_size
        count = height if len(previews.rows) <= height else max(1, height - 1)
        shown = sorted(sorted(previews.rows, key=near)[:count])
        column = min(_LABEL_WIDTH, max((len(choices[at].label) for at in shown), default=0))
        lines = [
            f"{pad_or_truncate(choices[at].label, column)}  {summarize_option(previews.rows[at])}"
            for at in shown
        ]
        if hidden := len(previews.rows) - len(shown):
            lines.append(f"… {hidden} more")
        if sum(len(Content(line).wrap(width)) for line in lines) > height:
            lines = [cut_text(Content(line), width).plain for line in lines]
        self.show_note("\n".join(lines))

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Return the highlighted result."""
        event.stop()
        if self._current is not None:
            self.dismiss(self._current)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Return the clicked result."""
        event.stop()
        self.dismiss(self._current)


def _get_current_choice_index(question: WizardQuestion) -> int:
    """Return the index of the current answer, around which effects are previewed."""
    return next((i for i, choice in enumerate(question.choices) if choice.chosen), 0)
