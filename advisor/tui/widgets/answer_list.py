"""The list of answers beside the question."""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from functools import lru_cache
from typing import ClassVar, Final

from textual import events, on
from textual.binding import Binding, BindingType
from textual.cache import LRUCache
from textual.content import Content
from textual.strip import Strip
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from advisor.actions.problem_order import ProblemKind
from advisor.decisions.route import ROUTE
from advisor.tui.messages import AnswerRowChosen
from advisor.tui.questions.answer_rows import AnswerMark, AnswerRow, Section
from advisor.tui.rendering.problem_marks import PROBLEM_SYMBOLS
from advisor.tui.rendering.theme import CURSOR, KEY, MUTED, WARNING
from advisor.tui.rendering.wrapping import wrap_text

MARK_SYMBOLS: Final[Mapping[AnswerMark, tuple[str, str]]] = {
    AnswerMark.CHANGED: ("→", "bold $text-secondary"),
    AnswerMark.MISSING: ("✎", WARNING),
    AnswerMark.ERROR: PROBLEM_SYMBOLS[ProblemKind.ERROR],
    AnswerMark.OUTAGE: PROBLEM_SYMBOLS[ProblemKind.OUTAGE],
    AnswerMark.WARNING: PROBLEM_SYMBOLS[ProblemKind.WARNING],
    AnswerMark.DEPARTURE: ("≠", "$text-secondary"),
    AnswerMark.ADVICE: PROBLEM_SYMBOLS[ProblemKind.ADVICE],
}
_TITLE_WIDTH: Final = len(f"{CURSOR} ") + max(len(screen.title) for screen in ROUTE) + 1
ANSWERS_OPEN: Final = "-answers-open"
_MAX_WIDTH: Final = 60
"""In a wider list, an answer is too far from its title."""
_MAX_ANSWER_LINES: Final = 4
_CACHED_LINES: Final = 256
_NESTING: Final = "  "


class AnswerList(OptionList):
    """Moving the cursor opens a question. A narrow terminal shows the list only while in use."""

    enter_label = "Open"

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("right,tab,escape", "leave", "Go to the question", show=False, id="rail.enter"),
        Binding("j", "cursor_down", "Next answer", show=False, id="rail.down"),
        Binding("k", "cursor_up", "Previous answer", show=False, id="rail.up"),
    ]

    def __init__(self) -> None:
        super().__init__(id="answers", compact=True)
        self.rows: Sequence[AnswerRow] = ()
        self._drawn: tuple[Sequence[AnswerRow], int] = ((), 0)
        self._places: list[tuple[int, int]] = []
        """For each line, the position of its row and its number within that row."""
        self._strips: LRUCache[Hashable, Strip] = LRUCache(_CACHED_LINES)

    def show(self, rows: Sequence[AnswerRow]) -> None:
        """Draw ``rows``, with the cursor on the current one."""
        self.rows = rows
        self._draw()

    @on(events.Resize)
    @on(events.Show)
    def _draw_for_new_width(self) -> None:
        self._draw()

    def on_blur(self) -> None:
        """Give the space back to the question, and return the cursor to its row."""
        self.screen.remove_class(ANSWERS_OPEN)
        self._highlight_current()

    def open(self) -> None:
        """Show the list, even in a narrow terminal, and move the focus to it."""
        self.screen.add_class(ANSWERS_OPEN)
        self.focus()

    def _highlight_current(self) -> None:
        rows = self._drawn[0]
        with self.prevent(OptionList.OptionHighlighted):
            self.highlighted = next((at for at, row in enumerate(rows) if row.is_current), None)

    def _draw(self) -> None:
        width = min(_MAX_WIDTH, self.size.width - self.styles.scrollbar_size_vertical)
        if width <= 0 or not self.display or self._drawn == (self.rows, width):
            return
        self._drawn = self.rows, width
        prompts = [render_answer_row(row, width) for row in self.rows]
        self._places = [
            (position, line)
            for position, prompt in enumerate(prompts)
            for line in range(prompt.plain.count("\n") + 1)
        ]
        self.set_options(map(Option, prompts))
        self._highlight_current()

    def render_line(self, y: int) -> Strip:
        """Reuse a line that is unchanged. Textual renders all again after each new question."""
        rows, number = self._drawn[0], y + self.scroll_offset.y
        if self.mouse_hover or number >= len(self._places):
            return super().render_line(y)
        position, line = self._places[number]
        if position == self.highlighted:  # its style depends on the focus
            return super().render_line(y)
        key = (rows[position], position, line, self.size.width, self.app.theme)
        if (strip := self._strips.get(key)) is None:
            strip = self._strips[key] = super().render_line(y)
        return strip

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Show the highlighted question."""
        event.stop()
        rows = self._drawn[0]
        if not self.has_focus or event.option_index != self.highlighted:
            return
        row = rows[event.option_index]
        if not row.is_current and (row.key or row.section not in self._list_open_sections()):
            self.post_message(AnswerRowChosen(row))

    def _list_open_sections(self) -> set[Section | None]:
        """The cursor must be able to pass the heading of these, and the last row."""
        return {None, *(row.section for row in self.rows if row.key)}

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the selected question."""
        event.stop()
        self.post_message(AnswerRowChosen(self._drawn[0][event.option_index], enter=True))

    def action_leave(self) -> None:
        """Go to the highlighted question."""
        current = next((row for row in self.rows if row.is_current), None)
        if current is not None:
            self.post_message(AnswerRowChosen(current, enter=True))


@lru_cache(maxsize=_CACHED_LINES)
def render_answer_row(row: AnswerRow, width: int) -> Content:
    """Render a row. The answers start in one column, and continue below if they need to."""
    cursor = Content.styled(CURSOR, KEY) if row.is_current else Content(" ")
    name = f" {_NESTING}{row.title}" if row.is_nested else f" {row.title}"
    title = cursor + Content.styled(name, "bold" if row.is_current else MUTED)
    symbol = Content(" ") if row.mark is None else Content.styled(*MARK_SYMBOLS[row.mark])
    answer = Content.styled(row.answer, "" if row.section else MUTED)
    if row.mark is AnswerMark.MISSING:
        answer = Content.styled("fill in", WARNING)
    elif row.mark is AnswerMark.CHANGED:
        answer = Content.styled(row.answer, "$text-secondary")
    if row.is_nested or title.cell_length >= _TITLE_WIDTH:
        marked = answer if row.mark is None else symbol + " " + answer
        return _render_long_title(title, marked.rstrip(), width)
    indent = _TITLE_WIDTH + len("✖ ")
    first, *others = wrap_text(answer, width - indent, _MAX_ANSWER_LINES) or [Content()]
    lines = [title.pad_right(_TITLE_WIDTH - title.cell_length) + symbol + " " + first]
    return Content("\n").join([*lines, *(line.pad_left(indent) for line in others)])


def _render_long_title(title: Content, answer: Content, width: int) -> Content:
    """Put the answer at the right end of the title's line, or else of the next lines."""
    gap = width - title.cell_length - answer.cell_length
    if gap >= len(_NESTING):
        return title + " " * gap + answer
    indent = len(f"{CURSOR} {_NESTING}")
    lines = wrap_text(title, width, 2, indent=indent)
    if answer:
        wrapped = wrap_text(answer, width - indent, _MAX_ANSWER_LINES)
        lines += (line.pad_left(width - line.cell_length) for line in wrapped)
    return Content("\n").join(lines)
