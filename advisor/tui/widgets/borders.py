"""Sets the texts in a border only if they change, because Textual then repaints the whole pane."""

from __future__ import annotations

from textual.content import Content
from textual.widget import Widget


def set_border_title(pane: Widget, title: Content) -> None:
    """Show ``title`` in the top border."""
    if title.markup != pane.border_title:
        pane.border_title = title


def set_border_subtitle(pane: Widget, subtitle: Content) -> None:
    """Show ``subtitle`` in the bottom border."""
    if subtitle.markup != pane.border_subtitle:
        pane.border_subtitle = subtitle
