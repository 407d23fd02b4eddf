"""Tabulates the cost, downtime, operational overhead and rule violations of each option.

Every cell comes from the regular plan, cost, availability and rule code.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, TypeVar

from advisor import plan as planning
from advisor.availability import DataPlane, Parameters, inputs
from advisor.availability.cause import sum_design_dependent_minutes, sum_downtime_minutes
from advisor.availability.control_plane import iter_api_downtime_causes
from advisor.availability.data_plane import Demand, NetworkPaths
from advisor.availability.persistent_data import iter_data_downtime_causes
from advisor.availability.serving import (
    iter_design_dependent_causes,
    iter_design_independent_causes,
)
from advisor.catalog import Catalog
from advisor.cost import Line, bill
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.errors import AdvisorError
from advisor.evaluate import Evaluation
from advisor.explore.dependency_tracing import (
    Choice,
    DependencyTracer,
    SearchTooLargeError,
    TracedResults,
    expand_traced_value,
)
from advisor.explore.pareto import (
    MAX_TABLE_STATES,
    REJECTED_CELL,
    ZERO_CELL,
    Cell,
    ObjectivePoint,
    ObjectiveTable,
)
from advisor.model.design import Design
from advisor.plan.operational_overhead import PARTS as OWN_WORK
from advisor.plan.regions.other_regions import plan_all_regions
from advisor.plan.resources import Resource, Resources
from advisor.recommend.ranking.objectives import CENTS, round_to_tenths
from advisor.rules import Facts, RuleBook

T = TypeVar("T")

_NodeContext = tuple[Demand, NetworkPaths, float]
"""The context of the nodes: demand, network paths and architecture-independent downtime."""


@dataclass(slots=True)
class SearchTableBuilder:
    """Builds the search tables for the evaluated design ``now``, traced by ``dials``."""

    now: Evaluation
    dials: DependencyTracer
    sizes: list[int]
    """The option count of each setting. The last is the derived setting for the node context."""
    catalog: Catalog
    rules: RuleBook
    parameters: Parameters
    most_minutes: float
    """The limit on workload downtime per year."""
    can_price: bool = True
    """Set to False by `measures` if every design has an unpriced line."""
    _facts: dict[str, Callable[[Design, Catalog], Mapping[str, Any]]] = field(default_factory=dict)
    _around: list[tuple[Choice, int]] = field(default_factory=list)

    def __post_init__(self) -> None:
        design = self.now.design
        self.catalog = apply_cost_assumptions(self.catalog, design.assumptions.cost)
        self.parameters = self.parameters.with_overrides(design.assumptions.availability)
        for group in planning.FACTS:
            self._facts |= dict.fromkeys(group(design, self.catalog), group)

    def measures(self) -> list[ObjectiveTable]:
        """Return the additive tables for cost, downtime and operational overhead.

        Raises an ``AdvisorError`` if a table depends on too many settings.
        """
        return [
            *(self._cost_table(part) for part in planning.PARTS),
            *(self._table(self.dials.rows(_make_component_counter(part))) for part in OWN_WORK),
            self._table(self.dials.rows(_reject_on_model_error(self._api))),
            self._table(self.dials.rows(_reject_on_model_error(self._state))),
            *self._serving(),
        ]

    def _cost_table(self, part: planning.ResourceBuilder) -> ObjectiveTable:
        """Tabulate the cost of one part of the plan, rejecting options that lack a price.

        If no option is fully priced, those with exactly the design's own unpriced lines remain:
        their totals are unknown, but their differences from the design are exact.
        """
        prices = self.catalog.book(self.now.design.placement.region)

        @cache  # many options give the same resources, such as root volumes for equal node counts
        def price_resources(resources: Resources) -> tuple[int, tuple[Line, ...]]:
            due = bill(resources, prices, self.catalog, self.now.today)
            return int(due.total * CENTS), due.unpriced

        def plan_cluster(design: Design) -> Sequence[Resource]:
            return part(design, self.catalog)

        def price(design: Design) -> tuple[int, tuple[Line, ...]]:
            return price_resources(plan_all_regions(design, self.catalog, plan_cluster))

        rows = self.dials.rows(price).rows
        accepted: tuple[Line, ...] = ()
        if all(unpriced for _, (_, unpriced) in rows):
            self.can_price = False
            _, accepted = price(self.now.design)
        cells: list[tuple[Choice, Cell]] = [
            (choice, (ObjectivePoint(cents=cents),) if unpriced == accepted else REJECTED_CELL)
            for choice, (cents, unpriced) in rows
        ]
        return self._table(TracedResults(cells))

    def _api(self, design: Design) -> Cell:
        return self._minutes(iter_api_downtime_causes(inputs.build_control_plane_model(design)))

    def _state(self, design: Design) -> Cell:
        return self._minutes(iter_data_downtime_causes(inputs.build_storage_model(design)))

    def _minutes(self, causes: Iterable[Any]) -> Cell:
        return (
            ObjectivePoint(
                tenths=round_to_tenths(sum_design_dependent_minutes(causes, self.parameters.base))
            ),
        )

    def _serving(self) -> list[ObjectiveTable]:
        """Tabulate workload downtime, which depends on the nodes and on their context.

        The context has few distinct values, so it becomes a derived setting. One table maps the
        real settings to it, and another combines it with the nodes.
        """
        around = self.dials.rows(self._build_node_context)
        seen = list(dict.fromkeys(each for _, each in around.rows))
        self._around = [(at, seen.index(each)) for at, each in around.rows]
        demand, ways, _ = seen[0]
        nodes = self.dials.rows(
            lambda design: inputs.build_data_plane_for_demand(demand, ways, design, self.catalog)
        )
        lost = {
            each: self._compute_downtime_cells(each, seen)
            for each in {each for _, each in nodes.rows}
        }
        knob = len(self.sizes)
        self.sizes.append(len(seen))
        met = [
            ({**at, knob: number}, cell)
            for at, each in nodes.rows
            for number, cell in enumerate(lost[each])
        ]
        return [
            self._table(
                TracedResults([({**at, knob: number}, ZERO_CELL) for at, number in self._around])
            ),
            self._table(TracedResults(met)),
        ]

    def _build_node_context(self, design: Design) -> _NodeContext:
        demand, ways = inputs.build_peak_demand(design), inputs.build_network_paths(design)
        anyway = 0.0
        if self.most_minutes < math.inf:
            anyway = sum_downtime_minutes(
                iter_design_independent_causes(ways), self.parameters.base
            )
        return demand, ways.felt, anyway

    def completed(self, choice: Choice) -> Choice:
        """Return a complete ``choice`` with the derived node context setting added."""
        number = next(n for at, n in self._around if all(choice[k] == o for k, o in at.items()))
        return {**choice, len(self.sizes) - 1: number}

    def _compute_downtime_cells(
        self, nodes: DataPlane | None, seen: Sequence[_NodeContext]
    ) -> list[Cell]:
        """Return the downtime cell of ``nodes`` for each context in ``seen``."""
        if nodes is None:
            return [ZERO_CELL] * len(seen)

        @cache
        def own(demand: Demand, ways: NetworkPaths) -> float:
            causes = iter_design_dependent_causes(replace(nodes, demand=demand, ways=ways))
            return sum_downtime_minutes(causes, self.parameters.base)

        found = []
        for demand, ways, anyway in seen:
            try:
                lost = own(demand, ways)
            except AdvisorError:
                lost = math.inf  # the model cannot evaluate this design
            fits = lost < math.inf and lost + anyway <= self.most_minutes
            found.append((ObjectivePoint(tenths=round_to_tenths(lost)),) if fits else REJECTED_CELL)
        return found

    def rule(self, rule_id: str) -> ObjectiveTable:
        """Tabulate a rule, rejecting the options for which it fires or cannot be evaluated.

        Raises an ``AdvisorError`` if the rule reads too many settings or needs the whole plan.
        """
        verdict = self._build_rule_checker(rule_id)
        if verdict is None:
            raise SearchTooLargeError
        return self._table(self.dials.rows(verdict))

    def read_by(self, rule_id: str, choice: Choice) -> frozenset[int] | None:
        """Return the settings that a rule reads for one design, or None if it cannot be traced."""
        verdict = self._build_rule_checker(rule_id)
        return verdict and self.dials.read_by(verdict, choice)

    def _build_rule_checker(self, rule_id: str) -> Callable[[Design], Cell] | None:
        """Return a function that checks the rule, or None if the rule needs the whole plan."""
        reads = _build_field_tree(self.rules.reads(rule_id))
        wanted = reads.get("plan", {})
        if reads.keys() - {"design", "plan", "today"} or wanted.keys() - self._facts.keys():
            return None
        groups = dict.fromkeys(self._facts[name] for name in wanted)
        assumed = self.now.design.origin.assumed

        def cell(design: Design) -> Cell:
            known = {name: v for group in groups for name, v in group(design, self.catalog).items()}
            facts = Facts.of(
                _extract_fields(design, reads["design"]) if "design" in reads else {},
                self.now.today,
                plan={name: known[name] for name in wanted if name in known},
                assumed=assumed,
            )
            return ZERO_CELL if self.rules.passes(rule_id, facts) else REJECTED_CELL

        return cell

    def _table(self, rows: TracedResults[Cell]) -> ObjectiveTable:
        if math.prod(self.sizes[knob] for knob in rows.knobs) > MAX_TABLE_STATES:
            raise SearchTooLargeError
        return ObjectiveTable(rows.knobs, self.sizes, rows.rows)


def _reject_on_model_error(cell: Callable[[T], Cell]) -> Callable[[T], Cell]:
    """Wrap ``cell`` so that it rejects the designs that the model cannot evaluate."""

    def found(asked: T) -> Cell:
        try:
            return cell(asked)
        except AdvisorError:
            return REJECTED_CELL

    return found


def _make_component_counter(part: Callable[[Design], Iterable[object]]) -> Callable[[Design], Cell]:
    return lambda design: (ObjectivePoint(parts=sum(1 for _ in part(design))),)


_Tree = dict[str, Any]
"""A tree of field names. An empty subtree selects everything below it."""


def _build_field_tree(names: Sequence[str]) -> _Tree:
    """Merge paths such as ``design.nodes.pools[].min`` into one tree."""
    found: _Tree = {}
    for name in sorted(names, key=len, reverse=True):
        steps = name.replace("[]", ".[]").split(".")
        inner = found
        for step in steps[:-1]:
            inner = inner.setdefault(step, {})
        inner[steps[-1]] = {}  # a whole section supersedes its fields
    return found


def _extract_fields(value: Any, tree: _Tree) -> Any:
    """Extract only the fields in ``tree``, because any other access would be traced as a read."""
    if not tree:
        return expand_traced_value(value)
    if "[]" in tree:
        inner = tree["[]"]
        if isinstance(value, Mapping):
            return {key: _extract_fields(each, inner) for key, each in value.items()}
        return [_extract_fields(each, inner) for each in value or ()]
    if value is None:
        return None
    return {name: _extract_fields(getattr(value, name), inner) for name, inner in tree.items()}
