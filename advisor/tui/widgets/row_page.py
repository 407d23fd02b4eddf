"""A tab with a list, beside which the panes explain and preview the row under the cursor."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import ClassVar, Final, NamedTuple

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical
from textual.content import Content
from textual.widgets import OptionList, Static

from advisor.text import capitalize_first
from advisor.tui.rendering.summary import align_right
from advisor.tui.rendering.theme import CURSOR, MUTED
from advisor.tui.rendering.wrapping import wrap_text
from advisor.tui.widgets.detail_list import ReadingList
from advisor.tui.widgets.scroll_pane import ScrollPane
from advisor.tui.widgets.source_view import SourceView

_NOTHING: Final = Content()
_MAX_ROW_HEIGHT: Final = 2
_WRAP_INDENT: Final = 4


class Source(NamedTuple):
    """A text to preview."""

    title: str
    text: str
    language: str = "text"


class PageRow(NamedTuple):
    """A line of the list. One without an ID is a heading or a gap, which the cursor skips."""

    id: str
    label: Content
    value: Content = _NOTHING
    """The figure or the state, at the right."""
    note: str = ""
    """Shown before the value, if there is room."""
    title: str = ""
    about: Content = _NOTHING
    action: tuple[str, Callable[[], object]] | None = None
    """What Enter does, in words and as a function."""
    source: Source | None = None
    is_switch: bool = False
    """Whether the action ticks the row or opens it in place, so that the first click runs it."""


def build_heading(title: str, value: Content = _NOTHING) -> PageRow:
    """Build the heading of a section."""
    return PageRow("", Content.styled(title, "bold $text-primary"), value)


class RowPage(Horizontal):
    """The list, the text about its current row, and a preview."""

    SCOPED_CSS = False
    DEFAULT_CSS = """
    RowPage .page-rows { width: 48; }
    .-narrow RowPage .page-rows { width: 40; }
    .-vast RowPage .page-rows { width: 52; }
    .-slim RowPage .page-rows { width: 32; }
    RowPage .page-rows > ReadingList, RowPage .page-rows > ReadingList:focus {
        height: 1fr; padding: 0; background: $background; background-tint: $background 0%;
        scrollbar-size-vertical: 1; scrollbar-gutter: stable; text-wrap: nowrap;
    }
    RowPage .page-rows > ReadingList > .option-list--option-disabled { color: $foreground; }
    RowPage .page-about { height: 1fr; scrollbar-size-vertical: 1; }
    RowPage.-reading .page-about { height: auto; max-height: 9; }
    RowPage .page-source { display: none; height: 1fr; scrollbar-size: 1 1; }
    RowPage.-reading .page-source { display: block; }
    .-enlarged RowPage.-reading .page-rows { display: none; }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("j", "move(1)", "Next row", show=False, id="list.down"),
        Binding("k", "move(-1)", "Previous row", show=False, id="list.up"),
        Binding("pagedown", "read(1)", "Next page", show=False, priority=True, id="list.on"),
        Binding("pageup", "read(-1)", "Previous page", show=False, priority=True, id="list.back"),
    ]

    def __init__(self, view: str) -> None:
        super().__init__(id=view)
        self.rows: list[PageRow] = []
        self._cursor = 0
        self._shown_label = ""
        self._is_list_current = False
        self._list = ReadingList(compact=True)
        self._frame = Vertical(self._list, classes="page-rows pane")
        self._text = Static()
        self._about = ScrollPane(self._text, classes="page-about pane")
        self._source = SourceView(classes="page-source pane")
        self._previewed: Source | None = None

    def compose(self) -> ComposeResult:
        """Create the list and the panes beside it."""
        yield self._frame
        with Vertical():
            yield self._about
            yield from self.compose_below_text()

    def compose_below_text(self) -> ComposeResult:
        """Create the preview of a file."""
        yield self._source

    @property
    def action_labels(self) -> dict[str, str]:
        """The key that the footer shows while the text about the row continues."""
        return {"read(1)": "More"} if self._about.has_more else {}

    @property
    def current_row(self) -> PageRow | None:
        """The row under the cursor."""
        return self.rows[self._cursor] if self.rows else None

    @property
    def enter_label(self) -> str:
        """What Enter does on the row under the cursor."""
        label = row.action[0] if (row := self.current_row) and row.action else ""
        return capitalize_first(label)

    def take_focus(self) -> None:
        """Focus the list, or the preview if it fills the screen."""
        (self._list if self._frame.display else self._source).focus()

    def show_rows(self, title: Content, rows: Sequence[PageRow]) -> None:
        """List ``rows``. The cursor stays on its row, or moves to the nearest remaining one."""
        if (
            self._is_list_current and self.rows
        ):  # the message of the last arrow key may still be on its way
            self._follow_cursor()
        near = (*self.rows[self._cursor :], *reversed(self.rows[: self._cursor]), *rows)
        self.rows, self._frame.border_title = list(rows), title
        ids = {row.id for row in rows if row.id}
        self.select(next((row.id for row in near if row.id in ids), ""))

    def select(self, row_id: str) -> None:
        """Draw the list with the cursor on ``row_id``."""
        self._cursor = next((at for at, row in enumerate(self.rows) if row.id == row_id), 0)
        self._draw_list()
        self.draw_panes()

    def on_resize(self) -> None:
        """Fit the rows to the new width."""
        self.call_after_refresh(self._draw_list)

    def on_show(self) -> None:
        """Draw the rows that arrived while the list had no width."""
        self.call_after_refresh(self._draw_list)

    def _draw_list(self) -> None:
        self._is_list_current = bool(self.rows and self._list.size.width)
        if not self._is_list_current:
            return
        offset = self._list.scroll_y
        self._list.switches = {at for at, row in enumerate(self.rows) if row.is_switch}
        with self.prevent(OptionList.OptionHighlighted):
            self._list.set_options(map(self._render_row, range(len(self.rows))))
            for position in (at for at, row in enumerate(self.rows) if not row.id):
                self._list.disable_option_at_index(position)
            self._list.scroll_y = offset
            self._list.highlighted = self._cursor

    def _render_row(self, position: int) -> Content:
        row = self.rows[position]
        width = max(20, self._list.scrollable_content_region.width - 1)  # a gap to the scrollbar
        if position == self._cursor:
            marker = f"{CURSOR} "
        else:
            marker = "  " if row.id else ""
        label, value = Content.assemble((marker, "bold $text-primary"), row.label), row.value
        if row.note and label.cell_length + len(row.note) + value.cell_length + 3 <= width:
            value = Content.assemble((f"{row.note} ", MUTED), value)
        room = width - value.cell_length - 1 if value else width
        first, *rest = wrap_text(label, room, _MAX_ROW_HEIGHT, indent=_WRAP_INDENT)
        return Content("\n").join([align_right(first, value, width) if value else first, *rest])

    def draw_panes(self) -> None:
        """Explain and preview the current row."""
        if (row := self.current_row) is None:
            return
        self._text.update(row.about)
        self._about.border_title = Content(row.title)
        if self.enter_label != self._shown_label:
            self._shown_label = self.enter_label
            self.refresh_bindings()
        source = row.source
        self.set_class(source is not None, "-reading")
        if source is not None and source != self._previewed:
            self._previewed, self._source.border_title = source, Content(source.title)
            self._source.show(source.text, source.language)

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Follow the cursor."""
        event.stop()
        self._follow_cursor()

    def _follow_cursor(self) -> None:
        position = self._list.highlighted
        if position is None or position == self._cursor:
            return
        before, self._cursor = self._cursor, position
        for changed in (before, position):
            self._list.replace_option_prompt_at_index(changed, self._render_row(changed))
        self._about.scroll_home(animate=False)
        self.draw_panes()

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Run the action of the current row."""
        event.stop()
        if (row := self.current_row) is not None and row.action is not None:
            row.action[1]()

    def action_move(self, direction: int) -> None:
        """Move the cursor with the vi keys."""
        (self._list.action_cursor_down if direction > 0 else self._list.action_cursor_up)()

    def action_read(self, direction: int) -> None:
        """Scroll by a page: the text and then the preview if they are too long, or the list."""
        is_in_text = self._about.has_more if direction > 0 else not self._source.scroll_y
        panes = (self._about, self._source) if is_in_text else (self._source, self._about)
        scrollable = panes if self.has_class("-reading") else (self._about,)
        for pane in scrollable:
            if pane.max_scroll_y:
                pane.scroll_relative(y=direction * max(1, pane.size.height - 1), animate=False)
                return
        self.call_next(self._list.run_action, "page_down" if direction > 0 else "page_up")
