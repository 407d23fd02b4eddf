"""The widget that draws the recommendation and the option table of the active question."""

from __future__ import annotations

from typing import TYPE_CHECKING, Final, NamedTuple

from textual import events
from textual.content import Content
from textual.geometry import Size

from advisor.tui.decision.layout import DecisionLayout
from advisor.tui.decision.state import DecisionState
from advisor.tui.decision.table import TableLine
from advisor.tui.messages import OptionClicked
from advisor.tui.questions.question import QuestionKind, WizardQuestion
from advisor.tui.widgets.lines import LinesWidget

if TYPE_CHECKING:
    from advisor.tui.widgets.nodes_layout import NodesLayout
    from advisor.tui.widgets.roles_layout import RolesLayout

_BLANK: Final = TableLine(Content())


class _ClickedRow(NamedTuple):
    option: int
    line: int


def _choose_layout(question: WizardQuestion) -> type[DecisionLayout | NodesLayout | RolesLayout]:
    if question.kind is QuestionKind.ROLES:
        from advisor.tui.widgets.roles_layout import RolesLayout  # not for the first paint

        return RolesLayout
    if question.kind is not QuestionKind.POOLS:
        return DecisionLayout
    from advisor.tui.widgets.nodes_layout import NodesLayout  # not for the first paint

    return NodesLayout


class DecisionText(LinesWidget):
    """Draws a question in as many lines as it needs, up to ``max_lines``."""

    DEFAULT_CSS = "DecisionText { height: auto; }"

    def __init__(self) -> None:
        super().__init__()
        self._question: WizardQuestion | None = None
        self._state = DecisionState()
        self._max_lines = 0
        self._clicked: _ClickedRow | None = None
        self._fitted: tuple[int, DecisionLayout | NodesLayout | RolesLayout] | None = None
        self._drawn: tuple[int, list[TableLine]] | None = None

    def show(self, question: WizardQuestion | None, state: DecisionState, max_lines: int) -> None:
        """Draw ``question`` in this state. Moving the cursor reuses the layout."""
        is_same = question and self._question and question.key == self._question.key
        if is_same and self.size.width:
            state = state._replace(visible=self.list_visible_options())
        if not is_same or (self._clicked and self._clicked.option != state.cursor):
            self._clicked = None
        moved = self._state._replace(cursor=state.cursor, visible=state.visible, typed=state.typed)
        if (self._question, moved, self._max_lines) != (question, state, max_lines):
            self._fitted = None
        self._question, self._state, self._max_lines = question, state, max_lines
        self._drawn = None
        # Only a height change needs a new layout of the screen. Otherwise, a repaint is enough.
        width, height = self.size if self.outer_size else (0, 0)
        self.redraw()
        if not width or len(self._list_table_lines(width)) != height:
            self.refresh(layout=True)

    def _list_table_lines(self, width: int) -> list[TableLine]:
        if self._question is None:
            return []
        if self._fitted is None or self._fitted[0] != width:
            lay_out = _choose_layout(self._question)
            layout = lay_out(self._question, self._state, max(width, 20), self._max_lines)
            self._fitted = width, layout
        if self._drawn is None or self._drawn[0] != width:
            self._drawn = width, self._hold_clicked_row(self._fitted[1].draw(self._state))
        return self._drawn[1]

    def _hold_clicked_row(self, lines: list[TableLine]) -> list[TableLine]:
        """Keep the clicked option under the pointer, although the text above it changes."""
        options = [line.option for line in lines]
        if self._clicked is None or self._clicked.option not in options:
            return lines
        top = next(at for at, option in enumerate(options) if option is not None)
        above, shift = lines[:top], self._clicked.line - options.index(self._clicked.option)
        above[-1:-1] = [_BLANK] * shift  # above the headings
        for _ in range(min(-shift, above.count(_BLANK))):
            above.remove(_BLANK)
        return [*above, *lines[top:]][: self._max_lines]

    def list_visible_options(self) -> frozenset[int]:
        """Return the positions of the options that have a line on screen."""
        lines = self._list_table_lines(self.size.width)
        return frozenset(line.option for line in lines if line.option is not None)

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        """Return the number of lines."""
        return len(self._list_table_lines(width))

    def lay_out(self, size: Size) -> list[Content]:
        """Return the lines for the width."""
        return [line.text for line in self._list_table_lines(size.width)]

    def on_click(self, event: events.Click) -> None:
        """Report the clicked option."""
        offset, lines = event.get_content_offset(self), self._list_table_lines(self.size.width)
        if offset is not None and offset.y < len(lines):
            options = [line.option for line in lines]
            if (option := options[offset.y]) is not None:
                self._clicked = _ClickedRow(option, options.index(option))
            self.post_message(OptionClicked(option))
