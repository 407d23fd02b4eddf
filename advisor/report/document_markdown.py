"""Render the sections of a document as Markdown, escaping all their text."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.model.markdown import (
    escape_literal,
    escape_markdown,
    format_code_block,
    format_markdown_rows,
)
from advisor.report.architecture import render_mermaid
from advisor.report.document import (
    Block,
    CodeBlock,
    DiagramBlock,
    KeyFigures,
    ListBlock,
    Paragraph,
    Section,
    TableBlock,
)


def render_section(section: Section, heading: str) -> Iterator[str]:
    """Yield the title with the marker ``heading``, and then each block."""
    yield f"{heading} {escape_literal(section.title)}"
    for block in section.blocks:
        yield from _render_block(block)


def _render_block(block: Block) -> Iterator[str]:
    match block:
        case Paragraph(text):
            yield escape_literal(text)
        case ListBlock(items, numbered, has_code):
            escape = escape_markdown if has_code else escape_literal
            marks = (f"{at}." if numbered else "-" for at in range(1, len(items) + 1))
            yield "\n".join(
                f"{mark} {escape(item)}" for mark, item in zip(marks, items, strict=True)
            )
        case CodeBlock(lines, language):
            yield format_code_block(lines, language)
        case KeyFigures(figures):
            yield "\n".join(
                f"- {escape_literal(each.name)}: **{escape_literal(each.value)}** "
                f"{escape_literal(each.about)}"
                for each in figures
            )
        case TableBlock():
            yield _render_table(block)
        case DiagramBlock(architecture):
            yield f"```mermaid\n{render_mermaid(architecture)}\n```"


def _render_table(table: TableBlock) -> str:
    rows = []
    for index, row in enumerate(table.rows):
        mark = "**" if index in table.sums else ""
        cells = (
            (escape_markdown if column in table.code else escape_literal)(text)
            for column, text in enumerate(row)
        )
        rows.append([f"{mark}{cell}{mark}" if cell else "" for cell in cells])
    header = [escape_literal(title) for title in table.head]
    return "\n".join(format_markdown_rows(header, rows, table.right))
