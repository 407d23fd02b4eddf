"""Render a comparison as one HTML page: the table and the diagrams, and the rest folded."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from advisor.evaluate import Evaluation
from advisor.report.architecture import build_architecture, lay_out_diagram, render_svg
from advisor.report.document import ListBlock, Paragraph, TableBlock
from advisor.report.layout.screen import Cell
from advisor.report.record.html import escape_html, render_block, render_page
from advisor.report.summary.comparison_rows import TableRow, mark_outcome
from advisor.report.summary.comparison_table import TRANSITIONS, ComparisonTable
from advisor.text import join_words

_MAX_NODE_GROUPS: Final = 5
_MAX_DIAGRAMS_IN_ROW: Final = 3
_MAX_COLUMNS_ON_PHONE: Final = 3

_STYLE: Final = """
:root { --good: #17692f; --warning: #8a5a00; --bad: #b3261e; }
@media screen and (prefers-color-scheme: dark) {
  :root { --good: #6fd08c; --warning: #e8b84a; --bad: #ff8a80; }
}
body { max-width: 90rem; overflow-wrap: break-word; }
h1 { font-size: 1.4rem; }
.good { color: var(--good); }
.warning { color: var(--warning); }
.bad { color: var(--bad); }
.scroll { overflow-x: auto; }
.on-phone { display: none; }
.compared { table-layout: fixed; min-width: calc(5rem + var(--designs) * 5.75rem); }
.compared th, .compared td { padding-left: .5rem; }
.compared tr > :first-child { width: 19%; padding-left: 0; position: sticky; left: 0;
  background: Canvas; }
.compared tbody th { font-weight: 400; }
.compared tr.total > * { font-weight: 600; }
.compared small { color: var(--muted); }
.compared .winner { background: #8881; }
.bar { height: .5rem; margin: .2rem 0; border-radius: 2px; background: var(--accent);
  print-color-adjust: exact; }
.diagrams { display: grid; grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 0 1rem; }
details svg { max-width: 62rem; }
figcaption { font-weight: 600; }
details { border-top: 1px solid var(--line); padding: .5rem 0; }
summary { cursor: pointer; font-weight: 600; }
@media screen and (max-width: 40rem) {
  h1 { font-size: 1.15rem; }
  .on-phone { display: inline; }
  .compared { font-size: .8rem; }
  .compared tr { display: table-row; }
  .compared thead th:nth-child(n), .compared td { display: table-cell; font-size: inherit;
    border-bottom: 1px solid var(--line); padding: .35rem .3rem; }
  .compared tr > :first-child { width: 5rem; }
  .compared td:not(:first-child):not(:empty)::before { content: none; }
  .diagrams { display: block; }
  .diagrams svg { min-width: 0; }
}
@media print {
  html { font-size: 8pt; }
  h1 { float: none; }
  .about { text-align: left; margin: 0; }
  /* The diagrams shrink into what the table leaves of the sheet. */
  main { display: flex; flex-direction: column; height: 99vh; }
  main > * { flex: none; }
  .scroll { overflow: visible; }
  .diagrams { flex: 1 1 0; min-height: 35mm; grid-auto-rows: minmax(0, 1fr); }
  .diagrams figure { display: flex; flex-direction: column; }
  .diagrams svg { min-height: 0; }
  details:not([open]) { display: none; }
}
"""
_LANDSCAPE: Final = "@page { size: landscape; }\n"


def render_comparison_page(table: ComparisonTable, warnings: Sequence[str] = ()) -> str:
    """Return the page. ``warnings`` say what a reader must know about the inputs."""
    evaluations, count = table.comparison.evaluations, len(table.names)
    gaps = table.gaps
    notes = (*table.notes, *dict.fromkeys((*warnings, *gaps)))
    about = f"A comparison of {count} designs, evaluated as of {evaluations[0].today}."
    if count > _MAX_COLUMNS_ON_PHONE:
        about += ' <span class="on-phone">Scroll the table sideways to see them all.</span>'
    diagrams = list(map(_render_diagram, evaluations))
    body = [
        f'<main style="--columns: {min(count, _MAX_DIAGRAMS_IN_ROW)}">',
        f"<h1>{escape_html(table.headline)}</h1>",
        f'<p class="about">{about}</p>',
        *_render_rows(table, table.main_rows),
        *_render_summaries(table),
        *render_block(ListBlock(notes)),
        *_render_side_by_side(table.titles, diagrams),
        "</main>",
        *_render_folded_parts(table, diagrams),
    ]
    style = _STYLE + _LANDSCAPE if count <= _MAX_DIAGRAMS_IN_ROW else _STYLE
    return render_page(f"Comparison of {join_words(table.names)}", body, style)


def _render_summaries(table: ComparisonTable) -> Iterator[str]:
    for lead, remarks in table.summaries.values():
        yield from render_block(Paragraph(lead))
        yield from render_block(ListBlock(tuple(map(str, remarks))))


def _render_rows(table: ComparisonTable, rows: Sequence[TableRow]) -> Iterator[str]:
    titles = "".join(f'<th scope="col">{escape_html(title)}</th>' for title in table.titles)
    yield f'<div class="scroll"><table class="compared" style="--designs: {len(table.names)}">'
    yield f"<thead><tr><td></td>{titles}</tr></thead>\n<tbody>"
    for row in rows:
        label = escape_html(row.label)
        if row.irreversible:
            label += f' <small title="{escape_html(row.irreversible)}">(irreversible)</small>'
        shares = row.shares or (None,) * len(row.cells)
        cells = "".join(
            _render_cell(cell, share, is_winner=position == table.verdict.winner)
            for position, (cell, share) in enumerate(zip(row.cells, shares, strict=True))
        )
        kind = ' class="total"' if row.is_total else ""
        yield f'<tr{kind}><th scope="row">{label}</th>{cells}</tr>'
    yield "</tbody>\n</table></div>"


def _render_cell(cell: Cell, share: float | None, *, is_winner: bool) -> str:
    classes = [cell.style.name.lower()]
    if is_winner:
        classes.append("winner")
    bar = "" if share is None else f'<div class="bar" style="width: {share:.0%}"></div>'
    return f'<td class="{" ".join(classes)}">{escape_html(mark_outcome(cell))}{bar}</td>'


def _render_diagram(evaluation: Evaluation) -> str:
    architecture = build_architecture(evaluation, max_node_groups=_MAX_NODE_GROUPS)
    return render_svg(lay_out_diagram(architecture, captions=False))


def _render_side_by_side(titles: Sequence[str], diagrams: Sequence[str]) -> Iterator[str]:
    yield '<div class="diagrams">'
    for title, svg in zip(titles, diagrams, strict=True):
        yield f"<figure><figcaption>{escape_html(title)}</figcaption>{svg}</figure>"
    yield "</div>"


def _render_folded_parts(table: ComparisonTable, diagrams: Sequence[str]) -> Iterator[str]:
    evaluations = table.comparison.evaluations
    if table.reasons:
        lines = (line for text in table.reasons for line in render_block(Paragraph(text)))
        yield from _fold("Reasons", lines)
    for section in table.sections:
        lines_of_section = list(_render_rows(table, section.rows))
        if section.title == TRANSITIONS:  # their titles do not say what is lost
            details = dict.fromkeys(text for row in section.rows for text in row.details if text)
            lines_of_section += render_block(ListBlock(tuple(details), has_code=True))
        yield from _fold(section.title, lines_of_section)
    if caveats := table.caveats:
        yield from _fold("About the totals", render_block(ListBlock(tuple(caveats))))
    for name, evaluation, svg in zip(table.names, evaluations, diagrams, strict=True):
        content = [f"<figure>{svg}</figure>"]
        if evaluation.findings.fired:
            content += render_block(_list_findings(evaluation))
        yield from _fold(f"Full-size diagram and findings of {name}", content)


def _list_findings(evaluation: Evaluation) -> TableBlock:
    rows = tuple(
        (f"{finding.rule} ({finding.severity.value})", finding.message, finding.remedy)
        for finding in evaluation.findings.fired
    )
    return TableBlock(("Rule", "Finding", "Remediation"), rows, code=(1, 2))


def _fold(title: str, lines: Iterable[str]) -> Iterator[str]:
    yield f"<details><summary>{escape_html(title)}</summary>"
    yield from lines
    yield "</details>"
