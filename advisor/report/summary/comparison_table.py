"""The one table of a comparison, which the wizard, the terminal, Markdown and the page show."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Final, NamedTuple

from advisor.compare import Comparison, sum_siblings
from advisor.model.text import printable
from advisor.recommend import choose_design
from advisor.report.summary.comparison_costs import build_cost_rows, build_total_rows
from advisor.report.summary.comparison_decisions import build_decision_rows
from advisor.report.summary.comparison_explanation import list_reasons, summarize_design
from advisor.report.summary.comparison_goals import build_goal_rows, list_goal_scenarios
from advisor.report.summary.comparison_problems import (
    build_problem_count_row,
    build_problem_rows,
    build_transition_rows,
    has_errors,
)
from advisor.report.summary.comparison_rows import (
    MAX_VALUE_LENGTH,
    TableRow,
    build_overhead_rows,
    build_scenario_rows,
    build_tolerance_rows,
)
from advisor.report.wording.gaps import describe_compared_gaps
from advisor.report.wording.siblings import describe_combined_cost
from advisor.report.wording.totals import describe_exclusions, describe_totals, name_exclusions

ANSWERS: Final = "Other answers"
CONSEQUENCES: Final = "Derived settings"
FAILURES: Final = "Other failures"
PROBLEMS: Final = "Problems"
COST: Final = "Monthly cost"
TRANSITIONS: Final = "Changing a running cluster"
SAME_DECISIONS: Final = "The design decisions are the same."

_MAX_ANSWER_ROWS: Final = 6
"""Other answers follow the main ones until there are this many. Main answers are never left out."""
_MAX_REASON_LENGTH: Final = 1_000


class Section(NamedTuple):
    """Rows below a heading."""

    title: str
    rows: Sequence[TableRow]


class ComparisonTable:
    """A verdict, the main rows and a sentence for each design. ``sections`` has the other rows."""

    def __init__(self, comparison: Comparison, names: Sequence[str]) -> None:
        self.comparison = comparison
        self._evaluations = comparison.evaluations
        self.names = tuple(printable(name, MAX_VALUE_LENGTH) for name in names)
        self.verdict = choose_design(self._evaluations, self.names)
        self.baseline = self.verdict.baseline
        """The position of the design that differences count from."""
        self._main_answers, self._answers, self._consequences = build_decision_rows(comparison)
        # Designs that differ only in a minor setting must still show that setting.
        minor = self._answers if self._main_answers or self._answers else self._consequences
        while minor and len(self._main_answers) < _MAX_ANSWER_ROWS:
            self._main_answers.append(minor.pop(0))

    @property
    def headline(self) -> str:
        """The design to choose and why, or why there is none."""
        if self.verdict.winner is None:
            return f"No winner. {printable(self.verdict.reason, _MAX_REASON_LENGTH)}"
        summary = printable(self.verdict.summary, _MAX_REASON_LENGTH)
        return f"Choose {self.names[self.verdict.winner]}: {summary}"

    @property
    def titles(self) -> list[str]:
        """The names as column headings, with a star for the winner."""
        return [
            f"★ {name}" if position == self.verdict.winner else name
            for position, name in enumerate(self.names)
        ]

    @cached_property
    def main_rows(self) -> list[TableRow]:
        """The totals, the goals and the answers that differ."""
        rows = [*build_total_rows(self._evaluations), *build_goal_rows(self._evaluations)]
        rows += build_tolerance_rows(self._evaluations)
        if has_errors(self._evaluations):
            rows.append(build_problem_count_row(self._evaluations))
        return rows + self._main_answers

    @cached_property
    def sentences(self) -> dict[int, str]:
        """By position, how each design differs from the baseline. Siblings have no sentences."""
        if sum_siblings(self._evaluations):
            return {}
        baseline, baseline_name = self._evaluations[self.baseline], self.names[self.baseline]
        lead = f"Compared with {baseline_name}, " if self.verdict.winner is None else ""
        return {
            position: lead + summarize_design(evaluation, name, baseline, baseline_name)
            for position, (evaluation, name) in enumerate(
                zip(self._evaluations, self.names, strict=True)
            )
            if position != self.baseline
        }

    @property
    def notes(self) -> list[str]:
        """What holds for all designs."""
        notes = []
        if combined := sum_siblings(self._evaluations):
            notes.append(describe_combined_cost(combined))
        if not self._main_answers:
            notes.append(SAME_DECISIONS)
        first, *others = {name_exclusions(each.bill) for each in self._evaluations}
        if first and not others:
            notes.append(f"The totals exclude {first}.")
        return notes

    @property
    def caveats(self) -> list[str]:
        """What qualifies each total, apart from the gaps of its input and what ``notes`` says."""
        bills = [each.bill for each in self._evaluations]
        texts = describe_totals(self.names, bills, names_gaps=False)
        return [text for text in texts if text != describe_exclusions(bills[0])]

    @property
    def gaps(self) -> list[str]:
        """What could not be read or priced, after the names of the designs that it concerns."""
        return describe_compared_gaps(self.names, [each.design for each in self._evaluations])

    @cached_property
    def sections(self) -> list[Section]:
        """The rows after the main ones, without empty sections."""
        evaluations = self._evaluations
        problems = build_problem_rows(evaluations)
        if not has_errors(evaluations):
            problems.insert(0, build_problem_count_row(evaluations))
        sections = (
            Section(ANSWERS, self._answers),
            Section(FAILURES, build_scenario_rows(evaluations, list_goal_scenarios(evaluations))),
            Section(PROBLEMS, problems),
            Section(TRANSITIONS, build_transition_rows(self.comparison)),
            Section(COST, build_cost_rows(evaluations, self.baseline)),
            Section(CONSEQUENCES, [*build_overhead_rows(evaluations), *self._consequences]),
        )
        return [section for section in sections if section.rows]

    @property
    def minor_decisions(self) -> list[TableRow]:
        """The differing decisions that are not among the main rows."""
        return [*self._answers, *self._consequences]

    @cached_property
    def reasons(self) -> list[str]:
        """The long form of the verdict and the sentences: why costs differ, and what is risked."""
        return list_reasons(self._evaluations, self.names, self.verdict)
