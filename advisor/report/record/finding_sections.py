"""Build the sections of a decision record about findings and accepted risks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.actions.fix.repair import Repair, UnfixedFinding, offer_fix
from advisor.actions.problem_order import RankedProblem
from advisor.evaluate import Evaluation
from advisor.report.document import (
    Block,
    ListBlock,
    Paragraph,
    TableBlock,
)
from advisor.report.wording.effects import describe_effect
from advisor.report.wording.outages import OUTAGE_RISK, describe_outage, suggest_scenario
from advisor.rules import Finding, RuleBook, select_findings_with_questions
from advisor.session import Session
from advisor.text import capitalize_first, join_words

_MAX_WORST_PROBLEMS: Final = 3


def build_worst_problems(problems: Sequence[RankedProblem]) -> Iterator[Block]:
    """Yield the table that opens the record. The findings section has the remediations."""
    rows = []
    for problem in problems[:_MAX_WORST_PROBLEMS]:
        if problem.failures:
            rules = join_words([finding.rule for finding in problem.findings])
            text = describe_outage(problem.failures[0]) + (f" See {rules}." if rules else "")
            rows.append((capitalize_first(OUTAGE_RISK), text))
        else:
            rows.append((_label_finding(problem.findings[0]), problem.findings[0].message))
    if rows:
        yield TableBlock(("Worst problems", "What was found"), tuple(rows), code=(1,))


def build_findings(
    evaluation: Evaluation, problems: Sequence[RankedProblem], session: Session, rules: RuleBook
) -> Iterator[Block]:
    """Yield the open problems, worst first, and then the accepted risks."""
    findings = evaluation.findings
    rows: list[tuple[str, str, str]] = []
    for problem in problems:
        if not problem.findings:
            worst = problem.failures[0]
            rows.append(
                (
                    capitalize_first(OUTAGE_RISK),
                    describe_outage(worst),
                    suggest_scenario(worst.scenario.id),
                )
            )
        rows += (_build_finding_row(finding, session, rules) for finding in problem.findings)
    if rows:
        yield TableBlock(("Finding", "Problem", "Remediation"), tuple(rows), code=(1, 2))
    else:
        yield Paragraph("No open findings.")
    accepted = tuple(
        (f"{each.rule}: {each.message}", each.waiver.reason, each.waiver.who, each.waiver.until)
        for each in findings.waived
        if each.waiver
    )
    if accepted:
        head = ("Accepted risk", "Justification", "Accepted by", "Expires")
        yield TableBlock(head, accepted, code=(0,))


def _build_finding_row(finding: Finding, session: Session, rules: RuleBook) -> tuple[str, str, str]:
    # A finding with a position is in a manifest, which no command edits.
    fix = None if finding.position else offer_fix(session, rules, finding)
    effect = f" Automatic fix: {describe_effect(fix.effect)}." if isinstance(fix, Repair) else ""
    if isinstance(fix, UnfixedFinding) and fix.manual_fix:
        effect = f" {capitalize_first(fix.reason)}."
    return _label_finding(finding), finding.message, f"{finding.remedy}{effect}"


def _label_finding(finding: Finding) -> str:
    return f"{capitalize_first(finding.severity.value)} {finding.rule}"


def build_review_questions(evaluation: Evaluation) -> Iterator[Block]:
    """Yield the questions that rules ask because the design cannot answer them."""
    if asked := select_findings_with_questions(evaluation.findings.not_evaluated):
        yield ListBlock(tuple(each.question for each in asked))
