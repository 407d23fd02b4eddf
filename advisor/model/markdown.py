"""Write text as Markdown, so that names from a user's files stay text."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from typing import Final

from advisor.model.text import printable

_MAX_LENGTH: Final = 20_000

_NEEDS_BACKSLASH: Final = re.compile(
    r"[\\`*\[\]|~]"
    r"|(?<![^\W_])_|_(?![^\W_])"  # an underscore starts emphasis only at a word boundary
    r"|\$(?!\d)"  # GitHub's math; an amount cannot close it
)
_NEEDS_ENTITY: Final = re.compile(r"<|&(?=#?\w+;)|(?<![^\W_])@|#(?=\d)")
"""The starts of HTML, entities, mentions and issue links, which a backslash does not stop."""
_ENTITIES: Final = {"<": "&lt;", "&": "&amp;", "@": "&#64;", "#": "&#35;"}
_BLOCK_MARK: Final = re.compile(r"^(?:\d+(?=[.)](?:\s|$))|(?=[-+=](?:[\s=-]|$)|[#>]))")
"""The position of the mark that would start a list, rule, heading or quote."""


def flatten_text(text: str) -> str:
    """Collapse ``text`` to one line, and show control characters as escapes."""
    return printable(" ".join(text.split()), _MAX_LENGTH)


def escape_literal(text: str) -> str:
    """Return ``text`` as one line of Markdown that shows every character as it is."""
    return _escape_block_mark(_escape_inline(flatten_text(text)))


def escape_markdown(text: str) -> str:
    """Like ``escape_literal``, but text between a pair of backticks is shown as code."""
    pieces = flatten_text(text).split("`")
    # Backticks that touch are read as one longer delimiter, which would expose the code as markup.
    if len(pieces) % 2 == 0 or "``" in text:
        return escape_literal(text)
    pieces[::2] = map(_escape_inline, pieces[::2])
    return _escape_block_mark("`".join(pieces))


def format_code_span(text: str) -> str:
    """Format one line of any text as inline code."""
    longest = _measure_backticks(text)
    fence, padding = "`" * (longest + 1), " " if longest else ""
    return f"{fence}{padding}{text}{padding}{fence}"


def format_code_block(lines: Sequence[str], language: str = "") -> str:
    """Format lines as a code block that none of them can close."""
    fence = "`" * max(3, 1 + _measure_backticks("\n".join(lines)))
    return "\n".join((fence + language, *lines, fence))


def format_markdown_rows(
    header: Sequence[str], rows: Iterable[Sequence[str]], right: Collection[int] = ()
) -> list[str]:
    """Format a table of cells that are Markdown already. ``right`` holds column indexes."""
    rule = ["---:" if column in right else "---" for column in range(len(header))]
    return [_format_row(header), f"|{'|'.join(rule)}|", *map(_format_row, rows)]


def _format_row(cells: Sequence[str]) -> str:
    # A pipe ends a cell even inside a code span.
    return "| " + " | ".join(re.sub(r"(?<!\\)\|", r"\\|", cell) for cell in cells) + " |"


def _escape_inline(text: str) -> str:
    marked = _NEEDS_BACKSLASH.sub(r"\\\g<0>", text)
    return _NEEDS_ENTITY.sub(lambda match: _ENTITIES[match[0]], marked)


def _escape_block_mark(line: str) -> str:
    return _BLOCK_MARK.sub(r"\g<0>\\", line)


def _measure_backticks(text: str) -> int:
    return max(map(len, re.findall("`+", text)), default=0)
