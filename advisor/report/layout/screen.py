"""The renderer of all text for people: color, wrapped text, tables and commands.

A command's default output is a verdict, one table or list, and at most three notes. ``-v``
appends what that leaves out.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from enum import Enum
from itertools import zip_longest
from typing import Final, NamedTuple

from advisor.model.shell import quote_shell_word
from advisor.report.layout.columns import (
    GAP,
    fit_columns,
    format_fixed_width_table,
    measure_columns,
)
from advisor.report.layout.wrapping import wrap_paragraph

DEFAULT_WIDTH: Final = 80

_ELLIPSIS: Final = "..."


class Style(Enum):
    """The role of a piece of text. Values are ANSI SGR parameters."""

    PLAIN = ""
    BOLD = "1"
    DIM = "2"
    BAD = "31"
    GOOD = "32"
    WARNING = "33"
    INFO = "36"


class Cell(NamedTuple):
    """A table cell or a label with a style."""

    text: str
    style: Style = Style.PLAIN


Row = Sequence[str | Cell]

_DIFF_STYLES: Final = {"+": Style.GOOD, "-": Style.BAD, "@": Style.INFO}


class Screen(NamedTuple):
    """The width and color support of the output. Methods return lines without line breaks."""

    width: int = DEFAULT_WIDTH
    color: bool = False
    has_details: bool = False
    """Whether the details of a report always follow, as in the wizard, which has no ``-v``."""

    def paint(self, text: str, style: Style) -> str:
        """Apply ``style`` to ``text``, if the output supports color."""
        if not (self.color and style.value and text):
            return text
        return f"\x1b[{style.value}m{text}\x1b[0m"

    def wrap(
        self, text: str, style: Style = Style.PLAIN, indent: str = "", hanging: str = ""
    ) -> list[str]:
        """Wrap a paragraph. Empty text has no lines.

        Continuation lines are also indented by ``hanging``. A command in backticks stays on one
        line, so that it can be pasted.
        """
        lines = wrap_paragraph(text, self.width, indent, indent + hanging)
        return [self.paint(line, style) for line in lines]

    def wrap_each(self, texts: Iterable[str], style: Style = Style.PLAIN) -> list[str]:
        """Wrap several paragraphs, with no blank lines between them."""
        return [line for text in texts for line in self.wrap(text, style)]

    def wrap_after(
        self, label: str | Cell, text: str, style: Style = Style.PLAIN, indent: str = ""
    ) -> list[str]:
        """Wrap a paragraph to the right of ``label``, such as ``"- "`` or a rule ID and a gap."""
        label = _as_cell(label)
        margin = " " * (len(indent) + len(label.text))
        lines = wrap_paragraph(text, self.width, margin, margin) or [margin]
        first, *rest = (self.paint(line[len(margin) :], style) for line in lines)
        return [f"{indent}{self.paint(*label)}{first}".rstrip(), *(margin + line for line in rest)]

    def format_heading(self, text: str) -> list[str]:
        """Format an underlined heading, which separates the sections of a long report."""
        lines = wrap_paragraph(text, self.width)
        rule = "-" * max(map(len, lines), default=0)
        return [*(self.paint(line, Style.BOLD) for line in lines), self.paint(rule, Style.DIM)]

    def format_title(self, title: str, amounts: str) -> list[str]:
        """Put a title and its amounts on one line, or on two if they do not fit."""
        line = f"{title}  {amounts}"
        if len(line) <= self.width:
            return [self.paint(line, Style.BOLD)]
        return [*self.wrap(title, Style.BOLD), *self.wrap(amounts, Style.BOLD, indent="  ")]

    def format_notes(self, notes: Iterable[str | Cell]) -> list[str]:
        """Format the notes below a table, skipping empty ones. Only their first lines are flush."""
        cells = (note if isinstance(note, Cell) else Cell(note, Style.DIM) for note in notes)
        return [line for cell in cells for line in self.wrap(*cell, hanging="  ")]

    def format_diff(self, diff: str) -> str:
        """Color the lines of a unified diff, which are never wrapped."""
        return "\n".join(
            self.paint(line, _DIFF_STYLES.get(line[:1], Style.PLAIN)) for line in diff.split("\n")
        )

    def format_command(self, label: str, *arguments: str) -> list[str]:
        """Format a labeled k8s-advisor command. The command is never wrapped or clipped."""
        command = " ".join(map(quote_shell_word, ("k8s-advisor", *arguments)))
        if len(f"{label}: {command}") <= self.width:
            return [f"{self.paint(f'{label}:', Style.DIM)} {command}"]
        return [*self.wrap(f"{label}:", Style.DIM), f"  {command}"]

    def format_table(
        self,
        header: Row,
        rows: Sequence[Row],
        right: Collection[int] = (),
        indent: str = "",
        widths: Sequence[int] | None = None,
    ) -> list[str]:
        """Format a table whose text columns wrap, or a list if the columns cannot fit.

        ``right`` holds the indexes of right-aligned columns, which never wrap. An empty
        ``header`` is omitted. ``widths`` sets the columns' widths, to align several tables.
        """
        titles = [_as_cell(title)._replace(style=Style.DIM) for title in header]
        body = [[_as_cell(cell) for cell in row] for row in rows]
        table = [titles, *body] if titles else body
        texts = [[cell.text for cell in row] for row in table]
        widths = widths or fit_columns(texts, self.width - len(indent), right)
        if widths is None and not titles and _is_matrix(texts, right):
            widths = measure_columns(texts)  # without titles, a list of numbers means nothing
        if widths is None:
            return [line for row in body for line in self._format_as_list(titles, row, indent)]
        lines = format_fixed_width_table(
            texts,
            widths,
            right,
            paint=lambda piece, row, column: self.paint(piece, table[row][column].style),
        )
        return [line and indent + line for line in lines]

    def format_records(
        self, header: Row, rows: Sequence[Row], right: Collection[int] = (), gap: str = GAP
    ) -> list[str]:
        """Format a listing with one line for each row, so that ``grep`` finds whole rows.

        On a narrow terminal, a listing with text columns wraps like any other table.
        """
        table = [header, *rows] if header else rows
        texts = [[_as_cell(cell).text for cell in row] for row in table]
        if not texts or (self.width < DEFAULT_WIDTH and not _is_matrix(texts, right)):
            return self.format_table(header, rows, right)
        lines = format_fixed_width_table(texts, measure_columns(texts), right, gap)
        return [self.paint(lines[0], Style.DIM), *lines[1:]] if header else lines

    def _format_as_list(
        self, titles: Sequence[Cell], row: Sequence[Cell], indent: str
    ) -> list[str]:
        lines = self.wrap(row[0].text, Style.BOLD, indent)
        for title, cell in zip_longest(titles[1:], row[1:], fillvalue=Cell("")):
            if cell.text:
                text = f"{title.text}: {cell.text}" if title.text else cell.text
                lines += self.wrap(text, cell.style, indent=f"{indent}  ", hanging="  ")
        return lines


DEFAULT_SCREEN: Final = Screen()
"""For text that is not written to a terminal."""


def join_blocks(*blocks: Sequence[str]) -> str:
    """Join blocks of lines with a blank line between them, skipping empty blocks."""
    return "\n\n".join("\n".join(block) for block in blocks if block) + "\n"


def clip_text(text: str, width: int) -> str:
    """Shorten ``text`` to ``width`` columns, at a word boundary if there is one."""
    if len(text) <= width:
        return text
    kept = text[: max(0, width - len(_ELLIPSIS) + 1)]
    return (kept.rpartition(" ")[0] or kept[:-1]).rstrip(",.;:") + _ELLIPSIS


def _as_cell(cell: str | Cell) -> Cell:
    return cell if isinstance(cell, Cell) else Cell(cell)


def _is_matrix(rows: Sequence[Sequence[str]], right: Collection[int]) -> bool:
    """Return whether a table has a column of names and then several columns of numbers."""
    columns = range(1, len(rows[0]))
    return len(columns) > 2 and all(column in right for column in columns)
