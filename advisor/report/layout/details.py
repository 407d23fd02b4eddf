"""The output of ``-v``: a command's default view unchanged, and then what that leaves out."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final

from advisor.report.layout.screen import Screen, Style, join_blocks

_LAYOUT: Final = re.compile(r"\s+|\x1b\[\d+m")


def append_details(summary: str, details: Iterable[Sequence[str]], screen: Screen) -> str:
    """Return ``summary`` and the blocks of ``details``."""
    return summary + format_details(details, screen)


def format_details(details: Iterable[Sequence[str]], screen: Screen) -> str:
    """Return the blocks under their heading, or "" if all are empty."""
    blocks = [block for block in details if block]
    heading = ["", screen.paint("Details", Style.BOLD), screen.paint("=======", Style.DIM)]
    return join_blocks(heading, *blocks) if blocks else ""


def omit_repeats(paragraphs: Iterable[str], summary: str) -> list[str]:
    """Return the paragraphs that ``summary`` does not have, however it is wrapped or colored."""
    shown = _LAYOUT.sub("", summary)
    return [text for text in paragraphs if _LAYOUT.sub("", text) not in shown]
