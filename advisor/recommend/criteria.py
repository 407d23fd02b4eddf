"""The criteria that choose among designs, in order. The first that tells two apart decides."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from typing import Final, NamedTuple

from advisor.cel.runtime import Variables
from advisor.evaluate import Evaluation
from advisor.recommend.cost_change import is_materially_cheaper
from advisor.recommend.preferences import Preference, build_preference_facts
from advisor.rules import Finding, Severity
from advisor.rules.rule import PLACEHOLDER_RULES

BUDGET_RULE: Final = "GOAL-001"


class Criterion(StrEnum):
    """Why one option or design is better than another."""

    KEEP = "keep"
    """The other changes the tool, gives up a capability or needs something that the user lacks."""
    REQUIREMENTS = "requirements"
    """The other misses a required scenario, or has an error or a warning."""
    PREFERENCE = "preference"
    COST = "cost"
    OPERATIONS = "operations"
    """The other has more self-managed components."""
    EQUIVALENT = "equivalent"


@dataclass(frozen=True, eq=False)
class Candidate:
    """An option or a design to choose from."""

    name: str
    evaluation: Evaluation
    objection: str = ""
    """Why it is not what the user asked for: a sentence with ``{name}`` and ``{cost}`` in it."""
    topic: str = ""
    """The field path whose warnings count. Empty if all do."""

    @cached_property
    def facts(self) -> Variables:
        """The variables for the conditions of preferences."""
        return build_preference_facts(self.evaluation)

    @cached_property
    def problems(self) -> dict[str, Finding]:
        """The errors and warnings by rule ID, worst first."""
        fired = self.evaluation.findings.fired
        return {f.rule: f for f in fired if f.severity is not Severity.ADVICE}

    @cached_property
    def shortfall(self) -> tuple[int, int]:
        """The number of required scenarios that are missed, and how badly."""
        missed = self.evaluation.scenarios.missed
        ranks = (result.workloads.outcome.rank + result.api.outcome.rank for result in missed)
        return len(missed), sum(ranks)

    @cached_property
    def faults(self) -> list[Finding]:
        """The problems that count against it, worst first.

        A warning about another field has a remedy there. It is no reason to change the
        architecture, even if another option happens to silence it.
        """
        return [
            finding
            for rule, finding in self.problems.items()
            if rule not in PLACEHOLDER_RULES
            and (
                finding.severity is Severity.ERROR
                or rule == BUDGET_RULE
                or self.is_on_topic(finding)
            )
        ]

    def is_on_topic(self, finding: Finding) -> bool:
        """Return whether a finding is about the field that is being decided."""
        return finding.path.startswith(self.topic)

    def count_problems(self, severity: Severity) -> int:
        """Count the errors or the warnings among ``faults``."""
        return sum(finding.severity is severity for finding in self.faults)


class Test(NamedTuple):
    """One step of the choice."""

    criterion: Criterion
    select: Callable[[Sequence[Candidate]], list[Candidate]]
    """Returns the candidates that pass. If none does, the step decides nothing."""
    preference: Preference | None = None


class Choice(NamedTuple):
    """The candidates that no test tells apart, and the test that each other one failed."""

    best: tuple[Candidate, ...]
    failed: dict[Candidate, Test]


def choose(candidates: Sequence[Candidate], tests: Iterable[Test]) -> Choice:
    """Apply the tests in order. ``best`` keeps the order of ``candidates``."""
    remaining = list(candidates)
    failed: dict[Candidate, Test] = {}
    for test in tests:
        if len(remaining) == 1:
            break
        if passing := test.select(remaining):
            failed |= {candidate: test for candidate in remaining if candidate not in passing}
            remaining = passing
    return Choice(tuple(remaining), failed)


def list_requirement_tests(current: Candidate | None) -> Iterator[Test]:
    """Yield the tests of what the user asked for. No option may add a problem to ``current``."""
    yield Test(Criterion.KEEP, _select_where(lambda candidate: not candidate.objection))
    if current is not None:
        yield Test(Criterion.REQUIREMENTS, _select_where(lambda c: not adds_problem(c, current)))
    for measure in (
        lambda candidate: candidate.count_problems(Severity.ERROR),
        lambda candidate: candidate.shortfall,
        lambda candidate: candidate.count_problems(Severity.WARNING),
    ):
        yield Test(Criterion.REQUIREMENTS, _select_lowest(measure))


def list_preference_tests(
    preferences: Iterable[Preference], subjects: Sequence[Candidate]
) -> Iterator[Test]:
    """Yield a test for each preference that applies to all ``subjects``."""
    for preference in preferences:
        if all(preference.applies_to(subject.facts) for subject in subjects):
            yield _build_preference_test(preference)


def _build_preference_test(preference: Preference) -> Test:
    def select(candidates: Sequence[Candidate]) -> list[Candidate]:
        results = {candidate: preference.is_met_by(candidate.facts) for candidate in candidates}
        return [] if None in results.values() else [c for c, is_met in results.items() if is_met]

    return Test(Criterion.PREFERENCE, select, preference)


def adds_problem(candidate: Candidate, current: Candidate) -> bool:
    """Return whether ``candidate`` has an error or a warning that ``current`` does not."""
    added = candidate.problems.keys() - current.problems.keys()
    if added and candidate.shortfall < current.shortfall:
        added.discard(BUDGET_RULE)  # the budget never overrides a required scenario
    return bool(added)


def _select_where(
    holds: Callable[[Candidate], bool],
) -> Callable[[Sequence[Candidate]], list[Candidate]]:
    return lambda candidates: list(filter(holds, candidates))


def _select_lowest(
    measure: Callable[[Candidate], int | tuple[int, int]],
) -> Callable[[Sequence[Candidate]], list[Candidate]]:
    def select(candidates: Sequence[Candidate]) -> list[Candidate]:
        measures = [measure(candidate) for candidate in candidates]
        lowest = min(measures)
        return [c for c, value in zip(candidates, measures, strict=True) if value == lowest]

    return select


def _select_cheapest(candidates: Sequence[Candidate]) -> list[Candidate]:
    return [
        candidate
        for candidate in candidates
        if not any(is_materially_cheaper(o.evaluation, candidate.evaluation) for o in candidates)
    ]


def _select_closest_to_budget(candidates: Sequence[Candidate]) -> list[Candidate]:
    # While a required scenario is missed, a saving could move the design further from meeting it.
    if all(BUDGET_RULE in c.problems and not c.evaluation.scenarios.missed for c in candidates):
        return _select_cheapest(candidates)
    return []


BUDGET_TEST: Final = Test(Criterion.REQUIREMENTS, _select_closest_to_budget)
"""Puts cost before preferences if every option exceeds the budget."""
COST_TEST: Final = Test(Criterion.COST, _select_cheapest)
OPERATIONS_TEST: Final = Test(
    Criterion.OPERATIONS, _select_lowest(lambda c: len(c.evaluation.own_work))
)
