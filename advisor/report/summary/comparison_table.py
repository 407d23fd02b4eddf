"""The table of a comparison, shared by the terminal, Markdown, the report and the wizard."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from typing import Final, NamedTuple

from advisor.compare import Comparison, split_compared_costs, sum_environments
from advisor.report.summary.comparison_costs import (
    build_caveat_rows,
    build_cost_row,
    build_part_rows,
)
from advisor.report.summary.comparison_decisions import build_decision_rows
from advisor.report.summary.comparison_explanation import ExplanationText
from advisor.report.summary.comparison_rows import (
    TableRow,
    build_finding_count_rows,
    build_overhead_rows,
    build_scenario_rows,
)
from advisor.report.wording.siblings import describe_combined_cost

ANSWERS: Final = "Answers that differ"
CONSEQUENCES: Final = "What follows"
RISKS: Final = "Failures and problems"
COST: Final = "Monthly cost"
SAME_DECISIONS: Final = "The design decisions are the same."
SAME_OUTCOMES: Final = "The designs survive the same failure scenarios."
_WITHOUT_ANSWERS: Final = "Derived settings that differ"
_OTHERS: Final = "Other differences"
_DOCUMENT_ROWS: Final = 32

_MIN_ROWS: Final = {ANSWERS: 4, CONSEQUENCES: 2, COST: 2}
_GROWTH: Final = (
    (ANSWERS, 6),
    (COST, 4),
    (CONSEQUENCES, 5),
    (ANSWERS, sys.maxsize),
    (COST, sys.maxsize),
    (CONSEQUENCES, sys.maxsize),
)
"""Spare rows go to the sections in this order, until each has the given number."""


class Section(NamedTuple):
    """Rows below a heading."""

    title: str
    rows: Sequence[TableRow]
    hidden: Sequence[TableRow] = ()
    """The decisions that did not fit."""


class ComparisonTable:
    """The answers that differ, what follows from them, and where the cost differs."""

    def __init__(self, comparison: Comparison) -> None:
        self._evaluations = evaluations = comparison.evaluations
        self._answers, self._consequences = build_decision_rows(comparison)
        self._overhead = build_overhead_rows(evaluations)
        scenarios = build_scenario_rows(evaluations)
        self._risks = [*scenarios, *build_finding_count_rows(evaluations)]
        self._parts = split_compared_costs(evaluations)
        self._totals = [
            build_cost_row(evaluations, "Total"),
            *build_caveat_rows(evaluations),
        ]
        combined = sum_environments(evaluations)
        self.combined_cost = describe_combined_cost(combined) if combined else ""
        """What the designs cost together, if they are for different environments."""
        self._has_same_outcomes = not scenarios

    def list_similarities(self, explanations: Sequence[ExplanationText]) -> list[str]:
        """Return sentences in place of the sections that have no rows, unless the risks tell."""
        sentences = [] if self._answers or self._consequences else [SAME_DECISIONS]
        if self._has_same_outcomes and not any(text.risks for text in explanations):
            sentences.append(SAME_OUTCOMES)
        return sentences

    def list_sections(self, max_rows: int = sys.maxsize) -> list[Section]:
        """Return the sections that have rows, without minor ones beyond ``max_rows``.

        Failure scenarios and the main rows of each section are kept, even if they are more.
        """
        counts = self._count_rows(max_rows)
        answers, follows = counts[ANSWERS], counts[CONSEQUENCES]
        costs = build_part_rows(self._parts, counts[COST], self._evaluations)
        sections = (
            Section(ANSWERS, self._answers[:answers], self._answers[answers:]),
            Section(
                CONSEQUENCES if self._answers else _WITHOUT_ANSWERS,
                [*self._consequences[:follows], *self._overhead],
                self._consequences[follows:],
            ),
            Section(RISKS, self._risks),
            Section(COST, [*costs, *self._totals]),
        )
        return [section for section in sections if section.rows]

    def list_document_sections(self) -> list[Section]:
        """Return every row, with the minor decisions after the cost."""
        sections = self.list_sections(_DOCUMENT_ROWS)
        others = [row for section in sections for row in section.hidden]
        return [*sections, Section(_OTHERS, others)] if others else sections

    def _count_rows(self, max_rows: int) -> dict[str, int]:
        available = {
            ANSWERS: len(self._answers),
            CONSEQUENCES: len(self._consequences),
            COST: sum(part.differs for part in self._parts),
        }
        counts = {title: min(count, _MIN_ROWS[title]) for title, count in available.items()}
        rest_of_cost = 1
        fixed = len(self._overhead) + len(self._risks) + rest_of_cost + len(self._totals)
        for title, wanted in _GROWTH:
            spare = max(0, max_rows - fixed - sum(counts.values()))
            counts[title] = min(available[title], wanted, counts[title] + spare)
        return counts
