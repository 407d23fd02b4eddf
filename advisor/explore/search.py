"""Searches for Pareto-optimal designs and for small changes that reduce cost.

Objectives come from `advisor.explore.tables`, and the front from `advisor.explore.pareto`. Rules
are applied lazily, because omitting one only adds candidates. Each point on the front is fully
evaluated, any rule that fires becomes a table, and the front is recomputed until all points pass.
If a rule reads too many settings to tabulate, the rejected design is excluded individually
(`advisor.explore.spaces`), which is slower but still exact.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any, Final, NamedTuple

from pydantic import ValidationError

from advisor.availability import Parameters
from advisor.catalog import Catalog
from advisor.changes import Assessor, Loss, list_losses
from advisor.changes.scheduling_check import SchedulingCheck
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.explore.dependency_tracing import Choice, DependencyTracer, SearchTooLargeError
from advisor.explore.pareto import Cell, ObjectivePoint, ObjectiveTable, compute_pareto_front
from advisor.explore.saving_search import SavingSearch
from advisor.explore.spaces import DesignSubspace, merge_subspace_fronts
from advisor.explore.tables import SearchTableBuilder
from advisor.explore.variable_settings import VariableSetting
from advisor.model import paths
from advisor.model.design import Design
from advisor.recommend.ranking.objectives import compute_objectives
from advisor.rules import RuleBook, Severity
from advisor.savings import Saving
from advisor.savings.saving import SettingChange
from advisor.scenarios import list_regressions

Evaluator = Callable[[Design], Evaluation]

_BLOCKING_SEVERITIES: Final = (Severity.ERROR, Severity.WARNING)
_REJECTIONS_BEFORE_RECOMPUTE: Final = 4
"""Rejections before the front is recomputed. Later points usually fail for the same reasons."""
_PENDING_PODS: Final = "Pending pods"
"""Stands for the scheduling check among the rules that reject a design."""
_MISSED_SCENARIO: Final = "missed scenario"
"""Stands for the required scenarios among the rules that reject a design."""
_MAX_SUBSPACES: Final = 1_000
"""The limit on subspaces while designs are excluded individually."""


@dataclass(frozen=True, slots=True)
class SearchResult:
    """A design that the search found, with its changes from the original design."""

    changes: Mapping[str, Any]
    turned: tuple[SettingChange, ...]
    evaluation: Evaluation
    cautions: tuple[str, ...] = ()
    """The messages of ``losses``."""
    losses: tuple[Loss, ...] = ()
    """What it gives up or risks in ways that neither the objectives nor the rules show."""

    @property
    def figures(self) -> tuple[int, int, int]:
        """Cents per month, tenths of a minute of downtime per year, and self-managed components."""
        return compute_objectives(self.evaluation)

    def compared_with(self, original: Design, catalog: Catalog) -> SearchResult:
        """Return the result with what is lost on the way to it from ``original``."""
        losses = list_losses(original, self.evaluation.design, catalog)
        cautions = tuple(dict.fromkeys(loss.message for loss in losses))
        return replace(self, cautions=cautions, losses=losses)

    @classmethod
    def from_saving(cls, saving: Saving) -> SearchResult:
        """Return a row of the list of savings as a design."""
        candidate = saving.candidate
        return cls(
            candidate.values, candidate.settings, saving.evaluation, saving.cautions, saving.losses
        )


def is_safe_saving(now: Evaluation, variant: SearchResult) -> bool:
    """Return whether ``variant`` costs less than ``now``, and nothing gets worse.

    No failure scenario may get worse, and neither the estimated downtime nor the number of
    self-managed components may rise. Of the losses, it accepts those that come with any other
    choice of nodes, but not more Spot or one that needs consent.
    """
    (cents, tenths, parts), figures = compute_objectives(now), variant.figures
    if figures[0] >= cents or figures[1] > tenths or figures[2] > parts:
        return False
    if not now.bill.omits_same_gaps(variant.evaluation.bill):
        return False
    if uses_more_spot(now.design, variant.evaluation.design):
        return False
    if any(loss.needs_consent for loss in variant.losses):
        return False
    return not list_regressions(now.scenarios, variant.evaluation.scenarios)


def uses_more_spot(before: Design, after: Design) -> bool:
    """Return whether the highest Spot share of any node group rises."""
    old, new = (max((p.spot_percent for p in d.nodes.pools), default=0) for d in (before, after))
    return new > old


def list_error_and_warning_rules(evaluation: Evaluation) -> set[str]:
    """Return the error and warning rules that fired or could not be evaluated.

    Unevaluated rules count because, for example, a single control plane node is not a safe saving
    if the environment might be production.
    """
    found = (*evaluation.findings.fired, *evaluation.findings.not_evaluated)
    return {finding.rule for finding in found if finding.severity in _BLOCKING_SEVERITIES}


class _CandidateResult(NamedTuple):
    """The result of evaluating a candidate: ``found`` if it passes, or the rules that reject it.

    Both are empty if the design fails validation.
    """

    found: SearchResult | None = None
    rules: frozenset[str] = frozenset()


class DesignSearch:
    """A search over the variants of one design.

    Results are cached, so repeating the search with more settings locked is immediate.
    """

    def __init__(
        self,
        now: Evaluation,
        judge: Evaluator,  # stable value
        catalog: Catalog,
        rules: RuleBook,
        parameters: Parameters,
        knobs: Sequence[VariableSetting],
        most_minutes: float = math.inf,
        check: SchedulingCheck | None = None,
        saving_search: SavingSearch | None = None,
    ) -> None:
        """Tabulate the objectives. The evaluator must use the same inputs that produced ``now``.

        ``most_minutes`` is the limit on workload downtime per year. ``check`` rejects the designs
        whose nodes leave pods Pending.

        Raises:
            AdvisorError: A cost or downtime table depends on too many of the ``knobs``.
        """
        self.now = now
        self.knobs = tuple(knobs)
        self.exact = True
        """False if the search excluded too many designs individually, so better ones may exist."""
        self._evaluator = judge  # stable value
        self._check, self._catalog = check, catalog
        self._saving_search = saving_search or SavingSearch(
            Assessor(now, catalog, self._evaluator), self.knobs
        )
        self._held: Collection[str] = ()
        self.sizes = [len(knob.options) for knob in self.knobs]
        """The option count of each setting. The last entry is a setting derived from the others."""
        values = [[option.values for option in knob.options] for knob in self.knobs]
        self._tables = SearchTableBuilder(
            now,
            DependencyTracer(now.design, values),
            self.sizes,
            catalog,
            rules,
            parameters,
            most_minutes,
        )
        self._measures = self._tables.measures()
        self._rules: dict[str, ObjectiveTable | None] = {}
        self._allowed = list_error_and_warning_rules(now)
        budget = now.design.goals.monthly_budget_usd
        kept = budget is not None and now.bill.fits_budget(budget)
        self._most_cents = budget * 100 if budget is not None and kept else math.inf
        self._known: dict[frozenset[tuple[int, int]], _CandidateResult] = {}
        self._space = DesignSubspace()
        self._required = [result.scenario.id for result in now.scenarios.required if result.met]

    def holding(self, knobs: Collection[str]) -> DesignSearch:
        """Return a copy of the search with ``knobs`` locked at their current values."""
        held = frozenset((i, 0) for i, knob in enumerate(self.knobs) if knob.id in knobs)
        found = copy(self)
        found.exact, found._space = True, DesignSubspace(held)
        found._held = knobs
        return found

    def limiting(self, knob: str, options: Collection[int]) -> DesignSearch:
        """Return a copy of the search in which ``knob`` has only the options at these indexes."""
        index = [each.id for each in self.knobs].index(knob)
        never = {(index, option) for option in range(self.sizes[index]) if option not in options}
        found = copy(self)
        found.exact, found._space = True, replace(self._space, never=frozenset(never))
        return found

    @property
    def free(self) -> tuple[VariableSetting, ...]:
        """The settings that are not locked."""
        held = dict(self._space.fixed)
        return tuple(knob for i, knob in enumerate(self.knobs) if i not in held)

    @property
    def designs(self) -> int:
        """The number of designs in the search space."""
        return math.prod(len(knob.options) for knob in self.free)

    @property
    def untabled(self) -> tuple[str, ...]:
        """The rules that read too many settings to tabulate, and are checked per design instead."""
        return tuple(sorted(rule for rule, table in self._rules.items() if table is None))

    def front(self) -> tuple[SearchResult, ...]:
        """Return the Pareto-optimal designs for cost, downtime and overhead, cheapest first.

        No result adds an error or warning, or misses a budget or a required scenario that the
        original design meets. All are fully priced, because a lower bound cannot be ranked.
        """
        if not self._tables.can_price:
            return ()
        fronts: dict[DesignSubspace, Cell | None] = {self._space: None}
        while True:
            tables = self.tables
            made = {
                space: compute_pareto_front(space.tables(tables, self.sizes), self.sizes)
                if points is None
                else points
                for space, points in fronts.items()
            }
            found, refused = self._passing(merge_subspace_fronts(made), len(tables))
            if not refused:
                return found
            if len(self.tables) > len(tables):
                fronts = dict.fromkeys(fronts)
                continue
            fronts = {**made}
            for space, (choice, rules) in refused.items():
                del fronts[space]
                fronts |= dict.fromkeys(space.without(choice, self._behind(rules, choice)))
            if len(fronts) > _MAX_SUBSPACES:
                self.exact = False
                return found

    def _passing(
        self, points: Iterable[tuple[ObjectivePoint, DesignSubspace]], tables: int
    ) -> tuple[tuple[SearchResult, ...], dict[DesignSubspace, tuple[Choice, frozenset[str]]]]:
        """Return the passing designs, and each subspace's first rejected choice with its rules."""
        found: list[SearchResult] = []
        refused: dict[DesignSubspace, tuple[Choice, frozenset[str]]] = {}
        number = 0
        for point, space in points:
            if point.cents > self._most_cents:
                break  # all later points cost more
            choice = self.completed({**point.choice(), **dict(space.fixed)})
            evaluated = self._judged(choice)
            if evaluated.found is not None:
                self.exact &= evaluated.found.figures == point.figures
                found.append(evaluated.found)
                continue
            refused.setdefault(space, (choice, evaluated.rules))
            number += 1
            if number >= _REJECTIONS_BEFORE_RECOMPUTE and len(self.tables) > tables:
                break
        return tuple(found), refused

    def _behind(self, rules: Collection[str], choice: Choice) -> frozenset[int]:
        """Return settings of which at least one must change for ``choice`` to pass ``rules``."""
        every = frozenset(range(len(self.knobs)))
        if self._check is not None and _PENDING_PODS in rules:
            return self._tables.dials.read_by(self._check.read_inputs, choice)
        if _MISSED_SCENARIO in rules:
            culprits = (knob for knob in every if self._misses_scenario_alone(knob, choice[knob]))
            return frozenset(islice(culprits, 1)) or every
        read = [self._tables.read_by(rule, choice) for rule in rules]
        return min((each for each in read if each is not None), key=len, default=every)

    def _misses_scenario_alone(self, knob: int, option: int) -> bool:
        """Return whether one option misses a required scenario with all other settings as now."""
        return bool(option) and _MISSED_SCENARIO in self._judged({knob: option}).rules

    def savings(self) -> tuple[SearchResult, ...]:
        """Return the safe rows of the list of savings, largest first. See ``advisor.savings``."""
        rows = self._saving_search.find(self._held).rows
        return tuple(SearchResult.from_saving(row) for row in rows if row.is_safe)

    def completed(self, choice: Choice) -> Choice:
        """Return ``choice`` with every omitted setting at its current value."""
        return self._tables.completed({**dict.fromkeys(range(len(self.knobs)), 0), **choice})

    @property
    def tables(self) -> list[ObjectiveTable]:
        """The objective tables and the rule tables that have been built so far."""
        return [*self._measures, *(table for table in self._rules.values() if table)]

    def _judged(self, choice: Choice) -> _CandidateResult:
        """Evaluate ``choice``, with caching. Rules that newly fire are added as tables."""
        turned = frozenset((k, o) for k, o in choice.items() if o and k < len(self.knobs))
        if turned not in self._known:
            self._known[turned] = self._judge_anew(sorted(turned))
        return self._known[turned]

    def _judge_anew(self, turned: Sequence[tuple[int, int]]) -> _CandidateResult:
        changes: dict[str, Any] = {}
        for knob, option in turned:
            first, chosen = self.knobs[knob].options[0], self.knobs[knob].options[option]
            changes |= {k: v for k, v in chosen.changes.items() if v != first.changes[k]}
        try:
            evaluation = self._evaluator(paths.replace(self.now.design, changes))
        except (AdvisorError, ValidationError):
            return _CandidateResult()
        new = frozenset(list_error_and_warning_rules(evaluation) - self._allowed)
        for rule in sorted(new - self._rules.keys()):
            try:
                self._rules[rule] = self._tables.rule(rule)
            except SearchTooLargeError:
                self._rules[rule] = None
        if not all(evaluation.scenarios[each].met for each in self._required):
            new |= {_MISSED_SCENARIO}
        if new:
            return _CandidateResult(rules=new)
        if self._check is not None and not self._check.accepts(evaluation.design):
            return _CandidateResult(rules=frozenset({_PENDING_PODS}))
        turns = tuple(
            SettingChange(each.id, each.title, each.options[0].label, each.options[option].label)
            for each, option in ((self.knobs[knob], option) for knob, option in turned)
        )
        result = SearchResult(changes, turns, evaluation)
        return _CandidateResult(result.compared_with(self.now.design, self._catalog))
