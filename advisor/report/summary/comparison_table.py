"""The one table of a comparison, which the wizard, the terminal, Markdown and the page show."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from functools import cached_property
from typing import Final, NamedTuple

from advisor.compare import Comparison, sum_siblings
from advisor.compare.explanation import explain_differences, list_problems_against
from advisor.model.text import printable
from advisor.recommend import choose_design
from advisor.recommend.ranking.price_split import describe_eks_extras
from advisor.recommend.ranking.shared_needs import share_goals
from advisor.report.changes.difference import format_fix_command
from advisor.report.summary.comparison_costs import build_cost_rows, build_total_rows
from advisor.report.summary.comparison_decisions import build_decision_rows, name_vital_settings
from advisor.report.summary.comparison_explanation import (
    FIX,
    DesignSummary,
    Remark,
    summarize_baseline,
    summarize_design,
)
from advisor.report.summary.comparison_goals import (
    build_goal_rows,
    list_goal_scenarios,
    merge_goal_row,
)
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
from advisor.report.wording.scenarios import describe_unprotected
from advisor.report.wording.siblings import describe_combined_cost
from advisor.report.wording.totals import describe_exclusions, describe_totals, name_exclusions
from advisor.rules import Finding, RuleBook
from advisor.text import capitalize_first

ANSWERS: Final = "Other answers"
CONSEQUENCES: Final = "Derived settings"
FAILURES: Final = "Other failures"
PROBLEMS: Final = "Problems"
COST: Final = "Monthly cost"
TRANSITIONS: Final = "Changing a running cluster"
SAME_DECISIONS: Final = "The design decisions are the same."

_MAX_REASON_LENGTH: Final = 1_000


class Section(NamedTuple):
    """Rows below a heading."""

    title: str
    rows: Sequence[TableRow]


class ComparisonTable:
    """A verdict, the main rows and a summary of each design. ``sections`` has the other rows."""

    def __init__(
        self,
        comparison: Comparison,
        names: Sequence[str],
        arguments: Sequence[Sequence[str]] = (),
        rules: RuleBook | None = None,
    ) -> None:
        """``arguments`` load each design in ``fix``. They are empty if it cannot be fixed so."""
        self._arguments, self._rules = dict(enumerate(arguments)), rules
        self.comparison = comparison
        self._evaluations = comparison.evaluations
        self.names = tuple(printable(name, MAX_VALUE_LENGTH) for name in names)
        self.verdict = choose_design(self._evaluations, self.names)
        self.baseline = self.verdict.baseline
        """The position of the design that differences count from."""
        self._goals = build_goal_rows(share_goals(self._evaluations))
        self._main_answers, self._answers, self._consequences, self._vital = build_decision_rows(
            comparison, [row.label for row in self._goals]
        )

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
        evaluations, answers = self._evaluations, list(self._main_answers)
        rows = build_total_rows(evaluations)
        for goal in self._goals:
            answer = next((each for each in answers if each.label == goal.label), None)
            rows.append(goal if answer is None else merge_goal_row(goal, answer))
            answers = [each for each in answers if each is not answer]
        rows += build_tolerance_rows(evaluations)
        if self._counts_problems_first:
            rows.append(build_problem_count_row(evaluations))
        return rows + answers

    @property
    def _counts_problems_first(self) -> bool:
        return has_errors(self._evaluations) or not self._full_summaries

    @cached_property
    def summaries(self) -> dict[int, DesignSummary]:
        """By position, how each design differs from the baseline, and then the baseline's problems.

        Siblings have no summaries.
        """
        return {
            position: DesignSummary(lead, tuple(each for each in remarks if not each.is_minor))
            for position, (lead, remarks) in self._full_summaries.items()
        }

    @cached_property
    def _full_summaries(self) -> dict[int, DesignSummary]:
        summaries, name = {}, self.names[self.baseline]
        for each in explain_differences(self._evaluations, self.baseline):
            summary = summarize_design(each, self.names[each.position], name)
            problems = each.difference.new_problems
            summaries[each.position] = self._add_fix(summary, each.position, problems)
        own = list_problems_against(self._evaluations[self.baseline], self._evaluations)
        if summaries and own:
            others = self.names[1 - self.baseline] if len(self.names) == 2 else "another design"
            summary = summarize_baseline(own, name, others)
            summaries[self.baseline] = self._add_fix(summary, self.baseline, own)
        return summaries

    def _add_fix(
        self, summary: DesignSummary, position: int, problems: Sequence[Finding]
    ) -> DesignSummary:
        reference, *options = self._arguments.get(position) or ("",)
        if not (command := reference and format_fix_command(problems, self._rules, reference)):
            return summary
        fix = Remark(FIX, " ".join([command, *map(shlex.quote, options)]))
        return summary._replace(remarks=(*summary.remarks, fix))

    @property
    def notes(self) -> list[str]:
        """The paragraphs below the summaries."""
        return [*self.unlisted_settings, *self.unprotected_workloads, *self.shared_notes]

    @property
    def unlisted_settings(self) -> list[str]:
        """The differences in access, backups and nodes that have no main row."""
        return name_vital_settings(self._vital)

    @property
    def unprotected_workloads(self) -> list[str]:
        """Why some workloads fail in an AZ outage whatever the design is."""
        texts = (describe_unprotected(each.scenarios) for each in self._evaluations)
        return [*filter(None, [max(texts, key=len)])]

    @property
    def shared_notes(self) -> list[str]:
        """What holds for all designs."""
        notes = []
        if combined := sum_siblings(self._evaluations):
            notes.append(describe_combined_cost(combined))
        if not self._main_answers:
            notes.append(SAME_DECISIONS)
        first, *others = {name_exclusions(each.bill) for each in self._evaluations}
        if first and not others:
            notes.append(f"The totals exclude {first}.")
        return [*notes, *filter(None, [self._describe_eks_extras()])]

    def _describe_eks_extras(self) -> str:
        managed = [e for e in self._evaluations if e.design.control_plane.managed]
        others = [e for e in self._evaluations if not e.design.control_plane.managed]
        extras = describe_eks_extras(managed[0], others[0]) if managed and others else ""
        owner = f", as in {self.names[self._evaluations.index(managed[0])]}" if managed[1:] else ""
        return extras and f"{capitalize_first(extras)}{owner}."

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
        if not self._counts_problems_first:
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
        """The long form of the verdict, and the remarks that ``summaries`` leave out."""
        verdict = self.verdict
        texts = [] if verdict.winner is None else [printable(verdict.reason, _MAX_REASON_LENGTH)]
        for position, summary in self._full_summaries.items():
            if minor := [str(each) for each in summary.remarks if each.is_minor]:
                texts.append(" ".join([f"More on {self.names[position]}.", *minor]))
        return texts
