"""The document model of decision records and upgrade plans.

All text is plain; the writers add markup.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from advisor.model.markdown import (
    flatten_text,
)
from advisor.report.architecture import Architecture

APPENDIX_TITLE: Final = "Appendix"

_CODE_SPAN: Final = re.compile(r"`([^`|\\]+)`")
"""Excludes the characters that cannot be written literally inside a Markdown table cell."""


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A paragraph of plain text."""

    text: str


@dataclass(frozen=True, slots=True)
class KeyFigure:
    """A key figure with its label, value and a caption that gives its basis and date."""

    name: str
    value: str
    about: str


@dataclass(frozen=True, slots=True)
class KeyFigures:
    """The key figures at the top of a record."""

    figures: tuple[KeyFigure, ...]


@dataclass(frozen=True, slots=True)
class ListBlock:
    """A list. It is ``numbered`` if the text refers to its items."""

    items: tuple[str, ...]
    numbered: bool = False
    has_code: bool = False
    """Whether backticks in the items mark code."""


@dataclass(frozen=True, slots=True)
class CodeBlock:
    """Commands or file changes, whose lines are never wrapped."""

    lines: tuple[str, ...]
    language: str = ""


@dataclass(frozen=True, slots=True)
class TableBlock:
    """A table. ``right`` holds the indexes of numeric columns, and ``sums`` those of total rows."""

    head: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    right: tuple[int, ...] = ()
    sums: tuple[int, ...] = ()
    code: tuple[int, ...] = ()
    """The indexes of the columns in which backticks mark code, as they do in rule texts."""


@dataclass(frozen=True, slots=True)
class DiagramBlock:
    """The architecture diagram."""

    architecture: Architecture


Block = Paragraph | KeyFigures | ListBlock | CodeBlock | TableBlock | DiagramBlock


@dataclass(frozen=True, slots=True)
class Section:
    """A titled sequence of content blocks."""

    title: str
    blocks: tuple[Block, ...]


@dataclass(frozen=True, slots=True)
class DecisionRecord:
    """A complete decision record. ``about`` gives the evaluation date."""

    title: str
    about: str
    sections: tuple[Section, ...]
    appendix: tuple[Section, ...] = ()


def split_code_spans(text: str) -> Iterator[tuple[str, bool]]:
    """Yield the pieces of ``text``, each with whether it was enclosed in backticks."""
    for index, piece in enumerate(_CODE_SPAN.split(flatten_text(text))):
        yield piece, index % 2 == 1
