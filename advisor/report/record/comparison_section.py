"""Build the section of a decision record that compares the design with another."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.compare import compare
from advisor.evaluate import Evaluation
from advisor.report.document import Block, ListBlock, Paragraph, TableBlock
from advisor.report.summary.comparison_table import ComparisonTable, Section
from advisor.report.wording.gaps import describe_compared_gaps
from advisor.rules import RuleBook


def build_comparison(
    against: Evaluation,
    subject: Evaluation,
    rules: RuleBook,
    names: tuple[str, str],
    *,
    is_baseline: bool,
) -> Iterator[Block]:
    """Yield the verdict, the main rows, the reasons and the other rows."""
    gaps = describe_compared_gaps(names[:1], [against.design])  # the summary has the subject's
    pair = (against, subject)
    if is_baseline:
        pair, names = (subject, against), (names[1], names[0])
    table = ComparisonTable(compare(pair, rules), names)
    yield Paragraph(table.headline)
    yield _build_table(Section("Design", table.main_rows), names)
    for lead, remarks in table.summaries.values():
        yield Paragraph(lead)
        yield ListBlock(tuple(map(str, remarks)))
    yield from map(Paragraph, (*table.reasons, *table.notes, *gaps))
    yield from (_build_table(section, names) for section in table.sections)


def _build_table(section: Section, names: Sequence[str]) -> TableBlock:
    rows = []
    for row in section.rows:
        label = f"{row.label} (irreversible)" if row.irreversible else row.label
        rows.append((label, *(cell.text for cell in row.cells)))
    sums = tuple(position for position, row in enumerate(section.rows) if row.is_total)
    return TableBlock((section.title, *names), tuple(rows), sums=sums)
