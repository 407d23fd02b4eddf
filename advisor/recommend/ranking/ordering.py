"""The one order among designs: goals, warnings, preferences, cost, and then less to operate.

It chooses among compared designs, and among the options of a question that no stage decides. The
first test that tells two candidates apart decides. See docs/methods/recommendations.md.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum
from functools import cache, cached_property
from typing import Final, NamedTuple

from advisor.cel.runtime import Variables
from advisor.evaluate import Evaluation
from advisor.model.design import Goals
from advisor.model.vocabulary import Environment
from advisor.recommend.ranking.cost_change import is_cheaper_by, is_materially_cheaper
from advisor.recommend.ranking.preferences import (
    Preference,
    build_preference_facts,
    list_preferences,
)
from advisor.recommend.ranking.requirements import BUDGET, REGULATED, Requirement, list_requirements
from advisor.rules import Finding, Severity
from advisor.rules.rule import FILL_IN_RULES

SIMILAR_COST: Final = Decimal("0.05")
"""Up to this share above the cheapest design, having less to operate is worth the difference."""


class Criterion(StrEnum):
    """Why one option or design is better than another."""

    KEEP = "keep"
    """The other takes away something that the user has or chose, or needs what the user lacks."""
    REQUIREMENTS = "requirements"
    """The other misses a goal, or has an error or a warning."""
    PREFERENCE = "preference"
    COST = "cost"
    OPERATIONS = "operations"
    """The other has more self-managed components, at a similar cost."""
    EQUIVALENT = "equivalent"


class Objection(NamedTuple):
    """Why an option is not what the user asked for."""

    sentence: str
    """A whole sentence, with ``{name}`` and ``{cost}`` in it."""
    is_final: bool = True
    """If False, meeting a goal or resolving an error or a warning outweighs it."""
    states_merit: bool = False
    """Whether the sentence also says what the winner is good for."""


class Scope(NamedTuple):
    """What the candidates of one choice are measured against."""

    goals: Goals | None = None
    """The needs of the design that the candidates replace. None leaves each with its own."""
    ignored_rules: frozenset[str] = frozenset()
    """Problems whose remedy lies elsewhere. Silencing one is no reason for another architecture."""
    known_rules: frozenset[str] | None = None
    """The problems of the design that the candidates replace; None if they replace none."""
    question: str = ""
    """The ID of the question whose options the candidates are, if any."""


@dataclass(frozen=True, eq=False)
class Candidate:
    """An option or a design to choose from."""

    name: str
    evaluation: Evaluation
    objection: Objection | None = None
    scope: Scope = field(default_factory=Scope)
    is_unnamed: bool = False
    """Whether ``name`` only describes it, as "the current design" does, and so takes a capital."""

    @property
    def total(self) -> Decimal:
        """The monthly cost."""
        return self.evaluation.bill.total

    @cached_property
    def facts(self) -> Variables:
        """The variables for the conditions of preferences."""
        return build_preference_facts(self.evaluation)

    @cached_property
    def requirements(self) -> tuple[Requirement, ...]:
        """Each goal, and whether it is met."""
        return list_requirements(self.evaluation, self.scope.goals)

    @cached_property
    def missed_goals(self) -> tuple[Requirement, ...]:
        """The goals that are not known to be met, apart from the budget and the controls.

        An answer can rule out one control, which must not disqualify every design. A missed control
        counts through its finding, and ``Evaluation.loses_control`` guards the others.
        """
        apart = (BUDGET, REGULATED)
        return tuple(goal for goal in self.requirements if not goal.met and goal.id not in apart)

    @cached_property
    def shortfall(self) -> tuple[int, int]:
        """The number of ``missed_goals``, and how badly the scenarios among them are missed."""
        missed = self.evaluation.scenarios.missed
        ranks = (result.protectable.outcome.rank + result.api.outcome.rank for result in missed)
        return len(self.missed_goals), sum(ranks)

    @property
    def exceeds_budget(self) -> bool:
        """Whether the design is known to cost more than its budget."""
        return any(goal.id == BUDGET and goal.met is False for goal in self.requirements)

    @cached_property
    def problems(self) -> dict[str, Finding]:
        """The errors and warnings that count against it, by rule ID and worst first."""
        ignored = self.scope.ignored_rules
        return {r: f for r, f in list_problems(self.evaluation).items() if r not in ignored}

    @property
    def meets_goals(self) -> bool:
        """Whether it has no error and misses no goal."""
        return not (self.count_problems(Severity.ERROR) or self.missed_goals or self.exceeds_budget)

    def count_problems(self, severity: Severity) -> int:
        """Count the errors or the warnings."""
        return sum(finding.severity is severity for finding in self.problems.values())


def list_problems(evaluation: Evaluation) -> dict[str, Finding]:
    """Return the errors and warnings by rule ID, without placeholders and the budget."""
    return {
        finding.rule: finding
        for finding in evaluation.findings.fired
        if finding.severity is not Severity.ADVICE
        and finding.rule not in FILL_IN_RULES
        and finding.path != "goals.monthly_budget_usd"
    }


def build_scope(current: Evaluation, *topics: str) -> Scope:
    """Return the scope of a change to the fields under ``topics``, or to any field if none."""
    problems = list_problems(current)
    off_topic = (
        rule
        for rule, finding in problems.items()
        if topics and finding.severity is Severity.WARNING and not finding.path.startswith(topics)
    )
    return Scope(current.design.goals, frozenset(off_topic), frozenset(problems))


Selector = Callable[[Sequence[Candidate]], list[Candidate]]


class Test(NamedTuple):
    """One step of the order."""

    criterion: Criterion
    select: Selector
    """Returns the candidates that pass. If none does, the step decides nothing."""
    preference: Preference | None = None


class Choice(NamedTuple):
    """The candidates that no test tells apart, and the test that each other one failed."""

    best: tuple[Candidate, ...]
    failed: dict[Candidate, Test]
    """In the order in which the candidates were eliminated."""


def choose(candidates: Sequence[Candidate], *, by_cost: bool = True) -> Choice:
    """Apply the order. ``best`` keeps the order of ``candidates``.

    Args:
        by_cost: False for a setting whose value the cost estimate does not show, such as a backup.
    """
    remaining = list(candidates)
    failed: dict[Candidate, Test] = {}
    for test in _list_tests():
        if len(remaining) <= 1:
            break
        if (by_cost or test not in _COST_TESTS) and (passing := test.select(remaining)):
            failed |= {candidate: test for candidate in remaining if candidate not in passing}
            remaining = passing
    return Choice(tuple(remaining), failed)


def find_best(candidates: Sequence[Candidate]) -> Candidate:
    """Return the first in the order. Among equivalent ones, that is the cheapest."""
    return min(choose(candidates).best, key=lambda candidate: candidate.total)


def find_runner_up(winner: Candidate, rivals: Sequence[Candidate]) -> tuple[Candidate, Test | None]:
    """Return the rival that lasts longest against ``winner``, and the test that it fails.

    The test is None if the two are equivalent.
    """
    best, failed = choose([winner, *rivals])
    if tied := [candidate for candidate in best if candidate is not winner]:
        return find_best(tied), None
    last = failed[next(reversed(failed))]
    return find_best([rival for rival in rivals if failed[rival] is last]), last


def find_deciding_test(
    one: Candidate, other: Candidate, tests: Sequence[Test]
) -> tuple[Candidate | None, Test | None]:
    """Return the better of two candidates by ``tests`` alone, and the test that decides."""
    for test in tests:
        if len(passing := test.select([one, other])) == 1:
            return passing[0], test
    return None, None


def find_deciding_preference(winner: Candidate, others: Sequence[Candidate]) -> Preference | None:
    """Return the first preference that ``winner`` meets and one of ``others`` does not."""
    tests = [test for test in _list_tests() if test.preference]
    pairs = ((test, other) for test in tests for other in others)
    return next((t.preference for t, other in pairs if t.select([winner, other]) == [winner]), None)


@cache
def _list_tests() -> tuple[Test, ...]:
    return tuple(_iter_tests())


def _iter_tests() -> Iterator[Test]:
    yield OBJECTION_TEST
    yield NEW_ERROR_TEST
    yield ERROR_TEST
    yield GOAL_TEST
    yield BUDGET_TEST
    yield DEVELOPMENT_BUDGET_TEST
    yield NEW_WARNING_TEST
    yield WARNING_TEST
    yield DISRUPTION_TEST
    yield CLOSEST_TO_BUDGET_TEST
    yield from (_build_preference_test(p) for p in list_preferences() if not p.is_minor)
    yield COST_TEST
    yield OPERATIONS_TEST
    yield from (_build_preference_test(p) for p in list_preferences() if p.is_minor)
    yield SMALL_COST_TEST


def _build_preference_test(preference: Preference) -> Test:
    def select(candidates: Sequence[Candidate]) -> list[Candidate]:
        if preference.question not in ("", candidates[0].scope.question):
            return []
        if not all(preference.applies_to(candidate.facts) for candidate in candidates):
            return []
        results = {candidate: preference.is_met_by(candidate.facts) for candidate in candidates}
        return [] if None in results.values() else [c for c, is_met in results.items() if is_met]

    return Test(Criterion.PREFERENCE, select, preference)


def _select_where(holds: Callable[[Candidate], bool]) -> Selector:
    return lambda candidates: list(filter(holds, candidates))


def _select_lowest(measure: Callable[[Candidate], int | tuple[int, int]]) -> Selector:
    def select(candidates: Sequence[Candidate]) -> list[Candidate]:
        measures = [measure(candidate) for candidate in candidates]
        lowest = min(measures)
        return [c for c, value in zip(candidates, measures, strict=True) if value == lowest]

    return select


def _select_unbeaten(is_cheaper: Callable[[Evaluation, Evaluation], bool]) -> Selector:
    return lambda candidates: [
        candidate
        for candidate in candidates
        if not any(is_cheaper(other.evaluation, candidate.evaluation) for other in candidates)
    ]


def _select_closest_to_budget(candidates: Sequence[Candidate]) -> list[Candidate]:
    # While another goal is missed, a saving could move the design further from meeting it.
    if all(candidate.exceeds_budget and not candidate.missed_goals for candidate in candidates):
        return _select_unbeaten(is_materially_cheaper)(candidates)
    return []


def _select_closest_in_development(candidates: Sequence[Candidate]) -> list[Candidate]:
    is_development = candidates[0].evaluation.design.goals.environment is Environment.DEVELOPMENT
    return _select_closest_to_budget(candidates) if is_development else []


def _select_without_new(severity: Severity) -> Selector:
    def adds_none(candidate: Candidate) -> bool:
        known = candidate.scope.known_rules
        problems = candidate.problems.values()
        return known is None or all(f.rule in known for f in problems if f.severity is severity)

    return _select_where(adds_none)


OBJECTION_TEST: Final = Test(
    Criterion.KEEP, _select_where(lambda c: not (c.objection and c.objection.is_final))
)
NEW_ERROR_TEST: Final = Test(Criterion.REQUIREMENTS, _select_without_new(Severity.ERROR))
ERROR_TEST: Final = Test(
    Criterion.REQUIREMENTS, _select_lowest(lambda c: c.count_problems(Severity.ERROR))
)
GOAL_TEST: Final = Test(Criterion.REQUIREMENTS, _select_lowest(lambda c: c.shortfall))
BUDGET_TEST: Final = Test(Criterion.REQUIREMENTS, _select_where(lambda c: not c.exceeds_budget))
DEVELOPMENT_BUDGET_TEST: Final = Test(Criterion.REQUIREMENTS, _select_closest_in_development)
"""Only a development cluster accepts a warning for a saving that still misses the budget."""
NEW_WARNING_TEST: Final = Test(Criterion.REQUIREMENTS, _select_without_new(Severity.WARNING))
WARNING_TEST: Final = Test(
    Criterion.REQUIREMENTS, _select_lowest(lambda c: c.count_problems(Severity.WARNING))
)
DISRUPTION_TEST: Final = Test(Criterion.KEEP, _select_where(lambda c: c.objection is None))
CLOSEST_TO_BUDGET_TEST: Final = Test(Criterion.REQUIREMENTS, _select_closest_to_budget)
COST_TEST: Final = Test(
    Criterion.COST, _select_unbeaten(lambda one, other: is_cheaper_by(one, other, SIMILAR_COST))
)
OPERATIONS_TEST: Final = Test(
    Criterion.OPERATIONS, _select_lowest(lambda c: len(c.evaluation.own_work))
)
SMALL_COST_TEST: Final = Test(Criterion.COST, _select_unbeaten(is_materially_cheaper))

_COST_TESTS: Final = (
    DEVELOPMENT_BUDGET_TEST,
    CLOSEST_TO_BUDGET_TEST,
    COST_TEST,
    OPERATIONS_TEST,
    SMALL_COST_TEST,
)
