"""Format titled lists."""

from __future__ import annotations

from collections.abc import Iterable

from advisor.report.layout.screen import Screen, Style


def format_list(title: str, items: Iterable[str], screen: Screen) -> list[str]:
    """Format a title and its indented items. A list without items has no lines."""
    lines = [line for item in items for line in screen.wrap(item, indent="  ", hanging="  ")]
    return screen.wrap(title, Style.BOLD) + lines if lines else []
