"""Evaluate a design's resources, cost, availability and findings with one pure function."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from advisor import plan as planning
from advisor.availability import Availability, Parameters, assess, budget_minutes, inputs
from advisor.availability.failover_time import sum_failover_minutes
from advisor.availability.inputs import list_failover_steps
from advisor.catalog import Catalog, bundled
from advisor.cost import Bill, bill
from advisor.cost.assumptions import apply_cost_assumptions
from advisor.cost.excluded_charges import list_excluded_observability
from advisor.cost.omissions import list_omitted_costs
from advisor.cost.unknown_costs import qualify_costs
from advisor.model.design import Design
from advisor.model.gaps import GapKind
from advisor.model.vocabulary import ZoneLossCapacity
from advisor.plan import Plan
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.plan.kubernetes_version import choose_version_for_fix
from advisor.plan.nodes.zone_capacity import loses_autoscaler
from advisor.plan.operational_overhead import SelfManagedComponent, list_self_managed_components
from advisor.plan.unread_facts import find_unread_facts
from advisor.rules import Facts, Findings, RuleBook
from advisor.rules.architecture import ARCHITECTURE_RISKS
from advisor.scenarios import Outcome, ScenarioId, ScenarioResults, list_required_scenarios

if TYPE_CHECKING:
    from advisor.rules.control_status import ControlResult


@dataclass(frozen=True, slots=True)
class Evaluation:
    """A design's resources, cost, failure scenarios and findings as of one date."""

    design: Design
    """The design, with the node counts that its NodePools would launch."""
    today: date
    plan: Plan
    bill: Bill
    availability: Availability
    findings: Findings
    scenarios: ScenarioResults = field(
        default=cast("ScenarioResults", None), compare=False, repr=False
    )
    """The result of each failure scenario, computed on first use. Defaults to the bundled data."""

    def __post_init__(self) -> None:
        # Programs that predate this field construct an evaluation without it.
        if cast("ScenarioResults | None", self.scenarios) is None:
            scenarios = ScenarioResults(self.design, bundled(), Parameters.bundled())
            object.__setattr__(self, "scenarios", scenarios)

    @property
    def own_work(self) -> tuple[SelfManagedComponent, ...]:
        """The components that the team must operate itself."""
        return list_self_managed_components(self.design)

    @property
    def frameworks(self) -> tuple[str, ...]:
        """The frameworks that the rules checked: the design's, and those of the context."""
        return tuple(self.plan.facts.get("frameworks", ()))

    @property
    def controls(self) -> tuple[ControlResult, ...]:
        """The status of each control of the regulated baseline. Empty without a framework."""
        if not self.frameworks:
            return ()
        from advisor.rules.control_status import assess_controls  # few designs need it

        unread = {gap.kind for gap in self.bill.omitted} - {GapKind.CHARGE, GapKind.RESOURCE}
        return assess_controls(self.design, self.findings, has_unread_nodes=bool(unread))

    def loses_control(self, before: Evaluation) -> bool:
        """Return whether this design misses a control that ``before`` does not miss."""
        if not self.frameworks:
            return False
        from advisor.rules.control_status import loses_control  # few designs need it

        return loses_control(before.controls, self.controls)


def evaluate(
    design: Design,
    catalog: Catalog,
    rules: RuleBook,
    today: date,
    parameters: Parameters | None = None,
) -> Evaluation:
    """Evaluate ``design`` as of ``today``, without side effects.

    ``parameters`` of the availability model default to the bundled ones. The design's assumptions
    override both these and the catalog's cost assumptions. In a region without price data, all
    resources are unpriced.

    Raises:
        ParameterError: An availability override is invalid.
        CostAssumptionError: A cost override is invalid.
    """
    design = apply_launched_counts(design, catalog)
    catalog = apply_cost_assumptions(catalog, design.assumptions.cost)
    plan = planning.build(design, catalog)
    costs = price_plan(plan, design, catalog, today)
    base = parameters or Parameters.bundled()
    availability = assess(
        inputs.build_control_plane_model(design),
        inputs.build_data_plane_model(design, catalog),
        inputs.build_storage_model(design),
        base.with_overrides(design.assumptions.availability),
    )
    scenarios = ScenarioResults(design, catalog, base)
    facts = _build_rule_facts(design, today, plan, costs, availability, scenarios)
    findings = rules.evaluate(facts, design.provisioner.tool)
    return Evaluation(design, today, plan, costs, availability, findings, scenarios)


def price_plan(plan: Plan, design: Design, catalog: Catalog, today: date) -> Bill:
    """Return the estimate for the plan of ``design``, with what it omits and only assumes."""
    prices = catalog.book(design.placement.region)
    costs = bill(plan.resources, prices, catalog, today, design.kubernetes.version)
    return qualify_costs(costs, design)._replace(
        omitted=list_omitted_costs(design), excluded=list_excluded_observability(design)
    )


def evaluate_scenarios(
    design: Design, catalog: Catalog, parameters: Parameters | None = None
) -> ScenarioResults:
    """Return the ``scenarios`` of ``evaluate``, without the time that the other parts take."""
    launched = apply_launched_counts(design, catalog)
    return ScenarioResults(launched, catalog, parameters or Parameters.bundled())


def check_design_transition(before: Design, after: Evaluation, rules: RuleBook) -> Findings:
    """Run the transition rules on the change from ``before`` to the design of ``after``.

    The findings apply to updating a running cluster, not to creating a replacement cluster.
    """
    return rules.evaluate(get_rule_facts(after).after(before), after.design.provisioner.tool)


def compute_fix_changes(
    evaluation: Evaluation, rules: RuleBook, rule_id: str
) -> dict[str, Any] | None:
    """Return the field changes that resolve a rule's finding, by path. See ``RuleBook.fix``."""
    return rules.fix(rule_id, get_rule_facts(evaluation))


def add_architecture_advice(evaluation: Evaluation, rules: RuleBook) -> Evaluation:
    """Return ``evaluation`` with advice about its architecture, if its environment is unknown."""
    findings = evaluation.findings
    if not any(finding.rule in ARCHITECTURE_RISKS for finding in findings.not_evaluated):
        return evaluation
    facts, tool = get_rule_facts(evaluation), evaluation.design.provisioner.tool
    return replace(evaluation, findings=rules.add_architecture_advice(findings, facts, tool))


def get_rule_facts(evaluation: Evaluation) -> Facts:
    """Return the facts that the rules used for ``evaluation``."""
    return _build_rule_facts(
        evaluation.design,
        evaluation.today,
        evaluation.plan,
        evaluation.bill,
        evaluation.availability,
        evaluation.scenarios,
    )


def _build_rule_facts(
    design: Design,
    today: date,
    plan: Plan,
    costs: Bill,
    availability: Availability,
    scenarios: ScenarioResults,
) -> Facts:
    return Facts.of(
        design,
        today,
        plan=plan.facts,
        bill=costs.facts(),
        availability=availability_facts(design, availability)
        | _measure_failover(design, scenarios)
        | _scenario_facts(design, plan, scenarios),
        assumed=design.origin.assumed,
        unread=find_unread_facts(design, plan.facts),
        choose_version=partial(choose_version_for_fix, design, scenarios.catalog, today),
    )


def _measure_failover(design: Design, scenarios: ScenarioResults) -> dict[str, float]:
    if steps := list_failover_steps(design):
        return {"failover_minutes": sum_failover_minutes(steps, scenarios.cluster.timings)}
    return {}


def _scenario_facts(design: Design, plan: Plan, scenarios: ScenarioResults) -> dict[str, Any]:
    """Return the missed scenarios, or nothing if an unknown result may hide one."""
    missed, is_complete = [], True
    checked = design.goals.required_scenarios
    if _needs_quorum_in_two_zones(design, scenarios) or _may_lack_new_nodes(
        design, plan, scenarios
    ):
        checked += (ScenarioId.ZONE,)
    for scenario in dict.fromkeys(checked):
        impact = scenarios[scenario].avoidable
        is_complete &= impact.outcome is not Outcome.UNKNOWN
        if impact.outcome in (Outcome.DEGRADED, Outcome.DOWN):
            missed.append({"id": scenario, "outcome": impact.outcome, "cause": impact.cause})
    return {"missed_scenarios": missed} if missed or is_complete else {}


def _needs_quorum_in_two_zones(design: Design, scenarios: ScenarioResults) -> bool:
    """The other ways to miss ``goals.survive_zone_loss`` have more specific rules."""
    cluster = scenarios.cluster
    return (
        len(cluster.worker_zones) == 2
        and ScenarioId.ZONE in list_required_scenarios(design)
        and any(app.zonal_volume and app.replicas > app.quorum for app in cluster.applications)
    )


def _may_lack_new_nodes(design: Design, plan: Plan, scenarios: ScenarioResults) -> bool:
    """Whether the launches that the capacity level counts on may fail, and no rule says why."""
    facts = plan.facts
    if facts.get("zone_loss_capacity") in (None, ZoneLossCapacity.PEAK):
        return False
    zones = scenarios.cluster.worker_zones
    if len(zones) < 2 or ScenarioId.ZONE not in list_required_scenarios(design):
        return False
    reaches_limit = facts["peak_fits"] and not facts["peak_fits_without_a_zone"]
    return (reaches_limit and facts["zone_loss_share"] >= 1) or any(
        loses_autoscaler(design, (zone,)) for zone in zones
    )


def availability_facts(design: Design, availability: Availability) -> dict[str, Any]:
    """Return the downtime figures that rules can read, in minutes per year."""
    api, serving = availability.api, availability.serving
    planned = api.term("planned")
    found: dict[str, Any] = {
        "api_minutes_per_year": api.estimate.base,
        "api_own_minutes_per_year": api.own.base,
        "api_planned_minutes_per_year": planned.minutes.base if planned else 0.0,
        "target_minutes_per_year": budget_minutes(design.goals.availability_percent / 100),
    }
    if serving.applies:
        found |= {
            "serving_minutes_per_year": serving.estimate.base,
            "serving_optimistic_minutes_per_year": serving.estimate.optimistic,
            "serving_pessimistic_minutes_per_year": serving.estimate.pessimistic,
            "serving_own_minutes_per_year": serving.own.base,
        }
    return found


# Former names, kept for compatibility.
facts_of = get_rule_facts
fix_of = compute_fix_changes
judge_change = check_design_transition
