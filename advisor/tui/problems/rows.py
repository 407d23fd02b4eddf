"""The rows of the Problems list, and what Enter does on each."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from enum import Enum
from typing import Final, NamedTuple

from advisor import decisions
from advisor.actions.problems import Problem, ProblemKind
from advisor.decisions.wording.field_titles import name_field
from advisor.evaluate import Evaluation
from advisor.model.design import Design, is_imported
from advisor.model.text import printable
from advisor.report.problems import format_price, name_fix, name_problem
from advisor.report.wording.outages import describe_unconfirmed_fix
from advisor.report.wording.repairs import describe_unapplied
from advisor.rules import Finding
from advisor.scenarios import ScenarioResult
from advisor.text import format_count
from advisor.tui.finding_fields import find_finding_field
from advisor.tui.problems.rule_text import render_rule_text
from advisor.tui.questions.field_lookup import locate_question
from advisor.tui.rendering.problem_marks import PROBLEM_SYMBOLS
from advisor.tui.rendering.theme import MUTED, SUCCESS, WAIVED, WARNING

_FOLD_ID: Final = "not-evaluated"


class RowAction(Enum):
    """What Enter does on a row. The value is its label."""

    NONE = ""
    FIX = "Fix"
    INSTRUCT = "See what it takes"
    QUESTION = "Open the question"
    UPGRADE = "Plan the upgrade"
    EXPLAIN = "Explain"
    FOLD = "Show or hide"


class ProblemRow(NamedTuple):
    """One row of the list."""

    id: str
    symbol: tuple[str, str]
    title: str
    fix: str = ""
    price: str = ""
    action: RowAction = RowAction.NONE
    problem: Problem | None = None
    path: str = ""
    """The design field whose question decides the problem."""
    waiver_rule: str = ""
    """The rule that the Waive key waives, or whose waiver it removes."""
    unevaluated: tuple[Finding, ...] = ()
    """For a value that is not set, the rules that need it."""
    instructions: tuple[str, ...] = ()
    """What the fix takes, if the cluster's tool never applies it."""
    question: str = ""
    """The title of the question for ``path``."""

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings that the row stands for."""
        return self.problem.findings if self.problem else self.unevaluated


def build_problem_rows(
    problems: Sequence[Problem],
    evaluation: Evaluation,
    *,
    is_unfolded: bool,
    unconfirmed: Sequence[ScenarioResult] = (),
) -> list[ProblemRow]:
    """Build a row for each problem and unused waiver, and one for the rules that did not run.

    An outage whose fix is ``unconfirmed`` keeps a row, or it would seem to be solved.
    """
    design, findings = evaluation.design, evaluation.findings
    rows = [_build_row(problem, design) for problem in problems]
    position = sum(problem.kind <= ProblemKind.ERROR for problem in problems)
    rows[position:position] = (_build_unconfirmed_row(result, design) for result in unconfirmed)
    if not unconfirmed and all(problem.kind >= ProblemKind.SAVING for problem in problems):
        passed = format_count(len(findings.passed), "rule")
        rows.insert(0, ProblemRow("none", ("✓", SUCCESS), f"No problems: {passed} passed"))
    rows += (
        ProblemRow(
            f"waiver:{rule}",
            (WAIVED, MUTED),
            f"The waiver of {printable(rule)} matches no finding",
            "Remove the waiver",
            waiver_rule=rule,
        )
        for rule in findings.idle_waivers
    )
    if unevaluated := findings.not_evaluated:
        rows.append(_build_fold_row(unevaluated, design, is_unfolded=is_unfolded))
        rows += _iter_missing_value_rows(unevaluated, design) if is_unfolded else ()
    return rows


def _build_row(problem: Problem, design: Design) -> ProblemRow:
    if problem.manual_fix:  # it is previewed and priced like any other
        problem = replace(problem, fix=problem.manual_fix)
    finding = problem.findings[0] if problem.findings else None
    path = _find_deciding_field(problem, design)
    question = _name_question(path, design) if path else ""
    unapplied = problem.fix.unapplied if problem.fix else ()
    fix, action = name_fix(problem), RowAction.EXPLAIN
    if problem.kind is ProblemKind.WAIVED and finding and finding.waiver:
        fix = f"Waived until {finding.waiver.until}"
    elif problem.kind is ProblemKind.WAIVED:
        fix = "Waived in the baseline file"
    elif unapplied:
        action = RowAction.INSTRUCT
    elif problem.fix is not None:
        action = RowAction.FIX
    elif problem.is_pending:
        fix, action = "…", RowAction.NONE
    elif problem.needs_upgrade:
        action = RowAction.UPGRADE
    elif path and not fix:
        fix, action = f"Choose: {question}", RowAction.QUESTION
    return ProblemRow(
        problem.id,
        PROBLEM_SYMBOLS[problem.kind],
        render_rule_text(name_problem(problem)).plain,
        fix or "See the instructions",
        format_price(problem) if problem.kind is not ProblemKind.WAIVED else "",
        action,
        problem,
        path,
        finding.rule if finding else "",
        instructions=tuple(describe_unapplied(unapplied)),
        question=question,
    )


def _build_unconfirmed_row(result: ScenarioResult, design: Design) -> ProblemRow:
    row_id, title = f"unconfirmed:{result.scenario.id}", describe_unconfirmed_fix(result)
    row = ProblemRow(row_id, ("?", WARNING), title)
    path = result.impact.missing_field
    if not (path and locate_question(path, design, None)):
        return row
    fix = f"Set: {_name_question(path, design)}"
    return row._replace(fix=fix, action=RowAction.QUESTION, path=path)


def mark_pending_fix(row: ProblemRow) -> ProblemRow:
    """Return the row of a problem whose fix was chosen, but has no place in the files."""
    assert row.problem is not None, "the row has a fix"
    reason = "your files have no place for this change, so it stays pending"
    problem = replace(row.problem, fix=None, no_fix_reason=reason)
    return row._replace(fix="Pending: not in your files", action=RowAction.EXPLAIN, problem=problem)


def _find_deciding_field(problem: Problem, design: Design) -> str:
    """Return the first field of the fix or of the findings that has a question, or ""."""
    fix = problem.fix or problem.manual_fix
    paths = list(fix.values) if fix else []
    paths += [find_finding_field(f, design) for f in problem.findings if not f.about_file]
    return next((path for path in paths if path and locate_question(path, design, None)), "")


def _name_question(path: str, design: Design) -> str:
    location = locate_question(path, design, None)
    decision = decisions.find_decision_by_id(location.decision_id) if location else None
    return decision.title if decision else "Node groups"


def _build_fold_row(
    unevaluated: tuple[Finding, ...], design: Design, *, is_unfolded: bool
) -> ProblemRow:
    rules = format_count(len(unevaluated), "rule was", "rules were")
    cause = "some optional questions are unanswered"
    if is_imported(design):
        cause = "your files lack some values"
    return ProblemRow(
        _FOLD_ID,
        ("?", MUTED),
        f"{rules} not checked, because {cause}",
        "Hide them" if is_unfolded else "Show what is missing",
        action=RowAction.FOLD,
    )


def _iter_missing_value_rows(
    unevaluated: Iterable[Finding], design: Design
) -> Iterator[ProblemRow]:
    """Yield a row for each missing value, the one that most rules need first."""
    by_value: dict[str, list[Finding]] = {}
    for finding in unevaluated:
        by_value.setdefault(finding.missing, []).append(finding)
    for missing, findings in sorted(by_value.items(), key=lambda item: -len(item[1])):
        path = find_finding_field(findings[0], design)
        is_asked = path == missing and locate_question(path, design, None) is not None
        yield ProblemRow(
            f"missing:{missing}",
            (" ", ""),
            f"Not set: {printable(name_field(missing))}",
            f"Needed by {format_count(len(findings), 'rule')}",
            action=RowAction.QUESTION if is_asked else RowAction.NONE,
            path=path if is_asked else "",
            unevaluated=tuple(findings),
        )
