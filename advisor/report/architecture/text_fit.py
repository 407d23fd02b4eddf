"""Wrap text to a width in pixels without knowing which font the viewer will use.

The widths are upper bounds for DejaVu Sans, the widest common fallback for Helvetica and Arial.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from math import ceil
from typing import Final

from advisor.model.text import printable
from advisor.report.architecture.theme import Font

_EM_WIDTHS: Final = {
    character: width
    for characters, width in (
        ("ijl'", 0.29),
        (" .,:;/\\|IJ", 0.34),
        ("ftr-()[]!", 0.42),
        ("cszL", 0.56),
        ("aekovxy", 0.62),
        ('bdghnpqu0123456789$_?*"`{}EFPSTY', 0.64),
        ("ABCKRVXZ", 0.70),
        ("DGHNOQU&", 0.79),
        ("wM#+<=>^~", 0.87),
        ("mW%@", 1.0),
    )
    for character in characters
}
_OTHER_EM_WIDTH: Final = 1.4
"""Covers CJK characters and emoji."""
_BOLD_FACTOR: Final = 1.17
_LONGEST: Final = 2000


def measure_text(text: str, font: Font) -> int:
    """Return an upper bound for the width of one line of text, in pixels."""
    ems = sum(_EM_WIDTHS.get(character, _OTHER_EM_WIDTH) for character in text)
    return ceil(ems * font.size * (_BOLD_FACTOR if font.bold else 1))


def wrap_to_width(text: str, font: Font, width: int) -> tuple[str, ...]:
    """Split ``text`` into printable lines that fit ``width``. Nothing is left out of a name."""
    lines: list[str] = []
    for word in printable(" ".join(text.split()), _LONGEST).split():
        for index, piece in enumerate(_split_word(word, font, width)):
            gap = "" if index else " "
            joined = f"{lines[-1]}{gap}{piece}" if lines else ""
            if lines and measure_text(joined, font) <= width:
                lines[-1] = joined
            else:
                lines.append(piece)
    return tuple(lines)


def _split_word(word: str, font: Font, width: int) -> Iterator[str]:
    """Yield pieces that each fit a line: the word, else its hyphenated parts, else characters."""
    if measure_text(word, font) <= width:
        yield word
        return
    for piece in re.findall(r"[^-]+-?|-", word):
        yield from [piece] if measure_text(piece, font) <= width else piece
