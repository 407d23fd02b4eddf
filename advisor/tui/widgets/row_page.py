"""A tab with a list, beside which the panes explain and preview the row under the cursor."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, ClassVar, Final, NamedTuple

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Horizontal, Vertical
from textual.content import Content
from textual.geometry import Region
from textual.widgets import OptionList, Static

from advisor.text import capitalize_first
from advisor.tui.rendering.summary import align_right
from advisor.tui.rendering.theme import CURSOR, MUTED
from advisor.tui.rendering.wrapping import wrap_text
from advisor.tui.widgets.architecture import ArchitecturePicture, describe_for_pane
from advisor.tui.widgets.detail_list import ReadingList
from advisor.tui.widgets.scroll_pane import ScrollPane
from advisor.tui.widgets.source_view import SourceView
from advisor.tui.widgets.summary import SummaryPane

if TYPE_CHECKING:
    from advisor.tui.displayed import Evaluation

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
    preview: Evaluation | None = None
    """The design that the action leads to."""
    source: Callable[[], Source] | None = None
    is_fold: bool = False
    """Whether the action only shows or hides other rows, so that the first click runs it."""


def build_heading(title: str, value: Content = _NOTHING) -> PageRow:
    """Build the heading of a section."""
    return PageRow("", Content.styled(title, "bold $text-primary"), value)


class RowPage(Horizontal):
    """The list, the text about its current row, and the architecture or a file."""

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
    RowPage .page-about { height: 9; scrollbar-size-vertical: 1; }
    .-high RowPage .page-about { height: 8; }
    RowPage.-untitled .page-about, .-high RowPage.-untitled .page-about { height: 3; }
    .-vast RowPage.-untitled .page-about { height: 8; }
    RowPage .page-results ArchitecturePicture { height: 1fr; }
    RowPage .page-results #requirements { display: none; height: 10; }
    .-high RowPage .page-results #requirements { display: block; }
    RowPage .page-source { display: none; width: 1fr; scrollbar-size: 1 1; }
    RowPage.-reading .page-source, .-vast RowPage.-with-source .page-source { display: block; }
    RowPage.-reading .page-results { display: none; }
    .-vast RowPage.-reading .page-results { display: block; }
    .-vast RowPage.-with-source .page-results { width: 72; }
    .-enlarged RowPage.-reading .page-rows, .-enlarged RowPage.-reading .page-results {
        display: none;
    }
    """
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("j", "move(1)", "Next row", show=False, id="list.down"),
        Binding("k", "move(-1)", "Previous row", show=False, id="list.up"),
        Binding("pagedown", "read(1)", "Next page", show=False, priority=True, id="list.on"),
        Binding("pageup", "read(-1)", "Previous page", show=False, priority=True, id="list.back"),
    ]

    def __init__(self, view: str, evaluation: Evaluation) -> None:
        super().__init__(id=view)
        self.rows: list[PageRow] = []
        self.default_source: Source | None = None
        """What a very wide terminal previews beside the rows that have no text."""
        self._evaluation = evaluation
        self._cursor = 0
        self._shown_label = ""
        self._is_list_current = False
        self._list = ReadingList(compact=True)
        self._frame = Vertical(self._list, classes="page-rows pane")
        self._text = Static()
        self._about = ScrollPane(self._text, classes="page-about pane")
        self._picture = ArchitecturePicture(classes="pane")
        self._pictured: tuple[Evaluation, Evaluation] | None = None
        self._summary = SummaryPane(evaluation)
        self._source = SourceView(classes="page-source pane")
        self._previewed: Source | None = None

    def compose(self) -> ComposeResult:
        """Create the list and the panes beside it."""
        yield self._frame
        with Vertical():
            yield self._about
            with Horizontal():
                yield Vertical(self._picture, self._summary, classes="page-results")
                yield self._source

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

    def show_rows(self, title: Content, rows: Sequence[PageRow], evaluation: Evaluation) -> None:
        """List ``rows``. The cursor stays on its row, or moves to the nearest remaining one."""
        if self._is_list_current:  # the message of the last arrow key may still be on its way
            self._follow_cursor()
        near = (*self.rows[self._cursor :], *reversed(self.rows[: self._cursor]), *rows)
        self.rows, self._evaluation, self._frame.border_title = list(rows), evaluation, title
        ids = {row.id for row in rows if row.id}
        self.select(next((row.id for row in near if row.id in ids), ""))

    def select(self, row_id: str) -> None:
        """Draw the list with the cursor on ``row_id``."""
        self._cursor = next((at for at, row in enumerate(self.rows) if row.id == row_id), 0)
        self._draw_list()
        self.draw_panes()

    def scroll_to_rows_below(self, count: int) -> None:
        """Bring up to ``count`` rows below the cursor into view, and keep the cursor in view."""
        if count > 0:
            rows = Region(0, self._cursor, 1, min(count + 1, self._list.size.height))
            self._list.scroll_to_region(rows, animate=False)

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
        self._list.folds = {at for at, row in enumerate(self.rows) if row.is_fold}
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
        self.explain(row.title, row.about)
        if self.enter_label != self._shown_label:
            self._shown_label = self.enter_label
            self.refresh_bindings()
        self._draw_architecture(row.preview or self._evaluation)
        source = row.source() if row.source else self.default_source
        self.set_class(row.source is not None, "-reading")
        self.set_class(not row.title, "-untitled")  # a file needs the height more
        self.set_class(source is not None, "-with-source")
        if source is not None and source != self._previewed:
            self._previewed, self._source.border_title = source, Content(source.title)
            self._source.show(source.text, source.language)

    def explain(self, title: str, text: Content) -> None:
        """Show ``text`` in the pane beside the list."""
        self._text.update(text)
        self._about.border_title = Content(title)

    def _draw_architecture(self, shown: Evaluation) -> None:
        current, known = self._evaluation, self._pictured
        if known is None or known[0] is not shown or known[1] is not current:
            self._pictured = shown, current
            baseline = None if shown is current else describe_for_pane(current)
            self._picture.show_architecture(describe_for_pane(shown), baseline)
            self._picture.border_title = "Preview" if baseline else "Architecture"
            self._summary.show(shown)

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
