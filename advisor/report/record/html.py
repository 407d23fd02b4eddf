"""Render a decision record as self-contained HTML that also suits print and phones."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from html import escape
from typing import Final

from advisor.model.markdown import (
    flatten_text,
)
from advisor.report.architecture import lay_out_diagram, render_svg
from advisor.report.document import (
    APPENDIX_TITLE,
    Block,
    CodeBlock,
    DecisionRecord,
    DiagramBlock,
    KeyFigures,
    ListBlock,
    Paragraph,
    Section,
    TableBlock,
    split_code_spans,
)

_CONTENT_SECURITY_POLICY: Final = "default-src 'none'; style-src 'unsafe-inline'"

_STYLE: Final = """
:root { color-scheme: light dark; --line: #8884; --muted: #666; --accent: #0b6e99; }
@media (prefers-color-scheme: dark) { :root { --muted: #aaa; --accent: #6cc4ea; } }
* { box-sizing: border-box; }
body { font: 16px/1.5 system-ui, sans-serif; max-width: 62rem; margin: 0 auto; padding: 1.5rem 1rem;
  overflow-wrap: anywhere; }
h1 { font-size: 1.7rem; line-height: 1.2; margin: 0 0 .3rem; }
h2 { font-size: 1.25rem; margin: 2.5rem 0 .7rem; padding-top: .7rem;
  border-top: 1px solid var(--line); }
h3 { font-size: 1.1rem; margin: 1.6rem 0 .2rem; }
p { margin: .5rem 0; }
nav { font-size: .9rem; }
nav a { margin-right: 1rem; display: inline-block; }
a { color: var(--accent); }
.about, .muted { color: var(--muted); }
.figures { display: flex; flex-wrap: wrap; gap: 1rem; margin: 1rem 0; }
.figures div { flex: 1 1 13rem; border: 1px solid var(--line); border-radius: 6px;
  padding: .7rem 1rem; }
.figures b { display: block; font-size: 1.35rem; line-height: 1.3; }
.figures small { display: block; color: var(--muted); }
table { border-collapse: collapse; width: 100%; margin: .8rem 0; font-size: .9rem; }
th, td { text-align: left; vertical-align: top; padding: .35rem .6rem .35rem 0;
  border-bottom: 1px solid var(--line); }
th:first-child { min-width: 10em; }
th { min-width: 8em; }
.right { text-align: right; padding-right: 0; padding-left: .6rem; white-space: nowrap;
  font-variant-numeric: tabular-nums; }
.sum td { font-weight: 600; padding-top: .8rem; }
ul, ol { padding-left: 1.4rem; margin: .4rem 0; }
li { margin: .2rem 0; }
code { font-size: .92em; }
figure { margin: .8rem 0; overflow-x: auto; }
svg { display: block; width: 100%; height: auto; border-radius: 6px; }
@media screen and (max-width: 40rem) {
  svg { min-width: 46rem; }
  thead th { border: 0; font-size: 1rem; }
  thead th:not(:first-child) { display: none; }
  tr { display: block; padding: .5rem 0; border-bottom: 1px solid var(--line); }
  td { display: block; border: 0; padding: .1rem 0; }
  td:first-child { font-weight: 600; }
  td:not(:first-child):not(:empty)::before { content: attr(data-head) ": "; color: var(--muted); }
  td:empty { display: none; }
  .sum td { font-size: 1rem; }
  .right { text-align: left; padding-left: 0; white-space: normal; }
}
@page { margin: 14mm; }
@media print {
  :root { color-scheme: light; --muted: #444; }
  html { font-size: 9pt; }
  body { font-size: 1rem; line-height: 1.35; max-width: none; padding: 0; }
  nav { display: none; }
  h1 { float: left; margin-right: 1rem; }
  .about { text-align: right; }
  h2 { clear: both; margin: .8rem 0 .3rem; padding-top: .4rem; }
  li { margin: 0; }
  .figures { margin: .5rem 0; }
  .figures div { padding: .4rem .6rem; }
  .figures small { font-size: .75rem; }
  th, td { padding-top: .2rem; padding-bottom: .2rem; }
  figure { margin: 0; overflow: visible; }
  svg { max-height: 160mm; }
  h2, h3 { break-after: avoid; }
  tr, li, figure, .figures { break-inside: avoid; }
  #appendix { break-before: page; }
}
"""


def html(record: DecisionRecord) -> str:
    """Render ``record`` as an HTML page, escaping all its text."""
    anchors = [(f"part{number}", each) for number, each in enumerate(record.sections, start=1)]
    links = [f'<a href="#{anchor}">{escape_html(each.title)}</a>' for anchor, each in anchors]
    body = [line for anchor, each in anchors for line in _render_section(each, "h2", anchor)]
    if record.appendix:
        links.append(f'<a href="#appendix">{APPENDIX_TITLE}</a>')
        body.append(f'<section id="appendix">\n<h2>{APPENDIX_TITLE}</h2>')
        for number, section in enumerate(record.appendix, start=1):
            body += _render_section(section, "h3", f"appendix{number}")
        body.append("</section>")
    heading = [
        f"<h1>{escape_html(record.title)}</h1>",
        f'<p class="about">{escape_html(record.about)}</p>',
        f"<nav>{''.join(links)}</nav>",
    ]
    return render_page(record.title, [*heading, *body])


def render_page(title: str, body: Iterable[str], style: str = "") -> str:
    """Return a page with the lines of HTML in ``body``, and further CSS in ``style``."""
    head = [
        '<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">',
        # Defense in depth: unescaped markup could neither run scripts nor load resources.
        f'<meta http-equiv="Content-Security-Policy" content="{_CONTENT_SECURITY_POLICY}">',
        '<meta name="viewport" content="width=device-width, initial-scale=1">',
        f"<title>{escape_html(title)}</title>\n<style>{_STYLE}{style}</style>\n</head>\n<body>",
    ]
    return "\n".join((*head, *body, "</body>\n</html>\n"))


def _render_section(section: Section, heading: str, anchor: str) -> Iterator[str]:
    yield f'<section id="{anchor}">\n<{heading}>{escape_html(section.title)}</{heading}>'
    for block in section.blocks:
        yield from render_block(block)
    yield "</section>"


def render_block(block: Block) -> Iterator[str]:
    """Yield the HTML of a block, escaping all its text."""
    match block:
        case Paragraph(text):
            yield f"<p>{escape_html(text)}</p>"
        case ListBlock(items, numbered, has_code):
            kind = "ol" if numbered else "ul"
            inside = "".join(f"<li>{_render_cell(item, has_code)}</li>" for item in items)
            yield f"<{kind}>{inside}</{kind}>"
        case CodeBlock(lines):
            yield "<pre>" + "\n".join(map(escape, lines)) + "</pre>"
        case KeyFigures(figures):
            inside = "".join(
                f"<div>{escape_html(each.name)}<b>{escape_html(each.value)}</b>"
                f"<small>{escape_html(each.about)}</small></div>"
                for each in figures
            )
            yield f'<div class="figures">{inside}</div>'
        case TableBlock():
            yield from _render_table(block)
        case DiagramBlock(architecture):
            yield f"<figure>{render_svg(lay_out_diagram(architecture, captions=False))}</figure>"


def _render_table(table: TableBlock) -> Iterator[str]:
    style = [' class="right"' if at in table.right else "" for at in range(len(table.head))]
    head = "".join(f"<th{s}>{escape_html(h)}</th>" for h, s in zip(table.head, style, strict=True))
    yield f"<table>\n<thead><tr>{head}</tr></thead>\n<tbody>"
    for at, row in enumerate(table.rows):
        cells = "".join(
            f'<td{s} data-head="{escape_html(h)}">{_render_cell(cell, i in table.code)}</td>'
            for i, (cell, h, s) in enumerate(zip(row, table.head, style, strict=True))
        )
        kind = ' class="sum"' if at in table.sums else ""
        yield f"<tr{kind}>{cells}</tr>"
    yield "</tbody>\n</table>"


def _render_cell(text: str, has_code: bool) -> str:
    if not has_code:
        return escape_html(text)
    return "".join(
        f"<code>{escape(piece)}</code>" if code else escape(piece)
        for piece, code in split_code_spans(text)
    )


def escape_html(text: str) -> str:
    """Collapse text to one line and escape it for HTML."""
    return escape(flatten_text(text))
