"""The problem rows of a comparison, and those for changing the first design into another."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Final

from advisor.actions.problem_order import ProblemKind, rank_problems
from advisor.compare import Comparison, DesignTransition
from advisor.compare.explanation import list_problems_against
from advisor.evaluate import Evaluation
from advisor.model.design import cluster_exists
from advisor.model.text import printable
from advisor.report.layout.screen import Cell, Style
from advisor.report.summary.comparison_rows import MAX_VALUE_LENGTH, NOT_APPLICABLE, TableRow
from advisor.rules import Finding, Severity
from advisor.text import format_count

_NOUNS: Final = {
    ProblemKind.BLOCKER: "error",
    ProblemKind.OUTAGE: "outage risk",
    ProblemKind.ERROR: "error",
    ProblemKind.WARNING: "warning",
    ProblemKind.ADVICE: "advice item",
}
_STYLES: Final = {Severity.ERROR: Style.BAD, Severity.WARNING: Style.WARNING}
_MAX_DETAIL_LENGTH: Final = 2_000


def has_errors(evaluations: Sequence[Evaluation]) -> bool:
    """Return whether a rule reports an error for any of the designs."""
    return any(each.findings.count(Severity.ERROR) for each in evaluations)


def build_problem_count_row(evaluations: Sequence[Evaluation]) -> TableRow:
    """Count the open problems as the wizard's Problems does: an outage includes its findings."""
    cells = []
    for each in evaluations:
        problems = rank_problems(each, each.findings)
        counts = Counter(_NOUNS[problem.kind] for problem in problems if problem.is_open)
        text = ", ".join(
            format_count(count, noun)
            for noun in dict.fromkeys(_NOUNS.values())
            if (count := counts[noun])
        )
        cells.append(Cell(text or "none"))
    return TableRow("Open problems", tuple(cells))


def build_problem_rows(evaluations: Sequence[Evaluation]) -> list[TableRow]:
    """Return a row for each error and warning that only some of the designs have."""
    return _build_rule_rows([list_problems_against(each, evaluations) for each in evaluations])


def list_real_transitions(comparison: Comparison) -> Sequence[DesignTransition]:
    """Return the changes from the first design to the others, if a cluster runs that design."""
    return comparison.transitions if cluster_exists(comparison.evaluations[0].design) else ()


def build_transition_rows(comparison: Comparison) -> list[TableRow]:
    """Return a row for each risk of changing a cluster that runs the first design."""
    findings = {each.to: each.findings for each in list_real_transitions(comparison)}
    positions = range(len(comparison.evaluations))
    rows = _build_rule_rows([findings.get(position, ()) for position in positions])
    return [row._replace(cells=(Cell("running"), *row.cells[1:])) for row in rows]


def name_rule(finding: Finding) -> str:
    """Return the title of a finding's rule, with its ID."""
    return f"{printable(finding.title, MAX_VALUE_LENGTH)} ({finding.rule})"


def _build_rule_rows(by_design: Sequence[Sequence[Finding]]) -> list[TableRow]:
    rules = {finding.rule: finding for findings in by_design for finding in findings}
    rows = []
    for first in sorted(rules.values(), key=lambda finding: finding.severity is not Severity.ERROR):
        found = [[f for f in findings if f.rule == first.rule] for findings in by_design]
        cells, details = tuple(map(_name_severity, found)), tuple(map(_describe_findings, found))
        rows.append(TableRow(name_rule(first), cells, details, path=first.path))
    return rows


def _name_severity(findings: Sequence[Finding]) -> Cell:
    if not findings:
        return Cell(NOT_APPLICABLE)
    severity = findings[0].severity
    return Cell(severity.value, _STYLES.get(severity, Style.PLAIN))


def _describe_findings(findings: Iterable[Finding]) -> str:
    text = " ".join(f"{finding.message} {finding.remedy}" for finding in findings)
    return printable(text, _MAX_DETAIL_LENGTH)
