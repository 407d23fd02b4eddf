"""A list with a detail pane, and the helpers that draw its rows."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from typing import ClassVar, Final, NamedTuple

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.widgets import OptionList, Static
from textual.widgets.option_list import Option

from advisor.tui.messages import JumpWanted
from advisor.tui.rendering.wrapping import cut_text


class ReadingList(OptionList):
    """A list in which the first click highlights a row and a second click selects it.

    This lets mouse users read a row's details before navigating away.
    """

    switches: Collection[int] = ()
    """The positions of the rows that lead nowhere else, which the first click selects."""

    def on_resize(self) -> None:
        """Keep the cursor in view when longer details take lines from the list."""
        self.scroll_to_highlight()

    def on_click(self, event: events.Click) -> None:
        """Highlight the clicked row instead of selecting it, unless it is already highlighted."""
        line = event.style.meta.get("option")
        if line is None or line == self.highlighted or line in self.switches:
            return
        event.prevent_default()
        if not self.get_option_at_index(line).disabled:
            self.highlighted = line


_NOTHING: Final = Content("")


class DetailRow(NamedTuple):
    """One list row. ``draw`` renders it for a given width."""

    id: str
    draw: Callable[[int], Content]
    detail: Content = _NOTHING
    path: str = ""
    """The design field whose question opens on Enter."""
    heading: bool = False


class Detailed(Vertical, can_focus=False):
    """A list of rows with a header and a detail pane for the highlighted row."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("j", "walk('cursor_down')", "Next row", show=False, id="list.down"),
        Binding("k", "walk('cursor_up')", "Previous row", show=False, id="list.up"),
        Binding("pagedown", "read(1)", "Next page", show=False, priority=True, id="list.on"),
        Binding("pageup", "read(-1)", "Previous page", show=False, priority=True, id="list.back"),
    ]

    def __init__(self, *, id: str) -> None:  # noqa: A002 - textual's name for it
        super().__init__(id=id)
        self._rows: list[DetailRow] = []
        self._draw_head: Callable[[int], Content] = lambda _: _NOTHING
        self._head = Static(classes="view-head")
        self._list = ReadingList(compact=True, classes="view-list")
        self._detail = Static(classes="view-detail-text")

    def compose(self) -> ComposeResult:
        """Create the header, list and detail pane."""
        yield self._head
        yield self._list
        with VerticalScroll(classes="view-detail", can_focus=False):
            yield self._detail

    def show(self, head: Content | Callable[[int], Content], rows: Sequence[DetailRow]) -> None:
        """Show ``rows`` below ``head``, which can be a function of the width.

        The cursor stays on the same row, or moves to the nearest remaining one.
        """
        self._draw_head = head if callable(head) else lambda _: head
        before, highlighted = self._rows, self._list.highlighted or 0
        self._rows = list(rows)
        here = {row.id for row in self._rows if not row.heading}
        near = (*before[highlighted:], *reversed(before[:highlighted]))
        self._draw(next((row.id for row in near if row.id in here), ""))

    def take_focus(self) -> None:
        """Move the focus to the list."""
        self._list.focus()

    def on_resize(self, event: events.Resize) -> None:
        """Redraw the rows for the new width."""
        current = self.current_row
        self._draw(current.id if current else "")

    def _draw(self, current: str) -> None:
        width = max(20, self._list.scrollable_content_region.width or self.size.width - 4)
        self._head.update(self._draw_head(width))
        self._list.set_options(
            [Option(row.draw(width), id=row.id, disabled=row.heading) for row in self._rows]
        )
        open_rows = [i for i, row in enumerate(self._rows) if not row.heading]
        same = [i for i in open_rows if self._rows[i].id == current]
        if open_rows:
            self._list.highlighted = (same or open_rows)[0]
        self.redraw_detail()

    @property
    def current_row(self) -> DetailRow | None:
        """The highlighted row, or None if it is a heading or the list is empty."""
        position = self._list.highlighted
        if position is None or position >= len(self._rows):
            return None
        row = self._rows[position]
        return None if row.heading else row

    def redraw_detail(self) -> None:
        """Redraw the detail pane."""
        current = self.current_row
        self._detail.update(current.detail if current else _NOTHING)

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Show the details of the highlighted row."""
        event.stop()
        self.redraw_detail()
        self.query_one(VerticalScroll).scroll_home(animate=False)

    def on_option_list_option_selected(self, event: OptionList.OptionSelected) -> None:
        """Open the question for the selected row."""
        event.stop()
        if (current := self.current_row) is not None and current.path:
            self.post_message(JumpWanted(current.path))

    def action_read(self, direction: int) -> None:
        """Scroll the details by a page if they are longer than their pane, or else the list."""
        details = self.query_one(VerticalScroll)
        if details.max_scroll_y:
            details.scroll_relative(y=direction * max(1, details.size.height - 1), animate=False)
        else:
            self.action_walk("page_down" if direction > 0 else "page_up")

    def action_walk(self, how: str) -> None:
        """Move the cursor with the vi keys."""
        self.call_next(self._list.run_action, how)


def build_heading_row(row_id: str, text: str, right: str = "") -> DetailRow:
    """Build a non-selectable heading row."""

    def draw(width: int) -> Content:
        gap = max(1, width - len(text) - len(right))
        return Content.styled(f"{text}{' ' * gap}{right}", "bold $text-primary")

    return DetailRow(f"heading-{row_id}", draw, heading=True)


def pad_or_truncate(text: str, width: int) -> str:
    """Collapse ``text`` to one line of exactly ``width`` columns."""
    line = Content(" ".join(text.split()))
    return cut_text(line, width, pad=True).plain if width > 0 else ""
