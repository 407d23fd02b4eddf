"""The result of each scenario for one design, computed on first use."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from advisor.availability import Parameters
from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.model.queries.zone_goals import ZONE_SCENARIOS
from advisor.model.vocabulary import ScenarioId, ZoneLossCapacity
from advisor.plan.karpenter.node_pools import apply_launched_counts
from advisor.scenarios.assessment import Assessment, assess_failure
from advisor.scenarios.cluster import Component, RunningCluster
from advisor.scenarios.definitions import Scenario, list_required_scenarios, load_scenarios
from advisor.scenarios.outcomes import DATA, Impact, Outcome, choose_leading_impact, find_worst
from advisor.scenarios.standard_failures import explain_absence, list_standard_failures
from advisor.scenarios.unprotected import UnprotectedWorkload, explain_stranded, explain_unprotected


class ScenarioResult(NamedTuple):
    """What a scenario does to the workloads and to the Kubernetes API."""

    scenario: Scenario
    workloads: Impact
    api: Impact
    protectable: Impact
    """The impact on the workloads, apart from those in ``unprotected``."""
    unprotected: tuple[str, ...] = ()
    """The affected workloads that no choice of nodes can protect."""
    component: str = ""
    """The component whose failure is worst, as ``whatif --fail`` names it; "" if there is none."""
    zone: str = ""
    """The AZ of that component."""
    capacity_level: ZoneLossCapacity | None = None
    """The capacity after an AZ outage that ``met`` requires; None for other scenarios."""
    assumptions: tuple[str, ...] = ()
    """What the result counts on that no export does for you, as clauses."""
    at_goal_level: ScenarioResult | None = None
    """None if the capacity level makes no difference."""

    @property
    def for_goal(self) -> ScenarioResult:
        """The result by which goals and rankings decide. Reports show this result's own outcome.

        New nodes count only as far as ``capacity_level`` allows, and waiting for them is no loss.
        """
        return self.at_goal_level or self

    @property
    def impact(self) -> Impact:
        """The worse of the two impacts, or that on the workloads if they are equal."""
        return choose_leading_impact(self.workloads, self.api)

    @property
    def avoidable(self) -> Impact:
        """The impact for the goal, without the workloads in ``unprotected``. It decides ``met``."""
        return choose_leading_impact(self.for_goal.protectable, self.api)

    @property
    def outcome(self) -> Outcome:
        """The worse of the two outcomes."""
        return self.impact.outcome

    @property
    def cause(self) -> str:
        """The cause of ``outcome``, in a few words."""
        return self.impact.cause

    @property
    def survived(self) -> bool:
        """Whether the workloads and the API are both unaffected."""
        return self.workloads.outcome is self.api.outcome is Outcome.UNAFFECTED

    @property
    def met(self) -> bool:
        """Whether a goal to survive the scenario is met, apart from ``unprotected``."""
        return self.for_goal.protectable.outcome is self.api.outcome is Outcome.UNAFFECTED

    @property
    def has_exceptions(self) -> bool:
        """Whether it is ``met`` only because no choice of nodes protects what fails."""
        return self.met and not self.for_goal.survived

    @property
    def is_undecided(self) -> bool:
        """Whether only a missing value keeps the scenario from being ``met``."""
        return self.avoidable.outcome is Outcome.UNKNOWN


class ScenarioResults:
    """The scenarios of one design. Iteration yields every result in display order."""

    def __init__(
        self,
        design: Design,
        catalog: Catalog,
        parameters: Parameters,
        *,
        simulate_pods: bool = True,
    ) -> None:
        """Without ``simulate_pods``, pod shapes only bound the capacity, which is much faster."""
        self._simulate_pods = simulate_pods
        self._design = design
        self.catalog = catalog
        self.parameters = parameters
        self._results: dict[ScenarioId, ScenarioResult] = {}

    @cached_property
    def cluster(self) -> RunningCluster:
        """The cluster that the scenarios start from."""
        parameters = self.parameters.with_overrides(self._design.assumptions.availability)
        return RunningCluster(
            self._design, self.catalog, parameters.base, simulate_pods=self._simulate_pods
        )

    def __getitem__(self, scenario: ScenarioId) -> ScenarioResult:
        if scenario not in self._results:
            components = list_standard_failures(scenario, self.cluster)
            self._results[scenario] = self._find_worst_result(scenario, components)
        return self._results[scenario]

    def __iter__(self) -> Iterator[ScenarioResult]:
        return map(self.__getitem__, ScenarioId)

    def __len__(self) -> int:
        return len(ScenarioId)

    @property
    def required(self) -> tuple[ScenarioResult, ...]:
        """The results of the scenarios that the design must survive."""
        return tuple(map(self.__getitem__, list_required_scenarios(self._design)))

    @property
    def missed(self) -> tuple[ScenarioResult, ...]:
        """The ``for_goal`` results of the required scenarios that are not known to be met."""
        return tuple(result.for_goal for result in self.required if not result.met)

    @cached_property
    def unprotected(self) -> tuple[UnprotectedWorkload, ...]:
        """The workloads that an AZ outage affects however the nodes are chosen."""
        applications = self.cluster.applications
        reasons = (explain_unprotected(application, self.cluster) for application in applications)
        known = {workload.name: workload for workload in reasons if workload}
        if not self._design.workload.shapes:
            return tuple(known.values())
        for zone in self.cluster.zones:
            assessment = self.assess([f"zone:{zone}"]).for_goal
            names = {state.name for state in assessment.states if state.unprotected}
            if assessment.rescheduling:
                for stranded in assessment.rescheduling.stranded:
                    workload = explain_stranded(stranded.pods)
                    if workload and workload.name in names:
                        known.setdefault(workload.name, workload)
            for state in assessment.states:  # a restart takes longer if it needs a new node
                workload, seconds = known.get(state.name), state.impact.failover_seconds or 0
                if workload and workload.restart_seconds and workload.restart_seconds < seconds:
                    known[state.name] = workload._replace(restart_seconds=seconds)
        return tuple(known.values())

    def at_level(self, level: ZoneLossCapacity) -> ScenarioResults:
        """Return the results of the same nodes, for another capacity after an AZ outage."""
        if level is self.cluster.zone_loss_capacity:
            return self
        goals = self._design.goals.model_copy(update={"capacity_after_zone_loss": level})
        design = self._design.model_copy(update={"goals": goals})
        return ScenarioResults(
            design, self.catalog, self.parameters, simulate_pods=self._simulate_pods
        )

    def fail_zone(self, zone: str) -> ScenarioResult:
        """Return the result of an outage of one particular AZ."""
        return self._find_worst_result(ScenarioId.ZONE, [Component(f"zone:{zone}", zone)])

    def assess(self, components: Iterable[str]) -> Assessment:
        """Return the verdict on the failure of several components at once."""
        return assess_failure(self.cluster, components)

    def _find_worst_result(
        self, scenario_id: ScenarioId, components: Sequence[Component]
    ) -> ScenarioResult:
        scenario = load_scenarios()[scenario_id]
        if not components:
            impact = explain_absence(scenario_id, self.cluster)
            return ScenarioResult(scenario, impact, impact, impact)
        assessments = [self.assess([component.name]) for component in components]
        result = self._combine(scenario, components, assessments)
        if not any(each.at_goal_level for each in assessments):
            return result
        for_goal = self._combine(scenario, components, [each.for_goal for each in assessments])
        return result._replace(at_goal_level=for_goal)

    def _combine(
        self, scenario: Scenario, components: Sequence[Component], assessments: Sequence[Assessment]
    ) -> ScenarioResult:
        worst, verdict = max(zip(components, assessments, strict=True), key=lambda p: _rank(p[1]))
        unprotected = (
            state.name
            for assessment in assessments
            for state in assessment.states
            if state.unprotected and state.name != DATA
        )
        return ScenarioResult(
            scenario,
            find_worst(assessment.workloads for assessment in assessments),
            find_worst(assessment.api for assessment in assessments),
            find_worst(assessment.protectable for assessment in assessments),
            tuple(dict.fromkeys(unprotected)),
            worst.name,
            worst.zone,
            self.cluster.zone_loss_capacity if scenario.id in ZONE_SCENARIOS else None,
            verdict.assumptions,
        )


def evaluate_scenarios(
    design: Design,
    catalog: Catalog,
    parameters: Parameters | None = None,
    *,
    simulate_pods: bool = True,
) -> ScenarioResults:
    """Return the same results as ``evaluate(...).scenarios``, without cost and findings."""
    design = apply_launched_counts(design, catalog)
    parameters = parameters or Parameters.bundled()
    return ScenarioResults(design, catalog, parameters, simulate_pods=simulate_pods)


def _rank(assessment: Assessment) -> tuple[object, ...]:
    workloads, api = assessment.workloads, assessment.api
    overall = max(workloads.outcome.rank, api.outcome.rank)
    return overall, workloads.severity, assessment.protectable.severity, api.severity
