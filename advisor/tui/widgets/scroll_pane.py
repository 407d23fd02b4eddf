"""A scrolling pane whose border says when more of its text follows."""

from __future__ import annotations

from textual.containers import VerticalScroll


class ScrollPane(VerticalScroll, can_focus=False):
    """Watches its own size, because an owner's ``call_after_refresh`` can precede the layout."""

    def on_mount(self) -> None:
        """Keep the hint up to date with the text, the size and the scroll position."""
        for name in ("virtual_size", "show_vertical_scrollbar", "scroll_y"):
            self.watch(self, name, self.on_resize, init=False)

    def on_resize(self) -> None:
        """Draw the hint once the text is laid out."""
        self.call_after_refresh(self._draw_hint)

    @property
    def has_more(self) -> bool:
        """Whether text follows below the visible part."""
        return self.scroll_y < self.max_scroll_y

    def _draw_hint(self) -> None:
        if self.has_more != bool(self.border_subtitle):
            self.border_subtitle = "↓ more" if self.has_more else ""
            self.refresh_bindings()  # the footer names the key while there is more to read
