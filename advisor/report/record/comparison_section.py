"""Build the section of a decision record that compares the design with another."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.compare import compare
from advisor.evaluate import Evaluation
from advisor.recommend import choose_design
from advisor.report.document import Block, ListBlock, Paragraph, TableBlock
from advisor.report.summary.comparison_explanation import describe_explanations
from advisor.report.summary.comparison_rows import describe_verdict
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
    """Yield the verdict, its explanation, the differences and the risks of the change."""
    gaps = describe_compared_gaps(names[:1], [against.design])  # the summary has the subject's
    pair = (against, subject)
    if is_baseline:
        pair, names = (subject, against), (names[1], names[0])
    comparison = compare(pair, rules)
    verdict, table = choose_design(pair, names), ComparisonTable(comparison)
    explanations = describe_explanations(pair, names, verdict)
    notes = filter(None, (table.combined_cost, *table.list_similarities(explanations)))
    yield Paragraph(" ".join((describe_verdict(verdict, names), *notes)))
    for text in explanations:
        yield Paragraph(text.lead)
        if text.causes:
            yield ListBlock(tuple(map(str, text.causes)))
        if text.risks:
            yield Paragraph(text.risks)
    yield from (_build_table(section, names) for section in table.list_document_sections())
    yield from map(Paragraph, gaps)
    risks = tuple(
        (finding.rule, finding.message)
        for transition in comparison.transitions
        for finding in transition.findings
    )
    if risks:
        yield TableBlock(("Rule", "Risk of changing a running cluster"), risks, code=(1,))


def _build_table(section: Section, names: Sequence[str]) -> TableBlock:
    rows = []
    for row in section.rows:
        label = f"{row.label} (irreversible)" if row.irreversible else row.label.strip()
        rows.append((label, *(cell.text for cell in row.cells)))
    sums = tuple(position for position, row in enumerate(section.rows) if row.is_total)
    return TableBlock((section.title, *names), tuple(rows), sums=sums)
