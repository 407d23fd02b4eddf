"""Fits styled text into a number of lines."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import accumulate
from typing import Final

from textual.content import Content

from advisor.text import join_first
from advisor.tui.rendering.theme import MUTED

_GAP: Final = Content("  ")
_WIDTH_WITH_WORDS: Final = 40
NUMBER: Final = re.compile(r"\d+(?:[,./]\d+)*")
"""A count, an amount, a version or a CIDR."""


def cut_text(
    text: Content, width: int, *, pad: bool = False, whole: re.Pattern[str] = NUMBER
) -> Content:
    """Fit ``text`` into ``width`` with an ellipsis. A number stays whole or is left out."""
    if text.cell_length > width:
        if width < 1:
            return Content()
        end = len(text.truncate(width - 1))
        text = text[: _find_start_of_cut_match(text.plain, end, whole)] + "…"
    return text.truncate(width, pad=pad)


def _find_start_of_cut_match(text: str, end: int, whole: re.Pattern[str]) -> int:
    """Return ``end``, or the start of the match that a cut there would divide."""
    for match in whole.finditer(text):
        if match.start() < end < match.end():
            return match.start()
    return end


def fit_phrases(phrases: Sequence[Content], width: int, height: int) -> list[Content]:
    """Pack ``phrases`` into at most ``height`` lines. The last line counts those left out."""
    if height <= 0:
        return []
    lines: list[Content] = []
    for position, phrase in enumerate(phrases):
        left = len(phrases) - position - 1
        reserved = len(f" +{left} more") if left and len(lines) == height else 0
        if lines and lines[-1].cell_length + len(_GAP) + phrase.cell_length + reserved <= width:
            lines[-1] += _GAP + phrase
        elif len(lines) < height:
            lines += wrap_text(phrase, width, height - len(lines), indent=_get_indent(phrase))
        else:
            count = Content.styled(
                f" +{left + 1}{' more' if width >= _WIDTH_WITH_WORDS else ''}", MUTED
            )
            lines[-1] = cut_text(lines[-1], width - len(count)) + count
            break
    return lines


def fit_whole_phrases(phrases: Sequence[Content], width: int, height: int) -> list[Content]:
    """Pack the leading ``phrases`` that fit into ``height`` lines, and cut none of them."""
    if width <= 2:
        return []
    lines: list[Content] = []
    for phrase in phrases:
        if lines and lines[-1].cell_length + len(_GAP) + phrase.cell_length <= width:
            lines[-1] += _GAP + phrase
            continue
        wrapped = wrap_text(phrase, width, height + 1, indent=_get_indent(phrase))
        if len(lines) + len(wrapped) > height:
            break
        lines += wrapped
    return lines


def fit_whole_sentences(text: str, width: int, height: int) -> str:
    """Return the leading sentences that fit into ``height`` lines, but at least one."""
    sentences = split_sentences(text)
    while sentences[1:] and len(Content(" ".join(sentences)).wrap(max(width, 1))) > height:
        sentences.pop()
    return " ".join(sentences)


def fit_with_mark(text: str, width: int, height: int, mark: str = "…") -> Content:
    """Fit ``text`` into ``height`` lines. If words are left out, ``mark`` follows the others."""
    content = Content(text)
    if width < 1 or height < 1 or len(content.wrap(width)) <= height:
        return content
    ends = [space.start() for space in re.finditer(r"\s+", text[: (width + 1) * height])]
    shorter = (Content(text[:end].rstrip(".,:;") + mark) for end in reversed(ends))
    return next((each for each in shorter if len(each.wrap(width)) <= height), Content(mark))


def split_sentences(text: str) -> list[str]:
    """Split ``text`` after each sentence."""
    return re.split(r"(?<=[.?]) (?=[A-Z]|kops )", text)


def count_fitting_texts(texts: Sequence[str], max_words: int) -> int:
    """Return how many leading ``texts`` have at most ``max_words`` together, but at least one."""
    totals = accumulate(len(text.split()) for text in texts)
    return max(1, sum(total <= max_words for total in totals))


def join_whole_names(names: Sequence[str], width: int) -> str:
    """Join the leading ``names`` that fit into ``width``, and count the others."""
    for count in range(len(names), 0, -1):
        if len(text := join_first(names, count)) <= width:
            return text
    return ""


def _get_indent(phrase: Content) -> int:
    """Return the indent that aligns wrapped lines with the text after a symbol."""
    return 0 if phrase.plain[:1].isalnum() else 2


def wrap_text(text: Content, width: int, height: int, *, indent: int = 0) -> list[Content]:
    """Wrap ``text`` at spaces into at most ``height`` lines, ending with an ellipsis if cut."""
    lines: list[Content] = []
    while text.cell_length > width and len(lines) < height - 1:
        space = text.plain.rfind(" ", indent + 1, width + 1)
        if space > 0:
            end, start = space, space + 1
        else:
            end = start = _find_start_of_cut_match(text.plain, width, NUMBER)
        if end <= indent and end < width:  # no line has room for the number
            break
        lines.append(text[:end])
        text = text[start:].pad_left(indent)
    return [*lines, cut_text(text, width)] if height > 0 else []
