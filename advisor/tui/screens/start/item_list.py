"""The list of the start screen, with its headings and prices."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import ClassVar, Final

from rich.cells import cell_len, chop_cells
from textual.binding import Binding, BindingType
from textual.content import Content
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from advisor.tui.rendering.theme import MUTED
from advisor.tui.start_items import HEADINGS, StartItem, StartItemKind

_MIN_NAME_COLUMN: Final = 12
_MAX_NAME_COLUMN: Final = 24
"""A longer name moves the rest of its row, and is not cut."""
_INDENT: Final = "    "
_ACTIONS: Final = (
    StartItemKind.PROPOSE,
    StartItemKind.FOLD,
    StartItemKind.FILE,
    StartItemKind.COMPARE,
)


class StartList(OptionList):
    """Shows the items under their headings. The prices arrive one at a time."""

    BINDINGS: ClassVar[list[BindingType]] = [Binding("enter", "select", "Open", id="start.open")]

    def __init__(self) -> None:
        super().__init__(id="starts", classes="pane")
        self.border_title = "Designs"
        self.items: dict[str, StartItem] = {}
        self._prices: dict[str, str] = {}
        self._name_widths: dict[StartItemKind, int] = {}

    @property
    def current(self) -> StartItem | None:
        """The highlighted item."""
        option = self.highlighted_option
        return self.items.get(option.id or "") if option else None

    def show(self, items: Sequence[StartItem], wanted_id: str) -> None:
        """List ``items``, with the cursor on ``wanted_id``, or else on or after its last item."""
        before, ids = self.items, list(self.items)
        following = ids[ids.index(self.current.id) :] if self.current else ()
        self.items = {item.id: item for item in items}
        self._prices = {  # a design may have been saved with other answers
            item.id: self._prices[item.id]
            for item in items
            if item.id in self._prices and _has_same_design(item, before[item.id])
        }
        self._name_widths = dict.fromkeys(StartItemKind, _MIN_NAME_COLUMN)
        for item in items:
            if self._name_widths[item.origin] < len(item.name) <= _MAX_NAME_COLUMN:
                self._name_widths[item.origin] = len(item.name)
        offset = self.scroll_y
        self.set_options(self._iter_options())
        self.scroll_y = offset
        candidates = (wanted_id, *following, *self.items)
        self.highlighted = self.get_option_index(next(c for c in candidates if c in self.items))

    def find_unpriced_item(self) -> StartItem | None:
        """Return the first item that still needs ``show_price``."""
        return next((item for item in self.items.values() if item.id not in self._prices), None)

    def show_price(self, item: StartItem, price: str) -> None:
        """Draw ``item`` with its monthly cost."""
        self._prices[item.id] = price
        self.replace_option_prompt(item.id, self._render_item(item))

    def on_resize(self) -> None:
        """Wrap the paths for the new width."""
        for item in self.items.values():
            if item.folder is not None:
                self.replace_option_prompt(item.id, self._render_item(item))

    def on_option_list_option_highlighted(self, event: OptionList.OptionHighlighted) -> None:
        """Bring the first heading back into view, which the cursor cannot reach."""
        if event.option_index == 1:
            self.scroll_home(animate=False)

    def _iter_options(self) -> Iterator[Option]:
        heading = ""
        for item in self.items.values():
            title = heading if item.is_nested else HEADINGS.get(item.origin, heading)
            if title != heading:
                text = f"\n{title}" if heading else title
                yield Option(Content.styled(text, "bold $text-primary"), disabled=True)
                heading = title
            yield Option(self._render_item(item), id=item.id)

    def _render_item(self, item: StartItem) -> Content:
        # Files alone lack the workload, so their price would contradict that of their design.
        price = " " if item.is_broken or item.export_of else f" {self._prices.get(item.id, ''):>8} "
        text = item.name.ljust(self._name_widths[item.origin]) + price
        if item.origin in _ACTIONS:  # its name may run on into the price column
            text = f"{item.name} ".ljust(_MIN_NAME_COLUMN + len(price))
        note = item.note if item.folder is None else self._wrap_path(item.note, len(text))
        return Content.assemble(
            ("● " if item.recovery else "  ", "$text-warning"),
            (text, MUTED if item.origin is StartItemKind.FOLD else ""),
            (note, "$text-error" if item.is_broken else MUTED),
        )

    def _wrap_path(self, path: str, column: int) -> str:
        """Move a path that does not fit beside the price to the lines below."""
        width = self.content_size.width - len(_INDENT) - self.styles.scrollbar_size_vertical
        if width <= 0 or column + cell_len(path) <= width:
            return path
        return "".join(f"\n{_INDENT}{line}" for line in chop_cells(path, width))


def _has_same_design(item: StartItem, before: StartItem) -> bool:
    return item.entry == before.entry and item.source is before.source and not item.recovery
