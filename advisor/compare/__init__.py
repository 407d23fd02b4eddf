"""Compare designs by decisions, cost, failure scenarios and findings.

The comparison uses existing evaluations, so its figures always match those of each design.

Start with ``compare``. ``explanation`` says why the costs differ.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from itertools import combinations
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.availability import DowntimeBreakdown, DowntimeRange
from advisor.changes.update_behavior import (
    UpdateBehavior,
    choose_most_disruptive,
    get_update_behavior,
    is_irreversible,
    is_irreversible_change,
)
from advisor.cost import Category
from advisor.cost.parts import CostPart, split_costs
from advisor.decisions import Decision, Step
from advisor.evaluate import Evaluation, check_design_transition
from advisor.model import paths
from advisor.model.derived_fields import (
    NODE_GROUPS,
    format_group_path,
    has_derived_architecture,
    list_given_fields,
)
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.model.imported.unknown_inputs import WORKLOAD_SIZE_FIELDS, qualify_answer
from advisor.model.queries.siblings import are_environments, are_siblings
from advisor.model.queries.zone_goals import CAPACITY_FIELD, get_zone_loss_capacity
from advisor.model.sections.company import COMPANY_FIELDS
from advisor.model.vocabulary import PoolKind
from advisor.plan.resources import ResourceKind, ResourceRole
from advisor.recommend import choose_design
from advisor.recommend.ranking.cost_change import compute_cost_change
from advisor.rules import Finding, RuleBook, Severity
from advisor.scenarios import ScenarioChange, ScenarioResult

_UNKNOWN: Final = "unknown"


class DecisionDifferenceRow(NamedTuple):
    """A decision on which the designs differ, with each design's value as display text.

    ``one_way`` is the reason why it is irreversible on a running cluster, or empty if it is not. An
    empty value means that the decision does not apply to that design. ``how`` is how the first
    design's tool would roll out the change.
    """

    step: Step
    path: str
    title: str
    answers: tuple[str, ...]
    one_way: str = ""
    how: UpdateBehavior | None = None


class ComparisonRow(NamedTuple):
    """One row of a comparison: a label, which is also its JSON key, and a value per design."""

    label: str
    values: tuple[Any, ...]


class DesignTransition(NamedTuple):
    """The risks of changing a running cluster from the first design to another.

    ``to`` is the index of the other design in the comparison.
    """

    to: int
    findings: tuple[Finding, ...]


class DesignDelta(NamedTuple):
    """The change from one design to the next. Negative values are improvements.

    Minutes are the design-dependent share of yearly downtime in the base case, not the total.
    ``serving_minutes`` is None if either design has no worker nodes.
    """

    to: int
    api_minutes: float
    serving_minutes: float | None
    usd: Decimal
    own_work: int
    usd_known: bool = True
    """False if the totals omit different items, so that `usd` compares only the priced lines."""


class CombinedCost(NamedTuple):
    """The monthly cost of several environments together."""

    usd: Decimal
    without_commitments: Decimal
    is_lower_bound: bool


class Comparison(NamedTuple):
    """A comparison of designs. Each tuple of values has one entry per design, in order."""

    evaluations: tuple[Evaluation, ...]
    differences: tuple[DecisionDifferenceRow, ...]
    costs: tuple[ComparisonRow, ...]
    """Monthly cost in USD by category, followed by the total."""
    minutes: tuple[ComparisonRow, ...]
    """Total API, workload and data downtime; ``None`` where it does not apply."""
    own_minutes: tuple[ComparisonRow, ...]
    """The design-dependent share of each total in ``minutes``."""
    own_work: ComparisonRow
    """Number of self-managed components."""
    steps: tuple[DesignDelta, ...]
    """The change from each design to the next."""
    machines: tuple[ComparisonRow, ...]
    findings: tuple[ComparisonRow, ...]
    """Number of findings by severity."""
    transitions: tuple[DesignTransition, ...] = ()
    """The change from the first design to each other one; empty if no rules were given."""

    @property
    def one_way_doors(self) -> tuple[DecisionDifferenceRow, ...]:
        """The differences that are irreversible on a running cluster."""
        return tuple(d for d in self.differences if d.one_way)


def pick_best_design(evaluations: Sequence[Evaluation]) -> int:
    """Return the index of the design that the verdict names, or 0 if it names none.

    Use ``advisor.recommend.choose_design`` to tell the two cases apart.
    """
    return choose_design(evaluations).winner or 0


def compare(evaluations: Sequence[Evaluation], rules: RuleBook | None = None) -> Comparison:
    """Compare two or more evaluations. With ``rules``, also check each change from the first."""
    compared = tuple(evaluations)
    return Comparison(
        evaluations=compared,
        differences=find_decision_differences([e.design for e in compared]),
        costs=_build_cost_rows(compared),
        minutes=_build_downtime_rows(compared, lambda answer: answer.estimate),
        own_minutes=_build_downtime_rows(compared, lambda answer: answer.own),
        own_work=ComparisonRow("Parts to run yourself", tuple(len(e.own_work) for e in compared)),
        steps=tuple(
            _compute_design_delta(i, compared[i - 1], compared[i]) for i in range(1, len(compared))
        ),
        machines=_build_instance_count_rows(compared),
        findings=tuple(
            ComparisonRow(severity.value, tuple(e.findings.count(severity) for e in compared))
            for severity in Severity
        ),
        transitions=_check_transitions(compared, rules) if rules is not None else (),
    )


def _check_transitions(
    evaluations: tuple[Evaluation, ...], rules: RuleBook
) -> tuple[DesignTransition, ...]:
    first, *others = evaluations
    if are_siblings([each.design for each in evaluations]):
        return ()  # each has its own cluster, so none is changed into another
    return tuple(
        DesignTransition(position, check_design_transition(first.design, other, rules).fired)
        for position, other in enumerate(others, start=1)
    )


def sum_siblings(evaluations: Sequence[Evaluation]) -> CombinedCost | None:
    """Return the cost of siblings, which run side by side; None for any other designs."""
    if not are_siblings([each.design for each in evaluations]):
        return None
    return sum_environments(evaluations)


def sum_environments(evaluations: Sequence[Evaluation]) -> CombinedCost | None:
    """Return the cost of designs that are each for another environment; None for any others."""
    if not are_environments([each.design for each in evaluations]):
        return None
    bills = [each.bill for each in evaluations]
    return CombinedCost(
        usd=sum((bill.total for bill in bills), Decimal(0)),
        without_commitments=sum((bill.total_without_commitment for bill in bills), Decimal(0)),
        is_lower_bound=any(bill.is_lower_bound for bill in bills),
    )


def find_decision_differences(designs: Sequence[Design]) -> tuple[DecisionDifferenceRow, ...]:
    """Return the decisions on which the designs differ, in wizard order.

    Ignores the design name and the descriptive fields of the review step.
    """
    found = []
    are_alternatives = not are_siblings(designs)  # no sibling is changed into another
    for decision in decisions.registry():
        if decision.step is Step.REVIEW or decision.path == "name" or not decision.compared:
            continue
        answers = tuple(_format_value(decision, design, _identify_value) for design in designs)
        if len(set(answers)) > 1:
            pairs = combinations(designs, 2)
            is_restricted = any(is_irreversible_change(*pair, decision.path) for pair in pairs)
            has_two_answers = len({answer for answer in answers if answer}) > 1
            is_one_way = are_alternatives and is_restricted and has_two_answers
            one_way = decision.one_way if is_one_way else ""
            brought = None
            if designs[0].origin.tool:
                first, *others = designs
                behaviors = (get_update_behavior(first, other, decision.path) for other in others)
                brought = choose_most_disruptive(*behaviors)
            shown = tuple(format_decision_value(decision, design) for design in designs)
            if set(shown) == {_UNKNOWN} and decision.path in WORKLOAD_SIZE_FIELDS:
                continue
            found.append(
                DecisionDifferenceRow(
                    decision.step, decision.path, decision.title, shown, one_way, brought
                )
            )
    return tuple(found)


def list_answering_designs(comparison: Comparison) -> dict[str, tuple[int, ...]]:
    """Return the positions of the designs in which the user gave each differing field.

    A field that no design answers follows from the other differences. A design that was not
    derived, such as a preset or an import, answers everything. Even there, a question that has a
    single answer and does not apply to the other designs follows from what makes it apply.
    """
    designs = [evaluation.design for evaluation in comparison.evaluations]
    given = [list_given_fields(design) for design in designs]
    answering = {}
    for row in comparison.differences:
        has_two_answers = len(set(filter(None, row.answers))) > 1
        answering[row.path] = tuple(
            position
            for position, design in enumerate(designs)
            if row.answers[position]
            and (has_two_answers or has_derived_architecture(design) or _is_typed(row.path, design))
            and _is_given(row.path, design, given[position])
        )
    return answering


def _is_typed(path: str, design: Design) -> bool:
    """An OIDC issuer applies only with OIDC, but never follows from choosing it."""
    return path in COMPANY_FIELDS and bool(paths.get(design, path))


def _is_given(path: str, design: Design, given: frozenset[str]) -> bool:
    if path.startswith(NODE_GROUPS):
        field = path.removeprefix(f"{NODE_GROUPS}[].")
        entries = (format_group_path(pool.name, field) for pool in design.nodes.pools)
        return not given.isdisjoint((path, NODE_GROUPS, *entries))
    # A question can set a section of fields, or one key of a field.
    return any(f"{path}.".startswith(f"{each}.") or each.startswith(f"{path}.") for each in given)


def split_compared_costs(evaluations: Sequence[Evaluation]) -> list[CostPart]:
    """Return the parts that add up to each total, the largest difference first."""
    designs, bills = [e.design for e in evaluations], [e.bill for e in evaluations]
    return split_costs(designs, bills, separates_regions=True)


def compute_known_differences(evaluations: Sequence[Evaluation]) -> list[Decimal | None]:
    """Return each total less the first, or None where a missing price could make that untrue."""
    first = evaluations[0]
    return [
        compute_cost_change(first, other).usd if first.bill.omits_same_items(other.bill) else None
        for other in evaluations
    ]


def find_scenario_differences(
    evaluations: Sequence[Evaluation],
) -> list[tuple[ScenarioResult, ...]]:
    """Return each design's result, for every failure scenario in which an outcome differs."""
    by_scenario = zip(*(evaluation.scenarios for evaluation in evaluations), strict=True)
    return [
        results
        for results in by_scenario
        if any(ScenarioChange(results[0], other).differs for other in results[1:])
    ]


def format_decision_value(decision: Decision, design: Design) -> str:
    """Return a design's value for ``decision`` as display text; empty if it does not apply."""
    lacks_nodes = not design.nodes.pools and is_stand_in(design, "nodes.pools")
    if lacks_nodes and decision.pool:
        return _UNKNOWN
    return _format_value(decision, design, _label_known_value)


def list_irreversible_answers(design: Design) -> dict[Decision, str]:
    """Return the answers that a running cluster cannot change, or only in one direction."""
    return {
        # A tool can leave only one answer, such as stacked etcd with kops.
        decision: format_decision_value(decision, design)
        or _label_known_value(decision, design, decision.path)
        for decision in decisions.list_offered_decisions(design)
        if is_irreversible(design, decision.path)
        and (decision.pool or decisions.get_answer(decision, design) not in (None, (), []))
    }


def _label_value(decision: Decision, design: Design, path: str) -> str:
    if path == CAPACITY_FIELD:
        return decisions.label(path, get_zone_loss_capacity(design))
    return decisions.label(decision.path, paths.get(design, path))


def _identify_value(decision: Decision, design: Design, path: str) -> str:
    """Return the same text for every way to say "nothing": no value, no items or ``none``."""
    if path != CAPACITY_FIELD and paths.get(design, path) in (None, (), {}, "", "none"):
        return "none"
    return _label_value(decision, design, path)


def _label_known_value(decision: Decision, design: Design, path: str) -> str:
    return qualify_answer(design, path, _label_value(decision, design, path))


def _format_value(
    decision: Decision, design: Design, label: Callable[[Decision, Design, str], str]
) -> str:
    if not decision.applies(design):
        return ""
    if not decision.pool:
        return label(decision, design, decision.path)
    answers = {}
    for pool in design.nodes.pools:
        if not decision.applies_to_pool(pool):
            continue
        path = decision.path.replace("[]", f"[{pool.name}]")
        answers[pool.name] = label(decision, design, path)
    if decision.id == "pool-name":
        return ", ".join(answers)
    if len(set(answers.values())) <= 1:
        return next(iter(answers.values()), "")
    return "; ".join(f"{name}: {answer}" for name, answer in answers.items())


def _build_cost_rows(evaluations: tuple[Evaluation, ...]) -> tuple[ComparisonRow, ...]:
    by_category = [evaluation.bill.by_category() for evaluation in evaluations]
    names = [name for name in Category if any(name in categories for categories in by_category)]
    rows = [
        ComparisonRow(
            str(name), tuple(categories.get(name, Decimal(0)) for categories in by_category)
        )
        for name in names
    ]
    return (*rows, ComparisonRow("Total", tuple(e.bill.total for e in evaluations)))


def _compute_design_delta(to: int, before: Evaluation, after: Evaluation) -> DesignDelta:
    old, new = before.availability, after.availability
    serve = old.serving.applies and new.serving.applies
    return DesignDelta(
        to,
        api_minutes=new.api.own.base - old.api.own.base,
        serving_minutes=new.serving.own.base - old.serving.own.base if serve else None,
        usd=after.bill.total - before.bill.total,
        own_work=len(after.own_work) - len(before.own_work),
        usd_known=before.bill.omits_same_items(after.bill),
    )


def _build_downtime_rows(
    evaluations: tuple[Evaluation, ...], part: Callable[[DowntimeBreakdown], DowntimeRange]
) -> tuple[ComparisonRow, ...]:
    answers = {
        "API unavailable": [e.availability.api for e in evaluations],
        "Pods not serving": [e.availability.serving for e in evaluations],
        "A volume out of reach": [e.availability.state for e in evaluations],
    }
    return tuple(
        ComparisonRow(label, tuple(part(a) if a.applies else None for a in each))
        for label, each in answers.items()
    )


def _build_instance_count_rows(evaluations: tuple[Evaluation, ...]) -> tuple[ComparisonRow, ...]:
    roles = {
        "Control plane": (ResourceRole.CONTROL_PLANE, ResourceRole.API),
        "Dedicated etcd": (ResourceRole.ETCD,),
        "Workers": (ResourceRole.WORKERS,),
    }
    rows = [
        ComparisonRow(
            label,
            tuple(
                sum(e.plan.resources.count(ResourceKind.INSTANCE, role) for role in each)
                for e in evaluations
            ),
        )
        for label, each in roles.items()
    ]
    fargate = tuple(
        sum(p.desired for p in e.design.nodes.pools if p.kind == PoolKind.FARGATE)
        for e in evaluations
    )
    return (*rows, ComparisonRow("Fargate pods", fargate)) if any(fargate) else tuple(rows)


# Former names, kept for compatibility.
Bought = DesignDelta
Difference = DecisionDifferenceRow
Row = ComparisonRow
Transition = DesignTransition
answer_in_words = format_decision_value
better = pick_best_design
differences = find_decision_differences
